// The part of `bench/run pages` that measures the bytes of every page in a large association.
import { open, signIn } from '../../../tests/web/support/browser.mjs';
import { Crowd, idOf, nameOf } from '../../../tests/web/support/crowd.mjs';
import { allAddresses } from '../../../tests/web/support/looks.mjs';
import { PAGE_BYTES, Traffic } from '../../../tests/web/support/traffic.mjs';
import { pause } from '../../lib/cluster.mjs';
import { printHead, printRow } from '../../lib/figures.mjs';
import { scope } from '../../lib/scope.mjs';

const READERS = { visitor: null, member: idOf(1), officer: 'chair' };
const EXAMPLES = { polls: ['open'], proposals: ['talk'], decisions: ['closed', 'q'], members: [idOf(3)], meetings: ['general'], groups: ['north'] };
const named = (n) => encodeURIComponent(nameOf(n));

// The pages that differ without a constitution.
export const PLAIN = ['/', '/people', '/people/invite', '/chair/open-poll', '/meetings/plain', '/rules', '/rules/start', '/groups/north', '/history', '/reports'];
export const BOUND = [...allAddresses(EXAMPLES), '/polls/closed', '/polls/sealed', '/polls/sealed-open', '/decisions/sealed/q', '/polls/election.council.1-vote',
  '/proposals/election.council.1', '/proposals/motion', '/groups/council', '/members/chair', `/people?q=${named(7)}`, '/people?q=a',
  '/people?invited=1', '/people?status=applicant', '/people?label=west', `/search?q=${named(7)}`, '/search?q=plan', `/verify?poll=closed&member=${idOf(3)}`];

const kB = (bytes) => Math.round(bytes / 1000);

// Returns the traffic of a tab for each reader.
export const openTabs = (browser, crowd) => Promise.all(Object.values(READERS).map(async (member) => {
  const page = await open(await browser.createBrowserContext(), `${crowd.site}/sign-in`);
  if (member) await signIn(page, crowd.site, crowd.keyFile(member));
  return Traffic.of(page);
}));

// Prints a row for each address. Returns the most bytes that a page has needed.
export async function printPages(title, tabs, site, addresses) {
  printHead(`${title}: kB in all (of the API, uncompressed)`, ...Object.keys(READERS));
  let most = 0;
  for (const address of addresses) {
    const sizes = await Promise.all(tabs.map(async (tab) => {
      await tab.visit(site + address);
      await tab.unfold();
      const errors = await tab.page.$$eval('.note.bad[role=alert]', (notes) => notes.map((note) => note.innerText));
      return { ...tab.take(), errors: [...errors, ...tab.page.faults.splice(0)] };
    }));
    const errors = [...new Set(sizes.flatMap((size) => size.errors))].map((error) => ` (shows: ${error.split('\n')[0]})`);
    printRow(address + errors.join(''), ...sizes.map(({ all, api }) => `${kB(all)} (${kB(api)})`));
    most = Math.max(most, ...sizes.flatMap(({ all, api }) => [all, api]));
  }
  return most;
}

// Prints what open pages load while all members vote, in 100 bursts within about 30 seconds.
export async function printLive(tabs, crowd, poll = 'live') {
  await crowd.openPoll(poll, 'Shall we?');
  const addresses = ['/history', '/', `/polls/${poll}`];
  for (const [i, tab] of tabs.entries()) await tab.visit(crowd.site + addresses[i]).then(() => tab.take());
  const begunMs = performance.now();
  const burst = Math.ceil(crowd.voters.length / 100);
  for (let from = 0; from < crowd.voters.length; from += burst) {
    await Promise.all([crowd.vote(poll, crowd.voters.slice(from, from + burst)), pause(300)]);
  }
  printHead(`while all vote, in ${Math.round((performance.now() - begunMs) / 1000)} s`, 'kB of answers', 'kB of events');
  for (const [i, tab] of tabs.entries()) {
    const { api, events } = tab.take();
    printRow(addresses[i], kB(api), kB(events));
  }
}

export async function measureBytes(browser, { members, programs, port }) {
  const crowd = await new Crowd(scope, members, programs).start(port);
  await crowd.fill();
  const tabs = await openTabs(browser, crowd);
  const plain = await printPages('without a constitution', tabs, crowd.site, PLAIN);
  await printLive(tabs, crowd);
  for (const { page } of tabs) await page.goto('about:blank');
  await crowd.constitute();
  const most = Math.max(plain, await printPages('under a constitution', tabs, crowd.site, BOUND));
  console.log(`\nThe largest page with ${members} members: ${kB(most)} kB (aim ${kB(PAGE_BYTES)}${most > PAGE_BYTES ? ', missed' : ''})`);
}
