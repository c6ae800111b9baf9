// Measures PostgreSQL with pgbench. A primary and a synchronous standby make two durable copies,
// like a majority of three nodes. PostgreSQL checks neither signatures nor a roll of voters.
import fs from 'node:fs';
import path from 'node:path';
import { takePorts, until } from '../../lib/cluster.mjs';
import { median, percentile } from '../../lib/figures.mjs';
import { withStolenCores } from '../../lib/machine.mjs';
import { findInPath, source, succeed } from '../../lib/programs.mjs';
import { scope, temporaryDirectory } from '../../lib/scope.mjs';

const SETTINGS = `
listen_addresses = '127.0.0.1'
unix_socket_directories = ''
max_connections = 400
shared_buffers = 1GB
max_wal_senders = 5
max_wal_size = 8GB
checkpoint_timeout = 15min
synchronous_standby_names = '*'
`;
const TABLE = `CREATE TABLE votes (id bigserial, proposal int NOT NULL, voter bytea NOT NULL,
  body bytea NOT NULL, PRIMARY KEY (proposal, voter))`;

// Returns a function that runs a program of PostgreSQL in `directory`. The servers refuse root.
async function runnerIn(directory, programs) {
  const asUser = process.getuid() === 0 ? ['runuser', '-u', 'postgres', '--'] : [];
  if (asUser.length > 0) await succeed('chown', ['postgres', directory]);
  return (name, ...args) =>
    succeed('env', [...asUser, path.join(programs, name), ...args], { directory });
}

export async function measurePostgres({ clients, seconds }) {
  const programs = findInPath('pg_config') && (await succeed('pg_config', ['--bindir'])).trim();
  if (!programs || !fs.existsSync(path.join(programs, 'initdb'))) {
    console.log('skipped: there is no PostgreSQL: install the package postgresql');
    return [];
  }
  const directory = temporaryDirectory();
  const file = (name) => path.join(directory, name);
  const run = await runnerIn(directory, programs);
  const port = (await takePorts()) + 1;
  const primary = ['-h', '127.0.0.1', '-p', port];
  const query = (sql) => run('psql', ...primary, '-d', 'postgres', '-Atc', sql);
  async function start(name, ownPort) {
    await run('pg_ctl', '-w', '-D', name, '-l', `${name}.log`, '-o', `-p ${ownPort}`, 'start');
    scope.after(() => run('pg_ctl', '-D', name, '-m', 'immediate', 'stop'));
  }
  async function vote(count) {
    const load = ['-n', '-M', 'prepared', '-f', 'vote.sql', '-c', count, '-j', Math.min(count, 2)];
    const out = await run('pgbench', ...primary, ...load, '-T', seconds, '-l', 'postgres');
    const logs = fs
      .readdirSync(directory)
      .filter((name) => name.startsWith('pgbench_log.'))
      .map(file);
    const lines = logs.flatMap((log) => fs.readFileSync(log, 'utf8').trim().split('\n'));
    for (const log of logs) fs.rmSync(log);
    const latenciesUs = lines.map((line) => Number(line.split(' ')[2]));
    const latency = { p50_us: median(latenciesUs), p99_us: percentile(latenciesUs, 0.99) };
    return { clients: count, per_second: Number(/^tps = (\S+)/m.exec(out)[1]), ...latency };
  }

  fs.copyFileSync(source('bench/baselines/postgres/vote.sql'), file('vote.sql'));
  await run('initdb', '-D', 'primary', '-A', 'trust');
  fs.appendFileSync(file('primary/postgresql.conf'), SETTINGS);
  await start('primary', port);
  await run(
    'pg_basebackup',
    ...primary,
    '-D',
    'standby',
    '-R',
    '-X',
    'stream',
    '-C',
    '-S',
    'standby',
  );
  await start('standby', port + 1);
  const state = () => query('SELECT sync_state FROM pg_stat_replication');
  await until('the standby is synchronous', async () => (await state()) === 'sync\n');
  await query(TABLE);
  await vote(64); // warms up
  await query('CREATE INDEX ON votes (id)');
  const runs = [];
  for (const count of clients) runs.push(await withStolenCores(() => vote(count)));
  return runs;
}
