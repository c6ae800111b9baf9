// The time, memory and size of backups, and what voters on the same disk notice.
//
// Stores ballots of 20 questions, and saves a full backup. Each round then has two runs with a fixed
// rate of ballots: one without a backup, and one during which a full backup is saved. At the end
// come incremental backups, exports and `backup inspect`. This takes about two minutes.
//
//   --megabytes N  size of the first backup (default 50)
//   --rounds N     rounds (default 3)
//   --rate N       ballots a second, in an open loop (default 1000)
//   --voters N     members that vote (default 2000)
//   --restore      also verifies and restores the incremental backup, and starts nodes from it
import fs from 'node:fs';
import path from 'node:path';
import { LATENCY_HEAD, latencyCells, startCluster, until } from '../lib/cluster.mjs';
import { digits, median, printHead, printRow, repeat } from '../lib/figures.mjs';
import { Program, built } from '../lib/programs.mjs';

const QUESTIONS = 20;
const BALLOTS_A_MEGABYTE = 770;
const BYTES_A_SECOND = 4_000_000; // what a backup reads while members vote

const startConclave = (cluster, ...args) =>
  new Program(built('conclave', cluster.programs), args, {
    environment: cluster.chairEnvironment(),
  });

// Measures the voters' latency. `last` is the file of the latest full backup.
async function measureVoters(cluster, last, { rounds, rate, voters }) {
  printHead('voters', ...LATENCY_HEAD);
  const saved = [];
  const results = await repeat(rounds, async (round) => {
    const seconds = Math.floor(fs.statSync(last).size / BYTES_A_SECOND) + 2;
    const vote = async (name) => {
      const run = await cluster.load({ voters, connections: 64, rate, seconds, warm: 0 });
      printRow(name, ...latencyCells(run));
      return run.p99_us / 1000;
    };
    last = path.join(cluster.directory, `round-${round}.backup`);
    const without = await vote('without a backup');
    const saving = startConclave(cluster, 'backup', 'save', last);
    const during = await vote('with a backup');
    if (saving.isRunning) saved.push(`the backup took longer than the ${seconds} s of its run\n`);
    saved.push(await saving.finish());
    return { without, during };
  });
  const p99 = (key) => digits(median(results.map((result) => result[key])));
  console.log(`\n${saved.join('')}`);
  console.log(`voters' p99: ${p99('without')} ms without a backup, ${p99('during')} ms with one`);
}

async function firstLineMs(cluster) {
  const exporting = startConclave(cluster, 'export');
  await until('the export begins', () => exporting.firstOutputMs ?? exporting.mustRun());
  await exporting.stop();
  return exporting.firstOutputMs;
}

export default async function (options) {
  const cluster = await startCluster();
  const backup = path.join(cluster.directory, 'nightly');
  const part = (number) => path.join(backup, `00000${number}.backup`);
  const save = () => cluster.timed(['backup', 'save', '--incremental', backup]);
  const print = (what, { ms, megabytes = '' }, file) =>
    printRow(what, ms, megabytes, file ? fs.statSync(file).size : '');

  const shape = { voters: options.voters, connections: 64, pipeline: 1, questions: QUESTIONS };
  await cluster.fill(options.megabytes * BALLOTS_A_MEGABYTE, shape);
  const full = await save();
  await measureVoters(cluster, part(1), options);

  printHead('command', 'ms', 'memory, MB', 'bytes');
  print('full backup', full, part(1));
  print('incremental backup', await save(), part(2));
  print('incremental, nothing new', await save(), part(3));
  print('export, first line', { ms: await firstLineMs(cluster) });
  const ten = path.join(cluster.directory, 'ten.jsonl');
  const exportTen = ['export', '--from', '1000', '--to', '1009', '--out', ten];
  print('export of ten entries', await cluster.timed(exportTen), ten);
  await cluster.down();
  print('inspect', await cluster.timed(['backup', 'inspect', backup]));
  if (!options.restore) return;
  print('verify', await cluster.timed(['backup', 'verify', backup]));
  print('restore', await cluster.restore(backup));
  print('first start', { ms: await cluster.startRestored(backup) });
}
