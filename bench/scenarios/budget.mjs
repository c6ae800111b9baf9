// The instructions of frequent operations, against their budgets.
//
// Counts them on the leader, on a follower, in the web gateway and in a client. callgrind gives the
// same numbers in every run. Fails if a number is more than 3 % above its budget, or if a ballot
// costs more than 3 % more under a constitution. The operations are in tests/budget. Each compiler
// has its own budgets in bench/scenarios/budget/budgets, and one without any is skipped.
//
//   --update        writes the new numbers. Commit them with their cause, and give the reason there
//   --profiles DIR  keeps the profile of each operation, for callgrind_annotate or kcachegrind
//   --growth        instead, counts the operations of tests/budget/hive at 1, 10 and 100 times a hive
//   --sizes N,...   the same at other sizes
//   --area mail|hidden|invitations|constitution  the same for one area
//
// --growth fails if an operation grows faster than its data. An operation on one item may grow by
// half from one size to the next, which allows for deeper trees. One on all members or all open
// items may grow by a third more than the size.
import fs from 'node:fs';
import path from 'node:path';
import { printHead, printRow } from '../lib/figures.mjs';
import { UsageError } from '../lib/options.mjs';
import { built, findInPath, source, succeed } from '../lib/programs.mjs';
import { temporaryDirectory } from '../lib/scope.mjs';

const BUDGETS = source('bench/scenarios/budget/budgets');
const PLACES = ['leader', 'follower', 'gateway', 'client'];
const TOGGLES = ['on_leader', 'on_follower', 'on_gateway', 'off_leader', 'off_gateway'];
const TOLERANCE_PERCENT = 3;
const IDLE_INSTRUCTIONS = 1000; // a place with fewer takes no part, like a follower in a read

const linesOf = (text) => text.trim().split('\n');
const percent = (value, base) => (value / base - 1) * 100;
const signed = (change) => `${change < 0 ? '' : '+'}${change.toFixed(1)} %`;

function skip(reason) {
  console.log(`skipped: ${reason}`);
  return 77;
}

// Returns the name of a build's budgets, such as GNU-16/Release, and whether it has sanitizers.
function describeBuild(directory) {
  const read = (...names) => fs.readFileSync(path.join(directory, ...names), 'utf8');
  if (!fs.existsSync(path.join(directory, 'CMakeCache.txt'))) {
    throw new UsageError(`there is no build in ${directory}: build it, or set CONCLAVE_BIN_DIR`);
  }
  const setting = (name) => new RegExp(`^${name}:\\w*=(.*)`, 'm').exec(read('CMakeCache.txt'))?.[1];
  const cmake = ['MAJOR', 'MINOR', 'PATCH'].map((part) => setting(`CMAKE_CACHE_${part}_VERSION`));
  const compiler = read('CMakeFiles', cmake.join('.'), 'CMakeCCompiler.cmake');
  const [, id, major] = /_COMPILER_ID "(.*)"[^]*?_COMPILER_VERSION "(\d+)/.exec(compiler);
  const name = `${id}-${major}/${setting('CMAKE_BUILD_TYPE')}`;
  return { name, hasSanitizers: Boolean(setting('CONCLAVE_SANITIZE')) };
}

// Returns {place: instructions} for one repetition. In callgrind's format, the lines of a function
// have its own costs and those of its calls. The client has whatever no other place has.
function placesOf(profile, repetitions) {
  const costs = Object.fromEntries(PLACES.map((place) => [place, 0]));
  let place;
  for (const line of linesOf(fs.readFileSync(profile, 'utf8'))) {
    const cost = Number(line.split(' ')[1]);
    if (line.startsWith('summary:')) costs.client += cost;
    if (line.startsWith('fn=')) place = /^fn=on_(leader|follower|gateway)/.exec(line)?.[1];
    if (place && /^\d/.test(line)) {
      costs[place] += cost || 0;
      costs.client -= cost || 0;
    }
  }
  const busy = PLACES.filter((name) => costs[name] >= IDLE_INSTRUCTIONS * repetitions);
  return Object.fromEntries(busy.map((name) => [name, Math.round(costs[name] / repetitions)]));
}

// Runs a program of tests/budget (see count.h), whose first argument is the folder for its data.
// Returns {operation, growth, places} for each of its operations.
async function count({ programs, profiles }, program, args, profileSuffix = '') {
  const directory = temporaryDirectory('conclave-budget.');
  fs.symlinkSync(built(program, programs), path.join(directory, program));
  fs.mkdirSync(path.join(directory, args[0] ?? '.'), { recursive: true });
  // The environment is fixed, because its size moves the stack, and the string functions of the C
  // library depend on alignment. OPENSSL_ia32cap disables OpenSSL's processor-specific SHA-256, so
  // that the numbers are the same on all processors.
  const environment = ['-i', 'OPENSSL_ia32cap=0:0', 'TZ=UTC'];
  const callgrind = [
    ...[findInPath('valgrind'), '--tool=callgrind', '--callgrind-out-file=profile'],
    ...['--instr-atstart=no', '--compress-strings=no', '--compress-pos=no'],
    ...TOGGLES.map((name) => `--toggle-collect=${name}*`),
  ];
  const command = [...environment, ...callgrind, `./${program}`, ...args];
  return linesOf(await succeed('env', command, { directory })).map((line, index) => {
    const [operation, repetitions, growth] = line.split(' ');
    const profile = path.join(directory, `profile.${index + 1}`);
    if (profiles) fs.cpSync(profile, path.join(profiles, operation + profileSuffix));
    const places = placesOf(profile, Number(repetitions));
    if (Object.keys(places).length === 0) throw new Error(`nothing was counted for ${operation}`);
    return { operation, growth, places };
  });
}

