// Keys that sign. The secret is a key of WebCrypto, so it need not be readable.
import { fromBase64, toBase64, type Bytes } from './bytes.ts';

/** CryptoKey, under a name that works with the types of browsers and with those of Node.js. */
export type SecretKey = Parameters<typeof crypto.subtle.sign>[1];
/** A key whose member is not known yet. `key` is the secret, and `publicKey` has 32 bytes. */
export type KeyPair = { key: SecretKey; publicKey: Bytes };
/** A key, and the id of the member who signs with it. */
export type Signer = KeyPair & { member: string };

/** Returns an Ed25519 signature. */
export const signatureOf = async (key: SecretKey, message: Bytes): Promise<Bytes> =>
  new Uint8Array(await crypto.subtle.sign('Ed25519', key, message));

/** Returns a public key in the notation of the API and the command line. */
export const keyText = (key: Uint8Array) => `ed25519:${toBase64(key)}`;

/** Reads a public key in that notation. Returns null if the text is none. */
export function keyOfText(text: string) {
  const [, key] = /^ed25519:([\w-]{43})$/.exec(text.trim()) ?? [];
  return key ? fromBase64(key) : null;
}
