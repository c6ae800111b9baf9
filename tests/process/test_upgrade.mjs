// Rolling upgrade, downgrade and upgrade again while people vote: no acknowledged ballot is lost or counted twice, all nodes agree, and the cluster
// keeps its state machine version until a chair changes it. The old command line works against the new nodes throughout. The old programs are
// conclaved-rules-2 and conclave-rules-2 (tests/cmake/Tests.cmake), or those in CONCLAVE_OLD_BIN_DIR: `run --release` names those of a release.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import test from 'node:test';
import { Connection, keyOf, LostError, makeCommand, RpcError, seedOf } from '../chaos/lib/rpc.mjs';
import { binaryDirectory, Cluster, inParallel, run, until } from './support/cluster.mjs';
import { commandsOf } from './support/recount.mjs';
import { runAssembly } from './support/release_assembly.mjs';
import { refuseAll } from './support/release_refusals.mjs';
import { Scenario } from './support/release_scenario.mjs';
import { byTier } from './support/tier.mjs';

const voterCount = Number(process.env.CONCLAVE_UPGRADE_VOTERS ?? 40);
const restMs = byTier(150, 0); // between two ballots of a voter. Without a rest, the voters use all processors.
const oldGiven = process.env.CONCLAVE_OLD_BIN_DIR;
const nodes = [1, 2, 3];
const oldVersion = Number(process.env.CONCLAVE_OLD_VERSION ?? 2);
const latest = 7; // the latest state machine version of the new programs
const raises = oldVersion < latest; // otherwise only the programs change
const passing = new Set(['no_leader', 'not_leader', 'unknown_outcome', 'busy', 'rate_limited', 'shutting_down']);

// Casts ballots for all voters, one after the other for each voter, on connections to any node,
// until it is told to stop. Keeps the acknowledged ballots.
class Voters {
  constructor(cluster, id, poll) {
    Object.assign(this, { cluster, id, poll, acknowledged: [], stopped: false, problem: null });
  }

  start(people) {
    this.ended = Promise.all(people.map((person) => this.vote(person).catch((error) => { this.problem ??= error; })));
  }

  async connect() {
    const node = nodes[Math.floor(Math.random() * nodes.length)];
    const [host, port] = this.cluster.endpoint(node).split(':');
    const socket = net.connect({ host, port: Number(port), noDelay: true });
    await new Promise((resolve, reject) => socket.once('connect', resolve).once('error', (error) => reject(new LostError(error.message))));
    return new Connection(socket);
  }

  async vote({ name, key }) {
    let connection = null;
    for (let count = 0; !this.stopped; count++) {
      const answer = ['yes', 'no', 'abstain'][count % 3];
      const { command, nonce } = makeCommand({ cluster: this.id, author: name, key, kind: 'ballot.cast', lifetimeMs: 3_600_000,
        body: { poll: this.poll, answers: [{ q: 'q', a: answer }] } });
      let reply = null;
      while (reply === null) { // send the same bytes to any node until they are answered
        try {
          connection ??= await this.connect();
          reply = await connection.call('submit', { command, timeout_ms: 2000 }, 2500);
        } catch (error) {
          if (!(error instanceof LostError) && !(error instanceof RpcError && passing.has(error.code))) throw error;
          connection?.close();
          connection = null;
          await new Promise((resolve) => setTimeout(resolve, 30)); // between two attempts
        }
      }
      assert.equal(reply.code, 'ok', reply.message);
      this.acknowledged.push({ name, nonce, answer, index: reply.index, position: reply.position, ballot: reply.result.ballot });
      if (restMs > 0) await new Promise((resolve) => setTimeout(resolve, restMs));
    }
    connection?.close();
  }

  // Waits until this many further ballots are acknowledged.
  async more(count) {
    const before = this.acknowledged.length;
    await until(`${count} more ballots`, () => {
      if (this.problem) throw this.problem;
      return this.acknowledged.length >= before + count;
    });
  }

  async stop() {
    this.stopped = true;
    await this.ended;
    if (this.problem) throw this.problem;
  }
}

