// Tests the HTTP pages of nodes in a real cluster: which nodes are ready or why not, and metrics
// that Prometheus's own checker accepts.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import path from 'node:path';
import test from 'node:test';
import { Cluster, binaryDirectory, run, until } from './support/cluster.mjs';

const openMetrics = { Accept: 'application/openmetrics-text; version=1.0.0' };

// Returns the value of a series exactly as it is written, or undefined if there is none.
function valueOf(text, series) {
  const line = text.split('\n').find((one) => one.startsWith(`${series} `));
  return line === undefined ? undefined : Number(line.slice(series.length + 1));
}

function seriesOf(text) {
  return text.split('\n').filter((line) => line !== '' && !line.startsWith('#')).map((line) => line.slice(0, line.lastIndexOf(' '))).sort();
}

// Waits until a node reports that it is not ready, and returns its answer. Up to then the node must
// have had contact with a majority within the last 2 s, by its own clock. The total time depends on
// the machine and is only printed.
function notReady(cluster, node) {
  return until('503', async () => {
    const one = await cluster.http(node, '/readyz?verbose');
    if (one === null || one.status === 503) return one;
    const heardMs = Number(/a majority answered a read (\d+) ms ago/.exec(one.text)?.[1]);
    assert.ok(heardMs < 2000, one.text);
    return null;
  }, 20_000);
}

