// Looks for random ids and times in milliseconds in all documents of a busy club, and checks that its pages tell namesakes apart and
// show of a meeting only what belongs to it. CONCLAVE_SCREENSHOTS=DIR keeps the documents and pictures there.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { allNodesReach } from '../mcp/support/time.mjs';
import { until } from '../process/support/cluster.mjs';
import { fillIn, inspect, launch, open, press, sees, signIn } from './support/browser.mjs';
import { BusyGroup, people } from './support/busy_group.mjs';
import { Chats } from './support/chats.mjs';
import { idOf } from './support/club.mjs';
import { settled } from './support/looks.mjs';
import { startMail, subscribe } from './support/mail.mjs';
import { startGroup, textOf } from './support/people.mjs';

const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;
const MEETING = 'spring-2027-03-01';
const ELECTION = 'election.auditor.1';
const { officer: ada, member: diego } = people;
const [ben, carla, greta, imani] = ['Ben', 'Carla', 'Greta', 'Imani'].map((name) =>
  idOf(`${name} Example`),
);
const VOTERS = [ada, ben, carla, diego, greta];
const KEPT = process.env.CONCLAVE_SCREENSHOTS;

const RANDOM_OR_MILLISECONDS = /\b(m-[0-9a-z]{12}|[av]-[0-9a-z]{8}|\d{13}|\d(,\d{3}){4})\b/;
// Programs need ids in addresses, in commands, and in the fields that identify an event or a record.
const FOR_PROGRAMS = /https?:\/\/\S+|\bconclave (?:[a-z-]+ )+\S+|^(UID:|decision: ).*/gm;

function findingsIn(name, text) {
  if (KEPT) fs.appendFileSync(path.join(KEPT, 'documents.txt'), `\n===== ${name}\n${text}`);
  const lines = text.replace(/\r\n /g, '').replace(FOR_PROGRAMS, '').split('\n');
  return lines
    .filter((line) => RANDOM_OR_MILLISECONDS.test(line))
    .map((line) => `${name}: ${line}`);
}

async function look(page, name, ...texts) {
  for (const text of texts) await sees(page, text);
  await settled(page);
  if (KEPT) await page.screenshot({ path: path.join(KEPT, `${name}.png`), fullPage: true });
  assert.deepEqual(await inspect(page), [], name);
  return textOf(page);
}

class Club extends BusyGroup {
  pages = {};

  async run(args, who = ada) {
    const options = { key: this.team.keyFile(who), environment: this.clock.environment };
    const { status, out, error } = await this.cluster.conclave(args, options);
    assert.equal(status, 0, error);
    return out;
  }

  // Leaves all pages first, because their timers do not follow the clock.
  async passUntil(ms) {
    for (const page of Object.values(this.pages)) await page.goto('about:blank');
    this.offsetMs += Math.max(0, ms - Date.now());
    this.clock.set(this.offsetMs);
    await allNodesReach(this.cluster, ms);
    await until('the gateway checks tokens by the new time', () => this.acceptsNewTime());
  }

  async visit(who, address) {
    const site = this.cluster.webUrl();
    if (!this.pages[who]) {
      this.pages[who] = await open(await this.browser.createBrowserContext(), `${site}/sign-in`);
      await signIn(this.pages[who], site, this.team.keyFile(who));
    }
    await this.pages[who].goto(site + address);
    return this.pages[who];
  }

  // All give the same reason, so that the report names those who copied it.
  async cast(poll, q) {
    const why = 'We have talked about this for years, and it costs less now than it will later.';
    await until(`the poll ${poll}`, async () => (await this.get(`polls/${poll}`)).state === 'open');
    for (const who of VOTERS)
      await this.team.submit(who, 'ballot.cast', { poll, answers: [{ q, a: 'yes', why }] });
  }

  async ask(id, title, forMs) {
    const questions = [{ id: 'q', title, policy: 'majority' }];
    await this.team.submit(diego, 'poll.open', { id, title, open_for_ms: forMs, questions });
    await this.cast(id, 'q');
  }
}

// Returns the beginning of the meeting.
async function prepare(club) {
  const as = (...words) => club.team.submit(...words);
  const { motion } = await club.beginBusiness();
  await club.run([
    'invite',
    '--id',
    idOf('a namesake'),
    '--name',
    'Greta Example',
    '--status',
    'applicant',
  ]);
  await as(ben, 'comment.add', { on: `proposal/${motion}`, body: `Does @${imani} know a roofer?` });
  await club.propose(ben, 'Paint the shed', ({ categories }) => categories?.includes('resolution'));
  await club.propose(carla, 'Recall Ben', ({ title }) => title.startsWith('Recall'), {
    member: ben,
  });
  await club.vote('P-005');
  const at = Number((await club.get(`meetings/${MEETING}`)).at);
  await club.ask('v-p0st4bcd', 'Shall we write to the mayor?', at + 2 * MINUTE_MS - Date.now());
  const call = (id, title, more) =>
    as(ada, 'meeting.call', { id, title, for_ms: 60 * MINUTE_MS, ...more });
  await call('board', 'Board meeting', {
    at: at - DAY_MS,
    group: 'board',
    agenda: ['poll/v-p0st4bcd'],
  });
  await call('jubilee', 'Jubilee', { at: at + 340 * DAY_MS });
  await as(diego, 'task.add', {
    on: `proposal/${motion}`,
    title: 'Buy stamps',
    owner: diego,
    due: at,
  });
  return at;
}

