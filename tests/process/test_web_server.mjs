// Tests conclave-web as a server: invalid requests, slow clients, limits, certificates, monitoring and stopping. Requests are raw
// bytes on sockets, because HTTP clients refuse to send what is tested here.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import test from 'node:test';
import tls from 'node:tls';
import { makeCertificate } from './support/certificate.mjs';
import { Cluster, binaryDirectory, run, until } from './support/cluster.mjs';
import { Relay } from './support/relay.mjs';

const program = path.join(binaryDirectory, 'conclave-web');
const GET = 'GET / HTTP/1.1\r\nHost: localhost\r\n\r\n';

// Each test starts its own gateway, on ports that cluster/local does not use.
class Gateway {
  static next = 251;

  static async start(t, cluster, flags = [], { files = 0 } = {}) {
    const gateway = new Gateway();
    gateway.port = cluster.portBase + Gateway.next++;
    gateway.metricsPort = cluster.portBase + Gateway.next++;
    gateway.log = '';
    const args = ['--listen', `127.0.0.1:${gateway.port}`, '--metrics-address', `127.0.0.1:${gateway.metricsPort}`,
      '--endpoints', cluster.endpoint(1), ...flags];
    gateway.child = files === 0 ? spawn(program, args, { stdio: ['ignore', 'ignore', 'pipe'] })
      : spawn('sh', ['-c', `ulimit -n ${files} && exec "$0" "$@"`, program, ...args], { stdio: ['ignore', 'ignore', 'pipe'] });
    gateway.child.stderr.on('data', (data) => { gateway.log += data; });
    gateway.ended = new Promise((resolve) => { gateway.child.on('exit', (status, signal) => resolve(signal ?? status)); });
    t.after(async () => {
      gateway.child.kill('SIGKILL');
      await gateway.ended;
    });
    await until('the gateway serves', () => gateway.log.includes('msg="serving"') || gateway.child.exitCode !== null);
    assert.equal(gateway.child.exitCode, null, gateway.log);
    return gateway;
  }

  connect() {
    const socket = net.connect(this.port, '127.0.0.1');
    socket.on('error', () => {});
    return socket;
  }

  // Sends bytes, and returns all that arrives until the server closes the connection or `complete` accepts it.
  async exchange(bytes, complete = () => false, socket = this.connect()) {
    let text = '';
    socket.on('data', (data) => { text += data.toString('latin1'); });
    socket.write(bytes, 'latin1');
    await new Promise((resolve) => {
      socket.on('close', resolve);
      socket.on('data', () => { if (complete(text)) resolve(); });
    });
    socket.destroy();
    return text;
  }

  async metrics() {
    const answer = await fetch(`http://127.0.0.1:${this.metricsPort}/metrics`);
    return answer.text();
  }

  async metric(name) {
    const line = (await this.metrics()).split('\n').find((entry) => entry.startsWith(`${name} `));
    return Number(line?.split(' ')[1]);
  }
}

const status = (text) => Number(/^HTTP\/1\.[01] (\d+) /.exec(text)?.[1]);
const hasHead = (text) => text.includes('\r\n\r\n');

