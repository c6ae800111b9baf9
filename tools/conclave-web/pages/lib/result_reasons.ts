// Explains the result of a ranked or an stv count, and its ties, to readers who do not know the method. `conclave tally` says the same.
import { namesOf, NONE, openTieOf } from './options.ts';
import { plural } from './rule.ts';

/** A question with several options and its result, as the API answers it. */
type Tally = any;

const DEFEATS_SHOWN = 3;
export const UNITS = 100_000; // of a vote in an stv count

/** Returns votes that are given in units: "5.33331". */
export const votesOf = (units: number) => String(units / UNITS);

/** Returns how many voters prefer the first option to the second. */
export const preferring = ({ result }: Tally, first: string, second: string) =>
  Number(result.pairs[first][second]);

export const beats = (tally: Tally, first: string, second: string) =>
  preferring(tally, first, second) > preferring(tally, second, first);

const figures = (tally: Tally, first: string, second: string) =>
  `${preferring(tally, first, second)} to ${preferring(tally, second, first)}`;

const victory = (tally: Tally, first: string, second: string) =>
  `${namesOf(tally, [first])} beats ${namesOf(tally, [second])} ${figures(tally, first, second)}`;

/** Returns the strongest path between two options, with as few steps as possible. */
function pathOf(tally: Tally, from: string, to: string) {
  const { passes, paths } = tally.result;
  const strength = Number(paths[from][to]);
  const routes = [[from]]; // a breadth-first search
  const reached = new Set([from]);
  for (const route of routes) {
    const last = route.at(-1) as string;
    if (last === to) return route;
    for (const next of passes) {
      if (
        reached.has(next) ||
        !beats(tally, last, next) ||
        preferring(tally, last, next) < strength
      )
        continue;
      reached.add(next);
      routes.push([...route, next]);
    }
  }
  return [];
}

/** Explains why an option is first although another option beats it. */
function circleWords(tally: Tally, first: string, other: string) {
  const path = pathOf(tally, first, other);
  const steps = path.slice(1).map((id, i) => victory(tally, path[i], id));
  const weakest = Math.min(...path.slice(1).map((id, i) => preferring(tally, path[i], id)));
  const end =
    weakest > preferring(tally, other, first)
      ? `, in which the weakest victory, ${namesOf(tally, [other])} over ${namesOf(tally, [first])}, gives way`
      : '';
  return `${steps.join(', ')} and ${victory(tally, other, first)}: a circle${end}.`;
}

/** Says that the first option beats or equals all others, and names the closest one. */
function bestWords(tally: Tally, first: string): string[] {
  const {
    options,
    result: { passes },
  } = tally;
  const lead = (id: string) => preferring(tally, first, id) - preferring(tally, id, first);
  const [closest] = passes
    .filter((id: string) => id !== first)
    .sort((a: string, b: string) => lead(a) - lead(b));
  if (!closest) return [];
  const others = passes.length === options.length ? '' : ' that could win';
  if (lead(closest) === 0)
    return [`No other option${others} beats ${namesOf(tally, [first])} one to one.`];
  if (passes.length === 2) return [`${victory(tally, first, closest)}.`];
  return [
    `${namesOf(tally, [first])} beats every other option${others} one to one; the closest is ${namesOf(tally, [closest])}, ${figures(tally, first, closest)}.`,
  ];
}

/** @param place the options in the first place */
function firstWords(tally: Tally, place: string[]): string[] {
  const [first, second] = place;
  if (place.length === 1) {
    const defeats: string[] = tally.result.passes.filter(
      (id: string) => id !== first && beats(tally, id, first),
    );
    const more = defeats.length - DEFEATS_SHOWN;
    if (defeats.length === 0) return bestWords(tally, first);
    return [
      ...defeats.slice(0, DEFEATS_SHOWN).map((id) => circleWords(tally, first, id)),
      ...(more > 0
        ? [
            `${plural(more, 'more victory', 'more victories')} over ${namesOf(tally, [first])} give way in the same manner.`,
          ]
        : []),
    ];
  }
  const votes = preferring(tally, first, second);
  if (place.length > 2 || votes !== preferring(tally, second, first)) {
    return [
      `${namesOf(tally, place)} share the first place: the victories between them are equally strong.`,
    ];
  }
  return [
    votes === 0
      ? `No ballot compares ${namesOf(tally, [first])} with ${namesOf(tally, [second])}.`
      : `As many voters prefer ${namesOf(tally, [first])} to ${namesOf(tally, [second])} as the other way round: ${votes}.`,
  ];
}

