// Two amendments to one motion at a presided meeting. The first gives it a new title, and the author
// of the second rewrites hers. Each vote closes when all have voted, so no step waits for the clock.
import assert from 'node:assert/strict';
import path from 'node:path';
import test from 'node:test';
import { askAgent, call } from '../mcp/support/ask.mjs';
import { Cluster, until } from '../process/support/cluster.mjs';
import { fillIn, inspect, launch, open, press, sees, signIn } from './support/browser.mjs';
import { Team } from './support/world.mjs';

const HOUR_MS = 3_600_000;
const MEMBERS = ['chair', 'ada', 'ben'];
const ANNOUNCED = 'Spend 900 euros on the roof';
const AMENDED = 'Spend 600 euros on the roof';
const pictures = process.env.CONCLAVE_SCREENSHOTS;

const second = {
  name: 'second',
  kind: 'review',
  by: ['members'],
  approvals: 1,
  objections: 'ignore',
  within: HOUR_MS,
};
const vote = { name: 'vote', kind: 'vote', policy: 'floor', open_for: HOUR_MS, meeting: {} };
const debate = {
  name: 'debate',
  kind: 'discussion',
  at_least: 0,
  at_most: HOUR_MS,
  late: 'next',
  meeting: {},
  takes: ['change'],
};
const file = {
  title: 'Bylaws',
  default_category: 'motion',
  groups: { president: { initial: ['chair'] } },
  powers: { meetings: ['president'], preside: ['president'] },
  policies: {
    floor: {
      method: 'yesno',
      conditions: ['present > 1/2 of roll else no_quorum', 'yes > no'],
      close_when: 'missing < 1',
    },
    mail: { method: 'yesno', pass: [2, 3, '>='] },
  },
  tracks: {
    motion: { categories: ['motion'], steps: [debate, vote] },
    change: { effects: [{ 'proposal.amend': {} }], steps: [second, vote] },
    bylaws: {
      may: ['rules'],
      steps: [{ name: 'vote', kind: 'vote', policy: 'mail', open_for: 24 * HOUR_MS }],
    },
  },
};

async function check(page, name) {
  assert.deepEqual(await inspect(page), [], name);
  if (pictures)
    await page.screenshot({ path: path.join(pictures, `rewriting-${name}.png`), fullPage: true });
}

const show = ({ cluster }, id) => cluster.json(['proposal', 'show', id]);
const pollOf = (world, id) =>
  until(`the vote on ${id}`, async () => (await show(world, id)).step.poll);

async function carry(world, id) {
  const poll = await pollOf(world, id);
  for (const member of MEMBERS)
    await world.team.submit(member, 'ballot.cast', { poll, answers: [{ q: id, a: 'yes' }] });
  await until(`${id} is done`, async () => (await show(world, id)).step.state === 'done');
}

async function begin({ team }) {
  const body = 'We spend 900 euros.\n\nWe begin in May.';
  await team.submit('ben', 'proposal.submit', { id: 'roof', title: ANNOUNCED, body });
  const succeeds = (sent, expected) =>
    sent.then(
      () => true,
      (error) => assert.match(error.message, expected),
    );
  const meeting = () => ({
    id: 'night',
    title: 'Club night',
    for_ms: 3 * HOUR_MS,
    at: Date.now() + 2000,
  });
  await until('the meeting is called', () =>
    succeeds(team.submit('chair', 'meeting.call', meeting()), /cannot begin/),
  );
  await team.submit('chair', 'meeting.attend', { id: 'night' });
  await until('the item is called', () =>
    succeeds(
      team.submit('chair', 'meeting.take-up', { id: 'night', proposal: 'roof' }),
      /not begun/,
    ),
  );
}

