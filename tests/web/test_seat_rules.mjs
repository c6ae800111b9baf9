// The rules on who may hold a seat, on the pages.
import assert from 'node:assert/strict';
import test from 'node:test';
import { Cluster, until } from '../process/support/cluster.mjs';
import { fillIn, launch, open, press, sees, signIn } from './support/browser.mjs';
import { editRule, tick } from './support/rules.mjs';
import { Team } from './support/world.mjs';

const DAY_MS = 86_400_000;
const vote = { name: 'vote', kind: 'vote', policy: 'majority', open_for: 7 * DAY_MS };
const limits = { requires: ['guild'], excludes: ['guests'], max_terms: 2, member_for: 90 * DAY_MS };
const file = {
  title: 'Seats',
  groups: { board: { seats: 3, term: 365 * DAY_MS, ...limits }, guild: {}, guests: {}, elders: {} },
  policies: { majority: { method: 'yesno', pass: [1, 2, '>'] } },
  tracks: { amend: { may: ['rules'], steps: [vote] } },
};

test('members read and edit who may hold a seat', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  await team.admit('ben');
  await team.submit('chair', 'constitution.apply', { file });
  const site = cluster.webUrl();
  const ben = await open(await launch(t), site);
  await signIn(ben, site, team.keyFile('ben'));
  await ben.goto(`${site}/groups/board`);
  await sees(ben, 'at most 2 terms in a row');
  await ben.goto(`${site}/rules`);
  await sees(ben, 'It cannot be combined with Guests.');
  await press(ben, 'Propose a change');
  await editRule(ben, 'Board', 'To join, they must belong to Guild.', () => tick(ben, 'Elders'));
  await editRule(ben, 'Board', 'Terms in a row: at most 2.', () => fillIn(ben, 'Number', '3'));
  await editRule(ben, 'Board', 'New members must wait 90 days.', () =>
    fillIn(ben, 'How many', '1'),
  );
  await press(ben, 'Review the draft');
  await press(ben, 'Propose this change');
  await until('the proposal', () => /\/proposals\//.test(ben.url()));
  const { effects } = await cluster.json(['proposal', 'show', ben.url().split('/').at(-1)]);
  const { requires, max_terms, member_for } = effects[0]['constitution.apply'].file.groups.board;
  assert.deepEqual([requires, max_terms, member_for], [['guild', 'elders'], '3', String(DAY_MS)]);
  assert.deepEqual(ben.faults, []);
});
