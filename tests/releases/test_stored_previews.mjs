// Tests special states that only the previews could store. stored/README.md says how each arose.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import test from 'node:test';
import { binaryDirectory, until } from '../process/support/cluster.mjs';
import { Hosts } from '../process/support/hosts.mjs';
import { awaitRaise, LATEST_VERSION, versionOf } from '../process/support/versions.mjs';
import { answers, startFollower } from '../web/support/following.mjs';
import { offline, unpack } from './support/files.mjs';
import { resume, StoredCluster } from './support/reopen.mjs';

const DAY_MS = 86_400_000;
const [REFUSED, PROVEN_IN_PART] = [6, 8]; // exit statuses
const UNUSED_NODE = ['--node', '1=127.0.0.1:1,127.0.0.1:2'];

test('a decision that has superseded one on another subject', async (t) => {
  const cluster = new StoredCluster(t, 'links-3');
  const show = (decision) => cluster.json(['decision', 'show', decision]);
  await cluster.upgradeFrom(3);

  await cluster.json(['vote', 'first', 'q=no', '--yes']);
  await cluster.json(['poll', 'close', 'first', '--yes']);
  assert.equal((await show('nothing/q')).superseded_by, 'first/q');
  await cluster.json(
    'poll open again --title Again --for 1h --question q,proposal=Q,supersedes=lunch/q'.split(' '),
  );
  assert.equal((await show('lunch/q')).superseded_by, null);
  await cluster.verify('whole');

  const part = cluster.file('part');
  await cluster.json(['export', '--out', part, '--to', String(cluster.made.lastIndex)]);
  const { out, error } = await offline(['verify', '--export', part], PROVEN_IN_PART);
  assert.match(
    out + error,
    /not proven: decision lunch\/q: "superseded_by" does not name "dinner\/q"/,
  );
});

test('the restore of an old backup makes nobody an operator unasked', async () => {
  const directory = unpack('operator-3');
  const [backup, key, out] = ['backup', 'chair.key', 'new'].map((name) =>
    path.join(directory, name),
  );
  const words = ['restore', backup, '--key', key, '--out', out, ...UNUSED_NODE, '--json'];
  const { error } = await offline(words, REFUSED);
  assert.match(error, /would give the power nodes to crane[^]*--remove-role operator/);
  await offline([...words, '--keep-operators']);
});

test('a cluster that preview 2 has poisoned works again', async (t) => {
  const cluster = new StoredCluster(t, 'poisoned-4');
  const items = async (words, options) => (await cluster.json(words, options)).items;
  await cluster.upgradeFrom(4);

  const meeting = await cluster.json(['meeting', 'show', 'standing']);
  assert.equal(meeting.for_ms, '18446744073709551615');
  const comments = await items(['comment', 'list', 'meeting/standing']);
  assert.deepEqual(
    comments.map(({ body }) => body),
    ['How long will it take?'],
  );
  const todo = await items(['todo'], { key: cluster.file('ann.key') });
  assert.ok(todo.some(({ id }) => id === 'standing'));
  await cluster.json(['meeting', 'cancel', 'standing']);
  await cluster.verify('raised.jsonl');

  const backup = cluster.file('backup');
  await cluster.json(['restore', backup, '--out', cluster.file('restored'), ...UNUSED_NODE]);
  await cluster.json(['backup', 'save', cluster.file('new.backup')]);
  const verified = await cluster.json(['backup', 'verify', cluster.file('new.backup')]);
  assert.equal(verified.decisions, '1');
});

test('the certificates of preview 2 serve on', async (t) => {
  const cluster = new StoredCluster(t, 'tls-4');
  await cluster.upgradeFrom(4);
  await cluster.json(['poll', 'close', 'tea', '--yes']);
  assert.equal((await cluster.json(['decision', 'show', 'tea/q'])).outcome, 'passed');
  await cluster.verify('raised.jsonl');
});

test('the gateway remembers a site that was replaced before the upgrade', async (t) => {
  const cluster = new StoredCluster(t, 'former-site-5');
  const port = cluster.portBase + 250;
  await cluster.upgradeFrom(5);
  await cluster.json(['cluster', 'describe', '--proxies', '127.0.0.1']);
  const gateway = startFollower(t, cluster, { listen: `127.0.0.1:${port}` });
  assert.match(await answers(`http://old.test:${port}`), /data-site="https:\/\/new.test"/);
  await gateway.stop();
});

