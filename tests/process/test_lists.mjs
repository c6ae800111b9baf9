// Tests members and proposals from files: the formats that programs save, the report of all problems at once, and a second run after an
// interrupted one.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { binaryDirectory, Cluster, until } from './support/cluster.mjs';

test('members and proposals from files', { timeout: 1_500_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const write = (name, text) => {
    const file = path.join(cluster.directory, name);
    fs.mkdirSync(path.dirname(file), { recursive: true });
    fs.writeFileSync(file, text);
    return file;
  };
  const admitFile = (file, ...more) => cluster.conclave(['member', 'admit', '--file', file, ...more]);
  const member = (id) => cluster.json(['member', 'show', id]);
  const countMembers = async () => Number((await cluster.json(['cluster', 'show'])).counts.members);
  const randomKey = () => crypto.randomBytes(32).toString('hex');

  await t.test('a list from a spreadsheet, with an existing key file and new keys', async () => {
    await cluster.conclave(['key', 'new', 'ada', '--key', path.join(cluster.directory, 'keys/ada.key')]);
    const text = '\ufeffID;Key;Full name;Type;Groups;Role;Weight\r\nada;keys/ada.key;"Ada; the first";Person;general;Chair;2,0\r\n\r\nbob;;Bob;;;;\r\n';
    const file = write('people.csv', Buffer.from(text, 'utf16le'));
    const refused = await admitFile(file);
    assert.equal(refused.status, 2);
    assert.match(refused.error, /people\.csv:4: "bob" has no public key: the member can make a key with `conclave key new bob`/);
    assert.equal(await countMembers(), 1);
    const keys = path.join(cluster.directory, 'made');
    assert.match((await admitFile(file, '--make-keys', keys)).out, /^admitted 2 members\n/);
    const { name, kind, weight, classes, roles } = await member('ada');
    assert.deepEqual([name, kind, weight, classes, roles], ['Ada; the first', 'person', '2', ['general'], ['chair']]);
    assert.ok(fs.existsSync(path.join(keys, 'bob.key')));
    assert.match((await admitFile(file)).out, /^admitted 0 members; 2 of the list were members already\n/);
  });

  await t.test('a column that comes too late to be read is refused, not left out', async () => {
    const others = Array.from({ length: 256 }, (_, i) => `remark ${i}`);
    const file = write('wide.csv', `id,key,${others},weight\nwide,${randomKey()},${others},5\n`);
    const refused = await admitFile(file);
    assert.equal(refused.status, 2);
    assert.match(refused.error, /wide\.csv:1: only the first 256 columns are read/);
    assert.equal(await countMembers(), 3);
  });

  await t.test('a killed command: the same command admits the remaining members', async () => {
    const rows = Array.from({ length: 3000 }, (_, i) => `m${i},${randomKey()}`);
    const file = write('many.csv', `id,key\n${rows.join('\n')}\n`);
    const child = spawn(path.join(binaryDirectory, 'conclave'), ['member', 'admit', '--file', file], {
      stdio: 'ignore',
      env: { ...process.env, CONCLAVE_ENDPOINTS: cluster.endpoints(), CONCLAVE_KEY: path.join(cluster.data, 'chair.key') },
    });
    const ended = new Promise((resolve) => { child.on('close', resolve); });
    await until('some members', async () => (await countMembers()) > 20);
    child.kill('SIGKILL');
    await ended;
    // Run the command twice at the same time. Each run meets members that the other one has admitted since it looked. After a killed run,
    // its last commands have the same effect.
    const runs = await Promise.all([1, 2].map(() => admitFile(file, '--timeout', '60s')));
    const admitted = runs.map(({ status, out, error }) => {
      assert.equal(status, 0, error);
      const [, own, already] = /^admitted (\d+) members?; (\d+) of the list/.exec(out);
      assert.equal(Number(own) + Number(already), 3000);
      return Number(own);
    });
    assert.ok(admitted[0] + admitted[1] < 3000, 'some were admitted before the kill');
    assert.equal(await countMembers(), 3003);
  });

  await t.test('two chairs change one member, and both changes remain', async () => {
    const update = (...words) => cluster.json(['member', 'update', 'bob', ...words]);
    await Promise.all([update('--add-class', 'a'), update('--add-class', 'b'), update('--add-role', 'Chair')]);
    const { classes, roles } = await member('bob');
    assert.deepEqual([[...classes].sort(), roles], [['a', 'b'], ['chair']]);
    await update('--remove-class', 'a');
    const again = await cluster.conclave(['member', 'update', 'bob', '--remove-class', 'a']);
    assert.equal(again.status, 6);
    assert.match(again.error, /"bob" is not in the group "a"/);
    await update('--remove-role', 'CHAIR');
    assert.deepEqual((await member('bob')).roles, []);
  });

  await t.test('a roll with ids of voters', async () => {
    const file = write('roll.csv', 'voter_id,precinct\nv101,North\nv102,South\n');
    const { status, out, error } = await admitFile(file, '--check', '--make-keys', cluster.directory);
    assert.equal(status, 0, error);
    assert.match(out, /^v101 +v101 .*\nv102 +v102 /m);
  });

  await t.test('a folder of proposals', async () => {
    const first = '---\nid: P-1\ntitle: "Use: BLAKE3"\n---\nIt is fast.\n';
    write('proposals/a.md', first);
    write('proposals/meet weekly.md', '# Meet weekly\n\nOn Mondays.\n');
    write('proposals/proposals.json', '[{"id": "meet-weekly", "category": "Process"}]');
    const broken = write('proposals/c.md', 'no title\n');
    const from = ['proposal', 'submit', '--from', path.join(cluster.directory, 'proposals')];
    const refused = await cluster.conclave(from);
    assert.equal(refused.status, 2);
    assert.match(refused.error, /c\.md: there is no title/);
    assert.deepEqual((await cluster.json(['proposal', 'list'])).items, []);
    fs.unlinkSync(broken);
    write('proposals/budget.pdf', '%PDF');
    const { proposals, warnings } = await cluster.json(from);
    assert.equal(proposals.length, 2);
    assert.match(warnings.join(), /budget\.pdf: left out, because only Markdown files \(\*\.md\) are read$/);
    const { title, sha256 } = await cluster.json(['proposal', 'show', 'P-1']);
    assert.deepEqual([title, sha256], ['Use: BLAKE3', crypto.createHash('sha256').update(first).digest('hex')]);
    assert.equal((await cluster.json(['proposal', 'show', 'meet-weekly'])).category, 'Process');
    assert.match((await cluster.conclave(from)).out, /^submitted 0 proposals; 2 were there already\n/);
  });

  await t.test('a text file in the encodings of Windows', async () => {
    const words = (file, id) => ['proposal', 'submit', id, '--title', 'T', '--file', file];
    await cluster.json(words(write('utf16.txt', Buffer.from('\ufeffGr\u00f6\u00dfe\r\n', 'utf16le')), 'P-16'));
    assert.equal((await cluster.json(['proposal', 'show', 'P-16'])).sha256, crypto.createHash('sha256').update('Gr\u00f6\u00dfe\r\n').digest('hex'));
    await cluster.json(words(write('marked.txt', '\ufeffTea\r\n'), 'P-8'));
    assert.equal((await cluster.json(['proposal', 'show', 'P-8'])).sha256, crypto.createHash('sha256').update('\ufeffTea\r\n').digest('hex'));
    const refused = await cluster.conclave(words(write('1252.txt', Buffer.from('one\r\nGr\u00f6\u00dfe', 'latin1')), 'P-1252'));
    assert.equal(refused.status, 2);
    assert.match(refused.error, /1252\.txt:2: byte 0xf6 is not valid UTF-8: save the file as UTF-8/);
  });

  await t.test('what changed between revisions', async () => {
    const diff = (...numbers) => cluster.conclave(['proposal', 'diff', 'P-2', ...numbers]);
    await cluster.json(['proposal', 'submit', 'P-2', '--title', 'Tea', '--body', 'one\r\ntwo \x1b[2J\r\nthree']);
    assert.match((await diff()).error, /P-2 has not been revised yet/);
    await cluster.json(['proposal', 'revise', 'P-2', '--title', 'Green tea', '--file', write('p-2.txt', 'one\ntwo \x1b[2J\n3\n')]);
    await cluster.json(['proposal', 'revise', 'P-2', '--category', 'Kitchen']);
    assert.equal((await diff()).out, '+category: Kitchen\nthe text of revisions 2 and 3 is the same\n');
    const lines = (await diff('1')).out.split('\n');
    assert.deepEqual(lines.slice(0, 3), ['-title: Tea', '+title: Green tea', '+category: Kitchen']);
    assert.deepEqual(lines.slice(5), ['@@ -1,3 +1,3 @@', ' one', ' two \\x1b[2J', '-three', '+3', '']);
    const wrong = await diff('1', '4');
    assert.equal(wrong.status, 3);
    assert.match(wrong.error, /P-2 has no revision 4: its newest is 3/);
  });

  await t.test('a track in YAML, whose poll the cluster opens itself', async () => {
    const steps = 'steps:\n  - {name: talk, kind: discussion, at_least: 1ms, at_most: 1 day}\n  - {name: vote, kind: vote, policy: simple-majority, open_for: 2h}\n';
    const put = (text) => cluster.conclave(['track', 'put', 'quick', write('track.yaml', text)]);
    assert.match((await put(steps.replace('2h', 'soon'))).error, /track\.yaml:\d: step 2: open_for: "soon" is no duration/);
    assert.match((await put(`${steps}steps: []\n`)).error, /track\.yaml:4: "steps" is there twice/);
    assert.match((await put(steps)).out, /^track quick is now version 1 /);
    assert.match((await cluster.conclave(['track', 'show', 'quick'])).out, /\nvote +vote +2h +its poll has passed by simple-majority\n/);
    await cluster.json(['proposal', 'submit', 'P-3', '--title', 'Cake', '--body', 'Yes.', '--track', 'quick']);
    const poll = await until('the poll is open', async () => (await cluster.conclave(['poll', 'show', 'P-3-vote'])).out);
    assert.match(poll, /\nopened .* by the track \(log \d+\)\n/);
    assert.match((await cluster.conclave(['proposal', 'show', 'P-3'])).out, /\nstep +in vote since \w+, poll P-3-vote, due /);
    const events = (await cluster.conclave(['watch', '--from', '1', '--for', '1s'])).out;
    assert.match(events, /proposal\.step P-3 track=quick step=talk kind=discussion due=20\d\d-\d\d-\d\d \d\d:\d\d:\d\dZ\n/);
    await cluster.json(['poll', 'close', 'P-3-vote', '--yes']);
    const file = path.join(cluster.directory, 'export.jsonl');
    await cluster.conclave(['export', '--out', file]);
    assert.match((await cluster.conclave(['verify', '--export', file])).out, /0 ballots in 1 poll recounted, 1 published decision agrees/);
  });

  await t.test('a policy whose experts do not exist', async () => {
    const policy = write('policy.json', '{"method": "yesno", "pass": [1, 2, ">"], "experts": {"domain": "law", "approvals": 1, "objections": 0}}');
    const { warnings } = await cluster.json(['policy', 'put', 'law', policy]);
    assert.match(warnings[0], /no active member is in the group expert:law/);
    await cluster.json(['member', 'update', 'bob', '--add-role', 'expert:law']);
    assert.equal((await cluster.json(['policy', 'put', 'law', policy])).warnings, undefined);
  });

  await t.test('tasks of a decision, and decision records', async () => {
    const bob = ['--key', path.join(cluster.directory, 'made/bob.key')];
    await cluster.json(['policy', 'put', 'any', write('policy.json', '{"method": "yesno", "pass": [1, 2, ">"]}')]);
    await cluster.json(['poll', 'open', 'tea', '--title', 'Tea', '--proposal', 'P-1', '--policy', 'any', '--for', '1h']);
    await cluster.json(['vote', 'tea', 'P-1=yes', '--yes', ...bob]);
    await cluster.json(['poll', 'close', 'tea', '--yes']);
    const { result } = await cluster.json(['task', 'add', 'tea/P-1', 'Buy | it', '--owner', 'bob', '--due', 'in 2 weeks']);
    assert.equal(result.task, '1');
    await cluster.json(['task', 'add', 'P-1', 'Late', '--owner', 'bob', '--due', '1s', ...bob]);
    assert.match((await cluster.conclave(['task', 'add', 'P-1', 'Late', '--due', '2020-01-01'])).error, /the deadline 2020-01-01 .* has passed/);
    await until('an overdue task', async () => (await cluster.json(['task', 'list', '--mine', '--overdue', ...bob])).items.length === 1);
    assert.deepEqual((await cluster.json(['decision', 'list', '--overdue'])).items.map(({ id }) => id), ['tea/P-1'], 'the task of P-1 is overdue');
    assert.deepEqual((await cluster.json(['decision', 'show', 'tea/P-1'])).tasks.map((task) => task.title), ['Buy | it', 'Late']);

    const records = path.join(cluster.directory, 'records');
    const own = write('records/README.md', 'ours\n');
    const exported = async () => (await cluster.conclave(['decision', 'export', records])).out;
    assert.equal(await exported(), 'wrote 2 of 2 records\n');
    const file = path.join(records, 'tea~P-1.md');
    const before = fs.readFileSync(file, 'utf8');
    assert.equal((await cluster.conclave(['decision', 'show', 'tea/P-1', '--format', 'madr'])).out, before);
    assert.equal(await exported(), 'wrote 0 of 2 records\n');
    await cluster.json(['task', 'update', '1', '--status', 'done', '--note', 'two boxes', ...bob]);
    assert.equal(await exported(), 'wrote 1 of 2 records\n');
    assert.equal(fs.readFileSync(file, 'utf8').replace('done: Buy', 'open: Buy').length, before.length);
    assert.equal((await cluster.json(['task', 'show', '1'])).history[1].note, 'two boxes');
    fs.writeFileSync(file, 'notes\n');
    assert.match((await cluster.conclave(['decision', 'export', records])).error, /tea~P-1\.md is not a record of decision tea\/P-1/);
    assert.deepEqual([fs.readFileSync(file, 'utf8'), fs.readFileSync(own, 'utf8')], ['notes\n', 'ours\n']);
    assert.deepEqual(fs.readdirSync(records).sort(), ['P-3-vote~P-3.md', 'README.md', 'tea~P-1.md']);
  });

  await t.test('a poll from a file, in which a delegate votes', async () => {
    const key = (file) => ['--key', path.join(cluster.directory, file)];
    await cluster.json(['member', 'update', 'bob', '--class', 'general', '--model', 'claude-opus-4-5']);
    assert.equal((await member('bob')).model, 'claude-opus-4-5');
    const file = write('poll.yaml', `title: Lunch
for: 1h
classes: [general]
category: food
delegation: {quorum: true}
questions:
  - {id: pizza, title: Pizza?, policy: simple-majority}
`);
    const opened = await cluster.conclave(['poll', 'open', 'lunch', '--file', file]);
    assert.match(opened.out, /^opened lunch: 2 on the roll .*\nvote with: conclave vote lunch yes /);
    assert.match((await cluster.conclave(['delegate', 'ada', '--category', 'food', '--until', '2 weeks', ...key('made/bob.key')])).out,
      /^ada votes for you in the category food until 20\d\d-\d\d-\d\d \S+Z, unless you vote yourself\. This works only in polls that allow delegation/);
    assert.match((await cluster.conclave(['delegate', ...key('keys/ada.key')])).out, /^bob +you +the category food +\d/m);
    assert.match((await cluster.conclave(['todo', ...key('made/bob.key')])).out, /Lunch \(the ballot of ada counts for you/);
    assert.match((await cluster.conclave(['tally', 'lunch'])).out, /\n {4}delegations delegations count when the poll closes/);
    await cluster.json(['vote', 'lunch', 'yes', '--yes', ...key('keys/ada.key')]);
    await cluster.json(['poll', 'close', 'lunch', '--yes']);
    assert.match((await cluster.conclave(['poll', 'roll', 'lunch'])).out, /^bob +1 +yes +by ada /m);
    assert.deepEqual((await cluster.json(['delegate', 'bob', ...key('keys/ada.key')])).warnings,
      ['you are also the delegate of bob in the category food: if neither of you votes, nobody votes for you']);
    await cluster.json(['delegate', '--end', '--category', 'food', ...key('made/bob.key')]);
    assert.deepEqual((await cluster.json(['delegate', ...key('made/bob.key')])).delegations, []);
  });

  await t.test('a poll with options in one line', async () => {
    await cluster.json(['proposal', 'submit', 'P-20', '--title', 'An owl', '--file', write('p-20.md', 'It sees at night.\n')]);
    const opened = await cluster.conclave(['poll', 'open', 'logo', '--title', 'Which logo?', '--option', 'fox=A fox', '--option', 'P-20', '--policy', 'ranked',
      '--none', 'Keep it', '--for', '2d', '--class', 'general']);
    assert.match(opened.out, /\nvote with: conclave vote logo fox,P-20 .*the best first/);
    const [question] = (await cluster.json(['poll', 'show', 'logo'])).questions;
    assert.deepEqual([question.title, question.method, question.none, question.order], ['Which logo?', 'ranked', 'Keep it', 'shuffled']);
    assert.deepEqual(question.options.map(({ id, title, proposal }) => [id, title, proposal]), [['fox', 'A fox', null], ['P-20', 'An owl', 'P-20']]);
  });

  await t.test('the example after poll open has no more options than a ballot may have', async () => {
    for (const [most, example] of [[1, 'a  (one option, or none)'], [2, 'a,b  (at most 2 that you approve, or none)']]) {
      const id = `most-${most}`;
      await cluster.json(['policy', 'put', id, write(`${id}.json`, JSON.stringify({ method: 'approval', most, pass: [0, 1, '>='] }))]);
      const opened = await cluster.conclave(['poll', 'open', id, '--title', 'Which?', '--policy', id, '--for', '2d', '--option', 'a=A', '--option', 'b=B', '--option', 'c=C']);
      assert.equal(opened.out.split('\n')[1], `vote with: conclave vote ${id} ${example}`, opened.error);
      await cluster.json(['vote', id, example.split(' ')[0], '--key', path.join(cluster.directory, 'keys/ada.key')]);
    }
  });
});
