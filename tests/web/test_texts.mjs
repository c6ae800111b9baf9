// Tests how the web pages show texts of members and results, without a browser: Markdown, differences, discussions, tables for spreadsheets, and
// questions with several options.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import test from 'node:test';
import { pageModule } from './support/page_module.mjs';

const { changesOf, shortened } = await pageModule('lib/changes.ts');
const { answersOf, buttonWords, entriesOf, problemsOf } = await pageModule('lib/entries.ts');
const { hasWords } = await pageModule('lib/folded.ts');
const { apportion, hemicycle } = await pageModule('lib/hemicycle.ts');
const { splitMentions, startedMention, withIds, withNames } = await pageModule('lib/mention.ts');
const { nextId } = await pageModule('lib/next_id.ts');
const { signedWords } = await pageModule('lib/option_entries.ts');
const { shuffledFor } = await pageModule('lib/option_order.ts');
const { joinAbove, moveDown, moveUp } = await pageModule('lib/ranking.ts');
const { tableOf } = await pageModule('lib/save.ts');
const { listedCategory } = await pageModule('lib/steps.ts');
const { groupsOf } = await pageModule('lib/thread.ts');
const { isTooComplex } = await pageModule('lib/markdown_cost.ts');
const { markdownElements } = await pageModule('parts/markdown_tree.ts');

// Returns elements as HTML: tags with their attributes, and escaped text.
function written(node) {
  if (node === null || node === undefined || node === false) return '';
  if (Array.isArray(node)) return node.map(written).join('');
  if (typeof node !== 'object') return String(node).replaceAll('<', '&lt;');
  assert.equal(typeof node.type, 'string');
  const { children, ...attributes } = node.props;
  assert.ok(!('dangerouslySetInnerHTML' in attributes));
  const inner = written(children);
  const shown = ['href', 'rel', 'checked'].filter((name) => attributes[name] !== undefined).map((name) => ` ${name}="${attributes[name]}"`).join('');
  return `<${node.type}${shown}>${inner}</${node.type}>`;
}
const markdown = (text, level = 3) => written(markdownElements(text, level));

test('Markdown becomes elements, and nothing else does', () => {
  assert.equal(markdown('a **b** `c`'), '<p>a <strong>b</strong> <code>c</code></p>');
  assert.equal(markdown('3. x\n4. y'), '<ol><li><span>3.</span><div>x</div></li><li><span>4.</span><div>y</div></li></ol>');
  assert.equal(markdown('<script>alert(1)</script>'), '<span>&lt;script>alert(1)&lt;/script></span>');
  assert.match(markdown('a <img src=x onerror=alert(1)> b'), /^<p>a <span>&lt;img src=x onerror=alert\(1\)><\/span> b<\/p>$/);
  assert.equal(markdown('|a|\n|-|\n|<b>|'), '<div><table><thead><tr><th>a</th></tr></thead><tbody><tr><td><span>&lt;b></span></td></tr></tbody></table></div>');
});

test('a diff has an element for each line, and its marks cost nothing', () => {
  assert.equal(markdown('```diff\n a\n-*b*\n+c\n```'), '<pre><span>diff\n</span><code><span> a\n</span><span>-*b*\n</span><span>+c</span></code></pre>');
  const marks = '+*a_b* = c[d] < `e`;\n'.repeat(2000);
  const fenced = (before, inside = '') => `${before}\n\n\`\`\`diff\n${inside}${marks}\`\`\`\n`;
  assert.equal(isTooComplex(fenced('A change')), false);
  // In these texts the marks are outside of any fence.
  for (const text of [fenced('```', '```\n'), fenced('~~~', '~~~\n'), fenced('<!--', '-->\n'), fenced('A', '```\n'), fenced('A', 'a\r  ````\r')]) {
    assert.equal(isTooComplex(text), true, text.slice(0, 30));
  }
});

