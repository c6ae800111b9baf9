// A club moves to three new hosts, one by one, during a secret election. Halfway, all hosts are down for a week.
import assert from 'node:assert/strict';
import path from 'node:path';
import test from 'node:test';
import { runSteps } from '../hosts/support/steps.mjs';
import { until } from '../process/support/cluster.mjs';
import { typeAt } from './support/manual.mjs';
import { AtCommandLine } from './support/members.mjs';
import { DAY_MS, TimedClub } from './support/timed_club.mjs';

const ELECTION = 'election.board.1';
const POLL = `${ELECTION}-vote`;

const pollOf = (club) => club.alice.json('poll', 'show', POLL);

async function gather(t, club) {
  const names = ['Alice', 'Bob', 'Cleo', 'Dan'];
  const [alice, ...invitees] = names.map((name) => new AtCommandLine(t, club.internet, name));
  Object.assign(club, { alice, invitees, board: [alice], old: club.hosts });
  for (const member of club.members) Object.assign(member.environment, club.clock.environment);
  await club.found();
  await club.invite();
  for (const member of club.members) await member.run('key', 'code');
  await club.adoptRules();
}

async function beginElection(_, club) {
  await until(
    'the election',
    async () => (await club.alice.attempt('proposal', 'show', ELECTION)).status === 0,
  );
  for (const member of club.invitees.slice(0, 2))
    await member.run('proposal', 'nominate', ELECTION, member.id, '--yes');
  await club.pass(14);
  await until('the key', async () =>
    /^phase +open|"phase": *"open"/m.test(
      (await club.alice.attempt('poll', 'show', POLL, '--json')).out,
    ),
  );
  await club.alice.run('vote', POLL, 'bob,cleo', '--yes');
}

const voters = async (club) =>
  (await club.alice.json('cluster', 'status')).nodes.filter(({ seat }) => seat === 'voter').length;

// Follows "Add a node" and "Remove a node" in NODES.md.
async function replaceHost(club, number, name) {
  const old = club.old[number - 1];
  const staying = club.hosts.filter((host) => host !== old);
  const before = club.hosts;
  await club.rentHosts([name]);
  const [fresh] = club.hosts;
  await club.internet.pointSiteAt(before);
  const { token } = await club.alice.json('cluster', 'token');
  await typeAt(fresh, `echo ${token} | sudo conclave host join`);
  await until('four voters', async () => (await voters(club)) === 4);
  club.hosts = [...staying, fresh];
  await club.internet.pointSiteAt([old, ...club.hosts]); // the DNS still has the old host

  const removed = await club.alice.attempt('cluster', 'remove', String(number));
  assert.equal(removed.status, 0, removed.error);
  assert.match(removed.error, /trustee.* is needed to count election\.board\.1-vote/);
  await until('the old gateway is silent', async () => !/:443 /.test(await old.run('ss -ltnH')));
  await until('three voters', async () => (await voters(club)) === 3);
  await until('the old host knows', async () =>
    /removed[^]*`conclave host leave hive`/.test(await old.run('conclave host list')),
  );

  const refused = await old.attempt('conclave host leave hive --delete');
  assert.match(refused.error, /nothing was stopped or deleted.*election\.board\.1-vote/);
  assert.match(await typeAt(old, 'sudo conclave host leave hive'), /trustee goes on running/);
  await club.internet.pointSiteAt(club.hosts);
  await club.isServedByAll();
}

async function goDownForAWeek(_, club) {
  const before = await pollOf(club);
  const all = [...new Set([...club.old, ...club.hosts])];
  await Promise.all(all.map((host) => host.powerOff()));
  club.advance(7);
  await Promise.all(all.map((host) => host.powerOn()));
  await club.isServedByAll();
  const after = await pollOf(club);
  assert.equal(after.state, 'open');
  assert.ok(Number(after.closes_at) - Number(before.closes_at) >= 7 * DAY_MS);
  await club.mail.next(club.invitees[2].address, /has changed|new deadline|were down/);
}

async function voteAndCount(_, club) {
  for (const member of club.invitees) await member.run('vote', POLL, 'bob,cleo', '--yes');
  await club.pass(7);
  await until('the count', async () => (await pollOf(club)).state === 'closed');
  const decision = await club.alice.json('decision', 'show', `${POLL}/${ELECTION}`);
  assert.deepEqual([...decision.tally.result.winners].sort(), ['bob', 'cleo']);
  assert.equal(Number(decision.outages.count), 1);
  assert.equal(Number((await pollOf(club)).ballots), 4);
}

async function cleanUp(_, club) {
  for (const old of club.old) await typeAt(old, 'sudo conclave host leave hive --delete');
  for (const host of club.hosts) await typeAt(host, 'sudo conclave host backup');
  for (const host of club.hosts) {
    await until(
      'no alert',
      async () => (await host.attempt('conclave status --check')).status === 0,
    ).catch(async () => assert.fail((await host.attempt('conclave status --check')).out));
  }
  const file = path.join(club.alice.directory, 'export.jsonl');
  await club.alice.run('export', '--out', file);
  await club.alice.run('verify', '--export', file);
}

test('a club moves to new hosts during a secret election', async (t) => {
  await runSteps(t, await TimedClub.prepare(t), [
    ['four members adopt the template club', gather],
    ['a secret election begins, and one member votes', beginElection],
    ['the first host is replaced', (_, club) => replaceHost(club, 1, 'four')],
    ['all hosts are down for a week', goDownForAWeek],
    ['the second host is replaced', (_, club) => replaceHost(club, 2, 'five')],
    ['the third host is replaced', (_, club) => replaceHost(club, 3, 'six')],
    ['the others vote, and the former hosts count', voteAndCount],
    ['the former hosts are deleted, and no alert remains', cleanUp],
  ]);
});
