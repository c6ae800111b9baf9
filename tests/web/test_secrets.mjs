// Tests, without a browser, how the pages derive keys, and write recovery codes and check letters. Expected keys and
// letters are computed here, with node:crypto and big integers.
import assert from 'node:assert/strict';
import { createHash, createPrivateKey, createPublicKey, hkdfSync, randomBytes, verify } from 'node:crypto';
import test from 'node:test';
import { clientModule } from './support/page_module.mjs';

globalThis.BroadcastChannel = class {}; // the one of Node.js would keep this process alive

const { checkLetters, codeOf, newMemberId, secretOfCode } = await clientModule('letters.ts');
const { keyOfSecret } = await clientModule('key_seed.ts');

const sha256 = (bytes) => createHash('sha256').update(bytes).digest('hex');
const SECRETS = [Buffer.alloc(16), Buffer.alloc(16, 255), ...Array.from({ length: 20 }, () => randomBytes(16))];

// Writes a hexadecimal number in Crockford's base 32, in groups of four.
const crockford = (hex) => [...BigInt(`0x${hex}`).toString(32).padStart(hex.length * 4 / 5, '0')]
  .map((digit) => '0123456789ABCDEFGHJKMNPQRSTVWXYZ'[parseInt(digit, 32)]).join('').match(/.{4}/g).join('-');

test('keys of links, passkeys and codes are derived by HKDF', async () => {
  for (const kind of ['link', 'passkey', 'code']) {
    for (const secret of [...SECRETS.slice(0, 3), randomBytes(32)]) {
      const seed = Buffer.from(hkdfSync('sha256', secret, '', `conclave ${kind} v1`, 32));
      const expected = createPublicKey(createPrivateKey({ key: Buffer.concat([Buffer.from('302e020100300506032b657004220420', 'hex'), seed]), format: 'der', type: 'pkcs8' }));
      const { key, publicKey } = await keyOfSecret(kind, secret);
      assert.equal(Buffer.from(publicKey).toString('base64url'), expected.export({ format: 'jwk' }).x);
      assert.ok(verify(null, secret, expected, Buffer.from(await crypto.subtle.sign('Ed25519', key, secret))));
      assert.equal(key.extractable, false);
    }
  }
});

test('a recovery code has the secret and 12 bits of its hash', async () => {
  for (const secret of SECRETS) {
    const code = crockford(secret.toString('hex') + sha256(secret).slice(0, 3));
    assert.equal(await codeOf(secret), code);
    const careless = ` ${code.toLowerCase().replaceAll('-', ' ').replaceAll('0', 'o').replaceAll('1', 'l')}\n`;
    for (const typed of [code, careless]) assert.deepEqual(Buffer.from(await secretOfCode(typed)), secret);
  }
});

test('a mistyped code is refused', async () => {
  const code = await codeOf(Buffer.alloc(16)); // SHA-256 of 16 zero bytes begins with 374
  assert.equal(code, '0000-0000-0000-0000-0000-0000-00VM');
  for (const typed of ['', code.slice(0, -1), `${code}0`, code.replace('0', '2'), code.replace('VM', 'MV'), code.replace('0', 'U')]) assert.equal(await secretOfCode(typed), null, typed);
});

test('check letters are 80 bits of the hash of a key', async () => {
  for (const key of [Buffer.alloc(32), randomBytes(32)]) assert.equal(await checkLetters(key), crockford(sha256(key).slice(0, 20)));
  assert.match(newMemberId(), /^m-[0-9a-hjkmnp-tv-z]{12}$/);
});
