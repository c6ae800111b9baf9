// A node refuses a library that it cannot use, before it touches its data. Each library is imitated
// by one function, through LD_PRELOAD. test_setup.sh has the refusals of the build.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Cluster, binaryDirectory, run } from './support/cluster.mjs';

const lmdb = (major, minor, patch) => `char *mdb_version(int *major, int *minor, int *patch)
  { *major = ${major}; *minor = ${minor}; *patch = ${patch}; return ""; }`;
const sodium = (verdict) => `int crypto_sign_verify_detached(void) { return ${verdict}; }`;

const LIBRARIES = [
  ['LMDB 1.0', lmdb(1, 0, 0), /LMDB 1\.0\.0 cannot be used/],
  ['the branch that became LMDB 1.0', lmdb(0, 9, 90), /LMDB 0\.9\.90 cannot be used/],
  ['xxHash 0.7', 'unsigned XXH_versionNumber(void) { return 703; }', /xxHash 0\.7\.3 cannot/],
  ['a lenient libsodium', sodium(0), /libsodium 1\.\d+\.\d+ cannot be used.*with the cofactor/],
  ['a strict libsodium', sodium(-1), /libsodium 1\.\d+\.\d+ cannot be used.*"ordinary"/],
];

async function listFiles(directory) {
  const { status, out } = await run('find', [directory, '-printf', '%p %s %C@\n']);
  assert.equal(status, 0);
  return out;
}

test('unusable libraries', async (t) => {
  const cluster = await Cluster.start(t, 3);
  await cluster.json([
    'poll',
    'open',
    'tea',
    '--title',
    'Tea',
    '--for',
    '1h',
    '--question',
    'q,title=Tea?',
  ]);
  const start = fs
    .readFileSync(`/proc/${cluster.pid(1)}/cmdline`, 'utf8')
    .split('\0')
    .slice(1, -1);
  await cluster.local('down');
  const before = await listFiles(cluster.data);
  const source = path.join(cluster.directory, 'other.c');
  const library = path.join(cluster.directory, 'other.so');
  const conclaved = (args) =>
    run(path.join(binaryDirectory, 'conclaved'), args, { environment: { LD_PRELOAD: library } });
  const offline = ['recover', 'archive', 'readdress', 'copied'].map((command) => [
    command,
    '--data-dir',
    path.join(cluster.data, 'node1'),
  ]);

  for (const [name, code, message] of LIBRARIES) {
    await t.test(`${name} is refused, and no file changes`, async () => {
      fs.writeFileSync(source, code);
      const compiled = await run('gcc', ['-shared', '-fPIC', '-o', library, source]);
      assert.equal(compiled.status, 0, compiled.error);
      for (const args of [start, [...start, '--check-config'], ...offline]) {
        const { status, error } = await conclaved(args);
        assert.equal(status, 2, error);
        assert.match(error, message);
      }
      assert.equal(await listFiles(cluster.data), before);
      assert.match((await conclaved(['--version'])).out, /^conclaved \d/);
    });
  }

  await t.test('with the right libraries, the cluster goes on', async () => {
    await cluster.local('up');
    assert.match(
      (await cluster.conclave(['poll', 'show', 'tea', '--timeout', '60s'])).out,
      /Tea\?/,
    );
  });
});
