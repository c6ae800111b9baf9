// Runs cluster/container/compose.yml with the newest Compose and podman, through changes of settings and losses of volumes.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { run, until } from '../process/support/cluster.mjs';
import { request, troublesIn, untroubled, votersIn } from './support/assembly.mjs';
import { Compose } from './support/compose.mjs';
import { Machine, podman } from './support/machine.mjs';

test('the life of a Compose project', async (t) => {
  const machine = await Machine.start(t);
  await podman('tag', 'conclave:built', 'conclave:local');
  const compose = new Compose(machine);
  const relay = await machine.relay(t, 'vote:a $ecret');
  const mail = () => ({ RELAY: relay.url, RELAY_LOGIN: relay.login, RELAY_CA: relay.ca, MAIL_FROM: 'vote@example.org', OFFICER_MAIL: 'alice@example.org' });
  const five = () => ({ COMPOSE_PROFILES: 'five', ...mail() });
  let code, offsite;
  const backup = () => compose.container('backup');
  const voters = (count) => votersIn(() => compose.container('backup'), count);
  const erase = (...volumes) => compose.shell(`docker volume rm ${volumes.map((name) => `conclave_${name}`).join(' ')}`);
  const assembly = compose.assembly();
  // Without systemd, podman runs a health check only on request.
  const healthy = async (...services) => {
    for (const name of services) await until(`${name} is healthy`, async () => (await run('podman', ['healthcheck', 'run', `conclave-${name}-1`])).status === 0);
  };
  const savedCluster = () => fs.readdirSync(compose.volume('backups')).find((name) => /^[0-9a-f]{32}$/.test(name));
  const mailerLogs = (pattern) => until(`${pattern} in the log`, async () => pattern.test(await compose.shell('docker compose logs mailer 2>&1')));

  await machine.story(t, {
    'three nodes found and join, the gateway encrypts once PROXIES is gone, and the officer votes through it': async () => {
      await compose.up({ PROXIES: '10.0.0.0/8' });
      await voters(3);
      assert.match(await compose.shell('docker compose config web'), /host_ip: 127\.0\.0\.1\n\s+target: 8443/);
      await compose.down();
      await compose.up();
      assert.deepEqual(await voters(3), [1, 2, 3]);
      await healthy('node1', 'node2', 'node3', 'web');
      for (const name of ['web', 'backup']) assert.equal((await compose.container(name).exec(['test', '-w', '/var/tmp'])).status, 0, name);
      await assembly.begin(await compose.invitation(), compose.ca());
      await assembly.vote('alice', 'yes');
      await untroubled(backup);
    },

    'the group is private': () => assembly.assertPrivate(() => compose.shell('docker compose logs 2>&1')),

    'after down and up with the profile, five nodes run at new addresses': async () => {
      await compose.down();
      await compose.up(five());
      assert.deepEqual(await voters(5), [1, 2, 3, 4, 5]);
      await healthy('node1', 'node2', 'node3', 'node4', 'node5', 'web');
      await assembly.vote('bob', 'yes');
      await assembly.count('trip');
    },

    'mail that was set later is tested and works, and the image has calendars and time zones': async () => {
      assert.equal((await relay.next('alice@example.org', /test/i)).user, 'vote');
      await assembly.useLibraries(relay, 'https://localhost:8443');
    },

    'a missing sender and a wrong password are logged, and a new password is tested': async () => {
      relay.login = 'vote:another';
      await compose.up({ ...five(), MAIL_FROM: '' });
      await mailerLogs(/set MAIL_FROM in .env/);
      await compose.up({ ...five(), RELAY_LOGIN: 'vote:mistyped' });
      await mailerLogs(/wrong password[^]*the mailer listens/);
      await compose.up(five());
      await relay.next('alice@example.org', /test/i);
    },

    'a failed backup is a trouble, until it has been repeated': async () => {
      const parts = path.join(compose.volume('backups'), savedCluster());
      await compose.remove('backup');
      fs.chmodSync(parts, 0);
      await compose.up(five());
      await until('the trouble', async () => /backup/.test((await troublesIn(backup)).kinds));
      fs.chmodSync(parts, 0o700);
      await untroubled(backup);
    },

    'a first backup without the addresses is a trouble, until it has them': async () => {
      const privatePart = path.join(compose.volume('backups'), savedCluster(), 'private');
      await compose.remove('mailer');
      fs.rmSync(privatePart);
      await backup().exec(['conclave-container', 'backup']);
      await until('the trouble', async () => /backup/.test((await troublesIn(backup)).kinds), undefined, 500);
      await compose.remove('backup');
      await compose.up(five());
      await untroubled(backup);
      assert.ok(fs.existsSync(privatePart));
    },

    'the first node loses its volume, and joins as a new node once the ended token is renewed': async () => {
      const [{ key }] = JSON.parse(await assembly.conclave(['cluster', 'tokens', '--json'])).items;
      await assembly.conclave(['cluster', 'end-token', key]);
      await compose.remove('node1', 'setup1');
      await erase('node1');
      const refused = await compose.attempt('docker compose run --rm setup1');
      assert.equal(refused.status, 4, refused.error);
      const [, making, storing] = /with: conclave (.*) \| (docker compose .*)/.exec(refused.error);
      assert.equal((await compose.attempt(storing, '')).status, 1);
      await compose.shell(storing, await assembly.conclave(making.split(' ')));
      assert.deepEqual(await voters(5), [2, 3, 4, 5, 6]);
      await assembly.vote('carol', 'no');
      await assembly.count('lunch');
    },

    'Prometheus has the alerts, and scrapes all parts and a verified backup': async () => {
      const ask = async (page) => JSON.parse((await request({ host: '127.0.0.1', port: 9090, path: `/api/v1/${page}` })).text).data;
      const value = async (query) => (await ask(`query?query=${encodeURIComponent(query)}`)).result[0]?.value[1];
      await mailerLogs(/is active(?![^]*the mailer listens)/); // it has restarted with the new node's key
      const saved = await backup().exec(['conclave-container', 'backup']);
      assert.equal(saved.status, 0, saved.out + saved.error);
      await until('seven targets', async () => await value('sum(up)') === '7', undefined, 250);
      // The last scrape may still have the backup that failed above.
      await until('a verified backup', async () => /^[08]$/.test(await value('conclave_backup_verify_status')), undefined, 250);
      assert.ok((await ask('rules')).groups.some(({ rules }) => rules.some(({ name }) => name === 'ConclaveDown')));
    },

    'a new SITE is served and in the links of mails, and a restart sends no test mail': async () => {
      await compose.down();
      await compose.up({ ...five(), SITE: 'https://vote.example.org' });
      await voters(5);
      assembly.gateway = () => compose.gateway('vote.example.org');
      await assembly.useLibraries(relay, 'https://vote.example.org');
      assert.equal(relay.all('alice@example.org', /test/i).length, 2);
    },

    'a failed off-site copy is a trouble, until it has been repeated': async () => {
      [code] = /(\w{4}-){6}\w{4}/.exec(await assembly.conclave(['key', 'code']));
      const store = await machine.store(t);
      offsite = { COPY_TO: 'store:backups/hive', COPY_CONFIG: store.config };
      await store.stop();
      await compose.remove('backup');
      await compose.up({ ...five(), ...offsite });
      await until('the trouble', async () => /rclone/.test((await troublesIn(backup)).out), undefined, 500);
      await store.start();
      await untroubled(backup);
    },

    'no second cluster is founded while a backup of the first exists': async () => {
      await compose.down();
      await erase('token', 'host1', 'node1', 'trustee1');
      const { status, error } = await compose.attempt('docker compose run --rm setup1');
      assert.equal(status, 1);
      assert.match(error, /has a cluster's backup/);
    },

    'after the loss of all volumes, the copy and a recovery code bring back votes and addresses': async () => {
      const cluster = savedCluster();
      await compose.shell('docker compose down --volumes');
      assert.doesNotMatch(await podman('volume', 'ls'), /conclave_/);
      await compose.up({ ...mail(), ...offsite, SITE: 'https://vote.example.org', RESTORE: cluster, RESTORE_KEY: code });
      assert.deepEqual(await voters(3), [1, 2, 3]);
      await untroubled(backup);
      assert.match((await backup().exec(['conclave-container', 'ask', 'tally', 'lunch'])).out, /2 of 3 in favour/);
      assert.equal((await assembly.askMailer('bob', 'settings')).zone, 'Asia/Calcutta');
    },

    'a restore says so if its backup lacks the addresses': async () => {
      const cluster = await until('the first backup', savedCluster);
      const privatePart = path.join(compose.volume('backups'), cluster, 'private');
      await until('a complete backup', () => fs.existsSync(privatePart));
      await compose.down();
      await erase('token', 'host1', 'node1', 'trustee1', 'web', 'mail', 'backup');
      fs.rmSync(privatePart);
      assert.match(await compose.shell(`RESTORE=${cluster} docker compose run --rm setup1 2>&1`), /warning: the backup has no private part/);
    },
  });
});
