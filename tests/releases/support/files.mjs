// Reads exports, and packs and unpacks the archives in ../stored.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { binaryDirectory, run } from '../../process/support/cluster.mjs';

const archiveOf = (name) => fileURLToPath(new URL(`../stored/${name}.tar.xz`, import.meta.url));

export const isStored = (name) => fs.existsSync(archiveOf(name));

const root = fs.mkdtempSync(path.join(os.tmpdir(), 'conclave-test-'));
process.once('exit', () => fs.rmSync(root, { recursive: true, force: true }));

// Returns a new directory, which is removed when the process ends.
export const scratch = () => fs.mkdtempSync(`${root}/`);

export function pack(name, directory) {
  const leftOut = ['*.log', '*.err', '*.out', '*.pid'].map((pattern) => `--exclude=${pattern}`);
  // A large dictionary finds what the nodes' files have in common.
  const options = [
    '--sparse',
    '--sort=name',
    '--owner=0',
    '--group=0',
    '--use-compress-program=xz -8',
  ];
  execFileSync('tar', ['-cf', archiveOf(name), ...options, ...leftOut, '-C', directory, '.']);
}

// Returns a directory with the archive's files. Tells the nodes that their data is a copy.
export function unpack(name) {
  const directory = scratch();
  const names = execFileSync('tar', ['-xvf', archiveOf(name), '-C', directory], {
    encoding: 'utf8',
  });
  for (const [, node] of names.matchAll(/^(.*)\/log\/place$/gm)) {
    execFileSync(path.join(binaryDirectory, 'conclaved'), [
      'copied',
      'stopped',
      path.join(directory, node),
    ]);
  }
  return directory;
}

// Runs today's `conclave` without a cluster, and expects this exit status.
export async function offline(words, expected = 0) {
  const result = await run(path.join(binaryDirectory, 'conclave'), words, {
    environment: { CONCLAVE_ENDPOINTS: '127.0.0.1:1' },
  });
  assert.equal(
    result.status,
    expected,
    `conclave ${words.join(' ')}\n${result.out}${result.error}`,
  );
  return result;
}

export const linesOf = (file) =>
  fs
    .readFileSync(file, 'utf8')
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line));

export const isDecision = ({ schema }) => schema === 'conclave.decision.v1';

// Checks that a later export has every command and decision of an earlier one. Summaries may have
// other words. Empty fields may be new.
export function assertContinues(earlierFile, laterFile) {
  const [earlier, later] = [earlierFile, laterFile].map(linesOf);
  const commandsOf = (lines) =>
    lines
      .filter(({ schema }) => schema === 'conclave.entry.v1')
      .flatMap(({ commands }) => commands)
      .map((command) => ({ ...command, body: { ...command.body, links: null } })); // release 3 has them in hex
  const commands = commandsOf(earlier);
  assert.deepEqual(commandsOf(later).slice(0, commands.length), commands);

  const keep = (key, value) =>
    ['text', 'tiebreaks'].includes(key) || value === null || value?.length === 0
      ? undefined
      : value;
  const figuresOf = (decision) => JSON.parse(JSON.stringify(decision, keep));
  const decisions = new Map(later.filter(isDecision).map((decision) => [decision.id, decision]));
  for (const decision of earlier.filter(isDecision)) {
    assert.deepEqual(figuresOf(decisions.get(decision.id) ?? {}), figuresOf(decision));
  }
}
