// What voters meet on a phone: the taps of a vote, rankings, names in other scripts, ties, concerns beside the ballot, a poll that closes while
// they type, and decisions on paper.
import assert from 'node:assert/strict';
import { randomBytes, sign } from 'node:crypto';
import test from 'node:test';
import { keyOf, makeCommand } from '../chaos/lib/rpc.mjs';
import { callPatiently } from '../process/support/chair.mjs';
import { Cluster } from '../process/support/cluster.mjs';
import { fieldOf, fillIn, inspect, launch, open, press, sees, signIn, waitFor } from './support/browser.mjs';
import { Team } from './support/world.mjs';

const HOUR_MS = 3_600_000;
const PHONE = { width: 390, height: 800 };
const LONG = 'Maximiliane Alexandra von Hohenberg-Schwarzenfeld-Musterhausen';
const NOOR = 'نور مثال';
const MEMBERS = { 'm-wang': '王示例', 'm-soren': 'Søren Eksempel', 'm-noor': NOOR, 'm-ada': 'Ada Example' };
const CANDIDATES = { jan: 'Jan Voorbeeld', noor: NOOR, max: LONG, carla: 'Carla Muster' };

const textOf = (page, selector) => page.$eval(selector, (element) => element.innerText);
const boxesOf = (page, selector) => page.$$eval(selector, (elements) => elements.map((element) => {
  const { left, right, top } = element.getBoundingClientRect();
  return { left, right, top: top + scrollY, text: element.innerText };
}));
const rowOf = (page, name) => waitFor(page, `the row of ${name}`, (wanted) => [...document.querySelectorAll('.rank')].find((row) => row.innerText.includes(wanted)), name);

const ask = (team, id, question) => team.submit('chair', 'poll.open', { id, title: question.title, open_for_ms: HOUR_MS, questions: [{ id: 'q', policy: 'simple-majority', ...question }] });
const vote = (team, member, poll, a, why) => team.submit(member, 'ballot.cast', { poll, answers: [{ q: 'q', a, ...(why && { why }) }] });

async function voteInTwoTaps({ page, site, team, get }) {
  await team.submit('m-soren', 'proposal.submit', { id: 'fee', title: '提高年费', body: 'Water costs more.\nSo do seeds.' });
  await team.submit('m-noor', 'comment.add', { on: 'proposal/fee', kind: 'concern', body: '@m-soren can people pay in two halves?' });
  await ask(team, 'fee', { title: '提高年费', proposal: 'fee' });
  await vote(team, 'm-soren', 'fee', 'yes');
  await vote(team, 'm-noor', 'fee', 'no', 'هذا كثير.');
  await page.goto(`${site}/polls/fee`);
  for (const text of ['Water costs more.\nSo do seeds.', 'Proposed by Søren Eksempel', '1 concern is open.', '@Søren Eksempel can people pay in two halves?',
    'Anybody who visits this site sees your name with your answer.', 'Choose an answer', 'هذا كثير.', 'Voters can change their answers']) await sees(page, text);
  assert.doesNotMatch(await textOf(page, 'main'), /m-(soren|noor|wang)|Nobody has commented/);
  assert.equal(await page.$('.ballot :checked'), null);
  assert.equal(await page.$eval('.reason', (reason) => getComputedStyle(reason).direction), 'rtl');
  await press(page, 'Choose an answer');
  await sees(page, 'Please choose an answer.');

  await (await fieldOf(page, 'Yes')).click();
  await press(page, 'Cast my vote: Yes');
  await sees(page, 'Your vote is in.');
  await sees(page, 'Your receipt proves');
  assert.equal(await page.evaluate(() => document.activeElement.tagName), 'H1');
  assert.deepEqual(await inspect(page), []);
  assert.deepEqual((await get('polls/fee/ballots/m-wang')).answers.map(({ a }) => a), ['yes']);
  await press(page, 'See the votes so far');
  await sees(page, '2 yes, 1 no');
}

