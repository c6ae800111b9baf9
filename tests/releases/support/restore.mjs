// Restores a backup on one node, and exports that node's log.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { binaryDirectory, Cluster, takePortBase } from '../../process/support/cluster.mjs';
import { LATEST_VERSION } from '../../process/support/versions.mjs';
import { scratch } from './files.mjs';

let portBase; // restores run one after the other

async function withNode(cluster, programs, options, use) {
  const log = fs.openSync(path.join(cluster.data, 'node1.log'), 'a');
  const node = spawn(
    path.join(programs, 'conclaved'),
    ['--node-id', '1', '--data-dir', path.join(cluster.data, 'node1'), ...options],
    { stdio: ['ignore', log, log] },
  );
  fs.closeSync(log);
  const ended = once(node, 'exit');
  try {
    await use();
  } catch (error) {
    throw new Error(`${error.message}\n${cluster.logTails()}`, { cause: error });
  } finally {
    node.kill();
    await ended;
  }
}

// `programs` restore the backup, signed with the key file `key`. Today's node then opens the data
// directory. Returns the file of its export.
export async function restoreAndExport(backup, key, programs = binaryDirectory) {
  portBase ??= await takePortBase();
  const data = scratch();
  const cluster = Object.assign(new Cluster(), { nodes: 1, portBase, data });
  const exported = path.join(data, 'export');
  await cluster.json(
    [
      'restore',
      backup,
      '--out',
      data,
      '--node',
      `1=127.0.0.1:${portBase + 1},${cluster.endpoint(1)}`,
      ...(programs === binaryDirectory ? ['--keep-operators'] : []),
    ],
    { key, programs },
  );
  await withNode(
    cluster,
    programs,
    ['--bootstrap', path.join(data, 'genesis'), '--restore', backup],
    async () => {
      const { rules } = await cluster.json(['cluster', 'show'], { key, programs });
      if (programs === binaryDirectory) assert.equal(Number(rules), LATEST_VERSION);
    },
  );
  await withNode(cluster, binaryDirectory, [], () =>
    cluster.json(['export', '--out', exported], { key }),
  );
  fs.rmSync(path.join(data, 'node1'), { recursive: true });
  return exported;
}
