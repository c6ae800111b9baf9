// Messages of the catalogue (src/client/words), for texts that the browser must put together
// itself, such as times that change while a page is open. Most texts arrive ready to display, in
// the field `words` of an answer.
import type * as Api from './answers.d.ts';
import { get } from './api.ts';

const PATIENCE_MS = 2000;

let catalogue: Api.Catalogue | undefined;
let loading: Promise<void> | undefined;
let announce = () => {};

/** Resolves when the catalogue is loaded. */
export const wordsLoaded = new Promise<void>((resolve) => {
  announce = resolve;
});

/**
 * Loads the catalogue once. If that fails, the next call tries again. Returns after PATIENCE_MS at
 * the latest, so that pages also appear while the cluster is down.
 */
export async function loadWords() {
  if (catalogue) return;
  loading ??= get('', { words: true })
    .then(({ words }) => {
      catalogue = words;
      announce();
    })
    .finally(() => {
      loading = undefined;
    });
  const waiting = new Promise((resolve) => setTimeout(resolve, PATIENCE_MS));
  await Promise.race([Promise.allSettled([loading]), waiting]);
}

type Values = Record<string, string | number>;

/**
 * Returns a message with its values filled in, or undefined if the catalogue is not loaded or lacks
 * it.
 */
export const message = (id: string, values: Values = {}) =>
  catalogue?.messages[id]?.replace(/\{(\w+)\}/g, (_, name: string) => String(values[name]));

/** Returns the plural form of a message for `count`: counted('time.days', 3) is "3 days". */
export function counted(id: string, count: number, values: Values = {}) {
  const form = new Intl.PluralRules(catalogue?.language).select(count);
  const all = { ...values, count };
  return message(`${id}_${form}`, all) ?? message(`${id}_other`, all);
}

/** Returns a message like `message`, but "" until the catalogue is loaded. */
export const say = (id: string, values: Values = {}) => message(id, values) ?? '';

/** Capitalizes the first letter. */
export const capital = (text: string) => text.replace(/^./u, (letter) => letter.toUpperCase());

/** Returns "2 of 8 voted". */
export const votedWords = ({ voted, roll }: { voted: string; roll: { heads: string } }) =>
  counted('count.voted', Number(voted), { roll: roll.heads });
