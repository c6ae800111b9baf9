// What people wait for, in this version and in another one, in turn.
//
// `--programs DIR` names the other version. tests/process/support/release builds the last release.
// Each poll has a new cluster of three nodes and three trustees, and is closed as soon as its last
// ballot is in. An election has 400 voters, who each choose 3 among 10. `bench/run reports` and
// `bench/run phone` measure two more waits. It installs the npm packages of tests/process/second-client.
//
//   poll      2,000 secret ballots of yes or no, spread over 40 s
//   election  an election by approval, as in the templates, whose ballots are spread over 3 minutes
//   burst     the 2,000 ballots as fast as the cluster takes them
//   export    checking an election from its export, against belenios-tool instead of a version
//   restore   from a backup of a hive's years (`bench/run years`) to the first vote, on one node
//   stv       on request: the election with rankings, which are shuffled after the close
//
//   --rounds N  how often each version is measured (default 5)
//   --divide N  divides the voters and the time of a poll, for a quick try (default 1)
//   --years N   the age of the hive (default 10)
//   --data DIR  keep the hive there, or use the one that is there. The other version fills it
import { binaryDirectory } from '../../tests/process/support/cluster.mjs';
import { compareInTurn } from '../lib/figures.mjs';
import { UsageError } from '../lib/options.mjs';
import { built } from '../lib/programs.mjs';
import { scoped, temporaryDirectory } from '../lib/scope.mjs';
import { compareChecks } from './waits/export.mjs';
import { POLLS, holdPoll } from './waits/polls.mjs';
import { restoreAndVote } from './waits/restore.mjs';
import { fill, folderOf, isFilled } from './years/fill.mjs';

function compareVersions({ rounds, programs }, measure) {
  if (programs === binaryDirectory) throw new UsageError('--programs names no other version');
  built('conclaved', programs);
  return compareInTurn(rounds, {
    new: () => scoped(() => measure(binaryDirectory)),
    other: () => scoped(() => measure(programs)),
  });
}

async function compareRestores({ data = temporaryDirectory(), years, ...options }) {
  if (!isFilled(data, years)) await scoped(() => fill(data, [years]));
  const folder = folderOf(data, years);
  await compareVersions(options, (programs) => restoreAndVote(folder, years, programs));
}

function comparePolls(poll, options) {
  return compareVersions(options, async (programs) => {
    const { cast, decide } = await holdPoll(poll, programs, options.divide);
    return {
      'close to decision, s': decide.us / 1e6,
      'first ballot to decision, s': (cast.us + decide.us) / 1e6,
    };
  });
}

export default async function (options) {
  for (const part of options.parts) {
    console.log(`\n${part}: ${options.titles[part]}`);
    if (part === 'export') await scoped(() => compareChecks(options));
    else if (part === 'restore') await scoped(() => compareRestores(options));
    else await comparePolls(POLLS[part], options);
  }
}
