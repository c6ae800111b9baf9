// Tests a cluster with TLS: access, expired certificates, a change of the CA while people vote, and replaced disks.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Client } from './second-client/client.mjs';
import { Cluster, binaryDirectory, run, until } from './support/cluster.mjs';

const cure = 'stop it; on a host, move its data directory away and start it, else add it with a new id';

// Starts a node as cluster/local does, and ignores a failure.
function startNode(cluster, node, ...more) {
  const err = fs.openSync(path.join(cluster.data, `node${node}.err`), 'w');
  const certs = path.join(cluster.data, 'certs');
  const child = spawn(path.join(binaryDirectory, 'conclaved'),
    ['--node-id', String(node), '--data-dir', path.join(cluster.data, `node${node}`), '--log-file', path.join(cluster.data, `node${node}.log`),
      '--tls-ca', path.join(certs, 'ca.pem'), '--tls-certificate', path.join(certs, `node${node}.pem`),
      '--tls-key', path.join(certs, `node${node}.key`), ...more],
    { stdio: ['ignore', err, err] });
  fs.closeSync(err);
  fs.writeFileSync(path.join(cluster.data, `node${node}.pid`), `${child.pid}\n`);
}

// Waits until a node reports that another one refuses its disk. Returns the reason.
async function refusalOf(cluster, node) {
  return until(`node ${node} is refused`, async () => {
    const answer = (await cluster.status()).nodes.find((entry) => Number(entry.node) === node);
    return answer.up && answer.status.refusal;
  });
}

// Waits until all nodes are ready and connected with each other.
async function whole(cluster) {
  return until('all nodes ready', async () => {
    const { nodes } = await cluster.status();
    return nodes.every(({ up, status }) => up && status.ready && status.refusal === '' && status.peers.every((peer) => peer.connected));
  });
}

async function reloadAll(cluster) {
  const certificates = () => [1, 2, 3].map((node) =>
    fs.readFileSync(path.join(cluster.data, `node${node}.log`), 'utf8').split('certificates').length);
  const before = certificates();
  for (const node of [1, 2, 3]) process.kill(cluster.pid(node), 'SIGHUP');
  await until('all nodes have read their certificates', async () => certificates().every((count, i) => count > before[i]));
}

