// Finds the program's own vocabulary in what members read: hashes, keys, generated ids, commands, keys of the constitution's file, and jargon.
// Addresses and the contents of <details> may have these. The texts of members count too, so tests must keep theirs plain.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { waitFor } from './browser.mjs';
import { settled } from './looks.mjs';

const protocol = fs.readFileSync(
  new URL('../../../docs/reference/PROTOCOL.md', import.meta.url),
  'utf8',
);
const families = new Set([...protocol.matchAll(/^#### `(\w+)\./gm)].map(([, family]) => family));
assert.ok(families.has('member'), 'the commands in PROTOCOL.md were not found');

const ADDRESSES = /\b(https?|webcal):\/\/\S+|[\w.+-]+@[\w.-]+/g;
const PATTERNS = {
  'a hash': /\b(?=\d*[a-f])[0-9a-f]{16,}\b/g,
  'a key': /ed25519:\S*|(?<![\w-])(?=[\w-]*\d)(?=[\w-]*[A-Z])[\w-]{40,}/g,
  'an id':
    /\b(m-[0-9a-z]{8,}|[av]-[0-9a-z]{8}\b|P-\d{3,}|election\.[\w.-]+|[a-z][\w-]*-\d{4}-\d\d-\d\d|[\w.-]+-vote\b(-\d+)?|(proposal|poll|decision|meeting)\/\S+)/g,
  'a command': new RegExp(
    String.raw`\b(${[...families].join('|')}|option)\.[a-z][a-z_-]+|\bconclave [a-z]+|(?<!\S)--[a-z][a-z-]+`,
    'g',
  ),
  'a key of the file':
    /\b[a-z]+(_[a-z]+)+\b|\$(member|author)\b|\b(group|polls|meetings):[a-z]+|[<>]=|\{"?\w+"?[:}]/g,
  'a backtick': /`[^`\n]*`?/g,
  jargon:
    /\bclusters?\b|(?<!\b(keeps?|kept|lose) )\btracks?\b|(?<!\b(takes?|taken|taking|took|in|into|without|no) )\beffects?\b/gi,
};

// Returns a line for each finding in a text, with the words around it.
export function jargonIn(text) {
  const lines = text
    .replace(/[\u2066-\u2069]/g, '')
    .replace(ADDRESSES, '…')
    .split('\n');
  return [
    ...new Set(
      lines.flatMap((line) =>
        Object.entries(PATTERNS).flatMap(([kind, pattern]) =>
          [...line.matchAll(pattern)].map(
            ({ 0: found, index }) =>
              `${kind}, ${found}: "${line.slice(Math.max(0, index - 60), index + found.length + 60).trim()}"`,
          ),
        ),
      ),
    ),
  ];
}

// Runs in the page. Returns its title, and what it shows or tells screen readers. Of <details>, that is only the summary.
function shownText() {
  const textOf = (node) => {
    if (node.nodeType === Node.TEXT_NODE) return node.data;
    if (node.nodeType !== Node.ELEMENT_NODE || node.matches('noscript, textarea')) return '';
    const { display } = getComputedStyle(node);
    if (display === 'none') return '';
    const inside = [
      ...(node.matches('details') ? node.querySelectorAll(':scope > summary') : node.childNodes),
    ]
      .map(textOf)
      .join('');
    const labels = [
      node.getAttribute('aria-label'),
      node.placeholder,
      node.matches('input') && node.type === 'text' && node.value,
    ].filter(Boolean);
    return [
      display === 'inline' ? inside : `\n${inside}\n`,
      ...labels.map((label) => ` ${label} `),
    ].join('');
  };
  return `${document.title}\n${textOf(document.body)}`;
}

// Waits until the page has loaded, and returns its findings.
export async function jargonOn(page) {
  await settled(page);
  await waitFor(page, 'all names and titles', () =>
    [...document.querySelectorAll('bdi')].every((each) => each.textContent !== '…'),
  );
  return jargonIn(await page.evaluate(shownText));
}

const assertNone = (where, found) =>
  assert.ok(found.length === 0, [`${where} is not in a member's words:`, ...found].join('\n  '));

export const assertPlainPage = async (page) => assertNone(page.url(), await jargonOn(page));
export const assertPlainMail = ({ subject, text }) =>
  assertNone(`the mail "${subject}"`, jargonIn(`${subject}\n${text}`));
