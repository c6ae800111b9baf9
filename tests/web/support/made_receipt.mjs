// Makes receipts as docs/reference/RECORD.md describes them. Hashes and signatures are computed by Node.js.
import crypto from 'node:crypto';
import { encode } from '../../process/second-client/client.mjs';

const sha256 = (...parts) => parts.reduce((hash, part) => hash.update(part), crypto.createHash('sha256')).digest();
export const newKey = () => crypto.generateKeyPairSync('ed25519');
export const publicBytes = ({ publicKey }) => publicKey.export({ format: 'der', type: 'spki' }).subarray(-32);
const sign = ({ privateKey }, ...parts) => crypto.sign(null, Buffer.concat(parts.map((part) => Buffer.from(part))), privateKey);

// Returns a receipt of a log with one command. Nodes 2 and 3 of the second signer set have signed it, and `endorser` has signed that set.
// With `appointer`, the member bob has instead appointed the set with that key.
export function makeReceipt({ author, old, next, endorser = old, appointer }) {
  const genesis = encode([1, Buffer.alloc(16), 'chair', Buffer.alloc(16), 1, 'genesis',
    { name: 'test', nodes: [[1, 'a', 'b', publicBytes(old)]], chair: { id: 'chair', key: publicBytes(author) }, created: 1 }]);
  const cluster = sha256(genesis).subarray(0, 16);
  const origin = `conclave/${cluster.toString('hex')}`;
  const set = [1, next.map((key, i) => [i + 2, publicBytes(key)])];
  const renewal = encode([1, cluster, 'bob', Buffer.alloc(16, 2), 2, 'cluster.signers', { number: set[0], nodes: set[1] }]);
  const link = appointer ? encode([renewal, sign(appointer, renewal)]) : encode([4, set, [[1, sign(endorser, 'conclave signers v1\n', cluster, encode(set))]]]);
  const envelope = encode([1, cluster, 'ada', Buffer.alloc(16, 1), 2, 'ballot.cast', { poll: 'tea', answers: [{ q: 'tea', a: 'yes' }] }]);
  const signature = sign(author, envelope);
  const leaf = encode([1, 1, 7, 0, 1000, 'ok', sha256(envelope), signature, sha256('')]);
  const extra = encode([2, leaf, encode([genesis, sign(author, genesis)]), encode([envelope, signature]), null, [link]]);
  const text = `${origin}\n1\n${sha256(Buffer.of(0), leaf).toString('base64')}\n`;
  const line = (name, type, key, time, signed) => `— ${name} ${Buffer.concat([
    sha256(`${name}\n`, Buffer.from([type]), publicBytes(key)).subarray(0, 4), time, signed]).toString('base64')}\n`;
  const seconds = Buffer.from('0000000000000005', 'hex');
  const cosigned = next.slice(0, 2).map((key, i) => line(`${origin}/${i + 2}`, 4, key, seconds, sign(key, 'cosignature/v1\ntime 5\n', text)));
  return `c2sp.org/tlog-proof@v1\nextra ${Buffer.from(extra).toString('base64')}\nindex 0\n\n${text}\n${line(origin, 1, next[0], Buffer.alloc(0), sign(next[0], text))}${cosigned.join('')}`;
}
