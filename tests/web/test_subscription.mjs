// Secret addresses of calendars, on three hosts from `conclave host found` and `join`, without mail.
// CONCLAVE_SCREENSHOTS=DIR saves a picture of the page.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import test from 'node:test';
import ICAL from 'ical.js';
import { Hosts } from '../process/support/hosts.mjs';
import { fieldOf, launch, open, press, sees } from './support/browser.mjs';
import { faultsOf, settled } from './support/looks.mjs';
import { declineWayBack } from './support/way_back.mjs';
import { Wire } from './support/wire.mjs';

const ALL = [1, 2, 3];

const titlesIn = ({ body }) =>
  new ICAL.Component(ICAL.parse(String(body)))
    .getAllSubcomponents('vevent')
    .map((event) => new ICAL.Event(event).summary);

test('a member of a private group subscribes', { timeout: 300_000 }, async (t) => {
  const hosts = await Hosts.open(t);
  hosts.environment.CONCLAVE_WEB_LOG_LEVEL = 'debug';
  const siteOf = (n) => `https://localhost:${hosts.base + 200 + n}`;
  const { token, invitation } = await hosts.found(1, '--site', siteOf(1));
  hosts.start(1, ['node', 'web']);
  await hosts.json(['join'], { input: invitation });
  for (const n of [2, 3]) {
    await hosts.join(n, token);
    hosts.start(n, ['node', 'web']);
  }
  await hosts.voters(ALL);
  for (const n of ALL) await hosts.until('the gateway answers', () => hosts.web(n, '/api/v1'));
  await hosts.json(['meeting', 'call', 'fair', 'Summer fair', '--at', 'in 2 days']);
  await hosts.json(['invite', '--name', 'Bob', '--id', 'bob', '--links', hosts.file('links')]);
  const link = `${siteOf(1)}/join#${fs.readFileSync(hosts.file('links/bob.link'), 'utf8').trim().split('#').at(-1)}`;
  const browser = await launch(t, 'chrome', { acceptInsecureCerts: true });
  const page = await open(browser, link, { width: 390 });
  await press(page, 'Join as Bob');
  await sees(page, 'Signed in as Bob');
  await declineWayBack(page);

  async function get(n, target) {
    const wire = new Wire(t, siteOf(n));
    return wire.get(target).finally(() => wire.socket.destroy());
  }
  async function ends(target) {
    for (const n of ALL)
      await hosts.until('the address ends', async () => (await get(n, target)).status === 403);
  }
  async function subscribe(button) {
    await page.goto(`${siteOf(1)}/calendar`);
    await press(page, button);
    const url = new URL(await (await fieldOf(page, 'Address')).evaluate((field) => field.value));
    const target = url.pathname + url.search;
    for (const n of ALL) assert.match(titlesIn(await get(n, target)).join(), /Summer fair/);
    return target;
  }
  let address = await subscribe('Get my address');
  const secret = address.split('secret=')[1];
  await settled(page);
  assert.deepEqual(await faultsOf(page, 'subscription', [[390, 'light']]), []);

  await t.test('the secret opens nothing else', async () => {
    for (const path of ['todo', 'members', 'reports', 'events'])
      assert.equal((await get(2, address.replace('calendar', path))).status, 401, path);
    assert.equal((await get(2, '/api/v1/calendar?member=bob')).status, 401);
    const { hash } = (await hosts.json(['member', 'show', 'bob'])).subscription;
    const bodies = new Set();
    for (const query of [
      ...['alice', 'nobody', '', 'b'.repeat(65)].map((id) => `member=${id}&secret=${secret}`),
      `secret=${secret}`,
      `member=bob&secret=${hash}`,
      'member=alice&secret=',
    ]) {
      const { status, body } = await get(2, `/api/v1/calendar?${query}`);
      assert.equal(status, 403, query);
      bodies.add(String(body));
    }
    assert.equal(bodies.size, 1, 'no refusal tells who is a member');
  });

  await t.test('a new address ends the old one', async () => {
    const old = address;
    address = await subscribe('Replace my address');
    await ends(old);
  });

  await t.test('the command line makes an address', async () => {
    const as = 'cy+1';
    await hosts.json(['invite', '--name', 'Cy', '--id', as, '--links', hosts.file('more')]);
    await hosts.json(['join'], {
      as,
      input: fs.readFileSync(hosts.file(`more/${as}.link`), 'utf8'),
    });
    const command = ['calendar', '--subscribe'];
    async function works(n, text) {
      const { origin, pathname, search } = new URL(text);
      assert.equal(origin, siteOf(n));
      assert.match(search, /^\?member=cy%2B1&secret=[0-9a-f]{32}$/);
      assert.match(titlesIn(await get(n, pathname + search)).join(), /Summer fair/);
      return pathname + search;
    }
    const first = await works(1, (await hosts.json(command, { as })).address);
    const environment = { CONCLAVE_SITE: siteOf(2) };
    await works(2, (await hosts.conclave([...command, '--quiet'], { as, environment })).out);
    await ends(first);
    const { out } = await hosts.conclave([...command, '--site', `${siteOf(3)}/`], {
      as,
      environment,
    });
    assert.match(out, /\nkeep this address secret/);
    await hosts.refused([...command, '--site', 'nowhere'], /needs the address of the pages/, {
      as,
    });
    await hosts.refused([...command, '--all'], /without --all/, { as });
    await works(3, out.split('\n')[0]);
  });

  await t.test('a suspension interrupts it', async () => {
    await hosts.json(['member', 'update', 'bob', '--status', 'suspended']);
    await ends(address);
    await hosts.json(['member', 'update', 'bob', '--status', 'active']);
    for (const n of ALL)
      await hosts.until('it works again', async () => (await get(n, address)).status === 200);
  });

  await t.test('it survives the adoption of the template club', async () => {
    const file = hosts.file('rules.yaml');
    await hosts.json(['constitution', 'new', file, '--template', 'club']);
    fs.writeFileSync(
      file,
      fs.readFileSync(file, 'utf8').replace('initial: []} # EDIT', 'initial: [alice, bob]}'),
    );
    await hosts.json(['constitution', 'apply', file, '--yes']);
    for (const n of ALL) assert.equal((await get(n, address)).status, 200);
  });

  await t.test('it ends with the device that has made it', async () => {
    await page.goto(`${siteOf(1)}/account`);
    await press(page, 'Add a device');
    await sees(page, 'Scan this');
    const input = await page.$eval('[readonly]', (field) => field.value);
    await hosts.json(['join'], { input, as: 'bob' });
    address = await subscribe('Replace my address');
    const { keys } = await hosts.json(['member', 'show', 'bob']);
    await hosts.json(['key', 'remove', keys[0].key], { as: 'bob' });
    await ends(address);
  });

  await t.test('the log is proven, and no log has the secret', async () => {
    const { out } = await hosts.conclave(['export']);
    fs.writeFileSync(hosts.file('export'), out);
    await hosts.json(['verify', '--export', hosts.file('export')]);
    const logs =
      ALL.flatMap((n) => [`web${n}.log`, `node${n}.log`])
        .map((name) => fs.readFileSync(hosts.file(name)))
        .join() + out;
    assert.match(logs, /api\/v1\/calendar.*member\.subscribe/s);
    assert.ok(!logs.includes(secret));
  });
});
