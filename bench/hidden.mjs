// Measures sealed and secret polls, and what they cost the voters of other polls. See --help.
import path from 'node:path';
import { Cluster, binaryDirectory, run } from '../tests/process/support/cluster.mjs';
import { parseOptions } from './options.mjs';

const usage = `usage: node bench/hidden.mjs [--divide N] [--only ROW] [--runs N] [--opens N] [--seconds N] [--rate N] [--clients N]

Holds six polls, each on a new cluster of three nodes and three trustees. Every member votes, and the chair then closes the poll.
The first table has the time from poll.open until ballots can be cast, and from poll.close until the decision, each with its aim.
The first opening stands apart: it follows the admission of all voters at once, and waits until the trustees have replayed those.
The second has the latency of ballots in an ordinary poll: before, while the hidden ballots are cast, and while they are counted. Its
aim is a factor of two. A sealed poll and a secret ranking are measured at their largest roll, a secret yes or no also at ten times 1,000.
The last poll is not hidden. It shows how much of the latency comes from the load alone.

  --divide N   divides the number of voters, for a quick try (default 1)
  --only ROW   measures only this poll, from 1 to 6
  --runs N     how often each poll is measured; a figure is the median of the runs (default 3)
  --opens N    how often each poll is opened after the first time (default 10)
  --seconds N  duration of the measurement before the poll (default 5)
  --rate N     ordinary ballots a second (default 100)
  --clients N  clients that cast the hidden ballots, each as soon as its last one is answered (default 2)

The programs come from CONCLAVE_BIN_DIR (default build/release). The nodes listen from the port CONCLAVE_BENCH_PORT on, if it is set.

exit status: 0 measured, also if an aim was missed; 1 failed; 2 wrong usage
`;

const OPEN_AIM_SECONDS = 1;
const FEWEST_BALLOTS = 20; // fewer ordinary ballots in a stage say nothing about their latency
const POLLS = [
  { name: 'sealed yes or no', mode: 'sealed', voters: 10_000, aimSeconds: 5 },
  { name: 'sealed ranking of 10', mode: 'sealed', voters: 10_000, options: 10, aimSeconds: 5 },
  { name: 'secret yes or no', mode: 'secret', voters: 1000, aimSeconds: 30 },
  { name: 'secret yes or no', mode: 'secret', voters: 10_000 },
  { name: 'secret ranking of 10', mode: 'secret', voters: 400, options: 10 },
  { name: 'ordinary yes or no', mode: 'no', voters: 10_000 },
];

const median = (values) => [...values].sort((a, b) => a - b)[Math.floor((values.length - 1) / 2)];

async function measureOnce(poll, options) {
  const undo = [];
  try {
    const portBase = Number(process.env.CONCLAVE_BENCH_PORT ?? 0);
    const cluster = await Cluster.start({ after: (step) => undo.push(step) }, 3, { trustees: true, portBase });
    const voters = Math.max(4, Math.ceil(poll.voters / options.divide));
    const values = { endpoint: cluster.endpoints(), key: path.join(cluster.data, 'chair.key'), target: 'all', hidden: poll.mode,
      voters: voters - 1, repeat: options.opens + 1, seconds: options.seconds, rate: options.rate, connections: options.clients, // the chair votes too
      ...(poll.options ? { options: poll.options } : {}) };
    const result = await run(path.join(binaryDirectory, 'conclave-bench'), Object.entries(values).flatMap(([name, value]) => [`--${name}`, String(value)]),
      { timeoutMs: 3_600_000 });
    if (result.status !== 0) throw new Error(`${poll.name}: ${result.error}${cluster.logTails()}`);
    const { open_us: [first, ...later], ...stages } = JSON.parse(result.out);
    return { size: { voters }, open: { first_us: first, median_us: median(later), longest_us: Math.max(...later) }, ...stages };
  } finally {
    while (undo.length > 0) await undo.pop()();
  }
}

async function measure(poll, options) {
  const runs = [];
  while (runs.length < options.runs) runs.push(await measureOnce(poll, options));
  const medians = (part) => Object.fromEntries(Object.keys(runs[0][part]).map((key) => [key, median(runs.map((figures) => figures[part][key]))]));
  return { ...poll, ...Object.fromEntries(Object.keys(runs[0]).map((part) => [part, medians(part)])) };
}

const seconds = (us, aim) => `${(us / 1e6).toFixed(2)}${aim === undefined ? '' : ` (aim ${aim}${us > aim * 1e6 ? ', missed' : ''})`}`;

function speedRow({ name, size: { voters }, open, cast, decide, aimSeconds }) {
  return [name, voters, seconds(open.first_us, OPEN_AIM_SECONDS), seconds(open.median_us), seconds(open.longest_us, OPEN_AIM_SECONDS),
    (voters * 1e6 / cast.us).toFixed(0), seconds(decide.us, aimSeconds)];
}

function latencyRow({ name, size: { voters }, before, cast, decide }) {
  const figure = (stage, key) => {
    const factor = stage[key] / before[key];
    return `${(stage[key] / 1000).toFixed(1)}${stage === before ? '' : ` (${factor.toFixed(1)}×${factor > 2 ? ', missed' : ''})`}`;
  };
  const cell = (stage) => (stage.others < FEWEST_BALLOTS ? 'too short' : `${figure(stage, 'median_us')} / ${figure(stage, 'p99_us')}`);
  return [name, voters, ...[before, cast, decide].map(cell)];
}

function printTable(head, rows) {
  for (const cells of [head, head.map((_, column) => (column === 0 ? '---' : '---:')), ...rows]) console.log(`| ${cells.join(' | ')} |`);
}

const options = parseOptions('bench/hidden', usage, { divide: 1, only: 0, runs: 3, opens: 10, seconds: 5, rate: 100, clients: 2 });
if (options.only > POLLS.length) {
  console.error(`bench/hidden: --only ${options.only}: there are ${POLLS.length} polls`);
  process.exit(2);
}
const results = [];
try {
  for (const poll of POLLS.filter((_, index) => [0, index + 1].includes(options.only))) results.push(await measure(poll, options));
} catch (error) {
  console.error(`bench/hidden: ${error.message}`);
  process.exitCode = 1;
}
printTable(['poll', 'voters', 'first open, s', 'open, median s', 'open, longest s', 'ballots a second', 'decided, s'], results.map(speedRow));
console.log('\nLatency in an ordinary poll, median / 99th percentile in ms:\n');
printTable(['poll', 'voters', 'before', 'while ballots are cast', 'while they are counted'], results.map(latencyRow));
