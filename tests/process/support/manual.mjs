// Runs the commands of the manual, and compares their output with its pages. These marks say how:
//
//   ```sh run           Bash runs the block, which must end with status 0; with `sh run=5`, with
//                       status 5. A variable that it exports is also set in the later blocks under
//                       the same heading.
//   ```sh run each      runs on each of INIT's three machines, with `n` set.
//   ```text prints      what the block before prints, on standard output and then standard error.
//                       Each line must appear, in this order. `...` stands for any text in a line.
//   ```text like        the same, for output that differs from run to run: see `mayDiffer`.
//   ```text like NAME   output of a command that another test runs, and passes to `assertShown`.
//                       Likewise `text prints NAME`.
//   <!--test:NAME-->    inserts the blocks under the heading NAME in runbook_steps.md, which the
//                       reader does not need.
//
// A command whose output is compared is repeated until it matches, because it may come too early.
// CONCLAVE_MANUAL_WAIT limits that, in seconds (default 180).
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { Cluster, binaryDirectory, run, sourceDirectory } from './cluster.mjs';

const WAIT_MS = 1000 * Number(process.env.CONCLAVE_MANUAL_WAIT ?? 180);

export const read = (file) => fs.readFileSync(path.join(sourceDirectory, file), 'utf8');

// Returns [{heading, blocks}] in the order of the file. A block is {mark, content, place} or
// {insert}.
export function readSections(file) {
  const sections = [];
  const lines = read(file).split('\n');
  for (let i = 0; i < lines.length; i++) {
    const heading = /^#+ (.*)$/.exec(lines[i]);
    const insert = /^<!--test:(.*)-->$/.exec(lines[i]);
    const fence = /^```(\S.*)$/.exec(lines[i]);
    if (heading) sections.push({ heading: heading[1], blocks: [] });
    if (insert) sections.at(-1).blocks.push({ insert: insert[1] });
    if (!fence) continue;
    const place = `${file}:${i + 1}`;
    const content = [];
    while (lines[++i] !== '```') {
      assert.ok(i < lines.length, `${place}: the block has no end`);
      content.push(lines[i]);
    }
    sections.at(-1).blocks.push({ mark: fence[1], content, place });
  }
  return sections;
}

// Returns [{command, status, each, prints, loosely, hidden, place}].
export function stepsOf(blocks) {
  const steps = [];
  for (const { mark, content, place, hidden } of blocks) {
    const marked = /^sh run(?:=(\d+))?( each)?$/.exec(mark);
    if (marked) {
      const [status, each] = [Number(marked[1] ?? 0), Boolean(marked[2])];
      steps.push({ command: content.join('\n'), status, each, prints: [], hidden, place });
    } else if (mark === 'text prints' || mark === 'text like') {
      assert.equal(steps.at(-1)?.prints.length, 0, `${place}: no command has this output`);
      Object.assign(steps.at(-1), { prints: content, loosely: mark === 'text like' });
    } else {
      assert.ok(!/\brun\b/.test(mark), `${place}: "${mark}" is no mark`);
    }
  }
  return steps;
}

const DAYS = 'Mon|Tues?|Wed(?:nes)?|Thu(?:rs)?|Fri|Sat(?:ur)?|Sun';
const MONTHS =
  'Jan(?:uary)?|Feb(?:ruary)?|Mar(?:ch)?|Apr(?:il)?|May|June?|July?|Aug(?:ust)?|' +
  'Sep(?:tember)?|Oct(?:ober)?|Nov(?:ember)?|Dec(?:ember)?';

// In `text like`, a word that fits the first pattern stands for any that fits the second.
const mayDiffer = [
  [/^[0-9a-f]{8}$/, '\\S+'], // a short random id, which may have no digit
  [/\d/, '\\S+'], // a number, time, address, path or id
  [/^(leader|follower)$/, '(?:leader|follower)'],
  [new RegExp(`^(${DAYS})(day)?,?$`), `(?:${DAYS})(?:day)?,?`],
  [new RegExp(`^(${MONTHS}),?$`), `(?:${MONTHS}),?`],
];

