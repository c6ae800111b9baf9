// Runs the command line and libconclave with the URL of a gateway as their endpoint: through real proxies, and while gateways fail. Reads are for
// members only. `tests/recorded/run --gateway` compares the output of all commands with that at a node.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import path from 'node:path';
import test from 'node:test';
import { makeCertificate } from '../process/support/certificate.mjs';
import { binaryDirectory, Cluster, run, sourceDirectory, until, visibleFiles } from '../process/support/cluster.mjs';
import { decode } from '../process/support/relay.mjs';
import { Assembly, yesNo } from '../process/support/trustees.mjs';
import { spawnGateway } from './support/gateway.mjs';
import { PASSWORD, proxyCertificates, startHaproxy, startNginx, startTinyproxy, USER } from './support/proxy.mjs';

const NO_PROXIES = { http_proxy: '', https_proxy: '', HTTPS_PROXY: '', all_proxy: '', ALL_PROXY: '', no_proxy: '', NO_PROXY: '' };

// Starts a reverse proxy that the test controls. `intercept` gets each request of the protocol after the gateway has answered it, and returns true
// to cut the connection instead of passing the answer on. With `tls`, the relay speaks HTTPS. `relay.buffers` makes it hold back the 'body' of
// streams, or 'all' of their answer.
async function startRelay(t, site, intercept = () => false, tls = null) {
  const relay = { connections: 0, requests: [], streams: [], buffers: null };
  relay.server = (tls ? https : http).createServer(tls ?? {}, async (request, response) => {
    const body = Buffer.concat(await request.toArray());
    const passed = http.request(site + request.url, { method: request.method, headers: request.headers }, async (answer) => {
      answer.on('error', () => response.destroy());
      if (request.method === 'POST') {
        const [, , method, [params]] = decode(body);
        relay.requests.push({ method, params });
        if (await intercept(method)) return response.destroy();
      } else if (answer.statusCode === 200) {
        relay.streams.push({ since: Date.now(), end: () => { answer.unpipe(response); response.end(); } });
        if (relay.buffers) return relay.buffers === 'body' && response.writeHead(200, answer.headers).flushHeaders();
      }
      response.writeHead(answer.statusCode, answer.headers).flushHeaders();
      return answer.pipe(response);
    });
    response.on('close', () => passed.destroy());
    passed.on('error', () => response.destroy()).end(body);
  }).on('connection', () => { relay.connections++; });
  await once(relay.server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => relay.server.close().closeAllConnections());
  relay.url = `${tls ? 'https://localhost' : 'http://127.0.0.1'}:${relay.server.address().port}`;
  return relay;
}

async function fails(assembly, options, status, words) {
  const result = await assembly.cluster.conclave(['todo'], { ...assembly.options, ...options });
  assert.equal(result.status, status, result.error);
  assert.match(result.error, words);
  assert.doesNotMatch(result.error, new RegExp(`${PASSWORD}|wrong-password`));
}

// Starts `conclave watch`. Returns {lines, ended}: the events so far, and the promise of its end.
function watch(assembly, words, options) {
  const lines = [];
  let text = '';
  const started = (child) => child.stdout.on('data', (data) => {
    const parts = (text + data).split('\n');
    text = parts.pop();
    lines.push(...parts.map((line) => JSON.parse(line)));
  });
  return { lines, ended: assembly.cluster.conclave(['watch', '--json', ...words], { ...assembly.options, ...options, started }) };
}

// Opens a poll, and checks that a watcher sees a ballot.
async function voteAndWatch(assembly, poll) {
  const { index } = await assembly.open(poll, ...yesNo);
  const watcher = watch(assembly, ['--from', index, '--poll', poll, '--count', '2']);
  await until('the stored event arrives', () => watcher.lines.length > 0);
  await assembly.json(['vote', poll, 'yes']);
  assert.equal((await watcher.ended).status, 0);
  assert.deepEqual(watcher.lines.map(({ type }) => type), ['poll.opened', 'ballot.in']);
}

const ballotsOf = async (assembly, poll) => (await assembly.cluster.json(['ballot', 'show', poll, 'chair'])).ballot;

