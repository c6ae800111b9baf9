// Plants marks in private groups, and looks for them wherever an outsider could (support/privacy).
import assert from 'node:assert/strict';
import test from 'node:test';
import zlib from 'node:zlib';
import { protocolList } from './support/privacy/doors.mjs';
import * as former from './support/privacy/former.mjs';
import { Marks } from './support/privacy/marks.mjs';
import * as outlets from './support/privacy/outlets.mjs';
import { plantAll, plantInClub, unplanted } from './support/privacy/plant.mjs';
import { findLeaks, visitor } from './support/privacy/search.mjs';
import * as setups from './support/privacy/setups.mjs';

// The text fields of commands that need no mark.
const UNMARKED = [
  /^(genesis|node\.\w+|cluster\.[\w-]+) /, // about the servers, and the group's name, which is public
  / (on|group|day)$|^delegation\.end /, // they refer to something that exists
  // These need a vote or a stuck proposal, and are shown like the marked reasons.
  /^(group\.add|group\.elect|member\.replace-keys|proposal\.repeat) reason$/,
  / main_title$/, // needs a debate at a meeting, and is shown only with its amendment
];

const none = (leaks) => assert.equal(leaks.length, 0, `leaks:\n${leaks.join('\n')}`);

test('marks are found in encoded forms', () => {
  const marks = new Marks();
  const word = marks.make('text', 'a text');
  const bytes = Buffer.from(`${'Some words. '.repeat(4)}${word}, and more.`);
  const fold = (text, ending) => text.replace(/.{55}/g, `$&${ending}`);
  const forms = [
    bytes.toString('hex'),
    `0${bytes.toString('hex').toUpperCase()}`,
    ...[0, 1, 2].map((skipped) => `"x${bytes.subarray(skipped).toString('base64url')}"`),
    bytes.toString('base64').replace(/.{76}/, '$&\r\n'),
    fold(String(bytes), '=\r\n'),
    fold(String(bytes), '\r\n '),
    ...[zlib.gzipSync, zlib.deflateSync, zlib.zstdCompressSync].flatMap((compress) => {
      const packed = compress(
        Buffer.concat([bytes, bytes, bytes])
          .toString()
          .replaceAll(word, Buffer.from(word).toString('hex')),
      );
      return [Buffer.concat([Buffer.from('head'), packed]), packed.toString('base64')];
    }),
  ];
  for (const form of forms) {
    assert.ok(!form.includes(word));
    assert.deepEqual(marks.leaksIn([['here', form]]), ['here: a text'], String(form));
  }
});

test('a group from `conclave init`', async (t) => {
  const group = await setups.setUpByInit(t);
  await plantAll(group);
  const readers = await former.endByChair(group);
  await t.test('without a constitution', async () => {
    none([
      ...former.lateDeliveries(group, readers),
      ...(await findLeaks(group, [visitor(), ...readers])),
    ]);
  });

  const putBack = await group.remember();
  for (const template of setups.templatesOf(group)) {
    await t.test(`under the template ${template}`, async () => {
      await putBack();
      const leaver = await former.newcomer(group, 'a member who left after the adoption');
      await setups.adopt(group, template);
      await former.leave(group, leaver);
      none([
        ...former.lateDeliveries(group, [leaver]),
        ...(await findLeaks(group, [visitor(), leaver])),
      ]);
    });
  }

  await t.test('after `conclave constitution found`', async () => {
    await putBack();
    await setups.foundTeam(group);
    none(await findLeaks(group, [visitor()]));
  });

  await t.test('a visitor finds the marks once the group is public', async () => {
    await putBack();
    await group.run(group.officer, ['cluster', 'set', '--reads', 'public', '--yes']);
    const leaks = (await findLeaks(group, [visitor()])).join('\n');
    for (const door of ['GET /polls/{poll}/ballots', 'ballot.list at a node', 'GET /log/entries'])
      assert.ok(leaks.includes(`a visitor, ${door}: the id of a member`), door);
  });
});

test('a group from `conclave host found`', async (t) => {
  const group = await setups.setUpByHost(t);
  const setClock = setups.clockOf(t, group);
  await plantAll(group);
  await former.subscribeToMail(group, group.officer);
  const readers = await former.endByChair(group);
  await t.test('mails', async () => none(await outlets.searchMails(group, 'simple-majority')));
  await t.test('chats', async () => none(await outlets.searchChats(t, group, 'simple-majority')));

  readers.push(...(await former.endInClub(group, setClock)));
  await plantInClub(group, setClock);
  await t.test('every kind of text has a mark', () => {
    const fields = unplanted(group, protocolList(group, 'commands'));
    assert.deepEqual(
      fields.filter((field) => !UNMARKED.some((pattern) => pattern.test(field))),
      [],
    );
  });
  await t.test('mails in a club', async () => none(await outlets.searchMails(group, 'majority')));
  await t.test('streams and mails of former members', () =>
    none(former.lateDeliveries(group, readers)),
  );
  await t.test('doors', async () => none(await findLeaks(group, [visitor(), ...readers])));
  await t.test('the off-site store', async () => none(await outlets.searchOffsite(t, group)));
  await t.test('metrics', async () => none(await outlets.searchMetrics(group)));
  await t.test('doors after a restore', async () => {
    await setups.restore(group, outlets.OFFSITE);
    none(await findLeaks(group, [visitor(), ...readers]));
  });
  await t.test('journals', () => none(outlets.searchJournals(group, outlets.journalsOf(group))));
});
