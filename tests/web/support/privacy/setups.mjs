// Sets up groups on loopback as the manual says, without any option about privacy.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { Clock } from '../../../process/support/clock.mjs';
import { run, until } from '../../../process/support/cluster.mjs';
import { Hosts } from '../../../process/support/hosts.mjs';
import { Relay } from '../mail.mjs';
import { Group } from './group.mjs';

// All readers come from one address, and the rate limits would make them wait for minutes.
const UNLIMITED = { CONCLAVE_WEB_ADDRESS_REQUESTS: '0', CONCLAVE_CONNECTION_REQUESTS: '0' };

// Returns a group whose `hosts` run its programs. `release` has Group's `programs` and `source`.
async function emptyGroup(t, release) {
  const hosts = await Hosts.open(t);
  const group = new Group({ hosts, directory: hosts.directory, ...release });
  group.environment = { ...UNLIMITED };
  Object.assign(hosts, { binaries: group.programs, environment: group.environment });
  return group;
}

// Makes a cluster of one node with `conclave init`. Its gateway reads with the key of a service.
export async function setUpByInit(t, release) {
  const group = await emptyGroup(t, release);
  const { hosts } = group;
  const [peer, web] = [1, 201].map((port) => `127.0.0.1:${hosts.base + port}`);
  group.node = () => hosts.endpoint(1);
  group.gateway = () => ({ host: '127.0.0.1', port: hosts.base + 201 });
  const node = `1=${peer},${group.node()}`;
  const names = ['--name', 'hive', '--chair', 'alice'];
  await group.run('alice', ['init', ...names, '--out', hosts.of(1), '--node', node]);
  const startNode = (...more) =>
    hosts.launch(1, 'node', ['conclaved', '--config', hosts.of(1, 'node1.ini'), ...more]);
  const startGateway = () => {
    const options = ['--listen', web, '--endpoints', group.node(), '--key', group.keyFile('web')];
    hosts.launch(1, 'web', ['conclave-web', ...options]);
  };

  startNode('--bootstrap', hosts.of(1, 'genesis'));
  group.key('web');
  const service = ['--public-key', 'web.key', '--kind', 'service', '--status', 'applicant'];
  await group.run('alice', ['member', 'admit', 'web', ...service]);
  startGateway();
  for (const n of [1, 2, 3]) {
    hosts.launch(n, 'trustee', ['conclave', 'trustee', 'run', hosts.of(1, `trustee${n}`)]);
  }

  // Returns a function that puts the group back as it is now, which is quicker than planting again.
  group.remember = async () => {
    const stop = () => Promise.all([1, 2, 3].map((n) => hosts.stop(n)));
    await stop();
    fs.renameSync(hosts.of(1), hosts.file('snapshot'));
    const marks = new Map(group.marks.all);
    const { sent, news } = group;
    return async () => {
      await stop();
      fs.rmSync(hosts.of(1), { recursive: true, force: true });
      fs.cpSync(hosts.file('snapshot'), hosts.of(1), { recursive: true });
      Object.assign(group, { sent: [...sent], news });
      group.marks.all = new Map(marks);
      const copied = ['copied', 'stopped', hosts.of(1, 'node1')];
      const { status, error } = await run(path.join(group.programs, 'conclaved'), copied);
      assert.equal(status, 0, error);
      startNode();
      await group.run('alice', ['cluster', 'show']);
      startGateway();
      await group.greet();
    };
  };
  return group;
}

// Points the group at host `n`, whose gateway has a self-signed certificate.
function reachAt(group, n) {
  const { hosts } = group;
  const port = hosts.base + 200 + n;
  group.node = () => hosts.endpoint(n);
  group.gateway = () => ({
    protocol: 'https:',
    host: '127.0.0.1',
    port,
    rejectUnauthorized: false,
  });
  group.ca = hosts.of(n, 'web/ca.pem');
}

