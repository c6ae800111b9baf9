// The members of cluster/hive: their names, and the characters of the simulated ones.
import { draw, pick } from './choice.mjs';
import { topics } from './texts.mjs';

/**
 * @typedef {object} Character
 * @property {string[]} cares its topics, the most important first
 * @property {number} leaning its opinion of the ordinary proposal: negative if it is against it, positive if it is for it
 * @property {'question' | 'concern' | 'comment'} [raises] the kind of comment that it writes in a discussion. Without one it only reads
 * @property {'amendment' | 'proposal'} [submits] what it submits when the time has come
 * @property {string} [nominates] its candidate for the office of the leader
 * @property {'follower' | 'swaying'} [habit] what it does in the second round of a blind vote: a follower copies the ballot of an expert, and a
 *   swaying member changes to the leading answer. All others keep their answers
 */

// The first twelve members. The story needs the first five.
/** @type {Record<string, Character>} */
const named = {
  eva: { cares: ['trial'], leaning: 0, raises: 'concern', submits: 'amendment' },
  dan: { cares: [], leaning: 3, submits: 'proposal', nominates: 'eva' },
  gwen: { cares: ['checklist', 'recall'], leaning: 0, raises: 'question' },
  iris: { cares: ['dispute'], leaning: 0 },
  hugo: { cares: [], leaning: 2, nominates: 'hugo' },
  kim: { cares: ['learning'], leaning: -2, raises: 'question', habit: 'follower' },
  bob: { cares: [], leaning: -2, habit: 'swaying' },
  leo: { cares: ['cost'], leaning: -4, raises: 'question' },
  finn: { cares: ['fairness'], leaning: 0, raises: 'question' },
  noa: { cares: ['privacy'], leaning: 0, raises: 'question' },
  cleo: { cares: ['measure'], leaning: 1, raises: 'question' },
  mia: { cares: ['urgency'], leaning: 0, raises: 'question' },
};

export const experts = ['gwen', 'iris'];

export const candidates = Object.values(named).flatMap(({ nominates }) => nominates ?? []);

// The members that a command can play (--member), in this order.
export const employable = ['mia', 'cleo', 'noa', 'finn', 'leo'];

/**
 * Returns the ids of the members. Those after the twelfth are m13, m14 and so on.
 * @param {number} count
 * @returns {string[]}
 */
export const names = (count) => Array.from({ length: count }, (_, i) => Object.keys(named)[i] ?? `m${i + 1}`);

/**
 * Returns the character of a member. Those after the twelfth get one by the seed: one in ten of them speaks, and one in six sways.
 * @param {string} name
 * @param {string} seed
 * @returns {Character}
 */
export function characterOf(name, seed) {
  return named[name] ?? {
    cares: [pick(Object.keys(topics), seed, name, 'topic')],
    leaning: draw(6, seed, name, 'leaning') - 2,
    raises: draw(10, seed, name, 'speaks') === 0 ? 'comment' : undefined,
    habit: draw(6, seed, name, 'sways') === 0 ? 'swaying' : undefined,
  };
}
