// Tests wrong clocks in a real cluster: the leader's clock jumps two hours ahead, and a voter's
// clock is two hours behind. No poll closes early, the ballot counts, and everybody concerned is
// told whose clock is wrong.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { newKey, newNonce, signCommand } from './second-client/client.mjs';
import { changeAll } from './support/changes.mjs';
import { Clock } from './support/clock.mjs';
import { Cluster, binaryDirectory, run, until } from './support/cluster.mjs';
import { Node } from './support/node.mjs';

const hourMs = 3_600_000;

test('clocks that are wrong by hours', { timeout: 1_500_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const ada = await cluster.admit('ada');
  const wrong = 2;
  const right = [1, 3];
  const clock = new Clock(path.join(cluster.directory, 'clock'));
  const own = new Clock(path.join(cluster.directory, 'own')); // the clock of the voters
  own.set(-2 * hourMs);
  cluster.environment = clock.environment;
  await cluster.local('restart', String(wrong));
  cluster.environment = {};
  const offsets = async () => {
    const { nodes } = await cluster.status();
    return nodes.map((node) => (node.clock_offset_ms === null ? NaN : Number(node.clock_offset_ms)));
  };
  const isAbout = (offsetMs, wantedMs) => Math.abs(offsetMs - wantedMs) < 60_000; // the test may be delayed on a busy machine

  await t.test('all clocks are right: they are compared, and the cluster is healthy', async () => {
    await until('all clocks to be compared', async () => (await offsets()).every((offset) => isAbout(offset, 0)));
    await cluster.is('healthy');
  });

  await t.test('the clock of the leader jumps two hours ahead: it is reported, another node leads, and no poll closes', async () => {
    await cluster.transferLeadership(wrong);
    await cluster.json(['poll', 'open', 'tea', '--title', 'Tea', '--for', '1h', '--question', 'q,title=Tea?']);
    clock.set(2 * hourMs);
    const status = await until('status to name the clock', async () => {
      const said = await cluster.status();
      const named = said.nodes[wrong - 1].why === "its clock is 2 h ahead of the cluster's"; // at first the node may know of no leader
      return said.health === 'degraded' && said.up === '2' && said.leader !== String(wrong) && named && said;
    });
    assert.deepEqual(right.map((node) => status.nodes[node - 1].why), [null, null]);
    assert.ok(isAbout(Number(status.nodes[wrong - 1].clock_offset_ms), 2 * hourMs));
    assert.match((await cluster.conclave(['status'])).out, /degraded, 2 of 3[^]*\n +2 .*its clock is 2 h ahead of the cluster's/);
    await cluster.json(['member', 'update', 'chair', '--name', 'Chair']); // adds an entry, whose time could close the poll
    assert.equal((await cluster.json(['poll', 'show', 'tea'])).state, 'open');
  });

  await t.test('/readyz?verbose and /metrics report the wrong clock, on its own node and on the others', async () => {
    for (const node of [...right, wrong]) {
      const whose = node === wrong ? "this node's" : `node ${wrong}'s`;
      const line = `[!] clocks  degraded: ${whose} clock is 2 h ahead of the cluster's\n`;
      const page = await until(`node ${node} to name it`, async () => {
        const answer = await cluster.http(node, '/readyz?verbose');
        return answer?.text.includes(line) && answer;
      });
      assert.equal(page.status, 200, 'it serves');
      const series = node === wrong ? 'conclave_clock_offset_seconds' : `conclave_peer_clock_offset_seconds{peer="${wrong}"}`;
      const { text } = await cluster.http(node, '/metrics');
      const sample = text.split('\n').find((one) => one.startsWith(`${series} `));
      assert.ok(sample !== undefined && isAbout(1000 * Number(sample.slice(series.length)), 2 * hourMs), `${series}: ${sample}`);
    }
  });

  await t.test('a voter whose clock is two hours behind votes, and is told so', async () => {
    const told = "conclave: your clock is 2 h behind the cluster's\n";
    const voted = await cluster.conclave(['vote', 'tea', 'q=yes', '--yes', '--timeout', '60s'], { key: ada, environment: own.environment });
    assert.equal(voted.status, 0, voted.error);
    assert.equal(voted.error, told);
    const tally = await cluster.json(['tally', 'tea']);
    assert.deepEqual(tally.questions[0].yes, ['1', '1']);
    const again = await cluster.conclave(['vote', 'tea', 'q=no', '--yes', '--timeout', '60s', '--json'], { key: ada, environment: own.environment });
    assert.equal(again.status, 0, again.error);
    assert.equal(again.error, '', 'a program reads at most one object there');
    assert.ok(isAbout(Number(JSON.parse(again.out).clock_offset_ms), -2 * hourMs));
    const shown = await cluster.conclave(['poll', 'show', 'tea'], { environment: own.environment });
    assert.match(shown.out, /\ncloses .*\(in (1 h|5\d min( \d+ s)?)\)\n/);
  });

  await t.test('a poll that is opened there closes by the cluster\'s clock', async () => {
    const opened = await cluster.conclave(['poll', 'open', 'cake', '--title', 'Cake', '--for', '1h', '--question', 'q,title=Cake?', '--timeout', '60s'],
      { environment: own.environment });
    assert.equal(opened.status, 0, opened.error);
    assert.equal(opened.error, "conclave: your clock is 2 h behind the cluster's, by which the poll closes\n");
    const { opened_at: openedAt, closes_at: closesAt } = await cluster.json(['poll', 'show', 'cake']);
    assert.equal(Number(closesAt) - Number(openedAt), hourMs);
    assert.ok(isAbout(Number(openedAt), Date.now()));
  });

  // A signed ballot with an unknown outcome is kept as long as it can still be decided.
  await t.test('a kept ballot is given up by the cluster\'s clock', async () => {
    const id = (await cluster.json(['cluster', 'show'])).cluster;
    const kept = path.join(cluster.directory, 'kept');
    const keep = (notAfter) => {
      const nonce = newNonce();
      const name = `tea.ada.${Buffer.from(nonce).toString('hex')}.pending`;
      const command = signCommand({ cluster: Buffer.from(id, 'hex'), author: 'ada', seed: newKey().seed, kind: 'ballot.cast',
        body: { poll: 'tea', answers: [{ q: 'q', a: 'yes' }] }, nonce, notAfter });
      fs.mkdirSync(path.join(kept, id), { recursive: true });
      fs.writeFileSync(path.join(kept, id, name), JSON.stringify({ schema: 'conclave.pending.v1', poll: 'tea', nonce: Buffer.from(nonce).toString('hex'),
        command: Buffer.from(command).toString('base64url') }));
      return name;
    };
    const open = keep(Date.now() + hourMs);
    const over = keep(Date.now() - hourMs);
    own.set(3 * hourMs); // the voter's clock is ahead now
    const given = await until('what is over to be given up', async () => {
      const listed = await cluster.conclave(['member', 'list'], { key: ada, environment: { ...own.environment, CONCLAVE_RECEIPTS: kept } });
      assert.equal(listed.status, 0, listed.error);
      return listed.error !== '' && listed;
    });
    assert.match(given.error, new RegExp(`${over}: the command was never decided, and has expired\n$`));
    assert.deepEqual(fs.readdirSync(path.join(kept, id)), [open]);
  });

  await t.test('the clock is corrected: the node is healthy without a restart', async () => {
    clock.set(0);
    await cluster.is('healthy');
    assert.ok((await offsets()).every((offset) => isAbout(offset, 0)));
  });
});

// Log time continues from the end of the backup by the nodes' clocks. The clock of the person who
// signs for the restored cluster closes no poll.
test('a backup is restored on a machine whose clock is ahead', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const directory = (name) => path.join(cluster.directory, name);
  const ahead = new Clock(directory('ahead'));
  ahead.set(2 * hourMs);
  await cluster.json(['poll', 'open', 'tea', '--title', 'Tea', '--for', '1h', '--question', 'q,title=Tea?']);
  await cluster.json(['backup', 'save', directory('tea.backup')]);
  for (const node of [1, 2, 3]) await cluster.local('kill', String(node));

  const port = cluster.portBase;
  const restored = await cluster.conclave(['restore', directory('tea.backup'), '--out', directory('new'),
    ...[1, 2, 3].flatMap((node) => ['--node', `${node}=127.0.0.1:${port + node},127.0.0.1:${port + 100 + node}`])], { environment: ahead.environment });
  assert.equal(restored.status, 0, restored.error);
  for (const node of [1, 2, 3]) {
    new Node(t, directory(`new${node}.log`), '--config', directory(`new/node${node}.ini`), '--bootstrap', directory('new/genesis'), '--restore', directory('tea.backup')).start();
  }
  await cluster.is('healthy');
  await cluster.json(['vote', 'tea', 'q=yes', '--yes']);
  assert.equal((await cluster.json(['poll', 'show', 'tea'])).state, 'open');
});

