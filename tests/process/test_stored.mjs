// Tests that data stored by earlier builds can be read. The data directories in stored/*.tar.* are
// started as they are. stored/make.mjs describes their history: two of three nodes were killed with
// kill -9. The .json file beside each archive has the expected content, counted by hand. It is
// checked under the stored state machine version, and again after the cluster has raised that. If the
// archive has the chair's key, the cluster goes on, and its backup is restored.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import test from 'node:test';
import { fileURLToPath } from 'node:url';
import { Connection } from '../chaos/lib/rpc.mjs';
import { callPatiently } from './support/chair.mjs';
import { binaryDirectory, Cluster, until } from './support/cluster.mjs';
import { commandsOf } from './support/recount.mjs';
import { awaitRaise, HOLD, LATEST_VERSION, versionOf } from './support/versions.mjs';

const stored = fileURLToPath(new URL('stored', import.meta.url));
const WEEK_MS = 7 * 86_400_000;
const POLICIES_OF_VERSION_4 = ['approval 1', 'ranked 1', 'ranked-election 1', 'seats 1']; // a raise adds them
const ARCHIVE = /\.tar\.[gx]z$/;

// The nodes of an archive, with their disks.
class StoredCluster extends Cluster {
  constructor(t, archive, expected) {
    super();
    this.nodes = 3;
    this.all = expected.nodes ?? [1, 2, 3];
    this.portBase = expected.portBase;
    this.processes = [];
    this.directory = fs.mkdtempSync('/tmp/conclave-test-');
    this.data = path.join(this.directory, path.basename(archive).replace(ARCHIVE, ''));
    execFileSync('tar', ['--extract', '--file', archive, '--directory', this.directory]);
    // Two nodes were copied after kill -9. From version 4 on, such a copy must be declared as one
    // of a stopped node.
    for (const node of this.all.map((number) => path.join(this.data, `node${number}`))) {
      if (fs.existsSync(path.join(node, 'log/place'))) execFileSync(path.join(binaryDirectory, 'conclaved'), ['copied', 'stopped', node]);
    }
    t.after(() => this.stop());
  }

  start(directory = this.data, nodes = this.all, ...more) {
    for (const node of nodes) {
      const log = fs.openSync(path.join(directory, `node${node}.log`), 'a');
      const started = spawn(path.join(binaryDirectory, 'conclaved'), ['--node-id', String(node), '--data-dir', path.join(directory, `node${node}`), ...more],
        { stdio: ['ignore', log, log], env: { ...process.env, ...this.environment } });
      fs.closeSync(log);
      this.processes.push({ started, ended: new Promise((resolve) => started.on('exit', resolve)) });
    }
    return this.is('healthy');
  }

  // Asks a node itself, because the command line reads no cluster below version 7.
  async call(method, params = {}) {
    const connection = new Connection(net.connect({ host: '127.0.0.1', port: this.portBase + 101 }));
    return callPatiently(connection, method, params).finally(() => connection.close());
  }

  async end() {
    for (const { started, ended } of this.processes.splice(0)) {
      started.kill('SIGTERM');
      await ended;
    }
  }

  async stop() {
    await this.end();
    fs.rmSync(this.directory, { recursive: true, force: true });
  }
}

// Checks all decisions except for those of one poll.
async function expectTallies(cluster, { tallies }, without = null) {
  for (const [place, words] of Object.entries(tallies)) {
    const [poll, question] = place.split('/');
    if (poll === without) continue;
    const { questions } = await cluster.call('tally', { poll, question });
    const [{ verdict, ballots, roll }] = questions;
    assert.equal(`${verdict.outcome}: ${verdict.text}; ${ballots} of ${roll.heads} ballots`, words, place);
  }
}

