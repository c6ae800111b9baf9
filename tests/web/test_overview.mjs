// The pages that give an overview: Home, the search, History, Reports, and a meeting with its record.
import assert from 'node:assert/strict';
import { randomBytes, sign } from 'node:crypto';
import test from 'node:test';
import { keyOf } from '../chaos/lib/rpc.mjs';
import { Cluster, until } from '../process/support/cluster.mjs';
import { choose, fieldOf, fillIn, inspect, launch, open, press, sees, signIn, waitFor } from './support/browser.mjs';
import { Team } from './support/world.mjs';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
/** A meeting must be called for the future, also when a busy machine applies the command late. */
const LEAD_MS = 10_000;
/** Members whose ids say nothing about them, like those of invited people. */
const PEOPLE = { 'm-wang': '王示例', 'm-soren': 'Søren Eksempel', 'm-nur': 'نور مثال' };

const textOf = (page, selector = 'main') => page.$eval(selector, (element) => element.innerText);
const valueOf = async (page, label) => (await fieldOf(page, label)).evaluate((field) => field.value);
const yesNo = (id, title) => ({ id, title, open_for_ms: DAY_MS, questions: [{ id: 'q', title, policy: 'simple-majority' }] });
const cast = (team, member, poll, a) => team.submit(member, 'ballot.cast', { poll, answers: [{ q: 'q', a }] });

/** Holds a meeting that is still running, with one vote: three of the five members take part. */
async function holdMeeting(team) {
  await team.admit('m-ada', { name: 'Ada Lind', kind: 'person', roles: ['chair'] });
  for (const [id, name] of Object.entries(PEOPLE)) await team.admit(id, { name, kind: 'person' });
  await team.submit('m-ada', 'poll.open', yesNo('p-bees', 'Two beehives'));
  const at = Date.now() + LEAD_MS;
  await team.submit('m-ada', 'meeting.call', { id: 'spring', title: 'Spring meeting', at, for_ms: 2 * HOUR_MS, agenda: ['Welcome', 'poll/p-bees'] });
  await until('the meeting begins', () => Date.now() > at, 2 * LEAD_MS);
  for (const [member, answer] of [['m-wang', 'yes'], ['m-soren', 'yes'], ['m-nur', 'no']]) await cast(team, member, 'p-bees', answer);
  await team.submit('m-ada', 'poll.close', { id: 'p-bees' });
}

async function beginWithChecklist({ page, site }) {
  await page.goto(site);
  await sees(page, 'Set up your group');
  await sees(page, 'Adopted, 2 to 1');
  await press(page, 'Hide this list');
  await waitFor(page, 'no checklist', () => !document.body.innerText.includes('Set up your group'));
}

async function startVoteFromHome({ page, site, team }) {
  await page.goto(site);
  await team.submit('m-soren', 'proposal.submit', { id: 'P-1', title: 'Collect rainwater', body: 'We put a Zisterne behind the shed.' });
  await sees(page, 'Collect rainwater');
  await press(page, 'Start the vote');
  await waitFor(page, 'the form for this proposal', () => location.pathname === '/chair/open-poll' && location.search === '?proposal=P-1');
}

async function showWhatWaits({ page, site, team }) {
  await team.submit('m-ada', 'poll.open', yesNo('p-fee', 'Raise the fee'));
  await team.submit('m-nur', 'comment.add', { on: 'proposal/P-1', kind: 'question', body: '@m-ada, how large is the Zisterne?' });
  await page.goto(site);
  await sees(page, 'نور مثال asked you a question');
  assert.deepEqual(await page.$$eval('main a[href*="#comment-"] b bdi', (names) => names.map((name) => name.textContent)), ['نور مثال']);
  await press(page, 'Read and vote');
  await waitFor(page, 'the page of the vote', () => location.pathname === '/polls/p-fee');
}

