// Finds the signer set of a checkpoint: the nodes of the genesis command, or a later set that links put in force (docs/reference/RECORD.md, "Signers").
import { encode } from '@msgpack/msgpack';
import { check, isEqual, isSigned, join, sha256, toHex, unpack, unpackShortest } from './bytes.ts';

/** `keys` are the public keys by node id. `byChair` is true if a chair put a set in force. */
export type Signers = {
  cluster: Uint8Array;
  id: string;
  number: number;
  keys: Map<number, Uint8Array>;
  chair: Uint8Array;
  byChair: boolean;
};

const KIND = 5;
const BODY = 6;

function keysOf(nodes: [number, Uint8Array][]) {
  const keys = new Map(nodes);
  check(
    nodes.every(([id], i) => i === 0 || id > nodes[i - 1][0]),
    'a signer set is not in the order of its nodes',
  );
  check(
    new Set([...keys.values()].map(toHex)).size === nodes.length,
    'a signer set has a key twice',
  );
  return keys;
}

/** Reads the genesis command, whose hash is the cluster's id. */
export async function firstSigners(genesis: Uint8Array): Promise<Signers> {
  const [envelope, signature] = unpack(genesis, 'the genesis command');
  const parts = unpack(envelope, 'the envelope of the genesis command');
  const { nodes, chair } = parts[BODY];
  check(
    ['genesis', 'cluster.restore'].includes(parts[KIND]),
    'the receipt does not begin with a genesis command',
  );
  check(
    await isSigned(chair.key, signature, envelope),
    'the genesis command is not signed by its chair',
  );
  const cluster = (await sha256(envelope)).slice(0, 16);
  const keys = new Map(
    nodes.filter((node: any[]) => node[3]).map((node: any[]) => [node[0], node[3]]),
  );
  return { cluster, id: toHex(cluster), number: 0, keys, chair: chair.key, byChair: false };
}

/** Applies a command with which a chair put the next set in force. */
async function followChair(signers: Signers, [envelope, signature]: Uint8Array[]) {
  const parts = unpack(envelope, 'a link to the signers');
  check(
    parts[KIND] === 'cluster.signers' && isEqual(parts[1], signers.cluster),
    'a link to the signers is another command',
  );
  check(
    await isSigned(signers.chair, signature, envelope),
    'the signers were put in force by another chair than the first, whose key is not in the receipt',
  );
  return { ...parts[BODY], byChair: true };
}

/** Applies a link that a majority of the present set has signed. */
async function followMajority(signers: Signers, [type, set, endorsements]: any[]) {
  check(type === 4 && Array.isArray(endorsements), 'a link to the signers has an unknown form');
  const message = join('conclave signers v1\n', signers.cluster, encode(set));
  const valid = new Set();
  for (const [id, signature] of endorsements) {
    const key = signers.keys.get(id);
    if (!key) continue;
    check(
      await isSigned(key, signature, message),
      `the signature of node ${id} under the next signers is wrong`,
    );
    valid.add(id);
  }
  check(
    2 * valid.size > signers.keys.size,
    'the signers are not endorsed by a majority of those before them',
  );
  return { number: set[0], nodes: set[1], byChair: signers.byChair };
}

/** Returns the signers to which a link leads. */
export async function nextSigners(signers: Signers, bytes: Uint8Array): Promise<Signers> {
  const link = unpackShortest(bytes, 'a link to the signers');
  const { number, nodes, byChair } = await (link[0] instanceof Uint8Array
    ? followChair(signers, link)
    : followMajority(signers, link));
  check(number > signers.number, 'a signer set has a lower number than the one before it');
  return { ...signers, number, keys: keysOf(nodes), byChair };
}
