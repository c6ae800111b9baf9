// People are told what is kept before they join.
import assert from 'node:assert/strict';
import test from 'node:test';
import { catalogueOf, languages } from '../../tools/conclave-web/pages/sentences.mjs';
import { fillIn, press, sees, signIn, waitFor } from './support/browser.mjs';
import { faultsOf } from './support/looks.mjs';
import { startMail } from './support/mail.mjs';
import { startGroup, textOf } from './support/people.mjs';

const PHONE = { width: 390 };
const ADDRESS = 'https://example.org/erkl%C3%A4rung?page=3';
const KEPT = 'Your name, your texts and your votes stay on our record for good.';

const looks = async (page, name) =>
  assert.deepEqual(await faultsOf(page, `privacy-${name}`, [[390, 'light']]), []);

const linksToNotice = (page, label) =>
  waitFor(
    page,
    `the link "${label}"`,
    (text, address) =>
      [...document.links].some(({ innerText, href }) => innerText === text && href === address),
    label,
    ADDRESS,
  );

test('the privacy notice, and what is kept', async (t) => {
  const { cluster, team, site, chair, device, faults } = await startGroup(t);
  const relay = await startMail(t, cluster);
  const invite = async (name, ...options) => {
    const address = `${name.toLowerCase()}@example.org`;
    await cluster.json([
      'invite',
      '--name',
      name,
      '--mail',
      address,
      '--site',
      cluster.webUrl(),
      ...options,
    ]);
    return relay.next(address, /invites you/);
  };

  await t.test('an invitee learns what is kept, also if the group has no notice', async () => {
    const { links, text } = await invite('Noor');
    assert.doesNotMatch(text, /handles your data/);
    const page = await device(links[0], PHONE);
    await sees(page, `${KEPT} Anybody can read them`);
    assert.doesNotMatch(await textOf(page), /Privacy notice/);
  });

  await t.test('an address that is not https is refused, and a login is never sent', async () => {
    for (const privacy of ['http://example.org', 'https://ada:hunter2@example.org'])
      await assert.rejects(
        cluster.json(['cluster', 'describe', '--privacy', privacy]),
        /--privacy: give an address such as https:/,
      );
    await chair.goto(site);
    await press(chair, 'Link your privacy notice');
    await fillIn(chair, 'Address of your privacy notice', 'https://ada:hunter2@example.org');
    await press(chair, 'Save the address');
    await sees(chair, 'Please enter an address that begins with https://');
    assert.equal((await cluster.json(['cluster', 'show'])).counts.refused, '0');
    await assert.rejects(
      team.submit('chair', 'cluster.describe', { privacy: 'http://example.org' }),
      /privacy is not an address such as https:/,
    );
  });

  await t.test('the founder sets it, and a visitor finds it in each language', async () => {
    await fillIn(chair, 'Address of your privacy notice', 'https://example.org/erklärung?page=3');
    await press(chair, 'Save the address');
    await sees(chair, 'Your change is saved.');
    await looks(chair, 'settings');
    await chair.goto(site);
    await waitFor(chair, 'the step as done', () =>
      document.querySelector('li:has(a[href$="#privacy"]) .tag'),
    );
    await looks(chair, 'first-steps');
    await team.submit('chair', 'cluster.set', { reads: 'members' });
    const page = await device('/', PHONE);
    await sees(page, 'Only members can read here.');
    for (const language of ['en', ...languages()]) {
      const label =
        language === 'en' ? 'Privacy notice' : catalogueOf(language).get('Privacy notice');
      await page.waitForSelector('select.language');
      if (language !== 'en')
        await Promise.all([page.waitForNavigation(), page.select('select.language', language)]);
      for (const address of ['/', '/people', '/sign-in', '/join', '/lost']) {
        await page.goto(site + address);
        await linksToNotice(page, label);
      }
    }
  });

  await t.test('the invitation has it, and so has the form of an application', async () => {
    await team.submit('chair', 'cluster.set', { reads: 'public' }); // this mailer has no key
    const { links, text } = await invite('Lea', '--status', 'applicant');
    assert.ok(text.includes(`handles your data:\n${ADDRESS}\n`), text);
    await team.submit('chair', 'cluster.set', { reads: 'members' });
    const page = await device(links[0], PHONE);
    await sees(page, `${KEPT} Members, applicants and admitted readers can read them`);
    await linksToNotice(page, 'Privacy notice');
    await looks(page, 'join');
    await team.admit('ole', { kind: 'person', status: 'applicant' });
    const applicant = await device('/account', PHONE);
    await signIn(applicant, site, team.keyFile('ole'));
    await applicant.goto(`${site}/submit`);
    await sees(applicant, KEPT);
  });

  await t.test('an empty address removes it', async () => {
    await cluster.json(['cluster', 'describe', '--privacy', '']);
    assert.equal((await cluster.json(['cluster', 'show'])).privacy, undefined);
  });
  assert.deepEqual(faults(), []);
});
