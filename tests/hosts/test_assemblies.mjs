// Tests `conclave host` under systemd, with two assemblies on the same three hosts. The steps build on each other.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import test from 'node:test';
import { until } from '../process/support/cluster.mjs';
import { assertShown } from '../process/support/manual.mjs';
import { Host } from './support/hosts.mjs';

const hosts = await Host.boot(['one', 'two', 'three']);
const [one, two, three] = hosts;
const ALSO = '--also admin@two --also admin@three';

const list = async (host) => (await host.json('conclave host list --json')).assemblies;
const pids = (host) => host.run("systemctl show --property MainPID 'conclave-node@*' 'conclave-web@*' | sort");
const allAreHealthy = () => until('both clusters are healthy', async () => (await list(one)).every(({ health }) => health === 'healthy'));
// A package replaces a program by renaming a new file over it.
const replaceDaemon = (host) => host.run('cp /usr/bin/conclaved /usr/bin/new && mv /usr/bin/new /usr/bin/conclaved');

async function assertRefused(host, script, message) {
  const { status, out, error } = await host.attempt(script);
  assert.notEqual(status, 0, script);
  assert.match(error, message);
  return out;
}

test('a host that cannot run an assembly says why, and keeps no files', async () => {
  const found = 'conclave host found --officer alice --name';
  await assertRefused(one, `runuser -u admin -- ${found} hive`, /needs root/);
  await assertRefused(one, `unshare --mount sh -c 'mount -t tmpfs none /run && ${found} hive'`, /needs systemd/);
  await assertRefused(one, `${found} ../hive`, /lowercase letters/);
  await assertRefused(one, `${found} hive --client-port 22`, /port 22 \(--client-port\) is in use by another program/);
  await assertRefused(one, `touch /etc/conclave/node.key; trap 'rm /etc/conclave/node.key' EXIT; ${found} hive`, /a node from `conclave init`/);
  assert.equal(await one.run('find /etc/conclave /var/lib -maxdepth 2 -name "*hive*"'), '');
});

test('a cluster whose name is no safe path needs another name on the host', async () => {
  const { token } = await one.json("conclave host found --dir odd --name '../My Club' --officer alice --json");
  await one.run('systemd-run --quiet --unit odd conclaved --config "$PWD/odd/node/conclaved.ini"');
  const { status, error } = await two.attempt('conclave host join', { input: token });
  await one.run('systemctl stop odd');
  assert.equal(status, 2);
  assert.match(error, /"..\/My Club" cannot name[^]*--name/);
  assert.equal(await two.run('ls /etc/conclave'), 'conclaved.ini\nstarted\nweb.ini\n');
});

test('one command makes an assembly on three hosts, where commands then need no options', async () => {
  await one.run('umask 077; mkdir -p /root/.ssh; cd /root/.ssh; cat >id_ed25519; echo StrictHostKeyChecking no >config', { input: fs.readFileSync('/run/lab/key') });
  const { invitation } = await one.json(`conclave host found --name hive --officer alice --json ${ALSO}`);
  assert.match(await two.run('conclave member list'), /alice/);
  await assertRefused(two, 'runuser -u admin -- conclave member list', /proof_needed/);
  assert.match(await three.run('runuser -u admin -- conclave join', { input: invitation }), /joined hive/);
  assert.match(await three.run('runuser -u admin -- conclave member list'), /alice/);
});

test('no service can read the secrets of another, or change a directory of settings', async () => {
  const reach = async (user, tests) => (await two.run(`cd /etc/conclave/assemblies/hive; runuser -u ${user} -- find . /var/lib/conclave-*-hive ${tests} 2>/dev/null | sort || true`)).trim().split('\n');
  const secrets = "-readable '(' -name '*.key' -o -name secret ')'";
  assert.deepEqual(await reach('conclave', secrets), ['./node/ca.key', './node/node.key']);
  assert.deepEqual((await reach('conclave-web', secrets)).filter((path) => !path.startsWith('/var/lib/conclave-web-hive/')), ['./web/reader.key']);
  assert.deepEqual(await reach('conclave-trustee', secrets), ['/var/lib/conclave-trustee-hive/secret']);
  assert.deepEqual(await reach('conclave-backup', secrets), ['./backup/reader.key']);
  assert.deepEqual(await reach('conclave-mail', secrets), ['./mail/reader.key']);
  assert.equal(await two.run('find /etc/conclave/assemblies -type d ! -user root'), '/etc/conclave/assemblies/hive/node/started\n');
});