async function rank({ page, site, team, get }) {
  const options = Object.entries(CANDIDATES).map(([id, title]) => ({ id, title }));
  await team.submit('chair', 'policy.put', { id: 'listed', policy: { method: 'stv', tie: 'listed' } });
  await ask(team, 'board', { title: 'Elect two to the board', policy: 'listed', winners: 2, options });
  await page.goto(`${site}/polls/board`);
  await sees(page, 'For ties, the options are listed in this order');
  assert.deepEqual(await page.$$eval('.rule bdi', (names) => names.map(({ textContent }) => textContent)), Object.values(CANDIDATES));

  await rowOf(page, NOOR);
  const places = async () => (await boxesOf(page, '.rank bdi')).map(({ top, text }) => [text, top]);
  const before = await places();
  await (await rowOf(page, NOOR)).click({ count: 2 });
  await sees(page, 'Review my ballot');
  assert.equal((await page.$$('.rank[aria-pressed=true]')).length, 1, 'a double click ranks one candidate');
  for (const name of ['Carla Muster', 'Jan Voorbeeld', 'Carla Muster']) await (await rowOf(page, name)).click();
  assert.deepEqual(await places(), before);
  assert.deepEqual(await inspect(page), []);

  await press(page, 'Review my ballot');
  await sees(page, 'Is this your ballot?');
  const [numbers, names] = [await boxesOf(page, 'ol.ranked .place'), await boxesOf(page, '.ballot ol.ranked bdi')];
  assert.deepEqual([numbers.map(({ text }) => text), names.map(({ text }) => text)], [['1', '2'], [NOOR, 'Jan Voorbeeld']]);
  for (const [i, number] of numbers.entries()) assert.ok(number.right <= names[i].left && Math.abs(number.top - names[i].top) < 12, `number ${i + 1} stands before its name`);
  await press(page, 'Cast my vote');
  await sees(page, 'Your vote is in.');
  assert.deepEqual((await get('polls/board/ballots/m-wang')).answers[0].a, ['noor', 'jan']);
}

// Of 5 votes, a seat takes 2. Max has 3, and the spare one moves on to Noor, who has 1. It is 3 times 0.33333.
async function readElection({ page, site, team }) {
  for (const member of ['m-soren', 'm-noor', 'm-ada']) await vote(team, member, 'board', ['max', 'noor', 'carla']);
  await vote(team, 'chair', 'board', ['carla']);
  await team.submit('m-ada', 'poll.close', { id: 'board' });
  await page.goto(`${site}/decisions/board/q`);
  await sees(page, 'A seat took 2 votes.');
  const winners = await boxesOf(page, '.winners bdi');
  assert.deepEqual(winners.map(({ text }) => text), [LONG, NOOR]);
  assert.ok(winners.every(({ top }) => top < PHONE.height), 'the winners are on the first screen');
  assert.deepEqual((await boxesOf(page, '.race .sum')).map(({ text }) => text), ['3', '2', '1', '0']);
  assert.ok((await boxesOf(page, '.race :is(.sum, bdi)')).every(({ left, right }) => left >= 0 && right <= PHONE.width));
  await press(page, 'The count, round by round');
  await sees(page, `“${NOOR}” +0.99999`);
  const [name, gain] = await page.evaluate((texts) => texts.map((text) => {
    const round = [...document.querySelectorAll('.numbered li')].find(({ innerText }) => innerText.includes('+0.99999'));
    const node = [round, ...round.children].flatMap(({ childNodes }) => [...childNodes]).findLast(({ data }) => data?.includes(text));
    const range = new Range();
    range.setStart(node, node.data.indexOf(text));
    range.setEnd(node, node.data.indexOf(text) + text.length);
    return range.getBoundingClientRect().toJSON();
  }), [NOOR, '+0.99999']);
  assert.ok(gain.left >= name.right || gain.top >= name.bottom, 'the votes that move to an Arabic name stand after it');
  assert.deepEqual(await inspect(page), []);
}

