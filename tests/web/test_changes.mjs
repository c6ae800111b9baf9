// What a group changes on the pages afterwards: deadlines, candidates, statements on outcomes, names, its logo and who may read.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Cluster, until } from '../process/support/cluster.mjs';
import { choose, confirm, fieldOf, fillIn, inspect, launch, open, press, sees, signIn, waitFor } from './support/browser.mjs';
import { Team } from './support/world.mjs';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const PHONE = { width: 320, height: 700 };

const textOf = (page) => page.$eval('main', (main) => main.innerText);

async function describeAndExtend({ chair, member, site, team, get }) {
  const closes = Math.floor(Date.now() / HOUR_MS + 3) * HOUR_MS;
  await team.submit('chair', 'poll.open', { id: 'board', title: 'Who keeps the books?', description: 'For **two** years.', closes_at: closes, questions: [
    { id: 'q', title: 'Who keeps the books?', policy: 'approval', options: [
      { id: 'noor', title: 'Noor', member: 'm-noor' }, { id: 'jan', title: 'Jan', description: 'An accountant.' }, { id: 'max', title: 'Max' }] }] });
  for (const page of [chair, member]) await page.goto(`${site}/polls/board`);
  for (const text of ['For two years.', 'An accountant.', 'Withdraw as a candidate']) await sees(member, text);
  assert.doesNotMatch(await textOf(member), /Give more time|Withdraw an option/);

  await press(chair, 'Give more time');
  await fillIn(chair, 'Why (optional)', 'Many are on holiday.');
  assert.deepEqual(await inspect(chair), []);
  await confirm(chair, 'Extend the vote', 'Everybody sees that you extended it.');
  await sees(member, 'moved the deadline from');
  await sees(member, 'The reason: Many are on holiday.');
  assert.equal(Number((await get('polls/board')).closes_at), closes + DAY_MS);
}

async function withdraw({ chair, member, team, get }) {
  await sees(chair, 'Withdraw an option');
  await team.submit('m-jan', 'ballot.cast', { poll: 'board', answers: [{ q: 'q', a: ['noor', 'jan'] }] });
  await team.submit('chair', 'ballot.cast', { poll: 'board', answers: [{ q: 'q', a: ['noor', 'jan'] }] });
  await team.submit('m-noor', 'ballot.cast', { poll: 'board', answers: [{ q: 'q', a: ['noor'] }] });
  await waitFor(chair, 'that an officer cannot withdraw after a ballot', () => !document.body.innerText.includes('Withdraw an option'));

  await press(member, 'Withdraw as a candidate');
  await fillIn(member, 'Why it is withdrawn (optional)', 'I am moving away.');
  await confirm(member, 'Withdraw for good', '“Noor” can then no longer win.');
  await sees(chair, '“Noor” cannot win. Noor Example withdrew it');
  await press(member, 'Change my vote');
  await sees(member, 'Has withdrawn, and cannot win.');
  assert.deepEqual(await inspect(member), []);
  await team.submit('chair', 'poll.close', { id: 'board' });
  assert.deepEqual((await get('decisions/board/q')).tally.result.winners, ['jan']);
}

async function state({ chair, member, site }) {
  for (const page of [chair, member]) await page.goto(`${site}/decisions/board/q`);
  await press(chair, 'Say what this means');
  await fillIn(chair, 'Statement', 'Jan begins in May.');
  await confirm(chair, 'Publish the statement', 'does not change it');
  await press(chair, 'Correct the statement');
  await fillIn(chair, 'Statement', 'Jan begins in June.');
  await confirm(chair, 'Publish the statement', 'The earlier statement stays visible.');
  for (const text of ['Jan begins in June.', 'It was not voted on.', 'For two years.', 'I am moving away.', 'Many are on holiday.']) await sees(member, text);
  assert.doesNotMatch(await textOf(member), /in May|Correct the statement/);
  await press(member, '1 earlier statement');
  await sees(member, 'Jan begins in May.');
  assert.deepEqual(await inspect(member), []);
}

