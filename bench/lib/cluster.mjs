// Starts clusters on this machine, and puts load on them with conclave-bench (bench/load).
import fs from 'node:fs';
import path from 'node:path';
import { Cluster, takePortBase, until } from '../../tests/process/support/cluster.mjs';
import { elapsedMs, sum, times } from './figures.mjs';
import { common } from './options.mjs';
import { Program, built, flags, succeed, timed } from './programs.mjs';
import { scope, temporaryDirectory } from './scope.mjs';

export { setTimeout as pause } from 'node:timers/promises';
export { until };

const RANGE_PORTS = 300;
const LOAD_LIMIT_SECONDS = 7200;
const bases = []; // of the ranges of ports that this process has had
let rangesInUse = 0;
let loads = 0;

// Returns the first port of a range, which is taken until the end of the scope.
export async function takePorts() {
  const index = rangesInUse++;
  scope.after(() => rangesInUse--);
  bases[index] ??= common.port ? common.port + index * RANGE_PORTS : await takePortBase();
  return bases[index];
}

class MeasuredCluster extends Cluster {
  // Remembers the call, so that the cleanup after a signal does not overtake a start.
  local(...args) {
    this.lastCall = super.local(...args);
    return this.lastCall;
  }

  async down() {
    await this.lastCall?.catch(() => {});
    if (fs.existsSync(this.file('nodes'))) await this.local('down');
  }

  // Returns the path of a file of cluster/local.
  file(name) {
    return path.join(this.data, name);
  }

  pids() {
    return times(this.nodes, (node) => this.pid(node), 1);
  }

  gatewayPid() {
    return Number(fs.readFileSync(this.file('web.pid'), 'utf8'));
  }

  webUrl() {
    return this.https ? super.webUrl().replace('http:', 'https:') : super.webUrl();
  }

  // Returns the value of a metric, or NaN if the node does not answer.
  async metric(node, name) {
    const page = await this.http(node, '/metrics');
    return Number(new RegExp(`^${name} (.*)$`, 'm').exec(page?.text ?? '')?.[1]);
  }

  // Returns how often a leader was elected.
  elections() {
    const log = (node) => fs.readFileSync(this.file(`node${node}.log`), 'utf8');
    return sum(times(this.nodes, (node) => log(node).split('msg="elected leader"').length - 1, 1));
  }

  // Returns the environment in which conclave acts as the chair.
  chairEnvironment() {
    return {
      CONCLAVE_ENDPOINTS: this.endpoints(),
      CONCLAVE_KEY: this.file('chair.key'),
      CONCLAVE_CA: this.tls ? this.file('certs/ca.pem') : undefined,
      CONCLAVE_RECEIPTS: path.join(this.directory, 'receipts'),
    };
  }

  // Runs conclave as the chair, and returns the figures of `timed`.
  timed(args, { environment, ...options } = {}) {
    return timed(built('conclave', this.programs), args, {
      environment: { ...this.chairEnvironment(), ...environment },
      ...options,
    });
  }

  // Runs conclave-bench with these options. Returns its output. `under` is a command that runs it.
  generate(values, { under = [], echo } = {}) {
    const {
      CONCLAVE_ENDPOINTS: endpoint,
      CONCLAVE_KEY: key,
      CONCLAVE_CA,
    } = this.chairEnvironment();
    const command = [...under, built('conclave-bench'), ...flags({ endpoint, key, ...values })];
    const options = { environment: { CONCLAVE_CA }, echo };
    return succeed('timeout', [LOAD_LIMIT_SECONDS, ...command], options);
  }

  // Runs conclave-bench, and returns its measurements (bench/load/report.c).
  async loads(values, options) {
    const json = values.json ?? path.join(this.directory, `load-${loads++}.json`);
    await this.generate({ ...values, json }, options);
    return JSON.parse(fs.readFileSync(json, 'utf8'));
  }

  async load(values, options) {
    return (await this.loads(values, options))[0];
  }

  // Stores so many ballots, as fast as possible.
  fill(requests, values) {
    return this.load({
      connections: 4,
      pipeline: 250,
      requests,
      warm: 0,
      seconds: 3600,
      ...values,
    });
  }

  // Prepares a new cluster from a backup, at the ports of this one. Returns the figures of `timed`.
  restore(backup, environment) {
    const out = path.join(this.directory, 'restored');
    const node = (id) => ['--node', `${id}=127.0.0.1:${this.portBase + id},${this.endpoint(id)}`];
    fs.rmSync(out, { recursive: true, force: true });
    const nodes = times(this.nodes, node, 1).flat();
    return this.timed(['restore', backup, '--out', out, ...nodes], { environment });
  }

  // Starts the nodes that `restore` has prepared. Returns the ms until they have decided a command.
  startRestored(restore, environment) {
    const file = (name) => path.join(this.directory, 'restored', name);
    const start = (id) => {
      const values = { config: file(`node${id}.ini`), bootstrap: file('genesis'), restore };
      return new Program(built('conclaved', this.programs), flags(values), { environment });
    };
    const update = ['member', 'update', 'chair', '--name', 'chair', '--timeout', '1s'];
    return elapsedMs(() => {
      const nodes = times(this.nodes, start, 1);
      const decides = async () => {
        for (const node of nodes) node.mustRun();
        return (await this.conclave(update)).status === 0;
      };
      return until('the restored nodes decide a command', decides, LOAD_LIMIT_SECONDS * 1000);
    });
  }
}

// Starts a cluster, which ends with the scope. It has the settings of the tests' Cluster.start, and:
//   nodes          their number (default 3)
//   https          the gateway has TLS
//   ballotChecks   every_node or receiver
//   directory      keeps the cluster there, or starts the one that is there
// The gateway and the trustees run only on request, because they take time for each ballot. The
// gateway has no limits for an address, because all clients share one.
export async function startCluster({ nodes = 3, ballotChecks, ...settings } = {}) {
  const cluster = Object.assign(new MeasuredCluster(), { nodes, ...settings });
  cluster.programs ??= common.programs;
  built('conclaved', cluster.programs);
  cluster.directory ??= temporaryDirectory();
  cluster.data = path.join(cluster.directory, 'cluster');
  cluster.portBase = await takePorts();
  if (fs.existsSync(cluster.file('port'))) {
    cluster.portBase = Number(fs.readFileSync(cluster.file('port'), 'utf8'));
  }
  const unlimited = { CONCLAVE_WEB_ADDRESS_REQUESTS: '0', CONCLAVE_WEB_ADDRESS_CONNECTIONS: '0' };
  cluster.environment = { ...unlimited, ...settings.environment };
  scope.after(() => cluster.down());
  const switches = ['tls', 'https'].filter((name) => settings[name]).map((name) => `--${name}`);
  await cluster.local('up', '--nodes', String(nodes), ...switches);
  if (ballotChecks) await cluster.json(['cluster', 'set', '--ballot-checks', ballotChecks]);
  return cluster;
}

export const LATENCY_HEAD = ['a second', 'p50, ms', 'p99, ms', 'longest, ms'];

// Returns the cells of a measurement of conclave-bench, for LATENCY_HEAD.
export const latencyCells = (run) => [
  run.per_second,
  ...[run.p50_us, run.p99_us, run.max_us].map((us) => us / 1000),
];
