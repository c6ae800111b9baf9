// Holds receipts against the present log. A receipt alone proves only that the log once had its
// leaf, which a restore or a rollback of all disks may have lost since.
import type * as Api from './answers.ts';
import { isEqual } from './bytes.ts';
import type { Gateway } from './gateway.ts';
import { Problem } from './problem.ts';
import { check } from './verify/checks.ts';
import { claimedLeaf, NOT_ANCHORED, verifyReceipt, type Expectations } from './verify/receipt.ts';

/** Returns the cluster id that a receipt claims, without verifying it. */
export const claimedCluster = (text: string) => /\n\nconclave\/(\w+)\n/.exec(text)?.[1] ?? '';

/** Returns true if a receipt names this cluster, or one from which it was restored. */
export const belongsTo = (text: string, { cluster, restored }: Api.HelloAnswer) =>
  [cluster, ...(restored?.clusters ?? [])].includes(claimedCluster(text));

/**
 * Returns true if a new receipt of `cluster` proves the leaf of an earlier one, and false if the
 * log has another leaf at that place, or none. The read is linearizable, so a lagging node cannot
 * cause a false alarm. Throws if the cluster does not answer, or its receipt is invalid.
 */
export async function isInLog(
  gateway: Gateway,
  cluster: string,
  earlier: string,
  expectations?: Expectations,
) {
  const { index, position, envelope, bytes } = claimedLeaf(earlier);
  try {
    const place = envelope ? { index, position } : { index };
    const { receipt } = await gateway.get('record/receipt', place);
    check(!(await verifyReceipt(receipt, cluster, expectations)).beforeAnchor, NOT_ANCHORED);
    return isEqual(claimedLeaf(receipt).bytes, bytes);
  } catch (error) {
    if (error instanceof Problem && error.code === 'not_found') return false;
    throw error;
  }
}
