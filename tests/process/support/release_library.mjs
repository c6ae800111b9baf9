// Tests the installed libconclave with C programs that were written for the release's headers.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { binaryDirectory, run, sourceDirectory } from './cluster.mjs';
import { releaseSource } from './release_second_client.mjs';
import { LATEST_VERSION } from './versions.mjs';

const release = process.env.CONCLAVE_OLD_BIN_DIR;
const compiler = process.env.CC ?? 'gcc';

async function succeed(file, args, options) {
  const { status, out, error } = await run(file, args, options);
  assert.equal(status, 0, `broken promise: C programs of the release build and work\n${file} ${args.join(' ')}\n${out}${error}`);
  return out;
}

async function pkgConfig(packages, environment) {
  return (await succeed('pkg-config', ['--cflags', '--libs', ...packages], { environment })).trim().split(/\s+/);
}

// Returns the macros that the headers in `include` define, and the codes, each with its wire name and exit status.
async function namesIn(include) {
  const preprocess = (input, ...options) => succeed(compiler, ['-E', '-P', ...options, '-I', include, '-x', 'c', '-'], { input });
  const macros = await preprocess('#include <conclave/client.h>\n#include <conclave/limits.h>\n', '-dM');
  const codes = await preprocess('#include <conclave/codes.h>\nCONCLAVE_CODES(X)\n');
  return [...macros.matchAll(/^#define ((?:CONCLAVE|LIMIT)_\w+)/gm), ...codes.matchAll(/X\((\w+, "\w+", \d)/g)].map(([, name]) => name);
}

export async function testHeaders() {
  const [before, now] = await Promise.all([releaseSource, sourceDirectory].map((top) => namesIn(path.join(top, 'include'))));
  assert.ok(before.length > 100, `${before.length} names`);
  // The headers themselves used that macro for an attribute. The manual never named it.
  assert.deepEqual(before.filter((name) => !now.includes(name)), ['CONCLAVE_MUST_USE'], 'broken promise: include/conclave keeps its macros and codes');
}

// Installs libconclave below `directory`. Returns the flags to build with it.
export async function installLibrary(directory) {
  const prefix = path.join(directory, 'installed');
  await succeed('cmake', ['--install', binaryDirectory, '--component', 'development', '--prefix', prefix]);
  const file = fs.readdirSync(prefix, { recursive: true }).find((name) => path.basename(name) === 'conclave.pc');
  return pkgConfig(['conclave'], { PKG_CONFIG_PATH: path.join(prefix, path.dirname(file)) });
}

// Removes the test of client/library/guard.h, which is no part of the installed library.
const withoutGuard = (code) => code.replace(/^\/\* A guard that .*?(?=^static void commands_have_a_limit)/ms, '').replace(/.*\(one_forked_node_.*/, '');

// Lets the release's fake node name the version in `hello`, as today's nodes do. Otherwise the library asks `status`, which its scripts lack.
const withVersion = (code) => code.replace('codec_write_map(buffer, ahead_ms == NULL ? 2 : 5);',
  `codec_write_map(buffer, ahead_ms == NULL ? 3 : 6); codec_pair_u64(buffer, "rules", ${LATEST_VERSION});`);

// Runs the release's unit tests of libconclave with the installed library. Their support code needs internal libraries of the release.
export async function runUnitTests(directory, flags) {
  const tests = path.join(releaseSource, 'tests');
  const fakeNode = path.join(directory, 'fake_node.c');
  fs.writeFileSync(fakeNode, withVersion(fs.readFileSync(path.join(tests, 'unit/support/fake_node.c'), 'utf8')));
  const support = [fakeNode, ...['unit/support/client_calls.c', 'support/loop.c'].map((file) => path.join(tests, file))];
  const internal = ['library', 'net', 'tls', 'auth', 'codec', 'base'].map((layer) => path.join(release, `libconclave_${layer}.a`));
  const others = await pkgConfig(['cmocka', 'libuv']);
  await Promise.all(['test_client', 'test_client_commands'].map(async (name) => {
    const program = path.join(directory, name);
    fs.writeFileSync(`${program}.c`, withoutGuard(fs.readFileSync(path.join(tests, 'unit/client/library', `${name}.c`), 'utf8')));
    await succeed(compiler, ['-std=c23', '-D_GNU_SOURCE', '-w', '-o', program, `${program}.c`, ...support, ...flags, ...internal,
      ...flags, ...others, '-I', path.join(releaseSource, 'src'), '-I', tests, '-I', path.join(tests, 'unit')]);
    await succeed(program, []);
  }));
}

// Runs a program that calls all functions of the release's headers. `member` is a member with a key file, and `poll` has the question "q".
export async function runProgram(directory, flags, { endpoint, poll, member, key }) {
  const source = path.join(sourceDirectory, 'tests/process/support/release_library.c');
  const program = path.join(directory, 'release_library');
  const strict = ['-std=c23', '-Wall', '-Wextra', '-Werror'];
  await succeed(compiler, [...strict, '-fsyntax-only', '-I', path.join(releaseSource, 'include'), source]); // it uses nothing newer
  await succeed(compiler, [...strict, '-o', program, source, ...flags]);
  const seed = Buffer.from(fs.readFileSync(key, 'utf8').split('\n')[1], 'base64url').toString('hex');
  await succeed(program, [endpoint, poll, member, seed]);
}
