// One whole meeting of a club, from its agenda to its minutes, on a phone, by command and over MCP. Each vote closes when all have voted, and a
// motion closes the debate, so nothing depends on the speed of the machine. CONCLAVE_SCREENSHOTS=DIR saves pictures and the printed minutes there.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { askAgent, call } from '../mcp/support/ask.mjs';
import { Cluster, until } from '../process/support/cluster.mjs';
import { inspect, launch, open, press, sees, signIn } from './support/browser.mjs';
import { settled } from './support/looks.mjs';
import { tick } from './support/rules.mjs';
import { Team } from './support/world.mjs';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const NAMES = { ada: 'Ada Example', ben: 'Ben Sample', carla: 'Carla Muster' };
const AMENDS = 'Amendment to “Keep bees by the orchard”';
const pictures = process.env.CONCLAVE_SCREENSHOTS;

const second = { name: 'second', kind: 'review', by: ['members'], approvals: 1, objections: 'ignore', within: DAY_MS, keep_reviews: true };
const vote = { name: 'vote', kind: 'vote', policy: 'floor', open_for: HOUR_MS, meeting: {} };
const debate = { name: 'debate', kind: 'discussion', at_least: HOUR_MS, at_most: 2 * HOUR_MS, late: 'next', meeting: {},
  takes: ['amend-motion', 'postpone', 'close-debate'] };
const file = {
  title: 'Bylaws', default_category: 'motion', groups: { president: { initial: ['chair'] } }, powers: { meetings: ['president'] },
  policies: {
    floor: { method: 'yesno', conditions: ['present > 1/2 of roll else no_quorum', 'yes > no'], close_when: 'missing < 1' },
    mail: { method: 'yesno', pass: [2, 3, '>='] },
  },
  tracks: {
    motion: { categories: ['motion'], steps: [second, debate, vote] },
    'amend-motion': { effects: [{ 'proposal.amend': {} }], steps: [second, vote] },
    postpone: { effects: [{ 'proposal.move': { to: 'postpone' } }], steps: [second, vote] },
    'close-debate': { effects: [{ 'proposal.move': { to: 'vote' } }], steps: [second, vote] },
    bylaws: { may: ['rules'], steps: [{ name: 'vote', kind: 'vote', policy: 'mail', open_for: DAY_MS }] },
  },
};

async function check(page, name) {
  assert.deepEqual(await inspect(page), [], name);
  if (pictures) await page.screenshot({ path: path.join(pictures, `sitting-${name}.png`), fullPage: true });
}

async function move({ team }, author, seconder, fields) {
  await team.submit(author, 'proposal.submit', { body: '', ...fields });
  await team.submit(seconder, 'proposal.review', { id: fields.id, verdict: 'approve' });
}

// Waits for the vote on a proposal, and casts the ballots of `answers`, which has an answer for each member.
async function cast({ cluster, team }, id, answers) {
  const poll = await until(`the vote on ${id}`, async () => (await cluster.json(['proposal', 'show', id])).step.poll);
  for (const [member, a] of Object.entries(answers)) await team.submit(member, 'ballot.cast', { poll, answers: [{ q: id, a }] });
}

const stands = ({ cluster }, id, state) => until(`${id} is ${state}`, async () => (await cluster.json(['proposal', 'show', id])).step.state === state);
const ALL_YES = { chair: 'yes', ada: 'yes', ben: 'yes', carla: 'yes' };

