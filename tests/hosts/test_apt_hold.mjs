// One of three hosts holds the raise. While members vote, all hosts get today's package, and then
// go back to that of the last release. At last an operator upgrades again, and raises by hand.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import test from 'node:test';
import { until } from '../process/support/cluster.mjs';
import { awaitRaise, RELEASE_VERSION, versionOf } from '../process/support/versions.mjs';
import { keyFile } from './support/assembly.mjs';
import { packageVersions } from './support/hosts.mjs';
import { changeEachHost, foundWithRelease, upgradeHost } from './support/release.mjs';
import { Voters } from './support/voters.mjs';

const HOLD = `
mkdir -p /etc/systemd/system/conclave-node@hive.service.d
printf '[Service]\\nEnvironment=CONCLAVE_HOLD_RAISE=1\\n' >/etc/systemd/system/conclave-node@hive.service.d/hold.conf
systemctl daemon-reload`;

async function goBack(host) {
  await host.run('cat >old.deb; apt-get install --yes --allow-downgrades ./old.deb', {
    input: fs.readFileSync(process.env.CONCLAVE_OLD_PACKAGE),
  });
  await host.run('conclave host join --name hive; conclave host upgrade');
}

test('hosts that hold the raise go back', { timeout: 1_500_000 }, async (t) => {
  const [before, now] = packageVersions();
  const hive = await foundWithRelease();
  const voters = await Voters.start(t, hive, 'alice');
  await hive.hosts[1].run(HOLD);

  await changeEachHost(hive, voters, now, upgradeHost);
  for (const host of hive.hosts) await host.run('conclave host backup'); // so only the hold is left
  await until('status names the hold', async () =>
    /CONCLAVE_HOLD_RAISE/.test(await hive.run(['status'])),
  );
  await voters.goOn();
  assert.equal(await versionOf(hive), RELEASE_VERSION);

  await changeEachHost(hive, voters, before, goBack);
  assert.equal(await versionOf(hive), RELEASE_VERSION);

  await changeEachHost(hive, voters, now, upgradeHost);
  await hive.hosts[0].run(
    'umask 077; cat >alice.key; conclave host upgrade --raise --key alice.key',
    { input: fs.readFileSync(keyFile('alice')) },
  );
  await awaitRaise(hive);
  t.diagnostic(await voters.check());
});