async function print({ page, site, get }) {
  await page.goto(`${site}/decisions/board/q`);
  await sees(page, 'Ada Example closed the vote early');
  await sees(page, 'Søren Eksempel');
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  await page.emulateMediaType('print');
  const [paper, closed] = [await textOf(page, 'main'), new Date(Number((await get('polls/board')).closed_at))];
  await page.emulateMediaType('screen');
  const date = await page.evaluate((ms) => new Date(ms).toLocaleDateString(navigator.language, { dateStyle: 'long' }), closed.getTime());
  for (const text of [`We decided on ${date}`, `Ada Example closed the vote early, on ${date}`, 'Votes after each round', `${site}/decisions/board/q`]) {
    assert.ok(paper.includes(text), `${text} is not in ${paper}`);
  }
  assert.doesNotMatch(paper, / ago\b|m-ada|Write a comment|Print or save/);
}

async function printReasons({ page, site, team }) {
  const voters = Array.from({ length: 12 }, (_, i) => `m-voter${i}`);
  for (const [i, id] of voters.entries()) await team.admit(id, { name: `Voter ${i}`, kind: 'person' });
  await ask(team, 'shed', { title: 'A shed?' });
  for (const id of voters) await vote(team, id, 'shed', 'yes', 'Tools rust.');
  await team.submit('chair', 'poll.close', { id: 'shed' });
  await page.goto(`${site}/decisions/shed/q`);
  await sees(page, '10 of 12 reasons are shown.');
  const reasons = async () => (await textOf(page, 'main')).match(/Tools rust\.|reasons are shown/g).length;
  assert.equal(await reasons(), 11);
  await page.emulateMediaType('print');
  assert.equal(await reasons(), 12);
  await sees(page, 'Voter 11');
  await page.emulateMediaType('screen');
}

async function readFindings({ page, site, team }) {
  await ask(team, 'gate', { title: 'A gate?' });
  const why = 'The old gate has hung open since the storm in autumn, and deer have eaten most of the young apple trees near the lane.';
  for (const member of ['m-soren', 'm-ada']) await vote(team, member, 'gate', 'yes', why);
  await page.goto(`${site}/polls/gate`);
  await press(page, 'Show the expected turnout, and what stands out');
  await sees(page, 'For “A gate?”, the reason of Ada Example resembles that of Søren Eksempel');
}

async function readReport({ page, site }) {
  await page.goto(`${site}/reports`);
  await sees(page, `“${LONG}” and “${NOOR}” won`);
  assert.doesNotMatch(await textOf(page, 'main'), /\b(max|noor|carla|jan)\b|\bm-\w/);
}

async function closeWhileTyping({ page, site, team }) {
  await page.goto(`${site}/polls/fee`);
  await press(page, 'Change my vote');
  await (await fieldOf(page, 'No')).click();
  await press(page, 'Add a reason');
  await fillIn(page, 'Your reason (optional)', 'On second thought, no.');
  await team.submit('chair', 'poll.close', { id: 'fee' });
  await sees(page, 'The vote ended before you cast this change, so your earlier ballot counts.');
  assert.match(await textOf(page, '.unsent'), /On second thought, no\./);
  await waitFor(page, 'the notice in view, above the result', () => {
    const { top, bottom } = document.querySelector('.unsent').getBoundingClientRect();
    return top >= 0 && top < innerHeight && bottom <= document.querySelector('h1').getBoundingClientRect().top;
  });
  await press(page, 'The record of this decision');
  for (const text of ['What we adopted', 'Open concern', 'can people pay in two halves?', '2 did not vote']) await sees(page, text);
  const seats = await page.$$eval('.decided .seats :is(circle, rect)', (shapes) => shapes.map((shape) => shape.getAttribute('class')));
  assert.deepEqual(seats, ['yes', 'yes', 'absent', 'absent', 'no']);
  assert.deepEqual(await inspect(page), []);
}