test('a second assembly gets free ports, and a repeated command changes nothing', async () => {
  const found = `conclave host found --name second --officer bob --json ${ALSO}`;
  await assertRefused(one, `${found} --site https://one.test`, /port 443 \(--web-listen\) is in use by the assembly hive/);
  assert.equal((await one.json(found)).changed, true);
  const before = await Promise.all(hosts.map(pids));
  assert.equal((await one.json(found)).changed, false);
  assert.deepEqual(await Promise.all(hosts.map(pids)), before);
  await allAreHealthy();
  assert.deepEqual((await list(three)).map((each) => [each.name, each.node, each.peer_port, each.client_port, new URL(each.site).port, each.stopped]),
    [['hive', '3', '7101', '7201', '', []], ['second', '3', '7102', '7202', '8443', []]]);
  assert.match(await three.run('eval "$(conclave host env second)"; conclave member list'), /bob/);
});

test('a new option restarts only the service that it concerns', async () => {
  const pid = async (unit) => two.run(`systemctl show --property MainPID ${unit}@second`);
  const [node, gateway] = [await pid('conclave-node'), await pid('conclave-web')];
  await two.run('conclave host join --name second --web-http-address 127.0.0.1:9401; curl --fail --silent 127.0.0.1:9401/readyz');
  assert.equal(await pid('conclave-node'), node);
  assert.notEqual(await pid('conclave-web'), gateway);
});

test('a backup that fails does not stop the others', async () => {
  await two.run('chmod 500 /var/lib/conclave-backup-hive/parts');
  assert.equal(await assertRefused(two, 'conclave host backup', /journalctl -e -u conclave-backup@hive/), 'second: saved and verified\n');
  await two.run('chmod 700 /var/lib/conclave-backup-hive/parts; conclave host backup hive');
  for (const { last_backup: time } of await list(two)) assert.ok(Number(time) > 0);
});

test('an upgrade restarts only old programs, and no node that its cluster needs', async () => {
  assert.equal((await one.json('conclave host upgrade --json')).changed, false);
  await Promise.all(hosts.map(replaceDaemon));
  await three.run('systemctl stop conclave-node@hive');
  const before = await one.run('systemctl show --property MainPID conclave-node@hive');
  await assertRefused(one, 'conclave host upgrade --timeout 1s', /conclave-node@hive.service was not restarted/);
  await assertRefused(one, 'conclave host leave hive', /needs node 1 for its quorum/);
  assert.equal(await one.run('systemctl show --property MainPID conclave-node@hive'), before);
  await three.run('systemctl start conclave-node@hive');
  assertShown('docs/operating/NODES.md', 'upgraded', await one.run(`conclave host upgrade ${ALSO}`));
  for (const host of hosts) assert.doesNotMatch(await host.run('for pid in $(pidof conclaved); do readlink /proc/$pid/exe; done'), /deleted/);
});

test('after a reboot all services return, and a node with an empty disk replaces itself once there is a quorum', async () => {
  await two.run('systemctl stop conclave-node@hive');
  await three.run("systemctl stop 'conclave-*@hive.service'; rm -r /var/lib/conclave-*-hive");
  await three.reboot();
  await until('the node tries to join', async () => /joining the cluster as a new node/.test(await three.journal(500)));
  await two.run('systemctl start conclave-node@hive');
  await until('the services run', async () => (await list(three)).every(({ stopped }) => stopped.length === 0));
  await allAreHealthy();
  assert.deepEqual((await list(three)).map(({ node }) => node), ['4', '3']);
});

test('a lone node that cannot heal is restored from its backup, and is backed up anew', async () => {
  await one.run('conclave key new olga --key olga.key; conclave host found --name lone --officer carol --operator olga --operator-key olga.key; conclave host backup lone');
  await assertRefused(one, 'systemctl stop conclave-node@lone; rm -r /var/lib/conclave-node-lone; systemctl start conclave-node@lone', /failed/);
  const restored = await one.run('conclave host found --name lone --restore /var/lib/conclave-backup-lone/parts --key olga.key; conclave host backup lone');
  assertShown('docs/operating/BACKUPS.md', 'restored', restored.replaceAll('lone', 'hive'));
  assert.match(await one.run('eval "$(conclave host env lone)"; conclave member list'), /carol/);
  assert.equal(await one.run('ls /var/lib/conclave-backup-lone/parts*/000001.backup | wc -l'), '2\n');
});

test('leaving keeps the log unless it is to be deleted', async () => {
  assert.match(await three.run('conclave host leave second'), /conclave cluster remove 3/);
  await three.run('test -s /var/lib/conclave-node-second/log/data.mdb');
  assert.deepEqual((await list(three)).map(({ health, stopped }) => [health === 'left', stopped.length]), [[false, 0], [true, 5]]);
  await three.run('conclave host leave second --delete');
  assert.equal(await three.run('find /etc/conclave /var/lib -maxdepth 2 -name "*second*" ! -path "*/systemd/*"'), '');
});

test('removing the package stops and disables all services', async () => {
  await two.run('dpkg --remove conclave');
  assert.equal(await two.run('find /etc/systemd/system -name "conclave*"; pidof conclaved conclave-web conclave || true'), '');
  await two.run('test -s /var/lib/conclave-node-hive/log/data.mdb');
});
