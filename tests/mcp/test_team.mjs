// Tests that agents can do with tools alone what members do under the team's constitution (`conclave constitution new`): review, discuss, vote blind
// in two rounds, amend a rule, and elect a leader. The template gets short times, a sealed vote and an election.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import test from 'node:test';
import { Clock } from '../process/support/clock.mjs';
import { Cluster, until } from '../process/support/cluster.mjs';
import { Team } from '../web/support/world.mjs';
import { startAgent } from './support/session.mjs';

const MINUTE_MS = 60_000;
const MEMBERS = ['ada', 'bob', 'chair', 'cyd'];

function replaced(text, ...changes) {
  for (const [old, replacement] of changes) {
    assert.ok(text.includes(old), `the constitution has no "${old}"`);
    text = text.replace(old, replacement);
  }
  return text;
}

const edits = [
  ['leader: {seats: 1, initial: []}', 'leader: {seats: 1, term: 365d}'],
  ['reviewer: {seats: 1, initial: []}', 'reviewer: {seats: 1, initial: [bob]}'],
  ['expert:technical: {initial: []}', 'expert:technical: {initial: [bob, cyd, chair]}'],
  ['\ngroups:\n', '\ntrustees: [trustee1, trustee2, trustee3]\ngroups:\n'],
  ['at_least: 1d', 'at_least: 1s'],
  ['at_least: 7d', 'at_least: 10m'],
  ['policy: unanimous, open_for: 14d', 'policy: unanimous, open_for: 10m'],
  ['        open_for: 7d\n', '        open_for: 10m\n        hidden: sealed\n        second: 10m\n'],
  ['\npolicies:\n', '\npolicies:\n  election: {method: approval, pass: [1, 2, ">"]}\n'],
  ['\ntracks:\n', `
tracks:
  elect-leader:
    elects: {group: leader, before: 42d}
    steps:
      - {name: nominations, kind: discussion, at_least: 10m, at_most: 10m, late: next, takes: [nominate]}
      - {name: vote, kind: vote, by: [members], policy: election, open_for: 10m}
  nominate: {effects: [{option.add: {member: $member}}], steps: []}
`]];

