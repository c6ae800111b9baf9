// Casts ballots. A ballot is signed once and stored in the browser. The same bytes are sent until
// the cluster has decided the command, also after a reload of the page, and from other windows.
import type * as Api from 'conclave-client/answers.ts';
import { orNull, Problem } from 'conclave-client/problem.ts';
import { useEffect, useState } from 'preact/hooks';
import { get } from './api.ts';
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
import { answersOf } from './entries.ts';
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

/** Sends a signed ballot until it is decided. */
async function deliver(pending: Pending) {
  const known = casts.get(keyOf(pending.member, pending.poll));
  if (known?.pending.command === pending.command) return; // this window is already sending it
  become({ state: 'sending', pending });
  for (;;) {
    try {
      // Other windows also send the stored ballot, so copies may exist even at the first attempt.
      await submitSigned(commandOf(pending), {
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
      if (problem.code === 'unknown_outcome')
        dismiss(pending.member, pending.poll); // the page then shows the ballot that counts, if any
      else become({ state: 'refused', pending, problem });
      return;
    }
  }
}

const askBeforeLeaving = (event: Event) => event.preventDefault();

/** Encrypts a ballot as soon as the poll has its key. Only the encrypted ballot is stored. */
async function castHidden(poll: Api.Poll, member: string, entries: Entries) {
  if (casts.get(keyOf(member, poll.id))?.state === 'encrypting') return; // a second tap
  const ballot = { member, poll: poll.id, title: poll.title };
  const shown = poll.hidden?.mode === 'sealed' ? entries : undefined;
  const pending = { ...ballot, command: '', entries: shown };
  const onProgress = (fraction: number) => become({ state: 'encrypting', pending, fraction });
  onProgress(0);
  addEventListener('beforeunload', askBeforeLeaving);
  try {
    const { encryptFor } = await import('./poll_key.ts');
    const body = await encryptFor(poll, member, answersOf(poll.questions, entries), onProgress);
    deliver({ ...keepPending(ballot, await signFor(member, 'ballot.cast', body)), entries: shown });
  } catch (error) {
    const problem =
      error instanceof Problem ? error : new Problem({ code: '', detail: errorOf(error).message });
    become({ state: 'refused', pending, problem });
  }
  if (![...casts.values()].some(({ state }) => state === 'encrypting'))
    removeEventListener('beforeunload', askBeforeLeaving);
}

/** Signs a ballot, stores it in the browser, and sends it. */
export async function cast(poll: Api.Poll, member: string, entries: Entries) {
  if (poll.hidden) return castHidden(poll, member, entries);
  const answers = answersOf(poll.questions, entries);
  const command = await signFor(member, 'ballot.cast', { poll: poll.id, answers });
  deliver(keepPending({ member, poll: poll.id, title: poll.title, entries }, command));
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

/** Resends all ballots whose outcome was unknown when their page was closed. */
export function resume(member: string) {
  allPending(member).forEach(deliver);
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
