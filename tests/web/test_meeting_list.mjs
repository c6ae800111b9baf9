// Members find running, coming and past meetings, and the minutes of a board.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import test from 'node:test';
import { Clock } from '../process/support/clock.mjs';
import { press, sees, signIn, waitFor } from './support/browser.mjs';
import { faultsOf } from './support/looks.mjs';
import { reachOffset, startGroup, textOf } from './support/people.mjs';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const vote = { name: 'vote', kind: 'vote', policy: 'most', open_for: DAY_MS };
const nominations = {
  name: 'nominations',
  kind: 'discussion',
  at_least: DAY_MS,
  at_most: DAY_MS,
  late: 'next',
  takes: ['nominate'],
};
const file = {
  title: 'Bylaws',
  groups: { board: { title: 'Board', seats: 1, term: 365 * DAY_MS, initial: ['chair'] } },
  powers: { meetings: ['board'], minutes: ['board'] },
  policies: {
    most: { method: 'yesno', pass: [1, 2, '>'] },
    election: { method: 'approval', pass: [1, 2, '>'] },
  },
  tracks: {
    amend: { may: ['rules'], steps: [vote] },
    election: {
      elects: { group: 'board', before: 30 * DAY_MS },
      steps: [nominations, { ...vote, policy: 'election' }],
    },
    nominate: { effects: [{ 'option.add': { member: '$member' } }], steps: [] },
  },
};

const looks = async (page, name) =>
  assert.deepEqual(await faultsOf(page, `meetings-${name}`, [[390, 'light']]), []);

// Waits until the section with this heading lists exactly these titles.
const lists = (page, heading, titles) =>
  waitFor(
    page,
    `${titles} under "${heading}"`,
    (wanted, expected) => {
      const section = [...document.querySelectorAll('h2')]
        .find((it) => it.innerText === wanted)
        ?.closest('section');
      return (
        String(
          [...(section?.querySelectorAll('li b:has(bdi)') ?? [])].map((it) => it.innerText),
        ) === expected
      );
    },
    heading,
    String(titles),
  );

test('the list of meetings', async (t) => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'conclave-clock-'));
  t.after(() => fs.rmSync(folder, { recursive: true }));
  const clock = new Clock(path.join(folder, 'clock'));
  const { environment } = clock;
  const { cluster, team, site, chair, device, faults } = await startGroup(t, 'chrome', {
    environment,
  });
  const ask = (...words) => cluster.json(words, { environment });
  await team.admit('ben', { name: 'Ben', kind: 'person' });
  await team.submit('chair', 'constitution.apply', { file });
  const ben = await device('/account', { width: 390 });
  await signIn(ben, site, team.keyFile('ben'));
  const start = Date.now();
  const call = (id, title, days, more) =>
    team.submit('chair', 'meeting.call', {
      id,
      title,
      at: start + days * DAY_MS,
      for_ms: 2 * HOUR_MS,
      ...more,
    });
  await call('board', 'Board meeting', 1, { group: 'board', repeat: 'weekly' });
  await call('picnic', 'Picnic', 2);
  await call('spring', 'Spring meeting', 9, { place: 'The big shed' });
  await call('autumn', 'Autumn meeting', 60);
  const attend = async (id, days) => {
    await reachOffset(cluster, clock, days * DAY_MS + HOUR_MS);
    await ask('meeting', 'attend', id);
  };
  const PAST = 'Past meetings and their minutes';

  await t.test('the navigation leads to the coming meetings', async () => {
    await press(ben, 'Meetings');
    await lists(ben, 'Coming meetings', [
      'Board meeting',
      'Picnic',
      'Spring meeting',
      'Autumn meeting',
    ]);
    await sees(ben, 'No past meeting was found.');
  });

  await t.test('a running meeting is first on Home, for those who are invited', async () => {
    await attend('board', 1);
    await attend('board', 8);
    await ben.goto(site);
    await sees(ben, 'Good to know');
    assert.doesNotMatch(await textOf(ben), /Taking place now/i);
    await attend('spring', 9);
    await ben.goto(site);
    await sees(ben, 'Go to the meeting');
    assert.equal(await ben.$eval('main h2', ({ innerText }) => innerText), 'Spring meeting');
    await looks(ben, 'home');
    await press(ben, 'Go to the meeting');
    await sees(ben, 'I am here');
  });

  await t.test('each past occurrence is listed, and leads to its minutes', async () => {
    await press(ben, 'Meetings');
    await sees(ben, 'Go to the meeting');
    await lists(ben, 'Coming meetings', ['Board meeting', 'Autumn meeting']);
    await lists(ben, PAST, ['Board meeting', 'Picnic', 'Board meeting']);
    await looks(ben, 'list');
    assert.deepEqual(
      await ben.$$eval('main section:last-child li a', (links) =>
        links.map((it) => it.getAttribute('href')),
      ),
      [
        `/meetings/board/minutes?at=${start + 8 * DAY_MS}`,
        '/meetings/picnic',
        `/meetings/board/minutes?at=${start + DAY_MS}`,
      ],
    );
  });

  await t.test('a search for minutes finds them', async () => {
    await ben.goto(`${site}/search?q=Minutes`);
    await lists(ben, PAST, ['Board meeting', 'Picnic', 'Board meeting']);
    await ben.goto(`${site}/search?q=board+minutes`);
    await lists(ben, PAST, ['Board meeting', 'Board meeting']);
    await press(ben, 'Board meeting');
    await sees(ben, 'Minutes: Board meeting');
  });

  await t.test('the writer of a board’s minutes is told who reads them', async () => {
    await chair.goto(ben.url());
    await press(chair, 'Write the minutes');
    await sees(chair, 'Anybody can read these minutes, not only those who met.');
  });

  await t.test('minutes on paper have lines for signatures once the meeting is over', async () => {
    assert.doesNotMatch(await textOf(ben), /Signature of/);
    await ben.emulateMediaType('print');
    await sees(ben, 'Signature of the presiding member');
    await sees(ben, 'Signature of the minute taker');
    await ben.emulateMediaType();
    const written = async (id, format) =>
      (await fetch(`${site}/api/v1/minutes?meeting=${id}&format=${format}`)).text();
    assert.match(await written('board', 'markdown'), /^Signature of the minute taker: _+$/m);
    assert.match(await written('board', 'html'), /<li>Signature of the minute taker<\/li>/);
    assert.match(await written('spring', 'markdown'), /^(?![^]*Signature of)# .*Spring meeting/);
  });

  await t.test('the next election of a board is given in the time of the reader', async () => {
    const { election } = await ask('group', 'show', 'board');
    const inTokyo = new Date(Number(election.next) + 9 * HOUR_MS);
    const time = `${inTokyo.getUTCHours() % 12 || 12}:${inTokyo.toISOString().slice(14, 16)}`;
    await ben.emulateTimezone('Asia/Tokyo');
    await ben.goto(`${site}/groups/board`);
    await sees(ben, 'The next election begins on');
    assert.match(
      await textOf(ben),
      new RegExp(`The next election begins on .* ${time}\\s[AP]M GMT\\+9`),
    );
  });
  assert.deepEqual(faults(), []);
});
