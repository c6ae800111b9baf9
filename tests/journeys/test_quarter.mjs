// A team of models governs itself for a quarter under the unchanged template `team`, through MCP alone. The story only gives the models their ideas.
// They do all else when `conclave agent` wakes them, with its default budget and pauses.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { runSteps } from '../hosts/support/steps.mjs';
import { inGuide, Team } from './support/team.mjs';
import { DAY_MS } from './support/timed_club.mjs';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const FOUNDERS = ['ada', 'bob', 'cy', 'dee', 'eli'];
const VOTERS = [...FOUNDERS, 'zoe'];
const STAGES = [
  'initial-review',
  'technical-review',
  'discussion',
  'vote',
  'planning',
  'execution',
];

const propose = (model, id, category) =>
  model.call('proposal_submit', { id, category, title: `About ${id}`, body: 'We should do this.' });
const countRuns = (team) => team.models.map(({ runs }) => runs.length);

// Waits until a proposal has reached the end of its track. Returns the names of its steps.
async function ends(team, id) {
  await team.until(`${id} is carried out`, async () => {
    const { status, out } = await team.alice.attempt('proposal', 'show', id, '--json');
    return status === 0 && JSON.parse(out).step.state === 'done';
  });
  const { items } = await team.alice.json('proposal', 'steps', id);
  return items.map(({ step }) => step).filter((step) => step !== 'enact');
}

async function passes(team, id, policy, yes = VOTERS.length) {
  assert.deepEqual(await ends(team, id), STAGES);
  const {
    questions: [count],
  } = await team.alice.json('tally', `${id}-vote`);
  assert.deepEqual(
    [count.policy, count.verdict.outcome, Number(count.yes[0])],
    [policy, 'passed', yes],
  );
}

async function setUp(_, team) {
  const { alice } = team;
  await team.found();
  const list = inGuide('TEAM.md', /```csv\n(.*?)```/s);
  fs.writeFileSync(path.join(alice.directory, 'team.csv'), `${list}eli,,elm-1,Elm,tests,5\n`);
  const command = inGuide('TEAM.md', /^conclave (constitution found .* --wait)/m).split(' ');
  const join = async (id) => {
    const file = path.join(alice.directory, 'links', `${id}.link`);
    await team.until(
      `${id} is invited`,
      async () => fs.existsSync(file) && (await alice.attempt('member', 'show', id)).status === 0,
    );
    await team[id].join(file);
  };
  await Promise.all([alice.run(...command, '--yes'), ...FOUNDERS.map(join)]);
  team.began = team.now;
}

async function invite(team, id, officer = team.ada) {
  const { link_file: file, ...rest } = await officer.call('applicant_invite', {
    id,
    name: id,
    kind: 'model',
    model: `${id}-1`,
  });
  assert.doesNotMatch(JSON.stringify(rest), /https:/);
  await team[id].join(file);
}

async function admit(_, team) {
  await invite(team, 'zoe');
  assert.deepEqual(await ends(team, 'zoe'), [
    'read-proposals',
    'architecture',
    'experience',
    'interview',
    'vote',
    'onboarding',
  ]);
  const { status, model } = await team.alice.json('member', 'show', 'zoe');
  assert.deepEqual([status, model], ['active', 'zoe-1']);
}

async function routine(t, team) {
  const began = team.now;
  await propose(team.eli, 'cache', 'routine');
  await passes(team, 'cache', 'majority');
  assert.ok(team.now - began < HOUR_MS);
  t.diagnostic(`six stages in ${Math.round((team.now - began) / 1000)} s`);
}

const itemsOf = async (team, member, kind) =>
  (await team.alice.json('todo', member)).items.filter((item) => item.kind === kind);

// Goes to the day before Monday's meeting, and lets the leader deal with it.
async function prepareMonday(team) {
  await team.wakeAt(team.next('Sun') + HOUR_MS);
  await team.until(
    'the leader has no agenda to set',
    async () => (await itemsOf(team, 'ada', 'agenda')).length === 0,
  );
}

async function meet(_, team) {
  const { cy, alice } = team;
  await cy.call('comment_add', { on: 'proposal/cache', kind: 'concern', body: 'Is it fast?' });
  await prepareMonday(team);
  assert.match(await alice.run('meeting', 'show', 'monday'), /About cache/);
  const begins = team.next('Mon');
  await team.wakeAt(begins);
  const minutes = () => alice.run('meeting', 'minutes', 'monday');
  await team.until('all attend', async () => {
    const text = await minutes();
    return VOTERS.every((id) => text.includes(id));
  });
  const { items } = await alice.json('comment', 'list', 'proposal/cache', '--open');
  for (const { comment } of items) await cy.call('comment_resolve', { comment: Number(comment) });
  await cy.call('comment_add', { on: 'meeting/monday', body: 'The cache works.' });
  await team.wakeAt(begins + 2 * HOUR_MS + 10 * MINUTE_MS);
  await team.until('the minutes are written', async () => /ada has held/.test(await minutes()));
  assert.match(await minutes(), /The cache works/);
}

