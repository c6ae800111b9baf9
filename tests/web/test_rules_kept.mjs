// The editor of the rules keeps the keys of a constitution that it cannot edit, such as conditions, routes and meetings.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { isDeepStrictEqual } from 'node:util';
import { decode } from '../chaos/lib/rpc.mjs';
import { Cluster, sourceDirectory, until } from '../process/support/cluster.mjs';
import { fillIn, launch, open, press, sees, signIn } from './support/browser.mjs';
import { editRule, tick } from './support/rules.mjs';
import { Team } from './support/world.mjs';

const DAY_MS = 86_400_000;
const templates = JSON.parse(fs.readFileSync(path.join(sourceDirectory, 'tools/conclave-web/pages/lib/templates.json'), 'utf8'));
const unpack = (text) => decode(Buffer.from(text, 'base64url'));

// Returns the association's bylaws with fewer tracks, a secret election, and lazy consensus.
function makeFile() {
  const file = unpack(templates.association);
  const project = unpack(templates.project);
  const only = (parts, ...names) => Object.fromEntries(names.map((name) => [name, parts[name]]));
  file.tracks = only(file.tracks, 'motion', 'urgent', 'refer', 'elect-president', 'nominate', 'amend');
  file.policies = only(file.policies, 'majority', 'two-thirds', 'two-thirds-by-mail', 'election', 'meeting-election', 'second-vote', 'urgency');
  file.tracks.motion.repeal = ['amend'];
  file.tracks.motion.steps[2].takes = ['refer'];
  file.groups = { ...file.groups, pmc: { seats: 6, cap: 2, pause: true }, committers: {} };
  file.groups.president.initial = ['chair'];
  Object.assign(file.groups.secretary, { requires: ['committers'], ends_with_required: true });
  file.tracks.motion.steps[3].meeting.group = 'members';
  file.policies.consensus = project.policies.consensus;
  file.tracks.code = project.tracks.code;
  file.policies.election.hidden = 'secret';
  Object.assign(file.tracks['elect-president'].steps[3], { least: 4, open_within: DAY_MS });
  return file;
}

// Runs in the page. Changes a value of the rules in the dialog of its button. Returns the packed draft, and then discards it.
async function editValue(button) {
  const rendered = () => new Promise((resolve) => setTimeout(resolve));
  button.click();
  await rendered();
  const form = document.querySelector('dialog form');
  const choice = form.querySelector('[type=radio]:not(:checked), [type=checkbox]:not(:checked)') ?? form.querySelector('[type=checkbox]');
  const field = form.querySelector('input:not([type^=date]), textarea');
  if (choice) {
    choice.click();
  } else {
    field.value = String((Number(field.value) || 0) + 1);
    field.dispatchEvent(new Event('input', { bubbles: true }));
  }
  await rendered();
  if (!form.checkValidity()) throw new Error(`an invalid value in: ${form.innerText}`);
  form.requestSubmit();
  while (document.querySelector('dialog')) await rendered();
  const key = Object.keys(localStorage).find((name) => name.includes('rules '));
  const { draft } = JSON.parse(localStorage.getItem(key));
  localStorage.removeItem(key);
  dispatchEvent(new StorageEvent('storage', { key }));
  await rendered();
  return draft;
}

// Returns the paths of the keys that differ. A list counts as one value, except the list of steps.
function changedKeys(before, after, keys = []) {
  const hasKeys = (value) => typeof value === 'object' && (!Array.isArray(value) || keys.at(-1) === 'steps');
  if (!hasKeys(before) || !hasKeys(after)) return isDeepStrictEqual(before, after) ? [] : [keys.join('.')];
  return Object.keys({ ...before, ...after }).flatMap((key) => changedKeys(before[key], after[key], [...keys, key]));
}

