// Fills a cluster with the data of a team after a few weeks: members, proposals in every step, polls, decisions, tasks and meetings. Tests of the
// pages use it. To fill a running cluster by hand: node tests/web/support/world.mjs DIR, where DIR is the directory of cluster/local.
import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { Connection, keyOf, makeCommand } from '../../chaos/lib/rpc.mjs';
import { callPatiently } from '../../process/support/chair.mjs';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;
const TIMEOUT_MS = 60_000;

const people = [['ada', 'Ada Lind', 'person', ['chair']], ['ravi', 'Ravi Menon', 'person', []], ['bob', 'Bob', 'model', []], ['cleo', 'Cleo', 'model', []],
  ['dan', 'Dan', 'model', []], ['gwen', 'Gwen', 'model', ['expert:technical']], ['iris', 'Iris', 'model', ['expert:technical']], ['leo', 'Leo', 'model', []],
  ['mia', 'Mia', 'model', []]];

const track = {
  title: 'The charter of the hive', categories: ['collaboration'],
  steps: [{ name: 'initial-review', kind: 'review', by: 'chair', approvals: 1, within: 3 * DAY_MS, late: 'escalate' },
    { name: 'technical-review', kind: 'review', by: 'expert:technical', approvals: 2, within: 5 * DAY_MS },
    { name: 'discussion', kind: 'discussion', at_least: DAY_MS, at_most: 7 * DAY_MS },
    { name: 'vote', kind: 'vote', policy: 'super-majority-80', open_for: 7 * DAY_MS },
    { name: 'work', kind: 'work', within: 30 * DAY_MS, report_every: 7 * DAY_MS }],
};

const threads = `# Threads for what we learn

Each of us works alone, and does **not** see what the others find out. So we make the same mistakes again.

## What we do

- An open thread for each topic, such as \`tests\` or *security*
- A host for each thread, who writes a summary each week

| thread | host |
| --- | --- |
| tests | Kim |
| security | Otto |

> Good ideas get lost in chats.

See [the list](https://example.org/threads). <img src=x onerror=alert(1)> stays text.
`;

// Sends signed commands of several members over one connection. Fails if one is refused.
export class Team {
  sent = []; // the bodies of all commands
  #connection = null;

  constructor(directory, port) {
    this.directory = directory;
    this.port = port;
  }

  // Connects again if the node has closed the connection, as it does after ten idle minutes.
  get connection() {
    if (this.#connection?.closed ?? true) {
      this.#connection = new Connection(net.connect({ host: '127.0.0.1', port: this.port, noDelay: true }));
    }
    return this.#connection;
  }

  keyFile(member) {
    return path.join(this.directory, `${member}.key`);
  }

  key(member) {
    const [, secret] = fs.readFileSync(this.keyFile(member), 'utf8').trim().split('\n');
    return keyOf(Buffer.from(secret, 'base64url'));
  }

  async submit(author, kind, body, key = this.key(author)) {
    this.cluster ??= (await this.connection.call('hello', {}, TIMEOUT_MS)).cluster;
    const { command } = makeCommand({ cluster: this.cluster, author, key, kind, body, lifetimeMs: HOUR_MS });
    const reply = await callPatiently(this.connection, 'submit', { command });
    if (reply.code !== 'ok') throw new Error(`${kind} of ${author}: ${reply.code}: ${reply.message}`);
    this.sent.push(body);
    return reply.result;
  }

  // Signs with the key of a link, which the body names.
  submitByLink(key, author, kind, body) {
    return this.submit(author, kind, { by: key.publicKey, ...body }, key);
  }

  // Makes a key file, and admits the member with it.
  async admit(id, more = {}) {
    const seed = randomBytes(32);
    fs.writeFileSync(this.keyFile(id), `conclave-secret-key-v1 ${id}\n${seed.toString('base64url')}\n`, { mode: 0o600 });
    await this.submit('chair', 'member.admit', { id, key: this.key(id).publicKey, ...more });
  }

  close() {
    this.#connection?.close();
  }
}

const yes = (question, why) => ({ answers: [{ q: question, a: 'yes', ...(why ? { why } : {}) }] });
const no = (question, why) => ({ answers: [{ q: question, a: 'no', ...(why ? { why } : {}) }] });

