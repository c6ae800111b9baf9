// Every id that the cluster accepts has its route and its page: words of routes, names of files and of JavaScript's built-in properties, numbers,
// and all punctuation marks.
import assert from 'node:assert/strict';
import test from 'node:test';
import { Cluster } from '../process/support/cluster.mjs';
import { fillIn, launch, open, press, shows, signIn, waitFor } from './support/browser.mjs';
import { Team } from './support/world.mjs';

const DAY_MS = 86_400_000;
const ON_PAGES = ['waiting', 'constructor', 'A:b+c_d-e..json'];
const IDS = [...ON_PAGES, 'app.tsx', 'a..', 'new', 'me', 'overdue', 'count', 'receipt', 'tally', 'revise', 'toString', '007', '1e3', 'null', 'x'.repeat(64)];

// Makes a member, a policy, a track, a proposal, a meeting, and a poll with a question, a ballot and a decision. All have the same id.
async function makeThings(team, id) {
  const as = (...words) => team.submit(...words);
  await team.admit(id, { name: `Member ${id}` });
  await as('chair', 'policy.put', { id, policy: { title: `Policy ${id}`, method: 'score', min: 0, max: 5, pass: [3, 5, '>='], quorum: [1, 100, 'heads'] } });
  await as('chair', 'track.put', { id, track: { title: `Track ${id}`, steps: [{ name: 'check', kind: 'review', by: 'chair', approvals: 1, within: DAY_MS }] } });
  await as('chair', 'meeting.call', { id, title: `Meeting ${id}`, at: Date.now() + DAY_MS, for_ms: 60_000 });
  await as('chair', 'poll.open', { id, title: `Poll ${id}`, open_for_ms: DAY_MS, questions: [{ id, title: `Question ${id}`, policy: id }] });
  await as(id, 'ballot.cast', { poll: id, answers: [{ q: id, a: 5 }] });
  await as('chair', 'poll.close', { id });
  // The proposal comes last, because a new poll cannot take a proposal's id.
  await as(id, 'proposal.submit', { id, title: `Proposal ${id}`, body: 'A text.' });
  await as(id, 'comment.add', { on: `proposal/${id}`, body: `Comment ${id}` });
}

async function checkRoutes(site, id) {
  const get = async (address) => {
    const answer = await fetch(`${site}/api/v1/${address}`);
    assert.equal(answer.status, 200, address);
    return answer.text();
  };
  for (const part of new Set([id, encodeURIComponent(id)])) {
    for (const kind of ['members', 'policies', 'tracks', 'proposals', 'meetings', 'polls']) assert.equal(JSON.parse(await get(`${kind}/${part}`)).id, id, kind);
    for (const address of [`polls/${part}/tally`, `polls/${part}/roll`, `polls/${part}/ballots`, `polls/${part}/ballots/${part}`, `decisions/${part}/${part}`]) {
      assert.ok((await get(address)).includes(`"${id}"`), address);
    }
    for (const address of [`proposals/${part}/reviews`, `proposals/${part}/steps`]) await get(address);
  }
  const value = encodeURIComponent(id);
  assert.ok((await get(`comments?on=proposal/${value}`)).includes(`Comment ${id}`));
  for (const address of [`polls/waiting?member=${value}`, `todo?member=${value}`, `insights?poll=${value}`, `calendar?member=${value}`]) await get(address);
}

const isHeading = (page, title) => waitFor(page, `the heading "${title}"`, (wanted) => document.querySelector('h1')?.innerText.startsWith(wanted), title);

// Follows the link from a list, which must not load a new document, and reloads the page.
async function checkPages(page, site, id) {
  for (const [list, kind] of [['polls', 'Poll'], ['proposals', 'Proposal'], ['people', 'Member'], ['calendar', 'Meeting'], ['decisions?all', 'Question']]) {
    await page.goto(`${site}/${list}`);
    await page.evaluate(() => { globalThis.isSameDocument = true; });
    await press(page, `${kind} ${id}`);
    await isHeading(page, `${kind} ${id}`);
    assert.ok(await page.evaluate(() => globalThis.isSameDocument), page.url());
    await page.reload();
    await isHeading(page, `${kind} ${id}`);
  }
}

async function voteOnBuiltIns(page, site, team) {
  const options = ['constructor', 'valueOf'].map((id) => ({ id, title: `Option ${id}` }));
  await team.submit('chair', 'poll.open', { id: 'built-in', title: 'Names', open_for_ms: DAY_MS, delegation: {},
    questions: [{ id: 'constructor', title: 'How good?', policy: 'new', options }, { id: 'valueOf', title: 'Which?', policy: 'approval', options }] });
  await signIn(page, site, team.keyFile('constructor'));
  await page.goto(`${site}/polls/built-in`);
  await fillIn(page, 'Option constructor', '4');
  assert.equal(await page.evaluate(() => document.querySelector('.wrong')?.innerText), undefined, 'a form that is not complete yet has no errors');
  await fillIn(page, 'Option valueOf', '2');
  await press(page, 'Review my ballot');
  await press(page, 'Cast my vote');
  await shows(page, 'Your vote is in.');
  const { answers } = await (await fetch(`${site}/api/v1/polls/built-in/ballots/constructor`)).json();
  assert.deepEqual(answers.map(({ q, a }) => [q, a]), [['constructor', { constructor: '4', valueOf: '2' }]]);
}

// Looks at pages that show many ids at once.
async function checkOverviews(page, site) {
  for (const [address, text] of [['polls/built-in', 'Option valueOf'], ['members/constructor', 'Proposal constructor'], ['history', 'constructor'],
    ['reports', 'votes ended'], ['rules', 'Track constructor']]) {
    await page.goto(`${site}/${address}`);
    await shows(page, text);
    await waitFor(page, 'all parts', () => !document.body.innerText.includes('Loading'));
    const words = (await page.evaluate(() => document.body.textContent)).replace(/ed25519:[\w-]{43}/g, ''); // a key may contain NaN
    assert.doesNotMatch(words, /native code|NaN|undefined|This page has failed/, address);
  }
}

test('any id has its route and its page', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  const site = cluster.webUrl();
  for (const id of IDS) await makeThings(team, id);

  await t.test('ids that no address could name are refused', async () => {
    for (const id of ['.', '..', '.a', '__proto__', 'a/b', 'a%2F', 'a?b', 'a#b', 'a b']) {
      await assert.rejects(team.submit('chair', 'proposal.submit', { id, title: 'T', body: 'B' }), /is not an id/, id);
    }
  });

  await t.test('routes', async () => {
    for (const id of IDS) await checkRoutes(site, id);
  });

  await t.test('pages', async (t) => {
    const page = await open(await launch(t), site);
    for (const id of ON_PAGES) await checkPages(page, site, id);
    await voteOnBuiltIns(page, site, team);
    await checkOverviews(page, site);
    assert.deepEqual(page.faults, []);
  });
});
