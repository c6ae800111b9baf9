// Browsers open at most six connections to a server, which the tabs' event streams must not use up.
import assert from 'node:assert/strict';
import test from 'node:test';
import { proposal } from '../process/support/history.mjs';
import { SingleNode } from '../process/support/single_node.mjs';
import { launch, open, shows } from './support/browser.mjs';

test('eight visible tabs all load, and all show what is new', async (t) => {
  const node = await new SingleNode(t).start();
  const submit = (id) =>
    node.submitAll('proposal.submit', [['chair', { ...proposal(id).body, title: id }]]);
  const browser = await launch(t);
  const tabs = [];
  await submit('Hens');
  while (tabs.length < 8) {
    tabs.push(await open(browser, `${node.site}/proposals`));
    await shows(tabs.at(-1), 'Hens');
  }

  await submit('Geese');
  for (const tab of tabs) await shows(tab, 'Geese');

  const last = tabs.pop();
  const streaming = last.waitForResponse((response) => response.url().endsWith('/events'));
  for (const tab of tabs) await tab.close();
  await streaming;
  await submit('Ducks');
  await shows(last, 'Ducks');
  assert.deepEqual(last.faults, []);
});
