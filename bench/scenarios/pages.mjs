// How soon the web pages are usable in Chromium, and how many bytes they load.
//
// Fills a cluster with a club of 48 members, and loads the pages with which people arrive, with an
// empty cache and an emulated network. Prints the size of each page, and the time until its button
// or ballot is there.
// It installs the npm packages of tests/process/second-client and tests/web.
//
//   --loads N    loads of each page (default 9)
//   --kbit N     speed of the network in kbit/s (default 10000)
//   --delay MS   delay of each request (default 40)
//   --ballots N  instead, casts so many hidden ballots of each kind, from 1 to 16
//   --members N  instead, counts bytes in an association of this size, from 20 to 10000
//
// --ballots prints the time from the tap until the ballot is sent, and how long the page freezes.
// --members prints the bytes of every page with all its parts unfolded, for a visitor, a member and
// an officer, and what open pages load while all members vote.
/* global document, addEventListener */
import { launch, open, press, sees, signIn, waitFor } from '../../tests/web/support/browser.mjs';
import { fillClub, firstPages, people } from '../../tests/web/support/club.mjs';
import { HiddenPolls } from '../../tests/web/support/hidden.mjs';
import { arrive, settled } from '../../tests/web/support/looks.mjs';
import { Team } from '../../tests/web/support/world.mjs';
import { startCluster } from '../lib/cluster.mjs';
import { digits, median, repeat } from '../lib/figures.mjs';
import { scope } from '../lib/scope.mjs';
import { measureBytes } from './pages/bytes.mjs';

const optionsOf = (count) => Array.from({ length: count }, (_, i) => ({ id: `o${i}`, title: `Option ${i}` }));
const asked = (policy, ...counts) => counts.map((count, i) => ({ id: `q${i}`, title: 'Which?', policy, ...(count > 0 && { options: optionsOf(count) }) }));
const BALLOTS = [['sealed', 'any method', asked('simple-majority', 0)], ['secret', 'yes or no', asked('simple-majority', 0)],
  ['secret', 'approval of 10', asked('approval', 10)], ['secret', 'scores 0 to 10 of 10', asked('marks', 10)], ['secret', 'ranking of 10', asked('ranked', 10)],
  ['secret', 'the largest, 128 cells', asked('approval', 31, 31, 31, 31)]];

const spread = (times) => `${digits(median(times))} ms (median), ${digits(Math.max(...times))} ms (longest)`;

// Runs in the page. Answers each question, and notes the last click and the longest time between two ticks of a timer.
async function fillAndWatch() {
  for (const question of document.querySelectorAll('.ballot .asked')) {
    question.querySelector('.rank, input[type=radio], input[type=checkbox]').click(); // for scores, this abstains, which is the same work
    await new Promise((resolve) => { setTimeout(resolve); }); // the form is rendered again
  }
  let tick = performance.now();
  addEventListener('click', () => {
    tick = performance.now();
    globalThis.watched = { tapped: tick, frozen: 0 };
  }, true);
  setInterval(() => {
    const isMaking = !performance.getEntriesByType('resource').some(({ name }) => name.endsWith('/commands'));
    if (isMaking && globalThis.watched) globalThis.watched.frozen = Math.max(globalThis.watched.frozen, performance.now() - tick);
    tick = performance.now();
  }, 5);
}

async function measureBallots(cluster, browser, { ballots: count, kbit, delay }) {
  const [site, team] = [cluster.webUrl(), new Team(cluster.data, cluster.portBase + 101)];
  const polls = new HiddenPolls(cluster, team);
  for (const id of ['ada', 'ben']) await team.admit(id, { kind: 'person' });
  await team.submit('chair', 'policy.put', { id: 'marks', policy: { title: 'Marks', method: 'score', min: 0, max: 10, pass: [1, 2, '>='] } });
  const page = await open(browser, site, { width: 390 });
  await signIn(page, site, team.keyFile('ada'));
  await page.emulateNetworkConditions({ download: kbit * 125, upload: kbit * 125, latency: delay });
  for (const [at, [hidden, name, questions]] of BALLOTS.entries()) {
    await polls.open(`p${at}`, name, { hidden, questions });
    await polls.ready(`p${at}`);
    const ballots = [];
    while (ballots.length < count) {
      await page.goto(`${site}/polls/p${at}`);
      if (ballots.length > 0) await press(page, 'Change my vote');
      await sees(page, 'Choose an answer');
      await waitFor(page, 'the key', () => Object.keys(localStorage).some((key) => key.includes('trustees'))
        && performance.getEntriesByType('resource').some((entry) => new URL(entry.name).pathname.endsWith('/key')));
      await settled(page);
      await page.evaluate(fillAndWatch);
      await page.$eval('.ballot button.main', (button) => button.click());
      if (await page.$('.ballot h2[tabindex]')) await press(page, 'Cast my vote');
      await sees(page, 'Your vote is in.');
      ballots.push(await page.evaluate(() => ({ frozen: globalThis.watched.frozen,
        ms: performance.getEntriesByType('resource').find((entry) => entry.name.endsWith('/commands')).startTime - globalThis.watched.tapped })));
    }
    console.log(`${hidden}, ${name}: sent after ${spread(ballots.map(({ ms }) => ms))}; frozen for ${spread(ballots.map(({ frozen }) => frozen))}`);
  }
  team.close();
}

async function measurePages(cluster, browser, options) {
  const site = cluster.webUrl();
  const { team, links } = await fillClub(cluster);
  team.close();
  for (const { name, address, usable, isMember } of firstPages(links)) {
    const page = await open(await browser.createBrowserContext(), site, { width: 390 });
    if (isMember) await signIn(page, site, team.keyFile(people.ben));
    await page.emulateNetworkConditions({ download: options.kbit * 125, upload: options.kbit * 125, latency: options.delay });
    const loads = await repeat(options.loads, () => arrive(page, site + address, usable));
    const [first, all] = [loads[0].bytes, loads[0].allBytes].map((bytes) => Math.round(bytes / 1000));
    console.log(`${name}: ${first} kB (${all} kB in the end), usable after ${spread(loads.map(({ ms }) => ms))}`);
    await page.browserContext().close();
  }
}

export default async function (options) {
  if (options.members) return measureBytes(await launch(scope), options);
  const cluster = await startCluster({ web: true, trustees: options.ballots > 0 });
  return (options.ballots ? measureBallots : measurePages)(cluster, await launch(scope), options);
}