/** Says which options cannot win, and why. Returns [] if nobody voted. */
function outWords(tally: Tally): string[] {
  const {
    options,
    none,
    result: { passes, pairs },
  } = tally;
  const out = options.map(({ id }: any) => id).filter((id: string) => !passes.includes(id));
  const isRanked = (id: string) => Object.values(pairs[id]).some((votes) => votes !== '0');
  if (!Object.keys(pairs).some(isRanked)) return [];
  const [ranked, unranked] = [out.filter(isRanked), out.filter((id: string) => !isRanked(id))];
  const are = (ids: string[]) => `${namesOf(tally, ids)} ${ids.length === 1 ? 'is' : 'are'} out`;
  return [
    ...ranked.map(
      (id: string) => `${are([id])}: it has ${figures(tally, id, NONE)} against “${none}”.`,
    ),
    ...(unranked.length > 0
      ? [`${are(unranked)}: nobody ranked ${unranked.length === 1 ? 'it' : 'them'}.`]
      : []),
  ];
}

/** Returns what resolved a tie, or the place that the options share. */
function tieWords(tally: Tally, { where, options, seats, place, by, to, out }: any): string {
  const tied = namesOf(tally, options);
  if (where === 'order') return `${tied} share place ${place}.`;
  if (where === 'last seats')
    return `${tied} were tied for ${plural(seats, 'seat')}. ${namesOf(tally, to)} ${to.length === 1 ? 'is' : 'are'} listed first and ${to.length === 1 ? 'wins' : 'win'}.`;
  const isListed = by === 'listed';
  return `${where[0].toUpperCase()}${where.slice(1)}: ${tied} had ${out ? 'equally few votes' : 'equal surpluses'}. ${namesOf(tally, out ?? to)} ${
    out
      ? `went out, because it ${isListed ? 'is listed last' : 'had fewer at an earlier stage'}.`
      : `came first, because it ${isListed ? 'is listed first' : 'had more at an earlier stage'}.`
  }`;
}

/** Says which options were elected without the quota of an stv count. */
function shortWords(tally: Tally): string[] {
  const { leading, quota, stages } = tally.result;
  const short = leading.filter((id: string) => Number(stages.at(-1).votes[id]) < quota * UNITS);
  return short.length > 0
    ? [`${namesOf(tally, short)} did not reach the quota, but no other option was left.`]
    : [];
}

/** Explains in sentences why the winner won, which options could not win, and which ties there were. */
export function reasonsOf(tally: Tally): string[] {
  const {
    method,
    result: { order, ties },
  } = tally;
  const resolved = ties.filter(
    (tie: any) => tie !== openTieOf(tally) && !(tie.where === 'order' && tie.place === '1'),
  );
  const isForSeats = (tie: any) =>
    tie.where === 'order' &&
    ties.some(
      (other: any) => other.where === 'last seats' && other.options.join() === tie.options.join(),
    );
  return [
    ...(method === 'ranked'
      ? [...(order.length > 0 ? firstWords(tally, order[0]) : []), ...outWords(tally)]
      : []),
    ...(method === 'stv' ? shortWords(tally) : []),
    ...resolved.filter((tie: any) => !isForSeats(tie)).map((tie: any) => tieWords(tally, tie)),
  ];
}

/** Returns the option whose votes a stage transfers, and why. */
export function moveOf({ what }: any): { kind: 'first' | 'surplus' | 'exclusion'; id: string } {
  const [, kind, id] = /^(surplus|exclusion) of (.*)$/.exec(what) ?? [];
  return kind ? { kind: kind as 'surplus', id } : { kind: 'first', id: '' };
}

/** Describes a stage of an stv count. */
export function stageWords(tally: Tally, number: number) {
  const { quota, stages } = tally.result;
  const [now, before] = [stages[number], stages[number - 1]];
  const { kind, id } = moveOf(now);
  const gains = Object.keys(now.votes)
    .filter((each) => before && Number(now.votes[each]) > Number(before.votes[each]))
    .map((each) => `${namesOf(tally, [each])} +${votesOf(now.votes[each] - before.votes[each])}`);
  const spent = before ? now.spent - before.spent : 0;
  if (spent > 0)
    gains.push(
      `${votesOf(spent)} to nobody, because the ballots name no other one that is still in`,
    );
  const moved = gains.length > 0 ? `: ${gains.join(', ')}` : '';
  const name = namesOf(tally, [id]);
  const isShort = now.elected.some((each: string) => Number(now.votes[each]) < quota * UNITS);
  const elected =
    now.elected.length === 0
      ? ''
      : ` ${namesOf(tally, now.elected)} ${now.elected.length === 1 ? 'is' : 'are'} elected${isShort ? ', because no more options are left than seats' : ''}.`;
  if (kind === 'surplus')
    return `${name} has ${votesOf(before.votes[id] - quota * UNITS)} more than needed, which move on${moved}.${elected}`;
  if (kind === 'exclusion')
    return `${name} has the fewest votes, ${votesOf(before.votes[id])}, and goes out${moved && `; they move on${moved}`}.${elected}`;
  return `First choices.${elected || ` Nobody has the quota of ${quota}.`}`;
}
