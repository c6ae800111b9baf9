// A founder answers the questions of a template, and the club lives by her answers.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import test from 'node:test';
import { Clock } from '../process/support/clock.mjs';
import { Cluster, until } from '../process/support/cluster.mjs';
import { choose, fieldOf, fillIn, launch, open, press, sees, signIn } from './support/browser.mjs';
import { faultsOf, settled } from './support/looks.mjs';
import { textOf } from './support/people.mjs';
import { assertPlainPage, jargonOn } from './support/plain_words.mjs';
import { answerClub, editRule, tick } from './support/rules.mjs';

const DAY_MS = 86_400_000;
const YEAR = new Date().getFullYear() + 2;
const NAMES = ['ada', 'ben', 'cleo', 'dan'];
const PHONE_HEIGHT = 664; // what Safari leaves of a screen of 390 by 844 px
const NO_PROXIES = 'Nobody can vote for somebody else.';
const PROXIES = 'Proxies count, except in elections and secret votes.';
const PUBLIC = 'Elections are public: we see who voted for whom.';

async function looks(page, name, ...texts) {
  for (const text of texts) await sees(page, text);
  await settled(page);
  assert.deepEqual(await faultsOf(page, name, [[390, 'light']]), []);
}

async function start(t) {
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'conclave-clock-'));
  const clock = new Clock(path.join(directory, 'offset'));
  const { environment } = clock;
  const cluster = await Cluster.start(t, 3, { web: true, trustees: true, environment });
  const site = cluster.webUrl();
  const env = { ...process.env, ...environment, TZ: 'Europe/Berlin' };
  const page = await open(await launch(t, 'chrome', { env }), site, { width: 390 });
  t.after(() => fs.rmSync(directory, { recursive: true }));
  const keys = { chair: path.join(cluster.data, 'chair.key') };
  await signIn(page, site, keys.chair);
  const as = (who, ...words) => cluster.json(words, { key: keys[who], environment });
  const ask = (...words) => as('chair', ...words);
  let offsetMs = 0;
  const pass = (days) => clock.set((offsetMs += days * DAY_MS + 60_000));
  const vote = async (poll, answers) => {
    await until(poll, () => ask('poll', 'show', poll).catch(() => null));
    for (const [who, answer] of Object.entries(answers))
      await as(who, 'vote', poll, answer, '--yes');
  };
  return { cluster, directory, site, page, keys, as, ask, pass, vote };
}

async function planFiles({ cluster, directory, site, page, keys, ask }) {
  const file = path.join(directory, 'club.yaml');
  await ask('constitution', 'new', file, '--template', 'club');
  const plan = async () => {
    const { out, error } = await cluster.conclave(['constitution', 'plan', file], {
      environment: { TZ: 'UTC' },
    });
    return `${error}${out}`.replace(/\s+/g, ' ');
  };
  assert.match(await plan(), /elections are public until the group first has trustees/);
  await page.goto(`${site}/rules/start?template=club`);
  await sees(page, 'Secret elections need 3 to');
  await fillIn(page, 'Place (optional)', 'The boathouse');
  for (const id of NAMES)
    keys[id] = await cluster.admit(id, '--kind', 'person', '--name', id.toUpperCase());
  assert.match(
    await plan(),
    /sample date.*: annual.*elections are secret.*20 March 2027, 14:00 UTC \(yearly\)/,
  );
  const text = fs.readFileSync(file, 'utf8').replace('2027-03-20 14:00Z', '2027-04-02 18:00Z');
  fs.writeFileSync(file, text);
  assert.doesNotMatch(await plan(), /sample date|elections are public/);
  fs.writeFileSync(file, `${text}trustees: []\n`);
  assert.match(await plan(), /need trustees.*nothing was changed/);
}

