// Casts ballots. A ballot is signed once and stored in the browser. The same bytes are sent until
// the cluster has decided the command, also after a reload of the page, and from other windows. It
// names the ballot that the member saw, so it is refused if she has voted elsewhere meanwhile.
import type * as Api from 'conclave-client/answers.ts';
import { orNull, Problem } from 'conclave-client/problem.ts';
import { isOutdated, isOvertaken, knowsReplaces } from 'conclave-client/revote.ts';
import { useEffect, useState } from 'preact/hooks';
import { gateway, get } from './api.ts';
import {
  allPending,
  commandOf,
  dropDraft,
  dropPending,
  keepPending,
  readPending,
  unconfirmed,
  type Entries,
  type Pending,
} from './draft.ts';
import { answersOf, withdrawingVetoes } from './entries.ts';
import { identity } from './keys.ts';
import { errorOf } from './problem.ts';
import { signFor, submitSigned } from './sign.ts';

/**
 * `encrypting`: a hidden ballot is being made, or waits for the poll's key. `waiting`: the cluster
 * has not answered yet, so the outcome is unknown. `refused`: the ballot had no effect.
 */
export type Cast = {
  state: 'encrypting' | 'sending' | 'waiting' | 'counted' | 'refused';
  pending: Pending;
  problem?: Problem;
  /** The finished part of a secret ballot, up to 1. */
  fraction?: number;
};

/** For so long after her tap, the member counts as voting right now. */
const PRESENT_MS = 10_000;

/** The latest ballot of each poll that this window sent. */
const casts = new Map<string, Cast>();
const listeners = new Set<() => void>();

const keyOf = (member: string, poll: string) => `${member} ${poll}`;

function become(cast: Cast) {
  const key = keyOf(cast.pending.member, cast.pending.poll);
  casts.set(key, cast);
  if (cast.state === 'counted' || cast.state === 'refused') unconfirmed.delete(key);
  else unconfirmed.add(key);
  for (const listener of [...listeners]) listener();
}

/**
 * Sends a signed ballot until it is decided. If another one has just overtaken it, `renew` may sign
 * it anew, and then returns true.
 */
async function deliver(pending: Pending, renew?: (problem: Problem) => boolean) {
  const known = casts.get(keyOf(pending.member, pending.poll));
  if (known?.pending.command === pending.command) return; // this window is already sending it
  become({ state: 'sending', pending });
  const command = commandOf(pending);
  for (;;) {
    try {
      // Other windows also send the stored ballot, so copies may exist even at the first attempt.
      await submitSigned(command, {
        hasCopies: true,
        onRetry: (problem) => become({ state: 'waiting', pending, problem }),
      });
      dropDraft(pending.member, pending.poll);
      dropPending(pending);
      become({ state: 'counted', pending });
      return;
    } catch (error) {
      const problem = error instanceof Problem ? error : new Problem({ detail: String(error) });
      if (problem.isTemporary) continue;
      // Another member's ballot stays, so that they see the refusal when they return.
      if ((await identity())?.member === pending.member) dropPending(pending);
      if (isOvertaken(problem, command) && renew?.(problem)) return;
      if (isOutdated(problem)) dropDraft(pending.member, pending.poll);
      if (problem.code === 'unknown_outcome')
        dismiss(pending.member, pending.poll); // the page then shows the ballot that counts, if any
      else become({ state: 'refused', pending, problem });
      return;
    }
  }
}

const askBeforeLeaving = (event: Event) => event.preventDefault();

/** Returns a function for `deliver` that signs anew, but only while the member is present. */
function whilePresent(signAnew: (problem: Problem) => void) {
  const until = Date.now() + PRESENT_MS;
  return (problem: Problem) => {
    const isPresent = Date.now() < until;
    if (isPresent) signAnew(problem);
    return isPresent;
  };
}

/**
 * Encrypts a ballot as soon as the poll has its key. Only the encrypted ballot is stored. Without
 * `seen`, it replaces whichever ballot counts.
 */
