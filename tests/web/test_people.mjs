// Tests how members stay in, only by keyboard: passkeys, recovery codes, further devices and key files. The long tier repeats a part in Firefox.
// The command line uses the key files that the pages save, and the pages use those of the command line.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Cluster, until } from '../process/support/cluster.mjs';
import { byTier } from '../process/support/tier.mjs';
import { fillIn, inspect, launch, open, press, sees, shows, signIn, waitFor } from './support/browser.mjs';
import { faultsOf } from './support/looks.mjs';
import { addAuthenticator, clearStorage, invite, lettersIn, linkIn, startGroup, textOf } from './support/people.mjs';
import { declineWayBack } from './support/way_back.mjs';

const PASSPHRASE = 'correct horse';
const VISITS = byTier(5, 12);
const NAME = 'Kim <b>Sample</b>';
const SIGNED_IN = `Signed in as ${NAME}`;

const look = async (page, name) => assert.deepEqual(await faultsOf(page, name, [[390, 'light']]), []);

async function join({ chair, site, device }, name) {
  const page = await device(await invite(chair, site, name));
  await press(page, `Join as ${name}`);
  await sees(page, `Signed in as ${name}`);
  await declineWayBack(page);
  return page;
}

// Removes the key whose row on the page of the account has this text.
async function remove(page, text, name) {
  const button = await waitFor(page, `the button that removes "${text}"`,
    (wanted) => [...document.querySelectorAll('li')].find((row) => row.innerText.includes(wanted))?.querySelector('button.danger'), text);
  await page.bringToFront();
  await button.focus();
  await page.keyboard.press('Enter');
  await sees(page, 'will never work again');
  await press(page, `Remove “${name}”`);
}

async function enterCode(page, code) {
  await fillIn(page, 'Recovery code', code);
  await press(page, 'Sign in with the code');
}

async function chooseFile(page, file) {
  await press(page, 'I have a key file');
  await (await page.waitForSelector('input[type=file]')).uploadFile(file);
}

const accountOfKim = async (group) => group.member((await group.named(NAME))[0].id);

async function useCode(group) {
  const { kim, site, device } = group;
  await kim.goto(`${site}/account`);
  await press(kim, 'Get a recovery code');
  const old = await lettersIn(kim);
  await press(kim, 'I have kept it');
  const { spares } = await accountOfKim(group);
  await press(kim, 'Replace my recovery code');
  await press(kim, 'Keep my old code');
  await press(kim, 'Replace my recovery code');
  await sees(kim, 'Until then, your old one works.');
  assert.deepEqual((await accountOfKim(group)).spares, spares);
  await look(kim, 'replace-code');
  const code = await lettersIn(kim);
  assert.match(code, /^(\w{4}-){6}\w{4}$/);
  await press(kim, 'I have kept it');
  await sees(kim, 'Replace my recovery code');

  const page = await device('/polls/lunch?from=mail');
  await press(page, 'Sign in');
  await press(page, 'I have a recovery code');
  await page.reload();
  await press(page, 'I have a recovery code');
  await enterCode(page, code.slice(0, -1));
  await sees(page, 'This code has a typing error.');
  await enterCode(page, old);
  await sees(page, 'This code was replaced or removed.');
  await enterCode(page, code.toLowerCase());
  await sees(page, SIGNED_IN);
  await waitFor(page, 'the page that the reader came from', () => location.pathname + location.search === '/polls/lunch?from=mail');
  await sees(kim, 'New in your account');
  await press(kim, 'It was me');
  return code;
}

async function addByLink({ kim, site, device }) {
  await kim.goto(`${site}/account`);
  await press(kim, 'Add a device');
  const link = await linkIn(kim, 'Link for the new device');
  const [tablet, other] = [await device(link), await device('/sign-in')];
  await press(tablet, `Sign in as ${NAME}`);
  await sees(tablet, SIGNED_IN);
  await press(kim, 'Done');
  await press(kim, 'Add a device');
  const unused = await linkIn(kim, 'Link for the new device');
  await look(kim, 'add-device');
  await press(kim, 'Done');
  await sees(kim, 'Add a device');
  const opens = async (address) => {
    await other.goto('about:blank');
    await other.goto(address);
  };
  for (const ended of [link, unused]) {
    await opens(ended);
    await sees(other, 'This link no longer works.');
  }

  await press(kim, 'Add a device');
  const left = await linkIn(kim, 'Link for the new device');
  await kim.reload();
  await remove(kim, 'Link for the new device', 'Link for the new device');
  await waitFor(kim, 'no link', () => !document.body.innerText.includes('Link for the new device'));
  await opens(left);
  await sees(other, 'This link no longer works.');
}

