// Tests that commands without options do what their user meant, or stop before anything changes.
import assert from 'node:assert/strict';
import path from 'node:path';
import test from 'node:test';
import { Client } from '../../cluster/hive.d/client.mjs';
import { binaryDirectory, Cluster, run } from './support/cluster.mjs';

const CONCLAVE = path.join(binaryDirectory, 'conclave');

test('commands without options', async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const conclave = (line, options) => cluster.conclave(line.split(' '), options);
  const json = (line, options) => cluster.json(line.split(' '), options);
  const keys = { ada: await cluster.admit('ada'), aria: await cluster.admit('aria') };
  await json('poll open boat --title Boat? --for 1h');

  await t.test('a deadline without a zone is local', async () => {
    const day = new Date(Date.now() + 3 * 86_400_000).toISOString().slice(0, 10);
    await json(`poll open late --title Late? --until ${day}T17:00`, {
      environment: { TZ: 'PST8' },
    });
    assert.equal(
      Number((await json('poll show late')).closes_at),
      Date.parse(`${day}T17:00-08:00`),
    );
  });

  await t.test('a poll that waits for ballots is not closed unasked', async () => {
    const { status, error } = await conclave('poll close late');
    assert.deepEqual([status, (await json('poll show late')).state], [2, 'open'], error);
    for (const key of [undefined, ...Object.values(keys)]) await json('vote late yes', { key });
    await json('poll close late');
  });

  await t.test('an agent whose client cannot ask casts nothing', async () => {
    const env = { CONCLAVE_ENDPOINTS: cluster.endpoints(), HOME: cluster.directory };
    const agent = await Client.start({ command: CONCLAVE, args: ['mcp', '--key', keys.aria], env });
    t.after(() => agent.close());
    const { seen } = await agent.call('poll_get', { id: 'boat' });
    const answers = [{ question: 'boat', answer: 'yes' }];
    await assert.rejects(agent.call('vote_cast', { poll: 'boat', seen, answers }), /cannot ask/);
    assert.equal((await json('poll show boat')).ballots, '0');
  });

  await t.test('an agent does not take the current one of several logins', async () => {
    const home = path.join(cluster.directory, 'laptop');
    const environment = { HOME: home, XDG_CONFIG_HOME: home };
    const laptop = (...words) => run(CONCLAVE, words, { environment });
    for (const [name, key] of Object.entries(keys)) {
      const { status, error } = await laptop(
        'login',
        cluster.webUrl(),
        '--name',
        name,
        '--key',
        key,
      );
      assert.equal(status, 0, error);
    }
    for (const words of [['mcp'], ['agent', '--once', '--', 'true']])
      assert.match((await laptop(...words)).error, /several logins \(ada, aria\)/);
    assert.equal((await laptop('mcp', '--context', 'aria')).status, 0);
  });

  await t.test('a delegation that no vote would count is refused', async () => {
    assert.match((await conclave('delegate ada --poll boat')).error, /does not count delegated/);
    const steps = [{ name: 'vote', kind: 'vote', policy: 'majority', open_for: '1d' }];
    const input = JSON.stringify({
      title: 'Club',
      policies: { majority: { method: 'yesno', pass: [1, 2, '>'] } },
      tracks: { amend: { may: ['rules'], steps } },
    });
    await json('constitution apply - --yes', { input });
    assert.match((await conclave('delegate ada')).error, /no vote under the constitution counts/);
  });
});
