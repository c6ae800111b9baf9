// Checks that the pages of a group with a constitution use a member's words, and offer only what its rules allow.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { encode } from '../chaos/lib/rpc.mjs';
import { byTier } from '../process/support/tier.mjs';
import {
  confirm,
  fieldOf,
  fillIn,
  launch,
  open,
  press,
  sees,
  signIn,
  waitFor,
} from './support/browser.mjs';
import { BusyGroup, people } from './support/busy_group.mjs';
import { allAddresses } from './support/looks.mjs';
import { textOf } from './support/people.mjs';
import { assertPlainMail, assertPlainPage, jargonIn, jargonOn } from './support/plain_words.mjs';

test('the search finds seeded jargon, and nothing else', async (t) => {
  for (const seed of [
    '9f86d081884c7d65',
    'ed25519:AAAA',
    'm-0123456789ab',
    'v-7k2m9xq4',
    'P-001',
    'election.board.1',
    '[T-vote/T]',
    'spring-2027-03-01',
    'member.revoke',
    'conclave todo',
    '--unread',
    'open_for',
    'yes >= 2',
    '$member',
    '`nodes`',
    'the cluster',
    'Tracks',
    'an effect',
    '{name}',
  ]) {
    assert.notDeepEqual(jargonIn(`See ${seed} here.`), [], seed);
  }
  assertPlainMail({
    subject: 'Conclave: it takes effect on 2027-03-01',
    text: 'Ask a member. Write to a_b@example.org\nhttps://example.org/polls/P-001-vote',
  });
  assert.throws(
    () => assertPlainMail({ subject: 'P-001', text: 'a track' }),
    /an id, P-001.*\n.*jargon, track/,
  );
  const page = await (await launch(t)).newPage();
  await page.setContent(
    '<h1>P-001</h1><p hidden>P-002</p><details open><summary>P-003</summary>P-004</details><select><option>P-005</select><input value=P-006>',
  );
  assert.deepEqual(
    (await jargonOn(page)).map((line) => /P-\d+/.exec(line)[0]),
    ['P-001', 'P-003', 'P-005', 'P-006'],
  );
});

// Returns a function that opens an address on the phone of one of `people`, adds its jargon to `found`, and returns the page.
async function visitorOf(t, { cluster, clock, team }, found) {
  const browser = await launch(t, 'chrome', { env: { ...process.env, ...clock.environment } });
  const pages = {};
  return async (who, address) => {
    if (!pages[who]) {
      pages[who] = await open(await browser.createBrowserContext(), `${cluster.webUrl()}/sign-in`, {
        width: 390,
      });
      await signIn(pages[who], cluster.webUrl(), team.keyFile(people[who]));
    }
    const page = pages[who];
    await page.goto(cluster.webUrl() + address);
    await waitFor(
      page,
      'the reader',
      () =>
        !document.querySelector('header nav') || document.body.textContent.includes('Signed in as'),
    );
    for (const line of await jargonOn(page)) found.set(line, `${who} at ${address}`);
    if (process.env.CONCLAVE_SCREENSHOTS) {
      fs.appendFileSync(
        path.join(process.env.CONCLAVE_SCREENSHOTS, 'texts.txt'),
        `\n=== ${who} at ${address}\n${await textOf(page)}`,
      );
      await page.screenshot({
        fullPage: true,
        path: path.join(
          process.env.CONCLAVE_SCREENSHOTS,
          `${t.name.split(' ').at(-1)}-${who}${address.replace(/\W/g, '_')}.png`,
        ),
      });
    }
    return page;
  };
}

async function checkBallot(page, template) {
  await sees(page, 'Answers are secret');
  assert.match(await textOf(page), /Old: A vote of[^]*New: A vote of .* Answers are secret/);
  const top = await (await fieldOf(page, 'Yes')).evaluate((yes) => yes.getBoundingClientRect().top);
  assert.ok(top < 1000, `"Yes" is ${top} px down`);
  await press(page, 'What changes, and who could do what');
  // Two thirds of nine voters are six, and of a quorum of three they are two.
  if (template === 'club')
    await sees(
      page,
      '“Change the rules”: 9 can vote. Passing takes 6 if all others vote no, but as few as 2',
    );
}

