// Runs the README's five lines as they are written.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import test from 'node:test';
import { Cluster, run, sourceDirectory, takePortBase } from './support/cluster.mjs';

const read = (page) => fs.readFileSync(path.join(sourceDirectory, page), 'utf8');

test('five nodes start, two are killed, and a vote passes', async (t) => {
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'conclave-test-'));
  const [data, portBase] = [path.join(directory, 'cluster'), await takePortBase()];
  const cluster = Object.assign(new Cluster(), { nodes: 5, directory, data, portBase });
  t.after(() => cluster.stop());
  const [lines] = /^cluster\/local up[^`]*/m.exec(read('README.md'));
  const environment = {
    CONCLAVE_LOCAL_DIR: data,
    CONCLAVE_LOCAL_PORT: String(portBase),
    CONCLAVE_LOCAL_WAIT: '60',
    CONCLAVE_RECEIPTS: path.join(directory, 'receipts'),
  };
  const script = lines.trim().split('\n').join(' && ');
  const { status, out, error } = await run('bash', ['-c', script], {
    directory: sourceDirectory,
    environment,
  });
  assert.equal(status, 0, out + error);
  assert.match(out, /pizza +passed/);
  assert.deepEqual(
    [1, 2, 3, 4, 5].filter((node) => cluster.runs(node)),
    [3, 4, 5],
  );
});

test("the line for agents is one of the guide's, which tests/agents runs", () => {
  const [line] = /^\w+ mcp add .*\n/m.exec(read('README.md'));
  assert.ok(read('docs/guides/AGENTS.md').includes(line));
});
