// The logs of a release's own scenarios must replay to the digests that it computed.
import test from 'node:test';
import { unpack } from './support/files.mjs';
import { checkScenarios } from './support/scenarios.mjs';

for (const kind of ['scenarios', 'hidden-scenarios']) {
  test(`the ${kind} of release 6`, (t) => checkScenarios(t, unpack(`${kind}-6`)));
}
