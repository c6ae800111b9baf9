// What a voter sees before the vote: tables, documents, the terms of the ballot, and a poll for a
// date. CONCLAVE_SCREENSHOTS=FOLDER keeps pictures.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Cluster, until } from '../process/support/cluster.mjs';
import { fillIn, inspect, launch, open, press, sees, signIn, waitFor } from './support/browser.mjs';
import { tick } from './support/rules.mjs';
import { Team } from './support/world.mjs';

// The hash of "abc" in FIPS 180-2, appendix B.1.
const HASH = 'ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad';
const FILE = 'Accounts [final] "2026".pdf';
const ADDRESS = 'https://cloud.example.org/s/a(1)';
const LINK = `[Accounts \\[final\\] "2026".pdf](https://cloud.example.org/s/a%281%29 "sha256:${HASH}")`;
const DAY_MS = 86_400_000;
const MONTHS = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' ');

const vote = { name: 'vote', kind: 'vote', policy: 'majority', open_for: DAY_MS, delegation: {} };
const file = {
  title: 'Bylaws',
  default_category: 'motion',
  powers: { polls: ['members'] },
  policies: { majority: { method: 'yesno', pass: [1, 2, '>'] } },
  tracks: {
    motion: { categories: ['motion'], steps: [vote] },
    admit: { admits: true, steps: [vote] },
    bylaws: { may: ['rules'], steps: [{ ...vote, delegation: undefined }] },
  },
};

async function look(page, name) {
  assert.deepEqual(await inspect(page), []);
  const folder = process.env.CONCLAVE_SCREENSHOTS;
  if (folder) await page.screenshot({ path: path.join(folder, `${name}.png`), fullPage: true });
}

async function chooseFile({ page, cluster }, button, contents) {
  const place = path.join(cluster.directory, FILE);
  fs.writeFileSync(place, contents);
  const [chooser] = await Promise.all([page.waitForFileChooser(), press(page, button)]);
  await chooser.accept([place]);
}

async function propose({ team, page, site, cluster }, id, body, more = {}, author = 'bob') {
  await team.submit(author, 'proposal.submit', { id, title: `About ${id}`, body, ...more });
  const isOpen = async () => (await cluster.json(['proposal', 'show', id])).poll;
  await page.goto(`${site}/polls/${await until('the vote', isOpen)}`);
  await sees(page, 'This vote is binding.');
}

const cellsOf = (page) =>
  page.$$eval('main .markdown tr', (rows) =>
    rows.map(({ cells }) => [...cells].map(({ textContent }) => textContent)),
  );

async function addDocument(world) {
  const { page, site } = world;
  await page.goto(`${site}/submit?track=motion`);
  await press(page, 'Add a document');
  await press(page, 'Insert the link');
  await sees(page, 'Choose the file first.');
  await chooseFile(world, 'Choose the file', 'abc');
  await sees(page, FILE);
  await fillIn(page, 'Address where members get it', 'cloud.example.org');
  await press(page, 'Insert the link');
  await sees(page, 'Enter an address that begins with https://.');
  await fillIn(page, 'Address where members get it', ADDRESS);
  await look(page, 'document-add');
  await press(page, 'Insert the link');
  await waitFor(
    page,
    'the link',
    (link) => document.querySelector('textarea').value === link,
    LINK,
  );
}

async function checkDocument(world) {
  const { page } = world;
  const malformed = '[Other](https://example.org/b "sha256:abc")';
  await propose(world, 'report', `${'A long text. '.repeat(50)}\n\n${LINK}\n\n${malformed}`);
  const list = await page.waitForSelector('[aria-label="Documents"]');
  const names = await list.$$eval('a', (links) => links.map(({ textContent }) => textContent));
  assert.deepEqual(names, [FILE]);
  assert.doesNotMatch(await page.$eval('main', (main) => main.innerText), /that was signed/);
  await chooseFile(world, 'Check my copy', 'abc');
  await sees(page, 'Your copy is the file that was signed.');
  await look(page, 'document-check');
  await chooseFile(world, 'Check my copy', 'abd');
  await sees(page, 'Your copy is not the file that was signed.');
  await press(page, 'Read the proposal');
  await sees(page, '(https://example.org/b "sha256:abc")');
}

async function showTables(world) {
  const { page } = world;
  const rows = [
    ['', 'Income', 'Expenses'],
    ['Concerts | tours', '4,100', '900'],
    ['Hall', '', '2,750'],
  ];
  const pasted = rows.map((row) => row.join('\t')).join('\r\n');
  await propose(world, 'accounts', `We took:\r\n${pasted}\r\nThat is all.\n\n-\tone\n-\ttwo`);
  await page.waitForSelector('main .markdown table');
  assert.deepEqual(await cellsOf(page), [...rows, ['-', 'one'], ['-', 'two']]);
  await look(page, 'table');
  const months = `Item|${MONTHS.join('|')}\n-${'|-'.repeat(12)}\nRent${'|250'.repeat(12)}`;
  await propose(world, 'months', months);
  const last = await page.waitForSelector('main .markdown td:last-child');
  const label = await last.evaluate((cell) => getComputedStyle(cell, '::before').content);
  assert.match(label, /Dec/);
  await look(page, 'table-wide');
}

// Pastes with the clipboard and the keyboard, as a member does.
async function paste(page, text) {
  await page.browserContext().overridePermissions(page.url(), ['clipboard-sanitized-write']);
  await page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
  await page.keyboard.press('v', { commands: ['Paste'] });
}

