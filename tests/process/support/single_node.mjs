// A cluster of one node with a web gateway, and without rate limits. It is the cheapest way to get much data.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import os from 'node:os';
import path from 'node:path';
import { Connection, keyOf, makeCommand, seedOf } from '../../chaos/lib/rpc.mjs';
import { binaryDirectory, inParallel, run, takePortBase, until } from './cluster.mjs';

const PATIENCE_MS = 60_000;
const LIFETIME_MS = 3_600_000;
const IN_FLIGHT = 256; // LIMIT_CONNECTION_QUEUE

function listens(port) {
  const socket = net.connect({ host: '127.0.0.1', port });
  return once(socket, 'connect').then(() => true, () => false).finally(() => socket.destroy());
}

export class SingleNode {
  #keys = new Map();
  environment = {}; // of all programs

  // `scope.after` gets the functions that remove the cluster.
  constructor(scope, programs = binaryDirectory) {
    const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'conclave-single-'));
    scope.after(() => this.#stop());
    Object.assign(this, { programs, directory, chairKey: path.join(directory, 'chair.key'), servers: [] });
  }

  async #stop() {
    this.connection?.close();
    for (const stop of this.servers.reverse()) await stop();
    fs.rmSync(this.directory, { recursive: true, force: true });
  }

  // Founds the cluster, and starts the node and the gateway. They listen from `port` on, or by default on free ports.
  async start(port = 0) {
    const { directory } = this;
    const base = port || await takePortBase();
    const endpoint = `127.0.0.1:${base + 101}`;
    this.site = `http://127.0.0.1:${base + 250}`;
    this.commandEnvironment = { ...this.environment, CONCLAVE_ENDPOINTS: endpoint, CONCLAVE_KEY: this.chairKey, CONCLAVE_RECEIPTS: 'off' };
    const founded = await run(path.join(this.programs, 'conclave'),
      ['init', '--name', 'hive', '--chair', 'chair', '--node', `1=127.0.0.1:${base + 1},${endpoint}`, '--reads', 'public', '--out', directory], { environment: this.commandEnvironment });
    if (founded.status !== 0) throw new Error(`conclave init: ${founded.error}`);
    const [, secret] = fs.readFileSync(this.chairKey, 'utf8').trim().split('\n');
    this.#keys.set('chair', keyOf(Buffer.from(secret.trim(), 'base64url').subarray(0, 32)));

    this.nodePid = await this.#serve(base + 101, 'conclaved', '--node-id', '1', '--data-dir', path.join(directory, 'node1'),
      '--bootstrap', path.join(directory, 'genesis'), '--http-address', `127.0.0.1:${base + 201}`, '--member-commands', '0', '--connection-requests', '0');
    this.connection = new Connection(net.connect({ host: '127.0.0.1', port: base + 101, noDelay: true }));
    this.clusterId = (await this.ask('hello')).cluster;
    await until('the node leads', () => this.ask('cluster.get').catch(() => null), PATIENCE_MS);
    this.gatewayPid = await this.#serve(base + 250, 'conclave-web', '--listen', `127.0.0.1:${base + 250}`, '--endpoints', endpoint, '--address-requests', '0');
    return this;
  }

  // Starts a program that runs until the cluster is removed. Returns its pid, and a function that throws if it has ended.
  async #launch(name, program, args) {
    const log = path.join(this.directory, `${name}.log`);
    const file = fs.openSync(log, 'a');
    const server = spawn(path.join(this.programs, program), args, { env: { ...process.env, ...this.environment }, stdio: ['ignore', file, file] });
    fs.closeSync(file);
    await once(server, 'spawn');
    const ended = once(server, 'exit');
    this.servers.push(() => server.kill() && ended);
    const check = () => {
      if (server.exitCode !== null || server.signalCode !== null) throw new Error(`${name} has ended: ${fs.readFileSync(log, 'utf8')}`);
    };
    return { pid: server.pid, check };
  }

  // Starts a server, and waits until it listens on this port. Returns its pid.
  async #serve(port, program, ...args) {
    if (await listens(port)) throw new Error(`port ${port} is in use: choose others with --port`);
    const { pid, check } = await this.#launch(program, program, args);
    await until(`${program} listens`, () => check() ?? listens(port), PATIENCE_MS);
    return pid;
  }

  // Starts the three trustees that `conclave init` has made, and waits until the cluster has named them.
  async startTrustees() {
    const started = await Promise.all(['trustee1', 'trustee2', 'trustee3'].map((name) => this.#launch(name, 'conclave', ['trustee', 'run', path.join(this.directory, name)])));
    await until('the trustees are named', async () => {
      for (const { check } of started) check();
      return (await this.ask('trustee.list')).trustees.filter(({ named }) => named).length === started.length;
    }, PATIENCE_MS);
  }

  // Returns the time on the node's clock.
  now() {
    return Date.now();
  }

  // Returns the key of a member. Except for the chair's, it follows from the id.
  key(member) {
    if (!this.#keys.has(member)) this.#keys.set(member, keyOf(seedOf(member)));
    return this.#keys.get(member);
  }

  keyFile(member) {
    const file = path.join(this.directory, `${member}.key`);
    if (member !== 'chair') fs.writeFileSync(file, `conclave-secret-key-v1 ${member}\n${seedOf(member).toString('base64url')}\n`, { mode: 0o600 });
    return file;
  }

  ask(method, params = {}) {
    return this.connection.call(method, params, PATIENCE_MS);
  }

  // Sends a command, which must be accepted. Returns its result.
  async submit(author, kind, body) {
    const { command } = makeCommand({ cluster: this.clusterId, author, key: this.key(author), kind, body, lifetimeMs: this.now() - Date.now() + LIFETIME_MS });
    const { socket } = this.connection;
    if (socket.writableCorked === 0) { // sends the commands of one turn of the event loop in one write
      socket.cork();
      process.nextTick(() => socket.uncork());
    }
    const reply = await this.connection.call('submit', { command, timeout_ms: PATIENCE_MS }, 2 * PATIENCE_MS);
    if (reply.code !== 'ok') throw new Error(`${kind} ${JSON.stringify(body).slice(0, 80)}: ${reply.code}: ${reply.message}`);
    return reply.result;
  }

  // Sends many commands of one kind, each [author, body]. Returns their results.
  submitAll(kind, commands) {
    return inParallel(commands, IN_FLIGHT, ([author, body]) => this.submit(author, kind, body));
  }
}
