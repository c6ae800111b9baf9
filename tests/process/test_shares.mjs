// Tests a cluster in which one member floods the others: votes stay in every to-do list, a suspended member stores nothing, and a chair cleans up.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { keyOf } from '../chaos/lib/rpc.mjs';
import { callPatiently, connect } from './support/chair.mjs';
import { Cluster } from './support/cluster.mjs';
import { submitEach } from './support/history.mjs';

const TRACK = 'steps:\n  - {name: vote, kind: vote, policy: simple-majority, open_for: 1d}\n';

test('one member floods the others', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const [ann, bob] = [await cluster.admit('ann'), await cluster.admit('bob')];
  const signer = { author: 'ann', key: keyOf(Buffer.from(fs.readFileSync(ann, 'utf8').split('\n')[1], 'base64url').subarray(0, 32)) };
  const flood = (count, kind, body) => submitEach(cluster, count, (i) => ({ kind, body: body(i), signer }));
  const chair = (command, ...more) => cluster.json([...command.split(' '), ...more]);
  const todo = async () => (await cluster.json(['todo'], { key: bob })).items;
  const output = async (args, options) => {
    const { status, out, error } = await cluster.conclave([...args, '--timeout', '60s'], { key: bob, ...options });
    assert.equal(status, 0, error);
    return out;
  };

  fs.writeFileSync(path.join(cluster.directory, 'track.yaml'), TRACK);
  await chair('track put open', path.join(cluster.directory, 'track.yaml'));
  await chair('poll open budget --title Budget --question q,title=Agreed? --for 7d');
  await chair('proposal submit honest --title Honest --body Text');
  await chair('task add proposal/honest Minutes --owner bob');
  await chair('comment add proposal/honest', 'Thanks');
  await flood(1, 'proposal.submit', () => ({ id: 'P', title: 'Tea', body: 'Tea' }));
  await flood(25, 'proposal.submit', (i) => ({ id: `S-${i}`, title: 'Tea', body: 'Tea', track: 'open' }));
  await flood(150, 'task.add', (i) => ({ on: 'proposal/P', title: `Cup ${i}`, owner: 'bob', due: Date.now() + 3_600_000 }));
  await flood(30, 'comment.add', () => ({ on: 'proposal/honest', kind: 'concern', body: 'Look, @bob' }));
  await flood(1, 'proposal.transfer', () => ({ id: 'P', to: 'bob' }));

  await t.test('every door shows all votes, and the task of another author', async () => {
    const expect = (items) => {
      assert.equal(items.filter(({ kind }) => kind === 'vote').length, 26);
      assert.ok(items.some(({ title }) => title === 'Minutes'));
    };
    expect(await todo());
    const page = await (await fetch(`${cluster.webUrl()}/api/v1/todo?member=bob`)).json();
    expect(page.items);
    assert.deepEqual([page.items.length, page.more], [126, true]);

    const _meta = { 'io.modelcontextprotocol/protocolVersion': '2026-07-28', 'io.modelcontextprotocol/clientCapabilities': {} };
    const call = JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'tools/call', params: { name: 'todo', arguments: {}, _meta } });
    const environment = { XDG_DATA_HOME: path.join(cluster.directory, 'data') };
    const { items } = JSON.parse(await output(['mcp'], { input: `${call}\n`, environment })).result.structuredContent;
    assert.equal(items.filter(({ settle }) => settle?.tool === 'vote_cast').length, 26);
    assert.equal(items.length, 46);

    const text = path.join(cluster.directory, 'text');
    await output(['notify', '--once', '--state', path.join(cluster.directory, 'state'), '--command', `printf %s "$CONCLAVE_TEXT" >'${text}'`]);
    assert.match(fs.readFileSync(text, 'utf8'), /^more votes: .* budget$/m);
  });

  await t.test('a suspended member stores only a ballot that the roll allows', async () => {
    const connection = connect(cluster, await cluster.leader());
    t.after(() => connection.close());
    const commands = async () => Number((await callPatiently(connection, 'cluster.get', {})).counts.commands);
    await chair('member update ann --status suspended');
    const before = await commands();
    assert.ok(before > 200);
    for (const node of [1, 2, 3]) {
      const endpoints = cluster.endpoint(node);
      // A linearizable read, because a node that has not yet applied the suspension would store the command.
      assert.equal((await cluster.json(['member', 'show', 'ann'], { endpoints })).status, 'suspended');
      const { status, error } = await cluster.conclave('proposal submit late --title Tea --body Tea --json --timeout 60s'.split(' '),
        { key: ann, endpoints });
      assert.deepEqual([status, JSON.parse(error).code, JSON.parse(error).reply.index], [4, 'not_active', '0']);
    }
    await cluster.json(['vote', 'budget', 'q=yes', '--yes'], { key: ann });
    assert.equal(await commands(), before + 1);
  });

  await t.test('a chair cleans up', async () => {
    const sizes = async (command) => {
      const { polls, proposals, tasks, comments } = await chair(`member clean-up ann ${command}`);
      return [polls, proposals, tasks, comments].map(({ length }) => length);
    };
    assert.equal((await cluster.conclave('member clean-up ann --reason Noise'.split(' '))).status, 2);
    assert.equal((await cluster.conclave('member clean-up nobody --since 1h --check --timeout 60s'.split(' '))).status, 3);
    assert.equal((await cluster.conclave('member clean-up ann --since 1h --reason Noise --timeout 60s'.split(' '), { key: bob })).status, 4);
    assert.deepEqual(await sizes('--since 1h --check'), [25, 26, 150, 30]);
    assert.deepEqual(await sizes('--since 1h --reason Noise'), [25, 26, 150, 30]);
    assert.deepEqual((await todo()).map(({ title }) => title), ['Budget', 'Minutes']);
    assert.deepEqual(await sizes('--since 1h --reason Noise'), [0, 0, 0, 0]);
    await chair('backup save', path.join(cluster.directory, 'backup'));
    await chair('backup verify', path.join(cluster.directory, 'backup'));
  });
});
