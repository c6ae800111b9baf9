// Commands do not fetch the years that they do not show. A relay counts the items in the node's answers.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Clock } from './support/clock.mjs';
import { binaryDirectory, run } from './support/cluster.mjs';
import { poll, proposal, times } from './support/history.mjs';
import { Relay } from './support/relay.mjs';
import { SingleNode } from './support/single_node.mjs';

const DAY_MS = 86_400_000;
const MANY = 50;
const RULES = `title: Rules
groups: {clerk: {initial: [chair]}}
powers: {meetings: [clerk], rules: [clerk]}
policies: {majority: {method: yesno, pass: [1, 2, ">"]}}
tracks:
  motion: {categories: [motion], managers: [clerk], steps: [{name: vote, kind: vote, policy: majority, open_for: 7d}]}
  amend: {may: [rules], steps: [{name: vote, kind: vote, policy: majority, open_for: 14d}]}
`;

test('commands leave the unshown past alone', async (t) => {
  const node = new SingleNode(t);
  const clock = new Clock(path.join(node.directory, 'clock'));
  let offsetMs = 0;
  const pass = (days) => clock.set((offsetMs += days * DAY_MS));
  await Object.assign(node, {
    environment: clock.environment,
    now: () => Date.now() + offsetMs,
  }).start();
  const relay = await Relay.start(t, node.commandEnvironment.CONCLAVE_ENDPOINTS);
  const submit = (kind, body) => node.submit('chair', kind, body);
  const meet = (id) =>
    submit('meeting.call', { id, title: id, at: node.now() + 600_000, for_ms: DAY_MS });

  // Returns the output, and the number of fetched items by method.
  async function conclave(...args) {
    const items = {};
    relay.change = (method, result) => {
      items[method] = (items[method] ?? 0) + (result.items?.length ?? 0);
    };
    const environment = { ...node.commandEnvironment, CONCLAVE_ENDPOINTS: relay.endpoint };
    const { status, out, error } = await run(
      path.join(binaryDirectory, 'conclave'),
      [...args, '--timeout', '60s'],
      { environment, directory: node.directory },
    );
    assert.equal(status, 0, error);
    return { out, items };
  }
  async function decide(id, kind = 'poll.close', more = {}) {
    await submit('poll.open', poll(id).body);
    await submit(kind, { id, ...more });
  }
  // Returns the decisions in an export of the entries that `act` adds.
  async function exported(act) {
    const { index } = await node.ask('cluster.get');
    await act();
    const { out, items } = await conclave('export', '--from', String(index + 1));
    assert.equal(items['decision.list'], 1);
    return out
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line))
      .filter(({ schema }) => schema === 'conclave.decision.v1')
      .map(({ id }) => id);
  }

  await decide('first');
  pass(1);
  await Promise.all(
    times(MANY, (i) => [
      decide(`closed-${i}`),
      decide(`cancelled-${i}`, 'poll.cancel', { reason: 'No' }),
      meet(`old-${i}`),
    ]).flat(),
  );
  pass(1000);
  fs.writeFileSync(path.join(node.directory, 'rules.yaml'), RULES);
  await conclave('constitution', 'apply', 'rules.yaml', '--yes');
  await submit('proposal.submit', { ...proposal('P').body, category: 'motion' });
  await meet('new');
  await submit('meeting.attend', { id: 'new' });

  await t.test('an export finds the poll that a rejection has ended', async () => {
    assert.deepEqual(await exported(() => submit('proposal.reject', { id: 'P', reason: 'No' })), [
      'P-vote/P',
    ]);
  });
  await t.test('the calendar', async () => {
    const { out, items } = await conclave('calendar', '--all');
    assert.deepEqual(
      [items['meeting.list'], items['poll.list'], out.match(/BEGIN:VEVENT/g).length],
      [1, 1, 2],
    );
  });
  await t.test('the insight into an old poll', async () => {
    assert.equal((await conclave('insight', 'first')).items['poll.list'], 1);
  });
  await t.test('an export finds the poll that a new constitution has ended', async () => {
    pass(1000);
    fs.writeFileSync(path.join(node.directory, 'rules.yaml'), RULES.replace('Rules', 'New rules'));
    await conclave('constitution', 'propose', 'rules.yaml', '--yes');
    const hash = Buffer.from((await node.ask('cluster.get')).constitution.sha256).toString('hex');
    assert.deepEqual(
      await exported(() =>
        conclave('constitution', 'apply', 'rules.yaml', '--yes', '--replaces', hash),
      ),
      ['amendment-1-vote/amendment-1'],
    );
  });
  await t.test('the minutes of an old meeting', async () => {
    const open = (await node.ask('poll.list', { state: 'open' })).items;
    assert.equal((await conclave('meeting', 'minutes', 'new')).items['poll.list'], open.length);
  });
  await t.test('the calendar has a coming meeting that was cancelled long ago', async () => {
    const at = node.now() + 700 * DAY_MS;
    await submit('meeting.call', { id: 'jubilee', title: 'Jubilee', at, for_ms: DAY_MS });
    await submit('meeting.cancel', { id: 'jubilee', reason: 'No hall' });
    pass(600);
    await meet('later');
    assert.match((await conclave('calendar', '--all')).out, /SUMMARY:Cancelled: .*Jubilee/);
  });
});
