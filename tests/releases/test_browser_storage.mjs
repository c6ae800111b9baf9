// Tests that today's pages go on with what the pages of a release have stored in a browser: the key,
// a receipt, the draft of a ballot, and links that were not handed over. `run --release` names it.
import assert from 'node:assert/strict';
import path from 'node:path';
import test from 'node:test';
import { binaryDirectory, Cluster } from '../process/support/cluster.mjs';
import {
  fieldOf,
  fillIn,
  launch,
  open,
  press,
  sees,
  signIn,
  waitFor,
} from '../web/support/browser.mjs';
import { linkIn } from '../web/support/people.mjs';

test('what a browser has stored', async (t) => {
  const cluster = await Cluster.start(t, 3, {
    web: true,
    programs: process.env.CONCLAVE_OLD_BIN_DIR,
  });
  const site = cluster.webUrl();
  const browser = await launch(t);
  for (const poll of ['lunch', 'dinner'])
    await cluster.json([
      'poll',
      'open',
      poll,
      '--title',
      poll,
      '--for',
      '1h',
      '--question',
      'q,title=Shall we?',
    ]);

  const before = await open(browser, site);
  const choose = async (poll, label) => {
    await before.goto(`${site}/polls/${poll}`);
    await (await fieldOf(before, label)).focus();
    await before.keyboard.press('Space');
  };
  await signIn(before, site, path.join(cluster.data, 'chair.key'));
  await choose('lunch', 'Yes');
  await press(before, 'Cast my vote: Yes');
  await sees(before, 'Your receipt proves');
  await choose('dinner', 'No');
  await press(before, 'Add a reason');
  await (
    await waitFor(before, 'the reason', () => globalThis.document.querySelector('form textarea'))
  ).type('Too late.');
  await waitFor(before, 'the stored draft', () =>
    JSON.stringify(globalThis.localStorage).includes('Too late.'),
  );
  await before.goto(`${site}/people/invite`);
  await fillIn(before, 'Names and email addresses', 'Mira');
  await press(before, 'Invite 1 person as a member');
  const link = await linkIn(before, 'Link for Mira');
  await before.close();

  await cluster.local('down');
  cluster.programs = binaryDirectory;
  await cluster.local('up');

  const page = await open(browser, `${site}/people/invite`);
  assert.equal(await linkIn(page, 'Link for Mira'), link);
  await page.goto(`${site}/verify`);
  await (
    await waitFor(page, 'the stored receipt', () =>
      globalThis.document.querySelector('main li button'),
    )
  ).click();
  await sees(page, 'The ballot was signed with the key in this browser.');
  await page.goto(`${site}/polls/dinner`);
  await press(page, 'Cast my vote: No');
  await sees(page, 'Your vote is in.');
  const [{ a, why }] = (await cluster.json(['ballot', 'show', 'dinner', 'chair'])).answers;
  assert.deepEqual([a, why], ['no', 'Too late.']);
  assert.deepEqual(page.faults, []);
});
