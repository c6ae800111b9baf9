// A part of a backup is never rewritten, so it must stay valid when the decisions in it take effect later.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import test from 'node:test';
import { Team } from '../web/support/world.mjs';
import { Clock } from './support/clock.mjs';
import { Cluster, until } from './support/cluster.mjs';

const STEP_MS = 60_000;
const main = 'election.board.1';
const vote = (policy) => ({ name: 'vote', kind: 'vote', policy, open_for: STEP_MS });
const names = {
  name: 'names',
  kind: 'discussion',
  at_least: STEP_MS,
  at_most: STEP_MS,
  late: 'next',
  takes: ['nominate'],
};
const wait = { name: 'wait', kind: 'enact', after: STEP_MS };
const file = {
  title: 'Bylaws',
  groups: { board: { seats: 1 }, owner: { initial: ['chair'] } },
  powers: { rules: ['owner'], nodes: ['owner'] },
  policies: {
    count: { method: 'approval', pass: [0, 1, '>'] },
    majority: { method: 'yesno', pass: [1, 2, '>'] },
  },
  tracks: {
    election: { elects: { group: 'board' }, steps: [names, vote('count'), wait] },
    nominate: { effects: [{ 'option.add': { member: '$member' } }], steps: [] },
    amend: { may: ['rules'], steps: [{ ...vote('majority'), open_for: 86_400_000 }] },
  },
};

test('an incremental backup', { timeout: 300_000 }, async (t) => {
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'conclave-clock-'));
  const clock = new Clock(path.join(directory, 'offset'));
  const cluster = await Cluster.start(t, 3, { environment: clock.environment });
  t.after(() => fs.rmSync(directory, { recursive: true }));
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  const run = async (...args) => {
    const { status, out, error } = await cluster.conclave([...args, '--json']);
    assert.equal(status, 0, error);
    return JSON.parse(out);
  };
  const reach = (what, holds) =>
    until(what, async () =>
      (await run('proposal', 'list', '--all')).items.some(
        (item) => item.id === main && holds(item),
      ),
    );
  const backUp = async (name) => {
    await run('backup', 'save', '--incremental', path.join(directory, name));
    await run('backup', 'verify', path.join(directory, name));
  };
  await team.submit('chair', 'constitution.apply', { file });

  await t.test('has a part between an election and its seating', async () => {
    await reach('the nominations', ({ stage }) => stage === 'submitted');
    await team.submit('chair', 'proposal.submit', {
      id: 'me',
      title: 'Me',
      body: '',
      main,
      member: 'chair',
    });
    clock.set(STEP_MS);
    await reach('the vote', ({ stage }) => stage === 'voting');
    await team.submit('chair', 'ballot.cast', {
      poll: `${main}-vote`,
      answers: [{ q: main, a: ['chair'] }],
    });
    clock.set(2 * STEP_MS);
    await reach('the wait', ({ step }) => step.name === 'wait');
    await backUp('election');
    const { index } = await run('decision', 'show', `${main}-vote/${main}`);
    clock.set(3 * STEP_MS);
    await reach('the seating', ({ stage }) => stage === 'accepted');
    await backUp('election');

    const earlier = path.join(directory, 'export');
    await run('export', '--to', index, '--out', earlier);
    assert.match(fs.readFileSync(earlier, 'utf8'), /"seated": ?\[\]/);
  });

  await t.test('has the vote that a change by hand cancels', async () => {
    const replaces = Buffer.from((await run('constitution', 'show')).sha256, 'hex');
    const change = (title) => ({ file: { ...file, title }, replaces });
    await team.submit('chair', 'proposal.submit', {
      id: 'name',
      title: 'Name',
      body: '',
      effects: [{ 'constitution.apply': change('Statutes') }],
    });
    await backUp('amendment');
    await team.submit('chair', 'constitution.apply', change('Charter'));
    assert.equal((await run('poll', 'show', 'name-vote')).state, 'cancelled');
    await backUp('amendment');
  });
});