// RFC 9112: section 3 (request line and Host), 5.1 (names), 6.3 (length of the body). The number at the end is the expected status.
const invalid = [
  ['two Hosts', 'GET / HTTP/1.1\r\nHost: localhost\r\nHost: localhost\r\n\r\n', 400],
  ['no Host', 'GET / HTTP/1.1\r\nAccept: */*\r\n\r\n', 400],
  ['another Host', 'GET / HTTP/1.1\r\nHost: evil.example\r\nConnection: close\r\n\r\n', 421],
  ['a Host with an odd port', 'GET / HTTP/1.1\r\nHost: localhost:80:80\r\nConnection: close\r\n\r\n', 421],
  ['an absolute target', 'GET http://localhost/ HTTP/1.1\r\nHost: localhost\r\n\r\n', 400],
  ['a target that could be a host', 'GET //localhost/ HTTP/1.1\r\nHost: localhost\r\n\r\n', 400],
  ['a parent folder', 'GET /a/../b HTTP/1.1\r\nHost: localhost\r\n\r\n', 400],
  ['an encoded parent folder', 'GET /a/%2E%2e/b HTTP/1.1\r\nHost: localhost\r\n\r\n', 400],
  ['a zero byte', 'GET /a%00 HTTP/1.1\r\nHost: localhost\r\n\r\n', 400],
  ['a blank in the target', 'GET /a b HTTP/1.1\r\nHost: localhost\r\n\r\n', 400],
  ['two lengths', 'POST /api/v1/commands HTTP/1.1\r\nHost: localhost\r\nContent-Length: 1\r\nContent-Length: 1\r\n\r\nx', 400],
  ['a signed length', 'POST /api/v1/commands HTTP/1.1\r\nHost: localhost\r\nContent-Length: +1\r\n\r\nx', 400],
  ['a length and chunks', 'POST / HTTP/1.1\r\nHost: localhost\r\nContent-Length: 3\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n', 400],
  ['an unknown encoding', 'POST / HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: gzip, chunked\r\n\r\n0\r\n\r\n', 400],
  ['a blank before the colon', 'POST / HTTP/1.1\r\nHost: localhost\r\nContent-Length : 5\r\n\r\nhello', 400],
  ['GET with a body', 'GET / HTTP/1.1\r\nHost: localhost\r\nContent-Length: 5\r\n\r\nhello', 400],
  ['HEAD with a body', `HEAD / HTTP/1.1\r\nHost: localhost\r\nContent-Length: ${GET.length}\r\n\r\n${GET}`, 400],
  ['a long header', `GET / HTTP/1.1\r\nHost: localhost\r\nX: ${'x'.repeat(9000)}\r\n\r\n`, 400],
  ['a large body', `POST / HTTP/1.1\r\nHost: localhost\r\nContent-Length: 200000\r\n\r\n${'x'.repeat(200_000)}`, 413],
  ['no HTTP', '\x16\x03\x01\x02\x00\x01\x00\x01\xfc\x03\x03\r\n\r\n', 400],
];