// Makes a host with `conclave host found`. It has a mailer that sends to `group.relay`, and the addresses `group.metrics`. `group.code` is a recovery code.
export async function setUpByHost(t, release) {
  const group = await emptyGroup(t, release);
  const { hosts } = group;
  group.clock = new Clock(hosts.file('clock'));
  Object.assign(group.environment, group.clock.environment);
  group.relay = await Relay.start(t, hosts.directory);
  group.relay.log = () => hosts.logTails();
  const [node, web, mailer] = [206, 207, 250].map((port) => `127.0.0.1:${hosts.base + port}`);
  group.metrics = [node, web].map((address) => `http://${address}/metrics`);
  const addresses = ['--http-address', node, '--web-http-address', web, '--mail-listen', mailer];
  const { invitation } = await hosts.found(1, ...addresses, ...group.relay.options);
  hosts.start(1, ['node', 'web', 'trustee']);
  const state = ['--state', hosts.of(1, 'mail/state'), '--listen', mailer];
  const access = ['--endpoint', hosts.endpoint(1), '--ca', hosts.of(1, 'mail/ca.pem')];
  hosts.launch(1, 'mailer', [
    ...['conclave', 'notify', '--serve', '--follow-settings', ...state, ...access],
    ...['--key', hosts.of(1, 'mail/reader.key')],
  ]);
  await hosts.voters([1]);
  await hosts.json(['join'], { input: invitation });
  group.code = (await hosts.json(['key', 'code'])).code;
  group.trustees = 1;
  reachAt(group, 1);
  return group;
}

// Loses the host, and restores a new one from a backup or an off-site copy.
export async function restore(group, backup) {
  const { hosts } = group;
  await hosts.stop(1);
  const words = ['host', 'found', '--name', 'hive', '--restore', backup, '--code'];
  await hosts.json([...words, ...hosts.options(2)], { input: group.code });
  hosts.start(2, ['node', 'web']);
  delete group.planted.addresses; // this host runs no mailer
  reachAt(group, 2);
  await group.greet();
}

// Returns a function that sets the clocks of the group and of this test forward to a time.
export function clockOf(t, group) {
  const { now } = Date;
  let offsetMs = 0;
  t.mock.method(Date, 'now', () => now() + offsetMs);
  return async (time) => {
    const isFar = time - Date.now() > 120_000;
    offsetMs = time - now();
    group.clock.set(offsetMs);
    await until('an entry of the new time', async () => {
      const reply = await group.hosts.json(['cluster', 'describe', '--mail-texts', 'yes']);
      return Number(reply.time) >= time;
    });
    if (!isFar) return;
    // A running gateway would refuse tokens of the new time for up to ten seconds.
    await group.hosts.stop(1, ['web']);
    group.hosts.start(1, ['web']);
    await group.greet();
  };
}

export const templatesOf = (group) =>
  fs
    .readdirSync(path.join(group.source, 'tools/conclave/commands/constitution/templates'))
    .map((name) => path.basename(name, '.yaml'));

// Adopts a template. Changes only what its user must: the first holders of offices, and the dates.
// The officer gets the office that invites, because some routes answer nobody else.
export async function adopt(group, template) {
  const { officer, planted, marks } = group;
  const original = await group.run(officer, ['constitution', 'new', '-', '--template', template]);
  const [, inviters] = original.match(/^ +register: \[([\w-]+)/m);
  const others = [planted.ben, planted.cy];
  const fill = (line, office) => {
    const seats = Number(line.match(/seats: (\d+)/)?.[1] ?? 3);
    const holders = seats === 1 && office !== inviters ? others.reverse() : [officer, ...others];
    return line.replace('[]', `[${holders.slice(0, seats)}]`);
  };
  const text = original
    .replace(/^ +([\w:-]+): \{.*initial: \[\].*$/gm, fill)
    .replace(/at: \d{4}-/g, `at: ${new Date().getFullYear() + 2}-`);
  const file = path.join(group.directory, 'rules.yaml');
  fs.writeFileSync(file, `${text}# ${marks.make('text', 'constitution.apply source')}\n`);
  const reason = marks.make('text', 'constitution.apply reason');
  await group.run(officer, ['constitution', 'apply', file, '--reason', reason, '--yes']);
}

// Sets a team up from a list, with `conclave constitution found`. All on the list have joined.
export async function foundTeam(group) {
  const { ben, cy } = group.planted;
  const offices = [`${group.officer},leader;`, `${ben},reviewer;`, `${cy},`];
  const list = offices.map((line) => `${line}expert:technical\n`).join('');
  fs.writeFileSync(path.join(group.directory, 'team.csv'), `id,offices\n${list}`);
  await group.run(group.officer, [
    'constitution',
    'found',
    'team.csv',
    '--links',
    'links',
    '--yes',
  ]);
}
