// Writes and reads key requests. With such a request, a new device asks another device of the same
// member to add its key:
//
//   conclave-key~1~MEMBER~KEY~PROOF~NAME
//
// KEY and PROOF are base64url without padding, NAME is percent-encoded. The proof is the new key's
// signature over the statement that docs/reference/PROTOCOL.md describes, so nobody can add a key
// that somebody else has.
import { fromBase64, toBase64 } from 'conclave-client/bytes.ts';
import { agreementOf } from 'conclave-client/enrol.ts';
import { get } from './api.ts';
import type { Identity } from './keys.ts';
import { t } from './language.tsx';
import { urlOf } from './root.ts';

const HEAD = 'conclave-key~1~';

export type DeviceRequest = { member: string; key: Uint8Array; proof: Uint8Array; name: string };

/** Returns the signature with which a new key agrees to be this member's. */
export const proofOf = async (identity: Identity) =>
  agreementOf(identity, (await get('', {})).cluster);

export async function writeRequest(identity: Identity, name: string) {
  const { member, publicKey } = identity;
  const proof = await proofOf(identity);
  // "~" separates the parts, and encodeURIComponent does not encode it.
  const encoded = encodeURIComponent(name).replaceAll('~', '%7E');
  return HEAD + [member, toBase64(publicKey), toBase64(proof), encoded].join('~');
}

function decoded(name: string) {
  try {
    return decodeURIComponent(name);
  } catch {
    return name;
  }
}

/** Reads a request, or a link that contains one. */
export function readRequest(text: string): DeviceRequest {
  const given = text.trim();
  const word = URL.canParse(given) ? (new URL(given).searchParams.get('request') ?? '') : given;
  const [member, key, proof, name, ...more] = word.startsWith(HEAD)
    ? word.slice(HEAD.length).split('~')
    : [];
  if (
    !member ||
    !/^[\w-]{43}$/.test(key ?? '') ||
    !/^[\w-]{86}$/.test(proof ?? '') ||
    name === undefined ||
    more.length > 0
  ) {
    throw new Error(t('A part of this link is missing. Copy all of it, and try again.'));
  }
  return { member, key: fromBase64(key), proof: fromBase64(proof), name: decoded(name) };
}

/** Returns the link that the other device opens. */
export const requestLink = (request: string) =>
  urlOf(`/keys/add?request=${encodeURIComponent(request)}`);

/** Returns the link with which officers confirm a recovery. The mailer writes the same. */
export const recoveryLink = (request: string) =>
  urlOf(`/people/recover?request=${encodeURIComponent(request)}`);

/** Returns the beginning of a key, which people compare on two screens. */
export const checkCode = (key: Uint8Array) =>
  toBase64(key)
    .slice(0, 12)
    .replace(/.{4}(?=.)/g, '$& ');

/** Returns a name for this device: "Firefox on Linux". */
export function deviceName() {
  const agent = navigator.userAgent;
  const find = (table: [RegExp, string][]) => table.find(([pattern]) => pattern.test(agent))?.[1];
  const browser =
    find([
      [/Firefox/, 'Firefox'],
      [/Edg\//, 'Edge'],
      [/Chrom/, 'Chrome'],
      [/Safari/, 'Safari'],
    ]) ?? t('Browser');
  const system = find([
    [/Android/, 'Android'],
    [/iPhone|iPad/, 'iOS'],
    [/Windows/, 'Windows'],
    [/Mac OS/, 'macOS'],
    [/Linux/, 'Linux'],
  ]);
  return system ? t('{browser} on {system}', { browser, system }) : browser;
}
