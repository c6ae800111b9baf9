// Tests how officers invite people and how these join, only by keyboard, in a group without a mailer.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { until } from '../process/support/cluster.mjs';
import { choose, confirm, fieldOf, fillIn, inspect, press, sees, signIn, waitFor } from './support/browser.mjs';
import { invite, lettersIn, linkIn, startGroup, textOf } from './support/people.mjs';
import { tick } from './support/rules.mjs';

const DAY_MS = 86_400_000;
const LIST = ['Mira Primer, mira@example.org', '王示例', 'Søren Eksempel, soren@example.org', 'Mira Primer, mira@example.org', 'Ada Lind', 'nobody@example.org'];

async function inviteList({ chair, site, named, links }) {
  await chair.goto(`${site}/people`);
  await press(chair, 'Invite');
  await fillIn(chair, 'Names and email addresses', LIST.join('\n'));
  for (const text of ['3 lines will be skipped.', 'Twice in this list', 'Already a member', 'No name.', 'Nobody is notified']) await sees(chair, text);
  assert.deepEqual(await inspect(chair), []);
  await tick(chair, 'I have checked the lines that will be skipped.');
  await press(chair, 'Invite 3 people as members');
  await sees(chair, '3 people are invited.');
  await chair.reload(); // links that were not handed over are still there
  for (const name of ['Mira Primer', '王示例', 'Søren Eksempel']) {
    links[name] = await linkIn(chair, `Link for ${name}`);
    const [{ id, kind, joined }, ...others] = await named(name);
    assert.match(id, /^m-[0-9a-z]{12}$/);
    assert.deepEqual([kind, joined, others], ['person', false, []]);
  }
  assert.deepEqual(await inspect(chair), []);
  await press(chair, 'All handed over: forget these links');
  await press(chair, 'Yes, forget them');
  assert.deepEqual(await chair.evaluate(() => Object.keys(localStorage).filter((name) => name.includes('invitations'))), []);
  await chair.goto(`${site}/people`);
  for (const text of ['王示例', 'Søren Eksempel', 'Invited by Ada Lind']) await sees(chair, text);
  assert.doesNotMatch(await textOf(chair), /m-[0-9a-z]{12}/);
}

async function voteByLink({ team, device, named, links, cluster }) {
  await team.submit('chair', 'poll.open', { id: 'roof', title: 'A new roof', open_for_ms: DAY_MS, questions: [{ id: 'q', title: 'A new roof?', policy: 'simple-majority' }] });
  const phone = await device(links['Mira Primer'], { width: 320 });
  for (const text of ['Ada Lind invited you', 'A new roof', 'Join as Mira Primer']) await sees(phone, text);
  assert.doesNotMatch(await textOf(phone), /\b(key|id|file)\b/i);
  assert.deepEqual(await inspect(phone), []);
  assert.equal((await named('Mira Primer'))[0].joined, false, 'opening the link, as a mail scanner does, must not use it');
  await phone.evaluate(() => {
    globalThis.headings = new Set();
    new MutationObserver(() => globalThis.headings.add(document.querySelector('h1')?.textContent)).observe(document.body, { childList: true, subtree: true });
  });
  await press(phone, 'Join as Mira Primer');
  await (await fieldOf(phone, 'Yes')).focus();
  const headings = await phone.evaluate(() => [...globalThis.headings].join('\n'));
  assert.match(headings, /A new roof/);
  assert.doesNotMatch(headings, /link is missing/, 'no error appears while the page of the vote loads');
  await phone.keyboard.press('Space');
  await press(phone, 'Cast my vote: Yes');
  await sees(phone, 'Your vote is in.');
  await sees(phone, 'Get back in next time');
  const [{ id }] = await named('Mira Primer');
  assert.equal((await (await fetch(`${cluster.webUrl()}/api/v1/polls/roof/ballots/${id}`)).json()).answers[0].a, 'yes');
  await phone.goto(links['Mira Primer']);
  await waitFor(phone, 'the vote', () => location.pathname === '/polls/roof');
}

