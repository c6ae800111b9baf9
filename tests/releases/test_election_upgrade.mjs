// A cluster of the release with version 5 is upgraded in the middle of an election, which then seats its winners.
// No step ends by the clock: a concern holds the nominations open, and the vote ends with its last ballot.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { binaryDirectory, Cluster, until } from '../process/support/cluster.mjs';

const ELECTION = 'election.board.1';
const RULES = `
title: A club
groups:
  board: {seats: 2, term: 365d}
  clerk: {initial: [chair]}
powers: {nodes: [clerk], "group:board": [clerk]}
policies:
  majority: {method: yesno, pass: [1, 2, ">"]}
  election: {method: approval, pass: [1, 2, ">"], revote: final, early_close: {min_open: 1s}}
tracks:
  election:
    elects: {group: board, before: 30d}
    steps:
      - {name: start, kind: review, by: [clerk], approvals: 1, within: 1d, late: next}
      - {name: nominations, kind: discussion, at_least: 1s, at_most: 1d, late: next, takes: [nominate]}
      - {name: vote, kind: vote, policy: election, open_for: 1d}
  nominate: {effects: [{option.add: {member: $member}}], steps: []}
  amend: {may: [rules], steps: [{name: vote, kind: vote, policy: majority, open_for: 7d}]}
`;

test('an election outlasts the upgrade from version 5', async (t) => {
  const programs = process.env.CONCLAVE_OLD_BIN_DIR;
  const cluster = await Cluster.start(t, 3, { programs });
  const keys = {};
  for (const id of ['ada', 'ben', 'cy']) keys[id] = await cluster.admit(id);
  const as = (id, ...args) => cluster.json(args, { key: keys[id], programs }); // members keep the released command line
  const vote = (id) => as(id, 'vote', `${ELECTION}-vote`, 'ada,ben', '--yes');
  const reach = (stage) =>
    until(`the election is ${stage}`, async () =>
      (await cluster.json(['proposal', 'list'])).items.some(
        (each) => each.id === ELECTION && each.stage === stage,
      ),
    );

  const file = path.join(cluster.directory, 'rules.yaml');
  fs.writeFileSync(file, RULES);
  await as('chair', 'constitution', 'apply', file, '--yes');
  await reach('submitted');
  await as(
    'chair',
    'comment',
    'add',
    `proposal/${ELECTION}`,
    'Wait for the candidates',
    '--kind',
    'concern',
  );
  await as('chair', 'proposal', 'review', ELECTION, '--approve');
  for (const id of ['ada', 'ben', 'cy'])
    await as(id, 'proposal', 'nominate', ELECTION, id, '--yes');
  await as('chair', 'comment', 'resolve', '1');
  await reach('voting');
  await vote('ada');

  cluster.programs = binaryDirectory;
  for (const node of ['1', '2', '3']) {
    await cluster.local('stop', node);
    await cluster.local('restart', node);
    await cluster.is('healthy');
    if (node === '2') await vote('ben');
  }
  await until(
    'the upgrade is accepted',
    async () => (await cluster.conclave(['cluster', 'upgrade'])).status === 0,
  );
  assert.equal(Number((await cluster.json(['cluster', 'show'])).rules), 7);

  await as('chair', 'group', 'add', 'board', 'cy'); // under version 5, this would cost ben the seat
  await vote('chair'); // three of four, so each ballot was needed
  await reach('accepted');
  const { items } = await cluster.json(['group', 'holders', 'board']);
  assert.deepEqual(
    items.map(({ id }) => id),
    ['ada', 'ben'],
  );
  assert.equal(new Set(await cluster.digests()).size, 1);

  const log = path.join(cluster.directory, 'log.jsonl');
  await cluster.json(['export', '--out', log]);
  const verified = await cluster.conclave(['verify', '--export', log]);
  assert.equal(verified.status, 0, verified.out + verified.error);
  assert.match(verified.out, /the constitution was kept/);
});