async function search({ page, site }) {
  const find = async (words, expected) => {
    const field = await page.waitForSelector('input[type=search]');
    await field.evaluate((input) => { input.focus(); input.select(); });
    await page.keyboard.type(`${words}\n`);
    await sees(page, expected);
    return page.$$eval('main .list a', (links) => links.map((link) => link.getAttribute('href').replace(/\d+$/, 'N')));
  };
  await page.goto(site);
  await press(page, 'Search');
  await waitFor(page, 'the focus in the field', () => document.activeElement.type === 'search');
  assert.deepEqual(await find('zisterne', 'behind the shed'), ['/proposals/P-N', '/proposals/P-1#comment-N']);
  assert.deepEqual(await page.$$eval('mark', (marks) => marks.map((mark) => mark.textContent)), ['Zisterne', 'Zisterne']);
  assert.deepEqual(await inspect(page), []);
  assert.deepEqual(await find('示例', '王示例'), ['/members/m-wang']);
  assert.deepEqual(await find('beehives', 'Two beehives'), ['/decisions/p-bees/q']);
  assert.deepEqual(await find('spring', 'Spring meeting'), ['/meetings/spring']);
  assert.deepEqual(await find('a(b [', 'Nothing was found for “a(b [”.'), []);
}

async function readHistory({ page, site, team }) {
  const { publicKey: key, privateKey } = keyOf(randomBytes(32));
  const statement = Buffer.concat([Buffer.from('conclave member.add-key v1\n'), team.cluster, key, Buffer.from('m-soren')]);
  await team.submit('m-soren', 'member.add-key', { key, proof: sign(null, statement, privateKey) });
  await team.submit('m-wang', 'member.rename', { name: '王小明' });
  await page.goto(`${site}/history`);
  for (const sentence of ['Søren Eksempel added a device.', '王示例 is now called 王小明.', 'نور مثال became a member.', '3 ballots were cast on Two beehives.',
    'Ada Lind called the meeting Spring meeting.', 'نور مثال asked a question about Collect rainwater.', 'The vote Two beehives closed']) await sees(page, sentence);
  assert.doesNotMatch(await textOf(page), /\b[mpP]-\w|\w\.(changed|added|opened|closed)|cannot describe|Eksempel was updated/);
  assert.ok((await page.$$eval('main li bdi', (names) => names.map((name) => name.textContent))).includes('نور مثال'));
}

/** In this zone the day began between one and two hours ago, so a column of the last 24 hours would lie mostly in yesterday. */
async function readReportAtNight({ browser, site }) {
  const ahead = (37 - new Date().getUTCHours()) % 24 - 12;
  const timeZone = `Etc/GMT${ahead > 0 ? '-' : '+'}${Math.abs(ahead)}`;
  const page = await open(browser, site);
  await page.emulateTimezone(timeZone);
  await page.goto(`${site}/reports`);
  await sees(page, 'Søren Eksempel');
  const rows = await page.$$eval('.chart', (charts) => [...charts.find((chart) => chart.textContent.includes('What happened when')).querySelectorAll('tbody tr')]
    .map((row) => [...row.cells].slice(0, 2).map((cell) => cell.textContent)));
  const dayOf = (ms) => new Date(ms).toLocaleDateString('en-US', { timeZone, day: 'numeric', month: 'short' });
  assert.deepEqual(rows.slice(-2), [[dayOf(Date.now() - DAY_MS), '0'], [dayOf(Date.now()), '3']]);
  await sees(page, 'Ada Lind opens 2 polls: “Two beehives” and “Raise the fee”');
  assert.doesNotMatch(await textOf(page), /\bm-\w/);
  await page.close();
}

