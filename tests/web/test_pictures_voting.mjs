// Plays the steps of the guides to votes, constitutions, proposals and meetings in one club, and
// makes their pictures. CONCLAVE_SCREENSHOTS=DIR saves them.
import assert from 'node:assert/strict';
import test from 'node:test';
import { allNodesReach } from '../mcp/support/time.mjs';
import { binaryDirectory, run, until } from '../process/support/cluster.mjs';
import { assertShown, readSections } from '../process/support/manual.mjs';
import {
  choose,
  confirm,
  fieldOf,
  fillIn,
  launch,
  open,
  sees,
  signIn,
  waitFor,
} from './support/browser.mjs';
import { BusyGroup } from './support/busy_group.mjs';
import { picture, pressAndArrive as press } from './support/pictures.mjs';
import { answerClub, editRule, tick } from './support/rules.mjs';

const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;
const NAMES = { ben: 'Ben Okafor', cleo: 'Cleo Marsh', dan: 'Dan Weiss', eve: 'Eve Novak' };
const MEETINGS = 'docs/guides/MEETINGS.md';
const ROOF = 'Mend the roof of the shed';

class Club extends BusyGroup {
  pages = {};

  async found() {
    await this.team.submit('chair', 'member.rename', { name: 'Ada Lind' });
    await this.team.submit('chair', 'cluster.describe', { name: 'Riverside Gardens' });
    for (const [id, name] of Object.entries(NAMES))
      await this.team.admit(id, { name, kind: 'person' });
  }

  // Leaves all pages first, because their timers do not follow the clock.
  async passUntil(ms) {
    for (const page of Object.values(this.pages)) await page.goto('about:blank');
    this.offsetMs += ms - Date.now();
    this.clock.set(this.offsetMs);
    await allNodesReach(this.cluster, ms);
    await until('the new time', async () => Number((await this.get('')).time) >= ms);
    await until('the gateway checks tokens by the new time', () => this.acceptsNewTime());
  }

  // The chair has a laptop, and the others have phones.
  async visit(who, address = '/') {
    const site = this.cluster.webUrl();
    if (!this.pages[who]) {
      const device = await this.browser.createBrowserContext();
      const view = { width: who === 'chair' ? 700 : 390, height: 844, scheme: 'light' };
      this.pages[who] = await open(device, `${site}/sign-in`, view);
      await signIn(this.pages[who], site, this.team.keyFile(who));
    }
    await this.pages[who].goto(site + address);
    return this.pages[who];
  }

  // Runs a command as a member, and returns what it prints.
  async run(who, ...words) {
    const options = { key: this.team.keyFile(who), environment: this.clock.environment };
    const { status, out, error } = await this.cluster.conclave(words, options);
    assert.equal(status, 0, error);
    return out + error;
  }

  // Runs the commands that stand before a named output in the guide to meetings, and compares it.
  async follow(who, name) {
    const blocks = readSections(MEETINGS).flatMap((section) => section.blocks);
    const { content } = blocks[blocks.findIndex(({ mark }) => mark === `text like ${name}`) - 1];
    const environment = {
      ...this.clock.environment,
      CONCLAVE_ENDPOINTS: this.cluster.endpoints(),
      CONCLAVE_KEY: this.team.keyFile(who),
      PATH: `${binaryDirectory}:${process.env.PATH}`,
    };
    const script = content.join('\n').replaceAll(' spring', ` ${this.meeting}`);
    const { status, out, error } = await run('bash', ['-ec', script], { environment });
    assert.equal(status, 0, error);
    assertShown(MEETINGS, name, (out + error).replaceAll(this.meeting, 'spring'));
  }

  async cast(poll, answers) {
    for (const [who, answer] of Object.entries(answers))
      await this.run(who, 'vote', poll, answer, '--yes');
  }
}

// Returns the innermost element of this kind that shows the text.
const part = (page, selector, text) =>
  waitFor(
    page,
    `"${text}" in ${selector}`,
    (kind, wanted) =>
      [...document.querySelectorAll(kind)].findLast((each) => each.innerText.includes(wanted)),
    selector,
    text,
  );
