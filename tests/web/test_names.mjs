// Tests in the pages: ids in another letter case, warnings about mentions and titles, and reports by the reader's calendar.
import assert from 'node:assert/strict';
import test from 'node:test';
import { Cluster } from '../process/support/cluster.mjs';
import { fieldOf, fillIn, launch, open, press, sees, signIn } from './support/browser.mjs';
import { Team } from './support/world.mjs';

test('names and days are those that the reader means', { timeout: 300_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const team = new Team(cluster.data, cluster.portBase + 101);
  for (const id of ['Bob', 'pell', 'Pell']) await team.admit(id);
  for (const [id, name] of [['m-1', 'Ada Lind'], ['m-2', 'ada  Lind']]) await team.admit(id, { name });
  await team.submit('m-2', 'proposal.submit', { id: 'P-2', title: 'Cake', body: 'Cake for all' });
  await team.submit('chair', 'proposal.submit', { id: 'P-1', title: 'Tea', body: 'Tea for all' });
  team.close();
  const site = cluster.webUrl();
  const get = async (path) => (await fetch(`${site}/api/v1/${path}`)).json();
  const page = await open(await launch(t), site);
  await signIn(page, site, team.keyFile('chair'));

  await t.test('a mention that reaches nobody gets a warning', async () => {
    await page.goto(`${site}/proposals/P-1`);
    await fillIn(page, 'Write a comment', 'Ask @bob, @bobby or @PELL about it');
    await press(page, 'Send');
    await sees(page, '@bobby reaches nobody: no member has this id.');
    await sees(page, '@PELL reaches nobody: it is ambiguous, so write Pell or pell.');
    assert.deepEqual((await get('todo?member=Bob')).items.map(({ kind }) => kind), ['mention']);
    await press(page, 'Edit');
    await fillIn(page, 'Your text', 'Ask @all about it');
    await press(page, 'Save');
    await sees(page, '@all reaches nobody');
  });

  await t.test('a delegate and a page are found in any case', async () => {
    await page.goto(`${site}/account`);
    await press(page, 'Let somebody vote for you');
    await fillIn(page, 'Who votes for you', 'PELL');
    await page.waitForFunction(() => document.querySelectorAll('.picks button').length === 2);
    await fillIn(page, 'Who votes for you', 'BOB');
    await press(page, 'Bob');
    await press(page, 'Choose this proxy');
    await sees(page, 'What you sign');
    await press(page, 'Yes: Choose this proxy');
    await sees(page, 'Bob votes for you.');
    await page.goto(`${site}/members/bob`);
    await page.waitForFunction(() => location.pathname === '/members/Bob');
  });

  await t.test('the owner of a task is found in any case', async () => {
    await page.goto(`${site}/proposals/P-1`);
    await press(page, 'Add a task');
    await fillIn(page, 'What is to be done?', 'Buy tea');
    await fillIn(page, 'Who does it?', 'bob');
    await (await page.waitForSelector('.picks button')).click();
    await press(page, 'Add the task');
    await sees(page, 'Finish or change');
    assert.equal((await get('tasks/1')).owner, 'Bob');
  });

  await t.test('two options with one title get a warning', async () => {
    await page.goto(`${site}/chair/open-poll`);
    await press(page, 'Other ways to count');
    await (await fieldOf(page, 'How it is decided')).select('approval');
    await fillIn(page, 'Options', 'Coffee\nTEA');
    await press(page, 'Add proposals as options');
    await (await fieldOf(page, 'Tea')).click();
    await sees(page, 'Two options have the title “TEA”');
  });

  await t.test('equal names show when their bearers joined', async () => {
    await page.goto(`${site}/proposals/P-2`);
    await page.waitForFunction(() => /ada Lind \(joined [^)]*\d{4}[^)]*\) proposed this/.test(document.body.innerText));
  });

  await t.test('a report has the days of the reader', async () => {
    for (const zone of ['Pacific/Auckland', 'America/Los_Angeles', 'Asia/Calcutta']) {
      await page.emulateTimezone(zone);
      await page.goto(`${site}/reports?period=2026-W43`);
      await page.waitForFunction(() => /^(19 Oct 2026 to 25 Oct 2026|Oct 19, 2026 to Oct 25, 2026)$/m.test(document.body.innerText));
      await page.goto(`${site}/reports?period=all`);
      await sees(page, 'Days are those of the time zone');
      assert.doesNotMatch(await page.evaluate(() => document.body.innerText), /\b19(69|70)\b/);
    }
    const { period, activity } = await get('reports?period=2026-W43&zone=Europe/Berlin');
    assert.deepEqual(period, { name: 'week', since: Date.parse('2026-10-19T00:00+02:00'), until: Date.parse('2026-10-26T00:00+01:00'), zone: 'Europe/Berlin' });
    assert.equal(activity[6].since, Date.parse('2026-10-25T00:00+02:00'));
    assert.deepEqual((await get('reports?period=2026-W43')).period, { name: 'week', since: Date.parse('2026-10-19'), until: Date.parse('2026-10-26') });
    assert.equal((await get('reports?zone=Europe/Berln')).status, 400);
  });
});
