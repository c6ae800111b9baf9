// Shows chairs the effects of a poll before they open it: who is on the roll, and which questions
// can never pass. The cluster repeats these checks (docs/reference/SEMANTICS.md, "What can never
// work").
import type * as Api from 'conclave-client/answers.ts';
import { t } from './language.tsx';

/** Returns the smallest whole number that is at least this fraction of `of`. */
const leastOf = ([numerator, denominator]: string[], of: number) =>
  Math.ceil((Number(numerator) * of) / Number(denominator));

/**
 * Returns the members on the roll: the active ones, or those with one of the classes. The groups of
 * a constitution can also be roles.
 */
export const rollOf = (members: Api.Member[], classes: string[], hasGroups = false) =>
  members.filter(
    (member) =>
      member.status === 'active' &&
      (classes.length === 0 ||
        [...member.classes, ...(hasGroups ? member.roles : [])].some((label) =>
          classes.includes(label),
        )),
  );

/** `never` is true if the question can never pass. */
type Consequence = { text: string; never: boolean };

/** Returns the effects of a policy with this roll. */
export function consequences(
  policy: Api.PolicyMap,
  roll: Api.Member[],
  members: Api.Member[],
  hasGroups = false,
): Consequence[] {
  const found: Consequence[] = [];
  const { quorum, veto, experts } = policy;
  if (quorum && quorum[2] === 'heads' && quorum[0] !== '0') {
    found.push({
      text: t('{count} of {of} members must answer.', {
        count: leastOf(quorum, roll.length),
        of: roll.length,
      }),
      never: false,
    });
  }
  if (experts) {
    const count = members.filter(
      (member) => member.status === 'active' && member.roles.includes(`expert:${experts.domain}`),
    ).length;
    const values = { needed: Number(experts.approvals), count, domain: experts.domain };
    const never = count < values.needed;
    const text = never
      ? t('This can never pass. Experts in {domain} needed: {needed}. We have {count}.', values)
      : t('{needed} of {count} experts in {domain} must approve.', values);
    found.push({ text, never });
  }
  if (veto && veto.class !== 'members' && rollOf(roll, [veto.class], hasGroups).length === 0) {
    found.push({
      text: t('Nobody can veto, because no voter is in the group {group}.', { group: veto.class }),
      never: false,
    });
  }
  return found;
}
