// The mails about a sealed poll: voters learn when they can revise, and when their ballots were never opened.
import assert from 'node:assert/strict';
import test from 'node:test';
import { Cluster } from '../process/support/cluster.mjs';
import { startMail, subscribe } from './support/mail.mjs';
import { Team } from './support/world.mjs';

const HOUR_MS = 3_600_000;

test('mails about sealed polls', async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true, trustees: true });
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  await team.admit('ada', { name: 'Ada', kind: 'person', roles: ['chair'] });
  const relay = await startMail(t, cluster);
  await subscribe(cluster.webUrl(), team, relay, 'ada');
  const hold = async (id, title, more) => {
    const questions = [{ id: 'q', title, policy: 'approval', options: [{ id: 'a', title: 'Slate' }, { id: 'b', title: 'Straw' }] }];
    await team.submit('ada', 'poll.open', { id, title, open_for_ms: 72 * HOUR_MS, hidden: 'sealed', questions, ...more });
    await cluster.json(['vote', id, 'q=a', '--yes', '--timeout', '100s'], { key: team.keyFile('ada') });
  };

  await hold('roof', 'A new roof', { second: { for_ms: 72 * HOUR_MS } });
  await team.submit('ada', 'poll.close', { id: 'roof' });
  const revision = await relay.next('ada@example.org', /you can change yours once.*A new roof/);
  assert.ok(revision.links.some((link) => link.endsWith('/polls/roof')), revision.text);

  await hold('shed', 'A new shed', { open_within_ms: 1000 });
  for (const trustee of ['trustee1', 'trustee2']) await cluster.local('stop', trustee);
  await team.submit('ada', 'poll.close', { id: 'shed' });
  const result = await relay.next('ada@example.org', /^Result: A new shed/);
  assert.match(result.text.replace(/\s+/g, ' '), /Not opened \(the ballots were never opened, so the vote must be repeated\)/);
  assert.doesNotMatch(result.text, /Slate/);
});
