// The difference between two texts, word by word.
import { diffLines, diffWordsWithSpace } from 'diff';

type Part = { kind: 'same' | 'added' | 'removed'; text: string };

/**
 * Time limit for a comparison by words. Texts that need longer have few words in common, and are
 * compared by lines.
 */
const PATIENCE_MS = 500;
/**
 * Matches very short unchanged text. Two changes with only such text between them are shown as one.
 */
const BETWEEN = /^\s*(?:\S{1,3}\s*)?$/;
/** How many characters of unchanged text are shown before and after a change. */
const CONTEXT = 160;

const compare = (
  before: string,
  after: string,
): { value: string; added: boolean; removed: boolean }[] =>
  diffWordsWithSpace(before, after, { timeout: PATIENCE_MS }) ??
  diffLines(before, after, { timeout: PATIENCE_MS }) ?? [
    { value: before, removed: true, added: false },
    { value: after, removed: false, added: true },
  ];

/** Returns the parts of both texts in order. In each change, the removed part comes first. */
export function changesOf(before: string, after: string): Part[] {
  const parts: Part[] = [];
  let [removed, added] = ['', ''];
  const flush = () => {
    if (removed) parts.push({ kind: 'removed', text: removed });
    if (added) parts.push({ kind: 'added', text: added });
    [removed, added] = ['', ''];
  };
  const found = compare(before, after);
  for (const [i, part] of found.entries()) {
    const between =
      (removed || added) &&
      i + 1 < found.length &&
      BETWEEN.test(part.value) &&
      !part.value.includes('\n');
    if (part.removed) removed += part.value;
    else if (part.added) added += part.value;
    else if (between) {
      removed += part.value;
      added += part.value;
    } else {
      flush();
      parts.push({ kind: 'same', text: part.value });
    }
  }
  flush();
  return parts;
}

/**
 * Splits a long unchanged text into its beginning, a middle part that can be hidden, and its end.
 * @param first true if no change comes before the text
 * @param last true if no change comes after the text
 */
export function shortened(text: string, first: boolean, last: boolean) {
  const lineEnd = text.indexOf('\n', CONTEXT);
  const lineStart = text.lastIndexOf('\n', text.length - CONTEXT) + 1;
  const from = first ? 0 : lineEnd < 0 ? text.length : lineEnd + 1;
  const to = last ? text.length : lineStart;
  return to - from > CONTEXT
    ? { begin: text.slice(0, from), middle: text.slice(from, to), end: text.slice(to) }
    : { begin: text, middle: '', end: '' };
}
