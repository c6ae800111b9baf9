// Tests what the command line says about routes, postponed proposals, and proposals that are in force without a vote.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { binaryDirectory, Cluster, run, until } from './support/cluster.mjs';

const RULES = `
title: Rules
default_category: motion
policies:
  all: {method: yesno, base: eligible, pass: [1, 1, ">="], revote: final, early_close: {min_open_ms: 0}}
tracks:
  motion:
    categories: [motion]
    steps:
      - {name: consent, kind: review, by: [members], approvals: 1, within: 1d, routes: {done: enact, objected: vote}}
      - {name: vote, kind: vote, policy: all, open_for: 1d, routes: {failed: postpone}}
  amend:
    may: [rules]
    steps: [{name: vote, kind: vote, policy: all, open_for: 1d}]
`;

test('routes on the command line', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const chair = path.join(cluster.data, 'chair.key');
  const ada = await cluster.admit('ada');
  const conclave = async (...args) => {
    const environment = { CONCLAVE_ENDPOINTS: cluster.endpoints(), CONCLAVE_KEY: chair };
    const result = await run(path.join(binaryDirectory, 'conclave'), args, { directory: cluster.directory, environment });
    assert.equal(result.status, 0, `conclave ${args.join(' ')}\n${result.out}${result.error}`);
    return result.out;
  };
  const reaches = (id, state) => until(`${id} is ${state}`, async () => (await cluster.json(['proposal', 'show', id])).step.state === state);
  const object = (id) => conclave('proposal', 'review', id, '--object', '--reason', 'No', '--key', ada);
  fs.writeFileSync(path.join(cluster.directory, 'rules.yaml'), RULES);
  await conclave('constitution', 'apply', 'rules.yaml', '--yes');

  await t.test('it says why a proposal was postponed, and how to start it again', async () => {
    await conclave('proposal', 'submit', 'old', '--title', 'Old', '--body', 'B');
    assert.doesNotMatch(await conclave('proposal', 'show', 'old'), /so far/);
    await object('old');
    await conclave('vote', 'old-vote', 'no', '--yes', '--key', ada);
    await reaches('old', 'postponed');
    const said = await conclave('proposal', 'show', 'old');
    assert.match(said, /stage +postponed\n/);
    assert.match(said, /to start it again: conclave proposal repeat old\n/);
    assert.match(said, /so far +consent: reviewers objected, so it went to the step “vote”\n +vote: the vote failed, so it was postponed\n/);

    await conclave('proposal', 'repeat', 'old');
    await object('old');
    for (const key of [chair, ada]) await conclave('vote', 'old-vote-2', 'yes', '--yes', '--key', key);
    await reaches('old', 'done');
    await conclave('backup', 'save', '--timeout', '100s', '--incremental', 'parts');
  });

  await t.test('what needed no vote is listed, reported and proven', async () => {
    await conclave('proposal', 'submit', 'new', '--title', 'New', '--body', 'B', '--replaces', 'old');
    await conclave('proposal', 'review', 'new', '--approve', '--key', ada);
    await reaches('new', 'done');
    assert.match(await conclave('decision', 'list', '--in-force'), /no decisions by a vote\n\nIn force without a vote:\n.*\nnew +motion +New /);
    assert.match(await conclave('meeting', 'agenda'), /Enacted without a vote since the last meeting\n +new +New: /);
    const report = JSON.parse(await conclave('report', '--period', 'all', '--json'));
    assert.deepEqual(report.unvoted.map(({ id }) => id), ['new']);
    assert.deepEqual(report.superseded.map(({ id, by }) => [id, by]), [['old', 'new']]);

    await conclave('backup', 'save', '--timeout', '100s', '--incremental', 'parts');
    await conclave('backup', 'verify', 'parts');
    await conclave('export', '--out', 'log.jsonl');
    assert.match(await conclave('verify', '--export', 'log.jsonl'), /1 proposal enacted without a vote: new\n/);
  });
});
