// One node in a directory that can be kept and copied. It shares a wall clock with its clients.
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { Connection, keyOf, makeCommand, seedOf } from '../../../tests/chaos/lib/rpc.mjs';
import { Clock } from '../../../tests/process/support/clock.mjs';
import { until } from '../../lib/cluster.mjs';
import { common } from '../../lib/options.mjs';
import { Program, built, flags } from '../../lib/programs.mjs';

export const HOUR_MS = 3_600_000;
export const DAY_MS = 24 * HOUR_MS;
const PATIENCE_MS = 60_000;
export const START_MS = HOUR_MS;

export class Hive {
  #keys = new Map();
  #connections = new Map(); // by node
  commands = 0;
  programs = common.programs;

  constructor(directory, port, timeMs) {
    Object.assign(this, { directory, port, endpoint: `127.0.0.1:${port + 101}` });
    built('chaos-clock.so');
    this.clock = new Clock(this.file('clock'));
    this.setTime(timeMs);
  }

  file(name) {
    return path.join(this.directory, name);
  }

  get now() {
    return Date.now() + this.offsetMs;
  }

  setTime(timeMs) {
    this.offsetMs = timeMs - Date.now();
    this.clock.set(this.offsetMs);
  }

  key(member) {
    if (!this.#keys.has(member)) this.#keys.set(member, keyOf(seedOf(member)));
    return this.#keys.get(member);
  }

  keyFile(member) {
    const file = this.file(`${member}.key`);
    const text = `conclave-secret-key-v1 ${member}\n${seedOf(member).toString('base64url')}\n`;
    if (!fs.existsSync(file)) fs.writeFileSync(file, text, { mode: 0o600 });
    return file;
  }

  // Returns the options of a Program that acts as this member.
  as(member) {
    const homes = ['HOME', 'XDG_STATE_HOME', 'XDG_CONFIG_HOME', 'XDG_CACHE_HOME', 'XDG_DATA_HOME'];
    const environment = {
      ...this.clock.environment,
      ...Object.fromEntries(homes.map((name) => [name, this.file('home')])),
      CONCLAVE_ENDPOINTS: this.endpoint,
      CONCLAVE_KEY: this.keyFile(member),
      CONCLAVE_RECEIPTS: this.file('receipts'),
    };
    return { environment, directory: this.directory };
  }

  launch(name, args, member = 'leader') {
    return new Program(built(name, this.programs), args, this.as(member));
  }

  conclave(...args) {
    return this.launch('conclave', args).finish();
  }

  // Returns the options of `init` and `restore` that name the node.
  get nodeOptions() {
    return ['--node', `1=127.0.0.1:${this.port + 1},${this.endpoint}`];
  }

  // Launches the node whose files are in `folder`. Members have no rate limits, because these go by
  // the monotonic clock.
  launchNode(folder = 'node', more = {}) {
    const values = {
      config: this.file(`${folder}/node1.ini`),
      'data-dir': this.file(`${folder}/data`),
      'node-key': this.file(`${folder}/node1.key`),
      'http-address': `127.0.0.1:${this.port + 201}`,
      'member-commands': 0,
      'member-mib': 0,
      'connection-requests': 0,
    };
    this.node = this.launch('conclaved', flags({ ...values, ...more }));
  }

  // Launches the node, and waits until it leads.
  async start(folder, more) {
    this.launchNode(folder, more);
    const leads = () => this.node.mustRun() ?? this.ask('cluster.get').catch(() => null);
    this.cluster = (await until('the node leads', leads, START_MS)).cluster;
  }

  async stop() {
    this.#connections.get(1).close();
    await this.node.stop();
  }

  ask(method, params = {}, node = 1) {
    if (this.#connections.get(node)?.closed ?? true) {
      const socket = net.connect({
        host: '127.0.0.1',
        port: this.port + 100 + node,
        noDelay: true,
      });
      this.#connections.set(node, new Connection(socket));
    }
    const connection = this.#connections.get(node);
    return connection.call(method, { timeout_ms: PATIENCE_MS, ...params }, 2 * PATIENCE_MS);
  }

  // Sends a command, which must be accepted. Returns its result.
  async submit(author, kind, body) {
    const [key, lifetimeMs] = [this.key(author), this.offsetMs + HOUR_MS];
    const { command } = makeCommand({ cluster: this.cluster, author, key, kind, body, lifetimeMs });
    const reply = await this.ask('submit', { command });
    if (reply.code !== 'ok') {
      throw new Error(
        `${new Date(this.now).toISOString()}: ${kind} of ${author}: ${reply.message}`,
      );
    }
    this.commands++;
    return reply.result;
  }
}