async function expectContent(cluster, expected) {
  const items = async (method) => (await cluster.call(method)).items;
  assert.deepEqual((await items('member.list')).map(({ id, status }) => (status === 'active' ? id : `${id} ${status}`)), expected.members);
  assert.deepEqual((await items('proposal.list')).map(({ id, stage, revision }) => `${id} ${stage} ${revision}`), expected.proposals);
  assert.deepEqual((await items('policy.list')).map(({ id, version }) => `${id} ${version}`), expected.policies);
  await expectTallies(cluster, expected);
}

// Returns the parts of `now` that `before` has too, because a later release may add fields.
function restrict(now, before) {
  if (now === null || before === null || typeof now !== 'object' || typeof before !== 'object') return now;
  if (Array.isArray(now)) return now.map((element, i) => restrict(element, before[i]));
  return Object.fromEntries(Object.keys(before).map((key) => [key, restrict(now[key], before[key])]));
}

// Checks that commands print what they printed when the archive was made, except for the applied index and a meeting's next time.
async function expectPrinted(cluster) {
  const file = path.join(cluster.data, 'printed.json');
  for (const [words, before] of fs.existsSync(file) ? JSON.parse(fs.readFileSync(file, 'utf8')) : []) {
    delete before['applied' in before ? 'applied' : 'index'];
    if (words[0] === 'meeting') delete before.next;
    const now = await cluster.json(words);
    // Releases left a meeting off the to-do list until its last week.
    if (words[0] === 'todo') now.items = now.items.filter(({ kind, due }) => kind !== 'meeting' || Number(due) < Date.now() + WEEK_MS);
    if (words[0] === 'todo') now.items = now.items.filter(({ kind }) => kind !== 'notices'); // that of the raise
    assert.deepEqual(restrict(now, before), before, `conclave ${words.join(' ')}`);
  }
}

// Checks that `decision check` proves each decision, except for those of one poll. None of them was superseded.
async function expectInForce(cluster, { tallies }, without = null) {
  for (const [place, words] of Object.entries(tallies).filter(([place]) => place.split('/')[0] !== without)) {
    const check = (...more) => cluster.conclave(['decision', 'check', place, '--json', '--timeout', '60s', ...more]);
    const unnamed = await check();
    const [winner] = unnamed.status === 13 ? JSON.parse(unnamed.out).winners : [];
    const { status, error } = winner ? await check('--winner', winner) : unnamed;
    assert.equal(status, words.startsWith('passed') ? 0 : 10, `${place}: ${error}`);
  }
}

