// Replaces a cluster of three nodes by three others, with five in between, while 100 members vote.
// Nodes join with tickets, lead, are replaced after a failure, are demoted, and leave. Every
// acknowledged ballot is counted once on the remaining nodes, and the tallies equal a recount of
// the log. Also tests refused changes.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Cluster, inParallel, until } from './support/cluster.mjs';
import { Drill, JoiningNode, width } from './support/drill.mjs';

const voterCount = 100;

test('from 3 nodes to 5 and back to 3 while 100 members vote', { timeout: 1_500_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const drill = new Drill(cluster);
  drill.endpoints = [1, 2, 3].map((node) => cluster.endpoint(node));
  drill.keys = await inParallel(Array.from({ length: voterCount }, (_, voter) => voter), width, (voter) => cluster.admit(`voter-${voter}`));
  const joining = Object.fromEntries([4, 5, 6].map((id) => [id, new JoiningNode(t, cluster, id)]));
  const add = async (id, ...words) => {
    const node = joining[id];
    await drill.ok('cluster', ...words, String(id), '--peer', node.peer, '--client', node.client);
    assert.equal(fs.statSync(node.ticket).mode & 0o777, 0o600);
    node.start('--join', node.ticket);
    drill.endpoints.push(node.client);
  };

  await drill.during('quiet', async () => {});
  await drill.during('add-two', async () => {
    await add(4, 'add');
    await add(5, 'add');
    await drill.seated('1:voter 2:voter 3:voter 4:voter 5:voter');
  });
  await drill.during('transfer', async () => {
    await drill.transferLeadership(4);
  });
  await drill.during('remove-the-leader', async () => {
    await drill.transferLeadership(1);
    await drill.ok('cluster', 'remove', '1');
    await drill.seated('2:voter 3:voter 4:voter 5:voter');
  });
  await cluster.local('stop', '1');
  drill.endpoints.shift();
  await drill.during('replace-a-dead-one', async () => {
    await cluster.local('kill', '2');
    await add(6, 'replace', '2');
    await drill.seated('3:voter 4:voter 5:voter 6:voter');
  });
  await drill.during('demote-and-remove', async () => {
    await drill.ok('cluster', 'demote', '3');
    await drill.seated('3:standby 4:voter 5:voter 6:voter');
    await drill.ok('cluster', 'remove', '3');
    await drill.seated('4:voter 5:voter 6:voter');
  });
  await cluster.local('stop', '3');
  drill.endpoints = [4, 5, 6].map((id) => joining[id].client);

  // A node that has joined finds the others again without its ticket.
  await joining[5].stop();
  joining[5].start();
  await drill.seated('4:voter 5:voter 6:voter');
  await until('node 5 follows', async () => (await drill.command('status', '--json')).out.includes('"health": "healthy"'));

  const acknowledged = await drill.verify(t, Object.fromEntries([4, 5, 6].map((id) => [id, joining[id].client])));
  assert.ok(acknowledged > voterCount * drill.polls.length * 0.9, `${acknowledged} acknowledged`);
});

