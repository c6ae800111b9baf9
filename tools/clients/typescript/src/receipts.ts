// Fetches, verifies and stores the receipts of programs (docs/reference/RECORD.md, "Receipts").
import { decode, encode } from '@msgpack/msgpack';
import { fromBase64, sha256, toHex, toPaddedBase64 } from './bytes.ts';
import { readTextOrNull, writeNew } from './files.ts';
import type { Gateway } from './gateway.ts';
import { receiptFile } from './receipt_file.ts';
import { check } from './verify/checks.ts';
import { verifyReceipt, type Expectations, type Proof } from './verify/receipt.ts';
import { asMap, asText } from './verify/values.ts';

const COMMAND = 3; // the place of the command in the line `extra`

/** Where a command is in the log. Replies and ballots have these fields. */
export type Place = { index: string; position: string; code?: string };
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
  { index, position, code }: Place,
  expected: Expectations,
): Promise<Receipt> {
  const { receipt } = await gateway.get('record/receipt', { index, position });
  const proof = await verifyReceipt(receipt, cluster, expected);
  check(
    proof.index === Number(index) &&
      proof.position === Number(position) &&
      proof.code === (code ?? proof.code),
    'the receipt shows another place or result than the reply',
  );
  return { text: expected.command ? withCommand(receipt, expected.command) : receipt, proof };
}

function nameOf({ command, code, index, position }: Proof) {
  const isBallot = command?.kind === 'ballot.cast' && code === 'ok';
  const poll = isBallot ? asText(asMap(command.body).poll) : (command?.kind ?? 'entry');
  const name = receiptFile({ poll, member: command?.author ?? 'log', index, position });
  // A refused command can have any text as its kind. Ids may have a colon, which Windows forbids.
  return name.replace(process.platform === 'win32' ? /[^\w.+-]/g : /[^\w.+:-]/g, '_');
}

/** Writes a receipt, and returns its path. If another text has that name, adds a hash to it. */
export async function storeReceipt({ text, proof }: Receipt, directory: string) {
  const first = `${directory || '.'}/${nameOf(proof)}`;
  const hash = toHex(await sha256(text)).slice(0, 16);
  const isTaken = ((await readTextOrNull(first)) ?? text) !== text;
  const file = isTaken ? first.replace(/\.tlog-proof$/, `-${hash}$&`) : first;
  if ((await readTextOrNull(file)) !== text) await writeNew(file, text);
  return file;
}
