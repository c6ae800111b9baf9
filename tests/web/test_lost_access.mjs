// Tests the ways in that need an officer, only by keyboard, in a group without a mailer: requests by an open link, and recoveries.
// Also pairs a device and takes down a name where only members may read.
import assert from 'node:assert/strict';
import path from 'node:path';
import test from 'node:test';
import { until } from '../process/support/cluster.mjs';
import { confirm, fillIn, inspect, press, sees, signIn, waitFor } from './support/browser.mjs';
import { lettersIn, linkIn, startGroup, textOf } from './support/people.mjs';

// Lets a new browser ask for the seat of a member, and the only chair confirm it. Returns the page that waits.
async function recover({ chair, site, device }, id, name) {
  await chair.goto(`${site}/members/${id}`);
  await press(chair, 'Has lost access');
  const page = await device(await linkIn(chair, 'Link to get back in'), { width: 320 });
  await press(page, 'Ask to get back in');
  await sees(page, 'Send the officers this link first.');
  await page.reload();
  await chair.goto(await linkIn(page, 'Link for the officers'));
  await fillIn(chair, 'The 16 letters that you hear', await lettersIn(page));
  assert.deepEqual([await inspect(page), await inspect(chair)], [[], []]);
  await press(chair, `Confirm that this is ${name}`);
  await sees(chair, 'A new device can vote from');
  await sees(page, 'The officers have confirmed. You’re back in on');
  return page;
}

async function stopByOwner(group) {
  const { team, site, device } = group;
  await team.admit('mira', { name: 'Mira Primer', kind: 'person' });
  const owner = await device('/account');
  await signIn(owner, site, team.keyFile('mira'));
  const thief = await recover(group, 'mira', 'Mira Primer');
  await sees(await device('/people'), 'Mira Primer has lost access.');
  await press(owner, 'It wasn’t me');
  await press(owner, 'Stop it');
  await sees(owner, 'Stopped. The other device cannot vote as you.');
  await sees(thief, 'Your request was turned down or stopped.');
  await owner.reload();
  await press(owner, 'Stop it');
  await sees(owner, 'There is nothing that this can stop.');
}

async function withdraw(group) {
  const { team, chair, site } = group;
  await team.admit('ben', { name: 'Ben Sample', kind: 'person' });
  await recover(group, 'ben', 'Ben Sample');
  await confirm(chair, 'Withdraw my confirmation', 'the new device will not be added');
  await sees(chair, 'Somebody says that they are Ben Sample');
  await chair.goto(`${site}/people/recover?member=ben`);
  await sees(chair, 'Nobody has asked to get back in as Ben Sample.');
}

async function ask({ device }, link, name) {
  const page = await device(link);
  await fillIn(page, 'Your name', name);
  await press(page, 'Ask to join');
  await sees(page, 'Your request is with the officers.');
  return page;
}

async function useOpenLink(group) {
  const { chair, site, team, device, named } = group;
  await team.submit('chair', 'cluster.set', { reads: 'members' });
  await chair.goto(`${site}/people/links`);
  await press(chair, 'Make the link');
  const link = await linkIn(chair, 'The open link');
  assert.deepEqual(await inspect(chair), []);

  const namesake = await ask(group, link, 'mira primer');
  await chair.goto(`${site}/people`);
  await sees(chair, 'We have a member of this name. Did they lose access?');
  await press(chair, 'Decline');
  await sees(namesake, 'Your request was turned down');

  const newcomer = await ask(group, link, 'Kaisa Esimerkki');
  await newcomer.reload();
  await sees(newcomer, 'Your request is with the officers.');
  await sees(chair, 'Kaisa Esimerkki');
  await press(chair, 'Admit as a member');
  await sees(newcomer, 'Signed in as Kaisa Esimerkki');
  assert.deepEqual((await named('Kaisa Esimerkki')).map(({ kind, status }) => [kind, status]), [['person', 'active']]);

  await chair.goto(`${site}/people/links`);
  await confirm(chair, 'Close this link', 'Nobody else can ask with it.');
  await sees(chair, 'Ended');
  await sees(await device(link), 'This link takes no more requests.');
}

// Answers the page's questions about keys with status 429 while `isRefusing` is set, and records when it asks them.
async function limitQuestions(page) {
  await page.evaluateOnNewDocument(() => {
    const { fetch } = globalThis;
    Object.assign(globalThis, { isRefusing: true, askedAt: [] });
    globalThis.fetch = async (address, options) => {
      if (!address.includes('/api/v1/keys/')) return fetch(address, options);
      globalThis.askedAt.push(performance.now());
      return globalThis.isRefusing ? Response.json({ code: 'rate_limited' }, { status: 429 }) : fetch(address, options);
    };
  });
}

