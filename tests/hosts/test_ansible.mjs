// Runs the playbook of cluster/ansible over ssh against bare hosts, and checks the results with `conclave` and a real
// Prometheus. The hosts begin with the package of the last release (`run --release`), and are upgraded to today's.
// The long tier adds a second assembly, check mode, a changed setting, and an upgrade that fails.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { binaryDirectory, run, sourceDirectory, until } from '../process/support/cluster.mjs';
import { byTier } from '../process/support/tier.mjs';
import { awaitRaise, RELEASE_VERSION, versionOf } from '../process/support/versions.mjs';
import { Relay, SENDER } from '../web/support/mail.mjs';
import { Group } from '../web/support/privacy/group.mjs';
import { assertPrivate } from '../web/support/privacy/search.mjs';
import { Assembly, home, keyFile, newKey } from './support/assembly.mjs';
import { Host, packageVersions, SSH_CONFIG } from './support/hosts.mjs';
import { runSteps } from './support/steps.mjs';

const directory = path.join(sourceDirectory, 'cluster/ansible');
const [OLD, NEW] = packageVersions();
const TOKEN_PREFIX = 'conclave1_';
const LAB_ADDRESS = '10.77.0.1';
const PASSWORDS = ['first-$ecret', 'second "secret"'];
const PROMETHEUS = '127.0.0.1:9090';
const ASSEMBLIES = [
  { name: 'north', site: 'https://north.test', officer_name: "Alice O'Hara" },
  { name: 'south', site: 'https://south.test:8443', port_offset: 10 },
].slice(0, byTier(1, 2));

// Runs the playbook with the inventory of `world`. Returns its exit status, its output, and the number of changes for each host.
async function play(world, ...options) {
  const inventory = path.join(home, 'inventory.json');
  const hosts = Object.fromEntries(await Promise.all(world.hosts.map(async (host) => [host.name, { conclave_metrics_address: await host.address() }])));
  const prometheus = { hosts: { localhost: { ansible_connection: 'local', ansible_become: false } } };
  fs.writeFileSync(inventory, JSON.stringify({ all: { vars: world.variables, children: { conclave: { hosts }, prometheus } } }));
  const { status, out, error } = await run('ansible-playbook', ['-vvv', '--inventory', inventory, ...options, 'site.yml'], {
    directory,
    timeoutMs: 900_000,
    environment: { HOME: home, LC_ALL: 'C.UTF-8', PATH: `${binaryDirectory}:${process.env.PATH}`, ANSIBLE_HOME: home, ANSIBLE_TIMEOUT: '30',
      ANSIBLE_SSH_COMMON_ARGS: `-F ${SSH_CONFIG}` },
  });
  world.printed += out + error;
  const changed = Object.fromEntries([...out.matchAll(/^(\S+) +: ok=\d+ +changed=(\d+)/gm)].map(([, host, count]) => [host, Number(count)]));
  const failures = out.split(/^(?=TASK )/m).filter((task) => /^(fatal|failed):/m.test(task)).map((task) => task.replace(/^<.*\n/gm, ''));
  return { status, changed, failures: failures.join('\n') + error };
}

async function succeed(world, ...options) {
  const { status, changed, failures } = await play(world, ...options);
  assert.equal(status, 0, failures);
  return changed;
}

const assembliesOn = async (host) => (await host.json('conclave host list --json')).assemblies;
const startOfNode = async (host) => Number(await host.run('systemctl show --value -p ExecMainStartTimestampMonotonic conclave-node@north'));

async function checkBareHosts(t, world) {
  const changed = await succeed(world, '--check');
  for (const host of world.hosts) {
    assert.ok(changed[host.name] > 0);
    await host.run('test ! -e /usr/bin/conclave -a ! -e /etc/conclave -a ! -e /var/cache/conclave.deb');
  }
}

async function setUp(t, world) {
  await succeed(world);
  world.assemblies = await Promise.all(ASSEMBLIES.map(({ name, port_offset: offset = 0 }) => Assembly.on(world.hosts, name, { member: 'olga', port: 7201 + offset })));
  for (const assembly of world.assemblies) await assembly.hasVoters([1, 2, 3]);
  const invitation = path.join(home, 'north.invitation');
  assert.equal(fs.statSync(invitation).mode & 0o777, 0o600);
  assert.match(fs.readFileSync(invitation, 'utf8'), /^https:\/\/north\.test\/\S+\n$/);
  await world.hosts[0].run(`grep -q ^${TOKEN_PREFIX} /etc/conclave/assemblies/north/token`);
}

async function changeNothing(t, world) {
  assert.deepEqual(await succeed(world), { host1: 0, host2: 0, host3: 0, localhost: 0 });
}

