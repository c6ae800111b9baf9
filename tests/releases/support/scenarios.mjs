// Stores the logs of a release's own tests, and replays them with today's state machine. They reach
// rules that generated histories rarely meet. The tests themselves move on to the next state machine
// version, and check only some results, whereas a digest covers every write.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { binaryDirectory } from '../../process/support/cluster.mjs';

const outputOf = (program, words, cwd) =>
  execFileSync(program, words, { cwd, encoding: 'utf8', maxBuffer: Infinity, stdio: 'pipe' })
    .trimEnd()
    .split('\n');

// Returns the logs that `programs` replay to another digest. Each is a file FILE.TEST.DIGEST.
function findDiffering(directory, programs) {
  const names = fs.readdirSync(directory);
  const digests = outputOf(path.join(programs, 'scenario-replay'), names, directory);
  assert.equal(digests.length, names.length);
  return names.filter((name, i) => path.extname(name) !== `.${digests[i]}`);
}

let recorded; // the lines that the script `record` prints, which takes minutes

// Writes the logs with hidden polls, or all others. Together they are too large for one archive.
export function writeScenarios(t, directory, { programs, hidden }) {
  recorded ??= outputOf(fileURLToPath(new URL('record', import.meta.url)), [programs]);
  let file, test;
  for (const line of recorded) {
    const words = line.split(/ +/);
    if (words[0] === 'file') file = words[1];
    if (words[1] === 'RUN') test = words[3];
    if (words[0] !== 'log') continue;
    const log = Buffer.from(words[2], 'hex');
    if (log.includes('trustee.confirm') === hidden)
      fs.writeFileSync(path.join(directory, `${file}.${test}.${words[1]}`), log);
  }
  // The release itself cannot replay a test that edits the state, or depends on which key signs.
  for (const name of findDiffering(directory, programs)) {
    t.diagnostic(`left out: ${name}`);
    fs.rmSync(path.join(directory, name));
  }
}

export function checkScenarios(t, directory) {
  assert.deepEqual(findDiffering(directory, binaryDirectory), []);
  t.diagnostic(`${fs.readdirSync(directory).length} logs`);
}
