// Tests that the command line can be guessed: the words of other tools, suggestions for unknown names, whoami, and the first screen.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { binaryDirectory, Cluster, run, sourceDirectory } from './support/cluster.mjs';

// A guess that only reads, and the command whose output it must have.
const reading = [
  ['proposal ls', 'proposal list'],
  ['pr view P-1', 'proposal show P-1'],
  ['pr list --state voting -L1', 'proposal list --stage voting --limit 1'],
  ['list proposals', 'proposal list'],
  ['members -L 1', 'member list --limit 1'],
  ['policies', 'policy list'],
  ['get members -o json', 'member list --json'],
  ['-o json get member ada', 'member show ada --json'],
  ['describe user ada', 'member show ada'],
  ['member list --write-out=table', 'member list'],
  ['poll list --status open --format=json', 'poll list --state open --json'],
  ['poll results tea', 'tally tea'],
  ['auth status', 'whoami'],
  ['config get-contexts', 'context list'],
  ['logs -n 1', 'log --limit 1'],
  ['-v', 'version'],
];

// A guess that must not run, and the command that its hint must have.
const refused = [
  ['proposal create P-9 -t Title -b Text', 'proposal submit P-9 --title Title --body Text'],
  ['proposal submit P-9 -t Title --body Text', 'proposal submit P-9 --title Title --body Text'],
  ['create proposal P-9', 'proposal submit P-9'],
  ['pr edit P-1 --title New', 'proposal revise P-1 --title New'],
  ['pr approve P-1', 'proposal review --approve P-1'],
  ['pr comment P-1 -b Hello', 'comment add P-1 Hello'],
  ['poll delete tea -m Late', 'poll cancel tea --reason Late'],
  ['member add bob', 'member admit bob'],
  ['task done 1', 'task update --status done 1'],
  ['vote tea yes --reason Good', 'vote tea yes --why Good'],
  ['vote tea yes -o json', 'vote tea yes --json'],
  ['vote tea --no', 'vote tea no'],
  ['vote list', 'poll list'],
  ['snapshot save file', 'backup save file'],
  ['member list -o yaml', 'member list --json'],
  ['report -o file.md', 'report --out file.md'],
  ['show P-1', 'proposal show P-1'],
];

const unknown = [
  ['member show adda', 3, 'did you mean ada?'],
  ['member revoke adda', 3, 'did you mean ada?'],
  ['proposal show p-1', 3, 'did you mean P-1?'],
  ['poll close tee', 3, 'did you mean tea?'],
  ['tally nothing', 3, 'the polls are: list, tea.'],
  ['tally tea nothing', 3, 'the questions are: P-1'],
  ['policy show simple-majorty', 3, 'did you mean simple-majority?'],
  ['track show drect', 3, 'did you mean direct?'],
  ['meeting show weekli', 3, 'did you mean weekly?'],
  ['task show 7', 3, 'the unfinished tasks are: 1'],
];

function writeKey(cluster, name, member) {
  const key = path.join(cluster.directory, `${name}.key`);
  fs.writeFileSync(
    key,
    `conclave-secret-key-v1 ${member}\n${randomBytes(32).toString('base64url')}\n`,
    { mode: 0o600 },
  );
  return key;
}

