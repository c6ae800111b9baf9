// A member's part in a poll: their entry in the roll, their ballot, and their order of the options.
import type * as Api from 'conclave-client/answers.ts';
import { fromHex } from 'conclave-client/bytes.ts';
import { orNull } from 'conclave-client/problem.ts';
import { useAnswer, useLoaded } from './answer.ts';
import { get } from './api.ts';
import { shuffledFor } from './option_order.ts';
import { isVoting } from './phase.ts';
import { isAmong, type Reader } from './reader.ts';

/** Returns the questions with their options in the order of this voter. */
async function questionsFor({ id, questions }: Api.Poll, member: string): Promise<Api.Tally[]> {
  if (!questions.some(({ options, order }) => options && order === 'shuffled')) return questions;
  const cluster = fromHex((await get('', {})).cluster);
  return Promise.all(
    questions.map(async (question) =>
      question.options && question.order === 'shuffled'
        ? {
            ...question,
            options: await shuffledFor(
              { cluster, poll: id, question: question.question, member },
              question.options,
            ),
          }
        : question,
    ),
  );
}

/** Returns the question as a secret ballot asks it. A reason would betray the voter. */
const withoutReason = (question: Api.Tally): Api.Tally => ({
  ...question,
  rule: { ...question.rule, rationale: { ...question.rule.rationale, mode: 'none', sections: [] } },
});

async function loadOwn(poll: Api.Poll, member: string) {
  const [roll, questions, ballot] = await Promise.all([
    get('polls/{id}/roll', { id: poll.id, member }),
    questionsFor(poll, member),
    orNull(get('polls/{poll}/ballots/{member}', { poll: poll.id, member })),
  ]);
  // The ballot reports a failure when it is cast.
  if (poll.hidden && isVoting(poll) && roll.items.length > 0)
    await import('./poll_key.ts').then(({ preload }) => preload(poll, member)).catch(console.warn);
  const isSecret = poll.hidden?.mode === 'secret';
  return {
    voter: roll.items.at(0),
    ballot,
    questions: isSecret ? questions.map(withoutReason) : questions,
  };
}

const withdrawalsIn = ({ questions }: Api.Poll) =>
  questions.flatMap(({ options = [] }) => options.filter(({ withdrawn }) => withdrawn)).length;

/** Loads the member's entry in the roll, their ballot or null, and their view of the questions. */
export const useOwnBallot = (poll: Api.Poll, member: string) =>
  useLoaded(
    member ? `own ballot ${poll.id} ${member} ${withdrawalsIn(poll)}` : null,
    () => loadOwn(poll, member),
    (event) => event.poll === poll.id && (event.member === member || event.type !== 'ballot.in'),
  );

/**
 * Returns whether the reader may end a poll. Under a constitution, a straw poll is ended by its
 * opener, or by those who hold the power through a group.
 */
export function useMayEnd(reader: Reader, { straw, author, electorate }: Api.PollSummary) {
  const groups = useAnswer(reader.bound && straw ? 'groups' : null, { limit: 1000 }).value?.items;
  const held = (groups ?? []).flatMap(({ id, powers }) => (isAmong(reader, [id]) ? powers : []));
  if (!reader.bound) return reader.chair === true;
  return (
    straw === true &&
    (author === reader.id ||
      held.includes('polls') ||
      (electorate.length > 0 && electorate.every((group) => held.includes(`polls:${group}`))))
  );
}
