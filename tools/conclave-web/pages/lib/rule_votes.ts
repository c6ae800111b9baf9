// Settings that concern many votes of a constitution: secrecy, proxies and quorums. A change
// touches only the keys that need it, so that it merges with other amendments.
import { own } from './own.ts';
import { withValue, type Path, type Policy, type Rules, type Share } from './rules.ts';

/** The fewest ballots that a secret vote counts (LIMIT_SECRET_LEAST). */
export const SECRET_LEAST = 3;

export const IF_POSSIBLE = 'secret-if-possible';

/** Returns the strictest of these modes. A vote that may become secret counts as secret. */
export const strictestOf = (...modes: (string | undefined)[]) =>
  ['secret', 'sealed'].find((mode) =>
    modes.some((it) => (it === IF_POSSIBLE ? 'secret' : it) === mode),
  );

export const votesOf = ({ tracks = {}, policies }: Rules) =>
  Object.entries(tracks).flatMap(([name, track]) =>
    track.steps.flatMap((step, at) => {
      const counts = [step.policy ?? '', ...Object.values(step.policies ?? {})];
      const parts = [step, ...counts.map((each) => own(policies, each))];
      const modes = parts.map((it) => it?.hidden);
      const hidden = strictestOf(...modes);
      const path = ['tracks', name, 'steps', at];
      return step.kind === 'vote' ? [{ name, track, step, path, counts, modes, hidden }] : [];
    }),
  );

/** Returns the votes of elections, except those in which an officer breaks a tie. */
export function electionsOf(rules: Rules) {
  const seatsOf = (groups: string[]) =>
    groups.reduce((sum, name) => sum + (own(rules.groups, name)?.seats ?? Infinity), 0);
  return votesOf(rules).filter(
    ({ track, step }) => track.elects && seatsOf([step.by ?? 'members'].flat()) >= SECRET_LEAST,
  );
}

export const withSecrecy = (rules: Rules, isSecret: boolean) =>
  electionsOf(rules).reduce((next, { step, path, modes, counts: [policy] }) => {
    const ofPolicy = ['policies', policy, 'hidden'];
    const excluded = isSecret
      ? { delegation: undefined }
      : { least: undefined, open_within: undefined };
    next = withValue(next, path, { ...step, hidden: undefined, second: undefined, ...excluded });
    const others = votesOf(next).filter((it) => !it.track.elects && it.counts.includes(policy));
    const mode = modes.includes('secret') ? 'secret' : IF_POSSIBLE;
    if (isSecret) return withValue(next, others.length > 0 ? [...path, 'hidden'] : ofPolicy, mode);
    // Other votes with this policy stay as hidden as they were.
    for (const { path, modes, hidden } of others) {
      const kept = hidden === 'secret' && !modes.includes('secret') ? IF_POSSIBLE : hidden;
      next = withValue(next, [...path, 'hidden'], kept);
    }
    return withValue(next, ofPolicy, undefined);
  }, rules);

/** Returns the votes that the question about proxies covers. A secret vote can have none. */
const delegableOf = (rules: Rules) =>
  votesOf(rules).filter(({ track, hidden }) => !track.elects && hidden !== 'secret');

export type Proxies = 'none' | 'some' | 'all';

export function proxiesOf(rules: Rules): Proxies {
  const allowing = votesOf(rules).filter(({ step }) => step.delegation);
  if (allowing.length === 0) return 'none';
  const isAll = delegableOf(rules).every(({ step }) => step.delegation?.quorum);
  return isAll && !allowing.some(({ track }) => track.elects) ? 'all' : 'some';
}

/** Returns the most proxies that one member carries in any vote, or undefined without a cap. */
export function capOf(rules: Rules) {
  const caps = votesOf(rules).flatMap(({ step: { delegation } }) =>
    delegation ? [delegation.most ?? Infinity] : [],
  );
  const highest = Math.max(...caps);
  return Number.isFinite(highest) ? highest : undefined;
}

export const withCap = (rules: Rules, most?: number) =>
  votesOf(rules)
    .filter(({ step }) => step.delegation)
    .reduce((next, { path }) => withValue(next, [...path, 'delegation', 'most'], most), rules);

/** Returns the key `delegation` for a vote that had none. It gets the cap of the other votes. */
export function newDelegation(rules: Rules, base: Rules) {
  const most = capOf(proxiesOf(rules) === 'none' ? base : rules);
  return most ? { most } : {};
}

/** `some` restores the proxies of `base`. */
export const withProxies = (rules: Rules, proxies: Proxies, base: Rules) =>
  votesOf(rules).reduce((next, { name, track, step, path, hidden }) => {
    const some = own(base.tracks, name)?.steps.find((it) => it.name === step.name)?.delegation;
    const allowed = step.delegation ?? newDelegation(rules, base);
    const all = track.elects ? undefined : { ...allowed, quorum: true };
    const delegation = { none: undefined, some, all }[hidden === 'secret' ? 'none' : proxies];
    return withValue(next, [...path, 'delegation'], delegation);
  }, rules);

const QUORUM =
  /^(present|yes \+ abstain) (>=?) (\d+)(?:\/(\d+) of roll( by weight)?)? else no_quorum$/;

/** A policy's key `quorum`, or a condition that serves as one. A number counts members. */
export type Quorum = { path: Path; needs?: Share | number; isStrict?: boolean; measure?: string };

export function quorumsOf(name: string, { quorum, conditions = [] }: Policy): Quorum[] {
  const found = conditions.flatMap((text, at): Quorum[] => {
    const [, measure, comparison, top, bottom, weight] = QUORUM.exec(text) ?? [];
    const share: Share = [Number(top), Number(bottom), weight ? 'weight' : 'heads'];
    const path = ['policies', name, 'conditions', at];
    const isStrict = comparison === '>';
    return measure ? [{ path, measure, isStrict, needs: bottom ? share : Number(top) }] : [];
  });
  const key = { path: ['policies', name, 'quorum'], needs: quorum };
  return quorum || !conditions.some((text) => /no_quorum/.test(text)) ? [key, ...found] : found;
}

export function withQuorum(rules: Rules, quorum: Quorum, needs: Quorum['needs']) {
  const { path, measure, isStrict } = quorum;
  if (!measure) return withValue(rules, path, needs);
  const [top, bottom, of] = typeof needs === 'number' ? [needs] : (needs ?? [0, 1]);
  const bound = bottom ? `${top}/${bottom} of roll${of === 'weight' ? ' by weight' : ''}` : top;
  const comparison = isStrict && top !== bottom ? '>' : '>=';
  return withValue(rules, path, `${measure} ${comparison} ${bound} else no_quorum`);
}
