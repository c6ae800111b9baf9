// The data for `bench/run queries`: a cluster of one node, with a past and a present of any size.
//
// The node and the command line have a clock of their own (tests/chaos/clock), so that the past has its dates.
import fs from 'node:fs';
import path from 'node:path';
import { binaryDirectory } from '../../../tests/process/support/cluster.mjs';
import { prose, times } from '../../../tests/process/support/prose.mjs';
import { SingleNode } from '../../../tests/process/support/single_node.mjs';

export const HOUR_MS = 3_600_000;
export const DAY_MS = 24 * HOUR_MS;
const WEEK_MS = 7 * DAY_MS;

// The size 1x. The past has PROPOSALS, each with its review, comments, poll and task. They are spread over WEEKS.
const MEMBERS = 100;
const PROPOSALS = 100;
const WEEKS = 25;
const COMMENTS = 10;
const BALLOTS = 10;
// The present has a long thread, a poll in which half of the members voted today, and open polls, proposals and tasks.
const THREAD = 100;
const OPEN_POLLS = 5;
const OPEN_PROPOSALS = 10;
const OPEN_TASKS = 10;

const member = (number) => `member-${number}`;
const reasoned = (poll, question, answer, seed) => ({ poll, answers: [{ q: question, a: answer, why: prose(seed, 30) }] });

export const proposal = (id, seed) => ({ id, title: `A proposal about ${prose(seed, 4)}`, track: 'usual', body: `# Abstract\n\n${prose(seed, 120)}\n` });

export class Hive extends SingleNode {
  #offsetMs = 0;
  #present = 0; // the size that the present has reached

  // Founds the cluster before the beginning of a past of this size. `scope.after` gets the functions that remove it.
  static start(scope, size, { programs, port }) {
    const hive = new Hive(scope, programs);
    hive.environment = { LD_PRELOAD: path.join(binaryDirectory, 'chaos-clock.so'), CHAOS_CLOCK_FILE: path.join(hive.directory, 'clock') };
    hive.setClock(-(WEEKS + size + 3) * WEEK_MS);
    return hive.start(port);
  }

  // Sets the clock to the real time plus `offsetMs`. It must not go back.
  setClock(offsetMs) {
    const bytes = Buffer.alloc(8);
    this.#offsetMs = offsetMs;
    bytes.writeBigInt64LE(BigInt(offsetMs) * 1_000_000n);
    const file = fs.openSync(this.environment.CHAOS_CLOCK_FILE, fs.constants.O_WRONLY | fs.constants.O_CREAT); // mapped, so not replaced
    fs.writeSync(file, bytes);
    fs.closeSync(file);
  }

  passTime(ms) {
    this.setClock(this.#offsetMs + ms);
  }

  now() {
    return Date.now() + this.#offsetMs;
  }

  #admit(count, from) {
    return this.submitAll('member.admit', times(count, (i) => ['chair',
      { id: member(i), name: `Member ${i}`, key: this.key(member(i)).publicKey, classes: ['general'] }], from));
  }

