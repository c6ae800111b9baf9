// Stores values in this browser that must survive a reload: unsent texts, and what the reader has already seen.
import { useEffect, useState } from 'preact/hooks';
import { storedName } from './root.js';

/** @param {string} name */
const keyOf = (name) => storedName(`conclave-${name}`);

/** @param {string} name @returns {any} null if there is nothing */
export function readKept(name) {
  try {
    return JSON.parse(localStorage.getItem(keyOf(name)) ?? 'null');
  } catch {
    return null; // the browser forbids storage, or the text is not from this module
  }
}

/** Stores a value. Returns false if the browser cannot store it. @param {string} name @param {any} value null removes it */
export function keep(name, value) {
  try {
    if (value === null) localStorage.removeItem(keyOf(name));
    else localStorage.setItem(keyOf(name), JSON.stringify(value));
    return true;
  } catch {
    return false;
  }
}

/** Like useState, but the value is stored in this browser and shared by all windows. Setting null removes it.
 * @template T @param {string} name @param {T} standard @returns {[T, (value: T | null) => void]} */
export function useKept(name, standard) {
  const [state, setState] = useState(() => ({ name, value: readKept(name) }));
  const current = state.name === name ? state.value : readKept(name);
  useEffect(() => {
    const follow = (/** @type {StorageEvent} */ { key }) => {
      if (key === keyOf(name)) setState({ name, value: readKept(name) });
    };
    addEventListener('storage', follow);
    return () => removeEventListener('storage', follow);
  }, [name]);
  return [current ?? standard, (value) => {
    keep(name, value);
    setState({ name, value });
  }];
}