for (const file of fs.readdirSync(stored).filter((entry) => ARCHIVE.test(entry))) {
  const archive = path.join(stored, file);
  const expected = JSON.parse(fs.readFileSync(archive.replace(ARCHIVE, '.json'), 'utf8'));
  test(`the content of ${file} can be read, and the cluster works`, { timeout: 1_500_000 }, async (t) => {
    const cluster = new StoredCluster(t, archive, expected);
    cluster.environment = HOLD;
    await cluster.start();
    await until('the poll that was open closes', async () => (await cluster.call('poll.get', { id: expected.closesItself })).state === 'closed');
    await expectContent(cluster, expected);
    assert.equal(await versionOf(cluster), expected.rules ?? 2);
    const seats = (await cluster.json(['cluster', 'status'])).nodes.map(({ node, seat }) => `${node} ${seat}`);
    assert.deepEqual(seats, expected.seats ?? ['1 voter', '2 voter', '3 voter']);

    // The log is the one that was signed at that time, and every old receipt belongs to it.
    const whole = path.join(cluster.directory, 'record');
    const receipts = fs.readdirSync(path.join(cluster.data, 'receipts')).map((name) => path.join(cluster.data, 'receipts', name));
    assert.equal(receipts.length, expected.receipts);
    await cluster.json(['export', '--out', whole]);
    const verified = await cluster.json(['verify', '--export', whole, ...receipts], { endpoints: '127.0.0.1:1' });
    assert.deepEqual({ leaves: Number(verified.leaves), receipts: Number(verified.receipts), decisions: Number(verified.decisions), refused: Number(verified.refused) },
      { leaves: expected.leaves, receipts: expected.receipts, decisions: Object.keys(expected.tallies).length, refused: expected.refused?.length ?? 0 });
    const backup = path.join(cluster.data, 'hive.backup');
    if (expected.backup) {
      const saved = receipts.filter((file) => path.basename(file).split('.')[0] !== expected.backup.lacksPoll);
      const proven = await cluster.json(['backup', 'verify', backup, ...saved], { endpoints: '127.0.0.1:1' });
      assert.deepEqual({ leaves: Number(proven.leaves), receipts: Number(proven.receipts) }, { leaves: expected.backup.leaves, receipts: expected.backup.receipts });
      const { head, polls } = await cluster.json(['backup', 'inspect', backup], { endpoints: '127.0.0.1:1' });
      assert.deepEqual([polls, head.cluster === verified.cluster], [expected.backup.polls, expected.backup.ofThisCluster]);
    }
    const kinds = {};
    const refused = [];
    for (const { kind, code } of commandsOf(fs.readFileSync(whole, 'utf8'))) {
      if (code !== 'ok') refused.push(`${kind} ${code}`);
      kinds[kind] = (kinds[kind] ?? 0) + 1;
    }
    assert.deepEqual([kinds, refused], [expected.commands, expected.refused ?? []]);
    assert.equal(new Set(await cluster.digests()).size, 1);

    await cluster.end();
    cluster.environment = {};
    await cluster.start();
    await awaitRaise(cluster);
    const corrects = expected.policies.includes('seats 1'); // version 8 takes the listed order out of this policy
    const policies = [...new Set([...expected.policies, ...POLICIES_OF_VERSION_4])].map((each) => (corrects && each === 'seats 1' ? 'seats 2' : each));
    await expectContent(cluster, { ...expected, policies: policies.sort() });
    await expectPrinted(cluster);
    const raised = path.join(cluster.directory, 'raised');
    await cluster.json(['export', '--out', raised]);
    const again = await cluster.json(['verify', '--export', raised, ...receipts], { endpoints: '127.0.0.1:1' });
    assert.deepEqual([again.receipts, again.decisions], [verified.receipts, verified.decisions]);
    assert.equal(new Set(await cluster.digests()).size, 1);
    if (!fs.existsSync(path.join(cluster.data, 'chair.key'))) return;

    await cluster.json(['poll', 'open', 'after', '--title', 'After', '--for', '1h', '--question', 'q,policy=simple-majority,title=Does it go on?']);
    await cluster.json(['vote', 'after', 'q=yes', '--yes']);
    await cluster.json(['poll', 'close', 'after', '--yes']);
    const roll = expected.members.filter((member) => !member.includes(' ')).length;
    await expectTallies(cluster, { tallies: { ...expected.tallies, 'after/q': `no_quorum: quorum 1/${roll} >= 1/2 of heads: no; 1 of ${roll} ballots` } });
    await expectPrinted(cluster);
    await expectInForce(cluster, expected);
    assert.equal(new Set(await cluster.digests()).size, 1);

    if (!expected.backup) return;
    await cluster.end();
    const restored = path.join(cluster.directory, 'restored');
    await cluster.json(['restore', backup, '--out', restored, ...[1, 2, 3].flatMap((node) => ['--node', `${node}=127.0.0.1:${cluster.portBase + node},${cluster.endpoint(node)}`])]);
    await cluster.start(restored, [1, 2, 3], '--bootstrap', path.join(restored, 'genesis'), '--restore', backup);
    await expectTallies(cluster, expected, expected.backup.lacksPoll);
    if (expected.rules >= 4) await expectInForce(cluster, expected, expected.backup.lacksPoll);
    assert.equal(await versionOf(cluster), LATEST_VERSION);
    assert.equal(new Set(await cluster.digests()).size, 1);
  });
}
