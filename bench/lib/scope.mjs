// Undoes what a scenario has started or created, in reverse order, also after an error or a signal.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';

const steps = [];
let undoing = Promise.resolve(); // a signal can arrive during a cleanup, and must wait for it
let isExiting = false;

// Takes the place of the context of node:test, for the helpers in tests/.
export const scope = { after: (step) => steps.push(step) };

function undoTo(depth) {
  undoing = undoing.then(async () => {
    while (steps.length > depth) {
      try {
        await steps.pop()();
      } catch (error) {
        console.error(`bench/run: cannot clean up: ${error.message}`);
        process.exitCode = 1;
      }
    }
  });
  return undoing;
}

// Returns the result of `act`, after undoing its steps. Calls may be nested, but not concurrent.
export async function scoped(act) {
  const depth = steps.length;
  try {
    return await act();
  } finally {
    await undoTo(depth);
    if (isExiting) await new Promise(() => {}); // the scenario must start nothing more
  }
}

export async function exitAfterCleanup(status, message) {
  if (isExiting) return; // the cleanup makes pending work fail
  isExiting = true;
  if (message) console.error(`bench/run: ${message}`);
  await undoTo(0);
  process.exit(status || process.exitCode);
}

export function temporaryDirectory(prefix = 'conclave-bench.') {
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), prefix));
  scope.after(() => fs.rmSync(directory, { recursive: true, force: true }));
  return directory;
}
