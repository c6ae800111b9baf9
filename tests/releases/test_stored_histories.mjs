// Tests that today's programs open the histories that each release has written into stored/.
import test from 'node:test';
import { binaryDirectory } from '../process/support/cluster.mjs';
import { unpack } from './support/files.mjs';
import { checkGenerated } from './support/generated.mjs';
import { checkHistory } from './support/history.mjs';

for (const version of [3, 4, 5]) {
  test(`a history of release ${version}`, (t) =>
    checkHistory(t, unpack(`history-${version}`), version));
}

test('generated histories of release 5', (t) =>
  checkGenerated(t, unpack('generated-5'), [binaryDirectory]));
