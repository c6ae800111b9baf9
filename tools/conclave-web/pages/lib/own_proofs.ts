// Hooks around this browser's receipts. They load the code that verifies only if there are any.
import { useLoaded } from './answer.ts';
import { useIdentity } from './keys.ts';

async function receiptsOf(member: string, poll?: string) {
  const all = await (await import('./receipts.ts')).savedReceipts();
  return all.filter((each) => each.member === member && each.poll === (poll ?? each.poll));
}

/** Loads what the log has lost of one poll, or else all that the member has not dismissed. */
export const useLosses = (member: string, poll?: string) =>
  useLoaded(
    member ? `losses ${member} ${poll ?? ''}` : null,
    async () => {
      const receipts = await receiptsOf(member, poll);
      if (receipts.length === 0) return [];
      const losses = await (await import('./losses.ts')).findLosses(receipts, !poll);
      return losses.filter(({ receipt }) => poll ?? !receipt.isDismissed);
    },
    (event) =>
      event.poll === (poll ?? event.poll) &&
      (event.type === 'poll.closed' || (event.type === 'ballot.in' && event.member === member)),
  );

/**
 * Keeps the proof of each shown close, if this browser has a ballot's receipt for that poll. After
 * a failure, the next page that shows the result tries again.
 */
export function useCloseProofs(closes: { poll: string; time: string | null }[]) {
  const member = useIdentity()?.member ?? '';
  const ids = new Map(closes.map(({ poll, time }) => [poll, `close-${member}-${poll}-${time}`]));
  useLoaded(member ? `proofs ${[...ids.values()].join()}` : null, () =>
    Promise.all(
      [...ids].map(async ([poll, id]) => {
        const own = await receiptsOf(member, poll);
        if (own.length > 0 && own.every((each) => each.id !== id))
          await (await import('./close_proof.ts')).keepClose(id, poll, member);
      }),
    ),
  );
}
