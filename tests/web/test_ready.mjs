// A member ends a discussion and a plan by saying that they are ready.
// CONCLAVE_SCREENSHOTS=DIR saves pictures there.
import assert from 'node:assert/strict';
import path from 'node:path';
import test from 'node:test';
import { Cluster } from '../process/support/cluster.mjs';
import { confirm, inspect, launch, open, sees, signIn } from './support/browser.mjs';
import { Team } from './support/world.mjs';

const DAY_MS = 86_400_000;
const pictures = process.env.CONCLAVE_SCREENSHOTS;
const vote = { name: 'vote', kind: 'vote', policy: 'majority', open_for: DAY_MS };
const file = {
  title: 'Bylaws',
  policies: { majority: { method: 'yesno', pass: [1, 2, '>'], close_when: 'missing < 1' } },
  tracks: {
    idea: {
      categories: ['idea'],
      steps: [
        { name: 'discussion', kind: 'discussion', at_least: DAY_MS, at_most: DAY_MS, ready: true },
        vote,
        { name: 'planning', kind: 'work', within: DAY_MS, ready: true },
        { name: 'execution', kind: 'work', within: DAY_MS },
      ],
    },
    amend: { may: ['rules'], steps: [vote] },
  },
};

test('a member is ready to vote, and completes a plan', { timeout: 300_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const site = cluster.webUrl();
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  await team.admit('ada', { name: 'Ada Example', kind: 'person' });
  await team.submit('chair', 'constitution.apply', { file });
  await team.submit('ada', 'proposal.submit', {
    id: 'P',
    title: 'Logs',
    body: 'Keep them.',
    category: 'idea',
  });
  const page = await open(await launch(t), site);
  await signIn(page, site, team.keyFile('ada'));
  await page.goto(`${site}/proposals/P`);
  await sees(page, 'Ready to vote: 0 of 2.');

  const said = await cluster.conclave(['proposal', 'review', 'P', '--ready']);
  assert.match(said.out, /ready to vote: 1 of 2/);
  await sees(page, 'Ready to vote: 1 of 2.');
  assert.deepEqual(await inspect(page), []);
  if (pictures) await page.screenshot({ path: path.join(pictures, 'ready.png') });
  await confirm(page, 'I am ready to vote', 'You can still vote against it.');
  await sees(page, 'The vote is open');

  for (const id of ['chair', 'ada'])
    await team.submit(id, 'ballot.cast', { poll: 'P-vote', answers: [{ q: 'P', a: 'yes' }] });
  await sees(page, 'Its tasks are being planned.');
  await team.submit('ada', 'task.add', { on: 'proposal/P', title: 'Buy a disk', owner: 'chair' });
  await sees(page, 'Buy a disk'); // or the button moves during the click
  await confirm(page, 'The plan is ready', 'The plan is ready');
  await sees(page, 'This is being carried out.');
});