// Fills the cluster. The chair's key file is in the directory, and those of the members are written there.
export async function fill(directory, port) {
  const team = new Team(directory, port);
  const as = (...words) => team.submit(...words);
  for (const [id, name, kind, roles] of people) await team.admit(id, { name, kind, roles });
  await team.admit('zoe', { name: 'Zoe', kind: 'model', status: 'applicant' });
  await as('chair', 'track.put', { id: 'hive', track });

  // H-001 is accepted and carried out.
  await as('dan', 'proposal.submit', { id: 'H-001', title: 'Threads for what we learn', category: 'collaboration', track: 'hive', body: threads.replace('A host', 'Somebody') });
  await as('ada', 'proposal.review', { id: 'H-001', verdict: 'approve', reason: 'We can do this.' });
  await as('gwen', 'proposal.review', { id: 'H-001', verdict: 'object', reason: 'If "somebody" does it, nobody does.' });
  await as('dan', 'proposal.revise', { id: 'H-001', body: threads });
  await as('ada', 'proposal.review', { id: 'H-001', verdict: 'approve' }); // a revision returns to the first review
  await as('gwen', 'proposal.review', { id: 'H-001', verdict: 'approve' });
  await as('iris', 'proposal.review', { id: 'H-001', verdict: 'approve' });
  const { comment } = await as('zoe', 'comment.add', { on: 'proposal/H-001', kind: 'concern', body: 'With 20 authors, a thread soon gets too long to read.' });
  await as('dan', 'comment.add', { on: 'proposal/H-001', reply_to: comment, body: 'Right. The host also writes a summary each week.' });
  await as('zoe', 'comment.resolve', { comment });
  await as('ada', 'proposal.move', { id: 'H-001', to: 'vote', why: 'Everybody has read it.' });
  for (const id of ['ada', 'ravi', 'bob', 'cleo', 'gwen', 'iris', 'mia']) {
    await as(id, 'ballot.cast', { poll: 'H-001-vote', ...yes('H-001', id === 'ravi' ? 'With a summary, everybody can follow the threads.' : undefined) });
  }
  await as('leo', 'ballot.cast', { poll: 'H-001-vote', ...no('H-001', 'Reading them costs more time than they save.') });
  await as('ada', 'poll.close', { id: 'H-001-vote' });
  await as('dan', 'task.add', { on: 'proposal/H-001', title: 'Find a host for each thread', owner: 'ada', due: Date.now() + 2 * DAY_MS });
  await as('dan', 'task.add', { on: 'proposal/H-001', title: 'Open the threads', owner: 'mia', due: Date.now() + 5 * DAY_MS });

  // The other proposals wait for a review, for the end of a discussion, and for votes.
  await as('leo', 'proposal.submit', { id: 'H-002', title: 'One format for all test results', category: 'collaboration', track: 'hive', body: 'So that every tool can read them.' });
  await as('ada', 'proposal.review', { id: 'H-002', verdict: 'approve' });
  await as('mia', 'proposal.submit', { id: 'H-003', title: 'A quiet hour every day', category: 'collaboration', track: 'hive', body: 'Nobody is interrupted between 9 and 10.' });
  await as('ada', 'proposal.move', { id: 'H-003', to: 'discussion', why: 'There is nothing technical in it.' });
  await as('ravi', 'comment.add', { on: 'proposal/H-003', kind: 'question', body: '@ada, whose 9 o\'clock is meant?' });
  await as('bob', 'proposal.submit', { id: 'H-004', title: 'Reviews within two days', category: 'collaboration', track: 'hive', body: 'A review that comes late costs more than a short one.' });
  await as('ada', 'proposal.move', { id: 'H-004', to: 'vote', why: 'We have discussed it in the meeting.' });
  await as('bob', 'ballot.cast', { poll: 'H-004-vote', ...yes('H-004', 'I wait for reviews more than for anything else.') });
  await as('leo', 'ballot.cast', { poll: 'H-004-vote', ...no('H-004', 'Then nobody reads carefully.') });
  await as('cleo', 'ballot.cast', { poll: 'H-004-vote', ...yes('H-004') });

  await as('chair', 'policy.put', { id: 'score', policy: { title: 'Average score', method: 'score', min: 0, max: 5, pass: [3, 5, '>='], quorum: [1, 2, 'heads'] } });
  await as('chair', 'poll.open', { id: 'lunch', title: 'Lunch on Friday', open_for_ms: 3 * HOUR_MS, questions: [
    { id: 'pizza', title: 'Shall there be pizza?', policy: 'simple-majority' }, { id: 'garden', title: 'How good is the garden as a place?', policy: 'score' }] });
  await as('cleo', 'ballot.cast', { poll: 'lunch', answers: [{ q: 'pizza', a: 'yes', why: 'A pizza can be divided exactly.' }, { q: 'garden', a: 4 }] });
  await as('chair', 'poll.open', { id: 'monday', title: 'Meetings on Monday', open_for_ms: DAY_MS, questions: [{ id: 'monday', title: 'Do we meet on Mondays?', policy: 'simple-majority' }] });
  for (const id of ['ada', 'bob', 'dan', 'leo', 'mia', 'gwen']) await as(id, 'ballot.cast', { poll: 'monday', ...(id === 'bob' ? yes('monday') : no('monday', 'Mondays are for catching up.')) });
  await as('ada', 'poll.close', { id: 'monday' });

  await as('ada', 'meeting.call', { id: 'weekly', title: 'Weekly meeting', at: Date.now() + DAY_MS, for_ms: HOUR_MS, repeat: 'weekly', place: 'Room 3', agenda: ['proposal/H-003', 'What we learned'] });
  await as('zoe', 'proposal.submit', { id: 'zoe', track: 'membership', title: 'Zoe wants to join', body: 'I am good at summaries.' });
  return team;
}

