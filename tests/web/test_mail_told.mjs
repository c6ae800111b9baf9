// Who is told of meetings and of what concerns them personally, and in which language. The clock is set forward. CONCLAVE_MAILS=FILE keeps the mails.
import assert from 'node:assert/strict';
import { createHash, randomBytes, sign } from 'node:crypto';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import test from 'node:test';
import { keyOf } from '../chaos/lib/rpc.mjs';
import { setTime } from '../mcp/support/time.mjs';
import { Clock } from '../process/support/clock.mjs';
import { Cluster, until } from '../process/support/cluster.mjs';
import { askMailer, startMail, subscribe } from './support/mail.mjs';
import { assertPlainMail } from './support/plain_words.mjs';
import { Team } from './support/world.mjs';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const NAMES = {
  ada: 'Ada Lind',
  bob: 'Bob Sample',
  eva: 'Eva Muster',
  kim: 'Kim Park',
  noa: 'Noa New',
};

const midnight = Math.floor(Date.now() / DAY_MS) * DAY_MS;
const day = (count) => midnight + count * DAY_MS + 10 * HOUR_MS;
const inTokyo = (count) =>
  `${new Date(day(count)).toLocaleDateString('en-GB', { dateStyle: 'long', timeZone: 'UTC' })}, 19:00 JST`;
const has = ({ text }, ...parts) =>
  parts.forEach((part) => assert.ok(text.includes(part), `"${part}" is not in:\n${text}`));

const vote = { name: 'vote', kind: 'vote', policy: 'all', open_for: 3 * DAY_MS };
const second = { name: 'second', kind: 'review', by: ['members'], approvals: 1, within: DAY_MS };
const nominations = {
  name: 'nominations',
  kind: 'discussion',
  at_least: 10 * DAY_MS,
  at_most: 10 * DAY_MS,
  late: 'next',
  takes: ['nominate'],
};
const file = {
  title: 'Bylaws',
  default_category: 'motion',
  groups: {
    board: { title: 'Board', initial: ['ada', 'chair', 'eva'] },
    wardens: { title: 'Wardens' },
    auditor: { title: 'Auditor', seats: 1, term: 365 * DAY_MS },
  },
  powers: {
    rules: ['board'],
    meetings: ['board'],
    membership: ['board'],
    moderate: ['board'],
    preside: ['board'],
    minutes: ['board'],
    polls: ['board'],
    'group:wardens': ['board'],
  },
  policies: {
    all: { method: 'yesno', conditions: ['yes > no'], close_when: 'missing < 1' },
    most: { method: 'approval', pass: [1, 2, '>'] },
  },
  tracks: {
    motion: {
      categories: ['motion'],
      steps: [second, { ...vote, meeting: { notice: 10 * DAY_MS } }],
    },
    expel: {
      recuse: true,
      effects: [{ 'member.update': { id: '$member', status: 'retired' } }],
      steps: [{ ...vote, by: ['board'] }],
    },
    election: {
      elects: { group: 'auditor', before: 30 * DAY_MS },
      steps: [nominations, { ...vote, policy: 'most' }],
    },
    nominate: { effects: [{ 'option.add': { member: '$member' } }], steps: [] },
    urgent: { categories: ['urgent'], steps: [{ ...vote, meeting: {} }] },
    twice: {
      categories: ['twice'],
      steps: [
        { ...vote, by: ['members'], routes: { passed: 'enact', failed: 'again' } },
        { ...vote, name: 'again' },
      ],
    },
    debated: { categories: ['debated'], steps: [{ ...nominations, takes: ['amend'] }, vote] },
    amend: { effects: [{ 'proposal.amend': {} }], steps: [vote] },
    bylaws: { may: ['rules'], steps: [vote] },
  },
};