test('one version replaces another and is replaced again, under load', { timeout: 1_500_000 }, async (t) => {
  const oldDirectory = fs.mkdtempSync('/tmp/conclave-old-');
  t.after(() => fs.rmSync(oldDirectory, { recursive: true }));
  for (const program of ['conclaved', 'conclave']) {
    fs.symlinkSync(oldGiven ? path.join(oldGiven, program) : path.join(binaryDirectory, `${program}-rules-2`), path.join(oldDirectory, program));
  }
  const programs = { old: oldDirectory, new: binaryDirectory };
  const cluster = await Cluster.start(t, 3, { programs: programs.old });
  const started = Date.now();
  const rulesOf = async () => (await cluster.json(['status'])).rules;
  const rulesInForce = async () => Number((await cluster.json(['cluster', 'show'])).rules ?? 2);
  const before = await rulesInForce(); // a new cluster has the latest version that its programs know
  assert.equal(before, oldVersion);
  const isHealthy = () => until('the cluster is well', async () => (await cluster.status()).health === 'healthy')
    .catch((error) => { throw new Error(`${error.message}\n${cluster.logTails()}`); });

  const people = Array.from({ length: voterCount }, (_, i) => ({ name: `voter-${i}`, key: keyOf(seedOf(`voter-${i}`)) }));
  await inParallel(people, 8, ({ name, key }) =>
    cluster.json(['member', 'admit', name, '--public-key', `ed25519:${key.publicKey.toString('base64url')}`]));
  await cluster.json(['poll', 'open', 'p', '--title', 'P', '--for', '2h', '--question', 'q,policy=simple-majority,title=Shall we?']);
  const { cluster: hex } = await cluster.json(['cluster', 'show']);
  const voters = new Voters(cluster, Buffer.from(hex, 'hex'), 'p');
  voters.start(people);
  await voters.more(200);

  const replace = async (node, kind) => {
    cluster.programs = programs[kind];
    await cluster.local('stop', String(node));
    await voters.more(50); // two of three nodes keep working
    await cluster.local('restart', String(node));
    await isHealthy();
    await voters.more(100);
  };
  const lead = async (node) => {
    await cluster.transferLeadership(node);
    await voters.more(200);
  };
  const refused = async (pattern, through = nodes) => {
    const answer = await until('a leader says no', async () => { // no node answers while there is no leader
      const one = await cluster.conclave(['cluster', 'upgrade', '--to', String(latest)], { endpoints: through.map((node) => cluster.endpoint(node)).join() });
      return one.status !== 5 && one;
    });
    assert.equal(answer.status, 6, `${answer.out}${answer.error}`);
    assert.match(answer.error, pattern);
    assert.equal(await rulesInForce(), before);
  };
  const roll = async (kind, each = async () => {}) => {
    for (const node of nodes) {
      await replace(node, kind);
      await each(node);
    }
  };
  // The new command line checks this itself. Else the leader refuses, which may be of the old release.
  const waits = new RegExp(`node 3 \\(127\\.0\\.0\\.1:\\d+\\)(, which leads,)? (runs rules|supports version) ${before}[:;] install a conclaved .*(rules|version) ${latest}\\b.* and restart it`);

  // Receipts that the old command line has saved must stay valid.
  const receipts = path.join(cluster.directory, 'receipts');
  const old = (args, options = {}) => cluster.conclave(args, { ...options, programs: programs.old });
  const ada = await cluster.admit('ada');
  const bob = await cluster.admit('bob');
  await cluster.json(['poll', 'open', 'lunch', '--title', 'Lunch', '--for', '2h', '--question', 'q,policy=simple-majority,title=Shall we?']);
  const voteByOld = async (key, choice) => {
    const environment = { CONCLAVE_RECEIPTS: receipts };
    const voted = await old(['vote', 'lunch', `q=${choice}`, '--yes', '--timeout', '60s'], { key, environment });
    assert.equal(voted.status, 0, `${voted.out}${voted.error}`);
    await until('its receipt', async () => (await old(['receipt', '--pending'], { environment })).status === 0);
  };

  await t.test('exports and backups of the old command line can be verified', async () => {
    for (const [name, ...words] of [['old.jsonl', 'export', '--out'], ['old.backup', 'backup', 'save']]) {
      const written = path.join(cluster.directory, name);
      const made = await old([...words, written]);
      assert.equal(made.status, 0, made.error);
      const verified = await cluster.conclave(['verify', '--export', written], { endpoints: '127.0.0.1:1' });
      assert.ok([0, 8].includes(verified.status), `${name}: exit ${verified.status}\n${verified.out}${verified.error}`); // exit status 8: members vote while the file is written
    }
  });

  await t.test('from old to new programs, with leaders of both kinds', async () => {
    await voteByOld(ada, 'no');
    await roll('new', async (node) => {
      if (node === 3) return;
      await lead(node); // a new program among old ones
      if (raises) {
        await refused(waits);
        await refused(waits, [3]); // through a follower with the old program
      }
      await lead(3); // an old program among new ones
      if (raises) await refused(waits);
      if (oldGiven) { // old and new nodes must store the same replies, or one of them is quarantined
        const { secondClient } = await import('./support/release_second_client.mjs');
        await refuseAll(cluster, `mixed-${node}`, secondClient);
        if (before >= 4) await runAssembly(new Scenario({ cluster, programs: programs.old, tag: `assembly-${node}`, name: 'old and new nodes' }));
        await isHealthy();
      }
      if (raises) assert.match((await cluster.conclave(['status'])).out, new RegExp(`state machine version ${before}; version ${latest} waits for .*node 3 supports version ${before}`));
    });
  });

  await t.test('all programs are new: the old version is still in force, and status says that all nodes are ready for the new one', async () => {
    assert.deepEqual(await rulesOf(), { in_force: String(before), ready: String(latest) });
    const page = await cluster.conclave(['status']);
    if (raises) assert.match(page.out, new RegExp(`state machine version ${before}; all nodes support version ${latest}: upgrade with conclave cluster upgrade`));
    const { text } = await until('the metrics', () => cluster.http(1, '/metrics'));
    assert.match(text, new RegExp(`^conclave_rules ${before}$`, 'm'));
    assert.match(text, new RegExp(`^conclave_rules_known ${latest}$`, 'm'));
    assert.match(text, new RegExp(`^conclave_peer_rules_known\\{peer="2"\\} ${latest}$`, 'm'));
    const { items } = await cluster.json(['log', '--from', '1', '--limit', '5']);
    assert.ok(items.every((entry) => 'notices' in entry === (entry.type === 'batch' && before > 2)));
  });

  await t.test('back to the old programs, because the version is unchanged', async () => {
    await roll('old', async (node) => { if (node !== 3) await lead(node); });
    assert.equal(await rulesInForce(), before);
  });

  await t.test('forward again', () => roll('new'));

  if (raises) await t.test('a node that is down is waited for', async () => {
    await cluster.local('stop', '2');
    await refused(/node 2 \(127\.0\.0\.1:\d+\) is not connected: start it/);
    if (before === 2) { // features of the later version do not exist yet, and the message says what to do
      const archive = await cluster.conclave(['cluster', 'archive', '--before', '5']);
      assert.equal(archive.status, 6, `${archive.out}${archive.error}`);
      assert.match(archive.error, /archiving needs state machine version 3, and the cluster runs version 2 .*\n.*upgrade the state machine first: conclave cluster upgrade/);
      const single = await cluster.conclave(['member', 'update', 'chair', '--add-class', 'x']);
      assert.match(single.error, /changing single groups needs state machine version 4, and the cluster runs version 2/);
      const moved = await run(path.join(binaryDirectory, 'conclaved'), ['archive', '--before', '5', path.join(cluster.data, 'node2')]);
      assert.equal(moved.status, 2, `${moved.out}${moved.error}`);
      assert.match(moved.error, /nothing may be archived: a chair records more with conclave cluster upgrade, and then conclave cluster archive --before 5/);
    }
    if (before < 4) {
      const transfer = await cluster.conclave(['proposal', 'transfer', 'P-1', '--to', 'chair']);
      assert.equal(transfer.status, 2, `${transfer.out}${transfer.error}`);
      assert.match(transfer.error, /hint: proposal\.transfer needs state machine version 4: a chair can upgrade the cluster with conclave cluster upgrade/);
    }
    await cluster.local('restart', '2');
    await isHealthy();
  });

  if (raises) await t.test('a chair upgrades the cluster to the new version', async () => {
    if (before < 5) {
      const named = await cluster.conclave(['cluster', 'address', '3', '--peer', 'localhost:7103', '--client', 'localhost:7203']);
      assert.match(named.error, /--peer localhost:7103: host names need state machine version 5, and the cluster runs version/);
    }
    const leader = await cluster.leader();
    const follower = nodes.find((node) => node !== leader); // a follower forwards the command
    const switched = await cluster.conclave(['cluster', 'upgrade'], { endpoints: cluster.endpoint(follower) });
    assert.equal(switched.status, 0, switched.error);
    assert.match(switched.out, new RegExp(`the cluster runs state machine version ${latest} now`));
    assert.deepEqual(await rulesOf(), { in_force: String(latest), ready: String(latest) });
    const again = await cluster.conclave(['cluster', 'upgrade', '--to', String(latest)]);
    assert.equal(again.status, 6);
    assert.match(again.error, new RegExp(`state machine version ${latest} is not later than version ${latest}, which is in force`)); // the state machine refuses it, because it now knows this kind of command
    const further = await cluster.conclave(['cluster', 'upgrade', '--to', String(latest + 1)]);
    assert.match(further.error, new RegExp(`state machine version ${latest + 1} needs every node: node 1 \\(127\\.0\\.0\\.1:\\d+\\) supports version ${latest}`));
    await voters.more(200);
    const { items } = await cluster.json(['log', '--limit', '3']);
    assert.ok(items.every((entry) => entry.type !== 'batch' || Array.isArray(entry.notices)));
  });

  await t.test('the old command line keeps working', async () => {
    await voteByOld(bob, 'yes');
    await voteByOld(ada, 'yes');
    const tally = await cluster.json(['tally', 'lunch'], { programs: programs.old });
    assert.deepEqual(['yes', 'no', 'abstain'].map((answer) => Number(tally.questions[0][answer][0])), [2, 0, 0]);
    const status = await until('it sees a healthy cluster', async () => {
      const seen = JSON.parse((await old(['status', '--json'])).out);
      return seen.health === 'healthy' && seen;
    });
    assert.deepEqual(status.nodes.map(({ node, up }) => [node, up]), nodes.map((node) => [String(node), true]));
    // The exit statuses of both programs are those in conclave(1).
    for (const [expected, args, options, timeout = '60s'] of [
      [0, ['member', 'show', 'ada']],
      [0, ['export', '--out', path.join(cluster.directory, 'export')]],
      [2, ['tally']],
      [3, ['tally', 'breakfast']],
      [4, ['member', 'update', 'bob', '--name', 'Bob'], { key: ada }],
      [5, ['tally', 'lunch'], { endpoints: '127.0.0.1:1' }, '1s'],
      [6, ['member', 'admit', 'ada', '--public-key', ada]],
    ]) {
      for (const by of [programs.old, programs.new]) {
        fs.rmSync(path.join(cluster.directory, 'export'), { force: true });
        const result = await cluster.conclave([...args, '--timeout', timeout], { ...options, programs: by });
        assert.equal(result.status, expected, `${by}/conclave ${args.join(' ')}: ${result.out}${result.error}`);
      }
    }
  });

  if (raises) await t.test('an old program refuses to start, and says what to do', async () => {
    await cluster.local('stop', '3');
    cluster.programs = programs.old;
    const result = await cluster.local('restart', '3').then(() => null, (error) => error.message);
    assert.ok(result, 'it must not run');
    assert.match(result, new RegExp(`(rules later than ${before}, and this conclaved knows none|a later state machine version than ${before}, the latest that this conclaved supports): nothing is damaged\\. Install a newer conclaved`));
    await voters.more(50);
    cluster.programs = programs.new;
    await cluster.local('restart', '3');
    await isHealthy();
    await voters.more(100);
  });

  await voters.stop();
  const digests = await cluster.digests();
  assert.equal(new Set(digests).size, 1, `digests ${digests}`);

  const file = path.join(cluster.directory, 'record');
  await cluster.json(['export', '--out', file]);
  const proofs = fs.readdirSync(path.join(receipts, hex)).filter((name) => name.endsWith('.tlog-proof')).map((name) => path.join(receipts, hex, name));
  assert.equal(proofs.length, 3); // ada voted twice
  const verified = await cluster.json(['verify', '--export', file, ...proofs], { endpoints: '127.0.0.1:1' });
  assert.equal(Number(verified.receipts), 3);
  if (!raises) {
    await cluster.json(['verify', '--export', file, ...proofs], { endpoints: '127.0.0.1:1', programs: programs.old });
  } else if (oldGiven) { // conclave-rules-2 has the new auditor
    const tooOld = await old(['verify', '--export', file], { endpoints: '127.0.0.1:1' });
    assert.equal(tooOld.status, 1, tooOld.error);
    assert.match(tooOld.error, new RegExp(`from here on the cluster decides by rules later than ${before}, which this program does not know: verify it with a newer one`));
  }
  const cast = new Map(); // by nonce: the first decision of each ballot
  const times = new Map();
  for (const command of commandsOf(fs.readFileSync(file, 'utf8'))) {
    if (command.kind !== 'ballot.cast' || command.body.poll !== 'p') continue;
    assert.equal(command.code, 'ok');
    if (!cast.has(command.nonce)) {
      cast.set(command.nonce, command);
      times.set(command.author, (times.get(command.author) ?? 0) + 1);
    }
  }
  for (const { name, nonce, index, position } of voters.acknowledged) {
    const found = cast.get(nonce);
    assert.ok(found, `the acknowledged ballot ${nonce} of ${name} is lost`);
    assert.deepEqual([found.author, found.index, found.position], [name, index, position]);
  }
  // Every voter waited for each answer, so the accepted ballots must be the acknowledged ones. Each
  // is accepted once, and the last one of each voter counts.
  const last = new Map(voters.acknowledged.map((ballot) => [ballot.name, ballot]));
  const { items } = await cluster.json(['ballot', 'list', 'p']);
  assert.equal(items.length, voterCount);
  for (const ballot of items) {
    const { answer, ballot: number } = last.get(ballot.member);
    assert.deepEqual([ballot.answers[0].a, Number(ballot.ballot)], [answer, number], ballot.member);
    assert.equal(number, times.get(ballot.member), `${ballot.member}: ballots accepted`);
  }
  t.diagnostic(`${voters.acknowledged.length} ballots acknowledged in ${Math.round((Date.now() - started) / 1000)} s, 0 lost, 0 doubled; one digest on ${digests.length} nodes`);
});

