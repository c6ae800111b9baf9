// Tests archive files: each node moves old log entries to them while people vote, but only entries that the log allows to archive. The
// answers to all requests stay the same: exports, receipts, a rebuilt state, and a joining node. A move that was killed is continued later.
// Without its archive files the cluster still decides, and a request that needs a missing file gets an error with its name.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { binaryDirectory, Cluster, inParallel, run, until } from './support/cluster.mjs';

const conclaved = path.join(binaryDirectory, 'conclaved');
const voterCount = 12;
const width = 4; // concurrent command lines
const choices = ['yes', 'no', 'abstain'];
const entriesOf = (text) => text.split('\n').filter((line) => line.startsWith('{"schema":"conclave.entry.v1"'));

test('archiving on one node after the other while members vote', { timeout: 1_500_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const directory = (name) => path.join(cluster.directory, name);
  const nodeDirectory = (id) => path.join(cluster.data, `node${id}`);
  const archives = (id) => path.join(nodeDirectory(id), 'archive');
  const conclave = async (status, args, options) => {
    const result = await cluster.conclave(args, { directory: cluster.directory, ...options });
    assert.equal(result.status, status, `conclave ${args.join(' ')}: exit ${result.status}\n${result.out}${result.error}`);
    return result;
  };
  const archive = async (status, ...args) => {
    const result = await run(conclaved, ['archive', ...args], { directory: cluster.directory });
    assert.equal(result.status, status, `conclaved archive ${args.join(' ')}: exit ${result.status}\n${result.out}${result.error}`);
    return result;
  };
  const healthy = () => until('the cluster is well', async () => (await cluster.status()).health === 'healthy');
  const signed = () => until('all nodes have a final checkpoint that covers it', async () => (await cluster.status()).nodes.every(({ status }) => status?.record.final === status?.record.size));
  const exported = async () => (await conclave(0, ['export'])).out;
  // The chair allows the archiving. Waits until every running node has applied that.
  const allow = async (before) => {
    const { index } = await cluster.json(['cluster', 'archive', '--before', String(before)]);
    await until('all nodes have applied it', async () => (await cluster.status()).nodes.every(({ up, status }) => !up || Number(status.applied) >= Number(index)));
  };

  const voters = await inParallel(Array.from({ length: voterCount }, (_, i) => `voter-${i}`), width, async (id) => ({ id, key: await cluster.admit(id) }));
  await conclave(0, ['poll', 'open', 'lunch', '--title', 'lunch', '--for', '2h', '--question', 'q,policy=simple-majority,title=Shall we?']);
  await conclave(0, ['poll', 'open', 'breakfast', '--title', 'breakfast', '--for', '2h', '--question', 'q,policy=simple-majority,title=Shall we?']);
  await conclave(0, ['vote', 'breakfast', 'q=yes', '--yes'], { key: voters[0].key });
  const vote = async (i) => {
    const voter = voters[i % voterCount];
    return cluster.json(['vote', 'lunch', `q=${choices[(i + Math.floor(i / voterCount)) % 3]}`, '--yes', '--why', `q=Reason number ${i}, at some length, so that there is something to move.`, '--timeout', '100s'],
      { key: voter.key, environment: i < voterCount ? { CONCLAVE_RECEIPTS: directory('receipts') } : {} });
  };
  await inParallel(Array.from({ length: 8 * voterCount }, (_, i) => i), width, vote);
  await until('all receipts', async () => (await cluster.conclave(['receipt', '--pending'], { environment: { CONCLAVE_RECEIPTS: directory('receipts') } })).status === 0);
  const oldId = fs.readdirSync(directory('receipts'))[0];
  const receipts = fs.readdirSync(directory(`receipts/${oldId}`)).filter((name) => name.endsWith('.tlog-proof')).map((name) => path.join(directory(`receipts/${oldId}`), name));
  assert.equal(receipts.length, voterCount);
  const first = entriesOf(await exported());
  await signed();
  const before = first.length - 5; // the first entry that stays in the log

  await t.test('mistakes that it refuses', async () => {
    const dir = nodeDirectory(3);
    assert.match((await archive(2, '--before', String(before), dir)).error, /in use by another conclaved/);
    assert.match((await archive(2, dir)).error, /--before INDEX is needed/);
    assert.match((await archive(2, '--before', '1', dir)).error, /the number of an entry after the first/);
    assert.match((await archive(2, '--before', '9')).error, /name one node/);
    assert.match((await archive(2, '--before', '9', 'nothing-there')).error, /no data directory of a node/);
    assert.match((await archive(2, '--no-such')).error, /no option --no-such/);
    await archive(0, '--help');
    await cluster.local('stop', '3');
    assert.match((await archive(2, '--before', '1000000', dir)).error, /may not be archived yet: this node has applied up to \d+, and a majority of the nodes has signed up to \d+; --before \d+ is the most/);
    // Without permission in the log, nothing is archived.
    assert.match((await archive(2, '--before', String(before), dir)).error,
      new RegExp(`its log says that nothing may be archived: a chair, or a holder of the power nodes, records more with conclave cluster archive --before ${before};`));
    assert.match((await conclave(6, ['cluster', 'archive', '--before', '1000000'])).error, /entry 1000000 is not in the log yet: this is entry \d+/);
    assert.match((await conclave(4, ['cluster', 'archive', '--before', String(before)], { key: voters[0].key })).error, /is not a chair/);
    assert.match((await conclave(2, ['cluster', 'archive'])).error, /--before INDEX is needed/);
    await allow(before); // node 3 is down and does not learn that
    assert.match((await archive(2, '--dry-run', '--before', String(before), dir)).error, /if one has, start this node, so that it learns of it/);
    await cluster.local('restart', '3');
    await healthy();
    const shown = await cluster.json(['cluster', 'show']);
    assert.equal(shown.archive_before, String(before));
    assert.match((await conclave(0, ['cluster', 'status'])).out, new RegExp(`^entries before ${before} may be archived$`, 'm'));
    assert.match((await conclave(0, ['log'])).out, new RegExp(`ok  cluster\\.archive before ${before} by chair`));
    await cluster.digests(); // waits until node 3 has applied everything
    await cluster.local('stop', '3');
    assert.match((await archive(2, '--before', String(before + 1), dir)).error, new RegExp(`its log says that entries before ${before} may be archived: a chair, or a holder of the power nodes, records more`));
    assert.match((await archive(0, '--dry-run', '--before', String(before), dir)).out, new RegExp(`entries 1 to ${before - 1}\\ndry run: nothing was changed`));
    assert.ok(!fs.existsSync(archives(3)));
    await cluster.local('restart', '3');
    await healthy();
  });

  await t.test('the state on disk may be older than the final checkpoint, as after a kill', async () => {
    const state = path.join(nodeDirectory(3), 'state/data.mdb');
    await cluster.local('down'); // from now on, each node's state on disk has the permission
    fs.copyFileSync(state, directory('older.mdb'));
    await cluster.local('up');
    await vote(voterCount);
    await cluster.digests();
    await signed();
    await cluster.local('stop', '3');
    fs.copyFileSync(directory('older.mdb'), state);
    await archive(0, '--dry-run', '--before', String(before), nodeDirectory(3));
    await cluster.local('restart', '3');
    await healthy();
  });

  // Archive on each node in turn while people vote. On the first node, kill the move again and again.
  let ended = false;
  let turn = 0;
  let acknowledged = 0;
  const voting = Promise.all(Array.from({ length: 2 }, async () => {
    while (!ended) {
      await vote(turn++);
      acknowledged++;
    }
  }));
  let kills = 0;
  const printed = [];
  for (const id of [1, 2, 3]) {
    await cluster.local('kill', String(id));
    if (id === 1) {
      for (let ms = 1; ms <= 40; ms += 3) {
        const child = spawn(conclaved, ['archive', '--before', String(before), nodeDirectory(id)], { stdio: 'ignore' });
        const over = new Promise((resolve) => child.on('exit', (status, signal) => resolve(signal)));
        const timer = setTimeout(() => child.kill('SIGKILL'), ms); // at any point of the move
        kills += (await over) === 'SIGKILL';
        clearTimeout(timer);
      }
    }
    const { out } = await archive(0, '--before', String(before), nodeDirectory(id));
    printed.push(/sha256 ([0-9a-f]{64})/.exec(out)[1]);
    await cluster.local('restart', String(id));
    await healthy();
  }
  ended = true;
  await voting;
  t.diagnostic(`${acknowledged} votes meanwhile, ${kills} moves killed`);
  assert.ok(kills > 0 && acknowledged > 0);
  assert.equal(new Set(printed).size, 1, 'the file is the same on every node');
  const [name] = fs.readdirSync(archives(1));
  assert.match(name, new RegExp(`^0*1-0*${before - 1}$`));
  for (const id of [2, 3]) assert.ok(fs.readFileSync(path.join(archives(1), name)).equals(fs.readFileSync(path.join(archives(id), name))));
  // The entries have left the log: the text of an old rationale is in the archive file, and in no log.
  assert.ok(fs.readFileSync(path.join(archives(2), name)).includes('Reason number 3,'));

  await t.test('all answers are the same as before', async () => {
    const now = await exported();
    assert.deepEqual(entriesOf(now).slice(0, first.length), first);
    fs.writeFileSync(directory('now.jsonl'), now);
    await conclave(0, ['verify', '--export', 'now.jsonl', ...receipts]);
    await conclave(0, ['audit', '--receipts', directory(`receipts/${oldId}`)]);
    await conclave(0, ['receipt', 'lunch', 'voter-1', '--out', directory('again.tlog-proof')]);
    await conclave(0, ['backup', 'save', 'hive.backup']);
    await conclave(0, ['backup', 'verify', 'hive.backup']);
    // The receipt of an archived ballot is created from the file.
    await conclave(0, ['receipt', 'breakfast', 'voter-0', '--out', directory('anew.tlog-proof')]);
    await conclave(0, ['verify', directory('anew.tlog-proof'), '--cluster', oldId]);
    // Rebuild a state from the archive and the log, and create a second archive after the first.
    await allow(before + 3);
    await cluster.local('kill', '2');
    fs.rmSync(path.join(nodeDirectory(2), 'state/TRUST'));
    assert.match((await archive(2, '--before', String(before + 2), nodeDirectory(2))).error, /no trusted state: start the node once/);
    assert.ok(fs.existsSync(path.join(nodeDirectory(2), 'state/APPLIED')), 'a refusal deletes nothing');
    fs.rmSync(path.join(nodeDirectory(2), 'state'), { recursive: true });
    assert.match((await archive(2, '--before', String(before + 2), nodeDirectory(2))).error, /no trusted state: start the node once/);
    await cluster.local('restart', '2');
    await healthy();
    assert.equal(new Set(await cluster.digests()).size, 1);
    await signed();
    await cluster.local('stop', '2');
    assert.match((await archive(2, '--before', String(before - 1), nodeDirectory(2))).error, new RegExp(`archived up to entry ${before - 1} already`));
    await archive(0, '--before', String(before + 3), nodeDirectory(2));
    assert.equal(fs.readdirSync(archives(2)).length, 2);
    await cluster.local('restart', '2');
    await healthy();
    assert.deepEqual(entriesOf(await exported()).slice(0, first.length), first);
  });

  await t.test('without the archive files', async () => {
    await conclave(0, ['backup', 'save', '--incremental', 'nightly', '--timeout', '60s']);
    for (const id of [1, 2, 3]) fs.renameSync(archives(id), `${archives(id)}.away`);
    await vote(turn++);
    await conclave(0, ['backup', 'save', '--incremental', 'nightly', '--timeout', '60s']);
    await conclave(0, ['backup', 'verify', 'nightly']);
    await conclave(0, ['tally', 'lunch']);
    await conclave(0, ['verify', ...receipts, '--cluster', oldId]);
    const refused = await cluster.conclave(['export', '--out', directory('never')]);
    assert.notEqual(refused.status, 0);
    const missing = new RegExp(`entry \\d+ is archived, and node \\d lacks the file: put archive/${name} back into its data directory`);
    assert.match(refused.error, missing);
    assert.match((await conclave(1, ['receipt', 'breakfast', 'voter-0', '--out', directory('never')])).error, missing);
    assert.match((await conclave(1, ['ballot', 'show', 'breakfast', 'voter-0'])).error, missing);
    assert.ok(!fs.existsSync(directory('never')));
    // A node without a state needs the archive file, and reports that.
    await cluster.local('kill', '3');
    fs.rmSync(path.join(nodeDirectory(3), 'state'), { recursive: true });
    await assert.rejects(cluster.local('restart', '3'));
    assert.match(fs.readFileSync(path.join(cluster.data, 'node3.log'), 'utf8'), /put the file with them back into archive of the data directory, where this user may read it/);
    fs.renameSync(`${archives(3)}.away`, archives(3));
    await cluster.local('restart', '3');
    await healthy();
    assert.equal(new Set(await cluster.digests()).size, 1);
    for (const id of [1, 2]) { // the file is elsewhere, with a link in its place
      fs.renameSync(`${archives(id)}.away`, directory(`cold${id}`));
      fs.symlinkSync(directory(`cold${id}`), archives(id));
    }
    assert.deepEqual(entriesOf(await exported()).slice(0, first.length), first);
  });

  await t.test('a joining node gets all entries', async () => {
    const port = cluster.portBase;
    await conclave(0, ['cluster', 'add', '4', '--peer', `127.0.0.1:${port + 4}`, '--client', `127.0.0.1:${port + 104}`, '--out', directory('node4.ticket')]);
    // The archive files are incomplete, as while they are being copied back. Node 4 gets no entries and cannot list the cluster's nodes.
    const files = [1, 2, 3].map((id) => path.join(archives(id), name));
    const whole = fs.readFileSync(files[0]);
    for (const file of files) fs.truncateSync(file, Math.floor(whole.length / 2));
    const log = fs.openSync(directory('node4.log'), 'a');
    const node = spawn(conclaved, ['--node-id', '4', '--data-dir', directory('node4'), '--join', directory('node4.ticket')], { stdio: ['ignore', log, log] });
    t.after(() => node.kill('SIGKILL'));
    const statusBy = async (endpoints) => JSON.parse((await cluster.conclave(['status', '--json', '--timeout', '5s'], { endpoints })).out || '{}');
    await until('node 4 to answer', async () => /does not know the cluster's nodes/.test((await statusBy(`127.0.0.1:${port + 104}`)).nodes?.[0]?.why));
    assert.ok((await statusBy(`127.0.0.1:${port + 104},${cluster.endpoint(1)}`)).nodes.length >= 3, 'another node names them');
    for (const file of files) fs.writeFileSync(file, whole);
    await until('node 4 votes', async () => {
      const result = await cluster.conclave(['cluster', 'status', '--json', '--timeout', '5s']);
      return result.status === 0 && JSON.parse(result.out).nodes.some((one) => one.node === '4' && one.seat === 'voter');
    }).catch((error) => { throw new Error(`${error.message}\n${fs.readFileSync(directory('node4.log'), 'utf8').slice(-2000)}`); });
    const own = await conclave(0, ['export'], { endpoints: `127.0.0.1:${port + 104}` });
    assert.deepEqual(entriesOf(own.out).slice(0, first.length), first);
    node.kill('SIGKILL');
  });

  await t.test('the remaining log can be recovered', async () => {
    for (const id of [1, 2, 3]) await cluster.local('kill', String(id));
    // Receipts are verified without a node, whether they were created before or after the archiving.
    await conclave(0, ['verify', ...receipts, directory('anew.tlog-proof'), '--cluster', oldId]);
    const result = await run(conclaved, ['recover', '--out', directory('recovered.backup'), ...[1, 2, 3].map(nodeDirectory)], {});
    assert.equal(result.status, 0, result.error);
    await conclave(0, ['backup', 'verify', 'recovered.backup', '--cluster', oldId]);
    fs.rmSync(archives(1));
    const without = await run(conclaved, ['recover', '--dry-run', nodeDirectory(1)], {});
    assert.equal(without.status, 1);
    assert.match(without.error, new RegExp(`is archived, and the file is missing or cannot be read: put archive/${name} back`));
  });
});
