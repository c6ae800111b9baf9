// Lets the pages of a release store their data in two browsers, and goes on with today's pages.
// The browser `own` has a key, a receipt, the draft of a ballot, and a link that was not handed
// over. The browser `shared` has two members, their languages, and a trust anchor.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import path from 'node:path';
import { Cluster } from '../../process/support/cluster.mjs';
import { versionOf } from '../../process/support/versions.mjs';
import {
  fieldOf,
  fillIn,
  launch,
  open,
  press,
  sees,
  signIn,
  waitFor,
} from '../../web/support/browser.mjs';
import { linkIn } from '../../web/support/people.mjs';
import { scratch } from './files.mjs';
import { noteMade } from './reopen.mjs';

const STORES = ['Default/IndexedDB', 'Default/Local Storage']; // of Chromium's profile

// Lets `use` fill a new browser, whose stores become NAME.tar. Returns the result of `use`.
async function fillBrowser(cluster, name, use) {
  const userDataDir = scratch();
  const browser = await launch({ after() {} }, 'chrome', { userDataDir });
  const result = await use(cluster, browser).finally(() => browser.close());
  const archive = path.join(cluster.directory, `${name}.tar`);
  execFileSync('tar', ['-cf', archive, '-C', userDataDir, ...STORES]);
  return result;
}

function reopenBrowser(t, cluster, name) {
  const userDataDir = scratch();
  execFileSync('tar', ['-xf', cluster.file(`${name}.tar`), '-C', userDataDir]);
  return launch(t, 'chrome', { userDataDir, env: { ...process.env, ...cluster.environment } });
}

async function vote(page, answer) {
  await (await fieldOf(page, answer)).evaluate((field) => field.click());
  await press(page, `Cast my vote: ${answer}`);
  await sees(page, 'Your receipt proves');
}

async function openReceipt(page, site) {
  await page.goto(`${site}/verify`);
  const button = await waitFor(page, 'the stored receipt', () =>
    globalThis.document.querySelector('main li button'),
  );
  await button.click();
}

// Returns the link.
async function fillOwn(cluster, browser) {
  const site = cluster.webUrl();
  const page = await open(browser, site);
  await signIn(page, site, path.join(cluster.data, 'chair.key'));
  await page.goto(`${site}/polls/lunch`);
  await vote(page, 'Yes');
  await page.goto(`${site}/polls/dinner`);
  await (await fieldOf(page, 'No')).evaluate((field) => field.click());
  await press(page, 'Add a reason');
  await (
    await waitFor(page, 'the reason', () => globalThis.document.querySelector('form textarea'))
  ).type('Too late.');
  await waitFor(page, 'the stored draft', () =>
    JSON.stringify(globalThis.localStorage).includes('Too late.'),
  );
  await page.goto(`${site}/people/invite`);
  await fillIn(page, 'Names and email addresses', 'Mira');
  await press(page, 'Invite 1 person as a member');
  return linkIn(page, 'Link for Mira');
}

export async function checkOwn(t, cluster) {
  const site = cluster.webUrl();
  const page = await open(await reopenBrowser(t, cluster, 'own'), `${site}/people/invite`);
  assert.equal(await linkIn(page, 'Link for Mira'), cluster.made.link);
  await openReceipt(page, site);
  await sees(page, 'The ballot was signed with the key in this browser.');
  await page.goto(`${site}/polls/dinner`);
  await press(page, 'Cast my vote: No');
  await sees(page, 'Your vote is in.');
  const [{ a, why }] = (await cluster.json(['ballot', 'show', 'dinner', 'chair'])).answers;
  assert.deepEqual([a, why], ['no', 'Too late.']);
  assert.deepEqual(page.faults, []);
}

// Returns the name under which the anchor is stored.
async function fillShared(cluster, browser) {
  const invite = async (name) => {
    const options = ['--name', name, '--id', name.toLowerCase(), '--site', cluster.webUrl()];
    return (await cluster.json(['invite', ...options])).items[0].link;
  };
  const links = [await invite('Anna'), await invite('Bert')];
  await openPoll(cluster, 'tea');

  const anna = await open(browser, links[0]);
  await press(anna, 'Join as Anna');
  await vote(anna, 'Yes');
  const anchor = await waitFor(anna, 'the anchor', () =>
    Object.keys(globalThis.localStorage).find((name) => name.includes('anchor')),
  ).then((handle) => handle.jsonValue());
  await anna.close();
  const bert = await open(browser, links[1]);
  await sees(bert, 'both stay signed in');
  await bert.select('select.language', 'de');
  await press(bert, 'Als Bert beitreten');
  await sees(bert, 'Ich bin Anna');
  return anchor;
}

export async function checkShared(t, cluster) {
  const site = cluster.webUrl();
  const page = await open(await reopenBrowser(t, cluster, 'shared'), `${site}/polls/tea`);
  await press(page, 'Ich bin Anna');
  await sees(page, 'Signed in as Anna');
  await openReceipt(page, site);
  await sees(page, 'The ballot was signed with the key in this browser.');
  await page.goto(`${site}/polls/tea`);
  await press(page, 'I’m Bert');
  await sees(page, 'Ich bin Anna');
  await page.select('select.language', 'en');
  await sees(page, 'You vote as Bert.');
  await vote(page, 'No');
  const { items } = await cluster.json(['ballot', 'list', 'tea']);
  assert.deepEqual(
    items.map(({ member, answers }) => `${member} ${answers[0].a}`),
    ['anna yes', 'bert no'],
  );

  // The checks above have used the release's anchor, because a damaged one in its place fails them.
  const { anchor } = cluster.made;
  await page.evaluate((name) => globalThis.localStorage.setItem(name, '"damaged"'), anchor);
  await openReceipt(page, site);
  await sees(page, 'Not proven:');
  assert.deepEqual(page.faults, []);
}

function openPoll(cluster, id) {
  const words = `poll open ${id} --title ${id} --for 7d --question q,title=Agreed?`;
  return cluster.json(words.split(' '), { programs: cluster.programs });
}

export async function writeBrowsers(directory, { programs, portBase }) {
  const data = path.join(directory, 'cluster');
  const cluster = new Cluster();
  Object.assign(cluster, { nodes: 3, web: true, directory, data, programs, portBase });
  try {
    await cluster.local('up');
    for (const id of ['lunch', 'dinner']) await openPoll(cluster, id);
    const link = await fillBrowser(cluster, 'own', fillOwn);
    const anchor = await fillBrowser(cluster, 'shared', fillShared);
    noteMade(directory, { portBase, version: await versionOf(cluster), link, anchor });
  } finally {
    await cluster.local('down');
  }
}
