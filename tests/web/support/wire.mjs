// An HTTP/1.1 client that hides nothing. Libraries decode bodies, and ignore one that follows the answer to HEAD.
import assert from 'node:assert/strict';
import net from 'node:net';
import tls from 'node:tls';
import { until } from '../../process/support/cluster.mjs';

const PATIENCE_MS = 60_000;

// One connection. All bytes that arrive belong to some answer, so a stray body makes the next answer fail.
export class Wire {
  // `site` is an address such as https://localhost:8443. `headers` are sent with every request. The test closes the connection.
  constructor(t, site, headers = {}) {
    const { protocol, port } = new URL(site);
    this.headers = { Host: 'localhost', ...headers };
    this.input = Buffer.alloc(0);
    this.socket = protocol === 'https:' ? tls.connect({ port, host: '127.0.0.1', rejectUnauthorized: false }) : net.connect(port, '127.0.0.1');
    this.socket.on('data', (data) => { this.input = Buffer.concat([this.input, data]); });
    this.socket.on('error', (error) => { this.error = error; });
    this.socket.on('close', () => { this.closed = true; });
    t.after(() => this.socket.destroy());
  }

  // Sends the head of a request. A header that is null is left out, and one that is a list is sent in several lines.
  send(method, target, headers = {}, version = '1.1') {
    const lines = Object.entries({ ...this.headers, ...headers }).flatMap(([name, values]) => [values ?? []].flat().map((value) => `${name}: ${value}\r\n`));
    this.socket.write(`${method} ${target} HTTP/${version}\r\n${lines.join('')}\r\n`);
  }

  async waitFor(what, condition) {
    await until(what, () => condition() || this.closed, PATIENCE_MS, 1);
    assert.ok(condition(), `the connection ended before ${what}: ${this.error ?? ''} ${this.input}`);
  }

  take(size) {
    const taken = this.input.subarray(0, size);
    this.input = this.input.subarray(size);
    return taken;
  }

  // Reads an answer up to its body. Returns {status, headers}, with names in lower case.
  async readHead() {
    await this.waitFor('the headers', () => this.input.includes('\r\n\r\n'));
    const [first, ...lines] = this.take(this.input.indexOf('\r\n\r\n') + 4).toString('latin1').trimEnd().split('\r\n');
    assert.match(first, /^HTTP\/1\.[01] \d{3} /);
    const headers = Object.fromEntries(lines.map((line) => /^([^:]+): *(.*)$/.exec(line)).map(([, name, value]) => [name.toLowerCase(), value]));
    return { status: Number(first.split(' ')[1]), headers };
  }

  // Reads an answer that has a Content-Length or no body. Returns {status, headers, body}.
  async read() {
    const answer = await this.readHead();
    const size = Number(answer.headers['content-length'] ?? 0);
    await this.waitFor('the body', () => this.input.length >= size);
    return { ...answer, body: this.take(size) };
  }

  get(target, headers) {
    this.send('GET', target, headers);
    return this.read();
  }

  head(target, headers) {
    this.send('HEAD', target, headers);
    return this.readHead();
  }

  // Waits until the server closes the connection. Returns what was not read, as text.
  async rest() {
    await until('the end of the connection', () => this.closed, PATIENCE_MS, 1);
    return this.input.toString();
  }
}

// Returns the status and the headers of an answer, except its date.
export const withoutDate = ({ status, headers }) => [status, { ...headers, date: '' }];

// Checks that HEAD gets the status and the headers of GET, and no body (RFC 9110, 9.3.2). Returns the answer to GET.
export async function compareHead(wire, target, headers) {
  const head = await wire.head(target, headers);
  const got = await wire.get(target, headers);
  assert.deepEqual(withoutDate(head), withoutDate(got), target);
  return got;
}
