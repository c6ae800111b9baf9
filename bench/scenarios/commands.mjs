// What a person at the command line waits for: reading, and a vote with its receipt.
//
// Starts three nodes with TLS, and measures whole runs of conclave, from the start of its process
// to its end. A vote ends when its final receipt is in a file. Under full load, it measures both
// the vote and the cluster's throughput, in turn with and without receipts.
//
//   --rounds N   rounds; the table has their medians (default 5)
//   --runs N     runs of each command in a round (default 100)
//   --seconds N  duration of each load (default 3)
import { pause, startCluster } from '../lib/cluster.mjs';
import { digits, median, percentile, printHead, printRow, repeat } from '../lib/figures.mjs';
import { Program, built } from '../lib/programs.mjs';

const READS = ['status', 'todo', 'tally lunch', 'poll list', 'poll show lunch', 'member show ada'];
const VOTE_EVERY_MS = 100; // under load
// Runs a command, and writes its microseconds to standard error. A shell takes the time, because
// Node.js needs 4 ms to start any program.
const TIMED =
  'begun=${EPOCHREALTIME/[.,]}; "$@" || exit; echo $((${EPOCHREALTIME/[.,]} - begun)) >&2';

// Prints the medians of the rounds' percentiles. `rounds` has a list of times for each round.
function printTimes(what, rounds) {
  const at = (share) => median(rounds.map((times) => percentile(times, share)));
  printRow(what, at(0.5), at(0.99));
}

// Runs conclave with a member's key. Returns its output and its time.
async function runAs(cluster, key, command) {
  const args = ['-c', TIMED, 'bash', built('conclave', cluster.programs), ...command.split(' ')];
  const environment = { ...cluster.chairEnvironment(), CONCLAVE_KEY: key };
  const program = new Program('bash', args, { environment });
  return { out: await program.finish(), ms: Number(/(\d+)\n$/.exec(program.error)[1]) / 1000 };
}

async function voteMs(cluster, key, withReceipt) {
  const command = `vote lunch yes --json${withReceipt ? '' : ' --no-receipt'}`;
  const { out, ms } = await runAs(cluster, key, command);
  if (withReceipt && JSON.parse(out).receipt_pending !== false) throw new Error('no final receipt');
  return ms;
}

// Calls `vote` again and again beside 256 clients. Returns their ballots a second, and its times.
async function underLoad(cluster, seconds, vote) {
  const votes = [];
  let hasEnded = false;
  const load = cluster
    .load({ connections: 4, pipeline: 64, seconds })
    .finally(() => (hasEnded = true));
  while (!hasEnded) {
    const [ms] = await Promise.all([vote(), pause(VOTE_EVERY_MS)]);
    votes.push({ ms, endedMs: performance.now() });
  }
  const sinceMs = performance.now() - seconds * 1000; // before, the generator signs and warms up
  const times = votes.filter(({ endedMs }) => endedMs > sinceMs).map(({ ms }) => ms);
  return { perSecond: (await load).per_second, times };
}

export default async function ({ rounds, runs, seconds }) {
  const cluster = await startCluster({ tls: true });
  const [ada, bob] = [await cluster.admit('ada'), await cluster.admit('bob')];
  const terms = ['--title', 'Lunch', '--question', 'pizza,title=Pizza?', '--for', '1d'];
  await cluster.json(['poll', 'open', 'lunch', ...terms]);
  const measure = async (what, act) =>
    printTimes(what, await repeat(rounds, () => repeat(runs, act)));

  printHead('conclave', 'p50, ms', 'p99, ms');
  for (const read of READS) await measure(read, async () => (await runAs(cluster, ada, read)).ms);
  await measure('vote, without a receipt', () => voteMs(cluster, ada, false));
  const voters = [ada, bob];
  await measure('vote, just after another member', () =>
    voteMs(cluster, voters.reverse()[0], true),
  );

  const [without, taking] = [[], []];
  await repeat(rounds, async () => {
    without.push(await underLoad(cluster, seconds, () => voteMs(cluster, ada, false)));
    taking.push(await underLoad(cluster, seconds, () => voteMs(cluster, ada, true)));
  });
  const timesOf = (loads) => loads.map((load) => load.times);
  printTimes('vote under full load, without a receipt', timesOf(without));
  printTimes('vote under full load', timesOf(taking));
  const ratios = taking.map((load, round) => load.perSecond / without[round].perSecond);
  const shown = `${digits(median(ratios))} (${ratios.map(digits).join(', ')})`;
  console.log(`\nballots a second with receipts, of those without: ${shown}`);
}
