// Gets a new key into the cluster, with a link or a spare key (docs/guides/INVITATIONS.md).
import type * as Api from './answers.ts';
import { fromBase64, fromHex, join, timeBytes, toHex } from './bytes.ts';
import type { Gateway } from './gateway.ts';
import { keyOfSecret } from './key_seed.ts';
import { orNull } from './problem.ts';
import { signatureOf, type KeyPair, type Signer } from './signer.ts';

const QUESTION_MS = 5 * 60_000;

export type Whose = Api.KeyWhoseAnswer;
/** The fields of a command that adds a key. */
export type NewKey = { key: Uint8Array; proof: Uint8Array };

/** Splits a link into the gateway's address and the fragment. Both are empty for another text. */
export function readLink(link: string) {
  const [, site = '', fragment = ''] = /^(.*)\/join#(.*)$/.exec(link.trim()) ?? [];
  return { site, fragment };
}

/** Returns the key of a link's fragment, or null if the link is cut off. */
export async function keyOfLink(fragment: string) {
  const [, secret] = /^#?([\w-]{22})(?![\w-])/.exec(fragment) ?? [];
  return secret ? keyOfSecret('link', fromBase64(secret)) : null;
}

/** Returns the signature with which a key asks whose it is. */
export const questionOf = ({ key, publicKey }: KeyPair, cluster: string, notAfter: number) =>
  signatureOf(key, join('conclave whose v1\n', fromHex(cluster), timeBytes(notAfter), publicKey));

/** Returns the signature with which a new key agrees to be this member's. */
export const agreementOf = ({ member, publicKey, key }: Signer, cluster: string) =>
  signatureOf(key, join('conclave member.add-key v1\n', fromHex(cluster), publicKey, member));

/** Returns whose key this is, and its state, or null if the cluster does not know it. */
export async function whose(gateway: Gateway, pair: KeyPair): Promise<Whose | null> {
  const { cluster, time } = await gateway.get('', {});
  const not_after = Number(time) + QUESTION_MS;
  const signature = toHex(await questionOf(pair, cluster, not_after));
  return orNull(gateway.get('keys/{key}', { key: toHex(pair.publicKey), not_after, signature }));
}

/**
 * Lets `submit` add a key, unless an earlier attempt has. `ask` returns the key's state. Returns
 * true if the key is valid now, and false if it waits for an officer.
 */
export async function addKey(submit: () => Promise<unknown>, ask: () => Promise<Whose | null>) {
  const refusal = await submit().then(
    () => null,
    (problem: unknown) => ({ problem }),
  );
  const state = (await ask())?.state;
  if (state !== 'valid' && state !== 'waiting' && refusal) throw refusal.problem;
  return state === 'valid';
}
