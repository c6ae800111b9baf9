// What chairs do in the browser, with wrong input and with two chairs at once. Also a cluster whose reads are for members: what others see, and
// a token that runs out.
import assert from 'node:assert/strict';
import test from 'node:test';
import { Cluster, until } from '../process/support/cluster.mjs';
import { choose, confirm, fieldOf, fillIn, inspect, launch, open, press, sees, signIn, waitFor } from './support/browser.mjs';
import { startGateway } from './support/gateway.mjs';
import { fill } from './support/world.mjs';

const DAY_MS = 86_400_000;
const TOKEN_MS = 600_000; // how long the tokens of the pages are valid

const pollAt = (page, get) => get(new URL(page.url()).pathname.slice(1));

// Finds a member by a part of the name, and chooses them.
async function pick(page, label, typed, name) {
  await fillIn(page, label, typed);
  await press(page, name);
}

async function openPoll({ ada, site, get }) {
  await ada.goto(`${site}/chair/open-poll`);
  await sees(ada, '10 members can vote'); // ada, ravi, seven models and the first chair; zoe is an applicant
  await sees(ada, 'Nobody is notified');
  await press(ada, 'Open the vote');
  await sees(ada, 'Enter the question first.');
  await fillIn(ada, 'Question', 'Shall there be soup?');
  await fillIn(ada, 'Description (optional)', 'It is **cold** outside.');
  await ada.reload(); // the draft stays
  await press(ada, 'More choices');
  await fillIn(ada, 'Short name in the address', 'lunch');
  await press(ada, 'Open the vote');
  await sees(ada, 'The vote “Lunch on Friday” already has this short name.');
  await fillIn(ada, 'Short name in the address', 'soup');
  await confirm(ada, 'Open the vote', 'The vote opens at once.');
  await sees(ada, 'Result so far');
  await sees(ada, 'It is cold outside.');
  const poll = await get('polls/soup');
  assert.deepEqual([poll.title, poll.state, poll.author, poll.roll.heads, poll.questions.map(({ title }) => title)],
    ['Shall there be soup?', 'open', 'ada', '10', ['Shall there be soup?']]);
  assert.equal(Math.round((poll.closes_at - poll.opened_at) / DAY_MS), 7);
}

// Titles without Latin letters need no id.
async function openPollWithOptions({ ada, site, get }) {
  await ada.goto(`${site}/chair/open-poll`);
  await sees(ada, '10 members can vote');
  assert.equal(await (await fieldOf(ada, 'Question')).evaluate(({ value }) => value), '', 'the draft of an opened poll is gone');
  await fillIn(ada, 'Question', '吉祥物');
  await press(ada, 'Other ways to count');
  await choose(ada, 'How it is decided', 'seats');
  await press(ada, 'Open the vote');
  await sees(ada, 'Enter at least two options first.');
  await fillIn(ada, 'Options', '猫头鹰\n猫');
  await press(ada, 'Add members as candidates');
  await pick(ada, 'Candidate', 'Menon', 'Ravi Menon');
  await sees(ada, 'A tie for a winner decides nothing.');
  await press(ada, 'Describe the options');
  await fillIn(ada, '猫', 'It sleeps all day');
  await choose(ada, 'How it is decided', 'ranked');
  await sees(ada, 'A tie for a winner decides nothing.');
  await fillIn(ada, 'How many of them win', '4');
  await press(ada, 'Open the vote');
  await sees(ada, 'The number of winners must be from 1 to 3.');
  await fillIn(ada, 'How many of them win', '2');
  await fillIn(ada, 'Name for none of them (optional)', 'No mascot');
  await press(ada, 'More choices');
  await (await fieldOf(ada, 'Members who are away can let others vote for them')).click();
  assert.deepEqual(await inspect(ada), []);
  await confirm(ada, 'Open the vote', 'The vote opens at once.');
  await sees(ada, 'Nobody votes for you here if you do not vote.');
  await sees(ada, 'It sleeps all day');
  const { title, questions: [question], delegation } = await pollAt(ada, get);
  assert.deepEqual([title, question.options.map((option) => [option.title, option.member]), question.seats, question.none, question.order, delegation.steps],
    ['吉祥物', [['猫头鹰', undefined], ['猫', undefined], ['Ravi Menon', 'ravi']], '2', 'No mascot', 'shuffled', '1']);
}