  // Takes these proposals from their submission to their end. One in four is rejected.
  async #decide(numbers) {
    const id = (n) => `P-${n}`;
    const someone = (n, i) => member((7 * n + i) % MEMBERS);
    const passes = (n) => n % 4 !== 0;
    await this.submitAll('proposal.submit', numbers.map((n) => [someone(n, 0), proposal(id(n), n)]));
    const questions = await this.submitAll('comment.add', numbers.map((n) => [someone(n, 1),
      { on: `proposal/${id(n)}`, kind: 'question', body: `@${someone(n, 0)}, ${prose(n, 40)}` }]));
    await this.submitAll('comment.add', numbers.flatMap((n) => times(COMMENTS - 1, (i) => [someone(n, i), { on: `proposal/${id(n)}`, body: prose(n + i, 40) }])));
    await this.submitAll('comment.resolve', questions.map(({ comment }) => ['chair', { comment }]));
    await this.submitAll('proposal.review', numbers.map((n) => [someone(n, 2), { id: id(n), verdict: 'approve' }]));
    await this.submitAll('ballot.cast', numbers.flatMap((n) => times(BALLOTS, (i) => [someone(n, i),
      reasoned(`${id(n)}-vote`, id(n), passes(n) === (i % 5 !== 0) ? 'yes' : 'no', BALLOTS * n + i)])));
    await this.submitAll('poll.close', numbers.map((n) => ['chair', { id: `${id(n)}-vote` }]));
    const tasks = await this.submitAll('task.add', numbers.filter(passes).map((n) => ['chair',
      { on: `proposal/${id(n)}`, title: prose(n, 5), owner: someone(n, 3), due: this.now() + DAY_MS }]));
    await this.submitAll('task.update', tasks.map(({ task }) => ['chair', { task, status: 'done' }]));
    await this.submit('chair', 'meeting.call', { id: `meeting-${numbers[0]}`, title: 'A meeting', at: this.now() + HOUR_MS, for_ms: HOUR_MS });
  }

  // Makes a past of this size, which ends 12 hours ago. Its first day and its last two quarters are the same in each size.
  async makePast(size) {
    await this.#admit(MEMBERS, 0);
    await this.submit('chair', 'policy.put', { id: 'usual', policy: { method: 'yesno', pass: [1, 2, '>'] } });
    await this.submit('chair', 'track.put', { id: 'usual', track: { steps: [
      { name: 'review', kind: 'review', by: 'general', approvals: 1, within: WEEK_MS },
      { name: 'vote', kind: 'vote', policy: 'usual', open_for: WEEK_MS },
      { name: 'work', kind: 'work', within: WEEK_MS }] } });
    const rounds = [PROPOSALS / WEEKS, ...times(size - 1, () => PROPOSALS), ...times(WEEKS - 1, () => PROPOSALS / WEEKS)];
    let next = 1;
    for (const [round, count] of rounds.entries()) {
      const weeksAgo = rounds.length - 1 - round;
      this.setClock(-(weeksAgo < WEEKS - 1 ? weeksAgo : weeksAgo + 3) * WEEK_MS - 12 * HOUR_MS);
      this.firstDay ??= new Date(this.now()).toISOString().slice(0, 10);
      await this.#decide(times(count, (n) => n, next));
      next += count;
    }
    await this.submit('member-0', 'proposal.submit', proposal('talk', 0));
    await this.submit('chair', 'meeting.call', { id: 'weekly', title: 'Weekly meeting', at: this.now() + 2 * DAY_MS, for_ms: HOUR_MS, repeat: 'weekly' });
  }

  // Lets the present grow to this size. member-7 gets a question in every tenth comment, and every tenth task.
  async growPresent(size) {
    const more = (count, make) => times(count * (size - this.#present), make, count * this.#present);
    const known = Math.max(1, this.#present) * MEMBERS;
    const someone = (i) => member(i % (size * MEMBERS));
    await this.#admit(size * MEMBERS - known, known);
    await this.submitAll('comment.add', more(THREAD, (i) => [someone(i), i % 10 === 0
      ? { on: 'proposal/talk', kind: 'question', body: `@member-7, ${prose(i, 40)}` } : { on: 'proposal/talk', body: prose(i, 40) }]));
    await this.submitAll('proposal.submit', more(OPEN_PROPOSALS, (i) => [someone(i + 10), proposal(`open-${i}`, i)]));
    await this.submitAll('task.add', more(OPEN_TASKS, (i) => ['chair',
      { on: `proposal/open-${i}`, title: prose(i, 5), owner: i % 10 === 0 ? 'member-7' : someone(i), due: this.now() + (i % 5 === 0 ? HOUR_MS : WEEK_MS) }]));
    const poll = (id) => ({ id, title: 'A question of usual length', open_for_ms: WEEK_MS, questions: [{ id: 'q', title: 'Shall we?', policy: 'usual' }] });
    await this.submitAll('poll.open', more(OPEN_POLLS, (i) => ['chair', poll(`open-${i}`)]));
    this.largePoll = `large-${size}`;
    await this.submit('chair', 'poll.open', poll(this.largePoll));
    await this.submitAll('ballot.cast', times(size * MEMBERS / 2, (i) => [member(i), reasoned(this.largePoll, 'q', i % 3 === 0 ? 'no' : 'yes', i)]));
    await this.submit('chair', 'poll.close', { id: this.largePoll });
    this.#present = size;
    this.passTime(2 * HOUR_MS); // a fifth of the tasks is overdue now
    await this.touch();
  }

  // Adds a log entry, so that log time advances and the gateway's cache is outdated.
  touch() {
    return this.submit('chair', 'meeting.update', { id: 'weekly', place: `Room ${this.now() % 1000}` });
  }
}
