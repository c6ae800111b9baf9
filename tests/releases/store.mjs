// Lets a release write the archives in stored/ that are missing. Archives are never replaced.
//
//   tests/releases/run --release 6 store.mjs
import test from 'node:test';
import { writeDeployment } from './support/deployment.mjs';
import { isStored, pack, scratch } from './support/files.mjs';
import { generate } from './support/generated.mjs';
import { writeHistory } from './support/history.mjs';
import { writeScenarios } from './support/scenarios.mjs';
import { writeServices } from './support/services.mjs';

const programs = process.env.CONCLAVE_OLD_BIN_DIR;
const version = Number(process.env.CONCLAVE_OLD_VERSION);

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
if (version >= 5) {
  store('deployment', (t, directory) =>
    writeDeployment(t, directory, { programs, portBase: 10_700 }),
  );
  // Each release's generator has other seeds with a constitution and a counted hidden poll. The
  // last seed begins under version 5.
  const seeds = { 5: [24], 6: [1, 24], 7: [55, 42] };
  store('generated', (t, directory) => {
    for (const seed of seeds[version])
      generate(directory, programs, `--seed=${seed}`, '--commands=500');
  });
}
if (version >= 6) {
  store('services', (t, directory) => writeServices(t, directory, { programs, portBase: 10_700 }));
  store('scenarios', (t, directory) => writeScenarios(t, directory, { programs, hidden: false }));
  store('hidden-scenarios', (t, directory) =>
    writeScenarios(t, directory, { programs, hidden: true }),
  );
}
