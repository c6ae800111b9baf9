// The only gateway of three hosts reports to a follower, and stops during a poll that a chair has opened by hand.
import assert from 'node:assert/strict';
import test from 'node:test';
import { Hosts } from './support/hosts.mjs';

const OPEN_MS = 60_000; // an outage counts from 30 seconds on

test('a poll gets back the time in which no gateway ran', async (t) => {
  const hosts = await Hosts.open(t);
  const { token, invitation } = await hosts.found(1);
  for (const n of [1, 2, 3]) {
    if (n > 1) await hosts.join(n, token);
    hosts.start(n, ['node']);
  }
  await hosts.voters([1, 2, 3]);
  await hosts.json(['join'], { input: invitation });
  const { public_key: key } = await hosts.json(['key', 'new', 'bob'], { as: 'bob' });
  await hosts.json(['member', 'admit', 'bob', '--public-key', key]);

  const nodes = async () => (await hosts.json(['status'])).nodes;
  const follower = Number((await nodes()).find(({ status }) => status.role !== 'leader').node);
  hosts.start(follower, ['web']);
  await hosts.until('the gateway has reported', async () =>
    (await nodes()).some(({ status }) => status.services.some((s) => s.service === 'gateway')),
  );

  const question = ['--question', 'q,title=Sell the shed?'];
  await hosts.json(['poll', 'open', 'sale', '--title', 'Sale', '--for', '60s', ...question]);
  await hosts.stop(follower, ['web']);
  const show = () => hosts.json(['poll', 'show', 'sale']);
  const lengthOf = (poll) => Number(poll.closes_at) - Number(poll.opened_at);
  await hosts.until('the deadline has moved', async () => lengthOf(await show()) > OPEN_MS);
  await hosts.json(['vote', 'sale', 'q=no'], { as: 'bob' });

  hosts.start(follower, ['web']);
  const notices = async () => (await hosts.conclave(['notice', 'list'])).out.replace(/\s+/g, ' ');
  await hosts.until('members are told', async () => /the pages were down/.test(await notices()));
  const poll = await show();
  assert.equal(poll.outages.count, '1');
  assert.equal(Number(poll.outages.gateways_ms), lengthOf(poll) - OPEN_MS);
  assert.ok(lengthOf(poll) <= 2 * OPEN_MS);
  const { out } = await hosts.conclave(['poll', 'show', 'sale']);
  assert.match(out.replace(/\s+/g, ' '), /the pages were down for up to .* so it was extended by/);

  await hosts.json(['export', '--out', hosts.file('log.jsonl')]);
  await hosts.json(['verify', '--export', hosts.file('log.jsonl')]);
});
