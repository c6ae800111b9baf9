// The entries of a voter in the form of a ballot: initial values, the same checks as in the cluster, and conversion to the answers of a ballot.
import { answerOf, checkOptions, entryOf, optionsWords, vetoesOf } from './option_entries.ts';
import { namesOf } from './options.ts';
import type { Entry, Entries } from './draft.ts';

/** A question with its tally, as `polls/ID` answers it. */
export type Question = any;
/** A line of the roll, as `polls/ID/roll` answers it. */
export type Voter = { elector: boolean; classes: string[]; domains: string[] };

const MOST_BYTES = 8192;

/** Returns the initial text of a reason: the headings that the rule demands. */
const template = ({ rule }: Question) =>
  rule.rationale.sections.map((section: string) => `${section}\n\n`).join('');

/** Returns true if the form has a separate veto box for this member. */
export const mayVeto = ({ rule }: Question, voter: Voter) =>
  rule.veto?.trigger === 'explicit' && voter.classes.includes(rule.veto.class);

export const mayReview = ({ rule }: Question, voter: Voter) =>
  Boolean(rule.experts) && voter.domains.includes(rule.experts.domain);

/** Returns the initial entries: those of the present ballot, or empty ones. */
export function entriesOf(questions: Question[], ballot?: any): Entries {
  return Object.fromEntries(
    questions.map((question) => {
      const answer = ballot?.answers.find(({ q }: any) => q === question.question);
      if (question.options) {
        return [
          question.question,
          {
            a: entryOf(question, answer?.a),
            why: answer?.why ?? template(question),
            veto: false,
            review: '',
            vetoes: answer?.veto ?? [],
            reviews: answer?.review ?? {},
          },
        ];
      }
      return [
        question.question,
        {
          a: answer?.a ?? '',
          why: answer?.why ?? template(question),
          veto: Boolean(answer?.veto) && question.rule.veto?.trigger === 'explicit',
          review: answer?.review ?? '',
        },
      ];
    }),
  );
}

/** Returns the text of a reason, or '' if nothing was added to the initial headings. */
const reasonOf = (question: Question, { why }: Entry) =>
  why.trim() === template(question).trim() ? '' : why.trim();

/** Returns true if an entry has a valid veto. A veto needs an answer other than yes. */
export const hasVeto = (question: Question, entry: Entry) =>
  question.options
    ? vetoesOf(question, entry).length > 0
    : entry.veto && entry.a !== '' && entry.a !== 'yes';

/** Returns true if the entry has an answer or a review. */
const isAnswered = ({ a, review, reviews = {} }: Entry) =>
  a !== '' || review !== '' || Object.keys(reviews).length > 0;

/** Returns true if the voter can give a reason for this entry. */
export const takesReason = (question: Question, entry: Entry) =>
  question.rule.rationale.mode !== 'none' || hasVeto(question, entry);

/** Returns the minimum length of a reason. */
export function leastBytes(question: Question, entry: Entry) {
  const { rule } = question;
  const least = rule.rationale.mode === 'none' ? 0 : Number(rule.rationale.min);
  return hasVeto(question, entry) ? Math.max(least, Number(rule.veto.justification ?? 0)) : least;
}

export const mostBytes = ({ rule }: Question) =>
  rule.rationale.mode === 'none' ? MOST_BYTES : Number(rule.rationale.max);

/** @returns an error message for the reason, or '' */
function checkReason(question: Question, entry: Entry): string {
  const { rationale } = question.rule;
  const text = reasonOf(question, entry);
  const bytes = new TextEncoder().encode(text).length;
  const least = leastBytes(question, entry);
  if (bytes === 0) {
    if (rationale.mode === 'required' && entry.a !== '')
      return 'Please give your reason: this poll requires one.';
    return hasVeto(question, entry) ? 'Please give the reason for your veto.' : '';
  }
  if (bytes < least)
    return `The reason is too short: please add at least ${least - bytes} more characters.`;
  if (bytes > mostBytes(question))
    return `The reason is too long: please remove at least ${bytes - mostBytes(question)} characters.`;
  const missing =
    rationale.mode !== 'none' &&
    rationale.sections.find((section: string) => !text.includes(section));
  return missing ? `The reason lacks the heading "${missing}".` : '';
}

function checkAnswer(question: Question, { a }: Entry) {
  const { rule } = question;
  if (question.options) return checkOptions(question, a);
  if (rule.method !== 'score' || a === '' || a === 'abstain') return '';
  const score = Number(a);
  const isValid = /^\d+$/.test(a) && score >= Number(rule.min) && score <= Number(rule.max);
  return isValid ? '' : `Please enter a whole number from ${rule.min} to ${rule.max}.`;
}

/** Error messages by question and field. */
export type Problems = Record<string, { a?: string; why?: string }>;

/** Checks the entries as the cluster does. */
export function problemsOf(questions: Question[], entries: Entries): Problems {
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
      problems[question.question] = { a: 'You gave a reason, but no answer.' };
  }
  if (
    questions.every(({ question }) => !isAnswered(entries[question])) &&
    Object.keys(problems).length === 0
  ) {
    problems[questions[0].question] = {
      a:
        questions.length === 1
          ? 'Please choose an answer.'
          : 'Please answer at least one question.',
    };
  }
  return problems;
}

/** Returns the `answers` of a ballot (docs/reference/PROTOCOL.md). */
export function answersOf(questions: Question[], entries: Entries) {
  return questions
    .filter(({ question }) => isAnswered(entries[question]))
    .map((question) => {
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

/** Returns an answer about options in words: "A fox, with a veto against “An owl”". */
function optionAnswerWords(
  question: Question,
  { a, veto, review }: { a?: any; veto?: any; review?: any },
) {
  const reviewed = (verdict: string) =>
    Object.keys(review ?? {}).filter((id) => review[id] === verdict);
  const [approved, objected] = [reviewed('approve'), reviewed('object')];
  return [
    a !== undefined && a !== null && a !== '' && optionsWords(question, a),
    veto?.length > 0 && `with a veto against ${namesOf(question, veto)}`,
    approved.length > 0 && `approves ${namesOf(question, approved)} as an expert`,
    objected.length > 0 && `objects to ${namesOf(question, objected)} as an expert`,
  ]
    .filter(Boolean)
    .join(', ');
}

/** Returns an answer in words: "yes", "7 of 10", "no, with a veto". */
export function answerWords(
  question: Question | undefined,
  { a, veto, review }: { a?: any; veto?: any; review?: any },
) {
  if (question?.options) return optionAnswerWords(question, { a, veto, review });
  const isScore = /^\d+$/.test(String(a ?? ''));
  const words = [];
  if (a !== undefined && a !== null && a !== '')
    words.push(
      isScore
        ? `${a} of ${question?.rule.max}`
        : a === 'abstain'
          ? 'Abstain'
          : a === 'yes'
            ? 'Yes'
            : 'No',
    );
  if (veto) words.push('with a veto');
  if (review) words.push(review === 'approve' ? 'approves as an expert' : 'objects as an expert');
  return words.join(', ');
}
