// Tests a meeting at which two members without a phone vote on that of a third, under `club`.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { runSteps } from '../hosts/support/steps.mjs';
import { Cluster, until } from '../process/support/cluster.mjs';
import { fillIn, launch, open, press, sees, signIn, waitFor } from './support/browser.mjs';
import { faultsOf } from './support/looks.mjs';
import { clientModule } from './support/page_module.mjs';
import { storedIn, textOf } from './support/people.mjs';
import { assertPlainPage } from './support/plain_words.mjs';
import { tick } from './support/rules.mjs';
import { Team } from './support/world.mjs';

const { agreementOf } = await clientModule('enrol.ts');
const { keyOfSecret } = await clientModule('key_seed.ts');
const { codeOf, newSecret } = await clientModule('letters.ts');

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const greta = { id: 'greta', name: 'Greta Gast', pin: '2468' };
const hans = { id: 'hans', name: 'Hans Hospes', pin: '135790' };

async function look(page, name) {
  await assertPlainPage(page);
  assert.deepEqual(await faultsOf(page, `borrowing-${name}`, [[390, 'light']]), []);
}

async function admitWithCode(team, guest) {
  await team.admit(guest.id, { name: guest.name, kind: 'person' });
  const secret = newSecret();
  const pair = await keyOfSecret('code', secret);
  const proof = await agreementOf({ ...pair, member: guest.id }, team.cluster.toString('hex'));
  const key = Buffer.from(pair.publicKey);
  await team.submit(guest.id, 'member.add-key', { key, proof: Buffer.from(proof), spare: 'code' });
  guest.code = await codeOf(secret);
}

async function borrow(page, { code }) {
  await press(page, 'Somebody else');
  await press(page, 'I’m borrowing this device');
  await fillIn(page, 'Recovery code', code);
  await press(page, 'Sign in for now');
}

async function enterPin(page, pin, button) {
  await fillIn(page, 'Your PIN', pin);
  await press(page, button);
}

async function unlock(page, { name, pin }) {
  await press(page, `I’m ${name}`);
  await enterPin(page, pin, 'Unlock');
  await sees(page, `${name}, on a borrowed device`);
}

async function voteAndPassOn(page, name, answer, button = 'Next voter') {
  await sees(page, `You vote as ${name}.`);
  await sees(page, 'Choose an answer'); // no answer of the voter before shows
  await tick(page, answer);
  await press(page, `Cast my vote: ${answer}`);
  await sees(page, 'Your receipt proves');
  await press(page, button);
  await sees(page, 'Who are you?');
}

const answersIn = async ({ cluster }, poll) =>
  (await cluster.json(['ballot', 'list', poll])).items
    .map(({ member, answers }) => `${member} ${answers[0].a}`)
    .sort();

const borrowedKeysOf = async ({ cluster }, { id }) =>
  (await cluster.json(['member', 'show', id])).keys.filter(
    ({ name, until: end }) => name === 'Borrowed device' && end === null,
  ).length;

async function present({ cluster }) {
  const { items } = await cluster.json(['meeting', 'attendance', 'spring']);
  return items.filter(({ left }) => Number(left) === 0).map(({ id }) => id);
}

// Moves the page's clock ahead until `isOver` returns. Signatures need the right time again afterwards.
async function idle(page, ms, isOver) {
  await page.evaluate((ahead) => {
    const { now } = Date;
    Date.now = () => now() + ahead;
    globalThis.resetClock = () => {
      Date.now = now;
    };
  }, ms);
  await isOver();
  await page.evaluate(() => globalThis.resetClock());
}

async function arrive(_, world) {
  const { page, site } = world;
  await page.goto(`${site}/polls/piano`);
  await voteAndPassOn(page, 'Olga Owner', 'Yes', 'Lend this device');

  await borrow(page, greta);
  await sees(page, 'Are you at the meeting?');
  await enterPin(page, '12', 'I am here');
  await sees(page, 'A PIN has 4 to 8 digits.');
  await look(page, 'arriving');
  await enterPin(page, greta.pin, 'I am here');
  await voteAndPassOn(page, greta.name, 'No');

  await borrow(page, hans);
  await press(page, 'I am not at the meeting');
  await sees(page, `You vote as ${hans.name}.`);
  await look(page, 'ballot');
  await press(page, 'Next voter');
  await sees(page, 'Choose a PIN');
  await look(page, 'locking');
  await enterPin(page, hans.pin, 'Lock, and pass the device on');
  await unlock(page, hans);
  await voteAndPassOn(page, hans.name, 'Abstain');

  assert.deepEqual(await answersIn(world, 'piano'), ['greta no', 'hans abstain', 'olga yes']);
  assert.deepEqual(await present(world), ['greta']);
}

