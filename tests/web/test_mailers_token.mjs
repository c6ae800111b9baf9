// The holders of the power `nodes` learn that a long-lived join token has ended with its maker's office.
import assert from 'node:assert/strict';
import test from 'node:test';
import { Assembly } from './support/mailers.mjs';

const ALICE = 'alice@example.org';
const RENEW = 'cluster token --nodes 10 --for 365d';

test('a change of officers', async (t) => {
  const assembly = await Assembly.foundHosts(t, [1], ['--alarm-after', '2']);
  const { hosts, relay } = assembly;
  const ended = async () =>
    ((await hosts.json(['todo'])).troubles ?? []).flatMap(({ token }) => token ?? []);
  assembly.startMailer(1);
  await assembly.setUpMail(1);
  const { public_key: key } = await hosts.json(['key', 'new', 'olga'], { as: 'olga' });
  await hosts.json(['member', 'admit', 'olga', '--public-key', key, '--role', 'chair']);
  await hosts.json(['cluster', 'token'], { as: 'olga' }); // for a day, so never a trouble
  const id = (await hosts.json(RENEW.split(' '), { as: 'olga' })).key.slice(0, 12);
  assert.deepEqual(await ended(), []);

  await hosts.json(['member', 'update', 'olga', '--status', 'suspended']);
  const mail = await relay.next(ALICE, /^Alert at hive: .*token/);
  const check = await hosts.conclave(['status', '--check']);
  const cure = `conclave ${RENEW} | docker compose run --rm -T setup1 token && conclave cluster end-token ${id}`;
  assert.equal(check.status, 1);
  for (const text of [mail.text, check.out]) assert.ok(text.includes(cure), text);

  // A new token is not enough, because storing it may have failed.
  await hosts.json(RENEW.split(' '));
  await hosts.until('todo has only the long-lived token', async () => `${await ended()}` === id);
  await hosts.json(['cluster', 'end-token', id]);
  await relay.next(ALICE, /^Resolved at hive: .*token/);
  assert.deepEqual(await ended(), []);
});
