// Tests nodes that return with their disks and new addresses. First one node moves, and a chair
// tells the cluster. Then all nodes move at once: each is told the new addresses while it is
// stopped, and the log is updated later. 127.0.0.2 stands for the other network.
import assert from 'node:assert/strict';
import path from 'node:path';
import test from 'node:test';
import { Cluster, binaryDirectory, run, until } from './support/cluster.mjs';
import { Node } from './support/node.mjs';

const conclaved = (...args) => run(path.join(binaryDirectory, 'conclaved'), args);

test('nodes move', { timeout: 900_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const disk = (node) => path.join(cluster.data, `node${node}`);
  const moved = Object.fromEntries([1, 2, 3].map((node) => [node, { peer: `127.0.0.2:${cluster.portBase + node}`, client: `127.0.0.2:${cluster.portBase + 100 + node}` }]));
  const away = Object.values(moved).map(({ client }) => client).join(',');
  const start = (node, ...more) => new Node(t, path.join(cluster.directory, `moved${node}.log`), '--node-id', String(node), '--data-dir', disk(node), ...more).start();
  const address = (node, to, ...more) => cluster.conclave(['cluster', 'address', String(node), '--peer', to.peer, '--client', to.client, '--timeout', '30s', ...more], { endpoints: `${cluster.endpoints()},${away}` });

  let third;
  await t.test('one node', async () => {
    await cluster.local('stop', '3');
    third = start(3, '--listen-peer', moved[3].peer, '--listen-client', moved[3].client);
    const { why } = await until('status says where it is', async () => (await cluster.status()).nodes.find(({ node, why }) => node === '3' && /found at/.test(why)));
    assert.match(why, new RegExp(`found at ${moved[3].peer}, not at 127.0.0.1:${cluster.portBase + 3}; if it has moved: \`conclave cluster address 3 --peer`));

    for (const [words, status, says] of [
      [['9', '--peer', moved[3].peer, '--client', moved[3].client], 3, /there is no node 9/],
      [['3', '--peer', `127.0.0.1:${cluster.portBase + 2}`, '--client', moved[3].client], 6, /node 2 has one of these addresses/],
      [['3', '--peer', moved[3].peer], 2, /--client ADDRESS is needed/],
      [['3', '--peer', moved[3].peer, '--client', moved[3].peer], 2, /have the same address/],
      [['3', '--peer', 'there:1', '--client', moved[3].client], 2, /the cluster has no certificates/],
    ]) {
      const refused = await cluster.conclave(['cluster', 'address', ...words]);
      assert.equal(refused.status, status, refused.error);
      assert.match(refused.error, says);
    }
    const done = await address(3, moved[3]);
    assert.equal(done.status, 0, done.error);
    await cluster.is('healthy');
    assert.equal((await cluster.status()).nodes[2].address, moved[3].client);
  });

  await t.test('refused while the other nodes are no majority', async () => {
    await cluster.local('kill', '2');
    await until('the leader misses node 2', async () => {
      const refused = await address(1, moved[1]);
      return refused.status === 6 && /without this node the leader reaches 1 of 3 voting nodes \(itself included\), and a majority is 2/.test(refused.error);
    });
    await cluster.local('restart', '2');
    await cluster.is('healthy');
  });

  await t.test('all nodes at once', async () => {
    await third.end();
    for (const node of [1, 2]) await cluster.local('stop', String(node));
    const words = [1, 2, 3].map((node) => `${node}=${moved[node].peer},${moved[node].client}`);
    for (const node of [1, 2, 3]) {
      const said = await conclaved('readdress', disk(node), ...words);
      assert.equal(said.status, 0, said.error);
      assert.match(said.out, new RegExp(`^node 2 +${moved[2].peer}, clients ${moved[2].client} +\\(was 127.0.0.1:`, 'm'));
    }
    const nodes = [1, 2, 3].map((node) => start(node));
    await until('they find each other', async () => (await cluster.conclave(['poll', 'list', '--timeout', '5s'], { endpoints: away })).status === 0);

    // A new log names no nodes. The node finds the others by the addresses that it was told.
    await nodes[2].end();
    assert.equal((await conclaved('copied', 'running', disk(3))).status, 0);
    nodes[2].start();
    const told = await until('node 3 has a new log, and finds the others', () => {
      const [, text = ''] = nodes[2].text().split('a new log takes the place');
      return (text.match(/connected to a peer/g) ?? []).length >= 2 && text;
    });
    assert.doesNotMatch(told, /address=127\.0\.0\.1:/);

    await until('node 3 votes again', async () => {
      const said = await cluster.conclave(['cluster', 'status'], { endpoints: away });
      return /3 of 3 voting nodes are up/.test(said.out) && !/repairs|not ready/.test(said.out);
    });

    // The log is updated, and from then on all nodes use it.
    for (const node of [1, 2]) {
      const done = await address(node, moved[node]);
      assert.equal(done.status, 0, done.error);
    }
    const healthy = () => until('healthy', async () => JSON.parse((await cluster.conclave(['status', '--json', '--timeout', '5s'], { endpoints: away })).out).health === 'healthy');
    await healthy();
    for (const node of nodes) await node.end();
    for (const node of nodes) node.start();
    await healthy();

    // The third node is away while the others move back, so it knows only their former addresses.
    await nodes[2].end();
    for (const node of [1, 2]) {
      const back = { peer: `127.0.0.1:${cluster.portBase + node}`, client: cluster.endpoint(node) };
      await nodes[node - 1].end();
      start(node, '--listen-peer', back.peer, '--listen-client', back.client);
      await until(`node ${node} takes part`, async () => (await address(node, back, '--force')).status === 0);
    }
    nodes[2].start();
    await healthy();
  });
});

test('mistakes that `conclaved readdress` refuses', async (t) => {
  const cluster = await Cluster.start(t, 3);
  const disk = path.join(cluster.data, 'node1');
  const refused = async (says, ...words) => {
    const { status, error } = await conclaved('readdress', ...words);
    assert.equal(status, 2, words.join(' '));
    assert.match(error, says);
  };
  await refused(/name a node, and addresses/, disk);
  await refused(/in use|runs/, disk, '1=127.0.0.2:1,127.0.0.2:2');
  await cluster.local('stop', '1');
  await refused(/not of the form ID=PEER,CLIENT/, disk, '1=127.0.0.2:1');
  await refused(/knows no such node/, disk, '9=127.0.0.2:1,127.0.0.2:2');
  await refused(/named twice/, disk, '2=127.0.0.2:1,127.0.0.2:2', '2=127.0.0.2:1,127.0.0.2:2');
  await refused(/readdress: .* valid host name/, disk, '2=not/there:1,127.0.0.2:2');
  await refused(/give an IP address or a host name/, disk, '2=auto:1,127.0.0.2:2');
  await refused(/no data directory of a node/, cluster.directory, '1=127.0.0.2:1,127.0.0.2:2');
});
