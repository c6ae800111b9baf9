// Pages and command line name those who got a seat, and say why a winner did not. A member proposes a new election.
// CONCLAVE_SCREENSHOTS=DIR saves pictures there.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import test from 'node:test';
import { Clock } from '../process/support/clock.mjs';
import { Cluster, until } from '../process/support/cluster.mjs';
import { choose, fieldOf, fillIn, launch, open, press, sees, signIn } from './support/browser.mjs';
import { Team } from './support/world.mjs';

const STEP_MS = 300_000;
const main = 'election.board.1';
const poll = `${main}-vote`;
const vote = (policy) => ({ name: 'vote', kind: 'vote', policy, open_for: STEP_MS });
const names = {
  name: 'names',
  kind: 'discussion',
  at_least: STEP_MS,
  at_most: STEP_MS,
  late: 'next',
  takes: ['nominate'],
};
const file = {
  title: 'Bylaws',
  groups: { board: { title: 'Board', seats: 3, cap: 1 }, clerk: { seats: 1 } },
  policies: {
    count: { method: 'approval', pass: [0, 1, '>'] },
    majority: { method: 'yesno', pass: [1, 2, '>'] },
  },
  tracks: {
    election: { elects: { group: 'board' }, steps: [names, vote('count')] },
    nominate: { effects: [{ 'option.add': { member: '$member' } }], steps: [] },
    call: { may: ['group.call-election'], steps: [vote('majority')] },
    office: { may: ['group:clerk'], steps: [vote('majority')] },
    amend: { may: ['rules'], steps: [{ ...vote('majority'), open_for: 86_400_000 }] },
  },
};

async function shows(page, name, text) {
  await sees(page, text);
  const pictures = process.env.CONCLAVE_SCREENSHOTS;
  if (pictures) await page.screenshot({ path: path.join(pictures, `winners-${name}.png`) });
}

test('of two clear winners beside a tie, the cap skips one', { timeout: 300_000 }, async (t) => {
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'conclave-clock-'));
  const clock = new Clock(path.join(directory, 'offset'));
  const cluster = await Cluster.start(t, 3, { web: true, environment: clock.environment });
  t.after(() => fs.rmSync(directory, { recursive: true }));
  const site = cluster.webUrl();
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  const reach = (stage) =>
    until(
      stage,
      async () => (await (await fetch(`${site}/api/v1/proposals/${main}`)).json()).stage === stage,
    );
  const members = ['ada', 'ben', 'cy', 'dan'];
  for (const id of members) await team.admit(id, { name: id, kind: 'person' });
  await team.submit('chair', 'constitution.apply', { file });
  await reach('submitted');
  for (const member of members) {
    await team.submit(member, 'member.affiliate', { affiliation: 'Acme' });
    await team.submit(member, 'proposal.submit', {
      id: `n-${member}`,
      title: member,
      body: '',
      main,
      member,
    });
  }
  clock.set(STEP_MS);
  await reach('voting');
  await team.submit('ada', 'ballot.cast', { poll, answers: [{ q: main, a: members }] });
  await team.submit('ben', 'ballot.cast', { poll, answers: [{ q: main, a: ['ada', 'ben'] }] });
  clock.set(2 * STEP_MS);
  await reach('accepted');

  const why = 'gets no seat, because too many holders would have the same affiliation';
  for (const args of [
    ['proposal', 'show', main],
    ['poll', 'show', poll],
    ['decision', 'show', `${poll}/${main}`],
  ]) {
    const { out } = await cluster.conclave(args);
    assert.ok(out.replace(/\s+/g, ' ').includes(why), out);
  }

  const page = await open(await launch(t), site);
  await signIn(page, site, team.keyFile('ada'));
  await page.goto(`${site}/polls/${poll}`);
  await shows(page, 'poll', why);
  await page.goto(`${site}/proposals/${main}`);
  await shows(page, 'election', why);
  await page.goto(`${site}/submit`);
  await fieldOf(page, 'Kind of proposal');
  await fillIn(page, 'Title', 'A new board');
  await fillIn(page, 'What do you propose, and why?', 'It is time.');
  await choose(page, 'Kind of proposal', 'track call');
  await sees(page, 'Change 1');
  await choose(page, 'What happens', 'elect board all whole');
  await press(page, 'Submit the proposal');
  await shows(page, 'call', 'calls an election to all seats of the group Board, for a whole term');

  await t.test('the second of two appointments to one seat is not called adopted', async () => {
    for (const id of ['cy', 'dan']) {
      const effects = [{ 'group.add': { group: 'clerk', members: [id] } }];
      await team.submit(id, 'proposal.submit', { id, title: `Appoint ${id}`, body: '', effects });
      await team.submit(id, 'ballot.cast', { poll: `${id}-vote`, answers: [{ q: id, a: 'yes' }] });
    }
    clock.set(3 * STEP_MS);
    await until(
      'the return',
      async () => (await cluster.json(['proposal', 'show', 'dan'])).stage === 'revision',
    );
    for (const args of [
      ['poll', 'show', 'dan-vote'],
      ['decision', 'show', 'dan-vote/dan'],
      ['decision', 'list'],
    ])
      assert.match((await cluster.conclave(args)).out, /without\s+effect/);
    await page.goto(`${site}/decisions/dan-vote/dan`);
    await shows(page, 'void', 'had enough votes, but did not take effect');
    assert.doesNotMatch(await page.evaluate(() => document.body.innerText), /adopted|we decided/i);
    await page.goto(site);
    await shows(page, 'home', 'Without effect');
  });
});
