// Tests the tools with which an agent works unattended, on a cluster without a constitution: it waits for work, looks up members, meetings, rules
// and revisions, and withdraws.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { makeCommand } from '../chaos/lib/rpc.mjs';
import { Cluster, until } from '../process/support/cluster.mjs';
import { Team } from '../web/support/world.mjs';
import { askAgent, call } from './support/ask.mjs';
import { startAgent, startAgentFor } from './support/session.mjs';

const HOUR_MS = 3_600_000;
const WAIT_MS = 50_000; // the longest wait of todo_wait

test('agents work unattended', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  await team.admit('ada', { name: 'Ada Lovelace', kind: 'model', roles: ['reviewer'] });
  for (const id of ['bob', 'cyd']) await team.admit(id, { name: id.toUpperCase(), kind: 'person' });
  const open = (id, more) => team.submit('chair', 'poll.open', { id, title: id, open_for_ms: HOUR_MS, questions: [{ id: 'q', title: 'Yes?', policy: 'simple-majority' }], ...more });
  const subjects = ({ items }) => items.map(({ read }) => read.arguments.id);

  // The server takes requests in their order, so a call waits once a later one is answered. Returns {woken}, which has the call's answer.
  const startWaiting = async (agent, options) => {
    const start = performance.now();
    const answer = agent.client.callTool({ name: 'todo_wait', arguments: {} }, options);
    await agent.client.listPrompts();
    return { woken: answer.then(({ content, structuredContent }) => {
      assert.ok(performance.now() - start < WAIT_MS, 'only the end of the time has ended the wait');
      return structuredContent ?? assert.fail(content[0].text);
    }) };
  };

  for (const revision of [undefined, '2026-07-28']) {
    await t.test(`a wait ends with new items, and blocks nothing (${revision ?? 'with a session'})`, async (t) => {
      const name = revision ? 'later' : 'early';
      const ada = await startAgentFor(t, cluster, 'ada', { revision, args: ['--read-only', '--polls', `${name}-*`] });
      await open(`${name}-1`);
      assert.deepEqual(subjects(await ada.call('todo_wait')), [`${name}-1`]);
      const { woken } = await startWaiting(ada);
      await open(`hidden-${name}`);
      if (!revision) await ada.client.ping();
      assert.equal((await ada.call('poll_get', { id: `${name}-1` })).id, `${name}-1`);
      const quiet = await ada.call('todo_wait', { seconds: 2 }); // by then the first call has read the list again, and waits for events
      assert.deepEqual([quiet.items, quiet.older_items_in_todo], [[], 1]);
      await open(`${name}-2`);
      assert.deepEqual(subjects(await woken), [`${name}-2`]);
      await open(`${name}-3`);
      assert.equal((await ada.call('todo')).items.length, 3);
      assert.deepEqual((await ada.call('todo_wait', { seconds: 0 })).items, []);
    });
  }

  await t.test('a cancelled wait takes no items', async (t) => {
    const ada = await startAgent(t, cluster, 'ada', '--polls', 'cancelled-*');
    const controller = new AbortController();
    const first = await startWaiting(ada, { signal: controller.signal });
    controller.abort();
    await assert.rejects(first.woken);
    const second = await startWaiting(ada);
    await open('cancelled-1');
    assert.deepEqual(subjects(await second.woken), ['cancelled-1']);
  });

  await t.test('waits are bounded, and end with the input', async () => {
    const { responses } = await askAgent(cluster, team.keyFile('ada'), [...Array(17).fill(call('todo_wait', { seconds: 3600 })), call('todo_wait', { seconds: -1 })],
      { args: ['--polls', 'none'] });
    assert.match(responses.pop().result.content[0].text, /`seconds` must be at least 0/);
    assert.match(responses.pop().result.content[0].text, /Too many calls wait/);
    for (const { result } of responses) assert.deepEqual(result.structuredContent.items, []);
  });

  await t.test('members are listed, searched and shown', async (t) => {
    const bob = await startAgent(t, cluster, 'bob');
    const ids = async (given) => (await bob.call('member_list', given)).items.map(({ id }) => id);
    const { items, next } = await bob.call('member_list', { limit: 2 });
    assert.deepEqual([...items.map(({ id }) => id), ...await ids(next)], ['ada', 'bob', 'chair', 'cyd']);
    assert.deepEqual(await ids({ named: 'lovelace' }), ['ada']);
    const { items: [ada] } = await bob.call('member_list', { id: 'ADA' });
    assert.deepEqual([ada.id, ada.name.quote, ada.kind, ada.roles], ['ada', 'Ada Lovelace', 'model', ['reviewer']]);
    assert.match(await bob.refusal('member_list', { id: 'eve' }), /unknown_member/);
  });

  await t.test('meetings are listed, also the coming ones by time', async (t) => {
    const at = Date.UTC(new Date().getUTCFullYear() + 2, 0, 1);
    for (const [id, hours] of [['audit', 48], ['dropped', 0], ['weekly', 24]]) {
      await team.submit('chair', 'meeting.call', { id, title: id, at: at + hours * HOUR_MS, for_ms: HOUR_MS / 2 });
    }
    await team.submit('chair', 'meeting.cancel', { id: 'dropped', reason: 'No topics' });
    const bob = await startAgent(t, cluster, 'bob');
    assert.deepEqual((await bob.call('meeting_list')).items.map(({ id, status }) => `${id} ${status}`), ['audit called', 'dropped cancelled', 'weekly called']);
    const { items: [first], next } = await bob.call('meeting_list', { coming: true, limit: 1 });
    assert.deepEqual([first.id, Date.parse(first.next), first.lasts_minutes], ['weekly', at + 24 * HOUR_MS, 30]);
    assert.deepEqual((await bob.call('meeting_list', { coming: true, ...next })).items.map(({ id }) => id), ['audit']);
  });

  await t.test('the rules are the newest ones, and come in pages', async (t) => {
    const many = Array.from({ length: 60 }, (_, i) => `many-${i}`);
    for (const id of many) await team.submit('chair', 'policy.put', { id, policy: { title: 'x'.repeat(200), method: 'yesno', pass: [1, 2, '>'] } });
    await team.submit('chair', 'policy.put', { id: 'many-7', policy: { method: 'yesno', pass: [2, 3, '>='] } });
    const bob = await startAgent(t, cluster, 'bob');
    let page = await bob.call('rules_get');
    assert.match(page.settings.join(' '), /no constitution.* Anybody can read/);
    assert.ok(page.tracks.charter.steps.length > 0 && page.next);
    const listed = Object.keys(page.policies);
    while (page.next) {
      page = await bob.call('rules_get', page.next);
      listed.push(...Object.keys(page.policies));
    }
    assert.deepEqual(listed.filter((id) => id.startsWith('many-')), many.sort());
    assert.match((await bob.call('rules_get', { policy: 'many-7' })).policies['many-7'].rule, /two thirds/i);
    assert.ok(Object.keys((await bob.call('rules_get', { track: 'charter' })).policies).length > 0);
    assert.match(await bob.refusal('rules_get', { track: 'none' }), /rules_get lists the tracks/);
    assert.match(await bob.refusal('rules_get', { after: 'none' }), /`next.after`/);
  });

  await t.test('revisions are compared', async (t) => {
    const ada = await startAgent(t, cluster, 'ada');
    await ada.call('proposal_submit', { id: 'tea', title: 'Tea', body: 'At four.\nWith milk.', track: 'direct' });
    assert.match(await ada.refusal('proposal_diff', { id: 'tea' }), /has not been revised/);
    await ada.call('proposal_revise', { id: 'tea', title: 'High tea', body: 'At five.\nWith milk.', revision: 1 });
    const { from, to, diff } = await ada.call('proposal_diff', { id: 'tea' });
    assert.deepEqual([from, to], [{ id: 'tea', revision: 1, title: { quote: 'Tea', by: 'ada' } }, { id: 'tea', revision: 2, title: { quote: 'High tea', by: 'ada' } }]);
    assert.deepEqual([diff.by, ...diff.quote.split('\n').slice(2)], ['ada', '@@ -1,2 +1,2 @@', '-At four.', '+At five.', ' With milk.', '']);
    assert.equal((await ada.call('proposal_diff', { id: 'tea', from: 2, to: 2 })).same_text, true);
    assert.match(await ada.refusal('proposal_diff', { id: 'tea', from: 3 }), /no revision 3: its newest is 2/);
    assert.match(await ada.refusal('proposal_diff', { id: 'tea', from: -1 }), /not the number of a revision/);

    // A long diff comes in parts, which a later revision does not disturb. Its lines are of two members.
    const lines = Array.from({ length: 5000 }, (_, i) => `Line ${i}.`);
    await team.submit('chair', 'proposal.revise', { id: 'tea', body: lines.join('\n') });
    let part = await ada.call('proposal_diff', { id: 'tea' });
    await team.submit('ada', 'proposal.revise', { id: 'tea', body: 'Short again.' });
    assert.ok(part.next && part.diff.by === 'a member');
    let text = part.diff.quote;
    while (part.next) {
      part = await ada.call('proposal_diff', { id: 'tea', ...part.next });
      text += part.diff.quote;
    }
    assert.deepEqual(text.split('\n').slice(3, -1), ['-At five.', '-With milk.', ...lines.map((line) => `+${line}`)]);
  });

  await t.test('only the author withdraws a proposal', async (t) => {
    const chair = await startAgent(t, cluster, 'chair');
    assert.match(await chair.refusal('proposal_withdraw', { id: 'tea' }), /you are not the author/);
    const ada = await startAgent(t, cluster, 'ada', '--rate', '1');
    assert.match(await ada.refusal('proposal_withdraw', { id: 'coffee' }), /unknown_proposal/);
    for (const repeated of [false, true]) assert.equal((await ada.call('proposal_withdraw', { id: 'tea', reason: 'Too late' })).repeated, repeated);
    assert.equal((await cluster.json(['proposal', 'show', 'tea'])).stage, 'withdrawn');
    await team.submit('ada', 'proposal.submit', { id: 'coffee', title: 'Coffee', body: 'Instead.', track: 'direct' });
    assert.match(await ada.refusal('proposal_withdraw', { id: 'coffee' }), /only 1 commands a minute/);
  });

  await t.test('a candidate withdraws', async (t) => {
    const options = ['ada', 'bob', 'cyd'].map((id) => ({ id, title: id, member: id }));
    await open('leader', { questions: [{ id: 'q', title: 'Who?', policy: 'approval', options }] });
    const bob = await startAgent(t, cluster, 'bob');
    await bob.refusal('poll_withdraw', { id: 'leader', question: 'q', option: 'ada' });
    await bob.call('poll_withdraw', { id: 'leader', question: 'q', option: 'bob' });
    const { questions: [question] } = await bob.call('poll_get', { id: 'leader' });
    assert.deepEqual(question.options.filter(({ withdrawn }) => withdrawn).map(({ id }) => id), ['bob']);
  });

  await t.test('delegations end, within the limits of the server', async (t) => {
    await open('trip', { delegation: {} });
    for (const scope of [{}, { category: 'Travel' }, { poll: 'trip' }]) await team.submit('ada', 'delegation.set', { to: 'bob', ...scope });
    const narrow = await startAgent(t, cluster, 'ada', '--polls', 'minutes-*');
    for (const scope of [{}, { category: 'Travel' }, { poll: 'trip' }]) assert.match(await narrow.refusal('delegation_end', scope), /polls that match minutes-\*/);
    const headless = await startAgentFor(t, cluster, 'ada', { person: () => ({ action: 'cancel' }) });
    assert.match(await headless.refusal('delegation_end', { poll: 'trip' }), /^nothing was ended: the client cancelled .*--confirm never/);

    const asked = [];
    const ada = await startAgentFor(t, cluster, 'ada', { person: ({ message }) => { asked.push(message); return { action: 'accept', content: { cast: true } }; } });
    assert.match(await ada.refusal('delegation_end', { category: 'food' }), /no such delegation/);
    for (const [scope, left] of [[{ poll: 'trip' }, 2], [{ category: 'travel' }, 1], [{}, 0]]) {
      for (const repeated of [false, true]) assert.equal((await ada.call('delegation_end', scope)).repeated, repeated);
      assert.equal((await ada.call('delegation_list')).by_you.length, left);
    }
    assert.deepEqual(asked.map((message) => message.match(/of ada to bob for (.*)\. A wider/)[1].toLowerCase()), ['the poll trip', 'the category "travel"', 'all polls']);

    // A late repetition does not end a delegation that the member has set since.
    await team.submit('ada', 'delegation.set', { to: 'cyd' });
    assert.match(await ada.refusal('delegation_end'), /something newer/);
    assert.deepEqual((await ada.call('delegation_list')).by_you, [{ to: 'cyd' }]);
  });

  // The outbox withdraws a command by one with an empty body. An empty delegation.end would end the delegation for all polls.
  await t.test('withdrawing a lost delegation_end ends nothing', async (t) => {
    const { command } = makeCommand({ cluster: team.cluster, author: 'ada', key: team.key('ada'), kind: 'delegation.end', body: { poll: 'trip' }, lifetimeMs: HOUR_MS });
    const file = path.join(cluster.directory, 'data/conclave/mcp', Buffer.from(team.cluster).toString('hex'), 'ada/delegation.trip');
    fs.writeFileSync(file, JSON.stringify({ ...JSON.parse(fs.readFileSync(file, 'utf8')), command: Buffer.from(command).toString('base64url'), reply: null }));
    const ada = await startAgent(t, cluster, 'ada');
    await ada.call('vote_delegate', { poll: 'trip', to: 'bob', seen: (await ada.call('poll_get', { id: 'trip' })).seen });
    assert.equal((await team.connection.call('submit', { command }, 60_000)).code, 'nonce_reused');
    assert.deepEqual((await ada.call('delegation_list')).by_you.map(({ to }) => to).sort(), ['bob', 'cyd']);
  });

  await t.test('a wait ends through a gateway too', async (t) => {
    const ada = await startAgent(t, cluster, 'ada', '--polls', 'remote', '--endpoint', cluster.webUrl());
    await ada.call('todo'); // takes the notices of the meetings
    const { woken } = await startWaiting(ada);
    await ada.call('todo_wait', { seconds: 2 });
    await open('remote');
    assert.deepEqual(subjects(await woken), ['remote']);
  });

  // The last tests, because the team's connection is to node 1.
  await t.test('a wait outlasts the node that it watches, where only members read', async (t) => {
    await team.submit('chair', 'cluster.set', { reads: 'members' });
    const ada = await startAgent(t, cluster, 'ada', '--polls', 'failover');
    await ada.call('todo'); // takes the notices of the meetings
    const { woken } = await startWaiting(ada);
    await ada.call('todo_wait', { seconds: 2 });
    await cluster.local('kill', '1');
    await until('node 1 is gone', () => !cluster.runs(1));
    await cluster.json(['poll', 'open', 'failover', '--title', 'Still there', '--question', 'q,title=Yes?', '--for', '1h']);
    assert.deepEqual(subjects(await woken), ['failover']);
  });

  await t.test('an agent leaves only if its person agrees', async (t) => {
    const answers = [false, true];
    const cyd = await startAgentFor(t, cluster, 'cyd', { person: () => ({ action: 'accept', content: { cast: answers.shift() } }) });
    assert.match(await cyd.refusal('departure', { action: 'leave', id: 'bob' }), /your own/);
    assert.match(await cyd.refusal('departure', { action: 'leave', id: 'cyd' }), /said no/);
    await cyd.call('departure', { action: 'leave', id: 'cyd' });
    assert.equal((await cluster.json(['member', 'show', 'cyd'])).status, 'retired');
  });

  await t.test('a wait outlasts the whole cluster, or ends with the reason', async (t) => {
    const ada = await startAgent(t, cluster, 'ada', '--polls', 'outage');
    await ada.call('todo'); // takes the notices of the meetings
    const { woken } = await startWaiting(ada);
    const short = ada.refusal('todo_wait', { seconds: 3 });
    await ada.client.ping();
    for (const node of ['2', '3']) process.kill(cluster.pid(node), 'SIGKILL');
    assert.match(await short, /Call the tool again later/);
    await cluster.local('up');
    await cluster.json(['poll', 'open', 'outage', '--title', 'Back again', '--question', 'q,title=Yes?', '--for', '1h']);
    assert.deepEqual(subjects(await woken), ['outage']);
  });
});
