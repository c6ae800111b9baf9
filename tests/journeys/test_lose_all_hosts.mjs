// A club with browsers only loses all hosts during a vote. The encrypted off-site copy and one recovery code bring it back.
// With `run --release`, the lost hosts had the last release, and the new ones have today's package.
import assert from 'node:assert/strict';
import test from 'node:test';
import { runSteps } from '../hosts/support/steps.mjs';
import { press } from '../web/support/browser.mjs';
import { BrowserClub } from './support/browser_club.mjs';
import * as story from './support/disaster.mjs';
import { commandIn, found, typeAt } from './support/manual.mjs';

const rehearse = (club, { code }) =>
  typeAt(club.hosts[2], commandIn('BACKUPS.md', 'rehearse'), code);

async function setUp(_, club) {
  const link = await found(club.hosts, commandIn('DEPLOYING.md', 'host found'));
  await story.gather(
    club,
    link,
    async ({ address }) => (await club.mail.next(address, /invites you/)).links[0],
  );
  await story.enterStoreLogin(club, club.hosts[0]);
  await typeAt(club.hosts[0], commandIn('BACKUPS.md', '--copy-to'));
}

async function mendRestorers(_, club) {
  await club.visit(club.cleo);
  await club.picture(club.cleo, 'nobody-can-restore');
  await press(club.cleo.page, 'Get a recovery code');
  await story.getCode(club.cleo);
}

// Another host than the one that got the setting makes the copy.
async function backUp(t, club) {
  await club.hosts[1].run('systemctl start conclave-backup@hive');
  await assert.rejects(
    rehearse(club, club.alice),
    /exit status 4.*(does not open the newest|Cleo)/s,
  );
  t.diagnostic(await rehearse(club, club.cleo));
}

async function restore(t, club) {
  t.diagnostic(await story.restore(club, commandIn('BACKUPS.md', '--restore')));
  for (const { address } of club.people) {
    const { text } = await club.mail.next(address, /restored/);
    assert.ok(text.includes(story.ROOF), text);
  }
}

// Only the last release has left such copies.
async function deletePlainCopies(_, { hosts: [host] }) {
  const { error } = await host.attempt('conclave host backup');
  const folders = /delete these folders.*: (.*)/.exec(error)?.[1].split(', ') ?? [];
  assert.equal(folders.length > 0, Boolean(process.env.CONCLAVE_OLD_PACKAGE), error);
  for (const folder of folders) await host.run(`rclone purge store:backups/hive/${folder}`);
}

// The store has the folders of before and after the election, and of the restored cluster.
async function searchStore(_, club) {
  const [host] = club.hosts;
  await host.run('rclone copy store:backups/hive /root/copy');
  const marks = [story.ROOF, '"hive"', 'Alice', ...club.people.map(({ address }) => address)];
  const found = await host.attempt('grep -rlF -f - /root/copy', { input: marks.join('\n') });
  assert.deepEqual([found.status, found.out], [1, '']);
}

async function goOn(_, club) {
  await club.mail.next(club.bob.address, /^Result: Mend the roof/);
  assert.equal(club.mail.all(club.bob.address, /restored/).length, 1);
  const { cluster } = await club.aria.json('status');
  assert.match(await rehearse(club, club.cleo), new RegExp(cluster));
}

test('a club loses all its hosts', async (t) => {
  const club = await BrowserClub.prepare(t, process.env.CONCLAVE_OLD_PACKAGE);
  await story.rentStore(t, club);
  await runSteps(t, club, [
    ['three hosts, with mail and an off-site copy', setUp],
    ['the club adopts its rules', story.adoptRules],
    ['it elects a new board', story.electBoard],
    ['the board is asked for a recovery code', mendRestorers],
    ['a vote begins', story.beginVote],
    ['only the new board passes the rehearsal', backUp],
    ['three more ballots, and all hosts are lost', story.loseAllHosts],
    ['one command restores the club, and everybody gets a mail', restore],
    ['the operator deletes the copies that are not encrypted', deletePlainCopies],
    ['voters are told of their lost ballots, and cast them again', story.voteAgain],
    ['so does the agent, once its owner accepts the new id', story.returnAgent],
    ['the vote ends as it would have, and says that it was extended', story.decide],
    ['mail and the off-site copy go on', goOn],
    ['the store can read nothing', searchStore],
  ]);
});
