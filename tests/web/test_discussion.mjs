// Tests a proposal from its submission to an answered question, with two people in their browsers.
import assert from 'node:assert/strict';
import path from 'node:path';
import test from 'node:test';
import { Cluster } from '../process/support/cluster.mjs';
import { launch, open, shows, signIn, waitFor } from './support/browser.mjs';
import { fill, Team } from './support/world.mjs';

// Finds and clicks the button, link or choice with this text in one step. A mouse could miss it, because news from the other person moves it.
const press = (page, text) => waitFor(page, `the control "${text}"`, (wanted) => {
  const found = [...document.querySelectorAll('a, button, label')]
    .find((element) => element.checkVisibility() && !element.disabled && element.innerText.trim().split('\n')[0] === wanted);
  found?.click();
  return found;
}, text);
const type = async (page, label, text) => (await page.waitForSelector(`::-p-aria([name="${label}"][role="textbox"])`)).type(text);

test('people submit, review, revise and discuss a proposal', { timeout: 300_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  (await fill(cluster.data, cluster.portBase + 101)).close();
  const browser = await launch(t);
  const site = cluster.webUrl();
  const visit = async (member) => {
    const page = await open(await browser.createBrowserContext(), site);
    await signIn(page, site, path.join(cluster.data, `${member}.key`));
    return page;
  };
  const [mia, ada] = [await visit('mia'), await visit('ada')];

  // A missing value is reported at its field, and a draft survives a reload.
  await mia.goto(`${site}/submit`);
  await type(mia, 'What do you propose, and why?', 'We meet in the old room.');
  await press(mia, 'Submit the proposal');
  await shows(mia, 'Give it a title.');
  await mia.reload();
  await type(mia, 'Title', 'A room for us');
  await mia.type('[name=category]', 'collaboration');
  await press(mia, 'Submit the proposal');
  await shows(mia, 'We meet in the old room.');
  await shows(mia, 'This needs 1 more approval. We are waiting for chair or Ada Lind.');
  assert.equal(new URL(mia.url()).pathname, '/proposals/H-005'); // H-004 is the last one in support/world.mjs

  // An objection needs a reason. It returns the proposal to its author, whose page shows it at once.
  await ada.goto(`${site}/proposals/H-005`);
  await press(ada, 'I object');
  await press(ada, 'Send the review');
  await shows(ada, 'Say why you object');
  await type(ada, 'Your reason', 'It is too cold there.');
  await press(ada, 'Send the review');
  await shows(mia, 'It is too cold there.');
  await ada.goto(`${site}/proposals`);
  await shows(mia, 'Your proposal came back for revision');
  await press(mia, 'Revise');
  await type(mia, 'What do you propose, and why?', ' It gets a heater.');
  await press(mia, 'Save the revision');
  await shows(mia, 'Version 2');

  // When ada returns to the proposal, the page can show her which words have changed.
  await press(ada, 'A room for us');
  await press(ada, 'See what changed');
  assert.match(await (await ada.waitForSelector('.diff ins')).evaluate((element) => element.textContent), /It gets a heater\./);

  // ada asks a question, mia answers it in the other browser, and ada resolves it.
  await press(ada, 'Question');
  await type(ada, 'Write a comment', 'Does @Men');
  await ada.waitForSelector('.found [role=option]');
  await ada.keyboard.press('Enter');
  await ada.keyboard.type('agree? @mia, who pays for it?');
  assert.equal(await ada.$eval('.compose textarea', ({ value }) => value), 'Does @Ravi Menon agree? @mia, who pays for it?');
  await press(ada, 'Send');
  await shows(mia, 'Does @Ravi Menon agree? @Mia, who pays for it?');
  const { items: [question] } = await (await fetch(`${site}/api/v1/comments?on=proposal/H-005`)).json();
  assert.equal(question.body, 'Does @ravi agree? @mia, who pays for it?');
  await press(mia, 'Reply');
  await type(mia, 'Your reply to Ada Lind', '<b>We all</b> do.');
  await press(mia, 'Send');
  await shows(ada, '<b>We all</b> do.');
  await press(ada, 'Resolve');
  await shows(mia, 'Resolved by Ada Lind');
  assert.deepEqual([mia.faults, ada.faults], [[], []]);
});

test('a proposal says where it stands, and who is awaited', { timeout: 300_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  const steps = [{ name: 'review', kind: 'review', by: 'chair', approvals: 1, within: 86_400_000 }, { name: 'vote', kind: 'vote', policy: 'simple-majority', open_for: 86_400_000 }];
  await team.submit('chair', 'track.put', { id: 'checked', track: { title: 'Checked', categories: ['money'], steps } });
  const site = cluster.webUrl();
  const page = await open(await launch(t), site, { width: 390 });
  await signIn(page, site, team.keyFile('chair'));

  await t.test('the only chair is told beforehand that authors cannot review', async () => {
    await page.goto(`${site}/submit`);
    await type(page, 'Title', 'Rainwater');
    await type(page, 'What do you propose, and why?', 'Tanks.');
    await page.type('[name=category]', 'money');
    await shows(page, 'You cannot review your own proposal. It would be held up here until there is 1 more reviewer.');
    await press(page, 'Submit the proposal');
    await shows(page, 'This needs 1 more reviewer. Authors cannot review their own proposals.');
  });

  await t.test('a review that has enough reviewers again names them', async () => {
    await page.reload(); // so that no request that the submission caused is pending
    await shows(page, 'This needs 1 more reviewer.');
    await team.admit('m-ben', { name: 'Ben Sample', roles: ['chair'] });
    await shows(page, 'This needs 1 more approval. We are waiting for Ben Sample.');
  });

  await t.test('steps and status come before a long text', async () => {
    await team.submit('chair', 'proposal.revise', { id: 'P-001', body: 'We buy tanks.\n\n'.repeat(300) });
    await shows(page, 'We buy tanks.');
    const bottoms = await page.$$eval('.steps, .status', (parts) => parts.map((part) => part.getBoundingClientRect().bottom + scrollY));
    assert.deepEqual(bottoms.map((bottom) => bottom < 800), [true, true]);
    assert.equal(await page.$eval('.steps [aria-current]', (step) => step.innerText), 'Review');
  });
  assert.deepEqual(page.faults, []);
});
