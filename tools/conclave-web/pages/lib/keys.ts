// The keys of the members who use this browser. storage.ts says whose key a tab uses.
//
// The secret key is in IndexedDB, as a CryptoKey that cannot be exported. So no script can read it.
// It is lost if the browser clears its storage, so the pages offer a spare key (spare.ts).
import { keyText, type KeyPair, type Signer } from 'conclave-client/signer.ts';
import { useEffect, useState } from 'preact/hooks';
import { storeAccess } from './database.ts';
import { settleLanguage } from './language.tsx';
import { isBorrowed, setTabMember, storeAgain, storeNothing, tabMember } from './storage.ts';

/** A member's key, and when it was made. A key that `isMadeHere` has no copy in a key file. */
export type Identity = Signer & { made: number; isMadeHere?: boolean };
/**
 * How a key gets into the cluster: by a link or a spare key that is at hand, by an officer's answer
 * to a request, by recovery, or by another device. Earlier releases also stored "join", for a key
 * that an officer admits.
 */
export type Way = 'enrol' | 'ask' | 'recovery' | 'device' | 'join';
/** A key that cannot sign yet. `request` is the text with which somebody else adds it, if any. */
export type Waiting = Identity & { way: Way; name: string; request: string; isMailed?: boolean };

/** The name of a guest's key in the member's account. It is translated only for display. */
export const BORROWED = 'Borrowed device';

// The names of records, before the member's id. Earlier releases have one of each, without an id.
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
let stored: Identity[] = [];
let waiting: Waiting[] | undefined;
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

/** Returns the newest key of each member, the newest first. */
const newestOfEach = <Key extends Identity>(keys: Key[]) =>
  keys
    .sort((a, b) => b.made - a.made)
    .filter((key) => key === keys.find(({ member }) => member === key.member));

/**
 * Loads the keys. IndexedDB returns a new object each time. `current` keeps its object unless the
 * key has changed, because the client signs a new token for each new object.
 */
async function load() {
  const all: object[] = await withStore<object[]>('readonly', (store) => store.getAll()).catch(
    () => [],
  );
  const keys = all.filter((each): each is Identity | Waiting => 'member' in each);
  stored = newestOfEach(keys.filter((each) => !('way' in each)));
  waiting = newestOfEach(keys.filter((each) => 'way' in each));
  if (tabMember() === null && stored.length === 1) setTabMember(stored[0].member);
  const found = stored.find(({ member }) => member === tabMember());
  if (!isBorrowed() && !isSame(current, found)) current = found ?? null;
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

/** Returns the identity of this tab, or null. */
export async function identity() {
  if (current === undefined) await (reading ?? read());
  return current ?? null;
}

/** Returns the keys that cannot sign yet. */
export async function waitingKeys() {
  await read();
  return waiting ?? [];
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

/** Returns a key for each member who is signed in on this browser. */
export function useStoredKeys() {
  useKeys();
  return stored;
}

/** Returns the keys that cannot sign yet, or undefined until they have been read. */
export function useWaiting() {
  useKeys();
  return waiting;
}

/** Removes a member's record, also under the name that earlier releases gave it. */
function remove(store: IDBObjectStore, name: string, member: string) {
  const plain = store.get(name) as IDBRequest<Identity | undefined>;
  plain.onsuccess = () => plain.result?.member === member && store.delete(name);
  return store.delete(`${name} ${member}`);
}

/** Stores a key in place of the member's waiting key and former record. */
async function put(name: string, key: Identity) {
  await withStore('readwrite', (store) => {
    for (const each of [WAITING, name]) remove(store, each, key.member);
    return store.put(key, `${name} ${key.member}`);
  });
  navigator.storage?.persist?.().catch(() => false); // Firefox asks the user for permission
}

/** Stores a key that the cluster does not know yet. */
export const keepWaiting = (next: Waiting) => put(WAITING, next).then(changed);

/** Stores a key beside those of other members. If `takesTab`, this tab uses it from now on. */
export async function signWith(next: Identity | Waiting, takesTab = true) {
  const { member, publicKey, key, made } = next;
  await put(CURRENT, { member, publicKey, key, made, isMadeHere: 'way' in next });
  if (takesTab) {
    setTabMember(member);
    settleLanguage(true);
  }
  await changed();
}

/** Uses a key without storing it. With null, the guest has gone, and this page signs nothing. */
export function signAsGuest(guest: Identity | null, values: Map<string, string>) {
  settleLanguage(false);
  storeNothing(values);
  current = guest;
  return read();
}

/** Hands the tab to a member, or with '' asks who it is. The reload clears the page's memory. */
export function switchTo(member: string) {
  settleLanguage(false);
  setTabMember(member);
  location.reload();
}

/** Does the same without a reload, which would end the visits of locked guests. */
export function switchInPage(member: string) {
  storeAgain();
  setTabMember(member);
  current = null;
  for (const listener of listeners) listener(); // the page of the member before goes at once
  return read();
}

/** Removes the member's waiting key from this browser. */
export const forgetWaiting = (member: string) =>
  withStore('readwrite', (store) => remove(store, WAITING, member)).then(changed);

/** Removes the member's key from this browser. */
export const forget = (member: string) =>
  withStore('readwrite', (store) => remove(store, CURRENT, member)).then(changed);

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
  if (seen && !isBorrowed()) await setSeenKeys(member, [...seen, key]);
}

/**
 * Returns true if this browser can sign. Browsers do not allow it on pages that were loaded over
 * plain HTTP from another machine.
 */
export const canSign = () => isSecureContext && crypto.subtle !== undefined;
