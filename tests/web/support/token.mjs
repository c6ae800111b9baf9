// Makes bearer tokens and other signed requests for the HTTP API, as docs/reference/HTTP.md describes them.
import { sign } from 'node:crypto';

// Returns the header that lets a member read until `notAfter`. `cluster` is the cluster's id, 16 bytes.
export function bearer({ cluster, member, key, notAfter = Date.now() + 600_000 }) {
  const time = Buffer.alloc(8);
  time.writeBigUInt64BE(BigInt(notAfter));
  const statement = Buffer.concat([Buffer.from('conclave web v1\n'), cluster, time, Buffer.from(member)]);
  return { Authorization: `Bearer ${Buffer.concat([statement, sign(null, statement, key.privateKey)]).toString('base64url')}` };
}

// Returns the address of key.whose for a key, below /api/v1/.
export function whose({ cluster, key, signer = key, notAfter = Date.now() + 600_000 }) {
  const time = Buffer.alloc(8);
  time.writeBigUInt64BE(BigInt(notAfter));
  const signature = sign(null, Buffer.concat([Buffer.from('conclave whose v1\n'), cluster, time, key.publicKey]), signer.privateKey);
  return `keys/${key.publicKey.toString('hex')}?not_after=${notAfter}&signature=${signature.toString('hex')}`;
}
