// One server moves to another machine by the commands of NODES.md, during a secret poll.
import assert from 'node:assert/strict';
import test from 'node:test';
import { commandIn } from '../journeys/support/manual.mjs';
import { until } from '../process/support/cluster.mjs';
import { Host } from './support/hosts.mjs';
import { runSteps } from './support/steps.mjs';

const [old, fresh] = await Host.boot(['old', 'new']);
const VOTERS = ['alice', 'bob', 'cleo'];
const as = (member, command) => `conclave ${command} --key /root/${member}.key`;

async function beginPoll(_, world) {
  const { invitation, cluster } = await old.json(
    'conclave host found --name hive --officer alice --json',
  );
  world.cluster = cluster;
  await old.run(as('alice', 'join'), { input: invitation });
  for (const id of VOTERS.slice(1)) {
    await old.run(as(id, `key new ${id}`));
    await old.run(as('alice', `member admit ${id} --public-key /root/${id}.key`));
  }
  await old.run(as('alice', "poll open board --title B --question 'q,title=Q?' --for 7d --secret"));
  await old.run(as('alice', 'vote board yes --timeout 2m'));
}

// The lab's hosts cannot log in at each other, so the test carries the archive.
async function move(_, { cluster }) {
  const [leave, pack, unpack, join] = commandIn('NODES.md', 'tar -c').trim().split('\n');
  const there = (line) => line.replace(/^ *ssh new /, '');
  await old.run(leave);
  assert.notEqual((await old.attempt('systemctl is-active conclave-trustee@hive')).status, 0);
  await fresh.run(`base64 -d | ${there(unpack)}`, { input: await old.run(`${pack} base64`) });
  await fresh.run(there(join));
  const keys = await old.run('tar -c -C /root alice.key bob.key cleo.key | base64');
  await fresh.run('base64 -d | tar -x -C /root', { input: keys });
  assert.equal((await fresh.json('conclave status --json')).cluster, cluster);
}

async function followAlert() {
  const check = () => fresh.attempt('conclave status --check');
  const [, command] = await until('the alert', async () =>
    /`(conclave cluster describe --site [^`]*)`/.exec((await check()).out.replace(/\s+/g, ' ')),
  );
  assert.ok(command.endsWith(await fresh.address()));
  await fresh.run(`${command} --key /root/alice.key`);
  await until('the end of the alert', async () => (await check()).status === 0);
}

async function count() {
  for (const id of VOTERS.slice(1)) await fresh.run(as(id, 'vote board yes --timeout 2m'));
  await fresh.attempt(as('alice', 'poll close board --yes')); // it may have closed by itself
  await until('the count', async () =>
    /passed/.test((await fresh.attempt('conclave decision show board/q')).out),
  );
}

async function clearOld() {
  for (const verb of ['list', 'upgrade'])
    assert.match(await old.run(`conclave host ${verb}`), /has moved, `conclave host join --name/);
  const { status, error } = await old.attempt('conclave host leave hive --delete');
  assert.notEqual(status, 0);
  assert.match(error, /needed to count board/);
  await old.run(commandIn('NODES.md', '--delete --give-up-polls'));
  await old.run('test ! -e /var/lib/conclave-trustee-hive');
}

test('one server moves', (t) =>
  runSteps(t, {}, [
    ['a secret poll has a ballot', beginPoll],
    ['the server is stopped and copied, and keeps its id', move],
    ['an alert gives the command that changes the site', followAlert],
    ['the poll is counted', count],
    ['the old machine is cleared only in so many words', clearOld],
  ]));