async function rename({ chair, member, site, get }) {
  await member.goto(`${site}/settings`);
  await fillIn(member, 'Name', ' ');
  await press(member, 'Save the correction');
  await sees(member, 'Please enter a name.');
  await fillIn(member, 'Name', 'نور مثال');
  await press(member, 'Save the correction');
  await sees(member, 'Your change is saved.');
  assert.equal((await get('members/m-noor')).name, 'نور مثال');
  await sees(member, 'Who may read');
  assert.doesNotMatch(await textOf(member), /This member is|Your group|Let only members read|Keep it public/);
  assert.deepEqual(await inspect(member), []);

  await chair.goto(site);
  await press(chair, 'Name the group, and yourself');
  await choose(chair, 'This member is', 'person');
  await fillIn(chair, 'Name', 'Ada Example');
  await press(chair, 'Save the correction');
  await sees(chair, 'Your change is saved.');
  const { name, kind } = await get('members/chair');
  assert.deepEqual([name, kind], ['Ada Example', 'person']);
}

// `conclave member admit` makes a model unless it is told otherwise.
async function correctMember({ chair, site, team, get }) {
  await team.admit('m-kim', { name: 'Kim Exampel' });
  assert.equal((await get('members/m-kim')).kind, 'model');
  await chair.goto(`${site}/members/m-kim`);
  await press(chair, 'Correct the name or kind');
  await choose(chair, 'This member is', 'person');
  await fillIn(chair, 'Name', 'Kim Example');
  await press(chair, 'Save the correction');
  await sees(chair, 'Your change is saved.');
  await press(chair, 'Change the weight of a member’s vote');
  await fillIn(chair, 'Weight of the vote', '3');
  await press(chair, 'Save the weight');
  await sees(chair, 'Weight 3');
  const { name, kind, weight } = await get('members/m-kim');
  assert.deepEqual([name, kind, weight], ['Kim Example', 'person', '3']);
  await chair.goto(`${site}/settings`);
}

// Noise does not compress, so this picture is far larger than a logo may be.
const noise = (page) => page.evaluate(() => {
  const canvas = Object.assign(document.createElement('canvas'), { width: 600, height: 400 });
  const pixels = Uint8ClampedArray.from({ length: 600 * 400 * 4 }, () => Math.random() * 256);
  canvas.getContext('2d').putImageData(new ImageData(pixels, 600), 0, 0);
  return canvas.toDataURL().split(',')[1];
});

async function nameTheGroup({ chair, member, cluster: { directory }, get }) {
  const upload = async (name, bytes) => {
    fs.writeFileSync(path.join(directory, name), bytes);
    await (await fieldOf(chair, 'Logo (optional)')).uploadFile(path.join(directory, name));
  };
  await fillIn(chair, 'Name of the group', 'Riverside Gardens');
  await upload('text.png', 'not a picture');
  await press(chair, 'Save name and logo');
  await sees(chair, 'This file is not a PNG, JPEG or WebP picture.');
  await upload('noise.png', Buffer.from(await noise(chair), 'base64'));
  await press(chair, 'Save name and logo');
  await sees(member, 'Riverside Gardens');
  await waitFor(member, 'the logo', () => document.querySelector('img.logo')?.naturalWidth > 0);
  assert.deepEqual(await inspect(chair), []);

  await confirm(chair, 'Remove the logo', 'the sign of Conclave');
  await waitFor(member, 'the sign of Conclave', () => document.querySelector('svg.logo'));
  assert.equal((await get('cluster')).logo, undefined);
}

