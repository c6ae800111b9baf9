// Tests what becomes of sealed and secret polls if too many trustees are lost, the cluster is restored, its time runs ahead, a node
// lies, or the cluster forks.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import net from 'node:net';
import os from 'node:os';
import path from 'node:path';
import test from 'node:test';
import { Clock } from './support/clock.mjs';
import { Cluster, run, takePortBase } from './support/cluster.mjs';
import { Node, ask } from './support/node.mjs';
import { Relay } from './support/relay.mjs';
import { Assembly, yesNo } from './support/trustees.mjs';

const TRUSTEES = ['trustee1', 'trustee2', 'trustee3'];
const HOUR_MS = 3_600_000;

const forAll = async (cluster, command, trustees = TRUSTEES) => { for (const trustee of trustees) await cluster.local(command, trustee); };

test('a majority of the trustees is lost', async (t) => {
  const cluster = await Cluster.start(t, 3, { trustees: true });
  const assembly = await Assembly.of(cluster);
  const awaitedSeconds = async () => Number(/^conclave_polls_awaiting_trustees_seconds (\S+)$/m.exec((await cluster.http(1, '/metrics'))?.text)?.[1]);
  const lost = ['trustee2', 'trustee3'];
  await assembly.hold('sealed', '--sealed');
  await assembly.hold('secret', '--secret', '--open-within', '3s');
  await assembly.hold('hurried', '--sealed', '--open-within', '1s');
  await assembly.hold('cancelled', '--sealed');
  await cluster.json(['poll', 'cancel', 'cancelled', '--reason', 'It was a mistake.']);
  const copy = fs.readFileSync(assembly.file('trustee2', 'secret'));
  await forAll(cluster, 'kill', lost);
  for (const trustee of lost) fs.rmSync(assembly.file(trustee), { recursive: true });

  await t.test('a poll waits, and ends as not_opened after its time', async () => {
    for (const poll of ['sealed', 'hurried']) await assembly.close(poll);
    assert.equal((await assembly.decision('hurried')).outcome, 'not_opened');
    await assembly.says('trustee1', /poll=sealed kind=trustee\.share/);
    const { state, hidden } = await assembly.show('sealed');
    assert.deepEqual([state, hidden.phase, hidden.trustees.map(({ answered }) => answered)], ['open', 'opening', [true, false, false]]);
    await assembly.until('the metrics show the wait', async () => await awaitedSeconds() >= 1); // as long as `hurried` has waited
  });

  await t.test('a copy of `secret` brings a trustee back for the sealed poll, but not for the secret one', async () => {
    fs.mkdirSync(assembly.file('trustee2'));
    fs.writeFileSync(assembly.file('trustee2', 'secret'), copy, { mode: 0o600 });
    const unpointed = await cluster.conclave(['trustee', 'run', assembly.file('trustee2')]);
    assert.equal(unpointed.status, 2);
    assert.match(unpointed.error, /does not know its cluster \(config\)\nhint: run `conclave trustee point /);
    await cluster.json(['trustee', 'point', assembly.file('trustee2')]);
    await cluster.local('restart', 'trustee2');
    await assembly.passes('sealed');
    await assembly.close('secret');
    assert.equal((await assembly.decision('secret')).outcome, 'not_opened');
    assert.ok((await assembly.released('secret')).every((command) => command.startsWith('trustee1 ')));
  });

  await t.test('polls that were cancelled or given up are never opened', async () => {
    await assembly.until('the notes are erased', () => assembly.notes('trustee1').length === 0);
    await assembly.until('no poll waits', async () => await awaitedSeconds() === 0);
    assert.deepEqual(await assembly.released('cancelled'), []);
    assert.ok(!(await assembly.released('hurried')).includes('trustee2 trustee.share'));
  });
});

test('a restored cluster', async (t) => {
  const cluster = await Cluster.start(t, 3, { trustees: true });
  const old = await Assembly.of(cluster);
  const file = (name) => path.join(cluster.directory, name);
  await old.hold('sealed', '--sealed');
  await old.hold('secret', '--secret');
  await cluster.json(['backup', 'save', file('backup')]);
  await cluster.json(['vote', 'sealed', 'q=no']); // is lost, and makes the old log the longer one
  await old.hold('after', '--secret');
  await cluster.local('down');
  const endpoints = cluster.endpoint(1);
  const restored = await cluster.json(['restore', file('backup'), '--out', file('new'), '--node', `1=127.0.0.1:${cluster.portBase + 1},${endpoints}`]);
  new Node(t, file('new.log'), '--config', file('new/node1.ini'), '--bootstrap', file('new/genesis'), '--restore', file('backup')).start();
  const assembly = Object.assign(new Assembly(cluster, { endpoints }), { keys: old.keys });
  await assembly.close('sealed');

  await forAll(cluster, 'restart');
  for (const trustee of TRUSTEES) await assembly.says(trustee, /a node cannot be followed.*belongs to another cluster.*conclave trustee point/);
  assert.deepEqual(await assembly.released('sealed'), []);
  assert.deepEqual(assembly.notes('trustee1'), ['after', 'sealed', 'secret']);

  await forAll(cluster, 'stop');
  assert.ok(fs.readdirSync(assembly.file('trustee1')).some((name) => name.startsWith('anchor-')));
  const wrong = await cluster.conclave(['trustee', 'point', assembly.file('trustee1'), '--cluster', '0'.repeat(32)], { endpoints });
  assert.match(wrong.error, /wrong_cluster/);
  for (const trustee of TRUSTEES) await assembly.json(['trustee', 'point', assembly.file(trustee), '--cluster', restored.cluster]);
  await forAll(cluster, 'restart');
  await assembly.passes('sealed');
  assert.equal((await assembly.decision('secret')).outcome, 'not_opened');
  assert.deepEqual(await assembly.released('secret'), []);
  await assembly.until('the old seeds are erased', () => TRUSTEES.every((trustee) => assembly.notes(trustee).length === 0));
  await assembly.hold('after', '--secret');
  await assembly.close('after');
  await assembly.passes('after');
});

test('a node lies, log time runs ahead, and a node is silent', async (t) => {
  const cluster = await Cluster.start(t, 3, { trustees: true });
  const assembly = await Assembly.of(cluster);
  const [ofNodes, ofTrustees] = ['nodes', 'trustees'].map((name) => new Clock(path.join(cluster.directory, name)));
  cluster.environment = ofNodes.environment;
  for (const node of ['1', '2', '3']) await cluster.local('restart', node);
  cluster.environment = ofTrustees.environment;
  await forAll(cluster, 'restart');
  cluster.environment = {};

  await t.test('a node that changes a signed command is passed over', async (t) => {
    // Stands before node 1, and changes a word in everything that the node sends.
    const liar = net.createServer((client) => {
      const node = net.connect(cluster.portBase + 101, '127.0.0.1');
      client.pipe(node);
      node.on('data', (piece) => client.write(Buffer.from(piece.toString('latin1').replaceAll('Shall we?', 'Shall he?'), 'latin1')));
      for (const [one, other] of [[client, node], [node, client]]) one.on('error', () => {}).on('close', () => other.destroy());
    });
    await new Promise((resolve) => { liar.listen(cluster.portBase + 104, '127.0.0.1', resolve); });
    const endpoints = assembly.file('trustee1', 'endpoints');
    fs.writeFileSync(endpoints, `${cluster.endpoint(4)}\n${fs.readFileSync(endpoints, 'utf8')}`);
    t.after(() => liar.close());
    cluster.environment = ofTrustees.environment;
    await cluster.local('restart', 'trustee1');
    await assembly.hold('changed', '--sealed');
    assert.match(assembly.log('trustee1'), new RegExp(`the replay has failed.* node=${cluster.endpoint(4)} why=.*sign`));
    await assembly.says('trustee1', /poll=changed kind=trustee\.confirm/);
    await assembly.close('changed');
    await assembly.passes('changed');
  });

  await t.test('entries without leaves that a node has invented are dropped', async (t) => {
    const relay = await Relay.start(t, cluster.endpoint(1));
    const invented = Array.from({ length: 1000 }, (_, i) => ({ index: i + 1, type: 'barrier' }));
    relay.change = (method, result) => {
      if (method === 'log.read') result.items = result.items[0]?.index === 1 ? invented : [];
    };
    fs.writeFileSync(assembly.file('trustee1', 'endpoints'), `${relay.endpoint}\n${cluster.endpoint(1)}\n`);
    fs.rmSync(assembly.file('trustee1', 'replay'), { recursive: true });
    await cluster.local('restart', 'trustee1');
    await assembly.says('trustee1', new RegExp(`node=${relay.endpoint} .*lacks entries[^]*in service`));
  });

  await t.test('a node that invents entries without end is left', async (t) => {
    const relay = await Relay.start(t, cluster.endpoint(1));
    let index = 0;
    relay.change = (method, result) => {
      if (method === 'log.read' && (index > 0 || result.items[0]?.index === 1)) result.items = [{ index: ++index, type: 'barrier' }];
    };
    fs.writeFileSync(assembly.file('trustee1', 'endpoints'), `${relay.endpoint}\n${cluster.endpoint(1)}\n`);
    fs.rmSync(assembly.file('trustee1', 'replay'), { recursive: true });
    await cluster.local('restart', 'trustee1');
    await assembly.says('trustee1', /going on at the next node[^]*in service/);
  });

  await t.test('nothing is released before the deadline by their own clocks', async () => {
    const polls = ['sealed', 'secret'];
    for (const poll of polls) await assembly.hold(poll, `--${poll}`);
    ofNodes.set(2 * HOUR_MS);
    for (const poll of polls) {
      await assembly.reaches(poll, 'opening');
      for (const trustee of TRUSTEES) await assembly.says(trustee, new RegExp(`closed too early.* poll=${poll} `));
    }
    await assembly.hold('other', '--sealed'); // they have had many turns when this is decided
    await assembly.close('other');
    await assembly.passes('other');
    for (const poll of polls) assert.deepEqual(await assembly.released(poll), []);
    ofTrustees.set(2 * HOUR_MS);
    for (const poll of polls) await assembly.passes(poll);
  });

  await t.test('they wait 10 s for a silent node, and serve other polls meanwhile', async (t) => {
    const silent = await cluster.leader() === 3 ? 2 : 3;
    assembly.options = { endpoints: [1, 2, 3].filter((node) => node !== silent).map((node) => cluster.endpoint(node)).join(',') };
    await assembly.hold('slow', '--sealed');
    process.kill(cluster.pid(silent), 'SIGSTOP');
    t.after(() => process.kill(cluster.pid(silent), 'SIGCONT'));
    await assembly.close('slow');
    const closedAt = Number((await assembly.show('slow')).hidden.closed_at);
    const opened = await assembly.open('next', ...yesNo, '--sealed');
    await assembly.passes('slow');
    assert.ok(Number((await assembly.decision('slow')).time) - closedAt >= 9_500); // log time may be half a second off
    await assembly.says('trustee1', /poll=next kind=trustee\.join/);
    const log = assembly.log('trustee1');
    const share = log.indexOf('poll=slow kind=trustee.share');
    const hadTime = Number(opened.time) - closedAt < 5000;
    assert.ok(!hadTime || share < 0 || log.indexOf('poll=next kind=trustee.join') < share, log);
  });
});

test('a fork', async (t) => {
  // A cluster of one node, whose disk is copied. Both copies run, and sign different logs.
  const cluster = Object.assign(new Cluster(), { nodes: 1, portBase: await takePortBase() });
  cluster.directory = fs.mkdtempSync(path.join(os.tmpdir(), 'conclave-test-'));
  cluster.data = path.join(cluster.directory, 'cluster');
  t.after(() => cluster.stop());
  const file = (name) => path.join(cluster.data, name);
  const [here, there] = [cluster.endpoint(1), cluster.endpoint(2)];
  await cluster.json(['init', '--reads', 'public', '--name', 'one', '--chair', 'chair', '--out', cluster.data, '--node', `1=127.0.0.1:${cluster.portBase + 1},${here}`]);
  const original = new Node(t, file('node1.log'), '--config', file('node1.ini')).start('--bootstrap', file('genesis'));
  const copy = new Node(t, file('node2.log'), '--config', file('node1.ini'), '--data-dir', file('copy'),
    '--listen-peer', `127.0.0.1:${cluster.portBase + 2}`, '--listen-client', there);
  const start = (trustee, endpoints) => {
    const running = { log: '' };
    running.ended = cluster.conclave(['trustee', 'run', file(trustee)], { endpoints, timeoutMs: 180_000, started: (child) => {
      running.child = child;
      child.stderr.on('data', (piece) => { running.log += piece; });
      t.after(() => child.kill('SIGKILL'));
    } });
    return running;
  };
  const stop = async (running) => {
    running.child.kill();
    assert.equal((await running.ended).status, 0, running.log);
  };
  const assembly = await Assembly.of(cluster);
  const signed = (port) => assembly.until('a checkpoint of the whole log', async () => {
    const { result } = await ask(port, 'record.checkpoint', {}).catch(() => ({}));
    return result && result.final === result.size;
  });

  const first = TRUSTEES.map((trustee) => start(trustee, here));
  await assembly.until('the trustees are named', () => first.every(({ log }) => log.includes('msg="in service"')));
  await assembly.hold('earlier', '--secret');
  await original.end();
  assert.equal((await run('cp', ['-a', '--sparse=always', file('node1'), file('copy')])).status, 0);
  original.start();
  copy.start();
  await assembly.hold('later', '--secret'); // exists only in the original
  for (const running of first) await stop(running);
  const other = Object.assign(new Assembly(cluster, { endpoints: there }), { keys: assembly.keys });

  await t.test('an older log makes a trustee erase no seed', async () => {
    const running = start('trustee3', there);
    await assembly.until('it gives up on the node', () => running.log.includes('a node cannot be followed'));
    assert.deepEqual(assembly.notes('trustee3'), ['earlier', 'later']);
    await stop(running);
  });

  await other.json(['vote', 'earlier', 'q=no']);
  for (const side of [assembly, other]) await side.close('earlier');
  for (const node of [1, 2]) await signed(cluster.portBase + 100 + node);
  const stopsAtFork = async (trustee, endpoints) => {
    const { status, error } = await start(trustee, endpoints).ended;
    assert.equal(status, 1, error);
    assert.match(error, /the nodes have signed two different logs, so this trustee opens nothing/);
    for (const side of [assembly, other]) assert.deepEqual(await side.released('earlier'), []);
    return fs.readFileSync(file(`${trustee}/fork`), 'utf8');
  };

  await t.test('it asks every node before it decrypts, keeps both checkpoints, and stays stopped', async () => {
    const evidence = await stopsAtFork('trustee1', `${here},${there}`);
    assert.equal(new Set(evidence.match(/^conclave\/[0-9a-f]{32}\n\d+\n\S+$/gm)).size, 2, evidence);
    await stopsAtFork('trustee1', here);
  });

  await t.test('it also asks the nodes of the log that are not among its endpoints', async () => {
    fs.rmSync(file('trustee2/polls/later.poll')); // so that only that question can show the fork
    await stopsAtFork('trustee2', there);
  });

  await t.test('its notes show the fork if it can reach only the other side', async () => {
    await original.end();
    for (let i = 0; i < 20; i++) await other.json(['member', 'update', 'chair', '--name', `Chair ${i}`]); // beyond the size in its notes
    fs.rmSync(file('trustee3/polls/earlier.poll'));
    const { status, error } = await start('trustee3', there).ended;
    assert.equal(status, 1, error);
    assert.deepEqual(assembly.notes('trustee3'), ['later']);
  });
});
