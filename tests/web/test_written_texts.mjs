// Reads texts back from minutes, decision records, reports, mails and chats, and compares them with
// what their authors wrote. CONCLAVE_TEXTS=FOLDER uses the Markdown files of a folder instead, and
// CONCLAVE_SCREENSHOTS=FOLDER keeps the minutes.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import test from 'node:test';
import { setTime } from '../mcp/support/time.mjs';
import { Clock } from '../process/support/clock.mjs';
import { Cluster } from '../process/support/cluster.mjs';
import { difference, readHtml, writtenText } from '../process/support/written_texts.mjs';
import { Chats, ROOM, SECRET, SERVICES } from './support/chats.mjs';
import { startMail, subscribe } from './support/mail.mjs';
import { pageModule } from './support/page_module.mjs';
import { Team } from './support/world.mjs';

const { micromark } = await pageModule('node_modules/micromark/index.js');
const { gfm, gfmHtml } = await pageModule('node_modules/micromark-extension-gfm/index.js');

const QUESTIONS = 64; // the most in a poll
const TITLE = '4. Rent is 12*80*2 - 300 or ~5 to ~7, _not_ <900> &#49; [3](4)';
const { CONCLAVE_TEXTS: folder, CONCLAVE_SCREENSHOTS: pictures } = process.env;

const TEXTS = folder
  ? fs.globSync(`${folder}/*.md`).map((file) => ({ text: fs.readFileSync(file, 'utf8') }))
  : Array.from({ length: QUESTIONS }, (_, seed) => writtenText(seed));

/** Returns the HTML that a viewer like GitHub's makes of a Markdown file. */
const viewed = (markdown) =>
  micromark(markdown, {
    extensions: [gfm()],
    htmlExtensions: [gfmHtml()],
    allowDangerousHtml: true,
  });

/** Surrounds a text with words by which it is found in a document. */
const framed = (text, i) => `Begin${i}Text\n\n${text}\n\nEnd${i}Text`;

function assertTexts(document, read) {
  const differences = TEXTS.flatMap((written, i) => {
    const end = document.indexOf(`End${i}Text`);
    const begin = document.lastIndexOf(`Begin${i}Text`, end);
    assert.ok(begin >= 0 && end > begin, `text ${i} is missing`);
    const found = difference(written, read(document.slice(begin + `Begin${i}Text`.length, end)));
    return found ? [`text ${i}: ${found}`] : [];
  });
  assert.deepEqual(differences, []);
}

const assertTitle = (text) => assert.ok(text.replace(/\s+/g, ' ').includes(TITLE), text);

async function startChats(t, cluster) {
  const chats = await Chats.start(t);
  const secretFile = (name, text) => {
    fs.writeFileSync(path.join(cluster.directory, name), text, { mode: 0o600 });
    return path.join(cluster.directory, name);
  };
  const options = (service) =>
    service === 'matrix'
      ? [chats.urls.matrix, '--room', ROOM, '--token', secretFile(service, SECRET)]
      : [secretFile(service, chats.urls[service])];
  const announce = async (run) => {
    for (const service of SERVICES) {
      const state = path.join(cluster.directory, `${service}-state`);
      await run('notify', '--once', '--state', state, `--${service}`, ...options(service));
    }
  };
  return { chats, announce };
}

test('every document says what the author wrote', { timeout: 300_000 }, async (t) => {
  const clockFolder = fs.mkdtempSync(path.join(os.tmpdir(), 'conclave-clock-'));
  t.after(() => fs.rmSync(clockFolder, { recursive: true }));
  const clock = new Clock(path.join(clockFolder, 'clock'));
  const { environment } = clock;
  const cluster = await Cluster.start(t, 3, { web: true, environment });
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  const run = async (...words) => {
    const { status, out, error } = await cluster.conclave(words, { environment });
    assert.equal(status, 0, error);
    return out;
  };
  const relay = await startMail(t, cluster);
  await team.admit('ada', { name: 'Ada', kind: 'person' });
  await subscribe(cluster.webUrl(), team, relay, 'ada');
  const { chats, announce } = await startChats(t, cluster);
  await announce(run);

  for (const [i, { text }] of TEXTS.entries())
    await team.submit('chair', 'proposal.submit', {
      id: `p${i}`,
      title: TITLE,
      body: framed(text, i),
    });
  const meeting = { id: 'spring', title: 'Spring', at: Date.now() + 60_000, for_ms: 3_600_000 };
  await team.submit('chair', 'meeting.call', meeting);
  await setTime(cluster, clock, 120_000);
  const questions = TEXTS.map((_, i) => ({
    id: `q${i}`,
    proposal: `p${i}`,
    policy: 'simple-majority',
  }));
  await team.submit('chair', 'poll.open', {
    id: 'all',
    title: TITLE,
    questions,
    open_for_ms: 3_600_000,
  });
  const mail = await relay.next('ada@example.org', /^Please vote/);
  await team.submit('chair', 'poll.close', { id: 'all' });
  const minutes = (format) => run('meeting', 'minutes', 'spring', '--format', format);

  await t.test('printed minutes', async () => {
    const html = await minutes('html');
    if (pictures) fs.writeFileSync(path.join(pictures, 'minutes.html'), html);
    assertTexts(html, readHtml);
    assertTitle(readHtml(html).text);
  });

  await t.test('minutes in Markdown', async () => {
    const html = viewed(await minutes('markdown'));
    assertTexts(html, readHtml);
    assertTitle(readHtml(html).text);
  });

  await t.test('decision records', async () => {
    const records = path.join(cluster.directory, 'records');
    await run('decision', 'export', records);
    const files = fs.globSync(`${records}/*.md`).map((file) => fs.readFileSync(file, 'utf8'));
    const html = files.map(viewed).join('');
    assertTexts(html, readHtml);
    assertTitle(readHtml(html).text);
  });

  await t.test('reports', async () => {
    const report = (format) => run('report', '--format', format);
    assertTitle(readHtml(await report('html')).text);
    assertTitle(readHtml(viewed(await report('markdown'))).text);
    assertTitle(await report('text'));
  });

  await t.test('mails', () => {
    assertTexts(mail.text, (quote) => ({ text: quote.replace(/^> ?/gm, '') }));
    assertTitle(mail.text);
    assert.doesNotMatch(mail.text, /\t/, 'a tab would hide an empty cell');
  });

  await t.test('chats', async () => {
    await announce(run);
    for (const service of SERVICES) assertTitle(chats.take(service)[0].lines[0]);
  });
});
