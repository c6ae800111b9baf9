// Three hosts go from the package of the last release to today's, during a secret election and
// while members vote in another poll. `host upgrade` alone brings the latest state machine version.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { until } from '../process/support/cluster.mjs';
import { commandsOf } from '../process/support/recount.mjs';
import { awaitRaise, RELEASE_VERSION, versionOf } from '../process/support/versions.mjs';
import { home, newKey } from './support/assembly.mjs';
import { packageVersions } from './support/hosts.mjs';
import { changeEachHost, foundWithRelease, upgradeHost } from './support/release.mjs';
import { Voters } from './support/voters.mjs';

const ELECTION = 'poll open mascot --title Mascot --for 1h --secret';
const QUESTION = '--question q,policy=ranked,title=Which? --option fox --option owl';

async function openElection(hive) {
  for (const id of ['bob', 'cleo'])
    await hive.run(['member', 'admit', id, '--public-key', await newKey(id)]);
  await until('three trustees are named', async () => {
    const { trustees } = await hive.json(['trustee', 'list']);
    return trustees.filter(({ named }) => named).length === 3;
  });
  await hive.run(`${ELECTION} ${QUESTION}`.split(' '));
  await until(
    'the election has its key',
    async () => (await hive.json(['poll', 'show', 'mascot'])).hidden.phase === 'open',
  );
}

async function countElection(hive) {
  await hive.run(['poll', 'close', 'mascot', '--yes']);
  await until(
    'the election is counted',
    async () => (await hive.json(['poll', 'show', 'mascot'])).state === 'closed',
  );
  return (await hive.json(['tally', 'mascot'])).questions[0];
}

test('hosts of the last release finish their upgrade', { timeout: 1_500_000 }, async (t) => {
  const [before, now] = packageVersions();
  const hive = await foundWithRelease();
  await hive.hosts[0].run('conclave host backup');
  await openElection(hive);
  await hive.json(['vote', 'mascot', 'q=owl,fox']);
  await hive.json(['vote', 'mascot', 'q=owl,fox'], 'bob');
  const voters = await Voters.start(t, hive, 'alice');

  await changeEachHost(hive, voters, now, async (host) => {
    assert.equal(await versionOf(hive), RELEASE_VERSION);
    await upgradeHost(host);
  });
  await awaitRaise(hive);
  await voters.goOn();

  await hive.json(['vote', 'mascot', 'q=fox,owl'], 'cleo');
  const { ballots, result } = await countElection(hive);
  assert.deepEqual([ballots, result.winners], ['3', ['owl']]);

  await hive.hosts[0].run('conclave host backup');
  t.diagnostic(`${before} to ${now}: ${await voters.check()}`);
  const log = fs.readFileSync(path.join(home, 'export.jsonl'), 'utf8');
  assert.ok(!commandsOf(log).some(({ kind }) => kind === 'cluster.upgrade'), 'a key has raised it');
});
