// Shows chairs the effects of a poll before they open it: who is on the roll, and which questions
// can never pass. The cluster repeats these checks (docs/reference/SEMANTICS.md, "What can never
// work").
import type * as Api from 'conclave-client/answers.ts';
import { t } from './language.tsx';
import { countOf, useCount, useTotals, type Selection } from './members.ts';
import { isRole } from './people.ts';

/** Returns the smallest whole number that is at least this fraction of `of`. */
const leastOf = ([numerator, denominator]: string[], of: number) =>
  Math.ceil((Number(numerator) * of) / Number(denominator));

/** `isEven` is true if all voters have the same weight. */
export type Roll = { selection: Selection; heads: number; weight: number; isEven: boolean };

/** Returns the roll of a poll for these groups, or for all active members if there are none. */
export function useRoll(groups: string[]): Roll | undefined {
  const isForAll = groups.length === 0 || groups.includes('members');
  const selection = { status: 'active', any_group: isForAll ? undefined : groups };
  const totals = useTotals(selection);
  if (!totals) return undefined;
  return {
    selection,
    heads: countOf(totals),
    weight: totals.reduce((sum, { weight }) => sum + Number(weight), 0),
    isEven: new Set(totals.flatMap(({ lightest, heaviest }) => [lightest, heaviest])).size <= 1,
  };
}

/** `never` is true if the question can never pass. */
type Consequence = { text: string; never: boolean };

/** Returns the effects of a policy with this roll. Roles are groups only under a constitution. */
export function useConsequences(policy: Api.PolicyMap, roll: Roll, hasGroups = false) {
  const found: Consequence[] = [];
  const { quorum, veto, experts } = policy;
  const count = useCount(experts ? { status: 'active', group: `expert:${experts.domain}` } : null);
  const vetoing = veto && veto.class !== 'members' ? veto.class : null;
  const vetoers = useCount(vetoing ? { ...roll.selection, group: vetoing } : null);
  if (quorum && quorum[2] === 'heads' && quorum[0] !== '0') {
    found.push({
      text: t('{count} of {of} members must answer.', {
        count: leastOf(quorum, roll.heads),
        of: roll.heads,
      }),
      never: false,
    });
  }
  if (experts && count !== undefined) {
    const values = { needed: Number(experts.approvals), count, domain: experts.domain };
    const never = count < values.needed;
    const text = never
      ? t('This can never pass. Experts in {domain} needed: {needed}. We have {count}.', values)
      : t('{needed} of {count} experts in {domain} must approve.', values);
    found.push({ text, never });
  }
  if (vetoing && (vetoers === 0 || (!hasGroups && isRole(vetoing)))) {
    found.push({
      text: t('Nobody can veto, because no voter is in the group {group}.', { group: vetoing }),
      never: false,
    });
  }
  return found;
}
