// A cluster under a constitution, in the HTTP API and in the browser: effects appear in words before anybody signs, and buttons follow the powers.
import assert from 'node:assert/strict';
import { createHash, randomBytes, sign } from 'node:crypto';
import path from 'node:path';
import test from 'node:test';
import { encode, keyOf } from '../chaos/lib/rpc.mjs';
import { Cluster, run, sourceDirectory } from '../process/support/cluster.mjs';
import { choose, confirm, fieldOf, fillIn, inspect, launch, open, press, sees, signIn, waitFor } from './support/browser.mjs';
import { makeReceipt, newKey, publicBytes } from './support/made_receipt.mjs';
import { lettersIn, linkIn } from './support/people.mjs';
import { checker, packages } from './support/schemas.mjs';
import { Team } from './support/world.mjs';

const DAY_MS = 86_400_000;
const vote = { name: 'vote', kind: 'vote', policy: 'most', open_for: DAY_MS };
const review = { name: 'review', kind: 'review', by: ['council'], approvals: 1, within: DAY_MS };

const file = {
  title: 'Statutes of the club',
  text: 'We decide **together**.',
  groups: { council: { title: 'The council', seats: 3, term: 365 * DAY_MS, initial: ['ada', 'cy'] }, helpers: {} },
  powers: { polls: ['members'], meetings: ['council'], register: ['council'], 'group:helpers': ['council'] },
  policies: { most: { method: 'yesno', pass: [1, 2, '>'], revote: 'final', early_close: { min_open_ms: 0 } }, ranked: { method: 'ranked', unranked: 'last' } },
  tracks: {
    motions: { categories: ['routine', 'money'], managers: ['council'], steps: [{ name: 'talk', kind: 'discussion', at_least: DAY_MS, at_most: DAY_MS }, vote] },
    offices: { may: ['group:council'], steps: [review, vote] },
    remedy: { may: ['membership', 'recover', 'meetings', 'moderate'], steps: [vote] },
    expel: { title: 'Expel a member', effects: [{ 'member.revoke': { id: '$member' } }], recuse: true, steps: [vote] },
    amend: { may: ['rules'], steps: [{ ...review, by: ['members'], objections: 'ignore' }, vote] },
  },
  meetings: { annual: { title: 'Annual meeting', at: Date.UTC(2040, 2, 1, 18), for_ms: 3_600_000, repeat: 'yearly', skippable: true } },
};

// Checks the page at a phone's width. With CONCLAVE_SCREENSHOTS, it also saves pictures, as test_pages.mjs does.
async function look(page, name) {
  await waitFor(page, 'the whole page', () => !document.body.innerText.includes('Loading'));
  for (const width of process.env.CONCLAVE_SCREENSHOTS ? [1280, 360] : []) {
    await page.setViewport({ width, height: 800 });
    await page.screenshot({ fullPage: true, path: path.join(process.env.CONCLAVE_SCREENSHOTS, `${name}-${width}.png`) });
  }
  await page.setViewport({ width: 320, height: 800 });
  assert.deepEqual(await inspect(page), [], name);
  await page.setViewport({ width: 1280, height: 800 });
}

const textOf = (page, selector) => page.$eval(selector, (element) => element.innerText);
const click = async (page, text) => (await page.waitForSelector(`label::-p-text(${text})`)).click();

async function write(page, site, title, kind) {
  await page.goto(`${site}/submit`);
  await fieldOf(page, 'Kind of proposal');
  await fillIn(page, 'Title', title);
  await fillIn(page, 'What do you propose, and why?', 'It is time.');
  await press(page, 'Submit the proposal');
  await sees(page, 'Choose the kind of proposal.');
  await choose(page, 'Kind of proposal', kind);
}

