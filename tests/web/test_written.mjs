// Tests that the pages show what an author wrote, and that pasted cells keep their places and their
// characters. It needs no browser.
import assert from 'node:assert/strict';
import test from 'node:test';
import { difference, readHtml, writtenText } from '../process/support/written_texts.mjs';
import { pageModule } from './support/page_module.mjs';

const { pastedTable } = await pageModule('lib/pasted_table.ts');
const { markdownElements } = await pageModule('parts/markdown_tree.ts');

const TEXTS = 500;

function htmlOf(node) {
  if (Array.isArray(node)) return node.map(htmlOf).join('');
  if (typeof node === 'string') return node.replaceAll('&', '&amp;').replaceAll('<', '&lt;');
  if (!node) return '';
  const role = node.props.role ? ` role="${node.props.role}"` : '';
  const content = node.type === 'br' ? '' : `${htmlOf(node.props.children)}</${node.type}>`;
  return `<${node.type}${role}>${content}`;
}

const Mention = () => 'somebody';
const html = (text) => htmlOf(markdownElements(text, 3, Mention));
const shown = (text) => readHtml(html(text));
const words = (text) => shown(text).text.trim().replace(/\s+/g, ' ');

test('random texts say what their authors wrote', () => {
  const names = new Set();
  for (let seed = 0; seed < TEXTS; seed++) {
    const written = writtenText(seed);
    const result = html(written.text);
    assert.equal(difference(written, readHtml(result)), null, `seed ${seed}`);
    for (const [, name] of result.matchAll(/<(\w+)/g)) names.add(name);
  }
  const formats = ['a', 'blockquote', 'code', 'em', 'h3', 'ol', 'strong', 'td', 'th', 'ul'];
  assert.deepEqual(new Set(formats).difference(names), new Set(), 'the texts are formatted');
});

test('marks that could be signs stay, and numbers stay apart', () => {
  const texts = [
    'Rent is 12*80*2 euros',
    '12 *80* 2',
    '2***3***4',
    'width*height*depth',
    '单价*2*数量',
    '1`2`3',
    '![a*2*b](c)',
    '+ 500 donations\n- 300 repairs',
    '+ donations 500\n- repairs 300',
    '- EUR 300',
    '12\n* 80\n* 2',
    '> 500 euros',
    '>= 5',
    '2+3\n=\n5',
  ];
  for (const text of texts) assert.equal(words(text), text.replaceAll('\n', ' '));
  assert.equal(words('10[^2]\n\n[^2]: a'), '10 [2] 2 a');
  assert.equal(html('**Rent** 2*3*4'), '<p><strong>Rent</strong> 2*3*4</p>');
  assert.equal(html('会费**500**元'), '<p>会费<strong>500</strong>元</p>');
  assert.equal(html('- dues'), '<ul><li>dues</li></ul>');
});

test('lines with tabs are a table only if they have equally many cells', () => {
  assert.deepEqual(shown('Size:\nRope 5*10*2\t**a|b**\n\t9').rows, [
    ['Rope 5*10*2', '**a|b**'],
    ['', '9'],
  ]);
  assert.doesNotMatch(html('1.\tFirst\nDues\t4100'), /<th/);
  assert.equal(html('1.\tFirst\nDues\t\t9'), '<p>1. ⇥ First\nDues ⇥  ⇥ 9</p>');
  assert.equal(html('a\tb'), '<p>a ⇥ b</p>');
  assert.equal(html('\ta\n\tb'), '<pre><code>a\nb</code></pre>');
  assert.equal(html('````\n```\na\tb\nc\td\n````'), '<pre><code>```\na\tb\nc\td</code></pre>');
});

test('a row that is too wide shows only its own table as written', () => {
  const wide = '|a|b|\n|-|-|\n|1|2|3|';
  assert.ok(html(`${wide}\n\n|c|\n|-|\n|4|`).startsWith(`<p>${wide}</p><div><table>`));
});

test('pasted cells become a table with the same cells', () => {
  assert.equal(
    pastedTable('Item\tNote\tIncome\tExpenses\nBoats\t"Two ""new"",\none used"\t\t9000\n', 'See:'),
    '\n\n| Item | Note | Income | Expenses |\n| --- | --- | --: | --: |\n' +
      '| Boats | Two "new",<br>one used |  | 9000 |\n\n',
  );
  const cells = ['Rope 5*10*2', '**a**', '_a_', '~~a~~', '`a`', 'a|b', 'a\\|b', 'a\\', '[a](b)'];
  cells.push('<br>', '&#49;', '@ada', 'a_b@example.org', 'https://example.org/a_b', 'www.a.org/~b');
  cells.push('- 300', '# 1', '---', '"', '"', '"Big" boat');
  const rows = [['', 'Sum'], ...cells.map((cell) => [cell, '1'])];
  const pasted = rows.map((row) => row.join('\t')).join('\n');
  assert.deepEqual(shown(pastedTable(pasted, '')).rows, rows);
});

test('a pasted list, code or ragged lines stay as they are', () => {
  const texts = ['1.\tFirst\n2.\tSecond', '•\ta\n•\tb', '\ta\n\tb', 'a\tb\nc', 'a\tb\n'];
  for (const text of texts) assert.equal(pastedTable(text, ''), null, text);
  assert.equal(pastedTable('a\tb\nc\td', '```\n'), null);
  assert.equal(pastedTable('a\tb\nc\td', 'e\tf\n```\n'), null);
  assert.notEqual(pastedTable('a\tb\nc\td', '```\ne\n```\n'), null);
});