test('the web server', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);

  await t.test('configuration', async () => {
    const cases = [
      [['--listen', '0.0.0.0:8080'], 'set certificate and certificate_key, or proxies'],
      [['--listen', '0.0.0.0:8080', '--proxies', '10.0.0.0/8'], 'set hosts to the names'],
      [['--hosts', 'https://vote.example.org'], 'is no host name: write it without https:// and port'],
      [['--hots', 'vote.example.org'], 'did you mean "--hosts"?'],
      [['--proxies', '10.0.0.0/33'], 'is no address of a proxy'],
      [['--certificate', '/nowhere.pem'], 'certificate_key is not: both are needed'],
    ];
    for (const [flags, sentence] of cases) {
      const result = await run(program, ['--endpoints', '127.0.0.1:1', ...flags, '--check-config']);
      assert.equal(result.status, 2, `${flags}`);
      assert.ok(result.error.includes(sentence), result.error);
    }
    const missing = await run(program, ['--check-config'], { environment: { CONCLAVE_ENDPOINTS: '' } });
    assert.equal(missing.status, 2);
    assert.match(missing.error, /no endpoints is set: give --endpoints/);
  });

  await t.test('invalid requests, slow clients and pipelining', async (t) => {
    const gateway = await Gateway.start(t, cluster);
    const started = Date.now();
    const slow = gateway.connect(); // sends a byte now and then, which restarts evhttp's own timeout
    const drip = setInterval(() => slow.write('x'), 500);
    const slowEnds = new Promise((resolve) => { slow.on('close', () => resolve(Date.now() - started)); });
    t.after(() => clearInterval(drip));
    slow.write('GET / HTTP/1.1\r\nX: ');

    for (const [name, bytes, expected] of invalid) {
      const text = await gateway.exchange(bytes);
      assert.equal(status(text), expected, `${name}: ${text}`);
      assert.equal(text.split('HTTP/1.1 ').length, 2, `${name}: one answer, and the rest is not read`);
    }
    const problem = await gateway.exchange(invalid[0][1]);
    assert.deepEqual(JSON.parse(problem.split('\r\n\r\n')[1]).detail, 'the request must have one Host header');

    const two = await gateway.exchange(`${GET}${GET.replace('\r\n\r\n', '\r\nConnection: close\r\n\r\n')}`);
    assert.equal(two.split('HTTP/1.1 200 OK').length, 3, 'pipelined requests get their answers');
    const old = await gateway.exchange('GET / HTTP/1.0\r\nHost: localhost\r\n\r\n');
    assert.equal(status(old), 200);
    const chunked = await gateway.exchange('POST /api/v1/commands HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n'
      + 'Connection: close\r\n\r\n2\r\n\x92\x01\r\n0\r\n\r\n');
    assert.equal(status(chunked), 400, 'a body in chunks reaches the cluster, which refuses it');
    const head = await gateway.exchange('HEAD /api/v1/events HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n');
    assert.match(head, /^HTTP\/1\.1 200 OK\r\n[^]*text\/event-stream[^]*\r\n\r\n$/);
    const expecting = 'POST /api/v1/commands HTTP/1.1\r\nHost: localhost\r\nExpect: 100-continue\r\nContent-Length: 2\r\nConnection: close\r\n\r\n';
    const socket = gateway.connect();
    socket.once('data', () => socket.write('\x92\x01', 'latin1'));
    assert.match(await gateway.exchange(expecting, undefined, socket), /^HTTP\/1\.1 100 Continue\r\n\r\nHTTP\/1\.1 400 /);

    // A client disconnects before it gets its answer. The gateway must continue to work.
    process.kill(cluster.pid(1), 'SIGSTOP');
    const leaving = gateway.connect();
    leaving.write('GET /api/v1/polls HTTP/1.1\r\nHost: localhost\r\n\r\n');
    await new Promise((resolve) => { leaving.end(resolve); });
    leaving.destroy();
    process.kill(cluster.pid(1), 'SIGCONT');
    assert.equal(status(await gateway.exchange(GET, hasHead)), 200);

    const stream = gateway.connect();
    let events = '';
    stream.on('data', (data) => { events += data; });
    stream.write('GET /api/v1/events HTTP/1.1\r\nHost: localhost\r\n\r\n');
    const lasted = await slowEnds;
    assert.ok(lasted >= 10_000, `${lasted} ms`);
    await cluster.json(['poll', 'open', 'p', '--title', 'P', '--for', '1h', '--question', 'q,policy=simple-majority,title=Shall we?']);
    await until('the stream outlives the deadline of requests', () => events.includes('poll.opened'));
    stream.destroy();
    assert.equal(await gateway.metric('conclave_web_refused_total{reason="slow"}'), 1);
    await until('closed streams are not counted', async () => await gateway.metric('conclave_web_streams') === 0);
  });

  await t.test('plain HTTP behind a proxy is served to that proxy alone', async (t) => {
    const gateway = await Gateway.start(t, cluster, ['--proxies', '127.0.0.2']);
    const get = (localAddress, target) => gateway.exchange(
      `GET ${target} HTTP/1.1\r\nHost: localhost\r\nX-Forwarded-For: 127.0.0.2\r\nConnection: close\r\n\r\n`,
      undefined, net.connect({ port: gateway.port, host: '127.0.0.1', localAddress }));
    await until('it is ready for everybody', async () => status(await get('127.0.0.3', '/readyz')) === 200);
    assert.equal(status(await get('127.0.0.3', '/livez')), 200);
    for (const target of ['/', '/api/v1/members']) assert.equal(status(await get('127.0.0.2', target)), 200, target);
    for (const target of ['/', '/api/v1/members', '/api/v1/events']) {
      assert.match(await get('127.0.0.3', target), /^HTTP\/1.1 403 [^]*`proxies` does not include 127\.0\.0\.3\./, target);
    }
    assert.equal(await gateway.metric('conclave_web_refused_total{reason="plain"}'), 3);
  });

  await t.test('limits', async (t) => {
    const gateway = await Gateway.start(t, cluster, ['--connections', '16', '--streams', '3', '--address-requests', '4', '--proxies', '127.0.0.1']);
    const from = (address, target = '/') => `GET ${target} HTTP/1.1\r\nHost: localhost\r\nX-Forwarded-For: 6.6.6.6, ${address}\r\n\r\n`;
    const streams = [];
    await until('there are streams', async () => status(await gateway.exchange('HEAD /api/v1/events HTTP/1.1\r\nHost: localhost\r\n\r\n', hasHead)) === 200, 60_000, 500);
    for (let i = 0; i < 3; i++) {
      const stream = gateway.connect();
      stream.write(from('192.0.2.1', '/api/v1/events'));
      await new Promise((resolve) => { stream.once('data', resolve); });
      streams.push(stream);
    }
    const refused = await gateway.exchange(from('192.0.2.2', '/api/v1/events'), hasHead);
    assert.equal(status(refused), 503);
    assert.match(refused, /Retry-After: /);
    assert.equal(status(await gateway.exchange(from('192.0.2.2'), hasHead)), 200, 'readers do not lock out voters');

    // The token bucket of an address holds the requests of five seconds.
    const sent = Date.now();
    const answers = [];
    for (let i = 0; i < 60; i++) answers.push(status(await gateway.exchange(from('198.51.100.7'), hasHead)));
    const allowed = answers.filter((code) => code === 200).length;
    assert.ok(allowed >= 20 && allowed <= 20 + 4 * (Date.now() - sent) / 1000 + 1, `${allowed} of 60`);
    const limited = await gateway.exchange(from('198.51.100.7'), hasHead);
    if (status(limited) === 429) assert.match(limited, /Retry-After: 1\r\n[^]*application\/problem\+json/);
    assert.equal(status(await gateway.exchange(from('198.51.100.8'), hasHead)), 200, 'another address has a bucket of its own');

    // When all connections are in use, idle ones are closed for new ones.
    const idle = [];
    for (let i = 0; i < 20; i++) {
      const socket = gateway.connect();
      socket.write(from(`203.0.113.${i}`));
      idle.push(socket);
    }
    assert.equal(status(await gateway.exchange(from('192.0.2.3'), hasHead)), 200);
    for (const socket of [...idle, ...streams]) socket.destroy();
  });

  await t.test('too few descriptors', async (t) => {
    const gateway = await Gateway.start(t, cluster, ['--address-connections', '0'], { files: 300 });
    const sockets = Array.from({ length: 120 }, () => gateway.connect());
    assert.equal(status(await gateway.exchange(GET, hasHead)), 200);
    for (const socket of sockets) socket.destroy();
    assert.match(gateway.log, /may open few files/);
  });

  await t.test('by default, an address gets over 1,000 connections only while half are free', async (t) => {
    for (const [flags, files, most] of [[[], 4096, 1000], [[], 0, 1100], [['--address-connections', '1015'], 4096, 1015]]) {
      const gateway = await Gateway.start(t, cluster, flags, { files });
      const sockets = [];
      const isServed = () => new Promise((resolve) => {
        sockets.push(gateway.connect().on('data', () => resolve(true)).on('close', () => resolve(false)));
        sockets.at(-1).write(GET);
      });
      let served = 0;
      for (let batch = 0; batch < 11; batch++) served += (await Promise.all(Array.from({ length: 100 }, isServed))).filter(Boolean).length;
      for (const socket of sockets) socket.destroy();
      assert.equal(served, most);
    }
  });

  await t.test('certificates', async (t) => {
    const first = await makeCertificate(cluster.directory, 'first', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256');
    const second = await makeCertificate(cluster.directory, 'second', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256');
    const odd = await makeCertificate(cluster.directory, 'odd', 'ed25519');
    const refused = await run(program, ['--endpoints', '127.0.0.1:1', '--certificate', odd.certificate, '--certificate-key', odd.key]);
    assert.equal(refused.status, 2);
    assert.match(refused.error, /browsers do not accept certificates with an Ed25519 key/);

    const gateway = await Gateway.start(t, cluster, ['--certificate', first.certificate, '--certificate-key', first.key]);
    const name = () => new Promise((resolve, reject) => {
      const socket = tls.connect({ port: gateway.port, host: '127.0.0.1', rejectUnauthorized: false }, () => {
        const { subject } = socket.getPeerCertificate();
        socket.write(GET);
        socket.once('data', () => { socket.destroy(); resolve(subject.CN); });
      });
      socket.on('error', reject);
    });
    const reload = async (certificate, key, message) => {
      fs.copyFileSync(certificate, first.certificate);
      fs.copyFileSync(key, first.key);
      gateway.child.kill('SIGHUP');
      await until(message, () => gateway.log.includes(message));
    };
    assert.equal(await name(), 'first');
    await reload(second.certificate, second.key, 'msg="reloaded"');
    assert.equal(await name(), 'second');
    await reload(second.certificate, odd.key, 'cannot reload the certificate: keeping the old one');
    assert.equal(await name(), 'second');
    assert.match(await gateway.metrics(), /conclave_certificate_expiry_timestamp_seconds\{certificate="web"\} \d{10}/);
    assert.equal(status(await gateway.exchange(GET)), NaN, 'no plain HTTP where TLS is expected');
  });

  await t.test('monitoring and stopping', async (t) => {
    const relay = await Relay.start(t, cluster.endpoint(1));
    const gateway = await Gateway.start(t, { portBase: cluster.portBase, endpoint: () => relay.endpoint });
    const ready = () => fetch(`http://127.0.0.1:${gateway.metricsPort}/readyz`);
    await until('ready', async () => (await ready()).status === 200);
    assert.equal((await fetch(`http://127.0.0.1:${gateway.metricsPort}/livez`)).status, 200);
    const checked = await run('promtool', ['check', 'metrics'], { input: await gateway.metrics() });
    assert.equal(checked.status, 0, checked.out + checked.error);

    const idle = gateway.connect();
    const idleEnds = new Promise((resolve) => { idle.on('close', resolve); });
    await new Promise((resolve) => {
      idle.once('data', resolve);
      idle.write(GET);
    });
    const streams = ['1.1', '1.0'].map((version) => {
      const stream = gateway.connect();
      stream.write(`GET /api/v1/events HTTP/${version}\r\nHost: localhost\r\nConnection: keep-alive\r\n\r\n`);
      return stream;
    });
    const heads = await Promise.all(streams.map((stream) => new Promise((resolve) => { stream.once('data', (data) => resolve(data.toString())); })));
    assert.ok(heads.every((head) => !/Content-Length/i.test(head)), 'a stream has no length');
    const streamsEnd = Promise.all(streams.map((stream) => new Promise((resolve) => { stream.on('close', resolve); stream.resume(); })));
    // The node pauses just before it gets the query, so an answer is pending when the gateway is told to stop.
    let isPaused = false;
    relay.drop = ({ method }) => {
      if (method === 'poll.list' && !isPaused) isPaused = process.kill(cluster.pid(1), 'SIGSTOP');
      return false;
    };
    const pending = gateway.exchange('GET /api/v1/polls HTTP/1.1\r\nHost: localhost\r\n\r\n');
    await until('the request waits', () => isPaused);
    assert.equal(await gateway.metric('conclave_web_connections'), 2); // the other connection is idle
    gateway.child.kill('SIGTERM');
    await until('stopping', () => gateway.log.includes('msg="stopping"'));
    await idleEnds;
    await assert.rejects(once(gateway.connect(), 'connect'), { code: 'ECONNREFUSED' }, 'a browser must go to the next address');
    process.kill(cluster.pid(1), 'SIGCONT');
    await streamsEnd;
    const answer = await pending;
    assert.equal(status(answer), 200, answer);
    assert.match(answer, /Connection: close/);
    assert.equal(await gateway.ended, 0);
  });
});
