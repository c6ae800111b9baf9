// Copies backups to a real S3 server with rclone, and rehearses their restore.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import test from 'node:test';
import { openSealed, seedOfCode } from '../web/support/private_part.mjs';
import { binaryDirectory, Cluster, run, until } from './support/cluster.mjs';
import { Hosts } from './support/hosts.mjs';
import { Node } from './support/node.mjs';
import { S3_SECRET, startS3, startWithoutVersions } from './support/s3.mjs';

const REMOTE = 'store:backups/hive';
const NO_POINT = '02'.padEnd(64, '0'); // no point of Ed25519 has y = 2

const filesBelow = (directory) =>
  fs
    .readdirSync(directory, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => path.join(entry.parentPath, entry.name));

// Returns a folder's password by docs/reference/RECORD.md, or undefined if the code opens no box.
function passwordOf(folder, code) {
  for (const box of fs.readFileSync(`${folder}/key`, 'utf8').trim().split('\n')) {
    try {
      return Buffer.from(openSealed(Buffer.from(box, 'hex'), seedOfCode(code))).toString('hex');
    } catch (error) {
      assert.match(error.message, /invalid tag/);
    }
  }
  return undefined;
}

// Returns the remote with which rclone alone reads and writes the files of a local folder.
async function cryptOf(folder, code) {
  const { out } = await run('rclone', ['obscure', '-'], { input: passwordOf(folder, code) });
  return `:crypt,remote='${folder}/data',password='${out.trim()}':`;
}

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
  const decrypt = async (folder) => {
    const out = `plain-${path.basename(folder)}`;
    await conclave(0, ['backup', 'download', folder, out, '--code'], { input: code });
    return out;
  };
  // Returns the path of a file's encrypted form below its folder.
  const hidden = async (folder, name) => {
    const crypt = await cryptOf(file(downloaded(folder)), code);
    return `data/${(await rclone(['backend', 'encode', crypt, name])).trim()}`;
  };
  const damaged = (name) => fs.readFileSync(file(name)).fill('~', 500, 504);
  let first, second, forked;

  await t.test('a remote of the type crypt works on top of S3', async () => {
    await rclone(['config', 'create', 'vault', 'crypt', 'remote=store:vault', 'password=words']);
    await save('vaulted');
    assert.equal(await copy('vaulted', 'vault:'), await chosen('vault:'));
  });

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
    const plain = [await decrypt(first), await decrypt(second), await decrypt(downloaded(forked))];
    assert.deepEqual(fs.readFileSync(file(plain[0], '000002.backup')), original);
    for (const name of plain) await conclave(0, ['backup', 'verify', name]);
    const passwords = [first, second, forked].map((folder) =>
      passwordOf(file(downloaded(folder)), code),
    );
    assert.equal(new Set(passwords).size, 3);
    assert.match(await conclave(2, ['backup', 'download', first, 'one']), /name a new directory/);
    assert.match(await conclave(2, ['backup', 'download', REMOTE, 'all']), /you can name a folder/);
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
    fs.writeFileSync(file(downloaded(forked), await hidden(forked, '000005.backup')), 'RCLONE');
    assert.equal(await chosen('download'), downloaded(forked));
    const part = await hidden(forked, '000001.backup');
    await rclone(['rcat', `${forked}/${part}`], damaged(`${downloaded(forked)}/${part}`));
    assert.match(await rehearse(1, REMOTE), new RegExp(`no other has all its entries[^]*${first}`));
    assert.match(
      await conclave(1, ['backup', 'download', forked, 'rest']),
      /only the files that are intact/,
    );
    assert.deepEqual(fs.readdirSync(file('rest')).sort(), [
      '000002.backup',
      '000003.backup',
      'latest',
    ]);
    assert.notEqual(await copy('one'), forked);

    const label = `${await cryptOf(file(downloaded(second)), code)}chain.json`;
    const text = await rclone(['cat', label]);
    await rclone(['rcat', label], text.replace('"time": "', '"time": "9'));
    assert.equal(await chosen('download'), downloaded(forked));
    assert.match(await rehearse(1, downloaded(second)), /not those that chain.json describes/);
    await rclone(['rcat', label], text);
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

