// The HTTP API of the gateway: cached reads, and ballots among forgeries, reads and failures.
//
// Prints the gateway's processor time for a cached read, and the latency of ballots while 8
// connections send wrong signatures, and while others read. Then it prints the longest wait of a
// voter while the leader is killed, and while a node hangs for 10 s. `bench/run gateway` measures
// undisturbed ballots.
// It installs the npm packages of tests/process/second-client.
//
//   --reads N    cached reads (default 50000)
//   --ballots N  ballots of each measurement (default 3000)
//   --clients N  connections at the same time (default 64)
import assert from 'node:assert/strict';
import fs from 'node:fs';
import net from 'node:net';
import { Connection, keyOf, makeCommand, seedOf } from '../../tests/chaos/lib/rpc.mjs';
import { pause, startCluster } from '../lib/cluster.mjs';
import { digits, elapsedMs, median, percentile } from '../lib/figures.mjs';
import { processorMs } from '../lib/machine.mjs';
import { scope } from '../lib/scope.mjs';

const VOTERS = 200; // each may send 200 commands a second
const HANG_MS = 10_000;

// A connection to the gateway with one request at a time. fetch() would need more processor time than the gateway.
class Client {
  constructor(port) {
    this.socket = net.connect({ port, host: '127.0.0.1', noDelay: true });
    this.socket.on('data', (data) => this.take(data));
    this.socket.on('error', (error) => this.done?.reject(error));
    this.socket.on('close', () => this.done?.reject(new Error('the gateway closed the connection')));
    this.head = '';
  }

  take(data) {
    if (this.missing === undefined) {
      this.head += data.toString('latin1');
      const end = this.head.indexOf('\r\n\r\n');
      if (end < 0) return;
      this.missing = Number(/\r\ncontent-length: (\d+)/i.exec(this.head)[1]) - (this.head.length - end - 4);
    } else {
      this.missing -= data.length;
    }
    if (this.missing > 0) return;
    const { resolve, reject } = this.done;
    const { head } = this;
    this.head = '';
    this.missing = undefined;
    this.done = undefined;
    if (head.startsWith('HTTP/1.1 200')) resolve();
    else reject(new Error(head));
  }

  send(request) {
    return new Promise((resolve, reject) => {
      this.done = { resolve, reject };
      this.socket.write(request);
    });
  }

  get(path) {
    return this.send(`GET /api/v1/${path} HTTP/1.1\r\nHost: localhost\r\n\r\n`);
  }

  submit(command) {
    return this.send(Buffer.concat([Buffer.from(`POST /api/v1/commands HTTP/1.1\r\nHost: localhost\r\nContent-Length: ${command.length}\r\n\r\n`), command]));
  }

  close() {
    this.done = undefined;
    this.socket.destroy();
  }
}

const latency = (times) => `${digits(median(times))} ms (median), ${digits(percentile(times, 0.99))} ms (99 %)`;

// Lets some clients send a command again and again that is refused, until `work` has ended.
async function whileRefused(clients, command, work) {
  let working = true;
  let refused = 0;
  const senders = clients.map(async (client) => {
    while (working) {
      await assert.rejects(client.submit(command), /^Error: HTTP\/1.1 4/);
      refused += 1;
    }
  });
  const tookMs = await elapsedMs(work);
  working = false;
  await Promise.all(senders);
  return (refused / tookMs) * 1000;
}

// Distributes `count` tasks among all clients. Returns the latency of each task, and the tasks per second.
async function inParallel(clients, count, work) {
  const times = [];
  let next = 0;
  const wholeMs = await elapsedMs(() => Promise.all(clients.map(async (client) => {
    while (next < count) {
      const i = next++;
      times.push(await elapsedMs(() => work(client, i)));
    }
  })));
  return { times, perSecond: (count / wholeMs) * 1000 };
}

async function measureReads(pid, clients, count) {
  await clients[0].get('polls/lunch');
  const begunMs = processorMs(pid);
  const { perSecond } = await inParallel(clients, count, (client) => client.get('polls/lunch'));
  const eachMs = (processorMs(pid) - begunMs) / count;
  console.log(`cached reads: ${(1000 * eachMs).toFixed(1)} us of processor time each: ${Math.round(1000 / eachMs)} a second with one core (${Math.round(perSecond)} here, with the clients)`);
}

