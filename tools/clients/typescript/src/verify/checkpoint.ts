// Signed notes with the size and the root of the log's Merkle tree (docs/reference/RECORD.md,
// "Checkpoints"), and inclusion proofs.
import { isEqual, join, sha256 } from '../bytes.ts';
import { t } from '../words.ts';
import { check, fromPaddedBase64, isSigned, unknownForm } from './checks.ts';
import type { Signers } from './signers.ts';

const SIGNED = 1;
const COSIGNED = 4;
const KEY_ID_BYTES = 4;
const TIME_BYTES = 8;

const keyId = async (name: string, type: number, key: Uint8Array) =>
  (await sha256(name, '\n', [type], key)).slice(0, KEY_ID_BYTES);

/**
 * Checks a note, and returns its tree. `nodes` are the cosigners, and `time` is that of the last
 * signature (seconds since 1970).
 */
export async function openCheckpoint(
  note: string,
  signers: Signers,
): Promise<{ size: bigint; root: Uint8Array; nodes: number[]; time: number }> {
  const end = note.lastIndexOf('\n\n');
  const text = note.slice(0, end + 1);
  const lines = text.split('\n');
  const origin = `conclave/${signers.id}`;
  check(
    end > 0 && lines.length === 4 && lines[0] === origin,
    t('the checkpoint is not of this cluster'),
  );
  check(/^(0|[1-9]\d*)$/.test(lines[1]) && note.endsWith('\n'), unknownForm());
  let isIssued = false;
  const times = new Map<number, number>();
  for (const line of note.slice(end + 2, -1).split('\n')) {
    const [, name, base64] = /^— (\S+) (\S+)$/.exec(line) ?? [];
    check(name, t('a line of the checkpoint is no signature'));
    const bytes = fromPaddedBase64(base64);
    const issuer = name === origin && (await findIssuer(origin, bytes, signers));
    const [node, nodeKey] = [...signers.keys].find(([id]) => name === `${origin}/${id}`) ?? [];
    if (issuer) {
      check(
        await isSigned(issuer, bytes.slice(KEY_ID_BYTES), join(text)),
        t("the log's signature of the checkpoint is wrong"),
      );
      isIssued = true;
    } else if (node !== undefined && nodeKey) {
      times.set(node, await checkCosignature(name, nodeKey, bytes, text));
    } else {
      check(
        !name.startsWith(origin),
        t('the checkpoint was signed with a key that may not sign for this log'),
      );
    }
  }
  check(isIssued, t('the checkpoint is not signed by the log itself'));
  check(
    2 * times.size > signers.keys.size,
    t('the checkpoint is not final: only {signed} of {all} nodes have signed it', {
      signed: times.size,
      all: signers.keys.size,
    }),
  );
  return {
    size: BigInt(lines[1]),
    root: fromPaddedBase64(lines[2]),
    nodes: [...times.keys()].sort((a, b) => a - b),
    time: Math.max(...times.values()),
  };
}

/** Returns the key of the node that signed the note in the name of the log (`origin`). */
async function findIssuer(origin: string, bytes: Uint8Array, { keys }: Signers) {
  for (const key of keys.values()) {
    if (isEqual(await keyId(origin, SIGNED, key), bytes.slice(0, KEY_ID_BYTES))) return key;
  }
  return undefined;
}

/** Checks a cosignature (C2SP tlog-cosignature), and returns its time. */
async function checkCosignature(name: string, key: Uint8Array, bytes: Uint8Array, text: string) {
  const isKey =
    isEqual(await keyId(name, COSIGNED, key), bytes.slice(0, KEY_ID_BYTES)) &&
    bytes.length === KEY_ID_BYTES + TIME_BYTES + 64;
  check(isKey, t('the signature of {name} is by another key', { name }));
  const time = new DataView(bytes.buffer, bytes.byteOffset + KEY_ID_BYTES, TIME_BYTES).getBigUint64(
    0,
  );
  const message = join(`cosignature/v1\ntime ${time}\n`, text);
  check(
    await isSigned(key, bytes.slice(KEY_ID_BYTES + TIME_BYTES), message),
    t('the signature of {name} is wrong', { name }),
  );
  return Number(time);
}

/** Returns true if the proof shows that a leaf is in the tree (RFC 9162, section 2.1.3.2). */
export async function isIncluded(
  leaf: Uint8Array,
  index: bigint,
  path: Uint8Array[],
  { size, root }: { size: bigint; root: Uint8Array },
) {
  if (index >= size) return false;
  let [first, last] = [index, size - 1n];
  let hash = await sha256([0], leaf);
  for (const sibling of path) {
    if (last === 0n) return false;
    if (first % 2n === 1n || first === last) {
      hash = await sha256([1], sibling, hash);
      while (first % 2n === 0n && first !== 0n) [first, last] = [first / 2n, last / 2n];
    } else {
      hash = await sha256([1], hash, sibling);
    }
    [first, last] = [first / 2n, last / 2n];
  }
  return last === 0n && isEqual(hash, root);
}
