// Loads the release's second client from its source in CONCLAVE_OLD_BIN_DIR. With `node --import` of this file, a test script of the
// release uses a running cluster. CONCLAVE_RUNNING has the cluster's fields as JSON.
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

export const releaseSource = path.join(process.env.CONCLAVE_OLD_BIN_DIR, 'source');
const load = (file) => import(pathToFileURL(path.join(releaseSource, 'tests/process', file)));

// It uses the packages that tools/dev/node-packages installed for the current client.
const packages = path.join(releaseSource, 'tests/process/second-client/node_modules');
if (!fs.existsSync(packages)) {
  fs.rmSync(packages, { force: true });
  fs.symlinkSync(fileURLToPath(new URL('../second-client/node_modules', import.meta.url)), packages);
}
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
