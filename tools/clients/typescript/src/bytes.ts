// Encodings and hashes of bytes.

export type Bytes = Uint8Array<ArrayBuffer>;
type Part = Uint8Array | string | number[];

const encoder = new TextEncoder();

/** Joins bytes and texts. Texts are encoded in UTF-8. */
export function join(...parts: Part[]): Bytes {
  const pieces = parts.map((part) =>
    typeof part === 'string' ? encoder.encode(part) : Uint8Array.from(part),
  );
  const whole = new Uint8Array(pieces.reduce((size, { length }) => size + length, 0));
  let at = 0;
  for (const piece of pieces) {
    whole.set(piece, at);
    at += piece.length;
  }
  return whole;
}

export const isEqual = (a: Uint8Array, b: Uint8Array) =>
  a.length === b.length && a.every((byte, i) => byte === b[i]);

export const toHex = (bytes: Uint8Array) =>
  Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');

export const fromHex = (text: string) =>
  Uint8Array.from(text.match(/../g) ?? [], (pair) => parseInt(pair, 16));

/** Returns a time as 8 bytes, big endian. */
export const timeBytes = (ms: number) => fromHex(ms.toString(16).padStart(16, '0'));

/** Returns base64 with padding (RFC 4648 section 4). */
export const toPaddedBase64 = (bytes: Uint8Array) =>
  btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));

/** Returns base64url without padding (RFC 4648 section 5). */
export const toBase64 = (bytes: Uint8Array) =>
  toPaddedBase64(bytes).replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '');

export const fromBase64 = (text: string) =>
  Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), (character) =>
    character.charCodeAt(0),
  );

export const sha256 = async (...parts: Part[]): Promise<Bytes> =>
  new Uint8Array(await crypto.subtle.digest('SHA-256', join(...parts)));
