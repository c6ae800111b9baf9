// Converts Markdown (GitHub's, with footnotes and front matter) to elements. This module creates each element itself, for known kinds of nodes
// only. All other content stays text, so a text cannot insert HTML, scripts or pictures from other sites.
//
// AI agents read the source of a text, so people must see every word of it, also those that Markdown usually hides: addresses and titles of links,
// link definitions, the words after a code fence, entities, and the numbers of list items and footnotes. Only white space, punctuation, the x of a
// task and <br> may turn into formatting. A block whose elements would lose anything else is shown as its source.
import { fromMarkdown } from 'mdast-util-from-markdown';
import { gfmFromMarkdown } from 'mdast-util-gfm';
import { gfm } from 'micromark-extension-gfm';
import { h } from 'preact';
import { visible } from '../lib/visible.js';

/** @typedef {import('mdast').Nodes} Node */
/** The context of a node. `outline` has the depths of the enclosing headings, and `links` the addresses of links such as [text][name].
 * @typedef {{source: string, level: number, outline: number[], links: Map<string, string>}} State */

const HEADING_MOST = 6;
/** More columns, or more lists and quotations inside each other, would push words off the screen of a phone. */
const COLUMNS_MOST = 8;
const NESTING_MOST = 6;
/** A table breaks longer words first. */
const WORD_MOST = 14;
/** White space and the punctuation of ASCII, from which Markdown makes its marks. */
const MARKS = /[\s!-/:-@[-`{-~]/g;
/** The only HTML that takes effect. It is the only way to break a line in a table. */
const LINE_BREAK = /<br ?\/?>/gi;
/** Lines between two lines `---` at the start of a text. They begin with a field, after any comments. */
const FRONT_MATTER = /^---[ \t]*\n((?:#.*\n)*[\w-][\w -]*:(?=\s)[^]*?)\n---[ \t]*(?:\n|$)/;
/** Marks from which the parser may search the rest of their block. It also searches from punctuation and entities that could end an address. */
const COSTLY = /[*_~]{1,2}|[\]<]|[!"'),.:;?]{4}|&\w+;/g;
/** The parser's time grows with the square of the number of marks in a block. Ordinary texts stay far below these limits. */
const MARKS_MOST = 1000;
/** The limit for the searches of all blocks together. */
const SEARCHED_MOST = 16_000_000;
/** Pictures inside each other cost much more than other marks. */
const PICTURES_MOST = 30;
/** Its time also grows with the square of the number of lines, list items and quotation marks in a text. */
const STARTS_MOST = 4000;
/** The marks of lists, quotations and footnotes at the start of a line. */
const PREFIX = /^(?:[ \t]*(?:>|\[\^[^\]\s]+]:|(?:[-*+]|\d{1,9}[.)])(?=\s)))+/gm;
const DEPTH_MOST = 15;
const FAR_INDENTED = /^(?:\t{16,}|[ \t]{60,})(?:[-*+>]|\d{1,9}[.)])/m;

/** @param {RegExp} pattern @param {string} text */
const countOf = (pattern, text) => text.match(pattern)?.length ?? 0;

/** @param {number[]} numbers */
const sumOf = (numbers) => numbers.reduce((sum, number) => sum + number, 0);

/** Estimates how many characters the parser searches in a block. After a "[", it also searches back from each word, but faster.
 * @param {string} block */
const searchedIn = (block) => block.length * countOf(COSTLY, block) + (block.includes('[') ? countOf(/\w+|[^\w\s]/g, block) ** 2 / 12 : 0);

/** Returns true if the parser would take too long for this text. @param {string} text */
export function isTooComplex(text) {
  const depths = (text.match(PREFIX) ?? []).map((prefix) => countOf(/>|[^>\s]+/g, prefix));
  const blocks = text.split(/\n[ \t]*\n/);
  return FAR_INDENTED.test(text) || depths.some((depth) => depth > DEPTH_MOST) || countOf(/\n/g, text) + sumOf(depths) > STARTS_MOST
    || blocks.some((block) => countOf(COSTLY, block) > MARKS_MOST || countOf(/!\[/g, block) > PICTURES_MOST)
    || sumOf(blocks.map(searchedIn)) > SEARCHED_MOST;
}

/** Returns the address if links to it are allowed, or else null. @param {string} address */
export function safeAddress(address) {
  const url = URL.canParse(address) ? new URL(address) : null;
  return url && ['http:', 'https:', 'mailto:'].includes(url.protocol) ? url.href : null;
}

/** @param {string} text */
const verbatim = (text) => h('p', { class: 'verbatim' }, text);

/** @param {Node} node @param {State} state */
const sourceOf = ({ position }, { source }) => source.slice(position?.start.offset ?? 0, position?.end.offset ?? 0);

/** Returns a link or a picture, followed by its target as the author wrote it. Without an allowed address it is only text.
 * @param {import('mdast').Link | import('mdast').Image | import('mdast').LinkReference | import('mdast').ImageReference} node @param {State} state */
function linkOf(node, state) {
  const href = safeAddress('url' in node ? node.url : state.links.get(node.identifier) ?? '');
  const content = 'children' in node ? childrenOf(node, state) : h('span', { class: 'picture' }, node.alt);
  const target = 'url' in node ? /^!?\[/.test(sourceOf(node, state)) && `(${node.url}${node.title ? ` "${node.title}"` : ''})`
    : node.referenceType === 'full' && `[${node.label}]`;
  return [href ? h('a', { href, rel: 'noopener noreferrer' }, content) : content, target && [' ', h('span', { class: 'quiet' }, target)]];
}

/** @param {import('mdast').Code} code */
const codeOf = ({ lang, meta, value }) => h('pre', null,
  lang && h('span', { class: 'quiet' }, meta ? `${lang} ${meta}\n` : `${lang}\n`), h('code', null, value));

/** Returns HTML as text, unless it has only line breaks. @param {string} html */
const htmlOf = (html) => (html.replace(LINE_BREAK, '').trim() === ''
  ? html.match(LINE_BREAK)?.map((tag) => h('br', { 'data-mark': ` ${tag} ` })) : h('span', { class: 'verbatim' }, html));

/** Returns the level of a heading: one below the enclosing heading, so that no level is skipped.
 * @param {number} depth @param {State} state */
function headingLevel(depth, { level, outline }) {
  while (outline.length > 0 && /** @type {number} */ (outline.at(-1)) >= depth) outline.pop();
  outline.push(depth);
  return Math.min(level + outline.length - 1, HEADING_MOST);
}

/** @param {{children: Node[]}} parent @param {State} state */
const childrenOf = ({ children }, state) => children.map((child) => element(child, state));

/** Returns the box of a task, or nothing for another item. `data-mark` is the word of the source that an element stands for.
 * @param {import('mdast').ListItem} item @param {State} state */
function boxOf(item, state) {
  if (typeof item.checked !== 'boolean') return null;
  const mark = /\[(.)]/s.exec(sourceOf(item, state))?.[1];
  const fixed = { tabIndex: -1, 'aria-disabled': true, onClick: (/** @type {Event} */ event) => event.preventDefault() }; // a disabled box is too faint
  return h('input', { type: 'checkbox', checked: item.checked, 'aria-label': 'Done', 'data-mark': mark, ...fixed });
}

/** Returns a list. Its items have the numbers that the author wrote, and their paragraphs get elements only if the list has blank lines.
 * @param {import('mdast').List} list @param {State} state */
function listOf({ ordered, spread, children: items }, state) {
  const contents = (/** @type {import('mdast').ListItem} */ item) => {
    const blocks = item.children.map((child) => (child.type === 'paragraph' && !spread ? childrenOf(child, state) : element(child, state)));
    const box = boxOf(item, state);
    return box ? h('div', { class: 'checked-item' }, box, h('div', null, blocks)) : blocks;
  };
  if (!ordered) return h('ul', null, items.map((item) => h('li', null, contents(item))));
  return h('ol', { role: 'list' }, items.map((item) => (
    h('li', null, h('span', null, /\d+[.)]/.exec(sourceOf(item, state))?.[0]), h('div', null, contents(item))))));
}

/** Returns the label of a footnote as a button that leads to the note. @param {import('mdast').FootnoteReference} reference */
function referenceOf({ identifier, label }) {
  const onClick = (/** @type {MouseEvent} */ { currentTarget }) => {
    const notes = /** @type {Element} */ (currentTarget).closest('.markdown')?.querySelectorAll('div[data-note]') ?? [];
    /** @type {HTMLElement[]} */ ([...notes]).find(({ dataset }) => dataset.note === identifier)?.focus();
  };
  return h('sup', null, h('button', { type: 'button', class: 'link', 'aria-label': `Footnote ${label}`, onClick }, label));
}

/** Returns a footnote, which stays where the author wrote it. @param {import('mdast').FootnoteDefinition} note @param {State} state */
const footnoteOf = (note, state) => h('div', { class: 'footnote', role: 'note', tabIndex: -1, 'data-note': note.identifier },
  h('sup', null, note.label), h('div', null, childrenOf(note, state)));

/** Returns front matter as a list of its fields, with their values as the author wrote them. @param {string} yaml */
function frontMatterOf(yaml) {
  const fields = yaml.split(/\n(?=[\w-][\w -]*:(?:\s|$))/).map((field) => /^([\w-][\w -]*):(?:[ \t]*\n|[ \t]+|$)(.*)$/s.exec(field));
  if (fields.includes(null)) return h('pre', null, yaml);
  return h('dl', { class: 'front-matter' }, fields.map((field) => [h('dt', null, field?.[1]), h('dd', null, field?.[2])]));
}

/** Returns the text in elements. @param {any} shown @returns {string} */
function textOf(shown) {
  if (Array.isArray(shown)) return shown.map(textOf).join('');
  return shown?.props ? shown.props['data-mark'] ?? textOf(shown.props.children) : shown || '';
}

/** Returns the least width of each column. Tables never scroll, so a column gets room for its longest word only if all columns can.
 * @param {any[][]} rows the elements of each cell */
function widthsOf(rows) {
  /** @type {number[]} */
  const letters = [];
  for (const row of rows) {
    row.forEach((cell, i) => {
      letters[i] = textOf(cell).split(/[ \n]/).reduce((most, word) => Math.max(most, Math.min(word.length, WORD_MOST)), letters[i] ?? 1);
    });
  }
  const widths = letters.map((count) => count + 2); // with the gap to the next column
  const all = sumOf(widths);
  return widths.map((width) => `min(${width}ch, ${Math.floor(100 * width / all)}cqw)`);
}

/** @param {import('mdast').Table} table @param {State} state */
function tableOf({ align, children }, state) {
  const [head, ...rows] = children.map((row) => row.children.map((cell) => childrenOf(cell, state)));
  const widths = widthsOf([head, ...rows]);
  const row = (/** @type {any[]} */ cells, /** @type {string} */ name) => h('tr', null, cells.map((cell, i) => (
    h(name, { class: align?.[i] ? `align-${align[i]}` : undefined, style: { minWidth: widths[i] } }, cell))));
  return h('div', { class: 'table' }, h('table', null, h('thead', null, row(head, 'th')), h('tbody', null, rows.map((each) => row(each, 'td')))));
}

/** @param {Node} node @param {State} state @returns {any} */
function element(node, state) {
  switch (node.type) {
    case 'text': return node.value;
    case 'html': return htmlOf(node.value);
    case 'paragraph': return h('p', null, childrenOf(node, state));
    case 'heading': return h(`h${headingLevel(node.depth, state)}`, null, childrenOf(node, state));
    case 'emphasis': return h('em', null, childrenOf(node, state));
    case 'strong': return h('strong', null, childrenOf(node, state));
    case 'delete': return h('del', null, childrenOf(node, state));
    case 'inlineCode': return h('code', null, node.value);
    case 'code': return codeOf(node);
    case 'break': return h('br', null);
    case 'thematicBreak': return h('hr', null);
    case 'blockquote': return h('blockquote', null, childrenOf(node, state));
    case 'list': return listOf(node, state);
    case 'table': return tableOf(node, state);
    case 'footnoteReference': return referenceOf(node);
    case 'footnoteDefinition': return footnoteOf(node, state);
    case 'link': case 'image': case 'linkReference': case 'imageReference': return linkOf(node, state);
    default: return h('p', { class: 'verbatim quiet' }, sourceOf(node, state)); // a link definition
  }
}

/** @param {Node} node @param {number} nesting @returns {boolean} */
function isTooWide(node, nesting = 0) {
  if (nesting > NESTING_MOST || (node.type === 'tableRow' && node.children.length > COLUMNS_MOST)) return true;
  const inner = nesting + Number(['list', 'blockquote', 'footnoteDefinition'].includes(node.type));
  return 'children' in node && node.children.some((child) => isTooWide(child, inner));
}

/** Returns the elements of a block if they show all words of `source`, or else the source itself.
 * @param {Node} block @param {string} source @param {State} state */
function blockOf(block, source, state) {
  const shown = isTooWide(block) ? null : element(block, state);
  return shown && textOf(shown).replace(MARKS, '') === source.replace(MARKS, '') ? shown : verbatim(source.replace(/^\s*\n/, '').trimEnd());
}

/** @param {string} source @param {number} level */
function blocksOf(source, level) {
  if (isTooComplex(source)) return verbatim(source);
  const tree = fromMarkdown(source, {
    extensions: [gfm(), { disable: { null: ['characterReference'] } }],
    mdastExtensions: [gfmFromMarkdown()],
  });
  /** @type {Map<string, string>} */
  const links = new Map();
  const collect = (/** @type {Node} */ node) => {
    if (node.type === 'definition' && !links.has(node.identifier)) links.set(node.identifier, node.url);
    if ('children' in node) node.children.forEach(collect);
  };
  collect(tree);
  const state = { source, level, outline: [], links };
  const ends = [0, ...tree.children.slice(0, -1).map(({ position }) => position?.end.offset), source.length]; // no gap between the blocks
  return tree.children.map((block, i) => blockOf(block, source.slice(ends[i], ends[i + 1]), state));
}

/** Returns the elements of a text. Its headings begin at `level`. @param {string} text @param {number} level */
export function markdownElements(text, level) {
  const source = visible(text.replace(/^\ufeff/, '')); // editors on Windows begin a file with a byte order mark
  const front = FRONT_MATTER.exec(source);
  return front ? [frontMatterOf(front[1]), blocksOf(source.slice(front[0].length), level)] : blocksOf(source, level);
}
