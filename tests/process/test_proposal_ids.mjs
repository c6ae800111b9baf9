// Tests that a proposal's id stands for its poll or its decision, in every command that takes one.
import assert from 'node:assert/strict';
import test from 'node:test';
import { Cluster } from './support/cluster.mjs';

test("a proposal's id stands for its poll", { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const conclave = (line, options) =>
    cluster.conclave(line.split(' '), { directory: cluster.directory, ...options });
  const json = (line, options) =>
    cluster.json(line.split(' '), { directory: cluster.directory, ...options });
  const open = (poll, more) => json(`poll open ${poll} --title Poll --for 1h ${more}`);
  const ada = await cluster.admit('ada');
  for (const id of ['P', 'Again', 'Fox', 'Owl', 'Cat', 'Waiting'])
    await json(`proposal submit ${id} --title ${id} --body Text.`);

  await t.test('while its one poll is open, and afterwards', async () => {
    await open('first', '--proposal P');
    const closesAt = Number((await json('poll show first')).closes_at);
    await json('poll extend P --for 1h');
    assert.equal(Number((await json('poll show P')).closes_at), closesAt + 3_600_000);
    await json('vote P yes --why Good.');
    await json('vote P P=yes --why Fine.', { key: ada });
    await json('poll close P --yes');
    await json('decision state P Done.');
    const withoutIndex = (text) => text.replace(/\(log \d+\)/g, '');
    const lines = [
      'tally ID',
      'poll show ID',
      'poll roll ID',
      'ballot list ID',
      'ballot show ID ada',
      'insight ID',
      'decision list --poll ID',
      'decision show ID P',
      'watch --from 1 --count 2 --poll ID',
    ];
    for (const line of lines) {
      const [byProposal, byPoll] = [
        await conclave(line.replace('ID', 'P')),
        await conclave(line.replace('ID', 'first')),
      ];
      assert.deepEqual([byProposal.status, byProposal.error], [0, ''], line);
      assert.equal(withoutIndex(byProposal.out), withoutIndex(byPoll.out), line);
    }
    await json('receipt P --out ballot.receipt');
    // These need another kind of poll, and must say so about the right one.
    for (const line of [
      'poll key P',
      'ballot rankings P',
      'export --belenios P archive',
      'delegate ada --poll P',
    ]) {
      const [byProposal, byPoll] = [
        await conclave(line),
        await conclave(line.replace(' P', ' first')),
      ];
      assert.deepEqual([byProposal.status, byProposal.error], [byPoll.status, byPoll.error], line);
    }
    for (const id of ['P', 'first']) {
      const decision = await json(`decision show ${id}`);
      assert.deepEqual(
        [decision.id, decision.outcome, decision.statement.text],
        ['first/P', 'passed', 'Done.'],
      );
    }
    await open('repeal', '--question q,proposal=P,supersedes=P,title=Repeal?');
    assert.equal((await json('poll show repeal')).questions[0].supersedes, 'first/P');
  });

  await t.test('if it is an option', async () => {
    await json('policy put pick -', {
      input: JSON.stringify({ method: 'approval', pass: [1, 2, '>'] }),
    });
    const options = ['Fox', 'Owl', 'Cat'].map((proposal) => ({
      id: proposal.toLowerCase(),
      proposal,
    }));
    const input = JSON.stringify({
      questions: [{ id: 'q', title: 'Which?', policy: 'pick', options }],
    });
    await json('poll open logo --title Logo --for 1h --file -', { input });
    assert.equal((await json('poll show Owl')).id, 'logo');
    assert.match(
      (await conclave('poll withdraw Cat --question q --option cat')).error,
      /option "cat" of question "q" is a proposal/,
    );
  });

  await t.test('several polls are listed, but only the latest takes votes', async () => {
    await open('early', '--proposal Again');
    await json('poll cancel Again --reason Mistake.');
    await open('late', '--proposal Again');
    const tally = await conclave('tally Again');
    assert.equal(tally.status, 3);
    assert.match(
      tally.error,
      /"Again" is ambiguous: name one of late \(open\), early \(cancelled\)/,
    );
    const decision = await conclave('decision state Again Done.');
    assert.equal(decision.status, 2);
    assert.match(decision.error, /late\/Again \(open\), early\/Again \(cancelled\)/);
    await json('vote Again yes --why Good.');
    assert.equal((await json('poll show late')).ballots, '1');
  });

  await t.test('an id of two polls is refused with the choices', async () => {
    const taken = await conclave('poll open Waiting --title Poll --for 1h');
    assert.match(taken.error, /there is a proposal "Waiting", so a poll needs another id/);
    await open('Shared', '--question q,title=Other?');
    await json('proposal submit Shared --title Shared --body Text.');
    await open('real', '--proposal Shared');
    for (const line of ['vote Shared yes --why Good.', 'tally Shared']) {
      const { status, error } = await conclave(line);
      assert.equal(status, 3, error);
      assert.match(error, /"Shared" is ambiguous: name one of poll\/Shared \(open\), real /);
    }
    await json('vote poll/Shared yes --why Good.');
    assert.deepEqual(
      [(await json('poll show poll/Shared')).ballots, (await json('poll show real')).ballots],
      ['1', '0'],
    );
  });

  await t.test('a proposal without a poll is refused', async () => {
    for (const [line, wanted] of [
      ['vote Waiting yes', 3],
      ['decision show Waiting', 2],
    ]) {
      const { status, error } = await conclave(line);
      assert.equal(status, wanted);
      assert.match(error, /hint: `conclave proposal show Waiting`/);
    }
  });
});
