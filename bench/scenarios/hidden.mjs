// Sealed and secret polls, and what they cost the voters of other polls.
//
// Holds six polls, each on a new cluster of three nodes and three trustees. Every member votes, and
// the chair then closes the poll. The first table has the time until ballots can be cast, and from
// the close until the decision. The first opening stands apart, because it waits until the trustees
// have replayed the admission of all voters. The second table has the latency of ballots in an
// ordinary poll. The last poll is not hidden, and shows how much comes from the load alone.
//
//   --divide N   divides the number of voters, for a quick try (default 1)
//   --only N     measures only this poll, from 1 to 6
//   --runs N     how often each poll is measured; a figure is the median (default 3)
//   --opens N    how often each poll is opened after the first time (default 10)
//   --seconds N  duration of the measurement before the poll (default 5)
//   --rate N     ordinary ballots a second (default 100)
//   --clients N  clients that cast the hidden ballots, as fast as they can (default 2)
import { startCluster } from '../lib/cluster.mjs';
import { digits, median, medians, printHead, printRow, repeat } from '../lib/figures.mjs';
import { scoped } from '../lib/scope.mjs';

const FEWEST_BALLOTS = 20; // fewer ordinary ballots in a stage say nothing about their latency
// A sealed poll and a secret ranking have their largest roll.
const POLLS = [
  { name: 'sealed yes or no', hidden: 'sealed', voters: 10_000 },
  { name: 'sealed ranking of 10', hidden: 'sealed', voters: 10_000, options: 10 },
  { name: 'secret yes or no', hidden: 'secret', voters: 1000 },
  { name: 'secret yes or no', hidden: 'secret', voters: 10_000 },
  { name: 'secret ranking of 10', hidden: 'secret', voters: 400, options: 10 },
  { name: 'ordinary yes or no', hidden: 'no', voters: 10_000 },
];

async function measureOnce(poll, { opens, seconds, rate, clients }) {
  const cluster = await startCluster({ trustees: true });
  const values = { ...poll, target: 'all', repeat: opens + 1, seconds, rate, connections: clients };
  const { open_us: opensUs, before, cast, decide } = JSON.parse(await cluster.generate(values));
  const [first, ...later] = opensUs.map((us) => us / 1e6);
  return {
    open: { first, usual: median(later), longest: Math.max(...later) },
    before,
    cast,
    decide,
  };
}

async function measure({ name, ...poll }, options) {
  const voters = Math.max(4, Math.ceil(poll.voters / options.divide));
  const others = { ...poll, voters: voters - 1 }; // the chair votes too
  const runs = await repeat(options.runs, () => scoped(() => measureOnce(others, options)));
  const stages = Object.keys(runs[0]).map((key) => [key, medians(runs.map((run) => run[key]))]);
  return { name, voters, ...Object.fromEntries(stages) };
}

function latencyCell(stage, before) {
  if (stage.others < FEWEST_BALLOTS) return 'too short';
  const factor = (key) => (stage === before ? '' : ` (${(stage[key] / before[key]).toFixed(1)}×)`);
  return ['median_us', 'p99_us'].map((key) => digits(stage[key] / 1000) + factor(key)).join(' / ');
}

export default async function (options) {
  const results = [];
  const opening = ['first open, s', 'open, median s', 'open, longest s'];
  printHead('poll', 'voters', ...opening, 'ballots a second', 'decided, s');
  for (const poll of options.only ? [POLLS[options.only - 1]] : POLLS) {
    results.push(await measure(poll, options));
    const { name, voters, open, cast, decide } = results.at(-1);
    printRow(name, voters, ...Object.values(open), (voters * 1e6) / cast.us, decide.us / 1e6);
  }
  console.log('\nLatency in an ordinary poll, median / 99th percentile in ms:');
  printHead('poll', 'voters', 'before', 'while ballots are cast', 'while they are counted');
  for (const { name, voters, before, cast, decide } of results) {
    printRow(name, voters, ...[before, cast, decide].map((stage) => latencyCell(stage, before)));
  }
}
