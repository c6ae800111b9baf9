// Tests a cluster whose nodes differ: node 1 uses the real lib25519, node 2 has it switched off, and node 3 finds a faulty one. All must judge
// odd signatures by the rule of docs/reference/PROTOCOL.md ("Keys"), and so must `conclave verify`.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Client } from './second-client/client.mjs';
import { oddKey, signOddly } from './second-client/odd_signer.mjs';
import { Cluster, binaryDirectory, run, sourceDirectory } from './support/cluster.mjs';

const unpacked = path.join(sourceDirectory, 'build/servers/lib25519'); // by tools/setup, on Debian 12
const hasLibrary = fs.existsSync(unpacked) || (await run('/sbin/ldconfig', ['-p'])).out.includes('lib25519.so.1');
const skip = !hasLibrary && 'there is no lib25519: run tools/setup --tests';

const real = { LD_LIBRARY_PATH: unpacked, CONCLAVE_LIB25519: 'auto' };
const off = { ...real, CONCLAVE_LIB25519: 'off' };
const faulty = { ...real, LD_LIBRARY_PATH: path.join(binaryDirectory, 'lenient') };

test('nodes with and without lib25519 agree', { skip, timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { environment: real });
  for (const [node, environment] of [['2', off], ['3', faulty]]) {
    cluster.environment = environment;
    await cluster.local('restart', node);
  }

  await t.test('each node logs what it uses', () => {
    const [one, two, three] = [1, 2, 3].map((node) => fs.readFileSync(path.join(cluster.data, `node${node}.log`), 'utf8').split('\n')
      .findLast((line) => line.includes('checking signatures')));
    assert.match(one, /level=info .*with lib25519 and libsodium/);
    assert.match(two, /level=info .*with libsodium alone.*the setting lib25519 is off/);
    assert.match(three, /level=warn .*with libsodium alone.*disagree about the test signature/);
  });

  await t.test('each node judges odd ballots by the rule', async () => {
    await cluster.json(['member', 'admit', 'odd', '--public-key', `ed25519:${Buffer.from(oddKey).toString('base64url')}`]);
    for (const node of [1, 2, 3]) {
      const poll = `tea-${node}`;
      await cluster.json(['poll', 'open', poll, '--title', 'Tea', '--for', '1h', '--question', 'q,title=Tea?'], { endpoints: cluster.endpoint(node) });
      const client = await Client.connect(cluster.endpoint(node));
      t.after(() => client.close());
      const hello = await client.call('hello');
      const ballot = { cluster: hello.cluster, author: 'odd', kind: 'ballot.cast', body: { poll, answers: [{ q: 'q', a: 'yes' }] } };
      const cast = (how) => client.call('submit', { command: signOddly(ballot, how) });
      await assert.rejects(cast({ holds: false }), { code: 'bad_signature' });
      await assert.rejects(cast({ holds: true, identity: true }), { code: 'bad_signature' }); // lib25519 alone would accept it
      assert.equal((await cast({ holds: true })).code, 'ok');
    }
    assert.equal(new Set(await cluster.digests()).size, 1);
  });

  await t.test('verify accepts the log with each library', async () => {
    const file = path.join(cluster.directory, 'export');
    await cluster.json(['export', '--out', file]);
    const verify = (environment) => cluster.conclave(['verify', '--export', file], { environment });
    for (const environment of [real, off, faulty, { ...faulty, CONCLAVE_LIB25519: 'off' }]) {
      const { status, out, error } = await verify(environment);
      assert.equal(status, 0, out + error);
      assert.equal(/checked with libsodium alone/.test(error), environment === faulty, error);
    }
    const refused = await verify({ CONCLAVE_LIB25519: 'no' });
    assert.equal(refused.status, 2);
    assert.match(refused.error, /CONCLAVE_LIB25519 no: must be auto or off/);
  });
});