const idIn = (page) => new URL(page.url()).pathname.split('/').at(-1);
const dayIn = (days) => new Date(Date.now() + days * DAY_MS).toISOString().slice(0, 10);

async function beginVote(club, question) {
  const ada = await club.visit('chair');
  await press(ada, 'New');
  await press(ada, 'Open a vote');
  await fillIn(ada, 'Question', question);
  return ada;
}

async function openVote(ada) {
  await confirm(ada, 'Open the vote', 'The vote opens at once.');
  await sees(ada, 'Vote open');
  return idIn(ada);
}

async function runVote(club) {
  const ada = await beginVote(club, 'Shall we buy a new mower?');
  await sees(ada, '5 members can vote');
  const kinds = await part(ada, 'fieldset.stack', 'Choose several');
  await picture([await part(ada, 'h1', 'Open a vote'), kinds], 'vote-open');
  const poll = await openVote(ada);
  await club.cast(poll, { ben: 'yes', cleo: 'yes', dan: 'no', chair: 'yes' });
  await sees(ada, 'A reminder to send yourself');
  await press(ada, 'Give more time');
  await choose(ada, 'New deadline', `${dayIn(9)}T20:00`);
  await confirm(ada, 'Extend the vote', 'The vote then closes');
  await press(ada, 'Close or cancel');
  await confirm(ada, 'Close the vote now', 'The result is final');
  await sees(ada, 'closed the vote early');
  const ben = await club.visit('ben', `/polls/${poll}`);
  const count = await part(ben, '.asked', '4 of 5 answered. The quorum is 3.');
  await picture([await part(ben, 'header', '3 yes'), count], 'vote-result');
  await press(ada, 'See the vote');
  await press(ada, 'The record of this decision');
  await press(ada, 'Say what this means');
  await fillIn(ada, 'Statement', 'Ben buys the mower in March.');
  await confirm(ada, 'Publish the statement', 'It stands beside the result');
  await sees(ada, 'It was not voted on.');
}

async function findDate(club) {
  const ada = await beginVote(club, 'When can you come to the work day?');
  await tick(ada, 'Choose several');
  await fillIn(ada, 'Options', 'Saturday 10 April\nSunday 11 April\nSaturday 17 April');
  const poll = await openVote(ada);
  const [{ options }] = (await club.get(`polls/${poll}`)).questions;
  const [first, second, third] = options.map(({ id }) => id);
  await club.cast(poll, { ben: `${first},${third}`, cleo: third, dan: `${second},${third}` });
  const ben = await club.visit('ben', `/polls/${poll}`);
  await picture(await part(ben, 'section', 'Ben Okafor, Cleo Marsh, and Dan Weiss'), 'vote-date');
  await club.team.submit('chair', 'poll.close', { id: poll });
}

async function voteInSecret(club) {
  const ada = await beginVote(club, 'Shall Dan keep the keys of the shed?');
  await tick(ada, 'Secret');
  await picture(await part(ada, 'fieldset', 'Only the count is ever shown'), 'hidden-choice');
  const poll = await openVote(ada);
  const ben = await club.visit('ben', `/polls/${poll}`);
  await sees(ben, 'This vote is secret.');
  await tick(ben, 'Yes');
  const ballot = await part(ben, '.ballot', '2 of the 3 trustees together could read it');
  await picture([await part(ben, 'h1', 'Shall Dan'), ballot], 'hidden-ballot');
  await press(ben, 'Cast my vote: Yes');
  await sees(ben, 'Your receipt proves');
  await press(ada, 'Close or cancel');
  await fillIn(ada, 'Reason', 'Dan has returned them.');
  await confirm(ada, 'Cancel the vote', 'The vote ends without a decision');
  await sees(ada, 'cancelled the vote on');
}

