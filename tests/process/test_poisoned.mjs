// Tests that a cluster which release d420952a has poisoned works again after the upgrade. The release's programs are in CONCLAVE_OLD_BIN_DIR. They
// accept the number 2^64-1 in bodies. A meeting of this duration then stops every node, and their auditor rejects the log because of a weight or
// a number of winners. It also rejects the log after a refused change of a category.
import assert from 'node:assert/strict';
import { randomBytes, sign } from 'node:crypto';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import test from 'node:test';
import { Connection, encode, keyOf, LostError, RpcError, seedOf } from '../chaos/lib/rpc.mjs';
import { binaryDirectory, Cluster, until } from './support/cluster.mjs';

const old = process.env.CONCLAVE_OLD_BIN_DIR;
const nodes = [1, 2, 3];
const HOUR_MS = 3_600_000;
const LARGEST = Number.MAX_SAFE_INTEGER; // stands for 2^64-1, which a number of JavaScript cannot hold

// Sends a command of the chair that the command line would refuse to send. Returns the reply.
async function submit(cluster, kind, body) {
  const id = Buffer.from((await cluster.json(['cluster', 'show'])).cluster, 'hex');
  const seed = Buffer.from(fs.readFileSync(path.join(cluster.data, 'chair.key'), 'utf8').split('\n')[1], 'base64url');
  const author = fs.readFileSync(path.join(cluster.data, 'chair.key'), 'utf8').split(/\s/)[1];
  const envelope = Buffer.from(encode([1, id, author, randomBytes(16), Date.now() + HOUR_MS, kind, body]));
  const at = envelope.indexOf(encode(LARGEST));
  envelope.fill(0xff, at + 1, at + 9);
  const command = encode([envelope, sign(null, envelope, keyOf(seed).privateKey)]);
  return until(`a reply to ${kind}`, async () => {
    const connection = new Connection(net.connect({ host: '127.0.0.1', port: cluster.portBase + 101 }));
    try {
      return await connection.call('submit', { command, timeout_ms: 5000 }, 6000);
    } catch (error) {
      if (error instanceof LostError || (error instanceof RpcError && ['no_leader', 'not_leader', 'unknown_outcome'].includes(error.code))) return null;
      throw error;
    } finally {
      connection.close();
    }
  });
}

const endless = (id) => ({ id, title: 'Open end', at: Date.now() + HOUR_MS, for_ms: LARGEST });

// Leaves a log that the release's auditor rejects for three reasons.
async function poisonLog(cluster, asAnn) {
  const options = [{ id: 'tea', title: 'Tea' }, { id: 'milk', title: 'Milk' }];
  const heavy = { id: 'heavy', key: keyOf(seedOf('heavy')).publicKey, weight: LARGEST };
  const poll = { id: 'drink', title: 'Drink', open_for_ms: HOUR_MS, questions: [{ id: 'q', title: 'Which?', policy: 'approval', options, winners: LARGEST }] };
  await cluster.json(['proposal', 'submit', 'P', '--title', 'Tea', '--body', 'Tea at five', '--track', 'charter'], asAnn);
  await cluster.json(['proposal', 'review', 'P', '--approve'], { programs: old });
  assert.match((await cluster.conclave(['proposal', 'revise', 'P', '--category', 'docs'], asAnn)).error, /not_chair/);
  assert.equal((await submit(cluster, 'member.admit', heavy)).code, 'ok');
  assert.equal((await submit(cluster, 'poll.open', poll)).code, 'ok');
  await cluster.json(['vote', 'drink', 'q=tea', '--yes'], asAnn);
  await cluster.json(['vote', 'drink', 'q=tea', '--yes'], { programs: old });
  await cluster.json(['poll', 'close', 'drink'], { programs: old });
}

test('a cluster that the release has poisoned works again after the upgrade', { timeout: 1_500_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { programs: old });
  const asAnn = { key: await cluster.admit('ann', '--kind', 'person'), programs: old };
  const file = (name) => path.join(cluster.directory, name);
  const restore = (backup, out, options) => cluster.conclave(['restore', backup, '--out', out, '--node', '1=127.0.0.1:7101,127.0.0.1:7201'], options);
  await poisonLog(cluster, asAnn);
  assert.equal((await submit(cluster, 'meeting.call', endless('standing'))).code, 'ok');
  await cluster.json(['backup', 'save', file('old.backup')], { programs: old });
  assert.equal((await restore(file('old.backup'), file('never'), { programs: old })).status, 1, 'the release refuses its own backup');

  // The question stops the leader. It stops each other node when that node learns that the entry is committed.
  const question = ['comment', 'add', 'meeting/standing', '--kind', 'question', 'How long will it take?'];
  assert.notEqual((await cluster.conclave([...question, '--timeout', '5s'], asAnn)).status, 0);
  await until('a majority of the nodes has stopped', () => nodes.filter((node) => !cluster.runs(node)).length >= 2);
  await cluster.local('down');

  cluster.programs = binaryDirectory;
  await cluster.local('up');
  await cluster.is('healthy');
  assert.equal((await cluster.json(['cluster', 'show'])).rules, '4');
  assert.equal((await cluster.json(['meeting', 'show', 'standing'])).for_ms, '18446744073709551615');
  assert.deepEqual((await cluster.json(['comment', 'list', 'meeting/standing'])).items.map(({ body }) => body), ['How long will it take?']);
  assert.ok((await cluster.json(['todo'], { key: asAnn.key })).items.some(({ id }) => id === 'standing'));
  await cluster.json(['meeting', 'cancel', 'standing']);
  assert.equal(new Set(await cluster.digests()).size, 1);

  const restored = await restore(file('old.backup'), file('from-old'));
  assert.equal(restored.status, 0, restored.error);
  await cluster.json(['cluster', 'upgrade']);
  assert.equal((await submit(cluster, 'meeting.call', endless('again'))).code, 'bad_request');
  await cluster.json(['backup', 'save', file('new.backup')]);
  assert.equal((await cluster.json(['backup', 'verify', file('new.backup')])).decisions, '1');
});
