// Faults of the sender at each step of SMTP, `notify --relay`, and international addresses.
import assert from 'node:assert/strict';
import { randomBytes, sign } from 'node:crypto';
import fs from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import readline from 'node:readline';
import test from 'node:test';
import tls from 'node:tls';
import { keyOf } from '../chaos/lib/rpc.mjs';
import { makeCertificate } from '../process/support/certificate.mjs';
import { binaryDirectory, Cluster, run, until } from '../process/support/cluster.mjs';
import { askMailer, SENDER, startMail, subscribe } from './support/mail.mjs';
import { Team } from './support/world.mjs';

const DAY_MS = 86_400_000;
const GOOD = {
  greeting: '220 relay.test',
  EHLO: '250-relay.test\r\n250-STARTTLS\r\n250 AUTH GSSAPI LOGIN',
  STARTTLS: '220 go on',
  AUTH: '235 ok',
  MAIL: '250 ok',
  RCPT: '250 ok',
  DATA: '354 go on',
  end: '250 ok',
  QUIT: '221 bye',
};

// A relay whose `replies` replace those of GOOD. It collects the `commands` that it gets.
async function scriptedRelay(t, directory) {
  const files = await makeCertificate(
    directory,
    'scripted',
    'rsa:2048',
    '-addext',
    'subjectAltName=IP:127.0.0.1',
  );
  const keys = { key: fs.readFileSync(files.key), cert: fs.readFileSync(files.certificate) };
  const relay = { replies: {}, commands: [] };
  const say = (socket, step) => {
    socket.write(`${relay.replies[step] ?? GOOD[step] ?? '500 what?'}\r\n`);
    return !relay.replies[step]?.startsWith('5');
  };
  async function converse(socket) {
    const reader = readline.createInterface({ input: socket }).on('error', () => reader.close());
    const lines = reader[Symbol.asyncIterator]();
    const next = async () => (await lines.next()).value;
    for (let line; (line = await next()) !== undefined;) {
      relay.commands.push(line);
      const [verb] = line.split(' ');
      for (const prompt of verb === 'AUTH' ? ['VXNlcm5hbWU6', 'UGFzc3dvcmQ6'] : []) {
        socket.write(`334 ${prompt}\r\n`);
        await next();
      }
      const isGood = say(socket, verb);
      if (verb === 'STARTTLS' && isGood) {
        reader.close();
        return converse(new tls.TLSSocket(socket, { isServer: true, ...keys }));
      }
      if (verb === 'DATA' && isGood) {
        while (!['.', undefined].includes(await next()));
        say(socket, 'end');
      }
    }
  }
  const server = net.createServer((socket) => {
    socket.on('error', () => {}); // the client hangs up after a refusal
    say(socket, 'greeting');
    converse(socket).catch(() => {});
  });
  await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve));
  t.after(() => server.close());
  const login = path.join(directory, 'scripted.login');
  fs.writeFileSync(login, `${SENDER}:secret\n`, { mode: 0o600 });
  const url = `smtp://127.0.0.1:${server.address().port}`;
  relay.options = ['--relay', url, '--relay-ca', files.certificate, '--relay-login', login];
  return relay;
}

function addKey(team, member) {
  const { publicKey: key, privateKey } = keyOf(randomBytes(32));
  const parts = [
    Buffer.from('conclave member.add-key v1\n'),
    team.cluster,
    key,
    Buffer.from(member),
  ];
  const proof = sign(null, Buffer.concat(parts), privateKey);
  return team.submit(member, 'member.add-key', { key, proof });
}

