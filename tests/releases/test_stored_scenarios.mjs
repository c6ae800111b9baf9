// The logs of a release's own scenarios must replay to the digests that it computed.
import test from 'node:test';
import { unpack } from './support/files.mjs';
import { checkScenarios } from './support/scenarios.mjs';

for (const version of [6, 7]) {
  for (const kind of ['scenarios', 'hidden-scenarios']) {
    test(`the ${kind} of release ${version}`, (t) =>
      checkScenarios(t, unpack(`${kind}-${version}`)));
  }
}