test('what GitHub adds to Markdown is formatted', () => {
  assert.equal(markdown('~~a~~ ~5 to ~10'), '<p><del>a</del> ~5 to ~10</p>');
  assert.equal(markdown('- [ ] a\n- [X] b\n- [y] c'),
    '<ul><li><div><input checked="false"></input><div>a</div></div></li><li><div><input checked="true"></input><div>b</div></div></li><li>[y] c</li></ul>');
  assert.equal(markdown('a<br>b<BR />c<br d>'), '<p>a<br></br>b<br></br>c<span>&lt;br d></span></p>');
  assert.equal(markdown('a\n\n<br>\n<br/>\n\nb'), '<p>a</p><br></br><br></br><p>b</p>');
  assert.equal(markdown('a[^n] b[^m]\n\n[^n]: *c*\n[^unused]: d'),
    '<p>a<sup><button>[n]</button></sup> b[^m]</p><div><sup>n</sup><div><p><em>c</em></p></div></div><div><sup>unused</sup><div><p>d</p></div></div>');
  assert.equal(markdown('---\ntitle: A: b\ntags:\n  - c\n  - d: e\n---\n# f'), '<dl><dt>title</dt><dd>A: b</dd><dt>tags</dt><dd>  - c\n  - d: e</dd></dl><h3>f</h3>');
  assert.equal(markdown('\ufeff---\r\na: b\r\n---\r\n\ufeffc'), '<dl><dt>a</dt><dd>b</dd></dl><p>\\ufeffc</p>');
  assert.equal(markdown('---\n# a\nb: c\n---'), '<pre># a\nb: c</pre>');
  assert.equal(markdown('---\na\n\n---'), '<hr></hr><p>a</p><hr></hr>');
});

test('links lead only to web pages and addresses of e-mail', () => {
  assert.equal(markdown('[a](https://example.org/x)'), '<p><a href="https://example.org/x" rel="noopener noreferrer">a</a> <span>(https://example.org/x)</span></p>');
  assert.equal(markdown('[a][b]\n\n[b]: mailto:a@example.org'),
    '<p><a href="mailto:a@example.org" rel="noopener noreferrer">a</a> <span>[b]</span></p><p>[b]: mailto:a@example.org</p>');
  assert.match(markdown('see https://example.org.'), /^<p>see <a href="https:\/\/example.org\/" [^>]*>https:\/\/example.org<\/a>\.<\/p>$/);
  assert.match(markdown('![cat](https://example.org/cat.png)'), /^<p><a href="https:\/\/example.org\/cat.png" [^>]*><span>cat<\/span><\/a> <span>\(https:\/\/example.org\/cat.png\)<\/span><\/p>$/);
  for (const address of ['javascript:alert(1)', 'JaVaScRiPt:alert(1)', '&#106;avascript:alert(1)', 'data:text/html,x', 'vbscript:x', 'file:///etc/passwd', '/keys', '//example.org']) {
    assert.doesNotMatch(markdown(`[a](${address}) ![b](${address}) [c][d]\n\n[d]: ${address}`), /<a/, address);
  }
});

test('words that Markdown usually hides are shown, and the formatting stays', () => {
  assert.equal(markdown('*a*\n\n[//]: # (b)\n[//]: c'), '<p><em>a</em></p><p>[//]: # (b)</p><p>[//]: c</p>');
  assert.equal(markdown('```a b\nc\n```'), '<pre><span>a b\n</span><code>c</code></pre>');
  assert.equal(markdown('[*a*](b "c")'), '<p><em>a</em> <span>(b "c")</span></p>');
  assert.equal(markdown('*&not;* &#8203;\u200b'), '<p><em>&not;</em> &#8203;\\u200b</p>');
  assert.equal(markdown('1. a\n5000. b'), '<ol><li><span>1.</span><div>a</div></li><li><span>5000.</span><div>b</div></li></ol>');
});

