// Runs the archive for any Linux without root, on systems that lack its libraries. Fedora, SUSE and
// Alpine are only imitated, by the places of their certificates.
import assert from 'node:assert/strict';
import dgram from 'node:dgram';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { makeCertificate } from '../process/support/certificate.mjs';
import { Cluster } from '../process/support/cluster.mjs';
import { Relay, SENDER } from '../web/support/mail.mjs';
import { addTrial, bareRoot, makeArchive, must, passesWith, scratch } from './support/archive.mjs';

const ENTER = `mount --rbind /dev "$0/dev"; mount -t proc proc "$0/proc"
  exec chroot --userspec=1000:1000 "$0" /usr/bin/env -i PATH=/usr/bin:/bin HOME=/tmp "$@"`;
const inside = (root, ...command) =>
  must('unshare', ['--mount', 'sh', '-ec', ENTER, root, ...command]);

const archive = await makeArchive();

async function unpack(directory) {
  fs.mkdirSync(directory, { recursive: true });
  await must('tar', ['-xf', archive, '-C', directory, '--strip-components=1']);
  return directory;
}

async function busyBoxRoot() {
  const root = bareRoot(process.env.CONCLAVE_OTHER_ROOT);
  await must('chroot', [root, '/bin/busybox', '--install', '-s', '/bin']);
  addTrial(root, archive);
  return root;
}

// Starts a name server for which every name has the address 127.0.0.1 (RFC 1035, 4.1).
async function serveNames(t) {
  const server = dgram.createSocket('udp4', (query, { port, address }) => {
    const reply = Buffer.from(query);
    const parts = [reply];
    reply.writeUInt16BE(0x8180, 2);
    if (query.readUInt16BE(query.length - 4) === 1) {
      reply.writeUInt16BE(1, 6);
      parts.push(Buffer.from('c00c000100010000003c00047f000001', 'hex'));
    }
    server.send(parts, port, address);
  });
  t.after(() => server.close());
  await once(server.bind(53, '127.0.0.1'), 'listening');
}

test('BusyBox with bash', async () => {
  assert.match(await inside(await busyBoxRoot(), '/trial'), /the trial has passed/);
});

test('another release of Debian', async () => {
  const root = scratch();
  await must('cp', ['-aT', process.env.CONCLAVE_OTHER_ROOT, root]);
  addTrial(root, archive);
  assert.doesNotMatch(await inside(root, '/sbin/ldconfig', '-p'), /liblmdb|libsodium|libcurl/);
  assert.match(await inside(root, '/trial'), /the trial has passed/);
});

test("the system's certificates and name server", async (t) => {
  const root = await busyBoxRoot();
  await unpack(`${root}/opt`);
  await serveNames(t);
  fs.writeFileSync(`${root}/etc/resolv.conf`, 'nameserver 127.0.0.1\n');
  const relay = await Relay.start(t, scratch(), { name: 'DNS:relay.test' });
  const cluster = await Cluster.start(t, 3, { web: true });
  await cluster.local('up', '--https');
  const unrelated = await makeCertificate(scratch(), 'unrelated', 'ed25519');
  const trusted = [relay.files.certificate, `${cluster.data}/gateway.pem`]
    .map((file) => fs.readFileSync(file))
    .join('');
  const conclave = (variables, line) =>
    inside(root, ...variables, '/opt/bin/conclave', ...line.split(' '), '--timeout', '60s');
  const read = (variables) =>
    conclave(variables, `member list --endpoint ${cluster.webUrl().replace('http', 'https')}`);
  const send = (variables) =>
    conclave(
      variables,
      `notify --test-mail ada@bücher.test --from ${SENDER} --relay smtp://relay.test:${relay.port}`,
    );

  for (const [system, file, ...variables] of [
    ['Debian', '/etc/ssl/certs/ca-certificates.crt'],
    ['Fedora', '/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem'],
    ['older Fedora', '/etc/pki/tls/certs/ca-bundle.crt'],
    ['SUSE', '/etc/ssl/ca-bundle.pem'],
    ['Alpine', '/etc/ssl/cert.pem'],
    ['any other', '/etc/own/cas.pem', 'SSL_CERT_FILE=/etc/own/cas.pem'],
  ]) {
    await t.test(system, async (subtest) => {
      fs.mkdirSync(path.dirname(root + file), { recursive: true });
      subtest.after(() => fs.rmSync(path.dirname(root + file), { recursive: true }));
      fs.copyFileSync(unrelated.certificate, root + file);
      await assert.rejects(read(variables), /self.signed/);
      await assert.rejects(send(variables), /self.signed/);
      fs.appendFileSync(root + file, trusted);
      assert.match(await read(variables), /chair/);
      await send(variables);
      assert.ok((await relay.next('ada@bücher.test')).isEncrypted);
    });
  }
});

test('licences, versions and sources', async () => {
  const documents = `${await unpack(scratch())}/share/doc/conclave`;
  const text = fs.readFileSync(`${documents}/LIBRARIES`, 'utf8');
  const packages = [...text.matchAll(/^([\w.+-]+) \S+=\d/gm)].map((match) => match[1]);
  assert.deepEqual(
    fs.readdirSync(`${documents}/licenses`).sort(),
    [...packages, 'common-licenses'].sort(),
  );
  for (const source of ['raft', 'lmdb', 'openssl', 'curl', 'lib25519'])
    assert.ok(text.includes(` ${source}=`), source);
  const [, glibc] = /GLIBC (\S+)\)/.exec(await must('ldd', ['--version']));
  assert.ok(text.includes(`libc6 glibc=${glibc} `));
  assert.match(text, /^npm preact@\d/m);
  assert.match(text, /security updates do not reach/);
});

test('the mailer starts its own program for reports', async () => {
  await passesWith(`${await unpack(scratch())}/bin`, 'web', 'test_mailers_reports.mjs');
});
