// Tests that one lying node neither reads nor replaces a hidden ballot. Receipts and the other nodes give it away.
import assert from 'node:assert/strict';
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Cluster, until } from './support/cluster.mjs';
import { decode, encode, Relay } from './support/relay.mjs';

const PKCS8_ED25519 = Buffer.from('302e020100300506032b657004220420', 'hex');
const SECRET = ['--question', 'q,title=Q', '--for', '1h', '--secret'];

function privateKey(file) {
  const seed = Buffer.from(fs.readFileSync(file, 'utf8').split('\n')[1], 'base64url');
  return crypto.createPrivateKey({ key: Buffer.concat([PKCS8_ED25519, seed]), format: 'der', type: 'pkcs8' });
}

test('a lying node and a hidden ballot', async (t) => {
  const cluster = await Cluster.start(t, 3, { trustees: true });
  const relay = await Relay.start(t, cluster.endpoint(1));
  const key = await cluster.admit('ada');
  await cluster.admit('ben');
  const environment = { CONCLAVE_RECEIPTS: path.join(cluster.directory, 'receipts') };
  const vote = (answer, ...endpoints) => cluster.conclave(['vote', 'vault', `q=${answer}`, '--timeout', '60s'], { key, environment, endpoints: endpoints.join() });
  async function sendsNothing(liar, endpoints, pattern) {
    liar.take();
    const { status, error } = await vote('no', ...endpoints);
    assert.equal(liar.take().filter(({ method }) => method === 'submit').length, 0, error);
    assert.match(error.replace(/\s+/g, ' '), pattern);
    assert.equal(status, 1);
  }

  await cluster.json(['poll', 'open', 'vault', '--title', 'Vault', ...SECRET]);
  await until('vault takes ballots', async () => (await cluster.json(['poll', 'show', 'vault'])).hidden.phase === 'open');
  assert.equal((await vote('yes', cluster.endpoint(1))).status, 0);

  await t.test('it gets no ballot with a high number, which could replace a later one', async () => {
    relay.change = (method, result) => { if (method === 'ballot.get') result.next_number = 16; };
    await sendsNothing(relay, [relay.endpoint, cluster.endpoint(1)], /disagree on your earlier ballots in the poll vault/);
    relay.change = () => {};
    assert.match((await vote('yes', relay.endpoint, cluster.endpoint(1))).out, /replaces your earlier ballot/);
  });

  // The voter's machine still trusts trustees that were replaced, perhaps because they were stolen.
  await t.test('the keys of trustees that the voter remembers do not let it forge a key', async () => {
    const forged = crypto.generateKeyPairSync('ed25519').publicKey.export({ format: 'der', type: 'spki' }).subarray(-32);
    relay.change = (method, result) => {
      if (method === 'poll.get') result.hidden.key = forged;
      if (method !== 'poll.key') return;
      const terms = decode(result.terms);
      terms[8] = forged;
      result.terms = encode(terms);
      for (const confirm of result.confirms) {
        const fields = decode(decode(confirm.command)[0]);
        fields[6].terms = result.terms;
        const envelope = encode(fields);
        confirm.command = encode([envelope, crypto.sign(null, envelope, privateKey(path.join(cluster.data, fields[2], 'secret')))]);
      }
    };
    await sendsNothing(relay, [relay.endpoint], /the receipt is not for an accepted confirmation of this key/);
  });

  await t.test('the receipt of an honest node proves the key, also if the terms are too large to be in it', async () => {
    const questions = ['a', 'b', 'c', 'd'];
    const options = Array.from({ length: 31 }, (_, i) => ['--option', `${`o${i}`.padEnd(64, '-')}=Option ${i}`]).flat();
    await cluster.json(['poll', 'open', 'large', '--title', 'Large', '--for', '1h', '--secret', ...questions.flatMap((id) => ['--question', `${id},title=Q`, ...options])]);
    await cluster.json(['vote', 'large', ...questions.map((id) => `${id}=abstain`)], { key, environment });
  });

  await t.test('it cannot play a cluster of its own, of which the voter remembers nothing', async (context) => {
    await cluster.json(['cluster', 'set', '--reads', 'members']);
    const own = await Cluster.start(context, 3);
    await own.json(['member', 'admit', 'ada', '--public-key', key]);
    await own.json(['poll', 'open', 'vault', '--title', 'Vault', '--question', 'q,title=Q', '--for', '1h']);
    const liar = await Relay.start(context, own.endpoint(1));
    await sendsNothing(liar, [liar.endpoint, cluster.endpoint(1)], /disagree on whether the poll vault is hidden/);
  });
});
