// A member submits a proposal after more than a thousand others, and replaces one of the oldest.
import assert from 'node:assert/strict';
import test from 'node:test';
import { until } from '../process/support/cluster.mjs';
import { poll, proposal, times } from '../process/support/history.mjs';
import { SingleNode } from '../process/support/single_node.mjs';
import { choose, fillIn, launch, open, signIn, waitFor } from './support/browser.mjs';

test('the form finds a free id, and the oldest proposal in force', async (t) => {
  const node = await new SingleNode(t).start();
  const ids = times(1010, (i) => `P-${String(i + 1).padStart(3, '0')}`);
  const forAll = (kind, bodyOf) =>
    node.submitAll(
      kind,
      ids.map((id) => ['chair', bodyOf(id)]),
    );
  await forAll('proposal.submit', (id) => proposal(id).body);
  await forAll('poll.open', (id) => ({
    ...poll(id).body,
    questions: [{ id: 'q', proposal: id, policy: 'simple-majority' }],
  }));
  await forAll('ballot.cast', (id) => ({ poll: id, answers: [{ q: 'q', a: 'yes' }] }));
  await forAll('poll.close', (id) => ({ id }));

  const page = await open(await launch(t), node.site);
  await signIn(page, node.site, node.chairKey);
  await page.goto(`${node.site}/submit`);
  await fillIn(page, 'Title', 'Anew');
  await page.type('main textarea', 'A new text.');
  await page.$$eval('main details', (parts) =>
    parts.map((part) => part.toggleAttribute('open', true)),
  );
  await fillIn(page, 'Find an older proposal to replace', 'of P-001');
  await page.keyboard.press('Enter'); // must not submit the form
  await waitFor(page, 'the oldest proposal', () => document.querySelector('option[value="P-001"]'));
  await choose(page, 'Replaces', 'P-001');
  await page.click('main form button.main');
  await until('the proposal is shown', () => page.url().endsWith('/proposals/P-1011'));
  assert.deepEqual((await node.ask('proposal.get', { id: 'P-1011' })).replaces, ['P-001']);
  assert.deepEqual(page.faults, []);
});