async function signOutTwice(group) {
  const { site, device } = group;
  const first = await join(group, 'Sina Single');
  await first.goto(`${site}/account`);
  await press(first, 'Add a device');
  const second = await device(await linkIn(first, 'Link for the new device'));
  await press(second, 'Sign in as Sina Single');
  await sees(second, 'Signed in as Sina Single');
  await second.goto(`${site}/account`);
  await press(second, 'Sign out');
  await sees(second, 'Without one, only the officers could let you back in.');
  await look(second, 'sign-out');
  await press(second, 'Sign out of this browser');
  await sees(second, 'Welcome back.');
  await first.reload();
  await press(first, 'Sign out');
  await sees(first, 'You have no passkey, code or other device.');
}

async function addByRequest({ kim, site, device }) {
  const phone = await device('/account');
  await press(phone, 'I’m signed in on another device');
  await press(phone, 'Show a code here instead');
  assert.doesNotMatch(await textOf(phone), /\bid\b/);
  await fillIn(phone, 'Your name', 'kim');
  await press(phone, NAME);
  await fillIn(phone, 'Name of this device', 'Old phone');
  await press(phone, 'Ask my other device');
  const link = await linkIn(phone, 'Link for the other device');
  await phone.reload();
  assert.equal(await linkIn(phone, 'Link for the other device'), link);
  await kim.goto(link);
  await sees(kim, await lettersIn(phone));
  await press(kim, 'It shows the same letters');
  await press(kim, 'Add this device');
  await sees(phone, SIGNED_IN);
  await press(kim, 'See your account');
  await remove(kim, 'Old phone', 'Old phone');
  await sees(phone, 'This browser is no longer signed in');
  for (const page of ['/', '/sign-in', '/polls/lunch']) {
    await phone.goto(site + page);
    await sees(phone, 'This device was removed from your account');
    assert.doesNotMatch(await textOf(phone), /Signed in as|pizza/);
  }
  await look(phone, 'removed-device');
  await press(phone, 'Sign out, and sign in another way');
  await sees(phone, 'Welcome back.');
}

async function unlock({ cluster, device }) {
  const file = path.join(cluster.directory, 'locked.key');
  const made = await cluster.conclave(['key', 'new', 'locked', '--passphrase', '--passphrase-fd', '0'], { key: file, input: `${PASSPHRASE}\n` });
  assert.equal(made.status, 0, made.error);
  await cluster.admit('locked');
  const page = await device('/sign-in');
  await chooseFile(page, file);
  await fillIn(page, 'Passphrase', 'wrong horse');
  await press(page, 'Unlock and sign in');
  await sees(page, 'The passphrase is wrong');
  await fillIn(page, 'Passphrase', PASSPHRASE);
  await press(page, 'Unlock and sign in');
  await sees(page, 'Signed in as locked');
}

async function usePasskey(group) {
  const page = await join(group, 'Mira Primer');
  await addAuthenticator(page);
  await page.goto(`${group.site}/account`);
  await sees(page, 'This browser may forget you in a week.');
  await press(page, 'Save a passkey');
  await sees(page, 'Passkey from');
  assert.deepEqual(await inspect(page), []);
  await clearStorage(page);
  await page.goto(`${group.site}/sign-in`);
  await press(page, 'Sign in with a passkey');
  await sees(page, 'Signed in as Mira Primer');
  const [{ id }] = await group.named('Mira Primer');
  const { keys, spares } = await group.member(id);
  assert.deepEqual([keys.length, spares.map(({ purpose }) => purpose)], [2, ['passkey']]);
}

async function refuseWeakPasskey(group) {
  const page = await join(group, 'Ben Sample');
  await addAuthenticator(page, { hasPrf: false });
  await page.goto(`${group.site}/account`);
  await press(page, 'Save a passkey');
  await sees(page, 'Use a recovery code instead.');
  assert.deepEqual((await group.member((await group.named('Ben Sample'))[0].id)).spares, []);
}

async function outlastDevice(group) {
  const { cluster, site, device } = group;
  const page = await join(group, 'Noor Mithal');
  await page.goto(`${site}/account`);
  await page.evaluate(() => { // takes the file in place of the browser's folder of downloads
    URL.createObjectURL = (blob) => { blob.text().then((text) => { globalThis.saved = text; }); return 'about:blank'; };
    HTMLAnchorElement.prototype.click = () => {};
  });
  await press(page, 'For the command line');
  await press(page, 'Save a new key file');
  const key = path.join(cluster.directory, 'noor.key');
  fs.writeFileSync(key, await (await waitFor(page, 'the key file', () => globalThis.saved)).jsonValue(), { mode: 0o600 });
  const [{ id }] = await group.named('Noor Mithal');
  const other = await device('/account');
  await signIn(other, site, key);
  await other.goto(`${site}/account`);
  await press(other, 'Sign out');
  await press(other, 'Sign out of this browser'); // must not end the file's key
  await sees(other, 'Welcome back.');
  await remove(page, 'This browser', (await group.member(id)).keys[0].name);
  await sees(page, 'I have a key file');
  await cluster.json(['comment', 'add', 'poll/lunch', 'The file still works.'], { key });
  await signIn(other, site, key);
}

