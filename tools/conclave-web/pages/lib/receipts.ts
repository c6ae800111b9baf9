// The receipts of this browser's votes, in IndexedDB. docs/reference/RECORD.md describes receipts.
import { get } from './api.ts';
import { storeAccess } from './database.ts';

/** `index` and `position` are the place of the ballot in the log. */
export type Receipt = {
  id: string;
  poll: string;
  title: string;
  member: string;
  index: string;
  position: string;
  time: string;
  text: string;
};

const withStore = storeAccess('conclave-receipts', 'receipts', { keyPath: 'id' });

/** Returns the receipts that this browser has, the newest first. */
export async function savedReceipts(): Promise<Receipt[]> {
  const receipts = await withStore<Receipt[]>('readonly', (store) => store.getAll());
  return receipts.sort((a, b) => Number(b.time) - Number(a.time));
}

/**
 * Returns the storage key of a receipt. It includes the time, because ballots of different clusters
 * can have the same index and position.
 */
const idOf = ({ index, position, time }: { index: string; position: string; time: string }) =>
  `${index}-${position}-${time}`;

/** Returns the saved receipt of a ballot, or undefined. */
export const savedReceipt = (ballot: {
  index: string;
  position: string;
  time: string;
}): Promise<Receipt | undefined> => withStore('readonly', (store) => store.get(idOf(ballot)));

/**
 * Fetches the receipt of a ballot, and stores it. The cluster answers when a majority of the nodes
 * has signed a checkpoint with the ballot.
 */
export async function fetchReceipt(ballot: {
  poll: string;
  title: string;
  member: string;
  index: string;
  position: string;
  time: string;
}): Promise<Receipt> {
  const { receipt: text } = await get('record/receipt', {
    index: ballot.index,
    position: ballot.position,
  });
  const { poll, title, member, index, position, time } = ballot;
  const receipt = { id: idOf(ballot), poll, title, member, index, position, time, text };
  await withStore('readwrite', (store) => store.put(receipt));
  return receipt;
}

/** Saves a text as a file. */
export function download(name: string, text: string) {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([text], { type: 'text/plain' }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}
