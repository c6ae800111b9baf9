// The commands that list: time to the first line, total time and memory.
//
// Fills a cluster with a tenth of --size, and then another with --size: so many members, proposals,
// closed polls, tasks, meetings, comments in one thread, and ballots in one poll.
// It installs the npm packages of tests/process/second-client.
//
//   --size N       items of each kind (default 10000)
//   --questions N  questions of the poll with the ballots, each with a rationale (default 50)
//   --rounds N     runs of each command; the table has the medians (default 5)
import { addBallots, addDecided, addWork } from '../../tests/process/support/history.mjs';
import { startCluster } from '../lib/cluster.mjs';
import { medians, printHead, printRow, repeat } from '../lib/figures.mjs';
import { scoped } from '../lib/scope.mjs';

const WRONG_USAGE = 2; // another version may lack an option
const COMMANDS = [
  ...['poll list --limit 20', 'poll list --state cancelled', 'poll list --all', 'poll list --json'],
  ...['proposal list --limit 20', 'proposal list --json'],
  ...['decision list --limit 20', 'decision list --since 1d', 'decision list --json'],
  ...['task list --limit 20', 'task list --all'],
  ...['meeting list --all --limit 20', 'meeting list --all --json', 'meeting agenda'],
  ...['comment list meeting/weekly', 'meeting show weekly --json'],
  ...['member list', 'poll roll big', 'ballot list big', 'ballot list big --json'],
  ...['log', 'log --from 1', 'log --from 1 --json'],
];

async function measure(size, { questions, rounds }) {
  const cluster = await startCluster();
  await addDecided(cluster, size);
  await addWork(cluster, size);
  await addBallots(cluster, size, questions);
  const environment = {
    CONCLAVE_KEY: undefined,
    CONCLAVE_RECEIPTS: 'off',
    HOME: cluster.directory,
  };
  const settings = { environment, statuses: [0, WRONG_USAGE] };
  printHead(`${size} items`, 'first line, ms', 'total, ms', 'memory, MB');
  for (const command of COMMANDS) {
    const runs = await repeat(rounds, () => cluster.timed(command.split(' '), settings));
    const { status, firstOutputMs, ms, megabytes } = medians(runs);
    printRow(
      `\`${command}\``,
      ...(status === 0 ? [firstOutputMs, ms, megabytes] : ['-', '-', '-']),
    );
  }
}

export default async function (options) {
  for (const size of [Math.ceil(options.size / 10), options.size]) {
    await scoped(() => measure(size, options));
  }
}
