// Keeps harmful connections open to the nodes of a cluster: idle ones, ones that send single bytes,
// and ones that send as fast as possible. A connection that a node closes is opened again.
import { randomBytes } from 'node:crypto';
import net from 'node:net';
import { encode, keyOf, makeCommand } from '../../../tests/chaos/lib/rpc.mjs';
import { scope } from '../../lib/scope.mjs';

const BLOCK_BYTES = 65536;

const request = (method, params = {}) => Buffer.from(encode([0, 7, method, [params]]));

// Returns a command in the chair's name, whose signature does not verify.
function forgery(clusterId) {
  const { command } = makeCommand({
    cluster: Buffer.from(clusterId, 'hex'),
    author: 'chair',
    key: keyOf(randomBytes(32)),
    kind: 'proposal.submit',
    body: { id: 'flood', title: 'Flood', body: 'x'.repeat(200) },
    lifetimeMs: 3_600_000,
  });
  return request('submit', { command });
}

function block(make) {
  const parts = [];
  for (let size = 0; size < BLOCK_BYTES; size += parts.at(-1).length) parts.push(make());
  return Buffer.concat(parts);
}

export class Flood {
  counts = { connected: 0, closed: 0, refused: 0, sentBytes: 0, receivedBytes: 0 };
  #sockets = new Set();
  #opened = 0;
  #isStopped = false;

  constructor(cluster, clusterId, { idle, slow, flood }) {
    this.cluster = cluster;
    scope.after(() => this.stop());
    const pages = block(() => request('log.read', { from: 1, limit: 1000, stale: true }));
    const kinds = [
      { bytes: block(() => forgery(clusterId)) },
      { bytes: block(() => request('cluster.get')) }, // linearizable reads
      { bytes: pages, ignoresAnswers: true },
      { bytes: block(() => request('status')) },
      { bytes: Buffer.alloc(1024, 0xc1) }, // garbage
    ];
    for (let i = 0; i < idle; i++) this.#keep(1000, (socket) => socket.write(request('hello')));
    for (let i = 0; i < slow; i++)
      this.#keep(1000, (socket) => this.#drip(socket, forgery(clusterId)));
    for (let i = 0; i < flood; i++)
      this.#keep(20, (socket) => this.#pour(socket, kinds[i % kinds.length]));
  }

  #keep(reopenMs, use) {
    if (this.#isStopped) return;
    const [host, port] = this.cluster
      .endpoint(1 + (this.#opened++ % this.cluster.nodes))
      .split(':');
    const socket = net.connect({ host, port: Number(port) });
    let end = 'refused';
    this.#sockets.add(socket);
    socket.on('connect', () => {
      this.counts.connected++;
      end = 'closed';
      use(socket);
    });
    socket.on('data', (data) => (this.counts.receivedBytes += data.length));
    socket.on('error', () => {});
    socket.on('close', () => {
      this.#sockets.delete(socket);
      this.counts[end]++;
      setTimeout(() => this.#keep(reopenMs, use), reopenMs);
    });
  }

  #drip(socket, bytes) {
    let sent = 0;
    const timer = setInterval(() => {
      if (socket.destroyed || sent === bytes.length) return;
      this.counts.sentBytes++;
      socket.write(bytes.subarray(sent, ++sent));
    }, 500);
    socket.on('close', () => clearInterval(timer));
  }

  #pour(socket, { bytes, ignoresAnswers }) {
    if (ignoresAnswers) socket.pause();
    const send = () => {
      if (socket.destroyed) return;
      this.counts.sentBytes += bytes.length;
      if (socket.write(bytes)) setImmediate(send);
    };
    socket.on('drain', () => setImmediate(send));
    send();
  }

  // Closes all connections, and returns the counts.
  stop() {
    this.#isStopped = true;
    for (const socket of this.#sockets) socket.destroy();
    return { ...this.counts, open: this.#sockets.size };
  }
}
