// Sets up a cluster by hand, with `conclave init` and the package of the last release. While members vote, the hosts are upgraded one at a time,
// the state machine version rises, the nodes get the CA's key, and a new host joins with a token. No ballot may be lost.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import test from 'node:test';
import { awaitRaise, LATEST_VERSION, RELEASE_VERSION } from '../process/support/versions.mjs';
import { Assembly, keyFile } from './support/assembly.mjs';
import { Host } from './support/hosts.mjs';
import { runSteps } from './support/steps.mjs';
import { Voters } from './support/voters.mjs';

// These are the steps in the comments of that release's conclaved.ini.
const installNode = (id) => `
  mkdir files && base64 --decode | tar -C files -xz
  install -m 644 files/genesis /etc/conclave/genesis
  install -m 400 -o conclave files/node${id}.key /etc/conclave/node.key
  install -m 644 -D files/certs/ca.pem /etc/conclave/tls/ca.pem
  install -m 644 files/certs/node${id}.pem /etc/conclave/tls/node.pem
  install -m 400 -o conclave files/certs/node${id}.key /etc/conclave/tls/node.key
  sed -i -E 's/^;id = 1/id = ${id}/; s/^;(node_key|ca|certificate|key) =/\\1 =/' /etc/conclave/conclaved.ini
  setpriv --reuid conclave --regid conclave --clear-groups conclaved --config /etc/conclave/conclaved.ini --bootstrap /etc/conclave/genesis 2>first.log &
  until grep -qs 'msg="started"' first.log; do kill -0 $!; sleep 0.1; done
  kill $! && wait $!
  systemctl enable --now conclaved`;

const USE_CA_KEY = `
  cat >ca.key && install -m 400 -o conclave ca.key /etc/conclave/tls/ca.key
  sed -i -e '/^key =/d' -e 's|^certificate =.*|ca_key = /etc/conclave/tls/ca.key|' /etc/conclave/conclaved.ini
  systemctl restart conclaved`;

const rulesOf = async (hive) => (await hive.json(['status'])).nodes.map(({ status }) => Number(status?.rules_max));

// The first host is also the chair's machine.
async function setUp(t, world) {
  const hosts = await Host.boot(['host1', 'host2', 'host3'], process.env.CONCLAVE_OLD_PACKAGE);
  const addresses = await Promise.all(hosts.map((host) => host.address()));
  const nodes = addresses.map((address, i) => `--node ${i + 1}=${address}:7101,${address}:7201`);
  await hosts[0].run(`conclave init --name hive --chair alice --key alice.key --out hive --tls ${nodes.join(' ')}`);
  await Promise.all(hosts.map(async (host, i) => {
    const files = await hosts[0].run(`tar -C hive -cz genesis node${i + 1}.key certs/ca.pem certs/node${i + 1}.{pem,key} | base64`);
    await host.run(installNode(i + 1), { input: files });
  }));
  fs.writeFileSync(keyFile('alice'), await hosts[0].run('cat alice.key'), { mode: 0o600 });
  world.hive = new Assembly({ hosts, ca: await hosts[0].run('cat hive/certs/ca.pem'), member: 'alice' });
  await world.hive.hasVoters([1, 2, 3]);
  assert.deepEqual(await rulesOf(world.hive), Array(3).fill(RELEASE_VERSION));
  world.voters = await Voters.start(world.test, world.hive, 'alice');
}

async function upgradeHosts(t, { hive, voters }) {
  const expected = Array(3).fill(RELEASE_VERSION);
  for (const [i, host] of hive.hosts.entries()) {
    await host.install();
    await host.ssh('sudo conclave host upgrade');
    expected[i] = LATEST_VERSION;
    await hive.hasVoters([1, 2, 3]);
    assert.deepEqual(await rulesOf(hive), expected);
    await voters.goOn();
  }
}

async function moveToCaKey(t, { hive, voters }) {
  const key = await hive.hosts[0].run('cat hive/certs/ca.key');
  for (const host of hive.hosts) {
    await host.run(USE_CA_KEY, { input: key });
    await hive.hasVoters([1, 2, 3]);
    await voters.goOn();
  }
}

async function joinWithToken(t, { hive }) {
  const [host] = await Host.boot(['host4']);
  await host.ssh(await hive.joinCommand(1));
  hive.hosts.push(host);
  await hive.hasVoters([1, 2, 3, 4]);
  const { assemblies: [{ site }] } = await host.json('conclave host list --json');
  assert.equal((await host.json(`curl --silent --show-error --insecure --retry 30 --retry-delay 1 ${site}/api/v1/`)).name, 'hive');
}

test('a cluster of the last release', { timeout: 1_500_000 }, (t) => runSteps(t, { test: t }, [
  ['it is set up by hand, and members begin to vote', setUp],
  ['its hosts are upgraded one at a time', upgradeHosts],
  ['the state machine version rises', (subtest, { hive }) => awaitRaise(hive)],
  ['its nodes make their own certificates', moveToCaKey],
  ['a new host joins with a token', joinWithToken],
  ['every ballot is in the log once', async (subtest, { voters }) => subtest.diagnostic(await voters.check())],
]));
