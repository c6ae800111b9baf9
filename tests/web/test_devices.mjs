// Tests shared and borrowed devices, hidden ballots without a connection, and expired invitations.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { keyOf } from '../chaos/lib/rpc.mjs';
import { Cluster, until } from '../process/support/cluster.mjs';
import { fieldOf, fillIn, launch, open, press, sees, signIn, waitFor } from './support/browser.mjs';
import { HiddenPolls } from './support/hidden.mjs';
import { faultsOf } from './support/looks.mjs';
import { clientModule } from './support/page_module.mjs';
import { lettersIn, storedIn, textOf } from './support/people.mjs';
import { assertPlainPage } from './support/plain_words.mjs';
import { Team } from './support/world.mjs';

const { agreementOf } = await clientModule('enrol.ts');
const { keyOfSecret, keyOfSeed, newDeviceKey, newSeed } = await clientModule('key_seed.ts');
const { codeOf, newSecret } = await clientModule('letters.ts');

const pick = async (page, label) => (await fieldOf(page, label)).evaluate((field) => field.click());

async function look(page, name) {
  await assertPlainPage(page);
  assert.deepEqual(await faultsOf(page, name, [[390, 'light']]), []);
}

async function invite({ team, site }, id, name, more) {
  const secret = newSecret();
  const link = Buffer.from((await keyOfSecret('link', secret)).publicKey);
  await team.submit('chair', 'member.invite', { people: [{ id, name, link }], ...more });
  return `${site}/join#${Buffer.from(secret).toString('base64url')}`;
}

async function vote(page, answer) {
  await pick(page, answer);
  await press(page, `Cast my vote: ${answer}`);
  await sees(page, 'Your receipt proves');
}

const answerOf = async ({ cluster }, member) =>
  (await cluster.json(['ballot', 'list', 'lunch'])).items.find((each) => each.member === member)
    ?.answers[0].a;

const devicesOf = async ({ cluster }, id) =>
  (await cluster.json(['member', 'show', id])).keys.filter((key) => key.until === null);

// Leaves the storage as release 432eb99b has it: one key, and no trace of whose the values are.
const storeAsReleased = (page) =>
  page.evaluate(async () => {
    const result = (request) =>
      new Promise((resolve) => {
        request.onsuccess = () => resolve(request.result);
      });
    const database = await result(indexedDB.open('conclave'));
    const transaction = database.transaction('identities', 'readwrite');
    const store = transaction.objectStore('identities');
    store.put(await result(store.get('current anna')), 'current');
    store.delete('current anna');
    await new Promise((resolve) => {
      transaction.oncomplete = resolve;
    });
    sessionStorage.clear();
    localStorage.clear();
    localStorage['conclave-comment poll/lunch  '] = '{"text":"Private thought","kind":"comment"}';
  });

const hasThought = () =>
  [...document.querySelectorAll('textarea')].some(({ value }) => value === 'Private thought');

// Chromium ends its offline mode while a page unloads, so that a last retry could get through.
async function leaveOffline(page) {
  await page.evaluate(() => {
    globalThis.fetch = () => Promise.reject(new TypeError('Failed to fetch'));
  });
  await page.goto('about:blank');
}

// Bert votes without a connection and closes his tab. Anna's tab was open meanwhile, or opens later.
async function leaveQueued({ site, polls }, anna) {
  await polls.open('gate', 'A new gate?');
  for (const id of ['gate', 'secret']) {
    const staysOpen = id === 'gate';
    await (staysOpen ? anna.setOfflineMode(true) : anna.goto('about:blank'));
    const bert = await open(anna.browserContext(), `${site}/polls/${id}`);
    await press(bert, 'I’m Bert Berg');
    await sees(bert, 'You vote as Bert Berg.');
    await pick(bert, 'No');
    await bert.setOfflineMode(true);
    await press(bert, 'Cast my vote: No');
    await sees(bert, 'it goes on when you return');
    const name = `conclave-ballot bert ${id}`;
    assert.ok(await bert.evaluate((key) => localStorage[key], name));
    await leaveOffline(bert);
    await bert.close();
    const ballots = async () => (await polls.get(`polls/${id}/ballots`)).items;
    assert.deepEqual(await ballots(), []);

    await (staysOpen ? anna.setOfflineMode(false) : anna.goto(site));
    await sees(anna, 'Signed in as Anna Berg');
    await waitFor(anna, 'an empty queue', (key) => !localStorage[key], name);
    assert.deepEqual(
      (await ballots()).map(({ member, ballot, answers }) => [member, ballot, answers[0]?.a]),
      [['bert', '1', id === 'gate' ? 'no' : undefined]],
    );
  }
}

