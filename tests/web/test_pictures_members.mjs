// Follows the steps of START, MEMBERS, INVITATIONS, DOCUMENTS and TAKING_DOWN in a browser, by the
// names that they give. CONCLAVE_SCREENSHOTS=docs/pictures makes their pictures again.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { read } from '../process/support/manual.mjs';
import * as browser from './support/browser.mjs';
import { clearStorage, lettersIn, linkIn, startGroup } from './support/people.mjs';
import { picture, pressAndArrive } from './support/pictures.mjs';
import * as rules from './support/rules.mjs';

const { sees, waitFor } = browser;
const PHONE = { width: 390, height: 844, scheme: 'light' };
const DESK = { width: 700, height: 900 };
const TITLE = null;
const CLUB = 'Riverside Rowing Club';
const ROOF = 'Shall we mend the boathouse roof?';
const COMMENT = '[aria-label="Comment by Omar Haddad"]';
const NAMES = ['Mira Novak', 'Omar Haddad', 'Ben Okafor'];
const ACCOUNTS = '\tIncome\tExpenses\nRegattas\t4,100\t900\nBoathouse\t\t2,750\n';

const guides = ['START', 'MEMBERS', 'INVITATIONS', 'DOCUMENTS', 'TAKING_DOWN']
  .map((name) => read(`docs/guides/${name}.md`).replace(/\s+/g, ' '))
  .join('\n');

// Returns the words, after asserting that one of the guides quotes them.
function quoted(words) {
  assert.ok(guides.includes(`"${words}"`), `no guide says "${words}"`);
  return words;
}

const press = (page, words) => pressAndArrive(page, quoted(words));
const tick = (page, words) => rules.tick(page, quoted(words));
const fillIn = (page, label, text) => browser.fillIn(page, quoted(label), text);

async function paste(page, label, text) {
  await fillIn(page, label, '');
  await page.keyboard.sendCharacter(text);
}

// Presses a button that first explains its effect, and then the button that confirms it.
async function confirm(page, words) {
  await press(page, words);
  await browser.press(page, `Yes: ${words}`);
}

// Waits for each of the texts, and saves the rectangle around their paragraphs, fields or cards.
// TITLE stands for the page's heading.
async function show(page, name, ...texts) {
  await page.bringToFront();
  const find = (text) => {
    if (text === null) return document.querySelector('h1');
    const found = [...document.querySelectorAll('main *')].findLast(
      (element) => element.checkVisibility() && element.innerText?.includes(text),
    );
    return found?.closest('.card, li') ?? found?.closest(':is(main, section, form, .stack) > *');
  };
  const parts = [];
  for (const text of texts) parts.push(await waitFor(page, `"${text}"`, find, text));
  await picture(parts, name);
}

async function chooseFile({ cluster }, page, button) {
  const file = path.join(cluster.directory, 'Accounts 2026.pdf');
  fs.writeFileSync(file, 'The accounts');
  const [chooser] = await Promise.all([page.waitForFileChooser(), press(page, button)]);
  await chooser.accept([file]);
}

async function openAccount(page) {
  await page.bringToFront();
  await page.locator('a.me').click();
  await sees(page, quoted('Your account'));
}

async function setUp({ chair }) {
  await chair.setViewport(DESK);
  await chair.emulateMediaFeatures([{ name: 'prefers-color-scheme', value: 'light' }]);
  await press(chair, 'Home');
  await press(chair, 'Name the group, and yourself');
  await fillIn(chair, 'Name of the group', CLUB);
  await press(chair, 'Save name and logo');
  await sees(chair, 'Your change is saved.');
  await press(chair, 'Home');
  await press(chair, 'Choose who may read');
  await confirm(chair, 'Let only members read');
  await sees(chair, 'Only members can read.');
  await press(chair, 'Home');
  await show(chair, 'start-checklist', 'Set up your group', 'Choose a constitution');
  await press(chair, 'Rules');
  await press(chair, 'Our name, logo and privacy');
  await fillIn(chair, 'Address of your privacy notice', 'https://example.org/privacy');
  await press(chair, 'Save the address');
  await sees(chair, 'Your change is saved.');
}

async function invite(group) {
  const { chair } = group;
  await press(chair, 'People');
  await press(chair, 'Invite');
  const lines = NAMES.map((name) => `${name}, ${name.split(' ')[0].toLowerCase()}@example.org`);
  await paste(chair, 'Names and email addresses', lines.join('\n'));
  await show(chair, 'invite-list', 'Names and email addresses', 'Invite 3 people as members');
  await press(chair, 'Invite 3 people as members');
  group.links = [];
  for (const name of NAMES) group.links.push(await linkIn(chair, `Link for ${name}`));
  await sees(chair, quoted('Links to hand over'));
  await show(chair, 'invite-links', 'Print as QR codes', 'Mira Novak', 'Omar Haddad');
  await press(chair, 'All handed over: forget these links');
  await press(chair, 'Yes, forget them');
  await sees(chair, 'Paste a list');
}

