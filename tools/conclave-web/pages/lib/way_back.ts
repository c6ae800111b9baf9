// What the pages know about a member's way back in, for the day on which this browser forgets them.
import { followed } from './followed.ts';
import { storedName } from './root.ts';
import { ifAllowed, isBorrowed } from './storage.ts';

const { changed, useChanges } = followed();

const nameOf = (member: string) => storedName(`conclave-way-back-due ${member}`);

/** Notes whether a member who joins here has yet to keep a way back, or to decline it. */
export function setWayBackDue(member: string, isDue: boolean) {
  ifAllowed(() => {
    if (isDue) localStorage.setItem(nameOf(member), '');
    else localStorage.removeItem(nameOf(member));
  });
  changed();
}

/** Returns true while that last step of joining is open. */
export function useWayBackDue(member: string) {
  useChanges();
  return !isBorrowed() && ifAllowed(() => localStorage.getItem(nameOf(member))) !== null;
}

/**
 * Returns the subject of the mail in which members keep their code. It is not translated, because
 * the browser that tells them to search for it may have another language.
 */
export const codeSubject = (assembly: string) => `Conclave code: ${assembly}`;
