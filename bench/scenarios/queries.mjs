// How the processor time of queries, commands and pages grows with the data.
//
// Fills one node three times: as a hive (1x), with --size times its data, and with the square root
// of that. Each time is the median of five, and depends little on what else the machine does.
//
// A hive has 100 members. In its past, 100 proposals took their way through a track in half a year,
// with 1,000 comments, 1,000 ballots with reasons, and 75 tasks. Its present has a thread of 100
// comments, 5 open polls, 10 proposals in review, 10 tasks, and a poll in which half of the members
// voted today. The column "past only" has the longest past with the present of 1x.
//
// A time is the sum for the node's event loop and for the command line or the gateway. Commands
// also have their memory, and pages the bytes of their requests to the HTTP API, without the cache.
// It installs the npm packages of tests/process/second-client and tests/web.
//
//   --size N  the largest size, from 4 to 150, because open polls are limited (default 100)
import { digits, printHead, printRow } from '../lib/figures.mjs';
import { built, installed } from '../lib/programs.mjs';
import { scope, scoped } from '../lib/scope.mjs';
import { Hive } from './queries/data.mjs';
import { READS, WRITES, openTab } from './queries/rows.mjs';

const AREAS = ['comments', 'tracks', 'tasks', 'todo', 'reports', 'meetings', 'pages'];

// Measures all rows in a hive of this size. Adds their results to `results`, by row and column.
async function measureSize(size, results, options) {
  const hive = await Hive.start(scope, size, options);
  async function measure(rows, column) {
    console.error(`measuring ${rows.length} rows: ${column}`);
    await openTab(scope, hive);
    for (const row of rows) results.set(row, { ...results.get(row), [column]: await row[2](hive) });
  }
  await hive.makePast(size);
  if (size === options.size) {
    await hive.growPresent(1);
    await measure(READS, 'past only');
  }
  await hive.growPresent(size);
  await measure([...READS, ...WRITES], `${size}x`);
}

export default async function (options) {
  installed('time', 'time');
  built('chaos-clock.so');
  const sizes = [1, Math.round(Math.sqrt(options.size)), options.size];
  const results = new Map();
  for (const size of sizes) await scoped(() => measureSize(size, results, options));

  const columns = sizes.map((size) => `${size}x`);
  const cell = ({ ms = NaN, note } = {}) => digits(ms) + (note ? ` (${note})` : '');
  printHead('operation, ms', ...columns, 'growth', 'past only', 'growth');
  const byArea = ([[a]], [[b]]) => AREAS.indexOf(a) - AREAS.indexOf(b);
  for (const [[area, operation], row] of [...results].sort(byArea)) {
    const growth = (column) => (row[column]?.ms ?? NaN) / row['1x'].ms;
    const all = [...columns.map((column) => cell(row[column])), growth(columns.at(-1))];
    printRow(`${area}: ${operation}`, ...all, cell(row['past only']), growth('past only'));
  }
  console.log('\n† The answer is made from all that is open, or happened in its period.');
}
