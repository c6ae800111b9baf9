// A secretary books the annual meeting, calls others, and writes minutes, on a phone and by command.
import assert from 'node:assert/strict';
import path from 'node:path';
import test from 'node:test';
import { askAgent, call } from '../mcp/support/ask.mjs';
import { Cluster, until } from '../process/support/cluster.mjs';
import {
  choose,
  confirm,
  fieldOf,
  fillIn,
  inspect,
  launch,
  open,
  press,
  sees,
  signIn,
} from './support/browser.mjs';
import { assertPlainPage } from './support/plain_words.mjs';
import { Team } from './support/world.mjs';

const DAY_MS = 86_400_000;
const pictures = process.env.CONCLAVE_SCREENSHOTS;
const inDays = (days) => new Date(Date.now() + days * DAY_MS).toISOString().slice(0, 16);
const vote = { name: 'vote', kind: 'vote', policy: 'most', open_for: DAY_MS };
const file = {
  title: 'Bylaws',
  groups: { officers: { initial: ['chair', 'ada'] } },
  powers: { meetings: ['officers'], minutes: ['officers'], moderate: ['officers'] },
  policies: { most: { method: 'yesno', pass: [1, 2, '>'] } },
  tracks: {
    motion: { categories: ['motion'], steps: [{ ...vote, meeting: { notice: 10 * DAY_MS } }] },
    bylaws: { may: ['rules'], steps: [vote] },
  },
  meetings: {
    annual: {
      title: 'Annual meeting',
      at: Date.UTC(2048, 2, 20, 14),
      for_ms: 60_000,
      repeat: 'yearly',
      movable: 30 * DAY_MS,
    },
    regular: {
      title: 'Club night',
      at: Date.now() - DAY_MS,
      for_ms: 60_000,
      repeat: 'fortnightly',
    },
  },
};
const textOf = (page) => page.evaluate(() => document.body.innerText);

async function check(page, name) {
  if (pictures)
    await page.screenshot({ path: path.join(pictures, `secretary-${name}.png`), fullPage: true });
  assert.deepEqual(await inspect(page), [], name);
  await assertPlainPage(page);
}

async function book({ page, site }) {
  await page.goto(`${site}/chair/meetings/annual`);
  await choose(page, 'New beginning', '2048-04-20T15:00');
  await press(page, 'Move this occurrence');
  await page.waitForSelector('main [role=alert] ::-p-text(up to 30 days)');
  assert.doesNotMatch(await textOf(page), /cancel/i);
  await check(page, 'fixed');
  await choose(page, 'New beginning', '2048-03-28T15:00');
  await confirm(page, 'Move this occurrence', 'The others stay as they are.');
  await sees(page, 'Exceptions');
  await page.goto(`${site}/chair/meetings/annual`);
  await fillIn(page, 'Place', 'The old school');
  await press(page, 'Save place and agenda');
  await sees(page, 'When and where');
  await sees(page, 'The old school');
}

async function callMeeting({ page, site }) {
  await page.goto(`${site}/chair/meeting`);
  await fillIn(page, 'Title', 'Garden talk');
  await choose(page, 'Begins', inDays(3));
  await sees(page, 'too soon for motions that need 10 days of notice');
  await check(page, 'call');
  await choose(page, 'Begins', '2048-01-14T19:00');
  await choose(page, 'Repeat', 'monthly-weekday');
  assert.doesNotMatch(await textOf(page), /too soon/);
  await confirm(page, 'Call the meeting', 'You can change or cancel it later.');
  await sees(page, 'every month on the second Tuesday at 19:00');
}

async function write({ cluster, team, page, site }) {
  const meeting = (...words) => cluster.conclave(['meeting', ...words]);
  const draft = '## Guests\n\nNoor came, and Ole, who has no phone.';
  await page.goto(`${site}/meetings/regular`);
  await (await page.waitForSelector('main a[href*="/minutes?at="]')).evaluate((a) => a.click());
  await press(page, 'Write the minutes');
  await fillIn(page, 'Minutes', draft);
  await page.reload();
  assert.equal(await (await fieldOf(page, 'Minutes')).evaluate(({ value }) => value), draft);
  assert.match((await meeting('write-minutes', 'regular', 'Nora came.')).out, /wrote revision 1/);
  await sees(page, 'newer than your draft');
  await check(page, 'editor');
  await press(page, 'I have read it');
  await press(page, 'Publish the minutes');
  await sees(page, 'Version 2, signed by Ada Example');
  await press(page, 'Show the version before');
  await sees(page, 'Nora came.');
  await check(page, 'minutes');
  await page.emulateMediaType('print');
  assert.match(await textOf(page), /Noor came[^]*Automatic record/);
  assert.doesNotMatch(await textOf(page), /Nora|Correct/);
  await page.emulateMediaType('screen');

  assert.match(
    (await meeting('write-minutes', 'regular', 'Late', '--base', '1')).error,
    /latest revision .* is 2/,
  );
  assert.match((await meeting('write-minutes', 'annual', 'Early')).error, /has not begun/);
  assert.match(
    (await meeting('write-minutes', 'regular', 'No', '--day', '2020-01-01')).error,
    /did not begin on/,
  );
  assert.match((await meeting('minutes', 'regular', '--revision', '1')).out, /> Nora came/);
  assert.match((await meeting('minutes', 'regular', '--revision', '3')).error, /no revision 3/);
  const { responses } = await askAgent(cluster, team.keyFile('ada'), [
    call('meeting_get', { id: 'regular', minutes: true }),
  ]);
  assert.match(responses[0].result.structuredContent.written.text.quote, /Noor came/);
}

async function takeDown({ cluster, page }) {
  await press(page, 'Take down');
  await press(page, 'Take it down for everybody');
  const first = async () =>
    (await cluster.json(['meeting', 'minutes', 'regular', '--revision', '1'])).written.text;
  await until('the first version is withheld', async () => (await first()).startsWith('[withheld'));
}

test('a secretary', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const site = cluster.webUrl();
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  await team.admit('ada', { name: 'Ada Example', kind: 'person' });
  await team.submit('chair', 'constitution.apply', { file });
  const page = await open(await launch(t), site, { width: 390, height: 844 });
  await signIn(page, site, team.keyFile('ada'));
  const world = { cluster, team, page, site };
  await t.test('books a room and a day', () => book(world));
  await t.test('is warned of short notice', () => callMeeting(world));
  await t.test('writes and corrects minutes', () => write(world));
  await t.test('takes them down', () => takeDown(world));
  assert.deepEqual(page.faults, []);
});
