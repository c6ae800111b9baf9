// Hosts that preview 3 has founded, with --acme on each and a mailer that was set up by hand, get the hosts' mailers by an upgrade.
// tests/releases/stored has their files.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import test from 'node:test';
import { Internet, RELAY_PASSWORD, SITE } from '../journeys/support/internet.mjs';
import { install } from '../journeys/support/manual.mjs';
import { until } from '../process/support/cluster.mjs';
import { awaitRaise } from '../process/support/versions.mjs';
import { unpack } from '../releases/support/files.mjs';
import { Host, lab } from './support/hosts.mjs';
import { runSteps } from './support/steps.mjs';

const ALSO = '--also admin@one --also admin@three';
const ALICE = 'alice@example.org';
const LOGIN = `vote@example.org:${RELAY_PASSWORD}`;
const RELAY = '--from vote@example.org --relay smtps://smtp.example.org:465';

const ownSettings = async (host) =>
  (await host.run('cat /etc/conclave/assemblies/hive/web/web.ini')).match(
    /^(site|acme|self_signed)(?= =)/gm,
  ) ?? [];

const isServed = ({ internet }, host) =>
  until(
    `${host.name} serves the site`,
    async () => (await internet.request(host, `${SITE}/readyz`)).status === 200,
  );

// A new link for a device gives alice a warning by mail.
async function mailArrives({ internet, hosts }, name) {
  await hosts[1].run(`conclave key link --key alice.key | conclave join --key ${name}.key`);
  await internet.mail.next(ALICE, /A new device/).catch(async (error) => {
    const journals = await Promise.all(
      hosts.map((host) => host.run("journalctl --no-pager --lines 20 --unit 'conclave-mail*'")),
    );
    assert.fail([error.message, ...journals].join('\n'));
  });
}

// The hosts start with today's package and their former files, as after apt and a reboot. The mailer
// runs on the second host, whose node does not have the lowest id.
async function bootStoredHosts(t, { internet, hosts }) {
  const stored = unpack('hosts-5');
  await internet.pointSiteAt(hosts);
  for (const host of hosts) {
    await install(host, process.env.CONCLAVE_PACKAGE);
    await internet.introduce(host);
    await host.run('tar -C / -x', { input: fs.readFileSync(`${stored}/${host.name}.tar`) });
    await host.run('runuser -u conclave -- conclaved copied stopped /var/lib/conclave-node-hive');
  }
  await hosts[1].run('umask 077; cat >alice.key', {
    input: fs.readFileSync(`${stored}/alice.key`),
  });
  await Promise.all(hosts.map((host) => host.reboot()));
  await until(
    'the nodes have a leader',
    async () => (await hosts[1].attempt('conclave status')).status === 0,
  );
}

async function upgrade(t, world) {
  const { hosts } = world;
  await hosts[1].run(
    'umask 077; mkdir -p .ssh; cat >.ssh/id_ed25519; echo StrictHostKeyChecking no >.ssh/config',
    { input: fs.readFileSync('/run/lab/key') },
  );
  await hosts[1].run(`conclave host upgrade ${ALSO}`);
  await awaitRaise({ json: (words) => hosts[1].json(`conclave ${words.join(' ')} --json`) });
  for (const host of hosts) {
    assert.deepEqual(await ownSettings(host), ['acme']);
    await host.run(
      'systemctl is-enabled conclave-mail@hive; systemctl is-active conclave-mail@hive',
    );
    assert.equal((await host.json('conclave host upgrade --json')).changed, false);
  }
  await mailArrives(world, 'second');
}

async function shareAcme(t, world) {
  await world.hosts[1].run('conclave cluster describe --acme admin@example.org --key alice.key');
  await world.hosts[1].run(`conclave host upgrade ${ALSO}`);
  assert.equal(
    (await world.hosts[0].json('conclave cluster show --json')).acme,
    'admin@example.org',
  );
  for (const host of world.hosts) {
    assert.deepEqual(await ownSettings(host), []);
    assert.equal((await host.json('conclave host list --json')).assemblies[0].certificate, 'acme');
    await isServed(world, host);
  }
}

async function takeOverMail(t, world) {
  const { hosts, internet } = world;
  const { status, error } = await hosts[1].attempt(
    `conclave host mail ${RELAY} --relay-login /etc/conclave/relay.login --key alice.key`,
  );
  assert.equal(status, 0, error);
  assert.match(error, /has replaced conclave-mail.service/);
  await internet.mail.next('vote@example.org', /a test mail/);
  assert.equal(
    await hosts[1].run('systemctl show --value -p ActiveState -p UnitFileState conclave-mail'),
    'inactive\ndisabled\n',
  );
  for (const host of hosts) {
    await until(
      `${host.name} has the address and the login`,
      async () =>
        (
          await host.attempt(
            `cd /var/lib/conclave-mail-hive; grep -rq ${ALICE} mailbox; grep -q login relay.json`,
          )
        ).status === 0,
    );
    assert.match((await internet.request(host, `${SITE}/api/v1/mail`)).body, /true/);
  }
  await mailArrives(world, 'third');
}

// A mailer that was broken into may have put a link where root writes the login.
async function ignoreLink(t, { hosts: [host] }) {
  await host.run(`systemctl stop conclave-mail@hive; echo untouched >/etc/victim
    ln -sf /etc/victim /var/lib/conclave-mail-hive/relay.json`);
  await host.run('conclave host mail --relay smtps://smtp.example.org:465 --relay-login -', {
    input: LOGIN,
  });
  assert.equal(await host.run('cat /etc/victim'), 'untouched\n');
}

async function addHost(t, world) {
  const [host] = await Host.boot(['four']);
  await world.internet.introduce(host);
  const { token } = await world.hosts[1].json('conclave cluster token --key alice.key --json');
  assert.match(
    (await host.attempt('conclave host join', { input: token })).error,
    /needs the program certbot/,
  );
  assert.equal(await host.run('find /etc/conclave /var/lib -maxdepth 2 -name "*hive*"'), '');
  await host.run('apt-get install --yes certbot');
  assert.match(await host.run('conclave host join', { input: token }), /^certificate +by ACME/m);
  await isServed(world, host);
}

async function renameSite(t, { hosts }) {
  await lab('name', 'new.example.org', await hosts[0].address());
  await hosts[1].run(
    'conclave cluster describe --site https://new.example.org:8443 --key alice.key',
  );
  for (const host of hosts) {
    await until(
      `${host.name} serves the new site`,
      async () =>
        (
          await host.attempt(
            'curl --fail --insecure --resolve new.example.org:8443:127.0.0.1 https://new.example.org:8443/readyz',
          )
        ).status === 0,
    );
    assert.equal(
      (await host.json('conclave host list --json')).assemblies[0].site,
      'https://new.example.org:8443',
    );
    assert.equal(
      (await host.json('conclave host join --name hive --json')).site,
      'https://new.example.org:8443',
    );
  }
}

test('hosts of preview 3 get the settings of the assembly', { timeout: 1_700_000 }, async (t) => {
  const world = {
    test: t,
    internet: await Internet.start(t),
    hosts: await Host.boot(['one', 'two', 'three'], null),
  };
  await runSteps(t, world, [
    ['the stored hosts start', bootStoredHosts],
    ['an upgrade adds the mailers, and the former mailer goes on', upgrade],
    ['the hosts drop their own --acme when the assembly has it', shareAcme],
    ['one command sets up mail, and takes over the addresses', takeOverMail],
    ['root follows no link of the mailer', ignoreLink],
    ['a new host needs certbot, and no option', addHost],
    ['a new site reaches all hosts', renameSite],
  ]);
});