async function pasteCells({ page, site }) {
  const pasted = 'Item\tIncome\tExpenses\r\n"Rope\n5*10*2"\t\t9000\r\n';
  await page.goto(`${site}/submit?track=motion`);
  await fillIn(page, 'What do you propose, and why?', 'Election: board');
  await paste(page, pasted);
  await page.waitForSelector('.preview table');
  assert.deepEqual(await cellsOf(page), [
    ['Item', 'Income', 'Expenses'],
    ['Rope5*10*2', '', '9000'], // textContent leaves out the line break
  ]);
  assert.equal(await page.$eval('.preview p', (p) => p.textContent), 'Election: board');
  await look(page, 'table-pasted');
  await page.keyboard.press('z', { commands: ['Undo'] });
  const text = await page.$eval('textarea', ({ value }) => value);
  assert.equal(text, `Election: board${pasted.replaceAll('\r', '')}`);
}

// Returns the amounts that take more than one line or reach out of their cells.
const brokenAmounts = (page) =>
  page.$$eval('main .markdown td', (cells) =>
    cells
      .filter((cell) => {
        const range = document.createRange();
        range.selectNodeContents(cell);
        const tops = new Set([...range.getClientRects()].map(({ top }) => top));
        return (
          /\d/.test(cell.textContent) && (tops.size > 1 || cell.scrollWidth > cell.clientWidth)
        );
      })
      .map(({ textContent }) => textContent),
  );

async function keepAmounts(world) {
  const tables = [2, 3, 4, 7].flatMap((count) => [
    `|Item|${MONTHS.slice(0, count).join('|')}|\n|-${'|-:'.repeat(count)}|\n|Rent${'|12,345.67'.repeat(count)}|`,
    `Item\t${MONTHS.slice(0, count).join('\t')}\nRent${'\t-12 345,67 €'.repeat(count)}`,
  ]);
  await propose(world, 'amounts', tables.join('\n\n'));
  await world.page.$$eval('main details', (all) => all.forEach((each) => (each.open = true)));
  await world.page.waitForSelector('main .markdown table', { visible: true });
  assert.deepEqual(await brokenAmounts(world.page), []);
  await look(world.page, 'table-amounts');
}

async function showTerms(world) {
  const { page, team, site, cluster } = world;
  for (const member of ['bob', 'cy']) await team.submit(member, 'delegation.set', { to: 'ada' });
  await propose(world, 'singing', 'Since school.', { track: 'admit' }, 'nora');
  await team.submit('cy', 'delegation.set', { to: 'bob', poll: 'singing-vote' });
  await page.reload();
  await sees(page, 'Your vote also counts for Bob, unless they vote themselves.');
  await sees(page, 'Nora, whom this vote is about, will be able to read it too.');
  await look(page, 'ballot-terms');
  const { out } = await cluster.conclave(['todo'], { key: team.keyFile('ada') });
  assert.match(out, /About singing \(about nora\)/);
  await page.goto(site);
  await sees(page, 'About Nora');
}

async function findDate({ page, team, site, cluster }) {
  const dates = ['9 May', '2 June', '16 June', '30 June', '7 July'];
  await page.goto(`${site}/new`);
  await press(page, 'Ask a quick question');
  await fillIn(page, 'Question', 'Election: Board');
  await tick(page, 'Choose several');
  await fillIn(page, 'Options', dates.join('\n'));
  await press(page, 'Open the vote');
  await sees(page, 'The vote opens at once.');
  await press(page, 'Yes: Open the vote');
  await sees(page, 'Result so far');
  assert.doesNotMatch(await page.$eval('main', (main) => main.innerText), /Would fail now/);
  const poll = new URL(page.url()).pathname.split('/').at(-1);
  for (const [member, a] of Object.entries({ bob: ['o2', 'o5'], cy: ['o5'], chair: [] }))
    await team.submit(member, 'ballot.cast', { poll, answers: [{ q: 'q1', a }] });
  await sees(page, 'Bob and Cy');
  const lines = await page.$$eval('.alike li', (all) =>
    all.map(({ innerText }) => innerText.replace(/\n+/, ': ')),
  );
  assert.deepEqual(lines, [
    '9 May: Nobody has chosen this.',
    '2 June: Bob',
    '16 June: Nobody has chosen this.',
    '30 June: Nobody has chosen this.',
    '7 July: Bob and Cy',
    'None of these: chair',
  ]);
  await look(page, 'dates');
  const { out } = await cluster.conclave(['todo'], { key: team.keyFile('ada') });
  assert.match(out, /Election: Board \(straw poll\)/);
  await page.goto(site);
  await sees(page, 'Straw poll');
}

test('what a voter sees', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  for (const name of ['Ada', 'Bob', 'Cy']) await team.admit(name.toLowerCase(), { name });
  await team.admit('nora', { name: 'Nora', status: 'applicant' });
  const site = cluster.webUrl();
  const page = await open(await launch(t), site, { width: 390 });
  await signIn(page, site, team.keyFile('ada'));
  const rules = JSON.parse(JSON.stringify(file));
  await team.submit('chair', 'constitution.apply', { file: rules });
  const world = { cluster, team, site, page };
  await t.test('an author adds a document', () => addDocument(world));
  await t.test('a ballot lists it, and checks a copy', () => checkDocument(world));
  await t.test('lines with tabs are a table', () => showTables(world));
  await t.test('a paste becomes a table in the editor', () => pasteCells(world));
  await t.test('no amount breaks on a phone', () => keepAmounts(world));
  await t.test('a ballot says for whom it counts, and who reads it', () => showTerms(world));
  await t.test('a poll for a date shows who can come, and is no election', () => findDate(world));
  assert.deepEqual(page.faults, []);
});
