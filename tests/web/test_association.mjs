// The first weeks of a club whose people have only a browser and their mail. The operator starts the cluster and the mailer, and prints one link.
// After that, the command line is used only by the auditor at the end.
//
// Nodes, gateway, mailer and browser share a wall clock, which the test sets forward to each deadline. So the template's rules stay as they are.
// All 30 invitees join and vote in the long tier, and otherwise enough for the quorum. CONCLAVE_SCREENSHOTS=DIR saves pictures there.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import test from 'node:test';
import { Clock } from '../process/support/clock.mjs';
import { Cluster } from '../process/support/cluster.mjs';
import { byTier } from '../process/support/tier.mjs';
import { confirm, fillIn, inspect, launch, open, press, sees, waitFor } from './support/browser.mjs';
import { startMail } from './support/mail.mjs';
import { addAuthenticator, clearStorage, lettersIn, linkIn, reachOffset, textOf } from './support/people.mjs';
import { answerClub, editRule, tick } from './support/rules.mjs';
import { declineWayBack } from './support/way_back.mjs';

const DAY_MS = 86_400_000;
const PHONE = { width: 390, height: 844 };
const JARGON = /\b(keys?|ids?|ed25519)\b|\bm-[0-9a-z]{12}\b/i;
const CLUB = 'Riverside Rowing Club';
const ROOF = 'Shall we mend the roof?';
const QUORUM = 8; // a quarter of 31 or 32 members

const PEOPLE = ['Ben', 'Cleo', 'Dan', 'Eva', 'Finn', 'Gwen', 'Hugo', 'Iris', 'Jon', 'Kaisa'].flatMap((first) => ['Sample', 'Primer', 'Eksempel']
  .map((last) => ({ name: `${first} ${last}`, address: `${first}.${last}@example.org`.toLowerCase() })));
const ada = { name: 'Ada Lind' }; // the secretary
const [ben, cleo, dan, eva, finn] = [0, 4, 8, 9, 13].map((at) => PEOPLE[at]);
const [late, absent] = PEOPLE.slice(-2);
const EARLY = [ben, cleo, dan, eva];
const OTHERS = PEOPLE.filter((each) => ![...EARLY, finn, late, absent].includes(each));
const AFTER_ADOPTION = [finn, ...byTier(OTHERS.slice(0, 2), OTHERS)];

// --- The club's devices, mail and time ---

class Club {
  faults = [];
  offsetMs = 0;

  static async start(t) {
    const club = new Club();
    const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'conclave-clock-'));
    club.clock = new Clock(path.join(directory, 'offset'));
    club.cluster = await Cluster.start(t, 3, { web: true, environment: club.clock.environment });
    club.site = club.cluster.webUrl().replace('127.0.0.1', 'localhost'); // passkeys need a host name
    club.relay = await startMail(t, club.cluster, '--site', club.site);
    [, club.firstLink] = /sign in as the chair, once: (\S+)/.exec(await club.cluster.local('up'));
    club.browser = await launch(t, 'chrome', { env: { ...process.env, ...club.clock.environment } });
    t.after(() => fs.rmSync(directory, { recursive: true }));
    return club;
  }

  newDevice() {
    return this.browser.createBrowserContext();
  }

  // Opens an address on the person's device, calls `use` with the page, and closes it. Returns what `use` returns.
  async visit(person, address, use) {
    person.device ??= await this.newDevice();
    const page = await open(person.device, new URL(address, this.site).href, person === ada ? {} : PHONE);
    const result = await use(page);
    this.faults.push(...page.faults);
    await page.close();
    return result;
  }

  // Returns the first link in the next mail to the person whose subject matches.
  async mailedLink({ address }, subject) {
    return (await this.relay.next(address, subject)).links[0];
  }

  now() {
    return Date.now() + this.offsetMs;
  }

  // Sets the time to just after `days` from `sinceMs`. A wait for a recovery starts again if the cluster reaches its end an hour late.
  // Returns when the gateway tells pages the new time, because it caches its answers for a second.
  async pass(days, sinceMs = this.now()) {
    this.offsetMs = sinceMs + days * DAY_MS + 60_000 - Date.now();
    await reachOffset(this.cluster, this.clock, this.offsetMs);
  }
}

