// Ballots and reads a second, their latency, and the pause after the leader is killed.
//
// Starts three nodes, by default from port 27100 on. `bench/run` runs this scenario if none is named.
//
//   ballots    1, 64, 256 and 1,000 clients at the leader, each with one pending ballot
//   followers  1, 64 and 256 clients at the followers, which forward the ballots
//   pipeline   4 clients with 64 pending ballots each
//   questions  64 and 256 clients, ballots of 24 questions
//   reads      linearizable member.get, at the leader and at the followers
//   gateway    1 and 64 clients, in turn at the leader and at a gateway (POST commands, POST rpc)
//   failover   kill -9 of the leader under 64 clients: the longest time without an answer
//
//   --repeat N     how often each part is measured (default 3)
//   --seconds N    duration of a measurement (default 4)
//   --failovers N  kills of the leader (default 10)
//   --voters N     members that vote (default 10000)
//   --tls          nodes, gateway and clients use TLS
//   --ballot-checks every_node|receiver  the nodes that check a ballot (default: every_node)
//   --out DIR      keeps the results there, as JSON
//   --smoke        tests the load generator for a few seconds, on free ports
import fs from 'node:fs';
import path from 'node:path';
import { pause, startCluster, until } from '../lib/cluster.mjs';
import { median, repeat } from '../lib/figures.mjs';
import { common } from '../lib/options.mjs';

const DEFAULT_PORT = 27100;
const LOADED_DESCRIPTORS = 36; // a node has at least so many when the clients have connected

// The options of conclave-bench, by part and by the name of the measurement.
const LOADS = {
  ballots: { ballots: { connections: [1, 64, 256, 1000] } },
  followers: { followers: { target: 'followers', connections: [1, 64, 256] } },
  pipeline: { pipeline: { connections: 4, pipeline: 64 } },
  questions: { questions: { connections: [64, 256], questions: 24 } },
  reads: {
    reads: { mode: 'reads', connections: [1, 64, 256, 1000] },
    reads_followers: { mode: 'reads', target: 'followers', connections: [1, 64] },
  },
};

// Measures the nodes' protocol, and then both routes of a gateway. The gateway runs only for
// those, because it reads all events. `measure` gets a name and the options of conclave-bench.
export async function measureGateway(cluster, measure) {
  await measure('protocol', {});
  await cluster.local('restart', 'gateway1');
  for (const route of ['commands', 'rpc']) {
    await measure(`gateway_${route}`, {
      gateway: `${cluster.webUrl()}/api/v1/${route}`,
      'gateway-pid': cluster.gatewayPid(),
      'gateway-ca': cluster.https ? cluster.file('gateway.pem') : undefined,
    });
  }
  await cluster.local('stop', 'gateway1');
}

// Kills the leader under load. Returns the longest time without an acknowledged ballot.
export async function failoverUs(cluster, voters) {
  const leader = await cluster.leader();
  const kill = async () => {
    const descriptors = () => fs.readdirSync(`/proc/${cluster.pid(leader)}/fd`).length;
    await until('the load connects', () => descriptors() >= LOADED_DESCRIPTORS, 60_000);
    await pause(2000); // the measured time begins less than two seconds later
    await cluster.local('kill', String(leader));
  };
  const values = { voters, target: 'all', connections: 64, requests: 60_000, seconds: 4, warm: 1 };
  const [run] = await Promise.all([cluster.load(values), kill()]);
  await cluster.local('restart', String(leader));
  return run.longest_gap_us;
}

async function measureFailovers(cluster, { failovers, voters, out }) {
  console.log('== failover');
  const gapsUs = await repeat(failovers, () => failoverUs(cluster, voters));
  const ms = (us) => Math.round(us / 1000);
  console.log(
    'kill -9 of the leader, longest time without an acknowledged ballot: ' +
      `median ${ms(median(gapsUs))} ms, least ${ms(Math.min(...gapsUs))}, ` +
      `worst ${ms(Math.max(...gapsUs))} of ${failovers}`,
  );
  if (out) fs.writeFileSync(path.join(out, 'failover_gaps_us'), `${gapsUs.join('\n')}\n`);
  return gapsUs;
}

async function smoke(cluster, measure) {
  const quickly = (name, values) =>
    measure(name, { voters: 200, seconds: 1, warm: 0, connections: 16, ...values });
  await quickly('ballots', { connections: [1, 16], requests: 3000 });
  await quickly('questions', { questions: 24, requests: 1000, target: 'followers' });
  await quickly('reads', { mode: 'reads' });
  await measureGateway(cluster, (name, way) => quickly(`${name}_1`, { requests: 300, ...way }));
}

// Returns {runs, gapsUs}: the measurements of conclave-bench by their name, and those of failover.
export async function measureParts(options) {
  const { tls, programs, ballotChecks, voters, seconds, out } = options;
  const cluster = await startCluster({ tls, https: tls, programs, ballotChecks });
  const results = { runs: {} };
  async function measure(name, values) {
    console.log(`== ${name}`);
    const json = out && path.join(out, `${name}.json`);
    const all = { pids: cluster.pids(), voters, seconds, json, ...values };
    results.runs[name] = await cluster.loads(all, { echo: true });
  }
  const gatewayRound = (round) =>
    measureGateway(cluster, (name, way) =>
      measure(`${name}_${round}`, { connections: [1, 64], ...way }),
    );

  if (out) fs.mkdirSync(out, { recursive: true });
  for (const part of options.smoke ? ['smoke'] : options.parts) {
    if (part === 'smoke') await smoke(cluster, measure);
    if (part === 'gateway') await repeat(options.repeat, gatewayRound);
    if (part === 'failover') results.gapsUs = await measureFailovers(cluster, options);
    for (const [name, values] of Object.entries(LOADS[part] ?? {})) {
      await measure(name, { repeat: options.repeat, ...values });
    }
  }
  return results;
}

export default async function (options) {
  if (!options.smoke) common.port ||= DEFAULT_PORT;
  await measureParts(options);
}