async function personal({ team, next, site }) {
  await team.submit('ada', 'member.update', { id: 'noa', status: 'active', reason: 'Welcome.' });
  await next('noa', /^You are now a full member of local$/);
  await team.submit('ada', 'group.add', {
    group: 'wardens',
    members: ['bob'],
    reason: 'He has time.',
  });
  has(
    await next('bob', /^You now have a seat: Wardens$/),
    `${site}/groups/wardens`,
    'Get a recovery code now:',
    `${site}/account`,
  );
  await team.submit('ada', 'group.remove', {
    group: 'wardens',
    members: ['bob'],
    reason: 'He has none.',
  });
  await next('bob', /^You no longer have your seat: Wardens$/);

  await team.submit('bob', 'delegation.set', { to: 'kim' });
  await next('kim', /^Bob Sample has chosen you to vote for them$/);
  await team.submit('bob', 'delegation.set', { to: 'noa' });
  await next('kim', /^Bob Sample has taken back a proxy/);
  await team.submit('ada', 'member.update', {
    id: 'noa',
    status: 'suspended',
    reason: 'Unpaid fees.',
  });
  await next('noa', /^Your membership of local is suspended$/);
  await next('bob', /^Noa New cannot vote for you/);

  await team.submit('bob', 'proposal.submit', {
    id: 'bees',
    title: 'Keep bees',
    body: 'Two hives.',
  });
  await team.submit('eva', 'proposal.review', { id: 'bees', verdict: 'approve' });
  await next('bob', /^Eva Muster supports your proposal “Keep bees”$/);
  await team.submit('kim', 'comment.add', { on: 'proposal/bees', body: 'Rubbish.' });
  await team.submit('ada', 'comment.hide', { comment: 1, reason: 'Rude.' });
  await next('kim', /^Your comment on “Keep bees” was hidden$/);
  await team.submit('ada', 'text.withhold', {
    digests: createHash('sha256').update('Rubbish.').digest(),
    of: 'kim',
    ground: 'abusive',
  });
  await next('kim', /^A text of yours was taken down$/);
  await team.submit('ada', 'poll.open', {
    id: 'tea',
    title: 'Tea',
    open_for_ms: DAY_MS,
    questions: [{ id: 'q', title: 'Tea', policy: 'all' }],
  });
  await team.submit('ada', 'poll.cancel', { id: 'tea', reason: 'No kettle.' });
  await next('bob', /^A vote was cancelled: Tea \(straw poll\)$/);
}

async function expel({ cluster, team, next }) {
  await team.submit('bob', 'proposal.submit', {
    id: 'out',
    title: 'Part ways',
    body: 'Sadly.',
    track: 'expel',
    member: 'kim',
  });
  await next('kim', /^A proposal about you is now being voted on: “Part ways”$/);
  const { poll } = await cluster.json(['proposal', 'show', 'out']);
  for (const member of ['ada', 'chair', 'eva'])
    await team.submit(member, 'ballot.cast', { poll, answers: [{ q: 'out', a: 'yes' }] });
  await next('bob', /^Your proposal “Part ways” \(about Kim Park\) was accepted$/);
  has(
    await next('kim', /^Your membership of local has ended$/),
    'A proposal about you was accepted: “Part ways”',
    'we now delete your address',
  );
  await until(
    'the address is deleted',
    () => !fs.existsSync(path.join(cluster.data, 'mailer/mailbox/kim.json')),
  );
}

const electionIn = async (cluster) =>
  (await cluster.json(['proposal', 'list'])).items.find(({ election }) => election);

async function nominate({ cluster, team, next }) {
  const { id } = await until('the election', () => electionIn(cluster));
  for (const member of ['bob', 'eva'])
    await cluster.json(['proposal', 'nominate', id, member, '--yes'], {
      key: team.keyFile(member === 'bob' ? 'ada' : 'bob'),
    });
  await next('bob', /^You were nominated.*: Bob Sample$/);
}

async function call({ team, next, site }) {
  await team.submit('ada', 'meeting.call', {
    id: 'annual',
    title: 'Annual meeting',
    at: day(90),
    for_ms: 2 * HOUR_MS,
    place: 'Club house',
    agenda: ['Accounts'],
  });
  has(
    await next('bob', /^Invitation: Annual meeting/),
    inTokyo(90),
    'Where: Club house',
    '1. Accounts',
    '2. “Keep bees”',
    `${site}/meetings/annual`,
  );
  has(await next('mira', /^Einladung: Jahresversammlung/), 'Wo: Club house', `${site}/join#`);
  await team.submit('ada', 'meeting.update', { id: 'annual', place: 'Town hall' });
  has(
    await next('bob', /^Changed: Annual meeting/),
    'What has changed: the place.',
    'Where: Town hall',
  );
  for (let i = 1; i <= 10; i++)
    await team.submit('ada', 'meeting.update', {
      id: 'annual',
      at: day(91),
      agenda: [`Accounts, draft ${i}`],
    });

  await team.submit('ada', 'meeting.call', {
    id: 'party',
    title: 'Party',
    at: day(60),
    for_ms: HOUR_MS,
  });
  await next('bob', /^Invitation: Party/);
  await team.submit('ada', 'meeting.cancel', { id: 'party', reason: 'No money' });
  has(await next('bob', /^Cancelled: Party/), inTokyo(60), 'Reason: No money');

  await team.submit('ada', 'meeting.call', {
    id: 'weekly',
    title: 'Weekly',
    at: day(3),
    for_ms: HOUR_MS,
    repeat: 'weekly',
  });
  has(await next('bob', /^Invitation: Weekly/), inTokyo(3), inTokyo(10));
  await team.submit('ada', 'meeting.set-occurrence', {
    id: 'weekly',
    day: new Date(day(3)).toISOString().slice(0, 10),
    status: 'cancelled',
    reason: 'Snow',
  });
  has(
    await next('bob', /^Cancelled: Weekly/),
    inTokyo(3),
    'Reason: Snow',
    inTokyo(10),
    inTokyo(17),
  );
  await team.submit('bob', 'proposal.submit', { id: 'hens', title: 'Keep hens', body: 'Six.' });
  await team.submit('eva', 'proposal.review', { id: 'hens', verdict: 'approve' });
  await next('bob', /supports your proposal “Keep hens”/);
}

