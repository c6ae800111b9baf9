// Decides what a simulated member writes and how it votes. This depends only on the texts that the member has read, its character and the seed.
import { candidates, characterOf } from './characters.mjs';
import { draw, pick } from './choice.mjs';
import { amendment, sayings, topics } from './texts.mjs';

/** @typedef {{answer: string, why?: string}} Ballot */

/** @type {(text: string, topic: string) => boolean} */
const covers = (text, topic) => topics[topic].words.test(text);

export class Mind {
  /**
   * @param {string} name
   * @param {string} seed
   */
  constructor(name, seed) {
    this.name = name;
    this.seed = seed;
    this.character = characterOf(name, seed);
  }

  /**
   * @param {string[]} list
   * @param {string} purpose
   */
  pick(list, purpose) {
    return pick(list, this.seed, this.name, purpose);
  }

  /**
   * Returns the member's topics that belong to a proposal.
   * @param {string} id
   */
  cares(id) {
    return this.character.cares.filter((topic) => Boolean(topics[topic].ofAmendment) === (id === amendment.id));
  }

  /**
   * Returns a comment on a proposal, or undefined if the member has nothing to say. It asks about the member's first topic that is not covered.
   * @param {string} id
   * @param {string} read the proposal and its discussion
   * @returns {{kind: string, body: string} | undefined}
   */
  comment(id, read) {
    const kind = this.character.raises;
    if (kind === 'comment') return id === amendment.id ? undefined : { kind, body: this.pick(sayings.remarks, 'remark') };
    const open = this.cares(id).find((topic) => !covers(read, topic));
    return kind && open ? { kind, body: this.pick(topics[open].questions, open) } : undefined;
  }

  /**
   * Returns the author's answer to a comment.
   * @param {string} comment
   */
  reply(comment) {
    return Object.values(topics).find(({ words }) => words.test(comment))?.answer ?? sayings.unknown;
  }

  /**
   * Returns the verdict of a reviewer. Only an expert objects, if the text lacks one of its topics.
   * @param {string} id
   * @param {string} text
   * @param {boolean} isExpert
   */
  review(id, text, isExpert) {
    const missing = isExpert && this.cares(id).find((topic) => !covers(text, topic));
    return missing ? { verdict: 'object', reason: this.pick(topics[missing].questions, missing) }
      : { verdict: 'approve', reason: this.pick(sayings.approvals, 'approval') };
  }

  /**
   * Returns the text with a new clause for each topic that the objections ask about.
   * @param {string} text
   * @param {string[]} objections
   */
  revised(text, objections) {
    const missing = Object.keys(topics).filter((topic) => !covers(text, topic) && objections.some((reason) => covers(reason, topic)));
    return [text, ...missing.map((topic) => `- ${topics[topic].clause}`)].join('\n');
  }

  /**
   * Returns a ballot on a proposal. All agree to the amendment. Otherwise the sign of a sum decides: the member's leaning, a random mood from -1 to
   * 1, and for each of its topics 2 if it is covered, else -2.
   * @param {string} id
   * @param {string} read the proposal and its discussion
   * @returns {Ballot}
   */
  vote(id, read) {
    const cares = this.cares(id);
    const mood = draw(3, this.seed, this.name, 'mood') - 1;
    const sum = id === amendment.id ? 1 : cares.reduce((total, topic) => total + (covers(read, topic) ? 2 : -2), this.character.leaning + mood);
    const answer = sum > 0 ? 'yes' : sum < 0 ? 'no' : 'abstain';
    const topic = cares.find((name) => covers(read, name) === (answer === 'yes')) ?? cares[0];
    return { answer, why: (topic && answer !== 'abstain' && topics[topic][answer]) || this.pick(sayings[answer], answer) };
  }

  /**
   * Returns a ballot in the election. It approves one of the simulated candidates, or all of them.
   * @param {string[]} options
   * @returns {Ballot}
   */
  choose(options) {
    const known = candidates.filter((name) => options.includes(name));
    return { answer: known.length === 0 ? 'abstain' : this.pick([...known, known[0], known.join(',')], 'candidate') };
  }

  /**
   * Returns the ballot of a swaying member after the first round.
   * @param {{yes: number, no: number}} count
   * @returns {Ballot}
   */
  swayed({ yes, no }) {
    return { answer: yes >= no ? 'yes' : 'no', why: this.pick(sayings.swayed, 'swayed') };
  }
}