// Prometheus runs with the lines that the README gives.
async function watch(t) {
  const readme = fs.readFileSync(path.join(directory, 'README.md'), 'utf8');
  const settings = readme.match(/^rule_files:[^`]*/m)[0].replaceAll('/etc/prometheus', home);
  fs.writeFileSync(path.join(home, 'prometheus.yml'), `global: { scrape_interval: 5s }\n${settings}`);
  const server = spawn('prometheus', ['--config.file', `${home}/prometheus.yml`, '--storage.tsdb.path', `${home}/data`, '--web.listen-address', PROMETHEUS],
    { stdio: 'ignore', env: { PATH: `${process.env.PATH}:${sourceDirectory}/build/servers` } });
  t.after(() => server.kill());
  const get = (page) => fetch(`http://${PROMETHEUS}/api/v1/${page}`).then((answer) => answer.json()).then(({ data }) => data, () => null);
  for (const { name } of ASSEMBLIES) {
    for (const series of ['conclave_ready{job="conclave",%} == 1', 'conclave_web_ready{job="conclave-web",%} == 1', 'conclave_backup_saved_timestamp_seconds{%} > 0']) {
      const query = series.replace('%', `assembly="${name}"`);
      await until(`three series of ${query}`, async () => (await get(`query?query=${encodeURIComponent(query)}`))?.result.length === 3, undefined, 200);
    }
  }
  assert.ok((await get('rules')).groups.some(({ rules }) => rules.some(({ name }) => name === 'ConclaveDown')));
}

// Of all hosts, the run sees only the first, which is empty.
async function refuseSecondFounding(t, world) {
  await world.hosts[0].wipe();
  await world.hosts[0].powerOn();
  const { status, failures } = await play(world, '--limit', 'host1');
  assert.notEqual(status, 0);
  assert.match(failures, /north is not founded, because it may exist on a host .*: host2, host3/);
  assert.deepEqual(await assembliesOn(world.hosts[0]), []);
}

// Returns the path of a copy of today's package whose node does not start.
async function brokenPackage() {
  const script = 'dpkg-deb -R "$0" broken && cp /bin/false broken/usr/bin/conclaved && dpkg-deb -Znone -b broken broken.deb';
  assert.equal((await run('sh', ['-c', script, process.env.CONCLAVE_PACKAGE], { directory: home })).status, 0);
  return path.join(home, 'broken.deb');
}

async function repairAndUpgrade(t, world) {
  const before = await Promise.all(world.hosts.slice(1).map(startOfNode));
  Object.assign(world.variables, { conclave_package: process.env.CONCLAVE_PACKAGE, conclave_operator_key: keyFile('olga'), conclave_hold_raise: true });
  await succeed(world);
  for (const assembly of world.assemblies) await assembly.hasVoters([2, 3, 4]);
  for (const assembly of world.assemblies) assert.deepEqual(await assembly.versions(), [NEW, NEW, NEW]);
  const after = await Promise.all(world.hosts.slice(1).map(startOfNode));
  assert.ok(Math.max(...before) < after[0] && after[0] < after[1], `the nodes started at ${before}, and then at ${after}`);
}

// The operator's key was needed only for the token of the wiped host.
async function endHold(t, world) {
  for (const assembly of world.assemblies) {
    await until('status names the hold', async () => /CONCLAVE_HOLD_RAISE/.test(await assembly.run(['status'])));
    assert.equal(await versionOf(assembly), RELEASE_VERSION);
  }
  delete world.variables.conclave_hold_raise;
  await succeed(world, '--extra-vars', JSON.stringify({ conclave_operator_key: '' }));
  for (const assembly of world.assemblies) await awaitRaise(assembly);
}

async function predictChange(t, world) {
  const variables = { ...world.variables, conclave_address: 'elsewhere.test' };
  assert.deepEqual(await succeed(world, '--check'), { host1: 0, host2: 0, host3: 0, localhost: 0 });
  const count = ASSEMBLIES.length;
  assert.deepEqual(await succeed({ ...world, variables }, '--check'), { host1: count, host2: count, host3: count, localhost: 0 });
  await world.hosts[0].run('! grep -r elsewhere /etc/conclave');
}

async function useNames(t, world) {
  world.variables.conclave_address = '{{ inventory_hostname }}.test';
  await succeed(world);
  for (const assembly of world.assemblies) {
    const expected = ['host2', 'host3', 'host1'].map((name) => `${name}.test:${assembly.port}`).join();
    await until('the names in the log', async () => (await assembly.hasVoters([2, 3, 4])).map(({ client }) => client).join() === expected);
  }
}

async function stopAtFailure(t, world) {
  const variables = JSON.stringify({ conclave_timeout: '20s', conclave_package: await brokenPackage() });
  assert.notEqual((await play(world, '--extra-vars', variables)).status, 0);
  const versions = await Promise.all(world.hosts.map((host) => host.run('dpkg-query --show conclave | cut -f 2')));
  assert.deepEqual(versions.map((version) => version.trim()), [NEW, OLD, OLD]);
}

async function foundAnother(t, world) {
  const [first] = world.variables.conclave_assemblies;
  const relay = await Relay.start(world.test, home, { address: LAB_ADDRESS, name: `IP:${LAB_ADDRESS}`, login: `vote:${PASSWORDS[0]}` });
  await world.hosts[0].run('cat >/etc/relay.pem', { input: fs.readFileSync(relay.files.certificate) });
  const mail = { mail_relay: `smtp://${LAB_ADDRESS}:${relay.port}`, mail_relay_ca: '/etc/relay.pem', mail_from: SENDER, officer_mail: 'alice@example.org' };
  world.variables.conclave_assemblies = [{ ...first, name: 'west', site: 'https://west.test:9443', port_offset: 20, ...mail }];
  world.variables.conclave_relay_logins = { west: relay.login };
  await succeed(world);
  Object.assign(world, { relay, west: await Assembly.on(world.hosts, 'west', { member: 'olga', port: 7221 }) });
  await world.west.hasVoters([1, 2, 3]);
  await changeNothing(t, world);
  assert.equal(relay.all('alice@example.org', /a test mail/).length, 1);
}

async function changeSettings(t, world) {
  const { relay, west, variables } = world;
  Object.assign(variables.conclave_assemblies[0], { site: 'https://new.test:9443', mail_from: 'post@example.org' });
  variables.conclave_relay_logins.west = relay.login = `vote:${PASSWORDS[1]}`;
  await succeed(world);
  const { site, mail_from: from } = await west.json(['cluster', 'show']);
  assert.deepEqual([site, from], ['https://new.test:9443', 'post@example.org']);
  assert.deepEqual(relay.all('alice@example.org', /a test mail/).map((mail) => mail.from.address), [SENDER, from]);
  for (const host of world.hosts) await host.run('! grep ^site /etc/conclave/assemblies/west/web/web.ini');
  if (byTier(false, true)) assert.deepEqual(await succeed(world, '--check'), { host1: 0, host2: 0, host3: 0, localhost: 0 });
}

async function keepPrivate(t, { hosts: [host], west }) {
  const gateway = () => ({ protocol: 'https:', host: host.name, port: 9443, rejectUnauthorized: false, headers: { Host: 'new.test:9443' } });
  const group = new Group({ directory: home, node: () => `${host.name}:${west.port}`, gateway, ca: west.caFile });
  await group.run('alice', ['join'], { input: fs.readFileSync(path.join(home, 'west.invitation')) });
  await assertPrivate(group, () => host.run('journalctl --no-pager'));
}

async function keepSecrets(t, world) {
  const secrets = [TOKEN_PREFIX, ...PASSWORDS, fs.readFileSync(path.join(home, 'north.invitation'), 'utf8').trim()];
  const journals = await Promise.all(world.hosts.map((host) => host.run('journalctl --no-pager')));
  for (const text of [world.printed, ...journals]) {
    assert.deepEqual(text.split('\n').filter((line) => secrets.some((secret) => line.includes(secret))), []);
  }
}

test('the Ansible roles', { timeout: 1_700_000 }, async (t) => {
  const founding = { officer: 'alice', operator: 'olga', operator_public_key: await newKey('olga') };
  const variables = {
    ansible_python_interpreter: '/usr/bin/python3',
    conclave_package: process.env.CONCLAVE_OLD_PACKAGE,
    conclave_assemblies: ASSEMBLIES.map((assembly) => ({ ...assembly, ...founding })),
    conclave_prometheus_directory: path.join(home, 'conclave'),
    conclave_prometheus_service: '',
  };
  await runSteps(t, { test: t, hosts: await Host.boot(['host1', 'host2', 'host3'], null), variables, printed: '' }, [
    ...byTier([], [['check mode leaves bare hosts as they are', checkBareHosts]]),
    ['the first run sets up the assemblies', setUp],
    ['the second run changes nothing', changeNothing],
    ...byTier([], [['check mode shows a changed setting, and nothing else', predictChange]]),
    ['Prometheus sees all nodes, gateways and backups', watch],
    ...byTier([], [['an upgrade ends at the first host that fails', stopAtFailure]]),
    ['a wiped first host does not found the assembly again', refuseSecondFounding],
    ['one run lets that host join again, and upgrades the others in turn', repairAndUpgrade],
    ['without the hold, the state machine version rises, and that needs no key', endHold],
    ...byTier([], [['the hosts change from addresses to names', useNames]]),
    ["today's package founds another assembly, with mail", foundAnother],
    ["the operator's key changes its site and mail", changeSettings],
    ['that assembly is private', keepPrivate],
    ['no token, invitation or password is in the output or in a journal', keepSecrets],
  ]);
});
