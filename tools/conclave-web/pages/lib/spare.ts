// Adds keys to the member who is signed in: passkeys, recovery codes, sign-in links and key files.
import type * as Api from 'conclave-client/answers.ts';
import { fromHex, toHex } from 'conclave-client/bytes.ts';
import { keyFile, keyOfSecret, keyOfSeed, newSeed } from 'conclave-client/key_seed.ts';
import { codeOf, newSecret } from 'conclave-client/letters.ts';
import type { KeyPair } from 'conclave-client/signer.ts';
import { get } from './api.ts';
import { deviceName, proofOf } from './device.ts';
import { linkOf } from './enrol.ts';
import { identityOf, markSeen } from './keys.ts';
import { t } from './language.tsx';
import { newPasskey } from './passkey.ts';
import { hasCode, keysInForce } from './people.ts';
import { submitOnce } from './submit_once.ts';
import { setWayBackDue } from './way_back.ts';

type Owner = Pick<Api.Member, 'id' | 'name'>;

async function addKey(
  { id }: Owner,
  pair: KeyPair,
  more: Pick<Api.MemberAddKeyBody, 'spare' | 'name'>,
) {
  await markSeen(id, toHex(pair.publicKey));
  const proof = await proofOf(identityOf(id, pair));
  await submitOnce('member.add-key', { key: pair.publicKey, proof, ...more });
}

export async function addPasskey(member: Owner) {
  const secret = await newPasskey((await get('', {})).name, member.name || member.id);
  await addKey(member, await keyOfSecret('passkey', secret), {
    spare: 'passkey',
    name: deviceName(),
  });
  setWayBackDue(member.id, false);
}

/** A new recovery code. If it has `replace`, it works only after that has ended the old code. */
export type MadeCode = { code: string; replace?: () => Promise<void> };

/** Makes a recovery code. A member's only code works at once, because nothing is lost by that. */
export async function makeCode(member: Owner): Promise<MadeCode> {
  const secret = newSecret();
  const [code, pair] = [await codeOf(secret), await keyOfSecret('code', secret)];
  const add = () => addKey(member, pair, { spare: 'code' });
  if (hasCode(await get('members/{id}', { id: member.id }))) return { code, replace: add };
  await add();
  return { code };
}

/** Returns a link that signs another device in, once, and its public key in hexadecimal. */
export async function addSignInLink(member: Owner) {
  const secret = newSecret();
  const pair = await keyOfSecret('link', secret);
  await addKey(member, pair, { spare: 'link' });
  return { url: linkOf(secret), key: toHex(pair.publicKey) };
}

/** Removes a key of the member, unless it has ended meanwhile. `key` is hexadecimal. */
export async function removeKey({ id }: Owner, key: string) {
  const member = await get('members/{id}', { id });
  if ([...keysInForce(member), ...(member.spares ?? [])].some((each) => each.key === key))
    await submitOnce('member.remove-key', { key: fromHex(key) });
}

/** Returns a key file, with a key of its own, so that it outlasts this device. */
export async function addKeyFile(member: Owner) {
  const seed = newSeed();
  await addKey(member, await keyOfSeed(seed), { name: t('Key file') });
  return keyFile(member.id, seed);
}
