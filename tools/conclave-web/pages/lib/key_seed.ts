// Handles the secret seed of a key: makes new seeds, reads and writes key files, and derives the
// identity. Only the page for signing in sees a seed.
import { getPublicKeyAsync } from '@noble/ed25519';
import { fromBase64, keepWaiting, signWith, toBase64, type Identity } from './keys.ts';

const FILE_HEAD = 'conclave-secret-key-v1';
const LOCKED_FILE_HEAD = 'conclave-secret-key-v2';
/**
 * The beginning of an Ed25519 private key in PKCS #8 (RFC 8410); the 32 bytes of the seed follow.
 */
const PKCS8_HEAD = Uint8Array.of(
  0x30,
  0x2e,
  2,
  1,
  0,
  0x30,
  5,
  6,
  3,
  0x2b,
  0x65,
  0x70,
  4,
  0x22,
  4,
  0x20,
);

const importSeed = (seed: Uint8Array) =>
  crypto.subtle.importKey('pkcs8', Uint8Array.from([...PKCS8_HEAD, ...seed]), 'Ed25519', false, [
    'sign',
  ]);

/** Makes a new secret key. The member must save the key file before the browser stores the key. */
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
  if (format !== FILE_HEAD || !member || !/^[\w-]{43}$/.test(secret?.trim() ?? '')) {
    throw new Error(
      'This is not a key file of Conclave. ' +
        'Choose the file that "conclave key new" or this page has written.',
    );
  }
  return { member, seed: fromBase64(secret.trim()) };
}

/**
 * Derives the identity from a seed. A library computes the public key, because Firefox 140 cannot
 * export the public part of an imported key (its bug 1932396).
 */
async function identityOf(member: string, seed: Uint8Array): Promise<Identity> {
  return {
    member,
    publicKey: Uint8Array.from(await getPublicKeyAsync(seed)),
    key: await importSeed(seed),
    made: Date.now(),
  };
}

/** Stores this key as the identity of this browser. */
export const useSeed = async (member: string, seed: Uint8Array) =>
  signWith(await identityOf(member, seed));

/**
 * Stores a key that the cluster does not know yet. `requestOf` returns the request to add this key
 * to the cluster.
 */
export async function waitWithSeed(
  {
    way,
    member,
    name,
    seed,
  }: { way: 'join' | 'device'; member: string; name: string; seed: Uint8Array },
  requestOf: (identity: Identity) => string | Promise<string>,
) {
  const made = await identityOf(member, seed);
  await keepWaiting({ ...made, way, name, request: await requestOf(made) });
}
