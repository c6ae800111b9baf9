// The story of test_lose_all_hosts.mjs, on hosts of the release with state machine version 5. Its backup is copied by hand, and has neither mail
// nor the choice of the certificate.
import assert from 'node:assert/strict';
import test from 'node:test';
import { runSteps } from '../hosts/support/steps.mjs';
import { press, sees } from '../web/support/browser.mjs';
import { linkIn } from '../web/support/people.mjs';
import { editRule, tick } from '../web/support/rules.mjs';
import { BrowserClub } from './support/browser_club.mjs';
import * as story from './support/disaster.mjs';
import { SITE } from './support/internet.mjs';
import { commandIn, found } from './support/manual.mjs';

const ACME = '--acme admin@example.org';
const MAIL =
  '--mail cleo@example.org --from vote@example.org --relay smtps://smtp.example.org:465 --relay-user vote@example.org';

async function setUp(_, club) {
  const link = await found(
    club.hosts,
    `sudo conclave host found --name hive --officer alice --site ${SITE} ${ACME}`,
  );
  const linkFor = ({ name }) => linkIn(club.alice.page, `Link for ${name}`);
  await story.gather(club, link, linkFor, { asksForWayBack: false }); // the release only offers one
  await club.visit(club.cleo, '/account');
  await story.getCode(club.cleo);
}

// The release's pages ask no questions.
async function adoptRules(_, club) {
  const page = await club.visit(club.alice, '/rules/start?template=club');
  await editRule(page, 'Board', 'nobody yet', () => tick(page, 'alice'));
  await press(page, 'Review the draft');
  await press(page, 'Adopt these rules');
  await sees(page, 'Version 1, in force');
}

// On the release's pages, the same button asks and then confirms.
async function pressTwice(page, label, effect) {
  await press(page, label);
  await sees(page, effect);
  await press(page, label);
}

const electBoard = (t, club) => story.electBoard(t, club, pressTwice);

async function backUp(_, club) {
  await story.enterStoreLogin(club, club.hosts[0]);
  await club.hosts[0].run(
    'conclave host backup; apt-get install --yes rclone; rclone copy /var/lib/conclave-backup-hive/parts store:backups/hive',
  );
}

async function restore(t, club) {
  const printed = await story.restore(
    club,
    `${commandIn('BACKUPS.md', '--restore').trim()} ${ACME} ${MAIL}`,
  );
  t.diagnostic(printed);
  assert.match(printed, /no private part/);
  await club.mail.next(club.cleo.address, /restored/);
}

test('a club loses all hosts of the last release', async (t) => {
  const club = await BrowserClub.prepare(t, process.env.CONCLAVE_OLD_PACKAGE);
  await story.rentStore(t, club);
  await runSteps(t, club, [
    ['the release founds three hosts', setUp],
    ['the club adopts its rules', adoptRules],
    ['it elects a new board', electBoard],
    ['a vote begins', story.beginVote],
    ['the backup is copied by hand', backUp],
    ['three more ballots, and all hosts are lost', story.loseAllHosts],
    ['one command restores the club, and names what the backup lacks', restore],
    ['voters are told of their lost ballots, and cast them again', story.voteAgain],
    ['so does the agent, once its owner accepts the new id', story.returnAgent],
    ['the vote ends as it would have, and says that it was extended', story.decide],
  ]);
});
