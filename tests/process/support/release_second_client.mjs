// Loads the release's second client from its source in CONCLAVE_OLD_BIN_DIR. With `node --import` of this file, a test script of the
// release uses a running cluster. CONCLAVE_RUNNING has the cluster's fields as JSON.
import { execFileSync } from 'node:child_process';
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

export const releaseSource = path.join(process.env.CONCLAVE_OLD_BIN_DIR, 'source');
const load = (file) => import(pathToFileURL(path.join(releaseSource, 'tests/process', file)));

// It gets the packages that its own lock file names.
execFileSync(fileURLToPath(new URL('../../../tools/dev/node-packages', import.meta.url)), [path.join(releaseSource, 'tests/process/second-client')]);
export const secondClient = await load('second-client/client.mjs');

// A busy machine may cause an election, and the release's client does not repeat a request.
const { call } = secondClient.Client.prototype;
secondClient.Client.prototype.call = async function callUntilAnswered(...request) {
  for (;;) {
    try {
      return await call.apply(this, request);
    } catch (error) {
      if (!['no_leader', 'not_leader', 'unknown_outcome'].includes(error.code)) throw error;
    }
    await new Promise((resolve) => setTimeout(resolve, 50)); // between two attempts
  }
};

if (process.env.CONCLAVE_RUNNING) {
  const { Cluster } = await load('support/cluster.mjs');
  Cluster.start = async () => Object.assign(new Cluster(), JSON.parse(process.env.CONCLAVE_RUNNING));
}
