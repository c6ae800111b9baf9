// Turns cells that were pasted from a spreadsheet into a table of Markdown. Printed minutes have
// the same rules in src/client/report/layout/pasted.c (docs/guides/DOCUMENTS.md, "Tables").

export const COLUMNS_MAX = 32;

/** Word processors put a tab after the mark of a list item. */
const MARKER = /^(?:[-*+]|\d+[.)])$/;
const FENCE = /^ *(?:```|~~~)/;

const isAmount = (cell = '') => cell === '' || (/\d/.test(cell) && !/[a-z]/i.test(cell));

/** Returns true if a row is neither indented code nor an item of a list. */
const hasCells = (row: string[]) =>
  !/^ *$/.test(row[0]) && (row.length > 2 || !MARKER.test(row[0]));

/** Returns consecutive lines with tabs as the lines of a table, or as they are. */
function tableOf(lines: string[]) {
  const rows = lines.map((line) => line.replaceAll('\r', '').split('\t'));
  const width = rows.reduce((most, row) => Math.max(most, row.length), 0);
  if (rows.length < 2 || width > COLUMNS_MAX || !rows.some(hasCells)) return lines;
  const [head, ...body] = rows;
  const columns = [...Array(width).keys()];
  const lineOf = (cells: string[]) =>
    `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
  return [
    '',
    lineOf(columns.map((i) => head[i] ?? '')),
    lineOf(columns.map((i) => (body.every((row) => isAmount(row[i])) ? '-:' : '-'))),
    ...body.map(lineOf),
    '',
  ];
}

export function withTables(text: string) {
  const parts: string[][] = [];
  let run: string[] = [];
  let isCode = false;
  for (const line of text.split('\n')) {
    if (FENCE.test(line)) isCode = !isCode;
    else if (!isCode && line.includes('\t')) {
      run.push(line);
      continue;
    }
    parts.push(tableOf(run), [line]);
    run = [];
  }
  return [...parts, tableOf(run)].flat().join('\n');
}
