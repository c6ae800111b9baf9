// Messages of the catalogue (src/client/words) for built-in names and the codes in events. Its
// other texts arrive ready to display, in the field `words` of an answer.
import type * as Api from 'conclave-client/answers.ts';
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

/** Returns a message, or undefined if the catalogue is not loaded or lacks it. */
export const message = (id: string) => catalogue?.messages[id];

/** Returns a question's title for rejecting all options. The cluster's default is translated. */
export const noneWords = (none?: string | null) =>
  none === 'None of these' ? (message('builtin.none') ?? none) : (none ?? '');

/** Capitalizes the first letter. */
export const capital = (text: string) => text.replace(/^./u, (letter) => letter.toUpperCase());
