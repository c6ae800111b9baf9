// Makes keys: for this device, from the secret of a link or a spare key, and from key files.
import { getPublicKeyAsync } from '@noble/ed25519';
import { fromBase64, toBase64, type Identity } from './keys.ts';
import { t } from './language.tsx';
import { fromHex } from './sign.ts';

/** A key whose member is not known yet. */
export type KeyPair = Pick<Identity, 'key' | 'publicKey'>;

const FILE_HEAD = 'conclave-secret-key-v1';
const LOCKED_FILE_HEAD = 'conclave-secret-key-v2';
/** The beginning of an Ed25519 private key in PKCS #8 (RFC 8410). The seed follows. */
const PKCS8_HEAD = fromHex('302e020100300506032b657004220420');

/** Makes a key for this device. No script ever sees its secret. */
export async function newDeviceKey(): Promise<KeyPair> {
  const { privateKey, publicKey } = await crypto.subtle.generateKey({ name: 'Ed25519' }, false, [
    'sign',
    'verify',
  ]);
  const raw = await crypto.subtle.exportKey('raw', publicKey);
  return { key: privateKey, publicKey: new Uint8Array(raw) };
}

/**
 * Returns the key of a seed. A library computes the public key, because Firefox 140 cannot export
 * the public part of an imported key (its bug 1932396).
 */
export async function keyOfSeed(seed: Uint8Array): Promise<KeyPair> {
  const stored = Uint8Array.from([...PKCS8_HEAD, ...seed]);
  return {
    key: await crypto.subtle.importKey('pkcs8', stored, 'Ed25519', false, ['sign']),
    publicKey: Uint8Array.from(await getPublicKeyAsync(seed)),
  };
}

/** Derives the key of a link, a passkey or a recovery code from its secret (RFC 5869). */
export async function keyOfSecret(kind: 'link' | 'passkey' | 'code', secret: Uint8Array) {
  const material = await crypto.subtle.importKey('raw', Uint8Array.from(secret), 'HKDF', false, [
    'deriveBits',
  ]);
  const info = new TextEncoder().encode(`conclave ${kind} v1`);
  const how = { name: 'HKDF', hash: 'SHA-256', salt: new Uint8Array(), info };
  return keyOfSeed(new Uint8Array(await crypto.subtle.deriveBits(how, material, 256)));
}

/** Returns the key as that of a member. */
export const identityOf = (member: string, { key, publicKey }: KeyPair): Identity => ({
  member,
  publicKey,
  key,
  made: Date.now(),
});

/** Returns the seed for a new key file. */
export const newSeed = () => crypto.getRandomValues(new Uint8Array(32));

export const keyFile = (member: string, seed: Uint8Array) =>
  `${FILE_HEAD} ${member}\n${toBase64(seed)}\n`;

/**
 * Reads a key file as `conclave key new` writes it. `seed` is null if the file is encrypted with a
 * passphrase (locked_key.ts).
 */
export function readKeyFile(text: string): { member: string; seed: Uint8Array | null } {
  const [head, secret] = text.trim().split(/\r?\n/);
  const [format, member] = (head ?? '').split(' ');
  if (format === LOCKED_FILE_HEAD && member) return { member, seed: null };
  if (format !== FILE_HEAD || !member || !/^[\w-]{43}$/.test(secret?.trim() ?? ''))
    throw new Error(t('This is not a key file of Conclave. Choose another file.'));
  return { member, seed: fromBase64(secret.trim()) };
}
