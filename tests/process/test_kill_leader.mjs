// Kills the leader at random moments with kill -9 while 200 members vote. Every acknowledged ballot
// must be counted once on all nodes, the tallies must equal a recount of the log, and all nodes
// must have the same digest. Watchers of the log must get every event once, whenever they started.
import assert from 'node:assert/strict';
import test from 'node:test';
import { Cluster, inParallel, until } from './support/cluster.mjs';
import { commandsOf, recountYesNo } from './support/recount.mjs';
import { byTier } from './support/tier.mjs';

const voterCount = 200;
const rounds = { 3: Number(process.env.CONCLAVE_KILL_ROUNDS ?? byTier(3, 30)), 5: Number(process.env.CONCLAVE_KILL_ROUNDS_FIVE ?? byTier(2, 5)) };

// Returns the voter's answer in this round. Any fixed mixture of answers will do.
const choiceOf = (voter, round) => ['yes', 'no', 'abstain'][(voter * 7 + round * 3) % 5 % 3];

async function killAndRestart(cluster, afterMs) {
  const victim = await cluster.leader();
  await new Promise((resolve) => setTimeout(resolve, afterMs)); // the random moment of the kill
  await cluster.local('kill', String(victim));
  return victim;
}

// Starts `conclave watch --from 1`. Returns a function that ends it after an event of the poll `last`, and returns its output.
function watch(cluster) {
  let watcher;
  let seen = '';
  const ended = cluster.conclave(['watch', '--from', '1', '--json', '--timeout', '60s'], {
    timeoutMs: 1_500_000,
    started: (child) => {
      watcher = child;
      child.stdout.on('data', (data) => { seen += data; });
    },
  });
  return async (last) => {
    await until(`a watcher gets an event of ${last}`, () => seen.includes(`"poll":"${last}"`) || watcher.exitCode !== null);
    watcher.kill();
    const { out, error } = await ended;
    assert.ok(out.includes(`"poll":"${last}"`), `the watcher ended early: ${error}`);
    return out;
  };
}

// Expects the same events from a watcher that was there all the time, one that began halfway, and one that begins now. Each accepted ballot
// in the log must have one event.
async function checkWatchers(cluster, watchers, commands, polls) {
  await cluster.json(['poll', 'open', 'last', '--title', 'The end', '--for', '1h', '--question', 'q,policy=simple-majority,title=Shall we?']);
  const [always, ...others] = await Promise.all([...watchers, watch(cluster)].map((end) => end('last')));
  for (const other of others) assert.equal(other, always);
  const events = always.trim().split('\n').map((line) => JSON.parse(line));
  assert.equal(new Set(events.map(({ index, position }) => `${index}:${position}`)).size, events.length, 'each event has its own place');
  for (const poll of polls) {
    const told = events.filter((event) => event.type === 'ballot.in' && event.poll === poll).map(({ member }) => member);
    assert.deepEqual(told.sort(), [...recountYesNo(commands, poll, 'q').accepted.keys()].sort(), `the events of ${poll}`);
  }
}

async function oneRound(cluster, keys, round) {
  const poll = `round-${round}`;
  await cluster.json(['poll', 'open', poll, '--title', `Round ${round}`, '--for', '1h', '--question', 'q,policy=simple-majority,title=Shall we?']);
  const killing = killAndRestart(cluster, Math.random() * 1500);
  const outcomes = await inParallel(keys, voterCount, (key, voter) =>
    cluster.conclave(['vote', poll, `q=${choiceOf(voter, round)}`, '--yes', '--json', '--timeout', '100s'], { key }));
  const victim = await killing;
  await cluster.local('restart', String(victim));

  const acknowledged = outcomes.flatMap((outcome, voter) => (outcome.status === 0 ? [voter] : []));
  for (const [voter, outcome] of outcomes.entries()) {
    assert.ok([0, 5, 7].includes(outcome.status), `voter ${voter}: exit ${outcome.status}: ${outcome.error}`);
  }
  return { poll, round, acknowledged };
}

async function checkRound(cluster, commands, { poll, round, acknowledged }) {
  const recount = recountYesNo(commands, poll, 'q');
  for (const voter of acknowledged) {
    const member = `voter-${voter}`;
    assert.equal(recount.ballots.get(member), choiceOf(voter, round), `${poll}: the acknowledged ballot of ${member}`);
  }
  for (const [member, times] of recount.accepted) {
    assert.equal(times, 1, `${poll}: ${member} was accepted ${times} times`);
  }
  for (let node = 1; node <= cluster.nodes; node++) {
    const answer = await cluster.json(['tally', poll], { endpoints: cluster.endpoint(node) });
    const [tally] = answer.questions;
    assert.deepEqual([tally.yes[0], tally.no[0], tally.abstain[0]].map(Number), [recount.yes, recount.no, recount.abstain],
      `${poll}: the tally of node ${node} against a recount of the log`);
  }
}

for (const nodes of [3, 5]) {
  test(`${nodes} nodes: ${rounds[nodes]} kills of the leader while ${voterCount} members vote lose or double no ballot`,
    { timeout: 1_500_000 }, async (t) => {
      const cluster = await Cluster.start(t, nodes);
      const voters = Array.from({ length: voterCount }, (_, voter) => voter);
      const keys = await inParallel(voters, 16, (voter) => cluster.admit(`voter-${voter}`));

      const done = [];
      const watchers = [watch(cluster)];
      for (let round = 1; round <= rounds[nodes]; round++) {
        if (round === Math.ceil(rounds[nodes] / 2)) watchers.push(watch(cluster));
        done.push(await oneRound(cluster, keys, round));
      }
      const digests = await cluster.digests();
      assert.equal(new Set(digests).size, 1, `digests ${digests}`);

      const exported = await cluster.conclave(['export']);
      assert.equal(exported.status, 0, exported.error);
      const commands = commandsOf(exported.out);
      for (const round of done) await checkRound(cluster, commands, round);
      await checkWatchers(cluster, watchers, commands, done.map(({ poll }) => poll));
      const acknowledged = done.reduce((sum, round) => sum + round.acknowledged.length, 0);
      t.diagnostic(`${acknowledged} of ${voterCount * rounds[nodes]} ballots acknowledged, each found once on ${nodes} nodes`);
      assert.ok(acknowledged > (voterCount * rounds[nodes]) / 2, 'most ballots should have been acknowledged');

      await cluster.local('stop', '1');
      await cluster.is('degraded');
    });
}
