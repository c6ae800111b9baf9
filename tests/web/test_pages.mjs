// Checks every page in both colour schemes, on a phone and on a desktop: it must be accessible, and no script may fail. Also checks the size of the
// first page, navigation by keyboard, and what the pages show when nodes fail.
//
// CONCLAVE_SCREENSHOTS=DIR saves pictures of all pages there.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Cluster, until } from '../process/support/cluster.mjs';
import { fill, fillOptions } from './support/world.mjs';
import { fillHidden } from './support/hidden.mjs';
import { allAddresses, arrive, faultsOf, FIRST_PAGE_BYTES, settled } from './support/looks.mjs';
import { inspect, launch, open, press, shows, signIn } from './support/browser.mjs';

const FIRST_PAGE_MS = 30_000; // tests share the processors: `bench/run pages` measures the time
const TABS = process.env.CONCLAVE_SCREENSHOTS ? 1 : 3; // browsers paint only the tab in front
/** The values for ":id" in the addresses of pages, by the part of the path before it. */
const EXAMPLES = { polls: ['lunch'], proposals: ['H-002'], decisions: ['H-001-vote', 'H-001'], members: ['bob'], meetings: ['weekly'], tasks: ['1'],
  policies: ['simple-majority'], tracks: ['hive'], groups: ['chair'] };
/** Without a query, these pages say that the link is incomplete. */
const INCOMPLETE = ['/keys/add', '/people/recover'];
const MORE = ['/no-such-page', '/search?q=threads', '/polls/H-001-vote', '/polls/retreat', '/polls/autumn', '/proposals/H-001', '/verify?poll=lunch&member=cleo',
  '/polls/ballot-box', '/polls/twice', '/decisions/revised/q', '/polls/ranking'];

async function checkAll(browser, site) {
  const left = [...MORE, ...allAddresses(EXAMPLES)];
  const faults = [];
  await Promise.all(Array.from({ length: TABS }, async () => {
    const page = await open(browser, site);
    for (let address = left.shift(); address !== undefined; address = left.shift()) {
      await page.goto(site + address);
      await settled(page);
      const errors = await page.$$eval('.note.bad[role=alert]', (notes) => notes.map((note) => note.innerText));
      if (!INCOMPLETE.includes(address)) faults.push(...errors.map((error) => `${address} shows: ${error}`));
      faults.push(...await faultsOf(page, address));
    }
    await page.close();
  }));
  assert.deepEqual(faults, []);
}

/** Adds faults to a page, and expects that the check finds each of them. */
async function findSeededFaults(browser, site) {
  const page = await open(browser, `${site}/calendar`, { width: 320 });
  await settled(page);
  const seeds = {
    'button-name': () => document.createElement('button'),
    'image-alt': () => Object.assign(document.createElement('img'), { src: '/icon.svg', width: 20 }),
    'color-contrast': () => Object.assign(document.createElement('p'), { textContent: 'hard to read', style: 'color: #999; background: #ddd' }),
    'wider than the window': () => Object.assign(document.createElement('p'), { textContent: 'wide', style: 'width: 400px' }),
  };
  for (const [fault, make] of Object.entries(seeds)) {
    await page.evaluate(`{ const seed = (${make})(); seed.id = 'seed'; document.querySelector('main').append(seed); }`);
    const found = await inspect(page);
    assert.ok(found.some((line) => line.startsWith(fault)), `${fault} was not found, but: ${found}`);
    await page.evaluate(() => document.getElementById('seed').remove());
  }
  assert.deepEqual(await inspect(page), []);
  await page.close();
}

async function checkFirstPage(browser, site) {
  const context = await browser.createBrowserContext(); // has its own, empty cache
  const { allBytes: bytes, ms } = await arrive(await context.newPage(), site, 'h1');
  assert.ok(bytes > 10_000 && bytes < FIRST_PAGE_BYTES, `the first page has ${bytes} bytes`);
  assert.ok(ms < FIRST_PAGE_MS, `the first page is usable after ${ms} ms`);
  await context.close();
  return `first page: ${bytes} bytes, usable after ${Math.round(ms)} ms`;
}

const focused = (page) => page.evaluate(() => document.activeElement.textContent);

