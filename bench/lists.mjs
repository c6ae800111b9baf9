// Measures the commands that list, at two sizes. See --help.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { Cluster, binaryDirectory } from '../tests/process/support/cluster.mjs';
import { addBallots, addDecided, addWork } from '../tests/process/support/history.mjs';
import { parseOptions } from './options.mjs';

const usage = `usage: bench/lists [--size N] [--questions N] [--rounds N] [--port BASE] [--programs DIR]

Fills a cluster of three nodes with a tenth of --size, and then another with --size: so many members, proposals, closed polls, tasks, meetings,
comments in one thread, and ballots in one poll. Prints for each command the time to its first line, its total time, and its largest resident
memory. Needs /usr/bin/time (Debian: time).

  --size N        items of each kind (default 10000)
  --questions N   questions of the poll with the ballots, each answered with a rationale (default 50)
  --rounds N      runs of each command; the table has the medians (default 5)
  --port BASE     nodes listen from this port on (default: a free one)
  --programs DIR  directory of the programs, to measure another version

exit status: 0 measured, 1 failed, 2 wrong usage
`;

const commands = [
  'poll list --limit 20', 'poll list --state cancelled', 'proposal list --limit 20', 'decision list --limit 20', 'task list --limit 20',
  'meeting list --all --limit 20', 'log', 'meeting agenda',
  'poll list --all', 'poll list --json', 'proposal list --json', 'decision list --since 1d', 'decision list --json', 'task list --all',
  'meeting list --all --json', 'comment list meeting/weekly', 'meeting show weekly --json', 'member list', 'poll roll big', 'ballot list big',
  'ballot list big --json', 'log --from 1', 'log --from 1 --json',
];

// Runs a command once. Returns {firstMs, totalMs, megabytes}, or null if the programs do not know one of its options.
async function runOnce(cluster, command) {
  const begunMs = performance.now();
  const child = spawn('/usr/bin/time', ['--format', '%M', path.join(cluster.programs, 'conclave'), ...command.split(' ')], {
    env: { CONCLAVE_ENDPOINTS: cluster.endpoints(), CONCLAVE_RECEIPTS: 'off', LANG: 'C.UTF-8', HOME: cluster.directory }, stdio: ['ignore', 'pipe', 'pipe'] });
  let firstMs = 0;
  let error = '';
  child.stdout.on('data', () => { firstMs ||= performance.now() - begunMs; });
  child.stderr.on('data', (data) => { error += data; });
  const [status] = await once(child, 'close');
  if (status === 2) return null;
  if (status !== 0) throw new Error(`conclave ${command}: ${error}`);
  return { firstMs, totalMs: performance.now() - begunMs, megabytes: Number(error.trim().split('\n').at(-1)) / 1024 };
}

// Returns the three cells of a command.
async function measure(cluster, command, rounds) {
  const runs = [];
  while (runs.length < rounds) runs.push(await runOnce(cluster, command));
  if (runs.includes(null)) return '- | - | -';
  const median = (name) => runs.map((run) => run[name]).sort((a, b) => a - b)[Math.floor(rounds / 2)].toFixed(0);
  return `${median('firstMs')} ms | ${median('totalMs')} ms | ${median('megabytes')} MB`;
}

async function measureAll(size, options) {
  const undo = [];
  try {
    const cluster = await Cluster.start({ after: (step) => undo.push(step) }, 3, { programs: options.programs, portBase: options.port });
    await addDecided(cluster, size);
    await addWork(cluster, size);
    await addBallots(cluster, size, options.questions);
    const cells = [];
    for (const command of commands) cells.push(await measure(cluster, command, options.rounds));
    return cells;
  } finally {
    while (undo.length > 0) await undo.pop()();
  }
}

try {
  const options = parseOptions('bench/lists', usage, { size: 10_000, questions: 50, rounds: 5, port: 0, programs: binaryDirectory });
  const sizes = [Math.ceil(options.size / 10), options.size];
  const [small, large] = [await measureAll(sizes[0], options), await measureAll(sizes[1], options)];
  console.log(`| command | ${sizes.map((size) => `${size} items: first line | total | memory`).join(' | ')} |\n| --- |${' ---: |'.repeat(6)}`);
  commands.forEach((command, i) => console.log(`| \`${command}\` | ${small[i]} | ${large[i]} |`));
} catch (error) {
  console.error(`bench/lists: ${error.message}`);
  process.exitCode = 1;
}
