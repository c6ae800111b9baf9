// Holds the TypeScript client to the vectors that all clients share.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import test from 'node:test';
import { inspect } from 'node:util';
import { clientModule } from '../web/support/page_module.mjs';

const { Key, NotProven, verifyReceipt } = await clientModule('index.ts');
const { agreementOf, keyOfLink, questionOf, readLink } = await clientModule('enrol.ts');
const { storeReceipt } = await clientModule('receipts.ts');
const { newNonce, signEnvelope } = await clientModule('sign.ts');
const { tokenOf } = await clientModule('token.ts');

const vectors = JSON.parse(fs.readFileSync(new URL('vectors.json', import.meta.url), 'utf8'), (_, value) => {
  if (value?.$bin !== undefined) return Buffer.from(value.$bin, 'hex');
  return value?.$int === undefined ? value : BigInt(value.$int);
});
const hex = (bytes) => Buffer.from(bytes).toString('hex');
const bytes = (text) => Buffer.from(text, 'hex');
const { member, seed, cluster } = vectors.signer;
const notAfter = Number(vectors.signer.not_after);
const signer = await Key.parse(`conclave-secret-key-v1 ${member}\n${bytes(seed).toString('base64url')}\n`);

test('commands', async () => {
  for (const { name, kind, body, time, random, epoch, ...expected } of vectors.commands) {
    const nonce = newNonce(Number(time), epoch, bytes(random));
    assert.equal(hex(nonce), expected.nonce, name);
    assert.equal(hex(await signEnvelope(signer.key, [1, bytes(cluster), member, nonce, notAfter, kind, body])), expected.command, name);
  }
});

test('statements', async () => {
  const { web, whose, new_key: newKey } = vectors.statements;
  assert.equal(await tokenOf(signer, cluster, notAfter), web.token);
  assert.equal(hex(await questionOf(signer, cluster, notAfter)), whose.signature);
  assert.equal(hex(await agreementOf(signer, cluster)), newKey.signature);
});

test('links', async () => {
  for (const expected of vectors.links) {
    const { site, fragment } = readLink(expected.link);
    assert.deepEqual([site, hex((await keyOfLink(fragment)).publicKey)], [expected.url, expected.public]);
  }
});

test('key files', async () => {
  for (const { name, text, passphrase, ...expected } of vectors.key_files) {
    const parsed = Key.parse(text, passphrase);
    if (expected.public) assert.deepEqual([(await parsed).member, hex((await parsed).publicKey)], [expected.member, expected.public], name);
    else await assert.rejects(parsed, /key file|passphrase/, name);
  }
});

test('a key shows its secret only when asked for its file', async () => {
  const [{ text }] = vectors.key_files;
  const key = await Key.parse(text);
  assert.equal(key.text(), text);
  assert.equal(key.key.extractable, false);
  assert.deepEqual(Object.keys(key).sort(), ['key', 'member', 'publicKey']);
  assert.doesNotMatch(inspect(key, { showHidden: true }), /seed/);
});

test('receipts', async (t) => {
  for (const { name, text, proves, chair_key: chair, cluster: id } of vectors.receipts) {
    await t.test(name, async () => {
      const verified = verifyReceipt(text, id, { trusted: chair ? [bytes(chair)] : [] });
      if (!proves) return assert.rejects(verified, NotProven);
      const { index, position, code, command } = await verified;
      const signed = command && { author: command.author, kind: command.kind };
      assert.deepEqual({ index: String(index), position: String(position), code, ...signed }, proves);
      return assert.rejects(verifyReceipt(text), NotProven); // a forgotten cluster id must not pass
    });
  }
});

test('trust anchors', async () => {
  for (const { name, text, anchor, verdict, chair_key: chair, cluster: id } of vectors.anchors) {
    await verifyReceipt(text, id);
    const verified = verifyReceipt(text, id, { anchor, trusted: chair ? [bytes(chair)] : [] });
    if (verdict === 'refused') await assert.rejects(verified, NotProven, name);
    else assert.equal((await verified).beforeAnchor, verdict === 'earlier', name);
  }
});

test('two receipts for one place are kept, and reported as a fork', async (t) => {
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'conclave-receipts-'));
  t.after(() => fs.rmSync(directory, { recursive: true }));
  const { text, cluster: id } = vectors.receipts.find(({ name }) => name === 'a ballot');
  const proof = await verifyReceipt(text, id);
  await storeReceipt({ text, proof }, directory);
  await assert.rejects(storeReceipt({ text: 'another history', proof: { ...proof, envelope: '07'.repeat(32) } }, directory), { code: 'fork' });
  assert.equal(fs.readdirSync(directory).length, 2);
});