async function reportTheft({ device, named, links }) {
  const page = await device(links['Mira Primer']);
  await sees(page, 'Somebody joined as Mira Primer on');
  await press(page, 'That wasn’t me');
  await press(page, 'Tell all members');
  await sees(page, 'All members have been told');
  assert.equal((await named('Mira Primer'))[0].disputed, true);
  await page.goto(links['Mira Primer'].slice(0, -3));
  await sees(page, 'A part of this link is missing.');
  await page.goto(links['Mira Primer'].replace(/#.*/, `#${'A'.repeat(22)}`));
  await sees(page, 'We don’t know this link.');
}

async function renewLink({ chair, site, device, named, links }) {
  const [{ id }] = await named('Søren Eksempel');
  await chair.goto(`${site}/members/${id}`);
  await press(chair, 'Send a new link');
  const link = await linkIn(chair, 'Link for Søren Eksempel');
  await press(chair, 'All handed over: forget these links');
  await press(chair, 'Yes, forget them');
  const page = await device(links['Søren Eksempel']);
  await sees(page, 'This link was replaced.');
  await page.goto(link);
  await press(page, 'I’m not Søren');
  await fillIn(page, 'If only the spelling is wrong, correct it', 'Søren Eksempelsen');
  await press(page, 'Join as Søren Eksempelsen');
  await sees(page, 'Signed in as Søren Eksempelsen');
  assert.equal((await named('Søren Eksempelsen'))[0].id, id);
}

async function refuseOldBrowser({ device, links, named }) {
  const page = await device('/sign-in');
  await page.evaluateOnNewDocument(() => {
    SubtleCrypto.prototype.generateKey = () => Promise.reject(new DOMException('Algorithm: Unrecognized name', 'NotSupportedError'));
    SubtleCrypto.prototype.importKey = SubtleCrypto.prototype.generateKey;
  });
  await page.goto(links['王示例']);
  await sees(page, 'This browser is too old to vote with.');
  await sees(page, 'Chrome or Edge 137, Firefox 129, Safari 17.4');
  assert.doesNotMatch(await textOf(page), /Unrecognized|Join as/);
  assert.equal((await named('王示例'))[0].joined, false);
}

async function importFile({ chair, site, cluster }) {
  const file = path.join(cluster.directory, 'people.csv');
  const rows = Array.from({ length: 300 }, (_, i) => `Gäst;Nummer${i}x;guest${i}@example.org`);
  fs.writeFileSync(file, ['Vorname;Nachname;E-Mail', ...rows].join('\r\n'), 'latin1');
  await chair.goto(`${site}/people/invite`);
  await chair.evaluate(() => { // the second command gets no answer, and then the tab is closed
    const { fetch } = globalThis;
    let commands = 0;
    globalThis.fetch = async (address, options) => {
      const answer = await fetch(address, options);
      if (!address.endsWith('/commands') || ++commands < 2) return answer;
      globalThis.isInterrupted = true;
      return new Promise(() => {});
    };
  });
  await (await chair.waitForSelector('input[type=file]')).uploadFile(file);
  await (await chair.waitForSelector('button::-p-text(windows-1252)')).click();
  await press(chair, 'Invite 300 people as members');
  await waitFor(chair, 'the interruption', () => globalThis.isInterrupted);
  await chair.reload();
  await sees(chair, '300 people are invited.');
  await press(chair, 'All handed over: forget these links');
  await press(chair, 'Yes, forget them');
  const names = (await cluster.json(['member', 'list'])).items.map(({ name }) => name).filter((name) => name.startsWith('Gäst '));
  assert.deepEqual([names.length, new Set(names).size], [300, 300]);
}

async function joinStrictly({ chair, site, team, device, named }) {
  await team.admit('ben', { name: 'Ben Sample', kind: 'person', roles: ['chair'] });
  await chair.goto(`${site}/people/invite`);
  await press(chair, 'Guard against stolen links');
  await confirm(chair, 'Check every join', 'reads some letters to a second officer');
  await sees(chair, 'Stop checking joins');
  const page = await device(await invite(chair, site, 'Kaisa Esimerkki'));
  await press(page, 'Join as Kaisa Esimerkki');
  await sees(page, 'An officer must confirm that it’s you.');
  await page.reload();
  const letters = await lettersIn(page);
  const ben = await device('/account');
  await signIn(ben, site, team.keyFile('ben'));
  await ben.goto(`${site}/people`);
  await sees(ben, 'Kaisa Esimerkki waits for an officer');
  await press(ben, 'Review');
  await fillIn(ben, 'The 16 letters that you hear', '0000 0000 0000 0000');
  await press(ben, 'Confirm that this is Kaisa Esimerkki');
  await sees(ben, 'These letters don’t match.');
  assert.equal((await named('Kaisa Esimerkki'))[0].joined, false);
  await fillIn(ben, 'The 16 letters that you hear', letters.toLowerCase());
  await press(ben, 'Confirm that this is Kaisa Esimerkki');
  await sees(page, 'Signed in as Kaisa Esimerkki');
  await team.submit('chair', 'cluster.set', { confirm_joins: false });
  await ben.goto(`${site}/people/invite`);
  await sees(ben, 'People who were invited earlier are still checked');
  await confirm(ben, 'Stop checking earlier invitations', 'whoever opens a link first');
  await until('earlier invitations are released', async () => !(await textOf(ben)).includes('People who were invited earlier'));
}

async function chooseGroups({ chair, team, site, member }) {
  await team.submit('chair', 'member.admit', { id: 'kim', name: 'Kim', key: Buffer.alloc(32, 'kim') });
  await chair.goto(`${site}/members/kim`);
  await press(chair, 'A new group');
  for (const name of ['Chair', 'Technical expert']) {
    await fillIn(chair, 'Name of the group', name);
    await press(chair, 'Add to the list');
  }
  await confirm(chair, 'Change the groups', 'As a chair, Kim can admit members');
  await until('the new groups', async () => (await member('kim')).roles.length > 0);
  const { roles, classes } = await member('kim');
  assert.deepEqual([roles.sort(), classes], [['chair', 'expert:technical'], []]);
}

async function inviteProgram({ chair, site, named }) {
  await chair.goto(`${site}/people/invite`);
  await fillIn(chair, 'Names and email addresses', 'Minute Taker');
  await press(chair, 'More choices');
  await choose(chair, 'Invite as', 'applicant');
  await choose(chair, 'Kind', 'model');
  await choose(chair, 'Links work for', '90');
  await press(chair, 'Invite 1 person as an applicant');
  await press(chair, 'All handed over: forget these links');
  await press(chair, 'Yes, forget them');
  const [{ kind, status, invitation }] = await named('Minute Taker');
  assert.deepEqual([kind, status, Math.round((invitation.until - Date.now()) / DAY_MS)], ['model', 'applicant', 90]);
}

test('people are invited, and join', { timeout: 900_000 }, async (t) => {
  const group = { ...await startGroup(t), links: {} };
  await t.test('a pasted list invites persons with any name, and skips namesakes of members', () => inviteList(group));
  await t.test('a first vote takes four taps', () => voteByLink(group));
  await t.test('a used link can report its theft, and a wrong one says so', () => reportTheft(group));
  await t.test('a new link replaces the old one', () => renewLink(group));
  await t.test('a browser without Ed25519 is told which browsers work', () => refuseOldBrowser(group));
  await t.test('a second officer confirms a join', () => joinStrictly(group));
  await t.test('typed groups get their meaning', () => chooseGroups(group));
  await t.test('status, kind and lifetime can be chosen', () => inviteProgram(group));
  await t.test('a file invites 300 people once, despite an interruption', () => importFile(group));
  assert.deepEqual(group.faults(), []);
});