async function askByName({ page, site, team }) {
  await team.submit('m-noor', 'proposal.submit', { id: 'hens', title: 'Hens', body: 'Six of them.' });
  await team.submit('m-soren', 'comment.add', { on: 'proposal/hens', kind: 'question', body: '@m-wang will you feed them?' });
  await page.goto(`${site}/proposals/hens`);
  for (const text of ['Søren Eksempel asked you a question', '@王示例 will you feed them?', `${NOOR} proposed this`]) await sees(page, text);
  assert.doesNotMatch(await textOf(page, 'main'), /m-(soren|noor|wang)/);
}

// Sends a command that the key of an invitee's link signs.
async function submitByLink(team, { id, link }, kind, body = {}) {
  const { command } = makeCommand({ cluster: team.cluster, author: id, key: link, kind, body: { by: link.publicKey, ...body }, lifetimeMs: HOUR_MS });
  assert.equal((await callPatiently(team.connection, 'submit', { command })).code, 'ok');
}

function join(team, invitee) {
  const { publicKey: key, privateKey } = keyOf(randomBytes(32));
  const statement = Buffer.concat([Buffer.from('conclave member.add-key v1\n'), team.cluster, key, Buffer.from(invitee.id)]);
  return submitByLink(team, invitee, 'member.join', { key, proof: sign(null, statement, privateKey) });
}

async function listJoins({ page, site, team }) {
  const invitees = Array.from({ length: 11 }, (_, i) => ({ id: `m-new${i}`, name: `Newcomer ${i}`, link: keyOf(randomBytes(32)) }));
  await team.submit('chair', 'member.invite', { people: invitees.map(({ id, name, link }) => ({ id, name, link: link.publicKey })) });
  const [early, ...late] = invitees;
  await join(team, early);
  await ask(team, 'pond', { title: 'A pond?' });
  for (const invitee of late) await join(team, invitee);
  await submitByLink(team, late[2], 'member.dispute');
  await team.submit('chair', 'poll.close', { id: 'pond' });

  await page.goto(`${site}/decisions/pond/q`);
  await sees(page, 'Reported that somebody else used their invitation: Newcomer 3\nJoined: 10 members');
  assert.deepEqual(await inspect(page), []);
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  const listed = await page.$$eval('.facts details[open] > bdi', (names) => names.map(({ innerText }) => innerText));
  assert.deepEqual(listed, late.map(({ name }) => name));
}

test('voting on a phone', { timeout: 300_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  for (const [id, name] of Object.entries(MEMBERS)) await team.admit(id, { name, kind: 'person', roles: id === 'm-ada' ? ['chair'] : [] });
  const site = cluster.webUrl();
  const page = await open(await launch(t), site, PHONE);
  await signIn(page, site, team.keyFile('m-wang'));
  const world = { page, site, team, get: async (address) => (await fetch(`${site}/api/v1/${address}`)).json() };
  await t.test('a simple vote takes two taps, beside names and open concerns', () => voteInTwoTaps(world));
  await t.test('rows stay in place, numbers stand by their names, and ties are explained', () => rank(world));
  await t.test('an election shows its winners and numbers first', () => readElection(world));
  await t.test('a decision prints with dates and names', () => print(world));
  await t.test('a poll closes while a voter types', () => closeWhileTyping(world));
  await t.test('a proposal names the member who asks', () => askByName(world));
  await t.test('a decision lists those who joined or reported a stolen link during the vote', () => listJoins(world));
  await t.test('a printed decision has all reasons', () => printReasons(world));
  await t.test('findings about a vote have names', () => readFindings(world));
  await t.test('a report names candidates, not their ids', () => readReport(world));
  assert.deepEqual(page.faults, []);
});
