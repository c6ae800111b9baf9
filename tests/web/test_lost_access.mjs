// Tests the ways in that need an officer, only by keyboard, in a group without a mailer: requests by an open link, and recoveries.
import assert from 'node:assert/strict';
import test from 'node:test';
import { confirm, fillIn, inspect, press, sees, signIn } from './support/browser.mjs';
import { lettersIn, linkIn, startGroup } from './support/people.mjs';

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

test('officers let people in', { timeout: 900_000 }, async (t) => {
  const group = await startGroup(t);
  await t.test('a recovery waits in public, and the owner stops it', () => stopByOwner(group));
  await t.test('an officer withdraws a confirmation', () => withdraw(group));
  await t.test('requests reach the officers, and their answer the newcomer, also if only members may read', () => useOpenLink(group));
  assert.deepEqual(group.faults(), []);
});
