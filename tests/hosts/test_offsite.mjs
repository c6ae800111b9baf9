// Tests under systemd that one setting makes all hosts copy their backups to an S3 server.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import os from 'node:os';
import test from 'node:test';
import { commandIn } from '../journeys/support/manual.mjs';
import { until } from '../process/support/cluster.mjs';
import { assertShown } from '../process/support/manual.mjs';
import { S3_SECRET, startS3 } from '../process/support/s3.mjs';
import { Host } from './support/hosts.mjs';

const PAGE = 'docs/operating/BACKUPS.md';
const SET = 'conclave host backup --rclone-config /root/rclone.conf --copy-to';
const SETTING = '/var/lib/conclave-mail-hive/offsite.json';
const OTHERS = `
[disk]
type = local
[filed]
type = s3
endpoint = http://10.77.0.1:9000
shared_credentials_file = /root/key
[unchecked]
type = sftp
host = 10.77.0.1
[wrapped]
type = crypt
remote = /root/copies
`;

test('the off-site copy of hosts', async (t) => {
  const [one, two] = await Host.boot(['one', 'two']);
  const directory = fs.mkdtempSync(`${os.tmpdir()}/conclave-test-`);
  const s3 = await startS3({ host: '10.77.0.1', port: 9000, directory });
  t.after(async () => {
    await s3.stop();
    fs.rmSync(directory, { recursive: true });
  });
  const { token, invitation } = await one.json(
    'conclave host found --name hive --officer alice --json',
  );
  await one.run('conclave join --key /root/alice.key', { input: invitation });
  const [code] = /(\w{4}-){6}\w{4}/.exec(await one.run('conclave key code --key /root/alice.key'));
  const rehearse = (host, more = '') =>
    host.json(`conclave backup rehearse --code --json ${more}`, { input: code });
  const refuses = async (remote, pattern) =>
    assert.match((await one.attempt(`${SET} ${remote}`)).error, pattern);
  const troubles = async () =>
    JSON.parse((await one.attempt('conclave status --check --json')).out).troubles;

  await t.test('a remote that hosts cannot use changes nothing', async () => {
    const wrong = s3.config.replace('store', 'wrong').replace(S3_SECRET, 'mistyped');
    await one.run('cat >/root/rclone.conf', { input: s3.config + wrong + OTHERS });
    await refuses('store:backups', /apt install rclone/);
    await one.run('apt-get install --yes rclone');
    await refuses('/root/copies', /needs REMOTE:PATH/);
    await refuses('disk:/root/copies', /only remotes of the types/);
    await refuses('filed:copies', /option shared_credentials_file/);
    await refuses('unchecked:copies', /only remotes of the types/);
    for (const remote of ['wrapped:', ':local:/root/copies', 'store,region=x:backups'])
      await refuses(remote, /has no remote/);
    await refuses('wrong:backups', /SignatureDoesNotMatch/);
    await one.run(`test ! -e ${SETTING}`);
  });

  await t.test('the setting has only the named remote', async () => {
    assertShown(PAGE, 'copied', await one.run(`${SET} store:backups/hive`));
    assertShown(PAGE, 'verified', await one.run(commandIn('BACKUPS.md', 'backup verify')));
    const rehearsed = await one.run(commandIn('BACKUPS.md', 'rehearse'), { input: code });
    assertShown(PAGE, 'rehearsed', rehearsed);
    assert.deepEqual(Object.keys((await one.json(`cat ${SETTING}`)).config), ['store']);
    const { member, decrypted, remote } = await rehearse(one);
    assert.deepEqual([member, decrypted, remote], ['alice', true, 'store:backups/hive']);
  });

  await t.test("root follows no link in the mailer's directory", async () => {
    await one.run(`cp -p ${SETTING} ${SETTING}.real && ln -sf ${SETTING}.real ${SETTING}`);
    await assert.rejects(rehearse(one), /has no off-site copy/);
    await one.run(`mv ${SETTING}.real ${SETTING}`);
  });

  await t.test('a backup without the current addresses says so', async () => {
    await one.run('systemctl stop conclave-mail@hive');
    assert.match((await one.attempt('conclave host backup')).error, /addresses were not saved/);
    await one.run('systemctl start conclave-mail@hive');
    await until(
      'a whole backup',
      async () => (await one.attempt('conclave host backup')).error === '',
    );
  });

  await t.test('a later host follows, and its failed copy is reported and repeated', async () => {
    await two.run('conclave host join', { input: token });
    assert.match((await two.attempt('conclave host backup')).out, /no copy .*apt install rclone/);
    await until('the trouble', async () =>
      (await troubles()).some(({ text }) =>
        /node 2 .* not copied off-site.*install rclone/.test(text),
      ),
    );
    await two.run('apt-get install --yes rclone');
    await until('the trouble ends', async () => (await troubles()).length === 0, 400_000, 1000);
    await one.run('rclone --config /root/rclone.conf copy store:backups/hive /root/download');
    assert.equal(Number(await one.run('ls /root/download/*/key | wc -l')), 2);
    await one.run('! grep -r alice /root/download');
    await one.run(
      `journalctl >/root/download/journal; ! grep -r ${S3_SECRET} /root/download /var/lib/conclave-{backup,node}-hive`,
    );
  });

  await t.test('an encrypted remote', async () => {
    await one.run(
      'rclone --config /root/rclone.conf config create my-vault crypt remote=store:vault password=words',
    );
    await one.run(`${SET} my-vault:`);
    assert.match(await two.run('conclave host backup'), /copied off-site/);
    assert.equal(
      (await rehearse(one, 'my-vault: --rclone-config /root/rclone.conf')).remote,
      'my-vault:',
    );
  });

  await t.test('a new recovery code opens the copy without waiting for the night', async () => {
    const CHECK = 'systemctl start conclave-backup-due@hive.service';
    const parts = () => one.run('ls /var/lib/conclave-backup-hive/parts');
    await one.run('systemctl is-active conclave-backup-due@hive.timer');
    const before = await parts();
    await one.run(`${CHECK}; ! systemctl list-jobs | grep conclave-backup`);
    assert.equal(await parts(), before);
    const { code: input } = await one.json('conclave key code --key /root/alice.key --json');
    await one.run(CHECK);
    await until('the new code opens the copy', async () => {
      return (await one.attempt('conclave backup rehearse --code', { input })).status === 0;
    });
  });

  await t.test('no remote', async () => {
    await two.run('conclave host backup --copy-to off');
    const saved = await one.run('conclave host backup');
    assert.equal(saved, 'hive: saved and verified\n');
    assertShown(PAGE, 'saved', saved);
    await until(
      'the login is forgotten',
      async () => !(await one.run(`cat ${SETTING}`)).includes(S3_SECRET),
    );
  });
});
