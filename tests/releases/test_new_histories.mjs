// Lets the last release write long histories, and opens them with today's programs. It needs
// `run --release`. CONCLAVE_SOAK_FIRST names another seed.
import test from 'node:test';
import { binaryDirectory, takePortBase } from '../process/support/cluster.mjs';
import { RELEASE_VERSION as version } from '../process/support/versions.mjs';
import { scratch } from './support/files.mjs';
import { checkGenerated, generate } from './support/generated.mjs';
import { checkHistory, writeHistory } from './support/history.mjs';

const programs = process.env.CONCLAVE_OLD_BIN_DIR;
const seed = Number(process.env.CONCLAVE_SOAK_FIRST ?? 18);

test(`a history of release ${version}`, async (t) => {
  const directory = scratch();
  await writeHistory(directory, {
    programs,
    version,
    seed,
    polls: 400,
    portBase: await takePortBase(),
  });
  await checkHistory(t, directory, version);
});

test(`generated histories of release ${version}`, async (t) => {
  const directory = scratch();
  // These are all nine sorts of history. From a multiple of 18 on, they have hidden polls.
  generate(directory, programs, `--seed=${seed}`, '--seeds=9');
  await checkGenerated(t, directory, [programs, binaryDirectory]);
});
