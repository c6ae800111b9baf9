// Tests that pages of a large cluster load only what they show, and the rest when the reader asks for it.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import path from 'node:path';
import test from 'node:test';
import { Cluster } from '../process/support/cluster.mjs';
import { submitEach } from '../process/support/history.mjs';
import { launch, open, press, sees, signIn } from './support/browser.mjs';

const times = (count, make) => Array.from({ length: count }, (_, i) => make(String(i).padStart(3, '0')));

test('long lists', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const site = cluster.webUrl();
  const submit = (kind, bodies) => submitEach(cluster, bodies.length, (i) => ({ kind, body: bodies[i] }));
  const poll = (id, title) => ({ id, title, open_for_ms: 86_400_000, questions: [{ id: 'q', title: 'Shall we?', policy: 'simple-majority' }] });
  await submit('member.admit', times(9999, (n) => ({ id: `m${n}`, key: createHash('sha256').update(n).digest(), status: n === '248' ? 'applicant' : 'active' })));
  await submit('poll.open', [poll('first', 'The first poll')]);
  await submit('poll.open', times(10, (n) => poll(`later-${n}`, 'A later poll')));
  await submit('proposal.submit', [{ id: 'first', title: 'The first proposal', body: '' }]);
  await submit('proposal.submit', times(10, (n) => ({ id: `later-${n}`, title: 'A later proposal', body: '' })));
  const due = Date.now() + 3 * 86_400_000;
  await submit('task.add', times(51, (n) => ({ on: 'proposal/first', title: `Task ${n}`, owner: 'chair', due: due + Number(n) })));

  const page = await open(await launch(t), site);
  await signIn(page, site, path.join(cluster.data, 'chair.key'));
  let requests = [];
  page.on('request', (request) => requests.push(request.url().replace(`${site}/api/v1/`, '')));
  const visit = async (address) => {
    await page.goto('about:blank'); // the previous page may still reload its lists
    requests = [];
    return page.goto(site + address);
  };
  const listsOfMembers = () => [...new Set(requests.filter((request) => request.startsWith('members?')))];
  const text = () => page.evaluate(() => document.body.innerText);

  await t.test('all of 10,000 members are loaded only for a search', async () => {
    await visit('/members');
    await sees(page, 'Show 100 more');
    await sees(page, '100 of 10,000 are listed.');
    assert.deepEqual(listsOfMembers().filter((request) => request.includes('after=')), []);
    await press(page, 'Show 100 more');
    await sees(page, '200 of 10,000 are listed.');
    await sees(page, 'm198');
    await page.type('input[aria-label="Find somebody"]', 'm998');
    await sees(page, '11 of 11 are listed.');
    await visit('/members?status=applicant');
    await sees(page, '1 of 1 are listed.');
    await sees(page, 'm248');
  });

  await t.test("a member's page has the latest votes and proposals", async () => {
    await visit('/members/chair');
    await sees(page, 'A later poll');
    await sees(page, 'A later proposal');
    assert.doesNotMatch(await text(), /The first/);
    await press(page, 'Look for earlier votes');
    await sees(page, 'The first poll');
    await press(page, 'Look for earlier proposals');
    await sees(page, 'The first proposal');
    assert.doesNotMatch(await text(), /Look for earlier/);
  });

  await t.test('all tasks and deadlines can be reached', async () => {
    await visit('/members/chair');
    await sees(page, 'Task 009');
    assert.doesNotMatch(await text(), /Task 010/);
    await press(page, 'Show more tasks');
    await sees(page, 'Task 049');
    await press(page, 'Show more tasks');
    await sees(page, 'Task 050');
    await visit('/calendar');
    await sees(page, 'Task 000');
    assert.doesNotMatch(await text(), /Task 050/);
    await press(page, 'Show more events');
    await sees(page, 'Task 050');
  });
  assert.deepEqual(page.faults, []);
});