test('an election outlasts the upgrade from version 5', async (t) => {
  const ELECTION = 'election.board.1';
  const cluster = new StoredCluster(t, 'election-5');
  const vote = (options) => cluster.json(['vote', `${ELECTION}-vote`, 'ada,ben', '--yes'], options);
  await cluster.upgradeFrom(5);

  await vote({ key: cluster.file('ben.key') });
  await cluster.json(['group', 'add', 'board', 'cy']); // under version 5, this would cost ben the seat
  await vote(); // three of four, so each ballot was needed
  await until(
    'the election is accepted',
    async () => (await cluster.json(['proposal', 'show', ELECTION])).stage === 'accepted',
  );
  const { items } = await cluster.json(['group', 'holders', 'board']);
  assert.deepEqual(
    items.map(({ id }) => id),
    ['ada', 'ben'],
  );
  assert.match(await cluster.verify('raised.jsonl'), /the constitution was kept/);
});

test('a recovery code restores a backup of preview 3, whose open poll is extended', async (t) => {
  const EXTENDED = /is lost.{1,9}the poll was extended to/i;
  const cluster = new StoredCluster(t, 'open-poll-5');
  const say = async (...words) => {
    const { status, out, error } = await cluster.conclave([...words, '--timeout', '60s'], {
      input: words.includes('--code') ? cluster.made.code : '',
      environment: { CONCLAVE_RECEIPTS: cluster.file('receipts') },
    });
    assert.equal(status, 0, out + error);
    return out.replace(/\s+/g, ' ');
  };
  const backup = cluster.file('backup');
  const address = `1=127.0.0.1:${cluster.portBase + 1},${cluster.endpoint(1)}`;
  await say('restore', backup, '--code', '--out', cluster.file('new'), '--node', address);
  const [config, genesis] = ['new/node1.ini', 'new/genesis'].map((name) => cluster.file(name));
  const node = spawn(
    path.join(binaryDirectory, 'conclaved'),
    ['--config', config, '--bootstrap', genesis, '--restore', backup],
    { stdio: 'ignore', env: { ...process.env, ...cluster.environment } },
  );
  const ended = once(node, 'exit');
  try {
    await until('the member is told', async () =>
      /everything done between .* and .* is lost/.test(await say('todo')),
    );
    assert.equal(await versionOf(cluster), LATEST_VERSION);
    assert.match(await say('notice', 'list'), /restored the cluster/);
    const poll = await cluster.json(['poll', 'show', 'budget']);
    assert.equal(poll.closes_at - poll.restored.lost_until, DAY_MS);
    assert.match(await say('poll', 'show', 'budget'), EXTENDED);
    await say('vote', 'budget', 'no');
    assert.match(await say('audit'), /1 receipt|receipts 1/);
    await say('poll', 'close', 'budget', '--yes');
    assert.match(await say('decision', 'show', 'budget/q'), EXTENDED);
    assert.match(await say('report'), EXTENDED);
    await say('backup', 'save', cluster.file('second'));
    await say('backup', 'verify', cluster.file('second'));
  } finally {
    node.kill();
    await ended;
  }
});

test('the only host of preview 3 gets its trustee by the upgrade', async (t) => {
  const directory = unpack('one-host-5');
  const { made, clock } = resume(directory);
  const hosts = new Hosts({ directory, base: made.portBase, environment: clock.environment });
  const show = () => hosts.json(['poll', 'show', 'tea']);
  t.after(() => hosts.stop(1));
  hosts.start(1, ['node', 'trustee']);
  await awaitRaise(hosts);
  await hosts.until('the trustee is named', async () => {
    const { trustees } = await hosts.json(['trustee', 'list']);
    return trustees[0].named;
  });

  await hosts.json('poll open tea --title Tea --for 1h --secret --question q,title=Q'.split(' '));
  await hosts.until('the poll has its key', async () => (await show()).hidden.phase === 'open');
  for (const [as, answer] of Object.entries({ alice: 'yes', ada: 'no', bob: 'yes' })) {
    const environment = { XDG_DATA_HOME: hosts.file('data') };
    await hosts.json(['vote', 'tea', answer], { as, environment });
  }
  await hosts.json(['poll', 'close', 'tea', '--yes']);
  await hosts.until('the poll is decided', async () => (await show()).state === 'closed');
  const [{ yes, no }] = (await hosts.json(['tally', 'tea'])).questions;
  assert.deepEqual([yes[0], no[0]], ['2', '1']);
  await hosts.json(['export', '--out', hosts.file('log.jsonl')]);
  await offline(['verify', '--export', hosts.file('log.jsonl')]);
});