async function adopt(club) {
  const ada = await club.visit('chair');
  await press(ada, 'Rules');
  await press(ada, 'Choose a constitution');
  await press(ada, 'A club with a board');
  await answerClub(ada, ['Ada Lind', 'Ben Okafor', 'Cleo Marsh'], 74);
  const offices = await part(ada, 'section', 'Elect at the annual meeting');
  await picture(offices, 'constitution-questions');
  await press(ada, 'Review the draft');
  await sees(ada, 'Read all the rules');
  await press(ada, 'Adopt these rules');
  await sees(ada, 'Version 1, in force');
}

async function amend(club) {
  const dan = await club.visit('dan');
  await press(dan, 'Rules');
  await editRule(dan, 'Majority', '25% of us', () => tick(dan, 'half of us'));
  await press(dan, 'Review the draft');
  await fillIn(dan, 'Title', 'Half of us must vote');
  const change = await part(dan, 'section', 'New: At least half of all voters must take part.');
  const button = await part(dan, 'button', 'Propose this change');
  await picture([change, button], 'constitution-amendment');
  await press(dan, 'Propose this change');
  await until('the proposal', () => /\/proposals\//.test(dan.url()));
  await club.team.submit('dan', 'proposal.withdraw', { id: idIn(dan) });
}

async function beginProposal(club, who, title, text) {
  const page = await club.visit(who);
  await press(page, 'Proposals');
  await press(page, 'Make a proposal');
  await fillIn(page, 'Title', title);
  await fillIn(page, 'What do you propose, and why?', text);
  return page;
}

async function submit(page) {
  await press(page, 'Submit the proposal');
  await until('the proposal', () => /\/proposals\//.test(page.url()));
  return idIn(page);
}

async function propose(club) {
  const dan = await beginProposal(club, 'dan', 'Buy a projector', 'For at most 400 euros.');
  const id = await submit(dan);
  const eve = await club.visit('eve', `/proposals/${id}`);
  const status = await part(eve, '.status', 'We are discussing this.');
  await picture([await part(eve, 'h1', 'Buy a projector'), status], 'proposal-steps');
  await tick(eve, 'Question');
  await fillIn(eve, 'Write a comment', 'Who pays for it?');
  await press(eve, 'Send');
  await press(dan, 'Reply');
  await fillIn(dan, 'Your reply to Eve Novak', 'The club does, from its reserve.');
  await press(dan, 'Send');
  await sees(eve, 'from its reserve');
  await picture(await part(eve, '.thread', 'Open question'), 'proposal-question');
  await press(eve, 'Resolve');
  await sees(dan, 'Resolved by Eve Novak');
  await press(dan, 'Add a task');
  await fillIn(dan, 'What is to be done?', 'Compare three prices');
  await press(dan, 'Add the task');
  await press(dan, 'Finish or change');
  await tick(dan, 'Done');
  await press(dan, 'Save');
  await sees(dan, 'Open again');
}

async function callMeeting(club) {
  const ada = await club.visit('chair');
  await press(ada, 'Meetings');
  await press(ada, 'Call a meeting');
  await fillIn(ada, 'Title', 'Spring meeting');
  club.meetingMs = Date.parse(`${dayIn(21)}T19:00Z`);
  await choose(ada, 'Begins', `${dayIn(21)}T19:00`);
  await fillIn(ada, 'Place', 'The big shed');
  await fillIn(ada, 'Agenda', 'Welcome\nThe work day in April');
  const heading = await part(ada, 'h1', 'Call a meeting');
  await picture([heading, await fieldOf(ada, 'Agenda')], 'meeting-call');
  await confirm(ada, 'Call the meeting', 'Everybody sees it in the calendar.');
  await sees(ada, 'When and where');
  club.meeting = idIn(ada);
}

async function moveResolution(club) {
  const dan = await beginProposal(club, 'dan', ROOF, 'We spend up to 900 euros on new felt.');
  await choose(dan, 'Kind of proposal', 'category resolution');
  club.resolution = await submit(dan);
  const eve = await club.visit('eve', `/proposals/${club.resolution}`);
  await confirm(eve, 'Second it', 'You ask for a vote on it.');
  await sees(eve, 'A meeting can take it from');
  await club.follow('dan', 'resolution');
  await club.follow('eve', 'second');
}

async function petition(club) {
  const dan = await beginProposal(club, 'dan', 'A meeting about the fees', 'They are too high.');
  await choose(dan, 'Kind of proposal', 'track special-meeting');
  await fillIn(dan, 'Title of the meeting', 'The fees');
  await choose(dan, 'Begins', `${dayIn(40)}T19:00`);
  await press(dan, 'Submit the proposal');
  await press(dan, 'Yes, submit this');
  await until('the petition', () => /\/proposals\//.test(dan.url()));
  const eve = await club.visit('eve', `/proposals/${idIn(dan)}`);
  await confirm(eve, 'Second it', 'calls a meeting for');
  await sees(eve, 'has 1.');
}

async function holdMeeting(club) {
  const address = `/meetings/${club.meeting}`;
  await club.passUntil(club.meetingMs);
  for (const who of ['chair', 'cleo', 'dan']) await club.follow(who, 'attend');
  const ben = await club.visit('ben', address);
  await press(ben, 'I am here');
  await sees(ben, '4 of 5 present');
  await press(ben, `Call “${ROOF}”`);
  await sees(ben, 'so the vote can open');
  await club.passUntil(club.meetingMs + 12 * MINUTE_MS);
  await club.visit('ben', address);
  await part(ben, '.motion', 'Open the vote');
  const coming = await part(ben, 'section', 'Keep two beehives');
  await picture([await part(ben, '.row', 'You are present'), coming], 'meeting-presiding');
  await confirm(ben, 'Open the vote', 'This ends the debate');
  await sees(ben, 'Vote now');
  await sees(ben, 'Add 5 minutes');
  await club.cast(club.resolution, { chair: 'yes', ben: 'yes', cleo: 'no', dan: 'yes' });
  await club.passUntil(club.meetingMs + 15 * MINUTE_MS);
  await club.visit('ben', address);
  await sees(ben, 'Adopted, 3 to 1');
  await club.follow('cleo', 'next');
  await club.passUntil(club.meetingMs + 20 * MINUTE_MS);
  await club.follow('cleo', 'vote');
  await club.cast('bees', { chair: 'no', ben: 'yes', cleo: 'no', dan: 'no' });
  await club.passUntil(club.meetingMs + 32 * MINUTE_MS);
  await club.visit('ben', address);
  await sees(ben, 'No motion is under way.');
  await confirm(ben, 'Close the meeting', 'Nothing more can begin');
  await sees(ben, 'The meeting is closed.');
}

async function writeMinutes(club) {
  const cleo = await club.visit('cleo', `/meetings/${club.meeting}`);
  await (await cleo.waitForSelector('main a[href*="/minutes?at="]')).evaluate((a) => a.click());
  await press(cleo, 'Write the minutes');
  await fillIn(cleo, 'Minutes', 'Noor Haddad came as a guest. The work day is on 17 April.');
  await press(cleo, 'Publish the minutes');
  await sees(cleo, 'Version 1, signed by Cleo Marsh');
  const attendance = await part(cleo, 'section', '4 of 5 attended.');
  await picture([await part(cleo, 'h1', 'Spring meeting'), attendance], 'meeting-minutes');
  await club.follow('cleo', 'minutes');
}

test('the guides for officers, in a browser', { timeout: 600_000 }, async (t) => {
  const club = await Club.start(t);
  club.browser = await launch(t, 'chrome', {
    env: { ...process.env, ...club.clock.environment, TZ: 'UTC' },
  });
  const beforeRules = [runVote, findDate, voteInSecret, adopt];
  const meeting = [callMeeting, moveResolution, holdMeeting, writeMinutes, petition];
  for (const step of [...beforeRules, amend, propose, ...meeting]) await step(club);
  assert.deepEqual(
    Object.values(club.pages).flatMap(({ faults }) => faults),
    [],
  );
});
