// Checks the pages of a club that has a constitution and a mailer, as its founder, an officer, a member and a visitor see them. Chromium and
// Firefox must show each page without a fault, and without ids or keys. test_pages.mjs checks the pages of a group without a constitution.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import test from 'node:test';
import { Clock } from '../process/support/clock.mjs';
import { Cluster } from '../process/support/cluster.mjs';
import { byTier } from '../process/support/tier.mjs';
import { fieldOf, fillIn, launch, open, press, sees, signIn, waitFor } from './support/browser.mjs';
import { fillClub, firstPages, people } from './support/club.mjs';
import { fillCouncil } from './support/council.mjs';
import { arrive, faultsOf, FIRST_PAGE_BYTES, keyboardFaultsOf, settled } from './support/looks.mjs';
import { startMail } from './support/mail.mjs';
import { textOf } from './support/people.mjs';

const BOTH = ['chrome', 'firefox'];
const IDS = /m-[0-9a-f]{12}(?!@)|ed25519:/;
// test_pages.mjs has the other two pairs of width and scheme. Firefox cannot change the scheme of an open page.
const VIEWS = { chrome: byTier([[320, 'dark']], [[320, 'dark'], [1280, 'light']]), firefox: [[320]] };

const editFirstRule = async (page) => (await waitFor(page, 'a value to edit', () => document.querySelector('button.value'))).evaluate((button) => button.click());

// Each page is its address, a text that shows that it is complete, and perhaps a step that leads to that text.
const FOUNDER = [
  ['/', 'Set up your group'],
  ['/settings', 'Who may read'],
  ['/rules/start?template=club', 'Who holds office first?'],
];
const OFFICER = [
  ['/', 'Hugo Exemple has lost access'],
  ['/polls/delegates', 'Remind'],
  ['/decisions/board/q', 'A seat took 11 votes.'],
  ['/proposals/rain', 'Why was this taken down?'],
  ['/people', 'Tuuli Esimerkki'],
  ['/people/invite', 'Already a member', (page) => fillIn(page, 'Names and email addresses', 'Nils Exempel, nils@example.org\nAda Example')],
  ['/people/links', 'Poster at the gate'],
  [`/people/recover?member=${people.hugo}`, 'The 16 letters that you hear'],
  [`/members/${people.mira}`, 'Send the invitation again'],
  ['/account', 'A vote has a result', (page) => press(page, 'Choose your emails')],
  ['/rules', 'What it takes to change a rule'],
  ['/rules', 'Put it in the draft', editFirstRule],
  ['/meetings', 'Past meetings and their minutes'],
  ['/search?q=tanks', 'Can the reserve cover'],
  ['/notices', 'Mark all as read'],
  ['/withheld', 'A private phone number.'],
];
const MEMBER = [
  ['/', 'Shall we email you when a vote opens?'],
  ['/polls/fee', 'Result so far'],
];
const openAll = async (page) => {
  await waitFor(page, 'a part to open', () => document.querySelector('main details'));
  await settled(page);
  await page.$$eval('main details', (parts) => parts.forEach((part) => { part.open = true; }));
};
const COUNCIL = [
  ['/', 'Chosen: Ada Example and Carla Muster'],
  ['/proposals', 'Waiting for a vote'],
  ['/proposals/cache', 'unless somebody objects'],
  ['/proposals/tabs', 'Reviewers objected, so it went to the step “vote”.', openAll],
  ['/proposals/boat', 'The vote failed, so it was postponed.'],
  ['/', 'Not adopted: needs 3 yes, has 2'],
  ['/proposals/dues', 'First we decide on Dues of 30.'],
  ['/proposals/dues/attach?track=change', 'The text as it should be'],
  ['/polls/more-vote', 'What it changes'],
  ['/meetings/spring', '1 of 3 present'],
  ['/meetings/spring/minutes', 'Amendment “Dues of 30”: not decided at this meeting.'],
  ['/proposals/election.auditor.1', 'Nominations are open until'],
  ['/proposals/ben-auditor', 'Will be on the ballot'],
  ['/proposals/election.council.1', 'Not elected'],
  ['/polls/election.council.1-vote', 'Ben Sample gets no seat, because too many holders would have the same affiliation; elected: Ada Example and Carla Muster'],
  ['/groups/council', 'at most 1 with one affiliation'],
  ['/rules', 'reviewers objected, it goes to “vote”', openAll],
];
const visitorPages = ({ invitation, open: openLink }) => [
  ['/', 'Only members can read here.'],
  [`/join#${invitation}`, 'Join as Mira Primer'],
  [`/join#${openLink}`, 'Ask to join'],
  ['/sign-in', 'I lost access', (page) => press(page, 'I have a recovery code')],
  ['/lost', 'Email me a link'],
  ['/lost/stop', 'Keep your account'],
];