async function voteAgain(_, world) {
  const { page } = world;
  await press(page, 'I’m Olga Owner');
  await sees(page, 'Change my vote');
  await press(page, 'Home');
  await (await page.waitForSelector('main a[href="/polls/organ"]')).evaluate((a) => a.click());
  await voteAndPassOn(page, 'Olga Owner', 'No');
  for (const guest of [hans, greta]) {
    await unlock(page, guest);
    await voteAndPassOn(page, guest.name, 'Yes');
  }
  assert.deepEqual(await answersIn(world, 'organ'), ['greta yes', 'hans yes', 'olga no']);
  assert.deepEqual([await borrowedKeysOf(world, greta), await borrowedKeysOf(world, hans)], [1, 1]);
  assert.doesNotMatch(await storedIn(page), /greta|hans|135790/i);
}

async function keepReceiptsApart(_, { page }) {
  await unlock(page, greta);
  await press(page, 'Check a receipt');
  await sees(page, `Shall we buy the organ? ${greta.name}`);
  assert.doesNotMatch(await textOf(page), /Hans|Olga/);
  await press(page, 'Home');
}

async function lockWhenIdle(_, { page }) {
  await idle(page, 3 * MINUTE_MS, () => sees(page, 'Who are you?'));
  await sees(page, `I’m ${greta.name}`);
}

async function guessPins(_, world) {
  const { page } = world;
  await press(page, `I’m ${greta.name}`);
  await enterPin(page, hans.pin, 'Unlock');
  await sees(page, 'You have 2 more tries.');
  await look(page, 'locked');
  await press(page, `I’m ${hans.name}`); // choosing another name gives no new tries
  await press(page, `I’m ${greta.name}`);
  await enterPin(page, '0000', 'Unlock');
  await sees(page, 'You have 1 more try.');
  await enterPin(page, '1111', 'Unlock');
  await sees(page, `this device has forgotten ${greta.name}`);
  assert.doesNotMatch(await textOf(page), /I’m Greta/);
  await until('the key is removed', async () => (await borrowedKeysOf(world, greta)) === 0);
  assert.deepEqual(await present(world), ['greta'], 'nobody else ends her attendance');
}

async function leaveAlone(_, world) {
  const { page } = world;
  await borrow(page, greta);
  await enterPin(page, greta.pin, 'I am here');
  await sees(page, `, ${greta.name}.`);
  await press(page, 'Next voter');
  await unlock(page, hans);
  await press(page, 'Done');
  await sees(page, `I’m ${greta.name}`);
  assert.doesNotMatch(await textOf(page), /Hans/);
  assert.deepEqual([await borrowedKeysOf(world, greta), await borrowedKeysOf(world, hans)], [1, 0]);
}

async function outlastMeeting(_, { page }) {
  const asked = new Promise((resolve) => {
    page.once('dialog', (dialog) => dialog.dismiss().then(() => resolve(dialog.type())));
  });
  await page.evaluate(() => location.reload());
  assert.equal(await asked, 'beforeunload');
  await sees(page, `I’m ${greta.name}`);
  await idle(page, 5 * HOUR_MS, () =>
    waitFor(page, 'no guest', () => !document.body.innerText.includes('Greta')),
  );
  await press(page, 'I’m Olga Owner');
  await sees(page, 'Signed in as Olga Owner');
  assert.doesNotMatch(await storedIn(page), /greta|hans/i);
}

test('one phone serves three members for a whole meeting', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  await team.submit('chair', 'member.rename', { name: 'Zora Founder' });
  await team.admit('olga', { name: 'Olga Owner', kind: 'person' });
  for (const guest of [greta, hans]) await admitWithCode(team, guest);
  for (const id of ['piano', 'organ']) {
    const title = `Shall we buy the ${id}?`;
    const questions = [{ id: 'q', title, policy: 'simple-majority' }];
    await team.submit('chair', 'poll.open', { id, title, open_for_ms: 24 * HOUR_MS, questions });
  }
  const at = Date.now() + 10 * MINUTE_MS; // members can attend from 30 minutes before
  await team.submit('chair', 'meeting.call', {
    id: 'spring',
    title: 'Spring',
    at,
    for_ms: HOUR_MS,
  });
  const file = path.join(cluster.directory, 'club.yaml');
  await cluster.json(['constitution', 'new', file, '--template', 'club']);
  fs.writeFileSync(file, fs.readFileSync(file, 'utf8').replace('initial: []', 'initial: [chair]'));
  await cluster.json(['cluster', 'set', '--reads', 'members']);
  await cluster.json(['constitution', 'apply', file, '--yes']);
  const site = cluster.webUrl();
  const page = await open(await launch(t), site);
  await signIn(page, site, team.keyFile('olga'));

  await runSteps(t, { cluster, site, page }, [
    ['each guest types the code once, and says who attends', arrive],
    ['the next vote takes only a PIN, and stores nothing', voteAgain],
    ['a guest sees only her own receipts', keepReceiptsApart],
    ['an idle guest is locked', lockWhenIdle],
    ['three wrong PINs end the key', guessPins],
    ['a guest leaves without ending the visits of others', leaveAlone],
    ['a reload asks first, and locked keys end by themselves', outlastMeeting],
  ]);
  assert.deepEqual(page.faults, []);
});