async function measureBallots(cluster, port, clients, options) {
  const connection = new Connection(net.connect({ host: '127.0.0.1', port: cluster.portBase + 101, noDelay: true }));
  const { cluster: id } = await connection.call('hello', {}, 60_000);
  const key = keyOf(Buffer.from(fs.readFileSync(`${cluster.data}/chair.key`, 'utf8').split(/\s+/)[2], 'base64url'));
  const voters = Array.from({ length: VOTERS }, (_, i) => ({ id: `voter-${i}`, key: keyOf(seedOf(`voter-${i}`)) }));
  const make = (author, signer, kind, body) => makeCommand({ cluster: id, author, key: signer, kind, body, lifetimeMs: 3_600_000 }).command;
  const must = async (kind, body) => {
    const reply = await connection.call('submit', { command: make('chair', key, kind, body), timeout_ms: 60_000 }, 60_000);
    if (reply.code !== 'ok') throw new Error(`${kind}: ${reply.message}`);
  };
  await Promise.all(voters.map((voter) => must('member.admit', { id: voter.id, key: voter.key.publicKey })));
  await must('poll.open', { id: 'lunch', title: 'Lunch', open_for_ms: 3_600_000, questions: [{ id: 'pizza', title: 'Pizza?', policy: 'simple-majority' }] });
  let turn = 0;
  const nextVoter = () => voters[turn++ % VOTERS];
  const ballots = (count) => Array.from({ length: count }, nextVoter).map((voter) => make(voter.id, voter.key, 'ballot.cast', { poll: 'lunch', answers: [{ q: 'pizza', a: 'yes' }] }));
  await measureReads(cluster.gatewayPid(), clients, options.reads);

  const disturbed = [];
  const forged = make('chair', voters[0].key, 'poll.close', { id: 'lunch' });
  const wrongPerSecond = await whileRefused(clients.slice(1, 9), forged, async () => {
    for (const ballot of ballots(options.ballots)) disturbed.push(await elapsedMs(() => clients[0].submit(ballot)));
  });
  console.log(`a ballot by HTTP, among ${Math.round(wrongPerSecond)} wrong signatures a second: ${latency(disturbed)}`);

  const many = ballots(2 * options.ballots);
  let voting = true;
  const readers = clients.map(() => new Client(port));
  const reads = readers.map(async (client, i) => { // all requests differ, so that the gateway's cache cannot answer them
    for (let n = 0; voting; n++) await client.get(`polls/lunch/roll?limit=${1 + ((n * readers.length + i) % 1000)}`);
  });
  const { times, perSecond } = await inParallel(clients, many.length, (client, i) => client.submit(many[i]));
  voting = false;
  await Promise.all(reads);
  for (const client of readers) client.close();
  console.log(`${clients.length} connections, while ${readers.length} others read: ${Math.round(perSecond)} ballots a second, ${latency(times)}`);
  connection.close();
  return ballots;
}

// Sends a ballot again until it is accepted, as docs/reference/HTTP.md recommends.
async function submitAgain(client, ballot) {
  for (;;) {
    try {
      return await client.submit(ballot);
    } catch (error) {
      if (!/^HTTP\/1.1 50[34]/.test(error.message)) throw error;
    }
  }
}

// Lets all clients vote while `disturb` runs, and prints the longest wait for a ballot.
async function measureDisturbance(name, clients, ballots, disturb) {
  const times = [];
  let voting = true;
  const voters = clients.map(async (client) => {
    while (voting) {
      for (const ballot of ballots(1)) times.push(await elapsedMs(() => submitAgain(client, ballot)));
    }
  });
  await disturb();
  voting = false;
  await Promise.all(voters);
  const late = times.filter((ms) => ms > 1000).length;
  console.log(`${name}: the longest wait for a ballot is ${(Math.max(...times) / 1000).toFixed(1)} s; ${late} of ${times.length} took more than 1 s`);
}

async function measureFailures(cluster, clients, ballots) {
  const hang = async (node) => {
    process.kill(cluster.pid(node), 'SIGSTOP');
    await pause(HANG_MS);
    process.kill(cluster.pid(node), 'SIGCONT');
  };
  const killed = await cluster.leader();
  await measureDisturbance('the leader is killed', clients, ballots, async () => {
    await cluster.local('kill', String(killed));
    await cluster.leader();
    await pause(1000);
  });
  await cluster.local('restart', String(killed));
  await cluster.is('healthy');
  const leader = await cluster.leader();
  await measureDisturbance('a follower hangs for 10 s', clients, ballots, () => hang((leader % 3) + 1));
  await cluster.is('healthy');
  await measureDisturbance('the leader hangs for 10 s', clients, ballots, async () => hang(await cluster.leader()));
}

export default async function (options) {
  const cluster = await startCluster({ web: true });
  const port = cluster.portBase + 250;
  const clients = Array.from({ length: options.clients }, () => new Client(port));
  scope.after(() => clients.forEach((client) => client.close()));
  const ballots = await measureBallots(cluster, port, clients, options);
  await measureFailures(cluster, clients, ballots);
}