async function recall({ ada, bob, team, site, get }) {
  const effect = 'removes cy from the group The council';
  await write(bob, site, 'Recall cy', 'track offices');
  await sees(bob, 'Change 1');
  await choose(bob, 'What happens', 'remove council');
  await fillIn(bob, 'Member', 'cy');
  await press(bob, 'cy');
  await press(bob, 'Submit the proposal');
  await sees(bob, effect);
  assert.deepEqual((await get('proposals?search=Recall')).items, []);
  await look(bob, 'submit');
  await press(bob, 'Yes, submit this');
  await sees(bob, 'This needs');
  const [{ id }] = (await get('proposals?search=Recall')).items;

  await ada.goto(`${site}/proposals/${id}`);
  await sees(ada, 'Your review of version 1');
  assert.ok((await textOf(ada, '.card.up form')).includes(effect));
  await look(ada, 'review');
  await click(ada, 'I approve');
  await press(ada, 'Send the review');
  await press(ada, 'Go to the vote');
  await sees(ada, 'Abstain');
  assert.ok((await textOf(ada, '.beside > :first-child')).includes(effect));
  await click(ada, 'Yes');
  await sees(ada, 'Cast my vote: Yes');
  await sees(ada, effect);
  for (const member of ['ada', 'bob', 'chair']) await team.submit(member, 'ballot.cast', { poll: `${id}-vote`, answers: [{ q: id, a: 'yes' }] });
  await press(ada, 'The record of this decision');
  await sees(ada, 'In force');
  await sees(ada, '2 members in the group The council');
  await look(ada, 'decision');
}

async function floodHome({ ada, team, site }) {
  const openStraw = (id) => team.submit('bob', 'poll.open', { id, title: 'Noise', open_for_ms: DAY_MS / 2, questions: [{ id: 'q', title: 'Noise', policy: 'most' }] });
  const ids = Array.from({ length: 30 }, (_, i) => `noise-${i}`);
  for (const id of ids) {
    await openStraw(id);
    await team.submit('bob', 'poll.close', { id });
  }
  for (const id of ids.slice(0, 6)) await openStraw(`open-${id}`);
  const guest = await open(await ada.browser().createBrowserContext(), site);
  await sees(guest, 'Recall cy');
  await sees(guest, 'Expel cy');
  await guest.close();
}

async function readNotices({ bob, site, get }) {
  await bob.goto(site);
  await (await bob.waitForSelector('main a[href="/notices"]')).click();
  await sees(bob, 'was enacted: it removes cy from the group The council');
  await look(bob, 'notices');
  await press(bob, 'Mark all as read');
  await waitFor(bob, 'no unread notice', () => !/unread/i.test(document.body.innerText));
  assert.deepEqual((await get('notices?unread=bob')).items, []);
}

async function expel({ bob, site, get }) {
  await write(bob, site, 'Expel cy', 'track expel');
  await fillIn(bob, 'The member that it is about', 'ada');
  await press(bob, 'ada');
  await press(bob, 'Submit the proposal');
  await sees(bob, 'the membership of ada');
  await fillIn(bob, 'The member that it is about', 'cy'); // another effect must be seen first
  await press(bob, 'cy');
  await press(bob, 'Submit the proposal');
  await sees(bob, 'the membership of cy');
  await press(bob, 'Yes, submit this');
  await sees(bob, 'The vote is open');
  assert.deepEqual((await get('proposals?search=Expel')).items.map(({ member }) => member), ['cy']);
}

async function manage({ ada, bob, team, site, get }) {
  await team.submit('bob', 'proposal.submit', { id: 'boat', title: 'Buy a boat', category: 'routine', body: 'A red one.' });
  await bob.goto(`${site}/proposals/boat/revise`);
  await choose(bob, 'Kind of proposal', 'category money');
  await press(bob, 'Save the revision');
  await sees(bob, 'Version 2');
  assert.doesNotMatch(await textOf(bob, 'main'), /For managers/);
  await ada.goto(`${site}/proposals/boat`);
  await sees(ada, 'We are discussing this.');
  await press(ada, 'For managers');
  await fillIn(ada, 'Reason', 'We have no lake.');
  await look(ada, 'manage');
  await confirm(ada, 'Reject the proposal', 'ends for good');
  await sees(ada, 'This was rejected.');
  assert.equal((await get('proposals/boat')).stage, 'rejected');
}

