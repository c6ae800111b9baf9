// Verifying and restoring a backup, against the speed of libsodium and of the disk.
//
// Saves a backup, and one with a tenth of its ballots. Each round measures `conclave backup verify`,
// libsodium's signature checks on all processors, and `conclave restore`. At the end, three nodes
// start from the backup. All this is without lib25519. If that is installed, or tools/setup has
// unpacked it, each round also verifies with it.
//
//   --rounds N     rounds (default 5)
//   --ballots N    ballots, from 10 to 100000000 (default 200000)
//   --voters N     members that vote (default 10000)
//   --polls N      instead, verifies once an export with so many polls, 1,000 open at a time
//   --questions N  each of these polls has so many questions, with random rankings of all options
//   --policy ranked|seats  the policy of these questions (default ranked)
import fs from 'node:fs';
import path from 'node:path';
import { startCluster } from '../lib/cluster.mjs';
import { digits, elapsedMs, median, printHead, printRow, repeat } from '../lib/figures.mjs';
import { describeMachine } from '../lib/machine.mjs';
import { UsageError } from '../lib/options.mjs';
import { Program, built, source, succeed, timed } from '../lib/programs.mjs';
import { temporaryDirectory } from '../lib/scope.mjs';

const NO_CHECKPOINT = 8; // an exit status of conclave
const LIBSODIUM = { CONCLAVE_LIB25519: 'off' };
const LIB25519 = {
  CONCLAVE_LIB25519: 'auto',
  LD_LIBRARY_PATH: [process.env.LD_LIBRARY_PATH ?? [], source('build/lib/conclave')]
    .flat()
    .join(':'),
};

async function hasLib25519() {
  const environment = { ...LIB25519, LD_PRELOAD: 'lib25519.so.1' };
  const program = new Program('true', [], { environment });
  await program.finish();
  return program.error === ''; // the loader complains if it is missing
}

async function measureExport({ voters, polls, ballots, questions, policy, programs }) {
  const file = path.join(temporaryDirectory(), 'export');
  const shape = [voters, polls, ballots, ...(questions ? [questions, policy] : [])];
  await succeed('sh', [
    '-c',
    'exec "$@" >"$0"',
    file,
    built('conclave-verify-cost'),
    'export',
    ...shape,
  ]);
  const settings = { environment: LIBSODIUM, statuses: [NO_CHECKPOINT] };
  const run = await timed(
    built('conclave', programs),
    ['verify', '--export', file, '--json'],
    settings,
  );
  const { commands, refused } = JSON.parse(run.out);
  printHead('members', 'polls', 'commands', 'refused', 'ms', 'memory, MB');
  printRow(voters, polls, commands, refused, run.ms, run.megabytes);
}

// Casts further ballots, and returns the file of a new backup.
async function saveMore(cluster, ballots, voters) {
  const file = path.join(cluster.directory, `${ballots}.backup`);
  const polls = Math.ceil(ballots / voters);
  await cluster.fill(ballots, { voters, polls, connections: 64, pipeline: 4 });
  await cluster.timed(['backup', 'save', '--quiet', file]);
  return file;
}

async function verify(cluster, backup, environment = LIBSODIUM) {
  const run = await cluster.timed(['backup', 'verify', backup, '--json'], { environment });
  return { ...run, commands: Number(JSON.parse(run.out).commands) };
}

// The speed of the machine varies, so libsodium is measured between the commands of each round.
async function measureRound(cluster, backup) {
  const verified = await verify(cluster, backup);
  const ceiling = Number(await succeed(built('conclave-verify-cost'), ['ceiling', '3']));
  const fast = (await hasLib25519()) ? await verify(cluster, backup, LIB25519) : { ms: NaN };
  const restored = await cluster.restore(backup, LIBSODIUM);
  const perSecond = ({ ms }) => (verified.commands * 1000) / ms;
  return {
    'libsodium, signatures a second': ceiling,
    'verify, commands a second': perSecond(verified),
    'verify, of libsodium': perSecond(verified) / ceiling,
    'verify with lib25519, of libsodium': perSecond(fast) / ceiling,
    [`verify of ${verified.commands} commands, MB`]: verified.megabytes,
    'restore, ms': restored.ms,
    'restore, of libsodium': perSecond(restored) / ceiling,
    'restore, MB': restored.megabytes,
  };
}

async function compareWithDisk(cluster, backup, restoreMs) {
  const copy = [`if=${backup}`, `of=${backup}.copy`, 'bs=4M', 'conv=fsync'];
  const diskMs = await elapsedMs(() => succeed('dd', copy));
  fs.rmSync(`${backup}.copy`);
  const startMs = await cluster.startRestored(backup, LIBSODIUM);
  const print = (what, ms) => printRow(what, ms, diskMs / ms);
  printHead(`${digits(fs.statSync(backup).size / 1e6)} MB`, 'ms', 'of the speed of the disk');
  print('writing and syncing a copy', diskMs);
  print('restore', restoreMs);
  print('first start of three nodes', startMs);
  print('both', restoreMs + startMs);
}

export default async function (options) {
  const { ballots, voters } = options;
  if (options.polls) return measureExport(options);
  if (options.questions) throw new UsageError('--questions needs --polls');
  const cluster = await startCluster({ environment: LIBSODIUM });
  const tenth = Math.floor(ballots / 10);
  const small = await saveMore(cluster, tenth, voters);
  const large = await saveMore(cluster, ballots - tenth, voters);
  await cluster.down();

  console.log(describeMachine());
  printHead('what', 'median', 'each round');
  const { commands, megabytes } = await verify(cluster, small);
  printRow(`verify of ${commands} commands, MB`, megabytes, '');
  const rounds = await repeat(options.rounds, () => measureRound(cluster, large));
  const all = (what) => rounds.map((figures) => figures[what]);
  for (const what of Object.keys(rounds[0])) {
    printRow(what, median(all(what)), all(what).map(digits).join(' '));
  }
  return compareWithDisk(cluster, large, median(all('restore, ms')));
}
