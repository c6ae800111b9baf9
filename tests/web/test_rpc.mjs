// Tests POST /api/v1/rpc on a real cluster. The expected answers are those of a node to the same request.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import https from 'node:https';
import path from 'node:path';
import test from 'node:test';
import { decode, encode, keyOf, makeCommand, seedOf } from '../chaos/lib/rpc.mjs';
import { Cluster, inParallel, until } from '../process/support/cluster.mjs';
import { ask } from '../process/support/node.mjs';
import { Relay } from '../process/support/relay.mjs';
import { startGateway } from './support/gateway.mjs';
import { bearer } from './support/token.mjs';
import { Team } from './support/world.mjs';

const TYPE = 'application/vnd.msgpack';
const HOUR_MS = 3_600_000;
const PATIENT = { timeout_ms: 10_000 };

const post = (site, body, headers = {}) => fetch(`${site}/api/v1/rpc`, { method: 'POST', body, headers: { 'Content-Type': TYPE, ...headers } });

// Returns {error, result, index} for a response, and {status, code} for a refusal by the gateway itself.
async function call(site, method, params = {}, headers = {}) {
  const answer = await post(site, encode([0, 4_000_000_000, method, [{ ...PATIENT, ...params }]]), headers);
  if (answer.status !== 200) return { status: answer.status, code: (await answer.json()).code };
  assert.equal(answer.headers.get('content-type'), TYPE);
  const [type, id, error, result] = decode(Buffer.from(await answer.arrayBuffer()));
  assert.deepEqual([type, id], [1, 4_000_000_000]);
  return { error, result, index: Number(answer.headers.get('conclave-index')) };
}

// Makes values comparable that two decoders have read, at different moments of the log.
const plain = (value) => JSON.parse(JSON.stringify(value, (name, each) => (['index', 'applied'].includes(name) ? undefined
  : each instanceof Uint8Array ? `bin:${Buffer.from(each).toString('hex')}` : each?.type === 'Buffer' ? `bin:${Buffer.from(each.data).toString('hex')}` : each)));

