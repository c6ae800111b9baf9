// Goes from three bare Debian hosts to a vote in the browser, with one command on each host after the installation. Then hosts move, fail and
// join while members vote. No ballot may be lost, and an operator's key must be enough for all repairs.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import fs from 'node:fs';
import test from 'node:test';
import tls from 'node:tls';
import { until } from '../process/support/cluster.mjs';
import { assertShown, untilShown } from '../process/support/manual.mjs';
import { confirm, fieldOf, fillIn, launch, open, press, sees } from '../web/support/browser.mjs';
import { Assembly, keyFile, newKey } from './support/assembly.mjs';
import { Host, lab } from './support/hosts.mjs';
import { runSteps } from './support/steps.mjs';
import { Voters } from './support/voters.mjs';

const SITE = 'https://vote.test';
const MOVED = '10.77.0.99';

const secondsSince = (started) => ((performance.now() - started) / 1000).toFixed(1);

function firstMatch(text, pattern) {
  assert.match(text, pattern);
  return text.match(pattern)[0];
}

// Returns the output with the manual's site, and with each uptime as one word.
const asInManual = (text) => text.replace(SITE, 'https://vote.example.org').replace(/(\d+m) \d+s/g, '$1');

async function voteInBrowser(page) {
  await page.goto(`${SITE}/chair/open-poll`);
  await fillIn(page, 'Question', 'Shall we start?');
  await confirm(page, 'Open the vote', 'The vote opens at once.');
  await (await fieldOf(page, 'Yes')).click();
  await press(page, 'Cast my vote: Yes');
  await sees(page, 'Your vote is in.');
  await sees(page, 'Your receipt proves');
}

async function setUp(t, world) {
  const booted = performance.now();
  const hosts = await Host.boot(['host1', 'host2', 'host3']);
  await lab('name', 'vote', await hosts[0].address());
  t.diagnostic(`three hosts booted, and the package installed: ${secondsSince(booted)} s`);

  const started = performance.now();
  const printed = await hosts[0].ssh(`sudo conclave host found --name hive --officer alice --site ${SITE}`);
  const join = firstMatch(printed, /echo \S+ \| sudo conclave host join.*/);
  await hosts[1].ssh(join);
  await hosts[2].ssh(join);
  t.diagnostic(`three commands: ${secondsSince(started)} s`);

  world.page = await open(world.browser, firstMatch(printed, /https:\/\/vote\.test\/\S+/));
  await press(world.page, 'Sign in as alice');
  await sees(world.page, 'Signed in as alice');
  await voteInBrowser(world.page);
  t.diagnostic(`from the first command to the receipt of a vote in the browser: ${secondsSince(started)} s`);
  world.hive = await Assembly.on(hosts, 'hive', { member: 'olga' });
}

// The officer admits a second chair, who has a key file and admits the operator and the members.
async function admitMembers(t, world) {
  const { page, hive } = world;
  await page.goto(`${SITE}/account`);
  await page.evaluate(() => {
    URL.createObjectURL = (blob) => {
      globalThis.saved = blob.text();
      return '#';
    };
  });
  await press(page, 'For the command line');
  await press(page, 'Save a new key file');
  fs.writeFileSync(keyFile('alice'), await until('the key file', () => page.evaluate(() => globalThis.saved)), { mode: 0o600 });
  await hive.run(['member', 'admit', 'bob', '--name', 'Bob', '--public-key', await newKey('bob')], 'alice');
  await page.goto(`${SITE}/members/bob`);
  await press(page, 'A new group');
  await fillIn(page, 'Name of the group', 'Chair');
  await press(page, 'Add to the list');
  await confirm(page, 'Change the groups', 'As a chair, Bob can admit members');
  await until('Bob is a chair', async () => (await hive.json(['member', 'show', 'bob'], 'bob')).roles.includes('chair'));
  await page.goto('about:blank'); // an open page would load the tally again after each ballot
  await hive.run(['member', 'admit', 'olga', '--public-key', await newKey('olga'), '--role', 'operator'], 'bob');
  await hive.hasVoters([1, 2, 3]);
  world.voters = await Voters.start(world.test, hive, 'bob');
}

async function changeAddress(t, { hive }) {
  await hive.hosts[2].changeAddress(MOVED);
  await until('the new address in the log', async () => (await hive.hasVoters([1, 2, 3]))[2].client === `${MOVED}:7201`);
}

