// Fetches, verifies and stores the receipts of programs (docs/reference/RECORD.md, "Receipts").
import { decode, encode } from '@msgpack/msgpack';
import { fromBase64, sha256, toHex, toPaddedBase64 } from './bytes.ts';
import { readTextOrNull, writeNew } from './files.ts';
import type { Gateway } from './gateway.ts';
import { refusal } from './problem.ts';
import { receiptFile } from './receipt_file.ts';
import { check, NotProven } from './verify/checks.ts';
import { NOT_ANCHORED, verifyReceipt, type Proof } from './verify/receipt.ts';
import { asMap, asText } from './verify/values.ts';

const COMMAND = 3; // the place of the command in the line `extra`

/**
 * Where a command is in the log. Replies and ballots have these fields. If there is a `command`
 * (the signed bytes in base64url), the receipt must prove these bytes.
 */
export type Place = { index: string; position: string; code?: string; command?: string };
export type Receipt = { text: string; proof: Proof };

/** Adds the command to its receipt, because nodes leave out a large one. */
const withCommand = (text: string, command: Uint8Array) =>
  text.replace(/^extra (.*)$/m, (_, base64: string) => {
    const extra = decode(fromBase64(base64)) as unknown[];
    extra[COMMAND] = command;
    return `extra ${toPaddedBase64(encode(extra))}`;
  });

/** Returns the receipt for a place. Throws NotProven if it proves anything else. */
export async function fetchReceipt(
  gateway: Gateway,
  cluster: string,
  { index, position, code, command: signed }: Place,
  trusted?: Uint8Array[],
  anchor?: string,
): Promise<Receipt> {
  const command = signed === undefined ? undefined : fromBase64(signed);
  const { receipt } = await gateway.get('record/receipt', { index, position });
  const proof = await verifyReceipt(receipt, cluster, { trusted, anchor, command });
  check(!proof.beforeAnchor, NOT_ANCHORED);
  check(
    proof.index === Number(index) &&
      proof.position === Number(position) &&
      proof.code === (code ?? proof.code),
    'the receipt shows another place or result than the reply',
  );
  return { text: command ? withCommand(receipt, command) : receipt, proof };
}

function nameOf({ command, code, index, position }: Proof) {
  const isBallot = command?.kind === 'ballot.cast' && code === 'ok';
  const poll = isBallot ? asText(asMap(command.body).poll) : (command?.kind ?? 'entry');
  const name = receiptFile({ poll, member: command?.author ?? 'log', index, position });
  // A refused command can have any text as its kind. Ids may have a colon, which Windows forbids.
  return name.replace(process.platform === 'win32' ? /[^\w.+-]/g : /[^\w.+:-]/g, '_');
}

/** Writes a receipt, unless it is there already, and returns its path. It never replaces a file. */
export async function storeReceipt(
  { text, proof }: Receipt,
  directory: string,
  trusted?: Uint8Array[],
) {
  const file = `${directory || '.'}/${nameOf(proof)}`;
  const stored = await readTextOrNull(file);
  if (stored === null) {
    await writeNew(file, text);
    return file;
  }
  const former = await verifyReceipt(stored, proof.cluster, { trusted }).catch((error: unknown) => {
    if (error instanceof NotProven) return null;
    throw error;
  });
  if (former?.envelope === proof.envelope && former.code === proof.code) return file;
  const beside = file.replace(/\.tlog-proof$/, `-${toHex(await sha256(text)).slice(0, 16)}$&`);
  if ((await readTextOrNull(beside)) === null) await writeNew(beside, text);
  if (former?.index === proof.index && former.position === proof.position)
    throw refusal('fork', `${file} and ${beside} contradict each other: give both to the chairs`);
  return beside;
}
