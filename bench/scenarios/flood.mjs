// The latency of voters while harmful connections flood the nodes.
//
// Each voter casts a ballot a second: before, during and after the flood. Fails after an election,
// or if a voter loses a connection. It allows for stalls of the machine, because one of 300 ms
// causes an election and delays every voter.
// It installs the npm packages of tests/process/second-client.
//
//   --seconds N   duration of each measurement (default 20)
//   --voters N    members that vote (default 100)
//   --idle N      connections that stay idle (default 1000)
//   --slow N      connections that send single bytes (default 200)
//   --flood N     connections that send forgeries, reads and garbage at full speed (default 50)
//   --bound-ms N  also fails if the voters' p99 is above this
import { LATENCY_HEAD, latencyCells, startCluster, until } from '../lib/cluster.mjs';
import { printHead, printRow, sum } from '../lib/figures.mjs';
import { memoryMb, processorMs } from '../lib/machine.mjs';
import { Program, source } from '../lib/programs.mjs';
import { Flood } from './flood/connections.mjs';

const WARM_SECONDS = 2;
const ELECTING_STALL_MS = 150; // a stall from this length on may cause an election

export default async function (options) {
  const { seconds, voters, boundMs = Infinity } = options;
  const cluster = await startCluster();
  const pids = cluster.pids();
  const terms = async () =>
    (await cluster.status()).nodes.map(({ status }) => status?.term).join(' ');
  async function measure(phase) {
    const beforeMs = sum(pids.map(processorMs));
    const shape = { target: 'all', connections: voters, voters, rate: voters };
    const run = await cluster.load({ ...shape, seconds, warm: WARM_SECONDS });
    const percent = (sum(pids.map(processorMs)) - beforeMs) / (10 * (seconds + WARM_SECONDS));
    const largestMb = Math.max(...pids.map((pid) => memoryMb(pid, 'VmRSS')));
    printRow(phase, ...latencyCells(run), percent, largestMb);
    return run;
  }

  const { cluster: id } = await cluster.json(['cluster', 'show']);
  const termsBefore = await terms();
  const stalls = new Program(process.execPath, [source('bench/scenarios/flood/stalls.mjs')]);
  printHead(`${voters} voters`, ...LATENCY_HEAD, 'nodes, % of a core', 'largest node, MB');
  await measure('before');
  const flood = new Flood(cluster, id, options);
  const wanted = options.idle + options.slow + options.flood;
  await until('the flood has connected', () => flood.counts.connected >= wanted, 60_000);
  const during = await measure('during');
  const counts = flood.stop();
  await measure('after');
  const termsAfter = await terms();
  await stalls.stop();
  const stallMs = Number(await stalls.finish());

  console.log(`\nthe flood: ${JSON.stringify(counts)}`);
  console.log(`terms before: ${termsBefore}, after: ${termsAfter}`);
  console.log(`the machine stood still for ${stallMs} ms at most`);
  if (termsBefore !== termsAfter && stallMs < ELECTING_STALL_MS)
    throw new Error('a leader was elected');
  if (during.connections_lost > 0)
    throw new Error(`voters lost ${during.connections_lost} connections`);
  if (during.refused > 0) throw new Error(`${during.refused} ballots were refused`);
  if (during.p99_us / 1000 > boundMs + stallMs) throw new Error(`the p99 is above ${boundMs} ms`);
}
