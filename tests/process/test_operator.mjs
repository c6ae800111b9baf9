// Tests what a host can do with the keys that it gets: the key of an operator who has no vote, and
// a founding key that is handed over. test_operations.mjs runs the whole runbook as such an operator.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { spawn } from 'node:child_process';
import test from 'node:test';
import { binaryDirectory, Cluster, until } from './support/cluster.mjs';

const forChairs = (key) => [
  ['member', 'admit', 'friend', '--public-key', key],
  ['member', 'update', 'ops', '--status', 'active'],
  ['member', 'update', 'ops', '--status', 'active', '--add-role', 'chair'],
  ['poll', 'open', 'coup', '--title', 'Coup', '--question', 'q,title=Q?', '--for', '1h'],
  ['cluster', 'set', '--reads', 'public', '--yes'],
  ['trustee', 'name', 'nodes'],
];

test('an operator does not become a chair, not even by a restore', async (t) => {
  const cluster = await Cluster.start(t, 3);
  const file = (name) => path.join(cluster.directory, name);
  const key = await cluster.admit('ops', '--role', 'operator', '--status', 'applicant');
  const bob = await cluster.admit('bob');
  await cluster.conclave(['key', 'new', 'friend', '--key', file('friend.key')]);
  await cluster.json(['cluster', 'set', '--reads', 'members']);
  const expectNoChair = async () => {
    for (const words of forChairs(file('friend.key'))) {
      const { status, error } = await cluster.conclave(words, { key });
      assert.equal(status, 4, `conclave ${words.join(' ')}: ${error}`);
    }
    const { roles, status } = await cluster.json(['member', 'show', 'ops'], { key });
    assert.deepEqual([roles, status], [['operator'], 'applicant']);
    assert.equal((await cluster.json(['cluster', 'show'], { key })).reads, 'members');
  };
  await expectNoChair();
  assert.deepEqual((await cluster.json(['todo'], { key })).items, [], 'nobody asks an operator to apply');

  await cluster.json(['backup', 'save', file('all.backup')], { key });
  await cluster.local('down');
  const restore = ['restore', file('all.backup'), '--out', file('new'), '--node', `1=127.0.0.1:${cluster.portBase + 1},${cluster.endpoint(1)}`];
  const refused = await cluster.conclave(restore, { key: bob });
  assert.equal(refused.status, 4, refused.error);
  assert.match(refused.error, /neither an active chair nor an operator/);
  await cluster.json(restore, { key });
  const node = spawn(path.join(binaryDirectory, 'conclaved'),
    ['--config', file('new/node1.ini'), '--bootstrap', file('new/genesis'), '--restore', file('all.backup')], { stdio: 'ignore' });
  t.after(() => node.kill('SIGKILL'));
  await until('the restored node answers', async () => (await cluster.conclave(['cluster', 'show'], { key })).status === 0);

  await expectNoChair();
  await cluster.json(['cluster', 'set', '--auto-replace', '5m'], { key });
  await cluster.json(['member', 'update', 'ops', '--remove-role', 'operator']);
  assert.equal((await cluster.conclave(['cluster', 'set', '--auto-replace', 'off'], { key })).status, 4);
  await cluster.json(['export', '--out', file('new.jsonl')]);
  await cluster.json(['verify', '--export', file('new.jsonl')]);
});

test('a key that is handed over ends when the link is used', async (t) => {
  const cluster = await Cluster.start(t, 3);
  const key = path.join(cluster.directory, 'laptop.key');
  const { link } = await cluster.json(['key', 'link', '--hand-over']);
  await cluster.admit('bob');
  await cluster.json(['join', '--key', key], { key, input: `${link}\n` });
  const refused = await cluster.conclave(['member', 'update', 'bob', '--add-role', 'chair']);
  assert.equal(refused.status, 4, refused.error);
  await cluster.json(['member', 'update', 'bob', '--add-role', 'operator'], { key });
});

test('the plan of a first constitution names the operators who lose the power', async (t) => {
  const cluster = await Cluster.start(t, 3);
  await cluster.admit('ops', '--role', 'operator', '--status', 'applicant');
  await cluster.admit('bob', '--role', 'operator');
  const plan = async (holders) => {
    const file = path.join(cluster.directory, 'rules.json');
    fs.writeFileSync(file, JSON.stringify({
      title: 'Rules',
      groups: { chair: {}, operator: {} },
      powers: { nodes: [holders] },
      policies: { plain: { method: 'yesno', base: 'eligible', pass: [1, 2, '>'] } },
      tracks: { motion: { categories: ['general'], may: ['rules'], steps: [{ name: 'vote', kind: 'vote', policy: 'plain', open_for: '7d' }] } },
    }));
    const { out, error } = await cluster.conclave(['constitution', 'plan', file]);
    return out + error;
  };
  assert.match(await plan('chair'), /- bob and ops stop being operators/);
  assert.match(await plan('operator'), /- ops stops being an operator/);
});
