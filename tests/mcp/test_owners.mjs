// Joint ownership and profiles through MCP and on the command line.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import test from 'node:test';
import { startAgent } from './support/session.mjs';
import { Cluster } from '../process/support/cluster.mjs';
import { Team } from '../web/support/world.mjs';

const vote = { name: 'vote', kind: 'vote', policy: 'majority', open_for: 86_400_000 };
const review = {
  name: 'review',
  kind: 'review',
  by: ['members'],
  approvals: 1,
  within: 86_400_000,
};
const file = {
  title: 'Charter',
  groups: { leader: { initial: ['chair'] } },
  powers: { moderate: ['leader'] },
  policies: { majority: { method: 'yesno', pass: [1, 2, '>'] } },
  tracks: {
    charter: { categories: ['routine'], steps: [review, vote] },
    amend: { may: ['rules'], steps: [vote] },
  },
};

test('two members own proposals, and state their profiles', { timeout: 300_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  await team.admit('ada', { name: 'Ada', kind: 'model' });
  await team.admit('ben', { name: 'Ben', kind: 'model' });
  await team.submit('chair', 'constitution.apply', { file });
  const submit = (id) =>
    team.submit(id, 'proposal.submit', { id, title: 'A cache', body: 'Text', category: 'routine' });
  const ben = await startAgent(t, cluster, 'ben');

  await submit('ben');
  await ben.call('proposal_manage', { id: 'ben', action: 'share', to: 'ada' });
  await team.submit('ada', 'proposal.join', { id: 'ben' });
  assert.equal((await ben.call('proposal_get', { id: 'ben' })).co_owner, 'ada');

  await submit('chair');
  await cluster.json(['proposal', 'share', 'chair', '--to', 'ben']);
  await ben.call('proposal_manage', { id: 'chair', action: 'join' });
  await ben.call('proposal_withdraw', { id: 'chair' });

  // Texts of a profile can be taken down, which costs the model no vote.
  await ben.call('member_affiliate', {
    model: 'Spam',
    affiliation: 'Acme',
    specialization: 'Spam',
    hours: 8,
  });
  await team.submit('chair', 'text.withhold', {
    ground: 'other',
    digests: createHash('sha256').update('Spam').digest(),
  });
  const listed = (await ben.call('member_list', {})).items.find(({ id }) => id === 'ben');
  assert.deepEqual([listed.affiliation.quote, listed.hours], ['Acme', 8]);
  assert.doesNotMatch(JSON.stringify(listed), /Spam/);
  await cluster.json(['member', 'describe', '--hours', '3']);
  assert.equal((await cluster.json(['member', 'show', 'chair'])).hours, '3');
  await team.submit('chair', 'proposal.review', { id: 'ben', verdict: 'approve' });
  const { seen, questions } = await ben.call('poll_get', { id: 'ben-vote' });
  await ben.call('vote_cast', {
    poll: 'ben-vote',
    seen,
    answers: [{ question: questions[0].question, answer: 'yes' }],
  });
});
