// The mailers of three hosts: they follow the assembly's settings, copy the mailboxes, and take over from each other.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import test from 'node:test';
import { Relay, SENDER } from './support/mail.mjs';
import { Assembly, LOGIN, steps } from './support/mailers.mjs';

const ACTIVE = 'is active';
const STANDBY = 'stands by';
const BEHIND = 'waits for the other mailers';
const IDLE = 'waits until the assembly has mail';
const ALL = [1, 2, 3];

const stopToken = (mail) =>
  new URL(mail.header('List-Unsubscribe').slice(1, -1)).searchParams.get('token');

test('three hosts share their mail', async (t) => {
  const assembly = await Assembly.found(t);
  const { hosts, relay } = assembly;
  const step = steps(t);
  const ask = (...words) => assembly.ask(...words);
  const exists = async (n) => (await assembly.send(n, 'mail')).mailer;
  const ids = (address, subject) =>
    new Set(relay.all(address, subject).map((mail) => mail.header('Message-ID')));
  const settled = (member, at = ALL) =>
    assembly.copies(
      at,
      member,
      `the mails to ${member} are sent`,
      ({ letters }) => !letters.some(({ kind }) => kind === 'news'),
    );
  for (const id of ['ada', 'bob', 'eva']) await assembly.admit(id);

  await step('without mail, the mailers idle and every gateway says so', async () => {
    for (const n of [1, 3]) assembly.startMailer(n);
    await hosts.until('the mailers listen', () =>
      [1, 3].every((n) => assembly.log(n).includes('listens')),
    );
    for (const n of ALL) {
      assert.equal(await exists(n), false);
      assert.equal((await ask(n, 'ada', 'settings')).code, 'not_found');
    }
  });

  await step('a mailer with options of its own serves all gateways', async () => {
    fs.writeFileSync(hosts.file('login'), LOGIN, { mode: 0o600 });
    assembly.startMailer(2, [
      ...relay.options,
      '--relay-login',
      hosts.file('login'),
      '--site',
      'https://vote.example.org',
    ]);
    await hosts.until('all gateways find it', async () =>
      (await Promise.all(ALL.map(exists))).every(Boolean),
    );
    assert.deepEqual(await ask(3, null, 'confirm', { token: await assembly.askFor(1, 'ada') }), {
      address: 'ada@example.org',
    });
    await assembly.openPoll('first');
    await relay.next('ada@example.org', /^Please vote: first/);
    await assembly.stopMailer(2);
  });

  await step("one command gives all hosts the login, and that mailer's addresses", async () => {
    assembly.startMailer(2);
    await assembly.setUpMail(3);
    await assembly.roles({ 1: ACTIVE, 2: STANDBY, 3: STANDBY });
    await assembly.copies(
      ALL,
      'ada',
      'all have the old address',
      ({ address }) => address === 'ada@example.org',
    );
    await assembly.copies(
      ALL,
      'alice',
      "all have the officer's address",
      ({ address }) => address === 'alice@example.org',
    );
    assert.equal((await relay.next('alice@example.org', /^Please vote: first/)).user, 'vote');
    for (const n of ALL) {
      assert.equal(assembly.stored(n, 'relay').login, LOGIN);
      assert.equal(fs.statSync(assembly.state(n, 'relay.json')).mode & 0o777, 0o600);
    }
    assert.equal(assembly.stored(3, 'first'), null);
  });

  await step('the off-site setting is copied, and any host saves a private part', async () => {
    fs.writeFileSync(hosts.file('offsite'), '{"given":1}');
    fs.renameSync(hosts.file('offsite'), assembly.state(2, 'offsite.json'));
    await hosts.until('all have it', () => ALL.every((n) => assembly.stored(n, 'offsite')));
    const save = ['backup', 'save', '--incremental', hosts.file('parts')];
    assert.ok((await hosts.json(save, { environment: hosts.backupVariables(3) })).private);
  });

  await step('a restart is no takeover', async () => {
    const takeovers = () => assembly.log(2).split(ACTIVE).length;
    const before = takeovers();
    await assembly.stopMailer(1);
    assembly.startMailer(1);
    assert.equal((await ask(2, 'ada', 'settings')).address, 'ada@example.org');
    assert.equal(takeovers(), before);
  });

  let secret;
  await step("the loss of the active mailer's host loses nothing", async () => {
    await assembly.openPoll('tea');
    const unsubscribe = stopToken(await relay.next('ada@example.org', /^Please vote: tea/));
    await relay.next('alice@example.org', /^Please vote: tea/);
    const confirm = await assembly.askFor(2, 'eva');
    await settled('ada');
    await settled('alice');
    const late = await assembly.askFor(3, 'bob');

    await relay.close();
    secret = await assembly.invite(2, 'ida');
    const signed = assembly.sign('ada', 'settings', '{}');
    assert.equal(
      (await assembly.send(2, 'mail/settings', '{}', signed)).address,
      'ada@example.org',
    );
    assert.deepEqual(await ask(3, null, 'confirm', { token: late }), {
      address: 'bob@example.org',
    });
    await assembly.switchOff(1);
    assert.ok(
      [2, 3].some((n) => assembly.stored(n, 'mailbox/bob').address === 'bob@example.org'),
      'it was copied before it was acknowledged',
    );
    await relay.listen();

    await hosts.json(['poll', 'close', 'tea', '--yes']);
    assert.equal(await exists(3), true);
    await assembly.roles({ 2: ACTIVE, 3: STANDBY });
    await relay.next('ada@example.org', /Result.*tea/);
    assert.equal((await assembly.send(3, 'mail/settings', '{}', signed)).code, 'nonce_reused');
    assert.deepEqual(await ask(3, null, 'confirm', { token: confirm }), {
      address: 'eva@example.org',
    });
    await assembly.openPoll('milk');
    for (const id of ['alice', 'ada', 'bob', 'eva'])
      await relay.next(`${id}@example.org`, /^Please vote: milk/);
    assert.deepEqual(
      await assembly.send(3, `mail/unsubscribe?token=${unsubscribe}`, 'List-Unsubscribe=One-Click'),
      {},
    );
    assert.deepEqual(
      [
        relay.all('ada@example.org', /^Please vote: first/).length,
        relay.all('ada@example.org', /^Please vote: tea/).length,
      ],
      [1, 1],
    );
    assert.deepEqual(
      [relay.all('ida@example.org'), assembly.has(2, secret), assembly.has(3, secret)],
      [[], false, false],
    );
  });

  await step('the host returns, catches up, and sends its invitation', async () => {
    await hosts.json(['member', 'update', 'eva', '--status', 'retired']);
    await assembly.copies([2, 3], 'eva', 'the address is deleted', ({ address }) => !address);
    assembly.switchOn(1);
    await assembly.roles({ 1: ACTIVE, 2: STANDBY, 3: STANDBY });
    assert.ok((await relay.next('ida@example.org', /invites you/)).text.includes(secret));
    assert.equal((await ask(1, 'ada', 'settings')).choices.votes, 'off');
    await assembly.openPoll('salt');
    await relay.next('bob@example.org', /^Please vote: salt/);
    assert.deepEqual(
      ALL.map((n) => assembly.has(n, 'eva@example.org')),
      [false, false, false],
    );
    assert.deepEqual(
      [
        relay.all('bob@example.org', /^Please vote: milk/).length,
        relay.all('ada@example.org', /^Please vote: salt/).length,
      ],
      [1, 0],
    );
  });

  await step('the mailer of a host whose node is down gives way', async () => {
    await hosts.stop(1, ['node']);
    await assembly.roles({ 1: BEHIND, 2: ACTIVE });
    const { items } = await ask(3, 'alice', 'owners', { addresses: ['Bob@example.org'] });
    assert.deepEqual(items, [['bob']]);
    for (const n of ALL) assert.equal((await ask(n, 'bob', 'settings')).address, 'bob@example.org');
    hosts.start(1, ['node']);
    await assembly.roles({ 1: ACTIVE, 2: STANDBY });
  });

  await step('a host that was frozen catches up before it sends', async () => {
    const signal = (name) =>
      ['node', 'mail'].forEach((part) => hosts.programs.get(`1 ${part}`).child.kill(name));
    signal('SIGSTOP');
    await ask(3, 'bob', 'change', { choices: { results: 'off' } });
    await hosts.json(['poll', 'close', 'salt', '--yes', '--endpoint', hosts.endpoint(2)]);
    await relay.next('alice@example.org', /Result.*salt/);
    await settled('alice', [2, 3]);
    signal('SIGCONT');
    await assembly.roles({ 2: STANDBY, 1: ACTIVE });
    await assembly.openPoll('corn');
    for (const id of ['alice', 'bob']) await relay.next(`${id}@example.org`, /^Please vote: corn/);
    assert.deepEqual(
      ['alice', 'bob'].map((id) => ids(`${id}@example.org`, /Result.*salt/).size),
      [1, 0],
    );
  });

  await step('what two mailers did without each other is merged', async () => {
    const confirm = await assembly.askFor(1, 'bob', 'robert@example.org');
    await settled('bob');
    await settled('alice');
    for (const n of [2, 3]) await assembly.stopMailer(n);
    await assembly.openPoll('rice');
    await relay.next('alice@example.org', /^Please vote: rice/);
    await ask(1, null, 'confirm', { token: confirm });
    await ask(1, 'ada', 'change', { address: null });
    await assembly.stopMailer(1);

    assembly.startMailer(2);
    await assembly.roles({ 2: ACTIVE });
    await relay.next('alice@example.org', /^Please vote: rice/);
    await ask(2, 'bob', 'change', { language: 'de' });
    await ask(2, 'ada', 'change', { choices: { results: 'now' } });
    await relay.close();
    secret = await assembly.invite(2, 'joe');

    for (const n of [1, 3]) assembly.startMailer(n);
    await assembly.roles({ 1: ACTIVE, 2: STANDBY, 3: STANDBY });
    await assembly.copies(
      ALL,
      'bob',
      'both changes are kept',
      ({ address, language }) => address === 'robert@example.org' && language === 'de',
    );
    await assembly.copies(
      ALL,
      'ada',
      'the address stays deleted',
      ({ address, choices }) => !address && choices.results === 'now',
    );
    assert.equal(
      ids('alice@example.org', /^Please vote: rice/).size,
      1,
      'a repeated mail has the same id',
    );
  });

  await step('a mailer that stands by sends the invitations whose links it has', async () => {
    await relay.listen();
    assert.ok((await relay.next('joe@example.org', /invites you/)).text.includes(secret));
    assert.deepEqual(
      ALL.map((n) => assembly.has(n, secret)),
      [false, true, false],
    );
  });

  await step(
    'a record that is larger than a call is copied, and an empty disk deletes nothing',
    async () => {
      for (const n of [1, 3]) await assembly.stopMailer(n);
      hosts.lose(1, 'mail/state');
      const limits = assembly.stored(3, 'limits');
      for (let i = 0; i < 9000; i++)
        limits[`blocked invitation ${randomBytes(16).toString('hex')}`] = [
          Date.now() + 86_400_000,
          1,
        ];
      fs.writeFileSync(assembly.state(3, 'limits.json'), JSON.stringify(limits));
      for (const n of [1, 3]) assembly.startMailer(n);
      await hosts.until('the limits are copied', () =>
        Object.keys(limits).every(
          (key, i, all) => i < all.length - 1 || assembly.stored(1, 'limits')?.[key],
        ),
      );
      await assembly.roles({ 1: ACTIVE, 2: STANDBY, 3: STANDBY });
      assert.equal((await ask(1, 'bob', 'settings')).address, 'robert@example.org');
    },
  );

  await step('another relay does not get the login', async () => {
    const other = await Relay.start(t, hosts.directory, { tls: 'smtps', login: LOGIN });
    await assembly.stopMailer(1);
    assembly.startMailer(1, ['--follow-settings', '--relay-ca', other.files.certificate]);
    await hosts.json(['cluster', 'describe', '--mail-relay', other.url, '--mail-from', SENDER]);
    await hosts.until(
      'the mailer follows',
      () => assembly.stored(1, 'assembly').mail_relay === other.url,
    );
    await assembly.openPoll('oil');
    await hosts.until('the relay refuses', () => / 530 /.test(assembly.log(1)));
    assert.deepEqual(other.mails, []);
    await assembly.stopMailer(1);
    assembly.startMailer(1);
    await hosts.json(['cluster', 'describe', '--mail-relay', relay.url]);
    await relay.next('alice@example.org', /^Please vote: oil/);
  });

  await step('a host that was removed sends nothing', async () => {
    await assembly.join(4);
    assembly.startMailer(4);
    await assembly.roles({ 4: STANDBY });
    assert.equal(assembly.stored(4, 'mailbox/bob').address, 'robert@example.org');
    await hosts.json(['cluster', 'remove', '1']);
    await assembly.roles({ 2: ACTIVE });
    await hosts.stop(1, ['mail']); // it may have ended by itself, because the nodes refuse its key
    assembly.startMailer(1);
    await hosts.until(
      'it knows that it has no node',
      () => assembly.stored(1, 'assembly').own === 0,
    );
    await assembly.roles({ 1: BEHIND });
    await assembly.switchOff(1);
  });

  await step('mail can be turned off', async () => {
    await hosts.json(['cluster', 'describe', '--mail-relay', '']);
    await assembly.roles({ 2: IDLE, 3: IDLE, 4: IDLE });
    assert.equal(await exists(3), false);
  });
});

test('a restored assembly keeps the addresses of a host that has survived', async (t) => {
  const assembly = await Assembly.found(t);
  const { hosts, relay } = assembly;
  for (const n of ALL) assembly.startMailer(n);
  await assembly.setUpMail(1);
  await assembly.openPoll('before');
  await relay.next('alice@example.org', /^Please vote: before/);
  await hosts.until('host 3 has a place in the events', () => assembly.stored(3, 'place'));
  await hosts.json(['backup', 'save', hosts.file('hive.backup')]);
  for (const n of ALL) await assembly.switchOff(n);
  hosts.lose(3, 'node/data');
  await hosts.json([
    'host',
    'found',
    '--name',
    'hive',
    '--restore',
    hosts.file('hive.backup'),
    '--dir',
    hosts.of(3),
  ]);
  assembly.switchOn(3);
  await assembly.openPoll('after');
  await relay.next('alice@example.org', /^Please vote: after/);
});
