// The cluster's checks of a ballot's answers (src/common/ballot). The cluster cannot refuse a
// sealed ballot until it is opened, and the vote is then lost. So they are made before sealing.
// A failed check returns the name of the cluster's refusal, and a passed one ''.
import type * as Api from '../answers.ts';
import { toHex } from '../bytes.ts';

const RATIONALE_BYTES = 8192;
const MODEL_BYTES = 128;
const HASH_BYTES = 32;

/** A member's entry in the roll, their record, and the model that casts the ballot. */
export type Author = {
  voter: Api.Voter;
  member: Pick<Api.Member, 'kind' | 'model'>;
  by?: Api.BallotCastBody['by'];
};
type Given = { question: Api.Tally; voter: Api.Voter; answer: Api.AnswerInput };

const encoder = new TextEncoder();
const bytesIn = (text = '') => encoder.encode(text).length;
const firstOf = (reasons: string[]) => reasons.find(Boolean) ?? '';
const isMap = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const isText = (value: unknown) => typeof value === 'string' && value.isWellFormed();
const isVerdict = (value: unknown) => value === 'approve' || value === 'object';
const isScore = ({ min, max }: Api.PolicyMap, value: unknown) =>
  Number.isInteger(value) && Number(value) >= Number(min) && Number(value) <= Number(max);

/** Checks the ids that an answer names. */
function checkIds({ options = [], rule }: Api.Tally, ids: unknown[]) {
  const isKnown = (id: unknown) =>
    options.some((option) => option.id === id) || (id === 'none' && rule.none);
  if (ids.some((id) => typeof id !== 'string')) return 'answer_not_options';
  return ids.every(isKnown) ? '' : 'option_unknown';
}

const checkDistinct = (question: Api.Tally, ids: unknown[]) =>
  checkIds(question, ids) || (new Set(ids).size < ids.length ? 'option_twice' : '');

function checkRanking(question: Api.Tally, a: (string | string[])[]) {
  const { method, unranked } = question.rule;
  const places = a.map((place) => [place].flat());
  if (places.some(({ length }) => length === 0)) return 'answer_not_options';
  if (method === 'stv' && places.some(({ length }) => length > 1)) return 'ranks_equal';
  const ids = places.flat();
  const wrong = checkDistinct(question, ids);
  if (wrong) return wrong;
  if (method === 'ranked' && unranked === 'skip') return ids.length < 2 ? 'ranking_short' : '';
  return ids.length === 0 ? 'ranking_empty' : '';
}

function checkOptions(question: Api.Tally, a: Api.ChoiceInput) {
  const { rule, options = [] } = question;
  if (rule.method === 'score') {
    if (!isMap(a)) return 'answer_not_scores';
    const wrong = checkIds(question, Object.keys(a));
    if (wrong) return wrong;
    if (!Object.values(a).every((score) => isScore(rule, score))) return 'option_score';
    return Object.keys(a).length < options.length ? 'option_unscored' : '';
  }
  if (!Array.isArray(a)) return 'answer_not_options';
  if (rule.method !== 'approval') return checkRanking(question, a);
  const most = Number(rule.most ?? 0);
  return most > 0 && a.length > most ? 'options_over_most' : checkDistinct(question, a);
}

function checkChoice({ question, voter, answer: { a } }: Given) {
  if (a === undefined) return '';
  if (!voter.elector) return 'expert_only';
  if (a === 'abstain') return '';
  if (question.options) return checkOptions(question, a);
  if (question.method === 'score') return isScore(question.rule, a) ? '' : 'score_range';
  return a === 'yes' || a === 'no' ? '' : 'answer_unknown';
}

function checkReview({ question, voter, answer: { review } }: Given) {
  const { experts } = question.rule;
  if (review === undefined) return '';
  if (!experts) return 'no_review';
  if (!voter.domains.includes(experts.domain)) return 'not_expert';
  if (!question.options) return isVerdict(review) ? '' : 'review_unknown';
  if (!isMap(review)) return 'review_not_options';
  const areVerdicts = !Object.hasOwn(review, 'none') && Object.values(review).every(isVerdict);
  return checkIds(question, Object.keys(review)) || (areVerdicts ? '' : 'review_unknown');
}

const isInVetoClass = ({ question: { rule }, voter }: Given) =>
  rule.veto !== undefined && (voter.vetoes ?? []).includes(rule.veto.class);

const isJustified = ({ question, answer }: Given) =>
  bytesIn(answer.why) >= Number(question.rule.veto?.justification);

const hasExplicitVeto = ({ veto }: Api.AnswerInput) =>
  Array.isArray(veto) ? veto.length > 0 : veto === true;

/** Checks the form of a veto, and the options that it names. */
function checkVetoed({ question, answer: { a, veto } }: Given) {
  if (veto === undefined) return '';
  if (!question.options) return typeof veto === 'boolean' ? '' : 'field_not_boolean';
  if (!Array.isArray(veto)) return 'veto_not_options';
  const approved = question.method === 'approval' && Array.isArray(a) ? a : [];
  const isWrong = veto.some((id) => id === 'none' || approved.includes(id));
  return checkIds(question, veto) || (isWrong ? 'veto_of_option' : '');
}

