// Describes rules and outcomes in plain words. docs/reference/SEMANTICS.md defines them.
import { endWords } from './options.ts';

/** The policy map and the tally of a question, as the API answers them. */
type Rule = any;
type Tally = any;

export const plural = (count: string | number, one: string, many: string = `${one}s`) =>
  `${count} ${Number(count) === 1 ? one : many}`;

/** Returns an ordinal number: "1st", "2nd", "3rd", "11th". */
export const ordinal = (number: string | number) =>
  `${number}${{ one: 'st', two: 'nd', few: 'rd' }[ordinals.select(Number(number)) as string] ?? 'th'}`;
const ordinals = new Intl.PluralRules('en', { type: 'ordinal' });

const FRACTIONS = new Map([
  ['1/2', 'half'],
  ['1/3', 'a third'],
  ['2/3', 'two thirds'],
  ['1/4', 'a quarter'],
  ['3/4', 'three quarters'],
]);

/** Returns a fraction in words: "half", "80 %", "5/7". The words are exact, so a fraction without a short decimal stays a fraction. */
export function shareWords([numerator, denominator]: string[]) {
  const [n, d] = [Number(numerator), Number(denominator)];
  const common = [2, 3, 4]
    .map((below) => [Math.round((n * below) / d), below])
    .find(([above, below]) => above * d === n * below && above < below);
  const named = common && FRACTIONS.get(common.join('/'));
  return named ?? ((n * 10_000) % d === 0 ? `${(n * 100) / d}\u00a0%` : `${n}/${d}`);
}

const isAll = ([numerator, denominator]: string[]) => numerator === denominator;

/** Returns the lowest average score that passes, such as "3 or more". */
function scoreWords({ pass: [numerator, denominator, comparison], max }: Rule) {
  const least = (Number(numerator) * Number(max)) / Number(denominator);
  const text = Number.isInteger(least * 100)
    ? String(least)
    : `${numerator}/${denominator} of ${max}`;
  return comparison === '>' ? `more than ${text}` : `${text} or more`;
}

const BASES = {
  decisive: 'those who say yes or no',
  cast: 'those who answer',
  eligible: 'everybody who may vote',
} as Record<string, string>;

/** Returns the lowest share that passes: "more than half". */
const leastWords = ({ pass }: Rule) =>
  `${pass[2] === '>' ? 'more than' : 'at least'} ${shareWords(pass)}`;

/** Returns the lowest share of approvals that passes: "more than half of those who do not abstain". */
const approvalWords = (rule: Rule) =>
  `${leastWords(rule)} of ${rule.base === 'decisive' ? 'those who do not abstain' : BASES[rule.base]}`;

/** Returns how many options a voter may choose. */
const mostWords = ({ most }: Rule) =>
  most === '1' ? 'one option' : `${most ? `up to ${most}` : 'any number of'} options`;

/** Describes how a method with several options decides. */
const METHODS: Record<string, (rule: Rule) => string> = {
  approval: (rule) =>
    `Every voter chooses ${mostWords(rule)}. The one with the most votes wins${rule.pass[0] === '0' ? '' : `, if ${approvalWords(rule)} choose it`}`,
  ranked: (rule) =>
    `Every voter ranks the options, and each is compared with each other one. The one that wins these comparisons wins${
      rule.none ? `, if ${leastWords(rule)} prefer it to none of the options` : ''
    }`,
  stv: () =>
    'Every voter ranks the options. Votes that an option does not need move on to the next choice, so that the seats mirror the voters',
};

function supportWords(rule: Rule, weighted: boolean) {
  if (rule.method in METHODS) return METHODS[rule.method](rule);
  if (rule.method === 'score')
    return `The average score must be ${scoreWords(rule)}${weighted ? ' by weight' : ''}`;
  const base = BASES[rule.base];
  if (isAll(rule.pass)) return `All of ${base} must say yes`;
  return `${rule.pass[2] === '>' ? 'More than' : 'At least'} ${shareWords(rule.pass)} of ${base} must say yes${weighted ? ' by weight' : ''}`;
}

/** Describes the rule of a question in one sentence. */
export function ruleWords({ rule, roll }: Tally) {
  const weighted = roll.heads !== roll.weight;
  const support = supportWords(rule, weighted);
  if (!rule.quorum) return `${support}.`;
  const share = isAll(rule.quorum)
    ? 'everybody who may vote'
    : `at least ${shareWords(rule.quorum)} of all voters`;
  return `${support}${rule.method in METHODS ? `. ${share[0].toUpperCase()}${share.slice(1)}` : `, and ${share}`} must take part${rule.quorum[2] === 'weight' && weighted ? ' by weight' : ''}.`;
}

/** Returns the other conditions of a rule, one sentence each. */
export function conditionsOf({ veto, experts }: Rule): string[] {
  const sentences = [];
  if (veto) {
    const base =
      veto.share_of === 'roll'
        ? `the class "${veto.class}"`
        : `those of the class "${veto.class}" who answer`;
    const who = `If ${shareWords(veto.reject)} of ${base} veto it, it is rejected`;
    const same = veto.reject.join() === veto.revise.join();
    sentences.push(
      same ? `${who}.` : `${who}; from ${shareWords(veto.revise)} on it goes back for revision.`,
    );
  }
  if (experts) {
    const objections =
      experts.objections === '0' ? 'none may object' : `at most ${experts.objections} may object`;
    sentences.push(
      `${plural(experts.approvals, 'expert')} for "${experts.domain}" must approve it, and ${objections}.`,
    );
  }
  return sentences;
}

