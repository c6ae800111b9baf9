// The data for bench/queries.mjs: a cluster of one node, with a past and a present of any size.
//
// The node and the command line have a clock of their own (tests/chaos/clock), so that the past has its dates.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import os from 'node:os';
import path from 'node:path';
import { binaryDirectory, inParallel, run, takePortBase, until } from '../tests/process/support/cluster.mjs';
import { Connection, keyOf, makeCommand, seedOf } from '../tests/chaos/lib/rpc.mjs';

export const HOUR_MS = 3_600_000;
export const DAY_MS = 24 * HOUR_MS;
const WEEK_MS = 7 * DAY_MS;
export const PATIENCE_MS = 60_000;
const IN_FLIGHT = 256; // LIMIT_CONNECTION_QUEUE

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

export const times = (count, make, from = 0) => Array.from({ length: count }, (_, i) => make(from + i));

const WORDS = `the cost of this plan is too high for what we gain and our servers need more room before any new service starts because members asked
  that backups run each night while tests show no risk so I support it although schedule budget security review design manual remain open`.split(/\s+/);

// Returns a text that depends only on `seed`.
export function prose(seed, words) {
  let state = seed + 1;
  return `${times(words, () => WORDS[(state = (state * 48_271) % 2_147_483_647) % WORDS.length]).join(' ')}.`;
}

const member = (number) => `member-${number}`;
const reasoned = (poll, question, answer, seed) => ({ poll, answers: [{ q: question, a: answer, why: prose(seed, 30) }] });

export const proposal = (id, seed) => ({ id, title: `A proposal about ${prose(seed, 4)}`, track: 'usual', body: `# Abstract\n\n${prose(seed, 120)}\n` });

function listens(port) {
  const socket = net.connect({ host: '127.0.0.1', port });
  return once(socket, 'connect').then(() => true, () => false).finally(() => socket.destroy());
}

export class Hive {
  #keys = new Map();
  #offsetMs = 0;
  #present = 0; // the size that the present has reached

  // Founds the cluster before the beginning of a past of this size. `scope.after` gets the functions that remove it.
  static async start(scope, size, { programs, port }) {
    const hive = new Hive();
    const base = port || await takePortBase();
    const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'conclave-queries-'));
    scope.after(() => fs.rmSync(directory, { recursive: true, force: true }));
    const endpoint = `127.0.0.1:${base + 101}`;
    Object.assign(hive, { programs, directory, chairKey: path.join(directory, 'chair.key'), site: `http://127.0.0.1:${base + 250}` });
    hive.environment = { LD_PRELOAD: path.join(binaryDirectory, 'chaos-clock.so'), CHAOS_CLOCK_FILE: path.join(directory, 'clock') };
    hive.commandEnvironment = { ...hive.environment, CONCLAVE_ENDPOINTS: endpoint, CONCLAVE_KEY: hive.chairKey, CONCLAVE_RECEIPTS: 'off' };
    hive.setClock(-(WEEKS + size + 3) * WEEK_MS);
    const founded = await run(path.join(programs, 'conclave'),
      ['init', '--name', 'hive', '--chair', 'chair', '--node', `1=127.0.0.1:${base + 1},${endpoint}`, '--out', directory], { environment: hive.commandEnvironment });
    if (founded.status !== 0) throw new Error(`conclave init: ${founded.error}`);
    const [, secret] = fs.readFileSync(hive.chairKey, 'utf8').trim().split('\n');
    hive.#keys.set('chair', keyOf(Buffer.from(secret.trim(), 'base64url').subarray(0, 32)));

    hive.nodePid = await hive.#serve(scope, base + 101, 'conclaved', '--node-id', '1', '--data-dir', path.join(directory, 'node'),
      '--bootstrap', path.join(directory, 'genesis'), '--http-address', `127.0.0.1:${base + 201}`, '--member-commands', '0', '--connection-requests', '0');
    hive.connection = new Connection(net.connect({ host: '127.0.0.1', port: base + 101, noDelay: true }));
    scope.after(() => hive.connection.close());
    hive.clusterId = (await hive.ask('hello')).cluster;
    await until('the node leads', () => hive.ask('cluster.get').catch(() => null), PATIENCE_MS);
    hive.gatewayPid = await hive.#serve(scope, base + 250, 'conclave-web', '--listen', `127.0.0.1:${base + 250}`, '--endpoints', endpoint, '--address-requests', '0');
    return hive;
  }

  // Starts a server, and waits until it listens on this port. Returns its pid.
  async #serve(scope, port, program, ...args) {
    if (await listens(port)) throw new Error(`port ${port} is in use: choose others with --port`);
    const log = path.join(this.directory, `${program}.log`);
    const file = fs.openSync(log, 'a');
    const server = spawn(path.join(this.programs, program), args, { env: { ...process.env, ...this.environment }, stdio: ['ignore', file, file] });
    fs.closeSync(file);
    await once(server, 'spawn');
    const ended = once(server, 'exit');
    scope.after(() => server.kill() && ended);
    await until(`${program} listens`, () => {
      if (server.exitCode !== null || server.signalCode !== null) throw new Error(`${program} has ended: ${fs.readFileSync(log, 'utf8')}`);
      return listens(port);
    }, PATIENCE_MS);
    return server.pid;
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

  ask(method, params = {}) {
    return this.connection.call(method, params, PATIENCE_MS);
  }

  // Sends a command, which must be accepted. Returns its result.
  async submit(author, kind, body) {
    const { command } = makeCommand({ cluster: this.clusterId, author, key: this.#keys.get(author), kind, body, lifetimeMs: this.#offsetMs + HOUR_MS });
    const { socket } = this.connection;
    if (socket.writableCorked === 0) { // sends the commands of one turn of the event loop in one write
      socket.cork();
      process.nextTick(() => socket.uncork());
    }
    const reply = await this.connection.call('submit', { command, timeout_ms: PATIENCE_MS }, 2 * PATIENCE_MS);
    if (reply.code !== 'ok') throw new Error(`${kind} ${JSON.stringify(body).slice(0, 80)}: ${reply.code}: ${reply.message}`);
    return reply.result;
  }

  // Sends many commands of one kind, each [author, body]. Returns their results.
  submitAll(kind, commands) {
    return inParallel(commands, IN_FLIGHT, ([author, body]) => this.submit(author, kind, body));
  }

  #admit(count, from) {
    return this.submitAll('member.admit', times(count, (i) => {
      this.#keys.set(member(i), keyOf(seedOf(member(i))));
      return ['chair', { id: member(i), name: `Member ${i}`, key: this.#keys.get(member(i)).publicKey, classes: ['general'] }];
    }, from));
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