test('URLs as endpoints', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true, trustees: true });
  await cluster.local('up', '--https', '--gateways', '2');
  await Assembly.of(cluster); // a secret poll needs three voters
  await cluster.json(['cluster', 'set', '--reads', 'members']);
  const ports = [250, 252].map((port) => cluster.portBase + port);
  const urls = ports.map((port) => `https://localhost:${port}`);
  const key = path.join(cluster.data, 'chair.key');
  const receipts = path.join(cluster.directory, 'receipts');
  const trusting = { ...NO_PROXIES, CONCLAVE_CA: path.join(cluster.data, 'gateway.pem') };
  const proxy = await startTinyproxy(t, cluster, cluster.portBase + 260, ports);
  const viaProxy = (password) => ({ ...trusting, https_proxy: `http://${USER}:${password}@${proxy.address}`, CONCLAVE_RECEIPTS: receipts });
  const assembly = new Assembly(cluster, { endpoints: urls.join(','), environment: viaProxy(PASSWORD) });
  const plainGateway = (t, port, ...options) => spawnGateway(t, cluster, cluster.portBase + port, '--key', key, ...options);
  const direct = (endpoints, environment) => new Assembly(cluster, { endpoints, environment: { ...NO_PROXIES, ...environment } });

  await t.test('a member votes, keeps receipts and audits through a forward proxy', async () => {
    await voteAndWatch(assembly, 'open');
    await Promise.all(['sealed', 'secret'].map(async (kind) => {
      await assembly.open(kind, ...yesNo, `--${kind}`);
      await assembly.reaches(kind, 'open');
      await assembly.json(['vote', kind, 'q=yes']);
    }));
    const [directory] = visibleFiles(receipts);
    assert.deepEqual(visibleFiles(path.join(receipts, directory)).map((name) => name.split('.')[0]).sort(), ['open', 'sealed', 'secret']);
    await assembly.json(['audit']);
    const log = path.join(cluster.directory, 'log');
    await assembly.json(['export', '--out', log]);
    await assembly.json(['verify', '--export', log, '--cluster', directory]);
    const status = await assembly.json(['status']);
    assert.deepEqual(status.nodes.map((node) => node.via).filter(Boolean).filter((via) => !urls.includes(via)), []);
    assert.match(proxy.log(), new RegExp(`CONNECT localhost:${ports[0]}`));
  });

  await t.test('errors name the obstacle and its cure', async () => {
    await fails(assembly, { environment: viaProxy('wrong-password') }, 4, /the proxy wants a password.*https_proxy=/);
    await fails(assembly, { endpoints: `https://localhost:${cluster.portBase + 261}` }, 4, /the proxy refuses to connect.*no_proxy/);
    await fails(assembly, { environment: NO_PROXIES }, 4, /the certificate is not trusted.*name that certificate with --ca/);
    await fails(assembly, { endpoints: `${urls[0]}/vote` }, 2, /no gateway answers at this URL/);
    await fails(assembly, { endpoints: 'http://vote.invalid' }, 2, /use https:\/\//);
    const stranger = path.join(cluster.directory, 'stranger.key');
    await cluster.json(['key', 'new', 'stranger'], { key: stranger });
    await fails(assembly, { key: stranger }, 4, /bad_signature/);
    const trustee = await cluster.conclave(['trustee', 'new', 'trustee-x', path.join(cluster.directory, 'x')], assembly.options);
    assert.match(trustee.error, /does not work through a gateway/);
  });

  await t.test('the example program votes', async () => {
    const program = path.join(cluster.directory, 'vote');
    const libraries = await run('sh', ['-c', 'pkg-config --libs libsodium openssl && { pkg-config --libs msgpack || pkg-config --libs msgpack-c; }']);
    const flags = ['-I', path.join(sourceDirectory, 'include'), path.join(binaryDirectory, 'libconclave.a'), ...libraries.out.trim().split(/\s+/)];
    const built = await run(process.env.CC ?? 'gcc', ['-o', program, path.join(sourceDirectory, 'docs/examples/vote.c'), ...flags]);
    assert.equal(built.status, 0, built.error);
    const voted = await run(program, [urls[1], key, 'open', 'q', 'no'], { environment: viaProxy(PASSWORD) });
    assert.match(voted.out, /^yes 0, no 1: /, voted.error);
  });

  await t.test('behind nginx with a password, and behind HAProxy', async (t) => {
    const [first, second, below] = await Promise.all([plainGateway(t, 262), plainGateway(t, 263), plainGateway(t, 264, '--path', '/vote')]);
    const nginx = await startNginx(t, cluster, cluster.portBase + 265, below.site);
    const haproxy = await startHaproxy(t, cluster, cluster.portBase + 266, [first.site, second.site]);
    const environment = { CONCLAVE_CA: proxyCertificates(cluster), CONCLAVE_RECEIPTS: receipts };
    const withPassword = (password) => `${nginx.replace('//', `//${USER}:${password}@`)}/vote/`;
    await voteAndWatch(direct(withPassword(PASSWORD), environment), 'nginx');
    await voteAndWatch(direct(haproxy, environment), 'haproxy');
    await fails(direct(withPassword('wrong-password'), environment), {}, 4, /wants a password/);
  });

  await t.test('a chain from a private CA, SSL_CERT_FILE and a client certificate', async (t) => {
    const make = (name, issuer) => makeCertificate(cluster.directory, name, 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256',
      ...issuer ? ['-CA', issuer.certificate, '-CAkey', issuer.key] : []);
    const root = await make('root');
    const middle = await make('middle', root);
    const [server, client] = [await make('localhost', middle), await make('client', root)];
    const read = (...files) => files.map((file) => fs.readFileSync(file, 'utf8')).join('');
    const tls = { key: read(server.key), cert: read(server.certificate, middle.certificate), ca: read(root.certificate), requestCert: true };
    const { url } = await startRelay(t, (await plainGateway(t, 267)).site, undefined, tls);
    const own = ['--cert', client.certificate, '--cert-key', client.key];
    await direct(url, { CONCLAVE_CA: root.certificate }).json(['todo', ...own]);
    await direct(url, { SSL_CERT_FILE: root.certificate }).json(['todo', ...own]);
    await fails(direct(url, { CONCLAVE_CA: root.certificate }), {}, 4, /wants a client certificate.*--cert/);
    await fails(direct(url, { CONCLAVE_CA: trusting.CONCLAVE_CA, SSL_CERT_FILE: root.certificate }), {}, 4, /--ca must name/);
  });

  // A stream whose header arrives counts as silent only after 20 s.
  for (const buffers of process.env.CONCLAVE_LONG_TESTS ? ['all', 'body'] : ['all']) {
    await t.test(`a watcher polls behind a proxy that buffers streams: ${buffers}`, async (t) => {
      const relay = Object.assign(await startRelay(t, (await plainGateway(t, buffers === 'all' ? 268 : 269)).site), { buffers });
      const watcher = watch(direct(relay.url), ['--poll', 'open', '--count', '1']);
      await until('the watcher polls', () => relay.requests.some(({ method }) => method === 'event.list'));
      const { index } = await cluster.json(['vote', 'open', 'yes']);
      assert.equal((await watcher.ended).status, 0);
      assert.deepEqual(watcher.lines.map((event) => event.index), [index]);
    });
  }

  await t.test('one connection serves a vote, and plain HTTP passes no proxy', async (t) => {
    const relay = await startRelay(t, (await plainGateway(t, 270)).site);
    const unused = await startRelay(t, 'http://127.0.0.1:1');
    await direct(relay.url, { http_proxy: unused.url, all_proxy: unused.url, CONCLAVE_RECEIPTS: receipts }).json(['vote', 'open', 'yes']);
    assert.ok(relay.requests.length > 3);
    assert.deepEqual([relay.connections, unused.connections], [1, 0]);
  });

  await t.test('a ballot counts once if its gateway is killed before it answers', async (t) => {
    const [doomed, other] = await Promise.all([plainGateway(t, 271), plainGateway(t, 272)]);
    const dying = await startRelay(t, doomed.site, (method) => method === 'submit' && doomed.child.kill('SIGKILL'));
    const living = await startRelay(t, other.site);
    await assembly.open('once', ...yesNo);
    await until('the first gateway takes a ballot', async () => {
      await direct(`${dying.url},${living.url}`).json(['vote', 'once', 'yes']);
      return doomed.child.killed; // on a busy machine, the client may have moved on before its command
    });
    const [first, second] = [dying, living].map((relay) => relay.requests.filter(({ method }) => method === 'submit'));
    assert.deepEqual(second.at(-1).params.command, first[0].params.command);
    assert.equal(Number(await ballotsOf(assembly, 'once')), new Set(second.map(({ params }) => params.command.toString())).size);
  });

  // libcurl would send the command again by itself, and report only that it cannot connect.
  await t.test('the outcome is unknown if the only gateway vanishes after a command', async (t) => {
    const relay = await startRelay(t, (await plainGateway(t, 273)).site, (method) => method === 'submit' && relay.server.close());
    await assembly.open('unknown', ...yesNo);
    const result = await until('the command is sent in time', async () => {
      const tried = await cluster.conclave(['vote', 'unknown', 'yes', '--timeout', '2s'], direct(relay.url).options);
      return !relay.server.listening && tried;
    });
    assert.equal(result.status, 7, result.error);
    assert.equal((await assembly.json(['request', /^request: (\S+)/m.exec(result.error)[1]])).reply.code, 'ok');
  });

  await t.test('a watcher misses nothing when its stream ends or its gateway is killed', async (t) => {
    const [doomed, other] = await Promise.all([plainGateway(t, 274), plainGateway(t, 275)]);
    const relay = await startRelay(t, doomed.site);
    const watcher = watch(direct(`${relay.url},${other.site}`), ['--poll', 'open', '--count', '3']);
    const vote = async (count) => {
      const { index } = await cluster.json(['vote', 'open', 'no']);
      await until('the ballot is shown', () => watcher.lines.length === count);
      return index;
    };
    await until('the stream is old enough to be replaced', () => Date.now() - relay.streams[0]?.since > 1100);
    const indexes = [await vote(1)];
    relay.streams[0].end(); // as a gateway does when the token is old
    indexes.push(await vote(2));
    assert.equal(relay.streams.length, 2);
    doomed.child.kill('SIGKILL');
    indexes.push(await vote(3));
    assert.equal((await watcher.ended).status, 0);
    assert.deepEqual(watcher.lines.map(({ index }) => index), indexes);
  });
});
