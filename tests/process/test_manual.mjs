// Checks the manual's links, its index, and the commands that it names. Needs no cluster.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { binaryDirectory, run, sourceDirectory } from './support/cluster.mjs';
import { matches, read, readSections } from './support/manual.mjs';

// Returns the paths of the files in and below a folder whose names end like this.
function filesIn(folder, ending) {
  const entries = fs.readdirSync(path.join(sourceDirectory, folder), { withFileTypes: true });
  return entries.flatMap((entry) => {
    const file = `${folder}/${entry.name}`;
    if (!entry.isDirectory()) return entry.name.endsWith(ending) ? [file] : [];
    return entry.name === 'node_modules' ? [] : filesIn(file, ending);
  });
}

const pages = filesIn('docs', '.md');
const guides = ['README.md', ...pages.filter((page) => /^docs\/(guides|operating)\//.test(page))];
const prose = (page) => read(page).replace(/^```[^]*?^```$/gm, '');

// Returns the anchors of a page's headings, as GitHub and GitLab create them.
function anchorsOf(page) {
  return [...prose(page).matchAll(/^#+ (.*)$/gm)].map(([, heading]) =>
    heading
      .toLowerCase()
      .replace(/[^\w\- ]/g, '')
      .replace(/ /g, '-'),
  );
}

test('links lead to existing files and headings', () => {
  const links = ['README.md', ...pages, ...filesIn('cluster', '.md')].flatMap((page) =>
    [...prose(page).matchAll(/\]\(([\w./-]*)(?:#([^)]+))?\)/g)].map(([text, file, anchor]) => {
      const target = file ? path.join(path.dirname(page), file) : page;
      return { page, text, target, anchor };
    }),
  );
  assert.ok(links.filter(({ anchor }) => anchor).length >= 100);
  const broken = links.filter(
    ({ target, anchor }) =>
      !fs.existsSync(path.join(sourceDirectory, target)) ||
      (anchor && !anchorsOf(target).includes(anchor)),
  );
  assert.deepEqual(
    broken.map(({ page, text }) => `${page}: ${text}`),
    [],
  );
});

test('the index lists every page', () => {
  const index = read('docs/README.md');
  const unlisted = pages
    .map((page) => path.relative('docs', page))
    .filter((page) => page !== 'README.md' && !index.includes(`](${page})`));
  assert.deepEqual(unlisted, []);
});

// Reads the names of commands without their arguments: "`conclave cluster ticket 3`" becomes
// "conclave cluster ticket".
test('the commands that sentences mention exist', async () => {
  const text = [...guides, 'docs/reference/INIT.md', 'docs/reference/CONSTITUTION.md']
    .map(prose)
    .join('\n');
  const named = [...text.matchAll(/`(conclaved?(?: [a-z]+)+)(?= [^`]*`|`)/g)];
  const commands = new Set(named.map(([, command]) => command));
  assert.ok(commands.size >= 15);
  commands.delete('conclave poll create'); // START's example of a wrong guess
  const unknown = [];
  for (const command of commands) {
    const [program, ...words] = command.split(' ');
    const { status } = await run(path.join(binaryDirectory, program), [...words, '--help']);
    if (status !== 0) unknown.push(command);
  }
  assert.deepEqual(unknown, []);
});

// The tests that may run a page: those that use the manual's marks, and name the page.
const testSources = [...filesIn('tests', '.mjs'), ...filesIn('tests', '.sh')]
  .filter((file) => file !== 'tests/process/test_manual.mjs')
  .map(read);
const testsOf = (page) => {
  const name = new RegExp(`\\b${path.basename(page, '.md')}\\b`);
  return testSources.filter((source) => name.test(source));
};

// Returns whether some test compares this block with the output of a real run.
function isCompared(page, mark) {
  const name = /^text (?:prints|like) (.+)$/.exec(mark)?.[1];
  if (!name) return testsOf(page).some((source) => /\b(runGuides|runTasks)\(/.test(source));
  return testsOf(page).some(
    (source) => source.includes(`'${name}'`) || source.includes(`shown.mjs" ${page} ${name} `),
  );
}

test('a test compares each shown output', () => {
  const unchecked = [];
  let shown = 0;
  for (const page of ['README.md', ...pages]) {
    const blocks = readSections(page).flatMap((section) => section.blocks);
    for (const { mark = '', place } of blocks) {
      if (/^text (prints|like)\b/.test(mark)) {
        shown++;
        if (!isCompared(page, mark)) unchecked.push(place);
      } else if (mark === 'text' && guides.includes(page)) {
        unchecked.push(`${place}: mark it as output, or say what it is, such as "text file"`);
      }
    }
  }
  assert.ok(shown >= 100);
  assert.deepEqual(unchecked, []);
});

test('output that differs from the page is noticed', () => {
  assert.ok(matches('a  b\nc d\n', ['a b', 'c ...']));
  assert.ok(!matches('c d\na b\n', ['a b', 'c ...']), 'in order');
  assert.ok(!matches('a b\n', ['a']), 'the whole line');
  assert.ok(!matches('log 12\n', ['log 7']), 'numbers');
  assert.ok(matches('2 leader 10s Friday, May\n', ['3 follower 4s Tuesday, June'], true));
  assert.ok(!matches('2 down 10s\n', ['3 follower 4s'], true), 'other words');
  assert.ok(!matches('2 follower\n', ['3 follower 4s'], true), 'a missing word');
});
