// Every client works while one of three hosts under one name is lost. test_lost_host.sh runs this.
// `bench/run lost-host` measures how long that takes.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import https from 'node:https';
import { buffer } from 'node:stream/consumers';
import { after, test } from 'node:test';
import { makeCertificate } from '../../process/support/certificate.mjs';
import { until } from '../../process/support/cluster.mjs';
import { CLIENTS } from './clients.mjs';
import { playRound } from './round.mjs';
import { FAULTS, NAME, Site } from './site.mjs';

const LIMIT_MS = 180_000;
const PROGRAMS = Object.keys(CLIENTS).filter((name) => !CLIENTS[name].isBrowser);
const BROWSERS = Object.keys(CLIENTS).filter((name) => CLIENTS[name].isBrowser);
const TRANSPORTS = ['vote', 'typescript', 'python']; // one client of each implementation

async function survives(site, names, fault, position) {
  const { healthy, faulty } = await playRound(site, names, fault, position, LIMIT_MS);
  const results = [...Object.entries(healthy), ...Object.entries(faulty)];
  const failed = results.filter(([, seconds]) => !Number.isFinite(seconds));
  assert.deepEqual(failed, []);
}

// Serves the name at a further address, and passes requests on to the second host. `delay` gets each
// request's path and body before.
async function startRelay(t, site, address, { files, delay = () => {} } = {}) {
  const ca = fs.readFileSync(site.certificate);
  const { certificate, key } = files ?? {
    certificate: site.certificate,
    key: site.file('site.key'),
  };
  const server = https.createServer({
    cert: fs.readFileSync(certificate),
    key: fs.readFileSync(key),
  });
  async function pass(request, response) {
    const { method, url: path, headers } = request;
    const body = await buffer(request);
    await delay(path, body.toString('latin1'));
    if (request.socket.destroyed) return;
    const passed = https.request({ host: '10.9.0.2', method, path, headers, ca, agent: false });
    const [answer] = await once(passed.end(body), 'response');
    answer.pipe(response.writeHead(answer.statusCode, answer.headers));
  }
  server.on('request', (request, response) =>
    pass(request, response).catch(() => response.destroy()),
  );
  if (!address.includes(':'))
    execFileSync('ip', ['address', 'replace', `${address}/24`, 'dev', 'lan']);
  await once(server.listen(443, address), 'listening');
  t.after(() => server.close().closeAllConnections());
}

// Each transport votes, while the name has these addresses.
async function voteAt(t, site, poll, addresses) {
  await site.leader();
  await site.openPoll(poll);
  site.network.nameServer.names.set(NAME, addresses);
  for (const name of TRANSPORTS) {
    const vote = await CLIENTS[name].start(site, name, t);
    await vote(poll);
    assert.equal((await site.conclave(['ballot', 'show', poll, name])).ballot, '1', name);
  }
}

const site = await Site.start({ after });
site.timeout = '90s';
await Promise.all(Object.keys(CLIENTS).map((name) => site.admit(name)));

// Browsers stay with a first address that is cut off (docs/internals/PERFORMANCE.md).
for (const [browser, names] of [
  ['chrome', BROWSERS],
  ['firefox', ['pages']],
]) {
  for (const fault of ['refuses', 'silent', 'forgets', 'hangs']) {
    test(`${browser}, the first address: ${fault}`, () => {
      site.browser = browser;
      return survives(site, names, fault, 1);
    });
  }
}

for (const fault of Object.keys(FAULTS))
  test(`the first address: ${fault}`, () => survives(site, PROGRAMS, fault, 1));
test('the second address: hangs', () => survives(site, PROGRAMS, 'hangs', 2));
test('the third address: silent', () => survives(site, PROGRAMS, 'silent', 3));

test('a slow answer is awaited while its host answers probes', async (t) => {
  const addresses = ['10.9.0.251', '10.9.0.252'];
  for (const address of addresses) {
    let probes = 0;
    async function delay(path, body) {
      if (path === '/api/v1/' || body.includes('hello')) probes++;
      const enough = probes + 3;
      if (body.includes('ballot.cast')) await until('three probes', () => probes >= enough);
    }
    await startRelay(t, site, address, { delay });
  }
  await voteAt(t, site, 'slow', addresses);
});

test('an address with an untrusted certificate gets no request', async (t) => {
  const files = await makeCertificate(site.directory, NAME, 'ed25519');
  const paths = [];
  await startRelay(t, site, '10.9.0.251', { files, delay: (path) => paths.push(path) });
  await voteAt(t, site, 'untrusted', ['10.9.0.251', '10.9.0.2']);
  assert.deepEqual(paths, []);
});

test('one address of IPv6 hangs, and another one serves', async (t) => {
  if (!site.network.addIPv6('host1', 'fd09::1')) return t.diagnostic('the kernel has no IPv6');
  execFileSync('ip', ['address', 'add', 'fd09::fd/64', 'dev', 'lan', 'nodad']);
  await startRelay(t, site, 'fd09::fd', { delay: () => new Promise(() => {}) });
  await startRelay(t, site, 'fd09::fe');
  await voteAt(t, site, 'six', ['fd09:0:0:0:0:0:0:fd', 'fd09:0:0:0:0:0:0:fe']);
});