test('the editor keeps the keys that it cannot edit', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true, trustees: true });
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  const file = makeFile();
  await team.admit('ben');
  await team.submit('chair', 'constitution.apply', { file });
  const site = cluster.webUrl();
  const ben = await open(await launch(t), site);
  await signIn(ben, site, team.keyFile('ben'));
  await ben.goto(`${site}/rules`);
  await sees(ben, 'Sealed and secret votes');
  await press(ben, 'Propose a change');
  await sees(ben, 'Tap a marked word');

  await t.test('each edit changes one key', async () => {
    const values = 'button.value[aria-haspopup]';
    const count = await ben.$$eval(values, (buttons) => buttons.length);
    assert.ok(count > 100, `only ${count} values`);
    for (let at = 0; at < count; at++) {
      const button = await ben.evaluateHandle((selector, index) => document.querySelectorAll(selector)[index], values, at);
      const keys = changedKeys(file, unpack(await button.evaluate(editValue)));
      // The longest time of a discussion follows its shortest time.
      const edited = keys.filter((key) => !(key.endsWith('.at_most') && keys.includes(key.replace('at_most', 'at_least'))));
      if (edited.length > 1 && edited.every((key) => /\.(delegation|hidden|least|open_within)\b/.test(key))) continue; // one answer for many votes
      assert.equal(edited.length, 1, `value ${at} changes: ${keys.join(', ')}`);
      assert.doesNotMatch(edited[0], /\.(routes|takes|elects|effects|meeting|veto|holdover|least|open_within)(\.|$)/);
    }
  });

  await t.test('a proposed amendment has the edited limits of groups, and all other keys', async () => {
    const expected = (await cluster.json(['constitution', 'show'])).file;
    const fraction = 'A number, or a fraction such as 1/3';
    await editRule(ben, 'Management committee', 'At most 2 can have the same affiliation.', () => fillIn(ben, fraction, '1/3'));
    await editRule(ben, 'Management committee', 'They can take a break, and return at will.', () => tick(ben, 'They cannot take a break.'));
    await editRule(ben, 'Committee', 'Any number can have the same affiliation.', () => fillIn(ben, fraction, '2'));
    await editRule(ben, 'Committee', 'They cannot take a break.', () => tick(ben, 'They can take a break, and return at will.'));
    await editRule(ben, 'Committee', 'They stay active if they miss votes.', () => fillIn(ben, 'Number', '3'));
    await editRule(ben, 'In the room', 'The presiding member can add 5 minutes to a vote, once.', () => fillIn(ben, 'How many', '10'));
    await editRule(ben, 'Motion', '10 days', () => fillIn(ben, 'How many', '14'));
    await editRule(ben, 'Proxies', 'One member can carry at most 2 proxies.', () => fillIn(ben, 'Number', '3'));
    await editRule(ben, 'Reading and joining', 'Whoever leaves loses their access at once.', () => tick(ben, 'Whoever leaves can still read.'));
    await editRule(ben, 'Secretary', 'If they lose a required seat, they lose this one too.', () => tick(ben, 'If they lose a required seat, they keep this one.'));
    await editRule(ben, 'Majority', 'Votes can be changed.', async () => {}); // an untouched default is not written into the file
    await press(ben, 'Review the draft');
    await press(ben, 'Propose this change');
    await until('the proposal', () => /\/proposals\//.test(ben.url()));
    const { effects } = await cluster.json(['proposal', 'show', ben.url().split('/').at(-1)]);
    expected.room.extend = '600000';
    expected.tracks.motion.steps[1].notice = String(14 * DAY_MS);
    for (const vote of [expected.tracks.motion.steps[3], expected.tracks.refer.steps[1]]) vote.delegation.most = '3';
    expected.leavers_read = true;
    delete expected.groups.secretary.ends_with_required;
    expected.groups.pmc = { seats: '6', cap: '1/3' };
    Object.assign(expected.groups.committee, { cap: '2', pause: true, inactive_after: '3' });
    assert.deepEqual(effects[0]['constitution.apply'].file, expected);
    assert.equal(effects[0]['constitution.apply'].base, '1');
  });
  assert.deepEqual(ben.faults, []);
});
