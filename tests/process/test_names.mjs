// Tests that the command line and `conclave mcp` take the ids of members in any letter case, and warn about mentions and titles.
import assert from 'node:assert/strict';
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { askAgent, call } from '../mcp/support/ask.mjs';
import { submitAll } from './support/chair.mjs';
import { Cluster, sourceDirectory } from './support/cluster.mjs';

test('ids that differ only in letter case are one person', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const [ada, bob] = [await cluster.admit('ada'), await cluster.admit('Bob')];
  const twins = ['pell', 'Pell'].map((id) => ({ kind: 'member.admit', body: { id, key: crypto.randomBytes(32) } }));
  assert.deepEqual(await submitAll(cluster, 1, twins, { resends: true }), { ok: 2 });
  await cluster.json(['proposal', 'submit', 'P-1', '--title', 'Tea', '--body', 'Tea for all'], { key: ada });
  await cluster.json(['poll', 'open', 'tea', '--title', 'Tea', '--for', '1h', '--question', 'q,title=Tea?', '--delegation']);
  await cluster.json(['vote', 'tea', 'q=yes', '--why', 'q=I like tea'], { key: bob });
  const run = (words, options) => cluster.conclave([...words, '--timeout', '60s'], options);
  const ids = async () => (await cluster.json(['member', 'list'])).items.map(({ id }) => id);
  const file = (name, text) => {
    fs.writeFileSync(path.join(cluster.directory, name), text);
    return path.join(cluster.directory, name);
  };

  await t.test('every command finds the member', async () => {
    for (const [words, expected, key] of [
      [['member', 'show', 'BOB'], /^id +Bob$/m],
      [['member', 'show', 'pell'], /^id +pell$/m],
      [['member', 'show', 'Pell'], /^id +Pell$/m],
      [['member', 'update', 'bob', '--add-role', 'expert:tea'], /^updated Bob/],
      [['member', 'update', 'bob', '--remove-role', 'expert:tea'], /^updated Bob/],
      [['key', 'list', 'bob'], /ed25519:/],
      [['key', 'request', 'bob'], /~Bob~/, path.join(cluster.directory, 'laptop.key')],
      [['delegate', 'bob'], /^Bob votes for you/, ada],
      [['task', 'add', 'P-1', 'Buy tea', '--owner', 'ADA'], /^added task 1/],
      [['task', 'update', '1', '--owner', 'bob'], /^updated task 1/],
      [['task', 'list', '--owner', 'BOB'], /Buy tea/],
      [['todo', 'bob'], /Buy tea/],
      [['poll', 'waiting', 'ADA'], /tea/],
      [['ballot', 'show', 'tea', 'bob'], /I like tea/],
      [['receipt', 'tea', 'bob', '--out', path.join(cluster.directory, 'receipt.json')], /Bob/],
      [['insight', 'tea', 'bob'], /Bob/],
      [['log', '--author', 'bob'], /ballot\.cast/],
      [['comment', 'add', 'poll/tea', 'Why?', '--voter', 'bob'], /^added comment/],
      [['member', 'clean-up', 'ADA', '--since', '1h', '--check'], /withdrawn: 1/],
      [['proposal', 'transfer', 'P-1', '--to', 'bob'], /^Bob is now the author/],
    ]) {
      const { status, out, error } = await run(words, { key });
      assert.equal(status, 0, `${words.join(' ')}: ${error}`);
      assert.match(out, expected);
    }
  });

  await t.test('a third spelling is ambiguous', async () => {
    for (const words of [['member', 'show', 'PELL'], ['delegate', 'PELL'], ['member', 'revoke', 'PELL']]) {
      const { status, error } = await run(words);
      assert.equal(status, 3);
      assert.match(error, /"PELL" is ambiguous, .*: write Pell or pell/);
    }
  });

  await t.test('nobody is admitted twice', async () => {
    const before = await ids();
    const keys = fs.mkdtempSync(path.join(cluster.directory, 'keys'));
    const admit = (rows) => run(['member', 'admit', '--file', file('list.csv', `id,kind\n${rows}\n`), '--make-keys', keys]);
    const single = await run(['member', 'admit', 'Ada', '--status', 'applicant', '--public-key', `ed25519:${'A'.repeat(43)}`]);
    assert.match(single.error, /"Ada" is already a member, as ada \(duplicate_id\)/);
    const third = await admit('PELL,person');
    assert.equal(third.status, 2);
    assert.match(third.error, /list\.csv:2: "PELL" is ambiguous/);
    const list = await admit('ADA,person\npell,person\nrook,person');
    assert.equal(list.out, 'admitted 1 member; 2 of the list were members already\n');
    assert.match(list.error, /^conclave: warning: \S*list\.csv:2: ADA is already a member, as ada: [^\n]*\n$/);
    assert.deepEqual(await ids(), [...before, 'rook']);
    assert.deepEqual(fs.readdirSync(keys), ['rook.key']);
  });

  await t.test('a voter of imported minutes is the member with that id', async () => {
    const keys = fs.mkdtempSync(path.join(cluster.directory, 'keys'));
    await cluster.json(['member', 'admit', '--file', file('elm.csv', 'id\nELM\n'), '--make-keys', keys]);
    const { voters } = await cluster.json(['import', 'minutes', path.join(sourceDirectory, 'cluster/minutes/0101'), '--keys', keys]);
    assert.ok(voters.some(({ id }) => id === 'ELM'));
    assert.deepEqual((await ids()).filter((id) => /^elm$/i.test(id)), ['ELM']);
  });

  await t.test('a mention reaches the member, or gets a warning', async () => {
    const added = await run(['comment', 'add', 'P-1', 'Ask @ADA, @adda or @PELL.']);
    assert.equal(added.error, 'conclave: warning: @adda reaches nobody: no member has this id\n'
      + 'conclave: warning: @PELL reaches nobody: it is ambiguous, so write Pell or pell\n');
    const [, number] = /^added comment (\d+)/.exec(added.out);
    assert.ok((await cluster.json(['todo'], { key: ada })).items.some(({ kind, id }) => kind === 'mention' && id === number));
    assert.deepEqual((await cluster.json(['comment', 'edit', number, '@all'])).warnings, ['@all reaches nobody: no member has this id']);
    assert.equal((await run(['comment', 'reply', number, 'Thanks, @bob'])).error, '');
  });

  await t.test('two options with one title get a warning', async () => {
    const open = (id, ...options) => run(['poll', 'open', id, '--title', 'Where?', '--for', '1h', ...options.flatMap((option) => ['--option', option])]);
    const same = await open('same', 'a=Caf\u00e9 Nord', 'b=Park', 'c=CAFE\u0301  nord');
    assert.equal(same.status, 0);
    assert.match(same.error, /^conclave: warning: question same: the options a and c have the same title [^\n]*\n$/m);
    await cluster.json(['proposal', 'submit', 'P-2', '--title', 'Tea', '--body', 'Green tea']);
    assert.match((await open('proposals', 'P-1', 'P-2')).error, /the options P-1 and P-2 have the same title "Tea"/);
    assert.doesNotMatch((await open('other', 'a=C', 'b=C++', 'c=\u00c7')).error, /warning/);
  });

  await t.test('agents get the same', async () => {
    await cluster.json(['vote', 'tea', 'q=no'], { key: ada });
    const { responses } = await askAgent(cluster, ada, [
      call('ballot_get', { poll: 'tea', member: 'ADA' }),
      call('comment_add', { on: 'proposal/P-1', body: 'Ask @bob or @bobby.' }),
      call('task_add', { on: 'proposal/P-1', title: 'Boil water', owner: 'ADA' }),
      call('task_add', { on: 'proposal/P-1', title: 'Pour', owner: 'PELL' }),
      call('poll_get', { id: 'tea' }),
    ]);
    const [ballot, comment, task, ambiguous, poll] = responses.map(({ result }) => result);
    assert.equal(ballot.structuredContent.member, 'ada');
    assert.deepEqual(comment.structuredContent.warnings, ['@bobby reaches nobody: no member has this id']);
    assert.equal(task.structuredContent.warnings, undefined);
    assert.equal((await cluster.json(['task', 'show', String(task.structuredContent.task)])).owner, 'ada');
    assert.match(ambiguous.content[0].text, /"PELL" is ambiguous/);
    await askAgent(cluster, ada, [call('vote_delegate', { poll: 'tea', to: 'bob', seen: poll.structuredContent.seen })]);
    assert.ok((await cluster.json(['delegate'], { key: ada })).delegations.some((each) => each.poll === 'tea' && each.to === 'Bob'));
  });

  await t.test('notifications find the member', async () => {
    const received = path.join(cluster.directory, 'received');
    const config = file('notify.ini', `[BOB]\ncommand = cat > ${received}\n`);
    const { status, error } = await run(['notify', '--once', '--config', config, '--state', path.join(cluster.directory, 'state')]);
    assert.equal(status, 0, error);
    assert.match(fs.readFileSync(received, 'utf8'), /Buy tea/);
  });
});
