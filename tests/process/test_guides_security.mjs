// Runs the commands with which SECURITY.md removes a stolen key, and the one with which
// INSTALLING.md checks the program. Compares their output.
import assert from 'node:assert/strict';
import path from 'node:path';
import test from 'node:test';
import { binaryDirectory, run } from './support/cluster.mjs';
import { assertShown, runGuides } from './support/manual.mjs';

const CONCLAVE = path.join(binaryDirectory, 'conclave');

// The reader is Bob, who has a second key on his phone.
async function admitBob(cluster) {
  const key = await cluster.admit('bob');
  const conclave = async (...args) => {
    const { status, out, error } = await run(CONCLAVE, args, {
      directory: cluster.directory,
      environment: { CONCLAVE_ENDPOINTS: cluster.endpoints(), CONCLAVE_KEY: key },
    });
    assert.equal(status, 0, error);
    return out;
  };
  const request = await conclave('key', 'request', 'bob', '--name', 'phone', '--key', 'phone.key');
  await conclave('key', 'add', request.match(/conclave-key~\S+/)[0], '--yes');
  return { CONCLAVE_KEY: key };
}

test('the page on security', (t) =>
  runGuides(t, ['docs/operating/SECURITY.md'], 1, { prepare: admitBob }));

test('the guide to installing', async () =>
  assertShown('docs/guides/INSTALLING.md', 'version', (await run(CONCLAVE, ['--version'])).out));