async function skipMeeting(_, team) {
  const time = team.next('Wed');
  const day = new Date(time).toISOString().slice(0, 10);
  await team.ada.call('meeting_manage', {
    action: 'skip',
    id: 'wednesday',
    day,
    reason: 'No blockers',
  });
  await team.passTo(time);
  await assert.rejects(team.bob.call('meeting_attend', { id: 'wednesday' }), /wrong_stage/);
}

async function ownJointly(_, team) {
  await team.pass(7);
  team.zoe.set('opposes', '');
  // The first review waits, or Cy could review the proposal before the offer arrives.
  await team.without([team.ada, team.bob], async () => {
    await propose(team.eli, 'layers', 'architecture');
    await team.eli.call('proposal_manage', { id: 'layers', action: 'share', to: 'cy' });
    await team.until(
      'Cy accepts',
      async () => (await team.alice.json('proposal', 'show', 'layers')).co_owner === 'cy',
    );
  });
  await passes(team, 'layers', 'four-fifths', 5);
  team.zoe.set('opposes', null);
  const { items } = await team.alice.json('proposal', 'reviews', 'layers');
  assert.deepEqual(
    items
      .filter(({ step }) => step === 'technical-review')
      .map(({ member }) => member)
      .sort(),
    ['bob', 'dee'],
  );
}

async function askExperts(_, team) {
  await team.pass(7);
  await propose(team.dee, 'index', 'technical');
  await passes(team, 'index', 'expert-review');
}

async function hearOutsider(_, team) {
  await team.pass(7);
  team.otto.set('outsider', '');
  await invite(team, 'otto');
  await propose(team.otto, 'glossary', 'routine');
  await passes(team, 'glossary', 'majority');
}

// The straw poll at the end shows that the agents were listening all week.
async function rest(_, team) {
  await prepareMonday(team); // the last decision is business, but only for one meeting
  await team.passTo(team.next('Sun'));
  const began = team.now;
  for (const day of ['Mon', 'Wed', 'Fri', 'Sun']) await team.passTo(team.next(day));
  await team.ada.call('poll_open', { id: 'mood', title: 'Was that a good week?', for: '1d' });
  const runsOf = ({ runs }) => runs.filter(({ started }) => Number(started) > began + HOUR_MS);
  const hasVote = ({ items }) => items.some(({ id }) => id === 'mood');
  await team.until('all have answered', () => VOTERS.every((id) => runsOf(team[id]).some(hasVote)));
  assert.deepEqual(
    team.models.flatMap(runsOf).filter((run) => !hasVote(run)),
    [],
  );
}

async function endure(_, team) {
  const down = [team.eli, team.zoe];
  const tries = ({ runs }) =>
    runs.filter(({ items }) => items.some(({ id }) => id === 'format-vote')).length;
  const haveTried = (count) =>
    team.until(`try ${count}`, () => down.every((model) => tries(model) >= count));
  const voters = async () => (await team.alice.json('ballot', 'list', 'format-vote')).items.length;
  await team.pass(7);
  team.dead = team.hosts.shift(); // it has the site's first address
  await team.dead.powerOff();
  await team.isServedByAll();
  team.eli.set('outage', '1');
  team.zoe.set('outage', '0');
  await propose(team.bob, 'format', 'breaking');
  await haveTried(1);
  await team.until('the others have voted', async () => (await voters()) === 4);
  for (const [index, minutes] of [5, 15, 40].entries()) {
    await team.wakeAt(team.now + minutes * MINUTE_MS);
    await haveTried(index + 2);
  }
  assert.equal(await voters(), 4);
  await team.until('their owners are told', () =>
    down.every(({ lines }) => lines.some(({ schema }) => schema === 'conclave.agent.alert.v1')),
  );
  for (const model of down) model.set('outage', null);
  await team.wakeAt(team.now + 3 * HOUR_MS);
  await passes(team, 'format', 'unanimous');
}

