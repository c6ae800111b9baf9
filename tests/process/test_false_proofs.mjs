// Tests that a real node refuses secret ballots with false proofs, and that their author cannot keep it from checking those of others.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import test from 'node:test';
import { Client, signCommand } from './second-client/client.mjs';
import { Cluster } from './support/cluster.mjs';

// Abstain, yes and no have six words each, and the two proofs over all of them four words each (docs/reference/HIDDEN.md).
const BALLOT_BYTES = 832;

test('a member floods a node with false proofs', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { trustees: true });
  const client = await Client.connect(cluster.endpoint(1));
  t.after(() => client.close());
  const { cluster: id } = await client.call('hello');
  const seed = Buffer.from(fs.readFileSync(await cluster.admit('mallory'), 'utf8').split('\n')[1], 'base64url');
  const ada = await cluster.admit('ada');
  await cluster.json(['poll', 'open', 'tea', '--title', 'Tea', '--for', '1h', '--question', 'q,title=Tea?', '--secret']);
  await cluster.json(['vote', 'tea', 'q=yes', '--yes']); // waits for the key
  const { hidden } = await client.call('poll.get', { id: 'tea' });

  // A member has a second of checks at once, and gets 20 ms for each second that passes. Each ballot counts as 6.8 ms.
  const body = { poll: 'tea', number: 1, key: hidden.key, hidden: Buffer.alloc(BALLOT_BYTES, 1) };
  const send = () => client.call('submit', { command: signCommand({ cluster: id, author: 'mallory', seed, kind: 'ballot.cast', body }) })
    .then((reply) => assert.fail(`a false ballot was answered ${reply.code}`), (error) => error);
  const started = Date.now();
  let checked = 0;
  let refusal = await send();
  for (; refusal.code === 'bad_request'; refusal = await send()) {
    assert.match(refusal.message, /proofs of this secret ballot are not valid/);
    checked += 1;
    assert.ok(checked <= 148 + (Date.now() - started) / 340, `${checked} ballots were checked`);
  }
  assert.equal(refusal.code, 'rate_limited', refusal.message);
  assert.ok(checked >= 146, `only ${checked} ballots were checked`);

  await cluster.json(['vote', 'tea', 'q=no', '--yes'], { key: ada, endpoints: cluster.endpoint(1) });
  const { items } = await client.call('poll.box', { id: 'tea' });
  assert.deepEqual(items.map(({ member }) => member), ['chair', 'ada']);
});