async function prepare(world) {
  const { cluster, team, page, site } = world;
  await move(world, 'ben', 'carla', { id: 'bees', title: 'Keep bees by the orchard', body: 'We keep two hives behind the hedge.\n\n<b>Noor</b> looks after them.' });
  await move(world, 'carla', 'ben', { id: 'gate', title: 'Paint the gate', body: 'We paint it green.' });
  await page.goto(`${site}/proposals/bees`);
  await sees(page, 'A meeting of all members, which nobody has called yet');
  const meeting = { id: 'spring', title: 'Spring meeting', for_ms: 3 * HOUR_MS, place: 'The big shed', agenda: ['Welcome', 'The work day in April'] };
  await team.submit('chair', 'meeting.call', { ...meeting, at: Date.now() + DAY_MS });
  await page.reload();
  await sees(page, 'This waits for the meeting on');
  await press(page, 'Go to the meeting');
  await sees(page, 'The step “Debate” begins at this meeting.');
  await check(page, 'before');
  assert.match((await cluster.conclave(['proposal', 'show', 'bees'])).out, /the meeting on \w+day, /);
  assert.match((await cluster.conclave(['meeting', 'show', 'spring'])).out, /bees: Keep bees by the orchard \(debate\)/);
  assert.match((await cluster.conclave(['meeting', 'attend', 'spring'])).error, /you can arrive from/);
  const begin = () => team.submit('chair', 'meeting.update', { id: 'spring', at: Date.now() + 2000 }).then(() => true, (error) => assert.match(error.message, /cannot begin/));
  await until('the meeting has its new time', begin);
}

async function arrive({ cluster, team, page }) {
  await press(page, 'I am here');
  await sees(page, 'You are present');
  await team.submit('ben', 'meeting.attend', { id: 'spring' });
  await sees(page, '2 of 4 present');
  await sees(page, 'There is no quorum');
  await cluster.json(['meeting', 'attend', 'spring']);
  const isListed = async () => /^since \d\d:\d\d +meeting +Spring meeting \(has begun\)/m.test((await cluster.conclave(['todo'])).out);
  await until('the to-do list has the running meeting', isListed);
  const { responses: [{ result: todo }] } = await askAgent(cluster, team.keyFile('carla'), [call('todo')]);
  const { settle } = todo.structuredContent.items.find((item) => item.do.startsWith('The meeting has begun.'));
  assert.deepEqual(settle, { tool: 'meeting_attend', arguments: { id: 'spring' } });
  await askAgent(cluster, team.keyFile('carla'), [call(settle.tool, settle.arguments)]);
  await sees(page, '4 of 4 present');
  await sees(page, 'There is a quorum');
  await sees(page, 'Read, discuss or amend it');
  const { responses: [{ result }] } = await askAgent(cluster, team.keyFile('carla'), [call('meeting_get', { id: 'spring' })]);
  assert.equal(result.structuredContent.present, 4);
  assert.match(result.structuredContent.quorum[0], /^there is a quorum/);
  const { responses: [{ result: minutes }] } = await askAgent(cluster, team.keyFile('carla'), [call('meeting_get', { id: 'spring', minutes: true })]);
  assert.deepEqual(minutes.structuredContent.sections[0].text, { quote: '4 of 4 attended.', by: 'the cluster' });
}

async function seesAmended({ page, site }, name, ...addresses) {
  for (const address of addresses) {
    await page.goto(site + address);
    await sees(page, AMENDS);
    await settled(page);
    await check(page, name + address.replaceAll(/\W/g, '-'));
  }
  await page.goto(`${site}/meetings/spring`);
}

async function decide(world) {
  const { cluster, team, page } = world;
  await team.submit('carla', 'proposal.submit', { id: 'three', main: 'bees', track: 'amend-motion', title: 'Three hives', body: 'We keep three hives behind the hedge.' });
  await seesAmended(world, 'moved', '/');
  await team.submit('chair', 'proposal.review', { id: 'three', verdict: 'approve' });
  await sees(page, 'Amendment: Three hives');
  await sees(page, 'Vote now');
  await check(page, 'running');
  await seesAmended(world, 'asked', '/', '/polls');
  await press(page, 'Vote now');
  await tick(page, 'Yes');
  await press(page, 'Cast my vote: Yes');
  await sees(page, 'Your receipt proves');
  await seesAmended(world, 'voted', '/');
  await sees(page, 'You voted');
  await cast(world, 'three', { chair: 'yes', ben: 'no', carla: 'yes' });
  await sees(page, 'Adopted, 3 to 1');
  await stands(world, 'three', 'done');
  await seesAmended(world, 'amended', '/', '/polls', '/polls/three-vote', '/decisions?all', '/meetings/spring');

  await move(world, 'ben', 'ada', { id: 'enough', main: 'bees', track: 'close-debate', title: 'Close the debate' });
  await cast(world, 'enough', ALL_YES);
  await cast(world, 'bees', { ...ALL_YES, ben: 'abstain' });
  await stands(world, 'bees', 'done');
  await move(world, 'ada', 'ben', { id: 'later', main: 'gate', track: 'postpone', title: 'Wait for dry weather' });
  await cast(world, 'later', ALL_YES);
  await stands(world, 'gate', 'postponed');
  await sees(page, 'No motion is under way.');
  await team.submit('ben', 'comment.add', { on: 'meeting/spring', body: 'The work day is on 10 April.' });
  await cluster.json(['meeting', 'leave', 'spring']);
  await press(page, 'I am leaving');
  await sees(page, '2 of 4 present');
  await check(page, 'results');
}

