// Casts the ballots for `bench/run operations` in a separate process, because a process that starts other programs stalls meanwhile, which would distort the latency.
// The ballots are an open loop: members with a connection each vote in turn at a fixed rate, independent of the answers. A ballot's latency counts from its due
// time, so that delays of a stalled cluster are included (this avoids coordinated omission). After a lost connection or a temporary refusal, the same bytes are
// sent to the next node.
//
// This process receives {start: {id, poll, rate, voters, endpoints}}, {endpoints} when they change, and {stop}. Then it answers {ballots,
// retries} and ends.
import net from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';
import { Connection, keyOf, LostError, makeCommand, RpcError, seedOf } from '../../../tests/chaos/lib/rpc.mjs';
import { nowMs } from '../../lib/machine.mjs';

const passing = new Set(['no_leader', 'not_leader', 'unknown_outcome', 'busy', 'rate_limited', 'shutting_down', 'disk_full']);
const answerMs = 2500; // after this time without an answer, the voter leaves the node
const retryMs = 10;
const givenUpMs = 60_000;

class Voter {
  constructor(load, number) {
    Object.assign(this, { load, number, name: `voter-${number}`, key: keyOf(seedOf(`voter-${number}`)), turn: number, connection: null });
  }

  // Returns the open connection, or a new one to the next node that accepts it.
  connect() {
    this.connecting ??= this.open().finally(() => { this.connecting = null; });
    return this.connecting;
  }

  async open() {
    if (this.connection && !this.connection.closed) return this.connection;
    const { endpoints } = this.load;
    const [host, port] = endpoints[this.turn % endpoints.length].split(':');
    const socket = net.connect({ host, port: Number(port), noDelay: true });
    const timer = setTimeout(() => socket.destroy(), answerMs);
    try {
      await new Promise((resolve, reject) => socket.once('connect', resolve).once('error', reject).once('close', reject));
    } catch {
      this.turn++;
      throw new LostError('not connected');
    } finally {
      clearTimeout(timer);
    }
    this.connection = new Connection(socket);
    return this.connection;
  }

  leave(connection) {
    if (this.connection === connection) {
      this.connection = null;
      this.turn++;
    }
    connection?.close();
  }

  async cast(ballot) {
    const { command, nonce } = makeCommand({
      cluster: this.load.id, author: this.name, key: this.key, kind: 'ballot.cast', lifetimeMs: 3_600_000,
      body: { poll: this.load.poll, answers: [{ q: 'q', a: ballot.answer }] },
    });
    Object.assign(ballot, { name: this.name, nonce, acknowledgedMs: null, refused: null });
    while (nowMs() < ballot.dueMs + givenUpMs) {
      let connection = null;
      try {
        connection = await this.connect();
        const reply = await connection.call('submit', { command, timeout_ms: 2000 }, answerMs);
        if (reply.code === 'ok') ballot.acknowledgedMs = nowMs();
        else ballot.refused = `${reply.code}: ${reply.message}`;
        return;
      } catch (error) {
        if (error instanceof RpcError && !passing.has(error.code)) {
          ballot.refused = error.message;
          return;
        }
        if (!(error instanceof RpcError) && !(error instanceof LostError)) throw error;
        this.load.retries++;
        if (error instanceof LostError || error.code !== 'busy') this.leave(connection);
        await pause(retryMs); // between two attempts
      }
    }
  }
}

class Voters {
  constructor({ id, poll, rate, voters, endpoints }) {
    Object.assign(this, { id: Buffer.from(id, 'hex'), poll, rate, endpoints, ballots: [], retries: 0, stopped: false });
    this.voters = Array.from({ length: voters }, (_, number) => new Voter(this, number));
  }

  async start() {
    await Promise.all(this.voters.map((voter) => voter.connect().catch(() => {}))); // a node may be down; the voter then tries the next one
    this.startedMs = nowMs();
    this.ended = this.run();
  }

  async run() {
    const casting = [];
    for (let number = 0; !this.stopped; number++) {
      const dueMs = this.startedMs + number * 1000 / this.rate;
      const early = dueMs - nowMs();
      if (early > 0.5) await pause(early);
      const ballot = { dueMs, answer: ['yes', 'no', 'abstain'][number % 3] };
      this.ballots.push(ballot);
      casting.push(this.voters[number % this.voters.length].cast(ballot));
    }
    await Promise.all(casting);
  }

  // Stops voting. Returns when each ballot is answered or given up.
  async stop() {
    this.stopped = true;
    await this.ended;
    for (const voter of this.voters) voter.connection?.close();
  }
}

let voters = null;
process.on('message', async ({ start, endpoints, stop }) => {
  if (start) {
    voters = new Voters(start);
    await voters.start();
    process.send({ startedMs: voters.startedMs });
  } else if (endpoints) {
    voters.endpoints = endpoints;
  } else if (stop) {
    await voters.stop();
    process.send({ ballots: voters.ballots, retries: voters.retries }, () => process.disconnect());
  }
});
process.on('disconnect', () => process.exit()); // the parent process has ended