async function look(page, name) {
  if (process.env.CONCLAVE_SCREENSHOTS) await page.screenshot({ path: path.join(process.env.CONCLAVE_SCREENSHOTS, `club-${name}.png`), fullPage: true });
  assert.deepEqual(await inspect(page), [], name);
}

const stepsDone = (page, count) => waitFor(page, `${count} steps done`,
  (wanted) => [...document.querySelectorAll('ol.list .tag')].filter((tag) => tag.innerText === 'Done').length === wanted, count);

// --- Voting ---

// Taps the link, button or label with this text, with a finger.
async function tap(page, text) {
  const found = await waitFor(page, `"${text}" to tap`, (wanted) => [...document.querySelectorAll('a, button, label')]
    .find((element) => element.checkVisibility() && element.innerText.trim().split('\n')[0] === wanted), text);
  await found.evaluate((element, name) => element.setAttribute('data-tap', name), text);
  await page.locator(`[data-tap="${text}"]`).click(); // waits until the element stands still
}

// Runs in each document. Reports every press of a finger or a key, and every text that was on the screen, however briefly.
function watch() {
  for (const type of ['pointerdown', 'keydown']) addEventListener(type, () => globalThis.reportInput(type), true);
  new MutationObserver(() => globalThis.reportScreen(document.body?.innerText ?? ''))
    .observe(document, { subtree: true, childList: true, characterData: true, attributes: true });
}

// Shows a mail on a new phone, and votes from its link. Asserts that this takes four taps, without jargon on the way.
async function voteFromMail(club, person, subject, answer) {
  const { text, links: [link] } = await club.relay.next(person.address, subject);
  const inputs = [];
  const screens = new Set([text.replaceAll(/http\S+/g, '')]);
  await club.visit(person, 'data:text/html,<h1>Inbox</h1>', async (page) => {
    await page.exposeFunction('reportInput', (type) => inputs.push(type));
    await page.exposeFunction('reportScreen', (screen) => screens.add(screen));
    await page.evaluateOnNewDocument(watch);
    await page.goto(`data:text/html,${encodeURIComponent(`<a href="${link}">The link</a>`)}`);
    await tap(page, 'The link');
    await tap(page, `Join as ${person.name}`);
    await tap(page, answer);
    await tap(page, `Cast my vote: ${answer}`);
    await sees(page, 'Your vote is in.');
    await declineWayBack(page); // without a tap, because the vote is in
  });
  assert.deepEqual(inputs, Array(4).fill('pointerdown'), `the taps of ${person.name}`);
  assert.ok([...screens].some((screen) => screen.includes('Your vote is in.')), 'the screens were recorded');
  for (const screen of screens) assert.doesNotMatch(screen, JARGON);
}

// Votes in the poll that Home offers.
const vote = (club, person, answer) => club.visit(person, '/', async (page) => {
  await press(page, 'Read and vote');
  await tick(page, answer);
  await press(page, `Cast my vote: ${answer}`);
  await sees(page, 'Your vote is in.');
});

async function voteAll(club, people, answer) {
  for (const person of people) await vote(club, person, answer);
}

// --- Founding ---