async function verifyRenamed({ cluster, team }) {
  const { index } = await (await fetch(`${cluster.webUrl()}/api/v1/cluster`)).json();
  await team.submit('chair', 'cluster.describe', { name: 'Hillside Gardens' });
  await team.submit('chair', 'decision.state', { poll: 'board', question: 'q', text: 'Jan begins in July.' });
  const file = path.join(cluster.directory, 'earlier.jsonl');
  assert.equal((await cluster.conclave(['export', '--to', index, '--out', file])).status, 0);
  assert.equal(JSON.parse(fs.readFileSync(file, 'utf8').split('\n')[0]).name, 'Hillside Gardens');
  const { out, error } = await cluster.conclave(['verify', '--export', file]);
  assert.match(out, /never proven.*in the first line name/, error);
  const backup = path.join(cluster.directory, 'whole.backup');
  for (const action of ['save', 'verify']) {
    const result = await cluster.conclave(['backup', action, backup]);
    assert.equal(result.status, 0, result.error);
  }
}

async function chooseReaders({ chair, site }) {
  const step = (isDone) => waitFor(chair, `the step about readers, done: ${isDone}`, (wanted) => document.querySelector('a[href$="#reads"]')
    ?.closest('li').innerText.includes('Done') === wanted, isDone);
  const status = async () => (await fetch(`${site}/api/v1/members`)).status;
  await chair.goto(site);
  await step(false);
  await press(chair, 'Choose who may read');
  await press(chair, 'Keep it public');
  await step(true);
  assert.equal(await status(), 200);

  await press(chair, 'Choose who may read');
  await confirm(chair, 'Let only members read', 'Visitors must then sign in.');
  await sees(chair, 'Only members can read.');
  await until('a visitor cannot read', async () => await status() === 401);
  await confirm(chair, 'Let anybody read', 'become public too');
  await until('a visitor can read', async () => await status() === 200);
}

async function followProposal({ member, site, team }) {
  await team.submit('chair', 'track.put', { id: 'beds', track: { title: 'Beds', steps: [
    { name: 'review', kind: 'review', by: 'expert:soil', approvals: 1, within: DAY_MS },
    { name: 'discussion', kind: 'discussion', at_least: DAY_MS, at_most: 7 * DAY_MS },
    { name: 'vote', kind: 'vote', policy: 'simple-majority', open_for: DAY_MS }] } });
  await team.submit('m-jan', 'proposal.submit', { id: 'compost', title: 'A second compost heap', body: 'By the gate.', track: 'beds' });
  await team.admit('m-wang', { name: 'Wang Example', kind: 'person', roles: ['expert:soil'] });
  await member.goto(`${site}/proposals/compost`);
  await sees(member, 'We are waiting for Wang Example.');
  assert.doesNotMatch(await textOf(member), /too few/i);

  await team.submit('m-wang', 'proposal.review', { id: 'compost', verdict: 'approve' });
  await member.goto(site);
  await sees(member, 'A second compost heap');
  await waitFor(member, 'that a discussion has begun', () => /a discussion has begun/i.test(document.body.innerText));
}

test('changes on the pages', { timeout: 400_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  for (const name of ['Noor', 'Jan']) await team.admit(`m-${name.toLowerCase()}`, { name: `${name} Example`, kind: 'person' });
  const site = cluster.webUrl();
  const [chair, member] = [await open(await launch(t), site), await open(await launch(t), site, PHONE)];
  await signIn(chair, site, team.keyFile('chair'));
  await signIn(member, site, team.keyFile('m-noor'));
  const world = { chair, member, site, team, cluster, get: async (address) => (await fetch(`${site}/api/v1/${address}`)).json() };
  await t.test('a poll shows its descriptions, and gets a later deadline', () => describeAndExtend(world));
  await t.test('a candidate withdraws, and does not win', () => withdraw(world));
  await t.test('a statement on the outcome keeps its earlier versions', () => state(world));
  await t.test('members correct their names', () => rename(world));
  await t.test('a chair corrects the name, kind and weight of a member', () => correctMember(world));
  await t.test('the group gets a name, and a logo from a large picture', () => nameTheGroup(world));
  await t.test('exports and backups verify, whenever names and statements were changed', () => verifyRenamed(world));
  await t.test('choosing who may read completes that first step', () => chooseReaders(world));
  await t.test('a review names the awaited reviewer, and a discussion is on Home', () => followProposal(world));
  assert.deepEqual([...chair.faults, ...member.faults], []);
});
