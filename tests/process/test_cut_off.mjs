// Tests commands that change keys and certificates. Each command is killed before each of its
// changes of a file (support/cut_off.c), and run again. Node.js's X.509 implementation checks the
// certificates, and the cluster says which key a member has.
import assert from 'node:assert/strict';
import crypto from 'node:crypto';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import test from 'node:test';
import { Cluster, binaryDirectory, run } from './support/cluster.mjs';

const CHANGES_MAX = 100;
const library = path.join(binaryDirectory, 'test-cut-off.so');

const conclave = (args, environment = {}) => run(path.join(binaryDirectory, 'conclave'), args, { environment });

async function must(...args) {
  const result = await conclave(args);
  assert.equal(result.status, 0, `conclave ${args.join(' ')}: ${result.error}`);
  return result;
}

// Calls `attempt` with an environment that kills a program before its first change of a file, then
// before its second one, and so on, until the program ends by itself. Returns how often it was
// killed.
async function untilWhole(attempt) {
  for (let n = 1; n <= CHANGES_MAX; n++) {
    const result = await attempt({ LD_PRELOAD: library, CUT_OFF_BEFORE: String(n) }, n);
    if (result.signal !== 'SIGKILL') {
      assert.equal(result.status, 0, result.error);
      return n - 1;
    }
  }
  throw new Error(`it was killed ${CHANGES_MAX} times and has not ended yet`);
}

function certificatesOf(file) {
  return (fs.readFileSync(file, 'utf8').match(/-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----/g) ?? [])
    .map((text) => new crypto.X509Certificate(text));
}

function isKeyOf(file, certificate) {
  try {
    return certificate.checkPrivateKey(crypto.createPrivateKey(fs.readFileSync(file)));
  } catch {
    return false;
  }
}

const isSignedBy = (certificate, ca) => certificate.checkIssued(ca) && certificate.verify(ca.publicKey);

// Returns what `certs list` must report for each file: whether it is valid, and where its key is.
function truth(directory) {
  const ca = path.join(directory, 'ca.pem');
  const cas = fs.existsSync(ca) ? certificatesOf(ca) : [];
  return fs.readdirSync(directory).filter((name) => name.endsWith('.pem')).sort().map((name) => {
    const file = path.join(directory, name);
    const [certificate] = certificatesOf(file);
    const key = file.replace(/pem$/, 'key');
    const keys = [key, `${key}.new`].filter((candidate) => isKeyOf(candidate, certificate));
    return { file, key: keys[0], valid: keys[0] === key && cas.some((ca) => isSignedBy(certificate, ca)) };
  });
}

async function checkList(directory) {
  const expected = truth(directory);
  const listed = await conclave(['certs', 'list', directory, '--json']);
  const { items } = JSON.parse(listed.out);
  for (const { file, key, valid } of expected) {
    assert.ok(key, `${file} has its key somewhere`);
    const item = items.find((entry) => entry.file === file);
    assert.equal(item.state === 'valid', valid, `${file}: ${item.state}`);
    assert.ok(valid || item.problem.includes(key), `the key of ${file} is ${key}, and not in: ${item.problem}`);
  }
  assert.equal(listed.status, expected.every(({ valid }) => valid) ? 0 : 1);
}

