// Conclave against etcd, PostgreSQL and a minimal skeleton (bench/baselines), in turn.
//
// Prints the ratios and the figures. Trust only the ratios, because a machine's speed varies.
//
//   one        1 client: Conclave, etcd, PostgreSQL if it is installed, and the skeleton
//   ballots    64, 256 and 1,000 clients on four connections: Conclave, etcd and the skeleton
//   gateway    Conclave through a web gateway, and by the nodes' protocol
//   apart      64, 256 and 1,000 clients with a connection each: Conclave and etcd
//   questions  Conclave with ballots of 24 questions, and the clients of the part ballots
//   reads      linearizable reads, with the clients of the part apart: Conclave and etcd
//   nodes      Conclave with 3 and with 5 nodes, 64 clients
//   failover   kill -9 of the leader under 64 clients: Conclave and etcd
//
//   --rounds N     rounds of each part (default 5)
//   --seconds N    duration of a measurement (default 4)
//   --failovers N  kills of the leader (default 5)
//   --plain        Conclave without TLS. The other systems never use TLS
//   --release DIR  also measures the programs of the last release, in one, ballots and reads
//   --earlier DIR  also measures the release before it, in the part one
//   --out DIR      keeps the samples, table.md and charts there, with those of other parts
//   --draw         only makes the table and the charts in --out again
//
// It needs Debian's packages etcd-server, golang-go and golang-etcd-server-dev. The published figures
// are for etcd 3.5, which Debian 13 has. Its program also runs on Debian 12, and the variable ETCD
// can name it. tests/process/support/release builds the last release.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { prepareEtcd } from '../baselines/etcd/etcd.mjs';
import { measurePostgres } from '../baselines/postgres/postgres.mjs';
import { startCluster } from '../lib/cluster.mjs';
import { repeat } from '../lib/figures.mjs';
import { describeMachine, withStolenCores } from '../lib/machine.mjs';
import { UsageError } from '../lib/options.mjs';
import { built, succeed } from '../lib/programs.mjs';
import { scoped, temporaryDirectory } from '../lib/scope.mjs';
import { report } from './compare/report.mjs';
import { failoverUs, measureGateway } from './throughput.mjs';

const MANY = [64, 256, 1000];
// The load of each part, and its systems in their order. Each client has one pending request.
const PARTS = {
  one: {
    clients: [1],
    systems: ['three', 'receiver', 'release', 'earlier', 'etcd', 'postgres', 'floor'],
  },
  ballots: {
    clients: MANY,
    connections: 4,
    systems: ['three', 'floor_checking', 'etcd', 'release', 'receiver', 'floor'],
  },
  gateway: { mode: 'gateway', systems: ['three', 'receiver'] },
  apart: { clients: MANY, systems: ['three', 'etcd'] },
  questions: { clients: MANY, connections: 4, questions: 24, systems: ['three'] },
  reads: { clients: MANY, mode: 'reads', systems: ['three', 'release', 'etcd'] },
  nodes: { clients: [64], systems: ['three', 'five'] },
  failover: { mode: 'failover', systems: ['three', 'etcd'] },
};

// Each system measures a load, and returns runs with the fields of conclave-bench and `clients`.
async function measureConclave(settings, load) {
  const { mode, questions, seconds } = load;
  const runs = [];
  if (mode === 'gateway' || mode === 'failover') settings = { ...settings, directory: undefined };
  const cluster = await startCluster({ ...settings, https: settings.tls });
  async function measure(values, part) {
    for (const run of await cluster.loads({ pids: cluster.pids(), seconds, ...values })) {
      runs.push({ ...run, clients: run.connections * run.pipeline, part });
    }
  }
  if (mode === 'failover') {
    return repeat(load.failovers, async (kill) => ({
      kill,
      longest_gap_us: await failoverUs(cluster, 1000),
    }));
  }
  if (mode === 'gateway') {
    await measureGateway(cluster, (part, way) => measure({ connections: [1, 64], ...way }, part));
  }
  for (const clients of load.clients ?? []) {
    const connections = load.connections ?? clients;
    await measure({ mode, questions, connections, pipeline: clients / connections });
  }
  return runs;
}

function measureFloor(checks, { clients, seconds }) {
  async function measure(count) {
    const args = [count, seconds, checks, temporaryDirectory()];
    const environment = { OMP_WAIT_POLICY: 'passive' }; // idle threads must not spin
    return JSON.parse(await succeed(built('conclave-floor'), args, { environment }));
  }
  return repeat(clients.length, (n) =>
    scoped(() => withStolenCores(() => measure(clients[n - 1]))),
  );
}

// Returns the function of each system. Fails early if something is not installed.
async function prepareSystems({ parts, plain, release, earlier }) {
  const isNeeded = (name) => parts.some((part) => PARTS[part].systems.includes(name));
  if (isNeeded('floor')) built('conclave-floor');
  for (const programs of [release, earlier]) built('conclaved', programs);
  const conclave = (settings) => {
    const directory = temporaryDirectory(); // the cluster keeps its log from round to round
    return (load) => measureConclave({ tls: !plain, directory, ...settings }, load);
  };
  return {
    three: conclave({}),
    receiver: conclave({ ballotChecks: 'receiver' }),
    five: conclave({ nodes: 5 }),
    release: release && conclave({ programs: release }),
    earlier: earlier && conclave({ programs: earlier }),
    etcd: isNeeded('etcd') && (await prepareEtcd()),
    postgres: measurePostgres,
    floor: (load) => measureFloor('receiver', load),
    floor_checking: (load) => measureFloor('every_node', load),
  };
}

// Only one system runs at a time, because even idle nodes use processor time.
async function measurePart(part, systems, { rounds, seconds, failovers }) {
  const samples = [];
  await repeat(part === 'failover' ? 1 : rounds, async (round) => {
    for (const system of PARTS[part].systems.filter((name) => systems[name])) {
      console.log(`${part}, round ${round}: ${system}`);
      await succeed('sync', ['--file-system', os.tmpdir()]); // what the last system has written
      const runs = await scoped(() => systems[system]({ ...PARTS[part], seconds, failovers }));
      samples.push(
        ...runs.map((run) => ({
          ...run,
          system,
          round: run.kill ?? round,
          part: run.part ?? part,
        })),
      );
    }
  });
  return samples;
}

export default async function (options) {
  if (options.draw && !options.out) throw new UsageError('--draw needs --out');
  const out = options.out ?? temporaryDirectory();
  const fileOf = (part) => path.join(out, `${part}.json`);
  if (!options.draw) {
    const systems = await prepareSystems(options);
    console.log(describeMachine());
    fs.mkdirSync(out, { recursive: true });
    for (const part of options.parts) {
      fs.writeFileSync(fileOf(part), JSON.stringify(await measurePart(part, systems, options)));
    }
  }
  const files = Object.keys(PARTS).map(fileOf).filter(fs.existsSync);
  report(
    out,
    files.flatMap((file) => JSON.parse(fs.readFileSync(file, 'utf8'))),
  );
}