async function share(world) {
  const { site, links, browser } = world;
  const tablet = await browser.createBrowserContext();
  const anna = await open(tablet, links.anna);
  await press(anna, 'Join as Anna Berg');
  await sees(anna, 'You vote as Anna Berg.');
  await storeAsReleased(anna);
  await anna.goto(`${site}/polls/lunch`);
  await waitFor(anna, 'her draft', hasThought);
  await pick(anna, 'Yes');

  const bert = await open(tablet, links.bert);
  await sees(bert, 'both stay signed in');
  await look(bert, 'second-invitation');
  await bert.select('select.language', 'de');
  await press(bert, 'Als Bert Berg beitreten');
  await sees(bert, 'Ich bin Anna Berg');

  await sees(anna, 'I’m Bert Berg');
  await look(anna, 'shared-ballot');
  await waitFor(anna, 'her name stays in view', () => {
    scrollTo(0, 400);
    return document.elementFromPoint(195, 20).closest('.acting');
  });
  await press(anna, 'Cast my vote: Yes');
  await sees(anna, 'Your receipt proves');
  assert.deepEqual(
    [await answerOf(world, 'anna'), await answerOf(world, 'bert')],
    ['yes', undefined],
  );

  const mailed = await open(tablet, `${site}/polls/lunch`);
  await press(mailed, 'Ich bin Anna Berg');
  await waitFor(mailed, 'her draft', hasThought);
  await press(mailed, 'I’m Bert Berg');
  await sees(mailed, 'Ich bin Anna Berg');
  await mailed.select('select.language', 'en');
  await sees(mailed, 'You vote as Bert Berg.');
  await mailed.waitForSelector('textarea');
  assert.equal(await mailed.evaluate(hasThought), false);
  await vote(mailed, 'No');
  assert.deepEqual([await answerOf(world, 'anna'), await answerOf(world, 'bert')], ['yes', 'no']);
  await mailed.goto(`${site}/verify`);
  await sees(mailed, 'A longer lunch? Bert Berg');
  assert.doesNotMatch(await textOf(mailed), /lunch\? Anna/);

  await bert.close();
  await mailed.close();
  await leaveQueued(world, anna);

  await anna.goto(`${site}/account`);
  await press(anna, 'Sign out');
  await press(anna, 'Sign out of this browser');
  await sees(anna, 'Welcome back.');
  await anna.goto(`${site}/polls/lunch`);
  await sees(anna, 'Who are you?');
  await look(anna, 'who');
  await tablet.close();
}

async function borrow(page, code) {
  await press(page, 'Somebody else');
  await press(page, 'I’m borrowing this device');
  await fillIn(page, 'Recovery code', code);
  await press(page, 'Sign in for now');
}

async function lend(world) {
  const { site, links, owner: page, team } = world;
  const GUEST = 'Greta Gast, on a borrowed device';
  await page.goto(links.greta);
  await press(page, 'I’m borrowing this device');
  const code = await lettersIn(page);
  await look(page, 'borrowed-join');
  await press(page, 'I have written it down: join');
  await sees(page, GUEST);
  await vote(page, 'Yes');
  await look(page, 'borrowed-vote');
  await sees(await open(world.browser, `${site}/polls/lunch`), 'Who are you?');
  await press(page, 'Done');
  await sees(page, 'Who are you?');
  assert.equal(await answerOf(world, 'greta'), 'yes');

  const phone = await open(await world.browser.createBrowserContext(), `${site}/sign-in`);
  await press(phone, 'I have a recovery code');
  await fillIn(phone, 'Recovery code', code);
  await press(phone, 'Sign in with the code');
  await sees(phone, 'Signed in as Greta Gast');
  await until('only the phone', async () => (await devicesOf(world, 'greta')).length === 1);
  await phone.close();
  const devices = await devicesOf(world, 'greta');

  await team.submit('chair', 'meeting.call', {
    id: 'spring',
    title: 'Spring',
    at: Date.now() + 5000,
    for_ms: 3_600_000,
  });
  await page.goto(`${site}/polls/secret`);
  await borrow(page, code);
  await press(page, 'I am not at the meeting');
  await pick(page, 'No');
  await page.setOfflineMode(true);
  await press(page, 'Cast my vote: No');
  await sees(page, 'This page keeps sending it. Keep it open.');
  await press(page, 'Done');
  await sees(page, 'or it may be lost');
  assert.doesNotMatch(await storedIn(page), /greta/i);
  await page.setOfflineMode(false);
  await sees(page, 'Your receipt proves');

  await page.goto(`${site}/meetings/spring`); // without "Done"
  await borrow(page, code);
  await press(page, 'I am not at the meeting'); // so she has no PIN, and idling signs her out
  await sees(page, 'Who is here');
  await press(page, 'I am here');
  await sees(page, 'You are present');
  await page.evaluate(() => {
    const { now } = Date;
    Date.now = () => now() + 11 * 60_000;
  });
  await press(page, 'I’m Olga Owner');
  await sees(page, 'Signed in as Olga Owner');
  assert.doesNotMatch(await storedIn(page), /greta/i);
  assert.deepEqual(await devicesOf(world, 'greta'), devices);
}

