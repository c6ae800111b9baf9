#!/usr/bin/env node
// Runs clang-tidy or cppcheck on C files, and skips files that have passed before.
//
//   .ci/analysis.mjs clang-tidy FILE...   checks these files, compiled as in build/clang
//   .ci/analysis.mjs cppcheck             checks all source files that build/release compiles, once it has found the bugs in .ci/planted_bugs.txt
//
// The cache key is a hash of the file, the headers that it includes, the compiler's options, and the tool's version and settings. For each key that
// has passed, ~/.cache/conclave/TOOL has an empty file, which is removed after a month without use. The build must be up to date, because the
// headers are read from it. Except in the long tier, a file also counts as passed if neither it, its headers nor the settings have
// changed since the last release. Exit status: 0 if all files pass, else 1.
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { availableParallelism, homedir } from 'node:os';
import { join, relative, resolve } from 'node:path';

const lastRelease = '9aec42d1f';
const monthMs = 30 * 24 * 3600 * 1000;
const top = resolve(import.meta.dirname, '..');
process.chdir(top);

// By default, clang's static analyzer stops after 225,000 steps in each function, which takes nine times as long as this limit. The long tier has no
// limit of ours.
const analyzerLimit = process.env.CONCLAVE_LONG_TESTS === '1' ? [] : ['-Xclang', '-analyzer-config', '-Xclang', 'max-nodes=5000'];

const tools = {
  'clang-tidy': {
    findProgram: () => 'clang-tidy-22',
    build: 'build/clang',
    settings: '*.clang-tidy',
    batch: 1,
    options: ['-p', 'build/clang', '--quiet', ...analyzerLimit.map((argument) => `--extra-arg=${argument}`)],
  },
  cppcheck: {
    // Debian 12 has version 2.10, which knows neither nullptr nor constexpr.
    findProgram: () => `${execFileSync('tools/dev/conda-tools', ['cppcheck', 'cppcheck=2.20.1'], { encoding: 'utf8' }).trim()}/cppcheck`,
    build: 'build/release',
    settings: '.ci/cppcheck.txt',
    batch: 20,
    options: [
      // cppcheck does not read cmocka's header, and would take `assert_int_equal(fclose(file), 0)` for a use of the closed file.
      '-Dassert_int_equal(a,b)=(void)((a)==(b))', '--quiet', '--error-exitcode=1', '--enable=warning,performance,portability',
      '--library=posix', '--inline-suppr', '--suppress=missingIncludeSystem', '--suppressions-list=.ci/cppcheck.txt',
    ],
  },
};

const [name, ...named] = process.argv.slice(2);
const tool = tools[name];
if (!tool) {
  process.stderr.write('usage: .ci/analysis.mjs clang-tidy FILE... | cppcheck\n');
  process.exit(2);
}
const program = tool.findProgram();
const cache = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'conclave', name);

const sha256 = (data) => createHash('sha256').update(data).digest('hex');
const hashes = new Map();
function hashOf(path) {
  if (!hashes.has(path)) hashes.set(path, sha256(readFileSync(path)));
  return hashes.get(path);
}

// Returns a map from each object file of the build to the source files and headers that it was compiled from.
function readDependencies() {
  const all = new Map();
  let files = [];
  const text = execFileSync('ninja', ['-C', tool.build, '-t', 'deps'], { encoding: 'utf8', maxBuffer: 1 << 30 });
  for (const line of text.split('\n')) {
    const object = /^(\S.*): #deps \d+, .*\((VALID|STALE)\)$/.exec(line);
    if (object) {
      files = [];
      if (object[2] === 'VALID') all.set(object[1], files);
    } else if (line.startsWith('    ')) {
      files.push(resolve(tool.build, line.trim()));
    }
  }
  return all;
}

// Returns a map from each source file to its compiler commands. Some files are compiled more than once.
function readCommands() {
  const commands = new Map();
  for (const entry of JSON.parse(readFileSync(join(tool.build, 'compile_commands.json'), 'utf8'))) {
    const file = relative(top, entry.file);
    commands.set(file, [...(commands.get(file) ?? []), entry]);
  }
  return commands;
}

const objectOf = (command) => / -o (\S+)/.exec(command)?.[1];

// Returns the cache key of a file, or null if the build has not compiled it.
function stateOf(entries, dependencies, common) {
  const parts = [common];
  for (const { command } of entries ?? []) {
    const files = dependencies.get(objectOf(command));
    if (!files || !files.every(existsSync)) return null;
    parts.push(command.replaceAll(top, ''), ...files.map((file) => `${file.replace(`${top}/`, '')} ${hashOf(file)}`));
  }
  return entries ? sha256(parts.join('\n')) : null;
}

