// Tests under systemd, where the backup and the trustee have their own users, that a sealed poll survives the loss of its only host.
import assert from 'node:assert/strict';
import test from 'node:test';
import { until } from '../process/support/cluster.mjs';
import { Host } from './support/hosts.mjs';

const KEY = '--key /root/alice.key';

test('a sealed poll survives the loss of its host', async (t) => {
  const [one, two] = await Host.boot(['one', 'two']);
  const { invitation } = await one.json('conclave host found --name hive --officer alice --json');
  await one.run(`conclave join ${KEY}`, { input: invitation });
  const { code } = await one.json(`conclave key code --json ${KEY}`);
  await one.run(
    `conclave poll open bids --title Bids --question q,title=Q --for 3d --sealed ${KEY}`,
  );
  await one.run(`conclave vote bids yes --timeout 60s ${KEY}`);

  await t.test('a backup without the key share says so', async () => {
    await one.run('systemctl stop conclave-trustee@hive');
    assert.match((await one.attempt('conclave host backup')).error, /key shares .* not saved/);
    await one.run('systemctl start conclave-trustee@hive');
    await until(
      'a whole backup',
      async () => (await one.attempt('conclave host backup')).error === '',
    );
  });

  await t.test('a fresh host opens the ballot at the close', async () => {
    const files = 'root/alice.key var/lib/conclave-backup-hive/parts';
    const archive = await one.run(`tar -C / -cz ${files} | base64`);
    await one.run('systemctl stop conclave-node@hive conclave-trustee@hive');
    await two.run('mkdir /root/old; base64 -d | tar -C /root/old -xz', { input: archive });
    await two.run('cp /root/old/root/alice.key /root');
    await two.run(
      'conclave host found --name hive --restore /root/old/var/lib/conclave-backup-hive/parts --code',
      { input: code },
    );
    assert.equal(
      await two.run("stat -c '%U %a' /var/lib/conclave-trustee-hive/shares"),
      'conclave-trustee 600\n',
    );
    await two.run(`conclave poll close bids --yes ${KEY}`);
    await until('the decision', async () =>
      /passed/.test((await two.attempt(`conclave decision show bids/q ${KEY}`)).out),
    );
    assert.equal(await two.run('conclave host backup'), 'hive: saved and verified\n');
  });
});
