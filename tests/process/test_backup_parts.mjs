// Tests incremental backups: three nights are saved, verified, compared with a full backup, and
// restored. Then parts are removed, damaged, exchanged and forged, and nights are interrupted.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { parsed, sealed } from './support/changes.mjs';
import { binaryDirectory, Cluster, run, until } from './support/cluster.mjs';
import { Node } from './support/node.mjs';

const LINKS = ['superseded_by', 'upheld_by', 'replaced_by'];
const PATIENT = ['--timeout', '60s']; // a busy machine may cause an election
const name = (number) => `${String(number).padStart(6, '0')}.backup`;
const only = (lines, kind) => lines.filter(({ schema }) => schema === `conclave.${kind}.v1`);

test('incremental backups', { timeout: 900_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const at = (...names) => path.join(cluster.directory, ...names);
  const conclave = async (status, args, options) => {
    const result = await cluster.conclave([...args, ...PATIENT], { directory: cluster.directory, ...options });
    assert.equal(result.status, status, `conclave ${args.join(' ')}: exit ${result.status}\n${result.out}${result.error}`);
    return result;
  };
  const json = async (...args) => JSON.parse((await conclave(0, [...args, '--json'])).out);
  const read = (...names) => parsed(fs.readFileSync(at(...names), 'utf8'));
  const decide = async (poll, more = '') => {
    await json('poll', 'open', poll, '--title', poll, '--for', '1h', '--question', `q,policy=simple-majority,${more}title=Shall we?`);
    await json('vote', poll, 'q=yes', '--yes');
    await cluster.conclave(['poll', 'close', poll, '--yes', ...PATIENT]); // it may have closed by itself, because everybody has voted
    await json('decision', 'show', `${poll}/q`);
  };
  const night = (directory) => json('backup', 'save', '--incremental', directory);
  const copy = () => {
    fs.rmSync(at('copy'), { recursive: true, force: true });
    fs.cpSync(at('nightly'), at('copy'), { recursive: true });
  };
  const rewrite = (number, change) => {
    const lines = read('copy', name(number));
    change(lines);
    fs.writeFileSync(at('copy', name(number)), sealed(lines));
  };

  await decide('first');
  const saved = [await night('nightly')];
  await night('other');
  const firstPart = fs.readFileSync(at('nightly', name(1)));
  await decide('second', 'supersedes=first/q,'); // changes a decision of the first part
  saved.push(await night('nightly'));
  await night('other');
  // An election adds an entry, and a backup reads from the follower that is furthest ahead at that moment.
  await until('a third night and a full backup end with the same entry of the same node', async () => {
    fs.rmSync(at('nightly', name(3)), { force: true });
    fs.writeFileSync(at('nightly/latest'), `${name(2)}\n`);
    saved[2] = await night('nightly/');
    await json('backup', 'save', '--force', 'full.backup');
    const [[part], [whole]] = [read('nightly', name(3)), read('full.backup')];
    return ['to', 'node', 'from_state'].every((key) => part[key] === whole[key]);
  });
  const full = read('full.backup');

  await t.test('each part has what is new', () => {
    assert.deepEqual(fs.readdirSync(at('nightly')).sort(), [name(1), name(2), name(3), 'latest']);
    assert.deepEqual(saved.map(({ file, part }) => [file, part]), [1, 2, 3].map((n) => [`nightly/${name(n)}`, String(n)]));
    assert.deepEqual(fs.readFileSync(at('nightly', name(1))), firstPart);
    const parts = [1, 2, 3].map((n) => read('nightly', name(n)));
    assert.deepEqual(parts.flatMap((lines) => only(lines, 'entry')), only(full, 'entry'));
    assert.deepEqual(parts.map((lines) => only(lines, 'decision').map(({ id }) => id)), [['first/q'], ['second/q'], []]);
    assert.equal(only(full, 'decision')[0].superseded_by, 'second/q');
    assert.deepEqual(parts.flatMap((lines) => only(lines, 'decision')),
      only(full, 'decision').map((line) => Object.fromEntries(Object.entries(line).filter(([key]) => !LINKS.includes(key)))));
    assert.deepEqual(parts.map(([head]) => head.previous), ['', parts[0].at(-1).sha256, parts[1].at(-1).sha256]);
  });

  await t.test('verify and inspect see what a full backup has', async () => {
    const without = (object, ...keys) => ({ ...object, ...Object.fromEntries(keys.map((key) => [key, null])) });
    const verified = without(await json('backup', 'verify', 'full.backup'), 'file');
    assert.deepEqual(without(await json('backup', 'verify', 'nightly'), 'file'), verified);
    const ofBackups = ['file', 'restorers', 'private', 'warnings'];
    assert.deepEqual(without(await json('verify', '--export', 'nightly'), ...ofBackups), without(verified, ...ofBackups));
    const [joined, whole] = [await json('backup', 'inspect', 'nightly'), await json('backup', 'inspect', 'full.backup')];
    assert.deepEqual(without(joined, 'file', 'size', 'head', 'parts'), without(whole, 'file', 'size', 'head', 'parts'));
    assert.deepEqual(without(joined.head, 'taken'), without(whole.head, 'taken'));
    assert.equal(joined.parts, '3');
    assert.equal((await json('backup', 'inspect', `nightly/${name(1)}`)).head.to, saved[0].index);
    await conclave(0, ['backup', 'verify', `nightly/${name(1)}`]);
  });

  await t.test('inspect counts a command that was sent again once', async () => {
    const entry = only(full, 'entry').find(({ commands }) => commands.some(({ kind }) => kind === 'ballot.cast'));
    const ballot = entry.commands.find(({ kind }) => kind === 'ballot.cast');
    const revote = { ...ballot, request: 'chair:00', body: { ...ballot.body, answers: [{ veto: true }] } };
    fs.writeFileSync(at('again.backup'), sealed(full.flatMap((line) => (line === entry ? [line, { ...entry, commands: [ballot, revote, revote] }] : [line]))));
    const [before, after] = [await json('backup', 'inspect', 'full.backup'), await json('backup', 'inspect', 'again.backup')];
    assert.deepEqual(['decided', 'copies', 'ballots', 'revotes', 'vetoes'].map((key) => after[key] - before[key]), [3, 2, 1, 1, 1]);
    assert.deepEqual([after.ballots, after.polls], ['3', { open: '0', closed: '2' }]);
  });

  const nodeOption = ['--node', `1=127.0.0.1:${cluster.portBase + 4},127.0.0.1:${cluster.portBase + 104}`];
  const flip = (number, where) => {
    const bytes = fs.readFileSync(at('copy', name(number)));
    bytes[Math.floor(where * (bytes.length - 1))] ^= 1;
    fs.writeFileSync(at('copy', name(number)), bytes);
  };

  await t.test('missing, damaged, reordered and foreign parts', async () => {
    const faults = [
      ...[1, 2, 3].map((n) => [() => fs.rmSync(at('copy', name(n))), new RegExp(`part ${name(n)} is missing`)]),
      ...[0, 1].map((where) => [() => flip(2, where), /part 000002\.backup: .*damaged/]),
      [() => fs.truncateSync(at('copy', name(2)), 3000), /part 000002\.backup: .*cut off/],
      [() => fs.copyFileSync(at('nightly', name(3)), at('copy', name(2))), /000002\.backup .*renamed or reordered/],
      [() => fs.copyFileSync(at('other', name(2)), at('copy', name(2))), /000002\.backup does not continue/],
      [() => fs.copyFileSync(at('full.backup'), at('copy', name(1))), /000001\.backup: this is a full backup/],
      [() => rewrite(3, ([head]) => { head.cluster = '00'.repeat(16); }), /000003\.backup is of another cluster/],
      [() => fs.writeFileSync(at('copy/latest'), 'x'), /"latest" does not name a part/],
    ];
    for (const [harm, message] of faults) {
      copy();
      harm();
      const files = fs.readdirSync(at('copy'));
      for (const args of [['backup', 'verify'], ['backup', 'inspect'], ['restore', '--out', 'never', ...nodeOption], ['backup', 'save', '--incremental']]) {
        assert.match((await conclave(1, [...args, 'copy'])).error, message, args.join(' '));
      }
      assert.deepEqual(fs.readdirSync(at('copy')), files);
    }
    copy();
    rewrite(2, (lines) => { only(lines, 'entry').at(-1).term = '700'; }); // no signature covers the last term
    fs.rmSync(at('copy', name(3)));
    fs.writeFileSync(at('copy/latest'), `${name(2)}\n`);
    await conclave(0, ['backup', 'verify', 'copy']);
    fs.writeFileSync(at('copy', name(2)), fs.readFileSync(at('copy', name(2)), 'utf8').replace('"term":"700"', '"term":"701"'));
    for (const args of [['backup', 'verify'], ['backup', 'inspect'], ['verify', '--export']]) {
      assert.match((await conclave(1, [...args, 'copy'])).error, /part 000002\.backup: .*damaged[^]*\(not_proven\)/);
    }
    const [head, ...rest] = fs.readFileSync(at('copy', name(2)), 'utf8').split('\n');
    fs.writeFileSync(at('copy', name(2)), [head, '\0'.repeat(33 << 20), ...rest].join('\n'));
    assert.match((await conclave(1, ['verify', '--export', 'copy'])).error, /part 000002\.backup: .*longer line/);
    await conclave(0, ['backup', 'verify', `copy/${name(1)}`]);

    copy();
    fs.rmSync(at('copy/latest'));
    assert.match((await conclave(1, ['backup', 'verify', 'copy'])).error, /"latest" is missing/);
    fs.copyFileSync(at('copy', name(2)), at('alone'));
    assert.match((await conclave(2, ['backup', 'verify', 'alone'])).error, /a part of an incremental backup/);
    fs.mkdirSync(at('empty'));
    assert.match((await conclave(2, ['backup', 'verify', 'empty'])).error, /no backup/);
    assert.match((await conclave(2, ['backup', 'save', 'nightly'])).error, /--incremental/);
    assert.match((await conclave(2, ['backup', 'save', '--incremental', 'full.backup'])).error, /not a directory/);
    await conclave(2, ['backup', 'save', '--incremental', '--force', 'nightly']);
  });

  await t.test('forged parts with valid checksums', async () => {
    const forgeries = [
      (lines) => { only(lines, 'decision')[0].outcome = 'failed'; },
      (lines) => { only(lines, 'decision')[0].superseded_by = 'first/q'; },
      (lines) => lines.splice(lines.indexOf(only(lines, 'decision')[0]), 1),
      (lines) => lines.splice(-2, 0, only(lines, 'entry')[0]),
      (lines) => lines.splice(-1, 0, only(lines, 'decision')[0], lines.at(-2)),
      ([head]) => { head.digest = '00'.repeat(16); },
    ];
    for (const forge of forgeries) {
      copy();
      rewrite(2, forge);
      await conclave(1, ['backup', 'verify', `copy/${name(2)}`]);
    }
  });

  await t.test('a cluster with another history is refused', async () => {
    const histories = [
      [(lines) => { lines.at(-2).root = '00'.repeat(32); }, /another history/],
      [(lines) => { lines.at(-2).leaves = '1000'; }, /another history/],
      [(lines) => { Object.assign(lines.at(-2), only(read('nightly', name(1)), 'end')[0]); }, /another history/],
      [([head]) => { head.to = '1000'; }, /up to entry 1000, but the node only/],
    ];
    for (const [change, message] of histories) {
      copy();
      rewrite(3, change);
      assert.match((await conclave(1, ['backup', 'save', '--incremental', 'copy'])).error, message);
      assert.ok(!fs.existsSync(at('copy', name(4))));
    }
  });

  await t.test('a night that is killed at any change of a file harms nothing', async () => {
    await decide('third');
    for (const fileSystem of [{}, { NO_UNNAMED_FILES: '1' }]) {
      let kills = 0;
      for (let killed = true; killed; kills++) {
        copy();
        const environment = { LD_PRELOAD: path.join(binaryDirectory, 'test-cut-off.so'), CUT_OFF_BEFORE: String(kills + 1), ...fileSystem };
        killed = (await cluster.conclave(['backup', 'save', '--incremental', at('copy'), ...PATIENT], { environment })).signal === 'SIGKILL';
        assert.match((await json('backup', 'inspect', 'copy')).parts, /^[34]$/);
        const { part } = await night('copy');
        assert.deepEqual(fs.readdirSync(at('copy')).sort(), [...Array.from({ length: Number(part) }, (_, i) => name(i + 1)), 'latest']);
        assert.equal((await json('backup', 'verify', 'copy')).decisions, '3');
      }
      assert.ok(kills > 6, `it was killed only ${kills - 1} times`);
    }
  });

  await t.test('a cluster is restored from the directory', async (restoring) => {
    await conclave(0, ['restore', 'nightly', '--out', 'new', ...nodeOption]);
    await night('nightly'); // the genesis is for three parts
    const start = ['--config', at('new/node1.ini'), '--bootstrap', at('new/genesis'), '--restore'];
    const refused = await run(path.join(binaryDirectory, 'conclaved'), [...start, at('other')]);
    assert.equal(refused.status, 2);
    assert.match(refused.error, /another backup/);
    const node = new Node(restoring, at('new.log'), ...start, at('nightly')).start();
    const restored = { endpoints: cluster.endpoint(4) };
    const exported = await until('the restored cluster answers', async () => {
      assert.equal(node.process.exitCode, null, node.text());
      const { status, out } = await cluster.conclave(['export'], restored);
      return status === 0 && parsed(out);
    });
    assert.deepEqual(only(exported, 'entry').slice(0, Number(saved[2].index)), only(full, 'entry'));
    assert.deepEqual(only(exported, 'decision'), only(full, 'decision'));
    assert.match((await conclave(4, ['backup', 'save', '--incremental', 'nightly'], restored)).error, /which was restored from a backup/);
  });
});
