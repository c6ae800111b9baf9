// Tests that today's programs open the histories that each release has written into stored/.
import test from 'node:test';
import { binaryDirectory } from '../process/support/cluster.mjs';
import { unpack } from './support/files.mjs';
import { checkGenerated } from './support/generated.mjs';
import { checkHistory } from './support/history.mjs';

for (const version of [3, 4, 5, 6, 7]) {
  test(`a history of release ${version}`, (t) =>
    checkHistory(t, unpack(`history-${version}`), version));
}

for (const version of [5, 6, 7]) {
  test(`generated histories of release ${version}`, (t) =>
    checkGenerated(t, unpack(`generated-${version}`), [binaryDirectory]));
}