test('delivery of mails', async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const site = cluster.webUrl();
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  await team.admit('ada', { kind: 'person' });
  const ask = (...words) => askMailer(site, team, ...words);
  const scripted = await scriptedRelay(t, cluster.directory);
  const relay = await startMail(t, cluster);
  const reports = (pattern) => until(`the report ${pattern}`, () => pattern.test(relay.log()));
  const invite = (id, address, ...more) =>
    cluster.conclave([
      'invite',
      '--name',
      id,
      '--id',
      id,
      '--mail',
      address,
      '--site',
      site,
      ...more,
    ]);
  const testMail = (from, to) =>
    run(path.join(binaryDirectory, 'conclave'), [
      'notify',
      '--test-mail',
      to,
      '--from',
      from,
      ...scripted.options,
    ]);

  await t.test('a test mail logs in by password, and has ASCII in its envelope', async () => {
    const { status, error } = await testMail('vote@BÜCHER.example', 'ada@пример.рф');
    assert.equal(status, 0, error);
    assert.deepEqual(scripted.commands.slice(2, 6), [
      'EHLO xn--bcher-kva.example',
      'AUTH LOGIN',
      'MAIL FROM:<vote@xn--bcher-kva.example>',
      'RCPT TO:<ada@xn--e1afmkfd.xn--p1ai>',
    ]);
    assert.match((await testMail(SENDER, 'zoë@example.org')).error, /only the part after the @/);
  });

  await t.test('the reply to each step is shown, with all its lines', async () => {
    for (const step of Object.keys(GOOD).filter((each) => each !== 'QUIT')) {
      scripted.replies = { [step]: `554-5.7.0 not at ${step}\r\n554 5.7.0 ask \x1b[1mBob` };
      const { status, error } = await testMail(SENDER, 'ada@example.org');
      assert.notEqual(status, 0);
      assert.ok(error.includes(`554-5.7.0 not at ${step} 554 5.7.0 ask ?[1mBob`), error);
    }
    scripted.replies = { EHLO: '250-relay.test\r\n250-STARTTLS\r\n250 AUTH XOAUTH2 GSSAPI' };
    assert.match((await testMail(SENDER, 'ada@example.org')).error, /for OAuth, use sendmail/);
  });

  await t.test('a fault of the sender that lasts a week loses no invitation', async () => {
    relay.replyTo = () => [550, 'relay not permitted'];
    await invite('mira', 'mira@example.org');
    await reports(/deferred a mail to mira with 550 relay not permitted/);
    await cluster.local('down');
    const file = path.join(cluster.data, 'mailer/mailbox/mira.json');
    const box = JSON.parse(fs.readFileSync(file, 'utf8'));
    Object.assign(
      box.letters.find(({ key }) => key === 'invitation'),
      { since: Date.now() - 7 * DAY_MS, at: Date.now() + DAY_MS, attempts: 24 },
    );
    fs.writeFileSync(file, JSON.stringify(box));
    const before = relay.attempts.length;
    await cluster.local('up');
    await until('another attempt', () => relay.attempts.length > before);

    relay.replyTo = (address) => (address === 'mira@example.org' ? [421, 'closing'] : 250);
    await relay.restartMailer();
    await reports(/deferred a mail to mira with 421/);
    await invite('noor', 'noor@example.org');
    await relay.next('noor@example.org'); // one bad mail holds up no other
    relay.replyTo = () => 250;
    await relay.restartMailer();
    await relay.next('mira@example.org', /invites you/);
  });

  await t.test('all spellings of a domain are one address', async () => {
    const spellings = ['eva@BÜCHER.example', 'eva@xn--bcher-kva.example', 'Eva@bücher.example'];
    for (const [i, address] of spellings.entries())
      await invite(`eva${i}`, address, '--new', 'same-address');
    assert.match(
      (await invite('eva3', 'eva@bücher。example')).error,
      /has the address of the member/,
    );
    // smtp-server decodes the envelope's domain.
    const mail = await relay.next('eva@bücher.example');
    assert.equal(mail.header('To'), 'eva@xn--bcher-kva.example');
    const { items } = await ask('chair', 'addresses', { ids: ['eva0', 'eva1', 'eva2'] });
    assert.deepEqual(
      items.map(({ address }) => address),
      spellings,
    );
    assert.match((await invite('zoe', 'zoë@example.org')).error, /only the part after the @/);
    assert.match(
      (await ask('ada', 'change', { address: 'zoë@example.org' })).detail,
      /only the part after the @/,
    );
  });

  await t.test('notify sends by a relay too, and keeps what it could not send', async () => {
    const questions = [{ id: 'q', title: 'Tea?', policy: 'simple-majority' }];
    await team.submit('chair', 'poll.open', {
      id: 'tea',
      title: 'Tea',
      open_for_ms: DAY_MS * 3,
      questions,
    });
    const config = path.join(cluster.directory, 'notify.ini');
    fs.writeFileSync(
      config,
      `[*]\nfrom = ${SENDER}\n[ada]\nmail = a@example.org\n[chair]\nmail = c@example.org\n`,
    );
    const notify = (state, ...options) =>
      cluster.conclave(['notify', '--state', path.join(cluster.directory, state), ...options]);
    const options = [
      '--config',
      config,
      '--relay',
      relay.url,
      '--relay-ca',
      relay.files.certificate,
    ];

    relay.replyTo = (address) => (address === 'a@example.org' ? [550, '5.1.1 unknown'] : 250);
    assert.notEqual((await notify('one', ...options, '--once')).status, 0);
    await relay.next('c@example.org', /^Conclave: /);
    assert.match((await notify('one', '--undelivered')).out, /ada .*550 5\.1\.1 unknown/);
    relay.replyTo = () => 250;
    assert.equal((await notify('one', ...options, '--resend')).status, 0);
    await relay.next('a@example.org', /^Conclave: /);

    await relay.close();
    assert.match((await notify('two', ...options, '--once')).error, /the relay takes no mail/);
    const { out } = await notify('two', '--undelivered');
    assert.equal(out.match(/waits for its next attempt/g).length, 2);
    await relay.listen();
  });

  const file = path.join(cluster.data, 'mailer/mailbox/ben.json');
  const box = () => JSON.parse(fs.readFileSync(file, 'utf8'));
  const waiting = (kind) => box().letters.filter((letter) => letter.kind === kind);
  async function ageLetters(days) {
    await cluster.local('down');
    const aged = box();
    for (const letter of aged.letters) {
      letter.since -= days * DAY_MS;
      letter.at -= days * DAY_MS;
    }
    fs.writeFileSync(file, JSON.stringify(aged));
    await cluster.local('up');
  }
  const haveFailed = (kind, count) =>
    until(
      `${count} failed letters of the kind ${kind}`,
      () => waiting(kind).filter(({ attempts }) => attempts > 0).length === count,
    );

  await t.test('a fault that lasts for months loses no news and no warning', async () => {
    await team.admit('ben', { kind: 'person' }); // he is on the roll of no earlier poll
    await subscribe(site, team, relay, 'ben');
    relay.replyTo = () => [550, 'relay not permitted'];
    for (const id of ['jam', 'oat']) {
      const terms = ['--title', id, '--for', '3d', '--question', 'q,title=More?'];
      await cluster.json(['poll', 'open', id, ...terms]);
      await addKey(team, 'ben');
    }
    await haveFailed('news', 2);
    await haveFailed('warning', 2);

    await ageLetters(31);
    await haveFailed('news', 0);
    await ask('ben', 'change', { choices: { digest: 'off' } });
    relay.replyTo = () => 250;
    await relay.restartMailer();
    const { text } = await relay.next('ben@example.org', /^What is new/);
    for (const id of ['jam', 'oat']) assert.ok(text.includes(`/polls/${id}`), text);
    await until('both warnings', () => relay.all('ben@example.org', /^A new device/).length >= 2);
  });

  await t.test('an old warning to a former address ends only once the relay works', async () => {
    relay.replyTo = (address) => (address === 'ben@example.org' ? [550, 'not permitted'] : 250);
    await subscribe(site, team, relay, 'ben', 'ben@example.net');
    await haveFailed('warning', 1);
    await ageLetters(31);
    await until('another failure', () => waiting('warning')[0].at > Date.now());
    await invite('omar', 'omar@example.org');
    await reports(/refused a mail to ben with 550 not permitted/);
    await haveFailed('warning', 0);
  });
});