// After log time was set back, the entries' timestamps are ahead of it. An export shows both, and
// so does a backup that was recovered from one node.
test('a log whose time was set back can be verified', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const file = (name) => path.join(cluster.directory, name);
  const clock = new Clock(file('clock'));
  const verify = (name) => cluster.conclave(['verify', '--export', name], { endpoints: '127.0.0.1:1' });
  const open = (id) => cluster.conclave(['poll', 'open', id, '--title', id, '--for', '8h', '--question', 'q,title=Q?', '--json']);
  cluster.environment = clock.environment;
  await cluster.local('down');
  await cluster.local('up');
  clock.set(2 * hourMs);
  await until('log time to be ahead', async () => {
    const { status, out } = await open(`ahead-${Date.now()}`); // refused as expired if this command itself sets log time ahead
    return status === 0 && Number(JSON.parse(out).time) > Date.now() + hourMs;
  });
  clock.set(0);
  await until('log time to be set back', async () => /log time was set back to/.test((await cluster.conclave(['cluster', 'time', '--yes'])).out));
  await cluster.digests(); // a node that is behind would report the former epoch
  const after = await open('after');
  assert.equal(after.status, 0, after.error);

  await cluster.json(['export', '--out', file('export')]);
  await cluster.json(['backup', 'save', file('backup')]);
  await cluster.local('down');
  const recovered = await run(path.join(binaryDirectory, 'conclaved'), ['recover', '--out', file('recovered'), path.join(cluster.data, 'node1')]);
  assert.equal(recovered.status, 0, recovered.error);
  for (const name of ['export', 'backup', 'recovered']) {
    const { count, missed } = await changeAll(file(name), verify, /^entry batch\.(log_)?time/);
    assert.deepEqual([count, missed], [4, []], name); // both times are in the file, and each is changed once and removed once
  }
});
