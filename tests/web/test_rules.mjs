// The page of the rules: a chair edits policies and tracks, adopts a template, and a member amends it.
import assert from 'node:assert/strict';
import path from 'node:path';
import test from 'node:test';
import { Cluster, until } from '../process/support/cluster.mjs';
import { fillIn, inspect, launch, open, press, sees, signIn } from './support/browser.mjs';
import { answerClub, editRule, tick } from './support/rules.mjs';
import { Team } from './support/world.mjs';

const DAY_MS = 86_400_000;

test('rules are edited as sentences', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  for (const [id, name] of [['ada', 'Ada Example'], ['ben', 'Ben Sample']]) await team.admit(id, { name, classes: ['gardeners'] });
  const site = cluster.webUrl();
  const browser = await launch(t);
  const [chair, ben] = await Promise.all([path.join(cluster.data, 'chair.key'), team.keyFile('ben')].map(async (key) => {
    const page = await open(await browser.createBrowserContext(), site);
    await signIn(page, site, key);
    return page;
  }));
  const fileInForce = async () => (await cluster.json(['constitution', 'show'])).file;

  await t.test('without a constitution, a chair changes a policy and a track', async () => {
    await team.submit('chair', 'policy.put', { id: 'p', policy: { title: '2027', method: 'yesno', pass: [1, 2, '>'] } });
    await team.submit('chair', 'track.put', { id: 'k', track: { title: 'Quick', steps: [{ name: 'vote', kind: 'vote', policy: 'p', open_for: DAY_MS }] } });
    const before = [(await cluster.json(['policy', 'show', 'p'])).policy, (await cluster.json(['track', 'show', 'k'])).track];
    await ben.goto(`${site}/rules`);
    await sees(ben, 'our chairs can overrule everything');
    assert.equal(await ben.$('button.value'), null);
    await chair.goto(`${site}/rules`);
    await editRule(chair, '2027', 'more than half', () => fillIn(chair, 'Or at least this many percent', '80'));
    await editRule(chair, 'Quick', '1 day', () => fillIn(chair, 'How many', '3'));
    await chair.reload();
    await press(chair, 'Review the draft');
    await press(chair, 'Change the rules now');
    await until('the new track', async () => (await cluster.json(['track', 'show', 'k'])).version === '2');
    assert.deepEqual((await cluster.json(['policy', 'show', 'p'])).policy, { ...before[0], pass: ['80', '100', '>='] });
    assert.deepEqual((await cluster.json(['track', 'show', 'k'])).track, { ...before[1], steps: [{ ...before[1].steps[0], open_for: String(3 * DAY_MS) }] });
  });

  await t.test('a draft does not vanish unnoticed when the rules change', async () => {
    await editRule(chair, 'Quick', '3 days', () => fillIn(chair, 'How many', '4'));
    await team.submit('chair', 'policy.put', { id: 'p', policy: { title: '2028', method: 'yesno', pass: [1, 2, '>'] } });
    await sees(chair, 'The rules have changed since you began your draft.');
    await press(chair, 'Discard it');
  });

  await t.test('a chair adds a way of counting, and chooses who reviews and votes', async () => {
    await press(chair, 'Change the rules');
    await press(chair, 'Add a way of counting');
    await fillIn(chair, 'Name', 'Election');
    await press(chair, 'Put it in the draft');
    await editRule(chair, 'Election', 'questions of yes or no', () => tick(chair, 'electing several people'));
    await editRule(chair, 'Quick', 'all members', async () => {
      await tick(chair, 'all members');
      await tick(chair, 'Gardeners');
    });
    await editRule(chair, 'Membership', 'the chairs', () => tick(chair, 'Gardeners'));
    await press(chair, 'Review the draft');
    await press(chair, 'Change the rules now');
    const stepsOf = async (id) => (await cluster.json(['track', 'show', id])).track.steps;
    await until('the new reviewers', async () => (await stepsOf('membership'))[0].by === 'gardeners');
    assert.deepEqual((await stepsOf('k'))[0].classes, ['gardeners']);
    assert.equal((await cluster.json(['policy', 'show', 'election'])).policy.method, 'stv');
  });

  await t.test('every template is offered', async () => {
    await press(chair, 'Choose a constitution');
    await sees(chair, 'Examples from other communities');
    const addresses = await chair.$$eval('main a[href*="template="]', (links) => links.map(({ href }) => href));
    assert.equal(addresses.length, 12);
    assert.deepEqual(addresses.slice(0, 4).map((address) => address.split('=')[1]), ['team', 'club', 'association', 'project']);
  });

  await t.test('a chair adopts a template', async () => {
    await chair.goto(`${site}/rules/start`);
    await press(chair, 'A club with a board');
    await sees(chair, 'Our servers are not set up for secret votes.');
    await answerClub(chair, ['Ada Example', 'Ben Sample']);
    await press(chair, 'Change other rules');
    for (const sentence of ['Nominate a candidate', 'It is managed, and can be rejected, by its author.',
      'replace all devices of a member, or shut a member out for good']) await sees(chair, sentence);
    await editRule(chair, 'Board', '3 seats', () => fillIn(chair, 'Number', '1'));
    await press(chair, 'Review the draft');
    await sees(chair, 'Please check “Board”');
    await press(chair, 'Change other rules');
    await editRule(chair, 'Board', '1 seat', () => fillIn(chair, 'Number', '2'));
    await press(chair, 'Review the draft');
    await press(chair, 'Adopt these rules');
    await sees(chair, 'Version 1, in force');
    const { groups, meetings } = await fileInForce();
    const end = new Date(Number(meetings.annual.at));
    end.setDate(end.getDate() + 7);
    const initial = ['ada', 'ben'].map((id) => ({ id, until: String(end.setHours(23, 59)) }));
    assert.deepEqual([groups.board.initial, groups.board.seats], [initial, '2']);
    assert.equal((await cluster.json(['cluster', 'show'])).reads, 'public'); // as before the adoption
  });

  await t.test('a member proposes an amendment, which changes only what was edited', async () => {
    const before = await fileInForce();
    await ben.goto(`${site}/rules`);
    await sees(ben, 'If all 3 vote yes or no with equal weight, 2 must say yes.');
    await editRule(ben, 'Majority', '25% of us', () => tick(ben, 'half of us'));
    await press(ben, 'Propose a change');
    await press(ben, 'Add a group');
    await fillIn(ben, 'Name', 'Kassenprüfer');
    await press(ben, 'Put it in the draft');
    await editRule(ben, 'Proposal', 'only record our decision', () => tick(ben, 'call meetings'));
    await editRule(ben, 'Proposal', 'no more time', () => fillIn(ben, 'How many', '2'));
    await ben.setViewport({ width: 320, height: 700 });
    assert.deepEqual(await inspect(ben), []);
    await press(ben, 'Review the draft');
    await sees(ben, 'What changes');
    await fillIn(ben, 'Title', 'Half must vote');
    await press(ben, 'Propose this change');
    await until('the proposal', () => /\/proposals\//.test(ben.url()));
    const { effects, title } = await cluster.json(['proposal', 'show', ben.url().split('/').at(-1)]);
    before.policies.majority.quorum = ['1', '2', 'heads'];
    before.tracks.proposal.may = ['meetings'];
    before.tracks.proposal.steps[1].extend = String(2 * DAY_MS);
    before.groups.kassenprufer = { title: 'Kassenprüfer' };
    assert.deepEqual([title, effects[0]['constitution.apply'].file], ['Half must vote', before]);
  });

  await t.test('the rules in force are judged with the members of today', async () => {
    await team.submit('ada', 'group.remove', { group: 'board', members: ['ada'] });
    await ben.goto(`${site}/rules`);
    await sees(ben, 'Where our rules can fail us');
    await sees(ben, 'cannot vote until its election has ended');
    await press(ben, 'What we can do if members drop out');
    await sees(ben, 'To change the rules: 21 days');
    assert.deepEqual(await inspect(ben), []);
  });
  assert.deepEqual([chair.faults, ben.faults], [[], []]);
});
