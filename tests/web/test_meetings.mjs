// Meetings in time zones, from the command line and from the pages. The expected times are from date and Intl, and ical.js expands the calendar file.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import test from 'node:test';
import ICAL from 'ical.js';
import { Cluster } from '../process/support/cluster.mjs';
import { choose, confirm, fillIn, launch, open, press, sees, signIn } from './support/browser.mjs';
import { Team } from './support/world.mjs';

const DAY_MS = 86_400_000;
const PATIENTLY = ['--timeout', '60s'];
const YEAR = new Date().getUTCFullYear() + 1;
// The machine's zones may be of another release than those of Intl. So the test compares only three years.
const WEEKS = 3 * 52;

// Returns "2027-01-14 17:00" in a zone.
const localIn = (timeZone, ms) => new Date(Number(ms)).toLocaleString('sv', { timeZone }).slice(0, 16);
// The same for many times, by the machine's rules. Those of Intl may be from another year's laws.
const localsByDate = (TZ, times) => execFileSync('date', ['-f', '-', '+%F %R'], { env: { ...process.env, TZ }, input: times.map((ms) => `@${ms / 1000}\n`).join('') })
  .toString().trimEnd().split('\n');
const weeksFrom = (day, time, count) => Array.from({ length: count }, (_, week) => `${new Date(Date.parse(day) + 7 * week * DAY_MS).toISOString().slice(0, 10)} ${time}`);

// Returns the first occurrences of a meeting in a calendar file, as [beginning, end].
function expand(text, id, count) {
  const calendar = new ICAL.Component(ICAL.parse(text));
  const [whole, ...exceptions] = calendar.getAllSubcomponents('vevent').filter((event) => event.getFirstPropertyValue('uid').startsWith(`meeting-${id}@`));
  const event = new ICAL.Event(whole, { exceptions, strictExceptions: true });
  const iterator = event.iterator();
  return Array.from({ length: count }, () => event.getOccurrenceDetails(iterator.next())).map(({ startDate, endDate }) => [startDate, endDate].map((time) => time.toUnixTime() * 1000));
}

function toolsOf(cluster) {
  const calendar = async () => (await cluster.conclave(['calendar', '--all', ...PATIENTLY])).out;
  return {
    calendar,
    meeting: (TZ, ...words) => cluster.json(['meeting', ...words], { environment: { TZ } }),
    // Returns the beginnings of the first occurrences. The cluster and the calendar file must agree on them.
    async beginnings(id, count) {
      const { items } = await cluster.json(['meeting', 'occurrences', id, '--limit', String(count + 5)]);
      const times = items.filter(({ status }) => status !== 'cancelled').slice(0, count).map(({ at }) => Number(at));
      assert.deepEqual(expand(await calendar(), id, count), times.map((at) => [at, at + 3_600_000]));
      return times;
    },
  };
}

async function repeatInZones({ meeting, beginnings }) {
  const zones = ['Europe/Berlin', 'Europe/Dublin', 'Australia/Lord_Howe', 'Africa/Casablanca', 'America/Nuuk', 'America/Santiago', 'Asia/Kathmandu',
    'America/St_Johns', 'JST-9', 'AEST-10AEDT,M10.1.0,M4.1.0/3'];
  for (const [number, tz] of zones.entries()) {
    const [own, option] = number % 2 === 0 ? [tz, []] : ['America/Denver', ['--zone', tz]];
    await meeting(own, 'call', `z${number}`, 'Weekly', '--at', `7.1.${YEAR} 09:15`, '--repeat', 'weekly', ...option);
    assert.deepEqual(localsByDate(tz, await beginnings(`z${number}`, WEEKS)), weeksFrom(`${YEAR}-01-07`, '09:15', WEEKS), tz);
  }
  await meeting('JST-9', 'call', 'board', 'Board', '--at', `1.2.${YEAR} 08:00`, '--repeat', 'monthly');
  assert.deepEqual((await beginnings('board', 3)).map((at) => localIn('Asia/Tokyo', at)), ['02', '03', '04'].map((month) => `${YEAR}-${month}-01 08:00`));
}