async function usePowers({ ada, bob, site, get }) {
  await bob.goto(`${site}/chair/meeting`);
  await sees(bob, 'This needs a power that you do not hold.');
  await press(bob, 'New');
  await press(bob, 'Ask a quick question');
  await fillIn(bob, 'Question', 'Soup?');
  await confirm(bob, 'Open the vote', 'The vote opens at once.');
  await sees(bob, 'A straw poll, which decides nothing.');

  await ada.goto(`${site}/groups/helpers`);
  await fillIn(ada, 'Member', 'bob');
  await press(ada, 'bob');
  await confirm(ada, 'Add to the group', 'All members get a notice');
  await sees(ada, '1 holder');
  await look(ada, 'group');
  await bob.goto(`${site}/groups/helpers`);
  await sees(bob, 'You cannot change this group alone');
  await confirm(bob, 'Resign', 'You leave this group at once');
  await sees(bob, 'Nobody is in this group.');

  await ada.goto(`${site}/meetings/annual`);
  await press(ada, 'Change or cancel');
  await fillIn(ada, 'Agenda', 'Boats');
  await press(ada, 'Save place and agenda');
  await sees(ada, 'Every year on March 1');
  assert.deepEqual((await get('meetings/annual')).agenda, ['Boats']);
  await press(ada, 'Change or cancel');
  await sees(ada, 'Everybody can read it');
  await look(ada, 'skip');
  await confirm(ada, 'Cancel this occurrence', 'You can restore it');
  await sees(ada, 'Every year on March 1');
  assert.equal((await get('meetings/annual')).exceptions[0].status, 'cancelled');
}

// Holds back the page's requests for a plan, until the returned function is called.
async function holdPlans(page) {
  const session = await page.createCDPSession();
  await session.send('Fetch.enable', { patterns: [{ urlPattern: '*/api/v1/plan?*' }] });
  return () => session.send('Fetch.disable');
}

async function sponsor(page, site, id) {
  const release = await holdPlans(page);
  await page.goto(`${site}/proposals/${id}`);
  await click(page, 'I approve');
  await page.waitForSelector('.card.up form input:checked');
  assert.equal(await page.$eval('.card.up form button.main', (button) => button.disabled), true);
  await release();
  await page.waitForSelector('.card.up form button.main:enabled');
  await press(page, 'Send the review');
  await waitFor(page, 'the end of the review', () => !document.querySelector('.card.up form'));
}

async function amend({ ada, team, site, get }) {
  const replaces = Buffer.from((await get('constitution')).sha256, 'hex');
  const moderates = /each of them can [^.]*take down texts/;
  const effects = [{ 'constitution.apply': { file: { ...file, powers: { ...file.powers, moderate: ['council'] } }, replaces } }];
  await team.submit('bob', 'proposal.submit', { id: 'order', title: 'Keep order', body: 'Somebody must.', effects });
  await sponsor(ada, site, 'order');
  const release = await holdPlans(ada);
  await ada.goto(`${site}/polls/order-vote`);
  await sees(ada, 'Abstain');
  await click(ada, 'Yes');
  assert.equal(await ada.$eval('.ballot button.main', (button) => button.disabled), true);
  await release();
  await sees(ada, 'Who can hide comments');
  await ada.waitForSelector('.ballot button.main:enabled');
  await look(ada, 'ballot');
  for (const member of ['ada', 'bob', 'chair']) await team.submit(member, 'ballot.cast', { poll: 'order-vote', answers: [{ q: 'order', a: 'yes' }] });
  await sees(ada, 'Adopted');
  await press(ada, 'Rules');
  await sees(ada, 'Version 2, in force');
  assert.match(await textOf(ada, 'main'), moderates);
  await look(ada, 'constitution');
  await press(ada, 'Version 1');
  await sees(ada, 'This version is no longer in force.');
  assert.doesNotMatch(await textOf(ada, 'main'), moderates);
}