async function checkGrowth(options) {
  const { sizes = [1, 10, 100], area } = options;
  const rows = new Map(); // by operation and place
  for (const [column, size] of sizes.entries()) {
    const args = ['hive', size, ...(area ? [area] : [])];
    const counted = await count(options, 'conclave-budget-hive', args, `.${size}`);
    for (const { operation, growth, places } of counted) {
      for (const [place, instructions] of Object.entries(places)) {
        const key = `${operation} on the ${place}`;
        if (!rows.has(key)) rows.set(key, { growth, counts: sizes.map(() => 0) });
        rows.get(key).counts[column] = instructions;
      }
    }
  }
  let status = 0;
  printHead('operation', 'expected', ...sizes.map((size) => `${size}x`), '');
  for (const [key, { growth, counts }] of rows) {
    const factorMax = (i) => (growth === 'linear' ? ((4 / 3) * sizes[i]) / sizes[i - 1] : 1.5);
    const isTooFast = counts.some((value, i) => i > 0 && value > factorMax(i) * counts[i - 1]);
    printRow(key, growth, ...counts, isTooFast ? 'grows faster than its data' : '');
    if (isTooFast) status = 1;
  }
  return status;
}

// A line of the budgets' file is COMPILER/BUILD OPERATION PLACE=INSTRUCTIONS...
function lineOf(name, { operation, places }) {
  const pairs = Object.entries(places).map(([place, instructions]) => `${place}=${instructions}`);
  return [name, operation.padEnd(14), ...pairs].join(' ');
}

// Returns the instructions in these lines, by operation and place.
function numbersOf(lines) {
  const numbers = new Map();
  for (const [, operation, ...pairs] of lines.map((line) => line.split(/ +/))) {
    for (const [place, instructions] of pairs.map((pair) => pair.split('='))) {
      numbers.set(`${operation} on the ${place}`, Number(instructions));
    }
  }
  return numbers;
}

function checkBudgets(counted, budgets) {
  const faults = [];
  printHead('operation', 'instructions', 'budget', 'change', '');
  for (const [key, instructions] of counted) {
    const change = percent(instructions, budgets.get(key));
    const advice = change < -TOLERANCE_PERCENT ? 'lower the budget with --update' : '';
    printRow(key, instructions, budgets.get(key) ?? NaN, signed(change), advice);
    if (!budgets.has(key)) faults.push(`${key} has no budget: add it with --update`);
    if (change > TOLERANCE_PERCENT) {
      faults.push(`${key} is above its budget: make it cheaper, or use --update and say why`);
    }
  }
  for (const key of budgets.keys()) {
    if (!counted.has(key)) faults.push(`${key} has a budget, but was not counted`);
  }
  for (const where of ['on the leader', 'on the follower']) {
    const change = percent(counted.get(`bound-ballot ${where}`), counted.get(`ballot ${where}`));
    console.log(`a constitution changes a ballot ${where} by ${signed(change)}`);
    if (!(change <= TOLERANCE_PERCENT)) faults.push(`a constitution costs too much ${where}`);
  }
  if (faults.length > 0) throw new Error(faults.join('\n'));
}

export default async function (options) {
  if (!findInPath('valgrind')) return skip('there is no valgrind');
  const { name, hasSanitizers } = describeBuild(options.programs);
  if (hasSanitizers) return skip('a build with sanitizers');
  if (options.growth || options.sizes || options.area) return checkGrowth(options);

  const counted = [
    ...(await count(options, 'conclave-budget', ['.'])),
    ...(await count(options, 'conclave-budget', ['bound', '--bound'])),
    ...(await count(options, 'conclave-budget-web', [])),
    ...(await count(options, 'conclave-budget-hive', ['hive', '1'])),
  ].map((operation) => lineOf(name, operation));
  const isOurs = (line) => line.startsWith(`${name} `);
  let lines = linesOf(fs.readFileSync(BUDGETS, 'utf8'));
  if (options.update) {
    lines = [...lines.filter((line) => !isOurs(line)), ...counted];
    fs.writeFileSync(BUDGETS, `${lines.join('\n')}\n`);
  }
  if (!lines.some(isOurs)) return skip(`no budgets for ${name}. Counted:\n${counted.join('\n')}`);
  return checkBudgets(numbersOf(counted), numbersOf(lines.filter(isOurs)));
}