async function setUp(club) {
  await club.visit(ada, club.firstLink, async (page) => {
    await press(page, 'Sign in as chair');
    await press(page, 'Name the group, and yourself');
    await fillIn(page, 'Name', ada.name);
    await press(page, 'Save the correction');
    await sees(page, 'Your change is saved.');
    await fillIn(page, 'Name of the group', CLUB);
    await press(page, 'Save name and logo');
    await waitFor(page, 'the name in the frame', (name) => document.querySelector('header').innerText.includes(name), CLUB);
    await press(page, 'Home');
    await press(page, 'Choose who may read');
    await waitFor(page, 'the focus on the section', () => document.activeElement.id === 'reads');
    await confirm(page, 'Let only members read', 'Visitors must then sign in.');
    await sees(page, 'Only members can read.');
    await press(page, 'Home');
    await press(page, 'Keep a way back in');
    await press(page, 'Get a recovery code');
    await press(page, 'I have kept it');
    await press(page, 'Home');
    await stepsDone(page, 3);
    await look(page, 'checklist');
  });
}

const invite = (club) => club.visit(ada, '/', async (page) => {
  await press(page, 'Choose a constitution'); // too early, so the page leads back
  await sees(page, 'You are the only member so far.');
  await look(page, 'alone');
  await press(page, 'Invite your people');
  await fillIn(page, 'Names and email addresses', '');
  await page.keyboard.sendCharacter(PEOPLE.map(({ name, address }) => `${name}\t${address}`).join('\n')); // as pasted from a spreadsheet
  await press(page, 'Invite 30 people as members');
  await sees(page, 'We’re sending 30 emails.');
  await press(page, 'Home');
  await press(page, 'Open a first vote');
  await fillIn(page, 'Question', ROOF);
  await sees(page, '31 members can vote');
  await confirm(page, 'Open the vote', 'The vote opens at once.');
  await sees(page, 'This vote is not secret.');
  await press(page, 'Home');
  await stepsDone(page, 5);
});

const adopt = (club) => club.visit(ada, '/', async (page) => {
  await press(page, 'Choose a constitution');
  await press(page, 'A club with a board');
  await answerClub(page, [ada.name]); // an election begins for the other two seats
  await press(page, 'Review the draft');
  await sees(page, 'Whoever is invited later is an applicant, and needs a vote to become a member.');
  await sees(page, '26 of them have not joined yet');
  await look(page, 'adoption');
  await press(page, 'Adopt these rules');
  await sees(page, 'Version 1, in force');
});

async function readFirstDecision(club) {
  await club.pass(7);
  const voters = [...EARLY, ...AFTER_ADOPTION];
  await club.visit(dan, await club.mailedLink(dan, /^Result: Shall we mend/), async (page) => {
    await press(page, 'Decisions');
    await press(page, 'All');
    await press(page, ROOF);
    await sees(page, `${voters.length} of 31 answered.`);
    await sees(page, 'Changes during the vote');
    if (voters.length > 8) await press(page, `Joined: ${voters.length} members`);
    await sees(page, new Intl.ListFormat('en').format(voters.map(({ name }) => name)));
    await look(page, 'decision');
  });
}

// --- Election ---

async function nominate(club) {
  await club.visit(ada, '/people', async (page) => {
    await press(page, 'Board');
    await look(page, 'board');
    await press(page, 'Go to the running election');
    await sees(page, 'Nobody has been nominated.');
    for (const { name } of [ben, cleo]) await nominateOn(page, name);
    await look(page, 'nominations');
  });
  await club.visit(eva, '/proposals/election.board.1', async (page) => {
    await nominateOn(page, dan.name);
    await press(page, 'Proposals');
    await sees(page, `Nomination of ${cleo.name}`);
  });
}

async function nominateOn(page, name) {
  await fillIn(page, 'Candidate', name);
  await press(page, name);
  await confirm(page, 'Nominate', `You nominate ${name} in this election.`);
  await waitFor(page, `${name} in the list`, (wanted) => [...document.querySelectorAll('[aria-labelledby=attached] li a')].some((link) => link.innerText === wanted), name);
}

const approve = (club, person, candidates) => club.visit(person, '/', async (page) => {
  await press(page, 'Read and vote');
  await sees(page, 'Seats that this vote can fill: 2');
  for (const { name } of candidates) await tick(page, name);
  await press(page, 'Review my ballot');
  await press(page, 'Cast my vote');
  await sees(page, 'Your vote is in.');
});

