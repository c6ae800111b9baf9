// Tests the transparency log after all founding nodes were replaced: receipts, a witness, an audit,
// an export and an archive can each be verified with only the cluster's id. A cluster whose
// founding nodes were replaced under an earlier state machine version cannot make receipts, until a
// chair signs the new signers.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { StoredCluster } from '../releases/support/reopen.mjs';
import { changeAll } from './support/changes.mjs';
import { binaryDirectory, Cluster, run, sourceDirectory, until } from './support/cluster.mjs';
import { Drill, JoiningNode } from './support/drill.mjs';
import { HOLD, versionOf } from './support/versions.mjs';

class Record {
  constructor(t, cluster) {
    Object.assign(this, { t, cluster, joined: {}, drill: new Drill(cluster) });
    this.drill.endpoints = [1, 2, 3].map((node) => cluster.endpoint(node));
    this.receipts = path.join(cluster.directory, 'receipts');
  }

  ok(...args) { return this.drill.ok(...args); }

  // Verifies without a server. Only the id identifies the cluster.
  async verify(file, ...more) {
    return run(path.join(binaryDirectory, 'conclave'), ['verify', file, '--cluster', this.id, '--json', ...more]);
  }

  async prove(poll, name) {
    const file = path.join(this.cluster.directory, `${name}.tlog-proof`);
    await this.ok('receipt', poll, 'chair', '--out', file, '--timeout', '30s');
    const proven = await this.verify(file);
    assert.equal(proven.status, 0, proven.error);
    return { file, ...JSON.parse(proven.out) };
  }

  async vote(poll) {
    await this.ok('poll', 'open', poll, '--title', poll, '--question', 'q,title=Q?', '--for', '1h');
    await this.ok('vote', poll, 'q=yes', '--yes', '--no-receipt');
  }

  // Replaces a failed node as docs/operating/NODES.md describes.
  async replace(dead, id) {
    const node = new JoiningNode(this.t, this.cluster, id);
    this.joined[id] = node;
    await this.drill.commitAll();
    await this.cluster.local('kill', String(dead));
    await this.ok('cluster', 'replace', String(dead), String(id), '--peer', node.peer, '--client', node.client);
    node.start('--join', node.ticket);
    this.drill.endpoints.push(node.client);
    this.drill.endpoints = this.drill.endpoints.filter((endpoint) => endpoint !== this.cluster.endpoint(dead));
  }

  async replaceAll() {
    await this.replace(1, 4);
    await this.drill.seated('2:voter 3:voter 4:voter');
    await this.replace(2, 5);
    await this.drill.seated('3:voter 4:voter 5:voter');
    await this.replace(3, 6);
    await this.drill.seated('4:voter 5:voter 6:voter');
  }
}

