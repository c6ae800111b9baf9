// Checks the gateway against RFC 9110 and RFC 9112, with a client that shows every byte: HEAD, content codings, parameters, Expect,
// Authorization and health checks.
import assert from 'node:assert/strict';
import path from 'node:path';
import test from 'node:test';
import { isDeepStrictEqual } from 'node:util';
import { gunzipSync } from 'node:zlib';
import { binaryDirectory, Cluster, run, until } from '../process/support/cluster.mjs';
import { startGateway } from './support/gateway.mjs';
import { bearer } from './support/token.mjs';
import { compareHead, Wire, withoutDate } from './support/wire.mjs';
import { Team } from './support/world.mjs';

const BASIC = { Authorization: `Basic ${btoa('club:sesame')}` };
const EXAMPLES = { polls: 'tea', members: 'chair', policies: 'simple-majority', member: 'chair', question: 'q', poll: 'tea' };

const json = ({ body }) => JSON.parse(body);

test('the gateway speaks HTTP', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  for (const id of ['tea', 'cake']) {
    await team.submit('chair', 'poll.open', { id, title: id, open_for_ms: 3_600_000, questions: [{ id: 'q', title: 'Yes?', policy: 'simple-majority' }] });
  }
  await team.submit('chair', 'poll.close', { id: 'tea' });
  const metrics = `127.0.0.1:${cluster.portBase + 252}`;
  const site = await startGateway(t, cluster, cluster.portBase + 251, '--metrics-address', metrics, '--key', team.keyFile('chair'), '--address-requests', '0');
  const connect = (headers) => new Wire(t, site, headers);
  await until('the gateway is ready', async () => (await fetch(`${site}/readyz`)).ok);
  // The page's script only imports chunks. The first of them has the application.
  const entry = /src="([^"]+)"/.exec((await connect().get('/')).body)[1];
  const script = new URL(/import"([^"]+)"/.exec((await connect().get(entry)).body)[1], site + entry).pathname;

  await t.test('HEAD has the headers of GET and no body, and the connection stays usable', async () => {
    const wire = connect();
    const routes = Object.keys(json(await wire.get('/api/v1/openapi.json')).paths).filter((route) => route !== '/events');
    assert.ok(routes.length > 40);
    for (const route of routes) {
      const target = `/api/v1${route.replaceAll(/\{(\w+)\}/g, (_, name) => EXAMPLES[name] ?? EXAMPLES[route.split('/')[1]] ?? '1')}`;
      await until(`equal headers for ${target}`, async () => { // answers with a time or a log index can change between two requests
        const [head, got] = [await wire.head(target), await wire.get(target)];
        return isDeepStrictEqual(withoutDate(head), withoutDate(got));
      }, 60_000);
    }
    const others = [['/', 200], ['/polls/tea', 200], [script, 200], [script, 200, { 'Accept-Encoding': 'gzip' }], ['/', 304, { 'If-None-Match': '*' }],
      ['/assets/none.js', 404], ['/api/v1/none', 404], ['/api/v1/commands', 405], ['/api/v1/events?after=x', 400], ['/readyz', 200], ['/livez', 200],
      ['/', 421, { Host: 'other.example' }], ['/api/v1/polls', 401, { Authorization: 'Bearer none' }]];
    for (const [target, status, headers] of others) assert.equal((await compareHead(wire, target, headers)).status, status, target);
  });

  await t.test('HEAD of the event stream ends after its headers', async () => {
    const wire = connect();
    const head = await wire.head('/api/v1/events?after=0');
    wire.send('GET', '/api/v1/events?after=0');
    const got = await wire.readHead();
    assert.equal(got.headers['conclave-index'], '0');
    assert.deepEqual([got.status, got.headers['content-type'], got.headers['x-accel-buffering']], [200, 'text/event-stream', 'no']);
    assert.deepEqual({ ...head.headers, date: '', 'transfer-encoding': 'chunked' }, { ...got.headers, date: '' });
  });

  await t.test('HEAD has no body if the request is invalid, also after other requests', async () => {
    for (const [target, headers] of [['/a/../b', {}], ['/', { X: 'x'.repeat(9000) }], [`/${'x'.repeat(9000)}`, {}], ['/', { Host: null }]]) {
      for (const earlier of [0, 1]) {
        const [heads, gets] = [connect(), connect()];
        heads.socket.cork(); // both requests arrive together
        if (earlier) heads.send('GET', '/livez');
        heads.send('HEAD', target, headers);
        heads.socket.uncork();
        if (earlier) await Promise.all([heads.read(), gets.head('/livez')]);
        const [head, got] = [await heads.readHead(), await gets.get(target, headers)];
        assert.deepEqual([head.status, head.headers['content-length'], await heads.rest()], [400, String(got.body.length), '']);
        assert.equal(json(got).code, 'bad_request');
      }
    }
  });

  await t.test('HEAD on the monitoring ports of the gateway and of a node', async () => {
    for (const address of [metrics, cluster.httpAddress(1)]) {
      for (const [target, status] of [['/metrics', 200], ['/livez', 200], ['/none', 404]]) {
        const wire = new Wire(t, `http://${address}`, { Connection: 'close' });
        const head = await wire.head(target);
        assert.deepEqual([head.status, head.headers['content-length'] > 0, await wire.rest()], [status, true, ''], `${address}${target}`);
      }
    }
  });

  await t.test('files come in the coding that the client prefers', async () => {
    const wire = connect();
    const plain = await wire.get(script);
    assert.match(plain.body.toString(), /There is no such page/);
    const cases = [['identity', false], ['', false], ['br', false], ['gzip;q=0', false], ['gzip;q=0.5, identity', false], ['*, gzip;q=0', false],
      ['gzip', true], ['br, GZIP ; Q=0.1', true], ['*', true], [['br', 'gzip'], true], ['identity;q=0.5, x-gzip;q=0.501', true]];
    for (const [accepted, isZipped] of cases) {
      const { headers, body } = await wire.get(script, { 'Accept-Encoding': accepted });
      assert.deepEqual([headers['content-encoding'], headers.vary, headers.etag !== plain.headers.etag], [isZipped ? 'gzip' : undefined, 'Accept-Encoding', isZipped], accepted);
      assert.ok(plain.body.equals(isZipped ? gunzipSync(body) : body));
    }
    for (const accepted of ['*;q=0', 'br, identity;q=0']) assert.equal((await wire.get(script, { 'Accept-Encoding': accepted })).status, 406);
    const known = { 'If-None-Match': `"other", W/${plain.headers.etag}` };
    const { status, headers } = await wire.get(script, known);
    assert.deepEqual([status, headers.vary], [304, 'Accept-Encoding']);
    assert.equal((await wire.get(script, { ...known, 'Accept-Encoding': 'gzip' })).status, 200);
  });

  await t.test('a parameter without a value is empty, which sets a flag', async () => {
    const wire = connect();
    const ids = async (query) => json(await wire.get(`/api/v1/polls?${query}`)).items.map(({ id }) => id);
    assert.deepEqual([await ids('state=closed&newest'), await ids('&&state=open&'), await ids('newest')], [['tea'], ['cake'], await ids('newest=true')]);
    assert.deepEqual(await ids('state=closed&1798300000'), ['tea'], 'a cache buster');
    assert.equal((await wire.get('/api/v1/calendar?x&format=json')).body.toString()[0], '{');
    for (const [target, name] of [['polls?state=open&colour=red', /"colour"/], ['polls?limit', /limit/], ['polls?=1', /no parameter ""/], ['events?after=0&x=1', /"after"/],
      ['events?after', /log index/], ['calendar?format', /format/], ['calendar?format=json&x=1', /no such parameter/]]) {
      const answer = await wire.get(`/api/v1/${target}`);
      assert.equal(answer.status, 400, target);
      assert.match(json(answer).detail, name);
    }
  });

  await t.test('too large a body is refused before it is sent', async () => {
    for (const isFirst of [true, false]) {
      const wire = connect();
      if (!isFirst) await wire.get('/livez');
      wire.send('POST', '/api/v1/commands', { Expect: '100-continue', 'Content-Length': 128 * 1024 + 1 });
      const answer = await wire.read();
      assert.deepEqual([answer.status, answer.headers['content-type'], json(answer).code, await wire.rest()], [413, 'application/problem+json', 'too_large', '']);
    }
    const chunks = connect();
    chunks.send('POST', '/api/v1/commands', { Expect: '100-continue', 'Transfer-Encoding': 'chunked' });
    assert.equal((await chunks.readHead()).status, 100);
    chunks.socket.write('fffff\r\n');
    assert.equal(json(await chunks.read()).code, 'too_large');
    const odd = connect();
    odd.send('POST', '/api/v1/commands', { Expect: 'miracles', 'Content-Length': 1 });
    assert.equal(json(await odd.read()).status, 417);
  });

  await t.test('a client that reads only after it has sent too large a body gets the answer', async () => {
    const size = 20_000_000; // more than the buffers of sockets hold
    for (const isFirst of [true, false]) {
      const wire = connect();
      if (!isFirst) await wire.get('/livez');
      wire.socket.pause();
      wire.send('POST', '/api/v1/commands', { 'Content-Length': size });
      assert.ifError(await new Promise((resolve) => { wire.socket.write(Buffer.alloc(size), resolve); }));
      wire.socket.resume();
      assert.equal((await wire.read()).status, 413);
    }
  });

  await t.test('the Authorization of a proxy is ignored', async () => {
    const wire = connect();
    const status = async (headers) => (await wire.get('/api/v1/polls', headers)).status;
    const { Authorization: token } = bearer({ cluster: team.cluster, member: 'chair', key: team.key('chair') });
    const proxies = [BASIC, { Authorization: 'Negotiate YQ==' }, { Authorization: 'Bearer eyJhbGciOiJub25lIn0.e30.' }];
    for (const headers of [...proxies, { Authorization: 'Bearer opaque', 'Conclave-Authorization': 'none' }]) assert.equal(await status(headers), 200);

    await team.submit('chair', 'cluster.set', { reads: 'members' });
    await until('the gateway knows it', async () => await status({}) === 401);
    for (const headers of proxies) assert.deepEqual([await status(headers), await status({ ...headers, 'Conclave-Authorization': token })], [401, 200]);
    assert.equal(await status({ Authorization: token.replace('Bearer', 'bearer ') }), 200);
    for (const own of ['none', 'Bearer wrong']) {
      const answer = await wire.get('/api/v1/polls', { ...BASIC, 'Conclave-Authorization': own });
      assert.deepEqual([answer.status, json(answer).code, answer.headers['www-authenticate']], [403, 'proof_needed', undefined]);
    }
  });

  await t.test('health checks on the web port need no host name, and fail without a leader or a node', async () => {
    const check = async (at, target, headers, version) => {
      const wire = new Wire(t, at, { Connection: 'close', ...headers });
      wire.send('GET', target, {}, version);
      return [(await wire.readHead()).status, await wire.rest()];
    };
    assert.deepEqual(await check(site, '/readyz', { Host: null }, '1.0'), [200, 'ok\n']);
    assert.deepEqual(await check(site, '/readyz', { Host: '10.0.0.11:8080' }), [200, 'ok\n']);
    for (const node of ['1', '2']) await cluster.local('kill', node);
    await until('the gateway reports the lost quorum', async () => isDeepStrictEqual(await check(site, '/readyz'), [503, 'not ready: the cluster has no leader\n']), 120_000);
    await cluster.local('kill', '3');
    const port = cluster.portBase + 253;
    let child;
    const ended = run(path.join(binaryDirectory, 'conclave-web'), ['--listen', `127.0.0.1:${port}`, '--endpoints', cluster.endpoints()], { started: (started) => { child = started; } });
    t.after(() => { child.kill('SIGKILL'); return ended; });
    await until('the gateway lives', () => fetch(`http://127.0.0.1:${port}/livez`).then(({ ok }) => ok, () => false));
    assert.deepEqual(await check(`http://127.0.0.1:${port}`, '/readyz'), [503, 'not ready: no node answers\n']);
  });
});
