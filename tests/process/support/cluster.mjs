// Runs a cluster for tests: starts cluster/local in a temporary directory, runs the conclave command line, and parses its output. When the
// test ends, every process that it started is stopped.
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import net from 'node:net';
import os from 'node:os';
import path from 'node:path';
import { after } from 'node:test';
import { fileURLToPath } from 'node:url';

export const sourceDirectory = process.env.CONCLAVE_SOURCE_DIR ?? fileURLToPath(new URL('../../..', import.meta.url));
export const binaryDirectory = process.env.CONCLAVE_BIN_DIR ?? path.join(sourceDirectory, 'build/release');

// A failed test may leave loops and programs in the background, which would keep its process alive for minutes. So the process ends soon after its
// last test. NODE_TEST_CONTEXT is set by `node --test`.
const END_MS = 1000;
const running = new Set();
if (process.env.NODE_TEST_CONTEXT) after(() => { setTimeout(() => process.exit(), END_MS).unref(); });
process.on('exit', () => { for (const child of running) child.kill('SIGKILL'); });

// Runs a program until it ends. Returns {status, signal, out, error}, and does not reject if the program fails. Clears COLUMNS and LINES,
// because tables would be truncated to the size of the tester's terminal. `started` gets the process, to read its output or end it early.
export function run(file, args, { environment = {}, input = '', timeoutMs = 120_000, directory, started = () => {} } = {}) {
  return new Promise((resolve, reject) => {
    const child = spawn(file, args, {
      cwd: directory,
      env: { ...process.env, NO_COLOR: '1', COLUMNS: '', LINES: '', ...environment },
      stdio: ['pipe', 'pipe', 'pipe'],
    });
    running.add(child);
    started(child);
    const out = [];
    const error = [];
    const timer = setTimeout(() => child.kill('SIGKILL'), timeoutMs);
    child.stdout.on('data', (data) => out.push(data));
    child.stderr.on('data', (data) => error.push(data));
    child.on('error', reject);
    child.stdin.on('error', () => {}); // the program may not read its input
    if (input !== null) child.stdin.end(input); // with null, `started` writes the input
    child.on('close', (status, signal) => {
      clearTimeout(timer);
      running.delete(child);
      resolve({ status, signal, out: Buffer.concat(out).toString(), error: Buffer.concat(error).toString() });
    });
  });
}

// Returns the names in a directory that `ls` shows. A directory of receipts also has the hidden file of the remembered checkpoint.
export const visibleFiles = (directory) => fs.readdirSync(directory).filter((name) => !name.startsWith('.'));

// Waits until `condition` (async) returns a true value. Fails after a long timeout, because a busy machine may need a minute for the work
// of a second. Pauses between two calls for as long as a call took, and at least `restMs`, to leave the processor to the cluster.
// The pause grows to a tenth of the time so far, because most calls start a program.
export async function until(what, condition, timeoutMs = 180_000, restMs = 20) {
  const began = Date.now();
  const deadline = began + timeoutMs;
  for (;;) {
    const looked = performance.now();
    const value = await condition();
    if (value) return value;
    if (Date.now() > deadline) throw new Error(`waited ${timeoutMs} ms in vain for: ${what}`);
    const tookMs = performance.now() - looked;
    await new Promise((resolve) => setTimeout(resolve, Math.max(restMs, tookMs, Math.min((Date.now() - began) / 10, 500))));
  }
}

// The ports of a cluster are base+1..base+7, base+101..base+107, base+201..base+207 and base+250. A socket that listens on the base reserves it for this test
// until its process ends, even while a node is down. Shell tests use the ports above these (ports.sh).
const FIRST_BASE = 12000;
const BASE_PORTS = 300;
const BASES = 30;

function listen(at) {
  return new Promise((resolve) => {
    const server = net.createServer();
    server.once('error', () => resolve(null));
    server.listen(at, () => resolve(server));
  });
}

async function isFree(port) {
  const server = await listen({ port, host: '127.0.0.1' });
  if (server !== null) await new Promise((resolve) => server.close(resolve));
  return server !== null;
}

