// What members and officers do about mail in a browser: give an address, choose, remind, correct an invitee's address, and unsubscribe.
// CONCLAVE_SCREENSHOTS=DIR saves pictures there.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Cluster, until } from '../process/support/cluster.mjs';
import { choose, fillIn, inspect, launch, open, press, sees, signIn } from './support/browser.mjs';
import { askMailer, startMail, subscribe } from './support/mail.mjs';
import { declineWayBack } from './support/way_back.mjs';
import { Team } from './support/world.mjs';
import { tick } from './support/rules.mjs';

const DAY_MS = 86_400_000;

async function check(page, name) {
  if (process.env.CONCLAVE_SCREENSHOTS) await page.screenshot({ path: path.join(process.env.CONCLAVE_SCREENSHOTS, `mail-${name}.png`), fullPage: true });
  assert.deepEqual([...await inspect(page), ...page.faults], [], name);
}

test('mail in the pages', async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const site = cluster.webUrl();
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  await team.admit('ada', { name: 'Ada Lind', kind: 'person', roles: ['chair'] });
  await team.admit('bob', { name: 'Bob Sample', kind: 'person' });
  await team.submit('ada', 'poll.open', { id: 'roof', title: 'A new roof', open_for_ms: 3 * DAY_MS, questions: [{ id: 'q', title: 'A new roof', policy: 'simple-majority' }] });
  const browser = await launch(t);
  const page = await open(browser, site, { width: 390, height: 844 });
  await signIn(page, site, team.keyFile('ada'));
  const settings = () => askMailer(site, team, 'ada', 'settings');

  await t.test('without a mailer, the pages say that nobody is notified', async () => {
    await page.goto(`${site}/polls/roof`);
    await sees(page, 'Nobody is notified');
    await press(page, 'A reminder to send yourself');
    await sees(page, 'Please vote on “A new roof” before');
    await sees(page, `${site}/polls/roof`);
    await page.goto(`${site}/account`);
    await sees(page, 'This group sends no emails.');
    await check(page, 'none');
  });

  await page.goto('about:blank');
  const relay = await startMail(t, cluster);
  await subscribe(site, team, relay, 'bob');

  await t.test('Home asks for an address, which counts after a tap', async () => {
    await page.goto(site);
    await sees(page, 'Shall we email you when a vote opens?');
    await check(page, 'home');
    await press(page, 'Add my address');
    await fillIn(page, 'Your email address', 'ada');
    await press(page, 'Send me a link to confirm');
    await sees(page, 'This is not an email address.');
    await fillIn(page, 'Your email address', 'ada@example.org');
    await press(page, 'Send me a link to confirm');
    await sees(page, 'Open the link that we sent to ada@example.org.');
    await check(page, 'pending');
    await page.goto((await relay.next('ada@example.org', /^Confirm/)).links[0]);
    await sees(page, 'Confirm your address');
    await check(page, 'confirm');
    assert.equal((await settings()).address, null);
    await press(page, 'Yes, this is my address');
    await sees(page, 'Your address is confirmed');
    await page.reload();
    await press(page, 'Yes, this is my address');
    await sees(page, 'This link no longer works');
  });

  await t.test('a member chooses which emails come', async () => {
    await press(page, 'See your account');
    await sees(page, 'We write to ada@example.org.');
    await press(page, 'Choose your emails');
    await choose(page, 'A vote has a result', 'digest');
    await sees(page, 'Your choice is saved.');
    assert.equal((await settings()).choices.results, 'digest');
    await check(page, 'account');
  });

  await t.test('an officer reminds those who have not voted', async () => {
    await team.submit('ada', 'ballot.cast', { poll: 'roof', answers: [{ q: 'q', a: 'yes' }] });
    await page.goto(`${site}/polls/roof`);
    await sees(page, '1 has no address.');
    await check(page, 'remind');
    await press(page, 'Remind 1 person');
    await sees(page, 'We’re reminding 1 person.');
    await relay.next('bob@example.org', /^Reminder: A new roof/);
    await page.reload();
    await sees(page, '1 was reminded within the last day.');
  });

  await t.test('the form for a vote says how many get an email', async () => {
    await page.goto(`${site}/chair/open-poll`);
    await fillIn(page, 'Question', 'Shall we paint the door?');
    await press(page, 'Open the vote');
    await sees(page, 'We’ll email 2 people.');
  });

  let invitation;
  await t.test('the inviter corrects an address that was refused', async () => {
    relay.replyTo = (address) => (address === 'mria@example.org' ? 550 : 250);
    await cluster.json(['invite', '--name', 'Mira Primer', '--mail', 'mria@example.org', '--site', site], { key: team.keyFile('ada') });
    await until('the refusal', async () => (await askMailer(site, team, 'ada', 'addresses', { refused: true })).items.length === 1);
    await page.goto(`${site}/people`);
    await sees(page, 'Emails that did not arrive');
    await check(page, 'people');
    await press(page, 'Mira Primer');
    await sees(page, 'Our last email was refused: 550 no such user');
    await check(page, 'member');
    await fillIn(page, 'Email address', 'mira@example.org');
    await press(page, 'Send the invitation again');
    await sees(page, 'The invitation is on its way.');
    invitation = await relay.next('mira@example.org', /^Ada Lind invites you/);
  });

  await t.test('mails follow the language of the pages, from the join on', async () => {
    const phone = await open(await browser.createBrowserContext(), site);
    await phone.evaluateOnNewDocument(() => Object.defineProperty(navigator, 'languages', { value: ['de'] }));
    await phone.goto(invitation.links[0]);
    await press(phone, 'Als Mira Primer beitreten');
    await declineWayBack(phone);
    const language = () => JSON.parse(fs.readFileSync(path.join(cluster.data, 'mailer/mailbox', `${id}.json`), 'utf8')).language;
    const { id } = (await askMailer(site, team, 'ada', 'addresses')).items.find(({ address }) => address === 'mira@example.org');
    await until('German', () => language() === 'de');
    await phone.goto(site);
    await phone.locator('select:has(option[lang=pt])').fill('pt');
    await until('Portuguese', () => language() === 'pt');
    await team.submit('ada', 'meeting.call', { id: 'spring', title: 'Spring', at: Date.now() + 21 * DAY_MS, for_ms: 3_600_000 });
    await relay.next('mira@example.org', /^Convocação: Spring/);
    await team.submit('ada', 'proposal.submit', { id: 'board', title: 'Election: Board', body: 'Titled as the cluster does.' });
    await phone.goto(`${site}/proposals/board`);
    await sees(phone, 'Eleição: Diretoria');
    for (const [tag, title] of [['de', 'Wahl: Vorstand'], ['ar', 'انتخاب: مجلس الإدارة']]) {
      await phone.locator('select:has(option[lang=pt])').fill(tag);
      await sees(phone, title);
    }
    await phone.close();
  });

  await t.test('a list may have international domains', async () => {
    await page.goto(`${site}/people`);
    await press(page, 'Invite');
    const list = ['Asha Rao, asha@उदाहरण.भारत', 'Jo Weiss, jo@BÜCHER.example', 'Jo Weiss, jo@xn--bcher-kva.example', 'Zoë Roux, zoë@example.org'];
    await fillIn(page, 'Names and email addresses', list.join('\n'));
    for (const text of ['Twice in this list', 'jo@BÜCHER.example']) await sees(page, text);
    await sees(page, 'Only the part after the @ may have letters other than a to z.');
    await tick(page, 'I have checked the lines that will be skipped.');
    await press(page, 'Invite 2 people as members');
    assert.equal((await relay.next('asha@उदाहरण.भारत')).header('To'), 'asha@xn--p1b6ci4b4b3a.xn--h2brj9c');
    await relay.next('jo@bücher.example');
  });

  await t.test('unsubscribing needs no sign-in, also if only members may read', async () => {
    await cluster.json(['cluster', 'set', '--reads', 'members']);
    const visitor = await open(await browser.createBrowserContext(), (await relay.next('bob@example.org', /^Please vote: A new roof/)).links.at(-1), { scheme: 'dark' });
    await sees(visitor, 'Stop our emails');
    await check(visitor, 'unsubscribe');
    await press(visitor, 'Unsubscribe');
    await sees(visitor, 'You are unsubscribed');
    assert.equal((await askMailer(site, team, 'bob', 'settings')).choices.votes, 'off');
  });
});