// Cy has lost access, and the council has overstepped. One proposal, written without a terminal, puts all of it right.
async function remedy({ bob, team, site, get }) {
  const { publicKey: key, privateKey } = keyOf(randomBytes(32));
  const proof = sign(null, Buffer.concat([Buffer.from('conclave member.add-key v1\n'), team.cluster, key, Buffer.from('ada')]), privateKey);
  await team.submit('ada', 'member.add-key', { key, proof });
  const { comment } = await team.submit('bob', 'comment.add', { on: 'proposal/boat', body: 'We could dig a lake.' });
  await team.submit('ada', 'comment.hide', { comment, reason: 'Silly' });
  await team.submit('ada', 'text.withhold', { ground: 'other', digests: createHash('sha256').update('A red one.').digest() });
  await team.submit('ada', 'meeting.call', { id: 'secret', title: 'At dawn', at: Date.now() + DAY_MS, for_ms: 60_000 });
  const phone = await open(await bob.browser().createBrowserContext(), `${site}/lost?member=cy`);
  await press(phone, 'Ask to get back in');
  const link = await linkIn(phone, 'Link for the officers');
  await bob.goto(link);
  await sees(bob, 'If officers cannot help, a vote can.');
  await sees(phone, 'who can propose a vote to let you in.');
  await press(bob, 'Ask for a vote on this');
  await fillIn(bob, 'The 16 letters that you hear', await lettersIn(phone));
  await bob.keyboard.press('Enter');
  await press(bob, 'Submit the proposal');
  await sees(bob, 'replaces all devices of cy');
  await bob.goto(`${site}/proposals/boat`);
  await sees(bob, `To appeal, propose to show comment ${comment} again.`);

  await write(bob, site, 'Put it right', 'track remedy');
  let count = 0;
  const add = async (what) => {
    if (count > 0) await bob.$$eval('fieldset.card', (cards) => cards.forEach((card) => { card.style.display = 'none'; })); // so that labels name the new row
    if (count > 0) await press(bob, 'Add a change');
    await sees(bob, `Change ${++count}`);
    await choose(bob, 'What happens', what);
  };
  const pick = async (member) => {
    await fillIn(bob, 'Member', member);
    await press(bob, member);
  };
  const chooseLoaded = async (label, value) => {
    await bob.waitForSelector(`option[value="${value}"]`);
    await choose(bob, label, value);
  };
  await add('recover');
  await press(bob, 'Submit the proposal');
  await sees(bob, 'Fill in each change first.');
  await fillIn(bob, 'The link from their new device', link);
  await add('key');
  await pick('ada');
  await chooseLoaded('Device', key.toString('hex'));
  await add('weight');
  await pick('cy');
  await fillIn(bob, 'Weight of the vote', '2');
  await add('rename');
  await pick('cy');
  await fillIn(bob, 'Name', 'Cy Sample');
  await add('call');
  await fillIn(bob, 'Title of the meeting', 'At noon');
  await choose(bob, 'Begins', '2040-05-04T12:00');
  await add('cancel');
  await chooseLoaded('Meeting', 'secret');
  await add('unhide');
  await fillIn(bob, 'Number of the comment', String(comment));
  await add('restore');
  await chooseLoaded('Texts that were taken down', '1');
  await add('json');
  await fillIn(bob, 'The change as JSON', '{"member.update": {"id": "cy", "kind": "service"}}');
  await bob.reload();
  await press(bob, 'Submit the proposal');
  await sees(bob, 'replaces all devices of cy');
  await look(bob, 'effects');
  await press(bob, 'Yes, submit this');
  await sees(bob, 'The vote is open');
  const [{ id }] = (await get('proposals?search=Put')).items;
  for (const member of ['ada', 'bob', 'chair']) await team.submit(member, 'ballot.cast', { poll: `${id}-vote`, answers: [{ q: id, a: 'yes' }] });

  await sees(phone, 'Signed in as Cy Sample');
  const [cy, ada, meeting] = await Promise.all(['members/cy', 'members/ada', 'meetings/meeting-2040-05-04-1200'].map(get));
  assert.deepEqual([cy.weight, cy.kind, meeting.title, meeting.for_ms], ['2', 'service', 'At noon', '7200000']);
  assert.deepEqual(ada.keys.filter(({ until }) => until !== null).map((each) => each.key), [key.toString('hex')]);
  assert.deepEqual([(await get('meetings/secret')).status, (await get(`comments/${comment}`)).body, (await get('proposals/boat')).body],
    ['cancelled', 'We could dig a lake.', 'A red one.']);
  await phone.close();
}

