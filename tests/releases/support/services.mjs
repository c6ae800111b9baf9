// Lets a release run three hosts with all their services until they lose power, and goes on with
// today's programs. It has what hosts and clients store since 1.0.0: mirrored mailers, the private
// part of a backup, the shared certificate, trust anchors and cached replays.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import tls from 'node:tls';
import { Hosts } from '../../process/support/hosts.mjs';
import { Relay } from '../../web/support/mail.mjs';
import { Assembly, LOGIN, PARTS } from '../../web/support/mailers.mjs';
import { reopen } from './deployment.mjs';
import { noteMade } from './reopen.mjs';

const NUMBERS = [1, 2, 3];
const ADA = 'ada@example.org';
const EVA = 'eva@example.org';

// The relay has a fixed port, because its address is in the log.
async function assemble(t, hosts, relay) {
  const assembly = Object.assign(new Assembly(), { hosts, relay, mailer: [] });
  Object.assign(relay, { port: hosts.base + 270, log: () => hosts.logTails() });
  await relay.listen();
  t.after(() => Promise.all([relay.close(), cutPower(assembly)]));
  return assembly;
}

const cutPower = (assembly) => Promise.all(NUMBERS.map((n) => assembly.switchOff(n)));

function fingerprintOf(hosts, n) {
  return new Promise((resolve) => {
    const options = { host: '127.0.0.1', port: hosts.base + 200 + n, rejectUnauthorized: false };
    const socket = tls.connect(options, () => {
      resolve(socket.getPeerCertificate().fingerprint256);
      socket.destroy();
    });
    socket.on('error', () => resolve(null));
  });
}

const sharedFingerprint = (hosts) =>
  hosts.until('the gateways have one certificate', async () => {
    const [first, ...others] = await Promise.all(NUMBERS.map((n) => fingerprintOf(hosts, n)));
    return others.every((other) => other === first) && first;
  });

// Returns the result of `decision check`, with its warnings as one text.
async function checkDecision(hosts, environment, ...options) {
  const result = await hosts.json(['decision', 'check', 'tea/q', ...options], {
    environment: { CONCLAVE_CACHE: 'off', ...environment },
  });
  return { ...result, warnings: String(result.warnings ?? '') };
}

async function backUp(hosts) {
  const parts = hosts.of(1, 'backup/parts');
  const environment = hosts.backupVariables(1);
  const saved = await hosts.json(['backup', 'save', '--incremental', parts], { environment });
  assert.equal(saved.private, true);
  return hosts.json(['backup', 'verify', parts, '--cache', hosts.file('backup-cache')]);
}

async function found(assembly) {
  const { hosts } = assembly;
  const site = ['--site', 'https://vote.example.org'];
  const { token, invitation, cluster } = await hosts.found(1, ...site, ...assembly.listen(1));
  Object.assign(assembly, { token, cluster: Buffer.from(cluster, 'hex') });
  hosts.start(1, PARTS);
  for (const n of [2, 3]) await assembly.join(n);
  await hosts.voters(NUMBERS);
  await hosts.json(['join'], { input: invitation });
  for (const id of ['ada', 'eva', 'bob']) await assembly.admit(id);
  for (const n of NUMBERS) assembly.startMailer(n);
  await assembly.setUpMail(1);
  await assembly.roles({ 1: 'is active', 2: 'stands by', 3: 'stands by' });
  await hosts.until('the trustees have anchors', () =>
    NUMBERS.every((n) => fs.existsSync(hosts.of(n, `trustee/anchor-${cluster}`))),
  );
}

async function decideAndCheck(assembly) {
  const { hosts } = assembly;
  await assembly.openPoll('tea');
  for (const as of ['alice', 'ada', 'eva']) await hosts.json(['vote', 'tea', 'yes'], { as });
  await hosts.json(['poll', 'close', 'tea', '--yes']);
  await hosts.json(['receipt', 'tea', '--out', hosts.file('anchor')]);
  await checkDecision(hosts, {
    CONCLAVE_CACHE: hosts.file('cache'),
    CONCLAVE_RECEIPTS: hosts.file('receipts'),
  });
}

// Leaves one mail sent, one queued, and one address unconfirmed. Returns the token for the address.
async function fillMailboxes(assembly) {
  const { relay } = assembly;
  const waits = ({ letters }) => letters.some(({ kind }) => kind === 'news');
  await assembly.subscribe(1, 'ada');
  await assembly.subscribe(2, 'eva', EVA, { language: 'de', choices: { votes: 'off' } });
  const token = await assembly.askFor(3, 'bob');
  await assembly.openPoll('sent');
  await relay.next(ADA, /sent$/);
  await assembly.copies(NUMBERS, 'ada', 'no mail waits', (mailbox) => !waits(mailbox));
  relay.replyTo = () => 451;
  await assembly.openPoll('queued');
  await assembly.copies(NUMBERS, 'ada', 'the mail waits', waits);
  return token;
}

