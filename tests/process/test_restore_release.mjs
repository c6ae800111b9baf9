// Restores the backup of a release with a recovery code. Its open poll must be extended and say so,
// and the release's command line must still vote and check receipts.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import test from 'node:test';
import { binaryDirectory, Cluster, run, until } from './support/cluster.mjs';

const release = process.env.CONCLAVE_OLD_BIN_DIR;
const LOST = /everything done between .* and .* is lost/;
const EXTENDED = /is lost.{1,9}the poll was extended to/i;

test('a backup of the release gets the extension', async (t) => {
  const cluster = await Cluster.start(t, 3, { programs: release });
  const file = (name) => path.join(cluster.directory, name);
  const say = async (programs, args, input) => {
    const environment = { CONCLAVE_RECEIPTS: file('receipts') };
    const result = await cluster.conclave(args, { programs, input, environment });
    assert.equal(result.status, 0, result.out + result.error);
    return result.out.replace(/\s+/g, ' ');
  };
  const old = (...args) => say(release, args);
  const now = (...args) => say(binaryDirectory, args);
  const [code] = /(\w{4}-){6}\w{4}/.exec(await old('key', 'code'));
  await old(
    'poll',
    'open',
    'budget',
    '--title',
    'Budget',
    '--question',
    'q,title=Agreed?',
    '--for',
    '1h',
  );
  await cluster.json(['vote', 'budget', 'yes'], { programs: release });
  await old('backup', 'save', file('backup'));
  await cluster.local('down');

  const address = `1=127.0.0.1:${cluster.portBase + 1},${cluster.endpoint(1)}`;
  await say(
    binaryDirectory,
    ['restore', file('backup'), '--code', '--out', file('new'), '--node', address],
    code,
  );
  const options = [
    '--config',
    file('new/node1.ini'),
    '--bootstrap',
    file('new/genesis'),
    '--restore',
    file('backup'),
  ];
  const refused = await run(path.join(release, 'conclaved'), options);
  assert.match(refused.error, /genesis:6: expected/);
  const node = spawn(path.join(binaryDirectory, 'conclaved'), options, { stdio: 'ignore' });
  const ended = once(node, 'exit');
  try {
    await until('the member is told', async () => LOST.test(await now('todo', '--timeout', '60s')));
    assert.match(await now('notice', 'list'), /restored the cluster/);
    const poll = await cluster.json(['poll', 'show', 'budget'], { programs: binaryDirectory });
    assert.equal(poll.closes_at - poll.restored.lost_until, 24 * 3600 * 1000);
    assert.match(await now('poll', 'show', 'budget'), EXTENDED);
    await old('todo');
    await old('vote', 'budget', 'no');
    assert.match(await old('audit'), /1 receipt|receipts 1/);
    await old('poll', 'close', 'budget');
    assert.match(await now('decision', 'show', 'budget/q'), EXTENDED);
    assert.match(await now('report'), EXTENDED);
    await now('backup', 'save', file('second'));
    await now('backup', 'verify', file('second'));
  } finally {
    node.kill();
    await ended;
  }
});
