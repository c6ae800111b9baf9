// The text of a join token, with which a host adds a node. src/common/auth/token.h has the format.
import { join, sha256, toBase64 } from 'conclave-client/bytes.ts';

const CHECKSUM_BYTES = 4;
// A node can announce any text as its address, and one such text would make the token invalid.
const ADDRESS = /^[\w.:[\]-]+$/;

export type JoinToken = {
  cluster: Uint8Array;
  /** The SHA-256 of the public key of the cluster's CA. */
  caHash: Uint8Array;
  seed: Uint8Array;
  /** The nodes' addresses for clients. */
  addresses: string[];
};

export async function joinTokenText({ cluster, caHash, seed, addresses }: JoinToken) {
  const valid = addresses.filter((address) => ADDRESS.test(address));
  const listed = new TextEncoder().encode(valid.join(','));
  const content = join(cluster, caHash, seed, listed);
  const checksum = (await sha256(content)).slice(0, CHECKSUM_BYTES);
  const size = [listed.length >> 8, listed.length & 0xff];
  return `conclave1_${toBase64(join(size, content, checksum))}`;
}
