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

async function upgrade(cluster) {
  await cluster.local('down');
  cluster.programs = binaryDirectory;
  await cluster.local('up');
}

async function openReceipt(page, site) {
  await page.goto(`${site}/verify`);
  const button = await waitFor(page, 'the stored receipt', () =>
    globalThis.document.querySelector('main li button'),
  );
  await button.click();
}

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

  await upgrade(cluster);

  const page = await open(browser, `${site}/people/invite`);
  assert.equal(await linkIn(page, 'Link for Mira'), link);
  await openReceipt(page, site);
  await sees(page, 'The ballot was signed with the key in this browser.');
  await page.goto(`${site}/polls/dinner`);
  await press(page, 'Cast my vote: No');
  await sees(page, 'Your vote is in.');
  const [{ a, why }] = (await cluster.json(['ballot', 'show', 'dinner', 'chair'])).answers;
  assert.deepEqual([a, why], ['no', 'Too late.']);
  assert.deepEqual(page.faults, []);
});

async function vote(page, answer) {
  await (await fieldOf(page, answer)).evaluate((field) => field.click());
  await press(page, `Cast my vote: ${answer}`);
  await sees(page, 'Your receipt proves');
}

if (Number(process.env.CONCLAVE_OLD_VERSION) >= 6) {
  test('a shared browser has both members, their languages, and the trust anchor', async (t) => {
    const programs = process.env.CONCLAVE_OLD_BIN_DIR;
    const cluster = await Cluster.start(t, 3, { web: true, programs });
    const site = cluster.webUrl();
    const browser = await launch(t);
    const invite = async (name) =>
      (await cluster.json(['invite', '--name', name, '--id', name.toLowerCase(), '--site', site]))
        .items[0].link;
    const links = [await invite('Anna'), await invite('Bert')];
    await cluster.json('poll open tea --title Tea --for 1h --question q,title=Tea?'.split(' '));

    const anna = await open(browser, links[0]);
    await press(anna, 'Join as Anna');
    await vote(anna, 'Yes');
    const anchor = await waitFor(anna, 'the anchor', () =>
      Object.keys(globalThis.localStorage).find((name) => name.includes('anchor')),
    ).then((handle) => handle.jsonValue());
    await anna.close();
    const bert = await open(browser, links[1]);
    await sees(bert, 'both stay signed in');
    await bert.select('select.language', 'de');
    await press(bert, 'Als Bert beitreten');
    await sees(bert, 'Ich bin Anna');
    await bert.close();

    await upgrade(cluster);

    const page = await open(browser, `${site}/polls/tea`);
    await press(page, 'Ich bin Anna');
    await sees(page, 'Signed in as Anna');
    await openReceipt(page, site);
    await sees(page, 'The ballot was signed with the key in this browser.');
    await page.goto(`${site}/polls/tea`);
    await press(page, 'I’m Bert');
    await sees(page, 'Ich bin Anna');
    await page.select('select.language', 'en');
    await sees(page, 'You vote as Bert.');
    await vote(page, 'No');
    const { items } = await cluster.json(['ballot', 'list', 'tea']);
    assert.deepEqual(
      items.map(({ member, answers }) => `${member} ${answers[0].a}`),
      ['anna yes', 'bert no'],
    );

    // The checks above have used the release's anchor, because a damaged one in its place fails them.
    await page.evaluate((name) => globalThis.localStorage.setItem(name, '"damaged"'), anchor);
    await openReceipt(page, site);
    await sees(page, 'Not proven:');
    assert.deepEqual(page.faults, []);
  });
}
