// The mailers of three hosts tell the holders of the power `nodes` when a trouble begins and when it ends.
import assert from 'node:assert/strict';
import test from 'node:test';
import { Assembly, PARTS, steps } from './support/mailers.mjs';

const ALICE = 'alice@example.org';
const ALL = [1, 2, 3];

test('alarms', async (t) => {
  const assembly = await Assembly.found(t, '--alarm-after', '15');
  const { hosts, relay } = assembly;
  const step = steps(t);
  const told = (box) =>
    Object.keys(box)
      .filter((field) => field.startsWith('alarm '))
      .sort()
      .join();
  const subjects = () =>
    relay.all(ALICE, /^(Alert|Resolved) at hive: /).map(({ subject }) => subject.split(' ')[0]);
  const knows = (at, fields) =>
    assembly.copies(at, 'alice', `alice knows of "${fields}"`, (box) => told(box) === fields);
  for (const n of ALL) assembly.startMailer(n);
  await assembly.setUpMail(1);
  await assembly.admit('ada', '--role', 'chair');
  await assembly.admit('bob');
  await assembly.subscribe(2, 'ada', 'ada@example.org', { language: 'de' });
  await assembly.subscribe(2, 'bob');
  await assembly.copies(ALL, 'alice', 'the officer has an address', ({ address }) => address);
  assert.deepEqual(
    await assembly.send(
      2,
      `mail/unsubscribe?token=${assembly.stored(1, 'mailbox/alice').token}`,
      '',
    ),
    {},
  );

  await step('the host of the active mailer dies', async () => {
    await assembly.switchOff(1);
    const mail = await relay.next(ALICE, /^Alert at hive: .*node 1/i);
    assert.equal(mail.header('List-Unsubscribe'), undefined);
    await relay.next('ada@example.org', /^Störung bei hive: /);
    await knows([2, 3], 'alarm node/1');
  });

  await step('it returns, takes over, and mails the end', async () => {
    assembly.switchOn(1);
    await relay.next(ALICE, /^Resolved at hive: .*node 1/i);
    await knows(ALL, '');
    assert.deepEqual(subjects(), ['Alert', 'Resolved']);
  });

  await step('a mailer that starts without its node and without a quorum still mails', async () => {
    for (const n of ALL) await assembly.switchOff(n);
    assembly.startMailer(3);
    await relay.next(ALICE, /^Alert at hive: /);
    await knows([3], 'alarm quorum');
    hosts.start(3, PARTS);
    for (const n of [1, 2]) assembly.switchOn(n);
    await relay.next(ALICE, /^Resolved at hive: /);
    await knows(ALL, '');
  });

  await step('troubles that begin together share a mail', async () => {
    const before = subjects().length;
    await Promise.all([1, 2].map((n) => assembly.switchOff(n)));
    const { text } = await relay.next(ALICE, /^Alert at hive: /);
    assert.match(text, /node 1[^]*node 2/i);
    await knows([3], 'alarm node/1,alarm node/2,alarm quorum');
    for (const n of [1, 2]) assembly.switchOn(n);
    await knows(ALL, '');
    assert.deepEqual(
      subjects()
        .slice(before)
        .filter((word) => word === 'Alert').length,
      1,
    );
  });

  await step("stuck mail is reported with the relay's words", async () => {
    relay.replyTo = () => [554, '5.7.1 Sender is blocked'];
    await assembly.openPoll('tea');
    await hosts.until('the trouble is shown', async () =>
      /Sender is blocked/.test((await hosts.conclave(['todo'])).out),
    );
    assert.deepEqual(relay.all('bob@example.org', /hive: /), []);
  });
});

test('an odd address that a member has typed is no trouble', async (t) => {
  const assembly = await Assembly.found(t, '--alarm-after', '1');
  const { hosts, relay } = assembly;
  const odd = 'bob@odd.example.org';
  relay.replyTo = (address) => (address === odd ? [554, '5.7.1 Access denied'] : 250);
  assembly.startMailer(1);
  await assembly.setUpMail(1);
  await assembly.admit('bob');
  await assembly.roles({ 1: 'is active' });
  assert.equal((await assembly.ask(1, 'bob', 'change', { address: odd })).pending, odd);
  const attempts = () => relay.attempts.filter((address) => address === odd).length;
  await hosts.until('it was tried three times', () => attempts() >= 3);
  assert.deepEqual(
    relay.all(ALICE).filter(({ text }) => /mail is stuck/i.test(text)),
    [],
  );
  assert.doesNotMatch((await hosts.conclave(['todo'])).out, /Access denied/);
});

test('a trouble that comes and goes is mailed three times a day', async (t) => {
  const assembly = await Assembly.found(t, '--alarm-after', '1');
  const { hosts, relay } = assembly;
  const count = (pattern) => relay.all(ALICE).filter(({ text }) => pattern.test(text)).length;
  const ends = () => count(/This is over: node 3 /);
  assembly.startMailer(1);
  await assembly.setUpMail(1);
  for (const round of [1, 2, 3]) {
    await hosts.stop(3, ['node']);
    await hosts.until('the beginning is mailed', () => count(/^Node 3 /m) === round);
    hosts.start(3, ['node']);
    if (round < 3) await hosts.until('the end is mailed', () => ends() === round);
  }
  await hosts.voters(ALL);
  await hosts.stop(2, ['node']);
  await hosts.until('another trouble is still mailed', () => count(/^Node 2 /m) === 1);
  hosts.start(2, ['node']);
  await hosts.until('and so is its end', () => count(/This is over: node 2 /) === 1);
  assert.equal(ends(), 2);
});

test("the operator's address gets the alarms, and nothing else", async (t) => {
  const assembly = await Assembly.found(t, '--alarm-after', '1');
  const { hosts, relay } = assembly;
  const operator = 'root@example.org';
  const setAddress = (address) =>
    hosts.json(['host', 'mail', '--dir', hosts.of(2), ...relay.options, '--mail', address]);
  const isStored = (address) =>
    assembly.copies(
      [1, 2],
      '#operator',
      `the address is ${address}`,
      (box) => box.alarms_to === address,
    );
  for (const n of [1, 2]) assembly.startMailer(n);
  await assembly.setUpMail(2);
  await setAddress(operator);
  await isStored(operator);

  await assembly.openPoll('tea');
  await hosts.stop(3, ['node']);
  const { text } = await relay.next(operator, /^Alert at hive: /);
  assert.match(text, /conclave host mail --mail/);
  hosts.start(3, ['node']);
  await relay.next(operator, /^Resolved at hive: /);
  const others = relay
    .all(operator)
    .filter(({ subject }) => !/^(Alert|Resolved)|test/i.test(subject));
  assert.deepEqual(others, []);

  await setAddress('none');
  await isStored(undefined);
});
