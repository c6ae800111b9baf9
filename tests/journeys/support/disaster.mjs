// The steps in which a BrowserClub elects a board, loses all hosts during a vote, and finishes that vote on fresh hosts.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { home } from '../../hosts/support/assembly.mjs';
import { until } from '../../process/support/cluster.mjs';
import { startS3 } from '../../process/support/s3.mjs';
import { confirm, fillIn, press, sees } from '../../web/support/browser.mjs';
import { lettersIn, textOf } from '../../web/support/people.mjs';
import { answerClub, tick } from '../../web/support/rules.mjs';
import { LAB_ADDRESS } from './internet.mjs';
import { setUpHosts } from './manual.mjs';
import { declineWayBack } from '../../web/support/way_back.mjs';

export const ROOF = 'Mend the roof';

export async function rentStore(t, club) {
  club.store = await startS3({ host: LAB_ADDRESS, port: 9000, directory: path.join(home, 's3') });
  t.after(() => club.store.stop());
}

// Writes the file that `rclone config` makes from the store's login.
export const enterStoreLogin = (club, host) =>
  host.run('umask 077; mkdir -p /root/.config/rclone; cat >/root/.config/rclone/rclone.conf', {
    input: club.store.config,
  });

// Makes a recovery code on the page Account, and writes it down.
export async function getCode(person) {
  await sees(person.page, 'Add a device');
  await press(person.page, 'Get a recovery code');
  person.code = await lettersIn(person.page);
  await press(person.page, 'I have kept it');
}

// Alice signs in, and invites the others. `linkFor` returns the link that an invitee gets.
export async function gather(club, firstLink, linkFor) {
  const { alice, aria } = club;
  const invitees = [...club.people.slice(1), aria];
  await club.isServedByAll();
  await press(await club.visit(alice, firstLink), 'Sign in as alice');
  await press(alice.page, 'Keep a way back in');
  await getCode(alice);
  await fillIn(await club.visit(alice, '/people/invite'), 'Names and email addresses', '');
  await alice.page.keyboard.sendCharacter(
    invitees.map(({ name, address }) => `${name}\t${address}`).join('\n'),
  );
  await press(alice.page, 'Invite 4 people as members');
  for (const person of club.people.slice(1)) {
    await press(await club.visit(person, await linkFor(person)), `Join as ${person.name}`);
    await sees(person.page, `Signed in as ${person.name}`);
    await declineWayBack(person.page); // the stories decide who has a code
  }
  await aria.run('login', await linkFor(aria));
}

export async function adoptRules(_, club) {
  const page = await club.visit(club.alice);
  await press(page, 'Choose a constitution');
  await press(page, 'A club with a board');
  await answerClub(page, ['alice']); // an election begins for the other seats
  await tick(page, 'Elections are public: we see who voted for whom.'); // only two will vote
  await press(page, 'Review the draft');
  await press(page, 'Adopt these rules');
  await sees(page, 'Version 1, in force');
}

// Bob and Cleo are elected, and Alice resigns.
export async function electBoard(_, club) {
  const { alice, bob, cleo, dan } = club;
  for (const { name } of [bob, cleo]) {
    await fillIn(await club.visit(dan, '/proposals/election.board.1'), 'Candidate', name);
    await press(dan.page, name);
    await confirm(dan.page, 'Nominate', `You nominate ${name} in this election.`);
    await until('the nomination', async () =>
      (await club.aria.run('proposal', 'list')).includes(name),
    );
  }
  await club.pass(14);
  for (const person of [alice, dan]) {
    await press(await club.visit(person), 'Read and vote');
    for (const { name } of [bob, cleo]) await tick(person.page, name);
    await press(person.page, 'Review my ballot');
    await press(person.page, 'Cast my vote');
    await sees(person.page, 'Your vote is in.');
  }
  await club.pass(7);
  await sees(await club.visit(cleo, '/groups/board'), 'Resign');
  await confirm(await club.visit(alice, '/groups/board'), 'Resign', 'You leave this group at once');
  await until(
    'Alice has resigned',
    async () => !(await club.aria.json('member', 'show', 'alice')).powers.includes('nodes'),
  );
}

async function cast({ page }, answer) {
  await tick(page, answer);
  await press(page, `Cast my vote: ${answer}`);
  await sees(page, 'Your vote is in.');
  await sees(page, 'Download my receipt');
}

// A proposal comes to its vote, and three members vote yes.
export async function beginVote(_, club) {
  await club.aria.run('proposal', 'submit', 'roof', '--title', ROOF, '--body', 'It leaks.');
  await club.pass(7);
  for (const person of [club.alice, club.cleo, club.dan]) {
    await press(await club.visit(person), 'Read and vote');
    await cast(person, 'Yes');
  }
}

// After the backup the vote turns from 3:0 to 2:3. The hosts are then gone until after its deadline.
export async function loseAllHosts(_, club) {
  const { alice, bob, aria } = club;
  await press(await club.visit(alice, '/polls/roof-vote'), 'Change my vote');
  await cast(alice, 'No');
  await press(await club.visit(bob), 'Read and vote');
  await cast(bob, 'No');
  aria.wake();
  await aria.vote('roof-vote');
  fs.rmSync(path.join(aria.directory, 'voted-roof-vote'));
  await Promise.all(club.hosts.splice(0).map((host) => host.wipe()));
  await club.pass(8);
}

// Runs `command` with Cleo's code on the first of three fresh hosts. Returns what it prints.
export async function restore(club, command) {
  await club.rentHosts(['one', 'two', 'three']);
  await enterStoreLogin(club, club.hosts[0]);
  const printed = await setUpHosts(club.hosts, command, club.cleo.code);
  await club.isServedByAll();
  return printed;
}

export async function voteAgain(_, club) {
  const { alice, bob, dan } = club;
  await sees(await club.visit(dan), 'restored from a backup');
  for (const person of [alice, bob]) {
    await sees(await club.visit(person), `Your ballot on ${ROOF} was lost.`);
    await club.picture(person, `home-${person.name}`);
    await press(person.page, 'Vote again');
    if (person === alice) await press(person.page, 'Change my vote');
    await cast(person, 'No');
    await club.picture(person, `poll-${person.name}`);
  }
  assert.doesNotMatch(await textOf(dan.page), /Your ballot on/);
}

export async function returnAgent(_, { aria }) {
  const [, command] = await until('the agent tells its owner', () =>
    /restored.*conclave (login .*? --cluster \w{32})/.exec(aria.errors),
  ).catch((error) => assert.fail(`${error.message}\n${aria.errors}`));
  assert.equal((await aria.attempt('vote', 'roof-vote', 'no')).status, 4);
  await aria.run(...command.split(' '));
  await aria.vote('roof-vote');
}

export async function decide(_, club) {
  const [first] = club.hosts;
  const check = () => first.attempt('sudo conclave status --check');
  for (const host of club.hosts) await host.run('sudo conclave host backup'); // timers have the real time
  await until('there is no trouble', async () => (await check()).status === 0).catch(async () =>
    assert.fail((await check()).out),
  );
  await club.pass(8);
  await until(
    'the decision',
    async () => (await club.aria.json('poll', 'show', 'roof-vote')).state !== 'open',
  );
  const [{ yes, no }] = (await club.aria.json('tally', 'roof-vote')).questions;
  assert.deepEqual([yes[0], no[0]], ['2', '3']);
  await sees(await club.visit(club.dan, '/polls/roof-vote'), 'restored');
  await club.picture(club.dan, 'result');
}
