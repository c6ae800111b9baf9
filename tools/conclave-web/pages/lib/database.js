// Access to an IndexedDB database that has one object store.
//
// Chromium can freeze a page in its back/forward cache while the page creates a database, and all other pages then wait for that database.
// So a page that has to wait sends messages on a channel: a browser discards a frozen page that gets one.
// Web Locks do not serve, because Chromium 156 stops granting a lock if a page is frozen while it waits for that lock.

const EVICT_EACH_MS = 500;
const evictions = new BroadcastChannel('conclave-evictions');
evictions.onmessage = () => {}; // browsers deliver messages only to pages that listen

/** @template T @param {IDBRequest<T>} request @returns {Promise<T>} */
const finished = (request) => new Promise((resolve, reject) => {
  request.onsuccess = () => resolve(request.result);
  request.onerror = () => reject(request.error);
});

/** Returns a function that runs requests in a transaction on the store, and returns the result of the request that `use` returns.
 * @param {string} databaseName @param {string} storeName @param {IDBObjectStoreParameters} [parameters]
 * @returns {<T>(mode: IDBTransactionMode, use: (store: IDBObjectStore) => IDBRequest<T>) => Promise<T>} */
export const storeAccess = (databaseName, storeName, parameters) => async (mode, use) => {
  const evicting = setInterval(() => evictions.postMessage(''), EVICT_EACH_MS);
  let database;
  try {
    const opening = indexedDB.open(databaseName, 1);
    opening.onupgradeneeded = () => { opening.result.createObjectStore(storeName, parameters); };
    database = await finished(opening);
    return await finished(use(database.transaction(storeName, mode).objectStore(storeName)));
  } finally {
    clearInterval(evicting);
    database?.close();
  }
};
