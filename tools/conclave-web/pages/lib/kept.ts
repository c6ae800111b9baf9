// Stores values in this browser that must survive a reload: unsent texts, and marks of the items
// that the reader has seen.
import { useEffect, useState } from 'preact/hooks';
import { storedName } from './root.ts';

const keyOf = (name: string) => storedName(`conclave-${name}`);

/** Returns the stored value, or null if there is none. */
export function readKept<T>(name: string): T | null {
  try {
    return JSON.parse(localStorage.getItem(keyOf(name)) ?? 'null') as T | null;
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
    if (value === null) localStorage.removeItem(keyOf(name));
    else localStorage.setItem(keyOf(name), JSON.stringify(value));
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
  const [state, setState] = useState(() => ({ name, value: readKept<T>(name) }));
  const current = state.name === name ? state.value : readKept<T>(name);
  useEffect(() => {
    const follow = ({ key }: StorageEvent) => {
      if (key === keyOf(name)) setState({ name, value: readKept<T>(name) });
    };
    addEventListener('storage', follow);
    return () => removeEventListener('storage', follow);
  }, [name]);
  return [
    current ?? standard,
    (value) => {
      keep(name, value);
      setState({ name, value });
    },
  ];
}
