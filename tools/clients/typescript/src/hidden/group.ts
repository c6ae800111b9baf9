// The group of Ed25519, with the encodings of Belenios (specification 3, "Group parameters").
import { ed25519 } from '@noble/curves/ed25519.js';
import { bytesToNumberBE, bytesToNumberLE } from '@noble/curves/utils.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, randomBytes, utf8ToBytes } from '@noble/hashes/utils.js';

export const { Point } = ed25519;
export type Point = typeof Point.BASE;

/**
 * The window of the library's tables for constant-time multiplication. It builds a table in one
 * piece, which freezes a slow phone with its default of 6 bits. This table is a third as large.
 */
export const WINDOW_BITS = 4;
Point.BASE.precompute(WINDOW_BITS);

/** Reduces a number to a scalar. */
export const scalar = (number: bigint) => Point.Fn.create(number);
export const randomScalar = () => scalar(bytesToNumberLE(randomBytes(64)));
export const hashScalar = (text: string) => scalar(bytesToNumberBE(sha256(utf8ToBytes(text))));

/** Returns an encoded point as Belenios hashes it: in big-endian hexadecimal. */
export const pointText = (bytes: Uint8Array) => bytesToHex(bytes.toReversed());

/** Reads the public key of a poll. Throws unless it generates the group. */
export function keyPoint(bytes: Uint8Array): Point {
  const key = Point.fromBytes(bytes);
  if (key.isSmallOrder() || !key.isTorsionFree()) throw new Error('the key is not in the group');
  return key;
}
