// Where only members read, a suspended member votes in the polls that were open, and reads nothing else. A revoked member reads nothing.
// CONCLAVE_SCREENSHOTS=DIR saves pictures of the pages.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { askAgent, call } from '../mcp/support/ask.mjs';
import { Cluster } from '../process/support/cluster.mjs';
import { fieldOf, launch, open, press, sees, signIn } from './support/browser.mjs';
import { HiddenPolls } from './support/hidden.mjs';
import { faultsOf, settled } from './support/looks.mjs';
import { Team } from './support/world.mjs';

async function looks(page, name, text) {
  await sees(page, text);
  await settled(page);
  assert.deepEqual(await faultsOf(page, name, [[390, 'light']]), []);
}

test('a suspended voter', { timeout: 300_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true, trustees: true });
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  const site = cluster.webUrl();
  const polls = new HiddenPolls(cluster, team);
  const suspended = ['ada', 'ben', 'cy'];
  for (const id of suspended) await team.admit(id, { kind: 'person' });
  await polls.open('mower', 'A new mower?', { hidden: 'secret' });
  await polls.open('lunch', 'Lunch?', { delegation: {} });
  await polls.ready('mower');
  await team.submit('chair', 'delegation.set', { to: 'ben' });
  await team.submit('chair', 'cluster.set', { reads: 'members' });
  for (const id of suspended)
    await team.submit('chair', 'member.update', { id, status: 'suspended' });
  await polls.open('later', 'A new fence?');
  const browser = await launch(t);
  const pageOf = async (member) => {
    const page = await open(await browser.createBrowserContext(), site);
    await signIn(page, site, team.keyFile(member));
    return page;
  };

  for (const [member, endpoints] of [
    ['ben', cluster.endpoint(1)],
    ['cy', site],
  ]) {
    const as = (...words) => cluster.json([...words, '--key', team.keyFile(member)], { endpoints });
    await t.test(`votes at a ${endpoints === site ? 'gateway' : 'node'}`, async () => {
      assert.deepEqual((await as('todo')).items.map(({ id }) => id).sort(), ['lunch', 'mower']);
      await as('vote', 'mower', 'q=no');
      for (const words of [
        'poll show later',
        'poll list',
        'poll roll mower',
        'ballot show lunch chair',
        'member show chair',
        'calendar',
      ]) {
        await assert.rejects(as(...words.split(' ')), /not_active/, words);
      }
      await cluster.json(['member', 'revoke', member], { endpoints });
      for (const words of ['poll show mower', 'calendar'])
        await assert.rejects(as(...words.split(' ')), /key_revoked|bad_signature/, words);
    });
  }

  await t.test('votes in the pages', async () => {
    const page = await pageOf('ada');
    await page.goto(site);
    await looks(page, 'suspended-home', 'A new mower?');
    await page.goto(`${site}/polls/mower`);
    await (await fieldOf(page, 'No')).evaluate((field) => field.click());
    await looks(page, 'suspended-ballot', 'Cast my vote: No');
    await press(page, 'Cast my vote: No');
    await looks(page, 'suspended-voted', 'Your vote is in.');
    assert.equal(Number((await cluster.json(['poll', 'show', 'mower'])).voted), 3);
  });

  await t.test('a delegator learns that the delegate is out', async () => {
    const page = await pageOf('chair');
    await page.goto(`${site}/polls/lunch`);
    await looks(page, 'delegate-out', 'cannot vote for you here, so only your own ballot counts.');
  });

  await t.test('sees what an amendment changes, and votes on it', async () => {
    const file = path.join(cluster.directory, 'rules.yaml');
    const write = (days) =>
      fs.writeFileSync(
        file,
        `title: Rules
groups: {board: {initial: [chair]}}
powers: {rules: [board], membership: [board], nodes: [board]}
policies: {majority: {method: yesno, pass: [1, 2, ">"]}}
tracks: {amend: {may: [rules], steps: [{name: vote, kind: vote, policy: majority, open_for: ${days}d}]}}`,
      );
    await team.admit('dee', { kind: 'person' });
    write(7);
    await cluster.json(['constitution', 'apply', file, '--yes']);
    write(9);
    await cluster.json(['constitution', 'propose', file, '--title', 'More time', '--yes']);
    await team.submit('chair', 'member.update', { id: 'dee', status: 'suspended' });
    const id = 'amendment-1-vote';
    const page = await pageOf('dee');
    await page.goto(`${site}/polls/${id}`);
    await (await fieldOf(page, 'No')).evaluate((field) => field.click());
    await looks(page, 'suspended-amendment', '9 days');
    await press(page, 'Cast my vote: No');
    await sees(page, 'Your vote is in.');
    await cluster.json(['vote', id, 'yes', '--yes', '--key', team.keyFile('dee')]);
    assert.match(
      (await askAgent(cluster, team.keyFile('dee'), [call('poll_get', { id })])).out,
      /9 days.*"seen"/,
    );
  });
});
