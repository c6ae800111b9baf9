// Gets a key of this browser into the cluster, with a link or a spare key.
//
// The new key is stored before anything is sent. So if the answer is lost or the tab is closed, the
// next visit asks the cluster about that key, and goes on.
import type * as Api from './answers.d.ts';
import { get, orNull } from './api.ts';
import { deviceName, proofOf } from './device.ts';
import { identityOf, keyOfSecret, newDeviceKey, type KeyPair } from './key_seed.ts';
import { fromBase64, keepWaiting, signWith, toBase64, waitingKey } from './keys.ts';
import type { Waiting, Way } from './keys.ts';
import { t } from './language.tsx';
import { newMemberId } from './letters.ts';
import { urlOf } from './root.ts';
import { fromHex, sign, submitSigned, type Kind } from './sign.ts';
import { join, toHex } from './verify/bytes.ts';

const QUESTION_MS = 5 * 60_000;

export type Whose = Api.KeyWhoseAnswer;
type NewKey = { key: Uint8Array; proof: Uint8Array };

/** Returns whose key this is, and its state, or null if the cluster does not know it. */
export async function whose({ key, publicKey }: KeyPair): Promise<Whose | null> {
  const { cluster, time } = await get('', {});
  const notAfter = Number(time) + QUESTION_MS;
  const expiry = fromHex(notAfter.toString(16).padStart(16, '0'));
  const statement = join('conclave whose v1\n', fromHex(cluster), expiry, publicKey);
  const signature = toHex(new Uint8Array(await crypto.subtle.sign('Ed25519', key, statement)));
  return orNull(get('keys/{key}', { key: toHex(publicKey), not_after: notAfter, signature }));
}

/** Returns the link with this secret. */
export const linkOf = (secret: Uint8Array) => urlOf(`/join#${toBase64(secret)}`);

/** Returns the key of a link's fragment, or null if the link is cut off. */
export async function keyOfLink(fragment: string) {
  const [, secret] = /^#?([\w-]{22})(?![\w-])/.exec(fragment) ?? [];
  return secret ? keyOfSecret('link', fromBase64(secret)) : null;
}

/** Signs a command with a link or a spare key, whose body names that key, and submits it. */
export const submitBy = async <K extends Kind>(
  signer: KeyPair,
  member: string,
  kind: K,
  body: Omit<Api.Bodies[K], 'by'>,
) => submitSigned(await sign(kind, { by: signer.publicKey, ...body }, { ...signer, member }));

/** Returns the stored key of an earlier attempt that has had no effect, or else a new key. */
async function unusedKey(way: Way, member: string | null, name: string): Promise<Waiting> {
  const earlier = await waitingKey();
  const fits = earlier?.way === way && (member === null || earlier.member === member);
  const state = fits ? (await whose(earlier))?.state : 'ended';
  if (earlier && (state === undefined || state === 'valid' || state === 'waiting'))
    return { ...earlier, name };
  return { ...identityOf(member ?? newMemberId(), await newDeviceKey()), way, name, request: '' };
}

/**
 * Stores the key, and lets `submit` add it, unless an earlier attempt has. Returns true if it is
 * now this browser's key, and false if it waits for an officer.
 */
async function add(device: Waiting, submit: (key: NewKey) => Promise<unknown>) {
  await keepWaiting(device);
  const refusal = await submit({ key: device.publicKey, proof: await proofOf(device) }).then(
    () => null,
    (problem: unknown) => ({ problem }),
  );
  const state = (await whose(device))?.state;
  if (state === 'valid') await signWith(device);
  else if (state !== 'waiting' && refusal) throw refusal.problem;
  return state === 'valid';
}

/** Joins or signs in with a link. `name` corrects the name on an invitation. */
export const joinWith = async (link: KeyPair, found: Whose, name?: string) =>
  add(await unusedKey('enrol', found.member, name ?? found.name), (key) =>
    submitBy(link, found.member, 'member.join', { ...key, device: deviceName(), name }),
  );

/** Asks to join, with an open link. */
export async function askToJoin(link: KeyPair, found: Whose, name: string) {
  const device = await unusedKey('ask', null, name);
  return add(device, (key) =>
    submitBy(link, found.member, 'member.ask', { ...key, id: device.member, name }),
  );
}

/** Signs in with a passkey or a recovery code. */
export async function signInWith(kind: 'passkey' | 'code', spare: KeyPair) {
  const found = await whose(spare);
  if (!found)
    throw new Error(
      kind === 'code'
        ? t('Nobody in this group has this code. Is it from another group?')
        : t('Nobody in this group has this passkey. Try another, or use a recovery code.'),
    );
  if (found.state !== 'valid')
    throw new Error(
      kind === 'code'
        ? t('This code was replaced or removed. Use your newest code, or a passkey.')
        : t('This passkey was removed. Use another, or a recovery code.'),
    );
  await add(await unusedKey('enrol', found.member, found.name), (key) =>
    submitBy(spare, found.member, 'member.sign-in', { ...key, device: deviceName() }),
  );
}