export async function writeServices(t, directory, { programs, portBase }) {
  const hosts = new Hosts({ directory, base: portBase, binaries: programs });
  const relay = await Relay.start(t, directory, { tls: 'smtps', login: LOGIN });
  await relay.close();
  const assembly = await assemble(t, hosts, relay);
  await found(assembly);
  const fingerprint = await sharedFingerprint(hosts);
  const { code } = await hosts.json(['key', 'code']);
  await decideAndCheck(assembly);
  const token = await fillMailboxes(assembly);
  await backUp(hosts);
  await cutPower(assembly);
  noteMade(directory, { portBase, relay: relay.files, fingerprint, code, token });
}

async function restorePrivatePart(hosts, code) {
  const node = `1=127.0.0.1:${hosts.base + 4},${hosts.endpoint(4)}`;
  const options = ['--code', '--out', hosts.file('restored'), '--node', node];
  await hosts.json(['restore', hosts.of(1, 'backup/parts'), ...options], { input: code });
  const read = (name) => JSON.parse(fs.readFileSync(hosts.file(`restored/mail/${name}.json`)));
  const { address, language, choices } = read('mailbox/eva');
  assert.deepEqual([address, language, choices.votes], [EVA, 'de', 'off']);
  assert.equal(read('relay').login, LOGIN);
}

export async function checkServices(t, directory, version) {
  const { hosts, made } = reopen(directory);
  const settings = { tls: 'smtps', login: LOGIN, address: '127.0.0.1', files: made.relay };
  const relay = Object.assign(new Relay(), settings);
  const assembly = await assemble(t, hosts, relay);
  const logOf = (name) => fs.readFileSync(hosts.file(`${name}.log`), 'utf8');

  await t.test('the recovery code opens the private part', () =>
    restorePrivatePart(hosts, made.code),
  );
  await t.test('the nodes keep their states, and the gateways their certificate', async () => {
    await hosts.upgradeFrom(version, PARTS);
    for (const n of NUMBERS) assert.doesNotMatch(logOf(`node${n}`), /rebuil[dt]/);
    assert.equal(await sharedFingerprint(hosts), made.fingerprint);
  });
  await t.test('the anchors vouch for the signers', async () => {
    const remembering = { CONCLAVE_RECEIPTS: hosts.file('receipts') };
    assert.match((await checkDecision(hosts, {})).warnings, /only one node vouches/);
    assert.equal((await checkDecision(hosts, remembering)).warnings, '');
    assert.equal((await checkDecision(hosts, {}, '--anchor', hosts.file('anchor'))).warnings, '');
  });
  await t.test('cached replays are replaced, because each is valid for one build', async () => {
    const caching = { CONCLAVE_CACHE: hosts.file('cache') };
    assert.equal((await checkDecision(hosts, caching)).cached_index, '0');
    assert.notEqual((await checkDecision(hosts, caching)).cached_index, '0');
    for (const name of NUMBERS.map((n) => `trustee${n}`)) {
      await hosts.until(`${name} replays`, () => / from=1$/m.test(logOf(name)));
      assert.doesNotMatch(logOf(name), /anchor cannot be read|replay has failed/);
    }
  });
  await t.test('the mailers that stood by have the login, the queue and the tokens', async () => {
    for (const n of [2, 3]) assembly.startMailer(n);
    assert.equal((await relay.next(ADA, /^Please vote: queued/)).user, 'vote');
    assert.deepEqual(await assembly.ask(3, null, 'confirm', { token: made.token }), {
      address: 'bob@example.org',
    });
  });
  await t.test('the first mailer merges their records, and repeats no mail', async () => {
    assembly.startMailer(1);
    await assembly.copies([1], 'bob', 'the merge', ({ address }) => address === 'bob@example.org');
    await assembly.openPoll('later');
    await relay.next(ADA, /^Please vote: later/);
    assert.deepEqual([relay.all(ADA, /sent$/), relay.all(EVA, /: (sent|queued)$/)], [[], []]);
  });
  await t.test('the backup goes on, with its private part', async () => {
    assert.equal((await backUp(hosts)).private.state, 'valid');
  });
}
