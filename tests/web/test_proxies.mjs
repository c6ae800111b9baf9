// Runs gateways behind the proxies of docs/examples: HAProxy with two gateways, and nginx below a path and with a password.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import http2 from 'node:http2';
import path from 'node:path';
import test from 'node:test';
import { binaryDirectory, Cluster, run, until } from '../process/support/cluster.mjs';
import { byTier } from '../process/support/tier.mjs';
import { fieldOf, launch, open, press, shows, signIn, waitFor } from './support/browser.mjs';
import { spawnGateway, startGateway } from './support/gateway.mjs';
import { PASSWORD, startHaproxy, startNginx, USER } from './support/proxy.mjs';
import { compareHead, Wire } from './support/wire.mjs';
import { Team } from './support/world.mjs';

const BASIC = { Authorization: `Basic ${btoa(`${USER}:${PASSWORD}`)}` };

const openPoll = (team, id) => team.submit('chair', 'poll.open',
  { id, title: `About ${id}`, open_for_ms: 3_600_000, questions: [{ id: 'q', title: 'Shall we?', policy: 'simple-majority' }] });

// Checks HEAD, too large a body and the event stream through a proxy. `connect` returns a new connection to it.
async function checkPassage(team, connect, root, poll) {
  const wire = connect();
  for (const [target, status] of [['/', 200], ['/api/v1/openapi.json', 200], ['/api/v1/none', 404], ['/readyz', 200]]) {
    assert.equal((await compareHead(wire, root + target)).status, status, target);
  }
  assert.equal((await wire.head(`${root}/api/v1/events`)).headers['content-type'], 'text/event-stream');
  wire.send('GET', `${root}/api/v1/events`);
  assert.equal((await wire.readHead()).status, 200);
  await openPoll(team, poll);
  await wire.waitFor('the event', () => wire.input.includes(`"poll":"${poll}"`));

  const large = connect();
  large.send('POST', `${root}/api/v1/commands`, { Expect: '100-continue', 'Content-Length': 200_000 });
  let answer = await large.read();
  if (answer.status === 100) { // nginx reads the body before it asks the gateway
    large.socket.write(Buffer.alloc(200_000));
    answer = await large.read();
  }
  assert.deepEqual([answer.status, JSON.parse(answer.body).code], [413, 'too_large']);
}

async function behindHaproxy(t, cluster, team) {
  const gateways = await Promise.all([251, 252].map((port) => spawnGateway(t, cluster, cluster.portBase + port, '--proxies', '127.0.0.1')));
  for (const { site } of gateways) await until('a gateway is ready', async () => (await fetch(`${site}/readyz`)).ok);
  const site = await startHaproxy(t, cluster, cluster.portBase + 253, gateways.map((gateway) => gateway.site));
  await checkPassage(team, () => new Wire(t, site), '', 'haproxy');

  const session = http2.connect(site.replace('localhost', '127.0.0.1'), { rejectUnauthorized: false });
  t.after(() => session.destroy());
  const get = async (target) => {
    const request = session.request({ ':path': target });
    const [headers] = await once(request, 'response');
    return { request, status: headers[':status'] };
  };
  const { request: stream } = await get('/api/v1/events');
  let events = '';
  stream.on('data', (data) => { events += data; });
  await openPoll(team, 'h2');
  await until('an event arrives by HTTP/2, without a buffer', () => events.includes('poll.opened'), 60_000);
  stream.close();

  gateways[0].child.kill('SIGTERM');
  await once(gateways[0].child, 'exit');
  await until('the other gateway serves', async () => (await get('/').catch(() => ({}))).status === 200);
  session.destroy(); // before HAProxy ends, which would be an error of the session
}

// Checks the addresses that the API tells its clients.
async function checkAddresses(wire) {
  const first = await wire.get('/vote/api/v1/members?limit=1');
  assert.equal(first.headers.link, '</vote/api/v1/members?after=ada&limit=1>; rel="next"');
  assert.equal(JSON.parse((await wire.get(/<(.*)>/.exec(first.headers.link)[1])).body).items[0].id, 'chair');
  assert.deepEqual(JSON.parse((await wire.get('/vote/api/v1/openapi.json')).body).servers, [{ url: '/vote/api/v1' }]);
  assert.match((await wire.get('/vote/api/v1/calendar')).body.toString(), /^BEGIN:VCALENDAR/);
}

