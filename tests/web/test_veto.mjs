// A voter is told of a veto before signing, in the words of the catalogue. CONCLAVE_SCREENSHOTS=DIR saves pictures of the ballot there.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Cluster } from '../process/support/cluster.mjs';
import { fieldOf, fillIn, inspect, launch, open, press, sees, signIn, waitFor } from './support/browser.mjs';
import { Team } from './support/world.mjs';

const catalogue = JSON.parse(fs.readFileSync(new URL('../../src/client/words/en.json', import.meta.url), 'utf8'));
const sentence = (text) => `${text[0].toUpperCase()}${text.slice(1)}.`;
const SCORE_WARNING = sentence(catalogue['rule.veto_warning_reason_other'].replace('{count}', '20'));
const EXPLICIT_WARNING = sentence(catalogue['rule.veto_explicit']);
const REASON = 'It would delete the archive for good.';

const veto = { class: 'guardian', justification: 20, share_of: 'roll', reject: [1, 2], revise: [1, 2] };
const policies = {
  // This rule takes no reasons, except the justification of a veto.
  scored: { method: 'score', min: 0, max: 5, pass: [1, 2, '>='], rationale: { mode: 'none' }, veto: { ...veto, trigger: ['score', 1] } },
  boxed: { method: 'yesno', base: 'decisive', pass: [1, 2, '>'], veto: { ...veto, trigger: 'explicit' } },
};

// Chooses an answer or ticks a box, as soon as that is possible.
async function tick(page, label) {
  const field = await fieldOf(page, label);
  await waitFor(page, `that "${label}" is enabled`, (input) => !input.disabled, field);
  await field.click();
}

// Waits until the ballot has exactly these warnings.
const warns = (page, ...texts) => waitFor(page, `the warnings [${texts}]`,
  (wanted) => [...document.querySelectorAll('.ballot .note.warn')].map((note) => note.innerText).join() === wanted, texts.join());

async function photograph(page, name) {
  if (process.env.CONCLAVE_SCREENSHOTS) await page.screenshot({ path: path.join(process.env.CONCLAVE_SCREENSHOTS, `veto-${name}.png`) });
}

async function review(page) {
  await press(page, 'Review my ballot');
  await sees(page, 'Is this your ballot?');
}

async function send(page, button = 'Cast my vote') {
  await press(page, button);
  await sees(page, 'Your vote is in.');
}

test('voters are told of a veto before they sign', { timeout: 300_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const team = new Team(cluster.data, cluster.portBase + 101);
  await team.admit('gwen', { classes: ['guardian'] });
  await team.admit('bob');
  for (const [id, policy] of Object.entries(policies)) {
    await team.submit('chair', 'policy.put', { id, policy });
    const title = 'Do we move the archive?';
    await team.submit('chair', 'poll.open', { id, title, open_for_ms: 3_600_000, questions: [{ id: 'move', title, policy: id }] });
  }
  team.close();
  const site = cluster.webUrl();
  const isVeto = async (poll, member) => (await cluster.json(['ballot', 'show', poll, member])).answers[0].veto;
  const browser = await launch(t);
  const page = await open(browser, site);
  await signIn(page, site, team.keyFile('gwen'));

  await t.test('a low score of a member of the veto class', async () => {
    await page.goto(`${site}/polls/scored`);
    await tick(page, '1');
    await warns(page, SCORE_WARNING);
    await tick(page, '2');
    await warns(page);
    await tick(page, '0');
    await warns(page, SCORE_WARNING);
    await fillIn(page, 'Your reason (optional)', 'Too short');
    await press(page, 'Review my ballot');
    await sees(page, 'Please add at least 11 more characters');
    await fillIn(page, 'Your reason (optional)', REASON);
    assert.deepEqual(await inspect(page), []);
    await photograph(page, 'form');
    await review(page);
    await warns(page, SCORE_WARNING);
    await photograph(page, 'sign');
    await send(page);
    assert.equal(await isVeto('scored', 'gwen'), true);
  });

  await t.test('an explicit veto', async () => {
    await page.goto(`${site}/polls/boxed`);
    await tick(page, 'No');
    await tick(page, 'Veto it, which needs a reason and cannot go with a yes');
    await warns(page, EXPLICIT_WARNING);
    await fillIn(page, 'Your reason', REASON);
    await review(page);
    await warns(page, EXPLICIT_WARNING);
    await send(page);
    assert.equal(await isVeto('boxed', 'gwen'), true);
  });

  await t.test('a low score of another member is no veto', async () => {
    const other = await open(await browser.createBrowserContext(), site);
    await signIn(other, site, team.keyFile('bob'));
    await other.goto(`${site}/polls/scored`);
    await tick(other, '0');
    await sees(other, 'Cast my vote: 0 of 5');
    await warns(other);
    await send(other, 'Cast my vote: 0 of 5');
    assert.equal(await isVeto('scored', 'bob'), false);
  });
  assert.deepEqual(page.faults, []);
});
