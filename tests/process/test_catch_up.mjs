// Tests catch-up: a node that has missed many entries fetches them in chunks from a follower while
// members vote. The node reports this. It is killed in the middle and continues where it was. Its
// source is killed in the middle, and the node continues with another one. No acknowledged ballot
// is lost, and all digests are equal.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { setTimeout as rest } from 'node:timers/promises';
import { Cluster, inParallel, until } from './support/cluster.mjs';
import { commandsOf, recountYesNo } from './support/recount.mjs';
import { byTier } from './support/tier.mjs';

const voters = 4;
const proposals = 120; // proposals of 60,000 bytes, which take half a minute at the rate below

// Settings of every node in this test. Catch-up begins with more than 20 missing entries.
process.env.CONCLAVE_CATCH_UP_ENTRIES = '20';
process.env.CONCLAVE_CATCH_UP_KIB_S = '256';

const metricsOf = async (cluster, node) => {
  const answer = await cluster.http(node, '/metrics');
  return (name) => Number(new RegExp(`^${name} (.*)$`, 'm').exec(answer.text)[1]);
};

const statusOf = async (cluster, node) => {
  const { nodes } = await cluster.status();
  return nodes.find((entry) => Number(entry.node) === node)?.status;
};

// Waits until a node has received some chunks and still needs more. Returns its status.
const catchingUp = (cluster, node, bytes = 300_000) => until(`node ${node} catches up`, async () => {
  const status = await statusOf(cluster, node);
  const said = status?.catch_up;
  return said && Number(said.source ?? 0) > 0 && Number(said.bytes) > bytes && said;
});

test('a node that was away fetches the log in chunks', { timeout: 1_500_000 }, async (t) => {
  const cluster = await Cluster.start(t, 5);
  const keys = await inParallel(Array.from({ length: voters }, (_, i) => `v${i}`), 4, (id) => cluster.admit(id));
  await cluster.json(['poll', 'open', 'p', '--title', 'P', '--for', '1h', '--question', 'q,policy=simple-majority,title=Shall we?']);
  const leader = await cluster.leader();
  const away = (leader % 5) + 1;
  await cluster.local('kill', String(away));
  const body = path.join(cluster.directory, 'body.md');
  fs.writeFileSync(body, 'x'.repeat(60_000));
  await inParallel(Array.from({ length: proposals }, (_, i) => i), 2, (i) =>
    cluster.json(['proposal', 'submit', `P-${i}`, '--title', 'Large', '--file', body]));
  const { commit } = await statusOf(cluster, leader);

  // Members vote during the whole test. The map has each voter's last acknowledged answer.
  const acknowledged = new Map();
  let stop = false;
  const voting = inParallel(keys, voters, async (key, voter) => {
    for (let round = 0; !stop; round++) {
      const answer = ['yes', 'no', 'abstain'][(voter + round) % 3];
      const result = await cluster.conclave(['vote', 'p', `q=${answer}`, '--yes', '--timeout', '100s'], { key });
      assert.ok([0, 5, 7].includes(result.status), `exit ${result.status}: ${result.error}`);
      acknowledged.set(`v${voter}`, result.status === 0 ? answer : null); // null: the outcome is unknown
      await rest(byTier(300, 0)); // without it, the voters use all processors
    }
  });
  t.after(() => { stop = true; });

  // The source is not the leader, unless it has been elected in the meantime.
  const expectFollower = async (source, term) => {
    const { nodes } = await cluster.status();
    const leading = nodes.find(({ status }) => status?.state === 'leader')?.status;
    if (leading?.term === term) assert.notEqual(source, Number(leading.node));
  };
  const termNow = async () => (await statusOf(cluster, await cluster.leader()))?.term;

  await t.test('it fetches from a follower, and reports that', async () => {
    const term = await termNow();
    await cluster.local('restart', String(away));
    const said = await catchingUp(cluster, away);
    const source = Number(said.source);
    await expectFollower(source, term);
    assert.ok(Number(said.target) >= Number(commit), JSON.stringify(said));
    await until('it says why it is not ready', async () => {
      const ready = await cluster.http(away, '/readyz');
      return ready?.status === 503
        && /^not ready: applied: catching up: \d+ of \d+ entries(, from node \d+ with \d+ KiB\/s)?(, some \d+ s left)?\n$/.test(ready.text);
    });
    await until('status says so', async () => /catching up: \d+ of \d+ entries/.test((await cluster.conclave(['status'])).out));
    const metric = await metricsOf(cluster, away);
    assert.equal(metric('conclave_catch_up_active'), 1);
    assert.equal(metric('conclave_catch_up_source'), source);
    assert.ok(metric('conclave_catch_up_received_bytes_total') > 300_000);
    assert.ok((await metricsOf(cluster, source))('conclave_catch_up_served_bytes_total') > 300_000);
  });

  await t.test('it is killed, and continues where it was', async () => {
    const before = await catchingUp(cluster, away, 600_000); // ten proposals
    await cluster.local('kill', String(away));
    await cluster.local('restart', String(away));
    const said = await catchingUp(cluster, away);
    assert.ok(Number(said.begun) > Number(before.begun) + 5, JSON.stringify([before, said]));
  });

  let dead;
  await t.test('it loses its source, and continues with another one', async () => {
    const term = await termNow();
    dead = Number((await catchingUp(cluster, away)).source);
    await cluster.local('kill', String(dead));
    const source = await until('another source', async () => {
      const said = (await statusOf(cluster, away))?.catch_up;
      return said && said.source !== null && Number(said.source) !== dead && Number(said.source);
    });
    await expectFollower(source, term);
    await until('it is ready', async () => (await cluster.http(away, '/readyz'))?.status === 200);
    const metric = await metricsOf(cluster, away);
    assert.equal(metric('conclave_catch_up_active'), 0);
    assert.ok(metric('conclave_raft_applied_index') >= Number(commit));
  });

  await t.test('no ballot is lost, and all nodes are equal', async () => {
    await cluster.local('restart', String(dead));
    stop = true;
    await voting;
    assert.equal(new Set(await cluster.digests()).size, 1);
    const exported = await cluster.conclave(['export'], { endpoints: cluster.endpoint(away) });
    assert.equal(exported.status, 0, exported.error);
    const recount = recountYesNo(commandsOf(exported.out), 'p', 'q');
    const known = [...acknowledged].filter(([, answer]) => answer !== null);
    assert.ok(known.length >= voters / 2, 'most last ballots should have been acknowledged');
    for (const [member, answer] of known) assert.equal(recount.ballots.get(member), answer, member);
    const tally = await cluster.json(['tally', 'p']);
    for (const answer of ['yes', 'no']) assert.equal(Number(tally.questions[0][answer][0]), recount[answer]);
  });
});