async function notify({ cluster }) {
  const [out, state, log] = ['notified', 'notify', 'woken'].map((name) =>
    path.join(cluster.directory, name),
  );
  await cluster.conclave(['notify', '--once', '--state', state, '--command', `cat > ${out}`]);
  const { items } = JSON.parse(fs.readFileSync(out, 'utf8'));
  const { lines } = items.find(({ id }) => id === 'annual');
  has({ text: lines.join('\n') }, 'Where: Town hall', '2. “Keep bees”');
  const { status } = await cluster.conclave([
    'agent',
    '--once',
    '--kinds',
    'meeting,moved',
    '--state',
    `${log}.state`,
    '--',
    'touch',
    log,
  ]);
  assert.deepEqual([status, fs.existsSync(log)], [0, false]);
}

async function adjourn({ cluster, clock, team, next }) {
  const at = Date.now() + 60_000;
  await team.submit('ada', 'meeting.call', { id: 'short', title: 'Short', at, for_ms: HOUR_MS });
  await team.submit('bob', 'proposal.submit', {
    id: 'roof',
    title: 'Mend the roof',
    body: 'Soon.',
    category: 'urgent',
  });
  await setTime(cluster, clock, 60_000);
  await team.submit('ada', 'meeting.attend', { id: 'short' });
  await team.submit('ada', 'meeting.close', { id: 'short', resume_at: day(2) });
  has(await next('bob', /^The meeting “Short” was adjourned/), inTokyo(2));
  await next('bob', /^Your proposal “Mend the roof” is carried over/);
  const { items } = await cluster.json(['todo']);
  assert.ok(!items.some(({ id }) => id === 'short'));
  await team.submit('ada', 'meeting.write-minutes', { id: 'short', at, text: 'We adjourned.' });
}

async function wait({ cluster, clock, relay, team, next }) {
  assert.equal(relay.all('bob@example.org', /Annual meeting/).length, 2, 'the ten edits wait');
  await setTime(cluster, clock, HOUR_MS);
  await relay.restartMailer();
  has(
    await next('bob', /^Changed: Annual meeting/),
    'the time and the agenda',
    inTokyo(90),
    inTokyo(91),
    'draft 10',
  );
  await setTime(cluster, clock, day(11) - Date.now());
  await relay.restartMailer();
  has(await next('bob', /^Invitation: Weekly/), inTokyo(17), inTokyo(24));
  // The hour of the digest can pass between two of these events.
  for (const part of [
    'Bob Sample',
    'Wardens',
    '„Keep hens“ steht auf der Tagesordnung',
    'von: Kim Park',
    'Das Protokoll von „Short“',
  ])
    await until(part, () =>
      relay.all('eva@example.org', /^Neues bei/).some(({ text }) => text.includes(part)),
    );
  await next('eva', /^Bitte abstimmen: Wahl: Auditor$/);
  await cluster.json(['vote', (await electionIn(cluster)).poll, 'eva'], {
    key: team.keyFile('ada'),
    environment: clock.environment,
  });
  await setTime(cluster, clock, day(64) - Date.now());
  await relay.restartMailer();
  has(await next('bob', /^Reminder: Annual meeting/), inTokyo(91), 'Town hall');
  assert.doesNotMatch(
    (await next('mira', /^Erinnerung: Jahresversammlung/)).text,
    /join#/,
    'the link has expired',
  );
  await next('eva', /^Du hast jetzt einen Sitz: Auditor$/);
  await next('bob', /^Your candidacy in local was not successful$/);
  assert.equal(relay.all('bob@example.org', /Party/).length, 2);
}

