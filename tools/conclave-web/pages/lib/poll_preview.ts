// Shows chairs the effects of a poll before they open it: who is on the roll, and which questions
// can never pass. The cluster repeats these checks (docs/reference/SEMANTICS.md, "What can never
// work").
import type * as Api from './answers.d.ts';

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
      text: `${leastOf(quorum, roll.length)} of ${roll.length} members must answer.`,
      never: false,
    });
  }
  if (experts) {
    const count = members.filter(
      (member) => member.status === 'active' && member.roles.includes(`expert:${experts.domain}`),
    ).length;
    const missing = count < Number(experts.approvals);
    if (missing)
      found.push({
        text:
          `This can never pass: it needs ${experts.approvals} experts in ${experts.domain}, ` +
          `and there ${count === 1 ? 'is 1' : `are ${count}`}.`,
        never: true,
      });
    else
      found.push({
        text: `${experts.approvals} of ${count} experts in ${experts.domain} must approve.`,
        never: false,
      });
  }
  if (veto && veto.class !== 'members' && rollOf(roll, [veto.class], hasGroups).length === 0) {
    found.push({
      text: `Nobody can veto: no member on the roll is in the group ${veto.class}.`,
      never: false,
    });
  }
  return found;
}
