// Gets a key of this browser into the cluster, with a link or a spare key.
//
// The new key is stored before anything is sent. So if the answer is lost or the tab is closed, the
// next visit asks the cluster about that key, and goes on.
import type * as Api from 'conclave-client/answers.ts';
import { toBase64 } from 'conclave-client/bytes.ts';
import { addKey, whose as askWhose, type NewKey, type Whose } from 'conclave-client/enrol.ts';
import { newDeviceKey } from 'conclave-client/key_seed.ts';
import { newMemberId } from 'conclave-client/letters.ts';
import type { Kind } from 'conclave-client/sign.ts';
import type { KeyPair } from 'conclave-client/signer.ts';
import { gateway } from './api.ts';
import { deviceName, proofOf } from './device.ts';
import { identityOf, keepWaiting, signWith, waitingKey, type Waiting, type Way } from './keys.ts';
import { t } from './language.tsx';
import { urlOf } from './root.ts';
import { sign, submitSigned } from './sign.ts';

/** Returns whose key this is, and its state, or null if the cluster does not know it. */
export const whose = (pair: KeyPair) => askWhose(gateway, pair);

/** Returns the link with this secret. */
export const linkOf = (secret: Uint8Array) => urlOf(`/join#${toBase64(secret)}`);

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
  const key = { key: device.publicKey, proof: await proofOf(device) };
  const isValid = await addKey(
    () => submit(key),
    () => whose(device),
  );
  if (isValid) await signWith(device);
  return isValid;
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
