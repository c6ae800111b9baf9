// Describes policies and tracks in sentences, for people who choose one. rule.ts describes the rules of questions under vote.
import { conditionsOf, plural, ruleWords } from './rule.ts';
import { nameWords, reviewersOf } from './steps.ts';
import { exactLength } from './time.tsx';

/** A roll in which all members have the same weight. */
const PLAIN_ROLL = { heads: '1', weight: '1' };

/** Describes a policy. Returns its sentences. */
export function policyText(policy: any): string[] {
  const { rationale, revote, early_close: early } = policy;
  return [
    ruleWords({ rule: policy, roll: PLAIN_ROLL }),
    ...conditionsOf(policy),
    rationale?.mode === 'required' && 'Every answer needs a reason.',
    revote === 'final' && 'A vote cannot be changed.',
    early &&
      `Ends as soon as the result is certain, after ${exactLength(Number(early.min_open_ms))} at the earliest.`,
  ].filter(Boolean);
}

/** Texts for the actions after the deadline of a step. The names are those of src/common/schema/track.h. */
const LATE: Record<string, string> = {
  remind: '',
  escalate: ' If it takes longer, a chair is asked.',
  return: ' If it takes longer, the author gets it back.',
  next: ' After that it goes on by itself.',
};

/** Describes a step of a track in a sentence. */
export function stepText(step: any) {
  const late = LATE[step.late] ?? '';
  const lengths = [step.within, step.at_least, step.at_most, step.open_for, step.report_every];
  const [within, least, most, open, every] = lengths.map((ms) => exactLength(Number(ms ?? 0)));
  switch (step.kind) {
    case 'review': {
      const objections =
        step.objections === '0'
          ? 'without an objection'
          : `with at most ${plural(step.objections, 'objection')}`;
      return `Needs ${plural(step.approvals, 'approval')} by ${reviewersOf(step.by)} within ${within}, ${objections}.${late}`;
    }
    case 'discussion':
      return `Everybody can comment, for at least ${least} and at most ${most}.${late}`;
    case 'vote': {
      const others = Object.entries(step.policies ?? {}).map(
        ([category, policy]) => `“${nameWords(policy)}” for ${category}`,
      );
      return `A vote of ${open} by the rule “${nameWords(step.policy)}”${others.length > 0 ? ` (${others.join(', ')})` : ''}.`;
    }
    default:
      return `The tasks are done within ${within}.${Number(step.report_every ?? 0) > 0 ? ` The author reports every ${every}.` : ''}${late}`;
  }
}