async function displaceNothing(world) {
  const { owner: page, site, team } = world;
  await page.goto(`${site}/account`);
  await press(page, 'Get a recovery code');
  const code = await lettersIn(page);
  for (let count = 1; count < 16; count++) {
    const pair = await newDeviceKey();
    const proof = await agreementOf({ ...pair, member: 'olga' }, team.cluster.toString('hex'));
    await team.submit('olga', 'member.add-key', {
      key: Buffer.from(pair.publicKey),
      proof: Buffer.from(proof),
    });
  }
  const devices = await devicesOf(world, 'olga');
  await page.goto(`${site}/polls/lunch`);
  await press(page, 'Not you?');
  await borrow(page, code);
  await sees(page, 'Your account has no room for another device.');
  await look(page, 'borrow');
  assert.deepEqual(await devicesOf(world, 'olga'), devices);
}

async function forgetOften(world) {
  const { site, team, browser } = world;
  const add = async (pair, more) => {
    const proof = await agreementOf({ ...pair, member: 'sam' }, team.cluster.toString('hex'));
    const key = Buffer.from(pair.publicKey);
    await team.submit('sam', 'member.add-key', { key, proof: Buffer.from(proof), ...more });
  };
  const keys = async () => (await devicesOf(world, 'sam')).map(({ key }) => key);
  const secret = newSecret();
  await add(await keyOfSecret('code', secret), { spare: 'code' });
  const seeds = Array.from({ length: 13 }, newSeed);
  for (const seed of seeds) await add(await keyOfSeed(seed), { name: 'Chrome on Linux' });
  await team.submit(
    'sam',
    'member.subscribe',
    { hash: Buffer.alloc(32, 1) },
    keyOf(Buffer.from(seeds[2])),
  );
  const before = await keys();
  const phone = await open(await browser.createBrowserContext(), `${site}/sign-in`);
  await press(phone, 'I have a recovery code');
  await fillIn(phone, 'Recovery code', await codeOf(secret));
  await press(phone, 'Sign in with the code');
  await sees(phone, 'Signed in as Sam Seldom');
  await until('twelve devices', async () => (await keys()).length === 12);
  const [keyFile, oldest, , subscriber, , , ...newer] = before;
  assert.deepEqual((await keys()).slice(0, 11), [keyFile, oldest, subscriber, ...newer]);
  assert.equal((await world.cluster.json(['member', 'show', 'sam'])).subscription.key, subscriber);
  await phone.close();
}

async function shareAddress({ browser, site, team }) {
  const page = await open(await browser.createBrowserContext(), site);
  await signIn(page, site, team.keyFile('sam'));
  await page.evaluateOnNewDocument(() => {
    const { fetch } = globalThis;
    const refused = new Set();
    globalThis.fetch = async (address, options) =>
      address.includes('/api/v1/polls/') && !refused.has(address) && refused.add(address)
        ? Response.json({ code: 'rate_limited' }, { status: 429 })
        : fetch(address, options);
  });
  await page.goto(`${site}/polls/lunch`);
  await vote(page, 'No');
}