async function trustSigners({ ada, site }) {
  const [author, holder, old, ...next] = Array.from({ length: 6 }, newKey);
  await ada.goto(`${site}/verify`);
  await (await fieldOf(ada, 'Or its text')).evaluate((field, text) => {
    field.value = text;
    field.dispatchEvent(new Event('input'));
  }, makeReceipt({ author, old, next, appointer: holder }));
  await press(ada, 'Check the text');
  await sees(ada, 'bob appointed the signing nodes');
  await look(ada, 'trust');
  for (const [key, result] of [[old, 'or one is wrong'], [holder, 'one member appointed them']]) {
    await fillIn(ada, 'Public key of bob', `ed25519:${publicBytes(key).toString('base64url')}`);
    await press(ada, 'Check with this key');
    await sees(ada, result);
  }
}

async function askOverHttp({ site, get }) {
  await run(path.join(sourceDirectory, 'tools/dev/node-packages'), [packages]);
  const check = checker(await get('openapi.json'));
  for (const address of ['constitution', 'groups', 'groups/council', 'notices', 'cluster', 'proposals', 'polls/order-vote', 'decisions', 'decisions/order-vote/order',
    'tracks', 'constitution/versions', 'groups/council/holders']) {
    check.answer(address, await get(`${address}?words=true`));
  }
  // The file omits defaults, which the cluster's own answer has.
  assert.deepEqual((await get('constitution?words=true')).words.policies.ranked.rule, (await get('policies/ranked?words=true')).words.rule);
  check.answer('dangers', await get('dangers'));
  check.answer('plan', await get('plan?proposal=order'));

  const preview = (query, body) => fetch(`${site}/api/v1/preview?${query}`, { method: 'POST', body });
  const answer = await (await preview('author=bob', encode({ track: 'expel', member: 'ada' }))).json();
  check.named('preview', answer);
  assert.deepEqual(answer.effects, ['revokes all keys and the membership of ada, permanently']);
  for (const [query, body, status] of [['', encode({}), 400], ['author=bob&kind=ballot.cast', encode({}), 400], ['author=bob', encode([]), 400], ['author=bob', '', 400],
    ['author=bob', Buffer.from([0xc1]), 400], ['author=bob&kind=proposal.revise', encode({ id: 'none' }), 404], ['author=bob', encode({ effects: [1, {}, { x: null }] }), 200]]) {
    assert.equal((await preview(query, body)).status, status, query);
  }
}

test('a cluster with a constitution', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  for (const id of ['ada', 'bob', 'cy']) await team.admit(id);
  const site = cluster.webUrl();
  const browser = await launch(t);
  const [ada, bob] = await Promise.all(['ada', 'bob'].map(async (id) => {
    const page = await open(await browser.createBrowserContext(), site);
    await signIn(page, site, team.keyFile(id));
    return page;
  }));
  await press(ada, 'Rules');
  await sees(ada, 'our chairs can overrule everything');
  await team.submit('chair', 'constitution.apply', { file });
  await sees(ada, 'Statutes of the club: these rules bind');

  const get = async (address) => (await fetch(`${site}/api/v1/${address}`)).json();
  const world = { team, site, ada, bob, get };
  await t.test('a manager rejects a proposal', () => manage(world));
  await t.test('a recall shows its effect in each form', () => recall(world));
  await t.test('read notices', () => readNotices(world));
  await t.test('a track fixes the effects', () => expel(world));
  await t.test('buttons follow the powers', () => usePowers(world));
  await t.test('straw polls push no vote off the home page', () => floodHome(world));
  await t.test('voters see the plan of an amendment', () => amend(world));
  await t.test('a proposal brings a member back, and undoes acts of officers', () => remedy(world));
  await t.test('a reader names the key that appointed the signers', () => trustSigners(world));
  await t.test('answers over HTTP', () => askOverHttp(world));
  assert.deepEqual([ada.faults, bob.faults], [[], []]);
});
