// Converts Markdown (GitHub's, with footnotes and front matter) to elements. This module creates
// each element itself, for known kinds of nodes only. All other content stays text, so a text
// cannot insert HTML, scripts or pictures from other sites.
//
// Formatting never adds, drops, changes or moves a letter, a digit, or the sign of an amount or a
// sum. So a mark that could be a sign stays visible, and so do the words that Markdown usually
// hides, which AI agents read in the source: addresses and titles of links, link definitions, the
// words after a code fence, entities, and the numbers of list items and footnotes. Only other
// punctuation, the x of a task and <br> may turn into formatting. A block whose elements would lose
// anything else is shown as written. The id in a mention gives way to the member's name.
import type {
  Code,
  Delete,
  Emphasis,
  FootnoteDefinition,
  FootnoteReference,
  Image,
  ImageReference,
  Link,
  LinkReference,
  List,
  ListItem,
  Nodes as Node,
  Strong,
  Text,
} from 'mdast';
import { fromMarkdown } from 'mdast-util-from-markdown';
import { gfmFromMarkdown } from 'mdast-util-gfm';
import { cjkFriendlyExtension } from 'micromark-extension-cjk-friendly';
import { gfm } from 'micromark-extension-gfm';
import { h, type ComponentChildren, type ComponentType, type TargetedMouseEvent } from 'preact';
import { t } from '../lib/language.tsx';
import { isTooComplex } from '../lib/markdown_cost.ts';
import { MENTIONS_MAX, splitMentions } from '../lib/mention.ts';
import { COLUMNS_MAX, hasAmounts, isTable, splitAtTabs } from '../lib/tabs.ts';
import { untranslated, visible } from '../lib/visible.ts';
import { CheckCopy, hashIn } from './document.tsx';
import { tableOf, textOf } from './markdown_table.ts';

/**
 * The context of a node. `outline` has the depths of the enclosing headings, and `links` the
 * addresses of links such as [text][name]. `mentioned` has the ids that `Mention` shows. In a text
 * with items that begin with "+" (`hasPlus`), the "-" of an item is a sign too.
 */