// Returns a page in a context of its own, which is signed in with the key file if there is one.
async function pageOf(browser, site, keyFile) {
  const page = await open(await browser.createBrowserContext(), `${site}/sign-in`);
  if (keyFile) await signIn(page, site, keyFile);
  return page;
}

async function checkPages(page, site, browserName, who, pages) {
  const faults = [];
  for (const [address, text, step] of pages) {
    const name = `${who}, ${address.replace(/#.*/, '')}, ${text}`;
    await page.goto('about:blank'); // otherwise a new fragment would not load the page
    await page.goto(site + address);
    await step?.(page);
    await sees(page, text);
    await settled(page);
    faults.push(...await faultsOf(page, name, VIEWS[browserName]));
    if (IDS.test(await textOf(page))) faults.push(`${name}: shows ${IDS.exec(await textOf(page))}`);
    if (browserName === 'chrome') faults.push(...await keyboardFaultsOf(page, name)); // in Firefox, Tab leads out of the page for good
  }
  await page.browserContext().close();
  assert.deepEqual(faults, []);
}

// The browsers report each violation of this policy as a fault of the page.
async function checkPolicy(site, pages) {
  for (const [address] of pages) {
    const policy = (await fetch(site + address, { headers: { Accept: 'text/html' } })).headers.get('Content-Security-Policy');
    assert.match(policy, /^default-src 'none'; script-src 'self'; style-src 'self';.* require-trusted-types-for 'script'/, address);
    assert.doesNotMatch(policy, /unsafe|\*|https?:/, address);
  }
}

async function findSeededFaults(browser, site) {
  const page = await pageOf(browser, site);
  await page.evaluate(() => {
    const add = (tag, more) => document.querySelector('main').append(Object.assign(document.createElement(tag), { textContent: 'seeded', ...more }));
    add('p', { style: 'width: 1em' });
    add('button', { tabIndex: -1 });
    add('button', { style: 'outline: none' });
    add('button', { style: 'position: fixed; bottom: 0' });
    document.head.append(Object.assign(document.createElement('style'), { textContent: 'p { color: red }' }));
  });
  const found = [...await faultsOf(page, 'seeds', [[320]]), ...await keyboardFaultsOf(page, 'seeds')].join('\n');
  for (const fault of [/broken word: seeded/, /not reached/, /no focus ring/, /focus is covered/, /Content.Security.Policy/]) assert.match(found, fault);
  await page.browserContext().close();
}

// Arabic has the largest catalogue.
async function checkSizes(t, browser, site, { team, links }) {
  const [visitor, member] = [await pageOf(browser, site), await pageOf(browser, site, team.keyFile(people.ben))];
  const sizes = [];
  for (const language of ['en', 'ar']) {
    for (const { name, address, usable, isMember } of firstPages(links)) {
      const page = isMember ? member : visitor;
      if (await page.evaluate(() => document.documentElement.lang) !== language) {
        await Promise.all([page.waitForNavigation(), page.select('select.language', language)]);
      }
      sizes.push({ name, language, bytes: (await arrive(page, site + address, usable)).bytes });
    }
  }
  t.diagnostic(sizes.map(({ name, language, bytes }) => `${name} (${language}): ${bytes} bytes`).join(', '));
  assert.deepEqual(sizes.filter(({ bytes }) => bytes < 10_000 || bytes >= FIRST_PAGE_BYTES), []);
  for (const page of [visitor, member]) await page.browserContext().close();
}

