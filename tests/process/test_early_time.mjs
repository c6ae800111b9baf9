// Log time runs a week ahead, so a poll closes early. The operators are told, the deploy gate waits, and a receipt is the evidence.
import assert from 'node:assert/strict';
import path from 'node:path';
import test from 'node:test';
import { Clock } from './support/clock.mjs';
import { Cluster, until } from './support/cluster.mjs';

const HOUR_MS = 3_600_000;
const WEEK_MS = 168 * HOUR_MS;

test('log time that is ahead', async (t) => {
  const cluster = await Cluster.start(t, 3);
  const clockOf = (name) => new Clock(path.join(cluster.directory, name));
  const [nodes, own] = [clockOf('nodes'), clockOf('own')];
  cluster.environment = nodes.environment;
  for (const node of ['1', '2', '3']) await cluster.local('restart', node);
  cluster.environment = {};
  await cluster.is('healthy');
  const ownClock = { environment: own.environment };
  const check = (id) => cluster.conclave(['decision', 'check', `${id}/q`, '--json'], ownClock);
  const troubles = async () => {
    const { status, out } = await cluster.conclave(['status', '--check', '--json']);
    return [status, ...JSON.parse(out).troubles.map(({ kind }) => kind)].join(' ');
  };
  const vote = async (id) => {
    await cluster.json([
      'poll',
      'open',
      id,
      '--title',
      'T',
      '--for',
      '1d',
      '--question',
      'q,title=Q?',
    ]);
    await cluster.json(['vote', id, 'yes', '--yes']);
  };
  const isClosed = async (id) => (await cluster.json(['poll', 'show', id])).state === 'closed';

  await t.test('a checking machine whose clock is slow passes a decision', async () => {
    await vote('early');
    if (!(await isClosed('early'))) await cluster.json(['poll', 'close', 'early', '--yes']);
    own.set(-HOUR_MS);
    assert.equal((await check('early')).status, 0);
    own.set(0);
  });

  await t.test('it is an alert, and the gate waits for the decision', async () => {
    await vote('rushed');
    nodes.set(WEEK_MS);
    await until('the poll has closed', () => isClosed('rushed'));
    nodes.set(0);
    await cluster.digests(); // a client signs by the log time of whichever node it asks
    await until('the alert', async () => /^1 time_ahead$/.test(await troubles()));
    await cluster.json(['member', 'update', 'chair', '--name', 'Chair']); // is cosigned at the real time
    const { status, error } = await check('rushed');
    assert.deepEqual([status, JSON.parse(error).code], [1, 'not_proven']);
    assert.equal((await check('early')).status, 0);
  });

  await t.test('verify names a node that has cosigned an entry before its time', async () => {
    const { request } = await cluster.json(['member', 'update', 'chair', '--name', 'Other']);
    const file = path.join(cluster.directory, 'ahead.receipt');
    await cluster.json(['receipt', '--request', request, '--out', file]);
    const { status, error } = await cluster.conclave(['verify', file]);
    assert.equal(status, 0);
    assert.match(error, /node \d cosigned it more than five minutes before/);
  });

  await t.test('setting time back ends the alert, but only time opens the gate', async () => {
    await cluster.json(['cluster', 'time', '--yes']);
    await until('the end of the alert', async () => (await troubles()) === '0');
    assert.equal(JSON.parse((await check('rushed')).error).code, 'not_proven');
    own.set(WEEK_MS);
    assert.equal((await check('rushed')).status, 0);
  });
});
