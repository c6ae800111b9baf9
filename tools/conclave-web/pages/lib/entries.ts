// A voter's inputs ("entries") in the ballot form: initial values, the same checks as in the
// cluster, and conversion to the answers of a ballot.
import type * as Api from 'conclave-client/answers.ts';
import type { Entries, Entry } from './draft.ts';
import { t } from './language.tsx';
import {
  answerOf,
  approvedIn,
  checkOptions,
  entryOf,
  reviewsIn,
  vetoedIn,
  vetoesOf,
  wordIn,
} from './option_entries.ts';
import { hasOptions, titleOf } from './options.ts';
import { noneWords } from './words.ts';

/** An answer of a ballot: as it is signed, or as the API returns it. */
export type Given = Api.AnswerInput | Api.CastAnswer;
/** A word, a score, the approved options, a ranking, or the score of each option. */
export type GivenValue = Api.ChoiceInput | Api.Choice;

export const BYTES_MAX = 8192;
const HIDDEN_BALLOTS_MAX = 16;
/** The most characters of an answer that fit on the button that casts it. */
const BUTTON_MAX = 24;

/** Returns the initial text of a reason: the headings that the rule demands. */
const template = ({ rule }: Api.Tally) =>
  rule.rationale.sections.map((section) => `${section}\n\n`).join('');

const isInVetoClass = ({ rule: { veto } }: Api.Tally, voter: Api.Voter) =>
  veto !== undefined && voter.classes.includes(veto.class);

/** Returns true if the form has a separate veto box for this member. */
export const mayVeto = (question: Api.Tally, voter: Api.Voter) =>
  question.rule.veto?.trigger === 'explicit' && isInVetoClass(question, voter);

export const mayReview = ({ rule }: Api.Tally, voter: Api.Voter) =>
  voter.domains.some((domain) => domain === rule.experts?.domain);

/** Returns the initial entries: those of the present ballot, or empty ones. */
export function entriesOf(questions: Api.Tally[], ballot?: { answers: Given[] } | null): Entries {
  return Object.fromEntries(
    questions.map((question): [string, Entry] => {
      const answer = ballot?.answers.find(({ q }) => q === question.question);
      const { a, veto, review } = answer ?? {};
      const entry: Entry = {
        a: entryOf(question, a),
        why: answer?.why ?? template(question),
        veto: veto === true && question.rule.veto?.trigger === 'explicit',
        review: typeof review === 'string' ? review : '',
      };
      const ofOptions = hasOptions(question) && {
        vetoes: vetoedIn(veto),
        reviews: reviewsIn(review),
      };
      return [question.question, { ...entry, ...ofOptions }];
    }),
  );
}

/** Returns the text of a reason, or '' if nothing was added to the initial headings. */
const reasonOf = (question: Api.Tally, { why }: Entry) =>
  why.trim() === template(question).trim() ? '' : why.trim().toWellFormed();

/**
 * Returns true if an entry has an explicit veto. Without options, a veto counts only with an answer
 * other than yes.
 */
export const hasVeto = (question: Api.Tally, entry: Entry) =>
  question.options
    ? vetoesOf(question, entry).length > 0
    : entry.veto && entry.a !== '' && entry.a !== 'yes';

/**
 * Returns true if the answer is a score so low that the rule counts it as a veto, for members of
 * its veto class.
 */
function isLowScore({ rule: { veto } }: Api.Tally, { a }: Entry) {
  if (!veto || veto.trigger === 'explicit') return false;
  return /^\d+$/.test(wordIn(a)) && Number(a) <= Number(veto.trigger[1]);
}

/** Returns true if this voter must be warned of a veto: an explicit one, or a low score. */
export const meansVeto = (question: Api.Tally, voter: Api.Voter, entry: Entry) =>
  hasVeto(question, entry) || (isLowScore(question, entry) && isInVetoClass(question, voter));

/** Returns true if the entry has an answer or a review. */
const isAnswered = ({ a, review, reviews = {} }: Entry) =>
  a !== '' || review !== '' || Object.keys(reviews).length > 0;

/**
 * Returns true if the ballot includes the entry's reason. A rule without reasons still accepts the
 * justification of a veto.
 */
export const takesReason = (question: Api.Tally, entry: Entry) =>
  question.rule.rationale.mode !== 'none' ||
  hasVeto(question, entry) ||
  isLowScore(question, entry);

/** Returns the minimum length of a reason. */
export function leastBytes(question: Api.Tally, entry: Entry) {
  const { rule } = question;
  const justification = Number(rule.veto?.justification ?? 0);
  if (rule.rationale.mode === 'none') return takesReason(question, entry) ? justification : 0;
  return Math.max(Number(rule.rationale.min), hasVeto(question, entry) ? justification : 0);
}

export const mostBytes = ({ rule }: Api.Tally) =>
  rule.rationale.mode === 'none' ? BYTES_MAX : Number(rule.rationale.max);

/** Returns an error message for the reason, or ''. */
function checkReason(question: Api.Tally, entry: Entry): string {
  const { rationale } = question.rule;
  const text = reasonOf(question, entry);
  const bytes = new TextEncoder().encode(text).length;
  const least = leastBytes(question, entry);
  if (bytes === 0) {
    if (rationale.mode === 'required' && entry.a !== '')
      return t('Please give your reason. This vote needs one.');
    return hasVeto(question, entry) ? t('Please give the reason for your veto.') : '';
  }
  if (bytes < least)
    return t(
      {
        one: 'The reason is too short. Please add at least {count} more character.',
        other: 'The reason is too short. Please add at least {count} more characters.',
      },
      { count: least - bytes },
    );
  const excess = bytes - mostBytes(question);
  if (excess > 0)
    return t(
      {
        one: 'The reason is too long. Please remove at least {count} character.',
        other: 'The reason is too long. Please remove at least {count} characters.',
      },
      { count: excess },
    );
  const missing =
    rationale.mode !== 'none' && rationale.sections.find((section) => !text.includes(section));
  return missing ? t('The reason lacks the heading “{heading}”.', { heading: missing }) : '';
}

