// Converts Markdown (GitHub's, with footnotes and front matter) to elements. This module creates
// each element itself, for known kinds of nodes only. All other content stays text, so a text
// cannot insert HTML, scripts or pictures from other sites.
//
// AI agents read the source of a text, so people must see every word of it, also those that
// Markdown usually hides: addresses and titles of links, link definitions, the words after a code
// fence, entities, and the numbers of list items and footnotes. Only white space, punctuation, the
// x of a task and <br> may turn into formatting. A block whose elements would lose anything else is
// shown as its source. The id in a mention gives way to the member's name.
import type {
  Code,
  FootnoteDefinition,
  FootnoteReference,
  Image,
  ImageReference,
  Link,
  LinkReference,
  List,
  ListItem,
  Nodes as Node,
  Table,
} from 'mdast';
import { fromMarkdown } from 'mdast-util-from-markdown';
import { gfmFromMarkdown } from 'mdast-util-gfm';
import { cjkFriendlyExtension } from 'micromark-extension-cjk-friendly';
import { gfm } from 'micromark-extension-gfm';
import {
  h,
  isValidElement,
  type ComponentChildren,
  type ComponentType,
  type TargetedMouseEvent,
} from 'preact';
import { t } from '../lib/language.tsx';
import { MENTIONS_MAX, splitMentions } from '../lib/mention.ts';
import { COLUMNS_MAX, withTables } from '../lib/pasted.ts';
import { visible } from '../lib/visible.ts';
import { CheckCopy, hashIn } from './document.tsx';

/**
 * The context of a node. `outline` has the depths of the enclosing headings, and `links` the
 * addresses of links such as [text][name]. `mentioned` has the ids that `Mention` shows.
 */
type State = {
  source: string;
  level: number;
  outline: number[];
  links: Map<string, string>;
  Mention?: ComponentType<{ id: string }>;
  mentioned: Set<string>;
};

/** Each block runs in the direction of its own script. */
const AUTO = { dir: 'auto' } as const;