test('a block that would lose words, or push them off the screen, is shown as its source', () => {
  for (const block of ['![a [b](c)](d)', `${'|a'.repeat(33)}\n${'|-'.repeat(33)}`, `${'- '.repeat(7)}a`]) {
    assert.equal(markdown(`*x*\n\n${block}\n\n*y*`), `<p><em>x</em></p><p>${block}</p><p><em>y</em></p>`);
  }
});

test('headings begin at the level of the page, and leave none out', () => {
  assert.equal(markdown('# a\n### b\n# c\n###### d'), '<h3>a</h3><h4>b</h4><h3>c</h3><h4>d</h4>');
  assert.equal(markdown('## a\n### b\n#### c', 5), '<h5>a</h5><h6>b</h6><h6>c</h6>');
});

test('texts that would stop the browser are shown as they are', () => {
  const hostile = ['- '.repeat(1000), '>'.repeat(16_000), '*a_ '.repeat(16_000), `${'!['.repeat(500)}a${'](b)'.repeat(500)}`, '[a](b)'.repeat(9000), '~a* '.repeat(16_000), '[^a]: '.repeat(9000),
    Array.from({ length: 300 }, (_, i) => `${' '.repeat(2 * i)}- x`).join('\n')];
  for (const text of hostile) assert.equal(markdown(text), `<p>${text}</p>`);
  const slow = [`${'*'.repeat(8000)}a${'*'.repeat(8000)}`, `www.a${'.'.repeat(16_000)}a`, `a ${'<?'.repeat(16_000)}`, `[${'h '.repeat(4000)}`, '@a '.repeat(4000), 'a\tb\n\n'.repeat(4000),
    '> a\n\n'.repeat(4000), 'a\n=\n'.repeat(4000), `> ${'a\n'.repeat(2000)}`, '>  '.repeat(4000), `${'*a_ '.repeat(499)}\n\n`.repeat(32)];
  for (const text of slow) assert.equal(isTooComplex(text), true, text.slice(0, 20));
  const section = `## A title\n\n${'Some **words**, and [a link](https://example.org/)... '.repeat(4)}\n\n${'- [x] an item of a list\n'.repeat(5)}\n`;
  const harmless = [section.repeat(140), '-'.repeat(200), '**a** '.repeat(400), `|a|\n|-|\n${'|x|\n'.repeat(500)}`, '- a\n  - b\n    - c\n      > d'];
  for (const text of harmless) assert.equal(isTooComplex(text), false, text.slice(0, 20));
});

test('a difference shows changed words, and shortens what is the same', () => {
  assert.deepEqual(changesOf('A host for each thread', 'Somebody for each thread'),
    [{ kind: 'removed', text: 'A host ' }, { kind: 'added', text: 'Somebody ' }, { kind: 'same', text: 'for each thread' }]);
  assert.deepEqual(changesOf('same', 'same'), [{ kind: 'same', text: 'same' }]);
  const text = Array.from({ length: 100 }, (_, i) => `line ${i}\n`).join('');
  const { begin, middle, end } = shortened(text, false, false);
  assert.equal(begin + middle + end, text);
  assert.ok(begin.length < 200 && end.length < 200 && middle.length > 400);
});

test('replies stand below their conversation', () => {
  const comments = [['1', null], ['2', null], ['3', '1'], ['4', '3'], ['7', '5'], ['8', '1']].map(([comment, reply]) => ({ comment, reply_to: reply }));
  const shown = groupsOf(comments).map(({ first, replies }) => [first, ...replies].map(({ comment }) => comment).join(' '));
  assert.deepEqual(shown, ['1 3 4 8', '2', '7']);
});

test('a mention begins with an @ that belongs to no other word', () => {
  assert.deepEqual(['@', 'hi @ad', '(@ad', 'a@ad', 'x/@ad', '@ad b'].map(startedMention), ['', 'ad', 'ad', null, null, null]);
});

