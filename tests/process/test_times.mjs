// Tests how typed times are read outside UTC. Berlin is at +01:00 in winter, and at +02:00 from the last Sunday of March on.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { askAgent, call } from '../mcp/support/ask.mjs';
import { Cluster } from './support/cluster.mjs';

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
  const localMs = String(Date.parse(`${day}T17:00+05:30`));
  let polls = 0;
  const setters = () => [['poll', 'open', `p${polls++}`, '--title', 'Tea', '--question', 'q,title=Tea?', '--until'], ['task', 'add', 'P-1', 'Pour', '--due'],
    ['task', 'update', '1', '--note', `change ${polls}`, '--due'], ['delegate', 'ada', '--until'],
    ['meeting', 'call', `m${polls}`, 'Weekly', '--at']];
  const filters = [['log', '--since'], ['log', '--until'], ['poll', 'list', '--since'], ['task', 'list', '--since'], ['proposal', 'list', '--since'],
    ['decision', 'list', '--since'], ['comment', 'list', 'P-1', '--since'], ['meeting', 'agenda', '--since'],
    ['meeting', 'list', '--since'], ['insight', 'p0', '--since'], ['report', '--since', '2d', '--until'], ['member', 'clean-up', 'ada', '--check', '--since']];

  await t.test('a time without an offset is local, and the output shows both times', async () => {
    for (const typed of [day, dotted]) {
      for (const words of [...setters(), ...filters]) {
        const { out, error } = await run('Asia/Kolkata', ...words, `${typed} 17:00`);
        assert.match(`${out}${error}`, new RegExp(`${day} 11:30:00Z( =|, here) ${day} 17:00:00 \\+0530 \\(IST\\)`));
        assert.doesNotMatch(error, /warning/);
      }
      assert.equal((await cluster.json(['task', 'show', '1'])).due, localMs);
    }
  });

  await t.test('nothing is said if there is one reading', async () => {
    for (const [zone, time] of [['UTC', '2026-01-14 17:00'], ['UTC', '14.01.2026 17:00'],
      ['Europe/Berlin', '2026-01-14 17:00Z'], ['Europe/Berlin', '2026-01-14T17:00-03:00'], ['Europe/Berlin', '2h']]) {
      assert.equal((await run(zone, 'log', '--since', time)).error, '');
    }
  });

  await t.test('the offset is that of the typed local time', async () => {
    assert.match((await run('Europe/Berlin', 'log', '--since', '2026-03-29 01:30')).error, /2026-03-29 00:30:00Z/);
    assert.match((await run('America/St_Johns', 'log', '--since', '2026-01-14T17:00:05')).error, /2026-01-14 20:30:05Z/);
    assert.match((await run('Mars/City', 'log', '--since', 'yesterday')).error, /does not know the time zone TZ=Mars\/City/);
  });

  await t.test('files and agents have local times too', async () => {
    const file = path.join(cluster.directory, 'poll.json');
    fs.writeFileSync(file, JSON.stringify({ title: 'Tea', until: `${day} 17:00`, questions: [{ id: 'q', title: 'Tea?', policy: 'simple-majority' }] }));
    await run('Asia/Kolkata', 'poll', 'open', 'file', '--file', file);
    assert.equal((await cluster.json(['poll', 'show', 'file'])).closes_at, localMs);
    const { responses } = await askAgent(cluster, ada, [`${day} 17:00`, `${day}T17:00Z`].map((due) => call('task_add', { on: 'proposal/P-1', title: due, owner: 'ada', due })),
      { environment: { TZ: 'Asia/Kolkata' } });
    const tasks = await Promise.all(responses.map(({ result }) => cluster.json(['task', 'show', String(result.structuredContent.task)])));
    assert.deepEqual(tasks.map(({ due }) => due), [localMs, String(Date.parse(`${day}T17:00Z`))]);
  });
});
