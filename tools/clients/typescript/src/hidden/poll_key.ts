// Gets what a sealed or secret ballot needs from the gateway, and checks it. Each caller decides
// for itself whether it trusts the trustees.
import type * as Api from '../answers.ts';
import { fromBase64, fromHex } from '../bytes.ts';
import type { Gateway } from '../gateway.ts';
import { orNull, refusal } from '../problem.ts';
import { prepare } from '../sign.ts';
import { NotProven } from '../verify/checks.ts';
import { verifyReceipt } from '../verify/receipt.ts';
import { KeyNeeded } from '../verify/signers.ts';
import { FalseTerms, readTerms, signedTerms } from './terms.ts';

/** Returns true if this cluster was restored from a backup of the one with this id. */
const isRestoredFrom = async (gateway: Gateway, id: string) =>
  (await gateway.get('cluster', {})).restored?.clusters.includes(id) === true;

/**
 * Returns the terms of a poll whose trustees have made its key, if all seats have signed them.
 * `isOnRecord` checks by a receipt that a majority of the nodes has accepted a trustee's
 * confirmation, and so the trustees in its terms. It returns false if no receipt can show that.
 */
export async function signedKey(gateway: Gateway, poll: Api.Poll) {
  const [{ cluster }, answer] = await Promise.all([
    prepare(gateway),
    gateway.get('polls/{id}/key', { id: poll.id }),
  ]);
  // After a restore, the terms have the former cluster's id, and no receipt for them exists.
  const signedIn = readTerms(fromHex(answer.terms)).cluster;
  const isFormer =
    signedIn !== cluster &&
    poll.hidden?.mode === 'sealed' &&
    (await isRestoredFrom(gateway, signedIn));
  const terms = signedTerms(answer, isFormer ? signedIn : cluster, poll);
  const isOnRecord = async (trusted: Uint8Array[] = [], anchor?: string) => {
    if (isFormer) return false;
    const [{ command, index, position }] = answer.confirms;
    const { receipt } = await gateway.get('record/receipt', { index, position });
    const confirm = { trusted, anchor, command: fromBase64(command ?? '') };
    const proof = await verifyReceipt(receipt, cluster, confirm).catch((error: unknown) => {
      if (error instanceof KeyNeeded) return null;
      throw error;
    });
    if (proof && proof.code !== 'ok')
      throw new FalseTerms('the receipt is that of another command');
    return proof !== null && !proof.beforeAnchor;
  };
  return { cluster, terms, isOnRecord };
}

/** Throws the Problem `false_key` for a failed check of a key, and any other error as it is. */
export function refuseKey(error: unknown): never {
  const isFalse = error instanceof FalseTerms || error instanceof NotProven;
  throw isFalse ? refusal('false_key', error.message) : error;
}

/** Returns a member's entry in the roll if there is one, their record, and their present ballot. */
export async function voterOf(gateway: Gateway, poll: string, id: string) {
  const [{ items }, member, earlier] = await Promise.all([
    gateway.get('polls/{id}/roll', { id: poll, member: id }),
    gateway.get('members/{id}', { id }),
    orNull(gateway.get('polls/{poll}/ballots/{member}', { poll, member: id })),
  ]);
  const voter = items.find((each) => each.member === id);
  if (!voter) throw refusal('not_on_roll', `${id} is not on the roll of the poll "${poll}"`);
  return { voter, member, earlier };
}