test('all founding nodes are replaced', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const record = new Record(t, cluster);
  record.id = (await cluster.json(['cluster', 'show'])).cluster;
  await record.vote('before');
  const before = await record.prove('before', 'before');
  assert.equal(before.signer_set, '0');
  const watching = path.join(cluster.directory, 'watching');
  await record.ok('witness', watching, '--once');

  await record.replaceAll();
  await record.vote('after');
  const after = await record.prove('after', 'after');
  assert.ok(Number(after.signer_set) >= 3, `signer set ${after.signer_set}`);
  assert.equal(after.signers_by_chair, null);
  assert.ok(after.cosigners.every(({ node }) => Number(node) >= 4), JSON.stringify(after.cosigners));
  assert.equal((await record.verify(before.file)).status, 0);
  assert.equal((await record.verify(after.file, '--anchor', before.file)).status, 0);
  assert.equal(JSON.parse((await record.verify(before.file, '--anchor', after.file)).out).before_anchor, true);
  await record.ok('poll', 'close', 'after', '--yes');
  await record.ok('decision', 'check', 'after/q', '--anchor', before.file);
  assert.equal(fs.statSync(path.join(record.joined[4].directory, 'node.key')).mode & 0o777, 0o600);

  await t.test('a witness continues after the change, also when it is restarted', async () => {
    assert.match(await record.ok('witness', watching, '--once'), /cosigned/);
    await record.vote('later');
    await record.prove('later', 'later');
    assert.match(await record.ok('witness', watching, '--once'), /cosigned/);
  });

  await t.test('an audit compares old and new receipts with the log', async () => {
    fs.mkdirSync(record.receipts);
    for (const { file } of [before, after]) fs.copyFileSync(file, path.join(record.receipts, path.basename(file)));
    assert.match(await record.ok('audit', '--receipts', record.receipts), /2 receipts, all in the log/);
  });

  await t.test('an export and a backup can be verified with the id', async () => {
    const file = path.join(cluster.directory, 'all.jsonl');
    await record.ok('export', '--out', file);
    assert.match(await record.ok('verify', '--export', file, before.file, after.file, '--cluster', record.id), /a majority of the nodes has signed/);
    const backup = path.join(cluster.directory, 'all.backup');
    await record.ok('backup', 'save', backup);
    await record.ok('backup', 'verify', backup, '--cluster', record.id);
    for (const [name, pattern] of [[file, /^checkpoint|notices/], [backup, /^proof/]]) {
      const { count, places, missed } = await changeAll(name, (changed) => run(path.join(binaryDirectory, 'conclave'), ['verify', '--export', changed]), pattern);
      assert.deepEqual(missed, []);
      assert.ok(places.some((place) => place.includes('.links[')), 'there are links to the signers');
      t.diagnostic(`${path.basename(name)}: ${count} changes in checkpoints, links and notices, each named`);
    }
  });

  await t.test('a forged chain of signer sets proves nothing', async () => {
    const lines = fs.readFileSync(after.file, 'utf8').split('\n');
    const extra = Buffer.from(lines[1].slice('extra '.length), 'base64');
    extra[extra.length - 1] ^= 1; // the last signature of the last link
    lines[1] = `extra ${extra.toString('base64')}`;
    const forged = path.join(cluster.directory, 'forged.tlog-proof');
    fs.writeFileSync(forged, lines.join('\n'));
    const result = await record.verify(forged);
    assert.equal(result.status, 1);
    assert.match(result.error, /signature of signer set \d+ does not verify/);
  });

  await t.test('somebody else\'s verifier, written from docs/reference/RECORD.md, agrees', async () => {
    const program = path.join(cluster.directory, 'receipt');
    const built = await run('go', ['build', '-o', program, path.join(sourceDirectory, 'tests/process/record/receipt.go')],
      { environment: { GO111MODULE: 'off', GOPATH: '/usr/share/gocode', GOCACHE: path.join(cluster.directory, 'go') } });
    assert.equal(built.status, 0, built.error);
    const both = await run(program, [record.id, before.file, after.file]);
    assert.equal(both.status, 0, both.out);
    assert.match(both.out, new RegExp(`proven, signer set 0\n.*proven, signer set ${after.signer_set}\n`));
    const forged = await run(program, [record.id, path.join(cluster.directory, 'forged.tlog-proof')]);
    assert.match(forged.out, /an endorsement does not verify/);
    assert.equal(forged.status, 1);
  });

  await t.test('old entries can be archived', async () => {
    await record.ok('cluster', 'archive', '--before', before.index);
    const node = record.joined[6];
    await until('the node has learned of it', async () => {
      const shown = await cluster.conclave(['cluster', 'show', '--json', '--stale'], { endpoints: node.client });
      return JSON.parse(shown.out).archive_before === before.index;
    });
    await node.stop();
    const result = await run(path.join(binaryDirectory, 'conclaved'), ['archive', '--before', before.index, node.directory]);
    assert.equal(result.status, 0, `${result.out}${result.error}`);
    node.start();
    await record.drill.seated('4:voter 5:voter 6:voter');
  });
});

