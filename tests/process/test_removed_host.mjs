// The gateway of a removed host turns nobody away, and a single node cannot close a gateway.
import assert from 'node:assert/strict';
import test from 'node:test';
import { Hosts } from './support/hosts.mjs';

test('a removed host', async (t) => {
  const hosts = await Hosts.open(t);
  const site = `http://localhost:${hosts.base + 201}`;
  const { token, invitation } = await hosts.found(1, '--site', site);
  for (const n of [1, 2, 3]) {
    if (n > 1) await hosts.join(n, token);
    hosts.start(n, ['node', 'web', 'trustee']);
  }
  await hosts.voters([1, 2, 3]);
  await hosts.json(['join'], { input: invitation });
  const answers = (n) =>
    fetch(`http://localhost:${hosts.base + 200 + n}/api/v1/`).then(
      ({ status }) => status,
      () => 'refused',
    );
  const named = async () =>
    (await hosts.json(['trustee', 'list'])).trustees.filter((trustee) => trustee.named).length;
  await hosts.until('three trustees', async () => (await named()) === 3);
  await hosts.until('the gateway serves', async () => (await answers(3)) === 200);
  const question = ['--title', 'T', '--for', '1d', '--question', 'q,title=Q?'];
  await hosts.json(['poll', 'open', 'board', ...question, '--sealed']);

  await t.test('cluster remove names the polls of its trustee, and new polls lack it', async () => {
    const { warnings } = await hosts.json(['cluster', 'remove', '3']);
    assert.match(String(warnings), /node 3 is needed to count board\./);
    await hosts.voters([1, 2]);
    assert.equal(await named(), 2);
  });

  await t.test('its gateway closes its port, and the others go on', async () => {
    await hosts.until('the port is closed', async () => (await answers(3)) === 'refused');
    assert.deepEqual([await answers(1), await answers(2)], [200, 200]);
    assert.equal(hosts.programs.get('3 web').child.exitCode, null);
    await hosts.stop(3, ['web']);
  });
});