function checkAnswer(question: Api.Tally, { a }: Entry) {
  const { rule } = question;
  if (hasOptions(question)) return checkOptions(question, a);
  if (rule.method !== 'score' || a === '' || a === 'abstain') return '';
  const score = Number(a);
  const isValid = /^\d+$/.test(wordIn(a)) && score >= Number(rule.min) && score <= Number(rule.max);
  const scale = { min: Number(rule.min), max: Number(rule.max) };
  return isValid ? '' : t('Please enter a whole number from {min} to {max}.', scale);
}

/** Error messages by question and field. */
export type Problems = Record<string, { a?: string; why?: string }>;

/** Checks the entries as the cluster does. A secret ballot must answer every question. */
export function problemsOf({ questions, hidden }: Api.Poll, entries: Entries): Problems {
  const problems: Problems = {};
  for (const question of questions) {
    const entry = entries[question.question];
    const [a, why] = [
      checkAnswer(question, entry),
      takesReason(question, entry) ? checkReason(question, entry) : '',
    ];
    const answered = isAnswered(entry);
    if (a) problems[question.question] = { a };
    else if (why && answered) problems[question.question] = { why };
    else if (!answered && reasonOf(question, entry))
      problems[question.question] = { a: t('You gave a reason, but no answer.') };
    else if (!answered && hidden?.mode === 'secret')
      problems[question.question] = { a: t('Please choose an answer.') };
  }
  if (
    questions.every(({ question }) => !isAnswered(entries[question])) &&
    Object.keys(problems).length === 0
  ) {
    problems[questions[0].question] = {
      a:
        questions.length === 1
          ? t('Please choose an answer.')
          : t('Please answer at least one question.'),
    };
  }
  return problems;
}

/** Returns the `answers` of a ballot (docs/reference/PROTOCOL.md). */
export function answersOf(questions: Api.Tally[], entries: Entries): Api.AnswerInput[] {
  return questions
    .filter(({ question }) => isAnswered(entries[question]))
    .map((question) => {
      const entry = entries[question.question];
      const why = takesReason(question, entry) ? reasonOf(question, entry) : '';
      if (hasOptions(question)) {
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
        ...(entry.a !== '' && {
          a:
            entry.a === 'yes' || entry.a === 'no' || entry.a === 'abstain'
              ? entry.a
              : Number(entry.a),
        }),
        ...(why && { why }),
        ...(hasVeto(question, entry) && { veto: true }),
        ...(entry.review && { review: entry.review }),
      };
    });
}

/** Adds to the answers that they have no veto where the ballot that the member saw has one. */
export const withdrawingVetoes = (answers: Api.AnswerInput[], seen: Api.Ballot | null) =>
  answers.map((answer) => {
    const veto = seen?.answers.find(({ q }) => q === answer.q)?.veto;
    const isVeto = veto === true || vetoedIn(veto).length > 0;
    return isVeto ? { veto: veto === true ? false : [], ...answer } : answer;
  });

/** Returns yes, no, an abstention or a score in words. */
export function plainWords(question: Api.Tally | undefined, a: GivenValue) {
  if (a === 'yes') return t('Yes');
  if (a === 'no') return t('No');
  if (a === 'abstain') return t('Abstain');
  if (typeof a === 'object') return t('Chose among options');
  const score = Number(a);
  return question ? t('{score} of {max}', { score, max: Number(question.rule.max) }) : String(a);
}

/**
 * Returns the whole ballot in a few words for the button that casts it, or null if they would not
 * say everything. Then the voter reviews the ballot before signing.
 */
export function buttonWords(questions: Api.Tally[], voter: Api.Voter, entries: Entries) {
  const [question] = questions;
  const entry = entries[question.question];
  const [answer] = answersOf(questions, entries);
  if (questions.length > 1 || answer?.a === undefined || answer.review) return null;
  if (meansVeto(question, voter, entry) || checkAnswer(question, entry)) return null;
  if (!hasOptions(question) || answer.a === 'abstain') return plainWords(question, answer.a);
  const approved = approvedIn(answer.a);
  if (question.method !== 'approval' || approved.length > 1) return null;
  const title = approved.length === 0 ? noneWords(question.none) : titleOf(question, approved[0]);
  return title && title.length <= BUTTON_MAX ? title : null;
}

/** Returns true if a ballot with these answers cannot be changed later. */
export const isFinal = ({ questions, hidden }: Api.Poll, answers: { q: string }[]) =>
  questions.some(
    ({ question, rule }) =>
      rule.revote === 'final' && (hidden || answers.some(({ q }) => q === question)),
  );

/** Returns true if the member can cast another ballot after this one. */
export function mayReplace(poll: Api.Poll, { answers, next_number: next = '1' }: Api.Ballot) {
  if (poll.hidden && next === '1') return true; // the second round has begun
  return !isFinal(poll, answers) && Number(next) <= HIDDEN_BALLOTS_MAX;
}
