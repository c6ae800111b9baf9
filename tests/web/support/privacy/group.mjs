// A group on any cluster, as people outside its hosts reach it: by a gateway and by a node's port.
import assert from 'node:assert/strict';
import { randomBytes, sign } from 'node:crypto';
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import net from 'node:net';
import path from 'node:path';
import tls from 'node:tls';
import { Connection, keyOf, makeCommand, RpcError } from '../../../chaos/lib/rpc.mjs';
import { binaryDirectory, run, sourceDirectory, until } from '../../../process/support/cluster.mjs';
import { bearer } from '../token.mjs';
import { Marks } from './marks.mjs';

export const DAY_MS = 86_400_000;
const TIMEOUT_MS = 60_000;
const PASSING_STATUSES = [429, 503, 504];
export const PASSING_CODES = ['no_leader', 'unknown_outcome', 'busy', 'rate_limited'];

export class Group {
  marks = new Marks();
  sent = []; // {author, kind, body, nonce, index, position} of each accepted command
  #keys = new Map();

  // `directory` has the key files, as ID.key. `officer` is the id of a chair. `gateway` returns the
  // options of node:http for a request, and `node` returns HOST:PORT. `ca` is a file, if the nodes
  // use TLS. `trustees` is their least number. `programs` and `source` are the directories of the cluster's release.
  constructor(options) {
    const defaults = {
      officer: 'alice',
      trustees: 3,
      programs: binaryDirectory,
      source: sourceDirectory,
    };
    Object.assign(this, defaults, options);
  }

  // Waits for the gateway, and learns the cluster's id, which a restore changes.
  async greet() {
    const hello = await until('the gateway', () =>
      this.request('/api/v1/').then(
        ({ body }) => JSON.parse(body),
        (error) => assert.match(error.code, /^ECONN(REFUSED|RESET)$/, error),
      ),
    );
    this.cluster = Buffer.from(hello.cluster, 'hex');
  }

  keyFile(member) {
    return path.join(this.directory, `${member}.key`);
  }

  // Returns a member's key. Makes one if there is no key file.
  key(member) {
    const file = this.keyFile(member);
    if (!fs.existsSync(file)) {
      const seed = randomBytes(32).toString('base64url');
      fs.writeFileSync(file, `conclave-secret-key-v1 ${member}\n${seed}\n`, { mode: 0o600 });
    }
    const [, seed] = fs.readFileSync(file, 'utf8').split('\n');
    if (!this.#keys.has(seed)) this.#keys.set(seed, keyOf(Buffer.from(seed, 'base64url')));
    return this.#keys.get(seed);
  }

  // Returns the headers with which a member reads. A visitor's `member` is undefined.
  token(member) {
    return member ? bearer({ cluster: this.cluster, member, key: this.key(member) }) : {};
  }

  // Returns the gateway's response as soon as it begins. Repeats a request that may succeed later.
  open(address, { headers, body } = {}) {
    return until(`an answer to ${address}`, async () => {
      const options = this.gateway();
      const request = (options.protocol === 'https:' ? https : http).request({
        ...options,
        path: address,
        method: body === undefined ? 'GET' : 'POST',
        headers: { ...options.headers, ...headers },
      });
      const [response] = await once(request.end(body), 'response');
      if (!PASSING_STATUSES.includes(response.statusCode)) return response;
      response.resume();
      return null;
    });
  }

  async request(address, options) {
    const response = await this.open(address, options);
    const body = Buffer.concat(await response.toArray());
    return { status: response.statusCode, headers: response.rawHeaders.join('\n'), body };
  }

  // Returns an answer of the HTTP API to the officer.
  async get(route) {
    const headers = this.token(this.officer);
    const { status, body } = await this.request(`/api/v1/${route}`, { headers });
    assert.equal(status, 200, `${route}: ${body}`);
    return JSON.parse(body);
  }

  sign(author, kind, body, key = this.key(author)) {
    return makeCommand({ cluster: this.cluster, author, key, kind, body, lifetimeMs: 600_000 });
  }

  // Sends a command, which must be accepted, and returns its result.
  async submit(author, kind, body, key) {
    const { command, nonce } = this.sign(author, kind, body, key);
    const answer = await this.request('/api/v1/commands', { body: command });
    assert.equal(answer.status, 200, `${kind}: ${answer.body}`);
    const { index, position, result } = JSON.parse(answer.body);
    this.sent.push({ author, kind, body, nonce, index: Number(index), position: Number(position) });
    return result;
  }

  admit(id, more = {}) {
    const body = { id, key: this.key(id).publicKey, kind: 'person', ...more };
    return this.submit(this.officer, 'member.admit', body);
  }

  // Connects to a node, and tries to begin a session of `member`. `received` of the result collects
  // all bytes from the node.
  async connect(member) {
    const [host, port] = this.node().split(':');
    const address = { host, port: Number(port), noDelay: true };
    // A node in a container has a certificate for a name that only the other containers resolve.
    const socket = this.ca
      ? tls.connect({ ...address, ca: fs.readFileSync(this.ca), checkServerIdentity() {} })
      : net.connect(address);
    await once(socket, this.ca ? 'secureConnect' : 'connect');
    const connection = Object.assign(new Connection(socket.unref()), { received: [] });
    socket.on('data', (bytes) => connection.received.push(bytes));
    if (!member) return connection;

    const { node, challenge } = await connection.call('hello', {}, TIMEOUT_MS);
    const binding = this.ca ? socket.exportKeyingMaterial(32, 'EXPORTER-Channel-Binding') : [];
    const nodeId = Buffer.alloc(8);
    nodeId.writeBigUInt64BE(BigInt(node));
    const parts = ['conclave session v1\n', this.cluster, nodeId, challenge, [binding.length]];
    const statement = Buffer.concat([...parts, binding, member].map((part) => Buffer.from(part)));
    const signature = sign(null, statement, this.key(member).privateKey);
    await callNode(connection, 'prove', { member, signature });
    return connection;
  }

  // Runs the command line with the key of `member`. Returns {status, out, error}.
  attempt(member, words, options = {}) {
    return run(path.join(this.programs, 'conclave'), words, {
      ...options,
      directory: this.directory,
      environment: {
        ...this.environment,
        HOME: this.directory,
        XDG_DATA_HOME: path.join(this.directory, 'data'),
        CONCLAVE_ENDPOINTS: this.node(),
        CONCLAVE_KEY: this.keyFile(member),
        CONCLAVE_RECEIPTS: 'off',
        CONCLAVE_CACHE: 'off',
        ...(this.ca && { CONCLAVE_CA: this.ca }),
        ...options.environment,
      },
    });
  }

  // Does the same with a command that must succeed, and returns its output.
  async run(member, words, options) {
    const { status, out, error } = await this.attempt(
      member,
      [...words, '--timeout', '60s'],
      options,
    );
    assert.equal(status, 0, `conclave ${words.join(' ')}\n${out}${error}`);
    return out;
  }
}

// Returns {result} or {error}, where an error is [code, message, details].
export function callNode(connection, method, params) {
  return until(`an answer to ${method}`, async () => {
    try {
      return { result: await connection.call(method, params, TIMEOUT_MS) };
    } catch (error) {
      if (!(error instanceof RpcError)) throw error;
      const { code, message, details } = error;
      return !PASSING_CODES.includes(code) && { error: [code, message, details] };
    }
  });
}