export async function takePortBase() {
  const first = Math.floor(Math.random() * BASES);
  for (let i = 0; i < BASES; i++) {
    const base = FIRST_BASE + ((first + i) % BASES) * BASE_PORTS;
    const owner = await listen({ port: base, host: '127.0.0.1' });
    if (owner === null) continue;
    owner.unref();
    const ports = [1, 2, 3, 4, 5, 6, 7].flatMap((n) => [base + n, base + 100 + n, base + 200 + n]).concat(base + 250);
    if ((await Promise.all(ports.map(isFree))).every(Boolean)) return base;
    owner.close();
  }
  throw new Error('no free range of ports');
}

export class Cluster {
  // Starts a cluster of `nodes` nodes. Returns after the first committed write. `t` is the context of node:test, which stops the cluster at the end.
  // `programs` is the directory of the programs. A test may set `cluster.programs` later, to start other programs.
  // Nodes use ports from `portBase` on. If it is 0, a free range is chosen. With `web`, the web gateway runs too (webUrl).
  // With `trustees`, each node has a running trustee, which the cluster has named: trustee1 and so on, in directories of these names in `data`.
  static async start(t, nodes, { tls = false, programs = binaryDirectory, portBase = 0, web = false, trustees = false, environment = {} } = {}) {
    const cluster = new Cluster();
    cluster.environment = environment;
    cluster.web = web;
    cluster.trustees = trustees;
    cluster.programs = programs;
    cluster.nodes = nodes;
    cluster.tls = tls;
    cluster.directory = fs.mkdtempSync(path.join(os.tmpdir(), 'conclave-test-'));
    cluster.data = path.join(cluster.directory, 'cluster');
    cluster.portBase = portBase || await takePortBase();
    t.after(() => cluster.stop());
    await cluster.local('up', '--nodes', String(nodes), ...(tls ? ['--tls'] : []));
    return cluster;
  }

  async stop() {
    if (fs.existsSync(path.join(this.data, 'nodes'))) await this.local('down');
    const remove = () => fs.rmSync(this.directory, { recursive: true, force: true });
    try {
      remove();
    } catch {
      process.once('exit', remove); // the test may have started a node that still writes there and ends later
    }
  }

  // Runs cluster/local, which must succeed. `waitSeconds` is the time that a started node has until it takes part. `environment` has
  // additional variables.
  async local(...args) {
    const result = await run(path.join(sourceDirectory, 'cluster/local'),
      ['--dir', this.data, '--port', String(this.portBase), ...args],
      { environment: { CONCLAVE_BIN_DIR: this.programs ?? binaryDirectory, CONCLAVE_LOCAL_WAIT: String(this.waitSeconds ?? 60),
        CONCLAVE_LOCAL_WEB: this.web ? 'on' : 'off', CONCLAVE_LOCAL_TRUSTEES: this.trustees ? 'on' : 'off', ...this.environment },
      timeoutMs: 400_000 });
    if (result.status !== 0) {
      throw new Error(`cluster/local ${args.join(' ')}: exit ${result.status}\n${result.out}${result.error}${this.logTails()}`);
    }
    return result.out;
  }

  logTails() {
    if (!fs.existsSync(this.data)) return '';
    return fs.readdirSync(this.data).filter((name) => /^(node|trustee)\d\.(log|err)$/.test(name))
      .map((name) => `--- ${name}\n${fs.readFileSync(path.join(this.data, name), 'utf8').split('\n').slice(-15).join('\n')}`)
      .join('\n');
  }

  endpoint(node) {
    return `127.0.0.1:${this.portBase + 100 + node}`;
  }

  // Sends an HTTP request to a node. Returns {status, headers, text}, or null if the node does not answer.
  async http(node, page, headers = {}) {
    try {
      const answer = await fetch(`http://${this.httpAddress(node)}${page}`, { headers, signal: AbortSignal.timeout(20_000) });
      return { status: answer.status, headers: answer.headers, text: await answer.text() };
    } catch {
      return null;
    }
  }

  httpAddress(node) {
    return `127.0.0.1:${this.portBase + 200 + node}`;
  }

  webUrl() {
    return `http://127.0.0.1:${this.portBase + 250}`;
  }

  endpoints() {
    return Array.from({ length: this.nodes }, (_, i) => this.endpoint(i + 1)).join(',');
  }

  pid(node) {
    return Number(fs.readFileSync(path.join(this.data, `node${node}.pid`), 'utf8'));
  }

