// The periods of reports: days, weeks (ISO 8601), months and quarters of the reader's calendar. The
// arithmetic is in UTC, which has no summer time.
import { locale, t } from './language.tsx';

const DAY_MS = 86_400_000;
type Kind = 'week' | 'month' | 'quarter';

const two = (number: number) => String(number).padStart(2, '0');

/** Returns the name of the period that contains a day of UTC. */
function periodOf(kind: Kind, ms: number) {
  const date = new Date(ms);
  if (kind === 'month') return `${date.getUTCFullYear()}-${two(date.getUTCMonth() + 1)}`;
  if (kind === 'quarter')
    return `${date.getUTCFullYear()}-Q${Math.floor(date.getUTCMonth() / 3) + 1}`;
  // A week belongs to the year of its Thursday.
  const thursday = new Date(ms + (3 - ((date.getUTCDay() + 6) % 7)) * DAY_MS);
  const year = thursday.getUTCFullYear();
  const week = Math.floor((thursday.getTime() - Date.UTC(year, 0, 1)) / (7 * DAY_MS)) + 1;
  return `${year}-W${two(week)}`;
}

/**
 * Returns the name of the period that contains a time for the reader: "2026-W52", "2026-12" or
 * "2026-Q4".
 */
export const periodAt = (kind: Kind, ms: number) =>
  periodOf(kind, ms - new Date(ms).getTimezoneOffset() * 60_000);

/** Returns the kind and the first moment of a calendar period, or null for other names. */
function parse(name: string): { kind: Kind; begins: number; year: number; number: number } | null {
  const [, year, letter, number] = /^(\d{4})-([WQ]?)(\d{1,2})$/.exec(name) ?? [];
  if (year === undefined) return null;
  const [y, n] = [Number(year), Number(number)];
  if (letter === 'Q')
    return { kind: 'quarter', begins: Date.UTC(y, 3 * (n - 1), 1), year: y, number: n };
  if (letter === '') return { kind: 'month', begins: Date.UTC(y, n - 1, 1), year: y, number: n };
  const fourth = Date.UTC(y, 0, 4); // always in the first week
  const monday = fourth - ((new Date(fourth).getUTCDay() + 6) % 7) * DAY_MS;
  return { kind: 'week', begins: monday + 7 * (n - 1) * DAY_MS, year: y, number: n };
}

/** Returns the kind of a calendar period, or null. */
export const kindOf = (name: string) => parse(name)?.kind ?? null;

/** Returns the name of the period `steps` later, or null if `name` is not a calendar period. */
export function periodBeside(name: string, steps: number) {
  const period = parse(name);
  if (!period) return null;
  const { kind, begins } = period;
  if (kind === 'week') return periodOf(kind, begins + 7 * steps * DAY_MS);
  const date = new Date(begins);
  return periodOf(
    kind,
    Date.UTC(date.getUTCFullYear(), date.getUTCMonth() + (kind === 'month' ? steps : 3 * steps), 1),
  );
}

/** Returns the title of a period: "Week 52 of 2026", "December 2026", "Quarter 4 of 2026". */
export function titleOf(name: string) {
  const period = parse(name);
  if (name === 'all') return t('Everything');
  if (!period)
    return (
      {
        day: t('The last 24 hours'),
        week: t('The last 7 days'),
        month: t('The last 30 days'),
        quarter: t('The last 91 days'),
      }[name] ?? name
    );
  const { kind, begins, year, number } = period;
  if (kind === 'week') return t('Week {number} of {year}', { number, year: String(year) });
  if (kind === 'month')
    return new Date(begins).toLocaleDateString(locale, {
      month: 'long',
      year: 'numeric',
      timeZone: 'UTC',
    });
  return t('Quarter {number} of {year}', { number, year: String(year) });
}