test('refused changes', { timeout: 1_500_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const drill = new Drill(cluster);
  drill.endpoints = [1, 2, 3].map((node) => cluster.endpoint(node));
  const node = new JoiningNode(t, cluster, 4);
  const addresses = ['--peer', node.peer, '--client', node.client];

  await drill.refused(2, /not a node's id/, 'cluster', 'remove', 'one');
  await drill.refused(2, /--peer ADDRESS is needed/, 'cluster', 'add', '4', '--client', node.client);
  await drill.refused(2, /--peer: "no\/name:7104" has neither an IP address nor a valid host name/, 'cluster', 'add', '4', '--peer', 'no/name:7104', '--client', node.client);
  await drill.refused(2, /--client: other nodes cannot connect to 0\.0\.0\.0:7204/, 'cluster', 'add', '4', '--peer', node.peer, '--client', '0.0.0.0:7204');
  await drill.refused(2, /--peer 192\.0\.2\.4:7104: the cluster has no certificates/, 'cluster', 'add', '4', '--peer', '192.0.2.4:7104', '--client', node.client);
  await drill.refused(2, /--peer and --client have the same address/, 'cluster', 'add', '4', '--peer', node.peer, '--client', node.peer);
  await drill.refused(2, /conclave cluster remove needs ID/, 'cluster', 'remove');
  assert.ok(!fs.existsSync(node.ticket), 'no ticket of a node that was not added');
  await drill.refused(6, /there is a node 3 already/, 'cluster', 'add', '3', ...addresses);
  await drill.refused(6, /one of these addresses/, 'cluster', 'add', '4', '--peer', `127.0.0.1:${cluster.portBase + 1}`, '--client', node.client);
  await drill.refused(3, /no node 9/, 'cluster', 'replace', '9', '4', ...addresses);
  await drill.refused(3, /no node 9/, 'cluster', 'transfer', '9');
  await cluster.admit('ann');
  const byAnn = await cluster.conclave(['cluster', 'remove', '3'], { key: path.join(cluster.directory, 'ann.key') });
  assert.match(byAnn.error, /not a chair/);

  // Two of three nodes are needed. With one down, no other node can be removed, and the message
  // explains the numbers.
  await cluster.local('kill', '3');
  await cluster.is('degraded');
  await drill.refused(6, /2 voting nodes would remain, 1 of them are up, and a majority is 2/, 'cluster', 'remove', '2');
  await drill.refused(5, /node 3 cannot become the leader, because it is down/, 'cluster', 'transfer', '3');
  await cluster.local('restart', '3');
  await cluster.is('healthy');

  // A node with another token than the one it was added with is refused and told why. With the
  // right token it is accepted.
  await drill.ok('cluster', 'add', '4', ...addresses, '--standby');
  const ticket = fs.readFileSync(node.ticket, 'utf8');
  const forged = ticket.replace(/^(conclave-join-v1 \S+ \S+ )\S+$/m, `$1${'A'.repeat(43)}`);
  assert.notEqual(forged, ticket);
  fs.writeFileSync(node.ticket, forged, { mode: 0o600 });
  node.start('--join', node.ticket);
  await until('the forged token is refused', () => fs.readFileSync(node.log, 'utf8').includes('joins with the token of its ticket'));
  await node.stop();
  fs.chmodSync(node.ticket, 0o644);
  node.start('--join', node.ticket);
  assert.equal(await node.ended, 2);
  assert.match(fs.readFileSync(node.log, 'utf8'), /others than its owner may read or write it/);
  fs.writeFileSync(node.ticket, ticket);
  fs.chmodSync(node.ticket, 0o600);
  node.start('--join', node.ticket);
  drill.endpoints.push(node.client);
  await drill.seated('1:voter 2:voter 3:voter 4:standby');
  await until('node 4 has come', async () => (await cluster.status()).nodes.some((entry) => entry.node === '4' && entry.status?.state === 'follower'));

  // The same token with another disk is refused.
  await node.stop();
  fs.rmSync(node.directory, { recursive: true });
  node.start('--join', node.ticket);
  await until('a second disk is refused', () => fs.readFileSync(node.log, 'utf8').includes('takes no part in the cluster'));
  await node.stop();

  // A node that was added as a voter and never joined can be removed. Of two voters, neither can be
  // removed, even by force.
  await drill.ok('cluster', 'promote', '4');
  await drill.ok('cluster', 'remove', '3');
  await drill.seated('1:voter 2:voter 4:standby(voter)');
  await until('node 3 has lost its vote', async () => /\n2 of 2 voting nodes are up/.test((await drill.command('cluster', 'status')).out));
  await until('node 3, which still runs, to say that it was removed',
    () => fs.readFileSync(path.join(cluster.data, 'node3.log'), 'utf8').includes('this node was removed from the cluster'));
  await drill.refused(6, /without node 2 the cluster would have 1 voting node, and it needs at least 2/, 'cluster', 'remove', '2', '--force');
  await drill.ok('cluster', 'remove', '4');
  await drill.seated('1:voter 2:voter');
  // A node that is being replaced keeps its vote until then, and is needed.
  const next = new JoiningNode(t, cluster, 5);
  await drill.ok('cluster', 'replace', '2', '5', '--peer', next.peer, '--client', next.client);
  await until('both are counted', async () =>
    /node 2: was removed but still votes: keep it running until this line disappears\n2 of 2 voting nodes are up, a majority is 2/.test((await drill.command('cluster', 'status')).out));
  next.start('--join', next.ticket);
  drill.endpoints.push(next.client);
  await drill.seated('1:voter 5:voter');
});
