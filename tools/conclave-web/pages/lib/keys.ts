// The member's key in this browser.
//
// The secret key is in IndexedDB, as a CryptoKey that cannot be exported. So no script can read it.
// It is lost if the browser clears its storage, so the pages offer a spare key (spare.ts).
import { keyText, type KeyPair, type Signer } from 'conclave-client/signer.ts';
import { useEffect, useState } from 'preact/hooks';
import { storeAccess } from './database.ts';

/** A member's key, and when it was made. */
export type Identity = Signer & { made: number };
/**
 * How a key gets into the cluster: by a link or a spare key that is at hand, by an officer's answer
 * to a request, by recovery, or by another device. Earlier releases also stored "join", for a key
 * that an officer admits.
 */
export type Way = 'enrol' | 'ask' | 'recovery' | 'device' | 'join';
/** A key that cannot sign yet. `request` is the text with which somebody else adds it, if any. */
export type Waiting = Identity & { way: Way; name: string; request: string; isMailed?: boolean };

const CURRENT = 'current';
const WAITING = 'waiting';
const SEEN = 'seen';
const TRIAL = 'trial';

const withStore = storeAccess('conclave', 'identities');

/** Returns the key as that of a member. */
export const identityOf = (member: string, { key, publicKey }: KeyPair): Identity => ({
  member,
  publicKey,
  key,
  made: Date.now(),
});

/** Tells other tabs that the identity has changed. */
const channel = new BroadcastChannel('conclave-identity');
const listeners = new Set<() => void>();
/** The identity, null if there is none, or undefined until it has been read. */
let current: Identity | null | undefined;
let waiting: Waiting | null | undefined;
/** The promise of the latest read of the keys from IndexedDB. */
let reading: Promise<void> | undefined;
channel.onmessage = () => {
  read();
};

const isSame = (known: Identity | null | undefined, found: Identity | null | undefined) =>
  known &&
  found &&
  known.member === found.member &&
  keyText(known.publicKey) === keyText(found.publicKey);

/**
 * Loads the keys. IndexedDB returns a new object each time. `current` keeps its object unless the
 * key has changed, because the client signs a new token for each new object.
 */
async function load() {
  const get = <T>(name: string) =>
    withStore<T | undefined>('readonly', (store) => store.get(name)).catch(() => null);
  const [identityFound, waitingFound] = await Promise.all([
    get<Identity>(CURRENT),
    get<Waiting>(WAITING),
  ]);
  if (!isSame(current, identityFound)) current = identityFound ?? null;
  waiting = waitingFound ?? null;
  for (const listener of listeners) listener();
}

/**
 * Loads the keys after all earlier reads have ended, so that an old result cannot replace a newer
 * one.
 */
function read() {
  reading = reading ? reading.then(load, load) : load();
  return reading;
}

async function changed() {
  await read();
  channel.postMessage('');
}

/** Returns the identity of this browser, or null. */
export async function identity() {
  if (current === undefined) await (reading ?? read());
  return current ?? null;
}

/** Returns the key that cannot sign yet, or null. */
export async function waitingKey() {
  await read();
  return waiting ?? null;
}

/** Renders the component again when a key of this browser changes. */
function useKeys() {
  const [, render] = useState(0);
  const rendered = current;
  useEffect(() => {
    const listener = () => render((count) => count + 1);
    listeners.add(listener);
    if (!reading) read();
    // The identity was read between the rendering and this effect.
    else if (current !== rendered) listener();
    return () => {
      listeners.delete(listener);
    };
  }, []);
}

/** Returns the identity, null if there is none, or undefined until it has been read. */
export function useIdentity() {
  useKeys();
  return current;
}

/**
 * Returns the key that the cluster does not know yet, null if there is none, or undefined until it
 * has been read.
 */
export function useWaiting() {
  useKeys();
  return waiting;
}

/** Stores the identity, and removes the former one and the waiting key. */
async function keep(next: Identity) {
  await withStore('readwrite', (store) => {
    store.delete(WAITING);
    return store.put(next, CURRENT);
  });
  navigator.storage?.persist?.().catch(() => false); // Firefox asks the user for permission
  await changed();
}

/** Stores a key that the cluster does not know yet. */
export async function keepWaiting(next: Waiting) {
  await withStore('readwrite', (store) => store.put(next, WAITING));
  navigator.storage?.persist?.().catch(() => false);
  await changed();
}

/** Makes this key the identity of this browser. */
export const signWith = ({ member, publicKey, key, made }: Identity) =>
  keep({ member, publicKey, key, made });

/** Removes the waiting key from this browser. */
export async function forgetWaiting() {
  await withStore('readwrite', (store) => store.delete(WAITING));
  await changed();
}

/** Removes the key from this browser. */
export async function forget() {
  await withStore('readwrite', (store) => store.delete(CURRENT));
  await changed();
}

/** Returns true if this browser stores the key and gives it back. */
export async function canStore(key: CryptoKey) {
  try {
    await withStore('readwrite', (store) => store.put(key, TRIAL));
    const found = await withStore<unknown>('readonly', (store) => store.get(TRIAL));
    return found instanceof CryptoKey;
  } catch {
    return false;
  }
}

/** Returns the member's public keys that this browser already knows, or null if it knows none. */
export const seenKeys = async (member: string): Promise<string[] | null> =>
  (await withStore<string[] | undefined>('readonly', (store) => store.get(`${SEEN} ${member}`))) ??
  null;

export const setSeenKeys = (member: string, keys: string[]) =>
  withStore('readwrite', (store) => store.put(keys, `${SEEN} ${member}`));

/** Marks a key (hexadecimal) that this browser adds, so that it gives no warning about it. */
export async function markSeen(member: string, key: string) {
  const seen = await seenKeys(member);
  if (seen) await setSeenKeys(member, [...seen, key]);
}

/**
 * Returns true if this browser can sign. Browsers do not allow it on pages that were loaded over
 * plain HTTP from another machine.
 */
export const canSign = () => isSecureContext && crypto.subtle !== undefined;
