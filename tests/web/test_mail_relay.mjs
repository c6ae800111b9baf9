// The mailer with relays that need TLS or a login, refuse mails, or are down.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Cluster, until } from '../process/support/cluster.mjs';
import { askMailer, Relay, SENDER, startMail, subscribe } from './support/mail.mjs';
import { Team } from './support/world.mjs';

const DAY_MS = 86_400_000;

test('the mailer and its relay', async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const site = cluster.webUrl();
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  const ask = (...words) => askMailer(site, team, ...words);
  for (const id of ['ada', 'bob', 'eva']) await team.admit(id, { kind: 'person' });
  const relay = await startMail(t, cluster);
  const reports = (pattern) => until(`the report ${pattern}`, () => pattern.test(relay.log()));
  const openPoll = (id, title) => team.submit('chair', 'poll.open', { id, title, open_for_ms: 3 * DAY_MS, questions: [{ id: 'q', title, policy: 'simple-majority' }] });

  await t.test('wrong options are refused', async () => {
    const password = path.join(cluster.directory, 'open-password');
    fs.writeFileSync(password, 'vote:secret\n');
    fs.chmodSync(password, 0o644);
    const good = { '--site': site, '--from': SENDER, '--relay': relay.url, '--listen': `127.0.0.1:${cluster.portBase + 252}`, '--state': path.join(cluster.directory, 'other') };
    for (const [wrong, message] of [[{ '--site': 'vote.example.org' }, /--site: write/], [{ '--from': 'vote' }, /--from and --reply-to/],
      [{ '--relay': site }, /--relay: write smtps/], [{ '--relay': relay.url.replace('//', '//vote:secret@') }, /without a user/],
      [{ '--relay-login': password }, /chmod 600/], [{ '--zone': 'Mars/Base' }, /--zone/], [{ '--mail': SENDER }, /does not go with --serve/]]) {
      const { status, error } = await cluster.conclave(['notify', '--serve', ...Object.entries({ ...good, ...wrong }).flat()]);
      assert.match(error, message);
      assert.equal(status, 2, error);
    }
  });

  await t.test('a mail waits until there is verified TLS and the right password', async () => {
    const plain = await Relay.start(t, cluster.directory, { tls: 'none' });
    const strict = await Relay.start(t, cluster.directory, { tls: 'smtps', login: 'vote:se:cret' });
    const misnamed = await Relay.start(t, cluster.directory, { name: 'DNS:other.invalid' });
    const loginFile = path.join(cluster.directory, 'login');
    const fails = async (pattern, ...options) => {
      await cluster.local('mail', ...options);
      await reports(pattern);
    };
    await cluster.local('mail', ...plain.options);
    await ask('chair', 'change', { address: 'chair@example.org' });
    await reports(/the relay takes no mail: .*STARTTLS/);
    await fails(/the relay takes no mail: .*certificate/, '--relay', strict.url, '--relay-ca', relay.files.certificate, '--from', SENDER);
    await fails(/the relay takes no mail: .*subject name/, ...misnamed.options);
    await fails(/the relay takes no mail/, ...strict.options);
    fs.writeFileSync(loginFile, 'vote:wrong\n', { mode: 0o600 });
    await fails(/the relay takes no mail/, ...strict.options, '--relay-login', loginFile);
    assert.deepEqual([...plain.attempts, ...misnamed.attempts, ...strict.attempts], []);
    fs.writeFileSync(loginFile, 'vote:se:cret\n');
    await cluster.local('mail', ...strict.options, '--relay-login', loginFile);
    const mail = await strict.next('chair@example.org');
    assert.deepEqual([mail.isEncrypted, mail.user], [true, 'vote']);
    await relay.restartMailer();
  });

  await t.test('a deferred mail is tried again, and officers see a refused one', async () => {
    for (const id of ['ada', 'bob', 'eva']) await subscribe(site, team, relay, id);
    const tried = (address) => relay.attempts.filter((each) => each === address).length - 1; // one was for the confirmation
    relay.replyTo = (address) => (address === 'ada@example.org' && tried(address) === 1 ? 451 : address === 'bob@example.org' ? 550 : 250);
    await openPoll('tea', 'More tea');
    await relay.next('eva@example.org', /^Please vote: More tea/);
    await relay.next('ada@example.org', /^Please vote: More tea/);
    assert.deepEqual([tried('ada@example.org'), tried('bob@example.org')], [2, 1]);
    assert.deepEqual((await ask('chair', 'addresses', { refused: true })).items, [{ id: 'bob', address: 'bob@example.org', refused: '550 no such user' }]);
    assert.equal((await ask('bob', 'settings')).refused, '550 no such user');
    assert.match(relay.log(), /the relay deferred a mail to ada with 451/);
    assert.doesNotMatch(relay.log(), /@example/, 'the log has no address');
    relay.replyTo = () => 250;
  });

  await t.test('a relay that refuses its client at RCPT loses no mail, and no address is blamed', async () => {
    relay.replyTo = (address) => (address === 'bob@example.org' ? 550 : [554, `5.7.1 <${address}>: Relay access denied`]);
    await openPoll('milk', 'More milk');
    await reports(/a mail to eva with 554/);
    assert.equal((await ask('eva', 'settings')).refused, null);
    relay.replyTo = () => 250;
    await relay.next('eva@example.org', /^Please vote: More milk/);
    assert.doesNotMatch(relay.log(), /@example/);
  });

  await t.test('mails wait for a relay that is down, and say what is true when they are sent', async () => {
    await relay.close();
    await openPoll('gone', 'Withdrawn at once');
    await reports(/the relay takes no mail/);
    await team.submit('chair', 'poll.cancel', { id: 'gone', reason: 'A mistake.' });
    await openPoll('cups', 'New cups');
    await openPoll('rude', 'An insult');
    await until('a letter about it', () => fs.readFileSync(path.join(cluster.data, 'mailer/mailbox/eva.json'), 'utf8').includes('"rude"'));
    await team.submit('chair', 'text.withhold', { digests: createHash('sha256').update('An insult').digest(), ground: 'abusive' });
    assert.equal((await ask('ada', 'settings')).address, 'ada@example.org', 'requests are answered meanwhile');
    await relay.listen();
    for (const id of ['ada', 'bob', 'eva']) {
      await relay.next(`${id}@example.org`, /^Please vote: New cups/);
      assert.deepEqual(relay.all(`${id}@example.org`, /^Please vote: Withdrawn/), []);
      await relay.next(`${id}@example.org`, /^Please vote: \[withheld #1\]$/);
    }
    assert.deepEqual(relay.mails.filter(({ subject, text }) => `${subject}${text}`.includes('insult')), []);
    await until('the refusal is forgotten', async () => (await ask('bob', 'settings')).refused === null);
  });

  await t.test('the mailer starts again with the cluster', async () => {
    await cluster.local('down');
    await cluster.local('up');
    await cluster.json(['poll', 'close', 'cups', '--yes']);
    await relay.next('ada@example.org', /^Result: New cups/);
  });
});