// Cleo gets 8 votes, Ben 6 and Dan 2.
async function elect(club) {
  await club.pass(7);
  await club.relay.next(ben.address, /^Please vote: Election: Board/);
  for (const person of [ada, ...EARLY, ...AFTER_ADOPTION].slice(0, QUORUM)) await approve(club, person, [cleo, [dan, eva].includes(person) ? dan : ben]);
  await club.pass(7);
  const { text } = await club.relay.next(ben.address, /^Result: Election: Board/);
  assert.ok(text.includes(`“${cleo.name}” and “${ben.name}” won`), text);
  assert.ok(text.includes(`“${cleo.name}” 8, “${ben.name}” 6, “${dan.name}” 2 of 8`), text);
  await club.visit(cleo, '/groups/board', async (page) => {
    for (const shown of [ada.name, ben.name, 'Resign']) await sees(page, shown);
  });
}

// --- Lost phones ---

const returnByPasskey = (club) => club.visit(dan, '/', async (page) => {
  await addAuthenticator(page);
  await press(page, 'Save a passkey');
  await sees(page, 'Saved. You can now get back in on any device.');
  await clearStorage(page); // a new phone, to which the passkey is synchronized
  await page.goto(club.site);
  await press(page, 'Sign in');
  await press(page, 'Sign in with a passkey');
  await sees(page, `, ${dan.name}.`);
  await club.relay.next(dan.address, /^A new device can vote for you/);
});

async function returnByCode(club) {
  const code = await club.visit(eva, '/', async (page) => {
    await press(page, 'Get a recovery code instead');
    return lettersIn(page);
  });
  eva.device = await club.newDevice();
  await club.visit(eva, '/', async (page) => {
    await press(page, 'Sign in');
    await press(page, 'I have a recovery code');
    await fillIn(page, 'Recovery code', code);
    await press(page, 'Sign in with the code');
    await sees(page, `, ${eva.name}.`);
  });
}

// Asks for the link to get back in, on the device of `asker`. Returns the link.
async function askByMail(club, asker, member) {
  await club.visit(asker, '/sign-in', async (page) => {
    await press(page, 'I lost access');
    await fillIn(page, 'Your email address', member.address);
    await press(page, 'Email me a link');
    await sees(page, 'a link is on its way');
  });
  return club.mailedLink(member, /^Getting back into/);
}

// Makes the request on the device of `asker`, and lets Ben and Ada confirm it. Ben gets the link from `linkForBen(page)`, and Ada from Home.
async function letOfficersConfirm(club, asker, { name }, link, linkForBen) {
  const [letters, request] = await club.visit(asker, link, async (page) => {
    await press(page, 'Ask to get back in');
    return [await lettersIn(page), await linkForBen(page)];
  });
  const hear = async (page, outcome) => {
    await fillIn(page, 'The 16 letters that you hear', letters);
    await press(page, `Confirm that this is ${name}`);
    await sees(page, outcome);
  };
  await club.visit(ben, request, (page) => hear(page, '1 more officer must confirm.'));
  await club.visit(ada, '/', async (page) => {
    await press(page, `${name} has lost access`);
    await hear(page, 'A new device can vote from');
  });
}

const mailToBen = (club, { name }) => () => club.mailedLink(ben, new RegExp(`^${name} has lost access`));

async function askOfficers(club) {
  finn.device = await club.newDevice();
  await letOfficersConfirm(club, finn, finn, await askByMail(club, finn, finn), mailToBen(club, finn));
  await club.visit(finn, '/lost', (page) => sees(page, 'The officers have confirmed. You’re back in on'));
  await club.visit(eva, '/', async (page) => {
    await sees(page, `${finn.name} is getting access again`);
    await look(page, 'recovery-home');
    await press(page, `${finn.name} is getting access again`);
    for (const { name } of [ben, ada]) await sees(page, `${name} confirmed on`);
  });
}

