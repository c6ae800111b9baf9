// Tests that a newcomer keeps a way back or declines it, and returns by the code in her own mailbox.
import assert from 'node:assert/strict';
import test from 'node:test';
import { open, press, sees, waitFor } from './support/browser.mjs';
import { faultsOf } from './support/looks.mjs';
import {
  addAuthenticator,
  clearStorage,
  invite,
  lettersIn,
  linkIn,
  startGroup,
  storedIn,
  textOf,
} from './support/people.mjs';
import { assertPlainPage } from './support/plain_words.mjs';
import { tick } from './support/rules.mjs';
import { draftIn, keepMailedLink, loseStorageAndReturn } from './support/way_back.mjs';

const DAY_MS = 86_400_000;
const CHOIR = 'Bass & Alto';
const SUBJECT = `Conclave code: ${CHOIR}`;
const STEP = 'One last step';

async function look(page, name) {
  await assertPlainPage(page);
  assert.deepEqual(await faultsOf(page, `way-back-${name}`, [[390, 'light']]), []);
}

async function join({ chair, site, device }, name) {
  const page = await device(await invite(chair, site, name));
  await press(page, `Join as ${name}`);
  return page;
}

const openPoll = ({ team }, id, days) =>
  team.submit('chair', 'poll.open', {
    id,
    title: `Shall we buy the ${id}?`,
    open_for_ms: days * DAY_MS,
    questions: [{ id: 'q', title: `Shall we buy the ${id}?`, policy: 'simple-majority' }],
  });

async function vote(page, answer) {
  await tick(page, answer);
  await press(page, `Cast my vote: ${answer}`);
  await sees(page, 'Your vote is in.');
}

async function accountOf({ named, member }, name) {
  const [{ id }] = await named(name);
  return member(id);
}

async function decline(group) {
  const page = await join(group, 'Dora Decline');
  await sees(page, 'Get back in next time');
  await look(page, 'step');
  await page.goto(`${group.site}/people`);
  await press(page, 'Go on without a way back');
  await sees(page, 'you may miss a vote');
  await look(page, 'decline');
  await page.reload(); // asking is not declining
  await press(page, 'Go on without a way back');
  await press(page, 'I accept that I may be locked out');
  await sees(page, 'Ada Lind');
  await page.goto(group.site);
  await sees(page, 'Get back in next time'); // the offer stays, but stops nobody
  assert.doesNotMatch(await textOf(page), /One last step|without a way back/);
}

async function savePasskey(group) {
  const page = await join(group, 'Paul Pass');
  await sees(page, STEP);
  await addAuthenticator(page);
  await press(page, 'Save a passkey');
  await sees(page, ', Paul Pass.');
  const { spares } = await accountOf(group, 'Paul Pass');
  assert.deepEqual(
    spares.map(({ purpose }) => purpose),
    ['passkey'],
  );
}

async function leaveCodeUnkept(group) {
  const page = await join(group, 'Uwe Unsure');
  await press(page, 'Get a recovery code instead');
  await lettersIn(page);
  await page.reload();
  await sees(page, 'If you have not kept it, get a new one.');
  await sees(page, STEP);
  await press(page, 'I have kept it');
  await sees(page, ', Uwe Unsure.');
}

async function mailCode(group) {
  const link = await invite(group.chair, group.site, 'Mira Primer');
  await openPoll(group, 'piano', 1);
  const page = await group.device(link);
  await press(page, 'Join as Mira Primer');
  await sees(page, 'Before you leave, keep a way back in.');
  await look(page, 'ballot');
  await vote(page, 'Yes');
  await sees(page, 'Go on without a way back');
  assert.doesNotMatch(await textOf(page), /See the votes so far/);
  await look(page, 'voted');
  await press(page, 'Get a recovery code instead');
  const code = await lettersIn(page);
  await sees(page, 'Whoever reads that mailbox can vote as you.');
  await look(page, 'code');
  const draft = await draftIn(page);
  assert.deepEqual(
    [draft.to, draft.subject, draft.link],
    ['', SUBJECT, `${group.site}/sign-in#code=${code}`],
  );
  assert.ok(draft.text.includes(`\r\n${code}\r\n`));
  await press(page, 'I have kept it');
  await sees(page, 'See the votes so far');
  group.mira = { page, code, link: draft.link };
}