  // Returns whether the node's process runs. It has ended if it is gone, or is a zombie without other threads.
  runs(node) {
    const directory = `/proc/${this.pid(node)}`;
    try {
      return !/^State:\s*Z/m.test(fs.readFileSync(`${directory}/status`, 'utf8')) || fs.readdirSync(`${directory}/task`).length > 1;
    } catch {
      return false;
    }
  }

  // Runs the conclave command. Returns {status, out, error}. The options are key (a file), endpoints, programs (another directory), and
  // those of run(). A command that must succeed has a timeout of a minute (json), because a busy machine may cause an election.
  conclave(args, { key = path.join(this.data, 'chair.key'), endpoints = this.endpoints(), programs = binaryDirectory, ...options } = {}) {
    return run(path.join(programs, 'conclave'), args, {
      ...options,
      environment: {
        CONCLAVE_ENDPOINTS: endpoints,
        CONCLAVE_KEY: key,
        CONCLAVE_RECEIPTS: 'off',
        CONCLAVE_CACHE: this.directory ? path.join(this.directory, 'cache') : 'off',
        ...(this.tls ? { CONCLAVE_CA: path.join(this.data, 'certs/ca.pem') } : {}),
        ...options.environment,
      },
    });
  }

  // Runs the conclave command with --json, which must exit with 0. Returns the parsed output.
  async json(args, options) {
    const result = await this.conclave([...args, '--json', ...(args.includes('--timeout') ? [] : ['--timeout', '60s'])], options);
    if (result.status !== 0) {
      throw new Error(`conclave ${args.join(' ')}: exit ${result.status}\n${result.out}${result.error}`);
    }
    return JSON.parse(result.out);
  }

  // Returns the output of `conclave status`, {health, nodes: [...]}, also without a quorum.
  async status() {
    const result = await this.conclave(['status', '--json', '--timeout', '5s']);
    if (![0, 5].includes(result.status)) throw new Error(`conclave status: exit ${result.status}\n${result.error}`);
    return JSON.parse(result.out);
  }

  // Waits until `conclave status` reports this health: "healthy" or "degraded". During an election it reports neither.
  is(health) {
    return until(`the cluster is ${health}`, async () => (await this.status()).health === health)
      .catch((error) => { throw new Error(`${error.message}\n${this.logTails()}`); });
  }

  // Waits for a leader, and returns the number of its node.
  leader() {
    return until('a leader', async () => {
      const { nodes } = await this.status();
      const leading = nodes.filter((entry) => entry.up && entry.status.state === 'leader');
      leading.sort((a, b) => Number(b.status.term) - Number(a.status.term));
      return leading.length > 0 ? Number(leading[0].node) : 0;
    });
  }

  // Makes a node the leader. Repeats the request, because the node may still be starting.
  transferLeadership(node) {
    return until(`node ${node} leads`, async () => {
      if (await this.leader() === node) return true;
      await this.conclave(['cluster', 'transfer', String(node), '--timeout', '5s']);
      return false;
    });
  }

  // Waits until all nodes have applied the same index. Returns their digests at this index.
  digests() {
    return until('all nodes at one applied index', async () => {
      const { nodes } = await this.status();
      if (!nodes.every((entry) => entry.up)) return null;
      const applied = new Set(nodes.map((entry) => entry.status.applied));
      return applied.size === 1 ? nodes.map((entry) => entry.status.digest) : null;
    });
  }

  // Creates a key and admits its member. Returns the key file. `more` has further options of `member admit`.
  async admit(id, ...more) {
    const key = path.join(this.directory, `${id}.key`);
    if (!fs.existsSync(key)) fs.writeFileSync(key, `conclave-secret-key-v1 ${id}\n${randomBytes(32).toString('base64url')}\n`, { mode: 0o600 });
    await this.json(['member', 'admit', id, '--public-key', key, ...more]);
    return key;
  }
}

// Runs `job` for each item, at most `width` at the same time. Returns the results in order.
export async function inParallel(items, width, job) {
  const results = new Array(items.length);
  let next = 0;
  await Promise.all(Array.from({ length: Math.min(width, items.length) }, async () => {
    while (next < items.length) {
      const index = next++;
      results[index] = await job(items[index], index);
    }
  }));
  return results;
}
