// Converts the answers of a secret ballot to the numbers that are encrypted.
import type * as Api from '../answers.ts';
import type { SecretQuestion } from './terms.ts';

export const isRanking = ({ method }: SecretQuestion) => method === 'ranked' || method === 'stv';

/**
 * Returns what each digit of a score is worth: 1, 2, 4, ... and a last one that completes the
 * range. So every combination of digits is a legal score.
 */
function worthsOf({ min, max }: SecretQuestion) {
  const worths: number[] = [];
  for (let rest = max - min; rest > 0; rest -= worths[worths.length - 1])
    worths.push(Math.min(rest, 2 ** worths.length));
  return worths;
}

/**
 * Returns the digits of a score. The last one is 1 only if the others cannot reach the score. All
 * clients must agree on this, because the total of each digit is published.
 */
function digitsOf(question: SecretQuestion, score: number) {
  const worths = worthsOf(question);
  const binary = worths.length - 1;
  const last = Number(score - question.min >= 2 ** binary);
  const rest = score - question.min - last * worths[binary];
  return [...Array.from({ length: binary }, (_, at) => (rest >> at) & 1), last];
}

/** Returns the rank of each option and then of `none`, from 1. Unranked ones have 0. */
export function ranksOf({ options, hasNone }: SecretQuestion, a: Api.ChoiceInput) {
  const places = Array.isArray(a) ? a.map((place) => [place].flat()) : [];
  return [...options, ...(hasNone ? ['none'] : [])].map(
    (id) => places.findIndex((place) => place.includes(id)) + 1,
  );
}

/** Returns the cells of an answer that is summed. Each is 0 or 1, and the first means abstain. */
export function cellsOf(question: SecretQuestion, a: Api.ChoiceInput) {
  const { method, options, min } = question;
  const abstain = Number(a === 'abstain');
  if (method === 'yesno') return [abstain, Number(a === 'yes'), Number(a === 'no')];
  if (method === 'approval')
    return [abstain, ...options.map((id) => Number(Array.isArray(a) && a.includes(id)))];
  const scores =
    options.length === 0
      ? [typeof a === 'number' ? a : min]
      : options.map((id) => (typeof a === 'object' && !Array.isArray(a) ? a[id] : min));
  return [abstain, ...scores.flatMap((score) => digitsOf(question, score))];
}

/** Returns how many cells after the first may be 1, unless the voter abstains. */
export function boundsOf(question: SecretQuestion) {
  if (question.method === 'yesno') return { min: 1, max: 1 };
  const all = cellsOf(question, 'abstain').length - 1;
  return { min: 0, max: Math.min(question.most || all, all) };
}