// Starts a cluster whose founding nodes were replaced under an earlier version. It cannot make
// receipts and waits for a chair's signature.
async function withoutReceipts(t) {
  const cluster = new StoredCluster(t, 'signers-3');
  const record = new Record(t, cluster);
  const nodes = [4, 5, 6].map((id) => new JoiningNode(t, cluster, id));
  for (const node of nodes) {
    node.environment = { ...cluster.environment, ...HOLD };
    node.start();
  }
  record.drill.endpoints = nodes.map(({ client }) => client);
  cluster.endpoints = () => record.drill.endpoints.join();
  await record.drill.seated('4:voter 5:voter 6:voter');
  assert.equal(await versionOf(cluster), 3);
  record.id = (await cluster.json(['status'])).cluster;
  const before = { file: cluster.file('before.tlog-proof') };
  await until('the nodes say that nothing becomes final', async () => /no checkpoint becomes final/.test(await record.ok('status')));

  // Under this version `operator` is a role like any other word.
  const operatorKey = cluster.file('ops.key');
  await record.drill.refused(6, /"ops" has the role operator/, 'cluster', 'upgrade');
  await record.ok('cluster', 'upgrade', '--keep-operators');
  await until('all keys are on the record', async () => {
    const { next } = JSON.parse(await record.ok('cluster', 'signers', '--json'));
    return next.map(([node]) => node).join() === '4,5,6';
  });
  assert.match(await record.ok('cluster', 'signers'), /Too few signers are left/);
  return { cluster, record, before, operatorKey };
}

test('founding nodes that were replaced under an earlier version', { timeout: 600_000 }, async (t) => {
  const { record, before } = await withoutReceipts(t);
  await record.ok('cluster', 'signers', '--renew');
  const after = await record.prove('after', 'after');
  assert.equal(after.signers_by_chair, 'chair');
  assert.match((await record.verify(after.file, '--anchor', before.file)).error, /CONCLAVE_CHAIR_KEY/);
  assert.equal((await record.verify(after.file, '--anchor', before.file, '--chair-key', path.join(record.cluster.data, 'chair.key'))).status, 0);
  assert.equal((await record.verify(before.file)).status, 0);
  await until('the cluster is well', async () => /: healthy/.test(await record.ok('status')));
});

// The cluster's id proves only the first key of the first chair. To trust a later key, a user names
// it in every command that checks the nodes' signatures.
test('an operator without a vote renews the signers with a later key', { timeout: 600_000 }, async (t) => {
  const { cluster, record, operatorKey } = await withoutReceipts(t);
  await record.ok('member', 'update', 'ops', '--status', 'applicant');
  await record.ok('member', 'rotate-key', '--key', operatorKey);
  const renewed = await record.ok('cluster', 'signers', '--renew', '--key', operatorKey);
  const file = path.join(cluster.directory, 'after.tlog-proof');
  const backup = path.join(cluster.directory, 'all.backup');
  const kept = path.join(cluster.directory, 'kept');
  const ask = (words, environment = {}) => cluster.conclave(words,
    { endpoints: record.drill.endpoints.join(','), directory: cluster.directory, environment: { CONCLAVE_RECEIPTS: kept, ...environment } });
  const commands = [
    ['receipt', 'after', 'chair', '--out', file, '--timeout', '30s'],
    ['verify', file, '--cluster', record.id],
    ['audit', '--receipts', cluster.directory],
    ['witness', path.join(cluster.directory, 'watching'), '--once'],
    ['backup', 'save', backup],
  ];
  const refused = await ask(commands[0]);
  assert.equal(refused.status, 1, refused.out);
  assert.match(refused.error, /the signature of the member "ops": set CONCLAVE_CHAIR_KEY to their key/);

  const [key] = (await record.ok('key', 'show', '--key', operatorKey)).match(/ed25519:[\w-]+/);
  assert.ok(renewed.includes(`CONCLAVE_CHAIR_KEY=${key}`), renewed);
  const trusting = { CONCLAVE_CHAIR_KEY: key };
  for (const words of commands) {
    const result = await ask(words, trusting);
    assert.equal(result.status, 0, `conclave ${words.join(' ')}: ${result.out}${result.error}`);
  }
  await record.ok('backup', 'verify', backup, '--cluster', record.id); // this command has the key itself
  const vote = await ask(['vote', 'after', 'q=no', '--yes', '--timeout', '30s'], trusting);
  assert.match(vote.out, /^receipt .*\.tlog-proof$/m, vote.error);
  assert.match((await ask(['decision', 'check', 'after/q'])).error, /signers of the remembered trust anchor/);
  assert.equal((await ask(['status'], { CONCLAVE_CHAIR_KEY: 'chair' })).status, 2);
});
