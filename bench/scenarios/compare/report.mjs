// Evaluates the samples of `bench/run compare`. A ratio is computed for each round, from runs that
// followed each other. Of several numbers of clients, each system gets its best result.
import fs from 'node:fs';
import path from 'node:path';
import { head, median, ratioCells, row } from '../../lib/figures.mjs';
import { chart } from './chart.mjs';

const STOLEN_CORES = 0.2; // a measurement in which the hypervisor took more is doubtful
const SYSTEMS = {
  three: { name: 'Conclave', colour: '#1b6ca8' },
  receiver: { name: 'Conclave, one check', colour: '#5bb0e8' },
  five: { name: 'Conclave, 5 nodes', colour: '#6ca81b' },
  release: { name: 'the last release', colour: '#1ba88a' },
  earlier: { name: 'the release before it', colour: '#a8a21b' },
  etcd: { name: 'etcd', colour: '#d9822b' },
  postgres: { name: 'PostgreSQL', colour: '#8a4fb0' },
  floor_checking: { name: 'skeleton', colour: '#333333' },
  floor: { name: 'skeleton, one check', colour: '#888888' },
};

const throughput = (runs) => Math.max(...runs.map((run) => run.per_second));
const busiestUs = (run) =>
  (1e6 * Math.max(...run.nodes.map((node) => node.cores))) / run.per_second;

// What is compared, the figure of a round's runs, and the pairs. Each side is PART.SYSTEM.
const RATIOS = [
  [
    'a second',
    throughput,
    [
      'ballots.three ballots.etcd',
      'ballots.three ballots.floor_checking',
      'ballots.floor_checking ballots.etcd',
      'ballots.receiver ballots.etcd',
      'ballots.receiver ballots.floor',
      'ballots.receiver ballots.release',
      'one.three one.etcd',
      'one.three one.postgres',
      'one.receiver one.floor',
      'one.receiver one.release',
      'one.receiver one.earlier',
      'gateway_commands.three protocol.three',
      'gateway_rpc.three protocol.three',
      'gateway_commands.receiver protocol.receiver',
      'apart.three apart.etcd',
      'questions.three ballots.three',
      'reads.three reads.etcd',
      'reads.three reads.release',
      'nodes.five nodes.three',
    ],
  ],
  [
    'µs of the busiest node',
    (runs) => Math.min(...runs.map(busiestUs)),
    ['ballots.three ballots.etcd', 'ballots.receiver ballots.release'],
  ],
  [
    'p99 of 64 clients, ms',
    (runs) => runs.find((run) => run.clients === 64).p99_us / 1000,
    [
      'ballots.three ballots.etcd',
      'ballots.receiver ballots.etcd',
      'ballots.receiver ballots.floor',
      'ballots.receiver ballots.release',
    ],
  ],
  ['ms without an answer', ([run]) => run.longest_gap_us / 1000, ['failover.three failover.etcd']],
];

// Returns lists of the samples that have the same values in these fields.
function groups(samples, ...fields) {
  const byKey = new Map();
  for (const sample of samples) {
    const key = fields.map((field) => sample[field]).join();
    byKey.set(key, [...(byKey.get(key) ?? []), sample]);
  }
  return [...byKey.values()];
}

function ratioTable(samples) {
  const lines = [head('what', 'of', 'against', 'first', 'second', 'ratio', 'each round')];
  const runsOf = (side) => samples.filter(({ part, system }) => `${part}.${system}` === side);
  const nameOf = ([{ part, system }]) => `${part}: ${SYSTEMS[system].name}`;
  for (const [what, figure, pairs] of RATIOS) {
    for (const sides of pairs.map((pair) => pair.split(' ').map(runsOf))) {
      if (sides.some((runs) => runs.length === 0)) continue;
      const [ours, theirs] = sides.map((runs) => groups(runs, 'round').map(figure));
      lines.push(
        row(what, ...sides.map(nameOf), ...ratioCells(ours.slice(0, theirs.length), theirs)),
      );
    }
  }
  return lines.join('\n');
}

// Returns the medians of all rounds, for each part, system and number of clients.
function pointsOf(samples) {
  const loads = samples.filter((sample) => sample.clients);
  return groups(loads, 'part', 'system', 'clients').map((runs) => {
    const of = (field) => median(runs.map((run) => run[field]));
    return {
      ...runs[0],
      rate: of('per_second'),
      p50: of('p50_us') / 1000,
      p99: of('p99_us') / 1000,
    };
  });
}

function draw(out, name, points) {
  for (const latency of points.length > 0 ? ['p50', 'p99'] : []) {
    const series = groups(points, 'system').map((own) => ({
      ...SYSTEMS[own[0].system],
      points: own.map((point) => ({ x: point.rate, y: point[latency], label: point.clients })),
    }));
    const svg = chart(`${name} a second; the labels are clients`, `${latency}, ms`, series);
    fs.writeFileSync(path.join(out, `${name}_${latency}.svg`), svg);
  }
}

// Prints the tables, and writes them and the charts to the directory `out`.
export function report(out, samples) {
  const points = pointsOf(samples);
  const stolen = samples.filter((sample) => sample.steal_cores > STOLEN_CORES).length;
  const text = [
    ratioTable(samples),
    `\nIn ${stolen} of ${samples.length} measurements the hypervisor took more than ${STOLEN_CORES} cores.\n`,
    head('part', 'system', 'clients', 'a second', 'p50, ms', 'p99, ms'),
    ...points.map(({ part, system, clients, rate, p50, p99 }) =>
      row(part, SYSTEMS[system].name, clients, rate, p50, p99),
    ),
  ].join('\n');
  console.log(`\n${text}`);
  fs.writeFileSync(path.join(out, 'table.md'), `${text}\n`);
  const inParts = (...parts) => points.filter(({ part }) => parts.includes(part));
  draw(out, 'ballots', inParts('one', 'ballots'));
  draw(out, 'reads', inParts('reads'));
}