test('certificates', { timeout: 600_000 }, async (t) => {
  const top = fs.mkdtempSync(path.join(os.tmpdir(), 'conclave-cut-off-'));
  t.after(() => fs.rmSync(top, { recursive: true, force: true }));
  const made = path.join(top, 'made');
  const makeCa = ['ca', '--cluster', '9f86d081884c7d659a2feaa0c55ad015'];
  await must('certs', ...makeCa, '--dir', made);
  await must('certs', 'node', '1', '--dir', made, '--host', '127.0.0.1');
  await must('certs', 'client', 'ada', '--dir', made);

  const copyOf = (from, name) => {
    const to = path.join(top, name);
    fs.rmSync(to, { recursive: true, force: true });
    fs.cpSync(from, to, { recursive: true });
    return to;
  };
  const empty = path.join(top, 'empty');
  fs.mkdirSync(empty);
  const rotated = copyOf(made, 'rotated');
  await must('certs', 'rotate', '--dir', rotated);
  const renewed = copyOf(rotated, 'renewed');
  await must('certs', 'renew', '--dir', renewed);

  // `cas` is the number of trusted CAs afterwards. `newest` is true if all certificates are then
  // signed by the newest CA.
  const commands = [
    { words: ['rotate'], from: made, cas: 2, newest: false },
    { words: ['renew'], from: rotated, cas: 2, newest: true },
    { words: ['renew', '--new-key'], from: rotated, cas: 2, newest: true },
    { words: ['retire'], from: renewed, cas: 1, newest: true },
    { words: makeCa, from: empty, cas: 1, newest: true },
    { words: ['node', '2', '--host', '127.0.0.1'], from: made, cas: 1, newest: true },
    { words: ['client', 'eve'], from: made, cas: 1, newest: true },
  ];
  for (const { words, from, cas, newest } of commands) {
    await t.test(`certs ${words.join(' ')}`, async () => {
      const killed = await untilWhole(async (environment) => {
        const directory = copyOf(from, 'work');
        const command = ['certs', ...words, '--dir', directory];
        const first = await conclave(command, environment);
        await checkList(directory);
        if (first.signal === 'SIGKILL') await must(...command);
        await checkList(directory);
        assert.ok(truth(directory).every(({ valid }) => valid));
        const trusted = certificatesOf(path.join(directory, 'ca.pem'));
        assert.ok(trusted.length === cas || (words[0] === 'rotate' && trusted.length === cas + 1), `${trusted.length} CAs`);
        for (const { file } of truth(directory)) {
          if (path.basename(file) !== 'ca.pem') assert.equal(isSignedBy(certificatesOf(file)[0], trusted[0]), newest, file);
        }
        return first;
      });
      assert.ok(killed >= 3, `killed ${killed} times: a file is opened, written and moved`);
    });
  }

  await t.test('the old CA stays while one of its certificates is in use', async () => {
    const directory = copyOf(rotated, 'work');
    const refused = await conclave(['certs', 'retire', '--dir', directory]);
    assert.equal(refused.status, 2, refused.error);
    assert.match(refused.error, /still signed by the old CA.*\n.*certs renew/);
    assert.equal(certificatesOf(path.join(directory, 'ca.pem')).length, 2);
  });

  await t.test('a copy of the old CA does not keep it in use', async () => {
    const directory = copyOf(renewed, 'work');
    fs.copyFileSync(path.join(made, 'ca.pem'), path.join(directory, 'old-ca.pem'));
    await must('certs', 'retire', '--dir', directory);
    assert.equal(certificatesOf(path.join(directory, 'ca.pem')).length, 1);
  });

  await t.test('a certificate without its CA is not reported as valid', async () => {
    const directory = copyOf(renewed, 'work');
    await must('certs', 'retire', '--dir', directory);
    fs.copyFileSync(path.join(made, 'node1.pem'), path.join(directory, 'node1.pem'));
    const listed = await conclave(['certs', 'list', directory]);
    assert.equal(listed.status, 1);
    assert.match(listed.out, /untrusted.*node1\.pem/);
  });
});

test('member rotate-key', { timeout: 1_500_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  await cluster.json(['cluster', 'set', '--reads', 'members']);
  const reads = async (key) => (await cluster.conclave(['poll', 'list', '--timeout', '60s'], { key })).status === 0;
  const killed = await untilWhole(async (environment, n) => {
    const key = await cluster.admit(`member${n}`);
    const before = fs.readFileSync(key, 'utf8');
    const first = await cluster.conclave(['member', 'rotate-key', '--timeout', '60s'], { key, environment });
    if (first.signal === 'SIGKILL') {
      const told = await cluster.conclave(['poll', 'list', '--timeout', '60s'], { key });
      if (told.status !== 0) {
        assert.match(told.error, /key_revoked/);
        assert.ok(told.error.includes(`${key}.new`), told.error);
        assert.ok(await reads(`${key}.new`), 'the key that is named is the one that the cluster takes');
      }
      const again = await cluster.conclave(['member', 'rotate-key', '--timeout', '60s'], { key });
      assert.equal(again.status, 0, again.error);
    }
    assert.ok(await reads(key));
    assert.notEqual(fs.readFileSync(key, 'utf8'), before);
    assert.ok(!fs.existsSync(`${key}.new`));
    return first;
  });
  assert.ok(killed >= 4, `killed ${killed} times: a file is opened, written and moved, and then takes the place of the old one`);
});
