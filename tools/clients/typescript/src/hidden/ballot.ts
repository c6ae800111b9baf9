// Makes the body of a ballot.cast for a sealed or secret poll.
import type * as Api from '../answers.ts';
import { droppedBy, refusalOf, type Author } from './check.ts';
import { sealedBallot } from './sealed.ts';
import { secretBallot, type OnProgress } from './secret.ts';
import type { Terms } from './terms.ts';

/** The error for answers that the poll does not take. Its message names the cluster's refusal. */
export class BadAnswers extends Error {}

/**
 * Checks the answers, and encrypts them. `terms` come from `signedTerms`. `earlier` is the member's
 * present ballot in the poll, or null. `onProgress` is called only for a secret ballot.
 */
export async function hiddenBallot(
  { poll, terms, earlier }: { poll: Api.Poll; terms: Terms; earlier: Api.Ballot | null },
  author: Author,
  answers: Api.AnswerInput[],
  onProgress?: OnProgress,
) {
  const refusal = refusalOf(poll, author, answers) || droppedBy(poll, author, answers, earlier);
  if (refusal) throw new BadAnswers(refusal);
  const { member } = author.voter;
  return {
    poll: terms.poll,
    number: Number(earlier?.next_number ?? 1),
    key: terms.key,
    hidden:
      terms.mode === 'secret'
        ? await secretBallot(terms, member, answers, onProgress)
        : sealedBallot(terms, member, answers, author.by),
  };
}