async function meet(club, at) {
  const as = (...words) => club.team.submit(...words);
  await club.passUntil(at);
  for (const who of VOTERS) await as(who, 'meeting.attend', { id: MEETING });
  await as(ada, 'comment.add', { on: `meeting/${MEETING}`, body: `We thank @${imani}.` });
  await as(ada, 'meeting.take-up', { id: MEETING, proposal: 'P-004' });
  await club.ask('v-7k2m9xq4', 'Is it warm enough?', 2 * MINUTE_MS);
  await club.passUntil(at + 4 * MINUTE_MS);
  const id = 'a-c10se9xq';
  await as(diego, 'proposal.submit', {
    id,
    title: 'Close the debate',
    body: '',
    main: 'P-004',
    track: 'close-debate',
  });
  await as(greta, 'proposal.review', { id, verdict: 'approve' });
  for (const proposal of [id, 'P-004']) {
    await club.cast(`${proposal}-vote`, proposal);
    await club.endStep(proposal);
  }
  await club.reaches('P-004', 'accepted');
}

async function elect(club) {
  await club.endStep(ELECTION);
  const poll = `${ELECTION}-vote`;
  await until(
    'the ballots',
    async () => (await club.get(`polls/${poll}`)).hidden?.phase === 'open',
  );
  for (const who of VOTERS) await club.run(['vote', poll, greta, '--yes'], who);
  await club.endStep(ELECTION);
  await club.reaches(ELECTION, 'accepted');
}

async function documentsOf(club) {
  const fetched = async (address) => {
    const answer = await fetch(`${club.cluster.webUrl()}/api/v1/${address}`);
    assert.equal(answer.status, 200, address);
    return answer.text();
  };
  const documents = {};
  const commands = [
    ...['text', 'markdown', 'html'].map((form) => `report --period all --format ${form}`),
    'report --period all --letter de',
    ...['markdown', 'html'].map((form) => `meeting minutes ${MEETING} --format ${form}`),
    'calendar --all',
  ];
  for (const command of commands) documents[command] = await club.run(command.split(' '));
  for (const address of [
    'reports?period=all&format=markdown',
    'reports?period=all&format=html&language=en',
    `minutes?meeting=${MEETING}&format=html`,
    `calendar?member=${diego}`,
  ])
    documents[address] = await fetched(address);
  const records = path.join(club.cluster.directory, 'records');
  await club.run(['decision', 'export', records]);
  for (const file of fs.readdirSync(records))
    documents[file] = fs.readFileSync(path.join(records, file), 'utf8');
  return documents;
}

