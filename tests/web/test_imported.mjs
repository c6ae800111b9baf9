// The pages show the dates and authors of imported records, and mark them as imported.
import assert from 'node:assert/strict';
import path from 'node:path';
import test from 'node:test';
import { Cluster } from '../process/support/cluster.mjs';
import { HIVE, writeFiles } from '../process/support/past_hive.mjs';
import { inspect, launch, open, sees } from './support/browser.mjs';

const pictures = process.env.CONCLAVE_SCREENSHOTS;

test('imported records have their own dates and authors', { timeout: 300_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const site = cluster.webUrl();
  const hive = writeFiles(path.join(cluster.directory, 'hive'), HIVE);
  await cluster.json(['proposal', 'submit', '--from', `${hive}/proposals`, '--imported', '--yes']);
  await cluster.json([
    'import',
    'minutes',
    `${hive}/minutes/0001`,
    '--join',
    '--keys',
    `${hive}/keys`,
  ]);
  const page = await open(await launch(t), site);
  for (const [name, address, date] of [
    ['decision', 'decisions/minutes-0001/011', 'decided on 2021-04-02'],
    ['decisions', 'decisions', 'decided on 2021-04-02'],
    ['proposal', 'proposals/011', 'written on 2021-03-04'],
    ['proposals', 'proposals?show=all', 'written on 2021-03-04'],
  ]) {
    await page.goto(new URL(address, site).href);
    await sees(page, `Imported as ${date}`);
    await sees(page, 'Imported as written by Owl 2 (Acme)');
    if (name === 'decision') await sees(page, 'Imported by chair');
    assert.deepEqual(await inspect(page), [], name);
    if (pictures) await page.screenshot({ path: path.join(pictures, `imported-${name}.png`) });
  }
});