async function join(group) {
  const mira = await group.device(group.links[0], PHONE);
  await show(mira, 'members-join', 'Ada Lind', 'Join as Mira Novak', 'borrowing this device');
  await press(mira, 'Join as Mira Novak');
  await show(mira, 'members-way-back', 'Get back in next time', 'Go on without a way back');
  await press(mira, 'Get a recovery code instead');
  const code = await lettersIn(mira);
  await sees(mira, quoted('Mail it to myself'));
  await press(mira, 'I have kept it');
  await sees(mira, ', Mira Novak.');
  const omar = await group.device(group.links[1], PHONE);
  await browser.press(omar, 'Join as Omar Haddad');
  await press(omar, 'Go on without a way back');
  await press(omar, 'I accept that I may be locked out');
  Object.assign(group, { mira, omar, code });
}

async function vote({ chair, mira }) {
  await press(chair, 'Home');
  await press(chair, 'Open a first vote');
  await fillIn(chair, 'Question', ROOF);
  await confirm(chair, 'Open the vote');
  await show(mira, 'members-home', ', Mira Novak.', 'Read and vote');
  await press(mira, 'Read and vote');
  await tick(mira, 'Yes');
  await show(mira, 'members-ballot', 'Cast my vote: Yes', 'This vote is not secret.', TITLE);
  await press(mira, 'Cast my vote: Yes');
  await sees(mira, quoted('Your vote is in.'));
  await sees(mira, quoted('Download my receipt'));
  await press(mira, 'Change my vote');
  await sees(mira, 'Keep my present vote');
}

async function comeBack({ mira, site, code }) {
  await clearStorage(mira);
  await mira.goto(site);
  await press(mira, 'Sign in');
  await show(mira, 'sign-in', 'Sign in with a passkey', 'I lost access', TITLE);
  await press(mira, 'I have a recovery code');
  await fillIn(mira, 'Recovery code', code);
  await press(mira, 'Sign in with the code');
  await sees(mira, ', Mira Novak.');
  await openAccount(mira);
  for (const words of ['Devices', 'Getting back in', 'End my membership'])
    await sees(mira, quoted(words));
  await press(mira, 'Add a device');
  await linkIn(mira, 'Link for the new device');
}

async function delegate({ team, mira }) {
  const questions = [{ id: 'q', title: 'Shall we buy a trailer?', policy: 'simple-majority' }];
  const poll = { id: 'trailer', title: 'A trailer', open_for_ms: 86_400_000, questions };
  await team.submit('chair', 'poll.open', { ...poll, delegation: {} });
  await mira.reload();
  await press(mira, 'Let somebody vote for you');
  await fillIn(mira, 'Who votes for you', 'Omar');
  await browser.press(mira, 'Omar Haddad');
  await confirm(mira, 'Choose this proxy');
  await sees(mira, quoted('End this'));
}

async function manageMember({ chair }) {
  await press(chair, 'People');
  await browser.press(chair, 'Ben Okafor');
  await sees(chair, quoted('Send a new link'));
  await sees(chair, quoted('Take down the name'));
  await browser.choose(chair, quoted('Status'), 'suspended');
  await confirm(chair, 'Change the status');
  await chair.waitForSelector('.member-head ::-p-text(Suspended)');
  await press(chair, 'A stolen device or link');
  await confirm(chair, 'Shut this member out for good');
  await press(chair, 'People');
  await press(chair, 'Invite');
  await press(chair, 'Guard against stolen links');
  await sees(chair, quoted('Check every join'));
}

async function adopt({ chair }) {
  await press(chair, 'Home');
  await press(chair, 'Choose a constitution');
  await show(chair, 'start-templates', 'Start from the one', 'An open-source project', TITLE);
  await press(chair, 'A club with a board');
  await rules.answerClub(chair, ['Ada Lind', 'Mira Novak']);
  await press(chair, 'Review the draft');
  await press(chair, 'Read all the rules');
  await press(chair, 'Adopt these rules');
  await sees(chair, 'Version 1, in force');
}

async function changeRule({ chair }) {
  await press(chair, 'Rules');
  await press(chair, 'Propose a change');
  await sees(chair, 'Tap a marked word');
  await show(chair, 'start-rule', 'must confirm who is asking');
  await rules.editRule(chair, 'Board', '3 seats', () => browser.fillIn(chair, 'Number', '5'));
  await press(chair, 'Review the draft');
  await sees(chair, quoted('Propose this change'));
}