// The days are those of `cal 2048`. In Auckland, 09:00 is on the day before in UTC.
async function repeatOnWeekdays({ cluster, meeting, beginnings }) {
  const zone = 'Pacific/Auckland';
  const local = async (id) => (await beginnings(id, 40)).slice(0, 4).map((at) => localIn(zone, at).slice(5));
  const call = (id, day, repeat) => ['call', id, 'Club', '--at', `2048-${day} 09:00`, '--zone', zone, '--repeat', repeat];
  for (const [id, repeat, ...days] of [['two', 'fortnightly', '01-31', '02-14', '02-28', '03-13'],
    ['second', 'second tuesday', '01-14', '02-11', '03-10', '04-14'], ['last', 'Last Friday', '01-31', '02-28', '03-27', '04-24']]) {
    assert.deepEqual((await meeting('UTC', ...call(id, days[0], repeat))).warnings ?? [], []);
    assert.deepEqual(await local(id), days.map((day) => `${day} 09:00`));
  }
  await meeting('UTC', 'skip', 'second', '2048-02-11');
  await meeting('UTC', 'move', 'second', '2048-03-10', '--at', '2048-03-11 19:00', '--zone', zone);
  await meeting('UTC', 'update', 'second', '--at', '2048-01-14 10:00', '--zone', zone);
  assert.deepEqual(await local('second'), ['01-14 10:00', '03-11 19:00', '04-14 10:00', '05-12 10:00']);
  assert.match((await cluster.conclave(['meeting', 'show', 'second'])).out, /on the second Tuesday of each month at 10:00/);
  assert.match((await cluster.conclave(['meeting', ...call('wrong', '01-24', 'last friday')])).error, /--at is the fourth Friday/);
}

async function typeTimesThatClocksSkip({ cluster, meeting }) {
  const rule = 'CET-1CEST,J87,J304/3'; // 28 March and 31 October
  const regular = async (id) => (await meeting('UTC', 'occurrences', id, '--limit', '2')).items.map(({ at }) => localIn('UTC', at));
  const skipped = await meeting(rule, 'call', 'spring', 'Night', '--at', `28.3.${YEAR} 02:30`, '--repeat', 'weekly');
  assert.match(skipped.warnings[0], /clocks skip this time on that day, so it is read as \S+ 03:30/);
  assert.deepEqual(await regular('spring'), [`${YEAR}-03-28 01:30`, `${YEAR}-04-04 00:30`]);
  const twice = await meeting(rule, 'call', 'autumn', 'Night', '--at', `31.10.${YEAR} 02:30`, '--repeat', 'weekly');
  assert.match(twice.warnings[0], /clocks show this time twice/);
  assert.deepEqual(await regular('autumn'), [`${YEAR}-10-31 00:30`, `${YEAR}-11-07 01:30`]);
  for (const zone of ['Mars/City', 'UTC+1', '+01:00', 'Europe', '']) {
    const { status, error } = await cluster.conclave(['meeting', 'update', 'spring', '--zone', zone]);
    assert.deepEqual([status, /does not know this time zone/.test(error)], [2, true], zone);
  }
  const inUtc = await meeting('JST-9', 'call', 'script', 'Report', '--at', `${YEAR}-01-28T23:00Z`, '--repeat', 'monthly');
  assert.match(inUtc.warnings[0], /repeats by the day and time in UTC/);
}

async function changeOneOccurrence({ cluster, meeting, beginnings, calendar }) {
  const zone = 'Europe/Berlin';
  const local = async (id) => (await beginnings(id, 3)).map((at) => localIn(zone, at).slice(5));
  await meeting(zone, 'call', 'club', 'Club', '--at', `1.7.${YEAR} 00:30`, '--repeat', 'weekly');
  await meeting(zone, 'skip', 'club', `${YEAR}-07-01`, '--reason', 'Holidays');
  await meeting('UTC', 'move', 'club', `8.7.${YEAR}`, '--at', `9.7.${YEAR} 18:00`, '--zone', zone, '--reason', 'No room');
  assert.deepEqual(await local('club'), ['07-09 18:00', '07-15 00:30', '07-22 00:30']);
  assert.equal(localIn(zone, (await meeting(zone, 'show', 'club')).next), `${YEAR}-07-09 18:00`);
  assert.match((await cluster.conclave(['meeting', 'show', 'club', ...PATIENTLY])).out, /at 00:30 in Europe\/Berlin\n[^]*-07-01 +cancelled .*Holidays\n.*-07-08 +moved +\S+ 16:00:00Z +No room\n/);
  const file = await calendar();
  assert.deepEqual([file.match(/^TZID:Europe\/Berlin/gm).length, file.match(/^SEQUENCE:2/gm).length], [1, 2]);
  await meeting(zone, 'restore', 'club', `${YEAR}-07-01`);
  await meeting(zone, 'update', 'club', '--at', `1.7.${YEAR} 19:00`);
  assert.deepEqual(await local('club'), ['07-01 19:00', '07-09 18:00', '07-15 19:00']);
  const losing = await cluster.conclave(['meeting', 'update', 'club', '--at', `${YEAR}-07-02T17:00Z`, ...PATIENTLY]);
  assert.match(losing.error, /moved from \d+-07-08 .*cancel that occurrence first/);
  await meeting(zone, 'skip', 'club', `${YEAR}-07-08`);
  assert.match((await meeting(zone, 'update', 'club', '--at', `2.7.${YEAR} 19:00`)).warnings[0], /-07-08 was cancelled, and this exception is dropped/);
  await meeting('UTC', 'call', 'plain', 'Without a zone', '--at', `1.7.${YEAR} 22:30`, '--repeat', 'weekly');
  await meeting('UTC', 'skip', 'plain', `${YEAR}-07-08`);
  await meeting('UTC', 'move', 'plain', `${YEAR}-07-15`, '--at', `${YEAR}-07-16T10:00Z`);
  assert.deepEqual(await local('plain'), ['07-02 00:30', '07-16 12:00', '07-23 00:30']);
  await meeting('UTC', 'call', 'late', 'Late', '--at', `1.7.${YEAR} 22:30`, '--repeat', 'weekly');
  await meeting('UTC', 'skip', 'late', `${YEAR}-07-08`);
  assert.deepEqual((await meeting('UTC', 'update', 'late', '--zone', zone)).warnings ?? [], []);
  assert.deepEqual(await local('late'), ['07-02 00:30', '07-16 00:30', '07-23 00:30']);
}

