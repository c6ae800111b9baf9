// The bearer token for clusters that only members may read. It is a statement signed with this
// browser's key, and is valid for some minutes.
import { authoriseWith, get } from './api.ts';
import { identity, toBase64, type Identity } from './keys.ts';
import { fromHex } from './sign.ts';

const LIFETIME_MS = 10 * 60_000;
const RENEW_MS = 60_000; // renew the token this long before it expires

/** The cached token, and the identity that signed it. */
let token: { signer: Identity; header: Promise<string>; until: number } | null = null;

async function make(signer: Identity) {
  const { cluster, clock } = await get('', {}); // everybody may read this
  const encoder = new TextEncoder();
  const statement = new Uint8Array([
    ...encoder.encode('conclave web v1\n'),
    ...fromHex(cluster),
    ...new Uint8Array(8),
    ...encoder.encode(signer.member),
  ]);
  new DataView(statement.buffer).setBigUint64(
    32,
    BigInt((Number(clock) || Date.now()) + LIFETIME_MS),
  );
  const signature = new Uint8Array(await crypto.subtle.sign('Ed25519', signer.key, statement));
  return toBase64(new Uint8Array([...statement, ...signature]));
}

/**
 * Returns the token, or null if none is needed or this browser has no key. Requests that were
 * refused together share the next token.
 * @param refused the token that the gateway has refused; '' if it asks for one
 */
async function bearer(refused: string | null) {
  const signer = await identity();
  if (!signer || (!token && refused === null)) return null;
  const known = token;
  const isRefused = known !== null && refused !== null && (await known.header) === refused;
  if (
    !token ||
    token.signer !== signer ||
    (isRefused && token === known) ||
    Date.now() > token.until - RENEW_MS
  ) {
    const made = { signer, header: make(signer), until: Date.now() + LIFETIME_MS };
    made.header.catch(() => {
      if (token === made) token = null;
    });
    token = made;
  }
  return token.header;
}

/** Lets all requests of this page use the token. */
export const useToken = () => authoriseWith(bearer);
