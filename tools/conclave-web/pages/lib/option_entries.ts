// Entries for questions with several options: the same checks as in the cluster, and conversion to the answers of a ballot.
import { NONE, titleOf } from './options.ts';
import type { Entry } from './draft.ts';
import type { Question } from './entries.ts';

/** Returns the options that a voter can choose or rank, with "none of these" as the last one. */
export const choicesOf = ({ method, options, none }: Question): { id: string; title: string }[] =>
  none && method !== 'score' ? [...options, { id: NONE, title: none }] : options;

/** Returns the entry for an answer of a ballot. */
export function entryOf({ method }: Question, answer: any): Entry['a'] {
  if (answer === undefined || answer === null || answer === 'abstain') return answer ?? '';
  return method === 'ranked' || method === 'stv'
    ? answer.map((place: string | string[]) => [place].flat())
    : answer;
}

/** Returns the answer `a` of a ballot (docs/reference/PROTOCOL.md). */
export function answerOf({ method, options }: Question, a: Entry['a']) {
  if (a === 'abstain') return a;
  if (method === 'score')
    return Object.fromEntries(options.map(({ id }: { id: string }) => [id, Number(a[id])]));
  return method === 'approval'
    ? a
    : a.map((place: string[]) => (place.length === 1 ? place[0] : place));
}

/** Returns the options that the entry vetoes. An approved option cannot be vetoed. */
export const vetoesOf = ({ method }: Question, { a, vetoes = [] }: Entry): string[] =>
  a === '' ? [] : vetoes.filter((id) => method !== 'approval' || !a.includes(id));

/** @returns an error message, or '' */
export function checkOptions({ method, rule, options }: Question, a: Entry['a']): string {
  if (a === '' || a === 'abstain') return '';
  if (method === 'approval' && rule.most && a.length > Number(rule.most))
    return `Please choose at most ${rule.most} options: these are ${a.length}.`;
  if (method === 'score') {
    const [min, max] = [Number(rule.min), Number(rule.max)];
    const wrong = options.find(
      ({ id }: { id: string }) =>
        !(/^\d+$/.test(a[id] ?? '') && Number(a[id]) >= min && Number(a[id]) <= max),
    );
    return wrong
      ? `Please give each option a whole number from ${min} to ${max}. “${wrong.title}” has none.`
      : '';
  }
  if (method === 'ranked' && rule.unranked === 'skip' && a.flat().length < 2)
    return 'Please rank at least two options: a single one is compared with nothing.';
  return '';
}

/** Returns a ranking in words: "1. An owl, 2. A fox and A cat equal". */
export const rankingWords = (question: Question, ranking: (string | string[])[]) =>
  ranking
    .map((place, i) => {
      const titles = [place].flat().map((id) => titleOf(question, id));
      return `${i + 1}. ${titles.length > 1 ? `${titles.slice(0, -1).join(', ')} and ${titles.at(-1)} equal` : titles[0]}`;
    })
    .join(', ');

/** Returns an answer of a ballot in words. */
export function optionsWords(question: Question, a: any) {
  if (a === 'abstain') return 'Abstain';
  if (question.method === 'score')
    return question.options.map(({ id, title }: any) => `${title} ${a[id]}`).join(', ');
  if (question.method !== 'approval') return rankingWords(question, a);
  return a.length === 0 ? question.none : a.map((id: string) => titleOf(question, id)).join(', ');
}

/** Returns an answer as members type it: "fox=owl,cat" or "friday:4,monday:2". */
function typedWords(a: any): string {
  if (Array.isArray(a))
    return a.length === 0 ? 'none' : a.map((place) => [place].flat().join('=')).join(',');
  return typeof a === 'object'
    ? Object.entries(a)
        .map(([id, value]) => `${id}:${value}`)
        .join(',')
    : String(a ?? '');
}

/** Returns an answer of a signed ballot in words. The receipt has no titles, so options are named by their ids. */
export const signedWords = ({
  a,
  veto = [],
  review = {},
}: {
  a?: any;
  veto?: boolean | string[];
  review?: string | Record<string, string>;
}) =>
  [
    typedWords(a),
    Array.isArray(veto)
      ? veto.length > 0 && `with a veto of ${veto.join(',')}`
      : veto && 'with a veto',
    typeof review === 'string'
      ? `${review}s as an expert`
      : Object.keys(review).length > 0 && `${typedWords(review)} as an expert`,
  ]
    .filter(Boolean)
    .join(', ');
