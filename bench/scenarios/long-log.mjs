// Throughput, memory, disk space and restart time with millions of stored ballots.
//
//   size    a cluster with many ballots and one with few, in turn, and then kill -9 of all nodes
//   steady  on request: full load for a long time, and the elections, for which there is no cause
//
//   --fill N     stored ballots (default 1000000)
//   --rounds N   rounds (default 5)
//   --seconds N  duration of a measurement (default 4)
//   --minutes N  duration of the part steady (default 60)
//   --plain      without TLS
//   --dir DIR    keeps the large cluster there, and uses the ballots that it has already
//   --prepare    ends after storing the ballots. Ten million take a quarter of an hour
import fs from 'node:fs';
import path from 'node:path';
import { startCluster } from '../lib/cluster.mjs';
import { compareInTurn, digits, elapsedMs, printHead, printRow } from '../lib/figures.mjs';
import { installed, succeed } from '../lib/programs.mjs';

const BALLOTS_AT_ONCE = 500_000;

const storedBallots = (cluster) => cluster.metric(1, 'conclave_cluster_ballots_total');

// Returns the used bytes of an LMDB environment, and the depth of its deepest tree.
async function treeSize(...args) {
  const text = await succeed(installed('mdb_stat', 'lmdb-utils'), ['-e', ...args]);
  const most = (label) =>
    Math.max(...[...text.matchAll(new RegExp(`${label}: (\\d+)`, 'g'))].map(([, value]) => value));
  return { bytes: most('Page size') * most('pages used'), depth: most('Tree depth') };
}

// Stores ballots in steps. Returns the sizes of a node's files after each step, also of earlier runs.
async function fill(cluster, ballots) {
  const file = path.join(cluster.directory, 'growth.json');
  const steps = fs.existsSync(file) ? JSON.parse(fs.readFileSync(file, 'utf8')) : [];
  let stored = Math.max(await storedBallots(cluster), steps.at(-1)?.stored ?? 0);
  while (stored < ballots) {
    const count = Math.min(ballots - stored, BALLOTS_AT_ONCE);
    await cluster.fill(count);
    stored += count;
    const log = await treeSize('-s', 'entries', cluster.file('node1/log'));
    steps.push({ stored, log, state: await treeSize(cluster.file('node1/state')) });
    fs.writeFileSync(file, JSON.stringify(steps));
  }
  return steps;
}

// Prints how the files grow. The size for 100 million ballots is extrapolated from the second half.
function printGrowth(steps) {
  const at = (share) => steps[Math.floor(steps.length * share) - 1];
  const [quarter, half, last] = [at(0.25), at(0.5), at(1)];
  const growth = ['bytes a ballot, second quarter', 'second half'];
  printHead('file', ...growth, `MB with ${last.stored}`, 'depth', 'GB with 100 million');
  for (const file of ['log', 'state']) {
    const slope = (from, to) =>
      from ? (to[file].bytes - from[file].bytes) / (to.stored - from.stored) : NaN;
    const { bytes, depth } = last[file];
    const largeGb = (bytes + slope(half, last) * (1e8 - last.stored)) / 1e9;
    printRow(file, slope(quarter, half), slope(half, last), bytes / 1e6, depth, largeGb);
  }
}

async function size(full, options) {
  const steps = await fill(full, options.fill);
  if (options.prepare) return;
  const few = await startCluster({ tls: full.tls });
  const measure = (cluster) => async () => {
    const shape = { connections: 4, pipeline: 64, pids: cluster.pids() };
    const run = await cluster.load({ ...shape, seconds: options.seconds });
    const memoryMb = Math.max(...run.nodes.map((node) => node.anonymous_kb)) / 1024;
    return { 'ballots a second': run.per_second, 'anonymous memory of a node, MB': memoryMb };
  };
  await compareInTurn(options.rounds, { many: measure(full), few: measure(few) });
  await few.down();
  if (steps.length > 0) printGrowth(steps);
  for (const node of ['1', '2', '3']) await full.local('kill', node);
  const servingMs = await elapsedMs(() => full.local('up'));
  const [diskMb] = (await succeed('du', ['-sm', full.file('node1')])).split('\t');
  console.log(`\n${await storedBallots(full)} ballots take ${diskMb} MB on a node's disk`);
  console.log(`after kill -9 of all three, the nodes serve again in ${digits(servingMs)} ms`);
}

// The reads continue while the next ballots are signed.
async function steady(cluster, { minutes }) {
  const endMs = Date.now() + minutes * 60_000;
  async function millions(values) {
    let accepted = 0;
    while (Date.now() < endMs)
      accepted += (await cluster.load({ ...values, seconds: 60 })).accepted;
    return digits(accepted / 1e6);
  }
  await cluster.load({ connections: 4, seconds: 1 }); // admits the voters of both loads
  const before = cluster.elections();
  const [ballots, reads] = await Promise.all([
    millions({ connections: 4, pipeline: 16 }),
    millions({ mode: 'reads', connections: 64 }),
  ]);
  const work = `${ballots} million ballots and ${reads} million reads`;
  console.log(`${cluster.elections() - before} elections in ${minutes} minutes with ${work}`);
}

export default async function (options) {
  const cluster = await startCluster({ tls: !options.plain, directory: options.dir });
  for (const part of options.parts) await { size, steady }[part](cluster, options);
}
