// Casts ballots during an operation, in a separate process (voters.mjs). Measures their latency, and checks that each acknowledged ballot is in
// the exported log.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { keyOf, seedOf } from '../../../tests/chaos/lib/rpc.mjs';
import { inParallel } from '../../../tests/process/support/cluster.mjs';
import { commandsOf, recountYesNo } from '../../../tests/process/support/recount.mjs';
import { percentile } from '../../lib/figures.mjs';
import { scope } from '../../lib/scope.mjs';

export class Load {
  constructor({ cluster, endpoints, voters, rate, poll = 'operation' }) {
    Object.assign(this, { cluster, endpoints: [...endpoints], voters, rate, poll, ballots: [], retries: 0 });
  }

  async prepare() {
    const { cluster } = this;
    const names = Array.from({ length: this.voters }, (_, number) => `voter-${number}`);
    await inParallel(names, 8, (name) =>
      cluster.json(['member', 'admit', name, '--public-key', `ed25519:${keyOf(seedOf(name)).publicKey.toString('base64url')}`]));
    await cluster.json(['poll', 'open', this.poll, '--title', 'Under operations', '--for', '6h', '--question', 'q,policy=simple-majority,title=Shall we?']);
    this.id = (await cluster.json(['cluster', 'show'])).cluster;
  }

  async start() {
    const { id, poll, rate, voters, endpoints } = this;
    this.process = fork(new URL('voters.mjs', import.meta.url));
    scope.after(() => this.process.kill());
    ({ startedMs: this.startedMs } = await this.ask({ start: { id, poll, rate, voters, endpoints } }));
  }

  async ask(message) {
    const answered = new AbortController();
    const ended = once(this.process, 'exit', { signal: answered.signal }).then(([code]) => { throw new Error(`the voters' process ended with ${code}`); });
    ended.catch(() => {}); // aborted when the answer has arrived
    this.process.send(message);
    const [answer] = await Promise.race([once(this.process, 'message'), ended]);
    answered.abort();
    return answer;
  }

  add(endpoint) {
    this.endpoints.push(endpoint);
    this.process?.send({ endpoints: this.endpoints });
  }

  remove(endpoint) {
    this.endpoints.splice(this.endpoints.indexOf(endpoint), 1);
    this.process?.send({ endpoints: this.endpoints });
  }

  // Stops voting. Returns when each ballot is answered or given up.
  async stop() {
    Object.assign(this, await this.ask({ stop: true }));
  }

  // Returns the latencies of the ballots that were due in this interval.
  latencies(fromMs, toMs) {
    const taken = this.ballots.filter(({ dueMs, acknowledgedMs }) => dueMs >= fromMs && dueMs < toMs && acknowledgedMs !== null)
      .map(({ dueMs, acknowledgedMs }) => acknowledgedMs - dueMs);
    return { count: taken.length, p99: percentile(taken, 0.99), worst: Math.max(0, ...taken) };
  }

  // Compares every acknowledged ballot with the exported log, and the tallies of all nodes with a recount of the log. Returns
  // {acknowledged, refused, unanswered, lost, doubled}.
  async verify(exported) {
    const { cluster } = this;
    const commands = commandsOf(exported).filter(({ kind, code, body }) => kind === 'ballot.cast' && code === 'ok' && body.poll === this.poll);
    const stored = new Map(); // "author nonce" of each ballot that took effect; copies in the log had no effect
    for (const { author, nonce } of commands) stored.set(`${author} ${nonce}`, 1);
    const acknowledged = this.ballots.filter(({ acknowledgedMs }) => acknowledgedMs !== null);
    const lost = acknowledged.filter(({ name, nonce }) => !stored.has(`${name} ${nonce}`)).length;
    const byMember = new Map();
    for (const key of stored.keys()) byMember.set(key.split(' ')[0], (byMember.get(key.split(' ')[0]) ?? 0) + 1);
    // The cluster numbers a member's ballots. If a ballot took effect twice, the last number is higher than the number of ballots.
    const list = await cluster.json(['ballot', 'list', this.poll, '--limit', '1000'], { endpoints: this.endpoints.join(',') });
    let doubled = 0;
    for (const { member, ballot } of list.items) doubled += Math.max(0, Number(ballot) - (byMember.get(member) ?? 0));
    const recount = recountYesNo(commandsOf(exported), this.poll, 'q');
    for (const endpoint of this.endpoints) {
      const [tally] = (await cluster.json(['tally', this.poll], { endpoints: endpoint })).questions;
      const shown = [tally.yes[0], tally.no[0], tally.abstain[0]].map(Number).join(' ');
      const counted = [recount.yes, recount.no, recount.abstain].join(' ');
      if (shown !== counted) throw new Error(`the tally of ${endpoint} is ${shown}, a count of the log ${counted}`);
    }
    return {
      acknowledged: acknowledged.length, lost, doubled,
      refused: this.ballots.filter(({ refused }) => refused !== null).map(({ refused }) => refused),
      unanswered: this.ballots.filter(({ acknowledgedMs, refused }) => acknowledgedMs === null && refused === null).length,
    };
  }
}
