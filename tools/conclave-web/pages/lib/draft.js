// Stores drafts of ballots, and signed ballots whose outcome is not known.
//
// Both are in localStorage, because it is synchronous. So nothing is lost if the page is closed.
import { useEffect, useRef, useState } from 'preact/hooks';
import { fromBase64, toBase64 } from './keys.js';
import { storedName } from './root.js';

/** The voter's entries for one question. `a` is '' if the question is not answered. For a question with options, `a` has the approved options, the
 * places of a ranking, or the score of each option as text, and there is a veto and a review for each option.
 * @typedef {{a: any, why: string, veto: boolean, review: string, vetoes?: string[], reviews?: Record<string, string>}} Entry */
/** The entries of a ballot, by question. @typedef {Record<string, Entry>} Entries */
/** A signed ballot that was sent, or is about to be. @typedef {{member: string, poll: string, title: string, command: string, entries: Entries}} Pending */

const DRAFT = 'conclave-draft';
const PENDING = 'conclave-ballot';

/** @param {string} kind @param {string} member @param {string} poll */
const nameOf = (kind, member, poll) => storedName(`${kind} ${member} ${poll}`);

/** @param {string} name @returns {any} */
function read(name) {
  try {
    return JSON.parse(localStorage.getItem(name) ?? 'null');
  } catch {
    return null; // the browser forbids storage, or the text is not from this module
  }
}

/** @param {string} member @param {string} poll @returns {Entries | null} */
export const readDraft = (member, poll) => read(nameOf(DRAFT, member, poll));

/** Stores a draft. Returns false if the browser cannot store it. @param {string} member @param {string} poll @param {Entries | null} entries */
export function saveDraft(member, poll, entries) {
  try {
    if (entries) localStorage.setItem(nameOf(DRAFT, member, poll), JSON.stringify(entries));
    else localStorage.removeItem(nameOf(DRAFT, member, poll));
    return true;
  } catch {
    return false;
  }
}

/** @param {string} member @param {string} poll @returns {Pending | null} */
export const readPending = (member, poll) => read(nameOf(PENDING, member, poll));

/** Stores a signed ballot until it is decided. Throws if the browser cannot store it. Then the ballot must not be sent.
 * @param {Omit<Pending, 'command'>} ballot @param {Uint8Array<ArrayBuffer>} command @returns {Pending} */
export function keepPending(ballot, command) {
  const pending = { ...ballot, command: toBase64(command) };
  localStorage.setItem(nameOf(PENDING, ballot.member, ballot.poll), JSON.stringify(pending));
  return pending;
}

/** Removes a signed ballot, unless another window has signed a later one for the poll. @param {Pending} pending */
export function dropPending(pending) {
  const name = nameOf(PENDING, pending.member, pending.poll);
  if (read(name)?.command === pending.command) localStorage.removeItem(name);
}

/** @param {Pending} pending */
export const commandOf = (pending) => fromBase64(pending.command);

/** Returns all ballots of the member whose outcome is not known. @param {string} member @returns {Pending[]} */
export function allPending(member) {
  try {
    return Object.keys(localStorage).filter((name) => name.startsWith(nameOf(PENDING, member, ''))).map(read).filter(Boolean);
  } catch {
    return [];
  }
}

/** Returns the member's draft for a poll, or null, and a function that changes it. All windows share the draft.
 * @param {string} member @param {string} poll @returns {[Entries | null, (entries: Entries | null) => boolean]} */
export function useDraft(member, poll) {
  const [, render] = useState(0);
  const changed = () => render((count) => count + 1);
  const draft = useRef(/** @type {Entries | null | undefined} */ (undefined));
  if (draft.current === undefined) draft.current = readDraft(member, poll);
  useEffect(() => {
    const follow = (/** @type {StorageEvent} */ { key }) => {
      if (key !== nameOf(DRAFT, member, poll)) return;
      draft.current = readDraft(member, poll);
      changed();
    };
    addEventListener('storage', follow);
    return () => removeEventListener('storage', follow);
  }, [member, poll]);
  const set = (/** @type {Entries | null} */ entries) => {
    draft.current = entries;
    changed();
    return saveDraft(member, poll, entries);
  };
  return [draft.current, set];
}