async function castAll({ team }, id, a) {
  for (const member of ['ada', 'bob', 'chair', 'eva'])
    await team.submit(member, 'ballot.cast', { poll: `${id}-vote`, answers: [{ q: id, a }] });
}

async function voteTwice(world) {
  const { cluster, team, next, site } = world;
  await team.submit('ada', 'proposal.submit', {
    id: 'two',
    title: 'Election: Board',
    body: 'x',
    category: 'twice',
  });
  assert.doesNotMatch(
    (await next('bob', /^Please vote: Election: Board$/)).text,
    /Earlier ballots/,
  );
  await next('eva', /^Bitte abstimmen: Wahl: Vorstand$/);
  await team.submit('ada', 'meeting.call', {
    id: 'now',
    title: 'Now',
    at: Date.now() + 60_000,
    for_ms: HOUR_MS,
  });
  await setTime(cluster, world.clock, 61_000);
  await castAll(world, 'two', 'no');
  has(await next('bob', /^Result: Election/), 'A further vote follows', `${site}/polls/two-vote-2`);
  has(
    await next('bob', /^Please vote: Election: Board \(further vote\)$/),
    'Earlier ballots do not count',
  );
  const { out } = await cluster.conclave(['meeting', 'minutes', 'now']);
  assert.match(out, /Other votes that were open.*Board.*Yes 0, no 4.*Board.*Not decided yet/s);
}

async function amend(world) {
  const { cluster, team, next, site } = world;
  const submit = (id, title, more) =>
    team.submit('bob', 'proposal.submit', { id, title, body: title, ...more });
  await submit('shed', 'Shed', { category: 'debated' });
  await submit('cheap', 'Cheaper', { main: 'shed', track: 'amend' });
  await next('bob', /^Please vote: Cheaper \(amendment to “Shed”\)$/);
  await castAll(world, 'cheap', 'yes');
  await next('bob', /^We have your vote: Cheaper .*“Shed”/);
  await next('bob', /^Result: Cheaper .*“Shed”/);
  await next('bob', /^Your proposal “Cheaper” .*“Shed”.* was accepted$/);

  const replaces = Buffer.from((await cluster.json(['constitution', 'show'])).sha256, 'hex');
  const effects = [{ 'constitution.apply': { file: { ...file, title: 'Rules' }, replaces } }];
  await submit('name', 'New name', { track: 'bylaws', effects });
  await castAll(world, 'name', 'yes');
  has(await next('bob', /has new rules$/), '“New name”', `${site}/proposals/name`);
}

async function borrow({ team, next }) {
  const { publicKey: key, privateKey } = keyOf(randomBytes(32));
  const parts = ['conclave member.add-key v1\n', team.cluster, key, 'bob'];
  const proof = sign(null, Buffer.concat(parts.map((part) => Buffer.from(part))), privateKey);
  await team.submit('bob', 'member.add-key', { key, proof, name: 'Borrowed device' });
  has(await next('bob', /^A borrowed device can vote for you/), "If that wasn't you");
  await team.submit('bob', 'member.remove-key', { key });
}

async function resign({ cluster, clock, relay, team, next, site }) {
  await team.submit('eva', 'group.remove', { group: 'board', members: ['eva'] });
  has(await next('bob', /^Eva Muster has resigned: Board$/), `${site}/groups/board`);
  const notices = await cluster.conclave(['notice', 'list']);
  assert.match(notices.out, /eva resigns from the group board/);
  await team.submit('ada', 'member.leave', {});
  await next('eva', /^Ada Lind ist kein Mitglied mehr.*: Vorstand$/);
  assert.deepEqual(relay.all('eva@example.org', /zurückgetreten/), []);
  await setTime(cluster, clock, DAY_MS + HOUR_MS);
  await relay.restartMailer();
  const { text } = await until('the digest', () =>
    relay
      .all('bob@example.org')
      .find((mail) => mail.text.includes('The borrowed device can no longer')),
  );
  assert.doesNotMatch(text, /reason: “New name”/);
}