function patternOfWord(word, loosely) {
  const differing = loosely && mayDiffer.find(([shown]) => shown.test(word));
  if (differing && !word.endsWith('...')) return differing[1];
  if (differing) return `${differing[1]}.*`;
  return word
    .split('...')
    .map((part) => part.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&'))
    .join('.*');
}

// Returns whether the output has all wanted lines, in order.
export function matches(printed, wanted, loosely = false) {
  const rest = printed.split('\n').map((line) => line.trim());
  return wanted
    .map((line) => line.trim())
    .filter((line) => line !== '' && line !== '...')
    .every((line) => {
      const words = line.split(/ +/).map((word) => patternOfWord(word, loosely));
      const pattern = new RegExp(`^${words.join(' +')}$`);
      const at = rest.findIndex((one) => pattern.test(one));
      rest.splice(0, at + 1);
      return at >= 0;
    });
}

// Asserts that the page's block `text prints NAME` or `text like NAME` shows this output.
export function assertShown(page, name, printed) {
  const block = readSections(page)
    .flatMap(({ blocks }) => blocks)
    .find(({ mark }) => mark === `text prints ${name}` || mark === `text like ${name}`);
  assert.ok(block, `${page} shows no output "${name}"`);
  assert.ok(
    matches(printed, block.content, block.mark.startsWith('text like')),
    `${block.place}: printed:\n${printed}\nwanted:\n${block.content.join('\n')}`,
  );
}

// Repeats `print` until the page's named block shows its output, for a cluster that is settling.
export async function untilShown(page, name, print) {
  for (const deadline = Date.now() + WAIT_MS; ; await pause(200)) {
    try {
      return assertShown(page, name, await print());
    } catch (error) {
      if (Date.now() > deadline) throw error;
    }
  }
}

async function runStep(step, scripts, options) {
  const deadline = Date.now() + WAIT_MS;
  const isWrong = ({ status, out, error }) =>
    status !== step.status || !matches(`${out}\n${error}`, step.prints, step.loosely);
  const describe = ({ status, out, error }) => `ended with ${status}, printed:\n${out}${error}`;
  for (let first; ; await pause(200)) {
    const results = await Promise.all(scripts.map((one) => run('bash', ['-c', one], options)));
    const wrong = results.find(isWrong);
    if (!wrong) return;
    first ??= wrong;
    if (Date.now() > deadline || step.prints.length === 0) {
      const last = wrong === first ? '' : `\nthe last attempt ${describe(wrong)}`;
      const wanted = `wanted ${step.status} and:\n${step.prints.join('\n')}`;
      assert.fail(`${step.place}: ${step.command}\n${describe(first)}${last}\n${wanted}`);
    }
  }
}

// Runs each task, {task, steps}, as a subtest. `scriptsOf(command, step)` returns the scripts that
// run a step, all at once, with the `options` of `run`.
export async function runTasks(t, tasks, options, scriptsOf) {
  for (const { task, steps } of tasks) {
    await t.test(task, async () => {
      let exported = '';
      for (const step of steps) {
        const command = step.hidden ? step.command : exported + step.command;
        await runStep(step, scriptsOf(command, step), options);
        if (step.hidden) continue;
        exported += (step.command.match(/^export .*$/gm) ?? []).map((line) => `${line}\n`).join('');
      }
    });
  }
}

// Returns [{task, steps}] for the headings of these pages that have commands.
export function tasksOf(pages) {
  return pages
    .flatMap(readSections)
    .map(({ heading, blocks }) => ({ task: heading, steps: stepsOf(blocks) }))
    .filter((task) => task.steps.length > 0);
}

// Runs the pages in order on a new cluster, as its first chair. They must have at least
// `leastTasks` headings with commands. `prepare(cluster)` may set up what the pages assume, and
// return further variables. The other options are those of Cluster.start. Returns the cluster.
export async function runGuides(t, pages, leastTasks, { prepare, ...options } = {}) {
  const tasks = tasksOf(pages);
  assert.ok(tasks.length >= leastTasks);
  const cluster = await Cluster.start(t, 3, options);
  const environment = {
    CONCLAVE_ENDPOINTS: cluster.endpoints(),
    CONCLAVE_KEY: path.join(cluster.data, 'chair.key'),
    CONCLAVE_RECEIPTS: path.join(cluster.directory, 'receipts'),
    PATH: `${binaryDirectory}:${process.env.PATH}`,
    ...(await prepare?.(cluster)),
  };
  await runTasks(t, tasks, { directory: cluster.directory, environment }, (command) => [
    `set -eo pipefail\n${command}`,
  ]);
  return cluster;
}
