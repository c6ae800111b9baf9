// Hosts that the release with state machine version 5 has founded get certificate and mail as settings, and then survive the loss of a host.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { runSteps } from '../hosts/support/steps.mjs';
import { byTier } from '../process/support/tier.mjs';
import { Club } from './support/club.mjs';
import { SITE } from './support/internet.mjs';
import { commandIn, install, typeAt } from './support/manual.mjs';
import { checkAfter, hastenAlarms, outageOf } from './support/outage.mjs';

async function foundAsThen(_, club) {
  club.alice.program = path.resolve(process.env.CONCLAVE_OLD_PACKAGE, '../../conclave');
  await club.found(
    `sudo conclave host found --name hive --officer alice --site ${SITE} --acme admin@example.org`,
  );
  assert.equal(club.internet.issued, 3);
}

async function upgrade(_, club) {
  const [first] = club.hosts;
  for (const host of club.hosts) {
    await install(host, process.env.CONCLAVE_PACKAGE);
    await typeAt(host, 'sudo conclave host upgrade');
  }
  const key = fs.readFileSync(path.join(club.alice.directory, '.config/conclave/keys/hive.key'));
  await first.run('umask 077; cat >~admin/alice.key', { input: key });
  await typeAt(first, 'sudo conclave host upgrade --raise --key alice.key');
  await club.isServedByAll();
  await club.alice.run('todo');
  delete club.alice.program;
  await club.alice.run('key', 'code'); // the changelog asks for one
}

async function addMail(_, club) {
  await typeAt(club.hosts[0], commandIn('MAIL.md', 'host mail'));
  await club.mail.next(club.alice.address, /test/i);
  if (byTier(true, false)) await hastenAlarms(club.hosts);
}

async function replaceHost(_, club) {
  const host = club.hosts[2];
  await host.wipe();
  await host.powerOn();
  await install(host, process.env.CONCLAVE_PACKAGE);
  await club.internet.introduce(host);
  const { token } = await club.alice.json('cluster', 'token', '--nodes', '1');
  await typeAt(host, `echo ${token} | sudo conclave host join`);
  await club.isServedByAll();
  assert.equal(club.internet.issued, 3);
}

test('hosts of the last release are upgraded', async (t) => {
  await runSteps(t, await Club.prepare(t, process.env.CONCLAVE_OLD_PACKAGE), [
    ['the release founds three hosts, each with its own certificate', foundAsThen],
    ['they are upgraded one at a time', upgrade],
    ['one command adds mail', addMail],
    ['members join by mail', (_, club) => club.invite()],
    ['the club adopts its rules', (_, club) => club.adoptRules()],
    ...outageOf(1),
    ['the log is proven, and nobody got a needless alarm', (_, club) => checkAfter(club, 1)],
    ['a replacement gets the certificate without an option or an order', replaceHost],
  ]);
});
