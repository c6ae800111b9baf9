// Prints the output of cluster/hive: the comments and votes of the members, the faults, and tables.
const isColoured = process.stdout.isTTY && !process.env.NO_COLOR;
/** @type {(code: string) => (text: string) => string} */
const paint = (code) => (text) => (isColoured ? `\x1b[${code}m${text}\x1b[0m` : text);
const [bold, dim, red] = ['1', '2', '31'].map(paint);

const NAME_WIDTH = 6;
const MARGIN = ' '.repeat(3);
const width = () => Math.min(process.stdout.columns || Number(process.env.COLUMNS) || 100, 110);

let chapter = Number(process.env.HIVE_CHAPTER ?? 0);

/**
 * Wraps a text to the width of the terminal. The first line is not indented.
 * @param {string} text
 * @param {string} indent
 */
function wrap(text, indent) {
  const lines = [];
  for (const paragraph of text.split('\n')) {
    let line = '';
    for (const word of paragraph.split(' ')) {
      if (line && indent.length + line.length + word.length + 1 > width()) {
        lines.push(line);
        line = '';
      }
      line += line ? ` ${word}` : word;
    }
    lines.push(line);
  }
  return lines.join(`\n${indent}`).replace(/ +$/gm, '');
}

/** @param {string} text */
export function heading(text) {
  console.log(`\n${bold(`${++chapter}. ${text}`)}`);
}

/** @param {string} text */
export function say(text) {
  console.log(MARGIN + wrap(text, MARGIN));
}

/**
 * Prints what a member says.
 * @param {string} member
 * @param {string} text
 * @param {string} [mark] a short remark in one word, such as the kind of comment
 */
export function speak(member, text, mark) {
  const end = mark ? ` (${mark})` : '';
  const said = wrap(text + end, MARGIN + ' '.repeat(NAME_WIDTH));
  console.log(MARGIN + bold(member.padEnd(NAME_WIDTH)) + (mark ? said.slice(0, 1 - end.length) + dim(end.trim()) : said));
}

/**
 * Prints a fault that the stage has caused.
 * @param {string} text
 */
export function alarm(text) {
  console.log(MARGIN + red(`--- ${text} ---`));
}

/**
 * Prints rows of cells. The first column is aligned to the left, and the others to the right.
 * @param {(string | number)[][]} rows
 */
export function table(rows) {
  const texts = rows.map((row) => row.map((cell) => cell.toLocaleString('en-US')));
  const widths = texts[0].map((_, i) => Math.max(...texts.map((row) => row[i].length)));
  for (const row of texts) console.log(MARGIN + row.map((text, i) => (i === 0 ? text.padEnd(widths[i]) : text.padStart(widths[i]))).join('  '));
}
