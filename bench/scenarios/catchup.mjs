// How long a node that was down takes to catch up, and what the voters notice.
//
// Stops the third of three nodes, and stores ballots. Then members vote at a fixed rate: before that
// node starts, while it catches up, and afterwards. Fails if the nodes' digests differ at the end.
//
//   --ballots N  ballots that the node misses (default 1000000)
//   --rate N     ballots a second, in an open loop (default 200)
//   --voters N   members that vote (default 100)
//   --seconds N  duration of the voting before and after (default 10)
//   --limit N    most seconds for the catch-up (default 1800)
//   --nice N     niceness of the third node, from 1 to 19. It would normally have its own machine
//   --in-turn    pauses the node in every other measurement, so that other load affects both alike
//   --dir DIR    keeps the cluster there, and uses the ballots that it has already
//   --fill       ends after storing the ballots
//
// With --in-turn, the duration of the catch-up means nothing.
import os from 'node:os';
import { LATENCY_HEAD, latencyCells, pause, startCluster } from '../lib/cluster.mjs';
import { digits, median, printHead, printRow } from '../lib/figures.mjs';
import { describeMachine, memoryMb, threadsOf } from '../lib/machine.mjs';

const BALLOTS_AT_ONCE = 250_000;

const storedBallots = async (cluster, node) =>
  (await cluster.metric(node, 'conclave_cluster_ballots_total')) || 0;
const appliedIndex = async (cluster) =>
  (await cluster.metric(3, 'conclave_raft_applied_index')) || 0;

// Waits until node 3 has applied this index. Returns the most anonymous memory of each node. It asks
// seldom, because each request uses processor time, which affects the voters' latency.
async function follow(cluster, index, { ballots, limit }) {
  const deadlineMs = Date.now() + limit * 1000;
  let mostMb = [0, 0, 0];
  for (;;) {
    const applied = await appliedIndex(cluster);
    mostMb = cluster.pids().map((pid, i) => Math.max(mostMb[i], memoryMb(pid, 'RssAnon')));
    if (applied >= index) return mostMb;
    if (Date.now() > deadlineMs) throw new Error(`node 3 applied ${applied} of ${index} entries`);
    await pause(ballots < 1_000_000 ? 1000 : 5000);
  }
}

// Starts node 3, and lets members vote until it has caught up. Returns the lines of the summary.
async function catchUp(cluster, vote, filled, options) {
  const target = await cluster.metric(1, 'conclave_raft_commit_index');
  const begunMs = performance.now();
  await cluster.local('restart', '3');
  const pid = cluster.pid(3);
  if (options.nice) for (const thread of threadsOf(pid)) os.setPriority(thread, options.nice);
  const entries = target - (await appliedIndex(cluster));
  const ballots = filled - (await storedBallots(cluster, 3));

  let seconds;
  const following = follow(cluster, target, options).finally(() => {
    seconds = (performance.now() - begunMs) / 1000;
  });
  const [paused, during] = [[], []];
  while (seconds === undefined) {
    if (options.inTurn) {
      process.kill(pid, 'SIGSTOP');
      paused.push(await vote('node 3 is paused', 5));
      process.kill(pid, 'SIGCONT');
    }
    during.push(await vote('during', options.inTurn ? 5 : 10));
  }
  return [
    `median p99: ${digits(median(during))} ms during the catch-up`,
    ...(options.inTurn ? [`median p99: ${digits(median(paused))} ms while node 3 is paused`] : []),
    `node 3 lacked ${entries} entries with ${ballots} ballots`,
    `it applied them in ${digits(seconds)} s: ${digits(ballots / seconds)} ballots a second`,
    `most anonymous memory of each node, MB: ${(await following).map(digits).join(', ')}`,
  ];
}

export default async function (options) {
  const { rate, voters } = options;
  const cluster = await startCluster({ directory: options.dir });
  const endpoint = [cluster.endpoint(1), cluster.endpoint(2)];
  await cluster.local('stop', '3');
  let filled;
  while ((filled = await storedBallots(cluster, 1)) < options.ballots) {
    const count = Math.min(options.ballots - filled, BALLOTS_AT_ONCE);
    const run = await cluster.fill(count, { endpoint, connections: 1000, pipeline: 1 });
    console.error(`stored ${count} ballots, ${digits(run.per_second)} a second`);
  }
  if (options.fill) return;

  async function vote(phase, seconds) {
    const run = await cluster.load({ endpoint, rate, seconds, voters, connections: voters });
    printRow(phase, ...latencyCells(run));
    return run.p99_us / 1000;
  }
  console.log(describeMachine());
  printHead('voters', ...LATENCY_HEAD);
  await vote('before', options.seconds);
  const summary = await catchUp(cluster, vote, filled, options);
  await vote('after', options.seconds);
  console.log(`\n${summary.join('\n')}\n${describeMachine()}`);
  if (new Set(await cluster.digests()).size > 1) throw new Error('the digests of the nodes differ');
  console.log('the digests of all nodes are equal');
}
