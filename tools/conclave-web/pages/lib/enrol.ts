// Gets a key of this browser into the cluster, with a link or a spare key.
//
// The new key is stored before anything is sent. So if the answer is lost or the tab is closed, the
// next visit asks the cluster about that key, and goes on.
import type * as Api from 'conclave-client/answers.ts';
import { fromHex, toBase64, toHex } from 'conclave-client/bytes.ts';
import { addKey, whose as askWhose, type NewKey, type Whose } from 'conclave-client/enrol.ts';
import { keyOfSecret, newDeviceKey } from 'conclave-client/key_seed.ts';
import { checkLetters, newMemberId } from 'conclave-client/letters.ts';
import type { Kind } from 'conclave-client/sign.ts';
import type { KeyPair } from 'conclave-client/signer.ts';
import { gateway, get } from './api.ts';
import { deviceName, proofOf } from './device.ts';
import {
  BORROWED,
  identityOf,
  keepWaiting,
  signWith,
  waitingKeys,
  type Identity,
  type Waiting,
  type Way,
} from './keys.ts';
import { t } from './language.tsx';
import { keysInForce } from './people.ts';
import { urlOf } from './root.ts';
import { sign, submitSigned } from './sign.ts';
import { setWayBackDue } from './way_back.ts';

/** The cluster allows 16. */
const DEVICES_KEPT = 12;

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
  const earlier = (await waitingKeys()).find(
    (each) => each.way === way && (member === null ? each.name === name : each.member === member),
  );
  const state = earlier && (await whose(earlier))?.state;
  if (earlier && (state === undefined || state === 'valid' || state === 'waiting'))
    return { ...earlier, name };
  return { ...identityOf(member ?? newMemberId(), await newDeviceKey()), way, name, request: '' };
}

/** Lets `submit` add the key, unless an earlier attempt has. Returns true if it is valid now. */
export async function enter(added: Identity, submit: (key: NewKey) => Promise<unknown>) {
  const key = { key: added.publicKey, proof: await proofOf(added) };
  return addKey(
    () => submit(key),
    () => whose(added),
  );
}

/**
 * Removes earlier keys with the name of a new one, if the account is nearly full. A browser that
 * keeps forgetting its key would otherwise push the member's other devices out. The oldest stays,
 * because it may belong to another device of that name, which forgets nothing. So does the key on
 * which the calendar's address depends.
 */
async function removeForgotten(own: Identity) {
  const member = await get('members/{id}', { id: own.member });
  const keys = keysInForce(member);
  const place = keys.findIndex(({ key }) => key === toHex(own.publicKey));
  const alike = keys.filter(({ name }, at) => at < place && name && name === keys[place].name);
  const unused = alike.slice(1).filter(({ key }) => key !== member.subscription?.key);
  for (const { key } of unused.slice(0, Math.max(0, keys.length - DEVICES_KEPT)))
    await submitSigned(await sign('member.remove-key', { key: fromHex(key) }, own));
}

/** Makes a key that the cluster has just accepted the key of this browser. */
export async function signWithNew(device: Identity) {
  await signWith(device);
  removeForgotten(device).catch(console.warn);
}

/**
 * Stores the key, and lets `submit` add it, unless an earlier attempt has. Returns true if it is
 * now this browser's key, and false if it waits for an officer.
 */
async function add(device: Waiting, submit: (key: NewKey) => Promise<unknown>) {
  await keepWaiting(device);
  const isValid = await enter(device, submit);
  if (isValid) await signWithNew(device);
  return isValid;
}

/** Joins or signs in with a link. `name` corrects the name on an invitation. */
export async function joinWith(link: KeyPair, found: Whose, name?: string) {
  if (!found.joined) setWayBackDue(found.member, true);
  return add(await unusedKey('enrol', found.member, name ?? found.name), (key) =>
    submitBy(link, found.member, 'member.join', { ...key, device: deviceName(), name }),
  );
}

/** Asks to join, with an open link. */
export async function askToJoin(link: KeyPair, found: Whose, name: string) {
  const device = await unusedKey('ask', null, name);
  setWayBackDue(device.member, true);
  return add(device, (key) =>
    submitBy(link, found.member, 'member.ask', { ...key, id: device.member, name }),
  );
}

/**
 * Returns the key of a recovery code. A member who joins on a borrowed device derives the first
 * device key from the code too, and that key adds the code here. So the code works even if the page
 * was closed right after the join, or while the join waited for an officer.
 */
export async function keyOfCode(secret: Uint8Array) {
  const code = await keyOfSecret('code', secret);
  const first = await keyOfSecret('first', secret);
  const found = (await whose(code)) ? null : await whose(first);
  if (found?.state === 'waiting')
    throw new Error(
      t(
        'Call an officer who did not invite you, and read these letters: {letters}. Then try again.',
        { letters: await checkLetters(first.publicKey) },
      ),
    );
  if (found?.state === 'valid')
    await enter(identityOf(found.member, code), async (key) =>
      submitSigned(
        await sign('member.add-key', { ...key, spare: 'code' }, identityOf(found.member, first)),
      ),
    );
  return code;
}

/** Removes the keys of borrowed devices that were left without "Done". */
export async function removeBorrowed(own: Identity) {
  for (const { key, name } of keysInForce(await get('members/{id}', { id: own.member })))
    if (name === BORROWED && key !== toHex(own.publicKey))
      await submitSigned(await sign('member.remove-key', { key: fromHex(key) }, own));
}

/** Returns whose passkey or recovery code this is. Throws if it does not work. */
export async function ownerOf(kind: 'passkey' | 'code', spare: KeyPair) {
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
  return found;
}

/** Signs in with a passkey or a recovery code. */
export async function signInWith(kind: 'passkey' | 'code', spare: KeyPair) {
  const { member, name } = await ownerOf(kind, spare);
  const device = await unusedKey('enrol', member, name);
  setWayBackDue(member, false);
  await add(device, (key) =>
    submitBy(spare, member, 'member.sign-in', { ...key, device: deviceName() }),
  );
  await removeBorrowed(device).catch(console.warn);
}