test('the keys of off-site copies', async (t) => {
  const hosts = await Hosts.open(t);
  const [store, parts, metrics] = ['store', 'parts', 'metrics'].map((name) => hosts.file(name));
  const { invitation, cluster } = await hosts.found(1);
  hosts.start(1);
  await hosts.voters([1]);
  await hosts.json(['join'], { input: invitation });
  const newCode = async (as) => (await hosts.json(['key', 'code'], { as })).code;
  const verify = (remote = store, variables = {}) =>
    hosts.conclave(['backup', 'verify', parts, '--copy-to', remote, '--metrics', metrics], {
      environment: { ...hosts.backupVariables(1), ...variables },
    });
  const save = () =>
    hosts.json(['backup', 'save', '--incremental', parts], {
      environment: hosts.backupVariables(1),
    });
  const copy = async (...args) => {
    const { status, out, error } = await verify(...args);
    assert.equal(status, 0, error);
    return /copied to +(\S+)/.exec(out)[1];
  };
  const night = async (...args) => {
    await save();
    return copy(...args);
  };
  const rehearse = (code, ...args) =>
    hosts.conclave(['backup', 'rehearse', ...args, '--code'], { input: code, as: 'nobody' });
  const chosen = async (...args) => {
    const { status, out, error } = await rehearse(...args);
    assert.equal(status, 0, error);
    return /^copy +(\S+)/m.exec(out)[1];
  };
  const plain = `${store}/${cluster}-0123456789abcdef`;
  const alice = await newCode('alice');
  let bob, first, second;

  await hosts.json(['key', 'new', 'bob'], { as: 'bob' });
  await hosts.json([
    'member',
    'admit',
    'bob',
    '--name',
    'Bob Lindqvist',
    '--public-key',
    hosts.file('bob.key'),
  ]);
  await hosts.json([
    'poll',
    'open',
    'strike',
    '--title',
    'Strike?',
    '--question',
    'q,title=Strike?',
    '--for',
    '1h',
  ]);

  await t.test('a plain copy of 1.1.0 restores, and the next copy names it', async () => {
    await save();
    const head = JSON.parse(fs.readFileSync(`${parts}/000001.backup`, 'utf8').split('\n')[0]);
    const { name, part, taken, time, to } = head;
    const label = {
      origin: cluster,
      cluster,
      restores: '0',
      time,
      to,
      private: '0',
      name,
      part,
      taken,
    };
    fs.cpSync(parts, plain, { recursive: true });
    fs.writeFileSync(`${plain}/chain.json`, JSON.stringify(label));
    fs.writeFileSync(`${parts}/copy-id`, '0123456789abcdef\n');
    assert.equal(await chosen(alice, store), plain);

    await hosts.json(['vote', 'strike', 'yes', '--why', 'My foreman must not know.'], {
      as: 'bob',
    });
    await save();
    const unencrypted = await verify(store, { RCLONE_CRYPT_NO_DATA_ENCRYPTION: 'true' });
    assert.match(unencrypted.error, /not copied: unset RCLONE_CRYPT_NO_DATA_ENCRYPTION,/);
    first = await copy();
    assert.equal(await chosen(alice, store), first);
    assert.match(
      (await verify()).error,
      new RegExp(`delete these folders.*: ${path.basename(plain)}\n`),
    );
    const report = await hosts.conclave(['backup', 'report', metrics], {
      environment: hosts.backupVariables(1),
    });
    assert.equal(report.status, 0, report.error);
    const { troubles } = JSON.parse((await hosts.conclave(['status', '--check', '--json'])).out);
    const { text } = troubles.find(({ kind }) => kind === 'backup_unencrypted');
    assert.ok(text.includes(path.basename(plain)), text);
  });

  await t.test('the store learns no name, text, ballot or public key', async () => {
    const { restorers } = await hosts.json(['backup', 'verify', parts]);
    const keys = restorers.flatMap((member) => member.keys.map(({ key }) => key));
    const marks = [
      'alice',
      'Lindqvist',
      'Strike',
      'foreman',
      '"hive"',
      '.backup',
      passwordOf(first, alice),
      ...keys,
    ];
    for (const name of filesBelow(first)) {
      const text = name + fs.readFileSync(name, 'latin1');
      assert.deepEqual(
        marks.filter((mark) => text.includes(mark)),
        [],
        name,
      );
    }
    const label = JSON.parse(fs.readFileSync(`${first}/chain.json`));
    assert.deepEqual(Object.keys(label), ['origin', 'cluster', 'restores', 'time', 'to']);
    const { out } = await run('rclone', ['cat', `${await cryptOf(first, alice)}000002.backup`]);
    assert.equal(out, fs.readFileSync(`${parts}/000002.backup`, 'utf8'));
    assert.equal(fs.statSync(`${parts}/copy-key`).mode & 0o777, 0o600);
  });

  await t.test('a new restorer makes a backup due, and then opens the same folder', async () => {
    const environment = hosts.backupVariables(1);
    const due = async () =>
      (await hosts.conclave(['backup', 'due', parts], { environment })).status;
    bob = await newCode('bob');
    assert.equal(await due(), 3);
    assert.equal(await night(), first);
    assert.equal(passwordOf(first, bob), undefined);
    await hosts.json(['member', 'update', 'bob', '--add-role', 'chair']);
    assert.equal(await due(), 0);
    assert.equal(await night(), first);
    assert.equal(await due(), 3);
    assert.equal(await chosen(bob, store), first);
  });

  await t.test('a restorer who has left opens only the old folder, by its name', async () => {
    const contents = () => filesBelow(first).map((name) => fs.readFileSync(name));
    const before = contents();
    await hosts.json(['member', 'update', 'alice', '--remove-role', 'chair'], { as: 'bob' });
    second = await night();
    assert.deepEqual(contents(), before);
    assert.equal(passwordOf(second, alice), undefined);
    assert.notEqual(passwordOf(second, bob), passwordOf(first, bob));
    for (const more of [[], ['--name', 'hive'], ['--cluster', cluster]]) {
      const { status, error } = await rehearse(alice, store, ...more);
      assert.equal(status, 4, error);
      assert.match(error, new RegExp(`does not open the newest copy[^]*${second} [^;]* is locked`));
    }
    assert.equal(await chosen(alice, first), first);
    fs.rmSync(`${second}/chain.json`);
    assert.equal(await chosen(bob, store), second);
  });

  await t.test('a replaced code, a lost key and a foreign box each begin a folder', async () => {
    const old = bob;
    bob = await newCode('bob');
    const replaced = await night();
    assert.equal(passwordOf(replaced, old), undefined);
    fs.rmSync(`${parts}/copy-key`);
    const lost = await copy();
    fs.copyFileSync(`${first}/key`, `${lost}/key`);
    const foreign = await night();
    const passwords = [second, lost].map((folder) => passwordOf(folder, old));
    passwords.push(...[replaced, foreign].map((folder) => passwordOf(folder, bob)));
    assert.equal(new Set(passwords).size, 4);
    assert.equal(new Set([second, replaced, lost, foreign]).size, 4);
  });

  await t.test('a copy of the backup directory does not open later nights', async () => {
    const password = passwordOf(await night(), bob);
    for (const name of filesBelow(parts)) {
      assert.ok(!fs.readFileSync(name, 'latin1').includes(password), name);
    }
    const withoutHostKey = await copy(store, { CONCLAVE_KEY: hosts.file('bob.key') });
    assert.notEqual(passwordOf(withoutHostKey, bob), password);
    assert.equal(passwordOf(await night(), bob), password);
  });

  await t.test('each remote has its own key, and keeps its folder', async () => {
    const [here, there] = [await night(), await copy(hosts.file('other'))];
    assert.notEqual(passwordOf(here, bob), passwordOf(there, bob));
    assert.deepEqual([await night(), await copy(hosts.file('other'))], [here, there]);
  });

  await t.test(
    'a host that is back from a snapshot drops the key of a deleted folder',
    async () => {
      const folder = await night();
      fs.cpSync(parts, hosts.file('snapshot'), { recursive: true });
      await hosts.json(['member', 'update', 'alice', '--add-role', 'chair'], { as: 'bob' });
      assert.equal(await night(), folder);
      const known = passwordOf(folder, alice);
      await hosts.json(['member', 'update', 'alice', '--remove-role', 'chair'], { as: 'bob' });
      await night();
      fs.rmSync(folder, { recursive: true });

      for (const name of filesBelow(parts)) fs.rmSync(name); // the directory keeps its inode
      fs.cpSync(hosts.file('snapshot'), parts, { recursive: true });
      assert.notEqual(passwordOf(await night(), bob), known);
    },
  );

  await t.test('a remote that encrypts by itself works, and has no plain copies', async () => {
    const vault = {
      RCLONE_CONFIG_VAULT_TYPE: 'crypt',
      RCLONE_CONFIG_VAULT_REMOTE: hosts.file('vault'),
      RCLONE_CONFIG_VAULT_PASSWORD: (await run('rclone', ['obscure', 'words'])).out.trim(),
    };
    await run('rclone', ['copy', plain, `vault:${path.basename(plain)}`], { environment: vault });
    Object.assign(hosts.environment, vault);
    assert.equal(await copy('vault:'), await chosen(bob, 'vault:'));
    assert.doesNotMatch(fs.readFileSync(metrics, 'utf8'), /Not encrypted/);
  });

  await t.test('after the loss of all hosts, the code and the store are enough', async () => {
    fs.rmSync(plain, { recursive: true });
    await night();
    assert.doesNotMatch(fs.readFileSync(metrics, 'utf8'), /Not encrypted/);
    await hosts.stop(1);
    hosts.lose(1);
    fs.rmSync(parts, { recursive: true });
    const restore = [
      'host',
      'found',
      '--name',
      'hive',
      '--restore',
      store,
      '--code',
      ...hosts.options(2),
    ];
    await hosts.refused(restore, /does not open the newest copy/, { input: alice, as: 'nobody' });
    await hosts.json(restore, { input: bob, as: 'nobody' });
    hosts.start(2);
    await hosts.voters([1]);
    const { questions } = await hosts.json(['tally', 'strike'], { as: 'bob' });
    assert.equal(questions[0].yes[0], '1');
  });
});

test('nothing is copied if nobody could decrypt it', async (t) => {
  const cluster = await Cluster.start(t, 3);
  const [parts, store, metrics] = ['parts', 'store', 'metrics'].map((name) =>
    path.join(cluster.directory, name),
  );
  const reader = { key: await cluster.admit('bob') };
  await cluster.json(['member', 'admit', 'odd', '--role', 'chair', '--public-key', NO_POINT]);
  await cluster.json(['member', 'update', 'chair', '--remove-role', 'chair']);
  await cluster.json(['backup', 'save', '--incremental', parts], reader);
  const verify = ['backup', 'verify', parts, '--copy-to', store, '--metrics', metrics];
  assert.equal((await cluster.conclave(verify, reader)).status, 1);
  assert.match(fs.readFileSync(metrics, 'utf8'), /_copy_failed 1\n# .*nobody could decrypt/);
  assert.ok(!fs.existsSync(store));
});