// Nobody can renew the link of a member under these rules, so the officers recover the seat.
async function replaceLostInvitation(club) {
  const link = await club.visit(ada, '/people', async (page) => {
    await press(page, absent.name);
    await sees(page, 'If they need another way in');
    await press(page, 'Has lost access');
    await look(page, 'invitee');
    return linkIn(page, 'Link to get back in');
  });
  await letOfficersConfirm(club, absent, absent, link, (page) => linkIn(page, 'Link for the officers'));
}

async function stopThief(club) {
  const thief = {}; // can read Dan's mail, and imitate his voice
  await letOfficersConfirm(club, thief, dan, await askByMail(club, thief, dan), mailToBen(club, dan));
  await club.visit(dan, '/', (page) => sees(page, 'Somebody is recovering your account'));
  const { links } = await club.relay.next(dan.address, /^Somebody is recovering your access/);
  await club.visit(dan, links[0], async (page) => {
    await press(page, 'Stop it');
    await sees(page, 'Stopped. The other device cannot vote as you.');
  });
  return thief;
}

async function endWait(club, thief, confirmedMs) {
  await club.pass(7, confirmedMs);
  await club.relay.next(finn.address, /^A new device can vote for you/);
  for (const person of [finn, absent]) await club.visit(person, '/', async (page) => {
    await sees(page, `, ${person.name}.`);
    await sees(page, 'Get back in next time');
    await look(page, 'recovered');
    assert.doesNotMatch(await textOf(page), /Somebody is recovering/);
  });
  await club.visit(thief, '/sign-in', (page) => sees(page, 'Your request was turned down or stopped.'));
  await club.visit(eva, '/history', async (page) => {
    for (const text of [`${ben.name} confirmed that ${finn.name} has lost access.`, `${finn.name} gets access again on`,
      `${finn.name} got access again with the help of officers.`, `The recovery of ${dan.name} was stopped.`]) await sees(page, text);
    assert.doesNotMatch(await textOf(page), new RegExp(`${dan.name} got access again`));
    await look(page, 'history');
  });
}

// --- Later members, and the amendment ---

async function proposeNewcomers(club) {
  const noor = { name: 'Noor Mithal', address: 'noor@example.org' };
  await club.visit(ada, '/people/invite', async (page) => {
    await sees(page, 'Under our rules, you invite applicants, not members.');
    await fillIn(page, 'Names and email addresses', `${noor.name}, ${noor.address}`);
    await press(page, 'Invite 1 person as an applicant');
    await sees(page, 'We’re sending 1 email.');
  });
  await club.visit(noor, await club.mailedLink(noor, /^Ada Lind invites you/), async (page) => {
    await sees(page, `Noor, you can apply to join ${CLUB}.`);
    await press(page, `Join as ${noor.name}`);
    await declineWayBack(page);
    await sees(page, 'You can apply for membership');
    await page.goto(`${club.site}/submit`);
    await sees(page, 'What happens then'); // the only kind of proposal that is open to her is chosen
  });
  await club.visit(ada, '/people/invite', async (page) => {
    await press(page, 'Admit many with one vote');
    await sees(page, noor.name);
    await look(page, 'applicants');
    await confirm(page, 'Propose to admit them', 'they all become members');
    await sees(page, 'The vote is open until');
  });
  await voteFromMail(club, late, /^Please vote: Admit 1 applicant/, 'Yes');
  await voteAll(club, [ada, ...EARLY, ...AFTER_ADOPTION.slice(1, 3)], 'Yes');
  return noor;
}

async function readAdmission(club, noor) {
  await club.pass(1);
  await club.relay.next(ben.address, /^Result: Admit 1 applicant/);
  await club.visit(noor, '/decisions', async (page) => {
    await press(page, 'Admit 1 applicant');
    await sees(page, '8 yes, 0 no');
    await sees(page, `Got access again through officers: ${finn.name} and ${absent.name}`);
    await look(page, 'admission');
  });
}

