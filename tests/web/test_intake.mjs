// An officer proposes more applicants than one proposal can admit.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { confirm, inspect, press, sees } from './support/browser.mjs';
import { startGroup } from './support/people.mjs';

const RULES = `title: Club
groups: {board: {initial: [chair]}}
powers: {register: [board]}
policies: {majority: {title: Majority, method: yesno, pass: [1, 2, ">"]}}
tracks:
  admit: {may: [membership], steps: [{name: vote, kind: vote, policy: majority, open_for: 7d}]}
  amend: {may: [rules], steps: [{name: vote, kind: vote, policy: majority, open_for: 7d}]}
`;

test('the votes on 66 applicants are open at the same time', async (t) => {
  const { cluster, team, site, chair } = await startGroup(t);
  const ids = Array.from({ length: 66 }, (_, i) => `new-${101 + i}`);
  for (const id of ids) await team.admit(id, { name: id, kind: 'person', status: 'applicant' });
  const file = path.join(cluster.directory, 'rules.yaml');
  fs.writeFileSync(file, RULES);
  await cluster.json(['constitution', 'apply', file, '--yes']);
  const open = async () => {
    await chair.goto(`${site}/people/invite`);
    await press(chair, 'Admit many with one vote');
  };

  await open();
  await confirm(chair, 'Propose to admit them', 'they all become members');
  await sees(chair, 'The proposal is submitted.');
  await sees(chair, 'new-166');
  assert.deepEqual(await inspect(chair), []);

  await open(); // the officer continues later
  await press(chair, 'Show the next applicants');
  await sees(chair, 'new-166');
  await confirm(chair, 'Propose to admit them', 'they all become members');
  await sees(chair, 'Admit 2 applicants');

  const admittedBy = async (id) => {
    const { effects } = await cluster.json(['proposal', 'show', id]);
    return [...new Set(JSON.stringify(effects).match(/new-\d+/g))];
  };
  assert.deepEqual(await admittedBy('P-001'), ids.slice(0, 64));
  assert.deepEqual(await admittedBy('P-002'), ids.slice(64));
});
