// Runs the commands of the guides to importing and reports, and compares their output.
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Team } from '../web/support/world.mjs';
import { sourceDirectory } from './support/cluster.mjs';
import { runGuides } from './support/manual.mjs';

const PEOPLE = { ada: 'Ada Lund', ben: 'Ben Okafor', cleo: 'Cleo Marin', dev: 'Dev Rao' };
const COPIED = 'Water cost us a third more last year, and the fee has not changed since 2019.';
const POLLS = [
  ['bees', 'Keep two beehives', ['yes', 'yes', 'yes', 'no']],
  ['car-park', 'Pave the car park', ['no', 'yes', 'no', 'no']],
  ['fee', 'Raise the yearly fee', ['yes', 'no', 'yes', 'yes'], { ada: COPIED, cleo: COPIED }],
];

// Holds the votes of the garden club in REPORTS.md. Eva stays away.
async function holdVotes(t, cluster) {
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  for (const [id, name] of Object.entries({ ...PEOPLE, eva: 'Eva Novak' }))
    await team.admit(id, { name, kind: 'person' });
  await team.submit('chair', 'member.rename', { name: 'Zora Weiss' });
  for (const [id, title, answers, reasons = {}] of POLLS) {
    const questions = [{ id: 'q', title, policy: 'simple-majority' }];
    await team.submit('chair', 'poll.open', { id, title, open_for_ms: 3_600_000, questions });
    for (const [i, voter] of Object.keys(PEOPLE).entries()) {
      const answer = { q: 'q', a: answers[i], ...(reasons[voter] && { why: reasons[voter] }) };
      await team.submit(voter, 'ballot.cast', { poll: id, answers: [answer] });
    }
    await team.submit('chair', 'poll.close', { id });
  }
}

test('the guide to importing', (t) =>
  runGuides(t, ['docs/guides/IMPORTING.md'], 6, {
    prepare: ({ directory }) =>
      fs.cpSync(
        path.join(sourceDirectory, 'cluster/minutes'),
        path.join(directory, 'cluster/minutes'),
        { recursive: true },
      ),
  }));

test('the guide to reports', (t) =>
  runGuides(t, ['docs/guides/REPORTS.md'], 5, { prepare: (cluster) => holdVotes(t, cluster) }));
