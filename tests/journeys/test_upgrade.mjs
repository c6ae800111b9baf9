// Hosts that the last release has founded are upgraded without a key, and then survive the loss of a host.
import assert from 'node:assert/strict';
import path from 'node:path';
import test from 'node:test';
import { runSteps } from '../hosts/support/steps.mjs';
import { byTier } from '../process/support/tier.mjs';
import { awaitRaise } from '../process/support/versions.mjs';
import { Club } from './support/club.mjs';
import { install, typeAt } from './support/manual.mjs';
import { checkAfter, hastenAlarms, outageOf } from './support/outage.mjs';

async function foundAsThen(_, club) {
  club.alice.program = path.resolve(process.env.CONCLAVE_OLD_PACKAGE, '../../conclave');
  await club.found();
}

async function upgrade(_, club) {
  for (const host of club.hosts) {
    await install(host, process.env.CONCLAVE_PACKAGE);
    await typeAt(host, 'sudo conclave host upgrade');
  }
  await awaitRaise({ json: (words) => club.hosts[0].json(`sudo conclave ${words} --json`) });
  await club.isServedByAll();
  await club.alice.run('todo');
  delete club.alice.program;
  await club.alice.run('key', 'code');
  if (byTier(true, false)) await hastenAlarms(club.hosts);
}

async function replaceHost(_, club) {
  const host = club.hosts[2];
  const { issued } = club.internet;
  await host.wipe();
  await host.powerOn();
  await install(host, process.env.CONCLAVE_PACKAGE);
  await club.internet.introduce(host);
  const { token } = await club.alice.json('cluster', 'token', '--nodes', '1');
  await typeAt(host, `echo ${token} | sudo conclave host join`);
  await club.isServedByAll();
  assert.equal(club.internet.issued, issued);
}

test('hosts of the last release are upgraded', async (t) => {
  await runSteps(t, await Club.prepare(t, process.env.CONCLAVE_OLD_PACKAGE), [
    ['the release founds three hosts', foundAsThen],
    ['they are upgraded one at a time', upgrade],
    ['members join by mail', (_, club) => club.invite()],
    ['the club adopts its rules', (_, club) => club.adoptRules()],
    ...outageOf(1),
    ['the log is proven, and nobody got a needless alarm', (_, club) => checkAfter(club, 1)],
    ['a replacement gets the certificate without an option or an order', replaceHost],
  ]);
});
