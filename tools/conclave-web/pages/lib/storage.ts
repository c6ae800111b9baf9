// Says whose tab this is, and where that member's values are stored.
//
// Each tab keeps to one member, whatever other tabs do. The values of the browser's first member
// have plain names, as in releases that knew only one member. Those of a guest, who has borrowed
// the device, are only in memory.
import { storedName } from './root.ts';

const MEMBER = storedName('conclave-member');
const FIRST = storedName('conclave-first-member');
/** While this is stored, new tabs ask who it is, because a guest may have opened them. */
const LENT = storedName('conclave-lent');

type Store = Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>;
let memory: Store | null = null;

export const isBorrowed = () => memory !== null;
/** Use these two in place of localStorage and sessionStorage. */
export const browserStore = (): Store => memory ?? localStorage;
export const tabStore = (): Store => memory ?? sessionStorage;

/** Returns null if the browser forbids storage. */
export function ifAllowed<T>(use: () => T) {
  try {
    return use();
  } catch {
    return null;
  }
}

let member = ifAllowed(() => sessionStorage.getItem(MEMBER) ?? localStorage.getItem(LENT));

/** Returns the member of this tab, '' if the tab must ask, or null if it is new. */
export const tabMember = () => member;

export const firstMember = () => ifAllowed(() => localStorage.getItem(FIRST));

export function setTabMember(id: string) {
  member = id;
  ifAllowed(() => {
    sessionStorage.setItem(MEMBER, id);
    if (!id) return;
    localStorage.removeItem(LENT);
    localStorage.setItem(MEMBER, id);
    if (!firstMember()) localStorage.setItem(FIRST, id);
  });
}

/** Returns the name of a value of this tab's member. A new tab assumes the latest member. */
export function personal(name: string) {
  if (memory) return name;
  const owner = member || ifAllowed(() => localStorage.getItem(MEMBER));
  return owner === firstMember() ? name : `${name} of ${owner}`;
}

/** Keeps later values in `values`. After a reload the tab asks, so no guest acts as the owner. */
export function storeNothing(values: Map<string, string>) {
  setTabMember('');
  ifAllowed(() => localStorage.setItem(LENT, ''));
  memory = {
    getItem: (name) => values.get(name) ?? null,
    setItem: (name, value) => values.set(name, value),
    removeItem: (name) => values.delete(name),
  };
}

/** Uses the browser's storage again, after a guest has given the device back. */
export function storeAgain() {
  memory = null;
}