const HEADING_MAX = 6;
/** More lists and quotations inside each other would push words off the screen of a phone. */
const NESTING_MAX = 6;
/** In a table with more columns, a narrow screen shows each row as a list of its cells. */
const NARROW_COLUMNS_MAX = 8;
/** The minimum width of a table column fits words of up to this length. Longer words may break. */
const WORD_MAX = 14;
/** Each cell of a wide table repeats this many characters of its column's heading. */
const LABEL_MAX = 40;
/** White space and the punctuation of ASCII, which Markdown uses as markup. */
const MARKS = /[\s!-/:-@[-`{-~]/g;
/** The only HTML that takes effect. It is the only way to break a line in a table. */
const LINE_BREAK = /<br ?\/?>/gi;
/**
 * Matches YAML front matter: the lines between two `---` lines at the start of a text. The first
 * line that is not a comment must be a field.
 */
const FRONT_MATTER = /^---[ \t]*\n((?:#.*\n)*[\w-][\w -]*:(?=\s)[^]*?)\n---[ \t]*(?:\n|$)/;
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
/** The marks of lists, quotations and footnotes at the start of a line. */
const PREFIX = /^(?:[ \t]*(?:>|\[\^[^\]\s]+]:|(?:[-*+]|\d{1,9}[.)])(?=\s)))+/gm;
const DEPTH_MAX = 15;
const FAR_INDENTED = /^(?:\t{16,}|[ \t]{60,})(?:[-*+>]|\d{1,9}[.)])/m;

const countOf = (pattern: RegExp, text: string) => text.match(pattern)?.length ?? 0;

const sumOf = (numbers: number[]) => numbers.reduce((sum, number) => sum + number, 0);

/**
 * Estimates how many characters the parser searches in a block. If the block has a "[", the parser
 * also searches backwards from each word. That search is faster, so it is weighted less.
 */
const searchedIn = (block: string) =>
  block.length * countOf(COSTLY, block) +
  (block.includes('[') ? countOf(/\w+|[^\w\s]/g, block) ** 2 / 12 : 0);

/** Returns true if the parser would take too long for this text. */
export function isTooComplex(text: string) {
  const depths = (text.match(PREFIX) ?? []).map((prefix) => countOf(/>|[^>\s]+/g, prefix));
  const blocks = text.split(/\n[ \t]*\n/);
  return (
    FAR_INDENTED.test(text) ||
    depths.some((depth) => depth > DEPTH_MAX) ||
    countOf(/\n/g, text) + sumOf(depths) > STARTS_MAX ||
    blocks.some(
      (block) => countOf(COSTLY, block) > MARKS_MAX || countOf(/!\[/g, block) > PICTURES_MAX,
    ) ||
    sumOf(blocks.map(searchedIn)) > SEARCHED_MAX
  );
}

/** Returns the address if links to it are allowed, or else null. */
export function safeAddress(address: string) {
  const url = URL.canParse(address) ? new URL(address) : null;
  return url && ['http:', 'https:', 'mailto:'].includes(url.protocol) ? url.href : null;
}

const verbatim = (text: string) => h('p', { class: 'verbatim', ...AUTO }, text);

const sourceOf = ({ position }: Node, { source }: State) =>
  source.slice(position?.start.offset ?? 0, position?.end.offset ?? 0);

/**
 * Returns a link or a picture, followed by its target as the author wrote it. Without an allowed
 * address it is only text.
 */
function linkOf(node: Link | Image | LinkReference | ImageReference, state: State) {
  const href = safeAddress('url' in node ? node.url : (state.links.get(node.identifier) ?? ''));
  const content =
    'children' in node
      ? childrenOf(node, state)
      : h('span', { class: 'picture', 'data-label': t('Picture:') }, node.alt);
  const target =
    'url' in node
      ? /^!?\[/.test(sourceOf(node, state)) &&
        `(${node.url}${node.title ? ` "${node.title}"` : ''})`
      : node.referenceType === 'full' && `[${node.label}]`;
  const hash = node.type === 'link' && href && hashIn(node.title);
  return [
    href ? h('a', { href, rel: 'noopener noreferrer' }, content) : content,
    target && [' ', h('span', { class: hash ? 'quiet small' : 'quiet' }, target)],
    hash && [' ', h(CheckCopy, { hash })],
  ];
}

const codeOf = ({ lang, meta, value }: Code) =>
  h(
    'pre',
    null,
    lang && h('span', { class: 'quiet' }, meta ? `${lang} ${meta}\n` : `${lang}\n`),
    h('code', null, value),
  );

/** Returns HTML as text, unless it has only line breaks. */
const htmlOf = (html: string) =>
  html.replace(LINE_BREAK, '').trim() === ''
    ? html.match(LINE_BREAK)?.map((tag) => h('br', { 'data-mark': ` ${tag} ` }))
    : h('span', { class: 'verbatim' }, html);

/** Returns the level of a heading: one below the enclosing heading, so that no level is skipped. */
function headingLevel(depth: number, { level, outline }: State) {
  while (outline.length > 0 && outline[outline.length - 1] >= depth) outline.pop();
  outline.push(depth);
  return Math.min(level + outline.length - 1, HEADING_MAX);
}

const childrenOf = ({ children }: { children: Node[] }, state: State) =>
  children.map((child) => element(child, state));

/**
 * Returns the checkbox of a task list item, or null for other items. `data-mark` holds the source
 * text that the checkbox replaces, so that this text counts as shown.
 */
function boxOf(item: ListItem, state: State) {
  if (typeof item.checked !== 'boolean') return null;
  const mark = /\[(.)]/s.exec(sourceOf(item, state))?.[1];
  const fixed = {
    tabIndex: -1,
    'aria-disabled': true,
    onClick: (event: Event) => event.preventDefault(),
  }; // read-only without `disabled`, which would make the checkbox too faint
  return h('input', {
    type: 'checkbox',
    checked: item.checked,
    'aria-label': t('Done'),
    'data-mark': mark,
    ...fixed,
  });
}

/**
 * Returns a list. Its items have the numbers that the author wrote, and their paragraphs get
 * elements only if the list has blank lines.
 */
function listOf({ ordered, spread, children: items }: List, state: State) {
  const contents = (item: ListItem) => {
    const blocks = item.children.map((child) =>
      child.type === 'paragraph' && !spread ? childrenOf(child, state) : element(child, state),
    );
    const box = boxOf(item, state);
    return box ? h('div', { class: 'checked-item' }, box, h('div', null, blocks)) : blocks;
  };
  if (!ordered)
    return h(
      'ul',
      AUTO,
      items.map((item) => h('li', null, contents(item))),
    );
  return h(
    'ol',
    { role: 'list', ...AUTO },
    items.map((item) =>
      h(
        'li',
        null,
        h('span', null, /\d+[.)]/.exec(sourceOf(item, state))?.[0]),
        h('div', null, contents(item)),
      ),
    ),
  );
}

/** Returns the label of a footnote as a button that leads to the note. */
function referenceOf({ identifier, label }: FootnoteReference) {
  const onClick = ({ currentTarget }: TargetedMouseEvent<HTMLButtonElement>) => {
    const notes =
      currentTarget.closest('.markdown')?.querySelectorAll<HTMLElement>('div[data-note]') ?? [];
    [...notes].find(({ dataset }) => dataset.note === identifier)?.focus();
  };
  return h(
    'sup',
    null,
    h(
      'button',
      {
        type: 'button',
        class: 'link',
        'aria-label': t('Footnote {label}', { label: label ?? '' }),
        onClick,
      },
      label,
    ),
  );
}

/** Returns a footnote, which stays where the author wrote it. */
const footnoteOf = (note: FootnoteDefinition, state: State) =>
  h(
    'div',
    { class: 'footnote', role: 'note', tabIndex: -1, 'data-note': note.identifier },
    h('sup', null, note.label),
    h('div', null, childrenOf(note, state)),
  );

/** Returns front matter as a list of its fields, with their values as the author wrote them. */
function frontMatterOf(yaml: string) {
  const fields = yaml
    .split(/\n(?=[\w-][\w -]*:(?:\s|$))/)
    .map((field) => /^([\w-][\w -]*):(?:[ \t]*\n|[ \t]+|$)(.*)$/s.exec(field));
  if (fields.includes(null)) return h('pre', null, yaml);
  return h(
    'dl',
    { class: 'front-matter' },
    fields.map((field) => [h('dt', null, field?.[1]), h('dd', null, field?.[2])]),
  );
}

/** Returns the text that elements show. */
function textOf(shown: unknown): string {
  if (Array.isArray(shown)) return shown.map(textOf).join('');
  if (!isValidElement(shown)) return typeof shown === 'string' ? shown : '';
  const props: { 'data-mark'?: string; children?: unknown } = shown.props;
  return props['data-mark'] ?? textOf(props.children);
}

/**
 * Returns the minimum width of each column: that of its longest word. Tables never scroll, so all
 * widths shrink in proportion if together they do not fit.
 * @param rows the elements of each cell
 */
function widthsOf(rows: ComponentChildren[][]) {
  const letters: number[] = [];
  for (const row of rows) {
    row.forEach((cell, i) => {
      letters[i] = textOf(cell)
        .split(/[ \n]/)
        .reduce((most, word) => Math.max(most, Math.min(word.length, WORD_MAX)), letters[i] ?? 1);
    });
  }
  const widths = letters.map((count) => count + 2); // with the gap to the next column
  const all = sumOf(widths);
  return widths.map((width) => `min(${width}ch, ${Math.floor((100 * width) / all)}cqw)`);
}

function tableOf({ align, children }: Table, state: State) {
  const [head, ...rows] = children.map((row) =>
    row.children.map((cell) => childrenOf(cell, state)),
  );
  const widths = widthsOf([head, ...rows]);
  const isWide = widths.length > NARROW_COLUMNS_MAX;
  const row = (cells: ComponentChildren[], name: string) =>
    h(
      'tr',
      null,
      cells.map((cell, i) =>
        h(
          textOf(cell) === '' ? 'td' : name, // an empty corner is no heading
          {
            class: align?.[i] ? `align-${align[i]}` : undefined,
            style: { minWidth: widths[i] },
            'data-label': isWide ? textOf(head[i]).slice(0, LABEL_MAX) : undefined,
          },
          cell,
        ),
      ),
    );
  return h(
    'div',
    { class: isWide ? 'table wide-table' : 'table' },
    h(
      'table',
      AUTO,
      h('thead', null, row(head, 'th')),
      h(
        'tbody',
        null,
        rows.map((each) => row(each, 'td')),
      ),
    ),
  );
}

/** Returns a text with an element for each mention. Ids cost requests, so there is a limit. */
function textWithMentions(text: string, { Mention, mentioned }: State) {
  if (!Mention) return text;
  return splitMentions(text).map((part, at) => {
    if (at % 2 === 0) return part;
    if (mentioned.size < MENTIONS_MAX) mentioned.add(part);
    const mark = `@${part}`;
    return mentioned.has(part) ? h('span', { 'data-mark': mark }, h(Mention, { id: part })) : mark;
  });
}

function element(node: Node, state: State): ComponentChildren {
  switch (node.type) {
    case 'text':
      return textWithMentions(node.value, state);
    case 'html':
      return htmlOf(node.value);
    case 'paragraph':
      return h('p', AUTO, childrenOf(node, state));
    case 'heading':
      return h(`h${headingLevel(node.depth, state)}`, AUTO, childrenOf(node, state));
    case 'emphasis':
      return h('em', null, childrenOf(node, state));
    case 'strong':
      return h('strong', null, childrenOf(node, state));
    case 'delete':
      return h('del', null, childrenOf(node, state));
    case 'inlineCode':
      return h('code', null, node.value);
    case 'code':
      return codeOf(node);
    case 'break':
      return h('br', null);
    case 'thematicBreak':
      return h('hr', null);
    case 'blockquote':
      return h('blockquote', null, childrenOf(node, state));
    case 'list':
      return listOf(node, state);
    case 'table':
      return tableOf(node, state);
    case 'footnoteReference':
      return referenceOf(node);
    case 'footnoteDefinition':
      return footnoteOf(node, state);
    case 'link':
    case 'image':
    case 'linkReference':
    case 'imageReference':
      return linkOf(node, state);
    default:
      return h('p', { class: 'verbatim quiet' }, sourceOf(node, state)); // a link definition
  }
}

function isTooWide(node: Node, nesting = 0): boolean {
  if (nesting > NESTING_MAX || (node.type === 'tableRow' && node.children.length > COLUMNS_MAX))
    return true;
  const inner = nesting + Number(['list', 'blockquote', 'footnoteDefinition'].includes(node.type));
  return 'children' in node && node.children.some((child) => isTooWide(child, inner));
}

/**
 * Returns the elements of a block if they show all words of `source`, or else the source itself.
 */
function blockOf(block: Node, source: string, state: State) {
  const shown = isTooWide(block) ? null : element(block, state);
  return shown && textOf(shown).replace(MARKS, '') === source.replace(MARKS, '')
    ? shown
    : verbatim(source.replace(/^\s*\n/, '').trimEnd());
}

const parse = (source: string) =>
  fromMarkdown(source, {
    extensions: [gfm(), cjkFriendlyExtension(), { disable: { null: ['characterReference'] } }],
    mdastExtensions: [gfmFromMarkdown()],
  });

function blocksOf(text: string, level: number, Mention: State['Mention']) {
  const source = withTables(text);
  if (isTooComplex(source)) return verbatim(text);
  const tree = parse(source);
  const links = new Map<string, string>();
  const collect = (node: Node) => {
    if (node.type === 'definition' && !links.has(node.identifier))
      links.set(node.identifier, node.url);
    if ('children' in node) node.children.forEach(collect);
  };
  collect(tree);
  const state = { source, level, outline: [], links, Mention, mentioned: new Set<string>() };
  const ends = [
    0,
    ...tree.children.slice(0, -1).map(({ position }) => position?.end.offset),
    source.length,
  ]; // each block's source begins where the previous one ends
  return tree.children.map((block, i) => blockOf(block, source.slice(ends[i], ends[i + 1]), state));
}

/** Returns the elements of a text. Its headings begin at `level`. */
export function markdownElements(text: string, level: number, Mention?: State['Mention']) {
  // Editors on Windows begin a file with a byte order mark.
  const source = visible(text.replace(/^\ufeff/, ''));
  const front = FRONT_MATTER.exec(source);
  return front
    ? [frontMatterOf(front[1]), blocksOf(source.slice(front[0].length), level, Mention)]
    : blocksOf(source, level, Mention);
}

function documentsIn(node: Node): Link[] {
  if (node.type === 'link') return hashIn(node.title) ? [node] : [];
  return 'children' in node ? node.children.flatMap(documentsIn) : [];
}

/** Lists the documents of a text, for a ballot on which the text itself is folded. */
export function Documents({ text }: { text: string }) {
  const source = visible(text);
  const links = isTooComplex(source) ? [] : documentsIn(parse(source));
  const state = { source, level: 3, outline: [], links: new Map(), mentioned: new Set<string>() };
  const items = links.map((link) => h('li', AUTO, linkOf(link, state)));
  return items.length > 0 && h('ul', { class: 'markdown', 'aria-label': t('Documents') }, items);
}