type State = {
  source: string;
  hasPlus?: boolean;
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
/** White space and the punctuation of ASCII, which Markdown uses as markup. */
const MARKS = /[\s!-/:-@[-`{-~]+/g;
/** The start of an amount, such as "300", "**€5" or "EUR 20". */
const AMOUNT = /[\s*_~`(=+−-]{0,9}[A-Z]{0,3}\p{Sc}?\s?[.,]?\p{N}/u.source;
const SIGNED_ITEM = new RegExp(`^[-*]${AMOUNT}`, 'u');
const GREATER_THAN = new RegExp(`^[ \\t>]*>${AMOUNT}`, 'mu');
const THOUSANDS_SPACE = /(?<=\b\d{1,3}) (?=\d{3}\b)/g;
/** The only HTML that takes effect. It is the only way to break a line in a table. */
const LINE_BREAK = /<br ?\/?>/gi;
/**
 * Matches YAML front matter: the lines between two `---` lines at the start of a text. The first
 * line that is not a comment must be a field.
 */
const FRONT_MATTER = /^---[ \t]*\n((?:#.*\n)*[\w-][\w -]*:(?=\s)[^]*?)\n---[ \t]*(?:\n|$)/;

/** Returns the address if links to it are allowed, or else null. */
export function safeAddress(address: string) {
  const url = URL.canParse(address) ? new URL(address) : null;
  return url && ['http:', 'https:', 'mailto:'].includes(url.protocol) ? url.href : null;
}

/** Returns a piece of a member's text, in which no line ends within a number such as 12 345. */
const literal = (text: string) => untranslated(text.replace(THOUSANDS_SPACE, '\xa0'));

/** Returns a block as it was written, with its tabs marked. */
const verbatim = (text: string) =>
  h('p', { class: 'verbatim', ...AUTO }, literal(text.replaceAll('\t', ' ⇥ ')));

const sourceOf = ({ position }: Node, { source }: State) =>
  source.slice(position?.start.offset ?? 0, position?.end.offset ?? 0);

/**
 * Returns a link or a picture, followed by its target as the author wrote it. Without an allowed
 * address it is only text.
 */
function linkOf(node: Link | Image | LinkReference | ImageReference, state: State) {
  // The parser removes all marks from the description of a picture.
  if ('alt' in node && !sourceOf(node, state).startsWith(`![${node.alt}]`))
    return sourceOf(node, state);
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

const DIFF_CLASSES: Partial<Record<string, string>> = {
  '+': 'added',
  '-': 'removed',
  '@': 'quiet',
};

/** Gives each line an element, so that the rest of a wrapped line cannot pose as another. */
const diffOf = (diff: string) =>
  diff
    .split(/(?<=\n)/)
    .map((line) => h('span', { class: DIFF_CLASSES[line[0]] }, untranslated(line)));

const codeOf = ({ lang, meta, value }: Code) =>
  h(
    'pre',
    null,
    lang && h('span', { class: 'quiet' }, meta ? `${lang} ${meta}\n` : `${lang}\n`),
    lang === 'diff'
      ? h('code', { class: 'lines' }, diffOf(value))
      : h('code', null, untranslated(value)),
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
 * Returns bold, italic or struck text, unless one of its marks could be a sign in a sum, as in
 * 12*80*2. Scripts without capitals may have no space beside a bold word.
 */
function emphasisOf(node: Emphasis | Strong | Delete, name: string, state: State) {
  const [start, end] = [node.position?.start.offset ?? 0, node.position?.end.offset ?? 0];
  const mark = state.source.slice(start, start + (name === 'em' ? 1 : 2));
  const before = state.source.slice(Math.max(0, start - 9), start);
  const after = state.source.slice(end, end + 9);
  const [left, right] =
    name === 'em'
      ? [/(?:[\p{L}\p{Sc})\]%]|\p{N} ?)[*_~]*$/u, /^[*_~]*(?:[\p{L}\p{Sc}(]| ?\p{N})/u]
      : [/[\p{LC}\p{N})][*_~]*$/u, /^[*_~]*[\p{LC}\p{N}(]/u];
  const content = childrenOf(node, state);
  return left.test(before) || right.test(after) ? [mark, content, mark] : h(name, null, content);
}

/**
 * Returns a list. Its items have the numbers and signs that the author wrote, and their paragraphs
 * get elements only if the list has blank lines.
 */
function listOf({ ordered, spread, children: items }: List, state: State) {
  const contents = (item: ListItem) => {
    const blocks = item.children.map((child) =>
      child.type === 'paragraph' && !spread ? childrenOf(child, state) : element(child, state),
    );
    const box = boxOf(item, state);
    return box ? h('div', { class: 'checked-item' }, box, h('div', null, blocks)) : blocks;
  };
  const sources = items.map((item) => sourceOf(item, state));
  if (!ordered && !state.hasPlus && !sources.some((source) => SIGNED_ITEM.test(source)))
    return h(
      'ul',
      AUTO,
      items.map((item) => h('li', null, contents(item))),
    );
  return h(
    ordered ? 'ol' : 'ul',
    { role: 'list', ...AUTO },
    items.map((item, i) =>
      h('li', null, h('span', null, /\S+/.exec(sources[i])?.[0]), h('div', null, contents(item))),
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
      `[${label}]`, // without brackets, a label after a number would be its power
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

/** Returns a text with an element for each mention. Ids cost requests, so there is a limit. */
function textWithMentions(node: Text, state: State) {
  const { Mention, mentioned } = state;
  if (!Mention || sourceOf(node, state).includes('\\@')) return literal(node.value);
  return splitMentions(node.value).map((part, at) => {
    if (at % 2 === 0) return literal(part);
    if (mentioned.size < MENTIONS_MAX) mentioned.add(part);
    const mark = `@${part}`;
    return mentioned.has(part) ? h('span', { 'data-mark': mark }, h(Mention, { id: part })) : mark;
  });
}

function element(node: Node, state: State): ComponentChildren {
  switch (node.type) {
    case 'text':
      return textWithMentions(node, state);
    case 'html':
      return htmlOf(node.value);
    case 'paragraph':
      return h('p', AUTO, childrenOf(node, state));
    case 'heading':
      // An underline of one or two characters could be a sign.
      if (/\n[ \t>]*[-=]{1,2}[ \t]*$/.test(sourceOf(node, state)))
        return verbatim(sourceOf(node, state));
      return h(`h${headingLevel(node.depth, state)}`, AUTO, childrenOf(node, state));
    case 'emphasis':
      return emphasisOf(node, 'em', state);
    case 'strong':
      return emphasisOf(node, 'strong', state);
    case 'delete':
      return emphasisOf(node, 'del', state);
    case 'inlineCode':
      return h('code', null, untranslated(node.value));
    case 'code':
      return codeOf(node);
    case 'break':
      return h('br', null);
    case 'thematicBreak':
      return h('hr', null);
    case 'blockquote':
      if (GREATER_THAN.test(sourceOf(node, state))) return verbatim(sourceOf(node, state));
      return h('blockquote', null, childrenOf(node, state));
    case 'list':
      return listOf(node, state);
    case 'table':
      return tableOf(
        node.children.map((row) => row.children.map((cell) => childrenOf(cell, state))),
        node.align ?? [],
        true,
      );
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
  if (nesting > NESTING_MAX) return true;
  if (node.type === 'table') {
    const width = Math.min(node.children[0].children.length, COLUMNS_MAX);
    return node.children.some((row) => row.children.length > width);
  }
  const inner = nesting + Number(['list', 'blockquote', 'footnoteDefinition'].includes(node.type));
  return 'children' in node && node.children.some((child) => isTooWide(child, inner));
}

/** Returns a text without marks, but with a space in place of those between two digits. */
const wordsOf = (text: string) =>
  text.replace(MARKS, (marks, at: number) =>
    /\p{N}{2}/u.test(text[at - 1] + text[at + marks.length]) ? ' ' : '',
  );

/**
 * Returns the elements of a block if they show all words of `source`, or else the source itself.
 */
function blockOf(block: Node, source: string, state: State) {
  const shown = isTooWide(block) ? null : element(block, state);
  return shown && wordsOf(textOf(shown)) === wordsOf(source)
    ? shown
    : verbatim(source.replace(/^\s*\n/, '').trimEnd());
}

// Looking for a mail address at each word is slow. gfmFromMarkdown finds them afterwards.
const DISABLED = ['characterReference', 'emailAutolink'];

const parse = (source: string) =>
  fromMarkdown(source, {
    extensions: [
      gfm({ singleTilde: false }),
      cjkFriendlyExtension(),
      { disable: { null: DISABLED } },
    ],
    mdastExtensions: [gfmFromMarkdown()],
  });

function blocksOf(state: State) {
  const { source, links } = state;
  const tree = parse(source);
  const collect = (node: Node) => {
    if (node.type === 'definition' && !links.has(node.identifier))
      links.set(node.identifier, node.url);
    if ('children' in node) node.children.forEach(collect);
  };
  collect(tree);
  const ends = [
    0,
    ...tree.children.slice(0, -1).map(({ position }) => position?.end.offset),
    source.length,
  ]; // each block's source begins where the previous one ends
  return tree.children.map((block, i) => blockOf(block, source.slice(ends[i], ends[i + 1]), state));
}

/** Returns lines with tabs as a table. Nothing tells whether its first row is a heading. */
function cellsOf(text: string) {
  const rows = text.split('\n').map((line) => line.split('\t'));
  if (!isTable(rows)) return verbatim(text);
  const align = rows[0].map((_, column) => (hasAmounts(rows, column) ? 'right' : null));
  return tableOf(
    rows.map((row) => row.map(literal)),
    align,
    false,
  );
}

/** Returns the elements of a text. Its headings begin at `level`. */
export function markdownElements(text: string, level: number, Mention?: State['Mention']) {
  // Editors on Windows begin a file with a byte order mark.
  const source = visible(text.replace(/^\ufeff/, ''));
  if (isTooComplex(source)) return verbatim(source);
  const front = FRONT_MATTER.exec(source);
  const hasPlus = /^[ \t>]*\+\s/m.test(source);
  const shared = {
    hasPlus,
    level,
    outline: [],
    links: new Map(),
    Mention,
    mentioned: new Set<string>(),
  };
  return [
    front && frontMatterOf(front[1]),
    splitAtTabs(source.slice(front?.[0].length)).map((part) =>
      part.isMarkdown ? blocksOf({ ...shared, source: part.text }) : cellsOf(part.text),
    ),
  ];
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