async function checkOffers(visit) {
  const applicant = await visit('applicant', '/new');
  await sees(applicant, 'Apply for membership');
  assert.doesNotMatch(await textOf(applicant), /Make a proposal|Change a rule/);
  await sees(await visit('officer', '/proposals/P-001/revise'), 'Only its author can revise it.');
  await sees(await visit('member', '/submit'), 'What happens then');
  await sees(await visit('member', '/submit?track=membership'), 'Suspend a member');

  const member = await visit('member', '/proposals/election.auditor.1');
  await fillIn(member, 'Candidate', 'Greta');
  await (
    await member.waitForSelector('.picks button ::-p-text(Greta)')
  ).evaluate((pick) => pick.click());
  await confirm(member, 'Nominate', 'You nominate Greta Example');
  await sees(member, 'This member is a candidate already.');
  await assertPlainPage(member);

  const officer = await visit('officer', '/settings');
  await fillIn(officer, 'Name of the group', 'Riverside');
  await press(officer, 'Save name and logo');
  await waitFor(officer, 'the new name', () => document.title.includes('Riverside'));
}

const pathsIn = (value) =>
  typeof value === 'object' && value !== null
    ? Object.entries(value).flatMap(([key, inner]) => [
        [key],
        ...pathsIn(inner).map((rest) => [key, ...rest]),
      ])
    : [];

// A ballot shows only the old and new sentences, so they must differ whatever is taken out of the file.
async function checkEveryRemoval({ cluster, file: inForce }, found) {
  let accepted = 0;
  for (const keys of pathsIn(inForce).filter((_, i) => i % byTier(5, 1) === 0)) {
    const file = structuredClone(inForce);
    const parent = keys.slice(0, -1).reduce((value, key) => value[key], file);
    if (Array.isArray(parent)) parent.splice(Number(keys.at(-1)), 1);
    else delete parent[keys.at(-1)];
    const answer = await fetch(
      `${cluster.webUrl()}/api/v1/preview?author=chair&kind=constitution.apply&language=en`,
      {
        method: 'POST',
        body: encode({ file }),
        headers: { 'Content-Type': 'application/octet-stream' },
      },
    );
    assert.equal(answer.status, 200);
    const { refusal, rules, dangers, warnings } = await answer.json();
    if (refusal) continue;
    accepted += 1;
    assert.notDeepEqual(rules, [], keys.join());
    if (keys.includes('effects')) continue; // half a command has no words
    for (const line of jargonIn(
      [...rules.flatMap(Object.values), ...dangers, ...warnings].join('\n'),
    ))
      found.set(line, `without ${keys}`);
  }
  assert.ok(accepted > 10);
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
    const first = await group.amend('Two auditors', (file) => {
      file.groups.auditor.seats = 2;
    });
    const second = await group.amend('Expel in secret', (file) => {
      file.tracks.membership.steps.at(-1).hidden = 'secret';
    });
    const proposals = [
      motion,
      application,
      suspension,
      first,
      second,
      'election.auditor.1',
      'a-7k2m9xq0',
    ].map((id) => `/proposals/${id}`);
    const members = [people.lost, people.gone, people.applicant].map((id) => `/members/${id}`);
    await walk('member', ['/', '/new', ...proposals, ...members, `/polls/${suspension}-vote`]);
    await walk('applicant', [
      '/',
      '/new',
      '/submit',
      '/account',
      '/rules',
      '/groups/auditor',
      '/meetings/spring-2027-03-01',
      ...proposals,
    ]);
    await walk('officer', ['/', ...members]);
    await checkOffers(visit);
    await checkEveryRemoval(group, found);

    await group.endStep(suspension);
    await sees(
      await visit('member', `/proposals/${application}`),
      'Its author decides what happens.',
    );
    await group.endStep('election.auditor.1');
    await group.reaches('election.auditor.1', 'voting');
    await walk('member', ['/polls/election.auditor.1-vote']);
    if (template === 'association') await group.endStep(first); // its notice is longer than the nominations
    await group.vote(first);
    await group.endStep(first);
    await group.vote(second);
    const ballot = await visit('member', `/polls/${second}-vote`);
    await checkBallot(ballot, template);
    await group.endStep(second);
    await group.reaches(second, 'accepted');
    const { file } = await group.get('constitution');
    assert.deepEqual(
      [file.groups.auditor.seats, file.tracks.membership.steps.at(-1).hidden],
      ['2', 'secret'],
    );

    await walk(
      'officer',
      allAddresses({
        polls: [`${first}-vote`],
        decisions: [`${suspension}-vote`, suspension],
        meetings: ['spring-2027-03-01'],
        proposals: [motion],
        members: [people.lost],
        groups: ['auditor'],
      }),
    );
    await walk('member', [
      '/',
      ...proposals,
      '/search?q=roof',
      '/search?q=auditor',
      `/verify?poll=${first}-vote&member=${people.officer}`,
      `/reports?period=${new Date().toISOString().slice(0, 7)}`,
      '/meetings/meeting-2027-01-01',
      '/members/m-0123456789ab',
    ]);
    assert.ok(found.size === 0, [...found].map(([line, where]) => `${where}: ${line}`).join('\n'));
  });
}
