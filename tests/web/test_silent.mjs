// The pages show a member who has fallen silent: on the to-do list with the way to remove it, and in the report.
import assert from 'node:assert/strict';
import path from 'node:path';
import test from 'node:test';
import { Cluster, until } from '../process/support/cluster.mjs';
import { inspect, launch, open, sees, signIn } from './support/browser.mjs';

const pictures = process.env.CONCLAVE_SCREENSHOTS;
const RULES = `
title: Two models
groups: {elders: {initial: [ada, owl]}}
policies: {majority: {method: yesno, pass: [1, 2, ">"]}}
tracks:
  quick: {categories: [quick], steps: [{name: vote, kind: vote, policy: majority, open_for: 1s}]}
  slow:
    categories: [slow]
    steps:
      - {name: check, kind: review, by: [elders], approvals: 1, within: 7d}
      - {name: vote, kind: vote, policy: majority, open_for: 7d}
  remove:
    title: Remove a member
    effects: [{member.revoke: {id: $member}}]
    steps: [{name: vote, kind: vote, policy: majority, open_for: 7d}]
  amend: {may: [rules], steps: [{name: vote, kind: vote, policy: majority, open_for: 7d}]}
`;

test('the pages show a silent member', { timeout: 300_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const site = cluster.webUrl();
  const key = await cluster.admit('ada', '--kind', 'person');
  await cluster.admit('owl', '--kind', 'model', '--name', 'Old Owl');
  await cluster.json(['constitution', 'apply', '-', '--yes'], { input: RULES });
  for (const id of ['one', 'two']) {
    await cluster.json(`proposal submit ${id} --title T --body B --category quick`.split(' '), {
      key,
    });
    await until(
      `${id} is decided`,
      async () => (await cluster.conclave(['decision', 'show', id])).status === 0,
    );
  }
  const page = await open(await launch(t), site, { width: 390 });
  await signIn(page, site, key);
  for (const [name, address, text] of [
    ['home', '', 'This member has missed several votes or reviews'],
    ['report', 'reports', 'Who did not take part'],
  ]) {
    await page.goto(new URL(address, site).href);
    await sees(page, text);
    await sees(page, 'Old Owl');
    assert.deepEqual(await inspect(page), [], name);
    if (pictures)
      await page.screenshot({ path: path.join(pictures, `silent-${name}.png`), fullPage: true });
  }
  await page.goto(site);
  await sees(page, 'Old Owl');
  assert.ok(await page.$('a[href$="/submit?track=remove"]'));

  await cluster.json(
    'proposal submit out --title T --body B --track remove --member owl --yes'.split(' '),
    { key },
  );
  await page.goto(new URL('proposals/out', site).href);
  await sees(page, 'Too few reviewers would remain');
  assert.deepEqual(await inspect(page), []);
  if (pictures)
    await page.screenshot({ path: path.join(pictures, 'silent-removal.png'), fullPage: true });
});
