// Tests disks that are restored from a copy or a snapshot of a running node. Such a disk has
// forgotten what the node acknowledged since. If the files were copied, the node refuses to start.
// If it was a snapshot, the other nodes refuse it, because they know how long its log was. The node
// returns when an operator has declared what the disk is.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Cluster, binaryDirectory, run, until } from './support/cluster.mjs';

const disk = (cluster, node) => path.join(cluster.data, `node${node}`);
const conclaved = (...args) => run(path.join(binaryDirectory, 'conclaved'), args);
const text = (cluster, node) => fs.readFileSync(path.join(cluster.data, `node${node}.log`), 'utf8');

// Restores files as in a snapshot of the block device: the same inodes with the earlier content.
function putBack(from, to) {
  for (const entry of fs.readdirSync(to, { withFileTypes: true })) {
    const [old, now] = [path.join(from, entry.name), path.join(to, entry.name)];
    if (!fs.existsSync(old)) fs.rmSync(now, { recursive: true });
    else if (entry.isDirectory()) putBack(old, now);
    else if (entry.isFile()) fs.writeFileSync(now, fs.readFileSync(old));
  }
}

// Copies the whole disk at one moment while its node runs.
async function snapshot(cluster, node, to) {
  process.kill(cluster.pid(node), 'SIGSTOP');
  fs.cpSync(disk(cluster, node), to, { recursive: true });
  process.kill(cluster.pid(node), 'SIGCONT');
  await cluster.is('healthy');
}

async function vote(cluster, poll) {
  await cluster.json(['poll', 'open', poll, '--title', poll, '--question', 'q,title=Well?', '--for', '1h']);
  return () => cluster.json(['vote', poll, 'q=yes', '--yes']);
}

// Starts a node that cannot take part in the cluster, so do not wait for that.
async function start(cluster, node) {
  const waits = cluster.waitSeconds;
  cluster.waitSeconds = 1;
  await cluster.local('restart', String(node)).catch(() => {}); // the node may have ended already, or no write is committed
  cluster.waitSeconds = waits;
}

test('disks that were restored', { timeout: 900_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const copy = path.join(cluster.directory, 'copy');
  const kept = path.join(cluster.directory, 'kept');

  // A copy by cp, rsync or a backup program. No other node is left that could notice it, so the
  // acknowledged ballot would be lost.
  await t.test('a copy made while the node ran does not start', async (t) => {
    const cast = await vote(cluster, 'copied');
    await snapshot(cluster, 2, copy);
    if (fs.statSync(path.join(copy, 'log/data.mdb')).birthtimeMs === 0) return t.skip('the file system keeps no creation times');
    await cluster.local('kill', '3');
    await cast(); // decided by nodes 1 and 2
    await cluster.local('kill', '2');
    await cluster.local('kill', '1');
    fs.renameSync(disk(cluster, 2), kept);
    fs.renameSync(copy, disk(cluster, 2));
    await start(cluster, 3);
    const { status, error } = await conclaved('--node-id', '2', '--data-dir', disk(cluster, 2));
    assert.equal(status, 2, error);
    assert.match(error, /is a copy of the data directory of a node that ran, or that was killed/);
    assert.match(error, /`conclaved copied running \S+`.*`conclaved copied stopped \S+`/);
    assert.equal((await cluster.conclave(['ballot', 'list', 'copied', '--timeout', '2s'])).status, 5, 'nothing is decided');

    // The operator declares that the disk is a copy of a running node's. Together with node 1 there is a majority, and node 1 has
    // everything that was acknowledged.
    assert.match((await conclaved('copied', 'running', disk(cluster, 2))).out, /its log is discarded/);
    assert.match((await conclaved('copied', 'stopped', disk(cluster, 2))).error, /its log was already discarded/);
    await cluster.local('restart', '1');
    await start(cluster, 2);
    await cluster.is('healthy');
    assert.equal((await cluster.json(['ballot', 'list', 'copied'], { endpoints: cluster.endpoint(2) })).items.length, 1);
    fs.rmSync(kept, { recursive: true });
  });

  await t.test('a copy made after the node had ended works', async () => {
    await cluster.local('kill', '2');
    fs.cpSync(disk(cluster, 2), copy, { recursive: true });
    fs.rmSync(disk(cluster, 2), { recursive: true });
    fs.renameSync(copy, disk(cluster, 2));
    const made = await conclaved('copied', 'stopped', disk(cluster, 2));
    assert.equal(made.status, 0, made.error);
    await cluster.local('restart', '2');
    await cluster.is('healthy');
  });

  await t.test('a snapshot is refused by the nodes that know how long the log was', async () => {
    const cast = await vote(cluster, 'snapshot');
    await snapshot(cluster, 2, copy);
    await cast();
    // Let another node lead, because a leader learns of each acknowledgement at once.
    if (await cluster.leader() === 2) await cluster.transferLeadership(1);
    await cluster.json(['member', 'update', 'chair', '--name', 'Somebody']);
    await cluster.local('kill', '2');
    putBack(copy, disk(cluster, 2));
    await start(cluster, 2);
    await until('it is refused', async () => /node 2 had entry \d+ in term \d+ and comes back with \d+ in term \d+/.test(text(cluster, 2)));
    const { nodes } = await cluster.status();
    assert.match(nodes[1].why, /takes no part: node 2 had entry .* run `conclaved copied running`/);

    await cluster.local('stop', '2');
    assert.equal((await conclaved('copied', 'running', disk(cluster, 2))).status, 0);
    await start(cluster, 2);
    await cluster.is('healthy');
    assert.equal((await cluster.json(['ballot', 'list', 'snapshot'], { endpoints: cluster.endpoint(2) })).items.length, 1);
    fs.rmSync(copy, { recursive: true });
  });

  // The second way to lose a ballot: the node has been restarted since the snapshot.
  await t.test('a snapshot from before a restart is refused by the nodes that saw the restart', async () => {
    const cast = await vote(cluster, 'restarted');
    await snapshot(cluster, 2, copy);
    await cluster.local('restart', '2');
    await cluster.is('healthy');
    await cluster.local('kill', '3');
    await cast(); // decided by nodes 1 and 2
    await cluster.local('kill', '2');
    await cluster.local('kill', '1');
    fs.cpSync(disk(cluster, 2), kept, { recursive: true });
    putBack(copy, disk(cluster, 2));
    await start(cluster, 2);
    await start(cluster, 3);
    await until('node 3 refuses it', async () => /there are two copies of the disk of node 2/.test(text(cluster, 2)));
    assert.equal((await cluster.conclave(['ballot', 'list', 'restarted', '--timeout', '2s'])).status, 5, 'nothing is decided');
    await cluster.local('stop', '2');
    putBack(kept, disk(cluster, 2)); // the latest disk
    await cluster.local('restart', '1');
    await cluster.local('restart', '2');
    await cluster.is('healthy');
    assert.equal((await cluster.json(['ballot', 'list', 'restarted'])).items.length, 1);
  });
});

test('mistakes that `conclaved copied` refuses', async () => {
  for (const words of [[], ['running'], ['sometime', '/'], ['running', '/', '/'], ['running', '/nowhere']]) {
    const { status, error } = await conclaved('copied', ...words);
    assert.equal(status, 2, words.join(' '));
    assert.match(error, /^conclaved: /);
  }
  assert.match((await conclaved('copied', '--help')).out, /^usage: conclaved copied running\|stopped NODE/);
});