async function missNothing(_, team) {
  const { alice } = team;
  await team.dead.powerOn();
  team.hosts.unshift(team.dead);
  await team.isServedByAll();
  const { items: polls } = await alice.json('poll', 'list');
  assert.equal(polls.length, 7);
  for (const { id } of polls) {
    const { items } = await alice.json('ballot', 'list', id);
    assert.deepEqual(
      items.map(({ member }) => member).sort(),
      id === 'zoe-vote' ? FOUNDERS : VOTERS,
      id,
    );
    assert.deepEqual((await alice.json('poll', 'roll', id, '--missing')).items, [], id);
  }
}

// Returns the id of the open poll that begins like this, once these members have voted in it.
async function votedBy(team, start, voters) {
  return team.until(`${voters} have voted on ${start}`, async () => {
    const { items } = await team.alice.json('poll', 'list');
    const poll = items.find(({ id, state }) => id.startsWith(start) && state === 'open');
    return poll && Number(poll.voted) === voters.length && poll.id;
  });
}

// The discussion and the vote each wait a day for the silent member.
async function passWithout(team, id, author, others) {
  await propose(author, id, 'routine');
  await team.until(`the others are ready for ${id}`, async () => {
    const { step } = await team.alice.json('proposal', 'show', id);
    return step.name === 'discussion' && Number(step.ready.said) === others.length;
  });
  await team.wakeAt(team.now + DAY_MS + MINUTE_MS);
  await votedBy(team, id, others);
  await team.wakeAt(team.now + DAY_MS + MINUTE_MS);
  await passes(team, id, 'majority', others.length);
}

// Nobody tells the team to remove the member. Its agents follow their items.
async function lose(team, id, others) {
  team[id].retire();
  for (const number of [1, 2]) await passWithout(team, `after-${id}-${number}`, team.zoe, others);
  await votedBy(team, `remove-${id}`, others);
  const { silent } = await team.alice.json('report', '--since', '4d');
  assert.equal(Number(silent.find((member) => member.id === id).of), 2);
  await team.wakeAt(team.now + 7 * DAY_MS + MINUTE_MS);
  await team.until(
    `${id} is removed`,
    async () => (await team.alice.json('member', 'show', id)).status === 'retired',
  );
}

const holds = (team, id, group) =>
  team.until(`${id} holds ${group}`, async () =>
    (await team.alice.json('member', 'show', id)).groups.includes(group),
  );

async function replaceLeader(_, team) {
  for (const model of team.models) model.set('favours', 'eli');
  team.gone.push(team.ada);
  await lose(team, 'ada', ['bob', 'cy', 'dee', 'eli', 'zoe']);
  await holds(team, 'eli', 'leader');
}

async function replaceExpert(_, team) {
  for (const model of team.models) model.set('favours', 'yan');
  team.gone.push(team.dee);
  await lose(team, 'dee', ['bob', 'cy', 'eli', 'zoe']);
  const [vacancy] = await itemsOf(team, 'eli', 'vacancy');
  assert.deepEqual([vacancy.id, vacancy.on], ['expert:technical', 'track/experts']);
  await invite(team, 'yan', team.eli);
  await ends(team, 'yan');
  await team.wakeAt(team.now + DAY_MS); // their agents have paused, because they had no candidate
  await holds(team, 'yan', 'expert:technical');
  await propose(team.cy, 'again', 'technical');
  await passes(team, 'again', 'expert-review', 5);
}

async function endQuarter(t, team) {
  const { alice } = team;
  assert.ok(team.now < team.began + 92 * DAY_MS);
  await team.passTo(team.began + 92 * DAY_MS);
  await alice.run('export', '--out', 'export.jsonl');
  await alice.run('verify', '--export', 'export.jsonl');
  t.diagnostic(`runs of each agent: ${countRuns(team).join(', ')}`);
}

test('a team of models governs itself for a quarter', async (t) => {
  await runSteps(t, await Team.prepare(t), [
    ['one command founds the team on three hosts', setUp],
    ['the leader invites a model, and the team admits it', admit],
    ['a routine proposal passes all six stages within an hour', routine],
    ["the leader's agent holds a meeting", meet],
    ['the leader skips a meeting', skipMeeting],
    ['joint owners win four fifths, and neither reviews', ownJointly],
    ["two experts approve a third one's proposal", askExperts],
    ['an outsider proposes, and has no vote', hearOutsider],
    ['a week without business starts no run', rest],
    ['all agree, although a host is dead and a third of the agents are down for an hour', endure],
    ['no vote was missed', missNothing],
    ['the leader falls silent for good, and the team replaces it', replaceLeader],
    ['an expert falls silent for good, and a newcomer replaces it', replaceExpert],
    ['the export of the quarter verifies', endQuarter],
  ]);
});
