// Explains the result of a ranked or an stv count, and its ties, to readers who do not know the method. `conclave tally` says the same.
import { namesOf, NONE, openTieOf } from './options.js';
import { plural } from './rule.js';

/** A question with several options and its result, as the API answers it. @typedef {any} Tally */

const DEFEATS_SHOWN = 3;
export const UNITS = 100_000; // of a vote in an stv count

/** Returns votes that are given in units: "5.33331". @param {number} units */
export const votesOf = (units) => String(units / UNITS);

/** Returns how many voters prefer the first option to the second. @param {Tally} tally @param {string} first @param {string} second */
export const preferring = ({ result }, first, second) => Number(result.pairs[first][second]);

/** @param {Tally} tally @param {string} first @param {string} second */
export const beats = (tally, first, second) => preferring(tally, first, second) > preferring(tally, second, first);

/** @param {Tally} tally @param {string} first @param {string} second */
const figures = (tally, first, second) => `${preferring(tally, first, second)} to ${preferring(tally, second, first)}`;

/** @param {Tally} tally @param {string} first @param {string} second */
const victory = (tally, first, second) => `${namesOf(tally, [first])} beats ${namesOf(tally, [second])} ${figures(tally, first, second)}`;

/** Returns the strongest path between two options, with as few steps as possible. @param {Tally} tally @param {string} from @param {string} to */
function pathOf(tally, from, to) {
  const { passes, paths } = tally.result;
  const strength = Number(paths[from][to]);
  const routes = [[from]]; // a breadth-first search
  const reached = new Set([from]);
  for (const route of routes) {
    const last = /** @type {string} */ (route.at(-1));
    if (last === to) return route;
    for (const next of passes) {
      if (reached.has(next) || !beats(tally, last, next) || preferring(tally, last, next) < strength) continue;
      reached.add(next);
      routes.push([...route, next]);
    }
  }
  return [];
}

/** Explains why an option is first although another option beats it. @param {Tally} tally @param {string} first @param {string} other */
function circleWords(tally, first, other) {
  const path = pathOf(tally, first, other);
  const steps = path.slice(1).map((id, i) => victory(tally, path[i], id));
  const weakest = Math.min(...path.slice(1).map((id, i) => preferring(tally, path[i], id)));
  const end = weakest > preferring(tally, other, first) ? `, in which the weakest victory, ${namesOf(tally, [other])} over ${namesOf(tally, [first])}, gives way` : '';
  return `${steps.join(', ')} and ${victory(tally, other, first)}: a circle${end}.`;
}

/** Says that the first option beats or equals all others, and names the closest one.
 * @param {Tally} tally @param {string} first @returns {string[]} */
function bestWords(tally, first) {
  const { options, result: { passes } } = tally;
  const lead = (/** @type {string} */ id) => preferring(tally, first, id) - preferring(tally, id, first);
  const [closest] = passes.filter((/** @type {string} */ id) => id !== first)
    .sort((/** @type {string} */ a, /** @type {string} */ b) => lead(a) - lead(b));
  if (!closest) return [];
  const others = passes.length === options.length ? '' : ' that could win';
  if (lead(closest) === 0) return [`No other option${others} beats ${namesOf(tally, [first])} one to one.`];
  if (passes.length === 2) return [`${victory(tally, first, closest)}.`];
  return [`${namesOf(tally, [first])} beats every other option${others} one to one; the closest is ${namesOf(tally, [closest])}, ${figures(tally, first, closest)}.`];
}

/** @param {Tally} tally @param {string[]} place the options in the first place @returns {string[]} */
function firstWords(tally, place) {
  const [first, second] = place;
  if (place.length === 1) {
    /** @type {string[]} */
    const defeats = tally.result.passes.filter((/** @type {string} */ id) => id !== first && beats(tally, id, first));
    const more = defeats.length - DEFEATS_SHOWN;
    if (defeats.length === 0) return bestWords(tally, first);
    return [...defeats.slice(0, DEFEATS_SHOWN).map((id) => circleWords(tally, first, id)),
      ...(more > 0 ? [`${plural(more, 'more victory', 'more victories')} over ${namesOf(tally, [first])} give way in the same manner.`] : [])];
  }
  const votes = preferring(tally, first, second);
  if (place.length > 2 || votes !== preferring(tally, second, first)) {
    return [`${namesOf(tally, place)} share the first place: the victories between them are equally strong.`];
  }
  return [votes === 0 ? `No ballot compares ${namesOf(tally, [first])} with ${namesOf(tally, [second])}.`
    : `As many voters prefer ${namesOf(tally, [first])} to ${namesOf(tally, [second])} as the other way round: ${votes}.`];
}

