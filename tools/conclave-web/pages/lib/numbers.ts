// Numbers in the pages' own texts.

/** Returns a number with its noun: "1 task", "1,200 tasks". */
export const plural = (count: string | number, one: string, many = `${one}s`) =>
  `${Number(count).toLocaleString('en')} ${Number(count) === 1 ? one : many}`;

const ordinals = new Intl.PluralRules('en', { type: 'ordinal' });
const SUFFIXES: Record<string, string> = { one: 'st', two: 'nd', few: 'rd' };

/** Returns an ordinal number: "1st", "2nd", "3rd", "11th". */
export const ordinal = (number: string | number) =>
  `${number}${SUFFIXES[ordinals.select(Number(number))] ?? 'th'}`;

/**
 * Removes the marks of direction that `Intl` puts into Arabic dates and percentages. visible.ts
 * would show them as symbols, because it cannot tell them from those in members' texts.
 */
export const withoutMarks = (text: string) => text.replace(/[\u200e\u200f\u061c]/g, '');