/** Returns the quorum as a number of answers or as a weight. */
export function quorumOf({ rule, roll }: Tally) {
  if (!rule.quorum) return 0;
  const of = BigInt(rule.quorum[2] === 'weight' ? roll.weight : roll.heads);
  const [numerator, denominator] = rule.quorum.slice(0, 2).map(BigInt);
  return Number((of * numerator + denominator - 1n) / denominator);
}

/** Returns the tally of a question without options, in which the votes that delegates carried are added to the others. */
export function withCarried(tally: Tally): Tally {
  const { carried } = tally;
  if (!carried) return tally;
  const sum = (name: string) =>
    [0, 1].map((i) => String(Number(tally[name][i]) + Number(carried[name][i])));
  const scoreSum = Number(tally.score_sum) + Number(carried.score_sum);
  return {
    ...tally,
    yes: sum('yes'),
    no: sum('no'),
    abstain: sum('abstain'),
    scored: sum('scored'),
    score_sum: scoreSum,
    carried: null,
  };
}

export function averageOf({ scored, score_sum: sum }: Tally) {
  return scored[1] === '0' ? null : Math.round((Number(sum) / Number(scored[1])) * 100) / 100;
}

/** `word` describes the outcome of a closed poll, and `soFar` that of an open one. */
type Outcome = { word: string; soFar: string; tone: 'good' | 'bad' | 'warn' | '' };
const OUTCOMES = {
  passed: { word: 'Passed', soFar: 'Would pass now', tone: 'good' },
  failed: { word: 'Failed', soFar: 'Would fail now', tone: 'bad' },
  no_quorum: { word: 'No quorum', soFar: 'Too few votes yet', tone: 'warn' },
  rejected_by_veto: { word: 'Rejected by veto', soFar: 'Would be rejected by veto', tone: 'bad' },
  to_revision: { word: 'Back for revision', soFar: 'Would go back for revision', tone: 'warn' },
  experts_missing: { word: 'Experts missing', soFar: 'Needs more experts', tone: 'warn' },
  tied: { word: 'Tied', soFar: 'Tied now', tone: 'warn' },
  cancelled: { word: 'Cancelled', soFar: '', tone: '' },
} as Record<string, Outcome>;

export const outcomeOf = (outcome: string): Outcome =>
  OUTCOMES[outcome] ?? { word: outcome, soFar: outcome, tone: '' };

/** Returns the name of the threshold mark in a bar. */
export function neededWords(rule: Rule) {
  if (rule.method === 'approval')
    return rule.pass[0] === '0' ? '' : `${approvalWords(rule)} needed`;
  if (rule.method === 'score') return `${scoreWords(rule)} needed`;
  return isAll(rule.pass)
    ? 'all must say yes'
    : `${rule.pass[2] === '>' ? 'more than ' : ''}${shareWords(rule.pass)} needed`;
}

/** Returns true if a decision is in force. */
export const isInForce = ({ outcome, superseded_by: later, replaced_by: replaced }: any) =>
  outcome === 'passed' && !later && !replaced;

function supportCount(tally: Tally) {
  const { rule, verdict, yes, no, abstain } = tally;
  if (rule.method === 'score')
    return `the average score is ${averageOf(tally) ?? 'missing'}, and ${scoreWords(rule)} is needed`;
  const weighted = tally.roll.heads !== tally.roll.weight;
  const counts = `${yes[0]} said yes and ${no[0]} no${abstain[0] === '0' ? '' : `, ${abstain[0]} abstained`}`;
  const share = `${weighted || rule.base !== 'decisive' ? ` (${verdict.support.join(' of ')}${weighted ? ' by weight' : ''})` : ''}`;
  const needed = isAll(rule.pass)
    ? 'all must say yes'
    : `${rule.pass[2] === '>' ? 'more than' : 'at least'} ${shareWords(rule.pass)} must say yes`;
  const tie =
    !verdict.passes && yes[1] === no[1] && yes[1] !== '0' ? ', and a tie does not pass' : '';
  return `${counts}${share}; ${needed}${tie}`;
}

/** Explains the outcome of a question. For an open poll, this is the outcome if the poll ended now. */
export function reasonWords(given: Tally, open: boolean = false) {
  if (given.options) return endWords(given, open);
  const tally = withCarried(given);
  const { verdict, rule } = tally;
  switch (verdict.outcome) {
    case 'no_quorum': {
      const [have, of] = verdict.quorum;
      const unit = rule.quorum?.[2] === 'weight' ? ' by weight' : '';
      return `${have} of ${of} answered${unit}, and ${quorumOf(tally)} must.`;
    }
    case 'rejected_by_veto':
    case 'to_revision':
      return `${verdict.veto.join(' of ')} members of the class "${rule.veto.class}" vetoed it.`;
    case 'experts_missing':
      return `${plural(verdict.approvals, 'expert')} approved and ${verdict.objections} objected; ${rule.experts.approvals} must approve, and at most ${rule.experts.objections} may object.`;
    case 'cancelled':
      return 'A chair cancelled the poll.';
    default: {
      const text = supportCount(tally);
      return `${text[0].toUpperCase()}${text.slice(1)}.`;
    }
  }
}
