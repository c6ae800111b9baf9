// The receipts of this browser's votes, in IndexedDB. docs/reference/RECORD.md describes receipts.
import { receiptFile } from 'conclave-client/receipt_file.ts';
import { get } from './api.ts';
import { storeAccess } from './database.ts';
import { identity } from './keys.ts';
import { save } from './save.ts';
import { isBorrowed, tabMember } from './storage.ts';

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

/** The receipts of all who have borrowed this device. */
const ofGuests = new Map<string, Receipt>();

/** Returns the receipts of this tab's member, the newest first. Without any key, it returns all. */
export async function savedReceipts(): Promise<Receipt[]> {
  const all = await withStore<Receipt[]>('readonly', (store) => store.getAll());
  const own = all.filter(({ member }) => member === (tabMember() ?? member));
  const guest = (await identity())?.member;
  const receipts = isBorrowed()
    ? [...ofGuests.values()].filter(({ member }) => member === guest)
    : own;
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
  // A guest's receipt can arrive after the owner has taken the device back.
  const isOwn = receipt.member === (tabMember() ?? receipt.member);
  if (isOwn) await withStore('readwrite', (store) => store.put(receipt));
  else ofGuests.set(receipt.id, receipt);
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

/** Ids can have colons, which Windows refuses in the name of a file. */
export const download = (receipt: Receipt) =>
  save(receiptFile(receipt).replaceAll(':', '_'), new Blob([receipt.text], { type: 'text/plain' }));
