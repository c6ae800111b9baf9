// A conclaved process that cluster.mjs did not start: with a configuration made by `restore`, or
// with given settings. Also sends a request to a node without the command line.
import { spawn } from 'node:child_process';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { createRequire } from 'node:module';
import { binaryDirectory, sourceDirectory } from './cluster.mjs';

const { decode, encode } = createRequire(path.join(sourceDirectory, 'tests/process/second-client/package.json'))('@msgpack/msgpack');

export class Node {
  constructor(t, log, ...args) {
    Object.assign(this, { log, args });
    t.after(() => this.end('SIGKILL'));
  }

  start(...more) {
    const log = fs.openSync(this.log, 'a');
    this.process = spawn(path.join(binaryDirectory, 'conclaved'), [...this.args, ...more], { env: { ...process.env, ...this.environment }, stdio: ['ignore', log, log] });
    fs.closeSync(log);
    this.ended = new Promise((resolve) => this.process.on('exit', (status) => resolve(status)));
    return this;
  }

  async end(signal = 'SIGTERM') {
    if (!this.process || this.process.exitCode !== null || this.process.signalCode !== null) return;
    this.process.kill(signal);
    await this.ended;
  }

  text() { return fs.readFileSync(this.log, 'utf8'); }
}

// Sends one MessagePack-RPC request on a separate connection. Returns {error, result}. `connect` opens another kind of connection.
export function ask(port, method, params, connect = (opened) => net.connect(port, '127.0.0.1', opened)) {
  return new Promise((resolve, reject) => {
    const socket = connect(() => socket.write(encode([0, 1, method, [params]])));
    const pieces = [];
    socket.setTimeout(60_000, () => socket.destroy(new Error('no answer')));
    socket.on('error', reject);
    socket.on('data', (piece) => {
      pieces.push(piece);
      try {
        const [, , error, result] = decode(Buffer.concat(pieces));
        socket.destroy();
        resolve({ error, result });
      } catch { /* not all of it yet */ }
    });
  });
}
