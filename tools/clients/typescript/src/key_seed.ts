// Makes keys: for this device, from the secret of a link or a spare key, and from key files.
import { getPublicKeyAsync } from '@noble/ed25519';
import { fromBase64, fromHex, toBase64 } from './bytes.ts';
import type { KeyPair } from './signer.ts';
import { t } from './words.ts';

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
export async function keyOfSecret(kind: 'link' | 'passkey' | 'code' | 'first', secret: Uint8Array) {
  const material = await crypto.subtle.importKey('raw', Uint8Array.from(secret), 'HKDF', false, [
    'deriveBits',
  ]);
  const info = new TextEncoder().encode(`conclave ${kind} v1`);
  const how = { name: 'HKDF', hash: 'SHA-256', salt: new Uint8Array(), info };
  return keyOfSeed(new Uint8Array(await crypto.subtle.deriveBits(how, material, 256)));
}

/** Returns the seed for a new key file. */
export const newSeed = () => crypto.getRandomValues(new Uint8Array(32));

export const isMemberId = (text: string) => /^[A-Za-z0-9][\w.:+-]{0,63}$/.test(text);

export const keyFile = (member: string, seed: Uint8Array) =>
  `${FILE_HEAD} ${member}\n${toBase64(seed)}\n`;

/**
 * Reads a key file as `conclave key new` writes it. `seed` is null if the file is encrypted with a
 * passphrase (locked_key.ts).
 */
export function readKeyFile(text: string): { member: string; seed: Uint8Array | null } {
  const [head, secret = '', ...more] = text.trim().split(/\r?\n/);
  const [, format, member = ''] = /^(\S+) (\S+)\s*$/.exec(head) ?? [];
  if (format === LOCKED_FILE_HEAD && isMemberId(member)) return { member, seed: null };
  if (
    format !== FILE_HEAD ||
    !isMemberId(member) ||
    !/^[\w-]{43}$/.test(secret.trim()) ||
    more.length > 0
  )
    throw new Error(t('This is not a key file of Conclave. Choose another file.'));
  return { member, seed: fromBase64(secret.trim()) };
}