/** Says which options cannot win, and why. Returns [] if nobody voted. @param {Tally} tally @returns {string[]} */
function outWords(tally) {
  const { options, none, result: { passes, pairs } } = tally;
  const out = options.map((/** @type {any} */ { id }) => id).filter((/** @type {string} */ id) => !passes.includes(id));
  const isRanked = (/** @type {string} */ id) => Object.values(pairs[id]).some((votes) => votes !== '0');
  if (!Object.keys(pairs).some(isRanked)) return [];
  const [ranked, unranked] = [out.filter(isRanked), out.filter((/** @type {string} */ id) => !isRanked(id))];
  const are = (/** @type {string[]} */ ids) => `${namesOf(tally, ids)} ${ids.length === 1 ? 'is' : 'are'} out`;
  return [...ranked.map((/** @type {string} */ id) => `${are([id])}: it has ${figures(tally, id, NONE)} against “${none}”.`),
    ...(unranked.length > 0 ? [`${are(unranked)}: nobody ranked ${unranked.length === 1 ? 'it' : 'them'}.`] : [])];
}

/** Returns what resolved a tie, or the place that the options share. @param {Tally} tally @param {any} tie @returns {string} */
function tieWords(tally, { where, options, seats, place, by, to, out }) {
  const tied = namesOf(tally, options);
  if (where === 'order') return `${tied} share place ${place}.`;
  if (where === 'last seats') return `${tied} were tied for ${plural(seats, 'seat')}. ${namesOf(tally, to)} ${to.length === 1 ? 'is' : 'are'} listed first and ${to.length === 1 ? 'wins' : 'win'}.`;
  const isListed = by === 'listed';
  return `${where[0].toUpperCase()}${where.slice(1)}: ${tied} had ${out ? 'equally few votes' : 'equal surpluses'}. ${namesOf(tally, out ?? to)} ${out
    ? `went out, because it ${isListed ? 'is listed last' : 'had fewer at an earlier stage'}.`
    : `came first, because it ${isListed ? 'is listed first' : 'had more at an earlier stage'}.`}`;
}

/** Says which options were elected without the quota of an stv count. @param {Tally} tally @returns {string[]} */
function shortWords(tally) {
  const { leading, quota, stages } = tally.result;
  const short = leading.filter((/** @type {string} */ id) => Number(stages.at(-1).votes[id]) < quota * UNITS);
  return short.length > 0 ? [`${namesOf(tally, short)} did not reach the quota, but no other option was left.`] : [];
}

/** Explains in sentences why the winner won, which options could not win, and which ties there were. @param {Tally} tally @returns {string[]} */
export function reasonsOf(tally) {
  const { method, result: { order, ties } } = tally;
  const resolved = ties.filter((/** @type {any} */ tie) => tie !== openTieOf(tally) && !(tie.where === 'order' && tie.place === '1'));
  const isForSeats = (/** @type {any} */ tie) => tie.where === 'order'
    && ties.some((/** @type {any} */ other) => other.where === 'last seats' && other.options.join() === tie.options.join());
  return [...(method === 'ranked' ? [...(order.length > 0 ? firstWords(tally, order[0]) : []), ...outWords(tally)] : []),
    ...(method === 'stv' ? shortWords(tally) : []),
    ...resolved.filter((/** @type {any} */ tie) => !isForSeats(tie)).map((/** @type {any} */ tie) => tieWords(tally, tie))];
}

/** Returns the option whose votes a stage transfers, and why. @param {any} stage @returns {{kind: 'first' | 'surplus' | 'exclusion', id: string}} */
export function moveOf({ what }) {
  const [, kind, id] = /^(surplus|exclusion) of (.*)$/.exec(what) ?? [];
  return kind ? { kind: /** @type {'surplus'} */ (kind), id } : { kind: 'first', id: '' };
}

/** Describes a stage of an stv count. @param {Tally} tally @param {number} number */
export function stageWords(tally, number) {
  const { quota, stages } = tally.result;
  const [now, before] = [stages[number], stages[number - 1]];
  const { kind, id } = moveOf(now);
  const gains = Object.keys(now.votes).filter((each) => before && Number(now.votes[each]) > Number(before.votes[each]))
    .map((each) => `${namesOf(tally, [each])} +${votesOf(now.votes[each] - before.votes[each])}`);
  const spent = before ? now.spent - before.spent : 0;
  if (spent > 0) gains.push(`${votesOf(spent)} to nobody, because the ballots name no other one that is still in`);
  const moved = gains.length > 0 ? `: ${gains.join(', ')}` : '';
  const name = namesOf(tally, [id]);
  const isShort = now.elected.some((/** @type {string} */ each) => Number(now.votes[each]) < quota * UNITS);
  const elected = now.elected.length === 0 ? '' : ` ${namesOf(tally, now.elected)} ${now.elected.length === 1 ? 'is' : 'are'} elected${isShort ? ', because no more options are left than seats' : ''}.`;
  if (kind === 'surplus') return `${name} has ${votesOf(before.votes[id] - quota * UNITS)} more than needed, which move on${moved}.${elected}`;
  if (kind === 'exclusion') return `${name} has the fewest votes, ${votesOf(before.votes[id])}, and goes out${moved && `; they move on${moved}`}.${elected}`;
  return `First choices.${elected || ` Nobody has the quota of ${quota}.`}`;
}
