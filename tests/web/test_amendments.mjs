// Amendments take turns, and each is shown against the file that the earlier ones have made.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Cluster, until } from '../process/support/cluster.mjs';
import { fillIn, inspect, launch, open, press, sees, signIn } from './support/browser.mjs';
import { editRule } from './support/rules.mjs';
import { Team } from './support/world.mjs';

const RULES = `title: Rules
groups:
  board: # They run the club.
    title: Board
    seats: 3
    term: 365d
    initial: [chair, ben]
policies:
  majority: {method: yesno, base: eligible, pass: [1, 2, ">"], revote: final, early_close: {min_open: 1s}}
tracks:
  amend: {may: [rules], steps: [{name: vote, kind: vote, policy: majority, open_for: 7d}]}
`;

test('all overlapping amendments take effect', { timeout: 300_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  const print = async (...args) => (await cluster.conclave(args)).out;
  const send = (verb, text, ...more) => {
    const file = path.join(cluster.data, 'rules.yaml');
    fs.writeFileSync(file, text);
    return cluster.json(['constitution', verb, file, '--yes', ...more]);
  };
  const pass = async (id, voters = ['ben', 'cy']) => {
    for (const voter of voters)
      await team.submit(voter, 'ballot.cast', {
        poll: `${id}-vote`,
        answers: [{ q: id, a: 'yes' }],
      });
    await until(
      `${id} is enacted`,
      async () => (await cluster.json(['proposal', 'show', id])).stage === 'accepted',
    );
  };
  const opened = (id) =>
    until(
      `the vote on ${id}`,
      async () => (await cluster.json(['proposal', 'show', id])).stage === 'voting',
    );
  const second = RULES.replace('365d', '100d').replace('[1, 2, ">"]', '[3, 4, ">="]');
  await team.admit('ben');
  await team.admit('cy');
  await send('apply', RULES);
  await send('propose', RULES.replace('seats: 3', 'seats: 2'), '--id', 'a', '--title', 'Two seats');
  await opened('a');
  await send('propose', second, '--id', 'b', '--title', 'Shorter terms');

  const site = cluster.webUrl();
  const ben = await open(await launch(t), site, { width: 390 });
  const check = async (name) => {
    const folder = process.env.CONCLAVE_SCREENSHOTS;
    if (folder)
      await ben.screenshot({ path: path.join(folder, `amendment-${name}.png`), fullPage: true });
    assert.deepEqual(await inspect(ben), []);
  };
  await signIn(ben, site, team.keyFile('ben'));
  await ben.goto(`${site}/proposals/b`);
  await sees(ben, 'This waits until another change of the rules is decided: Two seats');
  await check('waits');
  assert.match(await print('proposal', 'show', 'b'), /waits until the amendment a is decided/);

  await pass('a');
  await opened('b');
  await ben.goto(`${site}/polls/b-vote`);
  await sees(ben, 'New danger');
  await check('ballot');
  const page = await ben.evaluate(() => document.querySelector('main').innerText);
  for (const text of [
    page,
    await print('vote', 'b-vote', 'yes'),
    await print('poll', 'show', 'b-vote'),
    await print('proposal', 'show', 'b'),
  ]) {
    assert.match(text, /2 seats, terms of [^]*2 seats, terms of 100 days[^]*New danger/);
    assert.doesNotMatch(text, /seats was|fewest who|the hash/);
  }
  assert.match(
    await print('proposal', 'show', 'b', '--plan'),
    /fewest who[^]*version 2, which has the hash/,
  );

  await pass('b');
  assert.equal(await print('constitution', 'show'), second.replace('seats: 3', 'seats: 2'));

  // The pages' editor changes the same setting as an amendment that is under vote.
  const third = second.replace('seats: 3', 'seats: 4').replace('100d', '200d');
  await send('propose', third, '--id', 'c');
  await opened('c');
  await ben.goto(`${site}/rules`);
  await editRule(ben, 'Board', '2 seats', () => fillIn(ben, 'Number', '3'));
  await press(ben, 'Review the draft');
  await press(ben, 'Propose this change');
  await sees(ben, 'This waits until another change of the rules is decided');
  const edited = ben.url().split('/').at(-1);
  await pass('c', ['chair', 'ben', 'cy']);
  await opened(edited);
  await ben.goto(`${site}/polls/${edited}-vote`);
  await sees(ben, 'Old: 4 seats, terms of 200 days');
  await sees(ben, 'New: 3 seats, terms of 200 days');
  await check('edited');
  await pass(edited, ['chair', 'ben', 'cy']);
  assert.match(await print('constitution', 'show'), /seats: 3\b[^]*term: 200d/);
  assert.deepEqual(ben.faults, []);
});
