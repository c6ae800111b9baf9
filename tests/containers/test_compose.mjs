// Lets the real Compose read cluster/container/compose.yml, and runs the services that it describes, without Docker.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { run, sourceDirectory, until } from '../process/support/cluster.mjs';
import { Assembly, request, troublesIn, untroubled, votersIn } from './support/assembly.mjs';
import { Compose } from './support/compose.mjs';
import { Machine } from './support/machine.mjs';

const file = path.join(sourceDirectory, 'cluster/container/compose.yml');

test('the file needs the name of the first officer', async () => {
  const { status, error } = await run('docker-compose', ['--file', file, '--env-file', '/dev/null', 'config'], { environment: { OFFICER: '' } });
  assert.notEqual(status, 0);
  assert.match(error, /set OFFICER/);
});

test('the life of a Compose project', async (t) => {
  const machine = new Machine(t);
  const compose = new Compose(machine);
  const relay = await machine.relay(t, 'vote:a $ecret');
  const mail = () => ({ RELAY: relay.url, RELAY_LOGIN: relay.login, RELAY_CA: relay.ca, MAIL_FROM: 'vote@example.org', OFFICER_MAIL: 'alice@example.org' });
  const five = () => ({ COMPOSE_PROFILES: 'five', ...mail() });
  let code, offsite;
  const backup = () => compose.container('backup');
  const voters = (count) => votersIn(() => compose.container('backup'), count);
  const erase = (...volumes) => { for (const volume of volumes) fs.rmSync(compose.volume(volume), { recursive: true }); };
  const assembly = new Assembly(machine.directory, {
    node: () => `${compose.address('node2')}:7201`,
    gateway: () => compose.gateway(),
  });
  const healthy = async () => {
    for (const [name, { healthcheck }] of Object.entries(compose.services)) {
      if (healthcheck) await until(`${name} is healthy`, async () => (await compose.container(name).exec(healthcheck.test.slice(1))).status === 0);
    }
  };

  await machine.story(t, {
    'three nodes found and join, the gateway encrypts once PROXIES is gone, and the officer votes through it': async () => {
      await compose.up({ PROXIES: '10.0.0.0/8' });
      await voters(3);
      await compose.down();
      await compose.up();
      assert.deepEqual(await voters(3), [1, 2, 3]);
      await healthy();
      for (const name of ['web', 'backup']) assert.equal((await compose.container(name).exec(['test', '-w', '/var/tmp'])).status, 0, name);
      const printing = compose.start('setup1', ['invitation']);
      assert.equal(await printing.ended, 0, printing.log);
      await assembly.begin(/https:\/\/localhost:8443\/\S+/.exec(printing.log)[0], fs.readFileSync(path.join(compose.volume('backup'), 'ca.pem')));
      await assembly.vote('alice', 'yes');
      await untroubled(backup);
    },

    'after down and up with the profile, five nodes run at new addresses': async () => {
      await compose.down();
      await compose.up(five());
      assert.deepEqual(await voters(5), [1, 2, 3, 4, 5]);
      await healthy();
      await assembly.vote('bob', 'yes');
      await assembly.count('trip');
    },

    'mail that was set later is tested and works, and the image has calendars and time zones': async () => {
      assert.equal((await relay.next('alice@example.org', /test/i)).user, 'vote');
      await assembly.useLibraries(relay, 'https://localhost:8443');
    },

    'a wrong password is logged, and a new one is tested': async () => {
      relay.login = 'vote:another';
      await compose.remove('mailer');
      await compose.up({ ...five(), RELAY_LOGIN: 'vote:mistyped' });
      await until('the refusal', () => /wrong password[^]*the mailer listens/.test(compose.container('mailer').log));
      await compose.remove('mailer');
      await compose.up(five());
      await relay.next('alice@example.org', /test/i);
    },

    'a failed backup is a trouble, until it has been repeated': async () => {
      const [parts] = fs.readdirSync(compose.volume('backups')).filter((name) => /^[0-9a-f]{32}$/.test(name))
        .map((name) => path.join(compose.volume('backups'), name));
      await compose.remove('backup');
      fs.chmodSync(parts, 0);
      await compose.up(five());
      await until('the trouble', async () => /backup/.test((await troublesIn(backup)).kinds));
      fs.chmodSync(parts, 0o700);
      await untroubled(backup);
    },

    'the first node loses its volume, and joins as a new node once the ended token is renewed': async () => {
      const [{ key }] = JSON.parse(await assembly.conclave(['cluster', 'tokens', '--json'])).items;
      await assembly.conclave(['cluster', 'end-token', key]);
      await compose.remove('node1', 'setup1');
      erase('node1');
      assert.equal(await compose.start('setup1').ended, 4);
      const [, making, storing] = /with: conclave (.*) \| docker compose run --rm -T setup1 (\w+)/.exec(compose.container('setup1').log);
      assert.equal(await compose.start('setup1', [storing], '').ended, 1);
      assert.equal(await compose.start('setup1', [storing], await assembly.conclave(making.split(' '))).ended, 0);
      await compose.up(five());
      assert.deepEqual(await voters(5), [2, 3, 4, 5, 6]);
      await assembly.vote('carol', 'no');
      await assembly.count('lunch');
    },

    'Prometheus has the alerts, and scrapes all parts and a verified backup': async () => {
      const ask = async (page) => JSON.parse((await request({ host: compose.address('prometheus'), port: 9090, path: `/api/v1/${page}` })).text).data;
      const value = async (query) => (await ask(`query?query=${encodeURIComponent(query)}`)).result[0]?.value[1];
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
      erase('token', 'host1', 'node1', 'trustee1');
      assert.equal(await compose.start('setup1').ended, 1);
      assert.match(compose.container('setup1').log, /has a cluster's backup/);
    },

    'after the loss of all volumes, the copy and a recovery code bring back votes and addresses': async () => {
      const cluster = fs.readdirSync(compose.volume('backups')).find((name) => /^[0-9a-f]{32}$/.test(name));
      await compose.down();
      erase(...fs.readdirSync(machine.directory).flatMap((name) => /^volume-(.*)/.exec(name)?.[1] ?? []));
      await compose.up({ ...mail(), ...offsite, SITE: 'https://vote.example.org', RESTORE: cluster, RESTORE_KEY: code });
      assert.deepEqual(await voters(3), [1, 2, 3]);
      await untroubled(backup);
      assert.match((await backup().exec(['conclave-container', 'ask', 'tally', 'lunch'])).out, /2 of 3 in favour/);
      assert.equal((await assembly.askMailer('bob', 'settings')).zone, 'Asia/Calcutta');
    },
  });
});
