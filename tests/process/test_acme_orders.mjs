// Tests that the gateways of an assembly order each certificate once, with certbot and Pebble, the test server of Let's Encrypt. Let's Encrypt
// issues five certificates for a name in a week.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import test from 'node:test';
import { Clock } from './support/clock.mjs';
import { run } from './support/cluster.mjs';
import { NAME, resolveTo, shown, Site } from './support/site.mjs';

const DAY_MS = 86_400_000;
const ACME = ['--acme', 'admin@example.org', '--acme-server', 'https://localhost:14000/dir'];
const NEW_NAME = 'ballot.test';

// Starts Pebble, which issues certificates for 90 days. The hosts trust its root as one of their system's.
async function startPebble(t, site, settings = {}) {
  await site.certificate('pebble', { name: 'localhost' });
  fs.writeFileSync(
    site.file('pebble.json'),
    JSON.stringify({
      pebble: {
        listenAddress: '127.0.0.1:14000',
        managementListenAddress: '127.0.0.1:15000',
        certificate: site.file('pebble.pem'),
        privateKey: site.file('pebble.key'),
        httpPort: 80,
        tlsPort: 443,
        certificateValidityPeriod: 90 * 86_400,
        ...settings,
      },
    }),
  );
  const child = spawn('pebble', ['-config', site.file('pebble.json')], {
    env: {
      PATH: process.env.PATH,
      PEBBLE_VA_NOSLEEP: '1',
      PEBBLE_WFE_NONCEREJECT: '0',
      PEBBLE_AUTHZREUSE: '0',
    },
  });
  const ended = once(child, 'exit');
  t.after(() => child.kill() && ended);
  let log = '';
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (data) => {
      log += data;
    });
  const ca = await site.until(
    'Pebble answers',
    async () =>
      (
        await run(
          'curl',
          ['-s', '--cacert', site.file('pebble.pem'), 'https://localhost:15000/roots/0'],
          { environment: site.environment },
        )
      ).out,
  );
  fs.writeFileSync(site.file('root.pem'), ca);
  site.environment = {
    REQUESTS_CA_BUNDLE: site.file('pebble.pem'),
    SSL_CERT_FILE: site.file('root.pem'),
  };
  return {
    ca,
    orders: () => log.match(/Added order/g)?.length ?? 0,
    issued: () => log.match(/Issued certificate/g)?.length ?? 0,
  };
}

// Gives stopped hosts a certificate of 90 days, of which `daysLeft` are left, in place of Pebble's.
async function age(site, numbers, daysLeft) {
  const clock = new Clock(site.file('clock'));
  clock.set((daysLeft - 90) * DAY_MS);
  await site.certificate('aged', { days: 90, environment: clock.environment });
  const pem = ['aged.pem', 'aged.key']
    .map((name) => fs.readFileSync(site.file(name), 'utf8'))
    .join('');
  for (const n of numbers) {
    const file = site.state(n, 'certificates.json');
    fs.writeFileSync(
      file,
      JSON.stringify(
        JSON.parse(fs.readFileSync(file)).map((item) =>
          item.source === 'self-signed' ? item : { ...item, pem },
        ),
      ),
    );
    fs.rmSync(site.state(n, 'acme'), { recursive: true, force: true });
  }
}

const failures = (site, n) =>
  site
    .log(n)
    .split('\n')
    .filter((line) => line.includes('cannot get a certificate'));

