// Tests that a gateway lets no stranger read after a group has closed its reads, although its node
// has not applied that change.
import assert from 'node:assert/strict';
import path from 'node:path';
import test from 'node:test';
import { Cluster, until } from '../process/support/cluster.mjs';
import { Relay } from '../process/support/relay.mjs';
import { startGateway } from './support/gateway.mjs';

const WAIT_MS = 60_000;

function sayInHello(relay, reads) {
  relay.change = (method, result) => (method === 'hello' ? { ...result, reads } : result);
}

// For a relay's `fail`: refuses the query with which the gateway asks a quorum.
const withoutQuorum = (method) => method === 'cluster.get' && ['no_leader', 'No leader', {}];

// Plays a node whose `hello`, which needs no quorum, always says that reads are public.
async function startLaggingNode(t, cluster) {
  const relay = await Relay.start(t, cluster.endpoint(1));
  sayInHello(relay, 'public');
  return relay;
}

let gateways = 0;

// Returns the address of the API of a new gateway, which has a member's key.
async function startApi(t, cluster, { endpoint }) {
  const port = cluster.portBase + 250 + gateways++;
  const key = path.join(cluster.data, 'chair.key');
  const nodes = { endpoints: () => endpoint };
  return `${await startGateway(t, nodes, port, '--key', key)}/api/v1`;
}

const statusOf = async (address) => (await fetch(address)).status;
const whoReads = async (api) => (await (await fetch(`${api}/`)).json()).reads;

test('a group closes its reads', async (t) => {
  const cluster = await Cluster.start(t, 3);

  await t.test('a running gateway follows at once, although its node lags', async (t) => {
    const api = await startApi(t, cluster, await startLaggingNode(t, cluster));
    const events = await fetch(`${api}/events`);
    assert.equal(events.status, 200);
    await cluster.json(['cluster', 'set', '--reads', 'members']);
    await events.text(); // the gateway ends a stranger's stream when it learns of the change
    assert.equal(await statusOf(`${api}/polls`), 401);
    assert.equal(await whoReads(api), 'members');
  });

  await t.test('so does one that starts later, and never gets the event', async (t) => {
    const api = await startApi(t, cluster, await startLaggingNode(t, cluster));
    assert.equal(await statusOf(`${api}/polls`), 401);
    assert.equal(await whoReads(api), 'members');
  });

  await t.test('one that starts without a quorum follows when there is one', async (t) => {
    const node = await startLaggingNode(t, cluster);
    node.fail = withoutQuorum;
    const api = await startApi(t, cluster, node);
    assert.equal(await statusOf(`${api}/health`), 200);
    node.fail = () => false;
    await until('strangers are refused', async () => (await statusOf(`${api}/polls`)) === 401);
  });

  await t.test('reads open again only when a quorum says so', async (t) => {
    const node = await startLaggingNode(t, cluster);
    const api = await startApi(t, cluster, node);
    assert.equal(await statusOf(`${api}/polls`), 401);
    node.fail = withoutQuorum;
    node.take();
    await cluster.json(['cluster', 'set', '--reads', 'public', '--yes']);
    await until('the gateway has asked in vain', async () => {
      assert.equal(await statusOf(`${api}/polls`), 401);
      return node.requests.some(({ method }) => withoutQuorum(method));
    });
    node.fail = () => false;
    await until('strangers can read', async () => (await statusOf(`${api}/polls`)) === 200);
  });

  await t.test("a stranger's stream ends even if the gateway gets no event", async (t) => {
    const node = await Relay.start(t, cluster.endpoint(1));
    const api = await startApi(t, cluster, node);
    const events = await fetch(`${api}/events`, { signal: AbortSignal.timeout(WAIT_MS) });
    assert.equal(events.status, 200);
    sayInHello(node, 'members');
    await until('strangers are refused', async () => (await statusOf(`${api}/polls`)) === 401);
    await events.text();
  });

  await t.test('changes do not make a request wait for a quorum again and again', async (t) => {
    const node = await startLaggingNode(t, cluster);
    const api = await startApi(t, cluster, node);
    const isReady = async () => (await statusOf(new URL('/readyz', api))) === 200;
    await until('the gateway receives events', isReady);
    node.fail = withoutQuorum;
    let status;
    const health = statusOf(`${api}/health`).then((answer) => (status = answer));
    const changeSettings = () => cluster.json(['cluster', 'set', '--reads', 'public']);
    await until('health is answered', () => changeSettings().then(() => status), WAIT_MS);
    assert.equal(await health, 200);
  });
});

test('without a quorum, strangers still see the health of a public group', async (t) => {
  const cluster = await Cluster.start(t, 3);
  await cluster.json(['cluster', 'show'], { endpoints: cluster.endpoint(1) });
  for (const node of ['2', '3']) await cluster.local('kill', node);
  const api = await startApi(t, cluster, { endpoint: cluster.endpoint(1) });
  assert.equal(await whoReads(api), 'public');
  assert.equal(await statusOf(`${api}/health`), 200);
});