test('three nodes with TLS', { timeout: 1_500_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { tls: true });
  const certs = path.join(cluster.data, 'certs');
  await whole(cluster);
  const ada = await cluster.admit('ada');
  await cluster.json(['poll', 'open', 'p', '--title', 'P', '--for', '1h', '--question', 'q,policy=simple-majority,title=Shall we?']);

  await t.test('clients without TLS or with another CA are refused and told why', async () => {
    const plain = await cluster.conclave(['status', '--timeout', '2s'], { environment: { CONCLAVE_CA: '' } });
    assert.equal(plain.status, 5);
    const made = await run(path.join(binaryDirectory, 'conclave'), ['certs', 'ca', '--dir', path.join(cluster.directory, 'other'),
      '--cluster', '9f86d081884c7d659a2feaa0c55ad015']);
    assert.equal(made.status, 0, made.error);
    assert.match(made.out, /ca\.pem/);
    const other = await cluster.conclave(['tally', 'p', '--timeout', '60s'], // ends before the timeout, because no endpoint has a valid certificate
      { environment: { CONCLAVE_CA: path.join(cluster.directory, 'other/ca.pem') } });
    assert.equal(other.status, 4, other.error);
    assert.match(other.error, /certificate/);
  });

  await t.test('a session is bound to its connection (RFC 9266), as another TLS implementation computes it', async () => {
    const seed = Buffer.from(fs.readFileSync(ada, 'utf8').split('\n')[1], 'base64url');
    const client = await Client.connect(cluster.endpoint(1), fs.readFileSync(path.join(certs, 'ca.pem')));
    t.after(() => client.close());
    for (const binding of [Buffer.alloc(0), Buffer.alloc(32, 7)]) { // an empty binding, and that of another connection
      await assert.rejects(client.prove({ member: 'ada', seed, binding }), { code: 'bad_signature' });
    }
    assert.equal((await client.prove({ member: 'ada', seed })).member, 'ada');
  });

  await t.test('certs shows when each certificate expires', async () => {
    const good = await cluster.conclave(['certs', 'list', certs]);
    assert.equal(good.status, 0, good.error);
    for (const name of ['ca.pem', 'node1.pem', 'node2.pem', 'node3.pem']) assert.match(good.out, new RegExp(name.replace('.', '\\.')));
    assert.match(good.out, /20\d\d-\d\d-\d\d/);
    const soon = await cluster.conclave(['certs', 'list', certs, '--days', '400']); // certificates of nodes are valid for 397 days
    assert.equal(soon.status, 1, 'exit 1 when something ends within the days');
    const renewed = await cluster.conclave(['certs', 'renew', path.join(certs, 'node3.pem'), '--dir', certs, '--days', '10']);
    assert.equal(renewed.status, 0, renewed.error);
    assert.equal((await cluster.conclave(['certs', 'list', certs])).status, 1);
    await reloadAll(cluster);
    const { nodes } = await cluster.status();
    const ends = nodes.map(({ status }) => (Number(status.tls.certificate_ends) - Date.now()) / 86_400_000);
    assert.ok(ends[2] > 9 && ends[2] < 10.5, `node 3's ends in ${ends[2]} days`);
    assert.ok(ends[0] > 390, `node 1's ends in ${ends[0]} days`);
  });

  await t.test('status shows a certificate that expires soon or that cannot be read', async () => {
    const shown = async (text) => {
      const { health, nodes } = await cluster.status();
      return text === '' ? health === 'healthy' : health === 'degraded' && nodes[2].why?.includes(text);
    };
    const key = path.join(certs, 'node3.key');
    const reload = () => process.kill(cluster.pid(3), 'SIGHUP');
    fs.chmodSync(key, 0o644);
    reload();
    await until('the refused key to be shown', () => shown('the new certificate files cannot be used'));
    fs.chmodSync(key, 0o600);
    reload();
    await until('all to be well', () => shown(''));
    for (const [days, text] of [['6', 'certificate expires in'], ['10', '']]) {
      const renewed = await cluster.conclave(['certs', 'renew', path.join(certs, 'node3.pem'), '--dir', certs, '--days', days]);
      assert.equal(renewed.status, 0, renewed.error);
      reload();
      await until(`${days} days to be judged`, () => shown(text));
    }
  });

  await t.test('a certificate that expires while a node runs makes it not ready, and a renewed one makes it ready again', async () => {
    const tlsLine = async () => (await cluster.http(3, '/readyz?verbose'))?.text.split('\n').find((line) => / tls /.test(line));
    const expirySeconds = async () => Number((await cluster.http(3, '/metrics'))?.text
      .match(/^conclave_certificate_expiry_timestamp_seconds\{certificate="node"\} (.*)$/m)?.[1]);
    await until('ten days left to be told', async () => /^\[\+\] tls .*ok: the node's certificate expires first, in (9 d|10 d)/.test(await tlsLine()));

    // Create a certificate that expires in ten seconds, with a clock that is a day slow. Try again if a busy machine needs longer than that
    // to load it.
    const behind = path.join(cluster.directory, 'behind');
    const file = Buffer.alloc(8);
    file.writeBigInt64LE(-(86_400n - 10n) * 1_000_000_000n);
    fs.writeFileSync(behind, file);
    const environment = { LD_PRELOAD: path.join(binaryDirectory, 'chaos-clock.so'), CHAOS_CLOCK_FILE: behind };
    const renew = ['certs', 'renew', path.join(certs, 'node3.pem'), '--dir', certs, '--days'];
    await until('a certificate of ten seconds', async () => {
      const made = await cluster.conclave([...renew, '1'], { environment });
      assert.equal(made.status, 0, made.error);
      await reloadAll(cluster);
      return (await expirySeconds()) < Date.now() / 1000 + 60;
    });
    await until('not ready, and why', async () => { // during an election a node reports another reason
      const answer = await cluster.http(3, '/readyz');
      return answer?.status === 503 && /^not ready: tls: the node's certificate has expired/.test(answer.text);
    });
    assert.ok(await expirySeconds() <= Date.now() / 1000);
    await until('the log to tell', async () => /a certificate has expired/.test(fs.readFileSync(path.join(cluster.data, 'node3.log'), 'utf8')));

    // The node reads the new certificate without SIGHUP, even if the files are corrected only after it refused them.
    const renewed = await cluster.conclave([...renew, '397']);
    assert.equal(renewed.status, 0, renewed.error);
    fs.chmodSync(path.join(certs, 'node3.key'), 0o644);
    await until('its key to be refused', async () => /others may read the key file/.test(fs.readFileSync(path.join(cluster.data, 'node3.log'), 'utf8')));
    fs.chmodSync(path.join(certs, 'node3.key'), 0o600);
    await until('ready', async () => (await cluster.http(3, '/readyz'))?.status === 200);
    assert.match(await tlsLine(), /^\[\+\] tls /);
  });

  await t.test('a node that waits with a lost log reads its renewed certificate', async () => {
    const behind = path.join(cluster.directory, 'behind');
    const file = Buffer.alloc(8);
    file.writeBigInt64LE(-2n * 86_400n * 1_000_000_000n);
    fs.writeFileSync(behind, file);
    const renew = ['certs', 'renew', path.join(certs, 'node3.pem'), '--dir', certs, '--days'];
    const made = await cluster.conclave([...renew, '1'],
      { environment: { LD_PRELOAD: path.join(binaryDirectory, 'chaos-clock.so'), CHAOS_CLOCK_FILE: behind } });
    assert.equal(made.status, 0, made.error);
    await cluster.local('stop', '3');
    const given = await run(path.join(binaryDirectory, 'conclaved'), ['copied', 'running', path.join(cluster.data, 'node3')]);
    assert.equal(given.status, 0, given.error);
    const { waitSeconds } = cluster;
    cluster.waitSeconds = 1; // the node cannot take part without a valid certificate
    await cluster.local('restart', '3').catch(() => {});
    cluster.waitSeconds = waitSeconds;
    await until('the reason', async () => /^not ready: tls: the node's certificate has expired/.test((await cluster.http(3, '/readyz'))?.text ?? ''));
    const renewed = await cluster.conclave([...renew, '397']);
    assert.equal(renewed.status, 0, renewed.error);
    await until('ready', async () => (await cluster.http(3, '/readyz'))?.status === 200);
  });

  await t.test('a certificate for a client: the command says which files it has made', async () => {
    const made = await cluster.conclave(['certs', 'client', 'ada', '--dir', certs]);
    assert.equal(made.status, 0, made.error);
    assert.match(made.out, /client ada/);
  });

  await t.test('a new CA replaces the old one while members vote', async () => {
    const oldCa = path.join(cluster.directory, 'old-ca.pem');
    fs.copyFileSync(path.join(certs, 'ca.pem'), oldCa);
    let going = true, votes = 0;
    const failures = [];
    const voting = (async () => {
      while (going) {
        const result = await cluster.conclave(['vote', 'p', `q=${votes % 2 ? 'no' : 'yes'}`, '--yes', '--quiet', '--timeout', '60s'], { key: ada });
        if (result.status !== 0) failures.push(result.error);
        votes++;
      }
    })();
    const certsMust = async (...words) => {
      const result = await cluster.conclave(['certs', ...words, '--dir', certs]);
      assert.equal(result.status, 0, result.error);
      assert.notEqual(result.out, '', 'it says what it made');
    };
    await certsMust('rotate');
    await reloadAll(cluster); // nodes now trust both CAs
    assert.equal((fs.readFileSync(path.join(certs, 'ca.pem'), 'utf8').match(/BEGIN CERTIFICATE/g) ?? []).length, 2);
    await certsMust('renew', '--new-key');
    await reloadAll(cluster); // all certificates are now from the new CA
    await cluster.local('restart', '2'); // new connections use the new certificates
    await whole(cluster);
    await certsMust('retire');
    await reloadAll(cluster); // nodes no longer trust the old CA
    for (const node of [1, 3]) await cluster.local('restart', String(node));
    await whole(cluster);
    const before = votes;
    await until('ten more votes', async () => votes >= before + 10);
    going = false;
    await voting;
    assert.deepEqual(failures, []);
    const tally = await cluster.json(['ballot', 'show', 'p', 'ada']);
    assert.equal(Number(tally.ballot), votes, 'each ballot was counted once');
    const late = await cluster.conclave(['tally', 'p', '--timeout', '60s'], { environment: { CONCLAVE_CA: oldCa } });
    assert.equal(late.status, 4, late.error);
    assert.match(late.error, /certificate/);
  });

  // A node with a refused disk takes no part, and the others continue. The newest disk is accepted again.
  const disk = path.join(cluster.data, 'node3');
  const kept = path.join(cluster.directory, 'kept');
  async function refused(sentence) {
    const refusal = await refusalOf(cluster, 3);
    assert.match(refusal, sentence);
    assert.ok(refusal.includes(cure), refusal);
    assert.ok(fs.readFileSync(path.join(cluster.data, 'node3.log'), 'utf8').includes(cure));
    await cluster.json(['vote', 'p', 'q=yes', '--yes'], { key: ada, endpoints: `${cluster.endpoint(1)},${cluster.endpoint(2)}` });
    await cluster.local('kill', '3');
  }
  async function putBack() {
    fs.rmSync(disk, { recursive: true });
    fs.renameSync(kept, disk);
    await cluster.local('restart', '3');
    await whole(cluster);
  }

  await t.test('a wiped disk is refused', async () => {
    await cluster.local('stop', '3');
    fs.renameSync(disk, kept);
    fs.rmSync(path.join(cluster.data, 'started'), { recursive: true }); // with its start note, the node would not even start
    startNode(cluster, 3, '--bootstrap', path.join(cluster.data, 'genesis'));
    await refused(/node 3 had another disk: one that was wiped or replaced has forgotten its votes/);
    await putBack();
  });

  await t.test('a disk restored from a backup is refused', async () => {
    const backup = path.join(cluster.directory, 'backup');
    await cluster.local('stop', '3');
    fs.cpSync(disk, backup, { recursive: true });
    await cluster.local('restart', '3'); // the others see its new start
    await whole(cluster);
    await cluster.local('restart', '3');
    await whole(cluster);
    await cluster.local('stop', '3');
    fs.renameSync(disk, kept);
    fs.renameSync(backup, disk);
    startNode(cluster, 3);
    await refused(/the disk of node 3 is an old copy \(start \d+, but start \d+ was seen\) and has forgotten votes/);
    await putBack();
  });

  await t.test('the second of two copies of a disk is refused', async () => {
    await cluster.local('stop', '3');
    fs.cpSync(disk, kept, { recursive: true });
    const copy = path.join(cluster.directory, 'copy');
    fs.cpSync(disk, copy, { recursive: true });
    await cluster.local('restart', '3'); // this disk is now the valid one
    await whole(cluster);
    await cluster.local('stop', '3');
    fs.rmSync(kept, { recursive: true });
    fs.renameSync(disk, kept);
    fs.renameSync(copy, disk);
    startNode(cluster, 3);
    await refused(/there are two copies of the disk of node 3: start \d+ was another's/);
    await putBack();
  });
});

test('a node sends the issuers of its certificate, but not the root', { timeout: 300_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { tls: true });
  const ca = path.join(cluster.data, 'certs/ca.pem');
  const root = path.join(cluster.directory, 'root.pem');
  async function openssl(...args) {
    const result = await run('openssl', args, { directory: cluster.directory });
    assert.equal(result.status, 0, result.error);
    return result.out;
  }
  const countSent = async (trusted) => (await openssl('s_client', '-connect', cluster.endpoint(1), '-CAfile', trusted, '-verify_return_error', '-showcerts'))
    .match(/BEGIN CERTIFICATE/g).length;
  assert.equal(await countSent(ca), 1);

  // The cluster's CA becomes an intermediate one, and the client trusts only the root.
  await openssl('req', '-x509', '-newkey', 'ed25519', '-noenc', '-subj', '/CN=root', '-keyout', 'root.key', '-out', root);
  fs.writeFileSync(path.join(cluster.directory, 'extensions'), 'basicConstraints = critical, CA:true\nauthorityKeyIdentifier = keyid\n');
  const intermediate = await openssl('x509', '-in', ca, '-CA', root, '-CAkey', 'root.key', '-extfile', 'extensions');
  fs.writeFileSync(ca, intermediate + fs.readFileSync(root, 'utf8'));
  await cluster.local('restart', '1');
  assert.equal(await countSent(root), 2);
});
