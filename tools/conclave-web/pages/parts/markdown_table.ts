// Lays out the tables in members' texts. A table never scrolls, because a voter could overlook a
// column, and it never breaks an amount. If it does not fit, its rows are stacked instead.
import { h, isValidElement, type ComponentChildren } from 'preact';

/** A column fits words of up to this length. Longer words may break. */
const WORD_MAX = 14;
/** A cell of up to this length stays on one line if it is a number, or one with its unit. */
const AMOUNT_MAX = 24;
/** Each cell of a stacked table repeats this many characters of its column's heading. */
const LABEL_MAX = 40;
const LETTER_EM = 0.6;
const GAP_EM = 0.75;
/** proposals.css stacks a table whose container is narrower than this. */
const STACKED_BELOW_EM = 10;
const INLINE = new Set<unknown>(['a', 'code', 'del', 'em', 'span', 'strong']);

/** Returns the text that elements show, with a space after each block. */
export function textOf(shown: unknown): string {
  if (Array.isArray(shown)) return shown.map(textOf).join('');
  if (!isValidElement(shown)) return typeof shown === 'string' ? shown : '';
  const props: { 'data-mark'?: string; children?: unknown } = shown.props;
  const text = props['data-mark'] ?? textOf(props.children);
  return INLINE.has(shown.type) ? text : ` ${text} `;
}

const isUnbroken = (text: string) =>
  text.length <= AMOUNT_MAX && /\p{N}/u.test(text) && !/\p{L}{4}/u.test(text);

/** Returns the length of the longest part of a cell that must stay on one line. */
const lettersOf = (text: string) =>
  (isUnbroken(text) ? [text] : text.split(/[ \n]/)).reduce(
    (most, word) => Math.max(most, Math.min(word.length, isUnbroken(word) ? Infinity : WORD_MAX)),
    1,
  );

/**
 * Returns a table.
 * @param rows the elements of each cell. No row is longer than the first.
 */
export function tableOf(rows: ComponentChildren[][], align: (string | null)[], hasHead: boolean) {
  const texts = rows.map((row) => row.map((cell) => textOf(cell).replaceAll(' <br> ', '')));
  const widthsEm = texts[0].map(
    (_, i) => LETTER_EM * Math.max(...texts.map((row) => lettersOf(row[i] ?? ''))) + GAP_EM,
  );
  const lines = rows.map((row, at) => {
    const isHead = hasHead && at === 0;
    const cells = row.map((cell, i) =>
      h(
        isHead && texts[at][i] !== '' ? 'th' : 'td', // an empty corner is no heading
        {
          class: `align-${align[i] ?? 'left'}${isUnbroken(texts[at][i]) ? ' amount' : ''}`,
          style: isHead ? undefined : { minWidth: `${widthsEm[i]}em` },
          'data-label': hasHead && !isHead ? texts[0][i].slice(0, LABEL_MAX) : undefined,
        },
        cell,
      ),
    );
    return h('tr', null, cells);
  });
  // A container query has a fixed limit, but measures it in the container's font. So that font is
  // scaled to the width that this table needs, and the table scales it back.
  const scale = Math.max(1, widthsEm.reduce((sum, width) => sum + width) / STACKED_BELOW_EM);
  return h(
    'div',
    { class: 'table', style: { '--scale': scale, '--widest': `${Math.max(...widthsEm)}em` } },
    h(
      'table',
      { dir: 'auto' },
      hasHead && h('thead', null, lines[0]),
      h('tbody', null, lines.slice(hasHead ? 1 : 0)),
    ),
  );
}
