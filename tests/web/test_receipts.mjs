// Tests the code with which the page /verify checks receipts, without a browser. The receipts are from clusters of several releases, and one is made
// here from docs/reference/RECORD.md, for a log whose signers were replaced. Hashes and signatures are computed by Node.js.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import crypto from 'node:crypto';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import test from 'node:test';
import { fileURLToPath } from 'node:url';
import { encode } from '../process/second-client/client.mjs';
import { pageModule } from './support/page_module.mjs';

const { NotProven } = await pageModule('lib/verify/bytes.ts');
const { isSignedBy, verifyReceipt } = await pageModule('lib/verify/receipt.ts');
const { KeyNeeded } = await pageModule('lib/verify/signers.ts');

const stored = fileURLToPath(new URL('../process/stored', import.meta.url));
const sha256 = (...parts) => parts.reduce((hash, part) => hash.update(part), crypto.createHash('sha256')).digest();
const newKey = () => crypto.generateKeyPairSync('ed25519');
const publicBytes = ({ publicKey }) => publicKey.export({ format: 'der', type: 'spki' }).subarray(-32);
const sign = ({ privateKey }, ...parts) => crypto.sign(null, Buffer.concat(parts.map((part) => Buffer.from(part))), privateKey);

test('stored receipts of all releases are proven', async (t) => {
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'conclave-receipts-'));
  t.after(() => fs.rmSync(directory, { recursive: true }));
  for (const name of ['release', 'restored']) {
    execFileSync('tar', ['-xzf', path.join(stored, `${name}.tar.gz`), '-C', directory]);
    const { command, code } = await verifyReceipt(fs.readFileSync(path.join(directory, name, 'receipts/lunch.ada.22-0.tlog-proof'), 'utf8'));
    assert.deepEqual([command.author, command.kind, command.body.poll, code], ['ada', 'ballot.cast', 'lunch', 'ok']);
  }
});

// Returns a receipt of a log with one command. Nodes 2 and 3 of the second signer set have signed it, and `endorser` has signed that set.
// With `appointer`, the member bob has instead appointed the set with that key.
function makeReceipt({ author, old, next, endorser = old, appointer }) {
  const genesis = encode([1, Buffer.alloc(16), 'chair', Buffer.alloc(16), 1, 'genesis',
    { name: 'test', nodes: [[1, 'a', 'b', publicBytes(old)]], chair: { id: 'chair', key: publicBytes(author) }, created: 1 }]);
  const cluster = sha256(genesis).subarray(0, 16);
  const origin = `conclave/${cluster.toString('hex')}`;
  const set = [1, next.map((key, i) => [i + 2, publicBytes(key)])];
  const renewal = encode([1, cluster, 'bob', Buffer.alloc(16, 2), 2, 'cluster.signers', { number: set[0], nodes: set[1] }]);
  const link = appointer ? encode([renewal, sign(appointer, renewal)]) : encode([4, set, [[1, sign(endorser, 'conclave signers v1\n', cluster, encode(set))]]]);
  const envelope = encode([1, cluster, 'ada', Buffer.alloc(16, 1), 2, 'ballot.cast', { poll: 'tea', answers: [{ q: 'tea', a: 'yes' }] }]);
  const signature = sign(author, envelope);
  const leaf = encode([1, 1, 7, 0, 1000, 'ok', sha256(envelope), signature, sha256('')]);
  const extra = encode([2, leaf, encode([genesis, sign(author, genesis)]), encode([envelope, signature]), null, [link]]);
  const text = `${origin}\n1\n${sha256(Buffer.of(0), leaf).toString('base64')}\n`;
  const line = (name, type, key, time, signed) => `— ${name} ${Buffer.concat([
    sha256(`${name}\n`, Buffer.from([type]), publicBytes(key)).subarray(0, 4), time, signed]).toString('base64')}\n`;
  const seconds = Buffer.from('0000000000000005', 'hex');
  const cosigned = next.slice(0, 2).map((key, i) => line(`${origin}/${i + 2}`, 4, key, seconds, sign(key, 'cosignature/v1\ntime 5\n', text)));
  return `c2sp.org/tlog-proof@v1\nextra ${Buffer.from(extra).toString('base64')}\nindex 0\n\n${text}\n${line(origin, 1, next[0], Buffer.alloc(0), sign(next[0], text))}${cosigned.join('')}`;
}

test('a receipt whose signers replaced those of genesis', async () => {
  const [author, old, ...next] = Array.from({ length: 5 }, newKey);
  const receipt = makeReceipt({ author, old, next });
  const proof = await verifyReceipt(receipt);
  assert.deepEqual([proof.index, proof.nodes, proof.of, proof.signedAt, proof.byChair], [7, [2, 3], 3, 5000, false]);
  assert.deepEqual([await isSignedBy(proof.command, publicBytes(author)), await isSignedBy(proof.command, publicBytes(old))], [true, false]);
  await assert.rejects(verifyReceipt(makeReceipt({ author, old, next, endorser: next[0] })), /the signature of node 1 under the next signers is wrong/);

  // A receipt with any changed character is refused.
  for (let at = 0; at < receipt.length; at += 7) {
    const changed = `${receipt.slice(0, at)}${receipt[at] === 'A' ? 'B' : 'A'}${receipt.slice(at + 1)}`;
    await assert.rejects(verifyReceipt(changed), NotProven, `character ${at}`);
  }
});

test('signers that a member appointed need the first key of the first chair, or a key that the reader names', async () => {
  const [author, holder, old, ...next] = Array.from({ length: 6 }, newKey);
  assert.equal((await verifyReceipt(makeReceipt({ author, old, next, appointer: author }))).byChair, true);
  const receipt = makeReceipt({ author, old, next, appointer: holder });
  const needsKey = (error) => error instanceof KeyNeeded && error instanceof NotProven && error.member === 'bob';
  await assert.rejects(verifyReceipt(receipt), needsKey);
  await assert.rejects(verifyReceipt(receipt, [publicBytes(old)]), needsKey);
  assert.equal((await verifyReceipt(receipt, [publicBytes(holder)])).byChair, true);
});
