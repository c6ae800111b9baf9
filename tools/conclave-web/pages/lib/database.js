// Access to an IndexedDB database that has one object store.
//
// Each access holds a Web Lock. Without it, Chromium can freeze a page in its back/forward cache while the page creates a database, and all
// other pages then wait for that database. A page that holds a lock is not kept in that cache, or is evicted when another page needs the lock.

/** @template T @param {IDBRequest<T>} request @returns {Promise<T>} */
const finished = (request) => new Promise((resolve, reject) => {
  request.onsuccess = () => resolve(request.result);
  request.onerror = () => reject(request.error);
});

/** Returns a function that runs requests in a transaction on the store, and returns the result of the request that `use` returns.
 * @param {string} databaseName @param {string} storeName @param {IDBObjectStoreParameters} [parameters]
 * @returns {<T>(mode: IDBTransactionMode, use: (store: IDBObjectStore) => IDBRequest<T>) => Promise<T>} */
export const storeAccess = (databaseName, storeName, parameters) => async (mode, use) => {
  const access = async () => {
    const opening = indexedDB.open(databaseName, 1);
    opening.onupgradeneeded = () => { opening.result.createObjectStore(storeName, parameters); };
    const database = await finished(opening);
    try {
      return await finished(use(database.transaction(storeName, mode).objectStore(storeName)));
    } finally {
      database.close();
    }
  };
  return navigator.locks ? navigator.locks.request(databaseName, access) : access(); // pages that came by plain http have no locks
};