async function returnToVote(group) {
  const { site, team, mira, cluster } = group;
  await openPoll(group, 'organ', 2); // the piano is her next vote, so only her wish leads here
  const asked = await group.device('/polls/organ');
  await sees(asked, 'Did you join in another browser?');
  await look(asked, 'public');
  await team.submit('chair', 'cluster.set', { reads: 'members' });
  await asked.reload();
  await sees(asked, `Search your mail for “${SUBJECT}”`);
  assert.equal(await linkIn(asked, 'Link to this page'), `${site}/polls/organ`);
  await look(asked, 'no-key');

  const page = await open(asked.browserContext(), `${site}/lost`);
  await sees(page, SUBJECT);
  const requests = [];
  page.on('request', (request) => {
    const [address] = request.url().split('#');
    requests.push(JSON.stringify([address, request.headers(), request.postData()]));
  });
  await page.goto(mira.link);
  await sees(page, 'Sign in as Mira Primer');
  await look(page, 'mailed');
  assert.equal(page.url(), `${site}/sign-in`);
  assert.deepEqual(
    requests.filter((each) => each.includes('/commands')),
    [],
    'a mail scanner must add no key',
  );
  await press(page, 'Sign in as Mira Primer');
  await sees(page, 'Shall we buy the organ?');
  await vote(page, 'No');
  const { id, keys } = await accountOf(group, 'Mira Primer');
  assert.equal(keys.length, 2);
  assert.equal((await cluster.json(['ballot', 'show', 'organ', id])).answers[0].a, 'no');
  assert.ok(requests.some((each) => each.includes('/commands')));
  for (const text of [...requests, await storedIn(page)])
    assert.ok(!text.replaceAll('-', '').includes(mira.code.replaceAll('-', '')), text);

  await page.goto(mira.link); // she is signed in, so the link only leads on
  await waitFor(page, 'a vote', () => location.pathname.startsWith('/polls/'));
  assert.equal((await accountOf(group, 'Mira Primer')).keys.length, 2);
  assert.deepEqual(page.faults, []);
}

async function borrowByLink({ device, mira }) {
  const page = await device(mira.link);
  await sees(page, 'Sign in as Mira Primer');
  await press(page, 'I’m borrowing this device');
  await sees(page, 'Mira Primer, on a borrowed device');
  await sees(page, 'Shall we buy the');
  await (await page.waitForSelector('a.me')).click();
  await press(page, 'Replace my recovery code');
  await lettersIn(page);
  assert.doesNotMatch(await textOf(page), /Mail it to myself/);
  await press(page, 'I have kept it');
  await sees(page, 'Replace my recovery code');
}

async function refuseLinks({ mira: { page, link } }) {
  await clearStorage(page);
  await page.goto(link);
  await sees(page, 'This code was replaced or removed.');
  await page.goto(link.slice(0, -3));
  await sees(page, 'A part of this link is missing.');
  await press(page, 'Sign in another way');
  await sees(page, SUBJECT);
  await sees(page, 'I have a recovery code');
  await look(page, 'sign-in');
}

async function becomeOfficer(group) {
  const page = await join(group, 'Olga Office');
  const link = await keepMailedLink(page);
  await loseStorageAndReturn(page, link, 'Olga Office');
  const { id } = await accountOf(group, 'Olga Office');
  await group.team.submit('chair', 'member.update', { id, roles: ['chair'] });
  await page.goto(`${group.site}/account`);
  await sees(page, 'If your code is in your mailbox, replace it.');
  await press(page, 'Replace my recovery code');
  await sees(page, 'so print the code');
  assert.doesNotMatch(await textOf(page), /Mail it to myself/);
}

test('members keep a way back', { timeout: 600_000 }, async (t) => {
  const group = await startGroup(t);
  await group.team.submit('chair', 'cluster.describe', { name: CHOIR });
  await t.test('a newcomer goes on only by declining in so many words', () => decline(group));
  await t.test('a passkey ends the step', () => savePasskey(group));
  await t.test('a code counts only once it is kept', () => leaveCodeUnkept(group));
  await t.test('a first vote comes before the step, which drafts a mail', () => mailCode(group));
  await t.test('a link without a key says what to do, and returns', () => returnToVote(group));
  await t.test('the mailed link also serves a borrowed device', () => borrowByLink(group));
  await t.test('a replaced code and a cut link are refused', () => refuseLinks(group));
  await t.test('an officer prints the code', () => becomeOfficer(group));
  assert.deepEqual(group.faults(), []);
});
