// Tests `conclave report` on a running cluster. The report must be the same on every node, byte for byte, in any language and terminal.
// It must also be printed if the Prometheus server does not answer. The facts of `conclave insight` must be the same, too, and the commands that
// they name must show their data. tests/unit/test_report*.c and test_insight*.c test the contents.
import assert from 'node:assert/strict';
import test from 'node:test';
import { Cluster, until } from './support/cluster.mjs';

const environments = [
  { TZ: 'UTC', LANG: 'C', LC_ALL: '' },
  { TZ: 'Asia/Kolkata', LANG: 'de_DE.UTF-8', LC_ALL: 'de_DE.UTF-8', COLUMNS: '200', TERM: 'xterm-256color' },
  { TZ: 'America/New_York', LANG: 'C.UTF-8', LC_ALL: 'C.UTF-8', COLUMNS: '40', TERM: 'dumb' },
];

test('all nodes give the same report', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const [ada, bob, cleo, dan] = [await cluster.admit('ada'), await cluster.admit('bob'), await cluster.admit('cleo'), await cluster.admit('dan')];
  await cluster.json(['proposal', 'submit', 'P-1', '--title', 'Thé', '--body', 'Tea for all members'], { key: ada });
  await cluster.json(['poll', 'open', 'tea', '--title', 'Tea', '--for', '1h', '--proposal', 'P-1']);
  await cluster.json(['vote', 'tea', 'P-1=no', '--why', 'P-1=Coffee smells better.'], { key: bob });
  await cluster.json(['vote', 'tea', 'P-1=yes', '--why', 'P-1=All members like tea in the morning.'], { key: ada });
  for (const key of [cleo, dan]) await cluster.json(['vote', 'tea', 'P-1=yes'], { key });
  await cluster.json(['vote', 'tea', 'P-1=yes', '--why', 'P-1=All members like tea in the morning.'], { key: bob });
  await cluster.json(['poll', 'close', 'tea', '--yes']);

  const report = async (node, environment, ...more) =>
    cluster.conclave(['report', '--stale', '--endpoint', cluster.endpoint(node), ...more], { environment });
  const end = new Date(Date.now() + 1000).toISOString().replace(/\.\d+/, '');
  for (const form of ['text', 'markdown', 'html', 'json']) {
    // Try again if the reports differ: each one names the last log entry, and a new entry may be written between them.
    const [first] = await until(`the same ${form} of all nodes`, async () => {
      const reports = await Promise.all(environments.map((environment, i) => report(i + 1, environment, '--until', end, '--format', form, ...(form === 'json' ? [] : ['--zone', 'Europe/Berlin']))));
      assert.deepEqual(reports.map((one) => one.status), [0, 0, 0], reports[0].error);
      return new Set(reports.map((one) => one.out.replace(/"now": \d{13}/, ''))).size === 1 ? reports : null;
    });
    assert.match(first.out, /One vote ended: \\?\\?(&quot;|")Thé/);
  }

  // One of these zones has another day than UTC at any time.
  const { decided: [{ closed }] } = await cluster.json(['report']);
  for (const TZ of ['Pacific/Kiritimati', 'Pacific/Niue']) {
    const [year, month, day] = ['year', 'month', 'day'].map((part) => new Date(closed).toLocaleDateString('en', { timeZone: TZ, [part]: part === 'year' ? 'numeric' : '2-digit' }));
    const label = `${Number(day)} ${new Date(closed).toLocaleDateString('en', { timeZone: TZ, month: 'short' })} ${year}`;
    for (const form of ['text', 'markdown', 'html']) {
      const { out } = await report(1, { TZ }, '--format', form, '--period', `${year}-${month}-${day}`);
      assert.match(out, /One vote ended/);
      assert.ok(out.includes(label) && out.includes(TZ), out);
      for (const period of [['--period', 'all'], ['--since', '9999w'], ['--since', '1970-01-02'], ['--until', '9999w']]) {
        const whole = await report(1, { TZ }, '--format', form, ...period);
        assert.equal(whole.status, 0, whole.error);
        assert.doesNotMatch(whole.out, /\b19(69|70)\b/);
        assert.equal(whole.out.includes('One vote ended'), period[0] !== '--until');
      }
    }
  }
  const forPrograms = await cluster.json(['report', '--period', '2026-03-29'], { environment: { TZ: 'Europe/Berlin' } });
  assert.deepEqual(forPrograms.period, { name: 'day', since: Date.parse('2026-03-29'), until: Date.parse('2026-03-30') });

  const without = await report(1, {}, '--prometheus', `http://127.0.0.1:${cluster.portBase + 290}`);
  assert.equal(without.status, 5);
  assert.match(without.error, /--prometheus: .*\(unreachable\)/);
  assert.match(without.out, /One vote ended.*\n(.*\n)*Operations\n {2}It is not known whether the nodes were available\./);

  // Bob changed to yes after three others, with the reason of Ada.
  const insights = await Promise.all(environments.map((environment, i) =>
    cluster.conclave(['insight', 'tea', '--json', '--endpoint', cluster.endpoint(i + 1)], { environment })));
  assert.equal(new Set(insights.map((one) => one.out)).size, 1, insights[0].error);
  const { changes, reasons, findings } = JSON.parse(insights[0].out);
  assert.deepEqual(changes.items.map((/** @type {any} */ one) => [one.member, one.from, one.to, one.same, one.others]), [['bob', 'no', 'yes', 3, 3]]);
  assert.deepEqual(reasons.items.map((/** @type {any} */ one) => [one.member, one.of, one.percent]), [['bob', 'ada', 100]]);
  const shown = await Promise.all(findings.flatMap((/** @type {any} */ one) => one.show).map(
    (/** @type {string} */ command) => cluster.conclave(command.split(' ').slice(1))));
  assert.deepEqual(shown.filter((one) => one.status !== 0), []);
  assert.match(shown[0].out, /Coffee smells better/);
  const together = await cluster.conclave(['insight', 'tea', 'ada', 'bob', '--since', '1h']);
  assert.match(together.out, /the same answer: 1 of 1 questions/, together.error);
});