test('people write mentions with names, and the cluster gets ids', () => {
  assert.deepEqual(splitMentions('@m-1. a@b (@c_d)'), ['', 'm-1', '. a@b (', 'c_d', ')']);
  const names = new Map([['m-1', 'Ada'], ['m-2', 'Ada Lind'], ['m-3', '王示例']]);
  const [stored, typed] = ['@m-1, @m-2 and @m-3你好 @Adam a@Ada @Ada-x', '@Ada, @Ada Lind and @王示例你好 @Adam a@Ada @Ada-x'];
  assert.deepEqual([withNames(stored, names), withIds(typed, names)], [typed, stored]);
  assert.equal(startedMention('hi @Sø'), 'Sø');
});

test('bold text works beside Chinese punctuation', () => {
  assert.equal(markdown('**注意：**请投票'), '<p><strong>注意：</strong>请投票</p>');
});

test('a picture has a seat for each member, and no minority vanishes from a large one', () => {
  assert.deepEqual(apportion([9990, 1, 0, 9], 200), [198, 1, 0, 1]);
  assert.deepEqual(apportion([5000, 2500, 2500], 200), [100, 50, 50]);
  for (let count = 0; count <= 200; count++) {
    const { seats, radius } = hemicycle(count);
    assert.equal(seats.length, count);
    const overlaps = seats.some((a, i) => seats.slice(i + 1).some((b) => Math.hypot(a.x - b.x, a.y - b.y) < 2 * radius));
    assert.equal(overlaps, false, `${count} seats`);
  }
});

test('the next id follows the last one, also of thousands', async () => {
  const listOf = (ids) => async (after, limit) => {
    const items = ids.filter((id) => id > after).map((id) => ({ id }));
    return { items: items.slice(0, limit), more: items.length > limit };
  };
  const many = Array.from({ length: 2345 }, (_, i) => `P-${String(i + 1).padStart(4, '0')}`);
  const next = (ids) => nextId(listOf([...ids].sort()), async (id) => (ids.includes(id) ? { id } : null));
  assert.equal(await next([]), 'P-001');
  assert.equal(await next(['H-001', 'H-002', 'zoe']), 'H-003');
  assert.equal(await next([...many, 'zoe']), 'P-2346');
  for (const [width, count] of [[3, 999], [3, 1000], [3, 1001], [3, 7800], [1, 10], [1, 345]]) {
    const ids = Array.from({ length: count }, (_, i) => `P-${String(i + 1).padStart(width, '0')}`);
    assert.equal(await next(ids), `P-${count + 1}`, 'the numbers have outgrown their digits');
  }
});

test('texts in tables stay texts in a spreadsheet', async () => {
  const cells = ['=1+1', '+1', '-1', '@SUM(1)', '\t=1', '\r=1', '=1\n2', 'a=1', 'say "hi"', 'a,b'];
  const table = await tableOf(['text'], cells.map((cell) => [cell]));
  assert.equal(table, ['text', "\"'=1+1\"", "\"'+1\"", "\"'-1\"", "\"'@SUM(1)\"", "\"'\t=1\"", "\"'\r=1\"", "\"'=1\n2\"", 'a=1', '"say ""hi"""', '"a,b"'].join('\r\n'));
});

const vectorsIn = (name) => JSON.parse(fs.readFileSync(new URL(`../unit/support/${name}.json`, import.meta.url), 'utf8'));
const titled = (ids) => ids.map((id) => ({ id, title: id.toUpperCase() }));

test('every voter sees the options in the order that the command line shows', async () => {
  const { cluster, cases } = vectorsIn('option_order');
  for (const { options, order, ...voter } of cases) {
    const shown = await shuffledFor({ cluster: Buffer.from(cluster, 'hex'), ...voter }, titled(options));
    assert.deepEqual(shown.map(({ id }) => id), order);
  }
});