async function retitle(world) {
  const { cluster, team, page, site } = world;
  await page.goto(`${site}/proposals/roof/attach?track=change`);
  await fillIn(page, 'Your change in a few words', 'Only 600');
  await fillIn(page, 'The text as it should be', 'We spend 600 euros.\n\nWe begin in May.');
  await fillIn(page, 'The title as it should be', AMENDED);
  await press(page, 'Submit the proposal');
  await sees(page, `gives it the title “${AMENDED}”`);
  await check(page, 'form');
  await press(page, 'Yes, submit this');
  await sees(page, 'What it changes');
  const { id } = (await (await fetch(`${site}/api/v1/proposals?main=roof`)).json()).items[0];
  await team.submit('ben', 'proposal.review', { id, verdict: 'approve' });
  const poll = await pollOf(world, id);
  for (const address of [`/polls/${poll}`, '/meetings/night/screen']) {
    await page.goto(site + address);
    await sees(page, `The title becomes “${AMENDED}”.`);
  }
  const ballot = await cluster.conclave(['vote', poll, 'yes']);
  assert.match(
    (ballot.out + ballot.error).replaceAll(/\s+/g, ' '),
    new RegExp(`gives it the title “${AMENDED}”`),
  );
  assert.match(
    (await cluster.conclave(['proposal', 'diff', id])).out,
    new RegExp(`^-title: ${ANNOUNCED}\n\\+title: ${AMENDED}$`, 'm'),
  );
  const { responses } = await askAgent(cluster, team.keyFile('ben'), [
    call('poll_get', { id: poll }),
  ]);
  assert.match(
    JSON.stringify(responses[0].result.structuredContent),
    new RegExp(`gives it the title.*${AMENDED}`),
  );
  return id;
}

async function rewrite(world) {
  const { cluster, team, site } = world;
  const page = await open(await world.browser.createBrowserContext(), site, {
    width: 390,
    height: 844,
  });
  await signIn(page, site, team.keyFile('chair'));
  assert.match(
    (await cluster.conclave(['meeting', 'show', 'night'])).out,
    /the amendment june can be revised/,
  );
  const old = await cluster.conclave([
    'proposal',
    'revise',
    'june',
    '--body',
    'We spend 900 euros.\n\nWe begin in July.',
    '--yes',
  ]);
  assert.match(old.error, /your text lacks the latest change of roof/);
  for (const address of ['/meetings/night/screen', '/meetings/night']) {
    await page.goto(site + address);
    await sees(page, 'The amendment “In June” can still be revised and seconded.');
    await check(page, `waits${address.replaceAll('/', '-')}`);
  }
  await press(page, 'Revise');
  await sees(page, 'The form has its present text');
  assert.equal(
    await page.$eval('textarea', ({ value }) => value),
    'We spend 600 euros.\n\nWe begin in May.',
  );
  await fillIn(page, 'What do you propose, and why?', 'We spend 600 euros.\n\nWe begin in June.');
  await check(page, 'revision');
  await press(page, 'Save the revision');
  await press(page, 'Yes, save this');
  await until('the revision', async () => Number((await show(world, 'june')).revision) === 2);
  assert.deepEqual(page.faults, []);
}

test('a motion is amended twice', { timeout: 300_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const site = cluster.webUrl();
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  for (const id of ['ada', 'ben']) await team.admit(id);
  await team.submit('chair', 'constitution.apply', { file });
  const browser = await launch(t);
  const page = await open(browser, site, { width: 390, height: 844 });
  await signIn(page, site, team.keyFile('ada'));
  const world = { cluster, team, browser, page, site };
  await begin(world);
  const first = await retitle(world);
  const june = {
    id: 'june',
    title: 'In June',
    body: 'We spend 900 euros.\n\nWe begin in June.',
    main: 'roof',
  };
  await team.submit('chair', 'proposal.submit', june);
  await team.submit('ben', 'proposal.review', { id: 'june', verdict: 'approve' });
  await carry(world, first);
  await until(
    'the other amendment returns',
    async () => (await show(world, 'june')).step.state === 'returned',
  );
  await rewrite(world);
  await team.submit('ben', 'proposal.review', { id: 'june', verdict: 'approve' });
  await carry(world, 'june');
  await team.submit('chair', 'meeting.open-vote', { id: 'night', proposal: 'roof' });
  await carry(world, 'roof');
  const { title, body } = await show(world, 'roof');
  assert.deepEqual([title, body], [AMENDED, 'We spend 600 euros.\n\nWe begin in June.']);
  const minutes = (await cluster.conclave(['meeting', 'minutes', 'night'])).out.replaceAll(
    /\s+/g,
    ' ',
  );
  for (const line of [
    '3 of 3 attended',
    `${AMENDED} (as amended)`,
    `It was announced as “${ANNOUNCED}”`,
    `New title of the motion: “${AMENDED}”`,
  ])
    assert.ok(minutes.includes(line), `${line} in ${minutes}`);
  assert.deepEqual(page.faults, []);
});
