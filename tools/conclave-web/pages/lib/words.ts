// Messages of the catalogue (src/client/words), for texts that the browser must put together
// itself, such as times that change while a page is open. Most words arrive complete, in the field
// `words` of an answer.
import type * as Api from './answers.d.ts';
import { get } from './api.ts';

const PATIENCE_MS = 2000;

let catalogue: Api.Catalogue | undefined;

/**
 * Loads the catalogue once. If that fails, the next call tries again. Returns after PATIENCE_MS at
 * the latest, so that pages also appear while the cluster is down.
 */
export async function loadWords() {
  if (catalogue) return;
  const loading = get('', { words: true }).then(({ words }) => {
    catalogue = words;
  });
  const waiting = new Promise((resolve) => setTimeout(resolve, PATIENCE_MS));
  await Promise.race([Promise.allSettled([loading]), waiting]);
}

/**
 * Returns a message with its values filled in, or undefined if the catalogue is not loaded or lacks
 * it.
 */
export const message = (id: string, values: Record<string, string | number> = {}) =>
  catalogue?.messages[id]?.replace(/\{(\w+)\}/g, (_, name: string) => String(values[name]));

/** Returns the plural form of a message for `count`: counted('time.days', 3) is "3 days". */
export function counted(id: string, count: number) {
  const form = new Intl.PluralRules(catalogue?.language).select(count);
  return message(`${id}_${form}`, { count }) ?? message(`${id}_other`, { count });
}
