// Tests that the pages of a large association stay small, and that people can still find, count and choose members there. All members, or all
// ballots, are more than a page may load. `bench/run pages --members` measures every page.
import assert from 'node:assert/strict';
import test from 'node:test';
import { times } from '../process/support/prose.mjs';
import { byTier } from '../process/support/tier.mjs';
import { fieldOf, fillIn, launch, open, press, sees, signIn, waitFor } from './support/browser.mjs';
import { Crowd, idOf, nameOf } from './support/crowd.mjs';
import { faultsOf } from './support/looks.mjs';
import { pageModule } from './support/page_module.mjs';
import { PAGE_BYTES, Traffic } from './support/traffic.mjs';

const MEMBERS = 1100; // more than a query skips for one page
const PEOPLE = '1,221'; // with 110 invited members and 11 applicants

test('while a crowd votes, every poll and meeting that the tab has loaded is reloaded', async () => {
  const { isOfCrowd, noteEvents, noteHeartbeat, noteRequest, standIns } = await pageModule('lib/crowd.ts');
  const subjects = () => standIns().filter(isOfCrowd).map(({ type, poll, meeting }) => `${type} ${poll ?? meeting}`);
  for (const path of ['polls/fee?words=true', 'polls/a%3Ab/ballots', 'meetings/general/sitting', 'members/ada']) noteRequest(path);
  assert.deepEqual(subjects(), []);
  assert.ok(noteEvents(Array(301).fill({ type: 'ballot.in', poll: 'other', ballots: '5000' })));
  for (const index of [1000, 2000]) {
    assert.ok(!noteHeartbeat(index));
    assert.deepEqual(subjects(), ['ballot.in ', 'ballot.in fee', 'ballot.in a:b', 'meeting.attendance general']);
  }
  assert.ok(noteHeartbeat(2001));
  assert.deepEqual(subjects(), []);
});

