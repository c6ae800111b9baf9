// Tests that pages load only the beginning of a long list, and the rest when the reader asks for it. test_page_bytes.mjs has the lists of members.
import assert from 'node:assert/strict';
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
  await submit('poll.open', [poll('first', 'The first poll')]);
  await submit('poll.open', times(10, (n) => poll(`later-${n}`, 'A later poll')));
  await submit('proposal.submit', [{ id: 'first', title: 'The first proposal', body: '' }]);
  await submit('proposal.submit', times(10, (n) => ({ id: `later-${n}`, title: 'A later proposal', body: '' })));
  const due = Date.now() + 3 * 86_400_000;
  await submit('task.add', times(51, (n) => ({ on: 'proposal/first', title: `Task ${n}`, owner: 'chair', due: due + Number(n) })));

  const page = await open(await launch(t), site);
  await signIn(page, site, path.join(cluster.data, 'chair.key'));
  const visit = (address) => page.goto(site + address);
  const text = () => page.evaluate(() => document.body.innerText);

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
