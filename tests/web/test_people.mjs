// Tests how people join, use existing keys, and add and remove a second device, only by keyboard. The long tier repeats this in Firefox.
// The command line uses the key files that the pages save, and the pages use those of the command line.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Cluster, until } from '../process/support/cluster.mjs';
import { byTier } from '../process/support/tier.mjs';
import { fillIn, launch, open, press, sees, shows, signIn, waitFor } from './support/browser.mjs';

const PASSPHRASE = 'correct horse';
const VISITS = byTier(5, 12);

// Returns the text that the page offers for copying under this name.
const copied = (page, name) => page.waitForSelector(`[role=group][aria-label="${name}"]`).then((element) => element.evaluate((found) => found.innerText));

// Starts a browser that saves files in the directory. Returns the browser, and a function that creates a device: a browser context with its own
// storage.
async function launchSaving(t, name, directory) {
  fs.mkdirSync(directory);
  // Firefox's panel of downloads would take the keyboard input.
  const extraPrefsFirefox = { 'browser.download.folderList': 2, 'browser.download.dir': directory, 'browser.download.alwaysOpenPanel': false };
  const browser = await launch(t, name, name === 'firefox' ? { extraPrefsFirefox } : {});
  const downloadBehavior = { policy: 'allow', downloadPath: directory };
  return { browser, newDevice: () => browser.createBrowserContext(name === 'firefox' ? {} : { downloadBehavior }) };
}

// Makes a key in the page, and lets the chair admit its owner by the link. Returns the page and the saved key file.
async function join({ device, site, chair, saved, id }) {
  const page = await open(device, `${site}/keys`);
  await press(page, 'I am new here');
  await fillIn(page, 'Your name', `Kim <b>${id}</b>`);
  await fillIn(page, 'Your id', 'chair');
  await press(page, 'Make my key');
  await sees(page, 'There is already a member chair.');
  await fillIn(page, 'Your id', id);
  await press(page, 'Make my key');
  await press(page, `Save ${id}.key`);
  const file = path.join(saved, `${id}.key`);
  await until('the saved key file', async () => fs.existsSync(file) && fs.statSync(file).size > 0);
  await press(page, 'I have saved it: go on');
  await chair.goto(await copied(page, 'Link for the chair'));
  await sees(chair, `Kim <b>${id}</b> wants to join`);
  await press(chair, 'Admit as a member');
  await sees(chair, 'can vote in all polls that open from now on');
  await press(chair, 'Admit as a member');
  await sees(page, `Signed in as ${id}`);
  return { page, file };
}

// Adds a second device, and then removes its key.
async function addAndRemoveDevice({ page, device, site, id }) {
  const phone = await open(device, `${site}/keys`);
  await press(phone, 'I am a member on another device');
  await fillIn(phone, 'Your id', id);
  await fillIn(phone, 'Name of this device', 'Old phone');
  await press(phone, 'Ask my other device');
  await page.goto(await copied(phone, 'Link for the other device'));
  const letters = await phone.$eval('.check', (element) => element.innerText);
  await sees(page, letters);
  await press(page, 'It shows the same letters');
  await press(page, 'Add this device');
  await sees(phone, `Signed in as ${id}`);
  await press(page, 'Your keys');
  await sees(page, 'Old phone');
  const remove = await waitFor(page, 'the button that removes the old phone',
    () => [...document.querySelectorAll('li')].find((row) => row.innerText.includes('Old phone'))?.querySelector('button.danger'));
  await page.bringToFront();
  await remove.focus();
  await page.keyboard.press('Enter');
  await sees(page, 'can no longer sign as you');
  await press(page, 'Remove “Old phone”');
  await sees(phone, 'The cluster does not accept the key of this browser');
}

async function unlock({ device, site, file, mistaken }) {
  const page = await open(device, `${site}/keys`);
  await press(page, 'I have a key file');
  await (await page.waitForSelector('input[type=file]')).uploadFile(file);
  if (mistaken) {
    await fillIn(page, 'Passphrase of locked', 'wrong horse');
    await press(page, 'Unlock and sign in');
    await sees(page, 'The passphrase is wrong');
  }
  await fillIn(page, 'Passphrase of locked', PASSPHRASE);
  await press(page, 'Unlock and sign in');
  await sees(page, 'Signed in as locked');
}

test('people join, bring their keys, and add and remove devices', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const site = cluster.webUrl();
  const locked = path.join(cluster.directory, 'locked.key');
  const made = await cluster.conclave(['key', 'new', 'locked', '--passphrase', '--passphrase-fd', '0'], { key: locked, input: `${PASSPHRASE}\n` });
  assert.equal(made.status, 0, made.error);
  await cluster.admit('locked');
  await Promise.all(byTier(['chrome'], ['chrome', 'firefox']).map(async (name) => {
    const saved = path.join(cluster.directory, name);
    const { browser, newDevice } = await launchSaving(t, name, saved);
    const chair = await open(browser, site);
    await signIn(chair, site, path.join(cluster.data, 'chair.key'));
    const { page, file } = await join({ device: await newDevice(), site, chair, saved, id: `kim-${name}` });

    // The new member is on the roll of the next poll, and the saved file signs a ballot.
    await cluster.json(['poll', 'open', name, '--title', 'Lunch', '--question', 'pizza,title=Shall there be pizza?', '--for', '1h']);
    const key = path.join(cluster.directory, `${name}.key`);
    fs.writeFileSync(key, fs.readFileSync(file), { mode: 0o600 }); // the command line refuses key files that others can read
    await cluster.json(['vote', name, 'yes'], { key });

    await addAndRemoveDevice({ page, device: await newDevice(), site, id: `kim-${name}` });
    await unlock({ device: await newDevice(), site, file: locked, mistaken: name === 'chrome' });
    assert.deepEqual([page.faults, chair.faults], [[], []]);
  }));
});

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
  const page = await open(browser, site);
  await page.goto(`${site}/keys`);
  await other.evaluate(() => globalThis.giveUp());
  await sees(page, 'I have a key file');
});

test('a member stays signed in whose tabs leave pages that still read the key', { timeout: 300_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const site = cluster.webUrl();
  const browser = await launch(t, 'wholeChrome');
  await signIn(await open(browser, site), site, await cluster.admit('ada'));
  await Promise.all(['/polls', '/members', '/cluster'].map(async (address) => {
    const page = await open(browser, site);
    for (let visit = 0; visit < VISITS; visit++) await page.goto(`${site}${address}?visit=${visit}`);
    await shows(page, 'Signed in as');
  }));
});

test('a key that the browser fails to commit is reported', { timeout: 300_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const page = await open(await launch(t), `${cluster.webUrl()}/keys`);
  await page.evaluate(() => { // as on a full disk, the request succeeds and the transaction fails
    const { put } = IDBObjectStore.prototype;
    IDBObjectStore.prototype.put = function putInVain(...values) {
      const request = put.apply(this, values);
      request.addEventListener('success', () => this.transaction.abort());
      return request;
    };
  });
  const input = await waitFor(page, 'the field for a key file', () => document.querySelector('input[type=file]'));
  await press(page, 'I have a key file');
  await input.uploadFile(await cluster.admit('ada'));
  await shows(page, 'This browser could not store it.');
});
