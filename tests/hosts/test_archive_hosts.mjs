// Installs the archive under /usr/local with the manual's commands, on hosts without its libraries.
// Founds an assembly there, and upgrades it while members vote. No release has an archive yet, so
// the upgrade installs the same programs again.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { commandIn } from '../journeys/support/manual.mjs';
import { makeArchive } from './support/archive.mjs';
import { Assembly, keyFile } from './support/assembly.mjs';
import { Host } from './support/hosts.mjs';
import { Voters } from './support/voters.mjs';

const INSTALL = `set -e\n${commandIn('DEPLOYING.md', '-C /usr/local')}`;
const UNITS = ['mail', 'node', 'trustee', 'web'].map((part) => `conclave-${part}@hive.service`);

test('the archive founds and upgrades hosts', async (t) => {
  const archive = await makeArchive();
  const hosts = await Host.boot(['host1', 'host2', 'host3'], null);
  for (const host of hosts) {
    assert.doesNotMatch(await host.run('ldconfig -p'), /liblmdb|libsodium/);
    await host.run(`cat >~admin/${path.basename(archive)}`, { input: fs.readFileSync(archive) });
    await host.ssh(INSTALL);
  }
  for (const [from, to] of [
    ['key', 'id_ed25519'],
    ['known_hosts', 'known_hosts'],
  ]) {
    await hosts[0].run(`umask 077; mkdir -p .ssh; cat >.ssh/${to}`, {
      input: fs.readFileSync(`/run/lab/${from}`),
    });
  }
  const { invitation } = await hosts[0].json(
    'conclave host found --name hive --officer alice --site https://vote.test --also admin@host2 --also admin@host3 --json',
  );
  const key = await hosts[0].run('conclave join --key alice.key >&2 && cat alice.key', {
    input: invitation,
  });
  fs.writeFileSync(keyFile('alice'), key, { mode: 0o600 });
  const hive = await Assembly.on(hosts, 'hive', { member: 'alice' });
  await hive.hasVoters([1, 2, 3]);
  const voters = await Voters.start(t, hive, 'alice');

  for (const host of hosts) {
    const upgrade = async () => (await host.json('conclave host upgrade --json')).restarted.sort();
    assert.deepEqual(await upgrade(), []);
    await host.ssh(INSTALL);
    assert.deepEqual(await upgrade(), UNITS);
    await hive.hasVoters([1, 2, 3]);
    await voters.goOn();
  }
  await hosts[2].reboot();
  await hive.hasVoters([1, 2, 3]);
  for (const host of hosts) {
    for (const unit of UNITS) await host.run(`systemctl is-active ${unit}`);
  }
  await hosts[0].run('conclave host backup');
  t.diagnostic(await voters.check());
});
