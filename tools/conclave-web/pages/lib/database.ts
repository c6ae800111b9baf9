// Access to an IndexedDB database that has one object store.
//
// Chromium can freeze a page in its back/forward cache while the page creates a database, and all
// other pages then wait for that database. So a page that has to wait broadcasts messages on a
// channel, because the browser discards a frozen page that receives a message. Web Locks do not
// help, because Chromium 156 stops granting a lock if a page is frozen while it waits for that
// lock.
import { t } from './language.tsx';
import { errorOf } from './problem.ts';
import { storedName } from './root.ts';

const notStored = () =>
  t('This browser could not store it. Free some space on this device, and try again.');
const EVICT_EACH_MS = 500;
const evictions = new BroadcastChannel('conclave-evictions');
evictions.onmessage = () => {}; // browsers deliver messages only to pages that listen

const finished = <T>(request: IDBRequest<T>): Promise<T> =>
  new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(errorOf(request.error));
  });

/** Waits for the commit. A full disk is reported here, after all requests have succeeded. */
const committed = (transaction: IDBTransaction) =>
  new Promise((resolve, reject) => {
    transaction.oncomplete = resolve;
    transaction.onabort = () => reject(new Error(notStored(), { cause: transaction.error }));
  });

/**
 * Returns a function that runs requests in a transaction on the store, and returns the result of
 * the request that `use` returns. Writes are durable when it returns. The caller gives the type of
 * the stored value as a type parameter.
 */
export const storeAccess =
  (databaseName: string, storeName: string, parameters?: IDBObjectStoreParameters) =>
  async <T>(mode: IDBTransactionMode, use: (store: IDBObjectStore) => IDBRequest): Promise<T> => {
    const evicting = setInterval(() => evictions.postMessage(''), EVICT_EACH_MS);
    let database;
    try {
      const opening = indexedDB.open(storedName(databaseName), 1);
      opening.onupgradeneeded = () => {
        opening.result.createObjectStore(storeName, parameters);
      };
      database = await finished(opening);
      const transaction = database.transaction(storeName, mode, { durability: 'strict' });
      const request = use(transaction.objectStore(storeName));
      await (mode === 'readonly' ? finished(request) : committed(transaction));
      return request.result as T;
    } finally {
      clearInterval(evicting);
      database?.close();
    }
  };
