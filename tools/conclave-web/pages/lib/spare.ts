// Adds keys to the member who is signed in: passkeys, recovery codes, sign-in links and key files.
import type * as Api from 'conclave-client/answers.ts';
import { toHex } from 'conclave-client/bytes.ts';
import { keyFile, keyOfSecret, keyOfSeed, newSeed } from 'conclave-client/key_seed.ts';
import { codeOf, newSecret } from 'conclave-client/letters.ts';
import type { KeyPair } from 'conclave-client/signer.ts';
import { get } from './api.ts';
import { deviceName, proofOf } from './device.ts';
import { linkOf } from './enrol.ts';
import { identityOf, markSeen } from './keys.ts';
import { t } from './language.tsx';
import { newPasskey } from './passkey.ts';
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

/** Returns a new recovery code, which ends the old one. */
export async function addCode(member: Owner) {
  const secret = newSecret();
  await addKey(member, await keyOfSecret('code', secret), { spare: 'code' });
  return codeOf(secret);
}

/** Returns a link that signs another device in, once. */
export async function addSignInLink(member: Owner) {
  const secret = newSecret();
  await addKey(member, await keyOfSecret('link', secret), { spare: 'link' });
  return linkOf(secret);
}

/** Returns a key file, with a key of its own, so that it outlasts this device. */
export async function addKeyFile(member: Owner) {
  const seed = newSeed();
  await addKey(member, await keyOfSeed(seed), { name: t('Key file') });
  return keyFile(member.id, seed);
}
