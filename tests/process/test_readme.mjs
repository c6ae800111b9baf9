// Runs the five-node votes of the README and of the tour as they are written.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import test from 'node:test';
import { Cluster, binaryDirectory, sourceDirectory, takePortBase } from './support/cluster.mjs';
import { read, runTasks, tasksOf } from './support/manual.mjs';

// Runs a page that starts five nodes by itself, in a directory that stands for the clone.
async function runPage(t, page) {
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'conclave-test-'));
  const [data, portBase] = [path.join(directory, 'data'), await takePortBase()];
  const cluster = Object.assign(new Cluster(), { nodes: 5, directory, data, portBase });
  t.after(() => cluster.stop());
  fs.symlinkSync(path.join(sourceDirectory, 'cluster'), path.join(directory, 'cluster'));
  const environment = {
    CONCLAVE_BIN_DIR: binaryDirectory,
    CONCLAVE_LOCAL_DIR: data,
    CONCLAVE_LOCAL_PORT: String(portBase),
    CONCLAVE_LOCAL_WAIT: '60',
    CONCLAVE_RECEIPTS: path.join(directory, 'receipts'),
  };
  // Each block has a shell of its own, so repeat the line that the reader runs once.
  const prologue = 'set -e; if [ -d "$CONCLAVE_LOCAL_DIR" ]; then eval "$(cluster/local env)"; fi';
  await runTasks(t, tasksOf([page]), { directory, environment }, (command) => [
    `${prologue}\n${command}`,
  ]);
  return cluster;
}

test('five nodes start, two are killed, and a vote passes', async (t) => {
  const cluster = await runPage(t, 'README.md');
  assert.deepEqual(
    [1, 2, 3, 4, 5].filter((node) => cluster.runs(node)),
    [3, 4, 5],
  );
});

test('the tour', async (t) => {
  const cluster = await runPage(t, 'docs/guides/TOUR.md');
  assert.ok(!fs.existsSync(cluster.data), 'the page has run to its end');
});

test("the line for agents is one of the guide's, which tests/agents runs", () => {
  const [line] = /^\w+ mcp add .*\n/m.exec(read('README.md'));
  assert.ok(read('docs/guides/AGENTS.md').includes(line));
});