test('options move in a ranking, also those that share a place', () => {
  const ranking = [['a'], ['b', 'c'], ['d']];
  assert.deepEqual(moveUp(ranking, 'd'), [['a'], ['d'], ['b', 'c']]);
  assert.deepEqual(moveUp(ranking, 'c'), [['a'], ['c'], ['b'], ['d']]);
  assert.deepEqual(moveDown(ranking, 'b'), [['a'], ['c'], ['b'], ['d']]);
  assert.deepEqual(moveDown(ranking, 'd'), ranking);
  assert.deepEqual(joinAbove(ranking, 'd'), [['a'], ['b', 'c', 'd']]);
});

test('entries about options become the answers of a ballot, and back', () => {
  const question = (method, rule = {}) => ({ question: 'q', method, none: 'NONE', options: titled(['a', 'b', 'c']), rule: { rationale: { mode: 'none', sections: [] }, ...rule } });
  const cases = [
    [question('approval'), ['b', 'a'], null], [question('approval'), ['b'], 'B'], [question('approval'), [], 'NONE'], [question('score', { min: '0', max: '9' }), { a: 7, b: 0, c: 9 }, null],
    [question('ranked'), ['b', ['a', 'none']], null], [question('stv'), ['c'], null], [question('stv'), 'abstain', 'Abstain'],
  ];
  for (const [asked, a, words] of cases) {
    const answers = [{ q: 'q', a }];
    assert.deepEqual(answersOf([asked], entriesOf([asked], { answers })), answers);
    assert.equal(buttonWords([asked], { classes: [] }, entriesOf([asked], { answers })), words); // null: it needs a review
  }
  const entry = (a, more) => ({ q: { a, why: '', veto: false, review: '', ...more } });
  const problem = (asked, a) => problemsOf({ questions: [asked] }, entry(a)).q?.a;
  assert.match(problem(question('approval', { most: '1' }), ['a', 'b']), /at most 1/);
  assert.match(problem(question('score', { min: '0', max: '9' }), { a: '1', b: '10', c: '2' }), /0 to 9\. “B” has none/);
  assert.match(problem(question('ranked', { unranked: 'skip' }), [['a']]), /at least two/);
  assert.equal(problem(question('ranked', { unranked: 'last' }), [['a']]), undefined);
  const vetoes = { vetoes: ['a', 'b'], reviews: { c: 'object' } }; // an approved option cannot be vetoed
  assert.deepEqual(answersOf([question('approval')], entry(['a'], vetoes)), [{ q: 'q', a: ['a'], veto: ['b'], review: { c: 'object' } }]);
});

test('a receipt shows every kind of answer', () => {
  const cases = [[{ a: 'yes' }, 'yes'], [{ a: 0, veto: true }, '0, with a veto'], [{ review: 'object' }, 'objects as an expert'], [{ a: [] }, 'none'],
    [{ a: { friday: 4, monday: 2 } }, 'friday:4,monday:2'],
    [{ a: [['fox', 'owl'], 'cat'], veto: ['elk'], review: { fox: 'approve' } }, 'fox=owl,cat, with a veto of elk, fox:approve as an expert']];
  for (const [answer, words] of cases) assert.equal(signedWords(answer), words);
});

test('a track is found for a category in any case', () => {
  const track = { track: { categories: ['routine', 'Money'] } };
  assert.deepEqual(['Routine', 'money ', 'other', ''].map((typed) => listedCategory(track, typed)), ['routine', 'Money', undefined, undefined]);
});

test('filters find letters and apostrophes as people type them', () => {
  const title = 'Łeba or Tromsø: we don’t pay for the CHŒUR, the café or the Straße';
  for (const word of ['leba', 'TROMSO', "don't", 'choeur', 'cafe', 'strasse'])
    assert.ok(hasWords(title, [word]), word);
  assert.ok(hasWords("Lodz can't", ['Łódź', 'can’t']));
  assert.ok(!hasWords(title, ['leba', 'oslo']));
});
