// Tests how typed times are read outside UTC. Berlin is at +01:00 in winter, and at +02:00 from the last Sunday of March on.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { askAgent, call } from '../mcp/support/ask.mjs';
import { Cluster, sourceDirectory } from './support/cluster.mjs';

test('the command line says how it has read a time', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const ada = await cluster.admit('ada');
  await cluster.json(['proposal', 'submit', 'P-1', '--title', 'Tea', '--body', 'Tea for all']);
  await cluster.json(['task', 'add', 'P-1', 'Buy tea']);
  const run = async (TZ, ...words) => {
    const result = await cluster.conclave([...words, '--timeout', '60s'], { environment: { TZ } });
    assert.equal(result.status, 0, `${words.join(' ')}: ${result.error}`);
    return { ...result, error: result.error.replace(/^conclave: your clock .*\n/m, '') };
  };
  // A zone without summer time, because a poll must close within a year.
  const day = new Date(Date.now() + 9 * 86_400_000).toISOString().slice(0, 10);
  const dotted = day.split('-').reverse().join('.');
  const warning = `${day}T17:00 has no offset, so it is read as UTC, which is ${day} 22:30:00 +0530 (IST). `
    + `For your time zone write ${day}T17:00+05:30, and for UTC ${day}T17:00Z`;
  let polls = 0;
  const setters = () => [['poll', 'open', `p${polls++}`, '--title', 'Tea', '--question', 'q,title=Tea?', '--until'], ['task', 'add', 'P-1', 'Pour', '--due'],
    ['task', 'update', '1', '--note', `change ${polls}`, '--due'], ['delegate', 'ada', '--until'],
    ['meeting', 'call', `m${polls}`, 'Weekly', '--at']];
  const filters = [['log', '--since'], ['log', '--until'], ['poll', 'list', '--since'], ['task', 'list', '--since'], ['proposal', 'list', '--since'],
    ['decision', 'list', '--since'], ['comment', 'list', 'P-1', '--since'], ['meeting', 'agenda', '--since'],
    ['meeting', 'list', '--since'], ['insight', 'p0', '--since'], ['report', '--since', '2d', '--until'], ['member', 'clean-up', 'ada', '--check', '--since']];

  await t.test('a time without an offset is UTC, with a warning', async () => {
    for (const words of [...setters(), ...filters]) {
      assert.equal((await run('Asia/Kolkata', ...words, `${day} 17:00`)).error, `conclave: warning: ${warning}\n`, words.join(' '));
    }
    for (const words of [...setters(), ...filters]) {
      const { out, error } = await run('Asia/Kolkata', ...words, `${day} 17:00`, '--json');
      assert.deepEqual([JSON.parse(out).warnings, error], [[warning], ''], words.join(' '));
    }
    assert.equal((await cluster.json(['task', 'show', '1'])).due, String(Date.parse(`${day}T17:00Z`)));
  });

  await t.test('a date with dots is local, and the output shows both times', async () => {
    for (const words of [...setters(), ...filters]) {
      const { out, error } = await run('Asia/Kolkata', ...words, `${dotted} 17:00`);
      assert.match(`${out}${error}`, new RegExp(`${day} 11:30:00Z( =|, here) ${day} 17:00:00 \\+0530 \\(IST\\)`));
      assert.doesNotMatch(error, /warning/);
    }
  });

  await t.test('nothing is said if there is one reading', async () => {
    for (const [zone, time] of [['UTC', '2026-01-14 17:00'], ['UTC', '14.01.2026 17:00'], ['Europe/London', '2026-01-14 17:00'],
      ['Europe/Berlin', '2026-01-14 17:00Z'], ['Europe/Berlin', '2026-01-14T17:00-03:00'], ['Europe/Berlin', '2h']]) {
      assert.equal((await run(zone, 'log', '--since', time)).error, '');
    }
  });

  await t.test('the recommended offset is that of the typed local time', async () => {
    assert.match((await run('Europe/Berlin', 'log', '--since', '2026-03-29 01:30')).error, /03:30:00 \+0200 \(CEST\)\. For your time zone write 2026-03-29T01:30\+01:00,/);
    assert.match((await run('America/St_Johns', 'log', '--since', '2026-01-14T17:00:05')).error, /write 2026-01-14T17:00:05-03:30,/);
    assert.match((await run('Mars/City', 'log', '--since', 'yesterday')).error, /does not know the time zone TZ=Mars\/City/);
  });

  await t.test('files and agents get the warning too', async () => {
    const file = path.join(cluster.directory, 'poll.json');
    fs.writeFileSync(file, JSON.stringify({ title: 'Tea', until: `${day} 17:00`, questions: [{ id: 'q', title: 'Tea?', policy: 'simple-majority' }] }));
    assert.equal((await run('Asia/Kolkata', 'poll', 'open', 'file', '--file', file)).error, `conclave: warning: ${warning}\n`);
    const minutes = path.join(cluster.directory, '0101');
    fs.cpSync(path.join(sourceDirectory, 'cluster/minutes/0101'), minutes, { recursive: true });
    const ballot = path.join(minutes, 'votes', fs.readdirSync(path.join(minutes, 'votes')).sort()[0]);
    fs.writeFileSync(ballot, fs.readFileSync(ballot, 'utf8').replace(/("timestamp": *")[^"]*/, `$1${day} 17:00`));
    assert.ok((await run('Asia/Kolkata', 'import', 'minutes', minutes, '--dry-run')).error.includes(warning));
    const { responses } = await askAgent(cluster, ada, [`${day} 17:00`, `${day}T17:00Z`].map((due) => call('task_add', { on: 'proposal/P-1', title: due, owner: 'ada', due })),
      { environment: { TZ: 'Asia/Kolkata' } });
    assert.deepEqual(responses.map(({ result }) => result.structuredContent.warnings), [[warning], undefined]);
  });
});