const proposeAmendment = (club) => club.visit(ada, '/rules', async (page) => {
  await editRule(page, 'Majority', '25% of us', () => tick(page, 'half of us'));
  await press(page, 'Review the draft');
  await sees(page, 'What changes');
  await fillIn(page, 'Title', 'Half of us must vote');
  await press(page, 'Propose this change');
  await sees(page, 'We are discussing this.');
  return club.now();
});

async function enactAmendment(club, proposedMs, voters) {
  await club.pass(14, proposedMs);
  await club.relay.next(ben.address, /^Please vote: Half of us must vote/);
  await voteAll(club, voters, 'Yes');
  await club.visit(eva, '/rules', (page) => sees(page, 'Version 1, in force'));
  await club.pass(7);
  await club.relay.next(ben.address, /^Result: Half of us must vote/);
  await club.visit(eva, '/rules', async (page) => {
    await sees(page, 'Version 2, in force');
    await waitFor(page, 'the new rule', () => [...document.querySelectorAll('.rules > li')]
      .some((rule) => rule.querySelector('h3 bdi').textContent === 'Majority' && rule.innerText.includes('half of us')));
  });
}

async function audit({ cluster }) {
  const file = path.join(cluster.directory, 'club.jsonl');
  await cluster.json(['export', '--out', file]);
  const { status, out, error } = await cluster.conclave(['verify', '--export', file]);
  assert.equal(status, 0, out + error);
  assert.match(out, /the constitution was kept from entry \d+ on, with 3 enacted proposals/);
}

test('a club runs without a terminal', { timeout: 1_500_000 }, async (t) => {
  const club = await Club.start(t);
  // Each step needs those before it, so the first failure ends the test.
  const step = async (name, run) => {
    const begun = Date.now();
    try {
      return await run();
    } finally {
      t.diagnostic(`${name}: ${Math.round((Date.now() - begun) / 1000)} s`);
    }
  };
  await step('the secretary follows the checklist', () => setUp(club));
  await step('she invites 30 members, and opens a vote', () => invite(club));
  await step('members vote in four taps', async () => {
    for (const person of EARLY) await voteFromMail(club, person, /^Ada Lind invites you to Riverside/, person === dan ? 'No' : 'Yes');
  });
  await step('she adopts a constitution', () => adopt(club));
  await step('members still vote in four taps', async () => {
    for (const person of AFTER_ADOPTION) await voteFromMail(club, person, /^Ada Lind invites you to Riverside/, 'Yes');
    for (const { address } of OTHERS.filter((each) => !AFTER_ADOPTION.includes(each))) await club.relay.next(address, /^Ada Lind invites you/);
  });
  await step('the decision lists who joined during the vote', () => readFirstDecision(club));
  await step('members nominate three candidates for two seats', () => nominate(club));
  await step('the club elects two of them', () => elect(club));
  await step('a member returns by passkey', () => returnByPasskey(club));
  await step('a member returns by recovery code', () => returnByCode(club));
  const proposedMs = await step('the secretary proposes an amendment', () => proposeAmendment(club));
  await step('officers confirm a member who has lost everything', () => askOfficers(club));
  await step('officers confirm a member who has lost the invitation', () => replaceLostInvitation(club));
  const thief = await step('an owner stops a recovery', () => stopThief(club));
  const confirmedMs = club.now();
  await club.pass(1); // so the next vote is still open when the wait ends
  const noor = await step('a newcomer is an applicant, until a vote', () => proposeNewcomers(club));
  await step('the wait ends', () => endWait(club, thief, confirmedMs));
  await step('the decision lists who got access again during the vote', () => readAdmission(club, noor));
  await step('all who returned vote the amendment in', () => enactAmendment(club, proposedMs, [ada, ...EARLY, finn, absent, noor]));
  await step('the export verifies', () => audit(club));
  assert.deepEqual(club.faults, []);
});
