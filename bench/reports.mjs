// Measures the time and the peak memory of `conclave report` and `conclave insight` with many ballots. See --help.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import os from 'node:os';
import path from 'node:path';
import { Connection } from '../tests/chaos/lib/rpc.mjs';
import { binaryDirectory, run, takePortBase, until } from '../tests/process/support/cluster.mjs';
import { parseOptions } from './options.mjs';
import { Filler, SMALL_POLL, STAGES } from './reports_data.mjs';

const usage = `usage: node bench/reports.mjs [--size N] [--port BASE] [--programs DIR]

Fills a cluster of one node in four stages, each with --size ballots: many small polls, and then three polls in which all members vote. After each
stage, prints the processor time and the largest resident memory of one run of each command. The reports cover only that stage.

It needs GNU time, and conclaved-without-signatures (cmake --build --preset release --target conclaved-without-signatures).

  --size N        ballots of each stage, and members: from 1000 to 1000000 (default 100000)
  --port BASE     the node listens from this port on (default: a free one)
  --programs DIR  directory of the conclave that is measured, to measure another version

exit status: 0 measured, 1 failed, 2 wrong usage
`;

const COMMANDS = ['report', 'report --json', 'insight POLL --json', 'insight POLL --answers --json'];

const options = parseOptions('bench/reports', usage, { size: 100_000, port: 0, programs: binaryDirectory });
if (options.size < 10 * SMALL_POLL || options.size > 1_000_000) {
  console.error(`bench/reports: --size ${options.size}: it must be from 1000 to 1000000`);
  process.exit(2);
}

const undo = [];
async function cleanUp() {
  while (undo.length > 0) await undo.pop()();
}

// Starts the node. Returns its port for clients, and the environment of the command line.
async function startNode() {
  const base = options.port || await takePortBase();
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'conclave-reports-'));
  undo.push(() => fs.rmSync(directory, { recursive: true, force: true }));
  const endpoint = `127.0.0.1:${base + 101}`;
  const environment = { CONCLAVE_ENDPOINTS: endpoint, CONCLAVE_KEY: path.join(directory, 'chair.key'), CONCLAVE_RECEIPTS: 'off', HOME: directory };
  const conclave = (...args) => run(path.join(binaryDirectory, 'conclave'), args, { environment });
  const founded = await conclave('init', '--name', 'reports', '--chair', 'chair', '--node', `1=127.0.0.1:${base + 1},${endpoint}`, '--out', directory);
  if (founded.status !== 0) throw new Error(`conclave init: ${founded.error}`);
  const node = spawn(path.join(binaryDirectory, 'conclaved-without-signatures'), ['--node-id', '1', '--data-dir', path.join(directory, 'node'),
    '--bootstrap', path.join(directory, 'genesis'), '--http-address', `127.0.0.1:${base + 201}`, '--member-commands', '0', '--connection-requests', '0'],
  { stdio: 'ignore' });
  await once(node, 'spawn');
  const ended = once(node, 'exit');
  undo.push(() => node.kill() && ended);
  await until('the node leads', async () => {
    if (node.exitCode !== null) throw new Error(`the node has ended with status ${node.exitCode}; is port ${base + 101} in use?`);
    return (await conclave('member', 'list', '--timeout', '1s')).status === 0;
  });
  return { port: base + 101, environment };
}

// Fills one stage. The connection is its own, because the node closes idle ones. Returns the time at which the stage began.
async function fill(port, stage) {
  const connection = new Connection(net.connect({ host: '127.0.0.1', port, noDelay: true }));
  try {
    const { cluster } = await connection.call('hello', {}, 60_000);
    const begun = new Date();
    await stage.fill(new Filler(connection, cluster), options.size);
    return begun;
  } finally {
    connection.close();
  }
}

// Runs a command once, and returns its cell.
async function measure(environment, args) {
  const child = spawn('/usr/bin/time', ['--format', '%U %S %M', path.join(options.programs, 'conclave'), ...args, '--timeout', '120s'],
    { env: { ...process.env, ...environment }, stdio: ['ignore', 'ignore', 'pipe'] });
  let error = '';
  child.stderr.on('data', (data) => { error += data; });
  const [status] = await once(child, 'close');
  if (status !== 0) throw new Error(`conclave ${args.join(' ')}: ${error}`);
  const [user, system, kilobytes] = error.trim().split('\n').at(-1).split(' ').map(Number);
  return `${(user + system).toFixed(1)} s, ${(kilobytes / 1024).toFixed(0)} MB`;
}

process.once('SIGINT', () => cleanUp().finally(() => process.exit(130)));
try {
  const { port, environment } = await startNode();
  console.log(`| ${options.size} ballots in | ${COMMANDS.map((command) => `\`${command}\``).join(' | ')} |\n| --- |${' ---: |'.repeat(COMMANDS.length)}`);
  for (const stage of STAGES) {
    const since = (await fill(port, stage)).toISOString();
    const cells = [];
    for (const command of COMMANDS) {
      const args = command.replace('POLL', stage.poll).split(' ');
      cells.push(await measure(environment, args[0] === 'report' ? [...args, '--since', since] : args));
    }
    console.log(`| ${stage.name} | ${cells.join(' | ')} |`);
  }
} catch (error) {
  console.error(`bench/reports: ${error.message}`);
  process.exitCode = 1;
} finally {
  await cleanUp();
}
