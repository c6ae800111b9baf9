// Founds an assembly with the package of a release. While members vote, it upgrades the hosts with
// apt, and raises the state machine version. `run --release` names the release.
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

  const libraries = async () =>
    (await hive.json(['status'])).nodes.map(({ status }) => status.signature_library);
  const expected = { versions: [before, before, before], libraries: await libraries() };
  for (const [i, host] of hosts.entries()) {
    await host.install();
    await host.ssh('sudo conclave host upgrade');
    expected.versions[i] = now;
    expected.libraries[i] = 'lib25519';
    await hive.hasVoters([1, 2, 3]);
    assert.deepEqual({ versions: await hive.versions(), libraries: await libraries() }, expected);
    await host.run(
      'for part in web trustee mail; do systemctl is-active conclave-$part@hive; done',
    );
    await voters.goOn();
  }

  const rulesInForce = async () => (await hive.json(['status'])).rules.in_force;
  assert.notEqual(await rulesInForce(), '7');
  await hosts[0].run('conclave host upgrade --raise --key alice.key');
  assert.equal(await rulesInForce(), '7');
  await voters.goOn();

  await hosts[0].run('conclave host backup');
  t.diagnostic(`${before} to ${now}: ${await voters.check()}`);
});
