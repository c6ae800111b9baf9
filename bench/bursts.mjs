// Measures bursts of a chair's commands: opens hundreds of polls, changes members meanwhile, and lets all polls end at the same time. See --help.
import os from 'node:os';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { Cluster, binaryDirectory, run, until } from '../tests/process/support/cluster.mjs';
import { submitAll } from '../tests/process/support/chair.mjs';
import { parseOptions } from './options.mjs';
import { Silence } from './silence.mjs';

const usage = `usage: node bench/bursts.mjs [--members N] [--open-s N] [--programs DIR]

Measures four bursts on a separate cluster (three nodes on this machine): 250 polls with the same electorate are opened at once; 250 more polls are opened,
each with its own roll; 1,000 members are changed while 1,000 polls are open; and these 1,000 polls end at the same time. Prints for each burst the longest
time that any node took to answer "status", which is asked every 2 ms, and the number of elections.

  --members N     voters (default 50000)
  --open-s N      time from the opening of the first poll to the end of all polls (default 60)
  --programs DIR  directory of the nodes' programs, to measure another version

exit status: 0 measured, 1 failed, 2 wrong usage
`;

const times = (count, make) => Array.from({ length: count }, (_, i) => make(i));
const poll = (id, policy, closesAtMs) =>
  ({ kind: 'poll.open', body: { id, title: id, closes_at: closesAtMs, questions: [{ id: 'q', title: 'Q', policy }] } });
const rule = (vetoClass) => ({
  method: 'yesno', pass: [1, 2, '>'],
  veto: { class: vetoClass, trigger: 'explicit', reject: [1, 1], revise: [1, 1], share_of: 'roll', justification: 1 },
});

async function measure(options, undo) {
  const cluster = await Cluster.start({ after: (step) => undo.push(step) }, 3, { programs: options.programs });
  const admitted = await run(path.join(binaryDirectory, 'conclave-bench'), ['--endpoint', cluster.endpoints(), '--key', path.join(cluster.data, 'chair.key'),
    '--voters', String(options.members), '--seconds', '1', '--warm', '0'], { timeoutMs: 600_000 });
  if (admitted.status !== 0) throw new Error(`conclave-bench: ${admitted.error}`);
  const silence = new Silence(cluster);
  undo.push(() => silence.close());

  async function burst(what, act) {
    const { silentMs, elections, tookMs, result } = await silence.during(act);
    console.log(`| ${what} | ${Math.round(silentMs)} | ${elections} | ${(tookMs / 1000).toFixed(1)} | ${JSON.stringify(result)} |`);
  }
  const submit = async (commands) => submitAll(cluster, await cluster.leader(), commands);

  await submit(times(250, (i) => ({ kind: 'policy.put', body: { id: `own-${i}`, policy: rule(`class-${i}`) } })));
  console.log(`${options.members} members, ${os.cpus().length} processors, ${options.programs}\n`);
  console.log('| burst | silent, ms | elections | took, s | answers |\n| --- | --- | --- | --- | --- |');
  const closesAtMs = Date.now() + options['open-s'] * 1000;
  await burst('250 polls opened, one electorate', () => submit(times(250, (i) => poll(`a${i}`, 'simple-majority', closesAtMs))));
  await burst('250 polls opened, a roll each', () => submit(times(250, (i) => poll(`b${i}`, `own-${i}`, closesAtMs))));
  await submit(times(500, (i) => poll(`c${i}`, 'simple-majority', closesAtMs)));
  await burst('1,000 members changed', () => submit(times(1000, (i) => ({ kind: 'member.update', body: { id: `voter-${String(i).padStart(7, '0')}`, weight: 2 } }))));
  await burst('1,000 polls end', async () => {
    await pause(Math.max(0, closesAtMs - Date.now()));
    await until('all are closed', async () => (await cluster.json(['poll', 'show', 'c499'])).state === 'closed'); // the poll that was opened last
    return {};
  });
}

const undo = [];
try {
  await measure(parseOptions('bench/bursts', usage, { members: 50_000, 'open-s': 60, programs: binaryDirectory }), undo);
} catch (error) {
  console.error(`bench/bursts: ${error.message}`);
  process.exitCode = 1;
} finally {
  while (undo.length > 0) await undo.pop()();
}
