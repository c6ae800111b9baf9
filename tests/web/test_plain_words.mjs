// Checks that the pages of a group with a constitution use a member's words, and offer only what its rules allow.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { launch, open, sees, signIn } from './support/browser.mjs';
import { BusyGroup, people } from './support/busy_group.mjs';
import { allAddresses } from './support/looks.mjs';
import { textOf } from './support/people.mjs';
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

// Returns a function that opens an address on the phone of one of `people`, adds its jargon to `found`, and returns the page.
async function visitorOf(t, { cluster, clock, team }, found) {
  const browser = await launch(t, 'chrome', { env: { ...process.env, ...clock.environment } });
  const pages = {};
  return async (who, address) => {
    if (!pages[who]) {
      pages[who] = await open(await browser.createBrowserContext(), `${cluster.webUrl()}/sign-in`, { width: 390 });
      await signIn(pages[who], cluster.webUrl(), team.keyFile(people[who]));
    }
    const page = pages[who];
    await page.goto(cluster.webUrl() + address);
    await page.waitForNetworkIdle({ idleTime: 50, concurrency: 1 }); // the stream of events stays open
    for (const line of await jargonOn(page)) found.set(line, `${who} at ${address}`);
    if (process.env.CONCLAVE_SCREENSHOTS) {
      fs.appendFileSync(path.join(process.env.CONCLAVE_SCREENSHOTS, 'texts.txt'), `\n=== ${who} at ${address}\n${await textOf(page)}`);
    }
    return page;
  };
}

for (const template of ['club', 'association']) {
  test(`a year under the template ${template}`, { timeout: 900_000 }, async (t) => {
    const group = await BusyGroup.start(t, template);
    const found = new Map();
    const visit = await visitorOf(t, group, found);
    const walk = async (who, addresses) => {
      for (const address of addresses) await visit(who, address);
    };
    const { motion, application, suspension } = await group.beginBusiness();
    const first = await group.amend('Two auditors', (file) => { file.groups.auditor.seats = 2; });
    const second = await group.amend('Expel in secret', (file) => { file.tracks.membership.steps.at(-1).hidden = 'secret'; });
    const proposals = [motion, application, suspension, first, second, 'election.auditor.1', 'a-7k2m9xq0'].map((id) => `/proposals/${id}`);
    const members = [people.lost, people.gone, people.applicant].map((id) => `/members/${id}`);
    await walk('member', ['/', '/new', ...proposals, ...members, `/polls/${suspension}-vote`, '/submit?track=membership']);
    await walk('applicant', ['/', '/new', '/submit', '/account', '/rules', '/groups/auditor', '/meetings/spring-2027-03-01', ...proposals]);
    await walk('officer', ['/', ...members]);

    await group.endStep(suspension);
    await walk('member', [`/proposals/${application}`]);
    await group.endStep('election.auditor.1');
    await group.reaches('election.auditor.1', 'voting');
    await walk('member', ['/polls/election.auditor.1-vote']);
    if (template === 'association') await group.endStep(first); // its notice is longer than the nominations
    await group.vote(first);
    await group.endStep(first);
    await group.vote(second);
    const ballot = await visit('member', `/polls/${second}-vote`);
    //BALLOT
    await group.endStep(second);
    await group.reaches(second, 'accepted');
    const { file } = await group.get('constitution');
    assert.deepEqual([file.groups.auditor.seats, file.tracks.membership.steps.at(-1).hidden], ['2', 'secret']);

    await walk('officer', allAddresses({ polls: [`${first}-vote`], decisions: [`${suspension}-vote`, suspension], meetings: ['spring-2027-03-01'],
      proposals: [motion], members: [people.lost], groups: ['auditor'] }));
    await walk('member', ['/', ...proposals, '/search?q=roof', '/search?q=auditor', `/verify?poll=${first}-vote&member=${people.officer}`,
      `/reports?period=${new Date().toISOString().slice(0, 7)}`, '/meetings/meeting-2027-01-01', '/members/m-0123456789ab']);
    assert.deepEqual([...found].map(([line, where]) => `${where}: ${line}`), []);
  });
}
