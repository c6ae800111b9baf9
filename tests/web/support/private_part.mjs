// Reads the private part of a backup as docs/reference/RECORD.md describes it, without libsodium.
import assert from 'node:assert/strict';
import { createHash, hkdfSync } from 'node:crypto';

const noble = (name) => import(`../../../tools/clients/typescript/node_modules/@noble/${name}.js`);
const { hsalsa, xsalsa20poly1305 } = await noble('ciphers/salsa');
const { ed25519, x25519 } = await noble('curves/ed25519');
const { blake2b } = await noble('hashes/blake2');

const words = (bytes) => new Uint32Array(Uint8Array.from(bytes).buffer);

export function seedOfCode(code) {
  const bits = [...code.replaceAll('-', '')]
    .map((letter) =>
      '0123456789ABCDEFGHJKMNPQRSTVWXYZ'.indexOf(letter).toString(2).padStart(5, '0'),
    )
    .join('');
  const secret = Uint8Array.from(bits.slice(0, 128).match(/.{8}/g), (byte) => parseInt(byte, 2));
  return Buffer.from(hkdfSync('sha256', secret, '', 'conclave code v1', 32));
}

export function openSealed(box, seed) {
  const secret = createHash('sha512').update(seed).digest().subarray(0, 32);
  const ephemeral = box.subarray(0, 32);
  const key = new Uint32Array(8);
  hsalsa(
    words(Buffer.from('expand 32-byte k')),
    words(x25519.getSharedSecret(secret, ephemeral)),
    new Uint32Array(4),
    key,
  );
  const nonce = blake2b(Buffer.concat([ephemeral, x25519.getPublicKey(secret)]), { dkLen: 24 });
  return xsalsa20poly1305(new Uint8Array(key.buffer), nonce).decrypt(box.subarray(32));
}

// Returns the records, or null if the key with this seed is no recipient.
export function readPrivate(file, signerSeed, seed) {
  assert.equal(file.toString('latin1', 0, 20), 'conclave private v1\n');
  assert.ok(
    ed25519.verify(file.subarray(-64), file.subarray(0, -64), ed25519.getPublicKey(signerSeed)),
  );
  const end = 92 + Number(file.readBigUInt64BE(84));
  for (let at = end; at < file.length - 64; at += 112) {
    if (file.subarray(at, at + 32).equals(ed25519.getPublicKey(seed))) {
      const key = openSealed(file.subarray(at + 32, at + 112), seed);
      return JSON.parse(
        Buffer.from(xsalsa20poly1305(key, file.subarray(92, 116)).decrypt(file.subarray(116, end))),
      );
    }
  }
  return null;
}

export function signAgain(file, seed) {
  return Buffer.concat([file.subarray(0, -64), ed25519.sign(file.subarray(0, -64), seed)]);
}
