// The entries of a voter in the form of a ballot: initial values, the same checks as in the cluster, and conversion to the answers of a ballot.
import { answerOf, checkOptions, entryOf, optionsWords, vetoesOf } from './option_entries.js';
import { namesOf } from './options.js';

/** @typedef {import('./draft.js').Entry} Entry */
/** @typedef {import('./draft.js').Entries} Entries */
/** A question with its tally, as `polls/ID` answers it. @typedef {any} Question */
/** A line of the roll, as `polls/ID/roll` answers it. @typedef {{elector: boolean, classes: string[], domains: string[]}} Voter */

const MOST_BYTES = 8192;

/** Returns the initial text of a reason: the headings that the rule demands. @param {Question} question */
const template = ({ rule }) => rule.rationale.sections.map((/** @type {string} */ section) => `${section}\n\n`).join('');

/** Returns true if the form has a separate veto box for this member. @param {Question} question @param {Voter} voter */
export const mayVeto = ({ rule }, voter) => rule.veto?.trigger === 'explicit' && voter.classes.includes(rule.veto.class);

/** @param {Question} question @param {Voter} voter */
export const mayReview = ({ rule }, voter) => Boolean(rule.experts) && voter.domains.includes(rule.experts.domain);

/** Returns the initial entries: those of the present ballot, or empty ones. @param {Question[]} questions @param {any} [ballot] @returns {Entries} */
export function entriesOf(questions, ballot) {
  return Object.fromEntries(questions.map((question) => {
    const answer = ballot?.answers.find((/** @type {any} */ { q }) => q === question.question);
    if (question.options) {
      return [question.question, { a: entryOf(question, answer?.a), why: answer?.why ?? template(question), veto: false, review: '',
        vetoes: answer?.veto ?? [], reviews: answer?.review ?? {} }];
    }
    return [question.question, {
      a: answer?.a ?? '',
      why: answer?.why ?? template(question),
      veto: Boolean(answer?.veto) && question.rule.veto?.trigger === 'explicit',
      review: answer?.review ?? '',
    }];
  }));
}

/** Returns the text of a reason, or '' if nothing was added to the initial headings. @param {Question} question @param {Entry} entry */
const reasonOf = (question, { why }) => (why.trim() === template(question).trim() ? '' : why.trim());

/** Returns true if an entry has a valid veto. A veto needs an answer other than yes. @param {Question} question @param {Entry} entry */
export const hasVeto = (question, entry) => (question.options ? vetoesOf(question, entry).length > 0 : entry.veto && entry.a !== '' && entry.a !== 'yes');

/** Returns true if the entry has an answer or a review. @param {Entry} entry */
const isAnswered = ({ a, review, reviews = {} }) => a !== '' || review !== '' || Object.keys(reviews).length > 0;

/** Returns true if the voter can give a reason for this entry. @param {Question} question @param {Entry} entry */
export const takesReason = (question, entry) => question.rule.rationale.mode !== 'none' || hasVeto(question, entry);

/** Returns the minimum length of a reason. @param {Question} question @param {Entry} entry */
export function leastBytes(question, entry) {
  const { rule } = question;
  const least = rule.rationale.mode === 'none' ? 0 : Number(rule.rationale.min);
  return hasVeto(question, entry) ? Math.max(least, Number(rule.veto.justification ?? 0)) : least;
}

/** @param {Question} question */
export const mostBytes = ({ rule }) => (rule.rationale.mode === 'none' ? MOST_BYTES : Number(rule.rationale.max));

/** @param {Question} question @param {Entry} entry @returns {string} an error message for the reason, or '' */
function checkReason(question, entry) {
  const { rationale } = question.rule;
  const text = reasonOf(question, entry);
  const bytes = new TextEncoder().encode(text).length;
  const least = leastBytes(question, entry);
  if (bytes === 0) {
    if (rationale.mode === 'required' && entry.a !== '') return 'Please give your reason: this poll requires one.';
    return hasVeto(question, entry) ? 'Please give the reason for your veto.' : '';
  }
  if (bytes < least) return `The reason is too short: please add at least ${least - bytes} more characters.`;
  if (bytes > mostBytes(question)) return `The reason is too long: please remove at least ${bytes - mostBytes(question)} characters.`;
  const missing = rationale.mode !== 'none' && rationale.sections.find((/** @type {string} */ section) => !text.includes(section));
  return missing ? `The reason lacks the heading "${missing}".` : '';
}

