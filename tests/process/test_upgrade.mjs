// Rolling upgrade, downgrade and upgrade again while people vote: no acknowledged ballot is lost or counted twice, all nodes agree, and the cluster
// keeps its state machine version until the hold ends. The old command line works against the new nodes throughout. The old programs are those of
// the last release, so this needs `run --release`.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import test from 'node:test';
import { Connection, keyOf, LostError, makeCommand, RpcError, seedOf } from '../chaos/lib/rpc.mjs';
import { binaryDirectory, Cluster, inParallel, until } from './support/cluster.mjs';
import { commandsOf } from './support/recount.mjs';
import { runAssembly } from './support/release_assembly.mjs';
import { refuseAll } from './support/release_refusals.mjs';
import { Scenario } from './support/release_scenario.mjs';
import { secondClient } from './support/release_second_client.mjs';
import { byTier } from './support/tier.mjs';
import { awaitRaise, HOLD, LATEST_VERSION as latest, RELEASE_STOPS, RELEASE_VERSION as before, versionOf } from './support/versions.mjs';

const voterCount = Number(process.env.CONCLAVE_UPGRADE_VOTERS ?? 40);
const restMs = byTier(150, 0); // between two ballots of a voter. Without a rest, the voters use all processors.
const nodes = [1, 2, 3];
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
  const programs = { old: process.env.CONCLAVE_OLD_BIN_DIR, new: binaryDirectory };
  const cluster = await Cluster.start(t, 3, { programs: programs.old });
  const started = Date.now();
  const rulesInForce = () => versionOf(cluster);
  assert.equal(await rulesInForce(), before);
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

  let isHeld = true; // by node 3. Until that node has the new program, its old one keeps the version.
  const replace = async (node, kind) => {
    cluster.programs = programs[kind];
    cluster.environment = isHeld && node === 3 ? HOLD : {};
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
      await refused(waits);
      await refused(waits, [3]); // through a follower with the old program
      await lead(3); // an old program among new ones
      await refused(waits);
      // Old and new nodes must store the same replies, or one of them is quarantined.
      await refuseAll(cluster, `mixed-${node}`, secondClient);
      await runAssembly(new Scenario({ cluster, programs: programs.old, tag: `assembly-${node}`, name: 'old and new nodes' }));
      await isHealthy();
      assert.match((await cluster.conclave(['status'])).out, new RegExp(`state machine version ${before};[^]*waits for node 3`));
    });
  });

  await t.test('all programs are new: one node holds the old version, although it does not lead', async () => {
    await lead(1);
    assert.equal(await rulesInForce(), before);
    const { text } = await until('the metrics', () => cluster.http(1, '/metrics'));
    assert.match(text, new RegExp(`^conclave_rules ${before}$`, 'm'));
    assert.match(text, new RegExp(`^conclave_rules_known ${latest}$`, 'm'));
    assert.match(text, new RegExp(`^conclave_peer_rules_known\\{peer="2"\\} ${latest}$`, 'm'));
  });

  await t.test('back to the old programs, because the version is unchanged', async () => {
    await roll('old', async (node) => { if (node !== 3) await lead(node); });
    assert.equal(await rulesInForce(), before);
  });

  await t.test('forward again', () => roll('new'));

  await t.test('a node that is down is waited for', async () => {
    await cluster.local('stop', '2');
    await refused(/node 2 \(127\.0\.0\.1:\d+\) is not connected: start it/);
    cluster.environment = {};
    await cluster.local('restart', '2');
    await isHealthy();
  });

  await t.test('without the hold, the cluster raises its version', async () => {
    isHeld = false;
    await replace(3, 'new');
    await awaitRaise(cluster);
    await cluster.json(['cluster', 'upgrade']); // scripts that raise it by hand keep working
    const further = await cluster.conclave(['cluster', 'upgrade', '--to', String(latest + 1)]);
    assert.match(further.error, new RegExp(`state machine version ${latest + 1} needs every node: node 1 \\(127\\.0\\.0\\.1:\\d+\\) supports version ${latest}`));
    await voters.more(200);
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

  await t.test('an old program refuses to start, and says what to do', async () => {
    await cluster.local('stop', '3');
    cluster.programs = programs.old;
    const result = await cluster.local('restart', '3').then(() => null, (error) => error.message);
    assert.ok(result, 'it must not run');
    assert.match(result, new RegExp(`a later state machine version than ${before}, the latest that this conclaved supports: nothing is damaged\\. Install a newer conclaved`));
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
  const tooOld = await old(['verify', '--export', file], { endpoints: '127.0.0.1:1' });
  assert.equal(tooOld.status, 1, tooOld.error);
  assert.match(tooOld.error, RELEASE_STOPS);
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
