// Sends many commands of the chair over one connection. The command line is too slow for that,
// because it is one process for each command.
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { Connection, keyOf, makeCommand } from '../../chaos/lib/rpc.mjs';
import { inParallel, until } from './cluster.mjs';

const connectionQueue = 256; // how many requests a node accepts on one connection at a time (LIMIT_CONNECTION_QUEUE)
const passingErrors = ['no_leader', 'unknown_outcome', 'busy'];

// Opens a connection to a node without TLS.
export function connect(cluster, node) {
  const [host, port] = cluster.endpoint(node).split(':');
  return new Connection(net.connect({ host, port: Number(port), noDelay: true }));
}

// Calls a method, and calls it again if an election interrupts it. A busy machine can cause one at any time.
export function callPatiently(connection, method, params, timeoutMs = 60_000) {
  return until(`an answer to ${method}`, () => connection.call(method, { ...params, timeout_ms: timeoutMs }, 2 * timeoutMs).catch((error) => {
    if (!passingErrors.includes(error.code)) throw error;
  }));
}

// Submits commands, each {kind, body}, as fast as the node accepts them. Returns how often each
// result code and each RPC error occurred. A command with `signer`, {author, key}, is not the chair's.
// With `resends`, a command is sent again if an election interrupts it, as a client does.
export async function submitAll(cluster, node, commands, { timeoutMs = 60_000, resends = false } = {}) {
  const [, secret] = fs.readFileSync(path.join(cluster.data, 'chair.key'), 'utf8').trim().split('\n');
  const key = keyOf(Buffer.from(secret.trim(), 'base64url').subarray(0, 32));
  const connection = connect(cluster, node);
  const hello = await connection.call('hello', {}, timeoutMs);
  const signed = commands.map(({ kind, body, signer }) =>
    makeCommand({ cluster: hello.cluster, author: 'chair', key, ...signer, kind, body, lifetimeMs: 3_600_000 }).command);
  const codes = {};
  await inParallel(signed, connectionQueue, async (command) => {
    const { code } = await until('a command is decided', async () => {
      const reply = await connection.call('submit', { command, timeout_ms: timeoutMs }, 2 * timeoutMs).catch((error) => error);
      return !(resends && passingErrors.includes(reply.code)) && reply;
    });
    codes[code ?? 'lost'] = (codes[code ?? 'lost'] ?? 0) + 1;
  });
  connection.close();
  return codes;
}
