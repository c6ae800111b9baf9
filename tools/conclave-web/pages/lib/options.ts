// Questions with several options: their type, and the names of the options.
import type * as Api from 'conclave-client/answers.ts';
import { own } from './own.ts';
import { noneWords } from './words.ts';

/** The id of "none of these" in rankings. */
export const NONE = 'none';

/** A question with several options, and its count. */
export type OptionTally = Api.Tally & Required<Pick<Api.Tally, 'options' | 'result'>>;

export const hasOptions = (question: Api.Tally): question is OptionTally =>
  question.options !== undefined;

/** Returns the title of an option, or of "none of these". */
export const titleOf = ({ options, none, words }: OptionTally, id: string): string =>
  own(words?.names, id) ??
  options.find((option) => option.id === id)?.title ??
  (id === NONE && none ? noneWords(none) : id);

/** Returns the weight of the answers that approve no option, or 0 if the count does not show it. */
export function noneVotesOf({ result, rule, options, none, scored, carried }: OptionTally) {
  if (result.none !== undefined) return Number(result.none);
  if (!result.approvals || !none || (rule.most !== '1' && options.length > 1)) return 0;
  const answered = Number(scored[1]) + Number(carried?.scored[1] ?? 0);
  return Object.values(result.approvals).reduce((left, votes) => left - Number(votes), answered);
}

/** Returns the id that gives an option's face its colour, so that a candidate keeps theirs. */
export const faceOf = ({ options }: OptionTally, id: string) =>
  options.find((option) => option.id === id)?.member ?? id;

/** Returns the members who got the seats, if an election has skipped a winner or had a tie. */
export const seatedOf = ({ election, verdict: { outcome }, result }: Api.Tally) =>
  (outcome === 'passed' && election?.skipped.length) ||
  (outcome === 'tied' && result?.sure.length && election?.seated.length)
    ? election.seated
    : undefined;

/** Returns true if the options are likely to be people, whom the pages show with initials. */
export const isElection = ({ method, none, options }: OptionTally) =>
  method === 'stv' || (method === 'ranked' && !none) || options.some(({ member }) => member);

/** Returns true for the kind of question that finds a date. Its options keep their order. */
export const isScheduling = ({ policy, order }: Api.Tally) =>
  policy === 'choose-several' && order === 'fixed';
