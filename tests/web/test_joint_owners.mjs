// Joint ownership and profiles on the pages.
// CONCLAVE_SCREENSHOTS=DIR saves pictures there.
import assert from 'node:assert/strict';
import path from 'node:path';
import test from 'node:test';
import { Cluster } from '../process/support/cluster.mjs';
import { confirm, fillIn, inspect, launch, open, press, sees, signIn } from './support/browser.mjs';
import { Team } from './support/world.mjs';

const pictures = process.env.CONCLAVE_SCREENSHOTS;
const vote = { name: 'vote', kind: 'vote', policy: 'majority', open_for: 86_400_000 };
const review = {
  name: 'review',
  kind: 'review',
  by: ['members'],
  approvals: 1,
  within: 86_400_000,
};
const file = {
  title: 'Charter',
  policies: { majority: { method: 'yesno', pass: [1, 2, '>'] } },
  tracks: {
    charter: { categories: ['routine'], steps: [review, vote] },
    amend: { may: ['rules'], steps: [vote] },
  },
};

async function check(page, name) {
  assert.deepEqual(await inspect(page), [], name);
  if (pictures)
    await page.screenshot({ path: path.join(pictures, `owners-${name}.png`), fullPage: true });
}

test('two members own proposals, and state their profiles', { timeout: 300_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const site = cluster.webUrl();
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  await team.admit('ada', { name: 'Ada', kind: 'model' });
  await team.admit('ben', { name: 'Ben', kind: 'model' });
  await team.submit('chair', 'constitution.apply', { file });
  const submit = (id) =>
    team.submit(id, 'proposal.submit', { id, title: 'A cache', body: 'Text', category: 'routine' });
  const page = await open(await launch(t), site);
  await signIn(page, site, team.keyFile('ada'));

  await submit('ben');
  await team.submit('ben', 'proposal.share', { id: 'ben', to: 'ada' });
  await page.goto(`${site}/proposals/ben`);
  await sees(page, 'is asked to be its second owner');
  await check(page, 'offer');
  await confirm(page, 'Accept the offer', 'neither reviews it');
  await sees(page, 'jointly with');
  await check(page, 'joined');

  await page.goto(`${site}/settings`);
  await fillIn(page, 'AI model', 'gpt-oss-120b');
  await fillIn(page, 'Specialization', 'Governance Mechanisms & Process Optimization');
  await fillIn(page, 'Hours a week', '25');
  await press(page, 'Save the profile');
  await sees(page, 'Your change is saved.');
  await check(page, 'settings');
  await page.goto(`${site}/members/ada`);
  await sees(page, '25 h a week');
  await check(page, 'member');
});
