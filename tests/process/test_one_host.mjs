// One host of `conclave host found` has sealed and secret polls. Its only trustee gives way to three when hosts join.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { askAgent, call } from '../mcp/support/ask.mjs';
import { run, sourceDirectory } from './support/cluster.mjs';
import { Hosts } from './support/hosts.mjs';

const PARTS = ['node', 'trustee'];
const VOTERS = ['alice', 'ada', 'bob'];
const YES_NO = ['--question', 'q,title=Shall we?'];
const RANKING = [
  '--question',
  'q,policy=ranked,title=Which?',
  '--option',
  'fox',
  '--option',
  'owl',
];

// Founds a host with three voters. Returns it, its token, and functions that act on it.
async function found(t) {
  const hosts = await Hosts.open(t);
  const { token, invitation } = await hosts.found(1);
  hosts.start(1, PARTS);
  await hosts.json(['join'], { input: invitation });
  for (const as of VOTERS.slice(1))
    await hosts.json([
      'member',
      'admit',
      as,
      '--public-key',
      (await hosts.json(['key', 'new', as], { as })).public_key,
    ]);

  const text = async (args, options) => {
    const { status, out, error } = await hosts.conclave(args, options);
    assert.equal(status, 0, error);
    return out.replace(/\s+/g, ' ');
  };
  const named = async () =>
    (await hosts.json(['trustee', 'list'])).trustees.filter((trustee) => trustee.named).length;
  const open = async (id, ...more) => {
    await hosts.json(['poll', 'open', id, '--title', id, '--for', '1h', ...more]);
    await hosts.until(
      'the poll has its key',
      async () => (await hosts.json(['poll', 'show', id])).hidden.phase === 'open',
    );
  };
  const decide = async (id, answers) => {
    const { trustees } = (await hosts.json(['poll', 'show', id])).hidden;
    // Voters are asked about a change of the trustees, so each list gets its own memory.
    const environment = { XDG_DATA_HOME: hosts.file(`data${trustees.length}`) };
    for (const [i, as] of VOTERS.entries())
      await hosts.json(['vote', id, answers[i]], { as, environment });
    await hosts.json(['poll', 'close', id, '--yes']);
    await hosts.until(
      'the poll is decided',
      async () => (await hosts.json(['poll', 'show', id])).state === 'closed',
    );
    return (await hosts.json(['tally', id])).questions[0];
  };
  const counts = async (id) => {
    const { yes, no } = await decide(id, ['q=yes', 'q=no', 'q=yes']);
    assert.deepEqual([yes[0], no[0]], ['2', '1']);
  };
  const verify = async () => {
    await hosts.json(['export', '--out', hosts.file('log.jsonl')]);
    await hosts.json(['verify', '--export', hosts.file('log.jsonl')]);
  };
  return { hosts, token, text, named, open, decide, counts, verify };
}

test('one host has sealed and secret polls, and three have three trustees', async (t) => {
  const { hosts, token, text, named, open, decide, counts, verify } = await found(t);
  await hosts.until('the trustee is named', async () => (await named()) === 1);

  await t.test('voters are told who could read their ballots', async () => {
    await open('sealed', '--sealed', ...YES_NO);
    await open('secret', '--secret', ...YES_NO);
    const who = /whoever controls the server with the only trustee could read it/;
    assert.match(await text(['poll', 'show', 'sealed']), who);
    assert.match(await text(['poll', 'show', 'secret']), who);
    const { out } = await askAgent(
      { endpoints: () => hosts.endpoint(1), directory: hosts.directory },
      hosts.file('ada.key'),
      [call('poll_get', { id: 'secret' })],
      { environment: { CONCLAVE_CA: hosts.of(1, 'web/ca.pem') } },
    );
    assert.match(out, who);
  });

  await t.test('the only trustee opens them, and Belenios accepts its counts', async () => {
    await counts('sealed');
    await counts('secret');
    await open('ranking', '--secret', ...RANKING);
    assert.deepEqual(
      (await decide('ranking', ['q=owl,fox', 'q=fox,owl', 'q=owl'])).result.winners,
      ['owl'],
    );
    for (const id of ['secret', 'ranking']) {
      await hosts.json(['export', '--belenios', id, hosts.file(id)]);
      const { status, error } = await run(path.join(sourceDirectory, 'tools/check-belenios'), [
        hosts.file(id),
      ]);
      assert.equal(status, 0, error);
    }
  });

  await t.test('members are told of new settings in plain words', async () => {
    assert.equal((await hosts.json(['notice', 'list'])).items.length, 0);
    await hosts.refused(
      ['cluster', 'describe', '--mail-relay', 'smtps://ada:hunter2@example.org:465'],
      /cannot have a login/,
    );
    await hosts.json([
      'cluster',
      'describe',
      '--mail-relay',
      'sendmail',
      '--mail-from',
      'vote@bücher.example',
    ]);
    assert.match(
      await text(['notice', 'list'], { as: 'ada' }),
      /alice has the group's mails sent through “sendmail” and sets the sender of mails to “vote@xn--bcher-kva.example”/,
    );
    assert.match(
      await text(['cluster', 'show']),
      /mail relay sendmail mail sender vote@xn--bcher-kva.example/,
    );
  });

  await t.test(
    'hosts that join bring their trustees, and a removed one takes it along',
    async () => {
      await open('early', '--secret', ...YES_NO);
      await hosts.join(2, token);
      hosts.start(2, PARTS);
      await hosts.until('two trustees are named', async () => (await named()) === 2);
      await open('two', '--secret', ...YES_NO);
      assert.match(
        await text(['poll', 'show', 'two']),
        /2 of the 2 trustees together could read it/,
      );
      await counts('two');
      await hosts.join(3, token);
      hosts.start(3, PARTS);
      await hosts.voters([1, 2, 3]);
      await hosts.until('three trustees are named', async () => (await named()) === 3);
      await counts('early');
      await hosts.json(['cluster', 'remove', '3', '--force']);
      await hosts.stop(3);
      assert.equal(await named(), 2);
    },
  );

  await t.test('the auditor accepts all of it', verify);
});

test('one host adopts a template with secret elections', async (t) => {
  const { hosts, text, named, open, counts, verify } = await found(t);
  const file = hosts.file('rules.yaml');
  await text(['constitution', 'new', file, '--template', 'steering-council']);
  fs.writeFileSync(
    file,
    fs
      .readFileSync(file, 'utf8')
      .replace('election: {method', 'election: {hidden: secret, method')
      .replace('pause: true, initial: []', `pause: true, initial: [${VOTERS}]`)
      .replaceAll('initial: []', 'initial: [alice]'),
  );
  await hosts.until('the trustee is named', async () => (await named()) === 1);
  assert.match(
    await text(['constitution', 'plan', file]),
    /The only trustee could read sealed and secret ballots/,
  );
  await hosts.json(['constitution', 'apply', file, '--yes']);
  await open('straw', '--secret', '--question', 'q,policy=two-thirds,title=Shall we?');
  await counts('straw');
  await verify();
});