test('a busy club', { timeout: 600_000 }, async (t) => {
  const club = await Club.start(t, 'club');
  const { cluster, team } = club;
  const [relay, chats] = await Promise.all([startMail(t, cluster), Chats.start(t)]);
  club.browser = await launch(t, 'chrome', { env: { ...process.env, ...club.clock.environment } });
  for (const [name, who] of Object.entries({ ada, diego, imani }))
    await subscribe(cluster.webUrl(), team, relay, who, `${name}@example.org`);
  const notify = (state, ...args) =>
    club.run(['notify', '--once', '--state', path.join(cluster.directory, state), ...args], imani);
  const hook = path.join(cluster.directory, 'slack.url');
  fs.writeFileSync(hook, chats.urls.slack, { mode: 0o600 });
  const announce = () => notify('chat', '--slack', hook);
  await announce();
  const at = await prepare(club);
  const calendar = await club.run(['calendar'], diego);
  await notify('mail', '--mail', 'notified@example.org', ...relay.options);
  await announce();

  await t.test('the next meeting is one that the reader is invited to', async () => {
    assert.match(
      await look(await club.visit(ada, '/'), 'home-board', 'Next meeting'),
      /Next meeting[^]*Board meeting/,
    );
    assert.doesNotMatch(
      await look(await club.visit(diego, '/'), 'home', 'Next meeting'),
      /Board meeting/,
    );
    const year = new Date(at + 340 * DAY_MS).getFullYear();
    const days = await look(await club.visit(diego, '/calendar'), 'calendar', 'Jubilee');
    assert.match(days, new RegExp(String.raw`${year}\s+[\d:]+\s*([AP]M)?\s+Jubilee`));
    assert.doesNotMatch(days, /Board meeting/);
  });

  await t.test('a found comment shows a mention as a name', async () => {
    await look(
      await club.visit(diego, '/search?q=roofer'),
      'search',
      'Does @Imani Example know a roofer?',
    );
  });

  await meet(club, at);
  await t.test('a meeting shows its own results, and no motions after its close', async () => {
    const days = await look(await club.visit(diego, '/calendar'), 'running', 'Spring meeting');
    assert.match(days, /Taking place now\s+[\d:]+\s*([AP]M)?\s+Spring meeting/);
    const page = await club.visit(diego, `/meetings/${MEETING}`);
    await sees(page, 'Current motions');
    await team.submit(ada, 'meeting.close', { id: MEETING, resume_at: at + 30 * DAY_MS });
    await until('the close', async () => !(await textOf(page)).includes('Current motions'));
    const text = await look(page, 'closed', 'Paint the shed', 'Is it warm enough?');
    assert.equal((await club.get('polls/v-p0st4bcd')).state, 'closed');
    assert.doesNotMatch(text, /write to the mayor/);
  });

  await elect(club);
  await announce();
  const documents = await documentsOf(club);

  await t.test('no document has a random id or milliseconds', async () => {
    await relay.next('imani@example.org', /Mend the roof/);
    const { text: notified } = await relay.next('notified@example.org');
    assert.match(notified, /^For Imani Example:/);
    const chat = chats
      .take('slack')
      .flatMap(({ lines }) => lines)
      .join('\n');
    assert.match(chat, /Recall Ben/);
    const mails = relay.mails.map(({ subject, text }) => [
      `mail "${subject}"`,
      `${subject}\n${text}`,
    ]);
    const all = [...Object.entries({ ...documents, calendar, chat }), ...mails];
    assert.deepEqual(
      all.flatMap(([name, text]) => findingsIn(name, text)),
      [],
    );
    assert.match(calendar, /For Diego Example/);
    assert.match(documents['P-004-vote~P-004.md'], /^decision-makers: .*"Ada Example"/m);
  });

  await t.test('a report has decisions before procedure, and counts only proposals', async () => {
    const report = documents['report --period all --format text'].replace(/\s+/g, ' ');
    assert.match(report, /Recall Ben.*Paint the shed.*motions on procedure: .*Close the debate/);
    assert.match(report, /adjourns the meeting \S+ until \d{4}-\d\d-\d\d/);
    assert.match(report, /invites Greta Example \(joined [\d-]+, no\. \d+\)/);
    assert.match(report, /New proposals 5 /);
    const page = await club.visit(diego, '/reports?period=month');
    assert.match(
      await look(page, 'report', 'Close the debate'),
      /Paint the shed[^]*motions on procedure\s+Close the debate/,
    );
  });
});

test('a new group with namesakes', { timeout: 300_000 }, async (t) => {
  const { cluster, chair, site, device, named } = await startGroup(t);
  await chair.goto(`${site}/people/invite`);
  await fillIn(
    chair,
    'Names and email addresses',
    'Kim Doe, kim@example.org\nKim Doe, doe@example.org',
  );
  await press(chair, 'This is somebody else: invite them');
  await press(chair, 'Invite 2 people as members');
  await sees(chair, '2 people are invited.');
  const kims = await named('Kim Doe');
  assert.equal(kims.length, 2);
  const marks = kims.map(({ number }) => `no. ${number})`);
  await sees(chair, marks[0]);
  const link = await chair.$eval(`input[aria-label$="${marks[0]}"]`, (input) => input.value);

  await t.test('cards, rows and the terminal tell them apart', async () => {
    await look(chair, 'cards', 'kim@example.org', 'doe@example.org', ...marks);
    await chair.goto(`${site}/people`);
    await look(chair, 'people', ...marks);
    const { out } = await cluster.conclave(['member', 'list']);
    for (const { id, number } of kims)
      assert.match(out, new RegExp(String.raw`${id} +Kim Doe \(joined .*, no\. ${number}\)`));
  });

  await t.test('the invitation of somebody who has left is not said to work', async () => {
    await chair.goto(`${site}/members/${kims[0].id}`);
    await sees(chair, 'works until');
    await cluster.json(['member', 'update', kims[0].id, '--status', 'retired']);
    await until('the change', async () => !(await textOf(chair)).includes('works until'));
    await sees(await device(link), 'This link no longer works.');
  });

  await t.test('the group counts as named once it is', async () => {
    await chair.goto(site);
    const isDone = (text) => /Invitations show both names\.\s+Done/.test(text);
    assert.ok(!isDone(await look(chair, 'unnamed', 'Ada Lind', 'Name the group')));
    await cluster.json(['cluster', 'describe', '--name', 'Riverside']);
    await until('the step is done', async () => isDone(await textOf(chair)));
  });
});
