// Fills a node for `bench/run reports`. Keys and signatures are not real, so the node must be conclaved-without-signatures.
import { encode } from '../../../tests/chaos/lib/rpc.mjs';
import { poll, proposal, times } from '../../../tests/process/support/history.mjs';

const UNDER_WAY = 256; // LIMIT_CONNECTION_QUEUE
const PATIENCE_MS = 600_000;
const SMALL_POLL = 100; // voters in each of the many polls
const OPEN_POLLS = 500; // below LIMIT_OPEN_POLLS
const OPTIONS = times(10, (i) => `option-${i}`);
const QUESTIONS = 12;
const SIGNATURE = Buffer.alloc(64);

const member = (number) => `member-${number}`;

// Returns a function that gives the same numbers below `limit` for the same seed (Park and Miller's generator).
function randomOf(seed) {
  let state = (Math.imul(seed + 1, 0x9e3779b1) >>> 2) + 1;
  return (limit) => {
    state = (state * 48_271) % 0x7fffffff;
    return state % limit;
  };
}

function yesOrNo(seed, questions) {
  const random = randomOf(seed);
  return times(questions, (i) => ({ q: `q${i}`, a: random(3) === 0 ? 'no' : 'yes' }));
}

// Nearly all rankings differ. A third of the voters copy the reason of the voter before them, and the other reasons have no two words in a row in common.
function rankingWithReason(voter) {
  const [random, word] = [randomOf(voter), randomOf(voter % 3 === 2 ? voter - 1 : voter)];
  const left = [...OPTIONS];
  return [{ q: 'q0', a: OPTIONS.map(() => left.splice(random(left.length), 1)[0]), why: times(12, () => `w${word(100_000).toString(36)}`).join(' ') }];
}

export class Filler {
  #sent = 0;

  constructor(connection, cluster) {
    Object.assign(this, { connection, cluster });
  }

  // Submits the commands that `make` returns for the numbers below `count`. They can be decided in any order.
  async submit(count, make) {
    let next = 0;
    await Promise.all(times(UNDER_WAY, async () => {
      while (next < count) {
        const { author = 'chair', kind, body } = make(next++);
        const nonce = Buffer.alloc(16);
        nonce.writeUIntBE(Date.now(), 2, 6);
        nonce.writeUInt32BE(this.#sent++, 12);
        const command = encode([encode([1, this.cluster, author, nonce, Date.now() + PATIENCE_MS, kind, body]), SIGNATURE]);
        const reply = await this.connection.call('submit', { command }, PATIENCE_MS);
        if (reply.code !== 'ok') throw new Error(`the node answered ${reply.code} to ${kind}: ${reply.message}`);
      }
    }));
  }

  admit(from, to) {
    return this.submit(to - from, (i) => ({ kind: 'member.admit', body: { id: member(from + i), key: Buffer.from(String(from + i).padStart(32)) } }));
  }

  // Opens the polls, lets the first `voters` members vote in each, and closes them.
  async vote(polls, voters, answersOf) {
    await this.submit(polls.length, (i) => polls[i]);
    await this.submit(polls.length * voters, (i) =>
      ({ author: member(i % voters), kind: 'ballot.cast', body: { poll: polls[Math.floor(i / voters)].body.id, answers: answersOf(i) } }));
    await this.submit(polls.length, (i) => ({ kind: 'poll.close', body: { id: polls[i].body.id } }));
  }
}

function pollWith(id, question) {
  const made = poll(id);
  Object.assign(made.body.questions[0], question);
  return made;
}

// Each stage adds `size` ballots, and must follow those before it. `poll` is the one for `insight`.
export const STAGES = [
  { name: `polls of ${SMALL_POLL} voters, a proposal each`, poll: 'poll-0', async fill(filler, size) {
    await filler.admit(0, SMALL_POLL);
    for (let from = 0; from < size / SMALL_POLL; from += OPEN_POLLS) {
      const numbers = times(Math.min(OPEN_POLLS, size / SMALL_POLL - from), (i) => from + i);
      await filler.submit(numbers.length, (i) => proposal(`P-${numbers[i]}`));
      await filler.vote(numbers.map((n) => pollWith(`poll-${n}`, { proposal: `P-${n}` })), SMALL_POLL, (i) => yesOrNo(i, 1));
    }
  } },
  // The report lists every admission. Nobody has had the time to read the proposal, so the insight lists every voter.
  { name: 'one poll, yes or no, and all admissions', poll: 'yesno', async fill(filler, size) {
    await filler.admit(SMALL_POLL, size - 1); // with the chair, this can be LIMIT_MEMBERS
    await filler.submit(1, () => ({ kind: 'proposal.submit', body: { id: 'long', title: 'A long text', body: 'Word '.repeat(10_000) } }));
    await filler.vote([pollWith('yesno', { proposal: 'long' })], size - 1, (i) => yesOrNo(i, 1));
  } },
  { name: `one poll, rankings of ${OPTIONS.length} with reasons`, poll: 'ranked', fill: (filler, size) =>
    filler.vote([pollWith('ranked', { policy: 'ranked', options: OPTIONS.map((id) => ({ id, title: id })) })], size - 1, rankingWithReason) },
  { name: `one poll, ${QUESTIONS} questions`, poll: 'questions', fill: (filler, size) =>
    filler.vote([poll('questions', QUESTIONS)], size - 1, (i) => yesOrNo(i, QUESTIONS)) },
];
