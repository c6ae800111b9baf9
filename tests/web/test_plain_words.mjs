// Checks that the pages of a group with a constitution use a member's words, and offer only what its rules allow.
import assert from 'node:assert/strict';
import test from 'node:test';
import { launch } from './support/browser.mjs';
import { assertPlainMail, jargonIn, jargonOn } from './support/plain_words.mjs';

test('the search finds seeded jargon, and nothing else', async (t) => {
  for (const seed of ['9f86d081884c7d65', 'ed25519:AAAA', 'm-0123456789ab', 'v-7k2m9xq4', 'P-001', 'election.board.1', '[T-vote/T]', 'spring-2027-03-01',
    'member.revoke', 'conclave todo', '--unread', 'open_for', 'yes >= 2', '$member', '`nodes`', 'the cluster', 'Tracks', 'an effect', '{name}']) {
    assert.notDeepEqual(jargonIn(`See ${seed} here.`), [], seed);
  }
  assertPlainMail({ subject: 'Conclave: it takes effect on 2027-03-01', text: 'Ask a member. Write to a_b@example.org\nhttps://example.org/polls/P-001-vote' });
  assert.throws(() => assertPlainMail({ subject: 'P-001', text: 'a track' }), /an id, P-001.*\n.*jargon, track/);
  const page = await (await launch(t)).newPage();
  await page.setContent('<h1>P-001</h1><p hidden>P-002</p><details open><summary>P-003</summary>P-004</details><select><option>P-005</select><input value=P-006>');
  assert.deepEqual((await jargonOn(page)).map((line) => /P-\d+/.exec(line)[0]), ['P-001', 'P-003', 'P-005', 'P-006']);
});
