// Tests that every summary of a result names a tie that a rule broke and a quota that was missed, and that elections with more candidates than a
// poll can have are counted. All results were counted by hand.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Cluster } from './support/cluster.mjs';

/** Returns a BLT file for one seat. The candidates are c1, c2 and so on, and each ballot is a weight and its ranking. */
const blt = (count, ballots) => [`${count} 1`, ...ballots.map((ballot) => `${ballot.join(' ')} 0`), '0',
  ...Array.from({ length: count }, (_, i) => `"c${i + 1}"`), '"Seat"\n'].join('\n');

test('summaries of results', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const save = (name, text) => {
    fs.writeFileSync(path.join(cluster.directory, name), text);
    return path.join(cluster.directory, name);
  };
  const printed = async (...words) => {
    const { status, out, error } = await cluster.conclave([...words, '--timeout', '60s']);
    assert.equal(status, 0, error);
    return out;
  };
  const counted = async (...words) => (await cluster.json(['import', 'election', '--check', ...words])).questions[0];

  await t.test('a seat that the listed order decided', async () => {
    const rook = await cluster.admit('rook');
    await cluster.json(['policy', 'put', 'listed', save('listed.json', '{"method": "stv", "tie": "listed"}')]);
    await cluster.json(['poll', 'open', 'seat', '--title', 'Seat', '--option', 'oriel', '--option', 'pell', '--policy', 'listed', '--for', '1h']);
    await cluster.json(['vote', 'seat', 'oriel']);
    await cluster.json(['vote', 'seat', 'pell'], { key: rook });
    assert.match(await printed('poll', 'close', 'seat', '--yes'), /seat {2}passed: oriel \(tie broken by the listed order\)/);
    const text = 'quota 2 of 2 not reached: oriel; the listed order broke a tie of oriel, pell';
    const decision = await cluster.json(['decision', 'show', 'seat/seat']);
    assert.deepEqual([decision.text, decision.tally.verdict.text], [text, text]);
    assert.deepEqual(decision.tally.tiebreaks, [{ where: 'stage 2', options: ['oriel', 'pell'], by: 'listed', out: ['pell'] }]);
    assert.match(await printed('decision', 'show', 'seat/seat'), /why +oriel won \(tie broken by the listed order\)\n +oriel did not reach the quota/);
    assert.ok((await printed('decision', 'show', 'seat/seat', '--format', 'madr')).includes(`Chosen option: "oriel", because ${text}.`));
    assert.match(await printed('report'), /was decided for oriel \(tie\s+broken\s+by\s+the\s+listed\s+order\)/);
  });

  await t.test('a cluster and --check name the same ties', async () => {
    const file = save('tie.blt', blt(3, [[3, 1], [2, 2, 3], [2, 3, 1]]));
    const [imported] = (await cluster.json(['import', 'election', file])).questions;
    // Without c2, c3 has 4 votes. Without c3, c1 has 5.
    for (const { verdict } of [imported, await counted(file)]) assert.equal(verdict.text, 'quota 4 of 7: c1, c3 tied for 1 seat');
  });

  await t.test('300 candidates are counted, but not imported', async () => {
    // Each of the first 298 has one ballot, which then ranks c299. c300 has 200 ballots, and c299 has 2.
    const file = save('many.blt', blt(300, [...Array.from({ length: 298 }, (_, i) => [1, i + 1, 299]), [2, 299], [200, 300]]));
    assert.equal((await counted(file)).verdict.outcome, 'tied'); // there are too many orders of exclusion to try
    // Here they have 1,000 to 1,297 ballots. With those of the first 242, c299 has 2,000 + 271,161.
    const untied = save('untied.blt', blt(300, [...Array.from({ length: 298 }, (_, i) => [1000 + i, i + 1, 299]), [2000, 299], [200_000, 300]]));
    const { result } = await counted(untied);
    assert.deepEqual([result.winners, result.quota, result.stages.length], [['c299'], '272127', 243]);
    const ranked = (await counted(file, '--method', 'ranked', '--unranked', 'last')).result;
    assert.deepEqual([ranked.winners, ranked.pairs.c299.c300, ranked.pairs.c300.c299, ranked.order.length], [['c299'], '300', '200', 3]);
    const { approvals, winners } = (await counted(file, '--method', 'approval')).result;
    assert.deepEqual([winners, approvals.c1, approvals.c299, approvals.c300], [['c299'], '1', '300', '200']);
    assert.match(await printed('import', 'election', untied, '--check'), /without the stages 2 to 233, which --json has/);
    assert.match(await printed('import', 'election', file, '--check', '--method', 'ranked', '--unranked', 'last'), /The first 8 of them/);
    const { status, error } = await cluster.conclave(['import', 'election', file]);
    assert.notEqual(status, 0);
    assert.match(error, /300 candidates, but a question in a cluster has at most 32 options.*\nhint: --check counts them/);
  });

  await t.test('a ballot can end at a repeated candidate', async () => {
    const file = save('again.csv', 'Count,Choice 1,Choice 2,Choice 3\n4,Ann,,\n3,Bob,,\n2,Cyd,Cyd,Bob\n');
    assert.deepEqual((await counted(file, '--repeats', 'skip')).result.winners, ['Bob']);
    assert.deepEqual((await counted(file, '--repeats', 'stop')).result.winners, ['Ann']);
    assert.match(await printed('import', 'election', file, '--check', '--repeats', 'stop'), /2 ballots that ended at a repeated candidate/);
    const { error } = await cluster.conclave(['import', 'election', file, '--repeats', 'stop']);
    assert.match(error, /give --method stv, ranked or approval and --seats N/);
    assert.deepEqual((await cluster.json(['import', 'election', file, '--repeats', 'stop', '--method', 'stv', '--seats', '1'])).questions[0].result.winners, ['Ann']);
    assert.equal((await cluster.json(['poll', 'show', 'election-again'])).imported.source, 'again.csv --repeats stop');
  });
});