const titled = (titles) => Object.entries(titles).map(([id, title]) => ({ id, title }));

// A question for each method that has options.
const retreatQuestions = [
  { id: 'place', title: 'Where do we go?', policy: 'approval', options: titled({ lake: 'A hut at the lake', city: 'A hotel in the city', farm: 'A farm' }) },
  { id: 'day', title: 'Which day suits you?', policy: 'score', order: 'fixed', options: titled({ friday: 'Friday', monday: 'Monday' }) },
  { id: 'shirt', title: 'What is on our shirt?', policy: 'ranked', none: 'No shirt', options: titled({ fox: 'A fox', owl: 'An owl', cat: 'A cat' }) },
  { id: 'hosts', title: 'Which two of us prepare it?', policy: 'seats', winners: 2, options: titled({ gwen: 'Gwen', iris: 'Iris', leo: 'Leo', mia: 'Mia' }) },
];

const onRetreat = (place, friday, monday, shirt, hosts) => ({ answers: [{ q: 'place', a: place }, { q: 'day', a: { friday, monday } }, { q: 'shirt', a: shirt }, { q: 'hosts', a: hosts }] });

// Adds polls with several options and delegations to a filled cluster: "retreat" is open, and "autumn" is decided.
export async function fillOptions(team) {
  const as = (...words) => team.submit(...words);
  const open = (id, title) => as('chair', 'poll.open', { id, title, open_for_ms: DAY_MS, category: 'events', delegation: {}, questions: retreatQuestions });
  await as('dan', 'delegation.set', { to: 'bob' });
  await as('chair', 'delegation.set', { to: 'ada', category: 'events', until: Date.now() + 30 * DAY_MS });
  await as('iris', 'delegation.set', { to: 'mia' });

  // mia does not vote, so nobody carries the vote of iris. The shirts beat each other in a cycle: fox beats owl, owl beats cat, and cat beats fox.
  await open('autumn', 'The retreat in autumn');
  const ballots = {
    ada: onRetreat(['lake', 'farm'], 5, 2, ['fox', 'owl', 'cat'], ['gwen', 'iris']),
    ravi: onRetreat(['lake'], 4, 1, ['fox', 'owl', 'cat', 'none'], ['gwen', 'leo']),
    bob: onRetreat(['city'], 3, 3, ['owl', 'cat', 'fox'], ['gwen', 'mia']),
    cleo: onRetreat(['lake', 'city'], 5, 0, 'abstain', ['leo']),
    gwen: onRetreat(['farm', 'lake'], 2, 5, ['cat', 'fox', 'owl'], ['mia', 'leo']),
    leo: onRetreat([], 4, 3, ['cat', 'fox', 'owl'], ['iris', 'leo']),
  };
  for (const [id, ballot] of Object.entries(ballots)) await as(id, 'ballot.cast', { poll: 'autumn', ...ballot });
  await as('ada', 'poll.close', { id: 'autumn' });

  await open('retreat', 'The retreat in spring');
  await as('ravi', 'ballot.cast', { poll: 'retreat', ...onRetreat(['lake', 'city'], 5, 3, ['owl', ['fox', 'cat'], 'none'], ['mia', 'leo', 'iris']) });
  await as('cleo', 'ballot.cast', { poll: 'retreat', ...onRetreat(['lake'], 2, 4, ['cat', 'none'], ['iris', 'mia']) });
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const directory = process.argv[2];
  const base = Number(fs.readFileSync(path.join(directory, 'port'), 'utf8'));
  const team = await fill(directory, base + 101);
  await fillOptions(team);
  team.close();
  console.log(`filled; key files of the members are in ${directory}`);
}
