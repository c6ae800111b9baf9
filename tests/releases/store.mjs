// Lets a release write the archives in stored/ that are missing. Archives are never replaced.
//
//   tests/releases/run --release 5 store.mjs
import test from 'node:test';
import { writeDeployment } from './support/deployment.mjs';
import { isStored, pack, scratch } from './support/files.mjs';
import { generate } from './support/generated.mjs';
import { writeHistory } from './support/history.mjs';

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

// The nodes' addresses are in their logs, so each kind of archive has ports that no other test uses.
store('history', (t, directory) =>
  writeHistory(directory, { programs, version, seed: 1, polls: 14, portBase: 10_400 }),
);
if (version >= 5) {
  store('deployment', (t, directory) =>
    writeDeployment(t, directory, { programs, portBase: 10_700 }),
  );
  // In release 5, this seed has a constitution and a secret poll.
  store('generated', (t, directory) =>
    generate(directory, programs, '--seed=24', '--commands=500'),
  );
}
