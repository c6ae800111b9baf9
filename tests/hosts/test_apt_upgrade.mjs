// Founds an assembly with the package of a release, and upgrades its hosts with apt while members
// vote. `run --release` names the release.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import test from 'node:test';
import { Assembly, keyFile } from './support/assembly.mjs';
import { Host, packageVersions } from './support/hosts.mjs';
import { Voters } from './support/voters.mjs';

test('apt upgrades the hosts of a release', { timeout: 1_500_000 }, async (t) => {
  const [before, now] = packageVersions();
  const hosts = await Host.boot(['host1', 'host2', 'host3'], process.env.CONCLAVE_OLD_PACKAGE);
  const { token, invitation } = await hosts[0].json(
    'conclave host found --name hive --officer alice --site https://vote.test --json',
  );
  for (const host of hosts.slice(1)) await host.run('conclave host join', { input: token });
  const key = await hosts[0].run('conclave join --key alice.key >&2 && cat alice.key', {
    input: invitation,
  });
  fs.writeFileSync(keyFile('alice'), key, { mode: 0o600 });
  const hive = await Assembly.on(hosts, 'hive', { member: 'alice' });
  await hive.hasVoters([1, 2, 3]);
  await hosts[0].run('conclave host backup');
  const voters = await Voters.start(t, hive, 'alice');

  const expected = [before, before, before];
  for (const [i, host] of hosts.entries()) {
    await host.install();
    await host.ssh('sudo conclave host upgrade');
    expected[i] = now;
    await hive.hasVoters([1, 2, 3]);
    assert.deepEqual(await hive.versions(), expected);
    assert.deepEqual(
      (await hive.json(['status'])).nodes.map(({ status }) => status.signature_library),
      expected.map((version) => (version === now ? 'lib25519' : undefined)),
    );
    await host.run(
      'for part in web trustee mail; do systemctl is-active conclave-$part@hive; done',
    );
    await voters.goOn();
  }
  await hosts[0].run('conclave host backup');
  t.diagnostic(`${before} to ${now}: ${await voters.check()}`);
});
