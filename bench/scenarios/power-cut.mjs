// How long after a power cut on all nodes the first vote is acknowledged, as the log grows.
//
// Kills three nodes with TLS right after a full load, and drops their files from the page cache.
// Unsynced writes survive here. tests/chaos has disks that lose them.
//
//   --first N   ballots at the first measurement (default 30000)
//   --last N    the log grows tenfold until it has so many ballots (default 3000000)
//   --rounds N  power cuts at each size (default 5)
import fs from 'node:fs';
import { startCluster, until } from '../lib/cluster.mjs';
import { digits, elapsedMs, median, printHead, printRow, repeat } from '../lib/figures.mjs';
import { succeed } from '../lib/programs.mjs';

const NODES = ['1', '2', '3'];
const BALLOTS_AT_ONCE = 500_000;
const BALLOTS_BEFORE_CUT = 2000;
const LIMIT_MS = 3_600_000;

async function cutPower(cluster) {
  for (const pid of cluster.pids()) process.kill(pid, 'SIGKILL');
  await cluster.local('down');
  for (const node of NODES) {
    // Earlier releases notice a reboot by the boot id in this file.
    const trust = cluster.file(`node${node}/state/TRUST`);
    fs.writeFileSync(trust, fs.readFileSync(trust, 'utf8').replace(/^[\w-]{36}/, 'another boot'));
    for (const name of ['state/data.mdb', 'log/data.mdb', 'log/journal']) {
      const file = `of=${cluster.file(`node${node}/${name}`)}`;
      await succeed('dd', [file, 'oflag=nocache', 'conv=notrunc,fdatasync', 'count=0']);
    }
  }
}

async function firstVoteMs(cluster, poll) {
  await cluster.json([
    'poll',
    'open',
    poll,
    '--title',
    poll,
    '--question',
    'go,title=Go on?',
    '--for',
    '1d',
  ]);
  await cluster.fill(BALLOTS_BEFORE_CUT);
  await cutPower(cluster);
  const votes = async () => (await cluster.conclave(['vote', poll, 'yes'])).status === 0;
  const [ms] = await Promise.all([
    elapsedMs(() => until('a vote is acknowledged', votes, LIMIT_MS)),
    cluster.local('up'),
  ]);
  return ms;
}

export default async function ({ first, last, rounds }) {
  const cluster = await startCluster({ tls: true });
  let stored = 0;
  let earlierMs = NaN;
  printHead('ballots', 'first vote, ms', 'of the size before', 'each round');
  for (let ballots = first; ballots <= last; ballots *= 10) {
    while (stored < ballots) {
      const count = Math.min(ballots - stored, BALLOTS_AT_ONCE);
      await cluster.fill(count);
      stored += count;
    }
    const all = await repeat(rounds, (round) => firstVoteMs(cluster, `cut-${ballots}-${round}`));
    stored += rounds * BALLOTS_BEFORE_CUT;
    printRow(ballots, median(all), median(all) / earlierMs, all.map(digits).join(' '));
    earlierMs = median(all);
  }
}
