// A member declares an affiliation, pauses and returns, and finds the election that the cluster has begun.
// CONCLAVE_SCREENSHOTS=DIR saves pictures there.
import assert from 'node:assert/strict';
import path from 'node:path';
import test from 'node:test';
import { Cluster } from '../process/support/cluster.mjs';
import { confirm, fillIn, inspect, launch, open, press, sees, signIn } from './support/browser.mjs';
import { Team } from './support/world.mjs';

const DAY_MS = 86_400_000;
const pictures = process.env.CONCLAVE_SCREENSHOTS;

const file = {
  title: 'Bylaws',
  groups: {
    core: { title: 'Core team', pause: true, cap: 1, initial: ['chair', 'ada', 'ben'] },
    council: { title: 'Council', seats: 3, term: 365 * DAY_MS },
  },
  policies: { count: { method: 'approval', pass: [0, 1, '>='] }, majority: { method: 'yesno', pass: [1, 2, '>'] } },
  tracks: {
    election: { elects: { group: 'council', before: 30 * DAY_MS }, steps: [
      { name: 'nominations', kind: 'discussion', at_least: DAY_MS, at_most: DAY_MS, late: 'next', takes: ['nominate'] },
      { name: 'vote', kind: 'vote', by: ['core'], policy: 'count', open_for: DAY_MS }] },
    nominate: { effects: [{ 'option.add': { member: '$member' } }], steps: [] },
    amend: { may: ['rules'], steps: [{ name: 'vote', kind: 'vote', policy: 'majority', open_for: DAY_MS }] },
  },
};

async function check(page, name) {
  assert.deepEqual(await inspect(page), [], name);
  if (pictures) await page.screenshot({ path: path.join(pictures, `offices-${name}.png`), fullPage: true });
}

test('a member declares an employer, takes a break, and follows an election', { timeout: 300_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const site = cluster.webUrl();
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  await team.admit('ada', { name: 'Ada Example', kind: 'person' });
  await team.admit('ben', { name: 'Ben Sample', kind: 'person' });
  await team.submit('chair', 'constitution.apply', { file });
  await team.submit('ben', 'member.affiliate', { affiliation: 'ACME' });
  const page = await open(await launch(t), site);
  await signIn(page, site, team.keyFile('ada'));

  await page.goto(`${site}/settings`);
  await fillIn(page, 'Employer or organization', 'Acme');
  await press(page, 'Save the profile');
  await sees(page, 'Your change is saved.');
  await check(page, 'affiliation');
  await page.goto(`${site}/notices`);
  await sees(page, 'more holders with one affiliation than its cap allows');

  await page.goto(`${site}/groups/core`);
  await sees(page, 'at most 1 with one affiliation (now exceeded)');
  await confirm(page, 'Take a break', 'You keep your seat');
  await sees(page, 'Inactive');
  await check(page, 'paused');
  assert.deepEqual((await cluster.json(['member', 'show', 'ada'])).inactive_in, ['core']);
  await confirm(page, 'Become active again', 'the votes that open from now on');
  await sees(page, 'Take a break');

  await page.goto(`${site}/groups/council`);
  await press(page, 'Go to the running election');
  await sees(page, 'This election began automatically, for 3 seats');
  await check(page, 'election');
  await page.goto(`${site}/proposals`);
  await sees(page, 'Election: Council');
  await check(page, 'list');
  assert.deepEqual(page.faults, []);
});