// The host keeps its settings and keys, so it needs neither a token nor a command.
async function loseData(t, { hive }) {
  await hive.hosts[1].run('systemctl stop conclave-node@hive; rm -r /var/lib/conclave-node-hive');
  await hive.hosts[1].reboot();
  await hive.hasVoters([1, 3, 4]);
}

async function wipeDisk(t, { hive }) {
  const host = hive.hosts[2];
  await host.wipe();
  await host.powerOn();
  await host.install();
  await host.ssh(await hive.joinCommand(1));
  await hive.hasVoters([1, 4, 5]);
}

async function loseFirstHost(t, { hive }) {
  await hive.hosts.shift().wipe();
  const [host] = await Host.boot(['host4']);
  await untilShown('docs/operating/NODES.md', 'lost', async () => asInManual(await hive.hosts[0].run('conclave status')));
  await untilShown('docs/operating/OPERATIONS.md', 'alert', async () => (await hive.hosts[0].attempt('conclave status --check')).out);
  assertShown('docs/operating/NODES.md', 'joined', asInManual(await host.ssh(`${await hive.joinCommand(1)} --replace 1`)));
  hive.hosts.push(host);
  await hive.hasVoters([4, 5, 6]);
  await untilShown('docs/operating/NODES.md', 'replaced', async () => asInManual(await hive.hosts[0].run('conclave status')));
}

async function growToFive(t, { hive }) {
  const hosts = await Host.boot(['host5', 'host6']);
  const command = await hive.joinCommand(2);
  await Promise.all(hosts.map((host) => host.ssh(command)));
  hive.hosts.push(...hosts);
  await hive.hasVoters([4, 5, 6, 7, 8]);
}

// Returns the certificate that a host's node shows, after checking it against the cluster's CA.
async function certificateOf({ ca, port }, host) {
  const socket = tls.connect({ host: host.name, port, ca, checkServerIdentity: () => undefined });
  await once(socket, 'secureConnect');
  const certificate = socket.getPeerCertificate();
  socket.destroy();
  return certificate;
}

// Five nodes decide without two. A node also renews its certificate when it starts, which must work without the first host.
async function cutPower(t, { hive, voters }) {
  const hosts = hive.hosts.slice(0, 2);
  const before = await certificateOf(hive, hosts[0]);
  await Promise.all(hosts.map((host) => host.powerOff()));
  await voters.goOn();
  await Promise.all(hosts.map((host) => host.powerOn()));
  await hive.hasVoters([4, 5, 6, 7, 8]);
  const after = await certificateOf(hive, hosts[0]);
  assert.ok(new Date(after.valid_to) > new Date(before.valid_to), `valid until ${before.valid_to}, and then until ${after.valid_to}`);
}

async function checkEverything(t, { hive, voters, page }) {
  t.diagnostic(await voters.check());
  for (const host of hive.hosts) {
    await host.run('systemctl is-active conclave-{node,web,trustee,mail}@hive conclave-backup@hive.timer');
    assert.equal(await host.run('systemctl --failed --no-legend'), '');
  }
  await hive.hosts.at(-1).run('conclave host backup');
  await untilShown('docs/operating/OPERATIONS.md', 'host-list', async () => asInManual(await hive.hosts.at(-1).run('conclave host list')));

  // The site's name now leads to the newest host, where the officer is still signed in.
  await lab('name', 'vote', await hive.hosts.at(-1).address());
  await page.goto(`${SITE}/account`);
  await sees(page, 'Signed in as alice');
  assert.deepEqual(page.faults, []);
}

const STEPS = [
  ['three commands lead to a vote in the browser', setUp],
  ['members begin to vote', admitMembers],
  ['a host gets another address', changeAddress],
  ['a node loses its data, and its host is rebooted', loseData],
  ['a disk is wiped, and its host joins again', wipeDisk],
  ['the first host is lost, and a new one replaces it', loseFirstHost],
  ['two more hosts join at the same time', growToFive],
  ['two of five hosts lose power', cutPower],
  ['every ballot is in the log once, and all services run', checkEverything],
];

test('an assembly on bare hosts', { timeout: 1_500_000 }, async (t) => {
  // Without --certificate or --acme, the certificate is self-signed.
  const world = { test: t, browser: await launch(t, 'chrome', { acceptInsecureCerts: true }) };
  await runSteps(t, world, STEPS);
});
