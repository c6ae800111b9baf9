// The nodes of a run, as processes on loopback with clocks of their own. host_world.mjs puts them on separate hosts.
import { spawn } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { takePortBase } from '../../process/support/cluster.mjs';
import { run } from './process.mjs';
import { ask, trust } from './rpc.mjs';
import { nowUs, until } from './time.mjs';

const readyTimeoutMs = 180_000; // the machine may be busy
const statusMs = 2000;
// gcc's AddressSanitizer refuses to start after a preloaded library, such as the clock.
const asanOptions = `${process.env.ASAN_OPTIONS ?? ''}:verify_asan_link_order=0`;
const sanitizerReport = /^.*(?:[a-z]Sanitizer|: runtime error: ).*(?:\n.*){0,40}/m;

class Node {
  constructor(id, directory) {
    this.id = id;
    this.directory = directory;
    this.mountPoint = path.join(directory, 'disk');
    this.dataDir = path.join(this.mountPoint, 'data');
    this.clockFile = path.join(directory, 'clock');
    this.logFile = path.join(directory, 'log');
    this.child = null;
    this.paused = false;
    this.out = null; // the reason why the node does not return
    this.mayStop = false; // a current fault may make the node stop itself
    this.bootstrapped = false;
    this.rebuildsAllowed = 0; // one for each time that its state was damaged
  }

  get up() {
    return this.child !== null;
  }
}

export class World {
  // options: nodes, seed, directory, programs (the build directory)
  static async open({ nodes, seed, directory, programs }) {
    const world = new this();
    world.directory = directory;
    world.programs = programs;
    world.violations = [];
    world.nodes = Array.from({ length: nodes }, (_, i) => new Node(i + 1, path.join(directory, `node${i + 1}`)));
    world.terms = new Map(); // term -> leader of the term
    for (const node of world.nodes) {
      fs.mkdirSync(node.mountPoint, { recursive: true });
      world.setClock(node, 0);
    }
    try {
      await world.openMachines(seed);
      return world;
    } catch (error) {
      await world.close();
      throw error;
    }
  }

  async openMachines() {
    this.portBase = await takePortBase();
  }

  addressOf() {
    return '127.0.0.1';
  }

  // Returns the words that run a command on a node's machine. The node ends with this process, however that ends.
  launcher() {
    return ['setpriv', '--pdeathsig', 'KILL'];
  }

  endpoint(id) {
    return { host: this.addressOf(id), port: this.portBase + 100 + id, secureContext: this.secureContext };
  }

  // Returns the nodes that still belong to the cluster.
  members() {
    return this.nodes.filter((node) => node.out === null);
  }

  async makeCluster() {
    const args = ['init', '--tls', '--reads', 'public', '--name', 'chaos', '--chair', 'chair', '--key', path.join(this.directory, 'chair.key'), '--out', this.directory];
    for (const { id } of this.nodes) args.push('--node', `${id}=${this.addressOf(id)}:${this.portBase + id},${this.addressOf(id)}:${this.endpoint(id).port}`);
    await run(path.join(this.programs, 'conclave'), ...args);
    this.secureContext = trust(fs.readFileSync(path.join(this.directory, 'certs/ca.pem')));
    const [, secret] = fs.readFileSync(path.join(this.directory, 'chair.key'), 'utf8').split('\n');
    return Buffer.from(secret, 'base64url');
  }

  // --- a node's process ---

  // Starts a node. Returns when its process runs, which may be before it is ready.
  start(node) {
    const bootstrap = node.bootstrapped ? [] : ['--bootstrap', path.join(this.directory, 'genesis')];
    node.bootstrapped = true;
    const certificates = path.join(this.directory, 'certs');
    const conclaved = [path.join(this.programs, 'conclaved'), '--node-id', String(node.id), '--data-dir', node.dataDir,
      '--node-key', path.join(this.directory, `node${node.id}.key`),
      '--member-mib', '0', // in a long run, each voter writes more than a member's share of the disk
      '--workers', '1', '--tls-ca', path.join(certificates, 'ca.pem'), '--tls-certificate', path.join(certificates, `node${node.id}.pem`),
      '--tls-key', path.join(certificates, `node${node.id}.key`), ...bootstrap];
    const log = fs.openSync(node.logFile, 'a');
    const [launcher, ...words] = this.launcher(node);
    const child = spawn(launcher, [...words, 'env', `ASAN_OPTIONS=${asanOptions}`,
      `LD_PRELOAD=${path.join(this.programs, 'chaos-clock.so')}`, `CHAOS_CLOCK_FILE=${node.clockFile}`, ...conclaved],
    { stdio: ['ignore', log, log], detached: true });
    fs.closeSync(log);
    node.child = child;
    node.paused = false;
    node.ended = new Promise((resolve) => {
      child.once('close', (status, signal) => {
        node.child = null;
        if (!node.mayStop && !node.stopping) {
          this.violations.push(`node ${node.id} ended by itself (${signal ?? `exit ${status}`}): ${this.lastLine(node)}`);
        }
        resolve({ status, signal });
      });
    });
  }

