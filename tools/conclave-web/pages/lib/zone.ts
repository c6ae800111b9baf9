// Time zones in the format of meetings: a name, and the offsets from UTC that this browser knows
// (docs/guides/MEETINGS.md, "Time zones").
import type * as Api from 'conclave-client/answers.ts';
import { locale, t } from './language.tsx';

const DAY_S = 86_400;
const YEAR_S = 31_556_952;
const YEARS = 64;
/**
 * A zone's table of offsets begins at most this many years before now, or before the meeting's
 * first occurrence if that is in the future.
 */
const YEARS_BEFORE = 10;
/** The most changes of the offset that the cluster accepts (LIMIT_ZONE_CHANGES). */
const CHANGES_MAX = 128;

/**
 * Returns a function from seconds since 1970 to the zone's offset in seconds. Throws a RangeError
 * for an unknown zone.
 */
function offsetsOf(timeZone: string) {
  const format = new Intl.DateTimeFormat('en-US', {
    timeZone,
    timeZoneName: 'longOffset',
    year: 'numeric',
  });
  return (seconds: number) => {
    const [, sign = '+', hours = 0, minutes = 0] =
      /GMT([+-])(\d\d):(\d\d)/.exec(format.format(seconds * 1000)) ?? [];
    const size = Number(hours) * 3600 + Number(minutes) * 60;
    return sign === '+' ? size : -size;
  };
}

/**
 * Returns the field `zone` for a meeting whose first occurrence begins at `firstMs`.
 * @param name such as "Europe/Berlin"
 */
export function zoneOf(name: string, firstMs: number) {
  const offsetAt = offsetsOf(name);
  const [earlier, later] = [firstMs, Date.now()]
    .map((ms) => Math.floor(ms / 1000))
    .sort((a, b) => a - b);
  const from = Math.max(earlier, later - YEARS_BEFORE * YEAR_S) - 8 * DAY_S;
  const changes: [number, number][] = [];
  let offset = offsetAt(from);
  for (let day = from; day < from + YEARS * YEAR_S && changes.length < CHANGES_MAX; day += DAY_S) {
    let [before, after] = [day, day + DAY_S];
    if (offsetAt(after) === offset) continue;
    while (after - before > 1) {
      const middle = Math.floor((before + after) / 2);
      if (offsetAt(middle) === offset) before = middle;
      else after = middle;
    }
    offset = offsetAt(after);
    changes.push([after * 1000, offset]);
  }
  return { name, offset: offsetAt(from), changes };
}

/** Returns whether the browser knows a zone. It does not know POSIX rules such as "JST-9". */
export function isKnownZone(name: string) {
  try {
    offsetsOf(name);
    return true;
  } catch (error) {
    if (error instanceof RangeError) return false;
    throw error;
  }
}

/** Returns the day in a zone, as "2027-01-12", of a time that was typed in the browser's zone. */
export const dayIn = (zone: string, typed: string) =>
  typed && isKnownZone(zone)
    ? new Date(typed).toLocaleDateString('sv', { timeZone: zone })
    : typed.slice(0, 10);

export type Repetition = NonNullable<Api.Meeting['repeat']> | 'never';

/** Names a day in each month. `date` has the local day as its day in UTC. */
function weekdayOfMonth(date: Date, isLast: boolean) {
  const day = { weekday: date.toLocaleString(locale, { weekday: 'long', timeZone: 'UTC' }) };
  return [
    t('every month on the first {weekday}', day),
    t('every month on the second {weekday}', day),
    t('every month on the third {weekday}', day),
    t('every month on the fourth {weekday}', day),
    t('every month on the last {weekday}', day),
  ][isLast ? 4 : Math.floor((date.getUTCDate() - 1) / 7)];
}

/**
 * Returns the repetitions that a meeting can have, with their names.
 * @param local its first day, such as "2027-01-12T19:00"; '' if that is not chosen yet
 */
export function repetitionsOn(local: string) {
  const date = new Date(local.slice(0, 10));
  const day = date.getUTCDate();
  const isLast = new Date(date.getTime() + 7000 * DAY_S).getUTCDate() < day;
  const all: [Repetition, string | false][] = [
    ['never', t('never')],
    ['weekly', t('every week')],
    ['fortnightly', t('every two weeks')],
    ['monthly', !(day > 28) && t('every month')],
    ['monthly-weekday', day <= 28 && weekdayOfMonth(date, false)],
    ['monthly-last-weekday', isLast && weekdayOfMonth(date, true)],
    ['quarterly', !(day > 28) && t('every three months')],
    ['yearly', !local.includes('-02-29') && t('every year')],
  ];
  return all.filter((each): each is [Repetition, string] => each[1] !== false);
}

/** Describes the repetition of a meeting: "Every Monday at 17:00 in Europe/Berlin". */
export function repetitionOf({
  repeat,
  at,
  local = at,
  zone,
}: Pick<Api.Meeting, 'repeat' | 'at' | 'local'> & { zone?: { name: string } | null }) {
  const first = new Date(Number(local));
  const format = (options: Intl.DateTimeFormatOptions) =>
    first.toLocaleString(locale, { ...options, timeZone: 'UTC' });
  const when = {
    time: format({ timeStyle: 'short', hourCycle: 'h23' }),
    zone: zone?.name ?? 'UTC',
    weekday: format({ weekday: 'long' }),
  };
  const day = first.getUTCDate();
  if (repeat === 'weekly') return t('Every {weekday} at {time} in {zone}', when);
  if (repeat === 'fortnightly') return t('Every other {weekday} at {time} in {zone}', when);
  if (repeat === 'monthly-weekday' || repeat === 'monthly-last-weekday') {
    const days = weekdayOfMonth(first, repeat === 'monthly-last-weekday');
    return t('Takes place {days} at {time} in {zone}', { ...when, days });
  }
  if (repeat === 'yearly')
    return t('Every year on {date} at {time} in {zone}', {
      ...when,
      date: format({ month: 'long', day: 'numeric' }),
    });
  return repeat === 'monthly'
    ? t('On day {day} of every month at {time} in {zone}', { ...when, day })
    : t('On day {day} of every third month at {time} in {zone}', { ...when, day });
}
