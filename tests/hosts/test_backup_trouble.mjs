// Tests under systemd that a failed backup is noticed, and that a missed one is repeated.
import assert from 'node:assert/strict';
import test from 'node:test';
import { until } from '../process/support/cluster.mjs';
import { Host } from './support/hosts.mjs';

const hosts = await Host.boot(['one', 'two', 'three']);
const [one, two, three] = hosts;
const PART = '/var/lib/conclave-backup-hive/parts/000001.backup';

const listed = async (host) => (await host.json('conclave host list --json')).assemblies[0];
const isRetrying = async (host) =>
  (await host.attempt('systemctl is-active conclave-backup-retry@hive.timer')).status === 0;
const finds = (host, keys) =>
  until(`status --check finds "${keys}"`, async () => {
    const { status, out } = await host.attempt('conclave status --check --json');
    return (
      status === (keys === '' ? 0 : 1) &&
      String(JSON.parse(out).troubles.map(({ key }) => key)) === keys
    );
  });

test('new hosts report all their services, and have no trouble', async () => {
  const { token } = await one.json('conclave host found --name hive --officer alice --json');
  for (const host of [two, three]) await host.run('conclave host join', { input: token });
  await until('every service has reported', async () => {
    const { nodes } = await one.json('conclave status --json');
    const isWell = (status, name) =>
      status?.services.some(({ service, state }) => service === name && state === 'ok');
    return (
      nodes.length === 3 &&
      nodes.every(({ status }) =>
        ['gateway', 'mailer', 'backup'].every((name) => isWell(status, name)),
      )
    );
  });
  await finds(one, '');
  assert.equal(await isRetrying(one), false);
});

test('trustees and backups keep their replays within their sandboxes', async () => {
  await one.run('conclave host backup');
  await one.run('test -s /var/lib/conclave-backup-hive/verified/state');
  await one.run('test -s /var/lib/conclave-trustee-hive/replay/state');
});

test('a damaged backup is a trouble at every host, until a further attempt succeeds', async () => {
  await two.run(
    `conclave host backup; cp ${PART} /root/good; printf '~~~~' | dd of=${PART} bs=1 seek=1000 conv=notrunc status=none`,
  );
  assert.notEqual((await two.attempt('conclave host backup')).status, 0);
  await two.run('test ! -e /var/lib/conclave-backup-hive/verified/state');
  assert.equal((await listed(two)).health, 'degraded');
  await finds(one, 'backup/2');
  assert.match(
    await one.run('conclave host list'),
    /degraded[^]*The last backup on node 2 \(.*\) has failed/,
  );
  await two.run(`cat /root/good >${PART}`);
  await finds(one, '');
  await until('the attempts end', async () => !(await isRetrying(two)));
});

test('a backup that was missed, and then finds no quorum, is repeated after a reboot', async () => {
  await one.run('touch -d "2 days ago" /var/lib/systemd/timers/stamp-conclave-backup@hive.timer');
  for (const host of hosts) await host.powerOff();
  await one.powerOn();
  await until('the backup has failed', () => isRetrying(one));
  assert.equal((await one.attempt('conclave status --check')).status, 5);
  await one.run('sync');
  await one.powerOff();
  await one.powerOn();
  await Promise.all([two.powerOn(), three.powerOn()]);
  await until('the backup is made', async () => (await listed(one)).last_backup !== null, 400_000);
  await finds(one, '');
});

test('a mailer that has stopped is a trouble', async () => {
  await three.run('systemctl stop conclave-mail@hive');
  await finds(one, 'mailer/3');
});
