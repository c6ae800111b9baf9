// The annual meeting of the template `club` on phones: urgency, votes that end with the room, and an election with a runoff in overtime.
// CONCLAVE_SCREENSHOTS=DIR saves pictures there.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { decode } from '../chaos/lib/rpc.mjs';
import { allNodesReach } from '../mcp/support/time.mjs';
import { sourceDirectory, until } from '../process/support/cluster.mjs';
import {
  choose,
  confirm,
  fillIn,
  inspect,
  launch,
  open,
  press,
  sees,
  signIn,
} from './support/browser.mjs';
import { BusyGroup } from './support/busy_group.mjs';
import { settled } from './support/looks.mjs';
import { textOf } from './support/people.mjs';
import { assertPlainPage } from './support/plain_words.mjs';

const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;
const NAMES = { ada: 'Ada', ben: 'Ben', cleo: 'Cleo', dan: 'Dan', eve: 'Eve', finn: 'Finn' };
const PRESENT = ['ada', 'ben', 'cleo', 'dan', 'eve'];
const MEETING = '/meetings/annual';
const ELECTION = 'election.board.1';
const URGENT = 'Treat it as urgent: Mend the roof';

class Room extends BusyGroup {
  pages = {};

  // The board has two seats, and its terms end a week after a meeting of one hour.
  async found(template) {
    const templates = path.join(sourceDirectory, 'tools/conclave-web/pages/lib/templates.json');
    const file = decode(Buffer.from(JSON.parse(fs.readFileSync(templates))[template], 'base64url'));
    this.meetingMs = (Math.floor(Date.now() / DAY_MS) + 30.5) * DAY_MS;
    if (dayOf(this.meetingMs).endsWith('February 29')) this.meetingMs += DAY_MS; // not in every year
    const initial = ['ada', 'ben'].map((id) => ({ id, until: this.meetingMs + 7 * DAY_MS }));
    Object.assign(file.groups.board, { seats: 2, initial });
    Object.assign(file.meetings.annual, { at: this.meetingMs, for_ms: 60 * MINUTE_MS });
    file.policies['meeting-election'].hidden = 'secret';
    file.tracks.resolution.steps.at(-1).delegation = { most: 2 };
    for (const [id, name] of Object.entries(NAMES))
      await this.team.admit(id, { name, kind: 'person' });
    await this.team.submit('chair', 'constitution.apply', { file: { ...file, reads: 'public' } });
  }

  // Leaves all pages first, because their timers do not follow the clock.
  async passUntil(ms) {
    for (const page of Object.values(this.pages)) await page.goto('about:blank');
    this.offsetMs += Math.max(0, ms - Date.now());
    this.clock.set(this.offsetMs);
    await allNodesReach(this.cluster, ms);
    await until('the new time', async () => Number((await this.get('')).time) >= ms);
    await until('the gateway checks tokens by the new time', () => this.acceptsNewTime());
  }

  pass(minutes) {
    return this.passUntil(Date.now() + minutes * MINUTE_MS);
  }

  async visit(who, address = MEETING) {
    const site = this.cluster.webUrl();
    if (!this.pages[who]) {
      const phone = await this.browser.createBrowserContext();
      this.pages[who] = await open(phone, `${site}/sign-in`, { width: 390, height: 844 });
      await signIn(this.pages[who], site, this.team.keyFile(who));
    }
    await this.pages[who].goto(site + address);
    return this.pages[who];
  }

  async cast(poll, answers) {
    const { environment } = this.clock;
    await until(`the ballots of ${poll}`, async () => {
      const { state, hidden } = await this.get(`polls/${poll}`);
      return state === 'open' && (!hidden || hidden.phase === 'open');
    });
    for (const [who, answer] of Object.entries(answers))
      await this.cluster.json(['vote', poll, answer, '--yes'], {
        key: this.team.keyFile(who),
        environment,
      });
  }
}

async function look(page, name, ...texts) {
  for (const text of texts) await sees(page, text);
  await settled(page);
  const directory = process.env.CONCLAVE_SCREENSHOTS;
  if (directory)
    await page.screenshot({ path: path.join(directory, `room-${name}.png`), fullPage: true });
  assert.deepEqual(await inspect(page), [], name);
  await assertPlainPage(page);
}

async function lookAtScreen(room, name, ...texts) {
  const page = await room.visit('dan', `${MEETING}/screen`);
  await page.setViewport({ width: 1280, height: 720 });
  await look(page, `screen-${name}`, ...texts);
  await page.setViewport({ width: 390, height: 844 });
}

