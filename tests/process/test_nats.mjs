// Tests docs/examples/nats: each event is stored exactly once, although the feeder and the queue are killed again and again.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { createRequire } from 'node:module';
import path from 'node:path';
import test from 'node:test';
import { fill } from '../web/support/world.mjs';
import { callPatiently } from './support/chair.mjs';
import { binaryDirectory, Cluster, sourceDirectory, until } from './support/cluster.mjs';

const example = path.join(sourceDirectory, 'docs/examples/nats');
execFileSync(path.join(sourceDirectory, 'tools/dev/node-packages'), [example]);
const require = createRequire(path.join(example, 'feed.mjs'));
const { jetstreamManager } = require('@nats-io/jetstream');
const { connect } = require('@nats-io/transport-node');

const KILLS = 5;

// Restarts a program whenever it ends, as a service manager does. `kill` ends the program and its child processes.
class Service {
  constructor(t, file, args, environment = {}) {
    this.options = { env: { ...process.env, ...environment }, stdio: 'ignore', detached: true };
    this.command = [file, args];
    this.start();
    t.after(() => { this.stopped = true; this.kill(); });
  }

  start() {
    this.process = spawn(...this.command, this.options);
    this.process.on('exit', () => { if (!this.stopped) this.start(); });
  }

  kill() {
    if (this.process.exitCode === null && this.process.signalCode === null) process.kill(-this.process.pid, 'SIGKILL');
  }
}

test('a message queue gets each event exactly once', { timeout: 300_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const server = `127.0.0.1:${cluster.portBase + 260}`;
  const queue = new Service(t, 'nats-server', ['-js', '-sd', path.join(cluster.directory, 'nats'), '-a', '127.0.0.1', '-p', String(cluster.portBase + 260)]);
  const connection = await until('the queue answers', () => connect({ servers: server, maxReconnectAttempts: -1, reconnectTimeWait: 50 }).catch(() => null));
  t.after(() => connection.close());
  const manager = await jetstreamManager(connection);
  const stored = () => manager.streams.info('conclave').then(({ state }) => state.last_seq, () => 0);
  const feeder = new Service(t, 'node', [path.join(example, 'feed.mjs'), server],
    { PATH: `${binaryDirectory}:${process.env.PATH}`, CONCLAVE_ENDPOINTS: cluster.endpoints(), CONCLAVE_KEY: path.join(cluster.data, 'chair.key') });

  const team = await fill(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  for (let i = 0; i < KILLS; i++) {
    const before = await stored();
    const comments = Promise.all(Array.from({ length: 50 }, () => team.submit('ada', 'comment.add', { on: 'poll/lunch', body: 'And again' })));
    await until('more events are stored', async () => await stored() > before);
    (i === 2 ? queue : feeder).kill();
    await comments;
  }

  const expected = [];
  for (let [from, position, more] = [1, 0, true]; more;) {
    const page = await callPatiently(team.connection, 'event.list', { from, position });
    expected.push(...page.items.map((event) => `${event.index}:${event.position} conclave.${event.type}`));
    [[from, position], more] = [page.next, page.more];
  }
  await until('all events are stored', async () => await stored() >= expected.length);
  const messages = [];
  for (let seq = 1; seq <= await stored(); seq++) {
    const message = await manager.streams.getMessage('conclave', { seq });
    messages.push(`${message.header.get('Nats-Msg-Id')} ${message.subject}`);
  }
  assert.deepEqual(messages, expected);
});