async function reviewOthers({ site, page }) {
  await page.goto(`${site}/rules/start`);
  await sees(page, 'Examples from other communities');
  const addresses = await page.$$eval('main a[href*="template="]', (links) =>
    links.map(({ href }) => href),
  );
  const jargon = [];
  for (const address of addresses.filter((each) => !each.endsWith('=club'))) {
    await page.goto(address);
    await tick(page, PROXIES);
    const dates = await page.$$('[type=datetime-local]');
    for (const field of dates) {
      assert.equal(await field.evaluate(({ value }) => value), '');
      await field.evaluate(
        (input, value) => Object.assign(input, { value }).dispatchEvent(new Event('input')),
        `${YEAR}-07-09T18:30`,
      );
    }
    const elects = (await textOf(page)).includes('Are elections secret?');
    if (address.endsWith('=association')) {
      await choose(page, 'Quorum', 'any number of us');
      await looks(page, 'questions-association');
    }
    await press(page, 'Review the draft');
    await press(page, 'Read all the rules');
    await sees(page, dates.length > 0 ? '18:30 in Europe/Berlin' : 'These rules fix no meeting.');
    await sees(page, elects ? 'Elections are secret.' : PROXIES);
    assert.doesNotMatch(await textOf(page), /undefined|NaN|\[object|no_quorum/, address);
    if (/=(team|association|project)$/.test(address)) jargon.push(...(await jargonOn(page)));
  }
  assert.deepEqual(jargon, []);
}

// The review begins with the founder's answers, and ends with its button within two screens of a phone.
async function fitsTwoScreens(page) {
  await page.setViewport({ width: 390, height: PHONE_HEIGHT });
  await sees(page, 'Is everybody invited?');
  const text = await page.$eval('main', ({ innerText }) => innerText);
  assert.match(
    text,
    /^Adopt the constitution\s+[^\n]*\s+Your answers\s+Annual meeting[^]*Board: ADA\s+3 seats · Term: 3 years[^]*Quorum: half of us/,
  );
  assert.doesNotMatch(text, /trustees|Wahl\n/);
  const bottom = await page.$eval('main', (main) => main.getBoundingClientRect().bottom + scrollY);
  assert.ok(bottom <= 2 * PHONE_HEIGHT, `the review ends at ${bottom} px`);
}

// The first term ends a week after the annual meeting, unless the founder says otherwise or the meeting is too near.
async function followMeeting(page) {
  const endsOn = (day) =>
    until(`the end "${day}"`, async () => {
      const field = await fieldOf(page, 'When does the first term end?');
      return (await field.evaluate(({ value }) => value)) === day;
    });
  await sees(page, 'We nominate and vote in the room');
  await choose(page, 'Date and time', `${YEAR}-03-28T19:00`);
  await endsOn(`${YEAR}-04-04`);
  await choose(page, 'Date and time', new Date(Date.now() + 5 * DAY_MS).toISOString().slice(0, 16));
  await endsOn('');
  assert.doesNotMatch(await textOf(page), /Elect at the annual meeting/);
  await choose(page, 'Date and time', `${YEAR}-05-01T19:00`);
  await endsOn(`${YEAR}-05-08`);
  await tick(page, 'Elect at the annual meeting');
  await endsOn('');
  await choose(page, 'Date and time', `${YEAR}-07-09T19:00`);
  await endsOn('');
  await tick(page, 'Elect at the annual meeting');
  await sees(page, `The winners take over after July 16, ${YEAR}.`);
}

async function found({ site, page, ask }) {
  await ask('member', 'rename', 'Abel Zorn'); // by its id, `chair` would come third
  await page.goto(`${site}/rules/start?template=club&review`);
  await press(page, 'Review the draft');
  assert.ok(
    await (
      await fieldOf(page, 'Date and time')
    ).evaluate((field) => field === document.activeElement),
  );
  await press(page, 'nobody yet');
  await fieldOf(page, 'ADA');
  assert.deepEqual(
    await page.$$eval('dialog label:has([type=checkbox])', (all) =>
      all.map((it) => it.innerText.trim()),
    ),
    ['Abel Zorn', 'ADA', 'BEN', 'CLEO', 'DAN'],
  );
  await page.keyboard.press('Escape');
  await answerClub(page, ['ADA']);
  await followMeeting(page);
  await choose(page, 'How long is a term?', String(3 * 365 * DAY_MS));
  await choose(page, 'Quorum', 'any number of us');
  await choose(page, 'Quorum', 'half of us');
  await looks(page, 'questions');
  await assertPlainPage(page);
  await press(page, 'Change other rules');
  await press(page, 'Add or remove parts');
  await press(page, 'Election');
  await fillIn(page, 'Name', 'Wahl');
  await press(page, 'Put it in the draft');
  await press(page, 'Review the draft');
  await looks(
    page,
    'questions-review',
    '19:00 in Europe/Berlin · The boathouse',
    'Elections are secret.',
    NO_PROXIES,
  );
  await fitsTwoScreens(page);
  await press(page, '3 warnings');
  await sees(page, 'Abel Zorn runs enough trustees');
  await press(page, 'Read all the rules');
  await sees(page, 'Wahl');
  await assertPlainPage(page);
  await press(page, 'Adopt these rules');
  await sees(page, 'Version 1, in force');
  const { groups, meetings, policies } = (await ask('constitution', 'show')).file;
  assert.deepEqual(groups.board.initial, [
    { id: 'ada', until: String(Date.UTC(YEAR, 6, 16, 21, 59)) },
  ]);
  assert.equal(meetings.annual.at, String(Date.UTC(YEAR, 6, 9, 17)));
  for (const name of ['election', 'meeting-election']) {
    assert.deepEqual(policies[name].quorum, ['1', '2', 'heads']);
    assert.equal(policies[name].hidden, 'secret-if-possible');
  }
  assert.deepEqual(policies['meeting-election'].conditions, [
    'present >= 1/2 of roll else no_quorum',
  ]);
  assert.equal(policies['meeting-majority'].conditions[0], 'present >= 1/2 of roll else no_quorum');
  await page.goto(`${site}/account`);
  await looks(page, 'no-proxies', 'Your account');
  assert.doesNotMatch(await textOf(page), /Let somebody vote for you/);
}

async function readInGerman({ site, page }) {
  await page.evaluate(() => localStorage.setItem('conclave-language', 'de'));
  await page.goto(`${site}/rules`);
  await looks(
    page,
    'rules-de',
    'Jahresversammlung',
    'Aus dem Vorstand abberufen',
    'Mehrheit in der Versammlung',
  );
  for (const where of ['/', '/calendar']) {
    await page.goto(site + where);
    await sees(page, 'Jahresversammlung');
    assert.doesNotMatch(await textOf(page), /Annual meeting/);
  }
  await page.evaluate(() => localStorage.removeItem('conclave-language'));
}

async function elect({ site, page, as, ask, pass, vote }) {
  const id = 'election.board.1';
  for (const who of NAMES.slice(1)) await as(who, 'proposal', 'nominate', id, who, '--yes');
  assert.equal((await ask('proposal', 'show', id)).title, 'Wahl: Board');
  await page.goto(`${site}/proposals/${id}`);
  await looks(page, 'postal-election', 'Nominations are open until');
  assert.doesNotMatch(await page.$eval('.steps', ({ textContent }) => textContent), /meeting/);
  await assert.rejects(as('dan', 'delegate', 'ada'), /no vote under the constitution counts deleg/);
  pass(14);
  await vote(`${id}-vote`, { ada: 'ben', ben: 'ben' });
  assert.equal((await ask('poll', 'show', `${id}-vote`)).quorum_missing, '1');
  await page.goto(`${site}/polls/${id}-vote`);
  await sees(page, '1 more vote is needed.');
  pass(7);
  await vote(`${id}-vote-2`, { ada: 'ben,cleo,dan', ben: 'ben,cleo' });
  await page.reload();
  await looks(page, 'failed-vote', 'A further vote on this is open.');
  await press(page, 'Go to the vote');
  await looks(page, 'further-vote', 'earlier votes do not count', '1 more vote is needed.');
  await vote(`${id}-vote-2`, { cleo: 'ben,dan' });
  await sees(page, 'Enough have voted to decide.');
  pass(14);
  await vote(`${id}-vote-3`, { ada: 'dan', ben: 'dan', cleo: 'cleo' });
  pass(14);
  await until('the result', async () => (await ask('proposal', 'show', id)).stage === 'accepted');
  for (const poll of ['vote', 'vote-2', 'vote-3'])
    assert.match(JSON.stringify((await ask('poll', 'show', `${id}-${poll}`)).hidden), /"secret"/);
  for (const who of NAMES)
    assert.equal((await ask('member', 'show', who)).groups.includes('board'), who !== 'cleo');
}

async function amendTwice({ site, page, as, ask, pass, vote }) {
  const propose = async (edit) => {
    await page.goto(`${site}/rules`);
    await edit();
    await press(page, 'Review the draft');
    await press(page, 'Propose this change');
    await until('the proposal', () => /\/proposals\//.test(page.url()));
    return page.url().split('/').at(-1);
  };
  const first = await propose(async () => {
    await editRule(page, 'Proxies', NO_PROXIES, () => tick(page, PROXIES));
    await editRule(page, 'Majority at a meeting', 'half of us', () => tick(page, 'a third of us'));
  });
  const second = await propose(async () => {
    await editRule(page, 'Elections', 'Elections are secret.', () => tick(page, PUBLIC));
    await press(page, 'Every year on July 9 at 19:00 in Europe/Berlin · The boathouse');
    await choose(page, 'Date and time', `${YEAR}-02-03T20:00`);
    await press(page, 'Put it in the draft');
  });
  pass(14);
  await vote(`${first}-vote`, { ada: 'yes', ben: 'yes', cleo: 'yes' });
  pass(7);
  await until('version 2', async () => (await ask('constitution', 'show')).version === '2');
  await as('dan', 'delegate', 'ada');
  pass(14); // its track has changed, so its discussion starts again
  await vote(`${second}-vote`, { ada: 'yes', ben: 'yes' }); // dan's proxy makes the quorum
  pass(7);
  await until('version 3', async () => (await ask('constitution', 'show')).version === '3');
  const { policies, meetings } = (await ask('constitution', 'show')).file;
  assert.deepEqual(
    [policies.election.hidden, policies['meeting-majority'].conditions[0], meetings.annual.at],
    [undefined, 'present >= 1/3 of roll else no_quorum', String(Date.UTC(YEAR, 1, 3, 19))],
  );
  await page.goto(`${site}/account`);
  await looks(page, 'proxies', 'Proxies count in these votes:', 'Let somebody vote for you');
}

test('a constitution begins with a few questions', { timeout: 900_000 }, async (t) => {
  const club = await start(t);
  await t.test('the plan of a file tells of secrecy and sample dates', () => planFiles(club));
  await t.test('each template is reviewed with its answers', () => reviewOthers(club));
  await t.test('the answers become the rules of a club', () => found(club));
  await t.test('its English titles are read in German', () => readInGerman(club));
  await t.test('a second vote and a runoff are secret too', () => elect(club));
  await t.test('two amendments of the answers both take effect', () => amendTwice(club));
});
