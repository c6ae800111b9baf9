// Tests the code with which the page /verify checks receipts, without a browser. The receipts are from clusters of several releases, and one is made
// here from docs/reference/RECORD.md, for a log whose signers were replaced. Hashes and signatures are computed by Node.js.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import test from 'node:test';
import { fileURLToPath } from 'node:url';
import { makeReceipt, newKey, publicBytes } from './support/made_receipt.mjs';
import { clientModule } from './support/page_module.mjs';

const { NotProven } = await clientModule('verify/checks.ts');
const { isSignedBy, verifyReceipt } = await clientModule('verify/receipt.ts');
const { KeyNeeded } = await clientModule('verify/signers.ts');

const stored = fileURLToPath(new URL('../process/stored', import.meta.url));

test('stored receipts of all releases are proven', async (t) => {
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'conclave-receipts-'));
  t.after(() => fs.rmSync(directory, { recursive: true }));
  for (const name of ['release', 'restored']) {
    execFileSync('tar', ['-xzf', path.join(stored, `${name}.tar.gz`), '-C', directory]);
    const { command, code } = await verifyReceipt(fs.readFileSync(path.join(directory, name, 'receipts/lunch.ada.22-0.tlog-proof'), 'utf8'), null);
    assert.deepEqual([command.author, command.kind, command.body.poll, code], ['ada', 'ballot.cast', 'lunch', 'ok']);
  }
});

test('a receipt whose signers replaced those of genesis', async () => {
  const [author, old, ...next] = Array.from({ length: 5 }, newKey);
  const receipt = makeReceipt({ author, old, next });
  const proof = await verifyReceipt(receipt, null);
  assert.deepEqual([proof.index, proof.nodes, proof.of, proof.signedAt, proof.byChair], [7, [2, 3], 3, 5000, false]);
  assert.deepEqual([await isSignedBy(proof.command, publicBytes(author)), await isSignedBy(proof.command, publicBytes(old))], [true, false]);
  await assert.rejects(verifyReceipt(makeReceipt({ author, old, next, endorser: next[0] }), null), /the signature of node 1 under the next signers is wrong/);

  // A receipt with any changed character is refused.
  for (let at = 0; at < receipt.length; at += 7) {
    const changed = `${receipt.slice(0, at)}${receipt[at] === 'A' ? 'B' : 'A'}${receipt.slice(at + 1)}`;
    await assert.rejects(verifyReceipt(changed, null), NotProven, `character ${at}`);
  }
});

test('signers that a member appointed need the first key of the first chair, or a key that the reader names', async () => {
  const [author, holder, old, ...next] = Array.from({ length: 6 }, newKey);
  assert.equal((await verifyReceipt(makeReceipt({ author, old, next, appointer: author }), null)).byChair, true);
  const receipt = makeReceipt({ author, old, next, appointer: holder });
  const needsKey = (error) => error instanceof KeyNeeded && error instanceof NotProven && error.member === 'bob';
  await assert.rejects(verifyReceipt(receipt, null), needsKey);
  await assert.rejects(verifyReceipt(receipt, null, { trusted: [publicBytes(old)] }), needsKey);
  assert.equal((await verifyReceipt(receipt, null, { trusted: [publicBytes(holder)] })).byChair, true);
});
