// Estimates the work of formatting a text, so that no text costs more than ten times as much as
// 64 KiB of prose. The limits are measured, with the layout in a browser.

/** Matches what can begin an element or a cell, whose costs add up over the whole text. */
const ELEMENT = /[*_~`]+|[\t[\]()<|\\@]|www\.|:\/\//gi;
const ELEMENTS_MAX = 14_000;
/**
 * Matches what can begin code, a mention or a link without brackets. These count twice, and their
 * layout takes time that grows with the square of their number in a block.
 */
const SPAN = /`+|@|www\.|:\/\//gi;
const SPANS_MAX = 2000;
/**
 * Matches the marks that can make the parser scan the rest of their block, including punctuation
 * and entities that could end a URL.
 */
const COSTLY = /[*_~]{1,2}|[\]<]|[!"'),.:;?]{4}|&\w+;/g;
/**
 * The parser's time grows with the square of the number of marks in a block. Ordinary texts stay
 * far below these limits.
 */
const MARKS_MAX = 1000;
/** The most characters that the parser may scan in all blocks together (see searchedIn). */
const SEARCHED_MAX = 16_000_000;
/**
 * The most pictures in a block, because nested pictures cost the parser much more than other
 * markup.
 */
const PICTURES_MAX = 30;
/**
 * The parser's time also grows with the square of the number of lines, list items and quotation
 * marks in a text.
 */
const STARTS_MAX = 4000;
/** Lines within one block cost more, because each may continue a list item or a quotation. */
const LINES_MAX = 1500;
/** The marks of lists, quotations and footnotes at the start of a line. */
const PREFIX = /^(?:[ \t]*(?:>|\[\^[^\]\s]+]:|(?:[-*+]|\d{1,9}[.)])(?=\s)))+/gm;
const DEPTH_MAX = 15;
const FAR_INDENTED = /^(?:\t{16,}|[ \t]{60,})(?:[-*+>]|\d{1,9}[.)])/m;

const countOf = (pattern: RegExp, text: string) => text.match(pattern)?.length ?? 0;

const sumOf = (numbers: number[]) => numbers.reduce((sum, number) => sum + number, 0);

/**
 * Estimates how many characters the parser searches in a block. If the block has a "[", the parser
 * also searches backwards from each word that could begin an address. Each step costs more.
 */
const searchedIn = (block: string) =>
  block.length * countOf(COSTLY, block) +
  (block.includes('[')
    ? 4 * countOf(/(?<![a-z])[hw]/gi, block) * countOf(/[hw\n]|[^\w\s]/gi, block)
    : 0);

/** Matches a fenced block after an empty line, as a change in git has them. */
const FENCED = /(?<=\n\n)(`{3,})(?:diff)?(?=\n)[^]*?(?:[\r\n] {0,3}\1`*[ \t]*(?=[\r\n])|$)/g;
/** Matches what could begin an earlier block, within which FENCED would be no fence. */
const OTHER_LITERAL = /<|```|~~~/;

/** Returns the text without its fenced blocks, in which the parser looks for no marks. */
function withoutFenced(text: string) {
  const rest = text.replace(FENCED, '');
  return OTHER_LITERAL.test(rest) ? text : rest;
}

/** Returns true if the parser would take too long for this text. */
export function isTooComplex(whole: string) {
  const text = withoutFenced(whole);
  const depths = (text.match(PREFIX) ?? []).map((prefix) => countOf(/>|[^>\s]+/g, prefix));
  const blocks = text.split(/\n[ \t]*\n/);
  const shareOfLimit =
    (countOf(ELEMENT, text) + countOf(SPAN, text) + 2 * sumOf(depths)) / ELEMENTS_MAX +
    ((countOf(/\n/g, whole) + sumOf(depths)) / STARTS_MAX) ** 2 +
    sumOf(blocks.map(searchedIn)) / SEARCHED_MAX;
  return (
    shareOfLimit > 1 ||
    FAR_INDENTED.test(text) ||
    depths.some((depth) => depth > DEPTH_MAX) ||
    blocks.some(
      (block) =>
        countOf(COSTLY, block) > MARKS_MAX ||
        countOf(/\n/g, block) > LINES_MAX ||
        countOf(SPAN, block) > SPANS_MAX ||
        countOf(/!\[/g, block) > PICTURES_MAX,
    )
  );
}