async function keepMinutes({ page, site }) {
  const present = () => page.$$eval('.present a', (links) => links.map((link) => link.innerText.trim()).sort());
  await page.goto(`${site}/meetings/spring`);
  await sees(page, 'Adopted, 2 to 1');
  assert.match(await textOf(page, '.topics > li:nth-child(2)'), /^Two beehives[^]*Adopted, 2 to 1/);
  await sees(page, 'Søren Eksempel');
  assert.deepEqual(await present(), ['Søren Eksempel', 'نور مثال', '王小明']);
  await press(page, 'Note that I am here');
  await waitFor(page, 'a fourth member', () => document.querySelectorAll('.present a').length === 4);
  await press(page, 'Write the minutes');
  assert.match(await valueOf(page, 'Minutes'), /^## Minutes of .*\d{4}[^]*Took part: Ada Lind, .*Søren Eksempel[^]*### 1\. Welcome[^]*Two beehives – \*\*Adopted, 2 to 1\*\*$/);
  await press(page, 'Publish the minutes');
  await waitFor(page, 'the minutes among the notes', () => [...document.querySelectorAll('.thread strong')].some((part) => part.textContent === 'Adopted, 2 to 1'));

  await page.emulateMediaType('print');
  const printed = await textOf(page);
  assert.doesNotMatch(printed, / ago|\bnow\n/);
  assert.match(printed, new RegExp(`${new Date().getFullYear()} at \\d+:\\d\\d.* \\w+`));
  await page.emulateMediaType(null);
}

async function keepDraftOfMeeting({ page, site }) {
  const begins = `${new Date().getFullYear() + 1}-03-02T18:00`;
  await page.goto(`${site}/chair/meeting`);
  await fillIn(page, 'Title', '夏季会议');
  await choose(page, 'Begins', begins);
  await fillIn(page, 'Agenda', 'Compost');
  await page.reload();
  await sees(page, 'This browser keeps your draft.');
  assert.deepEqual([await valueOf(page, 'Title'), await valueOf(page, 'Begins'), await valueOf(page, 'Agenda')], ['夏季会议', begins, 'Compost']);
  await press(page, 'Call the meeting');
  await sees(page, 'Everybody sees it in the calendar.');
  await press(page, 'Yes: Call the meeting');
  await sees(page, 'When and where');
  assert.equal(await textOf(page, 'h1'), '夏季会议');
  await page.goto(`${site}/chair/meeting`);
  assert.equal(await valueOf(page, 'Title'), '');
}

// Addresses that the navigation does not show, with the heading of each.
async function followAddresses({ page, site }) {
  const headings = { 'polls': 'All votes', 'decisions?all&q=bee': 'Decisions', 'people?q=Lind': 'People',
    'chair/polls/p-fee': 'Close or cancel', 'proposals?show=all&search=rain': 'Proposals', 'tasks?show=all': 'Tasks' };
  for (const [address, heading] of Object.entries(headings)) {
    await page.goto(`${site}/${address}`);
    await waitFor(page, `"${heading}" at /${address}`, (wanted) => document.querySelector('h1')?.innerText === wanted, heading);
    assert.equal(new URL(page.url()).search, new URL(address, site).search);
  }
}

test('overviews', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  await holdMeeting(team);
  const [browser, site] = [await launch(t), cluster.webUrl()];
  const page = await open(browser, site);
  await signIn(page, site, team.keyFile('m-ada'));
  const world = { browser, page, site, team };
  await t.test('Home begins with a checklist for chairs', () => beginWithChecklist(world));
  await t.test('a chair starts the vote on a proposal from Home', () => startVoteFromHome(world));
  await t.test('Home shows the next vote, and who asks', () => showWhatWaits(world));
  await t.test('one search finds texts, people, decisions and meetings', () => search(world));
  await t.test('History has sentences with names and titles', () => readHistory(world));
  await t.test('charts put the events of a night on their own day', () => readReportAtNight(world));
  await t.test('a meeting has results, attendance and minutes, and prints full dates', () => keepMinutes(world));
  await t.test('the form of a meeting survives a reload', () => keepDraftOfMeeting(world));
  await t.test('addresses keep their queries', () => followAddresses(world));
  assert.deepEqual(page.faults, []);
});
