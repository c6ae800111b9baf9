// Texts that people read aloud, print or type: recovery codes and check letters. They use
// Crockford's base 32 (https://www.crockford.com/base32.html), most significant bit first.
import { sha256 } from './bytes.ts';

const ALPHABET = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
export const SECRET_BYTES = 16;
export const CODE_LETTERS = 28; // 128 bits of the secret, and 12 check bits
const CHECK_LETTERS = 16;
const ID_LETTERS = 12;

const bitsOf = (values: Iterable<number>, width: number) =>
  Array.from(values, (value) => value.toString(2).padStart(width, '0')).join('');

const valuesOf = (bits: string, width: number, count: number) =>
  Array.from({ length: count }, (_, i) => parseInt(bits.slice(i * width, (i + 1) * width), 2));

/** Encodes the first `5 * count` bits. */
const lettersOf = (bytes: Iterable<number>, count: number) =>
  valuesOf(bitsOf(bytes, 8), 5, count)
    .map((value) => ALPHABET[value])
    .join('');

const inGroups = (letters: string) => letters.replace(/.{4}(?=.)/g, '$&-');

/** Returns typed letters in their standard form: capitals, without separators and look-alikes. */
export const plainLetters = (typed: string) =>
  typed
    .normalize('NFKC')
    .toUpperCase()
    .replace(/[^\p{L}\p{N}]/gu, '')
    .replaceAll('O', '0')
    .replace(/[IL]/g, '1');

/** Returns the recovery code of a secret: seven groups of four letters. */
export const codeOf = async (secret: Uint8Array) =>
  inGroups(lettersOf([...secret, ...(await sha256(secret))], CODE_LETTERS));

/** Returns the secret of a typed recovery code, or null if the code has a typing error. */
export async function secretOfCode(typed: string) {
  const letters = plainLetters(typed);
  const values = Array.from(letters, (letter) => ALPHABET.indexOf(letter));
  if (values.length !== CODE_LETTERS || values.includes(-1)) return null;
  const secret = Uint8Array.from(valuesOf(bitsOf(values, 5), 8, SECRET_BYTES));
  return plainLetters(await codeOf(secret)) === letters ? secret : null;
}

/** Returns the letters by which two people compare a public key: 80 bits of its hash. */
export const checkLetters = async (key: Uint8Array) =>
  inGroups(lettersOf(await sha256(key), CHECK_LETTERS));

/** Returns the secret for a new link or recovery code. */
export const newSecret = () => crypto.getRandomValues(new Uint8Array(SECRET_BYTES));

/** Returns an id for a new member. It is random, so that it says nothing about the name. */
export const newMemberId = () => `m-${lettersOf(newSecret(), ID_LETTERS).toLowerCase()}`;