async function voteOffline({ owner: page, site, polls }) {
  for (const id of ['sealed', 'secret']) {
    await page.goto(`${site}/polls/${id}`);
    await pick(page, 'Abstain');
    await page.setOfflineMode(true);
    await press(page, 'Cast my vote: Abstain');
    await sees(page, 'it goes on when you return');
    assert.doesNotMatch(await storedIn(page), /abstain/);
    await leaveOffline(page);
    await page.setOfflineMode(false);
    await page.goto(site);
    await until('the ballot', () => polls.get(`polls/${id}/ballots/olga`));
  }
}

async function joinLate(world) {
  const { cluster, browser, site, owner, links } = world;
  const file = path.join(cluster.directory, 'club.yaml');
  await cluster.json(['constitution', 'new', file, '--template', 'club']);
  fs.writeFileSync(
    file,
    fs.readFileSync(file, 'utf8').replace('initial: []', 'initial: [chair, olga]'),
  );
  await cluster.json(['constitution', 'apply', file, '--yes']);
  const page = await open(await browser.createBrowserContext(), `${site}/lost`);
  for (const text of ['2 officers confirm', 'Who can do this: Board.', 'The wait is 7 days'])
    await sees(page, text);
  await look(page, 'lost');
  const confirm = async (name, letters) => {
    await owner.goto(site);
    await press(owner, name);
    await fillIn(owner, 'The 16 letters that you hear', letters);
    await press(owner, `Confirm that this is ${name}`);
    await waitFor(owner, 'the join', () => !document.body.innerText.includes('The 16 letters'));
  };

  await until('the links expire', () => Date.now() > world.until);
  await page.goto(links.lars);
  await sees(page, 'This invitation has expired, but you can still join.');
  await look(page, 'expired');
  await press(page, 'Join as Lars Late');
  await sees(page, 'other than Zora Founder');
  const letters = await lettersIn(page);
  await page.goto('about:blank');
  await confirm('Lars Late', letters);
  await page.goto(site);
  await sees(page, 'Signed in as Lars Late');

  await page.goto(links.lena);
  await press(page, 'I’m borrowing this device');
  const code = await lettersIn(page);
  await press(page, 'I have written it down: join');
  await sees(page, 'read these letters');
  await confirm('Lena Late', /letters: ([^.]+)/.exec(await textOf(page))[1]);
  await page.goto(`${site}/polls/lunch`);
  await press(page, 'Not you?');
  await borrow(page, code);
  await sees(page, 'You vote as Lena Late.');
  await vote(page, 'Yes');
}

test('no vote is lost with a device', { timeout: 900_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true, trustees: true });
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  await team.submit('chair', 'member.rename', { name: 'Zora Founder' });
  await team.admit('sam', { name: 'Sam Seldom', kind: 'person' });
  await team.admit('olga', { name: 'Olga Owner', kind: 'person' });
  const [site, polls, browser] = [
    cluster.webUrl(),
    new HiddenPolls(cluster, team),
    await launch(t),
  ];
  const world = { cluster, team, site, polls, browser, until: Date.now() + 10_000 };
  world.links = {
    lars: await invite(world, 'lars', 'Lars Late', { until: world.until }),
    lena: await invite(world, 'lena', 'Lena Late', { until: world.until }),
    anna: await invite(world, 'anna', 'Anna Berg'),
    bert: await invite(world, 'bert', 'Bert Berg'),
    greta: await invite(world, 'greta', 'Greta Gast'),
  };
  await polls.open('lunch', 'A longer lunch?');
  for (const hidden of ['secret', 'sealed']) {
    await polls.open(hidden, 'A new mower?', { hidden });
    await polls.ready(hidden);
  }
  world.owner = await open(browser, site);
  await signIn(world.owner, site, team.keyFile('olga'));
  await t.test('a couple shares a tablet', () => share(world));
  await t.test('a hidden ballot outlasts its connection and its page', () => voteOffline(world));
  await t.test('an expired link needs a second officer', () => joinLate(world));
  await t.test('a guest joins, votes and attends, and leaves nothing', () => lend(world));
  await t.test('a guest displaces none of her 16 devices', () => displaceNothing(world));
  await t.test('a forgetful browser displaces only its own keys', () => forgetOften(world));
  await t.test('a page asks again if its address is over the limit', () => shareAddress(world));
});