test('the nodes\' protocol through a gateway', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  for (const id of ['ada', 'bob']) await team.admit(id, { kind: 'person' });
  await team.admit('rita', { kind: 'person', status: 'retired' }); // never a member, so she reads
  await cluster.json(['poll', 'open', 'lunch', '--title', 'Lunch', '--question', 'q,title=Pizza?', '--for', '1h']);
  const site = cluster.webUrl();
  const signed = (author, kind, body, key = team.key(author)) => makeCommand({ cluster: team.cluster, author, key, kind, body, lifetimeMs: HOUR_MS });
  const ballot = (author, a, key) => signed(author, 'ballot.cast', { poll: 'lunch', answers: [{ q: 'q', a }] }, key).command;
  const token = (member, more = {}) => bearer({ cluster: team.cluster, member, key: team.key(member), ...more });
  const atNode = (method, params) => ask(cluster.portBase + 101, method, { ...PATIENT, ...params });

  await t.test('results and errors are those of a node', async () => {
    for (const [method, params] of [['poll.get', { id: 'lunch' }], ['member.list', {}], ['member.get', { id: 'ada' }], ['log.read', { from: 2, limit: 1 }],
      ['todo', { member: 'ada' }], ['link.list', {}], ['ask.list', {}], ['cluster.logo', {}], ['constitution.check', { file: {} }]]) {
      const [ours, theirs] = [await call(site, method, params), await atNode(method, params)];
      assert.equal(ours.error, null, method);
      const timeless = ({ result }) => plain({ ...result, time: null, now: null, last: null });
      assert.deepEqual(timeless(ours), timeless(theirs), method);
    }
    for (const [method, params] of [['poll.get', { id: 'none' }], ['poll.get', { id: 1.5 }], ['poll.list', { timeout_ms: 0 }], ['poll.list', { stale: 1 }], ['submit', {}]]) {
      const [ours, theirs] = [await call(site, method, params), await atNode(method, params)];
      assert.deepEqual([ours.error.slice(0, 2), ours.result], [theirs.error.slice(0, 2), null], method);
    }
    const { result: hello } = await call(site, 'hello');
    assert.deepEqual([Buffer.from(hello.cluster), hello.challenge, hello.gateway_key], [Buffer.from(team.cluster), undefined, true]);
    assert.equal((await call(site, 'hello', { cluster: Buffer.alloc(16) })).error[0], 'wrong_cluster');
  });

  await t.test('a command takes effect once, and has a receipt', async () => {
    const command = ballot('ada', 'yes');
    const first = await call(site, 'submit', { command });
    assert.deepEqual([first.result.code, first.index], ['ok', first.result.index]);
    const receipt = await call(site, 'record.receipt', { poll: 'lunch', member: 'ada' });
    fs.writeFileSync(path.join(cluster.directory, 'ada.tlog-proof'), receipt.result.receipt);
    await cluster.conclave(['verify', path.join(cluster.directory, 'ada.tlog-proof')]).then(({ status, error }) => assert.equal(status, 0, error));
    assert.deepEqual((await call(site, 'submit', { command })).result, first.result);
    assert.deepEqual(plain((await atNode('submit', { command })).result), plain(first.result));
    const refused = await call(site, 'submit', { command: signed('ada', 'poll.close', { id: 'lunch' }).command });
    assert.deepEqual([refused.error, refused.result.code], [null, 'not_chair']);
    assert.equal((await call(site, 'submit', { command: ballot('bob', 'no', keyOf(seedOf('thief'))) })).error[0], 'bad_signature');
    assert.equal((await call(site, 'submit', { command: Buffer.from('nonsense') })).error[0], 'bad_request');
    assert.equal((await call(site, 'poll.get', { id: 'lunch' })).result.ballots, 1);
  });

  await t.test('a read shows what a node has just acknowledged', async () => {
    for (const name of ['One', 'Two', 'Three']) {
      await team.submit('chair', 'member.update', { id: 'bob', name });
      assert.equal((await call(site, 'member.get', { id: 'bob' })).result.name, name);
    }
  });

  await t.test('malformed bodies and the methods of sessions are refused', async () => {
    const request = encode([0, 1, 'hello', [{}]]);
    const deep = Buffer.concat([Buffer.alloc(5000, 0x91), Buffer.from([0])]);
    for (const body of ['', '{"method": "hello"}', request.subarray(0, -1), Buffer.concat([request, request]), deep, Buffer.from([0xdd, 255, 255, 255, 255]),
      encode([1, 1, 'hello', [{}]]), encode([0, -1, 'hello', [{}]]), encode([0, 1, 7, [{}]]), encode([0, 1, 'hello', {}]), encode([2, 'hello', [{}]])]) {
      const answer = await post(site, body);
      assert.deepEqual([answer.status, (await answer.json()).code], [400, 'bad_request']);
    }
    for (const params of [[], [{}, {}], [7]]) {
      assert.equal(decode(Buffer.from(await (await post(site, encode([0, 1, 'hello', params]))).arrayBuffer()))[2][0], 'bad_request');
    }
    assert.equal((await call(site, 'poll.get\0')).error[0], 'unknown_method');
    assert.equal((await call(site, 'poll.get', { id: 'x'.repeat(5000) })).error[0], 'too_large');
    assert.deepEqual(await call(site, 'poll.get', { id: 'x'.repeat(140_000) }), { status: 413, code: 'too_large' });
    assert.equal((await fetch(`${site}/api/v1/rpc`)).status, 405);
    for (const [method, cure] of [['prove', /bearer token/], ['watch', /events/], ['node.credentials', /connect to a node/],
      ['host.call', /connect to a node/]]) {
      const { error } = await call(site, method, {}, token('chair'));
      assert.equal(error[0], 'not_supported');
      assert.match(error[1], cure);
    }
  });

  await t.test('it works below a path, whether or not a proxy removes it', async () => {
    const below = await startGateway(t, cluster, cluster.portBase + 255, '--path', '/vote');
    for (const address of [below, `${below}/vote`]) assert.equal((await call(address, 'poll.get', { id: 'lunch' })).result.title, 'Lunch');
  });

  await t.test('a stale read never goes back, although a node lags', async () => {
    // The relay plays a node that shows an old state until a linearizable read makes it catch up.
    const relay = await Relay.start(t, cluster.endpoint(1));
    let lags = false;
    relay.change = (method, result) => {
      const { params } = relay.requests.findLast((request) => request.method === method);
      if (method === 'cluster.get' && !params.stale) lags = false;
      return lags && ['poll.list', 'cluster.get', 'record.checkpoint'].includes(method) ? { ...result, index: 2, items: [], size: 1 } : result;
    };
    const lagging = await startGateway(t, { endpoints: () => relay.endpoint }, cluster.portBase + 253);
    const { index } = await call(lagging, 'poll.list');
    for (const [method, params] of [['poll.list', { stale: true }], ['record.checkpoint', {}]]) {
      lags = true;
      const { result } = await call(lagging, method, params);
      assert.ok(result.index >= index && (result.items?.length === 1 || result.size > 1), method);
    }
    relay.take();
    await call(lagging, 'poll.list', { stale: true });
    assert.deepEqual(relay.take().filter(({ method }) => method === 'cluster.get'), [], 'a node that does not lag needs no leader');
  });

  await t.test('a hundred agents at one address hold two streams each, and all read at once', async () => {
    const leave = new AbortController();
    const streams = await inParallel(Array(200).fill(), 20, () => fetch(`${site}/api/v1/events`, { signal: leave.signal }));
    assert.deepEqual(new Set(streams.map(({ status }) => status)), new Set([200]));
    const answers = await inParallel(Array(200).fill(), 200, () => call(site, 'event.list', { from: 2, limit: 1 }));
    leave.abort();
    assert.deepEqual(answers.filter(({ error }) => error !== null), []);
  });

  await t.test('a small answer counts as a fifth of a request', async () => {
    const strict = await startGateway(t, cluster, cluster.portBase + 256, '--address-requests', '1'); // five at once
    for (let i = 0; i < 12; i++) assert.equal((await call(strict, 'hello')).error, null);
    const answers = await Promise.all(Array.from({ length: 100 }, () => call(strict, 'poll.get', { id: 'none' })));
    assert.ok(answers.some(({ status, code }) => status === 429 && code === 'rate_limited'));
  });

  await t.test('so does one for a page, and assets have an allowance of their own', async () => {
    const strict = await startGateway(t, cluster, cluster.portBase + 257, '--address-requests', '1');
    const statuses = async (count, target, headers) =>
      new Set(await inParallel(Array(count).fill(), 1, async () => (await fetch(strict + target, { headers })).status));
    const [asset] = /\/assets\/[^"]+/.exec(await (await fetch(site)).text());
    assert.deepEqual(await statuses(12, '/api/v1/members/ada'), new Set([200]));
    assert.ok((await statuses(100, '/api/v1/polls/none')).has(429));
    assert.ok((await statuses(20, '/assets/none')).has(429));
    assert.ok((await statuses(20, asset, { 'Accept-Encoding': 'identity' })).has(429));
    assert.deepEqual(await statuses(50, asset), new Set([200]));
    await until('assets have a limit too', async () => (await statuses(50, asset)).has(429));
  });

  await t.test('a caller has exactly its own rights', async () => {
    const original = (headers) => call(site, 'log.original', { from: 1 }, headers);
    assert.deepEqual(await original(), { status: 401, code: 'proof_needed' });
    assert.deepEqual(await original(token('rita')), { status: 403, code: 'not_active' });
    assert.equal((await original(token('ada'))).error, null);
    // The troubles quote host.reports, which the gateway reads with its own key.
    for (const method of ['host.reports', 'cluster.health']) {
      assert.deepEqual(await call(site, method), { status: 401, code: 'proof_needed' }, method);
      assert.deepEqual(await call(site, method, {}, token('rita')), { status: 403, code: 'not_active' }, method);
      assert.equal((await call(site, method, {}, token('ada'))).error, null, method);
    }
    assert.equal((await fetch(`${site}/api/v1/troubles`, { headers: token('rita') })).status, 403);

    await call(site, 'submit', { command: signed('chair', 'cluster.set', { reads: 'members' }).command });
    const methods = [...fs.readFileSync(new URL('../../docs/reference/PROTOCOL.md', import.meta.url), 'utf8').split('### List of methods')[1].split(/\n##? /)[0]
      .matchAll(/^#### `([a-z._-]+)`$/gm)].map(([, method]) => method);
    assert.ok(methods.includes('todo') && methods.length > 60);
    for (const method of methods.filter((each) => !['watch', 'node.credentials'].includes(each) && !each.startsWith('host.'))) {
      const [ours, theirs] = [await call(site, method), await atNode(method, {})];
      assert.equal(ours.code === 'proof_needed', theirs.error?.[0] === 'proof_needed', method);
    }
    const read = (headers) => call(site, 'poll.get', { id: 'lunch', stale: true }, headers);
    for (const member of ['ada', 'rita']) assert.equal((await read(token(member))).result.title, 'Lunch');
    for (const headers of [token('ada', { key: team.key('bob') }), token('ada', { notAfter: Date.now() - HOUR_MS }), token('ada', { cluster: Buffer.alloc(16) })]) {
      assert.deepEqual(await read(headers), { status: 401, code: 'proof_needed' });
    }
    assert.equal((await call(site, 'submit', { command: ballot('bob', 'no') })).result.code, 'ok', 'a command needs no token');
    const bob = token('bob');
    assert.equal((await read(bob)).error, null);
    await call(site, 'submit', { command: signed('chair', 'member.update', { id: 'bob', status: 'suspended' }).command });
    assert.equal((await read(bob)).error, null, 'he is on the roll');
    assert.deepEqual(await call(site, 'poll.list', {}, bob), { status: 403, code: 'not_active' });
    assert.deepEqual(await call(`http://127.0.0.1:${cluster.portBase + 255}`, 'poll.list', {}, token('ada')), { status: 403, code: 'unauthorised' });
    await team.submit('chair', 'cluster.set', { reads: 'public' });
  });

  await t.test('ballots pass while all threads for receipts wait', async () => {
    // This relay never answers a request for a receipt, except for the gateway's own fork check.
    const relay = await Relay.start(t, cluster.endpoint(1));
    relay.drop = ({ method, params }) => method === 'record.receipt' && params.poll === 'lunch';
    const slow = await startGateway(t, { endpoints: () => relay.endpoint }, cluster.portBase + 254);
    let answered = 0;
    const receipts = Array.from({ length: 80 }, () => call(slow, 'record.receipt', { poll: 'lunch', member: 'ada', timeout_ms: 60_000 }).finally(() => { answered++; }));
    await until('the receipts wait', () => relay.requests.filter(relay.drop).length >= 4);
    assert.equal((await call(slow, 'poll.get', { id: 'lunch' })).error, null);
    assert.equal((await call(slow, 'submit', { command: ballot('chair', 'yes') })).result.code, 'ok');
    assert.ok(answered < receipts.length);
    // With a minute each on four threads, these would outlast the test's timeout.
    for (const { error, code } of await Promise.all(receipts)) assert.ok(code === 'busy' || error[0] === 'no_leader', `${code} ${error}`);
  });

  await t.test('cluster/local runs several gateways with HTTPS, and kills and starts one', async () => {
    await cluster.local('up', '--https', '--gateways', '2');
    const shown = await cluster.local('env', '--gateway');
    const urls = [250, 252].map((offset) => `https://127.0.0.1:${cluster.portBase + offset}`);
    assert.ok(shown.includes(`CONCLAVE_ENDPOINTS=${urls.join('\\,')}\n`), shown);
    const ca = fs.readFileSync(shown.match(/CONCLAVE_CA=(.*)/)[1], 'utf8');
    assert.doesNotMatch(ca, /PRIVATE/);
    const reach = (url) => new Promise((resolve) => {
      https.request(`${url}/api/v1/rpc`, { method: 'POST', ca, agent: false }, (answer) => resolve(answer.resume().statusCode))
        .on('error', ({ code }) => resolve(code)).end(encode([0, 1, 'hello', [{}]]));
    });
    await cluster.local('kill', 'gateway1');
    assert.deepEqual(await Promise.all(urls.map(reach)), ['ECONNREFUSED', 200]);
    await cluster.local('restart', 'gateway1');
    assert.deepEqual(await Promise.all(urls.map(reach)), [200, 200]);
    await assert.rejects(cluster.local('kill', 'gateway3'), /there is no gateway3/);
  });

  await t.test('without a node, a client is told to try its next endpoint', async () => {
    await cluster.local('down');
    const alone = `http://127.0.0.1:${cluster.portBase + 255}`;
    assert.equal((await call(alone, 'hello', { timeout_ms: 1 })).error[0], 'no_leader');
    assert.equal((await call(alone, 'submit', { command: ballot('ada', 'no'), timeout_ms: 1 })).error[0], 'no_leader');
  });
});