test('the command line can be guessed', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const conclave = (line, options) =>
    cluster.conclave(line.split(' '), { directory: cluster.directory, ...options });
  const json = (line, options) => cluster.json(line.split(' '), options);
  const ada = await cluster.admit('ada');
  await json('proposal submit P-1 --title Tea --body Tea.');
  await json('proposal submit Other --title Milk --body Milk.', { key: ada });
  await json('poll open tea --title Tea --for 1h --proposal P-1');
  await json('meeting call weekly Weekly --at 2d');
  await json('task add P-1 Buy --status doing');

  await t.test('a guess that only reads works', async () => {
    const withoutIndex = (text) => text.replace(/\(log \d+\)|"(index|applied)": "\d+"/g, '');
    for (const [guess, command] of reading) {
      const [guessed, wanted] = [await conclave(guess), await conclave(command)];
      assert.equal(guessed.status, 0, `${guess}: ${guessed.error}`);
      assert.equal(withoutIndex(guessed.out), withoutIndex(wanted.out), guess);
    }
  });

  await t.test('any other guess names the command, and sends nothing', async () => {
    const commands = async () => (await conclave('log --author chair')).out;
    const before = await commands();
    assert.match(before, /poll\.open/);
    for (const [guess, command] of refused) {
      const { status, out, error } = await conclave(guess);
      assert.deepEqual([status, out], [2, ''], guess);
      assert.ok(error.includes(`did you mean \`conclave ${command}\``), `${guess}: ${error}`);
    }
    assert.match(
      (await conclave('comment P-1 Hello')).error,
      /as in `conclave comment add P-1`: add, reply, /,
    );
    assert.equal(await commands(), before);
  });

  await t.test('every meaning in the table of synonyms exists', async () => {
    const { commands, options } = await json('help');
    const table = fs.readFileSync(
      path.join(sourceDirectory, 'tools/conclave/commands/synonyms.c'),
      'utf8',
    );
    const rows = [...table.matchAll(/\{SYNONYM_(NOUN|COMMAND|VERB|OPTION),[^}]*"([^"]+)"\}/g)];
    assert.ok(rows.length > 100);
    const optionsOf = (list) =>
      list.flatMap((command) => command.options).map(({ name }) => `--${name}`);
    const known = [
      ...optionsOf([...commands, { options }]),
      ...commands.map(({ verb }) => verb),
      'WORD',
      'yes',
      'no',
      'abstain',
    ];
    for (const [, kind, meant] of rows) {
      const words = meant.split(/[ ]|=\w+/).filter(Boolean);
      if (kind === 'VERB' || kind === 'OPTION') {
        for (const word of words) assert.ok(known.includes(word), meant);
        continue;
      }
      const isGroup = kind === 'NOUN' && words.length === 1;
      const found = commands.filter(
        ({ command, verb }) =>
          command === words[0] && (isGroup || verb === null || verb === words[1]),
      );
      assert.ok(found.length > 0, meant);
      for (const word of words.filter((each) => each.startsWith('--')))
        assert.ok(optionsOf(found).includes(word), meant);
    }
  });

  await t.test('an id is never taken for a verb', async () => {
    await json('poll open list --title List --for 1h --question q,title=Q');
    assert.doesNotMatch((await conclave('vote list maybe')).error, /did you mean/);
    await json('vote list yes');
    assert.equal((await json('poll show list')).ballots, '1');
  });

  await t.test('the new options work', async () => {
    assert.equal((await json('task show 1')).status, 'doing');
    assert.deepEqual(
      (await json('proposal list --author Ada')).items.map(({ id }) => id),
      ['Other'],
    );
    assert.equal((await conclave('task add P-1 Sell --status soon')).status, 2);
    const months = await cluster.json([
      'task',
      'add',
      'P-1',
      'Sell',
      '--due',
      'in 6 months',
      '--status',
      'done',
    ]);
    const days =
      (Number((await json(`task show ${months.result.task}`)).due) - Date.now()) / 86_400_000;
    assert.ok(days > 180 && days <= 184, `${days} days`);
  });

  await t.test('an unknown name gets suggestions', async () => {
    for (const [line, wanted, hint] of unknown) {
      const { status, error } = await conclave(line);
      assert.equal(status, wanted, `${line}: ${error}`);
      assert.ok(error.includes(`hint: ${hint}`), `${line}: ${error}`);
    }
    const refusal = JSON.parse((await conclave('poll close tee --yes --json')).error);
    assert.equal(refusal.message, 'there is no poll "tee"');
    assert.equal(refusal.reply.message, refusal.message);
  });

  await t.test('whoami names the member, and warns of a wrong key', async () => {
    const own = await conclave('whoami', { key: ada });
    assert.match(own.out, /^id +ada\n[^]*key file +.*ada\.key\n/);
    assert.equal(own.error, '');
    assert.equal((await json('whoami')).id, 'chair');
    assert.match(
      (await conclave('whoami', { key: writeKey(cluster, 'wrong', 'ada') })).error,
      /does not accept the key/,
    );
    assert.match((await conclave('whoami', { key: 'none.key' })).error, /conclave login/);
  });

  await t.test('a stranger gets no names where only members read', async () => {
    await json('cluster set --reads members');
    for (const key of ['none.key', writeKey(cluster, 'eve', 'eve')]) {
      for (const line of ['member show adda', 'tally tee', 'poll close tee', 'vote P-1 yes']) {
        const { status, error } = await conclave(line, { key });
        assert.notEqual(status, 0);
        assert.doesNotMatch(error, /\b(ada|tea)\b/, line);
      }
    }
    assert.match((await conclave('tally tee', { key: ada })).error, /did you mean tea\?/);
  });

  await t.test('a terminal without a key gets one screen', async () => {
    const { status, out } = await run(
      'script',
      ['-qec', `'${path.join(binaryDirectory, 'conclave')}'`, '/dev/null'],
      { environment: { CONCLAVE_KEY: path.join(cluster.directory, 'none.key'), NO_COLOR: '1' } },
    );
    const lines = out.trimEnd().split('\r\n');
    assert.equal(status, 2);
    assert.ok(lines.length < 24 && lines.every((line) => line.length <= 80), out);
    const everyday = lines.slice(
      lines.indexOf('every day:') + 1,
      lines.indexOf('without an assembly:') - 1,
    );
    assert.equal(everyday.length, 12);
    for (const line of everyday)
      assert.equal(
        (await conclave(`help ${line.match(/^ +([a-z]+( [a-z]+)?)/)[1]}`)).status,
        0,
        line,
      );
    assert.match(
      (await conclave('--help')).out,
      /cluster\/local up[^]*conclave host found[^]*\n {2}init /,
    );
  });
});
