// Tests `conclave comment`, `conclave meeting` and `conclave calendar` on a running cluster: a typical discussion, and common mistakes.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { binaryDirectory, Cluster, inParallel, run } from './support/cluster.mjs';

test('members discuss a proposal', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const [ada, bob] = [await cluster.admit('ada'), await cluster.admit('bob')];
  const comment = async (key, ...words) => (await cluster.json(['comment', ...words], { key })).result;
  const read = async (...words) => {
    const { status, out, error } = await cluster.conclave(['comment', ...words], { environment: { COLUMNS: '60' } });
    assert.equal(status, 0, error);
    return out.replace(/just now|\d+ (s|min) ago/g, 'TIME');
  };
  await cluster.json(['proposal', 'submit', 'P-1', '--title', 'Tea', '--body', 'Tea for all'], { key: ada });
  await cluster.json(['poll', 'open', 'tea', '--title', 'Tea', '--for', '1h', '--question', 'q,title=Tea?', '--proposal', 'P-1']);

  const file = path.join(cluster.directory, 'comment.md');
  fs.writeFileSync(file, '\ufeffWho pays,\r\n@ada?\r\n', 'utf16le');
  assert.deepEqual(await comment(bob, 'add', 'P-1', '--file', file, '--kind', 'question'), { comment: '1' });
  await comment(ada, 'reply', '1', 'The treasury does.');
  await comment(bob, 'add', 'tea', 'When?');
  await comment(ada, 'edit', '2', 'The members do.');
  assert.equal(await read('list', 'tea'), `poll/tea: 1 comment

3  bob, TIME
    When?

proposal/P-1: 2 comments, 1 open question

1  bob, TIME, open question
    Who pays,
    @ada?

    2  ada, TIME, edited TIME
        The members do.
`);
  assert.match(await read('show', '2'), /The members do\.\n\nearlier text of .*\n {4}The treasury does\.\n$/);
  const shown = await cluster.conclave(['proposal', 'show', 'P-1']);
  assert.match(shown.out, /^discussion {4}2 comments, 1 open question\n {14}conclave comment list proposal\/P-1$/m);
  await comment(bob, 'resolve', '1');
  assert.equal(await read('list', 'P-1', '--open'), 'proposal/P-1: 2 comments\n');

  const large = path.join(cluster.directory, 'large.md');
  fs.writeFileSync(large, 'x'.repeat(1024 * 1024));
  await cluster.json(['proposal', 'submit', 'tea', '--title', 'Tea', '--body', ''], { key: ada });
  const mistakes = [
    [['add', 'P-1', '--file', large], 2, /large\.md has more than 16384 bytes/],
    [['add', 'P-1', 'x'.repeat(16385)], 2, /the comment has 16385 bytes, at most 16384 are allowed/],
    [['add', 'P-1', ' \n'], 2, /the comment is empty/],
    [['add', 'P-1'], 2, /give the text, or --file FILE/],
    [['add', 'P-1', 'a\u001b[2J'], 6, /body has a control character \(0x1b\) at byte 2/],
    [['add', 'P-2', 'a'], 3, /there is no proposal, poll or meeting "P-2"/],
    [['add', 'tea', 'a'], 2, /tea is a proposal and a poll: name proposal\/tea or poll\/tea/],
    [['add', 'poll/tea', 'a', '--reply-to', '1'], 6, /comment 1 is on proposal\/P-1: a reply must be on the same subject/],
    [['add', 'tea/q', 'a'], 3, /there is no decision\/tea\/q/],
    [['edit', '1', 'a'], 4, /comment 1 is by bob, not by ada/],
    [['edit', '2', 'The members do.'], 2, /comment 2 has this text already: nothing was changed/],
    [['hide', '1', '--reason', 'a'], 4, /only a chair may send comment\.hide/],
    [['show', '9'], 3, /there is no comment 9/],
  ];
  const results = await inParallel(mistakes, 4, ([words]) => cluster.conclave(['comment', ...words], { key: ada }));
  for (const [i, { status, error }] of results.entries()) {
    assert.equal(status, mistakes[i][1], error);
    assert.match(error, mistakes[i][2]);
  }
  const { items } = await cluster.json(['comment', 'list', 'P-1']);
  assert.deepEqual(items.map((item) => [item.comment, item.hidden]), [['1', null], ['2', null]]);

  await t.test('a chair plans the agenda of a meeting', async () => {
    await comment(bob, 'add', 'proposal/P-1', 'Too sweet', '--kind', 'concern');
    await cluster.json(['meeting', 'call', 'weekly', 'Weekly', '--at', 'in 2 hours', '--repeat', 'weekly', '--agenda', 'P-1', '--agenda', 'Holidays']);
    assert.deepEqual((await cluster.json(['meeting', 'show', 'weekly'])).topics, [
      { topic: 'proposal/P-1', title: 'Tea', state: 'voting' },
      { topic: 'Holidays', title: 'Holidays', state: null },
    ]);
    await cluster.json(['task', 'add', 'weekly', 'Buy tea', '--due', 'in 1 hour']);
    const lost = await cluster.conclave(['meeting', 'update', 'weekly', '--at', 'friday 16:00'], { environment: { TZ: 'Mars/City' } });
    assert.equal(lost.status, 2);
    assert.match(lost.error, /does not know the time zone TZ=Mars\/City/);
    await comment(ada, 'add', 'weekly', 'We met.');
    const { agenda } = await cluster.json(['meeting', 'agenda']);
    assert.deepEqual(agenda, ['poll/tea', 'proposal/P-1', 'meeting/weekly', 'Holidays']);
    assert.equal((await cluster.conclave(['meeting', 'agenda', '--set'], { key: bob })).status, 4);
    assert.match((await cluster.conclave(['meeting', 'agenda', '--set'])).out, /^weekly has an agenda of 4 topics /);
    const { items: [meeting] } = await cluster.json(['meeting', 'list']);
    assert.deepEqual([meeting.id, meeting.sequence, meeting.agenda], ['weekly', '1', agenda]);
    assert.match((await cluster.conclave(['todo'], { key: bob })).out, /meeting +Weekly\n +conclave meeting show weekly/);
  });

  await t.test('a text from the editor is sent, or kept', async () => {
    const editor = path.join(cluster.directory, 'editor');
    const written = path.join(cluster.directory, 'written');
    fs.writeFileSync(editor, `#!/bin/sh\ncat '${written}' "$1" > "$1.new" && cat "$1.new" > "$1" && rm "$1.new"\n`, { mode: 0o755 });
    const type = async (text, words, key) => {
      fs.writeFileSync(written, text);
      return (await run('script', ['-qec', `'${path.join(binaryDirectory, 'conclave')}' ${words}`, '/dev/null'], {
        environment: { CONCLAVE_ENDPOINTS: cluster.endpoints(), CONCLAVE_KEY: key, XDG_DATA_HOME: cluster.directory, VISUAL: editor } })).out;
    };
    const keptText = (out) => fs.readFileSync(out.match(/your text is kept, send it with --file (\S+)/)?.[1] ?? assert.fail(out), 'utf8');
    assert.equal(keptText(await type('A long text', 'comment add P-1 --kind rant', ada)), 'A long text');
    assert.equal(keptText(await type('x'.repeat(16385), 'comment add P-1', ada)), 'x'.repeat(16385));

    await cluster.json(['proposal', 'submit', 'P-3', '--title', 'Cake', '--body', ' on cakes'], { key: ada });
    assert.match(await type('A long text', 'proposal revise P-3', ada), /revised P-3, revision 2/);
    assert.equal((await cluster.json(['proposal', 'show', 'P-3'])).body, 'A long text on cakes');
    assert.equal(keptText(await type('A long text', 'proposal revise P-3', bob)), 'A long textA long text on cakes');
  });

  await t.test('a calendar is written only if it has changed, and keeps its mode', async () => {
    const file = path.join(cluster.directory, 'calendar.ics');
    const write = async () => (await cluster.json(['calendar', '--out', file], { key: bob })).changed;
    assert.equal(await write(), true);
    assert.equal(await write(), false);
    fs.chmodSync(file, 0o600);
    await cluster.json(['poll', 'open', 'cake', '--title', 'Cake', '--for', '1h', '--question', 'q,title=Cake?']);
    assert.equal(await write(), true);
    assert.equal(fs.statSync(file).mode & 0o777, 0o600);
    assert.match(fs.readFileSync(file, 'utf8'), /\r\nSUMMARY:Vote closes: Cake\r\n/);
    const { status, error } = await cluster.conclave(['calendar', '--out', cluster.directory], { key: bob });
    assert.equal(status, 2, error);
  });
});
