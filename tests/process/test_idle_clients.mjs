// Tests a leader that may open only 1,024 files, as in many containers, while a client leaves 1,100
// connections open.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import test from 'node:test';
import { Cluster, binaryDirectory, until } from './support/cluster.mjs';

const files = 1024;
const request = Buffer.from([0x94, 0x00, 0x01, 0xa5, ...Buffer.from('hello'), 0x91, 0x80]); // [0, 1, "hello", [{}]]

async function startNode(cluster, node) {
  await cluster.local('stop', String(node));
  const child = spawn('prlimit', [`--nofile=${files}:${files}`, path.join(binaryDirectory, 'conclaved'), '--node-id', String(node),
    '--data-dir', path.join(cluster.data, `node${node}`), '--log-file', path.join(cluster.data, `node${node}.log`),
    '--http-address', cluster.httpAddress(node)], { stdio: 'ignore' });
  fs.writeFileSync(path.join(cluster.data, `node${node}.pid`), `${child.pid}\n`);
}

test('idle connections leave a node enough descriptors', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  await startNode(cluster, 3);
  await cluster.transferLeadership(3);
  const metric = async (name) => Number((await cluster.http(3, '/metrics'))?.text.match(new RegExp(`^${name} (.*)$`, 'm'))?.[1]);
  const limit = await metric('conclave_connections_limit');
  assert.ok(limit > files / 2 && limit < files, `${limit} of ${files}`);

  const sockets = Array.from({ length: 1100 }, () => {
    const socket = net.connect(cluster.portBase + 103, '127.0.0.1', () => socket.write(request));
    socket.on('error', () => {}); // the node closes many of them
    socket.resume();
    return socket;
  });
  t.after(() => sockets.forEach((socket) => socket.destroy()));
  await until('all connections taken', async () => (await metric('conclave_connections')) >= limit);

  await t.test('probes are answered, and descriptors are left', { skip: process.getuid() !== 0 && 'only root may list the open files of a node' }, async () => {
    assert.equal((await cluster.http(3, '/livez'))?.status, 200);
    const open = fs.readdirSync(`/proc/${cluster.pid(3)}/fd`).length;
    assert.ok(open < files - 50, `${open} of ${files} are open`);
  });

  await t.test('a new client is served when one of the connections has been idle for long enough', async () => {
    const listed = await cluster.conclave(['member', 'list', '--timeout', '60s'], { endpoints: cluster.endpoint(3) });
    assert.equal(listed.status, 0, listed.error);
    const written = await cluster.conclave(['member', 'update', 'chair', '--name', 'chair', '--timeout', '60s', '-q'], { endpoints: cluster.endpoint(3) });
    assert.equal(written.status, 0, written.error);
  });

  await t.test('the node can write its files, and never ran out of descriptors', () => {
    const log = fs.readFileSync(path.join(cluster.data, 'node3.log'), 'utf8');
    assert.match(log, /the process may open few files/);
    assert.doesNotMatch(log, /could not be (kept|accepted)|too many open files/i);
  });
});