// A member delegates their vote in the poll that is shown, and then ends the delegation.
async function delegate({ ada, get }) {
  const { id } = await pollAt(ada, get);
  await press(ada, 'Change this');
  await press(ada, 'Let somebody vote for you');
  await press(ada, 'Choose this proxy');
  await sees(ada, 'Choose a member first.');
  await choose(ada, 'In which votes', 'poll');
  await sees(ada, '吉祥物');
  await choose(ada, 'Vote', id);
  await pick(ada, 'Who votes for you', 'Zo', 'Zoe');
  await press(ada, 'Choose this proxy');
  await sees(ada, 'Zoe is not an active member');
  await pick(ada, 'Who votes for you', 'Bo', 'Bob');
  await confirm(ada, 'Choose this proxy', 'the vote of Bob counts for you too');
  await sees(ada, 'Bob votes for you.\nIn the vote 吉祥物');
  const [{ to, poll, until }] = (await get('delegations?member=ada')).items;
  assert.deepEqual([to, poll, until], ['bob', id, '0']);
  await confirm(ada, 'End this', 'can then count again');
  await sees(ada, 'Nobody votes for you when you do not vote.');
}

// One chair closes the poll while the other one cancels it. One of them wins, and both see how it ended.
async function endPoll({ ada, chair, site, get }) {
  await Promise.all([ada, chair].map((page) => page.goto(`${site}/polls/soup`)));
  for (const page of [ada, chair]) await press(page, 'Close or cancel');
  await press(ada, 'Close the vote now');
  await sees(ada, '10 members who have not voted can no longer do so.');
  await press(chair, 'Cancel the vote');
  await sees(chair, 'Enter the reason first.');
  await fillIn(chair, 'Reason', 'The kitchen is closed');
  await press(chair, 'Cancel the vote');
  await sees(chair, 'The vote ends without a decision');
  const click = (page) => page.$eval('.ask button', (button) => button.click());
  await Promise.all([click(ada), click(chair)]);
  const { state } = await until('the end of the poll', async () => {
    const poll = await get('polls/soup');
    return poll.state !== 'open' && poll;
  });
  for (const page of [ada, chair]) await sees(page, state === 'closed' ? 'Ada Lind closed the vote early' : 'cancelled the vote on');
}

async function moveProposal({ ada, site, get }) {
  await ada.goto(`${site}/proposals/H-002`);
  await press(ada, 'Move to another step');
  await press(ada, 'Move the proposal');
  await sees(ada, 'Choose a step first.');
  await (await fieldOf(ada, 'Discussion')).evaluate((step) => step.click());
  await press(ada, 'Move the proposal');
  await sees(ada, 'Enter the reason first.');
  await fillIn(ada, 'Reason', 'There is nothing technical in it');
  await confirm(ada, 'Move the proposal', 'The step Discussion begins anew.');
  await sees(ada, 'We are discussing this.');
  assert.equal((await get('proposals/H-002')).step.name, 'discussion');
}

// A proposal that is submitted with the defaults has no track, and waits for a chair.
async function startVote({ ada, team, site, get }) {
  await team.submit('mia', 'proposal.submit', { id: 'bees', title: 'Two beehives', body: 'By the orchard.' });
  await ada.goto(`${site}/proposals`);
  await waitFor(ada, 'the button in the list', () => document.querySelector('.list a.button[href$="proposal=bees"]')?.innerText === 'Start the vote');
  await press(ada, 'Two beehives');
  await sees(ada, 'This waits for a chair to start the vote.');
  await press(ada, 'Start the vote');
  await confirm(ada, 'Open the vote', 'The vote opens at once.');
  await sees(ada, 'Proposed by Mia');
  assert.equal((await get('proposals/bees')).stage, 'voting');
}

async function changeMembers({ ada, chair, site, get }) {
  const is = (id, status) => until(`${id} is ${status}`, async () => (await get(`members/${id}`)).status === status);
  await ada.goto(`${site}/members/dan`);
  await choose(ada, 'Status', 'suspended');
  await confirm(ada, 'Change the status', 'Dan takes no part in anything new');
  await is('dan', 'suspended');
  await ada.waitForSelector('.member-head ::-p-text(Suspended)');
  await ada.goto(`${site}/members/dan`);
  await choose(ada, 'Status', 'active');
  await confirm(ada, 'Change the status', 'Dan will take part in votes');
  await is('dan', 'active');

  await ada.goto(`${site}/members/gwen`);
  await (await fieldOf(ada, 'Experts: technical')).click();
  await press(ada, 'A new group');
  await fillIn(ada, 'Name of the group', '!?');
  await press(ada, 'Add to the list');
  await sees(ada, 'The name of a group needs Latin letters or digits.');
  await fillIn(ada, 'Name of the group', 'expert:law');
  await press(ada, 'Add to the list');
  await confirm(ada, 'Change the groups', 'This holds for votes that open from now on.');
  await until('the new role', async () => (await get('members/gwen')).roles.join() === 'expert:law');

  await chair.goto(`${site}/members/leo`);
  await press(chair, 'A stolen device or link');
  await confirm(chair, 'Shut this member out for good', 'Leo can return only by a new invitation');
  await is('leo', 'revoked');
}