test('five hosts need one certificate for each name and each renewal', async (t) => {
  const site = Site.open(t);
  const { ca, orders, issued } = await startPebble(t, site);
  let first;

  await t.test('hosts that join at the founding', async () => {
    resolveTo([1]);
    await site.add(1, '--acme', 'admin@bücher.example', ...ACME.slice(2));
    for (const n of [2, 3]) await site.add(n);
    first = await site.agree([1, 2, 3], undefined, { ca });
    assert.equal(
      Math.round((Date.parse(first.validTo) - Date.parse(first.validFrom)) / DAY_MS),
      90,
    );
    assert.equal(orders(), 1);
  });

  await t.test(
    'later hosts, a restart and a lost state directory show it from the start',
    async () => {
      for (const n of [4, 5])
        assert.equal((await site.add(n)).fingerprint256, first.fingerprint256);
      await site.stop(1, ['web']);
      fs.rmSync(site.state(1), { recursive: true });
      assert.equal((await site.boot(1)).fingerprint256, first.fingerprint256);
      await site.stop(2);
      assert.equal((await site.boot(2)).fingerprint256, first.fingerprint256);
      assert.equal(orders(), 1);
    },
  );

  await t.test('with the first host off, one of the others renews', async () => {
    await Promise.all([1, 2, 3, 4, 5].map((n) => site.stop(n, n === 1 ? undefined : ['web'])));
    await age(site, [1, 2, 3, 4, 5], 20);
    resolveTo([2, 3, 4, 5, 1]);
    await Promise.all([2, 3, 4, 5].map((n) => site.boot(n)));
    await site.agree([2, 3, 4, 5], undefined, { ca });
    assert.equal(orders(), 2);
    await site.boot(1);
    await site.agree([1, 2, 3, 4, 5], undefined, { ca });
    assert.equal(orders(), 2);
  });

  await t.test(
    'a validation that meets the dead host fails with the reason, and a later one succeeds',
    async () => {
      await Promise.all([1, 2, 3, 4, 5].map((n) => site.stop(n, n === 1 ? undefined : ['web'])));
      await age(site, [1, 2, 3, 4, 5], 10);
      resolveTo([1, 2, 3, 4, 5]);
      await Promise.all([2, 3, 4, 5].map((n) => site.boot(n)));
      await site.until('each gateway has tried', () =>
        [2, 3, 4, 5].every((n) => failures(site, n).length > 0),
      );
      assert.match(failures(site, 2)[0], /reason="[^=]*127\.0\.0\.11:80[^=]*refused/);
      await site.until('the reason is a trouble', async () =>
        /refused/.test(JSON.stringify(await site.certificateTroubles())),
      );
      resolveTo([2, 3, 4, 5, 1]);
      for (const n of [2, 3, 4, 5]) site.reload(n);
      await site.agree([2, 3, 4, 5], undefined, { ca });
      await site.until(
        'the trouble has ended',
        async () => (await site.certificateTroubles()).length === 0,
      );
      assert.equal(issued(), 3);
    },
  );

  await t.test('a new name gets its own, and the former one keeps its certificate', async () => {
    const former = await shown(2);
    resolveTo([2, 3, 4, 5], [NAME, NEW_NAME]);
    await site.json([
      'cluster',
      'describe',
      '--site',
      `https://${NEW_NAME}`,
      '--key',
      site.of(1, 'host/founding.key'),
    ]);
    await site.agree([2, 3, 4, 5], undefined, { ca, name: NEW_NAME });
    assert.equal(
      (await site.agree([2, 3, 4, 5], undefined, { ca })).fingerprint256,
      former.fingerprint256,
    );
    assert.equal(issued(), 4);
  });

  await t.test('a former name that has left the DNS does not hold up the present one', async () => {
    await Promise.all([2, 3, 4, 5].map((n) => site.stop(n, ['web'])));
    const failureCount = () => [2, 3, 4, 5].flatMap((n) => failures(site, n)).length;
    const earlier = failureCount();
    await age(site, [2, 3, 4, 5], 10); // leaves nothing for the new name
    resolveTo([2, 3, 4, 5], [NEW_NAME]);
    await Promise.all([2, 3, 4, 5].map((n) => site.boot(n)));
    await site.agree([2, 3, 4, 5], undefined, { ca, name: NEW_NAME });
    assert.equal(issued(), 5);
    await site.until('the former name has failed', () => failureCount() > earlier);
    assert.deepEqual(await site.certificateTroubles(), []);
  });
});

test("a refused order is reported with the server's reason", async (t) => {
  const site = Site.open(t);
  await startPebble(t, site, { domainBlocklist: [NAME] });
  resolveTo([1]);
  await site.add(1, ...ACME);
  await site.until('the reason is a trouble', async () =>
    /forbidden by policy/.test(JSON.stringify(await site.certificateTroubles())),
  );
  assert.match(failures(site, 1)[0], /reason="[^=]*forbidden by policy/);
});

test('hosts of preview 3, which have a certificate each, order none', async (t) => {
  const site = await Site.reopen(t, 'acme-5');
  const { ca, newest } = site.made;
  const { orders } = await startPebble(t, site);
  site.environment = { ...site.environment, ...site.clock.environment };
  fs.appendFileSync(site.file('root.pem'), ca);
  resolveTo([1, 2, 3]);
  for (const n of [1, 2, 3]) {
    await site.upgrade(n);
    assert.match((await shown(n)).issuer, /Pebble/);
  }
  await site.agree([1, 2, 3], ({ fingerprint256 }) => fingerprint256 === newest);
  assert.equal((await site.add(4)).fingerprint256, newest);
  assert.equal(orders(), 0);
});
