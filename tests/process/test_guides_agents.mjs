// Runs the commands of the guides to AI members, programs and notifications, and compares their
// output.
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { read, runGuides } from './support/manual.mjs';

// Runs a guide in a home directory of its own, because logins, runs and messages are stored there.
function runGuide(t, page, leastTasks, prepare) {
  return runGuides(t, [page], leastTasks, {
    async prepare(cluster) {
      await prepare?.(cluster);
      const home = cluster.directory;
      const folders = ['CONFIG', 'DATA', 'STATE', 'CACHE'].map((kind) => [`XDG_${kind}_HOME`, '']);
      return { HOME: home, TMPDIR: home, TZ: 'UTC', ...Object.fromEntries(folders) };
    },
  });
}

test('a team is founded, and decides a proposal', (t) =>
  runGuide(t, 'docs/guides/TEAM.md', 16, (cluster) => {
    const [, list] = /```csv\n(.*?)```/s.exec(read('docs/guides/TEAM.md'));
    fs.writeFileSync(path.join(cluster.directory, 'team.csv'), list);
  }));

test('the guide to AI members', (t) => runGuide(t, 'docs/guides/AGENTS.md', 5));

test('the guide to programs', (t) => runGuide(t, 'docs/guides/PROGRAMS.md', 2));

test('the guide to notifications', (t) =>
  runGuide(t, 'docs/guides/NOTIFICATIONS.md', 3, (cluster) =>
    cluster.json('poll open lunch --title Lunch --question pizza,title=Pizza? --for 1h'.split(' ')),
  ));
