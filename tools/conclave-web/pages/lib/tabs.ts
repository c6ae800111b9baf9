// Finds the lines with tabs in a member's text. Printed minutes have the same rule
// (docs/guides/DOCUMENTS.md, "Tables").

export const COLUMNS_MAX = 32;

const FENCE = /^ *(`{3,}(?=[^`]*$)|~{3,})/;

/** Returns true if rows have the shape of a table. */
export const isTable = (rows: string[][]) =>
  rows.length > 1 &&
  rows.every(({ length }) => length === rows[0].length && length > 1 && length <= COLUMNS_MAX);

export const isAmount = (cell: string) => /\d/.test(cell) && !/[a-z]/i.test(cell);

/** Returns true if a column has only amounts below its first row. */
export const hasAmounts = (rows: string[][], column: number) =>
  rows.slice(1).every((row) => row[column] === '' || isAmount(row[column]));

/**
 * Splits a text into Markdown and runs of lines with tabs. Tabs in fenced code are Markdown, and so
 * is a run whose tabs only indent.
 */
export function splitAtTabs(text: string) {
  const runs: { hasTabs: boolean; lines: string[] }[] = [];
  let fence: string | undefined;
  for (const line of text.split('\n')) {
    const hasTabs = !fence && line.includes('\t');
    if (runs.at(-1)?.hasTabs !== hasTabs) runs.push({ hasTabs, lines: [] });
    runs[runs.length - 1].lines.push(line);
    const mark = FENCE.exec(line)?.[1];
    if (!fence) fence = mark;
    else if (mark?.startsWith(fence) && mark === line.trim()) fence = undefined;
  }
  const parts: { isMarkdown: boolean; text: string }[] = [];
  for (const { hasTabs, lines } of runs) {
    const isMarkdown = !hasTabs || !lines.some((line) => line.trimStart().includes('\t'));
    const last = parts.at(-1);
    if (isMarkdown && last?.isMarkdown) last.text += `\n${lines.join('\n')}`;
    else parts.push({ isMarkdown, text: lines.join('\n') });
  }
  return parts;
}
