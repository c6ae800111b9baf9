// Entries for questions with several options: the same checks as in the cluster, and conversion to
// the answers of a ballot.
import type * as Api from 'conclave-client/answers.ts';
import type { Chosen, Entry } from './draft.ts';
import type { Given, GivenValue } from './entries.ts';
import { t } from './language.tsx';
import { NONE, titleOf, type OptionTally } from './options.ts';
import { noneWords } from './words.ts';

/** Returns the answer to a question without options, or '' for a value of another kind. */
export const wordIn = (a: Chosen) => (typeof a === 'string' ? a : '');

/** Returns the options of an approval answer. */
export const approvedIn = (a: GivenValue): string[] => (Array.isArray(a) ? a.flat() : []);

/** Returns the places of a ranked answer. */
export const rankingIn = (a: GivenValue): string[][] =>
  Array.isArray(a) ? a.map((place) => [place].flat()) : [];

/** Returns the score of each option, as text. */
export const scoresIn = (a: GivenValue): Record<string, string> =>
  typeof a === 'object' && !Array.isArray(a)
    ? Object.fromEntries(
        Object.entries<string | number>(a).map(([id, score]) => [id, String(score)]),
      )
    : {};

/** Returns the options that an answer of a ballot vetoes. */
export const vetoedIn = (veto: Given['veto']) => (Array.isArray(veto) ? veto : []);

/** Returns an expert's review of each option. */
export const reviewsIn = (review: Given['review']) =>
  review && typeof review === 'object' ? review : {};

/** Returns the options that a voter can choose or rank, with "none of these" as the last one. */
export function choicesOf(question: OptionTally) {
  const { method, options, none } = question;
  const choices = options.map(
    ({ id, description, withdrawn }): [id: string, title: string, hint?: string] => [
      id,
      titleOf(question, id),
      withdrawn ? t('Has withdrawn, and cannot win.') : description,
    ],
  );
  if (none && method !== 'score') choices.push([NONE, noneWords(none)]);
  return choices;
}

/** Converts an answer of a ballot to its value in the form. */
export function entryOf({ method }: Api.Tally, a: Given['a']): Chosen {
  if (a === undefined || a === null) return '';
  if (typeof a !== 'object') return String(a);
  if (method === 'score') return scoresIn(a);
  return method === 'approval' ? approvedIn(a) : rankingIn(a);
}

/** Converts a value in the form to the answer `a` of a ballot (docs/reference/PROTOCOL.md). */
export function answerOf({ method, options }: OptionTally, a: Chosen): Api.ChoiceInput {
  if (a === 'abstain') return a;
  if (method === 'score')
    return Object.fromEntries(options.map(({ id }) => [id, Number(scoresIn(a)[id])]));
  return method === 'approval'
    ? approvedIn(a)
    : rankingIn(a).map((place) => (place.length === 1 ? place[0] : place));
}

/** Returns the options that the entry vetoes. An approved option cannot be vetoed. */
export const vetoesOf = ({ method }: Api.Tally, { a, vetoes = [] }: Entry): string[] =>
  a === '' ? [] : vetoes.filter((id) => method !== 'approval' || !approvedIn(a).includes(id));

/** Returns an error message for the answer, or ''. */
export function checkOptions({ method, rule, options }: OptionTally, a: Chosen): string {
  if (a === '' || a === 'abstain') return '';
  const [count, scores] = [approvedIn(a).length, scoresIn(a)];
  if (method === 'approval' && rule.most && count > Number(rule.most))
    return t(
      {
        one: 'Please choose at most {count} option.',
        other: 'Please choose at most {count} options.',
      },
      { count: Number(rule.most) },
    );
  if (method === 'score') {
    const [min, max] = [Number(rule.min), Number(rule.max)];
    const wrong = options.find(
      ({ id }) =>
        !(/^\d+$/.test(scores[id] ?? '') && Number(scores[id]) >= min && Number(scores[id]) <= max),
    );
    return wrong
      ? t('Please give each option a whole number from {min} to {max}. “{option}” has none.', {
          min,
          max,
          option: wrong.title,
        })
      : '';
  }
  if (method === 'ranked' && rule.unranked === 'skip' && count < 2)
    return t('Please rank at least two options. A single one is compared with nothing.');
  return '';
}

/** Returns an answer as members type it: "fox=owl,cat" or "friday:4,monday:2". */
function typedWords(a: Given['a']): string {
  if (Array.isArray(a))
    return a.length === 0 ? 'none' : a.map((place) => [place].flat().join('=')).join(',');
  return a && typeof a === 'object'
    ? Object.entries<string | number>(a)
        .map(([id, value]) => `${id}:${value}`)
        .join(',')
    : String(a ?? '');
}

/**
 * Returns an answer of a signed ballot in words. The receipt has no titles, so options are named by
 * their ids.
 */
export const signedWords = ({ a, veto = [], review }: Omit<Given, 'q'>) =>
  [
    typedWords(a),
    Array.isArray(veto)
      ? veto.length > 0 && t('with a veto of {options}', { options: veto.join(',') })
      : veto && t('with a veto'),
    review === 'approve' && t('approves as an expert'),
    review === 'object' && t('objects as an expert'),
    Object.keys(reviewsIn(review)).length > 0 &&
      t('{reviews} as an expert', { reviews: typedWords(review) }),
  ]
    .filter(Boolean)
    .join(', ');
