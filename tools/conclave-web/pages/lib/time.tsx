// Formats times for people, in the time zone and the language of their browser. All times are
// milliseconds since 1970.
import { useEffect, useState } from 'preact/hooks';
import { locale, t } from './language.tsx';
import { withoutMarks } from './numbers.ts';
import { capital } from './words.ts';

const UNITS = [
  ['year', 31_557_600_000],
  ['month', 2_629_800_000],
  ['day', 86_400_000],
  ['hour', 3_600_000],
  ['minute', 60_000],
  ['second', 1000],
] as const;
const EXACT_UNITS = [['year', 365 * 86_400_000] as const, ...UNITS.slice(2)];
/** English without a region would write the month before the day. */
const LANGUAGE = locale === 'en' ? 'en-GB' : locale;

/** Returns a function that formats times. It prepares itself at its first use, which is slow. */
function formatter(options: Intl.DateTimeFormatOptions) {
  let format: Intl.DateTimeFormat | undefined;
  return (ms: number) =>
    withoutMarks((format ??= new Intl.DateTimeFormat(LANGUAGE, options)).format(ms));
}

/** Like `formatter`, but adds the year to a time that is more than half a year away. */
function withYearIfFar(options: Intl.DateTimeFormatOptions) {
  const [near, far] = [formatter(options), formatter({ ...options, year: 'numeric' })];
  return (ms: number) => (Math.abs(ms - Date.now()) > 183 * 86_400_000 ? far : near)(ms);
}

const CLOCK = { hour: 'numeric', minute: '2-digit' } as const;
const SHORT_DATE = { day: 'numeric', month: 'short', year: 'numeric' } as const;
const LONG_DAY = { weekday: 'long', day: 'numeric', month: 'long' } as const;
const relative = new Intl.RelativeTimeFormat(LANGUAGE);
const named = new Intl.RelativeTimeFormat(LANGUAGE, { numeric: 'auto' });

/** Returns "3 days". */
const countOf = (count: number, unit: string) =>
  count.toLocaleString(LANGUAGE, { style: 'unit', unit, unitDisplay: 'long' });

/** Formats a time relative to now: "in 2 hours", "3 days ago". */
export function fromNow(ms: number) {
  const ahead = ms - Date.now();
  const [unit, size] = UNITS.find(([, each]) => Math.abs(ahead) >= each) ?? ['second', 1000];
  const count = Math.round(Math.abs(ahead) / size);
  return count === 0 ? named.format(0, 'second') : relative.format(Math.sign(ahead) * count, unit);
}

/** Formats "22 Dec 2026, 14:30". */
export const dateTime = formatter({ ...SHORT_DATE, ...CLOCK });

/** Formats "Tue 22 Dec, 14:30". */
export const dayAndTime = withYearIfFar({
  weekday: 'short',
  day: 'numeric',
  month: 'short',
  ...CLOCK,
});

/** Formats "Tuesday 22 December at 14:30". */
export const deadlineOf = withYearIfFar({ ...LONG_DAY, ...CLOCK });

/** Formats "22 December 2026 at 14:30 CET", for records and for paper. */
export const fullTime = formatter({
  day: 'numeric',
  month: 'long',
  year: 'numeric',
  ...CLOCK,
  timeZoneName: 'short',
});

/** Formats "14:30". */
export const clockTime = formatter({ timeStyle: 'short' });

/** Formats "22 Dec 2026". */
export const dateOf = formatter(SHORT_DATE);

/** Formats "22 December 2026". */
export const longDate = formatter({ dateStyle: 'long' });

/** Formats "22 Dec". */
export const dayAndMonth = formatter({ day: 'numeric', month: 'short' });

/** Formats "19 Oct 2026 to 25 Oct 2026", or only one day. */
export function dateRange(first: number, last: number) {
  const [from, to] = [dateOf(first), dateOf(last)];
  return from === to ? from : t('{from} to {to}', { from, to });
}

const longDay = withYearIfFar(LONG_DAY);
const monthOf = formatter({ month: 'short' });

/** Formats a day: "Today", "Tomorrow" or "Thursday 24 December". */
export function dayOf(ms: number) {
  const midnight = (at: number) => new Date(at).setHours(0, 0, 0, 0);
  // A day may have 23 or 25 hours.
  const days = Math.round((midnight(ms) - midnight(Date.now())) / 86_400_000);
  return Math.abs(days) <= 1 ? capital(named.format(days, 'day')) : longDay(ms);
}

/** Formats a duration in its largest unit: "3 hours", "2 days". */
export function lengthOf(ms: number) {
  const [unit, size] = UNITS.find(([, each]) => ms >= 2 * each) ??
    UNITS.find(([, each]) => ms >= each) ?? ['second', 1000];
  return ms < 1000 ? t('< 1 second') : countOf(Math.round(ms / size), unit);
}

/** Formats the time until a deadline: "3 days left". */
export const timeLeft = (ms: number) =>
  ms > Date.now() ? t('{duration} left', { duration: lengthOf(ms - Date.now()) }) : t('Overdue');

/** Formats a duration without rounding: "90 days". */
export function exactLength(ms: number) {
  const [unit, size] = EXACT_UNITS.find(([, each]) => ms >= each && ms % each === 0) ?? [
    'second',
    1000,
  ];
  return countOf(ms / size, unit);
}

/** Returns a time as the value of a datetime-local input, in the reader's time zone. */
export const toLocalInput = (ms: number) =>
  new Date(ms - new Date(ms).getTimezoneOffset() * 60_000).toISOString().slice(0, 16);

/** The reader's time zone, such as "Europe/Berlin". */
export const timeZone = () => new Intl.DateTimeFormat().resolvedOptions().timeZone;

/** Returns the reader's present offset from UTC, such as "+05:30". */
export function zoneOffset() {
  const minutes = new Date().getTimezoneOffset();
  const size = new Date(Math.abs(minutes) * 60_000).toISOString().slice(11, 16);
  return `${minutes > 0 ? '-' : '+'}${size}`;
}

/**
 * Shows a time relative to now, and the exact time as its tooltip and on paper. The text is updated
 * while the page is open.
 */
export function Time({ at }: { at: string | number }) {
  const ms = Number(at);
  const [, render] = useState(0);
  const distance = Math.abs(ms - Date.now());
  const untilNext = distance < 60_000 ? 1000 : distance < 3_600_000 ? 30_000 : 600_000;
  useEffect(() => {
    const timer = setInterval(() => render((count) => count + 1), untilNext);
    return () => clearInterval(timer);
  }, [untilNext]);
  return (
    <time dateTime={new Date(ms).toISOString()} title={fullTime(ms)} data-full={fullTime(ms)}>
      <span>{fromNow(ms)}</span>
    </time>
  );
}

/** Shows a day as a leaf of a calendar. It only decorates, so a text must give the date too. */
export const DateTile = ({ at }: { at: number }) => (
  <span class="date" aria-hidden="true">
    {monthOf(at)}
    <b>{new Date(at).getDate().toLocaleString(LANGUAGE)}</b>
  </span>
);
