// Tests what `verify` and `restore` do with the log of a cluster that has a constitution. The unit tests of the auditor have the dishonest logs.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { binaryDirectory, Cluster, run, until } from './support/cluster.mjs';

const rules = (title) => `
title: ${title}
default_category: motion
groups: {clerk: {initial: [ada]}}
powers: {nodes: [clerk], polls: [members]}
policies:
  all: {method: yesno, base: eligible, pass: [1, 1, ">="], revote: final, early_close: {min_open_ms: 0}}
tracks:
  motion:
    categories: [motion]
    managers: [clerk]
    steps: [{name: vote, kind: vote, policy: all, open_for: 1d}, {name: wait, kind: enact, after: 1s}]
  amend:
    may: [rules]
    steps: [{name: vote, kind: vote, policy: all, open_for: 1d}]
`;

test('verify proves the constitution', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const chair = path.join(cluster.data, 'chair.key');
  const ada = await cluster.admit('ada');
  const program = (name) => async (status, ...args) => {
    const environment = { CONCLAVE_ENDPOINTS: cluster.endpoints(), CONCLAVE_KEY: chair };
    const result = await run(path.join(binaryDirectory, name), args, { directory: cluster.directory, environment });
    assert.equal(result.status, status, `${name} ${args.join(' ')}\n${result.out}${result.error}`);
    return result.out + result.error;
  };
  const [conclave, wrong] = ['conclave', 'conclave-wrong-auditor'].map(program);
  const save = () => conclave(0, 'backup', 'save', '--timeout', '100s', '--incremental', 'parts');
  const proven = async () => JSON.parse(await conclave(0, 'backup', 'verify', 'parts', '--json')).constitution;
  const submit = (id) => conclave(0, 'proposal', 'submit', id, '--title', 'T', '--body', 'B');
  const carry = async (id) => {
    for (const key of [chair, ada]) await conclave(0, 'vote', `${id}-vote`, `${id}=yes`, '--yes', '--key', key);
    await until(`${id} is enacted`, async () => (await cluster.json(['proposal', 'show', id])).stage === 'accepted');
  };
  for (const title of ['First', 'Second']) fs.writeFileSync(path.join(cluster.directory, `${title}.yaml`), rules(title));

  await t.test('without one, it says that the chairs can overrule everything', async () => {
    await conclave(0, 'poll', 'open', 'early', '--title', 'E', '--for', '1h', '--question', 'q,policy=simple-majority,title=Q');
    await conclave(0, 'poll', 'close', 'early', '--yes');
    await save();
    assert.match(await conclave(0, 'backup', 'verify', 'parts'), /no constitution: the chairs can overrule everything/);
    assert.equal(await proven(), null);
  });

  await t.test('it names the version of each decision', async () => {
    await conclave(0, 'constitution', 'apply', 'First.yaml', '--yes');
    await submit('dropped');
    await save();
    // No entry of the next part names the poll that this rejection cancels.
    await conclave(0, 'proposal', 'reject', 'dropped', '--reason', 'Out of scope', '--key', ada);
    await conclave(0, 'constitution', 'propose', 'Second.yaml', '--id', 'change', '--yes');
    await carry('change');
    await submit('later');
    await carry('later');
    await conclave(0, 'poll', 'open', 'lunch', '--title', 'L', '--for', '1h', '--question', 'q,policy=all,title=Q');
    await conclave(0, 'poll', 'close', 'lunch', '--yes');
    await save();
    const constitution = await proven();
    assert.deepEqual(constitution.proven, ['cause', 'steps', 'effects', 'least_time', 'roll', 'seats', 'no_force', 'amendable', 'progress', 'notices']);
    assert.deepEqual([constitution.enacted, constitution.effects, constitution.notices], ['2', '1', '4']);
    assert.deepEqual(constitution.decisions_before, ['early/q']);
    assert.deepEqual(constitution.versions.map(({ title, by, proposal, decisions, straw }) => ({ title, by, proposal, decisions, straw })), [
      { title: 'First', by: 'chair', proposal: null, decisions: ['dropped-vote/dropped', 'change-vote/change'], straw: [] },
      { title: 'Second', by: null, proposal: 'change', decisions: ['later-vote/later'], straw: ['lunch/q'] },
    ]);
    const said = await conclave(0, 'backup', 'verify', 'parts');
    assert.match(said, /version 2, "Second" \([0-9a-f]{16}\), enacted by proposal change in entry \d+\n +1 decision: later-vote\/later\n/);
  });

  await t.test('a whole export passes too', async () => {
    await conclave(0, 'backup', 'save', '--timeout', '100s', 'whole.backup');
    await conclave(0, 'backup', 'verify', 'whole.backup');
  });

  await t.test('an export can end between the vote on a repeal and its enactment', async () => {
    await conclave(0, 'proposal', 'submit', 'repeal', '--title', 'T', '--body', 'B', '--replaces', 'later');
    await carry('repeal');
    const decision = await cluster.json(['decision', 'show', 'repeal-vote', 'repeal']);
    const linkUpTo = async (index) => {
      await conclave(0, 'export', '--out', `${index}.jsonl`, '--to', index);
      const file = path.join(cluster.directory, `${index}.jsonl`);
      // The status is 8 if no checkpoint ends with that entry.
      const result = await run(path.join(binaryDirectory, 'conclave'), ['verify', '--export', file]);
      assert.ok([0, 8].includes(result.status), result.out + result.error);
      const lines = fs.readFileSync(file, 'utf8').trimEnd().split('\n');
      return lines.map((line) => JSON.parse(line)).find(({ id }) => id === 'later-vote/later').superseded_by;
    };
    assert.equal(await linkUpTo(decision.index), null);
    assert.equal(await linkUpTo(decision.enacted_index), 'repeal-vote/repeal');
  });

  await t.test('a disputed log proves nothing about it', async () => {
    assert.match(await wrong(9, 'backup', 'verify', 'parts'), /not proven: that the cluster kept to its constitution/);
    assert.deepEqual(JSON.parse(await wrong(9, 'backup', 'verify', 'parts', '--json')).constitution.proven, []);
  });

  await t.test('only a holder of `nodes` restores', async () => {
    const place = ['--node', `1=127.0.0.1:${cluster.portBase + 1},${cluster.endpoint(1)}`];
    const { index } = JSON.parse(await wrong(9, 'backup', 'verify', 'parts', '--json')).disputed;
    assert.match(await conclave(4, 'restore', 'parts', '--out', 'never', ...place), /does not hold the power nodes/);
    assert.match(await wrong(4, 'restore', 'parts', '--out', 'never', ...place, '--despite-entry', index), /does not hold the power nodes/);
    assert.ok(!fs.existsSync(path.join(cluster.directory, 'never')));
    await conclave(0, 'restore', 'parts', '--out', 'restored', ...place, '--key', ada);
    await wrong(0, 'restore', 'parts', '--out', 'despite', ...place, '--key', ada, '--despite-entry', index);
  });

  await t.test('a later statement spoils neither the parts nor a recovered backup', async () => {
    await conclave(0, 'decision', 'state', 'lunch/q', 'We stay in.');
    await save();
    await conclave(0, 'backup', 'verify', 'parts');
    await cluster.digests();
    await cluster.local('down');
    await program('conclaved')(0, 'recover', '--out', 'recovered.backup', path.join(cluster.data, 'node1'));
    // The status is 8 if that node lacks the last checkpoint.
    const result = await run(path.join(binaryDirectory, 'conclave'), ['backup', 'verify', path.join(cluster.directory, 'recovered.backup')]);
    assert.ok([0, 8].includes(result.status), result.out + result.error);
  });
});