test('health and metrics of a real cluster', { timeout: 1_500_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const ada = await cluster.admit('ada');

  await t.test('all well: nodes are alive and ready', async () => {
    for (const node of [1, 2, 3]) {
      const verbose = await until(`node ${node} well`, async () => {
        const page = await cluster.http(node, '/readyz?verbose');
        return page?.status === 200 && !/\[[!-]\]/.test(page.text) && page;
      });
      assert.equal((await cluster.http(node, '/livez')).status, 200);
      assert.match(verbose.text, /^\[\+\] node {4}ok: running\n\[\+\] disk {4}ok: has room\n\[\+\] leader {2}ok: node \d, term \d+\n\[\+\] quorum {2}ok: a majority answered a read \d+ ms ago\n/);
    }
  });

  await t.test('requests and commands are counted', async () => {
    await cluster.json(['poll', 'open', 'p', '--title', 'P', '--for', '1h', '--question', 'q,title=Q?']);
    const endpoints = cluster.endpoint(1);
    await cluster.json(['poll', 'show', 'p'], { endpoints }); // a follower that lags would refuse the first query for the poll
    const before = (await cluster.http(1, '/metrics')).text;
    await cluster.json(['vote', 'p', 'q=yes', '--yes'], { key: ada, endpoints });
    await cluster.json(['vote', 'p', 'q=no', '--yes'], { key: ada, endpoints });
    const refused = await cluster.conclave(['vote', 'nothing', 'q=no', '--yes'], { key: ada, endpoints });
    assert.equal(refused.status, 3);
    const after = await until('the state to be read anew', async () => {
      const { text } = await cluster.http(1, '/metrics');
      return valueOf(text, 'conclave_cluster_ballots_total') === 2 ? text : null;
    });
    const more = (series) => valueOf(after, series) - valueOf(before, series);
    assert.equal(more('conclave_ballots_total{outcome="answered"}'), 2);
    assert.equal(more('conclave_ballots_total{outcome="refused"}'), 1);
    assert.equal(more('conclave_request_duration_seconds_count{kind="command"}'), 3);
    assert.equal(more('conclave_request_stage_duration_seconds_count{stage="decide"}'), 3);
    assert.equal(more('conclave_refusals_total{code="unknown_poll"}'), 5); // of a stale and a linearizable query for the id, likewise for the poll, and of the ballot
    assert.ok(more('conclave_log_write_duration_seconds_count') >= 2);
    assert.equal(valueOf(after, 'conclave_polls_open'), 1);
    assert.equal(valueOf(after, 'conclave_members'), 2);
    assert.ok(valueOf(after, 'conclave_raft_term') >= 1);
    assert.ok(valueOf(after, 'process_open_fds') > 10);
    assert.ok(valueOf(after, 'process_resident_memory_bytes') > 1e6);
    assert.ok(valueOf(after, 'conclave_store_map_bytes{store="log"}') >= valueOf(after, 'conclave_store_used_bytes{store="log"}'));
  });

  await t.test('promtool finds no fault, and more polls and members add no series', async () => {
    const before = await cluster.http(2, '/metrics');
    assert.match(before.headers.get('content-type'), /^text\/plain; version=0\.0\.4/);
    const checked = await run('promtool', ['check', 'metrics'], { input: before.text });
    assert.equal(checked.status, 0, checked.error);
    assert.equal(checked.error + checked.out, '');
    for (let i = 0; i < 5; i++) {
      await cluster.admit(`member-${i}`);
      await cluster.json(['poll', 'open', `poll-${i}`, '--title', 'P', '--for', '1h', '--question', 'q,title=Q?']);
    }
    const after = await cluster.http(2, '/metrics');
    assert.deepEqual(seriesOf(after.text), seriesOf(before.text));
    assert.ok(seriesOf(after.text).length < 500);
    assert.ok(!/member-|poll-\d/.test(after.text));
    const open = await cluster.http(2, '/metrics', openMetrics);
    assert.match(open.headers.get('content-type'), /^application\/openmetrics-text; version=1\.0\.0/);
    assert.ok(open.text.endsWith('\n# EOF\n'));
  });

  await t.test('one node down: degraded, and still ready', async () => {
    const leader = await cluster.leader();
    const down = leader === 3 ? 2 : 3;
    const others = [1, 2, 3].filter((node) => node !== down);
    await cluster.local('kill', String(down));
    for (const node of others) {
      const answer = await until(`node ${node} to miss the other`, async () => {
        const one = await cluster.http(node, '/readyz');
        return one?.text === `degraded: peers: not reached: node ${down} (refused)\n` ? one : null;
      });
      assert.equal(answer.status, 200);
    }
    await cluster.local('restart', String(down));
    for (const node of others) await until(`node ${node} well`, async () => (await cluster.http(node, '/readyz'))?.text === 'ok\n');
  });

  // Both the leader and a follower can be the only node left.
  for (const left of ['leader', 'follower']) {
    await t.test(`a ${left} without a quorum reports that, and stays alive`, async () => {
      for (const node of [1, 2, 3]) await until(`node ${node} ready`, async () => (await cluster.http(node, '/readyz'))?.status === 200);
      const leader = await cluster.leader();
      const alone = left === 'leader' ? leader : (leader % 3) + 1;
      const others = [1, 2, 3].filter((node) => node !== alone);
      await Promise.all(others.map((node) => cluster.local('kill', String(node))));
      const began = Date.now(); // both other nodes are dead
      const answer = await notReady(cluster, alone);
      const tookMs = Date.now() - began;
      assert.match(answer.text, /not ready: (leader: none is known|quorum: no majority has answered)/);
      assert.equal((await cluster.http(alone, '/livez')).status, 200);
      const metrics = (await cluster.http(alone, '/metrics')).text;
      assert.equal(valueOf(metrics, 'conclave_ready'), 0);
      const status = await cluster.conclave(['status', '--timeout', '2s']);
      assert.match(status.out, /not ready: /);
      t.diagnostic(`${left} alone: 503 after ${tookMs} ms`);
      await cluster.local('up');
      await until('ready again', async () => (await cluster.http(alone, '/readyz'))?.status === 200);
    });
  }

  // The client address of this node differs from the one in the cluster's list, as behind a
  // firewall. The other nodes can still reach the node.
  await t.test('the leader cannot be reached from here, but commands are decided: degraded', async () => {
    const unseen = 3;
    const endpoints = [1, 2].map((node) => cluster.endpoint(node)).join(',');
    await cluster.local('stop', String(unseen));
    const child = spawn(path.join(binaryDirectory, 'conclaved'), ['--node-id', String(unseen), '--data-dir', path.join(cluster.data, `node${unseen}`),
      '--listen-client', cluster.endpoint(7), '--log-level', 'off'], { stdio: 'ignore' });
    const ended = new Promise((resolve) => child.once('exit', resolve));
    try {
      const status = await until('the unseen node to lead', async () => {
        const said = await cluster.status();
        if (said.leader === String(unseen)) return said;
        await cluster.conclave(['cluster', 'transfer', String(unseen)], { endpoints });
        return null;
      });
      assert.equal(status.health, 'degraded');
      assert.equal(status.up, '2');
      assert.equal(status.nodes[unseen - 1].why, 'refused; it leads, as other nodes say');
      await cluster.json(['member', 'update', 'chair', '--name', 'Chair'], { endpoints });
      const text = await until('a status that is no election', async () => {
        const said = await cluster.conclave(['status']);
        return said.status === 0 && said;
      });
      assert.match(text.out, /: degraded, 2 of 3\n/);
      assert.doesNotMatch(text.out, /no quorum|nothing is decided/);
    } finally {
      child.kill('SIGTERM');
      await ended;
    }
    await cluster.local('up');
    await cluster.is('healthy');
  });

  // A hanging process does not close its connections, so the other nodes must notice it themselves.
  await t.test('a majority that hangs: not ready either', async () => {
    const leader = await cluster.leader();
    const others = [1, 2, 3].filter((node) => node !== leader);
    for (const node of others) process.kill(cluster.pid(node), 'SIGSTOP');
    try {
      const began = Date.now();
      await notReady(cluster, leader);
      t.diagnostic(`a majority that hangs: 503 after ${Date.now() - began} ms`);
      assert.equal((await cluster.http(leader, '/livez')).status, 200);
    } finally {
      for (const node of others) process.kill(cluster.pid(node), 'SIGCONT');
    }
    await until('ready again', async () => (await cluster.http(leader, '/readyz'))?.status === 200);
  });
});
