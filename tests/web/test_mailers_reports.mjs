// The mailers of three hosts send each report once. An outage is played by dating the waiting letters back.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import test from 'node:test';
import { Assembly, steps } from './support/mailers.mjs';

const ALL = [1, 2, 3];
const DAY_MS = 86_400_000;
const dateOf = (day) => new Date(day * DAY_MS).toISOString().slice(0, 10);
const waiting = (box) => box.letters?.find(({ kind }) => kind === 'report');

test('reports by mail', async (t) => {
  const assembly = await Assembly.found(t, '--alarm-after', '2');
  const { hosts, relay } = assembly;
  const step = steps(t);
  const today = Math.floor((Date.now() - 60_000) / DAY_MS); // a day's report is due at 00:01
  const choose = (member, report) => assembly.ask(2, member, 'change', { choices: { report } });
  const planned = (member, choice) =>
    assembly.copies(
      ALL,
      member,
      `the next ${choice} report`,
      (box) => waiting(box)?.choice === choice && waiting(box).at > Date.now(),
    );
  // Leaves out today's report, which comes if the test runs at midnight.
  const periods = (member) =>
    relay
      .all(`${member}@example.org`, /^Report of/)
      .map(({ subject }) => subject.split(' ').at(-1))
      .filter((period) => period !== dateOf(today));
  const restart = async (members, change) => {
    await Promise.all(ALL.map((n) => assembly.stopMailer(n)));
    for (const n of ALL) {
      for (const member of members) {
        const box = assembly.stored(n, `mailbox/${member}`);
        change(box);
        fs.writeFileSync(assembly.state(n, `mailbox/${member}.json`), JSON.stringify(box));
      }
      assembly.startMailer(n);
    }
  };
  const dateBack = (key, day) => (box) =>
    Object.assign(waiting(box), { key, next_day: day, at: day * DAY_MS, since: day * DAY_MS });

  for (const n of ALL) assembly.startMailer(n);
  await assembly.setUpMail(1);
  for (const member of ['ada', 'bob']) {
    await assembly.admit(member);
    await assembly.subscribe(2, member);
  }
  await hosts.json(['cluster', 'set', '--reads', 'members']);
  await hosts.json(['meeting', 'call', 'roadmap', 'Strategy', '--at', 'in 3 days']);
  await hosts.json([
    'task',
    'add',
    'meeting/roadmap',
    'Decide faster',
    '--due',
    'in 9 days',
    '--note',
    'Call Mira Primer',
  ]);
  await hosts.json([
    'text',
    'withhold',
    'Mira Primer',
    '--ground',
    'personal',
    '--reason',
    'Asked',
    '--yes',
  ]);

  await step('a choice plans the end of its period', async () => {
    assert.equal((await choose('ada', 'hourly')).code, 'bad_value');
    for (const [choice, days, end] of [
      ['quarterly', 92, /01 (Jan|Apr|Jul|Oct) .* 00:01:00/],
      ['monthly', 31, /, 01 .* 00:01:00/],
      ['weekly', 7, /^Mon.* 00:01:00/],
      ['daily', 1, /00:01:00/],
    ]) {
      await choose('ada', choice);
      await planned('ada', choice);
      const { at } = waiting(assembly.stored(3, 'mailbox/ada'));
      assert.match(new Date(at).toUTCString(), end);
      assert.ok(at - 60_000 <= Date.now() + days * DAY_MS);
    }
  });

  await step('after an outage, those who may read get each missed period', async () => {
    await choose('bob', 'daily');
    await planned('bob', 'daily');
    await hosts.json(['member', 'update', 'bob', '--status', 'suspended']);
    await restart(['ada', 'bob'], dateBack(dateOf(today - 2), today - 1));
    const { text, links } = await relay.next('ada@example.org', /^Report of hive/);
    assert.match(text, /Roadmap[^]*0 of 1 done[^]*Decide faster[^]*\[withheld/);
    assert.doesNotMatch(text, /Mira/);
    assert.ok(links[0].endsWith(`/reports?period=${dateOf(today - 2)}`));
    for (const member of ['ada', 'bob']) await planned(member, 'daily');
  });

  await step('a mailbox without letters, as from a backup, goes on', async () => {
    await restart(['ada'], (box) => (box.letters = []));
    await planned('ada', 'daily');
  });

  await step('the operators learn of a report that cannot be made', async () => {
    await restart(['ada'], dateBack('2026-Q5', today));
    await hosts.until('the alarm', () =>
      relay.all('alice@example.org').some(({ text }) => /a report cannot be made/.test(text)),
    );
    await choose('ada', 'off');
    await assembly.copies(ALL, 'ada', 'no report waits', (box) => !waiting(box));
  });

  assert.deepEqual(periods('ada'), [dateOf(today - 2), dateOf(today - 1)]);
  assert.deepEqual([...periods('bob'), ...periods('alice')], []);
});