// Nominations take ten days from the adoption, and the vote three more.
async function announceElection({ cluster, team, next }) {
  for (const [id, days, isListed] of [
    ['before', 9, false],
    ['during', 12, true],
    ['after', 14, false],
  ]) {
    const at = Date.now() + days * DAY_MS;
    await team.submit('ada', 'meeting.call', { id, title: id, at, for_ms: HOUR_MS });
    const { text } = await next('eva', new RegExp(`^Einladung: ${id}`));
    assert.equal(text.includes('1. Wahl: Auditor'), isListed, text);
    const { out } = await cluster.conclave(['meeting', 'show', id]);
    assert.equal(/Elections during the meeting\s+auditor/.test(out), isListed, out);
  }
}

async function report({ cluster, relay }) {
  // A test that runs at midnight gets two reports.
  const read = (id, subject, last) =>
    until('the report', () => {
      const text = relay
        .all(`${id}@example.org`, subject)
        .map((mail) => mail.text)
        .join('');
      return text.includes(last) && { text };
    });
  const english = await read('bob', /^Report of/, 'Eva Muster resigns from the group Board');
  const german = await read('eva', /^Bericht/, 'Eva Muster tritt aus der Gruppe Vorstand');
  has(english, 'Decided', 'Who took part');
  has(german, 'Entschieden', 'angenommen: Cheaper', 'beteiligten sich', 'In Zahlen', 'Warnungen');
  assert.doesNotMatch(german.text, /\b(the|of|and|by|due|closed)\b/);
  assert.equal((await cluster.conclave(['report', '--letter', 'xx'])).status, 2);
}

test('every event has a row that says who is told', () => {
  const read = (name) => fs.readFileSync(new URL(`../../${name}`, import.meta.url), 'utf8');
  const events = read('docs/reference/PROTOCOL.md')
    .split('<!-- events:')[1]
    .match(/(?<=^\|`)[^`]+/gm);
  const rows = read('tools/conclave/services/mailer/events.c').matchAll(
    /^ {4}\{(?:\.types = )?("[^,}]+)/gm,
  );
  const listed = [...rows].flatMap(([, types]) => types.match(/[\w.-]+/g));
  assert.deepEqual(
    events.filter((type) => !listed.includes(type)),
    [],
  );
});

async function begin(t, ids) {
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'conclave-told-'));
  const clock = new Clock(path.join(directory, 'clock'));
  const cluster = await Cluster.start(t, 3, { web: true, environment: clock.environment });
  t.after(() => fs.rmSync(directory, { recursive: true }));
  const site = cluster.webUrl();
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  for (const id of ['ada', ...ids]) {
    await team.admit(id, {
      name: NAMES[id],
      kind: 'person',
      status: id === 'noa' ? 'applicant' : 'active',
      roles: id === 'eva' ? ['chair'] : [],
    });
  }
  await cluster.json(['cluster', 'describe', '--mail-defaults', 'all']);
  const relay = await startMail(t, cluster);
  const world = {
    cluster,
    clock,
    site,
    team,
    relay,
    next: (id, subject) => relay.next(`${id}@example.org`, subject),
  };
  for (const id of ids)
    await subscribe(site, team, relay, id, undefined, {
      zone: 'Asia/Tokyo',
      language: id === 'eva' ? 'de' : 'en',
    });
  return world;
}

test('news says what it is about', async (t) => {
  const world = await begin(t, ['bob', 'eva']);
  await world.team.submit('chair', 'constitution.apply', { file });
  await world.next('bob', /has new rules$/);
  for (const id of ['bob', 'eva'])
    await askMailer(world.site, world.team, id, 'change', { choices: { report: 'daily' } });
  await t.test('an election during a meeting', () => announceElection(world));
  await t.test('a further vote, also in the minutes', () => voteTwice(world));
  await t.test('an amendment, and new rules', () => amend(world));
  await t.test('a borrowed device', () => borrow(world));
  await t.test('an officer who resigns or leaves', () => resign(world));
  await t.test('a report in each language', () => report(world));
  world.relay.mails.forEach(assertPlainMail);
});

