// The receipts of this browser's votes, in IndexedDB. docs/reference/RECORD.md describes receipts.
import { get } from './api.js';
import { storeAccess } from './database.js';

/** `index` and `position` are the place of the ballot in the log. @typedef {{id: string, poll: string, title: string, member: string, index: string,
 * position: string, time: string, text: string}} Receipt */

const withStore = storeAccess('conclave-receipts', 'receipts', { keyPath: 'id' });

/** Returns the receipts that this browser has, the newest first. @returns {Promise<Receipt[]>} */
export async function savedReceipts() {
  const receipts = await withStore('readonly', (store) => store.getAll());
  return receipts.sort((/** @type {Receipt} */ a, /** @type {Receipt} */ b) => Number(b.time) - Number(a.time));
}

/** Returns the storage key of a receipt. It has the time, because ballots of different clusters can have the same place.
 * @param {{index: string, position: string, time: string}} ballot */
const idOf = ({ index, position, time }) => `${index}-${position}-${time}`;

/** Returns the saved receipt of a ballot, or undefined.
 * @param {{index: string, position: string, time: string}} ballot @returns {Promise<Receipt | undefined>} */
export const savedReceipt = (ballot) => withStore('readonly', (store) => store.get(idOf(ballot)));

/** Fetches the receipt of a ballot, and stores it. The cluster answers when a majority of the nodes has signed a checkpoint with the ballot.
 * @param {{poll: string, title: string, member: string, index: string, position: string, time: string}} ballot @returns {Promise<Receipt>} */
export async function fetchReceipt(ballot) {
  const { receipt: text } = await get('record/receipt', { index: ballot.index, position: ballot.position });
  const { poll, title, member, index, position, time } = ballot;
  const receipt = { id: idOf(ballot), poll, title, member, index, position, time, text };
  await withStore('readwrite', (store) => store.put(receipt));
  return receipt;
}

/** Returns the name for a receipt's file, which is the same as on the command line.
 * @param {{poll: string, member: string, index: string, position: string}} receipt */
export const receiptFile = ({ poll, member, index, position }) => `${poll}.${member}.${index}-${position}.tlog-proof`;

/** Saves a text as a file. @param {string} name @param {string} text */
export function download(name, text) {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([text], { type: 'text/plain' }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}
