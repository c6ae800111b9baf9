// Tests what the command line and the gateway do while a stored cluster is held at version 3: they
// refuse members' work, serve the operator, and recover by themselves after the raise.
import assert from 'node:assert/strict';
import test from 'node:test';
import { until } from '../process/support/cluster.mjs';
import { awaitRaise, HOLD } from '../process/support/versions.mjs';
import { StoredCluster } from './support/reopen.mjs';

const REFUSAL = /state machine version 3, .*`conclave status` shows what the raise waits for/;
const REFUSED = 6; // an exit status

test('an old cluster is refused until it is raised', async (t) => {
  const cluster = new StoredCluster(t, 'links-3');
  cluster.web = true;
  cluster.environment = { ...cluster.environment, ...HOLD };
  await cluster.local('up');
  const api = (route, options) => fetch(`${cluster.webUrl()}/api/v1/${route}`, options);
  const doors = [cluster.endpoints(), cluster.webUrl()];

  await t.test('the command line refuses reads and commands', async () => {
    const commands = ['poll list', 'vote first q=no --yes', 'member rename Ada', 'todo'];
    for (const endpoints of doors) {
      for (const command of commands) {
        const { status, error } = await cluster.conclave(command.split(' '), { endpoints });
        assert.equal(status, REFUSED, `${command}: ${error}`);
        assert.match(error.replace(/\s+/g, ' '), REFUSAL);
      }
    }
  });

  await t.test('the gateway refuses the pages and the client packages', async () => {
    await until('the gateway knows the version', async () => (await api('polls')).status === 422);
    for (const answer of [await api('polls'), await api('commands', { method: 'POST' })]) {
      const { code, detail } = await answer.json();
      assert.equal(code, 'not_supported');
      assert.match(detail, REFUSAL);
    }
    assert.equal((await api('status')).status, 200);
  });

  await t.test('an operator can look, save, and take a role away', async () => {
    for (const endpoints of doors) {
      assert.equal((await cluster.json(['status'], { endpoints })).rules.in_force, '3');
      assert.ok((await cluster.json(['member', 'list'], { endpoints })).items.length > 0);
    }
    await cluster.json(['backup', 'save', cluster.file('backup')]);
    await cluster.json(['member', 'update', 'chair', '--role', 'chair,operator']);
    await cluster.json(['member', 'update', 'chair', '--remove-role', 'operator']);
    assert.deepEqual((await cluster.json(['member', 'show', 'chair'])).roles, ['chair']);
  });

  await t.test('the running gateway serves after the raise', async () => {
    await cluster.json(['cluster', 'upgrade']);
    await awaitRaise(cluster);
    await until('the gateway serves', async () => (await api('polls')).status === 200);
    await cluster.json(['vote', 'first', 'q=no', '--yes'], { endpoints: cluster.webUrl() });
  });
});
