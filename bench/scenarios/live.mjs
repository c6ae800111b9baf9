// The delay of the gateway's events with many open streams, and the gateway's cost.
//
//   --readers N  streams of events (default 5000)
//   --rate N     ballots a second (default 500)
//   --seconds N  duration of a measurement (default 10)
//   --tls        the streams use TLS
//   --flood      instead, measures 100 ballots a second at the nodes, before and during a flood
//
// The flood goes to the gateway. It has reads over 32 connections, and streams that open and close.
import http from 'node:http';
import https from 'node:https';
import { LATENCY_HEAD, latencyCells, pause, startCluster, until } from '../lib/cluster.mjs';
import { digits, printHead, printRow, times } from '../lib/figures.mjs';
import { memoryMb, processorMs } from '../lib/machine.mjs';
import { Program, built } from '../lib/programs.mjs';

const READ_CONNECTIONS = 32;

const vote = (cluster, rate, seconds) =>
  cluster.load({ connections: 16, voters: 1000, rate, seconds });

function openStreams(cluster, { readers, tls }, seconds) {
  const { port } = new URL(cluster.webUrl());
  return new Program(built('conclave-bench-live'), [
    port,
    readers,
    seconds,
    ...(tls ? ['--tls'] : []),
  ]);
}

async function measureFlood(cluster, options) {
  const library = options.tls ? https : http;
  const agent = new library.Agent({ keepAlive: true, rejectUnauthorized: false });
  const statuses = {};
  async function read() {
    const status = await new Promise((resolve) => {
      const take = (answer) => answer.resume().on('close', () => resolve(answer.statusCode));
      const request = library.get(`${cluster.webUrl()}/api/v1/polls`, { agent }, take);
      request.on('error', () => resolve(pause(10, 'lost')));
    });
    statuses[status] = (statuses[status] ?? 0) + 1;
  }
  const reopen = () => openStreams(cluster, options, 1).ended;

  printHead('voters', ...LATENCY_HEAD);
  printRow('alone', ...latencyCells(await vote(cluster, 100, options.seconds)));
  let isVoting = true;
  const floods = [reopen, ...times(READ_CONNECTIONS, () => read)].map(async (act) => {
    while (isVoting) await act();
  });
  const run = await vote(cluster, 100, options.seconds).finally(() => (isVoting = false));
  await Promise.all(floods);
  printRow('while the gateway is flooded', ...latencyCells(run));
  console.log(`\nreads by status: ${JSON.stringify(statuses)}`);
}

async function measureEvents(cluster, options) {
  const { rate, seconds } = options;
  const pid = cluster.gatewayPid();
  await vote(cluster, 100, 1); // admits the voters
  const streams = openStreams(cluster, options, seconds);
  await until('the streams are open', () => streams.out.includes('open') || streams.mustRun());
  const beforeMs = processorMs(pid);
  const run = await vote(cluster, rate, Math.max(1, seconds - 2));
  console.log((await streams.finish()).replace('open\n', '').trim());
  const usedMs = digits(processorMs(pid) - beforeMs);
  const mostMb = digits(memoryMb(pid, 'VmHWM'));
  console.log(`gateway: ${mostMb} MB at most, ${usedMs} ms of processor time in ${seconds} s`);
  printHead('', ...LATENCY_HEAD);
  printRow('ballots', ...latencyCells(run));
}

export default async function (options) {
  const environment = { CONCLAVE_WEB_STREAMS: String(options.readers + 100) };
  const cluster = await startCluster({ web: true, https: options.tls, environment });
  await (options.flood ? measureFlood : measureEvents)(cluster, options);
}
