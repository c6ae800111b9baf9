// A list inside a sentence, with the commas and the "and" of the reader's language.
import type { ComponentChildren } from 'preact';
import { locale } from '../lib/language.tsx';

/** Shows "Ada, Ben and Cleo". Strings keep their own direction. */
export function Listed({
  items,
  type,
}: {
  items: ComponentChildren[];
  type?: 'conjunction' | 'disjunction';
}) {
  const parts = new Intl.ListFormat(locale, { type }).formatToParts(items.map((_, i) => String(i)));
  return parts.map(({ type: part, value }) => {
    if (part === 'literal') return value;
    const item = items[Number(value)];
    return typeof item === 'string' ? <bdi>{item}</bdi> : item;
  });
}
