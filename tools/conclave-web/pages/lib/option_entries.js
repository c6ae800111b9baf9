// Entries for questions with several options: the same checks as in the cluster, and conversion to the answers of a ballot.
import { NONE, titleOf } from './options.js';

/** @typedef {import('./draft.js').Entry} Entry */
/** @typedef {import('./entries.js').Question} Question */

/** Returns the options that a voter can choose or rank, with "none of these" as the last one.
 * @param {Question} question @returns {{id: string, title: string}[]} */
export const choicesOf = ({ method, options, none }) => (none && method !== 'score' ? [...options, { id: NONE, title: none }] : options);

/** Returns the entry for an answer of a ballot. @param {Question} question @param {any} answer @returns {Entry['a']} */
export function entryOf({ method }, answer) {
  if (answer === undefined || answer === null || answer === 'abstain') return answer ?? '';
  return method === 'ranked' || method === 'stv' ? answer.map((/** @type {string | string[]} */ place) => [place].flat()) : answer;
}

/** Returns the answer `a` of a ballot (docs/reference/PROTOCOL.md). @param {Question} question @param {Entry['a']} a */
export function answerOf({ method, options }, a) {
  if (a === 'abstain') return a;
  if (method === 'score') return Object.fromEntries(options.map((/** @type {{id: string}} */ { id }) => [id, Number(a[id])]));
  return method === 'approval' ? a : a.map((/** @type {string[]} */ place) => (place.length === 1 ? place[0] : place));
}

/** Returns the options that the entry vetoes. An approved option cannot be vetoed. @param {Question} question @param {Entry} entry @returns {string[]} */
export const vetoesOf = ({ method }, { a, vetoes = [] }) => (a === '' ? [] : vetoes.filter((id) => method !== 'approval' || !a.includes(id)));

/** @param {Question} question @param {Entry['a']} a @returns {string} an error message, or '' */
export function checkOptions({ method, rule, options }, a) {
  if (a === '' || a === 'abstain') return '';
  if (method === 'approval' && rule.most && a.length > Number(rule.most)) return `Please choose at most ${rule.most} options: these are ${a.length}.`;
  if (method === 'score') {
    const [min, max] = [Number(rule.min), Number(rule.max)];
    const wrong = options.find((/** @type {{id: string}} */ { id }) => !(/^\d+$/.test(a[id] ?? '') && Number(a[id]) >= min && Number(a[id]) <= max));
    return wrong ? `Please give each option a whole number from ${min} to ${max}. “${wrong.title}” has none.` : '';
  }
  if (method === 'ranked' && rule.unranked === 'skip' && a.flat().length < 2) return 'Please rank at least two options: a single one is compared with nothing.';
  return '';
}

/** Returns a ranking in words: "1. An owl, 2. A fox and A cat equal". @param {Question} question @param {(string | string[])[]} ranking */
export const rankingWords = (question, ranking) => ranking.map((place, i) => {
  const titles = [place].flat().map((id) => titleOf(question, id));
  return `${i + 1}. ${titles.length > 1 ? `${titles.slice(0, -1).join(', ')} and ${titles.at(-1)} equal` : titles[0]}`;
}).join(', ');

/** Returns an answer of a ballot in words. @param {Question} question @param {any} a */
export function optionsWords(question, a) {
  if (a === 'abstain') return 'Abstain';
  if (question.method === 'score') return question.options.map((/** @type {any} */ { id, title }) => `${title} ${a[id]}`).join(', ');
  if (question.method !== 'approval') return rankingWords(question, a);
  return a.length === 0 ? question.none : a.map((/** @type {string} */ id) => titleOf(question, id)).join(', ');
}

/** Returns an answer as members type it: "fox=owl,cat" or "friday:4,monday:2". @param {any} a @returns {string} */
function typedWords(a) {
  if (Array.isArray(a)) return a.length === 0 ? 'none' : a.map((place) => [place].flat().join('=')).join(',');
  return typeof a === 'object' ? Object.entries(a).map(([id, value]) => `${id}:${value}`).join(',') : String(a ?? '');
}

/** Returns an answer of a signed ballot in words. The receipt has no titles, so options are named by their ids.
 * @param {{a?: any, veto?: boolean | string[], review?: string | Record<string, string>}} answer */
export const signedWords = ({ a, veto = [], review = {} }) => [
  typedWords(a),
  Array.isArray(veto) ? veto.length > 0 && `with a veto of ${veto.join(',')}` : veto && 'with a veto',
  typeof review === 'string' ? `${review}s as an expert` : Object.keys(review).length > 0 && `${typedWords(review)} as an expert`,
].filter(Boolean).join(', ');
