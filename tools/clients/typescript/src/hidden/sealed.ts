// Sealed ballots: libsodium's sodium_pad and crypto_box_seal, to the key of a poll.
import { encode } from '@msgpack/msgpack';
import { hsalsa, xsalsa20poly1305 } from '@noble/ciphers/salsa.js';
import { ed25519, x25519 } from '@noble/curves/ed25519.js';
import { blake2b } from '@noble/hashes/blake2.js';
import { clean, concatBytes, randomBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import type * as Api from '../answers.ts';
import { keyPoint } from './group.ts';
import type { Terms } from './terms.ts';

const BLOCK_BYTES = 1024;

const wordsOf = (bytes: Uint8Array) =>
  new Uint32Array(bytes.buffer, bytes.byteOffset, bytes.length / 4);

/** Returns the field `hidden` of a sealed ballot. It does not check the answers: see check.ts. */
export function sealedBallot(
  terms: Terms,
  member: string,
  answers: Api.AnswerInput[],
  by?: Api.BallotCastBody['by'],
) {
  const to = ed25519.utils.toMontgomery(keyPoint(terms.key).toBytes());
  const plain = encode([1, terms.poll, member, terms.round, answers, by ?? null], {
    ignoreUndefined: true,
  });
  const padded = new Uint8Array((Math.floor(plain.length / BLOCK_BYTES) + 1) * BLOCK_BYTES);
  padded.set(plain);
  padded[plain.length] = 0x80;

  const secret = randomBytes(32);
  const own = x25519.getPublicKey(secret);
  const shared = x25519.getSharedSecret(secret, to);
  const key = new Uint8Array(32);
  const constant = wordsOf(utf8ToBytes('expand 32-byte k'));
  hsalsa(constant, wordsOf(shared), new Uint32Array(4), wordsOf(key));
  const nonce = blake2b(concatBytes(own, to), { dkLen: 24 });
  const box = xsalsa20poly1305(key, nonce).encrypt(padded);
  clean(plain, padded, secret, shared, key);
  return concatBytes(own, box);
}
