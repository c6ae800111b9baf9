// Fills a single node with a large association, for measuring the pages. `fill` adds what a chair can do, and `constitute` continues under a
// constitution.
import { createHash, randomBytes } from 'node:crypto';
import { until } from '../../process/support/cluster.mjs';
import { prose, times } from '../../process/support/prose.mjs';
import { SingleNode } from '../../process/support/single_node.mjs';
import { HiddenPolls } from './hidden.mjs';
import { clientModule } from './page_module.mjs';

const { sealedBallot } = await clientModule('hidden/sealed.ts');

const HOUR_MS = 3_600_000;
const WEEK_MS = 7 * 24 * HOUR_MS;
const INVITED_AT_ONCE = 100; // LIMIT_INVITED_AT_ONCE
const SEALED_BYTES = 32 + 16 + 1024;

const FIRST_NAMES = 'Ada Ben Carla Diego Greta Hugo Imani Jonas Kaisa Leila Mateo Nadia Olek Priya Quentin Rosa Søren Tomás Uma Viktor Wanda Yusuf Zora'.split(' ');
const SYLLABLES = 'ber can dor fel gar hol jun kel lin mar nor os pel quin ros sand tal ur vik wal yor zan'.split(' ');
const REGIONS = ['north', 'east', 'south', 'west'];

const sha256 = (text) => createHash('sha256').update(text).digest();

// Returns the id of person `n`, in the form that invitations give.
export const idOf = (n) => `m-${sha256(`person ${n}`).toString('hex').slice(0, 12)}`;

// Returns the name of person `n`. The first 244,904 names differ.
export function nameOf(n) {
  const family = Math.floor(n / FIRST_NAMES.length);
  const last = times(3, (i) => SYLLABLES[Math.floor(family / SYLLABLES.length ** i) % SYLLABLES.length]).join('');
  return `${FIRST_NAMES[n % FIRST_NAMES.length]} ${last[0].toUpperCase()}${last.slice(1)}`;
}

const voteStep = { name: 'vote', kind: 'vote', by: ['members'], policy: 'majority', open_for: WEEK_MS };
const constitution = {
  title: 'Bylaws', reads: 'public', default_category: 'proposal',
  groups: { board: { title: 'Board', initial: ['chair', idOf(2)] }, council: { title: 'Council', seats: 3, term: 104 * WEEK_MS, initial: [] },
    ...Object.fromEntries(REGIONS.map((region) => [region, {}])) },
  powers: Object.fromEntries(['rules', 'membership', 'register', 'recover', 'polls', 'meetings', 'moderate', 'nodes'].map((power) => [power, ['board']])),
  policies: { majority: { method: 'yesno', pass: [1, 2, '>'], quorum: [1, 4, 'heads'] }, election: { method: 'approval', pass: [0, 1, '>='] } },
  tracks: {
    proposal: { categories: ['proposal'], steps: [{ name: 'discussion', kind: 'discussion', at_least: WEEK_MS, at_most: WEEK_MS, late: 'next' }, voteStep] },
    motion: { categories: ['motion'], steps: [{ ...voteStep, open_for: HOUR_MS, meeting: {} }] },
    election: { elects: { group: 'council', before: 6 * WEEK_MS },
      steps: [{ name: 'nominations', kind: 'discussion', at_least: 10_000, at_most: 10_000, late: 'next', takes: ['nominate'] }, { ...voteStep, policy: 'election' }] },
    nominate: { effects: [{ 'option.add': { member: '$member' } }], steps: [] },
    amend: { may: ['rules'], steps: [voteStep] },
  },
};

const answer = (q, n) => ({ q, a: n % 3 === 0 ? 'no' : 'yes', why: prose(n, 30) });

export class Crowd extends SingleNode {
  // `voters` are the chair, and the people from 1 on.
  constructor(scope, members, programs) {
    super(scope, programs);
    this.voters = ['chair', ...times(members - 1, idOf, 1)];
  }

  openPoll(id, title, more) {
    return this.submit('chair', 'poll.open', { id, title, open_for_ms: WEEK_MS, questions: [{ id: 'q', title, policy: 'simple-majority' }], ...more });
  }

  // Lets these voters answer a question of yes or no, each with a rationale.
  vote(poll, voters = this.voters, q = 'q') {
    return this.submitAll('ballot.cast', voters.map((voter, n) => [voter, { poll, answers: [answer(q, n)] }]));
  }