  lastLine(node) {
    const lines = fs.readFileSync(node.logFile, 'utf8').trim().split('\n').filter((line) => !/ level=(info|debug) /.test(line));
    return lines.at(-1) ?? '';
  }

  // Returns how often the node has thrown its state away.
  rebuilds(node) {
    return fs.readFileSync(node.logFile, 'utf8').split('it is rebuilt from the log').length - 1;
  }

  async kill(node, signal = 'SIGKILL') {
    if (!node.up) return;
    node.stopping = true;
    const { child, ended } = node;
    child.kill(signal);
    if (node.paused) child.kill('SIGCONT');
    const end = await ended;
    node.stopping = false;
    node.paused = false;
    return end;
  }

  pause(node) {
    if (node.up) {
      node.child.kill('SIGSTOP');
      node.paused = true;
    }
  }

  resume(node) {
    if (node.up) node.child.kill('SIGCONT');
    node.paused = false;
  }

  // Waits until the node answers `status`.
  async ready(node) {
    const status = await until(() => (node.up ? this.statusOf(node) : 'ended'), readyTimeoutMs, 50);
    if (status === null || status === 'ended') throw new Error(`node ${node.id} does not come up: ${this.lastLine(node)}`);
  }

  async statusOf(node) {
    if (!node.up || node.paused) return null;
    try {
      const status = await ask(this.endpoint(node.id), 'status', {}, statusMs);
      this.noteTerm(node, status);
      return status;
    } catch {
      return null;
    }
  }

  noteTerm(node, { state, term }) {
    if (state !== 'leader') return;
    const known = this.terms.get(term);
    if (known !== undefined && known !== node.id) this.violations.push(`nodes ${known} and ${node.id} both led in term ${term}`);
    this.terms.set(term, node.id);
  }

  async statuses() {
    const all = await Promise.all(this.members().map(async (node) => ({ node, status: await this.statusOf(node) })));
    return all.filter(({ status }) => status !== null);
  }

  // Returns the leader. If several nodes claim to lead, it is the one with the highest term.
  // Returns null after the timeout.
  leader(timeoutMs = 5000) {
    return until(async () => {
      const leading = (await this.statuses()).filter(({ status }) => status.state === 'leader');
      leading.sort((a, b) => b.status.term - a.status.term);
      return leading[0]?.node;
    }, timeoutMs, 30);
  }

  // --- faults ---

  // Writes into the existing file, because the node has mapped it.
  setClock(node, offsetMs) {
    const bytes = Buffer.alloc(8);
    bytes.writeBigInt64LE(BigInt(Math.round(offsetMs * 1e6)));
    const file = fs.openSync(node.clockFile, fs.constants.O_WRONLY | fs.constants.O_CREAT);
    fs.writeSync(file, bytes, 0, 8, 0);
    fs.closeSync(file);
  }

  // --- the end ---

  // Lets the nodes exit normally, because LeakSanitizer only looks for leaks then.
  async stopNodes() {
    for (const node of this.nodes) {
      const stopped = this.kill(node, 'SIGTERM');
      if (await until(() => !node.up, readyTimeoutMs, 50) === null) throw new Error(`node ${node.id} does not stop: ${this.lastLine(node)}`);
      await stopped;
    }
  }

  // Returns the beginning of each node's first report from a sanitizer. Exit statuses would not
  // show them all, because some faults allow a node to fail.
  sanitizerReports() {
    return this.nodes.filter((node) => node.bootstrapped).flatMap((node) => {
      const found = sanitizerReport.exec(fs.readFileSync(node.logFile, 'utf8'));
      return found === null ? [] : [`a sanitizer reports in node ${node.id}:\n${found[0]}`];
    });
  }

  async close() {
    for (const node of this.nodes) {
      if (node.up) await this.kill(node);
    }
  }
}

export { nowUs };
