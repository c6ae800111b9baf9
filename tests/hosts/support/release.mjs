// An assembly on three hosts with the package of the last release, for `run --release`.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { Assembly, keyFile } from './assembly.mjs';
import { Host } from './hosts.mjs';

// Returns the assembly `hive`. The key of its officer alice is on none of the hosts.
export async function foundWithRelease() {
  const hosts = await Host.boot(['host1', 'host2', 'host3'], process.env.CONCLAVE_OLD_PACKAGE);
  const { token, invitation } = await hosts[0].json(
    'conclave host found --name hive --officer alice --site https://vote.test --json',
  );
  for (const host of hosts.slice(1)) await host.run('conclave host join', { input: token });
  const key = await hosts[0].run(
    'conclave join --key alice.key >&2 && cat alice.key && rm alice.key',
    { input: invitation },
  );
  fs.writeFileSync(keyFile('alice'), key, { mode: 0o600 });
  const hive = await Assembly.on(hosts, 'hive', { member: 'alice' });
  await hive.hasVoters([1, 2, 3]);
  return hive;
}

// Lets `change` give one host after the other the programs of `version`, while `voters` go on.
export async function changeEachHost(hive, voters, version, change) {
  const expected = await hive.versions();
  for (const [i, host] of hive.hosts.entries()) {
    await change(host);
    expected[i] = version;
    await hive.hasVoters([1, 2, 3]);
    assert.deepEqual(await hive.versions(), expected);
    await host.run(
      'for part in web trustee mail; do systemctl is-active conclave-$part@hive; done',
    );
    await voters.goOn();
  }
}

export async function upgradeHost(host) {
  await host.install();
  await host.ssh('sudo conclave host upgrade');
}
