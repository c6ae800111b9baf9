// The archive for any Linux, and roots in which tests try it.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { binaryDirectory, run, sourceDirectory } from '../../process/support/cluster.mjs';

// Returns a new directory in the lab's memory, which ends with the lab.
export const scratch = () => fs.mkdtempSync('/run/archive-');

// Runs a program, which must succeed, and returns its output.
export async function must(file, args, options) {
  const { status, out, error } = await run(file, args, { timeoutMs: 1_200_000, ...options });
  assert.equal(status, 0, `${file} ${args.join(' ')}\n${out}${error}`);
  return out.trim();
}

// Makes the archive from the programs under test, and returns its path.
export const makeArchive = () =>
  must(path.join(sourceDirectory, 'tools/archive/make'), [binaryDirectory, scratch()]);

// Runs a test of another folder with the programs in this directory.
export const passesWith = (programs, folder, script) =>
  must(path.join(sourceDirectory, 'tests', folder, 'run'), [script], {
    environment: { CONCLAVE_BIN_DIR: programs, NODE_TEST_CONTEXT: undefined },
  });

// Returns a root with only the static BusyBox and bash of the tree `from`.
export function bareRoot(from) {
  const root = scratch();
  const find = (name) =>
    ['usr/bin', 'bin'].map((bin) => path.join(from, bin, name)).find(fs.existsSync);
  for (const folder of ['bin', 'usr', 'etc', 'dev', 'proc']) fs.mkdirSync(`${root}/${folder}`);
  fs.symlinkSync('../bin', `${root}/usr/bin`);
  fs.copyFileSync(find('busybox'), `${root}/bin/busybox`);
  fs.copyFileSync(find('bash-static'), `${root}/bin/bash`);
  return root;
}

// Adds the archive, `archive-trial` as /trial, and the user ada, whose home is /tmp.
export function addTrial(root, archive) {
  fs.chmodSync(root, 0o755);
  for (const folder of ['tmp', 'var/tmp']) {
    fs.mkdirSync(`${root}/${folder}`, { recursive: true });
    fs.chmodSync(`${root}/${folder}`, 0o1777);
  }
  fs.copyFileSync(archive, `${root}/conclave.tar.gz`);
  fs.copyFileSync(new URL('archive-trial', import.meta.url), `${root}/trial`);
  fs.appendFileSync(`${root}/etc/passwd`, 'ada:x:1000:1000::/tmp:/bin/bash\n');
  fs.writeFileSync(`${root}/etc/hosts`, '127.0.0.1 localhost\n');
}
