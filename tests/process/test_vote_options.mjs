// Tests votes on questions with options, as people and models type them on the command line. Each answer must be in the log as typed,
// and each mistake must be explained.
import assert from 'node:assert/strict';
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { submitAll } from './support/chair.mjs';
import { Cluster } from './support/cluster.mjs';

const quorum = [1, 3, 'heads'];
const policies = {
  approval: { method: 'approval', pass: [1, 2, '>'], quorum },
  score: { method: 'score', min: 0, max: 9, pass: [1, 2, '>'], quorum },
  ranked: { method: 'ranked', unranked: 'last', by: 'required', quorum,
    veto: { class: 'legal', trigger: 'explicit', share_of: 'roll', reject: [1, 2], revise: [1, 4] },
    experts: { domain: 'design', approvals: 1, objections: 1 } },
};
const options = (...titles) => titles.map(([id, title]) => ({ id, title }));
const logos = options(['fox', 'Red fox'], ['owl', 'Owl'], ['yes', 'Yes!'], ['3', 'Mon, 3 May']);
const polls = [
  { id: 'logo', title: 'Logo', open_for_ms: 3_600_000, questions: [{ id: 'logo', title: 'Which logo?', policy: 'ranked', options: logos }] },
  { id: 'trip', title: 'Trip', open_for_ms: 3_600_000, questions: [
    { id: 'place', title: 'Where?', policy: 'approval', options: options(['lake', 'Lake'], ['city', 'City']) },
    { id: 'day', title: 'When?', policy: 'score', options: options(['mon', 'Monday'], ['tue', 'Tuesday']) }] },
];

// The words after `vote`, and the answers of the ballot: a, veto, review.
const votes = [
  [['logo', 'fox=owl,3'], { logo: [[['fox', 'owl'], '3'], [], null] }],
  [['logo', 'yes'], { logo: [['yes'], [], null] }],
  [['logo', 'logo=3'], { logo: [['3'], [], null] }],
  [['logo', 'logo=red fox,none', '--veto', 'owl', '--review', 'fox:approve', '--why', 'The owl is not ours.'], { logo: [['fox', 'none'], ['owl'], { fox: 'approve' }] }],
  [['trip', 'place=city,lake', 'day=tue:9,mon:0'], { place: [['lake', 'city'], [], null], day: [{ mon: '0', tue: '9' }, [], null] }],
  [['trip', 'place=none', 'day=abstain'], { place: [[], [], null], day: ['abstain', [], null] }],
];

const mistakes = [
  [['logo', 'fxo,owl'], 2, /logo: there is no option "fxo": did you mean fox\?/],
  [['logo', 'lgo=fox'], 2, /the poll logo has no question "lgo": it asks about logo/],
  [['logo', 'fox', '--veto', 'logo'], 2, /--veto logo: name the options that you veto, as in --veto logo=fox/],
  [['logo', 'fox', '--review', 'logo=approve'], 2, /--review logo: review single options, as in --review logo=fox:approve/],
  [['trip', 'lake'], 2, /"lake" is not QUESTION=TEXT, and the poll trip has several questions: place, day/],
  [['trip', 'day=mon:3'], 2, /day: tue has no score/],
  [['logo', 'fox', '--model-version', '4'], 2, /--model-version needs --prompt FILE/],
  [['logo', 'fox', '--prompt', 'prompt.txt'], 6, /the record of ada names no AI model .*\nhint: .*conclave member update ada --model/],
];

test('votes on options', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const ada = await cluster.admit('ada', '--kind', 'person', '--class', 'legal', '--role', 'expert:design');
  const gpt = await cluster.admit('gpt');
  fs.writeFileSync(path.join(cluster.directory, 'prompt.txt'), 'Vote for the best logo.\n');
  for (const [id, policy] of Object.entries(policies)) assert.deepEqual(await submitAll(cluster, 1, [{ kind: 'policy.put', body: { id, policy } }]), { ok: 1 });
  for (const body of polls) assert.deepEqual(await submitAll(cluster, 1, [{ kind: 'poll.open', body }]), { ok: 1 });
  const as = (key, words) => cluster.conclave(words, { key, directory: cluster.directory });

  for (const [words, expected] of votes) {
    const { status, error } = await as(ada, ['vote', ...words]);
    assert.equal(status, 0, `${words}: ${error}`);
    const { answers } = await cluster.json(['ballot', 'show', words[0], 'ada']);
    assert.deepEqual(Object.fromEntries(answers.map(({ q, a, veto, review }) => [q, [a, veto, review]])), expected, words.join(' '));
  }
  for (const [words, wanted, pattern] of mistakes) {
    const { status, error } = await as(ada, ['vote', ...words]);
    assert.equal(status, wanted, error);
    assert.match(error, pattern);
  }

  await t.test('a follower takes an option of a poll that has just been opened', async () => {
    const endpoints = cluster.endpoint(await cluster.leader() % 3 + 1);
    for (const id of ['new-1', 'new-2', 'new-3']) {
      await cluster.json(['poll', 'open', id, '--title', 'Logo', '--for', '1h', '--question', 'logo,title=Which?', '--option', 'yes=Yes!', '--option', 'fox=Fox']);
      await cluster.json(['vote', id, 'logo=yes'], { key: ada, endpoints });
      assert.deepEqual((await cluster.json(['ballot', 'show', id, 'ada'])).answers[0].a, ['yes']);
    }
  });

  await t.test('a model says which one it is', async () => {
    const missing = await as(gpt, ['vote', 'logo', 'owl']);
    assert.match(missing.error, /\(by_missing\)\nhint: add --prompt FILE/);
    assert.deepEqual(await submitAll(cluster, 1, [{ kind: 'member.update', body: { id: 'gpt', model: 'gpt-oss' } }]), { ok: 1 });
    const { status, error } = await as(gpt, ['vote', 'logo', 'owl', '--prompt', 'prompt.txt', '--model-version', '120b']);
    assert.equal(status, 0, error);
    const { by } = await cluster.json(['ballot', 'show', 'logo', 'gpt']);
    const { asked } = await cluster.json(['poll', 'show', 'logo']);
    const prompt = crypto.createHash('sha256').update('Vote for the best logo.\n').digest('hex');
    assert.deepEqual(by, { model: 'gpt-oss', version: '120b', prompt, question: asked });
  });

  await t.test('ballots are shown in words', async () => {
    const { out } = await as(ada, ['ballot', 'show', 'logo', 'ada']);
    assert.match(out, / {2}logo {2}1\. Red fox, 2\. None of these; not ranked: Owl, Yes! and Mon, 3 May, which count as last\n {6}veto {2}owl\n {6}review {2}fox:approve\n {6}The owl is not ours\.\n/);
    const list = await as(ada, ['ballot', 'list', 'logo']);
    assert.match(list.out, /logo=fox,none, veto owl \(fox:approve\)/);
  });

  await t.test('closing a poll names the winners', async () => {
    assert.equal((await as(ada, ['vote', 'trip', 'place=lake', 'day=mon:9,tue:2'])).status, 0);
    const { out } = await cluster.conclave(['poll', 'close', 'trip', '--yes']);
    assert.match(out, /^ {2}place {2}passed: lake\n {2}day {2}passed: mon\nclosed trip /);
  });
});
