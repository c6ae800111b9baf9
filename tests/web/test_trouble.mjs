// Home and the page Servers show the servers' troubles to holders of the power `nodes`, and to nobody else.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import test from 'node:test';
import { Hosts } from '../process/support/hosts.mjs';
import { launch, open, sees, signIn, waitFor } from './support/browser.mjs';
import { faultsOf } from './support/looks.mjs';

const VIEWS = [
  [390, 'light'],
  [1280, 'light'],
];

test('the pages show trouble', { timeout: 600_000 }, async (t) => {
  const hosts = await Hosts.open(t);
  const site = `http://localhost:${hosts.base + 201}`;
  const metrics = (n) => hosts.file(`backup${n}.prom`);
  const setBackup = (n, status) =>
    fs.writeFileSync(
      metrics(n),
      `#\nconclave_backup_verify_status ${status}\nconclave_backup_saved_timestamp_seconds ${Math.floor(Date.now() / 1000) - 7200}\n`,
    );
  const { token, invitation } = await hosts.found(1, '--site', site);
  for (const n of [1, 2, 3]) {
    if (n > 1) await hosts.join(n, token);
    setBackup(n, 0);
    hosts.start(n, ['node', 'trustee']);
    hosts.launch(n, 'web', [
      'conclave-web',
      '--config',
      hosts.of(n, 'web/web.ini'),
      '--backup-metrics',
      metrics(n),
    ]);
  }
  await hosts.voters([1, 2, 3]);
  await hosts.json(['join'], { input: invitation });
  await hosts.json(['key', 'code']); // or else Home asks for one
  const { public_key: key } = await hosts.json(['key', 'new', 'bob'], { as: 'bob' });
  await hosts.json(['member', 'admit', 'bob', '--public-key', key]);
  await hosts.until(
    'three trustees',
    async () => (await hosts.json(['trustee', 'list'])).trustees.length === 3,
  );
  const browser = await launch(t);
  const device = async (member) => {
    const page = await open(await browser.createBrowserContext(), site);
    await signIn(page, site, hosts.file(`${member}.key`));
    await page.goto(site);
    return page;
  };
  const [alice, bob] = [await device('alice'), await device('bob')];
  const textOf = (page) => page.evaluate(() => document.body.innerText);

  await t.test('Home gets troubles without a reload', async () => {
    setBackup(2, 1);
    await hosts.stop(3);
    await sees(alice, 'The last backup on node 2 (127.0.0.1) has failed.');
    await sees(alice, 'Node 3 (127.0.0.1) does not answer.');
    await sees(alice, '2 things need you.');
    assert.deepEqual(await faultsOf(alice, 'trouble-home', VIEWS), []);
  });

  await t.test('another member notices nothing', async () => {
    const asked = [];
    bob.on('request', (request) => asked.push(request.url()));
    await bob.reload();
    await sees(bob, 'Nothing needs you at the moment.');
    await bob.goto(`${site}/cluster`);
    await sees(bob, 'Degraded');
    assert.doesNotMatch(await textOf(bob), /backup/i);
    assert.equal(asked.filter((url) => url.includes('/api/v1/troubles')).length, 0);
  });

  await t.test('Servers shows backups and trustees', async () => {
    await alice.goto(`${site}/cluster`);
    await sees(alice, 'The last backup on node 2');
    await sees(alice, 'systemctl start conclave-node@hive');
    await waitFor(alice, 'the tables', () =>
      /Failed[^]*Trustees[^]*Silent/.test(document.body.innerText),
    );
    assert.deepEqual(await faultsOf(alice, 'trouble-servers', VIEWS), []);
  });

  await t.test('a page that is loaded without a quorum', async () => {
    await hosts.stop(2);
    await alice.goto(site);
    await sees(alice, 'Too few servers work together, so nobody can vote.');
    await sees(alice, 'Node 2 (127.0.0.1) does not answer.');
    assert.deepEqual(await faultsOf(alice, 'trouble-quorum', VIEWS), []);
    await alice.goto(`${site}/cluster`);
    await sees(alice, 'No quorum');
  });

  await t.test('the troubles go when they are mended', async () => {
    await alice.goto(site);
    await sees(alice, 'Server alerts');
    setBackup(2, 0);
    for (const n of [2, 3]) hosts.start(n, ['node', 'trustee']);
    await waitFor(alice, 'no trouble', () => !document.body.innerText.includes('Server alerts'));
  });
});