test('the pages of a large association', { timeout: 600_000 }, async (t) => {
  const crowd = await new Crowd(t, MEMBERS).start();
  await crowd.admit();
  await crowd.meet('plain', []);
  await crowd.openPoll('fee', 'Raise the fee?');
  await crowd.submit('chair', 'meeting.update', { id: 'plain', agenda: ['poll/fee'] });
  await crowd.vote('fee', crowd.voters.slice(0, -1));
  await crowd.invite();
  const page = await open(await launch(t), `${crowd.site}/sign-in`);
  await signIn(page, crowd.site, crowd.keyFile('chair'));
  const traffic = await Traffic.of(page);
  const get = async (address) => (await fetch(`${crowd.site}/api/v1/${address}`)).json();

  // Visits a page, uses it, and checks all that it has loaded.
  const check = (name, address, use) => t.test(name, async () => {
    await traffic.visit(crowd.site + address);
    await use();
    await traffic.idle();
    const { all, api, urls } = traffic.take();
    assert.ok(Math.max(all, api) <= PAGE_BYTES, `${all} bytes, ${api} of them from:\n${urls.join('\n')}`);
    if (process.env.CONCLAVE_SCREENSHOTS) assert.deepEqual(await faultsOf(page, `crowd${address}`), []);
  });

  await t.test('the test would notice a page that loads all members', async () => {
    assert.ok(JSON.stringify(await get('members?limit=1000')).length > PAGE_BYTES);
  });

  await check('members are counted, listed and found', '/people', async () => {
    for (const text of ['1,210 members. 1,100 have joined.', 'Invited 121', 'Applying 11', `100 of ${PEOPLE} are listed.`]) await sees(page, text);
    await press(page, 'Show 100 more');
    await sees(page, `200 of ${PEOPLE} are listed.`);
    assert.equal(await page.evaluate(() => document.activeElement.innerText), 'Show 100 more');
    await page.type('input[aria-label="Find somebody"]', nameOf(1098).toLowerCase().split(' ').reverse().join(', '));
    await sees(page, '1 of 1 are listed.');
    await sees(page, nameOf(1098));
    await press(page, 'Applying 11');
    await sees(page, '11 of 11 are listed.');
  });

  await check('an invitation knows who is a member', '/people/invite', async () => {
    await fillIn(page, 'Names and email addresses', [nameOf(1099).toUpperCase(), nameOf(1200), 'Ada'].join('\n'));
    for (const text of ['Already a member', 'Already invited', 'Invite 1 person as a member', 'We’ll be 1,211 members.']) await sees(page, text);
  });

  await check('a new poll counts its voters', '/chair/open-poll', async () => {
    await sees(page, '1,210 members can vote');
    await (await waitFor(page, 'the group', () => [...document.querySelectorAll('label')].find((label) => /north/i.test(label.innerText))?.control)).press('Space');
    await sees(page, '275 members can vote');
  });

  await check('a poll shows more ballots, and who is missing', '/polls/fee', async () => {
    await press(page, 'Show more votes');
    await sees(page, '100 of 1,099 ballots are shown.');
    await press(page, '1 member has not voted yet');
    await sees(page, nameOf(MEMBERS - 1));
  });

  await check('a meeting lists those who voted', '/meetings/plain', async () => {
    await press(page, 'Show more');
    await waitFor(page, '100 people', () => document.querySelectorAll('.present li').length === 100);
  });

  await check('a report counts those whom it leaves out', '/reports', () => sees(page, 'and 1,079 more, in the CSV file'));
  await check('the history has the latest events', '/history', () => sees(page, nameOf(1220)));

  await t.test('minutes count all who took part, each once', async () => {
    await crowd.submitAll('comment.add', [idOf(1), idOf(MEMBERS - 1)].map((id) => [id, { on: 'meeting/plain', body: 'I am here.' }]));
    await traffic.visit(`${crowd.site}/meetings/plain`);
    await press(page, 'Write the minutes');
    assert.match(await (await fieldOf(page, 'Minutes')).evaluate((field) => field.value), /\n1,100 members took part\./);
  });

  await t.test('lists select ballots by time, and events by entry', async () => {
    const [{ time, index }] = (await get('polls/fee/ballots?limit=1')).items;
    // The chair's ballot is listed first, but others may have been accepted before it.
    const none = await get(`polls/fee/ballots?until=${(await get('polls/fee')).opened_at}`);
    assert.deepEqual([none.items, none.more], [[], true]);
    assert.deepEqual((await get(`polls/fee/ballots?since=${time}&until=${Number(time) + 1}&limit=1`)).items.map(({ member }) => member), ['chair']);
    const { items, more } = await get(`log/events?from=${index}&to=${index}&limit=1000`);
    assert.deepEqual([new Set(items.map((event) => event.index)), more], [new Set([index]), false]);
  });

  await t.test('members are counted by their weight and their groups', async () => {
    await crowd.submit('chair', 'member.update', { id: idOf(1), weight: 5 });
    const { items } = await get('member-counts?any_group=north&any_group=east&kind=person');
    assert.deepEqual(items, [{ status: 'active', kind: 'person', invitation: 'none', members: '550', weight: '554', lightest: '1', heaviest: '5' }]);
    for (const wrong of ['status=lost', 'kind=cat', 'invitation=old', 'any_name=+']) assert.equal((await get(`member-counts?${wrong}`)).code, 'bad_request', wrong);
  });

  await crowd.openPoll('live', 'Buy the meadow?');
  await check('an open page loads little while all vote', '/polls/live', async () => {
    traffic.take();
    const thinned = page.waitForResponse((response) => response.url().includes('events?except='), { timeout: 60_000 });
    await crowd.vote('live', crowd.voters.slice(1, 600));
    await thinned;
    await crowd.vote('live', crowd.voters.slice(600));
    await (await page.waitForSelector('main input[type=radio]')).press('Space');
    await page.$eval('.ballot button.main', (button) => button.click());
    await sees(page, 'Your vote is in.');
    await sees(page, '1,100');
  });

  await t.test('the page follows a crowd, and then each event again', { skip: byTier('waits for heartbeats', false) }, async () => {
    await crowd.openPoll('slow', 'Paint the gate?');
    await traffic.visit(`${crowd.site}/polls/slow`);
    const thinned = page.waitForResponse((response) => response.url().includes('events?except='), { timeout: 60_000 });
    await crowd.vote('slow', crowd.voters.slice(0, 600));
    await thinned;
    const whole = page.waitForResponse((response) => response.url().endsWith('/events'), { timeout: 120_000 });
    await crowd.vote('slow', crowd.voters.slice(600, 700));
    await sees(page, '510 members have not voted yet');
    await whole;
    await crowd.vote('slow', crowd.voters.slice(700, 701));
    await sees(page, '509 members have not voted yet');
  });

  await t.test('with 500 open polls and 1,000 proposals', async (busy) => {
    for (const { id } of (await get('polls?state=open')).items) await crowd.submit('chair', 'poll.close', { id });
    for (let n = 0; n < 500; n++) await crowd.openPoll(`poll-${n}`, 'A question of usual length');
    await crowd.submitAll('proposal.submit', times(1000, (n) => [idOf(n + 1), { id: `idea-${n}`, title: `Idea number ${n}`, body: 'Let us try.' }]));
    const texts = { '/': '500 things need you', '/polls': 'Raise the fee?', '/proposals': 'Idea number 0', '/chair/open-poll?proposal=idea-999': 'Idea number 999',
      '/reports': 'and 1,480 more' };
    for (const [address, text] of Object.entries(texts)) {
      await busy.test(address, async () => {
        await traffic.visit(crowd.site + address);
        await sees(page, text);
        const { api, urls } = traffic.take();
        assert.ok(api <= PAGE_BYTES, `${api} bytes from:\n${urls.join('\n')}`);
      });
    }
  });
  assert.deepEqual(page.faults, []);
});
