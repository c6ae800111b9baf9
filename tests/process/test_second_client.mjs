// Tests a client in another language that was written from docs/reference/PROTOCOL.md alone. It lists polls
// and casts a signed ballot. Also tests the answers to invalid requests.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Client, decode, encode, newKey, newNonce, signCommand } from './second-client/client.mjs';
import { Cluster, until } from './support/cluster.mjs';

const hex = (bytes) => Buffer.from(bytes).toString('hex');
const base64url = (bytes) => Buffer.from(bytes).toString('base64url');

test('a second client, in another language', { timeout: 1_500_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const key = newKey();
  await cluster.json(['member', 'admit', 'node-js', '--public-key', `ed25519:${base64url(key.publicKey)}`]);
  await cluster.json(['poll', 'open', 'tea', '--title', 'Tea or not', '--for', '1h', '--question', 'q,title=Shall there be tea?']);
  const client = await Client.connect(cluster.endpoint(2));
  t.after(() => client.close());
  const hello = await client.call('hello', { client: 'second-client' });
  const ballot = (answer, more = {}) => signCommand({
    cluster: hello.cluster, author: 'node-js', seed: key.seed, kind: 'ballot.cast',
    body: { poll: 'tea', answers: [{ q: 'q', a: answer, why: 'It keeps one awake.' }] }, ...more,
  });

  await t.test('hello describes the cluster', () => {
    assert.equal(hello.protocol, 1);
    assert.equal(hello.cluster.length, 16);
    assert.equal(hello.name, 'local');
    assert.equal(Number(hello.node), 2);
    assert.equal(hello.nodes.length, 3);
  });

  await t.test('the cluster id is the hash of the genesis envelope', async () => {
    const { items } = await client.call('log.read', { from: 2, limit: 1 });
    assert.equal(items[0].commands.length, 1);
    const [envelope] = decode(items[0].commands[0].command);
    assert.equal(hex(createHash('sha256').update(envelope).digest().subarray(0, 16)), hex(hello.cluster));
  });

  await t.test('lists polls', async () => {
    const { items, more } = await client.call('poll.list', { state: 'open' });
    assert.equal(more, false);
    assert.deepEqual(items.map((poll) => [poll.id, poll.title, poll.state]), [['tea', 'Tea or not', 'open']]);
  });

  await t.test('casts a signed ballot; the same bytes again get the same reply and count once', async () => {
    const command = ballot('yes');
    const first = await client.call('submit', { command });
    assert.equal(first.code, 'ok');
    assert.equal(Number(first.result.ballot), 1);
    const other = await Client.connect(cluster.endpoint(3));
    const second = await other.call('submit', { command });
    other.close();
    assert.deepEqual(second, first);
    const { questions } = await client.call('tally', { poll: 'tea' });
    assert.deepEqual(questions[0].yes.map(Number), [1, 1]);
    const stored = await client.call('ballot.get', { poll: 'tea', member: 'node-js' });
    assert.equal(stored.answers[0].why, 'It keeps one awake.');
    assert.equal(Number(stored.index), Number(first.index));
  });

  // A member's text stays in the log for ever, even if the command was refused. JSON writes NUL as
  // \u0000, which some readers do not accept.
  await t.test('no text of a member makes the log unreadable', async () => {
    const reply = await client.call('submit', { command: ballot('yes', { body: { poll: 'tea', answers: [{ q: 'q', a: 'yes', why: 'A NUL \0 in it.' }] } }) });
    assert.equal(reply.code, 'ok');
    const refused = await client.call('submit', { command: ballot('yes', { kind: 'proposal.submit', body: { id: 'P', title: '\0', body: 'b' } }) });
    assert.equal(refused.code, 'bad_value');
    const file = (name) => path.join(cluster.directory, name);
    await cluster.json(['export', '--out', file('export')]);
    const verify = (name) => cluster.conclave(['verify', '--export', file(name)]);
    const { status, out, error } = await verify('export');
    assert.equal(status, 0, out + error);
    const lines = fs.readFileSync(file('export'), 'utf8');
    assert.match(lines, /A NUL \\u0000 in it\./);
    fs.writeFileSync(file('changed'), lines.replace('\\u0000 in it.', '\\u0000 in there.'));
    const changed = await verify('changed');
    assert.equal(changed.status, 1);
    assert.match(changed.error, /"commands\[\d+\]\.body\.answers\[0\]\.why" shows "A NUL \\u0000 in there\."/);
    fs.writeFileSync(file('changed'), lines.replace('"name":"local"', '"name":"local\\u0000"'));
    assert.equal((await verify('changed')).status, 1, 'no other line has one');

    await cluster.json(['backup', 'save', file('backup')]);
    const restored = file('restored');
    await cluster.json(['restore', file('backup'), '--out', restored, '--node', '1=127.0.0.1:1,127.0.0.1:2']);
  });

  await t.test('request returns the outcome for a nonce', async () => {
    const nonce = newNonce();
    assert.equal((await client.call('request', { author: 'node-js', nonce })).state, 'absent');
    const reply = await client.call('submit', { command: ballot('no', { nonce }) });
    const found = await client.call('request', { author: 'node-js', nonce });
    assert.equal(found.state, 'committed');
    assert.deepEqual(found.reply, reply);
    const { questions } = await client.call('tally', { poll: 'tea' });
    assert.deepEqual([questions[0].yes[0], questions[0].no[0]].map(Number), [0, 1], 'a revote replaces the ballot');
  });

  await t.test('watch reports a ballot', async () => {
    const watcher = await Client.connect(cluster.endpoint(1));
    await watcher.call('watch', {});
    await client.call('submit', { command: ballot('abstain') });
    const event = await until('a ballot.in event', async () => watcher.events.find((entry) => entry.type === 'ballot.in'));
    assert.deepEqual([event.poll, event.member], ['tea', 'node-js']);
    watcher.close();
  });

  await t.test('a refusal by the state machine is a reply with its code', async () => {
    const body = { poll: 'tea', answers: [{ q: 'nothing', a: 'yes' }] };
    const reply = await client.call('submit', { command: ballot('yes', { body }) });
    assert.equal(reply.code, 'unknown_question');
    assert.match(reply.message, /nothing/);
  });

  const refusals = [
    ['a changed byte', 'bad_signature', () => { const bytes = Buffer.from(ballot('yes')); bytes[bytes.length - 1] ^= 1; return bytes; }],
    ['another cluster', 'wrong_cluster', () => ballot('yes', { cluster: Buffer.alloc(16, 7) })],
    ['a stranger', 'unknown_author', () => ballot('yes', { author: 'stranger' })],
    ['no envelope at all', 'bad_request', () => encode({ vote: 'yes' })],
  ];
  for (const [what, code, command] of refusals) {
    await t.test(`${what}: ${code}`, async () => {
      await assert.rejects(client.call('submit', { command: command() }), { code });
    });
  }

  await t.test('the same nonce for another command is refused', async () => {
    const nonce = newNonce();
    await client.call('submit', { command: ballot('yes', { nonce }) });
    assert.equal((await client.call('submit', { command: ballot('no', { nonce }) })).code, 'nonce_reused');
  });

  await t.test('an unknown method', async () => {
    await assert.rejects(client.call('poll.burn'), { code: 'unknown_method' });
  });

  await t.test('malformed MessagePack closes this connection only', async () => {
    const broken = await Client.connect(cluster.endpoint(2));
    const closed = new Promise((resolve) => broken.socket.once('close', resolve));
    broken.write(Buffer.from([0xc1, 0xff, 0x00]));
    await closed;
    assert.equal((await client.call('hello')).protocol, 1);
  });
});
