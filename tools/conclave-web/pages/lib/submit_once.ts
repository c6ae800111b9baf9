// Submits commands so that a command takes effect only once, even if the reader presses the button
// again.
//
// After a lost connection, the outcome of a command is unknown. So its signed bytes are stored for
// this tab. If the same member then submits the same contents, the same bytes are sent, and the
// cluster applies them only once.
import type * as Api from 'conclave-client/answers.ts';
import { fromBase64, toBase64 } from 'conclave-client/bytes.ts';
import { isTemporary } from 'conclave-client/problem.ts';
import type { Kind } from 'conclave-client/sign.ts';
import { keyText } from 'conclave-client/signer.ts';
import { identity } from './keys.ts';
import { storedName } from './root.ts';
import { sign, submitSigned } from './sign.ts';
import { tabStore } from './storage.ts';

/**
 * A second command of these kinds with the same contents has no further effect. So they are signed
 * anew for each attempt, because the state may have changed since the last one.
 */
const REPEATABLE = new Set([
  'comment.edit',
  'comment.hide',
  'comment.reopen',
  'comment.resolve',
  'comment.unhide',
  'delegation.set',
  'meeting.update',
  'meeting.set-occurrence',
  'meeting.attend',
  'member.update',
  'task.update',
]);

/**
 * Signs and submits: submitOnce('comment.add', {on: 'poll/lunch', body: 'Why?'}). Fields that are
 * undefined are left out.
 */
export async function submitOnce<K extends Kind>(kind: K, body: Api.Bodies[K]) {
  const given = Object.fromEntries(
    Object.entries<unknown>(body).filter(([, value]) => value !== undefined),
  );
  const signer = await identity();
  const name = storedName(
    `conclave-sent ${signer && keyText(signer.publicKey)} ${kind} ${JSON.stringify(given)}`,
  );
  const kept = REPEATABLE.has(kind) ? null : tabStore().getItem(name);
  const command = kept ? fromBase64(kept) : await sign(kind, given);
  tabStore().setItem(name, toBase64(command));
  try {
    const reply = await submitSigned(command, { hasCopies: kept !== null });
    tabStore().removeItem(name);
    return reply as Api.Reply & { result: Api.Results[K] };
  } catch (error) {
    if (!isTemporary(error)) tabStore().removeItem(name);
    throw error;
  }
}
