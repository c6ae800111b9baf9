// Votes in a sealed poll with programs of the release, which cannot encrypt a ballot.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { until } from './cluster.mjs';

const MARK = 'the-reason-that-no-disk-may-have';

function filesWith(directory, text) {
  return fs.readdirSync(directory, { withFileTypes: true }).flatMap((entry) => {
    const file = path.join(directory, entry.name);
    if (entry.isDirectory()) return filesWith(file, text);
    return entry.isFile() && fs.readFileSync(file).includes(text) ? [file] : [];
  });
}

// Fails unless each open ballot is refused with advice, and stays off all disks. The trustees never run, so the poll stays `preparing`.
// The last argument is the module of the release's second client.
export async function voteOpenly(cluster, release, { Client, newKey, newNonce, signCommand }) {
  const leader = await cluster.leader();
  const follower = (leader % 3) + 1;
  const [client, lagging] = await Promise.all([leader, follower].map((node) => Client.connect(cluster.endpoint(node))));
  const { cluster: clusterId } = await client.call('hello');
  const seed = Buffer.from(fs.readFileSync(path.join(cluster.data, 'chair.key'), 'utf8').split('\n')[1], 'base64url');
  const submit = (to, kind, body) =>
    to.call('submit', { command: signCommand({ cluster: clusterId, author: 'chair', seed, kind, body, nonce: newNonce() }) });
  const accept = async (kind, body) => {
    const { code, message } = await submit(client, kind, body);
    assert.equal(code, 'ok', `${kind}: ${message}`);
  };
  const ballot = (poll, why) => ({ poll, answers: [{ q: 'q', a: 'yes', why }] });
  const open = (id, more) =>
    accept('poll.open', { id, title: id, open_for_ms: 3_600_000, questions: [{ id: 'q', title: 'Q', policy: 'simple-majority' }], ...more });
  const refuse = async (poll) => {
    const { status, error } = await cluster.conclave(['vote', poll, 'q=yes', '--why', `q=${MARK}`, '--yes'], { programs: release });
    assert.notEqual(status, 0);
    assert.ok(!error.includes(MARK), error);
    return error;
  };

  const trustees = ['tr1', 'tr2', 'tr3'];
  for (const id of trustees) await accept('trustee.add', { id, key: newKey().publicKey });
  await accept('cluster.set', { trustees });

  // The follower gets the ballot before it has applied the poll.
  process.kill(cluster.pid(follower), 'SIGSTOP');
  try {
    await assert.rejects(async () => {
      await open('sealed', { hidden: 'sealed' });
      const answer = submit(lagging, 'ballot.cast', ballot('sealed', MARK));
      process.kill(cluster.pid(follower), 'SIGCONT');
      await answer;
    }, /this poll is sealed|the command is not in the log/); // the second, if its pause causes an election
  } finally {
    process.kill(cluster.pid(follower), 'SIGCONT');
  }

  assert.match(await refuse('sealed'), /this poll is sealed.*vote with a newer version/s);
  await accept('poll.cancel', { id: 'sealed', reason: 'Its trustees do not run.' });
  await assert.rejects(submit(client, 'ballot.cast', { ...ballot('sealed', MARK), unknown: 1 }), /this poll is sealed/);
  const mistyped = await submit(client, 'ballot.cast', ballot('saeled', MARK));
  assert.deepEqual([mistyped.code, mistyped.index], ['unknown_poll', 0]);

  // The search does find a reason that is in the log.
  await open('plain');
  await accept('ballot.cast', ballot('plain', 'a-reason-for-everybody'));
  await until('the open reason is on a disk', () => filesWith(cluster.data, 'a-reason-for-everybody').length > 0);
  assert.deepEqual(filesWith(cluster.data, MARK), []);
  client.close();
  lagging.close();
}
