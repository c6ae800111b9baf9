// Signs commands as docs/reference/PROTOCOL.md describes them.
import { encode } from '@msgpack/msgpack';
import type * as Api from './answers.ts';
import { fromHex, join, timeBytes, type Bytes } from './bytes.ts';
import type { Gateway } from './gateway.ts';
import { signatureOf, type SecretKey, type Signer } from './signer.ts';

/** The kind of a command, such as "ballot.cast". */
export type Kind = keyof Api.Bodies;
/** A command of one of these kinds, before it is signed. */
export type Command<K extends Kind = Kind> = { kind: K; body: Api.Bodies[K] };
export type Envelope = [
  version: number,
  cluster: Uint8Array,
  author: string,
  nonce: Uint8Array,
  notAfter: number,
  kind: string,
  body: object,
];

const LIFETIME_MS = 3_600_000;

/**
 * Returns a random nonce that begins with the time and ends with `epoch` (hexadecimal, may be
 * empty).
 */
export function newNonce(
  now: number,
  epoch: string,
  random = crypto.getRandomValues(new Uint8Array(8)),
) {
  const nonce = join(timeBytes(now), random);
  const end = fromHex(epoch);
  nonce.set(end, nonce.length - end.length);
  return nonce;
}

/**
 * Loads the cluster's id, epoch and time, so that `sign` also works after the connection is lost.
 */
export async function prepare(gateway: Gateway) {
  const { cluster, epoch, time, rules = 0 } = await gateway.get('', {});
  const at = performance.now();
  gateway.known = { cluster, epoch, time: Number(time), at, rules: Number(rules) };
  return gateway.known;
}

/** Like `prepare`, but returns what that has loaded earlier if the connection is lost. */
export const prepareOrRecall = (gateway: Gateway) =>
  prepare(gateway).catch((problem: unknown) => {
    if (gateway.known) return gateway.known;
    throw problem;
  });

/** Signs a command. The same bytes may be sent again: they take effect once. */
export async function sign(
  gateway: Gateway,
  { member, key }: Pick<Signer, 'member' | 'key'>,
  kind: string,
  body: object,
  lifetimeMs = LIFETIME_MS,
): Promise<Bytes> {
  const { cluster, epoch, time, at } = await prepareOrRecall(gateway);
  const now = Math.round(time + performance.now() - at);
  const nonce = newNonce(now, epoch);
  return signEnvelope(key, [1, fromHex(cluster), member, nonce, now + lifetimeMs, kind, body]);
}

/**
 * Returns a value in which exactly the integers beyond 32 bits are bigints. With `useBigInt64`, the
 * library would write such a number as a float, and a small bigint in eight bytes.
 */
function withShortestIntegers(value: unknown): unknown {
  if (typeof value === 'bigint' || (typeof value === 'number' && Number.isSafeInteger(value))) {
    if (value < -(2 ** 63) || value >= 2 ** 64) throw new RangeError(`${value} exceeds 64 bits`);
    return value >= -(2 ** 31) && value < 2 ** 32 ? Number(value) : BigInt(value);
  }
  if (Array.isArray(value)) return value.map(withShortestIntegers);
  if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, each]) => [name, withShortestIntegers(each)]),
  );
}

/** Signs an envelope, and returns the encoded command. */
export async function signEnvelope(key: SecretKey, fields: Envelope): Promise<Bytes> {
  const how = { ignoreUndefined: true, useBigInt64: true };
  const envelope = new Uint8Array(encode(withShortestIntegers(fields), how));
  return new Uint8Array(encode([envelope, await signatureOf(key, envelope)]));
}
