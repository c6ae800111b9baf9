// Restores the nightly backup of a hive, and casts a ballot in a poll that was open.
import fs from 'node:fs';
import path from 'node:path';
import { takePorts } from '../../lib/cluster.mjs';
import { elapsedMs } from '../../lib/figures.mjs';
import { temporaryDirectory } from '../../lib/scope.mjs';
import { factsOf } from '../years/fill.mjs';
import { Hive } from '../years/hive.mjs';
import { YEAR_DAYS } from '../years/life.mjs';

// Returns the seconds. `folder` has the hive, and is only read.
export async function restoreAndVote(folder, years, programs) {
  const hive = new Hive(temporaryDirectory(), await takePorts(), factsOf(folder).timeMs);
  hive.programs = programs;
  const backup = fs.realpathSync(path.join(folder, 'nightly'));
  const poll = `P-${years * YEAR_DAYS - 7}-0-vote`;
  const restoreMs = await elapsedMs(() =>
    hive.conclave('restore', backup, '--out', 'restored', ...hive.nodeOptions),
  );
  const voteMs = await elapsedMs(async () => {
    await hive.start('restored', { bootstrap: hive.file('restored/genesis'), restore: backup });
    const [{ question }] = (await hive.ask('poll.get', { id: poll })).questions;
    const answers = [{ q: question, a: 'yes', why: 'The plan is simple, and can be undone.' }];
    await hive.submit('leader', 'ballot.cast', { poll, answers });
  });
  await hive.stop();
  return {
    'conclave restore, s': restoreMs / 1000,
    'then until the first vote, s': voteMs / 1000,
    'both, s': (restoreMs + voteMs) / 1000,
  };
}
