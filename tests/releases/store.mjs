// Lets the last release write the archives in stored/ that are missing. Archives are never replaced.
//
//   tests/releases/run --release store.mjs
import test from 'node:test';
import { RELEASE_VERSION as version } from '../process/support/versions.mjs';
import { writeBrowsers } from './support/browser.mjs';
import { writeDeployment } from './support/deployment.mjs';
import { isStored, pack, scratch } from './support/files.mjs';
import { generate } from './support/generated.mjs';
import { writeHistory } from './support/history.mjs';
import { writeScenarios } from './support/scenarios.mjs';
import { writeServices } from './support/services.mjs';

const programs = process.env.CONCLAVE_OLD_BIN_DIR;

function store(kind, write) {
  const name = `${kind}-${version}`;
  test(name, { skip: isStored(name) && 'it exists' }, async (t) => {
    const directory = scratch();
    await write(t, directory);
    pack(name, directory);
  });
}

// The nodes' addresses are in their logs, so each file of tests has ports that no other one uses.
store('history', (t, directory) =>
  writeHistory(directory, { programs, version, seed: 1, polls: 14, portBase: 10_400 }),
);
store('deployment', (t, directory) =>
  writeDeployment(t, directory, { programs, portBase: 10_700 }),
);
// Each release's generator has other seeds with a constitution and a counted hidden poll. The
// last seed begins under version 5.
const seeds = [55, 42];
store('generated', (t, directory) => {
  for (const seed of seeds) generate(directory, programs, `--seed=${seed}`, '--commands=500');
});
store('services', (t, directory) => writeServices(t, directory, { programs, portBase: 10_700 }));
store('scenarios', (t, directory) => writeScenarios(t, directory, { programs, hidden: false }));
store('hidden-scenarios', (t, directory) =>
  writeScenarios(t, directory, { programs, hidden: true }),
);
store('browser', (t, directory) => writeBrowsers(t, directory, { programs, portBase: 10_100 }));
