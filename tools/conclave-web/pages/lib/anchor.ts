// This browser's trust anchor for each cluster id: the newest receipt that it has fetched and
// verified. Former signers then prove nothing new (docs/reference/RECORD.md, "Signers").
import { check } from 'conclave-client/verify/checks.ts';
import { NOT_ANCHORED, verifyReceipt } from 'conclave-client/verify/receipt.ts';
import { KeyNeeded } from 'conclave-client/verify/signers.ts';
import { get } from './api.ts';
import { keep, readKept } from './kept.ts';

export const anchorOf = (cluster: string) => readKept<string>(`anchor ${cluster}`) ?? undefined;

/** Verifies a new receipt. Returns null if that needs a key, which only the reader can name. */
export async function advanceAnchor(text: string) {
  const { cluster } = await get('', {});
  try {
    const proof = await verifyReceipt(text, cluster, { anchor: anchorOf(cluster) });
    check(!proof.beforeAnchor, NOT_ANCHORED);
    keep(`anchor ${cluster}`, text);
    return proof;
  } catch (error) {
    if (error instanceof KeyNeeded) return null;
    throw error;
  }
}