/** Follows a link by keyboard, and goes back. The heading of the new page must get the focus, and then the link again, at the same scroll position. */
async function navigateByKeyboard(browser, site) {
  const page = await open(browser, `${site}/calendar?show=all`, { width: 320, height: 500 });
  await settled(page);
  const link = await page.waitForSelector('main a[href="/meetings/weekly"]');
  const scrolled = 120;
  await page.evaluate((y) => scrollTo(0, y), scrolled);
  await link.evaluate((element) => element.focus({ preventScroll: true }));
  await page.keyboard.press('Enter');
  await page.waitForFunction(() => document.activeElement.matches('h1') && document.title === 'Weekly meeting · local');
  assert.deepEqual([await focused(page), await page.evaluate(() => scrollY)], ['Weekly meeting', 0]);
  await page.goBack();
  await page.waitForFunction((y) => Math.abs(scrollY - y) < 2 && document.title.startsWith('Calendar'), {}, scrolled);
  assert.equal(await focused(page), 'Weekly meeting');
  assert.deepEqual(page.faults, []);
  await page.close();
}

/** Unfolds what can influence voters: the forecast of a poll, and what stands out in its votes. Nothing of this may be loaded before. */
async function unfoldInsight(browser, site) {
  const page = await open(browser, `${site}/polls/lunch`);
  const loaded = () => page.evaluate(() => performance.getEntriesByType('resource').some(({ name }) => name.includes('/insights')));
  await settled(page);
  assert.equal(await loaded(), false);
  await press(page, 'Show the expected turnout, and what stands out');
  await shows(page, 'There is no forecast of the turnout, because too few comparable votes have ended.');
  await shows(page, 'Nothing stands out.');
  assert.equal(await loaded(), true);
  assert.deepEqual(await faultsOf(page, '/polls/lunch#insight'), []);
  await page.close();
}

/** Saves a report as CSV. A title that a spreadsheet would interpret as a formula must remain text. */
async function saveReport(browser, site, directory) {
  const page = await open(browser, `${site}/reports`);
  const session = await page.createCDPSession();
  await session.send('Browser.setDownloadBehavior', { behavior: 'allow', downloadPath: directory });
  await (await page.waitForSelector('::-p-text(Decisions as CSV)')).evaluate((control) => control.click());
  const file = path.join(directory, 'report-week-decisions.csv');
  await until('the CSV file', () => fs.existsSync(file) && fs.statSync(file).size > 0); // the browser reserves the name with an empty file
  const lines = fs.readFileSync(file, 'utf8').split('\r\n');
  assert.equal(lines[0], '\ufeffdecision,title,proposal,outcome,opened,closed,voted,of,arithmetic');
  assert.match(lines.find((line) => line.startsWith('formula/')) ?? '', /^formula\/sum,"?'=1\+1"?,/);
  await page.close();
}

/** Kills nodes. The page must show them and the command that helps, even without a quorum, and later that the cluster is healthy again. */
async function watchCluster(browser, site, cluster) {
  const page = await open(browser, `${site}/cluster`);
  await shows(page, 'Healthy: all 3 nodes are up');
  process.kill(cluster.pid(3), 'SIGKILL');
  const killed = performance.now();
  await shows(page, 'Degraded, 2 of 3');
  const shownMs = Math.round(performance.now() - killed);
  await shows(page, 'systemctl start conclaved');
  await cluster.local('kill', '2');
  await shows(page, 'No quorum, 1 of 3');
  await shows(page, 'Nothing is decided until 2 of 3 voting nodes are up');
  assert.deepEqual([await inspect(page), page.faults], [[], []]);
  await cluster.local('up');
  await shows(page, 'Healthy: all 3 nodes are up');
  await page.close();
  return `a dead node is shown after ${shownMs} ms`;
}

test('pages', { timeout: 1_500_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true, trustees: true });
  const team = await fill(cluster.data, cluster.portBase + 101);
  await fillOptions(team);
  await fillHidden(cluster, team);
  await team.submit('chair', 'poll.open', { id: 'formula', title: '=1+1', open_for_ms: 60_000, questions: [{ id: 'sum', title: '=1+1', policy: 'simple-majority' }] });
  await team.submit('chair', 'poll.close', { id: 'formula' });
  team.close();
  const browser = await launch(t);
  const site = cluster.webUrl();
  t.diagnostic(await checkFirstPage(browser, site));
  const first = await open(browser, site);
  await signIn(first, site, path.join(cluster.data, 'ada.key'));
  await first.close();
  await t.test('every page is accessible and fits a phone', () => checkAll(browser, site));
  await t.test('the check finds seeded faults', () => findSeededFaults(browser, site));
  await t.test('navigation by keyboard', () => navigateByKeyboard(browser, site));
  await t.test('the forecast of a poll is shown on demand', () => unfoldInsight(browser, site));
  await t.test('a report as CSV', () => saveReport(browser, site, cluster.directory));
  await t.test('the page of the cluster follows its nodes', async () => t.diagnostic(await watchCluster(browser, site, cluster)));
});
