// Copies backups to a real S3 server with rclone, and rehearses their restore.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import test from 'node:test';
import { binaryDirectory, Cluster, run, until } from './support/cluster.mjs';
import { Node } from './support/node.mjs';
import { S3_SECRET, startS3, startWithoutVersions } from './support/s3.mjs';

const REMOTE = 'store:backups/hive';

test('off-site copies', async (t) => {
  const cluster = await Cluster.start(t, 3);
  const { directory, portBase } = cluster;
  const file = (...names) => path.join(directory, ...names);
  const s3 = await startS3({ port: portBase + 7, directory: file('s3') });
  t.after(() => s3.stop());
  fs.writeFileSync(file('rclone.conf'), s3.config);
  fs.mkdirSync(file('tmp'));
  // The server has no TLS, and rclone 1.60 fails with any AWS_CA_BUNDLE.
  const environment = {
    TMPDIR: file('tmp'),
    RCLONE_CONFIG: file('rclone.conf'),
    AWS_CA_BUNDLE: '',
  };
  const expect = async (status, running) => {
    const result = await running;
    assert.equal(result.status, status, result.out + result.error);
    assert.deepEqual(fs.readdirSync(file('tmp')), []);
    return result.out + result.error;
  };
  const conclave = (status, args, options) =>
    expect(status, cluster.conclave(args, { directory, environment, ...options }));
  const rclone = (args, input) => expect(0, run('rclone', args, { directory, environment, input }));
  const save = (name, options) => conclave(0, ['backup', 'save', '--incremental', name], options);
  const verify = (status, name, remote = REMOTE) =>
    conclave(status, ['backup', 'verify', name, '--copy-to', remote, '--metrics', 'metrics']);
  const copy = async (name, remote) => /copied to +(\S+)/.exec(await verify(0, name, remote))[1];
  const [code] = /(\w{4}-){6}\w{4}/.exec(await conclave(0, ['key', 'code']));
  const rehearse = (status, ...args) =>
    conclave(status, ['backup', 'rehearse', ...args, '--code'], { input: code, key: file('none') });
  const chosen = async (...args) => /^copy +(\S+)/m.exec(await rehearse(0, ...args))[1];
  const downloaded = (folder) => folder.replace(REMOTE, 'download');
  const damaged = (name) => fs.readFileSync(file(name)).fill('~', 500, 504);
  let first, second, forked;

  await t.test('no chain overwrites another, also not with the same first part', async () => {
    await save('one');
    first = await copy('one');
    fs.cpSync(file('one'), file('two'), { recursive: true });
    await save('two');
    second = await copy('two');
    await save('one');
    assert.equal(await copy('one'), first);
    const original = fs.readFileSync(file('one/000002.backup'));

    // The host comes back from a snapshot.
    fs.rmSync(file('one/000002.backup'));
    fs.writeFileSync(file('one/latest'), '000001.backup\n');
    await save('one');
    await cluster.admit('bob');
    await save('one');
    forked = await copy('one');
    assert.equal(new Set([first, second, forked]).size, 3);
    await rclone(['copy', REMOTE, 'download']);
    assert.deepEqual(fs.readFileSync(file(downloaded(first), '000002.backup')), original);
    for (const folder of [first, second, forked])
      await conclave(0, ['backup', 'verify', downloaded(folder)]);
  });

  await t.test('a key for one bucket that cannot delete is enough', async () => {
    fs.appendFileSync(file('rclone.conf'), s3.makeNarrowKey('narrow'));
    await save('three');
    await copy('three', 'narrow:narrow/hive');
    await save('three');
    assert.equal(await copy('three', 'narrow:narrow/hive'), await chosen('narrow:narrow/hive'));
  });

  await t.test('a store that refuses requests for versions is enough', async () => {
    await startWithoutVersions(t, portBase + 9, portBase + 7);
    const config = s3.config.replace('[store]', '[r2]').replace(portBase + 7, portBase + 9);
    fs.appendFileSync(file('rclone.conf'), config);
    assert.equal(await copy('three', 'r2:backups/r2'), await chosen('r2:backups/r2'));
  });

  await t.test('a rehearsal takes the newest chain, or the named one', async () => {
    assert.equal(await chosen(REMOTE), forked);
    assert.equal(await chosen(second), second);
    assert.equal(await chosen('download'), downloaded(forked));
    const result = JSON.parse(await rehearse(0, 'one', '--json'));
    const head = JSON.parse(fs.readFileSync(file('one/000003.backup'), 'utf8').split('\n')[0]);
    assert.deepEqual([result.member, result.to, result.decrypted], ['chair', head.to, false]);
    assert.match(result.warnings.join(), /no private part/);
    const withMail = { environment: { ...environment, CONCLAVE_HAS_MAIL: 'yes' } };
    assert.match(
      await conclave(1, ['backup', 'rehearse', 'one'], withMail),
      /could restore the log, but not the addresses/,
    );
    await conclave(4, ['backup', 'rehearse', 'download'], { key: await cluster.admit('eve') });
    assert.match(await rehearse(3, 'store:backups/none'), /no complete copy/);
    assert.match(await rehearse(1, 'other:backups'), /hint: .*rclone config/);
    assert.match(
      await conclave(3, ['backup', 'rehearse', 'one'], { key: file('none') }),
      /hint: add --code/,
    );
  });

  await t.test('an interrupted copy restores, and a shorter one must be named', async () => {
    fs.writeFileSync(file(downloaded(forked), '000005.backup'), '{"schema"');
    assert.equal(await chosen('download'), downloaded(forked));
    await rclone(['rcat', `${forked}/000001.backup`], damaged('one/000001.backup'));
    assert.match(await rehearse(1, REMOTE), new RegExp(`no other has all its entries[^]*${first}`));
    assert.notEqual(await copy('one'), forked);

    const label = file(downloaded(second), 'chain.json');
    const text = fs.readFileSync(label, 'utf8');
    fs.writeFileSync(label, text.replace('"time": "', '"time": "9'));
    assert.equal(await chosen('download'), downloaded(forked));
    assert.match(await rehearse(1, downloaded(second)), /not those that chain.json describes/);
    fs.writeFileSync(label, text);
  });

  await t.test('only a verified backup is copied', async () => {
    fs.writeFileSync(file('two/000001.backup'), damaged('two/000001.backup'));
    await verify(1, 'two', file('never'));
    assert.match(await verify(2, 'one/000001.backup', file('never')), /only a directory/);
    assert.ok(!fs.existsSync(file('never')));
  });

  await t.test('a restored cluster wins, and any doubt is left to the user', async () => {
    const endpoints = `127.0.0.1:${portBase + 106}`;
    await conclave(0, [
      'restore',
      'one',
      '--out',
      'new',
      '--node',
      `1=127.0.0.1:${portBase + 6},${endpoints}`,
    ]);
    new Node(t, file('new.log'), '--config', file('new/node1.ini')).start(
      '--bootstrap',
      file('new/genesis'),
      '--restore',
      file('one'),
    );
    await cluster.json(['member', 'list'], { endpoints });
    await cluster.json(['member', 'revoke', 'bob'], { endpoints });
    await save('restored', { endpoints });
    const restored = await copy('restored', file('download'));
    assert.equal(await chosen(file('download')), restored);

    await cluster.admit('carol');
    await save('one');
    await copy('one', file('download'));
    assert.match(await rehearse(2, 'download'), /either may be meant/);
    assert.equal(
      await chosen(file('download'), '--cluster', path.basename(restored).slice(0, 32)),
      restored,
    );

    const other = await Cluster.start(t, 3);
    await other.json(['backup', 'save', '--incremental', file('other')]);
    const foreign = await copy('other');
    assert.match(await rehearse(2, REMOTE), new RegExp(`different assemblies[^]*${foreign}`));
  });

  await t.test('a failed copy is reported with its reason', async () => {
    await s3.stop();
    assert.match(await verify(1, 'one'), /verified, but not copied: rclone: .*connection refused/);
    const metrics = fs.readFileSync(file('metrics'), 'utf8');
    assert.match(metrics, /_verify_status 0\n[^]*_copy_failed 1\n# .*connection refused\n$/);
    assert.ok(!metrics.includes(S3_SECRET));
  });

  await t.test('Ctrl-C during a download leaves nothing behind', async () => {
    let connection;
    const silent = net.createServer(
      (socket) => (connection = socket.unref().on('error', () => {})),
    );
    silent.listen(portBase + 7, '127.0.0.1').unref();
    const { pid } = spawn(
      path.join(binaryDirectory, 'conclave'),
      ['backup', 'rehearse', REMOTE, '--key', file('cluster/chair.key')],
      {
        env: { PATH: process.env.PATH, CONCLAVE_ENDPOINTS: cluster.endpoints(), ...environment },
        detached: true,
        stdio: 'ignore',
      },
    );
    await until('rclone connects', () => connection);
    assert.equal(fs.readdirSync(file('tmp')).length, 1);
    process.kill(-pid, 'SIGINT');
    await until('the directory is gone', () => fs.readdirSync(file('tmp')).length === 0);
  });
});
