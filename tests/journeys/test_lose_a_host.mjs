// Three hosts under one name: lose one, and only the operator notices. The short form loses only the first host, which has the active mailer.
// The long form loses each in turn. With CONCLAVE_LOST_HOST=N, only that host is lost, and the alarm takes its default of five minutes.
import assert from 'node:assert/strict';
import test from 'node:test';
import { runSteps } from '../hosts/support/steps.mjs';
import { until } from '../process/support/cluster.mjs';
import { assertShown } from '../process/support/manual.mjs';
import { byTier } from '../process/support/tier.mjs';
import { Club } from './support/club.mjs';
import { SITE } from './support/internet.mjs';
import { commandIn, typeAt } from './support/manual.mjs';
import { checkAfter, hastenAlarms, outageOf } from './support/outage.mjs';

const ONLY = process.env.CONCLAVE_LOST_HOST;
const LOST = ONLY ? [Number(ONLY)] : byTier([1], [1, 2, 3]);

const DEPLOYING = 'docs/operating/DEPLOYING.md';
const MAIL = 'docs/operating/MAIL.md';

// Does what `club.found` does, with all steps of the manual, and compares their output.
async function followManual(club) {
  const [one, two, three] = club.hosts;
  const type = (host, text) => typeAt(host, commandIn('DEPLOYING.md', text));
  const found = commandIn('DEPLOYING.md', 'host found').trim();
  const refused = await typeAt(one, `! ${found.replace('--relay-user vote', '--relay-user eve')}`);
  assertShown(DEPLOYING, 'wrong-login', refused);
  const printed = await typeAt(one, found);
  assertShown(DEPLOYING, 'found', printed);
  const [join] = printed.match(/echo .* host join.*/);
  for (const host of [two, three]) assertShown(DEPLOYING, 'join', await typeAt(host, join));
  await club.isServedByAll();
  await until('a healthy cluster', async () => / healthy /.test(await type(one, 'host list')));
  assertShown(DEPLOYING, 'status', await type(one, 'conclave status'));
  assertShown(DEPLOYING, 'list', await type(one, 'host list'));
  assertShown(DEPLOYING, 'ready', await type(two, '/readyz'));
  assertShown(MAIL, 'test-mail', await typeAt(two, 'sudo conclave host mail'));
  assertShown(MAIL, 'wrong-login', await typeAt(two, '! sudo conclave host mail --relay-user eve'));
  const invitation = await type(one, 'host invitation');
  assertShown(DEPLOYING, 'invitation', invitation);
  await club.alice.join(invitation.match(/https:\S+/)[0]);
}

async function setUp(_, club) {
  await followManual(club);
  await club.alice.run('key', 'code');
  await club.mail.next(club.alice.address, /test/i);
  assert.equal(club.internet.issued, 1);
  assert.equal((await club.internet.request(club.hosts[1], `${SITE}/api/v1/members`)).status, 401);
  if (!ONLY) await hastenAlarms(club.hosts);
}

async function unsubscribeEverywhere(_, club) {
  const [mail] = club.mail.all('tess@example.org', /invites you/);
  for (const host of club.hosts) {
    const { status, body } = await club.internet.request(
      host,
      mail.header('List-Unsubscribe').slice(1, -1),
      '--data',
      'List-Unsubscribe=One-Click',
    );
    assert.equal(status, 200, `${host.name}: ${body}`);
  }
}

// The first host's settings name no other node.
async function hangGateway(_, club) {
  await club.hosts[0].run('systemctl kill --signal STOP conclave-web@hive conclave-node@hive');
  await club.isServedByAll();
  await club.hosts[0].run('systemctl kill --signal CONT conclave-node@hive');
  const journal = await club.hosts[0].run('journalctl --sync; journalctl --unit conclave-web@hive');
  assert.match(journal, /got SIGKILL.*watchdog_ms/);
}

test('a club loses its hosts, one at a time', async (t) => {
  await runSteps(t, await Club.prepare(t), [
    ['three commands give three hosts, one trusted certificate and mail', setUp],
    ['members join by mail, with every kind of client', (_, club) => club.invite()],
    ['the link in a mail works at every gateway', unsubscribeEverywhere],
    ['the club adopts its rules', (_, club) => club.adoptRules()],
    ...byTier(
      [],
      [['a gateway that hangs is restarted, and serves without its node', hangGateway]],
    ),
    ...LOST.flatMap(outageOf),
    [
      'the log is proven, and nobody got a needless alarm',
      (_, club) => checkAfter(club, LOST.length),
    ],
  ]);
});