async function checkHome(browser, site, { team }) {
  const page = await pageOf(browser, site, team.keyFile(people.ben));
  await page.goto(site);
  await sees(page, 'Good to know');
  await sees(page, 'Jonas Example is getting access again');
  await sees(page, '3 things need you.'); // two votes and the notices, but no discussion, answer or recovery of somebody else
  assert.equal(await page.$eval('.count > [aria-hidden]', (count) => count.textContent), '3');
  await page.browserContext().close();
}

// The first vote of an invitee is a secret one, in a club where only members may read.
async function voteSecretly(browser, site, { team, links }) {
  const title = 'Shall Ben keep the keys of the shed?';
  await team.submit(people.ada, 'poll.open', { id: 'keys', title, hidden: 'secret', open_for_ms: 3_600_000, questions: [{ id: 'q', title, policy: 'majority' }] });
  const page = await open(await browser.createBrowserContext(), `${site}/join#${links.invitation}`);
  await press(page, 'Join as Mira Primer');
  await sees(page, 'This vote is secret.');
  await (await fieldOf(page, 'Yes')).click();
  await press(page, 'Cast my vote: Yes');
  await sees(page, 'Your receipt proves');
  await checkPages(page, site, 'chrome', 'an invitee', [['/polls/keys', 'Zora Founder', (own) => press(own, 'Who are the trustees?')]]);
}

test('the pages of a club', { timeout: 1_500_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true, trustees: true });
  const site = cluster.webUrl();
  const relay = await startMail(t, cluster);
  const browsers = { chrome: await launch(t), firefox: await launch(t, 'firefox') };
  const check = async (who, keyFile, pages, names = BOTH) => {
    for (const name of names) {
      await t.test(`${who} in ${name}`, async () => checkPages(await pageOf(browsers[name], site, keyFile), site, name, who, pages));
    }
  };
  await check('the founder', path.join(cluster.data, 'chair.key'), FOUNDER, byTier(['chrome'], BOTH));
  const club = await fillClub(cluster, relay);
  t.after(() => club.team.close());
  await check('an officer', club.team.keyFile(people.ada), OFFICER, byTier(['chrome'], BOTH));
  await check('a member', club.team.keyFile(people.ben), MEMBER);
  await check('a visitor', null, visitorPages(club.links));
  await t.test('each page has a strict security policy', () => checkPolicy(site, [...FOUNDER, ...OFFICER, ...visitorPages(club.links)]));
  await t.test('the checks find seeded faults', () => findSeededFaults(browsers.chrome, site));
  await t.test('Home counts only what needs the member', () => checkHome(browsers.chrome, site, club));
  await t.test('each first page has less than 100 kB', (size) => checkSizes(size, browsers.chrome, site, club));
  await t.test('an invitee joins and casts a secret ballot', () => voteSecretly(browsers.chrome, site, club));
});

async function restartPostponed(page, site) {
  await page.goto(`${site}/proposals/boat`);
  await press(page, 'Choose what happens');
  await fillIn(page, 'Reason', 'Boats are cheaper now.');
  await press(page, 'Start it again');
  await (await page.waitForSelector('.ask button.main')).click();
  await sees(page, 'The vote is open until');
}

test('the pages of routes, meetings and elections', { timeout: 1_500_000 }, async (t) => {
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'conclave-clock-'));
  const clock = new Clock(path.join(directory, 'offset'));
  const cluster = await Cluster.start(t, 3, { web: true, environment: clock.environment });
  const site = cluster.webUrl();
  const team = await fillCouncil(cluster, clock);
  const browser = await launch(t, 'chrome', { env: { ...process.env, ...clock.environment } });
  t.after(() => team.close());
  t.after(() => fs.rmSync(directory, { recursive: true }));
  const adasPage = () => pageOf(browser, site, team.keyFile('ada'));
  await t.test('each page explains its state', async () => checkPages(await adasPage(), site, 'chrome', 'a core member', COUNCIL));
  await t.test('the author starts a postponed proposal again', async () => restartPostponed(await adasPage(), site));
});