async function speakGerman({ kim, site }) {
  await kim.goto(`${site}/account`);
  await sees(kim, 'An AI model made the translations');
  await kim.select('main select.language', 'de');
  await waitFor(kim, 'the page in German', () => document.documentElement.lang === 'de');
}

async function keepPrivate(group, code) {
  const { cluster, team, site, device } = group;
  await team.admit('leo');
  await team.submit('chair', 'cluster.set', { reads: 'members' });
  await until('the gateway refuses visitors', async () => !(await fetch(`${site}/api/v1/polls`)).ok);
  await join(group, 'Kaisa Esimerkki');

  const stranger = path.join(cluster.directory, 'stranger.key');
  assert.equal((await cluster.conclave(['key', 'new', 'stranger', '--key', stranger])).status, 0);
  const page = await device('/sign-in');
  await chooseFile(page, stranger);
  await sees(page, 'You’re not a member yet');
  assert.doesNotMatch(await textOf(page), /Signed in/);

  await signIn(page, site, team.keyFile('leo'));
  await team.submit('chair', 'member.revoke', { id: 'leo' });
  await page.goto(`${site}/polls/lunch`);
  await sees(page, 'Your membership was ended.');
  await press(page, 'Sign out, and sign in another way');
  await chooseFile(page, team.keyFile('leo'));
  await sees(page, 'This file no longer works');
  await press(page, 'I have a recovery code');
  await enterCode(page, code);
  await sees(page, SIGNED_IN);
}

for (const browser of byTier(['chrome'], ['chrome', 'firefox'])) {
  test(`members stay in, in ${browser}`, { timeout: 900_000 }, async (t) => {
    const group = await startGroup(t, browser);
    group.kim = await join(group, NAME);
    await group.cluster.json(['poll', 'open', 'lunch', '--title', 'Lunch', '--question', 'pizza,title=Shall there be pizza?', '--for', '1h']);
    let code;
    await t.test('the newest code signs in, and returns to the same page', async () => { code = await useCode(group); });
    await t.test('a link adds a device once, and can be ended', () => addByLink(group));
    await t.test('a device that has signed out is no way back', () => signOutTwice(group));
    await t.test('a request adds a device without an id, also after a reload', () => addByRequest(group));
    await t.test('a locked key file signs in', () => unlock(group));
    await t.test('a key file outlasts the device that has saved it', () => outlastDevice(group));
    if (browser === 'chrome') { // only Chromium has a virtual authenticator with PRF
      await t.test('a passkey signs in after the browser has deleted its storage', () => usePasskey(group));
      await t.test('a passkey without PRF is refused', () => refuseWeakPasskey(group));
    }
    await t.test('the account has the choice of a language', () => speakGerman(group));
    await t.test('if only members may read, people join, and a useless key has a way out', () => keepPrivate(group, code));
    assert.deepEqual(group.faults(), []);
  });
}

test('a visitor who leaves the first page while it creates its database can sign in', { timeout: 300_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const site = cluster.webUrl();
  const browser = await launch(t, 'wholeChrome');
  // Another tab begins to create the database and does not finish, so the request of the first page waits as it does on a slow disk.
  const other = await browser.newPage();
  await other.goto(`${site}/licenses.txt`);
  await other.evaluate(() => new Promise((resolve) => {
    indexedDB.open('conclave').onupgradeneeded = ({ target: { result, transaction } }) => {
      const store = result.createObjectStore('busy');
      const work = () => { store.count().onsuccess = work; };
      work();
      globalThis.giveUp = () => transaction.abort();
      resolve();
    };
  }));
  const page = await browser.newPage();
  await page.goto(site);
  await page.waitForSelector('nav'); // Home has no heading until the key is read
  await page.goto(`${site}/account`);
  await other.evaluate(() => globalThis.giveUp());
  await sees(page, 'I have a key file');
});

test('a member stays signed in whose tabs leave pages that still read the key', { timeout: 300_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const site = cluster.webUrl();
  const browser = await launch(t, 'wholeChrome');
  await signIn(await open(browser, site), site, await cluster.admit('ada'));
  await Promise.all(['/polls', '/people', '/cluster'].map(async (address) => {
    const page = await open(browser, site);
    for (let visit = 0; visit < VISITS; visit++) await page.goto(`${site}${address}?visit=${visit}`);
    await shows(page, 'Signed in as');
  }));
});

test('a key that the browser fails to commit is reported', { timeout: 300_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const page = await open(await launch(t), `${cluster.webUrl()}/account`);
  await press(page, 'I have a key file');
  await page.evaluate(() => { // as on a full disk, the request succeeds and the transaction fails
    const { put } = IDBObjectStore.prototype;
    IDBObjectStore.prototype.put = function putInVain(...values) {
      const request = put.apply(this, values);
      request.addEventListener('success', () => this.transaction.abort());
      return request;
    };
  });
  const input = await waitFor(page, 'the field for a key file', () => document.querySelector('input[type=file]'));
  await input.uploadFile(await cluster.admit('ada'));
  await shows(page, 'This browser could not store it.');
});