async function castHidden(
  poll: Api.Poll,
  member: string,
  entries: Entries,
  seen?: Api.Ballot | null,
) {
  if (casts.get(keyOf(member, poll.id))?.state === 'encrypting') return; // a second tap
  const ballot = { member, poll: poll.id, title: poll.title };
  const shown = poll.hidden?.mode === 'sealed' ? entries : undefined;
  const pending = { ...ballot, command: '', entries: shown };
  const onProgress = (fraction: number) => become({ state: 'encrypting', pending, fraction });
  const renew = whilePresent(() => void castHidden(poll, member, entries));
  onProgress(0);
  addEventListener('beforeunload', askBeforeLeaving);
  try {
    const { encryptFor } = await import('./poll_key.ts');
    const body = await encryptFor(
      poll,
      member,
      answersOf(poll.questions, entries),
      onProgress,
      seen,
    );
    const signed = keepPending(ballot, await signFor(member, 'ballot.cast', body));
    deliver({ ...signed, entries: shown }, seen === undefined ? undefined : renew);
  } catch (error) {
    const problem =
      error instanceof Problem ? error : new Problem({ code: '', detail: errorOf(error).message });
    become({ state: 'refused', pending, problem });
  }
  if (![...casts.values()].some(({ state }) => state === 'encrypting'))
    removeEventListener('beforeunload', askBeforeLeaving);
}

/** Signs a ballot, stores it in the browser, and sends it. The page shows the ballot `seen`. */
export async function cast(
  poll: Api.Poll,
  member: string,
  entries: Entries,
  seen: Api.Ballot | null,
) {
  if (poll.hidden) return castHidden(poll, member, entries, seen);
  const answers = withdrawingVetoes(answersOf(poll.questions, entries), seen);
  const ballot = { member, poll: poll.id, title: poll.title, entries };
  const signReplacing = async (index?: string) => {
    const replaces = (await knowsReplaces(gateway)) ? Number(index ?? 0) : undefined;
    const body = { poll: poll.id, answers, replaces };
    return keepPending(ballot, await signFor(member, 'ballot.cast', body));
  };
  const pending = await signReplacing(seen?.index);
  const renew = whilePresent((problem) => {
    signReplacing(problem.reply?.details?.entry).then(deliver, () =>
      become({ state: 'refused', pending, problem }),
    );
  });
  deliver(pending, renew);
}

/** Forgets the outcome of the last ballot, so that the form appears again. */
export function dismiss(member: string, poll: string) {
  casts.delete(keyOf(member, poll));
  unconfirmed.delete(keyOf(member, poll));
  for (const listener of [...listeners]) listener();
}

/** Forgets a ballot if it was counted, so that its poll appears again at the next visit. */
export function dismissCounted(member: string, poll: string) {
  if (casts.get(keyOf(member, poll))?.state === 'counted') dismiss(member, poll);
}

/**
 * Resends all ballots whose outcome was unknown when their page was closed. Returns those that do
 * not count, because the member has voted since.
 */
export async function resume(member: string) {
  const all = allPending(member);
  await Promise.all(all.map((pending) => deliver(pending)));
  return all.filter(({ poll }) => isOutdated(casts.get(keyOf(member, poll))?.problem));
}

/** Resends an absent member's first ballots. Any other could replace a later vote unnoticed. */
export async function resumeFirst(member: string) {
  for (const pending of allPending(member)) {
    const ballot = await orNull(
      get('polls/{poll}/ballots/{member}', { poll: pending.poll, member }),
    );
    if (!ballot) deliver(pending);
  }
}

/** Returns the state of the ballot that the member is casting, or undefined. */
export function useCast(member: string, poll: string): Cast | undefined {
  const [, render] = useState(0);
  useEffect(() => {
    const listener = () => render((count) => count + 1);
    const look = () => {
      // This also runs after another window has signed a ballot, so that this window sends it too.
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
