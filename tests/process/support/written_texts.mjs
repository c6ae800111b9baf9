// Makes texts as people write them, and compares what a reader sees with what the author wrote.
// The rule: formatting never adds, drops, changes or moves a letter, a digit, or the sign of an
// amount or a sum. This module shares nothing with the renderers.

// --- Texts ---

const WORDS = 'dues guests keys roof boats regatta Straße für repairs donations rent Mai'.split(
  ' ',
);
const MONTHS = ['Januar', 'Mai', 'Oktober', 'Dezember'];

/** Returns the random choices for one text. They depend only on `seed`. */
function choicesOf(seed) {
  let state = Math.imul(seed + 1, 0x9e3779b1) >>> 0;
  const between = (least, most) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return least + Math.floor((state / 2 ** 32) * (most - least + 1));
  };
  const pick = (list) => list[between(0, list.length - 1)];
  const several = (least, most, make) =>
    Array.from({ length: between(least, most) }, (_, i) => make(i));
  const words = () => several(1, 4, () => pick(WORDS)).join(' ');
  const number = () => between(2, 99);
  const amount = () =>
    pick([`${number()}0`, `${number()},${number()}0.${number()}`, `€${number()}`]);
  const columns = {};
  // Returns an amount that is unique in the text, and notes its column.
  const cell = (column) => {
    const unique = String(700_000 + Object.keys(columns).length);
    columns[unique] = column;
    return unique;
  };
  return { between, pick, several, words, number, amount, columns, cell };
}

function sum({ pick, number, words }) {
  const [a, b, c, d] = [number(), number(), number(), number()];
  return pick([
    `${a}*${b}*${c}`,
    `${a} * ${b} * ${c} = ${d}`,
    `${a}**${b}**${c}`,
    `(${a}+${b})*${c}*(${d}-1)`,
    `${a}*${b} ${words()} and ${c}*${d}`,
    `${a}*rent*${b}`,
    `${a}~${b} or ${c}~${d}`,
    `~${a} to ~${b}`,
    `${a}_000_${b}0`,
    `${a}<${b} and ${c}>${d}`,
    `${a}/${b}^${c}`,
    `-${a} and +${b}`,
  ]);
}

function sentence(choices) {
  const { pick, several, words, amount, number } = choices;
  const phrases = [
    words,
    words,
    () => sum(choices),
    () => `**${words()}**`,
    () => `*${words()}*`,
    () => `**-${amount()}**`,
    () => `\`${sum(choices)}\``,
    () => `[${words()}](https://example.org/${number()} "${words()}")`,
    () => `<${pick(WORDS)}>`,
    () => pick(['R&D', '&#49;0', '&euro;5', 'C:\\dues\\2027', 'snake_case_name']),
  ];
  return [words(), ...several(0, 3, () => pick(phrases)())].join(' ');
}

/** Returns rows of cells: a heading, and rows with a name and amounts, of which some are missing. */
function rowsOf(choices, names) {
  const { between, pick, several, words, cell } = choices;
  const width = between(2, 5);
  const row = () =>
    several(width, width, (i) => (i === 0 ? pick(names)() : between(0, 3) > 0 ? cell(i) : ''));
  return [several(width, width, words), ...several(1, 4, row)];
}

function pastedCells(choices) {
  const { words, between } = choices;
  const names = [words, words, () => `Rope ${sum(choices)}`, () => `${words()} | ${words()}`];
  const rows = rowsOf(choices, names);
  if (rows[0].length > 2 && between(0, 2) === 0) {
    // A spreadsheet copies a cell with a line break in double quotes.
    rows[1][1] = `"${words()},\n${words()}"`;
  }
  return rows.map((row) => row.join('\t'));
}

function typedTable(choices) {
  const { words, between, cell } = choices;
  const [head, ...rows] = rowsOf(choices, [words, () => sum(choices)]);
  if (between(0, 3) === 0) rows[0].push(cell(head.length));
  return [head, head.map(() => '---:'), ...rows].map((row) => `| ${row.join(' | ')} |`);
}

function sections(choices, gap) {
  const { between, pick, several } = choices;
  const end = pick(['.', ')']);
  let number = between(0, 20);
  return several(2, 4, () => `${(number += between(0, 5))}${end}${gap}${sentence(choices)}`);
}

const BLOCKS = [
  (choices) => choices.several(1, 3, () => sentence(choices)),
  (choices) => [`${choices.pick(['#', '##', '### 4.'])} ${sentence(choices)}`],
  (choices) => sections(choices, ' '),
  (choices) =>
    sections(choices, ' ').flatMap((line) => [
      line,
      ...sections(choices, ' ').map((inner) => `    ${inner}`),
    ]),
  (choices) => [...sections(choices, '\t'), ...(choices.between(0, 1) ? pastedCells(choices) : [])],
  ({ several, between, pick, words }) =>
    several(2, 3, () => `${between(1, 31)}. ${pick(MONTHS)}: ${words()}`),
  ({ several, pick, amount, words }) =>
    several(1, 4, () => `${pick(['+', '-', '-', '>'])} ${amount()} ${words()}`),
  (choices) =>
    choices.several(1, 3, () => `${choices.pick(['- ', '* ', '•\t', '> '])}${sentence(choices)}`),
  (choices) => [`\`\`\`${choices.pick(['', 'sh'])}`, ...sections(choices, ' '), '```'],
  ({ number, words }) => [`[${number()}]: ${words()}`],
  pastedCells,
  typedTable,
];

