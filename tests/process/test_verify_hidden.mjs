// Tests what `verify`, backups, receipts and calendars make of sealed and secret polls with real trustees, in every phase. The unit tests of the
// auditor have the dishonest logs.
import assert from 'node:assert/strict';
import path from 'node:path';
import test from 'node:test';
import { Cluster, until } from './support/cluster.mjs';

test('the proof of hidden polls', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { trustees: true });
  const keys = { chair: path.join(cluster.data, 'chair.key'), ada: await cluster.admit('ada'), bob: await cluster.admit('bob') };
  const parts = path.join(cluster.directory, 'parts');
  const environment = { CONCLAVE_RECEIPTS: path.join(cluster.directory, 'receipts') };
  const conclave = async (args, key = keys.chair) => {
    const { status, out, error } = await cluster.conclave([...args, '--timeout', '100s'], { key, environment });
    assert.equal(status, 0, `${args.join(' ')}\n${out}${error}`);
    return out;
  };
  const json = async (...args) => JSON.parse(await conclave([...args, '--json']));
  const open = (id, ...more) => conclave(['poll', 'open', id, '--title', id, '--for', '1h', '--question', 'q,title=Yes?', ...more]);
  const vote = (poll, member, answer) => conclave(['vote', poll, `q=${answer}`, '--yes'], keys[member]);
  const reaches = (id, phase, round = '1') => until(`${id} is ${phase}`, async () => {
    const { hidden } = await json('poll', 'show', id);
    return hidden.phase === phase && hidden.round === round;
  });
  // Adds a part to the backup. Each part must have exactly the decisions of its own entries.
  const check = async () => {
    await conclave(['backup', 'save', '--incremental', parts]);
    await conclave(['receipt', '--pending']);
    await conclave(['audit']);
    return { ...(await json('backup', 'verify', parts)).hidden, polls: (await json('backup', 'inspect', parts)).polls };
  };
  const sequence = async () => Number((await conclave(['calendar'])).match(/UID:poll-twice[^]*?SEQUENCE:(\d+)/)[1]);

  await t.test('both rounds of a sealed poll', async () => {
    await open('twice', '--second', '2h');
    for (const [member, answer] of [['chair', 'yes'], ['ada', 'yes'], ['bob', 'no']]) await vote('twice', member, answer);
    assert.deepEqual(await check().then(({ undecided, keys: made, opened_ballots }) => [undecided, made, opened_ballots]), ['1', '1', '0']);
    assert.equal(await sequence(), 0);

    await conclave(['poll', 'close', 'twice', '--yes']);
    await reaches('twice', 'open', '2');
    await vote('twice', 'bob', 'yes');
    const second = await check();
    assert.deepEqual([second.keys, second.opened_ballots, second.polls], ['2', '3', { open: '1', closed: '0' }]);
    assert.equal(await sequence(), 1, 'calendars must learn of the new deadline');

    await conclave(['poll', 'close', 'twice', '--yes']);
    await reaches('twice', 'ended', '2');
    const ended = await check();
    assert.deepEqual([ended.undecided, ended.opened_ballots, ended.polls], ['0', '4', { open: '0', closed: '1' }]);
    assert.match(await conclave(['backup', 'inspect', parts]), /4 sealed or secret/);
  });

  await t.test('a secret poll that only a trustee\'s command decides', async () => {
    await open('secret', '--secret');
    for (const member of Object.keys(keys)) await vote('secret', member, 'no');
    for (const trustee of ['trustee1', 'trustee2']) await cluster.local('stop', trustee);
    const closing = conclave(['poll', 'close', 'secret', '--yes']); // it waits for the trustees
    await reaches('secret', 'opening');
    assert.equal((await check()).undecided, '1');
    assert.match(await conclave(['report']), /waits\s+for\s+trustees\s+to\s+open\s+it/);

    await cluster.local('restart', 'trustee1');
    await closing;
    await reaches('secret', 'ended');
    const { proven_ballots, proven_steps, lies } = await check();
    assert.deepEqual([proven_ballots, proven_steps, lies], ['3', '2', []]);
    const text = await conclave(['backup', 'verify', parts]);
    assert.match(text, /^verified .*3 keys made by trustees.*1 sealed poll: 4 ballots opened again.*1 secret poll: the voters and proofs of 3 ballots/s);
  });
});
