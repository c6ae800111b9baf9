// Tests what the members of a team are told: what to judge, what a removal would do, and how to stop an agent that loops.
import assert from 'node:assert/strict';
import test from 'node:test';
import { Cluster } from '../process/support/cluster.mjs';
import { Team } from '../web/support/world.mjs';
import { environmentOf, startAgent } from './support/session.mjs';

const MEMBERS = ['ada', 'bob', 'cy', 'dee', 'eve'];
const TOO_FEW = /technical-review needs 3 holders of expert:technical, .* and 2 would be left/;

test('a team gets advice that it can follow', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  for (const id of MEMBERS) await team.admit(id, { kind: 'model' });
  const file = (await cluster.conclave(['constitution', 'new', '-'])).out
    .replace('leader: {seats: 1, initial: []}', 'leader: {seats: 1, initial: [ada]}')
    .replace('reviewer: {seats: 1, initial: []}', 'reviewer: {seats: 1, initial: [bob]}')
    .replace('expert:technical: {initial: []}', 'expert:technical: {initial: [bob, cy, dee]}');
  await cluster.json(['constitution', 'apply', '-', '--yes'], { input: file });
  await cluster.json(['member', 'leave', '--yes']);

  const attempt = (member, line) =>
    cluster.conclave(line.split(' '), { environment: environmentOf(cluster, member) });
  const run = async (member, line) => {
    const { status, out, error } = await attempt(member, line);
    assert.equal(status, 0, `${line}: ${error}`);
    return `${out}${error}`.replace(/\s+/g, ' ');
  };
  const ada = await startAgent(t, cluster, 'ada', '--confirm', 'never');
  await run('eve', 'proposal submit P --title T --body B --category routine');

  await t.test('a reviewer learns that the category chooses the rule', async () => {
    const { judge } = (await ada.call('todo')).items.find((item) => item.judge);
    assert.match(judge, /chooses the voting rule, here majority\./);
    assert.match(judge, /architecture \(four-fifths\), breaking \(unanimous\), security/);
    assert.doesNotMatch(judge, /routine/);
  });

  await t.test('a voter sees the open concern of each member, however many one has', async () => {
    for (const member of ['ada', 'bob', 'cy']) await run(member, 'proposal review P --approve');
    for (const member of MEMBERS) await run(member, 'proposal review P --ready');
    for (let i = 0; i < 6; i++) await run('cy', `comment add P --kind concern Worry-${i}`);
    await run('dee', `comment add P --kind concern x${'é'.repeat(300)}`);
    await run('bob', 'comment add P --kind question Why');
    const { questions } = await ada.call('poll_get', { id: 'P-vote' });
    assert.deepEqual(questions[0].discussion.concerns, [
      { quote: 'Worry-0', by: 'cy' },
      { quote: `x${'é'.repeat(199)}...`, by: 'dee' },
    ]);
  });

  await t.test('a refused suspension names no track that needs its member', async () => {
    const { status, error } = await attempt('ada', 'member update cy --status suspended');
    assert.equal(status, 4);
    assert.match(error, /on the track "remove-member"/);
  });

  await t.test('a clean-up resolves the concerns that its sender may resolve', async () => {
    await run('eve', 'proposal submit R --title T --body B --remove reviewer=bob --yes');
    await run('cy', 'comment add R --kind concern Again'); // this track has no managers
    const clean = 'member clean-up cy --since 1h --reason Loops';
    assert.match(await run('ada', `${clean} --check`), /concerns that would be resolved: 6/);
    const said = await run('ada', clean);
    assert.match(said, /comments hidden: 7 concerns resolved: 6/);
    assert.match(said, /concerns that you may not resolve stay open: 1/);
    const { discussion } = await ada.call('proposal_get', { id: 'P' });
    assert.equal(discussion.open_concerns, 1);
  });

  await t.test('a removal warns if too few reviewers remain', async () => {
    const submit = (id, how) => run('eve', `proposal submit ${id} --title T --body B ${how} --yes`);
    assert.match(await submit('out', '--track remove-member --member dee'), TOO_FEW);
    assert.match(await submit('recall', '--remove expert:technical=dee'), TOO_FEW);
    const swap = '--remove expert:technical=dee --add expert:technical=eve';
    assert.doesNotMatch(await submit('swap', swap), /reviewers/);
    assert.match((await ada.call('poll_get', { id: 'out-vote' })).questions[0].warning, TOO_FEW);
    assert.match(await submit('slow', '--revoke dee'), /track remove-member is made for/);
    assert.match((await attempt('dee', 'member leave')).out.replace(/\s+/g, ' '), TOO_FEW);
    assert.match(await run('dee', 'group resign expert:technical'), TOO_FEW);
  });

  await t.test('a proposal that lacks reviewers names their group', async () => {
    await run('cy', 'proposal submit S --title T --body B --category routine');
    await run('ada', 'proposal review S --approve');
    assert.match(await run('cy', 'todo'), /so expert:technical needs another holder/);
  });
});