async function planMeeting({ ada, site, get }) {
  await ada.goto(`${site}/calendar`);
  await press(ada, 'Call a meeting');
  await fillIn(ada, 'Title', 'Retro');
  await press(ada, 'Call the meeting');
  await sees(ada, 'Choose a beginning that is not over.');
  const day = new Date(Date.now() + 2 * DAY_MS).toISOString().slice(0, 10);
  await choose(ada, 'Begins', `${day}T10:00`);
  await fillIn(ada, 'Agenda', 'proposal/H-003');
  await confirm(ada, 'Call the meeting', 'Everybody sees it in the calendar.');
  await press(ada, 'Change or cancel');
  await fillIn(ada, 'Place', 'Room 7');
  await confirm(ada, 'Change the meeting', 'Calendars that subscribe to this one change too.');
  await press(ada, 'Change or cancel');
  const placeField = await fieldOf(ada, 'Place');
  await waitFor(ada, 'the new place in the form', (field) => field.value === 'Room 7', placeField);
  await fillIn(ada, 'Place', 'Room 8');
  await confirm(ada, 'Change the meeting', 'Calendars that subscribe to this one change too.');
  await press(ada, 'Change or cancel');
  await fillIn(ada, 'Reason', 'Too many are ill');
  await confirm(ada, 'Cancel the meeting', 'The meeting is cancelled.');
  await sees(ada, 'Cancelled');
  assert.match(ada.url(), /\/meetings\/retro-\d{4}-\d\d-\d\d$/); // the day in UTC, which may not be the local one
  const { place, agenda, status, reason, sequence } = await get(new URL(ada.url()).pathname.slice(1));
  assert.deepEqual([place, agenda, status, reason, sequence], ['Room 8', ['proposal/H-003'], 'cancelled', 'Too many are ill', '3']);
}

// Signs in with a page whose first token is valid for two seconds only: it learns a wrong time when it makes this token.
async function openWithShortToken(context, site, keyFile) {
  const page = await open(context, site);
  await signIn(page, site, keyFile);
  await page.evaluateOnNewDocument((earlier) => {
    const { fetch } = globalThis;
    let hasToken = false;
    globalThis.fetch = async (address, options) => {
      hasToken ||= options.headers.get('Conclave-Authorization').startsWith('Bearer ');
      const answer = await fetch(address, options);
      if (hasToken || address !== '/api/v1/') return answer;
      const start = await answer.json();
      return Response.json({ ...start, clock: String(Number(start.clock) - earlier) });
    };
  }, TOKEN_MS - 2000);
  await page.goto('about:blank'); // no more requests with the token of the first page, which is valid for longer
  return page;
}

async function readAsMember({ t, cluster, browser, team }) {
  const site = await startGateway(t, cluster, cluster.portBase + 252, '--key', team.keyFile('chair'));
  await team.submit('chair', 'cluster.set', { reads: 'members' });
  const visitor = await open(await browser.createBrowserContext(), `${site}/polls`);
  await sees(visitor, 'Only members can read here.');

  const page = await openWithShortToken(await browser.createBrowserContext(), site, team.keyFile('bob'));
  let authorization;
  page.on('request', (request) => { authorization ??= request.headers()['conclave-authorization']?.match(/^Bearer .*/)?.[0]; });
  await page.goto(`${site}/polls`);
  await sees(page, 'Reviews within two days');
  await until('the end of the token', async () => (await fetch(`${site}/api/v1/polls`, { headers: { authorization } })).status === 401);
  await team.submit('chair', 'poll.open', { id: 'tea', title: 'Tea at four', open_for_ms: DAY_MS, questions: [{ id: 'tea', title: 'Tea?', policy: 'simple-majority' }] });
  await sees(page, 'Tea at four'); // an event made the page ask again, with another token

  await team.submit('chair', 'member.update', { id: 'bob', status: 'suspended' });
  await sees(page, 'You are not an active member at the moment.');
  await page.reload();
  await sees(page, 'You are not an active member at the moment.');
  assert.deepEqual([visitor.faults, page.faults], [[], []]);
}

test('chairs, and reads for members', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const team = await fill(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  const site = cluster.webUrl();
  const browser = await launch(t);
  const [ada, chair] = await Promise.all(['ada', 'chair'].map(async (id) => {
    const page = await open(await browser.createBrowserContext(), site);
    await signIn(page, site, team.keyFile(id));
    return page;
  }));
  const get = async (address) => (await fetch(`${site}/api/v1/${address}`)).json();
  const world = { t, cluster, team, site, browser, ada, chair, get };
  await t.test('open a poll', () => openPoll(world));
  await t.test('open a poll with options', () => openPollWithOptions(world));
  await t.test('delegate a vote', () => delegate(world));
  await t.test('two chairs end a poll', () => endPoll(world));
  await t.test('move a proposal', () => moveProposal(world));
  await t.test('start the vote on a proposal', () => startVote(world));
  await t.test('change members', () => changeMembers(world));
  await t.test('call, change and cancel a meeting', () => planMeeting(world));
  assert.deepEqual([ada.faults, chair.faults], [[], []]);
  await t.test('reads are for members', () => readAsMember(world));
});
