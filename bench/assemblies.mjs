// Measures what several assemblies cost on the same machines, when each is a cluster of its own. See --help.
import fs from 'node:fs';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { Cluster, binaryDirectory, run } from '../tests/process/support/cluster.mjs';
import { parseOptions } from './options.mjs';

const usage = `usage: node bench/assemblies.mjs [--assemblies N] [--rounds N] [--seconds N]

Starts one cluster of three nodes with TLS, and then as many as --assemblies. Prints what one of the three machines would need for them
while nobody votes: memory, threads, disk space and processor time. Then 60 clients vote, divided among the assemblies. The figures are
medians of the rounds.

  --assemblies N  clusters (default 10)
  --rounds N      rounds (default 5)
  --seconds N     duration of each measurement (default 2)

exit status: 0 measured, 1 failed, 2 wrong usage
`;

const NODES = [1, 2, 3];
const CLIENTS = 60;

const sum = (values) => values.reduce((all, value) => all + value, 0);
const median = (values) => [...values].sort((a, b) => a - b)[Math.floor((values.length - 1) / 2)];
const kilobytes = (pid, field) => Number(new RegExp(`^${field}:\\s+(\\d+)`, 'm').exec(fs.readFileSync(`/proc/${pid}/smaps_rollup`, 'utf8'))[1]);
const threads = (pid) => fs.readdirSync(`/proc/${pid}/task`);
const processorNs = (pid) => sum(threads(pid).map((thread) => Number(fs.readFileSync(`/proc/${pid}/task/${thread}/schedstat`, 'utf8').split(' ')[0])));

async function succeed(file, args) {
  const result = await run(file, args);
  if (result.status !== 0) throw new Error(`${file}: ${result.error}`);
  return result.out;
}

async function idlePercent(pids, seconds) {
  const beforeNs = sum(pids.map(processorNs));
  await pause(seconds * 1000);
  return (sum(pids.map(processorNs)) - beforeNs) / (seconds * 1e7) / NODES.length;
}

// Returns the ballots a second of all clusters together.
async function vote(clusters, seconds) {
  return sum(await Promise.all(clusters.map(async (cluster) => {
    const file = path.join(cluster.directory, 'load.json');
    await succeed(path.join(binaryDirectory, 'conclave-bench'), ['--endpoint', cluster.endpoints(), '--key', path.join(cluster.data, 'chair.key'),
      '--ca', path.join(cluster.data, 'certs/ca.pem'), '--connections', String(Math.ceil(CLIENTS / clusters.length)), '--voters', '1000',
      '--requests', String(Math.ceil(20_000 * (seconds + 1) / clusters.length)), '--seconds', String(seconds), '--json', file]);
    return JSON.parse(fs.readFileSync(file, 'utf8'))[0].per_second;
  })));
}

async function printRow(count, options, undo) {
  const clusters = [];
  while (clusters.length < count) clusters.push(await Cluster.start({ after: (step) => undo.push(step) }, NODES.length, { tls: true }));
  const pids = clusters.flatMap((cluster) => NODES.map((node) => cluster.pid(node)));
  const idle = [];
  while (idle.length < options.rounds) idle.push(await idlePercent(pids, options.seconds));
  const perMachine = (value) => sum(pids.map(value)) / NODES.length;
  const memoryMb = perMachine((pid) => kilobytes(pid, 'Pss')) / 1024;
  const threadCount = perMachine((pid) => threads(pid).length);
  const disk = await succeed('du', ['-smc', ...clusters.map((cluster) => path.join(cluster.data, 'node1'))]);
  const rates = [];
  while (rates.length < options.rounds) rates.push(await vote(clusters, options.seconds));
  console.log(`| ${count} | ${memoryMb.toFixed(0)} | ${threadCount.toFixed(0)} | ${/(\d+)\s+\S+\n$/.exec(disk)[1]} | ${median(idle).toFixed(1)} | ${median(rates).toFixed(0)} |`);
  while (undo.length > 0) await undo.pop()();
}

const undo = [];
try {
  const options = parseOptions('bench/assemblies', usage, { assemblies: 10, rounds: 5, seconds: 2 });
  console.log('| assemblies | memory, MB | threads | disk, MB | idle, % of a core | ballots a second, all together |\n| ---: | ---: | ---: | ---: | ---: | ---: |');
  await printRow(1, options, undo);
  await printRow(options.assemblies, options, undo);
} catch (error) {
  console.error(`bench/assemblies: ${error.message}`);
  process.exitCode = 1;
} finally {
  while (undo.length > 0) await undo.pop()();
}
