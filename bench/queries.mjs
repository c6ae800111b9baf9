// Measures how the processor time of comments, tracks, tasks, to-do lists, reports and web pages grows with the data. See --help.
import fs from 'node:fs';
import { binaryDirectory } from '../tests/process/support/cluster.mjs';
import { parseOptions } from './options.mjs';

const usage = `usage: node bench/queries.mjs [--size N] [--port BASE] [--programs DIR]

Fills a separate cluster of one node with a web gateway three times: as a hive (1x), and with 10 and 100 times its data. Prints a table with the
processor time of each operation, as the median of five. Processor time depends little on what else the machine does.

A hive has 100 members. In its past, 100 proposals took their way through a track in half a year, with 1,000 comments, 1,000 ballots with reasons,
and 75 tasks. Its present has a thread of 100 comments, 5 open polls, 10 proposals in review, 10 tasks, and a poll in which half of the members
voted today. A larger hive has a longer past and a larger present. The column "past only" has the longest past with the present of 1x.

A time is the sum for the node's event loop and for the command line or the gateway. Commands also have their memory (max RSS). Pages have the bytes
of their requests to the HTTP API, which Chromium records, and which the gateway's cache does not answer.

It needs chaos-clock.so of the release build, GNU time, and the packages of tests/web (tools/dev/node-packages tests/web).

  --size N        the largest size (default 100, at most 150, because the number of open polls is limited). The middle size is its square root
  --port BASE     the cluster listens from this port on (default: a free one)
  --programs DIR  directory of the programs, to measure another version

exit status: 0 measured, 1 failed, 2 wrong usage
`;

const SIZE_MAX = 150;
const AREAS = ['comments', 'tracks', 'tasks', 'todo', 'reports', 'meetings', 'pages'];

const options = parseOptions('bench/queries', usage, { size: 100, port: 0, programs: binaryDirectory });
if (options.size < 4 || options.size > SIZE_MAX) {
  console.error(`bench/queries: --size ${options.size}: it must be from 4 to ${SIZE_MAX}`);
  process.exit(2);
}

const undo = [];
const scope = { after: (step) => undo.push(step) };
async function cleanUp() {
  while (undo.length > 0) await undo.pop()();
}

// Measures all rows in a hive of this size. Adds their results to `results`, by row and column.
async function measureSize(size, results, { Hive }, { READS, WRITES, openTab }) {
  const hive = await Hive.start(scope, size, options);
  const measure = async (rows, column) => {
    console.error(`measuring ${rows.length} rows: ${column}`);
    await openTab(scope, hive);
    for (const row of rows) results.set(row, { ...results.get(row), [column]: await row[2](hive) });
  };
  await hive.makePast(size);
  if (size === options.size) {
    await hive.growPresent(1);
    await measure(READS, 'past only');
  }
  await hive.growPresent(size);
  await measure([...READS, ...WRITES], `${size}x`);
  await cleanUp();
}

function print(results, sizes) {
  const digits = (number) => number.toFixed(number < 1 ? 2 : number < 10 ? 1 : 0);
  const cell = (result) => (result ? `${digits(result.ms)}${result.note ? ` (${result.note})` : ''}` : '');
  const growth = (from, to) => (to ? (to.ms / from.ms).toFixed(1) : '');
  const columns = sizes.map((size) => `${size}x`);
  console.log(`| area | operation | ${columns.map((name) => `${name}, ms`).join(' | ')} | growth | past only, ms | growth |`);
  console.log(`| --- | --- |${' ---: |'.repeat(columns.length + 3)}`);
  for (const [[area, operation], row] of [...results].sort(([a], [b]) => AREAS.indexOf(a[0]) - AREAS.indexOf(b[0]))) {
    const cells = [...columns.map((name) => cell(row[name])), growth(row['1x'], row[columns.at(-1)]), cell(row['past only']), growth(row['1x'], row['past only'])];
    console.log(`| ${area} | ${operation} | ${cells.join(' | ')} |`);
  }
  console.log(`\n† The answer is made from all that is open, or happened in its period. That is ${options.size} times as much at ${options.size}x.`);
}

process.once('SIGINT', () => cleanUp().finally(() => process.exit(130)));
try {
  if (!fs.existsSync('/usr/bin/time')) throw new Error('there is no /usr/bin/time: install the package "time"');
  const modules = [await import('./queries_data.mjs'), await import('./queries_rows.mjs')]; // after --help, which needs no packages
  const sizes = [1, Math.round(Math.sqrt(options.size)), options.size];
  const results = new Map();
  for (const size of sizes) await measureSize(size, results, ...modules);
  print(results, sizes);
} catch (error) {
  console.error(`bench/queries: ${error.message}`);
  process.exitCode = 1;
} finally {
  await cleanUp();
}