  // Adds the members, each in a region.
  admit() {
    return this.submitAll('member.admit', this.voters.slice(1).map((id, i) => ['chair',
      { id, name: nameOf(i + 1), kind: 'person', key: this.key(id).publicKey, classes: [REGIONS[i % REGIONS.length]] }]));
  }

  // Invites a tenth as many people as there are members, and a hundredth as applicants.
  async invite() {
    const { length } = this.voters;
    const people = times(Math.floor(length * 0.11), (n) => (
      { id: idOf(n), name: nameOf(n), link: this.key(idOf(n)).publicKey, status: n < length * 1.1 ? 'active' : 'applicant' }), length);
    while (people.length > 0) await this.submit('chair', 'member.invite', { people: people.splice(0, INVITED_AT_ONCE) });
  }

  // Calls a meeting, and waits until it has begun.
  async meet(id, agenda) {
    const at = Date.now() + 2000;
    await this.submit('chair', 'meeting.call', { id, title: 'General meeting', at, for_ms: 8 * HOUR_MS, place: 'Online', agenda });
    await until('the meeting begins', () => Date.now() > at);
  }

  // Adds two sealed polls in which all have voted. "sealed" is counted. Nobody opens the ballots of "sealed-open", so random bytes serve there.
  async #voteSealed() {
    await this.startTrustees();
    const polls = new HiddenPolls({ webUrl: () => this.site }, { cluster: this.clusterId });
    for (const poll of ['sealed', 'sealed-open']) {
      await this.openPoll(poll, 'Sell the club house?', { hidden: 'sealed' });
      const { terms } = await polls.ready(poll);
      await this.submitAll('ballot.cast', this.voters.map((voter, n) => [voter,
        { poll, number: 1, key: terms.key, hidden: poll === 'sealed' ? sealedBallot(terms, voter, [answer('q', n)]) : randomBytes(SEALED_BYTES) }]));
    }
    await this.submit('chair', 'poll.close', { id: 'sealed' });
    await polls.reaches('sealed', 'ended');
  }

  // Adds the members, the meeting "plain" with the polls "open" and "closed", in which all vote, the sealed polls, and invitations.
  async fill() {
    await this.admit();
    await this.meet('plain', []);
    for (const [id, title] of [['closed', 'Raise the fee?'], ['open', 'Buy the meadow?']]) await this.openPoll(id, title);
    await this.submit('chair', 'meeting.update', { id: 'plain', agenda: ['poll/closed', 'poll/open'] });
    for (const id of ['closed', 'open']) await this.vote(id);
    await this.submit('chair', 'poll.close', { id: 'closed' });
    await this.#voteSealed();
    await this.invite();
  }

  // Adopts a constitution. Adds an election in which all vote, the proposal "talk", on which a fifth comment, and the meeting "general", which all
  // attend.
  async constitute() {
    await this.submit('chair', 'constitution.apply', { file: constitution });
    const main = 'election.council.1';
    await this.submitAll('proposal.submit', times(5, (n) => [idOf(n + 5), { id: `nominee-${n}`, title: nameOf(n), body: '', main, track: 'nominate', member: idOf(n) }], 3));
    this.election = await until('the election is put to the vote', async () => (await this.ask('proposal.get', { id: main })).poll);
    const [{ question: q, options }] = (await this.ask('poll.get', { id: this.election })).questions;
    await this.submitAll('ballot.cast', this.voters.map((voter, n) => [voter,
      { poll: this.election, answers: [{ q, a: options.filter((_, i) => n % (i + 2) === 0 || i === n % 5).map(({ id }) => id) }] }]));
    await this.submit(idOf(1), 'proposal.submit', { id: 'talk', title: 'Collect rainwater', body: prose(0, 400) });
    await this.submitAll('comment.add', this.voters.filter((_, n) => n % 5 === 0).map((voter, n) => [voter,
      { on: 'proposal/talk', body: prose(n, 40), ...(n % 10 === 0 && { kind: 'question' }) }]));
    await this.meet('general', ['proposal/talk']);
    await this.submitAll('meeting.attend', this.voters.map((voter) => [voter, { id: 'general' }]));
    await this.submit(idOf(1), 'proposal.submit', { id: 'motion', title: 'Thank the board', body: prose(1, 40), category: 'motion' });
    const poll = await until('the motion is put to the vote', async () => (await this.ask('proposal.get', { id: 'motion' })).poll);
    await this.vote(poll, this.voters, 'motion');
  }
}
