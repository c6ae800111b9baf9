// Tests the words with which the gateway explains results to the pages, for elections that take place on a cluster.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import test from 'node:test';
import { Cluster } from '../process/support/cluster.mjs';
import { Team } from './support/world.mjs';

const vectorOf = (file, wanted) => JSON.parse(fs.readFileSync(new URL(`../unit/support/vectors/${file}.json`, import.meta.url), 'utf8'))
  .find(({ name }) => name === wanted);

test('results are explained', { timeout: 120_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());

  // Holds the poll `id`, and returns the words of its result. One member of weight `n` casts each ballot, or else lets `delegate` vote.
  async function hold(id, { rule: { winners, ...policy }, options, none, ballots }) {
    await team.submit('chair', 'policy.put', { id, policy });
    for (const [i, { n }] of ballots.entries()) await team.admit(`${id}-${i}`, { weight: n, classes: [id] });
    const question = { id: 'q', title: id, policy: id, ...(none && { none }),
      ...(options && { winners, options: options.map((option) => ({ id: option, title: option.toUpperCase() })) }) };
    await team.submit('chair', 'poll.open', { id, title: id, open_for_ms: 3_600_000, classes: [id], delegation: {}, questions: [question] });
    for (const [i, { a, delegate }] of ballots.entries()) {
      if (a) await team.submit(`${id}-${i}`, 'ballot.cast', { poll: id, answers: [{ q: 'q', a }] });
      if (delegate) await team.submit(`${id}-${i}`, 'delegation.set', { to: delegate });
    }
    await team.submit('chair', 'poll.close', { id });
    return (await (await fetch(`${cluster.webUrl()}/api/v1/polls/${id}?words=true`)).json()).questions[0].words;
  }

  await t.test('votes by delegates are added once', async () => {
    const ballots = [...['yes', 'yes', 'yes', 'yes', 'no'].map((a) => ({ n: 1, a })), { n: 1, delegate: 'carried-0' }, { n: 1, delegate: 'carried-4' }];
    const { reason } = await hold('carried', { rule: { method: 'yesno', base: 'decisive', pass: [1, 2, '>'] }, ballots });
    assert.match(reason, /^5 of 7 in favour.*, 4 needed/);
  });

  await t.test('options are out only after somebody has voted', async () => {
    const question = { rule: { method: 'ranked', winners: 1, none: true, unranked: 'last', pass: [1, 2, '>'] }, options: ['fox', 'owl'], none: 'Neither' };
    assert.deepEqual((await hold('silent', { ...question, ballots: [{ n: 1 }] })).explanation, []);
    assert.match((await hold('neither', { ...question, ballots: [{ n: 1, a: ['none'] }] })).reason, /^No option is preferred to “Neither”/);
    assert.ok((await hold('fox', { ...question, ballots: [{ n: 1, a: ['fox'] }] })).explanation.includes('“OWL” is out: nobody ranked it.'));
  });

  await t.test('the published result of a ranked election', async () => {
    const { explanation } = await hold('schulze', vectorOf('ranked', 'Schulze, 45 voters'));
    assert.equal(explanation.length, 1);
    assert.match(explanation[0], /^“E” beats “D” 31 to 14, “D” beats “C” 28 to 17 and “C” beats “E” 24 to 21: .* the weakest victory, “C” over “E”, gives way\.$/);
  });

  await t.test('the published stages of an stv election', async () => {
    const { stages } = await hold('food', vectorOf('stv', 'food for a party'));
    assert.deepEqual(stages, [
      'First preferences: “CHOCOLATE” has the quota and is elected.',
      '“CHOCOLATE” has 6 more than the quota, which move on (“STRAWBERRY” +4, “BURGER” +2).',
      '“PEAR” goes out with the fewest votes (2), which move on (“ORANGE” +2), so “ORANGE” has the quota and is elected.',
      '“BURGER” goes out with the fewest votes (3), but no ballot names another one that is still in, so no more options are left than seats, and “STRAWBERRY” is elected.',
    ]);
  });
});