// Under versions 2 and 3, a question could supersede any decision, even on another subject. The
// resulting links must be verifiable after the upgrade.
if (oldVersion < 4) test('links between decisions from before the upgrade', { timeout: 1_500_000 }, async (t) => {
  const programs = fs.mkdtempSync('/tmp/conclave-old-');
  t.after(() => fs.rmSync(programs, { recursive: true }));
  fs.symlinkSync(oldGiven ? path.join(oldGiven, 'conclave') : path.join(binaryDirectory, 'conclave-rules-2'), path.join(programs, 'conclave'));
  fs.symlinkSync(path.join(binaryDirectory, 'conclaved'), path.join(programs, 'conclaved'));
  const cluster = await Cluster.start(t, 3, { programs });
  const open = (id, ...question) => cluster.json(['poll', 'open', id, '--title', id, '--for', '1h', '--question', ['q', ...question].join()]);
  const close = async (id, answer) => {
    if (answer) await cluster.json(['vote', id, `q=${answer}`, '--yes']);
    return Number((await cluster.json(['poll', 'close', id])).index);
  };
  const verify = async (name, ...words) => {
    const file = path.join(cluster.directory, name);
    await cluster.json(['export', '--out', file, ...words]);
    const { status, out, error } = await cluster.conclave(['verify', '--export', file]);
    return { status, text: `${out}${error}` };
  };
  const about = (proposal) => `proposal=${proposal}`;
  for (const id of ['P', 'Q']) await cluster.json(['proposal', 'submit', id, '--title', id, '--body', id]);
  await open('nothing', about('P'));
  await close('nothing'); // no quorum
  await open('first', about('P'), 'supersedes=nothing/q');
  await open('lunch', about('Q'));
  await close('lunch', 'yes');
  await open('dinner', 'supersedes=lunch/q', 'title=Dinner?'); // another subject
  const last = await close('dinner', 'yes');
  await cluster.json(['cluster', 'upgrade']);

  await close('first', 'no'); // this is the first decision
  assert.equal((await cluster.json(['decision', 'show', 'nothing/q'])).superseded_by, 'first/q');
  await open('again', about('Q'), 'supersedes=lunch/q');
  assert.equal((await cluster.json(['decision', 'show', 'lunch/q'])).superseded_by, null);
  const whole = await verify('whole');
  assert.equal(whole.status, 0, whole.text);
  const part = await verify('part', '--to', String(last));
  assert.equal(part.status, 8, part.text);
  assert.match(part.text, /not proven: decision lunch\/q: "superseded_by" does not name "dinner\/q"/);
});
