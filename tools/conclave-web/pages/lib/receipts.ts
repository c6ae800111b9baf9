// The receipts of this browser's votes, in IndexedDB. docs/reference/RECORD.md describes receipts.
import { receiptFile } from 'conclave-client/receipt_file.ts';
import { get } from './api.ts';
import { storeAccess } from './database.ts';
import { save } from './save.ts';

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
  /** Only for the close of a poll: the outcomes that this browser saw. They are in no leaf. */
  outcomes?: { title: string; words: string }[];
  /** The member has read that the log lacks it. */
  isDismissed?: boolean;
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

export async function keepReceipt(receipt: Receipt) {
  await withStore('readwrite', (store) => store.put(receipt));
  return receipt;
}

/**
 * Fetches, verifies and stores the receipt of a ballot. The cluster answers when a majority of the
 * nodes has signed a checkpoint with the ballot.
 */
export async function fetchReceipt(ballot: Omit<Receipt, 'id' | 'text'>) {
  const { index, position } = ballot;
  const { receipt: text } = await get('record/receipt', { index, position });
  await (await import('./anchor.ts')).advanceAnchor(text);
  return keepReceipt({ ...ballot, id: idOf(ballot), text });
}

export const download = (receipt: Receipt) =>
  save(receiptFile(receipt), new Blob([receipt.text], { type: 'text/plain' }));
