// Turns cells that were copied from a spreadsheet into a table of Markdown.
import papa from 'papaparse';
import { hasAmounts, isTable, splitAtTabs } from './tabs.ts';

/** Word processors put a tab after the mark of a list item, such as "4.", "b)" or "•". */
const LIST_MARK = /^(?:\(?(?:[\d.]*\d|[a-z]|[ivx]+)[.)]|[-*o–•◦▪·\uf0a7\uf0b7])$/i;
/**
 * Matches the characters that are markup in a cell. Addresses are among them, because Markdown
 * ignores escapes in an address.
 */
const MARKUP = /[\\`*_~[\]<|]|(?<!\w)@|:(?=\/\/)|(?<=www)\./gi;

const lineOf = (cells: string[]) => `| ${cells.join(' | ')} |\n`;

const escaped = (cell: string) =>
  cell.trim().replace(MARKUP, '\\$&').replaceAll('\n', '<br>').replaceAll('\t', ' ');

/**
 * Returns the cells of a text, or null if it is no table. Spreadsheets quote a cell with a line
 * break, but may leave a cell that begins with a quotation mark as it is. So quotation marks are
 * text if the lines are a table without them.
 */
function cellsOf(text: string) {
  const readings = [true, false].map((fastMode) =>
    papa.parse(text, { delimiter: '\t', newline: '\n', fastMode }),
  );
  return readings.find(({ data, errors }) => errors.length === 0 && isTable(data))?.data ?? null;
}

/**
 * Returns a table to replace `pasted`, which follows the text `before`. Returns null for a list,
 * for code, and for all else that is no table.
 */
export function pastedTable(pasted: string, before: string) {
  const rows = cellsOf(pasted.replace(/^\n+|(?<!\n)\n+$/g, ''));
  const isCode = splitAtTabs(`${before}\n${pasted}`)
    .slice(splitAtTabs(before).length - 1)
    .every(({ isMarkdown }) => isMarkdown);
  if (!rows || isCode || LIST_MARK.test(rows[0][0])) return null;
  const [head, ...body] = rows.map((row) => lineOf(row.map(escaped)));
  const rule = lineOf(rows[0].map((_, column) => (hasAmounts(rows, column) ? '--:' : '---')));
  const gap = before === '' || before.endsWith('\n\n') ? '' : before.endsWith('\n') ? '\n' : '\n\n';
  return `${gap}${head}${rule}${body.join('')}\n`;
}
