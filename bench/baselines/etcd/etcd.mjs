// Measures a new cluster of etcd with three nodes and default settings, in which every node syncs
// its log before it acknowledges. etcd checks neither signatures nor a roll of voters. The load goes
// to the leader, which is faster than spreading it. Use etcd 3.5 or later, because 3.4 copies its
// read buffer for every transaction.
import path from 'node:path';
import { pause, takePorts, until } from '../../lib/cluster.mjs';
import { repeat } from '../../lib/figures.mjs';
import { withStolenCores } from '../../lib/machine.mjs';
import { Program, findInPath, flags, source, succeed } from '../../lib/programs.mjs';
import { temporaryDirectory } from '../../lib/scope.mjs';

const IDS = [1, 2, 3];
const WHERE_FROM =
  'Debian 13 has 3.5 in the package etcd-server, and the variable ETCD can name it';

class EtcdCluster {
  nodes = new Map();

  constructor(server, portBase) {
    Object.assign(this, { server, portBase, directory: temporaryDirectory() });
  }

  endpoint(id) {
    return `127.0.0.1:${this.portBase + 100 + id}`;
  }

  peerUrl(id) {
    return `http://127.0.0.1:${this.portBase + id}`;
  }

  // Starts these nodes, and waits until all nodes are healthy.
  async start(ids) {
    for (const id of ids) {
      const settings = flags({
        name: `n${id}`,
        'data-dir': path.join(this.directory, `n${id}`),
        'listen-client-urls': `http://${this.endpoint(id)}`,
        'advertise-client-urls': `http://${this.endpoint(id)}`,
        'listen-peer-urls': this.peerUrl(id),
        'initial-advertise-peer-urls': this.peerUrl(id),
        'initial-cluster': IDS.map((other) => `n${other}=${this.peerUrl(other)}`),
        'quota-backend-bytes': 8 * 2 ** 30,
        logger: 'zap',
        'log-level': 'error',
      });
      this.nodes.set(id, new Program(this.server, settings));
    }
    await until('etcd is healthy', async () => {
      const pages = await this.#readAll('/health');
      return pages.every((page) => page.includes('"health":"true"'));
    });
  }

  #readAll(page) {
    const read = async (id) => {
      const url = `http://${this.endpoint(id)}${page}`;
      const answer = await fetch(url, { signal: AbortSignal.timeout(5000) }).catch(() => null);
      this.nodes.get(id).mustRun();
      return answer?.text() ?? '';
    };
    return Promise.all(IDS.map(read));
  }

  leader() {
    return until('etcd has a leader', async () => {
      const pages = await this.#readAll('/metrics');
      return IDS[pages.findIndex((page) => /^etcd_server_is_leader 1$/m.test(page))];
    });
  }
}

// Kills the leader under load. Returns the longest time without an acknowledged vote.
async function measureFailover(cluster, generate) {
  const leader = await cluster.leader();
  const endpoints = IDS.map((id) => cluster.endpoint(id));
  const [run] = await Promise.all([
    generate({ mode: 'failover', endpoints, clients: 64, connections: 6, seconds: 9 }),
    pause(3000).then(() => cluster.nodes.get(leader).stop('SIGKILL')),
  ]);
  await Promise.all([cluster.start([leader]), pause(4000)]);
  return run.longest_gap_us;
}

async function measure(server, generator, { mode = 'ballots', seconds, ...load }) {
  const generate = async (values) =>
    JSON.parse(await succeed('timeout', [seconds + 900, generator, ...flags(values)]));
  const cluster = new EtcdCluster(server, await takePorts());
  await cluster.start(IDS);
  if (mode === 'failover') {
    return repeat(load.failovers, async (kill) => ({
      kill,
      longest_gap_us: await measureFailover(cluster, generate),
    }));
  }
  const leader = await cluster.leader();
  const target = { endpoints: cluster.endpoint(leader), pid: cluster.nodes.get(leader).child.pid };
  await generate({ ...target, mode: 'fill', clients: 256, connections: 4 });
  const runs = [];
  for (const clients of load.clients) {
    const values = { ...target, mode, clients, connections: load.connections ?? clients, seconds };
    runs.push(await withStolenCores(() => generate(values)));
  }
  return runs;
}

// Finds etcd, and builds its load generator. Returns the function that measures a load.
export async function prepareEtcd() {
  const server = findInPath(process.env.ETCD || 'etcd');
  if (!server) throw new Error(`there is no ${process.env.ETCD || 'etcd'}: ${WHERE_FROM}`);
  const [, version] = /Version: (\S+)/.exec(await succeed(server, ['--version']));
  const note = version.startsWith('3.5.')
    ? ''
    : `, but the published figures are for 3.5. ${WHERE_FROM}`;
  console.log(`etcd ${version}${note}`);
  const generator = path.join(temporaryDirectory(), 'etcd-load');
  await succeed(source('bench/baselines/etcd/go'), ['build', '-o', generator]);
  return (load) => measure(server, generator, load);
}
