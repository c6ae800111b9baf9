// Stores values in this browser that must survive a reload: unsent texts, and marks of the items
// that the reader has seen. Each member has their own.
import { useEffect, useState } from 'preact/hooks';
import { storedName } from './root.ts';
import { browserStore, personal } from './storage.ts';

/** What this browser has verified about the cluster holds for all who use it, also for guests. */
const isCommon = (name: string) => /^(anchor|trustees|round) /.test(name);

const keyOf = (name: string) => storedName(`conclave-${isCommon(name) ? name : personal(name)}`);

/** Returns the stored value, or null if there is none. */
export function readKept<T>(name: string): T | null {
  try {
    const common = isCommon(name) ? localStorage.getItem(keyOf(name)) : null;
    return JSON.parse(browserStore().getItem(keyOf(name)) ?? common ?? 'null') as T | null;
  } catch {
    return null; // the browser forbids storage, or the text is not from this module
  }
}

/**
 * Stores a value. Returns false if the browser cannot store it.
 * @param value null removes it
 */
export function keep(name: string, value: unknown) {
  try {
    if (value === null) browserStore().removeItem(keyOf(name));
    else browserStore().setItem(keyOf(name), JSON.stringify(value));
    return true;
  } catch {
    return false;
  }
}

/**
 * Like useState, but the value is stored in this browser and shared by all windows. Setting null
 * removes it.
 */
export function useKept<T>(name: string, standard: T): [T, (value: T | null) => void] {
  const key = keyOf(name);
  const [state, setState] = useState(() => ({ key, value: readKept<T>(name) }));
  const current = state.key === key ? state.value : readKept<T>(name);
  useEffect(() => {
    const follow = (event: StorageEvent) => {
      if (event.key === key) setState({ key, value: readKept<T>(name) });
    };
    addEventListener('storage', follow);
    return () => removeEventListener('storage', follow);
  }, [key]);
  return [
    current ?? standard,
    (value) => {
      keep(name, value);
      setState({ key, value });
    },
  ];
}
