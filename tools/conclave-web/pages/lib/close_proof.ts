// Keeps the receipt of a poll's close, so that a restore cannot quietly run the vote again.
import { orNull } from 'conclave-client/problem.ts';
import { claimedLeaf } from 'conclave-client/verify/receipt.ts';
import { asMap } from 'conclave-client/verify/values.ts';
import { advanceAnchor } from './anchor.ts';
import { get } from './api.ts';
import { keepReceipt } from './receipts.ts';
import { notedTitle } from './tally.ts';

/** An officer's command is looked for among this many commands of its entry. */
const POSITIONS = 16;

/** Returns the receipt of the leader's closing, or of an officer's command, in a log entry. */
async function findClose(poll: string, index: string) {
  for (const position of [undefined, ...Array(POSITIONS).keys()]) {
    const text = (await orNull(get('record/receipt', { index, position })))?.receipt;
    if (!text) break;
    const { command, code } = (await advanceAnchor(text)) ?? {};
    const isCommand = command?.kind === 'poll.close' && asMap(command.body).id === poll;
    if ((isCommand && code === 'ok') || claimedLeaf(text).closes?.includes(poll))
      return { text, index, position: String(position ?? 0) };
  }
  return null;
}

export async function keepClose(id: string, poll: string, member: string) {
  const [{ title }, { items }] = await Promise.all([
    get('polls/{id}', { id: poll }),
    get('decisions', { poll }),
  ]);
  const [{ index, time }] = items;
  const close = await findClose(poll, index);
  const outcomes = items.map(({ tally }) => ({
    title: notedTitle(tally),
    words: tally.words?.summary ?? '',
  }));
  if (close) await keepReceipt({ ...close, id, poll, title, member, time, outcomes });
}
