// Tests a cluster whose nodes differ: node 1 uses the real lib25519, node 2 has it switched off, and node 3 finds a faulty one. All must judge
// odd signatures by the rule of docs/reference/PROTOCOL.md ("Keys"), and so must `conclave verify`.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Client } from './second-client/client.mjs';
import { oddKey, signOddly } from './second-client/odd_signer.mjs';
import { Cluster, binaryDirectory, run, sourceDirectory } from './support/cluster.mjs';

const unpacked = path.join(sourceDirectory, 'build/lib/conclave'); // by tools/setup, on Debian 12
const systemHasIt = (await run('/sbin/ldconfig', ['-p'])).out.includes('lib25519.so.1');
const skip = !systemHasIt && !fs.existsSync(unpacked) && 'there is no lib25519: run tools/setup --build';

const real = { CONCLAVE_LIB25519: undefined };
const off = { ...real, CONCLAVE_LIB25519: 'off' };
const faulty = { ...real, LD_LIBRARY_PATH: path.join(binaryDirectory, 'lenient') };

const choiceOf = (cluster, node) => fs.readFileSync(path.join(cluster.data, `node${node}.log`), 'utf8').split('\n')
  .findLast((line) => line.includes('checking signatures'));

test('nodes with and without lib25519 agree', { skip, timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { environment: real });
  for (const [node, environment] of [['2', off], ['3', faulty]]) {
    cluster.environment = environment;
    await cluster.local('restart', node);
  }

  await t.test('each node logs what it uses', () => {
    const [one, two, three] = [1, 2, 3].map((node) => choiceOf(cluster, node));
    assert.match(one, /level=info .*with lib25519 and libsodium/);
    assert.match(two, /level=info .*with libsodium alone.*the setting lib25519 is off/);
    assert.match(three, /level=warn .*with libsodium alone.*disagree about the test signature/);
  });

  await t.test('status says what each node uses', async () => {
    assert.deepEqual((await cluster.status()).nodes.map(({ status }) => status.signature_library), ['lib25519', 'libsodium', 'libsodium']);
    assert.match((await cluster.conclave(['status'])).out, /checked with lib25519 on node 1\n.* with libsodium on nodes 2, 3\n/);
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

// Where the system has the library, no program looks for a copy.
if (!systemHasIt) test('a node uses its private copy only if nobody else can change it', { skip, timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { environment: real });
  const [bin, lib, copy, file] = ['bin', 'lib', 'lib/conclave', 'lib/conclave/lib25519.so.1'].map((name) => path.join(cluster.directory, name));
  fs.mkdirSync(bin, 0o755);
  for (const program of ['conclave', 'conclaved']) fs.copyFileSync(path.join(binaryDirectory, program), path.join(bin, program));
  cluster.programs = bin;

  const refused = (name) => `${name} is a link, or other users can change it`;
  const cases = [
    ['installed', () => {}, null],
    ['missing', () => fs.rmSync(lib, { recursive: true }), 'lib25519.so.1: cannot open shared object file'],
    ['empty', () => fs.truncateSync(file), 'file too short'],
    ['writable by all', () => fs.chmodSync(file, 0o666), refused(file)],
    ['in a directory of a group', () => fs.chmodSync(copy, 0o775), refused(copy)],
    ['below a directory of all', () => fs.chmodSync(lib, 0o1777), refused(lib)],
    ['a link', () => { fs.rmSync(copy, { recursive: true }); fs.symlinkSync(unpacked, copy); }, refused(copy)],
    ...(process.getuid() === 0 ? [['of another user', () => fs.chownSync(lib, 65534, 65534), refused(lib)]] : []),
    ['of the group that has the programs', () => [bin, lib].forEach((name) => fs.chmodSync(name, 0o775)), null],
  ];
  for (const [name, change, reason] of cases) {
    await t.test(name, async () => {
      fs.rmSync(lib, { recursive: true, force: true });
      fs.mkdirSync(lib, 0o755);
      fs.cpSync(unpacked, copy, { recursive: true });
      change();
      await cluster.local('restart', '1');
      assert.equal((await cluster.status()).nodes[0].status.signature_library, reason ? 'libsodium' : 'lib25519');
      assert.ok(choiceOf(cluster, 1).includes(reason ?? 'with lib25519'), choiceOf(cluster, 1));
    });
  }
});