async function prepare(room) {
  await room.reaches(ELECTION, 'submitted');
  const page = await room.visit('dan', `/proposals/${ELECTION}`);
  await look(
    page,
    'election-waits',
    'This election takes place at “Annual meeting” on',
    'also at the meeting',
    'we vote between meetings',
  );

  await room.visit('dan', '/account');
  await press(page, 'Let somebody vote for you');
  await look(page, 'proxy', 'One member can carry at most 2 proxies.');

  await room.passUntil(room.meetingMs - 2 * DAY_MS);
  await room.team.submit('dan', 'proposal.submit', {
    id: 'roof',
    title: 'Mend the roof',
    body: 'It leaks.',
    category: 'resolution',
  });
  await room.team.submit('eve', 'proposal.review', { id: 'roof', verdict: 'approve' });
  await look(
    await room.visit('dan', '/proposals/roof'),
    'notice',
    `A meeting can take it from ${dayOf(room.meetingMs + 8 * DAY_MS)}`,
  );
}

const dayOf = (ms) => {
  const part = (options) =>
    new Date(ms).toLocaleDateString('en-US', { timeZone: 'UTC', ...options });
  return `${part({ weekday: 'long' })}, ${part({ month: 'long', day: 'numeric' })}`;
};

async function petition(room) {
  const page = await room.visit('dan', '/submit?track=special-meeting');
  const begins = (days) =>
    choose(page, 'Begins', new Date(Date.now() + days * DAY_MS).toISOString().slice(0, 16));
  await fillIn(page, 'Title', 'About the roof');
  await fillIn(page, 'What do you propose, and why?', 'We must talk.');
  await fillIn(page, 'Title of the meeting', 'The roof');
  await begins(5);
  await sees(page, 'Choose a day that leaves time for both.');
  await begins(25);
  await look(
    page,
    'petition',
    `is needed by ${dayOf(Date.now() + 15 * DAY_MS)}`,
    'It can last up to 6 hours.',
  );
  assert.doesNotMatch(await textOf(page), /Add a change|What happens\n/);
  await press(page, 'Submit the proposal');
  await press(page, 'Yes, submit this');
  await until('the petition', () => /\/proposals\//.test(page.url()));
  const { effects } = await room.get(`proposals/${page.url().split('/').at(-1)}`);
  assert.deepEqual(effects.flatMap(Object.keys), ['meeting.call']);
}

async function moveUrgency(room) {
  await room.passUntil(room.meetingMs);
  for (const who of PRESENT) await room.team.submit(who, 'meeting.attend', { id: 'annual' });
  const dan = await room.visit('dan');
  await look(
    dan,
    'unnoticed',
    'Motions that still lack their notice',
    'A meeting can take it from',
  );
  await press(dan, 'Treat it as urgent');
  await sees(dan, 'whether to skip the rest of the notice');
  await press(dan, 'Make this motion');
  const ada = await room.visit('ada');
  await look(ada, 'urgency-moved', URGENT);
  await press(ada, 'Read and second it');
  await confirm(ada, 'Second it', 'You ask for a vote on it.');
  await press(ada, 'Back to the meeting');
  await press(ada, 'Call another item');
  await press(ada, `Call “${URGENT}”`);
  await look(ada, 'urgency-called', 'It belongs to Mend the roof.');
}

async function voteOnUrgency(room) {
  const { ada, dan } = room.pages;
  await press(ada, 'Open the vote');
  const poll = await until(
    'the vote',
    async () => (await room.get('meetings/annual/sitting')).floor?.poll,
  );
  await room.cast(poll, { ada: 'yes', ben: 'yes', cleo: 'yes' });
  await look(
    ada,
    'missing',
    'The vote ends once all who are present have voted. 2 votes are still missing.',
  );
  await room.team.submit('finn', 'meeting.attend', { id: 'annual' });
  await sees(dan, '3 votes are still missing.');
  assert.doesNotMatch(await textOf(dan), /Add 5 minutes/);
  await press(ada, 'Add 5 minutes');
  await until('the button is gone', async () => !(await textOf(ada)).includes('Add 5 minutes'));
  const { opened_at: opened, closes_at: closes } = await room.get(`polls/${poll}`);
  assert.equal(closes - opened, 10 * MINUTE_MS);
  await lookAtScreen(room, 'missing', URGENT, '3 votes are still missing.');
  await look(await room.visit('dan', `/polls/${poll}`), 'ballot', '3 votes are still missing.');
  await room.team.submit('finn', 'meeting.attend', { id: 'annual', leave: true });
  await sees(dan, '2 votes are still missing.');
  await room.cast(poll, { dan: 'yes', eve: 'no' });
  await room.pass(1);
  await look(await room.visit('ada'), 'urgent', 'Adopted, 4 to 1', 'Waits to be called.');
  assert.doesNotMatch(await textOf(ada), /lack their notice/);
}

async function nominate(room) {
  await room.passUntil(room.meetingMs + 55 * MINUTE_MS);
  await room.team.submit('ada', 'meeting.take-up', { id: 'annual', proposal: ELECTION });
  const dan = await room.visit('dan');
  await look(dan, 'nominations', 'Nobody has been nominated.');
  await confirm(dan, 'I stand', 'You become a candidate in this election.');
  await sees(dan, 'Candidates: Dan');
  await fillIn(dan, 'Candidate', 'Ben');
  await (await dan.waitForSelector('.picks button')).evaluate((pick) => pick.click());
  await confirm(dan, 'Nominate', 'You nominate Ben in this election.');
  await sees(dan, 'Candidates: Dan and Ben');
  for (const member of ['cleo', 'eve']) {
    const nomination = { id: member, title: 'Nomination', body: '', track: 'nominate', member };
    await room.team.submit(member, 'proposal.submit', { ...nomination, main: ELECTION });
  }
  await sees(dan, 'Candidates: Dan, Ben, Cleo, and Eve');
  await look(dan, 'candidates');
  assert.doesNotMatch(await textOf(dan), /I stand/);
  await lookAtScreen(room, 'candidates', 'Candidates: Dan, Ben, Cleo, and Eve');
}

// Of five ballots, Ben gets four, Cleo and Dan two, and Eve one. Dan wins the runoff by three to two.
async function elect(room) {
  await room.pass(6);
  const ada = await room.visit('ada');
  await look(
    ada,
    'overtime',
    'We can finish the present item until',
    'Not at this meeting, whose time is over.',
  );
  await confirm(ada, 'Open the vote', 'This ends the nominations.');
  await room.cast(`${ELECTION}-vote`, {
    ada: 'ben,cleo',
    ben: 'ben,dan',
    cleo: 'ben,cleo',
    dan: 'ben,dan',
    eve: 'eve',
  });
  await look(ada, 'secret', '5 of 7 voted', 'this vote runs its full time', 'Add 5 minutes');
  await room.pass(3);
  await look(
    await room.visit('ada'),
    'runoff',
    'Elected so far: Ben',
    'Runoff between',
    '1 seat is still open.',
    'Open the runoff',
  );
  await lookAtScreen(room, 'runoff', 'Runoff between', 'Votes: Ben 4, Dan 2, Cleo 2, and Eve 1');
  await press(ada, 'Open the runoff');
  await press(ada, 'Vote now');
  await look(ada, 'runoff-ballot', 'This is a runoff.');
  await look(await room.visit('dan', `/proposals/${ELECTION}`), 'runoff-page', 'Runoff');
  await room.cast(`${ELECTION}-vote-2`, {
    ada: 'dan',
    ben: 'dan',
    cleo: 'cleo',
    dan: 'dan',
    eve: 'cleo',
  });
  await room.visit('ada');
  await sees(ada, 'You voted');
  await room.pass(3);
  await room.reaches(ELECTION, 'accepted');
  await look(
    await room.visit('ada'),
    'elected',
    'Votes: Dan 3 and Cleo 2',
    'Elected in all: Ben and Dan',
  );
  await lookAtScreen(room, 'elected', 'Elected in all: Ben and Dan');
  await look(
    await room.visit('dan', `/proposals/${ELECTION}`),
    'election-over',
    'The election is over.',
  );
  assert.equal(await room.pages.dan.$('.steps .missed'), null);
}

async function leave(room) {
  const dan = await room.visit('dan', '/account');
  await confirm(dan, 'End my membership', 'but can still read'); // the trial is public
  await look(dan, 'left', 'You have left the group.');
}

test('a meeting decides in the room', { timeout: 900_000 }, async (t) => {
  const room = await Room.start(t, 'club');
  room.browser = await launch(t, 'chrome', {
    env: { ...process.env, ...room.clock.environment, TZ: 'UTC' },
  });
  for (const step of [prepare, petition, moveUrgency, voteOnUrgency, nominate, elect, leave])
    await step(room);
  assert.deepEqual(
    Object.values(room.pages).flatMap(({ faults }) => faults),
    [],
  );
});