test('agents live under the constitution of a team', { timeout: 600_000 }, async (t) => {
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'conclave-clock-'));
  const clock = new Clock(path.join(directory, 'offset'));
  const cluster = await Cluster.start(t, 3, { trustees: true, environment: clock.environment });
  t.after(() => fs.rmSync(directory, { recursive: true }));
  let offsetMs = 0;
  const endStep = () => clock.set(offsetMs += 10 * MINUTE_MS);
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  for (const id of ['ada', 'bob', 'cyd']) await team.admit(id, { kind: 'model' });
  const file = replaced((await cluster.conclave(['constitution', 'new', '-'])).out, ...edits);
  const adopted = await cluster.conclave(['constitution', 'apply', '-', '--yes', '--timeout', '60s'], { input: file });
  assert.equal(adopted.status, 0, adopted.error);
  const agents = Object.fromEntries(await Promise.all(MEMBERS.map(async (id) => [id, await startAgent(t, cluster, id, '--confirm', 'never', '--rate', '600')])));
  const { ada, bob, cyd } = agents;

  // Takes the to-do item that this tool settles from those that todo_wait has shown or shows next. Returns the item's arguments, and what its `read` shows.
  const backlogs = new Map(Object.values(agents).map((agent) => [agent, []]));
  const nextItem = async (agent, tool, id) => {
    const backlog = backlogs.get(agent);
    const isWanted = ({ settle }) => settle?.tool === tool && Object.values(settle.arguments).map(String).includes(id);
    await until(`${tool} for ${id}`, async () => {
      if (!backlog.some(isWanted)) backlog.push(...(await agent.call('todo_wait', { seconds: 5 })).items);
      return backlog.some(isWanted);
    }, 30_000);
    const [item] = backlog.splice(backlog.findIndex(isWanted), 1);
    return { known: item.settle.arguments, read: await agent.call(item.read.tool, item.read.arguments) };
  };
  const review = async (agent, id, more) => {
    const { known, read: { revision } } = await nextItem(agent, 'review_give', id);
    return agent.call('review_give', { ...known, revision, verdict: 'approve', ...more });
  };
  const vote = async (agent, poll, answer) => {
    const { seen, questions: [{ question }] } = await agent.call('poll_get', { id: poll });
    return agent.call('vote_cast', { poll, seen, answers: [{ question, answer, why: `My answer is ${answer}.` }] });
  };
  // A command with effects fails at first, to show them.
  const sign = async (agent, name, given) => {
    const { content } = await agent.client.callTool({ name, arguments: given });
    assert.match(content[0].text, /nothing was sent yet/);
    return agent.call(name, { ...given, seen: JSON.parse(content[1].text).seen });
  };
  const reaches = (id, stage) => until(`${id} is ${stage}`, async () => (await ada.call('proposal_get', { id })).stage === stage, undefined, 200);

  await t.test('they nominate, stand, decline, and elect a leader', async () => {
    const { id: main } = await until('an election', async () => (await ada.call('proposal_list', { underway: true })).items.find(({ election }) => election));
    const [track] = Object.keys((await ada.call('proposal_get', { id: main })).takes);
    for (const [member, by] of Object.entries({ ada, bob, cyd: agents.chair })) {
      await sign(by, 'proposal_submit', { id: `for-${member}`, title: 'Nomination', body: 'A good choice.', main, track, member });
    }
    assert.match(await bob.refusal('proposal_withdraw', { id: 'for-cyd' }), /not_author/);
    await cyd.call('proposal_withdraw', (await nextItem(cyd, 'proposal_withdraw', 'for-cyd')).known);
    endStep();
    for (const agent of Object.values(agents)) {
      const { known: { poll }, read: { questions: [{ options }] } } = await nextItem(agent, 'vote_cast', `${main}-vote`);
      assert.deepEqual(options.map(({ id }) => id).filter((id) => id !== 'none').sort(), ['ada', 'bob']);
      await vote(agent, poll, 'ada');
    }
    endStep();
    await reaches(main, 'accepted');
    assert.deepEqual((await bob.call('group_list', { group: 'leader' })).items.map(({ id }) => id), ['ada']);
    assert.ok((await bob.call('member_list', { id: 'ada' })).items[0].powers.includes('meetings'));
  });

  await t.test('they review, discuss, vote blind, and change their minds', async () => {
    await cyd.call('proposal_submit', { id: 'cache', title: 'A cache', category: 'routine', body: 'Cache everything.' });
    await review(bob, 'cache', { verdict: 'object', reason: 'Too much.' });
    await cyd.call('proposal_revise', { id: 'cache', body: 'Cache pictures.', revision: 1 });
    assert.match((await bob.call('proposal_diff', { id: 'cache' })).diff.quote, /\n-Cache everything\.\n\+Cache pictures\.\n$/);
    await review(bob, 'cache');
    const { comment } = await ada.call('comment_add', { on: 'proposal/cache', kind: 'question', body: 'For how long?' });
    await cyd.call('comment_add', { ...(await nextItem(cyd, 'comment_add', String(comment))).known, body: 'For a day.' });
    await review(bob, 'cache', { step: 'technical-review' });
    await review(agents.chair, 'cache');
    assert.equal((await ada.call('proposal_get', { id: 'cache', reviews: true })).reviews[0].step, 'initial-review');
    await ada.call('comment_resolve', (await nextItem(ada, 'comment_resolve', String(comment))).known);

    for (const [id, answer] of Object.entries({ ada: 'no', bob: 'no', chair: 'yes', cyd: 'yes' })) {
      assert.ok((await nextItem(agents[id], 'vote_cast', 'cache-vote')).read.secrecy);
      assert.equal((await vote(agents[id], 'cache-vote', answer)).encrypted, true);
    }
    assert.doesNotMatch(JSON.stringify(await ada.call('ballot_list', { poll: 'cache-vote', count: true })), /My answer/);
    endStep();
    const second = await nextItem(ada, 'vote_cast', 'cache-vote');
    assert.match(JSON.stringify(second.read), /My answer is yes/);
    assert.equal((await vote(ada, 'cache-vote', 'yes')).replaced, true);
    endStep();
    await reaches('cache', 'accepted'); // with three of four, after a tie in the first round
  });

  await t.test('they amend a rule', async () => {
    const ruleOf = async () => (await ada.call('rules_get', { policy: 'four-fifths' })).policies['four-fifths'].rule;
    assert.match(await ruleOf(), /80 %/);
    const present = (await bob.call('constitution_get', { file: true })).file.quote;
    const amendment = (pass) => replaced(present, ['pass: [4, 5, ">="]', `pass: ${pass}`]);
    await sign(bob, 'proposal_submit', { id: 'lower', title: 'A lower bar', body: 'It is too high.', constitution: amendment('[2, 3, ">="]') });
    const { comment } = await ada.call('comment_add', { on: 'proposal/lower', kind: 'concern', body: 'Too low.' });
    await sign(bob, 'proposal_revise', { id: 'lower', revision: 1, constitution: amendment('[3, 4, ">="]') });
    const { same_text: isSame, constitution } = await ada.call('proposal_diff', { id: 'lower' });
    assert.ok(isSame);
    assert.match(constitution.quote, /four-fifths/);
    await ada.call('comment_resolve', { comment });
    for (const [i, agent] of Object.values(agents).entries()) {
      assert.equal((await agent.call('review_give', { id: 'lower', verdict: 'ready', revision: 2 })).ready, i + 1);
    }
    const [{ rule, reason }] = (await ada.call('poll_get', { id: 'lower-vote' })).questions;
    assert.match(rule, /everybody must have answered/);
    assert.equal(reason, 'required, up to 8192 bytes');
    for (const agent of Object.values(agents)) await vote(agent, (await nextItem(agent, 'vote_cast', 'lower-vote')).known.poll, 'yes');
    await reaches('lower', 'accepted');
    assert.match(await ruleOf(), /three quarters/);
    const { settings, tracks } = await ada.call('rules_get');
    assert.match(settings[0], /^Version 2 of the constitution/);
    assert.match(tracks.charter.steps.join('\n'), /^initial-review: .*\ntechnical-review: /);
  });
});
