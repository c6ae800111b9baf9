// Measures what a person at the command line waits for: commands that only read, and `conclave vote` with its receipt. See --help.
import fs from 'node:fs';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { Cluster, binaryDirectory, run } from '../tests/process/support/cluster.mjs';
import { parseOptions } from './options.mjs';

const usage = `usage: node bench/commands.mjs [--rounds N] [--runs N] [--seconds N] [--programs DIR]

Starts three nodes with TLS on this machine, and measures whole runs of conclave, from the start of its process to its end:
commands that only read; \`conclave vote\` until the final receipt is in a file, just after another member has voted; and both
the vote and the cluster's ballots a second under full load, in turns with and without receipts. Prints medians of the rounds.

  --rounds N      rounds (default 5)
  --runs N        runs of each command in a round (default 100)
  --seconds N     duration of each load (default 3)
  --programs DIR  directory of conclave and conclaved, to measure another version

exit status: 0 measured, 1 failed, 2 wrong usage
`;

const READS = [['status'], ['todo'], ['tally', 'lunch'], ['poll', 'list'], ['poll', 'show', 'lunch'], ['member', 'show', 'ada']];
const VOTE_EVERY_MS = 100; // under load
// Runs a command, and writes its microseconds to standard error. A shell takes the time, because Node.js needs 4 ms to start any program.
const TIMED = 'begun=${EPOCHREALTIME/[.,]}; "$@" || exit; echo $((${EPOCHREALTIME/[.,]} - begun)) >&2';

const percentile = (values, share) => [...values].sort((a, b) => a - b)[Math.ceil(values.length * share) - 1];
const median = (values) => percentile(values, 0.5);

// Prints a row with the medians of the rounds' percentiles. `rounds` has a list of times for each round.
function printTimes(what, rounds) {
  const [p50, p99] = [0.5, 0.99].map((share) => median(rounds.map((times) => percentile(times, share))).toFixed(1));
  console.log(`| ${what} | ${p50} | ${p99} |`);
}

// Calls `act` so many times, one after the other. Returns the results.
async function repeat(count, act) {
  const results = [];
  while (results.length < count) results.push(await act());
  return results;
}

class Bench {
  constructor(cluster, options) {
    this.cluster = cluster;
    this.options = options;
    this.environment = { CONCLAVE_ENDPOINTS: cluster.endpoints(), CONCLAVE_CA: path.join(cluster.data, 'certs/ca.pem'),
      CONCLAVE_RECEIPTS: path.join(cluster.directory, 'receipts') };
  }

  // Runs conclave, which must succeed. Returns its output and its time.
  async timed(args, key) {
    const result = await run('bash', ['-c', TIMED, 'bash', path.join(this.options.programs, 'conclave'), ...args],
      { environment: { ...this.environment, CONCLAVE_KEY: key } });
    if (result.status !== 0) throw new Error(`conclave ${args.join(' ')}: ${result.error}`);
    return { out: result.out, ms: Number(/(\d+)\n$/.exec(result.error)[1]) / 1000 };
  }

  async voteMs(key, withReceipt) {
    const { out, ms } = await this.timed(['vote', 'lunch', 'yes', '--json', ...(withReceipt ? [] : ['--no-receipt'])], key);
    if (withReceipt && JSON.parse(out).receipt_pending !== false) throw new Error('a vote got no final receipt');
    return ms;
  }

  // Runs the load generator with 256 clients, while a member votes again and again. Returns the ballots a second, and the member's times.
  async underLoad(key, withReceipt) {
    const { cluster } = this;
    const file = path.join(cluster.directory, 'load.json');
    const times = [];
    let ended = false;
    const load = run(path.join(binaryDirectory, 'conclave-bench'), ['--endpoint', cluster.endpoints(), '--key', path.join(cluster.data, 'chair.key'),
      '--ca', this.environment.CONCLAVE_CA, '--connections', '4', '--pipeline', '64', '--seconds', String(this.options.seconds), '--json', file])
      .finally(() => { ended = true; });
    while (!ended) {
      const [ms] = await Promise.all([this.voteMs(key, withReceipt), pause(VOTE_EVERY_MS)]);
      times.push({ ms, endedMs: performance.now() });
    }
    const result = await load;
    if (result.status !== 0) throw new Error(`conclave-bench: ${result.error}`);
    const sinceMs = performance.now() - this.options.seconds * 1000; // before that, the generator signs its ballots and warms up
    return { perSecond: JSON.parse(fs.readFileSync(file, 'utf8'))[0].per_second, times: times.filter(({ endedMs }) => endedMs > sinceMs).map(({ ms }) => ms) };
  }
}

async function measure(options, undo) {
  const cluster = await Cluster.start({ after: (step) => undo.push(step) }, 3, { tls: true, programs: options.programs });
  const bench = new Bench(cluster, options);
  const [ada, bob] = [await cluster.admit('ada'), await cluster.admit('bob')];
  await cluster.json(['poll', 'open', 'lunch', '--title', 'Lunch', '--question', 'pizza,title=Pizza?', '--for', '1d']);
  const inRounds = (act) => repeat(options.rounds, () => repeat(options.runs, act));

  console.log('| conclave | p50, ms | p99, ms |\n| --- | ---: | ---: |');
  for (const args of READS) {
    printTimes(args.join(' '), await inRounds(async () => (await bench.timed(args, ada)).ms));
  }
  printTimes('vote, without a receipt', await inRounds(() => bench.voteMs(ada, false)));
  let voters = [ada, bob];
  printTimes('vote, just after another member', await inRounds(() => {
    voters = voters.reverse();
    return bench.voteMs(voters[0], true);
  }));
  const loads = await repeat(options.rounds, async () => ({ without: await bench.underLoad(ada, false), taking: await bench.underLoad(ada, true) }));
  printTimes('vote under full load, without a receipt', loads.map((load) => load.without.times));
  printTimes('vote under full load', loads.map((load) => load.taking.times));
  const ratios = loads.map((load) => load.taking.perSecond / load.without.perSecond);
  console.log(`\nballots a second with receipts, of those without: ${median(ratios).toFixed(2)} (${ratios.map((ratio) => ratio.toFixed(2)).join(', ')})`);
}

const undo = [];
try {
  await measure(parseOptions('bench/commands', usage, { rounds: 5, runs: 100, seconds: 3, programs: binaryDirectory }), undo);
} catch (error) {
  console.error(`bench/commands: ${error.message}`);
  process.exitCode = 1;
} finally {
  while (undo.length > 0) await undo.pop()();
}
