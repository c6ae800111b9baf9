// Makes bearer tokens for the HTTP API, as docs/reference/HTTP.md describes them.
import { sign } from 'node:crypto';

// Returns the header that lets a member read until `notAfter`. `cluster` is the cluster's id, 16 bytes.
export function bearer({ cluster, member, key, notAfter = Date.now() + 600_000 }) {
  const time = Buffer.alloc(8);
  time.writeBigUInt64BE(BigInt(notAfter));
  const statement = Buffer.concat([Buffer.from('conclave web v1\n'), cluster, time, Buffer.from(member)]);
  return { Authorization: `Bearer ${Buffer.concat([statement, sign(null, statement, key.privateKey)]).toString('base64url')}` };
}
