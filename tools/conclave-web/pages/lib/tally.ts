// The figures of a tally that bars and tables show. Sentences about rules and outcomes come from
// the gateway, in the field `words` of its answers.
import type * as Api from 'conclave-client/answers.ts';

/** Returns the quorum as a number of voters or as a weight, whichever the rule counts. */
export function quorumOf({ rule, roll }: Api.Tally) {
  if (!rule.quorum) return 0;
  const of = BigInt(rule.quorum[2] === 'weight' ? roll.weight : roll.heads);
  const [numerator, denominator] = [BigInt(rule.quorum[0]), BigInt(rule.quorum[1])];
  return Number((of * numerator + denominator - 1n) / denominator);
}

/** Returns the share of the votes that the rule demands, from 0 to 1. */
export const passingShare = ({ pass }: Api.PolicyMap) =>
  pass ? Number(pass[0]) / Number(pass[1]) : 0;

/** Returns the votes on a question without options, including those that delegates carried. */
export function votesOn(tally: Api.Tally) {
  const sum = (name: 'yes' | 'no' | 'abstain' | 'scored') => {
    const [heads, weight] = [0, 1].map(
      (i) => Number(tally[name][i]) + Number(tally.carried?.[name][i] ?? 0),
    );
    return { heads, weight };
  };
  const scoreSum = Number(tally.score_sum) + Number(tally.carried?.score_sum ?? 0);
  return {
    yes: sum('yes'),
    no: sum('no'),
    abstain: sum('abstain'),
    scored: sum('scored'),
    scoreSum,
  };
}

/** Returns the weight that is the denominator of a yes/no question's support. */
export function baseOf(tally: Api.Tally) {
  if (tally.rule.base === 'eligible') return Number(tally.roll.weight);
  const { yes, no, abstain } = votesOn(tally);
  return yes.weight + no.weight + (tally.rule.base === 'cast' ? abstain.weight : 0);
}

/** Returns true if a decision is in force. */
export const isInForce = (decision: Api.Decision) =>
  decision.in_force ??
  (decision.outcome === 'passed' && !decision.superseded_by && !decision.replaced_by);

/** Returns true for a vote that only amends or moves a motion. It is never in force by itself. */
export const isSubsidiary = ({ effects = [] }: Api.Tally) =>
  effects.some((effect) => 'proposal.amend' in effect || 'proposal.move' in effect);

/** Returns true if a proposal has passed its vote, but was not enacted so far. */
export const isUnenacted = (decision: Api.Decision) =>
  decision.outcome === 'passed' &&
  decision.in_force === false &&
  !decision.straw &&
  !decision.superseded_by &&
  !decision.replaced_by;

/** Returns the average score of a question without options, or null if nobody gave a score. */
export function averageOf(tally: Api.Tally) {
  const { scored, scoreSum } = votesOn(tally);
  return scored.weight === 0 ? null : Math.round((scoreSum / scored.weight) * 100) / 100;
}

/** Returns true if the vote has passed, and its proposal neither waits nor has failed since. */
export const isAdopted = ({ verdict, unenacted }: Api.Tally) =>
  verdict.outcome === 'passed' && !unenacted;

/** Returns the title of a question with its notes, for plain text. */
export const notedTitle = ({ title, words }: Api.Tally) =>
  words?.notes ? `${title} (${words.notes})` : title;