async function readMinutes({ cluster, page, site }) {
  const parts = ['4 of 4 attended.', 'Welcome', 'Members who voted count as present',
    'Keep bees by the orchard', 'Moved by Ben Sample, seconded by Carla Muster.', 'Amendment “Three hives”: passed.',
    'Yes 3, no 1, abstentions 0.', 'Vote on the motion as amended: passed.', 'Yes 3, no 0, abstentions 1.', 'Adopted, and in force since', 'Paint the gate',
    'Postponed.', 'The work day is on 10 April.'];
  const hasParts = (text) => parts.reduce((from, part) => {
    assert.ok(text.includes(part, from), `no "${part}" at its place in:\n${text}`);
    return text.indexOf(part, from);
  }, 0);
  const markdown = (await cluster.conclave(['meeting', 'minutes', 'spring'], { environment: { TZ: 'UTC' } })).out;
  hasParts(markdown);
  assert.match(markdown, /> <b>Noor<\/b> looks after them\.\n +> ```\n/);
  assert.equal(await (await fetch(`${site}/api/v1/minutes?meeting=spring&format=markdown`)).text(), markdown);
  assert.match(await (await fetch(`${site}/api/v1/minutes?meeting=spring&format=markdown&language=de`)).text(), /^\*\*Vertagt\.\*\*$/m);
  const day = new Date((await cluster.json(['meeting', 'minutes', 'spring'])).at).toISOString().slice(0, 10);
  const html = path.join(cluster.data, 'minutes.html');
  await cluster.conclave(['meeting', 'minutes', 'spring', day, '--out', html], { environment: { TZ: 'UTC' } });
  hasParts(fs.readFileSync(html, 'utf8'));
  assert.match((await cluster.conclave(['meeting', 'minutes', 'spring', '2020-01-01'])).error, /has no minutes of 2020-01-01/);

  await (await page.waitForSelector('main a[href*="/minutes?at="]')).click();
  await sees(page, 'Minutes so far: Spring meeting');
  hasParts(await page.evaluate(() => document.body.innerText));
  await sees(page, '<b>Noor</b> looks after them.');
  await check(page, 'minutes');
  if (pictures) {
    fs.writeFileSync(path.join(pictures, 'sitting-minutes.md'), markdown);
    await page.pdf({ path: path.join(pictures, 'sitting-page.pdf'), format: 'A4', margin: { top: '15mm', bottom: '15mm', left: '15mm', right: '15mm' } });
    await page.goto(`file://${html}`);
    await page.pdf({ path: path.join(pictures, 'sitting-file.pdf'), format: 'A4' });
  }
}

test('a club holds a meeting', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const site = cluster.webUrl();
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  for (const [id, name] of Object.entries(NAMES)) await team.admit(id, { name, kind: 'person' });
  await team.submit('chair', 'constitution.apply', { file });
  const page = await open(await launch(t), site, { width: 390, height: 844 });
  await signIn(page, site, team.keyFile('ada'));
  const world = { cluster, team, page, site };
  await prepare(world);
  await arrive(world);
  await decide(world);
  await readMinutes(world);
  assert.deepEqual(page.faults, []);
});
