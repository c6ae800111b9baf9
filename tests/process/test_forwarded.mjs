// Tests the commands that ask each node, for a client that cannot reach the addresses in the cluster's log: behind NAT, a forwarded
// port or a load balancer.
import assert from 'node:assert/strict';
import net from 'node:net';
import path from 'node:path';
import test from 'node:test';
import { Cluster, until } from './support/cluster.mjs';
import { Relay } from './support/relay.mjs';

// Listens on a free port, and returns its address.
async function serve(t, onConnection) {
  const sockets = new Set();
  const server = net.createServer((socket) => {
    sockets.add(socket.on('error', () => socket.destroy()));
    onConnection(socket);
  });
  await new Promise((resolve) => { server.listen(0, '127.0.0.1', resolve); });
  t.after(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  return `127.0.0.1:${server.address().port}`;
}

// Starts a load balancer that gives each connection to the next of these endpoints.
function balance(t, endpoints) {
  let turn = 0;
  return serve(t, (client) => {
    const [host, port] = endpoints[turn++ % endpoints.length].split(':');
    const node = net.connect({ host, port: Number(port) });
    client.on('close', () => node.destroy()).pipe(node).on('error', () => client.destroy()).pipe(client);
  });
}

test('a cluster whose own addresses lead nowhere', async (t) => {
  const cluster = await Cluster.start(t, 3);
  // The relays replace the nodes' client addresses by `logged`. At first, these addresses accept connections and never answer.
  let dialled = 0;
  let logged = await Promise.all([1, 2, 3].map(() => serve(t, () => { dialled++; })));
  const relays = await Promise.all([1, 2, 3].map((node) => Relay.start(t, cluster.endpoint(node))));
  for (const relay of relays) {
    relay.change = (method, answer) => {
      if (method === 'hello') answer.nodes = answer.nodes.map(([node, peer]) => [node, peer, logged[node - 1]]);
    };
  }
  const forwarder = (node) => relays[node - 1].endpoint;
  const all = [1, 2, 3].map(forwarder);
  const status = async (endpoints) => JSON.parse((await cluster.conclave(['status', '--json', '--timeout', '60s'], { endpoints })).out);
  const is = (health, endpoints) => until(`${health} at ${endpoints}`, async () => {
    const said = await status(endpoints);
    return said.health === health && said;
  });
  const roles = async () => {
    await cluster.is('healthy');
    const leader = await cluster.leader();
    return [leader, ...[1, 2, 3].filter((node) => node !== leader)];
  };

  await t.test('NAT: the nodes are recognised by their answers, in any order', async () => {
    const said = await is('healthy', [...all].reverse().join());
    assert.deepEqual(said.nodes.map(({ via, address, reported_by: by }) => [via, address, by]), all.map((via, i) => [via, logged[i], null]));
    assert.equal(dialled, 0);
  });

  await t.test('one forwarded port, to a follower or to the leader', async () => {
    for (const node of [1, 2, 3]) {
      const others = [1, 2, 3].filter((other) => other !== node);
      const said = await is('healthy', forwarder(node));
      assert.deepEqual([said.up, said.may_fail], ['3', '1']);
      assert.ok(['1', '2', '3'].includes(said.leader));
      assert.deepEqual(others.map((other) => said.nodes[other - 1].reported_by), [String(node), String(node)]);
    }
  });

  await t.test('the other commands work through one port', async () => {
    const [, follower] = await roles();
    const options = { endpoints: forwarder(follower) };
    const unasked = `not asked directly: ${[1, 2, 3].filter((node) => node !== follower).map((node) => `node ${node}`).join(', ')} `;
    for (const [command, text] of [[['status'], /: healthy\n[^]* leader [^]*constitution: none/], [['top', '--once'], /: healthy\n/],
      [['cluster', 'status'], /3 of 3 voting nodes are up, a majority is 2: 1 more may fail/]]) {
      const { out } = await until(command.join(' '), async () => {
        const said = await cluster.conclave(command, options);
        return said.status === 0 && text.test(said.out) && said;
      });
      assert.ok(out.includes(unasked), out);
      assert.doesNotMatch(out, /down|timed out/);
    }
    await cluster.json(['backup', 'save', path.join(cluster.directory, 'backup')], options);
  });

  await t.test('addresses that lead to other nodes of the cluster', async () => {
    const before = logged;
    logged = [all[1], all[2], all[0]];
    assert.deepEqual((await is('healthy', all[0])).nodes.map(({ via }) => via), all);
    logged = before;
  });

  await t.test('a load balancer leads to each node, also if one is down', async () => {
    const balancer = await balance(t, all);
    assert.deepEqual((await is('healthy', balancer)).nodes.map(({ via }) => via), [balancer, balancer, balancer]);
    const [leader, follower, lost] = await roles();
    await cluster.local('stop', String(lost));
    for (const endpoint of [await balance(t, [lost, leader, follower].map(forwarder)), forwarder(leader), forwarder(follower)]) {
      const said = await is('degraded', endpoint);
      assert.deepEqual([said.up, said.may_fail, said.nodes[lost - 1].up], ['2', '0', false]);
      assert.match(said.nodes[lost - 1].why, /^node \d cannot reach it/);
    }
    const refused = await cluster.conclave(['cluster', 'demote', String(leader)], { endpoints: forwarder(follower) });
    assert.match(refused.error, /2 voting nodes would remain, 1 of them are up/);
    await cluster.local('up');
  });

  // The connections of a hanging node stay open, and the remaining node remembers its quorum for a moment.
  for (const [place, name] of ['leader', 'follower'].entries()) {
    await t.test(`no quorum, at once, if only the ${name} is left`, async () => {
      const nodes = await roles();
      const others = nodes.filter((node) => node !== nodes[place]);
      for (const node of others) process.kill(cluster.pid(node), 'SIGSTOP');
      try {
        const said = await cluster.conclave(['status', '--timeout', '60s'], { endpoints: forwarder(nodes[place]) });
        assert.equal(said.status, 5, said.out);
        assert.match(said.out, /: no quorum/);
      } finally {
        for (const node of others) process.kill(cluster.pid(node), 'SIGCONT');
      }
    });
  }

  await t.test('status says what two voters do not survive, and exits with 0', async () => {
    const [, , last] = await roles();
    await cluster.json(['cluster', 'remove', String(last)]);
    const said = await until('two voters', async () => {
      const one = await cluster.conclave(['status']);
      return /: healthy\n[^]*two voting nodes: .* while either is down nobody can vote/.test(one.out) && one;
    });
    assert.equal(said.status, 0);
    assert.match(said.out, /three survive the loss of one: add nodes with conclave cluster add/); // this cluster has no tokens
  });
});
