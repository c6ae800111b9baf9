// Casts ballots. A ballot is signed once and stored in the browser. The same bytes are sent until the cluster has decided the command, also
// after a reload of the page, and from other windows.
import { useEffect, useState } from 'preact/hooks';
import { Problem } from './api.js';
import { allPending, commandOf, dropPending, keepPending, readPending, saveDraft } from './draft.js';
import { sign, submitSigned } from './sign.js';

/** @typedef {import('./draft.js').Pending} Pending */
/** `waiting`: the cluster has not answered yet, so the outcome is unknown. `refused`: the ballot had no effect.
 * @typedef {{state: 'sending' | 'waiting' | 'counted' | 'refused', pending: Pending, problem?: Problem}} Cast */

/** The latest ballot of each poll that this window sent. @type {Map<string, Cast>} */
const casts = new Map();
/** @type {Set<() => void>} */
const listeners = new Set();

/** @param {string} member @param {string} poll */
const keyOf = (member, poll) => `${member} ${poll}`;

/** @param {Cast} cast */
function become(cast) {
  casts.set(keyOf(cast.pending.member, cast.pending.poll), cast);
  for (const listener of [...listeners]) listener();
}

/** Sends a signed ballot until it is decided. @param {Pending} pending */
async function deliver(pending) {
  const known = casts.get(keyOf(pending.member, pending.poll));
  if (known?.pending.command === pending.command) return; // this window is already sending it
  become({ state: 'sending', pending });
  for (;;) {
    try {
      // Other windows send a stored ballot too, so even the first attempt of this window may not be the only one.
      await submitSigned(commandOf(pending), { hasCopies: true, onRetry: (problem) => become({ state: 'waiting', pending, problem }) });
      saveDraft(pending.member, pending.poll, null);
      dropPending(pending);
      become({ state: 'counted', pending });
      return;
    } catch (error) {
      const problem = error instanceof Problem ? error : new Problem({ detail: String(error) });
      if (problem.isTemporary) continue;
      dropPending(pending);
      if (problem.code === 'unknown_outcome') dismiss(pending.member, pending.poll); // the page then shows the ballot that counts, if any
      else become({ state: 'refused', pending, problem });
      return;
    }
  }
}

/** Signs a ballot, stores it in the browser, and sends it.
 * @param {Omit<Pending, 'command'>} ballot @param {Record<string, any>[]} answers as in docs/reference/PROTOCOL.md */
export async function cast(ballot, answers) {
  const command = await sign('ballot.cast', { poll: ballot.poll, answers });
  deliver(keepPending(ballot, command));
}

/** Forgets the outcome of the last ballot, so that the form appears again. @param {string} member @param {string} poll */
export function dismiss(member, poll) {
  casts.delete(keyOf(member, poll));
  for (const listener of [...listeners]) listener();
}

/** Resends all ballots whose outcome was unknown when their page was closed. @param {string} member */
export function resume(member) {
  allPending(member).forEach(deliver);
}

/** Returns the state of the ballot that the member is casting, or undefined. @param {string} member @param {string} poll @returns {Cast | undefined} */
export function useCast(member, poll) {
  const [, render] = useState(0);
  useEffect(() => {
    const listener = () => render((count) => count + 1);
    const look = () => { // also runs after another window has signed a ballot
      const pending = readPending(member, poll);
      if (pending) deliver(pending);
    };
    listeners.add(listener);
    addEventListener('storage', look);
    look();
    return () => {
      listeners.delete(listener);
      removeEventListener('storage', look);
    };
  }, [member, poll]);
  return casts.get(keyOf(member, poll));
}