// Returns the links of the page that lead to its own host, but not below /vote.
const strayLinks = (page) => page.evaluate(() => [...document.links]
  .filter(({ origin, pathname }) => origin === location.origin && !/^\/vote\/(?!vote\b)/.test(pathname)).map(({ href }) => href));

// A member types the proxy's password once, signs in and votes. Then reads become private, and the browser must still know the password.
async function useInBrowser(t, team, origin, browser, name) {
  const site = `${origin}/vote`;
  const poll = `${name}:1+1.json`;
  const page = await open(await launch(t, browser, { acceptInsecureCerts: true }), `${site.replace('//', `//${USER}:${PASSWORD}@`)}/polls`);
  await shows(page, 'About haproxy');
  await signIn(page, site, team.keyFile('ada'));
  await press(page, 'Proposals');
  await shows(page, 'About haproxy');
  await openPoll(team, poll);
  await press(page, `About ${poll}`); // an event has brought it
  await shows(page, 'Shall we?');
  assert.equal(page.url(), `${site}/polls/${encodeURIComponent(poll)}`);
  assert.deepEqual(await strayLinks(page), []);
  await page.reload();
  await (await fieldOf(page, 'Yes')).evaluate((yes) => yes.click());
  await press(page, 'Cast my vote: Yes');
  await shows(page, 'Your vote is in.');
  await press(page, 'Calendar');
  await waitFor(page, 'the address of the calendar', (wanted) => document.querySelector('input[readonly]')?.value === wanted, `${site}/api/v1/calendar?member=ada`);
  assert.deepEqual(await strayLinks(page), []);
  const stores = await page.evaluate(async () => [...(await indexedDB.databases()).map((database) => database.name), ...Object.keys(localStorage)]);
  assert.deepEqual(stores.filter((store) => !store.startsWith('/vote ')), [], 'a cluster below another path must not find them');

  await team.submit('chair', 'cluster.set', { reads: 'members' });
  await shows(page, 'Get my address');
  await page.reload();
  await shows(page, 'Get my address');
  let opened = 0;
  await until('the stream and the calendar bring a new poll, both with a token', async () => {
    await openPoll(team, `private-${name}-${opened++}`); // again, because the stream may begin after the poll
    return (await page.evaluate(() => document.body.innerText)).includes(`About private-${name}`);
  }, 60_000, 1000);
  await press(page, 'Licences');
  await shows(page, 'Permission is hereby granted');
  assert.deepEqual(page.faults, []);
  await team.submit('chair', 'cluster.set', { reads: 'public' });
}

test('gateways behind proxies', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  await team.admit('ada');

  await t.test('two gateways behind HAProxy', (t) => behindHaproxy(t, cluster, team));

  for (const [i, [strips, browser]] of [[false, byTier('chrome', 'firefox')], [true, 'chrome']].entries()) {
    await t.test(`below a path of nginx, which ${strips ? 'removes' : 'keeps'} it, in ${browser}`, async (t) => {
      const port = cluster.portBase + 260 + 2 * i;
      const gateway = await startGateway(t, cluster, port, '--path', strips ? '/vote/' : '/vote', '--proxies', '127.0.0.1', '--key', team.keyFile('chair'));
      await until('the gateway is ready', async () => (await fetch(`${gateway}/readyz`)).ok);
      const origin = await startNginx(t, cluster, port + 1, gateway, { strips });
      assert.equal((await new Wire(t, origin).get('/vote/api/v1/polls')).status, 401);
      await checkPassage(team, () => new Wire(t, origin, BASIC), '/vote', `nginx-${i}`);
      await checkAddresses(new Wire(t, origin, BASIC));
      await useInBrowser(t, team, origin, browser, `round-${i}`);
    });
  }

  await t.test('paths that cannot work are refused', async () => {
    for (const [given, sentence] of [['vote', /is no path such as \/vote/], ['https://example.org/vote', /is no path/], ['/a/../b', /is no path/], ['//vote', /is no path/],
      ['/a"b', /is no path/], [`/${'x'.repeat(127)}`, /up to 126/], ['/api/vote', /uses \/api itself/]]) {
      const { status, error } = await run(path.join(binaryDirectory, 'conclave-web'), ['--endpoints', cluster.endpoints(), '--path', given, '--check-config']);
      assert.equal(status, 2, given);
      assert.match(error, sentence);
    }
  });
});