async function usePages({ t, cluster, meeting, beginnings, calendar }) {
  const zone = 'Australia/Lord_Howe';
  const site = cluster.webUrl();
  const page = await open(await launch(t), site);
  await page.emulateTimezone(zone);
  await signIn(page, site, `${cluster.data}/chair.key`);
  await page.goto(`${site}/chair/meeting`);
  await fillIn(page, 'Title', 'Island');
  await choose(page, 'Begins', `${YEAR}-03-02T18:00`);
  await choose(page, 'Repeat', 'weekly');
  await confirm(page, 'Call the meeting', 'Everybody sees it in the calendar.');
  await sees(page, `at 18:00 in ${zone}`);
  const id = new URL(page.url()).pathname.split('/').at(-1);
  const local = async (count) => (await beginnings(id, count)).map((at) => localIn(zone, at));
  const regular = weeksFrom(`${YEAR}-03-02`, '18:00', WEEKS);
  assert.deepEqual(await local(WEEKS), regular);

  await press(page, 'Change or cancel');
  await choose(page, 'Occurrence', `${YEAR}-03-09`);
  await fillIn(page, 'Why', 'Storm');
  await confirm(page, 'Cancel this occurrence', 'You can restore it');
  await sees(page, 'Exceptions');
  await press(page, 'Change or cancel');
  await choose(page, 'Occurrence', `${YEAR}-03-16`);
  await choose(page, 'New beginning', `${YEAR}-03-17T07:00`);
  await confirm(page, 'Move this occurrence', 'The others stay as they are.');
  await sees(page, 'Exceptions');
  assert.deepEqual(await local(3), [regular[0], `${YEAR}-03-17 07:00`, regular[3]]);
  await press(page, 'Change or cancel');
  await choose(page, 'Occurrence', `${YEAR}-03-09`);
  await confirm(page, 'Restore this occurrence', 'takes place on');
  await sees(page, 'Exceptions');
  assert.deepEqual(await local(2), regular.slice(0, 2));

  // A meeting with outdated rules: they lack summer time.
  const body = { id: 'old', title: 'Old', at: Date.parse(`${YEAR}-01-07T16:00Z`), for_ms: 3_600_000, repeat: 'weekly', zone: { name: 'Europe/Berlin', offset: 3600 } };
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  await team.submit('chair', 'meeting.call', body);
  assert.equal(localIn('Europe/Berlin', (await beginnings('old', 26))[25]).slice(11), '18:00');
  assert.match((await cluster.conclave(['meeting', 'show', 'old', ...PATIENTLY])).error, /other rules for Europe\/Berlin.*meeting update old --zone Europe\/Berlin/);
  await page.goto(`${site}/chair/meetings/old`);
  await confirm(page, 'Renew the rules', 'keeps its local time');
  await sees(page, 'When and where');
  assert.deepEqual((await beginnings('old', WEEKS)).map((at) => localIn('Europe/Berlin', at)), weeksFrom(`${YEAR}-01-07`, '17:00', WEEKS));
  await meeting('UTC', 'update', 'old', '--zone', 'Europe/Berlin');
  assert.equal((await calendar()).match(/^TZID:Europe\/Berlin/gm).length, 1);
  assert.deepEqual(page.faults, []);
}

test('meetings have time zones', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const world = { t, cluster, ...toolsOf(cluster) };
  await t.test('they repeat at their local time', () => repeatInZones(world));
  await t.test('they repeat fortnightly, or on a weekday of the month', () => repeatOnWeekdays(world));
  await t.test('clocks skip or repeat the typed time', () => typeTimesThatClocksSkip(world));
  await t.test('one occurrence is cancelled, moved and restored', () => changeOneOccurrence(world));
  await t.test('a chair does the same on the pages', () => usePages(world));
});
