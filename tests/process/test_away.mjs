// Tests nodes that were away while others were added. The new nodes may include the leader, and may
// be the only ones left.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Cluster, binaryDirectory, run, until } from './support/cluster.mjs';
import { Drill, JoiningNode } from './support/drill.mjs';

// Starts a cluster of three nodes of which the third is away, and adds the voters `ids`.
async function start(t, ids) {
  const cluster = await Cluster.start(t, 3);
  const drill = new Drill(cluster);
  const nodes = {};
  drill.endpoints = [1, 2, 3].map((node) => cluster.endpoint(node));
  await cluster.local('stop', '3');
  const add = async (id) => {
    const node = nodes[id] = new JoiningNode(t, cluster, id);
    await drill.ok('cluster', 'add', String(id), '--peer', node.peer, '--client', node.client);
    node.start('--join', node.ticket);
    drill.endpoints.push(node.client);
    await until(`node ${id} votes`, async () => (await drill.seats()).includes(`${id}:voter`));
  };
  for (const id of ids) await add(id);
  return { cluster, drill, nodes, add };
}

async function loseLog(directory) {
  const given = await run(path.join(binaryDirectory, 'conclaved'), ['copied', 'running', directory]);
  assert.equal(given.status, 0, given.error);
}

// Waits until a node is up and has applied as much as the others, one of which leads.
const follows = (drill, id) => until(`node ${id} follows`, async () => {
  const { nodes } = JSON.parse((await drill.command('status', '--json', '--timeout', '5s')).out);
  const applied = nodes.filter(({ up }) => up).map(({ node, status }) => [node, Number(status.applied)]);
  const own = applied.find(([node]) => node === String(id));
  const leads = nodes.some(({ up, node, status }) => up && node !== String(id) && status.state === 'leader');
  return leads && own && own[1] >= Math.max(...applied.map(([, index]) => index));
}, 60_000);

const gone = (drill, id) => until(`node ${id} is gone`, async () => {
  const seats = await drill.seats();
  return seats !== '' && !seats.includes(`${id}:`) && !seats.includes('to go');
});

test('a node returns, and the leader is a node that it does not know', { timeout: 600_000 }, async (t) => {
  const { cluster, drill } = await start(t, [4]);
  await drill.transferLeadership(4);
  cluster.waitSeconds = 1;
  await cluster.local('restart', '3').catch(() => {});
  await follows(drill, 3);
  assert.ok((await drill.seats()).includes('4:voter*'));
});

test('a node returns without its log, and the leader is a node that it does not know', { timeout: 600_000 }, async (t) => {
  const { cluster, drill } = await start(t, [4]);
  await drill.transferLeadership(4);
  cluster.waitSeconds = 1;
  await loseLog(path.join(cluster.data, 'node3'));
  await cluster.local('restart', '3').catch(() => {});
  await follows(drill, 3).catch((error) => { throw new Error(error.message + cluster.logTails()); });
  assert.ok((await drill.seats()).includes('4:voter*'));
});

// Only nodes 4 and 5 are left, and node 3, which knows neither of them. It is started with a ticket
// that names them.
async function startWithTicket(t, cluster, drill, prepare) {
  for (const id of [1, 2]) {
    await drill.ok('cluster', 'remove', String(id));
    await gone(drill, id);
    await cluster.local('stop', String(id));
  }
  await drill.ok('cluster', 'ticket', '3');
  const node = new JoiningNode(t, cluster, 3);
  node.directory = path.join(cluster.data, 'node3');
  await prepare?.(node.directory);
  node.start('--join', node.ticket);
  await follows(drill, 3);
  return node;
}

test('all nodes known to a node without its log were replaced', { timeout: 600_000 }, async (t) => {
  const { cluster, drill } = await start(t, [4, 5]);
  await startWithTicket(t, cluster, drill, loseLog);
});

// Until the node's log names the other nodes, the node must remember those in its ticket, because
// the ticket is given only once.
test('a node is stopped before it has found the others by its ticket', { timeout: 600_000 }, async (t) => {
  const { cluster, drill, nodes, add } = await start(t, [4]);
  await drill.ok('cluster', 'remove', '3');
  await gone(drill, 3);
  await nodes[4].stop();
  for (const id of [5, 6]) await add(id);
  for (const id of [1, 2]) {
    await drill.ok('cluster', 'remove', String(id));
    await gone(drill, id);
    await cluster.local('stop', String(id));
  }
  const ticket = path.join(cluster.directory, 'again.ticket');
  await drill.ok('cluster', 'ticket', '4', '--out', ticket);
  for (const id of [5, 6]) await nodes[id].stop();
  const started = () => fs.readFileSync(nodes[4].log, 'utf8').split('msg="started"').length;
  const before = started();
  nodes[4].start('--join', ticket);
  await until('node 4 has started', () => started() > before);
  await nodes[4].stop();
  for (const id of [4, 5, 6]) nodes[id].start();
  await follows(drill, 4);
});

test('all nodes known to a node were replaced', { timeout: 600_000 }, async (t) => {
  const { cluster, drill, nodes, add } = await start(t, [4, 5]);
  await t.test('a ticket tells the node where the others are', async () => {
    const node = await startWithTicket(t, cluster, drill);
    await add(6);
    await follows(drill, 3);

    // The stored ticket does not name node 6. A start that fails must not make the node forget node
    // 6, because its log may be lost at the next start.
    await node.stop();
    node.start('--listen-peer', nodes[4].peer);
    assert.notEqual(await node.ended, 0);
    assert.match(fs.readFileSync(path.join(node.directory, 'seat'), 'utf8'), /^node 6 /m);
    // A damaged ticket does not prevent a start either, because its content is also in the file
    // `seat`.
    fs.writeFileSync(path.join(node.directory, 'join'), 'x', { mode: 0o600 });
    node.start();
    await follows(drill, 3);

    await drill.ok('cluster', 'remove', '3');
    await gone(drill, 3);
    await node.stop();
  });

  // All nodes that the ticket names have left.
  await t.test('a service that always names its first ticket, with a lost log', async () => {
    await nodes[4].stop();
    await loseLog(nodes[4].directory);
    nodes[4].start('--join', nodes[4].ticket);
    await until('node 4 has a new log', () => fs.readFileSync(nodes[4].log, 'utf8').includes('a new log takes the place'));
    await follows(drill, 4);
  });
});
