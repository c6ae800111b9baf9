// Tests a node that takes every signature for valid (conclaved-without-signatures), as a follower and
// as the leader. A stranger's command in the chair's name has no effect on the other nodes. They name
// the node and go on, and the log can be verified.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Cluster, binaryDirectory, until } from './support/cluster.mjs';

const honest = [1, 2];

async function metric(cluster, node, name) {
  const lines = (await cluster.http(node, '/metrics')).text.split('\n').filter((line) => line.startsWith(name));
  assert.notEqual(lines.length, 0, name);
  return lines.reduce((sum, line) => sum + Number(line.split(' ')[1]), 0);
}

// Starts three nodes, of which node 3 lies. Returns the cluster, and a function that sends the forgery to node 3.
async function start(t) {
  const cluster = await Cluster.start(t, 3);
  const programs = path.join(cluster.directory, 'bin');
  fs.mkdirSync(programs);
  fs.symlinkSync(path.join(binaryDirectory, 'conclaved-without-signatures'), path.join(programs, 'conclaved'));
  fs.symlinkSync(path.join(binaryDirectory, 'conclave'), path.join(programs, 'conclave'));
  await cluster.local('stop', '3');
  cluster.programs = programs;
  await cluster.local('restart', '3');
  cluster.programs = binaryDirectory;
  const [key, zed] = ['stranger', 'zed'].map((name) => path.join(cluster.directory, `${name}.key`));
  assert.equal((await cluster.conclave(['key', 'new', 'chair', '--key', key])).status, 0);
  assert.equal((await cluster.conclave(['key', 'new', 'zed', '--key', zed])).status, 0);
  const forge = () => cluster.conclave(['member', 'admit', 'zed', '--public-key', zed, '--role', 'chair', '--timeout', '10s'],
    { key, endpoints: cluster.endpoint(3) });
  return { cluster, forge };
}

// Expects the honest nodes to name node 3 and to work, without the stranger. Returns the export.
async function expectUnharmed(cluster) {
  const options = { endpoints: honest.map((node) => cluster.endpoint(node)).join(',') };
  const status = await until('node 3 is named', async () => {
    const { out } = await cluster.conclave(['status'], options);
    return /sent forged commands \(\d+, says node [12]\)/.test(out) && /degraded/.test(out) && await cluster.status();
  });
  assert.match(status.nodes[2].why, /^sent forged commands/);
  assert.doesNotMatch(JSON.stringify(status.nodes.slice(0, 2).map((node) => node.why)), /forged|quarantine/);
  await until('the metric names node 3', async () =>
    await metric(cluster, 1, 'conclave_peer_forgeries{peer="3"}') + await metric(cluster, 2, 'conclave_peer_forgeries{peer="3"}') > 0);
  await cluster.json(['cluster', 'set', '--reads', 'public'], options);
  for (const node of honest) {
    const members = await cluster.json(['member', 'list'], { endpoints: cluster.endpoint(node) });
    assert.doesNotMatch(JSON.stringify(members), /zed/);
  }
  const file = path.join(cluster.directory, 'export');
  assert.equal((await cluster.conclave(['export', '--out', file], options)).status, 0);
  const verified = await cluster.conclave(['verify', '--export', file], options);
  assert.equal(verified.status, 0, verified.out + verified.error);
  return fs.readFileSync(file, 'utf8');
}

const logs = (cluster) => honest.map((node) => fs.readFileSync(path.join(cluster.data, `node${node}.log`), 'utf8')).join('');

test('a follower forwards a forgery', { timeout: 600_000 }, async (t) => {
  const { cluster, forge } = await start(t);
  await cluster.transferLeadership(1);
  const answer = await forge();
  assert.notEqual(answer.status, 0);
  await expectUnharmed(cluster);
  assert.match(logs(cluster), /forged command.*peer=3/);
});

test('the leader proposes and accepts a forgery', { timeout: 600_000 }, async (t) => {
  const { cluster, forge } = await start(t);
  await until('the leader has proposed the forgery', async () => {
    await cluster.transferLeadership(3);
    return (await forge()).status === 0;
  });
  assert.match(await expectUnharmed(cluster), /"bad_signature"/);
  assert.match(logs(cluster), /a leader has proposed a forged command.*peer=3/);
  await until('node 3 is quarantined', async () => (await cluster.status()).nodes[2].status?.record.diverged);

  // A rebuild refuses the forgery again. It checks no other signature, unless the node stopped before a checkpoint was final.
  await until('a rebuild with one check', async () => {
    await cluster.local('stop', '1');
    fs.rmSync(path.join(cluster.data, 'node1/state'), { recursive: true });
    await cluster.local('restart', '1');
    const checks = (when) => metric(cluster, 1, `conclave_signature_checks_total{when="${when}"}`);
    return await checks('applying') === 1 && await checks('ahead') === 0;
  });
  await cluster.json(['cluster', 'set', '--reads', 'public'], { endpoints: cluster.endpoint(1) });
  await until('nodes 1 and 2 have the same state', async () => {
    const { nodes } = await cluster.status();
    return nodes[0].up && nodes[0].status.digest === nodes[1].status?.digest;
  });
});

test('a chair chooses who checks ballots', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const output = async (...args) => (await cluster.conclave([...args, '--timeout', '60s'])).out;
  assert.match(await output('cluster', 'show'), /ballot checks +every node/);
  assert.equal((await cluster.conclave(['cluster', 'set', '--ballot-checks', 'nobody'])).status, 2);
  assert.match(await output('cluster', 'set', '--ballot-checks', 'receiver'), /a single node can forge ballots/);
  assert.match(await output('cluster', 'show'), /ballot checks +receiver only/);
  await until('status shows the setting', async () => /only the receiving node checks a ballot/.test(await output('status')));
});
