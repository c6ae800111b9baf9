// Stores drafts of ballots, and signed ballots whose outcome is not known.
//
// Both are in localStorage, because it is synchronous. So nothing is lost if the page is closed.
// But a sealed or secret answer is never stored, so its draft is only in the page's memory.
import type * as Api from 'conclave-client/answers.ts';
import { fromBase64, toBase64 } from 'conclave-client/bytes.ts';
import { useEffect, useRef, useState } from 'preact/hooks';
import { storedName } from './root.ts';
import { browserStore } from './storage.ts';

/**
 * The answer to one question, as the ballot form holds it. It is '' if the question is not
 * answered, "yes", "no", "abstain", or a score as text. For a question with options it can also be
 * the approved options, the places of a ranking, or the score of each option as text.
 */
export type Chosen = string | string[] | string[][] | Record<string, string>;
/** An expert's review. */
export type Verdict = Api.Review['verdict'];
/**
 * The voter's form inputs for one question. Questions with options use `vetoes` and `reviews`, the
 * others `veto` and `review`.
 */
export type Entry = {
  a: Chosen;
  why: string;
  veto: boolean;
  review: Verdict | '';
  vetoes?: string[];
  reviews?: Record<string, Verdict>;
};
/** The entries of a ballot, by question. */
export type Entries = Record<string, Entry>;
/**
 * A signed ballot that was sent, or is about to be. `command` is empty until a hidden ballot is
 * encrypted, and `entries` are missing if this page may not know or show them.
 */
export type Pending = {
  member: string;
  poll: string;
  title: string;
  command: string;
  entries?: Entries;
};

const DRAFT = 'conclave-draft';
const PENDING = 'conclave-ballot';

const nameOf = (kind: string, member: string, poll: string) =>
  storedName(`${kind} ${member} ${poll}`);

function read<T>(name: string): T | null {
  try {
    return JSON.parse(browserStore().getItem(name) ?? 'null') as T | null;
  } catch {
    return null; // the browser forbids storage, or the text is not from this module
  }
}

/** The drafts of hidden polls, by name. */
const unstored = new Map<string, Entries>();

const readDraft = (name: string) => unstored.get(name) ?? read<Entries>(name);

/** Returns false if the browser allows no storage. */
export function dropDraft(member: string, poll: string) {
  unstored.delete(nameOf(DRAFT, member, poll));
  try {
    browserStore().removeItem(nameOf(DRAFT, member, poll));
    return true;
  } catch {
    return false;
  }
}

/** Keeps a draft. Returns false if the browser cannot store it. */
export function saveDraft(member: string, poll: Api.PollSummary, entries: Entries) {
  const name = nameOf(DRAFT, member, poll.id);
  try {
    if (poll.hidden) unstored.set(name, entries);
    else browserStore().setItem(name, JSON.stringify(entries));
    return true;
  } catch {
    return false;
  }
}

/** The ballots of this window that are neither counted nor refused, by member and poll. */
export const unconfirmed = new Set<string>();

export const readPending = (member: string, poll: string): Pending | null =>
  read(nameOf(PENDING, member, poll));

/**
 * Stores a signed ballot until it is decided. Throws if the browser cannot store it. Then the
 * ballot must not be sent.
 */
export function keepPending(
  ballot: Omit<Pending, 'command'>,
  command: Uint8Array<ArrayBuffer>,
): Pending {
  const pending = { ...ballot, command: toBase64(command) };
  browserStore().setItem(nameOf(PENDING, ballot.member, ballot.poll), JSON.stringify(pending));
  return pending;
}

/** Removes a signed ballot, unless another window has signed a later one for the poll. */
export function dropPending(pending: Pending) {
  const name = nameOf(PENDING, pending.member, pending.poll);
  if (read<Pending>(name)?.command === pending.command) browserStore().removeItem(name);
}

export const commandOf = (pending: Pending) => fromBase64(pending.command);

/** Returns all ballots of the member whose outcome is not known. */
export function allPending(member: string): Pending[] {
  try {
    return Object.keys(localStorage)
      .filter((name) => name.startsWith(nameOf(PENDING, member, '')))
      .flatMap((name) => read<Pending>(name) ?? []);
  } catch {
    return [];
  }
}

/**
 * Returns the member's draft for a poll, or null, and a function that changes it. All windows share
 * a stored draft.
 */
export function useDraft(
  member: string,
  poll: Api.PollSummary,
): [Entries | null, (entries: Entries | null) => boolean] {
  const [, render] = useState(0);
  const changed = () => render((count) => count + 1);
  const draft = useRef<Entries | null | undefined>(undefined);
  const name = nameOf(DRAFT, member, poll.id);
  if (draft.current === undefined) draft.current = readDraft(name);
  useEffect(() => {
    const follow = ({ key }: StorageEvent) => {
      if (key !== name) return;
      draft.current = readDraft(name);
      changed();
    };
    addEventListener('storage', follow);
    return () => removeEventListener('storage', follow);
  }, [name]);
  const set = (entries: Entries | null) => {
    draft.current = entries;
    changed();
    return entries ? saveDraft(member, poll, entries) : dropDraft(member, poll.id);
  };
  return [draft.current, set];
}
