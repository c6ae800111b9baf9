// What several assemblies cost on the same machines, when each is a cluster of its own.
//
// Starts one cluster of three nodes with TLS, and then several. Prints what one of the three
// machines would need for them while nobody votes. Then 60 clients vote, divided among the
// assemblies. The figures are medians of the rounds.
//
//   --assemblies N  clusters (default 10)
//   --rounds N      rounds (default 5)
//   --seconds N     duration of a measurement (default 2)
import { pause, startCluster } from '../lib/cluster.mjs';
import { median, printHead, printRow, repeat, sum } from '../lib/figures.mjs';
import { memoryMb, processorMs, threadsOf } from '../lib/machine.mjs';
import { succeed } from '../lib/programs.mjs';
import { scoped } from '../lib/scope.mjs';

const MACHINES = 3;
const CLIENTS = 60;

async function measure(count, { rounds, seconds }) {
  const clusters = await repeat(count, () => startCluster({ tls: true }));
  const pids = clusters.flatMap((cluster) => cluster.pids());
  const perMachine = (figure) => sum(pids.map((pid) => figure(pid))) / MACHINES;
  const idlePercents = await repeat(rounds, async () => {
    const beforeMs = perMachine(processorMs);
    await pause(seconds * 1000);
    return (perMachine(processorMs) - beforeMs) / (seconds * 10);
  });
  const memory = perMachine((pid) => memoryMb(pid, 'Pss', 'smaps_rollup'));
  const threads = Math.round(perMachine((pid) => threadsOf(pid).length));
  const disk = await succeed('du', ['-smc', ...clusters.map((cluster) => cluster.file('node1'))]);
  const diskMb = /(\d+)\s+\S+\n$/.exec(disk)[1];

  const connections = Math.ceil(CLIENTS / count);
  const requests = Math.ceil((20_000 * (seconds + 1)) / count);
  const vote = async (cluster) =>
    (await cluster.load({ connections, voters: 1000, requests, seconds })).per_second;
  const rates = await repeat(rounds, async () => sum(await Promise.all(clusters.map(vote))));
  printRow(count, memory, threads, diskMb, median(idlePercents), median(rates));
}

export default async function (options) {
  const idle = ['memory, MB', 'threads', 'disk, MB', 'idle, % of a core'];
  printHead('assemblies', ...idle, 'ballots a second, all together');
  for (const count of [1, options.assemblies]) await scoped(() => measure(count, options));
}