/** Returns a text, and the column, counted from 0, in which its author put some of its amounts. */
export function writtenText(seed) {
  const choices = choicesOf(seed);
  const blocks = choices.several(1, 4, () => choices.pick(BLOCKS)(choices).join('\n'));
  return { text: blocks.join('\n\n'), columns: choices.columns };
}

// --- Reading ---

const ENTITIES = { amp: '&', lt: '<', gt: '>', quot: '"', nbsp: ' ' };
const INLINE = ['a', 'b', 'bdi', 'code', 'del', 'em', 'i', 'span', 'strong', 'sup'];

/**
 * Returns what a browser shows of well-formed HTML: the text, with the numbers that it gives to the
 * items of an <ol>, and the cells of each row of a table. An <ol role="list"> has no such numbers.
 */
export function readHtml(html) {
  const lists = []; // the next number of each open list, or null
  const rows = [];
  let text = '';
  let cellStart = 0;
  for (const [piece, slash, name] of html.matchAll(/<(\/?)(\w+)[^>]*>|[^<]+/g)) {
    if (name === undefined) {
      text += piece.replace(/&(?:#(x?\w+)|(\w+));/g, (_, code, word) =>
        code ? String.fromCodePoint(Number(`0${code}`)) : ENTITIES[word],
      );
    } else if (name === 'ol' || name === 'ul') {
      if (slash) lists.pop();
      else
        lists.push(
          name === 'ol' && !piece.includes('role="list"')
            ? Number(/start="(\d+)"/.exec(piece)?.[1] ?? 1)
            : null,
        );
    } else if (name === 'li' && !slash && lists.at(-1) !== null) {
      text += `\n${lists[lists.length - 1]++}. `;
    } else if (!INLINE.includes(name)) {
      if (name === 'tr' && !slash) rows.push([]);
      if (/^t[dh]$/.test(name) && slash) rows.at(-1).push(text.slice(cellStart).trim());
      text += '\n';
      cellStart = text.length;
    }
  }
  return { text, rows };
}

// --- Comparing ---

const SIGN_OF_AMOUNT = /([-+−–±<>~]) *[*_]*[€$£]?$/;
const SIGN_OF_SUM = /^\)?( ?)([-+*/^~=<>]+)\1\(?$/;
const SIGNS = /[-+−–±*/^~=<>]/g;

/** Returns each letter and digit with the gap before it. The tag <br> counts as a line break. */
const lettersOf = (text) => [
  ...text.replace(/<br ?\/?>/gi, '\n').matchAll(/([^\p{L}\p{N}]*)([\p{L}\p{N}]|$)/gu),
];

const isDigit = (letter = '') => /\p{N}/u.test(letter);

/** Returns what is wrong with the gap that is shown between two letters or digits, if anything. */
function faultOfGap(before, written, shown, after) {
  const isInSum = before && after && (isDigit(before) || isDigit(after));
  const ofSum = isInSum && SIGN_OF_SUM.exec(written)?.[2];
  const sign = ofSum || (isDigit(after) && SIGN_OF_AMOUNT.exec(written)?.[1]);
  if (sign && !shown.includes(sign)) return `the sign ${sign} is dropped`;
  if (shown.match(SIGNS)?.some((each) => !written.includes(each))) return 'a sign is added';
  if (isDigit(before) && isDigit(after) && (written === '') !== (shown === ''))
    return 'a number is joined or split';
  return null;
}

/**
 * Returns the first difference that breaks the rule, as a sentence, or null.
 * @param written a result of writtenText, or only `{ text }`
 * @param shown a result of readHtml, or only `{ text }`
 */
export function difference({ text, columns = {} }, { text: shownText, rows = [] }) {
  const [written, shown] = [lettersOf(text), lettersOf(shownText)];
  for (const [i, [, gap, letter]] of written.entries()) {
    const [, shownGap, shownLetter] = shown[i];
    const fault =
      letter === shownLetter
        ? faultOfGap(written[i - 1]?.[2], gap, shownGap, letter)
        : 'a letter or digit differs';
    if (fault) {
      const around = (letters) =>
        JSON.stringify(
          letters
            .slice(Math.max(0, i - 12), i + 12)
            .map(([all]) => all)
            .join(''),
        );
      return `${fault}: ${around(written)} is shown as ${around(shown)}`;
    }
    if (letter === '') break;
  }
  for (const row of rows) {
    const moved = row.findIndex((cell, i) => Object.hasOwn(columns, cell) && columns[cell] !== i);
    if (moved >= 0) return `${row[moved]} has moved from column ${columns[row[moved]]} to ${moved}`;
  }
  return null;
}
