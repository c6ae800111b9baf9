// An applicant can do the tasks that managers have planned, but neither drop nor reopen them.
import assert from 'node:assert/strict';
import test from 'node:test';
import { Cluster } from '../process/support/cluster.mjs';
import { launch, open, press, sees, signIn, waitFor } from './support/browser.mjs';
import { textOf } from './support/people.mjs';
import { Team } from './support/world.mjs';

const steps = [{ name: 'vote', kind: 'vote', policy: 'majority', open_for: 604_800_000 }];
const file = {
  title: 'Rules',
  groups: { board: { initial: ['chair'] } },
  policies: { majority: { method: 'yesno', pass: [1, 2, '>'] } },
  tracks: { join: { admits: true, managers: ['board'], steps }, amend: { may: ['rules'], steps } },
};

test('a planned task offers only what the applicant may do', { timeout: 300_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  await team.admit('noor', { status: 'applicant' });
  await team.submit('chair', 'constitution.apply', { file });
  await team.submit('noor', 'proposal.submit', {
    id: 'a',
    title: 'Noor',
    body: 'Hello.',
    track: 'join',
  });
  await team.submit('chair', 'task.add', { on: 'proposal/a', title: 'Swim a mile', owner: 'noor' });

  const page = await open(await launch(t), cluster.webUrl());
  await signIn(page, cluster.webUrl(), team.keyFile('noor'));
  await page.goto(`${cluster.webUrl()}/proposals/a`);
  await press(page, 'Finish or change');
  await sees(page, 'In progress');
  await waitFor(page, 'no offer to drop it', () => !document.body.innerText.includes('Dropped'));
  await press(page, 'Save');
  await waitFor(page, 'the finished task', () =>
    document.querySelector('.task:not(:has(form)) b.soft'),
  );
  assert.doesNotMatch(await textOf(page), /Open again/);
});