/** @param {Question} question @param {Entry} entry */
function checkAnswer(question, { a }) {
  const { rule } = question;
  if (question.options) return checkOptions(question, a);
  if (rule.method !== 'score' || a === '' || a === 'abstain') return '';
  const score = Number(a);
  const isValid = /^\d+$/.test(a) && score >= Number(rule.min) && score <= Number(rule.max);
  return isValid ? '' : `Please enter a whole number from ${rule.min} to ${rule.max}.`;
}

/** Error messages by question and field. @typedef {Record<string, {a?: string, why?: string}>} Problems */

/** Checks the entries as the cluster does. @param {Question[]} questions @param {Entries} entries @returns {Problems} */
export function problemsOf(questions, entries) {
  /** @type {Problems} */
  const problems = {};
  for (const question of questions) {
    const entry = entries[question.question];
    const [a, why] = [checkAnswer(question, entry), takesReason(question, entry) ? checkReason(question, entry) : ''];
    const answered = isAnswered(entry);
    if (a) problems[question.question] = { a };
    else if (why && answered) problems[question.question] = { why };
    else if (!answered && reasonOf(question, entry)) problems[question.question] = { a: 'You gave a reason, but no answer.' };
  }
  if (questions.every(({ question }) => !isAnswered(entries[question])) && Object.keys(problems).length === 0) {
    problems[questions[0].question] = { a: questions.length === 1 ? 'Please choose an answer.' : 'Please answer at least one question.' };
  }
  return problems;
}

/** Returns the `answers` of a ballot (docs/reference/PROTOCOL.md). @param {Question[]} questions @param {Entries} entries */
export function answersOf(questions, entries) {
  return questions.filter(({ question }) => isAnswered(entries[question])).map((question) => {
    const entry = entries[question.question];
    const why = takesReason(question, entry) ? reasonOf(question, entry) : '';
    if (question.options) {
      const vetoes = vetoesOf(question, entry);
      const reviews = entry.reviews ?? {};
      return {
        q: question.question,
        ...(entry.a !== '' && { a: answerOf(question, entry.a) }),
        ...(why && { why }),
        ...(vetoes.length > 0 && { veto: vetoes }),
        ...(Object.keys(reviews).length > 0 && { review: reviews }),
      };
    }
    return {
      q: question.question,
      ...(entry.a !== '' && { a: /^\d+$/.test(entry.a) ? Number(entry.a) : entry.a }),
      ...(why && { why }),
      ...(hasVeto(question, entry) && { veto: true }),
      ...(entry.review && { review: entry.review }),
    };
  });
}

/** Returns an answer about options in words: "A fox, with a veto against “An owl”".
 * @param {Question} question @param {{a?: any, veto?: any, review?: any}} answer */
function optionAnswerWords(question, { a, veto, review }) {
  const reviewed = (/** @type {string} */ verdict) => Object.keys(review ?? {}).filter((id) => review[id] === verdict);
  const [approved, objected] = [reviewed('approve'), reviewed('object')];
  return [a !== undefined && a !== null && a !== '' && optionsWords(question, a), veto?.length > 0 && `with a veto against ${namesOf(question, veto)}`,
    approved.length > 0 && `approves ${namesOf(question, approved)} as an expert`, objected.length > 0 && `objects to ${namesOf(question, objected)} as an expert`]
    .filter(Boolean).join(', ');
}

/** Returns an answer in words: "yes", "7 of 10", "no, with a veto".
 * @param {Question | undefined} question @param {{a?: any, veto?: any, review?: any}} answer */
export function answerWords(question, { a, veto, review }) {
  if (question?.options) return optionAnswerWords(question, { a, veto, review });
  const isScore = /^\d+$/.test(String(a ?? ''));
  const words = [];
  if (a !== undefined && a !== null && a !== '') words.push(isScore ? `${a} of ${question?.rule.max}` : a === 'abstain' ? 'Abstain' : a === 'yes' ? 'Yes' : 'No');
  if (veto) words.push('with a veto');
  if (review) words.push(review === 'approve' ? 'approves as an expert' : 'objects as an expert');
  return words.join(', ');
}
