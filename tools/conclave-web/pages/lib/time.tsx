// Formats times for people, in the time zone and the date format of their browser. All times are
// milliseconds since 1970.
import { useEffect, useState } from 'preact/hooks';
import { capital, counted, message } from './words.ts';

const UNITS = [
  ['year', 31_557_600_000],
  ['month', 2_629_800_000],
  ['day', 86_400_000],
  ['hour', 3_600_000],
  ['minute', 60_000],
  ['second', 1000],
] as const;
const EXACT_UNITS = UNITS.slice(2);
/** The reader's variant of English if the browser names one, because the pages are in English. */
const LANGUAGE = navigator.languages.find((language) => language.startsWith('en-')) ?? 'en-GB';

const absolute = new Intl.DateTimeFormat(LANGUAGE, { dateStyle: 'medium', timeStyle: 'short' });
const exact = new Intl.DateTimeFormat(LANGUAGE, {
  weekday: 'short',
  day: 'numeric',
  month: 'short',
  hour: 'numeric',
  minute: '2-digit',
});
const clock = new Intl.DateTimeFormat(LANGUAGE, { timeStyle: 'short' });
const date = new Intl.DateTimeFormat(LANGUAGE, { dateStyle: 'medium' });
const short = new Intl.DateTimeFormat(LANGUAGE, { day: 'numeric', month: 'short' });
const day = new Intl.DateTimeFormat(LANGUAGE, { weekday: 'long', day: 'numeric', month: 'long' });

/** Returns "3 days". Falls back to the browser's formatting if the catalogue is not loaded. */
const countOf = (count: number, unit: string) =>
  counted(`time.${unit}s`, count) ??
  count.toLocaleString(LANGUAGE, { style: 'unit', unit, unitDisplay: 'long' });

/** Formats a time relative to now: "in 2 hours", "3 days ago". */
export function fromNow(ms: number) {
  const distance = Math.abs(ms - Date.now());
  const [unit, size] = UNITS.find(([, each]) => distance >= each) ?? ['second', 1000];
  const count = Math.round(distance / size);
  const id = count === 0 ? 'time.now' : ms > Date.now() ? 'time.in' : 'time.ago';
  return message(id, { duration: countOf(count, unit) }) ?? absolute.format(ms);
}

/** Formats "22 Dec 2026, 14:30". */
export const dateTime = (ms: number) => absolute.format(ms);

/** Formats "Tue 22 Dec, 14:30". */
export const dayAndTime = (ms: number) => exact.format(ms);

/** Formats "14:30". */
export const clockTime = (ms: number) => clock.format(ms);

/** Formats "22 Dec 2026". */
export const dateOf = (ms: number) => date.format(ms);

/** Formats "22 Dec". */
export const dayAndMonth = (ms: number) => short.format(ms);

/** Formats a day: "Today", "Tomorrow" or "Thursday 24 December". */
export function dayOf(ms: number) {
  const midnight = (at: number) => new Date(at).setHours(0, 0, 0, 0);
  // A day may have 23 or 25 hours.
  const days = Math.round((midnight(ms) - midnight(Date.now())) / 86_400_000);
  const id = ['time.yesterday', 'time.today', 'time.tomorrow'][days + 1];
  const name = id && message(id);
  return name ? capital(name) : day.format(ms);
}

/** Formats a duration in its largest unit: "3 hours", "2 days". */
export function lengthOf(ms: number) {
  const [unit, size] = UNITS.find(([, each]) => ms >= 2 * each) ??
    UNITS.find(([, each]) => ms >= each) ?? ['second', 1000];
  return (ms < 1000 && message('time.under_a_second')) || countOf(Math.round(ms / size), unit);
}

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
export const timeZone = () => absolute.resolvedOptions().timeZone;

/** Returns the reader's present offset from UTC, such as "+05:30". */
export function zoneOffset() {
  const minutes = new Date().getTimezoneOffset();
  const size = new Date(Math.abs(minutes) * 60_000).toISOString().slice(11, 16);
  return `${minutes > 0 ? '-' : '+'}${size}`;
}

/**
 * Shows a time relative to now, and the exact time as its tooltip. The text is updated while the
 * page is open.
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
    <time dateTime={new Date(ms).toISOString()} title={absolute.format(ms)}>
      {fromNow(ms)}
    </time>
  );
}

/** Shows a text of the catalogue with a time in the place of `{time}`: "closes in 2 hours". */
export function TimeIn({
  id,
  at,
  isFirst,
}: {
  id: string;
  at: string | number;
  isFirst?: boolean;
}) {
  const text = message(id, { time: '{time}' }) ?? '{time}';
  const [before, after] = (isFirst ? capital(text) : text).split('{time}');
  return (
    <>
      {before}
      <Time at={at} />
      {after}
    </>
  );
}