async function waitPatiently({ chair, team, device }) {
  await team.admit('leo', { name: 'Leo Sample', kind: 'person' });
  const page = await device('/lost?member=leo');
  await press(page, 'Ask to get back in');
  const letters = await lettersIn(page);
  await limitQuestions(page);
  await page.reload();
  await sees(page, 'We cannot see how far your request is.');
  assert.equal(await lettersIn(page), letters);
  await chair.goto(await linkIn(page, 'Link for the officers'));
  await fillIn(chair, 'The 16 letters that you hear', letters);
  await press(chair, 'Confirm that this is Leo Sample');
  await sees(chair, 'A new device can vote from');
  await page.evaluate(() => { globalThis.isRefusing = false; });
  await sees(page, 'The officers have confirmed.');
  // A question costs 12 of the 200 requests a second that an address has. So 100 devices in a room can each ask every 6 seconds.
  const { askedAt, now } = await page.evaluate(() => ({ askedAt: globalThis.askedAt, now: performance.now() }));
  assert.ok(askedAt.length <= 2 + now / 6000, `it asked at ${askedAt} ms`);
}

async function pairPrivately({ chair, site, device, member }) {
  const showCode = async (page) => {
    await press(page, 'I’m signed in on another device');
    await press(page, 'Show a code here instead');
    return linkIn(page, 'Link for the other device');
  };
  const laptop = await device('/sign-in', { width: 320 });
  const link = await showCode(laptop);
  await laptop.reload();
  assert.equal(await showCode(laptop), link);
  assert.doesNotMatch(await textOf(laptop), /\b(id|Your name)\b/);
  assert.deepEqual(await inspect(laptop), []);
  await sees(await device(link), 'Open this link on a device where you are signed in.');
  await chair.goto(link.slice(0, -1));
  await sees(chair, 'A part of this link is missing.');

  const before = (await member('chair')).keys.length;
  await chair.goto(link);
  await sees(chair, await lettersIn(laptop));
  await press(chair, 'It shows the same letters');
  await press(chair, 'Add this device');
  await sees(chair, 'Now finish signing in on the new device.');
  await press(laptop, 'Sign in as Ada Lind');
  await sees(laptop, 'Signed in as Ada Lind');
  await sees(await device(link.replace('/keys/add', '/join')), 'This link no longer works.');
  assert.equal((await member('chair')).keys.length, before + 1);

  // Somebody who has seen the code is faster.
  const tablet = await device('/sign-in');
  const seen = await showCode(tablet);
  await tablet.goto(`${site}/licenses.txt`);
  await chair.goto(seen);
  await press(chair, 'It shows the same letters');
  await press(chair, 'Add this device');
  await sees(chair, 'Now finish signing in on the new device.');
  const thief = await device(seen.replace('/keys/add', '/join'));
  await press(thief, 'Sign in as Ada Lind');
  await sees(thief, 'Signed in as Ada Lind');
  await tablet.goto(`${site}/sign-in`);
  await press(tablet, 'I’m signed in on another device');
  await press(tablet, 'Show a code here instead');
  await sees(tablet, 'This code no longer works.');
  await press(tablet, 'Start again');
  assert.notEqual(await linkIn(tablet, 'Link for the other device'), seen);
}

async function pairTerminal({ cluster, chair, site }) {
  const conclave = (home, args, started) => cluster.conclave([...args, '--timeout', '60s'],
    { key: '', endpoints: '', started, environment: { XDG_CONFIG_HOME: path.join(cluster.directory, home) } });
  for (const [home, way] of [['paired', ['--pair']], ['requested', ['--member', 'chair', '--device', 'A & B+C']]]) {
    let shown = '';
    const login = conclave(home, ['login', site, ...way, '--wait', '5m'], (child) => child.stdout.on('data', (data) => { shown += data; }));
    await until('the link', () => shown.includes('Waiting'));
    await chair.goto(/\S+\/keys\/add\S+/.exec(shown)[0]);
    await sees(chair, /letters (\S{4} \S{4} \S{4})/.exec(shown)[1]);
    await press(chair, 'It shows the same letters');
    await press(chair, 'Add this device');
    assert.match((await login).out, /signed in to .* as Ada Lind/);
    assert.equal((await conclave(home, ['member', 'list'])).status, 0);
  }
}

async function takeDownName({ chair, site, team, member }) {
  for (const id of ['kim', 'namesake']) await team.admit(id, { name: 'Kim Doe', kind: 'person' });
  await chair.goto(`${site}/members/kim`);
  await press(chair, 'Take down the name');
  await sees(chair, 'What shall be taken down?');
  assert.deepEqual(await inspect(chair), []);
  await press(chair, 'Take it down for everybody');
  await sees(chair, 'Why was this taken down?');
  await waitFor(chair, 'no part with the name', () => !/Kim Doe|Take down the name/.test(document.body.innerText));
  assert.deepEqual([(await member('kim')).name, (await member('namesake')).name], ['[withheld #1]', 'Kim Doe']);
}

test('officers let people in', { timeout: 900_000 }, async (t) => {
  const group = await startGroup(t);
  await t.test('a recovery waits in public, and the owner stops it', () => stopByOwner(group));
  await t.test('an officer withdraws a confirmation', () => withdraw(group));
  await t.test('a device that waits asks rarely, and outlasts the rate limit', () => waitPatiently(group));
  await t.test('requests reach the officers, and their answer the newcomer, also if only members may read', () => useOpenLink(group));
  await t.test('a code adds a device without an id, if only members may read', () => pairPrivately(group));
  await t.test('a browser signs in `conclave login`, by a code or by a request', () => pairTerminal(group));
  await t.test('an officer takes down a name, and spares a namesake', () => takeDownName(group));
  assert.deepEqual(group.faults(), []);
});
