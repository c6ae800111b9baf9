// Presides over a meeting through `conclave mcp --office` and the command line.
import assert from 'node:assert/strict';
import test from 'node:test';
import { Cluster, until } from '../process/support/cluster.mjs';
import { startAgent } from './support/session.mjs';

const RULES = `title: Rules
groups: {leader: {initial: [chair]}}
powers: {meetings: [leader], preside: [leader], nodes: [leader]}
room: {extend: 5m}
policies: {majority: {method: yesno, pass: [1, 2, ">"]}}
tracks:
  motion: {categories: [motion], steps: [{name: vote, kind: vote, policy: majority, open_for: 1h, meeting: {}}]}
  amend: {may: [rules], steps: [{name: vote, kind: vote, policy: majority, open_for: 7d}]}
`;

test('a meeting is presided over and adjourned', { timeout: 300_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const run = async (line, options) => {
    const result = await cluster.conclave(line.split(' '), options);
    return result.out + result.error;
  };
  await run('constitution apply - --yes', { input: RULES });
  for (const id of ['dues', 'shed'])
    await run(`proposal submit ${id} --title T --body B --category motion`);
  const chair = await startAgent(t, cluster, 'chair', '--office', '--rate', '600');
  const id = 'general';
  await chair.call('meeting_call', { id, title: 'General', at: 'now' });
  assert.match(await run('meeting next general'), /you are not present/);
  await chair.call('meeting_attend', { id });
  assert.match(await run('meeting vote general'), /no item has the floor/);
  assert.match(await run('meeting next general'), /dues has the floor/);
  assert.match(await run('meeting extend general'), /no vote is open/);
  assert.match(
    await run('meeting show general'),
    /Presiding\s+chair\s+Before the meeting now\s+dues/,
  );
  const { floor, presiding } = await chair.call('meeting_get', { id });
  assert.deepEqual([floor.proposal, floor.state, presiding], ['dues', 'ready', ['chair']]);
  assert.match(await chair.refusal('meeting_preside', { id, action: 'vote' }), /need a `proposal`/);
  assert.match(
    await chair.refusal('meeting_preside', { id, action: 'next', proposal: 'shed' }),
    /must deal with/,
  );
  await chair.call('meeting_preside', { id, action: 'vote', proposal: 'dues' });
  await until('the vote opens', async () =>
    /vote dues-vote/.test(await run('meeting show general')),
  );
  assert.match(await run('meeting extend general'), /dues-vote now closes/);
  const poll = await cluster.json(['poll', 'show', 'dues-vote']);
  assert.equal(poll.closes_at - poll.opened_at, 65 * 60_000);
  assert.match(await run('meeting extend general'), /extended already/);
  await chair.call('meeting_preside', { id, action: 'adjourn', at: '2090-01-10T12:00Z' });
  const [, next] = /Adjourned to .*2090.* \(meeting (\S+)\)/.exec(
    await run('meeting show general'),
  );
  await until('it is carried over', async () =>
    /shed.*carried over/.test(await run(`meeting show ${next}`)),
  );
  assert.match(await run('meeting close general'), /has been closed/);
});
