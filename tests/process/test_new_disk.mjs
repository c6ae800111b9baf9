// Tests a node that was away while another one lost its log. It knows only the lost disk, and must
// accept the new one, so that both can be part of a majority.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Cluster, binaryDirectory, run, until } from './support/cluster.mjs';
import { Node } from './support/node.mjs';

test('a node that was away accepts a new disk', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 5);
  const vote = () => cluster.json(['vote', 'new', 'q=yes', '--yes']);
  await cluster.json(['poll', 'open', 'new', '--title', 'New', '--question', 'q,title=Well?', '--for', '1h']);

  await cluster.local('kill', '5');
  await cluster.local('stop', '1');
  const given = await run(path.join(binaryDirectory, 'conclaved'), ['copied', 'running', path.join(cluster.data, 'node1')]);
  assert.equal(given.status, 0, given.error);
  cluster.waitSeconds = 1; // the started node may take part later or not at all
  await cluster.local('restart', '1').catch(() => {});
  await until('node 1 votes again', async () => {
    const { up, status } = (await cluster.status()).nodes[0];
    return up && status.seat === 'voter';
  });
  await vote();

  // Three of five nodes are left: the one with the new disk, one that was always there, and the one
  // that was away.
  await cluster.local('kill', '2');
  await cluster.local('kill', '3');
  await cluster.local('restart', '5').catch(() => {});
  await until('a ballot is decided', async () => {
    const { status } = await cluster.conclave(['vote', 'new', 'q=no', '--yes', '--timeout', '2s']);
    return status === 0;
  });
  assert.equal((await cluster.json(['ballot', 'list', 'new'], { endpoints: cluster.endpoint(1) })).items.length, 1);
});

// If SIGHUP ends a service, systemd considers it stopped. `systemctl reload` and logrotate send
// this signal.
test('a node that waits for a new log reopens its log file', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  for (const node of [1, 2, 3]) await cluster.local('stop', String(node));
  const given = await run(path.join(binaryDirectory, 'conclaved'), ['copied', 'running', path.join(cluster.data, 'node1')]);
  assert.equal(given.status, 0, given.error);
  cluster.waitSeconds = 1;
  await cluster.local('restart', '1').catch(() => {});
  const log = path.join(cluster.data, 'node1.log');
  const says = (text) => fs.existsSync(log) && fs.readFileSync(log, 'utf8').includes(text);
  await until('node 1 waits', () => says('waits for its removal from the configuration'));
  fs.renameSync(log, `${log}.1`);
  process.kill(cluster.pid(1), 'SIGHUP');
  await until('the file is there again, or the node has ended', () => says('the log file was reopened') || !cluster.runs(1));
  assert.ok(cluster.runs(1));
});

// A service may name the first ticket at every start. The token in it does not belong to the disk
// that replaced the lost one.
test('a node with a new disk may be started with its first ticket', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 5);
  const directory = path.join(cluster.data, 'node6');
  const ticket = path.join(cluster.directory, 'node6.ticket');
  const port = cluster.portBase;
  const six = async (wanted) => {
    const node6 = (await cluster.status()).nodes.find((one) => one.node === '6');
    return node6?.up && wanted(node6.status);
  };
  const node = new Node(t, path.join(cluster.directory, 'node6.log'), '--node-id', '6', '--data-dir', directory, '--join', ticket);
  await cluster.json(['cluster', 'add', '6', '--peer', `127.0.0.1:${port + 6}`, '--client', `127.0.0.1:${port + 106}`, '--out', ticket]);
  cluster.nodes = 6;
  node.start();
  await until('node 6 votes', () => six(({ seat }) => seat === 'voter'));

  await cluster.local('kill', '3');
  await node.end();
  const given = await run(path.join(binaryDirectory, 'conclaved'), ['copied', 'running', directory]);
  assert.equal(given.status, 0, given.error);
  node.start();
  await until('node 6 votes again', () => six(({ seat }) => seat === 'voter'));
  await node.end();
  node.start();
  await until('node 6 leads', async () => {
    if (await six(({ state }) => state === 'leader')) return true;
    await cluster.conclave(['cluster', 'transfer', '6', '--timeout', '5s']);
    return false;
  });

  await cluster.local('restart', '3'); // it can take part only if it accepts the leader
  assert.ok(await six(({ state }) => state === 'leader'), node.text());
});
