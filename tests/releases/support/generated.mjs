// Lets the generator of a release write histories with constitutions and hidden polls, and opens
// them with today's programs.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { binaryDirectory, run } from '../../process/support/cluster.mjs';
import { linesOf, offline } from './files.mjs';
import { restoreAndExport } from './restore.mjs';

const PROVEN_IN_PART = 8; // the exit status for a log without checkpoints
const KEPT = ['export', 'backup', 'chair.key'];

const historiesIn = (directory) =>
  fs.readdirSync(directory).map((name) => path.join(directory, name));

// `options` are those of conclave-generate.
export function generate(directory, programs, ...options) {
  execFileSync(fileURLToPath(new URL('generate', import.meta.url)), [
    programs,
    directory,
    ...options,
  ]);
  for (const history of historiesIn(directory)) {
    for (const name of fs.readdirSync(history).filter((each) => !KEPT.includes(each)))
      fs.rmSync(path.join(history, name), { recursive: true });
  }
}

const commandsOf = (file) =>
  linesOf(file)
    .filter(({ type }) => type === 'batch')
    .flatMap(({ commands }) => commands);

// Each backup is restored by each of `restorers`, which are directories of programs.
export async function checkGenerated(t, directory, restorers) {
  const accepted = new Set();
  let restores = 0;
  for (const history of historiesIn(directory)) {
    const [exported, backup, key] = KEPT.map((name) => path.join(history, name));
    const commands = commandsOf(exported);
    for (const { kind } of commands.filter(({ code }) => code === 'ok')) accepted.add(kind);
    await offline(['verify', '--export', exported], PROVEN_IN_PART);
    if (!fs.existsSync(backup)) continue; // no member of this history may restore
    await offline(['backup', 'verify', backup], PROVEN_IN_PART);
    for (const programs of restorers) {
      const restored = await restoreAndExport(backup, key, programs);
      assert.deepEqual(commandsOf(restored).slice(0, commands.length), commands);
      const { status, out } = await run(path.join(binaryDirectory, 'conclave'), [
        'verify',
        '--export',
        restored,
      ]);
      assert.ok(status === 0 || status === PROVEN_IN_PART, out);
      restores++;
    }
  }
  assert.ok(restores > 0);
  for (const kind of ['constitution.apply', 'trustee.result'])
    assert.ok(accepted.has(kind), `no history has ${kind}`);
  t.diagnostic(`${restores} restores, ${accepted.size} kinds of accepted commands`);
}