function checkVeto(given: Given) {
  const { question, answer } = given;
  if (!hasExplicitVeto(answer)) return '';
  if (question.rule.veto?.trigger !== 'explicit') return 'veto_not_taken';
  if (!isInVetoClass(given)) return 'veto_class';
  if (answer.a === undefined || answer.a === 'yes')
    return question.options ? 'veto_without_answer' : 'veto_with_yes';
  return isJustified(given) ? '' : 'justification_short';
}

/** Returns true if the answer is a score so low, and so well justified, that it is a veto. */
function isVetoByScore(given: Given) {
  const { a } = given.answer;
  const trigger = given.question.rule.veto?.trigger;
  const isLow = Array.isArray(trigger) && typeof a === 'number' && a <= Number(trigger[1]);
  return isLow && isInVetoClass(given) && isJustified(given);
}

function checkRationale(given: Given) {
  const { a, why = '' } = given.answer;
  const { mode, min, max, sections } = given.question.rule.rationale;
  if (!isText(why)) return 'field_not_text';
  const bytes = bytesIn(why);
  if (bytes === 0) return mode === 'required' && a !== undefined ? 'rationale_missing' : '';
  if (bytes > RATIONALE_BYTES) return 'rationale_long';
  if (mode === 'none')
    return hasExplicitVeto(given.answer) || isVetoByScore(given) ? '' : 'rationale_not_wanted';
  if (bytes < Number(min) || bytes > Number(max)) return 'rationale_size';
  return sections.every((section) => why.includes(section)) ? '' : 'rationale_section';
}

function checkGiven({ answer: { a, review } }: Given) {
  const hasReview = isMap(review) ? Object.keys(review).length > 0 : review !== undefined;
  return a !== undefined || hasReview ? '' : 'question_unanswered';
}

const CHECKS = [checkChoice, checkReview, checkVetoed, checkVeto, checkGiven, checkRationale];
const FIELDS = ['q', 'a', 'why', 'veto', 'review'];

const isHash = (value: unknown) => value instanceof Uint8Array && value.length === HASH_BYTES;

function checkBy(poll: Api.Poll, { member, by }: Author) {
  if (by === undefined) return '';
  const { model, version = model, prompt, question, ...unknown } = by;
  if (poll.hidden?.mode === 'secret' || Object.keys(unknown).length > 0) return 'field_unknown';
  if (!member.model) return 'by_model_unknown';
  if (model !== member.model) return 'by_model';
  if (!isText(version)) return 'field_not_text';
  if (version === '' || bytesIn(version) > MODEL_BYTES) return 'text_size';
  if ([...version].some((letter) => letter < ' ' || letter === '\x7f')) return 'text_control';
  if (!isHash(prompt) || !isHash(question)) return 'by_hash_size';
  return toHex(question) === poll.asked ? '' : 'by_question';
}

/** A model whose record names no model cannot give `by`, but may still vote on an amendment. */
function needsBy(question: Api.Tally, { kind, model }: Author['member']) {
  const effects = [question, ...(question.options ?? [])].flatMap((part) => part.effects ?? []);
  const isExcused = !model && effects.some((effect) => 'constitution.apply' in effect);
  return question.rule.by === 'required' && kind === 'model' && !isExcused;
}

/** Checks that no question is left out which the earlier ballot answers, or may answer. */
export function droppedBy(
  { questions }: Api.Poll,
  { voter }: Author,
  answers: Api.AnswerInput[],
  earlier: Api.Ballot | null,
) {
  const left = questions.filter(({ question }) => !answers.some(({ q }) => q === question));
  if (!earlier || left.length === 0) return '';
  if (earlier.answers.length === 0 || earlier.revision)
    return voter.elector ? 'answer_may_be_dropped' : '';
  const isDropped = earlier.answers.some(({ q }) => left.some(({ question }) => question === q));
  return isDropped ? 'answer_dropped' : '';
}

/** Returns why the poll would refuse these answers, or '' if it takes them. */
export function refusalOf(poll: Api.Poll, author: Author, answers: Api.AnswerInput[]) {
  const { voter, member, by } = author;
  const isSecret = poll.hidden?.mode === 'secret';
  const check = (answer: Api.AnswerInput, at: number) => {
    const question = poll.questions.find((each) => each.question === answer.q);
    const fields = isSecret ? ['q', 'a'] : FIELDS;
    if (Object.keys(answer).some((name) => !fields.includes(name))) return 'field_unknown';
    if (!question) return 'question_unknown';
    if (answers.findIndex(({ q }) => q === answer.q) < at) return 'question_answered_twice';
    const lacksBy = !by && needsBy(question, member);
    return (
      firstOf(CHECKS.map((each) => each({ question, voter, answer }))) ||
      (lacksBy ? 'by_missing' : '')
    );
  };
  if (answers.length === 0) return 'ballot_empty';
  const isIncomplete = isSecret && answers.length < poll.questions.length;
  return firstOf([
    ...answers.map(check),
    isIncomplete ? 'question_unanswered' : '',
    checkBy(poll, author),
  ]);
}
