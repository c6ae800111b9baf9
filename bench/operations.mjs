// Measures every operation on a cluster while 100 members vote. See `bench/operations --help`.
import fs from 'node:fs';
import os from 'node:os';
import { Cluster } from '../tests/process/support/cluster.mjs';
import { Load, nowMs } from './operations_load.mjs';
import { operations, Site } from './operations_rows.mjs';

const usage = `usage: bench/operations [--quick | ROW...] [--rate N] [--voters N] [--seconds N] [--out FILE]

Performs each operation on a separate cluster (three nodes on this machine, without TLS) while members vote. The ballots are an open loop with a fixed
rate and a connection for each member, and latency counts from the time at which a ballot was due. Afterwards every acknowledged ballot must be in the
exported log, and the tallies of all nodes must equal a recount of the log. Prints a Markdown table.

  --rate N      ballots a second (default 200)
  --voters N    members that vote (default 100)
  --seconds N   voting time before and after the operation (default 5)
  --quick       two rows, with one second before and after
  --out FILE    also write the table to this file

rows (default: all of them):
${Object.entries(operations).map(([name, { title }]) => `  ${name.padEnd(16)} ${title}`).join('\n')}

exit status: 0 no ballot was lost, counted twice or refused; 1 otherwise; 2 wrong usage
`;

function fail(text) {
  process.stderr.write(`bench/operations: ${text}; see --help\n`);
  process.exit(2);
}

function parse(words) {
  const options = { rate: 200, voters: 100, seconds: 5, rows: [], out: null };
  while (words.length > 0) {
    const word = words.shift();
    if (word === '--help' || word === '-h') {
      process.stdout.write(usage);
      process.exit(0);
    } else if (['--rate', '--voters', '--seconds'].includes(word)) {
      const value = words.shift() ?? '';
      if (!/^[1-9]\d{0,5}$/.test(value)) fail(`${word} takes a number from 1 to 999999, not "${value}"`);
      options[word.slice(2)] = Number(value);
    } else if (word === '--out') {
      options.out = words.shift() ?? fail('--out needs a file');
    } else if (word === '--quick') {
      Object.assign(options, { rows: ['transfer', 'kill'], seconds: 1 });
    } else if (word in operations) {
      options.rows.push(word);
    } else {
      fail(`there is no row "${word}"`);
    }
  }
  if (options.rows.length === 0) options.rows = Object.keys(operations);
  return options;
}

// Functions that undo changes at the end of a row, called in reverse order.
class Scope {
  constructor() { this.undo = []; }

  after(undo) { this.undo.push(undo); }

  async end() {
    while (this.undo.length > 0) await this.undo.pop()();
  }
}

const wait = (seconds) => new Promise((resolve) => { setTimeout(resolve, seconds * 1000); });

async function measure({ programs, prepare, run, finish }, options) {
  const scope = new Scope();
  let cluster = null;
  try {
    cluster = await Cluster.start(scope, 3, programs ? { programs: programs(scope) } : {});
    const load = new Load({ scope, cluster, endpoints: [1, 2, 3].map((node) => cluster.endpoint(node)), voters: options.voters, rate: options.rate });
    const site = new Site(scope, cluster, load);
    const prepared = await prepare?.(site);
    await load.prepare();
    const [loadAverage] = os.loadavg();
    await load.start();
    await wait(1 + options.seconds); // the first second is not counted
    const fromMs = nowMs();
    await run(site, prepared);
    const toMs = nowMs();
    await wait(options.seconds);
    await load.stop();
    const before = load.latencies(load.startedMs + 1000, fromMs);
    const during = load.latencies(fromMs, toMs);
    const after = load.latencies(toMs, Infinity);
    await finish?.(site, prepared);
    const verdict = await load.verify(await site.drill.ok('export'));
    return { seconds: (toMs - fromMs) / 1000, before, during, after, loadAverage, retries: load.retries, ...verdict };
  } catch (error) {
    if (cluster) process.stderr.write(`${cluster.logTails()}\n`); // the logs are deleted with the cluster
    throw error;
  } finally {
    await scope.end();
  }
}

const ms = (value) => (Number.isNaN(value) ? '-' : value < 10 ? value.toFixed(1) : value.toFixed(0));

async function main() {
  const options = parse(process.argv.slice(2));
  const lines = [
    '| operation | seconds | acknowledged | lost | doubled | p99 before, ms | during | after | longest wait during, ms |',
    '| --- | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: |',
  ];
  const averages = [];
  let good = true;
  process.stdout.write(`${lines.join('\n')}\n`);
  for (const name of options.rows) {
    const { title } = operations[name];
    try {
      const row = await measure(operations[name], options);
      averages.push(row.loadAverage);
      const line = `| ${title} | ${row.seconds.toFixed(1)} | ${row.acknowledged} | ${row.lost} | ${row.doubled} | ${ms(row.before.p99)} | ${ms(row.during.p99)} | ${ms(row.after.p99)} | ${ms(row.during.worst)} |`;
      lines.push(line);
      process.stdout.write(`${line}\n`);
      if (row.lost + row.doubled + row.unanswered + row.refused.length > 0) {
        good = false;
        process.stderr.write(`bench/operations: ${name}: ${row.lost} lost, ${row.doubled} doubled, ${row.unanswered} unanswered, ${row.refused.length} refused ${row.refused[0] ?? ''}\n`);
      }
    } catch (error) {
      good = false;
      process.stderr.write(`bench/operations: ${name}: ${error.stack}\n`);
    }
  }
  const foot = `${options.voters} voters, ${options.rate} ballots a second, ${os.cpus().length} processors; load average before the rows: ${averages.map((average) => average.toFixed(1)).join(', ')}`;
  process.stdout.write(`\n${foot}\n`);
  if (options.out) fs.writeFileSync(options.out, `${lines.join('\n')}\n\n${foot}\n`);
  process.exit(good ? 0 : 1);
}

await main();