// Runs the tool on some files, and prints its messages. Returns whether all files pass.
async function check(files, commands, number) {
  let targets = files;
  if (name === 'cppcheck') {
    const project = join(tool.build, `cppcheck-${number}.json`);
    writeFileSync(project, JSON.stringify(files.flatMap((file) => commands.get(file))));
    targets = [`--project=${project}`];
  }
  const child = spawn(program, [...tool.options, ...targets], { stdio: ['ignore', 'pipe', 'pipe'] });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', (text) => { output += text; });
  const status = await new Promise((done, fail) => { child.on('close', done).on('error', fail); });
  process.stdout.write(output.replace(/^\d+ warnings? (generated|treated as errors).*\n/gm, ''));
  return status === 0;
}

// Exits unless cppcheck reports each planted bug. The file gets the compiler's options of `entry`, which is the command for a real file.
function requirePlantedBugs(entry) {
  const file = join(top, tool.build, 'planted_bugs.c');
  copyFileSync('.ci/planted_bugs.txt', file);
  const project = join(tool.build, 'cppcheck-planted.json');
  writeFileSync(project, JSON.stringify([{ ...entry, file, command: entry.command.replace(entry.file, file) }]));
  const { stderr } = spawnSync(program, [...tool.options, '--template={line} {id}', `--project=${project}`], { encoding: 'utf8' });
  const planted = readFileSync(file, 'utf8').split('\n').flatMap((line, index) => /planted: (\w+)/.exec(line)?.slice(1).map((id) => `${index + 1} ${id}`) ?? []);
  const missed = planted.filter((bug) => !stderr.split('\n').includes(bug));
  process.stdout.write(`cppcheck: found ${planted.length - missed.length} of ${planted.length} planted bugs\n`);
  for (const bug of missed) process.stdout.write(`cppcheck: missed the bug in line ${bug}, in ${file}\n`);
  if (missed.length > 0 || planted.length === 0) process.exit(1);
}

mkdirSync(cache, { recursive: true });
const settings = execFileSync('git', ['ls-files', tool.settings], { encoding: 'utf8' }).trim().split('\n');
const common = [execFileSync(program, ['--version'], { encoding: 'utf8' }), ...settings.map(hashOf), ...tool.options].join('\n');
const commands = readCommands();
if (name === 'cppcheck') requirePlantedBugs(commands.get('src/common/base/buffer.c')[0]);
const dependencies = readDependencies();
// The C files that the build generates only hold data.
const files = name === 'cppcheck' ? [...commands.keys()].filter((file) => !file.startsWith('build/')) : named;
const states = new Map(files.map((file) => [file, stateOf(commands.get(file), dependencies, common)]));
const keep = (file) => states.get(file) && writeFileSync(join(cache, states.get(file)), '');
const isKnown = (file) => states.get(file) !== null && existsSync(join(cache, states.get(file)));

const git = (...words) => execFileSync('git', words, { encoding: 'utf8' }).split('\n');
const changed = new Set([...git('diff', '--name-only', lastRelease), ...git('ls-files', '--others', '--exclude-standard')]);
const trustsRelease = process.env.CONCLAVE_LONG_TESTS !== '1' && !settings.some((file) => changed.has(file));
const isAsReleased = (file) => trustsRelease && states.get(file) !== null
  && commands.get(file).every(({ command }) => dependencies.get(objectOf(command)).every((input) => !changed.has(relative(top, input))));

const left = files.filter((file) => !isKnown(file) && !isAsReleased(file));
files.filter(isKnown).forEach(keep); // updates the time of last use
process.stdout.write(`${name}: ${left.length} of ${files.length} files to check, the others have passed before\n`);

const batches = [];
while (left.length > 0) batches.push(left.splice(0, tool.batch));
let next = 0;
let failed = false;
await Promise.all(Array.from({ length: availableParallelism() }, async () => {
  while (next < batches.length) {
    const number = next++;
    if (await check(batches[number], commands, number)) batches[number].forEach(keep);
    else failed = true;
  }
}));
for (const state of readdirSync(cache)) {
  const used = statSync(join(cache, state), { throwIfNoEntry: false });
  if (used && Date.now() - used.mtimeMs > monthMs) rmSync(join(cache, state), { force: true });
}
process.exitCode = failed ? 1 : 0;