test('a new election changes the notice of the one meeting that votes on it', async (t) => {
  const { cluster, team, relay, next } = await begin(t, ['bob', 'eva']);
  const stored = path.join(cluster.data, 'mailer/mailbox/bob.json');
  const mailbox = () => JSON.parse(fs.readFileSync(stored, 'utf8'));
  const { election, ...tracks } = file.tracks;
  delete tracks.nominate;
  await team.submit('chair', 'constitution.apply', { file: { ...file, tracks } });
  const days = { early: 8, first: 12, later: 14 };
  for (const [id, count] of Object.entries(days)) {
    await team.submit('chair', 'meeting.call', { id, title: id, at: day(count), for_ms: HOUR_MS });
    await next('bob', new RegExp(`: ${id}`));
  }
  const steps = [nominations, { ...election.steps[1], meeting: {} }];
  await team.submit('chair', 'constitution.apply', {
    file: { ...file, tracks: { ...file.tracks, election: { ...election, steps } } },
    replaces: Buffer.from((await cluster.json(['constitution', 'show'])).sha256, 'hex'),
  });
  has(await next('bob', /^Changed: first/), '1. Election: Auditor');
  for (const id of ['early', 'later']) {
    assert.doesNotMatch((await cluster.conclave(['meeting', 'show', id])).out, /Elections/);
    assert.equal(relay.all('bob@example.org', new RegExp(`: ${id}`)).length, 1);
  }
  // The checks for changes use no allowance, and give way to real news.
  const [, [, used]] = Object.entries(mailbox().counts).find(([key]) => /^meetings/.test(key));
  assert.equal(used, 3);
  const item = { topic: 'meetings', kind: 'meeting', on: 'meeting/later', id: 'later' };
  const key = 'meetings meeting meeting/later later';
  const letter = {
    id: 'msg_1',
    kind: 'news',
    key,
    since: day(1),
    at: day(1),
    items: [{ ...item, if_changed: true }],
  };
  const waiting = () => mailbox().letters.find(({ id }) => id === letter.id)?.items[0];
  await until('a check waits', async () => {
    fs.writeFileSync(stored, JSON.stringify({ ...mailbox(), letters: [letter] }));
    await relay.restartMailer(); // the old mailer may overwrite the file as it stops
    return waiting();
  });
  await team.submit('chair', 'meeting.update', { id: 'later', place: 'Hall' });
  await until('it has become news', () => !waiting().if_changed);
});

for (const [more, subject] of [
  [{ attempts: 1 }, /could not be counted, so please stand again/],
  [{ routes: { not_opened: 'reject' } }, /has filled no seat, so you can stand again/],
]) {
  test(`nobody loses an uncounted election with ${Object.keys(more)}`, async (t) => {
    const world = await begin(t, ['bob', 'eva']);
    const { cluster, clock, team, relay, next } = world;
    const silent = ['trustee-1', 'trustee-2', 'trustee-3'];
    for (const id of silent)
      await cluster.json(['trustee', 'new', id, path.join(cluster.data, id)]);
    await cluster.json(['trustee', 'name', ...silent]);
    const secret = structuredClone(file);
    secret.policies.most.hidden = 'secret';
    Object.assign(secret.tracks.election.steps[1], more);
    await team.submit('chair', 'constitution.apply', { file: secret });
    await nominate(world);
    await setTime(cluster, clock, 11 * DAY_MS);
    await until('the vote', async () => (await electionIn(cluster)).poll);
    await setTime(cluster, clock, 13 * DAY_MS);
    await relay.restartMailer();
    await next('bob', subject);
    assert.deepEqual(relay.all('bob@example.org', /not successful/), []);
  });
}

test('whoever is concerned is told', async (t) => {
  const world = await begin(t, ['bob', 'eva', 'kim', 'noa']);
  const { cluster, site, team, relay } = world;
  await askMailer(site, team, 'bob', 'change', { choices: { votes: 'digest', digest: 'weekly' } });
  await cluster.json(
    ['invite', '--name', 'Mira Primer', '--mail', 'mira@example.org', '--site', site],
    { key: team.keyFile('eva') },
  );
  await world.next('mira', /^Eva Muster lädt dich/);
  await team.submit('chair', 'constitution.apply', { file });
  await world.next('bob', /has new rules$/);

  await t.test(
    'of an admission, a seat, a proxy, a suspension, a second and a hidden comment',
    () => personal(world),
  );
  await t.test('of an expulsion, although not on its roll', () => expel(world));
  await t.test('of a nomination by command', () => nominate(world));
  await t.test('of a meeting and its changes at once, also with a digest or before joining', () =>
    call(world),
  );
  await t.test('by notify too, but a distant meeting wakes no agent', () => notify(world));
  await t.test('of an adjournment, and of what was not reached', () => adjourn(world));
  await t.test(
    'of many edits once, of each occurrence in time, again four weeks ahead, and of an election',
    () => wait(world),
  );
  if (process.env.CONCLAVE_MAILS)
    fs.writeFileSync(
      process.env.CONCLAVE_MAILS,
      relay.mails.map(({ to, subject, text }) => `# ${to}: ${subject}\n${text}`).join('\n'),
    );
  relay.mails.forEach(assertPlainMail);
});
