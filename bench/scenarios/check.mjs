// A first and a second `decision check`, and a nightly verification of backups, as the log grows.
//
// Each round measures a check without a cache, and libsodium's signature checks on all processors.
// After 100 further ballots, it measures a second check, and one with a copy of the cache, which
// must be checked for damage as after a reboot. The nodes run on the same processors.
//
//   --rounds N       rounds (default 5)
//   --ballots N,...  the sizes of the log (default 30000,300000)
//   --voters N       members that vote (default 1000)
import fs from 'node:fs';
import path from 'node:path';
import { startCluster } from '../lib/cluster.mjs';
import { medians, printHead, printRow, repeat } from '../lib/figures.mjs';
import { describeMachine } from '../lib/machine.mjs';
import { built, succeed } from '../lib/programs.mjs';

async function measureRound(cluster) {
  const [cache, copy, parts] = ['cache', 'copy', 'parts'].map((name) => cluster.file(name));
  const check = (directory) =>
    cluster.timed(['decision', 'check', 'lunch/pizza', '--json', '--timeout', '60s'], {
      environment: { CONCLAVE_CACHE: directory },
    });
  // A backup waits for a checkpoint of the last entry, so that the checks do not.
  const save = () => cluster.timed(['backup', 'save', '--incremental', parts, '--fast']);
  const verify = () => cluster.timed(['backup', 'verify', parts, '--cache', cache, '--json']);
  for (const directory of [cache, copy]) fs.rmSync(directory, { recursive: true, force: true });
  await save();
  const first = await check(cache);
  const ceiling = Number(await succeed(built('conclave-verify-cost'), ['ceiling', '3']));
  const whole = await verify();
  await cluster.fill(100, { voters: 100, pipeline: 1 });
  await save();
  const second = await check(cache);
  const nightly = await verify();
  const { cluster: id, signatures } = JSON.parse(whole.out);
  fs.cpSync(path.join(cache, id), path.join(copy, id), { recursive: true });
  const copied = await check(copy);
  const megabytes = (name) => fs.statSync(path.join(cache, name, 'state')).size / 1e6;
  return {
    'first check, ms': first.ms,
    'first check, of libsodium': (signatures * 1000) / first.ms / ceiling,
    'first check, processor µs a signature': (first.processorSeconds * 1e6) / signatures,
    'second check, ms': second.ms,
    'second check, processor ms': second.processorSeconds * 1000,
    'with a copied cache, ms': copied.ms,
    'with a copied cache, processor ms': copied.processorSeconds * 1000,
    'cache of checks, MB': megabytes(id),
    'whole verification, processor ms': whole.processorSeconds * 1000,
    'nightly verification, processor ms': nightly.processorSeconds * 1000,
    'cache of verifications, MB': megabytes('verified'),
  };
}

export default async function ({ rounds, ballots: sizes, voters }) {
  const cluster = await startCluster();
  const question = ['--title', 'Lunch', '--for', '1h', '--question', 'pizza,title=Pizza?'];
  await cluster.json(['poll', 'open', 'lunch', ...question]);
  await cluster.json(['vote', 'lunch', 'yes', '--yes']);
  if ((await cluster.json(['poll', 'show', 'lunch'])).state === 'open') {
    await cluster.json(['poll', 'close', 'lunch', '--yes']);
  }
  sizes.sort((a, b) => a - b);
  const columns = await repeat(sizes.length, async (number) => {
    const more = sizes[number - 1] - (sizes[number - 2] ?? 0);
    const polls = Math.ceil(more / voters);
    await cluster.fill(more, { voters, polls, connections: 64, pipeline: 4 });
    return medians(await repeat(rounds, () => measureRound(cluster)));
  });
  console.log(describeMachine());
  printHead('medians', ...sizes.map((size) => `${size} ballots`), 'last, of first');
  for (const what of Object.keys(columns[0])) {
    const cells = columns.map((figures) => figures[what]);
    printRow(what, ...cells, cells.at(-1) / cells[0]);
  }
}