async function showAccounts(group) {
  const { chair, omar } = group;
  await press(chair, 'New');
  await press(chair, 'Make a proposal');
  await fillIn(chair, 'Title', 'Approve the accounts for 2026');
  await paste(
    chair,
    'What do you propose, and why?',
    'The board asks you to approve the accounts.',
  );
  await chair.keyboard.sendCharacter(ACCOUNTS);
  await chair.waitForSelector('.preview table');
  await press(chair, 'Add a document');
  await chooseFile(group, chair, 'Choose the file');
  await fillIn(chair, 'Address where members get it', 'https://cloud.example.org/s/abc');
  await show(chair, 'document-add', 'Accounts 2026.pdf', 'Insert the link', 'Add a document');
  await press(chair, 'Insert the link');
  await press(chair, 'Submit the proposal');
  await waitFor(chair, 'the proposal', () => location.pathname.startsWith('/proposals/'));
  await omar.goto(chair.url());
  await omar.waitForSelector('.markdown table');
  await picture(await omar.$$('.markdown > :first-child, .markdown table'), 'document-table');
  await chooseFile(group, omar, 'Check my copy');
  await sees(omar, quoted('Your copy is the file that was signed.'));
  await picture(await omar.$('.markdown > :last-child'), 'document-check');
}

async function takeDown({ chair, omar }) {
  const comment = 'Call the auditor at home: 555 0100.';
  await browser.fillIn(omar, 'Write a comment', comment);
  await browser.press(omar, 'Send');
  await sees(chair, comment);
  await sees(chair, quoted('Hide'));
  await (await chair.waitForSelector(`${COMMENT} ::-p-text(Take down)`)).press('Enter');
  await fillIn(chair, 'Anything to add?', 'A private phone number');
  await sees(chair, quoted('Why?'));
  await picture(await chair.$(COMMENT), 'take-down-form');
  await press(chair, 'Take it down for everybody');
  await sees(omar, '[taken down, no. 1]');
  await sees(omar, quoted('Why was this taken down?'));
  await picture(await omar.$(COMMENT), 'take-down-mark');
  await press(chair, 'Taken down');
  await show(chair, 'take-down-list', 'Who did it, and why', 'A private phone number');
  await confirm(chair, 'Show again');
  await sees(omar, comment);
  await fillIn(chair, 'Words that the texts contain', '555 0100');
  await press(chair, 'Find the texts');
  await sees(chair, comment);
}

async function recover({ chair, mira, omar, device }) {
  await press(chair, 'People');
  await browser.press(chair, 'Omar Haddad');
  await sees(chair, quoted('Has this member left?'));
  await press(chair, 'Has lost access');
  const phone = await device(await linkIn(chair, 'Link to get back in'), PHONE);
  await press(phone, 'Ask to get back in');
  const letters = await lettersIn(phone);
  await show(phone, 'recovery-letters', 'Send the officers this link', letters, 'Copy', TITLE);
  for (const officer of [chair, mira]) {
    await officer.goto(await linkIn(phone, 'Link for the officers'));
    await fillIn(officer, 'The 16 letters that you hear', letters);
    await press(officer, 'Confirm that this is Omar Haddad');
    await sees(officer, 'Withdraw my confirmation');
  }
  await sees(phone, 'The officers have confirmed.');
  await press(omar, 'Home');
  await press(omar, 'It wasn’t me');
  await press(omar, 'Stop it');
  await sees(phone, 'Your request was turned down or stopped.');
}

async function useOpenLink({ chair, device }) {
  await press(chair, 'People');
  await press(chair, 'Invite');
  await press(chair, 'A link for a web site or a poster');
  await press(chair, 'Make the link');
  const stranger = await device(await linkIn(chair, 'The open link'), PHONE);
  await browser.fillIn(stranger, 'Your name', 'Lena Berg');
  await browser.press(stranger, 'Ask to join');
  await press(chair, 'People');
  await sees(chair, quoted('Asking to join'));
  await press(chair, 'Let them apply');
  await press(stranger, 'Go on without a way back');
  await press(stranger, 'I accept that I may be locked out');
  await press(stranger, 'New');
  await sees(stranger, quoted('Apply for membership'));
}

test('the guides for members and officers', { timeout: 600_000 }, async (t) => {
  const group = await startGroup(t);
  const withChair = [setUp, invite, join, vote, comeBack, delegate, manageMember, adopt];
  const withConstitution = [changeRule, showAccounts, takeDown, recover, useOpenLink];
  for (const step of [...withChair, ...withConstitution]) await step(group);
  assert.deepEqual(group.faults(), []);
});
