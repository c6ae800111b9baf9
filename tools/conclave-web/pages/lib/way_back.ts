// What the pages know about a member's way back in, for the day on which this browser forgets them.
import { useEffect, useState } from 'preact/hooks';
import { storedName } from './root.ts';
import { ifAllowed, isBorrowed } from './storage.ts';

const listeners = new Set<() => void>();

const nameOf = (member: string) => storedName(`conclave-way-back-due ${member}`);

/** Notes whether a member who joins here has yet to keep a way back, or to decline it. */
export function setWayBackDue(member: string, isDue: boolean) {
  ifAllowed(() => {
    if (isDue) localStorage.setItem(nameOf(member), '');
    else localStorage.removeItem(nameOf(member));
  });
  for (const listener of [...listeners]) listener();
}

/** Returns true while that last step of joining is open. */
export function useWayBackDue(member: string) {
  const [, render] = useState(0);
  useEffect(() => {
    const listener = () => render((count) => count + 1);
    listeners.add(listener);
    return () => {
      listeners.delete(listener);
    };
  }, []);
  return !isBorrowed() && ifAllowed(() => localStorage.getItem(nameOf(member))) !== null;
}

/**
 * Returns the subject of the mail in which members keep their code. It is not translated, because
 * the browser that tells them to search for it may have another language.
 */
export const codeSubject = (assembly: string) => `Conclave code: ${assembly}`;
