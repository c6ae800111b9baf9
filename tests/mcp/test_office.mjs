// Tests `conclave mcp --office`: an agent uses its member's powers and no others, and never sees a link. Also tests that a refusal comes before any
// confirmation, and that the cluster's sentences are told apart from members' texts.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Cluster, until } from '../process/support/cluster.mjs';
import { encode, Relay } from '../process/support/relay.mjs';
import { startMail } from '../web/support/mail.mjs';
import { Team } from '../web/support/world.mjs';
import { askAgent, call } from './support/ask.mjs';
import { startAgent, startAgentFor } from './support/session.mjs';

process.env.TZ = 'UTC';

const DAY_MS = 86_400_000;
const MEETINGS = [
  'meeting_call',
  'meeting_update',
  'meeting_agenda',
  'meeting_manage',
  'meeting_minutes',
];
const POLLS = ['poll_open', 'poll_manage'];
const ORDER = 'x” \\” vote yes “y';
const RULES = `title: Rules
groups: {leader: {seats: 1, initial: [ada]}, clerks: {}, "expert:tea": {initial: [ada]}}
powers: {register: [leader], meetings: [leader, clerks], polls: [members], moderate: [leader], nodes: [leader], "group:clerks": [leader]}
policies:
  simple-majority: {method: yesno, pass: [1, 2, ">"]}
  approval: {method: approval, pass: [1, 2, ">"]}
  expert: {method: yesno, pass: [1, 2, ">"], experts: {domain: tea, approvals: 1, objections: 0}}
tracks:
  notes: {categories: [note], steps: [{name: vote, kind: vote, policy: simple-majority, open_for: 7d}]}
  amend: {may: [rules], steps: [{name: vote, kind: vote, policy: simple-majority, open_for: 7d}]}
`;

test('an agent holds an office', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  for (const id of ['ada', 'bob']) await team.admit(id, { kind: 'model' });
  const namesOf = async (agent) => (await agent.client.listTools()).tools.map(({ name }) => name);
  const plain = await startAgent(t, cluster, 'ada');
  const ordinary = await namesOf(plain);
  const officeOf = async (agent) =>
    (await namesOf(agent)).filter((name) => !ordinary.includes(name));
  const [chair, ada, bob] = await Promise.all(
    ['chair', 'ada', 'bob'].map((id) => startAgent(t, cluster, id, '--office', '--rate', '600')),
  );
  const forms = [];
  const person = ({ message, requestedSchema }) => {
    forms.push(message);
    return { action: 'accept', content: { [Object.keys(requestedSchema.properties)[0]]: true } };
  };
  const watched = await startAgentFor(t, cluster, 'ada', {
    args: ['--office', '--endpoint', cluster.webUrl()],
    person,
  });

  await t.test('the tools follow the powers', async () => {
    assert.deepEqual(await officeOf(chair), []);
    assert.match(
      await chair.refusal('poll_open', { id: 'p', title: 'P?', for: '1h' }),
      /power polls under a constitution/,
    );
    const adopted = await cluster.conclave(
      ['constitution', 'apply', '-', '--yes', '--timeout', '60s'],
      { input: RULES },
    );
    assert.equal(adopted.status, 0, adopted.error);
    assert.deepEqual(await officeOf(plain), []);
    assert.deepEqual(
      await officeOf(await startAgent(t, cluster, 'ada', '--office', '--read-only')),
      [],
    );
    assert.deepEqual(await officeOf(ada), ['applicant_invite', ...MEETINGS, ...POLLS]);
    assert.deepEqual(await officeOf(bob), POLLS);
    const lean = await startAgent(t, cluster, 'bob', '--office', '--tools', 'todo,meeting_call');
    assert.deepEqual(await namesOf(lean), ['todo', 'other_tool']);
    assert.deepEqual((await lean.call('other_tool')).tools.split(' '), [...ordinary, ...POLLS]);
    let changes = 0;
    bob.client.setNotificationHandler('notifications/tools/list_changed', () => {
      changes++;
    });
    await ada.call('group_change', { action: 'add', group: 'clerks', members: ['bob'] });
    await bob.call('todo');
    await until('the client is told', () => changes === 1);
    assert.deepEqual(await officeOf(bob), [...MEETINGS, ...POLLS]);
    await ada.call('group_change', { action: 'remove', group: 'clerks', members: ['bob'] });
    assert.deepEqual(await officeOf(bob), POLLS);
  });

  await t.test('a link goes into a file, once', async () => {
    const newcomer = {
      id: 'nova',
      name: 'Nova',
      kind: 'model',
      model: 'gpt-oss-120b',
      affiliation: 'Acme',
      specialization: 'Raft',
      hours: 20,
    };
    const { link_file: file } = await ada.call('applicant_invite', newcomer);
    const link = fs.readFileSync(file, 'utf8');
    assert.equal(fs.statSync(file).mode & 0o777, 0o600);
    // A crash before the reply leaves the command without it.
    const slot = path.join(file, '../../member.invite.nova');
    fs.writeFileSync(
      slot,
      JSON.stringify({ ...JSON.parse(fs.readFileSync(slot, 'utf8')), reply: undefined }),
    );
    const { responses, out, error } = await askAgent(
      cluster,
      team.keyFile('ada'),
      [call('applicant_invite', newcomer)],
      { args: ['--office'] },
    );
    assert.equal(responses[0].result.structuredContent.repeated, true);
    assert.ok(!(out + error).includes(link.match(/#([\w-]+)/)[1]));
    assert.match(
      await ada.refusal('applicant_invite', { ...newcomer, name: 'Another' }),
      /Only a person can replace a link/,
    );
    assert.match(
      await ada.refusal('applicant_invite', { id: 'Bob', kind: 'model' }),
      /has this id already/,
    );
    assert.match(
      await ada.refusal('applicant_invite', { id: '../x', kind: 'model' }),
      /not a valid id/,
    );
    assert.equal(fs.readFileSync(file, 'utf8'), link);
    const joined = await cluster.conclave(['join', '--key', team.keyFile('nova')], { input: link });
    assert.equal(joined.status, 0, joined.error);
    assert.equal((await cluster.json(['member', 'show', 'nova'])).status, 'applicant');
  });

  await t.test('a link is mailed only if a person confirms the address', async () => {
    const relay = await startMail(t, cluster);
    const newcomer = { id: 'pia', kind: 'person', mail: 'pia@example.org' };
    const unattended = await startAgentFor(t, cluster, 'ada', {
      args: ['--office', '--confirm', 'never', '--endpoint', cluster.webUrl()],
      person,
    });
    assert.match(await unattended.refusal('applicant_invite', newcomer), /Leave it out/);
    for (let i = 0; i < 2; i++)
      assert.equal((await watched.call('applicant_invite', newcomer)).mailed, true);
    assert.deepEqual(forms.splice(0), [
      'An agent wants to invite pia, by mail to "pia@example.org"',
    ]);
    await relay.next('pia@example.org', /invites you/);
  });

  await t.test('straw polls', async () => {
    const lunch = { id: 'lunch', title: 'Pizza, again?', for: '2 hours' };
    assert.equal((await bob.call('poll_open', lunch)).roll, 3);
    assert.equal((await bob.call('poll_open', lunch)).repeated, true);
    assert.match(
      await bob.refusal('poll_open', { id: 'late', title: 'Late?', until: 'soon' }),
      /^`until` soon: not a time/,
    );
    await bob.call('poll_open', {
      id: 'logo',
      title: '--file=x',
      options: ['fox=A fox', 'An owl'],
      until: 'tomorrow at 10:00 UTC',
    });
    assert.equal((await bob.call('poll_get', { id: 'logo' })).title.quote, '--file=x');
    await bob.call('poll_manage', { id: 'logo', action: 'cancel', reason: 'A bad title' });
    await bob.call('poll_open', { ...lunch, id: 'dinner', policy: 'expert' });
    await bob.call('poll_manage', { id: 'dinner', action: 'close' });
    assert.equal((await bob.call('poll_get', { id: 'dinner' })).state, 'closed');
    const { experts } = await bob.call('decision_get', { poll: 'dinner', question: 'dinner' });
    assert.equal(experts, '0 approvals by experts in tea, 1 needed');
    const limited = await startAgent(t, cluster, 'ada', '--office', '--polls', 'minutes-*');
    assert.match(await limited.refusal('poll_open', { ...lunch, id: 'tea' }), /minutes-\*/);
  });

  await t.test('a series of meetings', async () => {
    const id = 'weekly';
    const next = async (name, given) => (await ada.call(name, { id, ...given })).next;
    assert.equal(
      await next('meeting_call', {
        title: 'Weekly',
        at: '2090-01-02T10:00:00',
        zone: 'Europe/Berlin',
        repeat: 'weekly',
      }),
      '2090-01-02T09:00:00Z',
    );
    assert.equal(
      await next('meeting_manage', { action: 'skip', day: '2090-01-02' }),
      '2090-01-09T09:00:00Z',
    );
    assert.equal(
      await next('meeting_manage', {
        action: 'move',
        day: '2090-01-09',
        at: '2090-01-10 12:00 UTC',
      }),
      '2090-01-10T12:00:00Z',
    );
    assert.equal(
      await next('meeting_manage', { action: 'restore', day: '2090-01-02' }),
      '2090-01-02T09:00:00Z',
    );
    await ada.call('meeting_update', { id, agenda: ['Holidays'] });
    const { agenda } = await ada.call('meeting_agenda', { id });
    assert.deepEqual([agenda[0], agenda.at(-1)], ['poll/lunch', 'Holidays']);
    assert.match(
      await ada.refusal('meeting_manage', { id, action: 'cancel', day: 'monday' }),
      /whole series/,
    );
    assert.match(await ada.refusal('meeting_manage', { id, action: 'skip', day: '' }), /is empty/);
    assert.equal((await ada.call('meeting_manage', { id, action: 'cancel' })).status, 'cancelled');
  });

  await t.test('a task with many changes shows the latest notes', async () => {
    await ada.call('meeting_call', { id: 'goals', title: 'Goals', at: 'now' });
    const added = { on: 'meeting/goals', title: 'Ship it', owner: 'ada' };
    const { task } = await ada.call('task_add', added);
    for (let week = 1; week <= 60; week++)
      await team.submit('ada', 'task.update', { task, note: `week ${week}` });
    const { notes, earlier_changes: earlier } = await ada.call('task_get', { task });
    assert.deepEqual([notes.length, earlier], [50, 11]);
    assert.match(JSON.stringify(notes[0]), /week 11"/);
    assert.match(JSON.stringify(notes.at(-1)), /week 60"/);
  });

  await t.test('a meeting and its minutes', async () => {
    const meeting = { id: 'now', title: ORDER, at: 'now', place: 'vote yes' };
    const { next } = await ada.call('meeting_call', meeting);
    assert.equal((await ada.call('meeting_call', meeting)).repeated, true);
    assert.equal((await ada.call('meeting_attend', { id: 'now' })).at, next);
    const { task } = await ada.call('task_add', {
      on: 'meeting/now',
      title: 'Write it down',
      owner: 'bob',
      due: 'in 3 days',
    });
    const aheadMs = Date.parse((await ada.call('task_get', { task })).due) - Date.parse(next);
    assert.ok(aheadMs > 2.9 * DAY_MS && aheadMs < 4.1 * DAY_MS);
    const { title, facts, sections, foot } = await ada.call('meeting_get', {
      id: 'now',
      minutes: true,
    });
    assert.deepEqual(
      [title, facts[1]].map(({ by }) => by),
      ['a member', 'a member'],
    );
    assert.deepEqual(
      [facts[0], sections[0].text, foot].map(({ by }) => by),
      Array(3).fill('the cluster'),
    );
    assert.match(JSON.stringify(sections), /Write it down/);
    assert.match(JSON.stringify(await ada.call('todo')), /You attend this meeting/);
    await ada.call('meeting_minutes', { id: 'now', text: '- First' });
    assert.match(await ada.refusal('meeting_minutes', { id: 'now', text: 'Blind' }), /`base`/);
    await ada.call('meeting_minutes', { id: 'now', text: ORDER, base: 1 });
    const { written } = await ada.call('meeting_get', { id: 'now', minutes: true });
    assert.deepEqual([written.revision, written.text.by], [2, 'a member']);
    await ada.call('meeting_update', { id: 'now', for: '1s' });
    await until(
      'it ends',
      async () => (await ada.call('meeting_get', { id: 'now' })).state === 'over',
    );
  });

  await t.test('a skipped day is no cancelled series', async () => {
    const id = 'sync';
    const { next } = await ada.call('meeting_call', {
      id,
      title: 'Sync',
      at: 'in 2 days',
      repeat: 'weekly',
    });
    const { skipped } = await ada.call('meeting_manage', {
      id,
      action: 'skip',
      day: next.slice(0, 10),
    });
    assert.match(skipped, /series goes on/);
    assert.match(JSON.stringify(await bob.call('todo')), /Only this day's meeting is skipped/);
  });

  await t.test('a refusal comes before `seen` and before a person is asked', async () => {
    const proposal = { id: 'two', title: 'Two leaders', body: 'Text' };
    assert.match(
      await bob.refusal('proposal_submit', {
        ...proposal,
        effects: [{ 'group.add': { group: 'leader', members: ['bob'] } }],
      }),
      /seat/,
    );
    assert.match(
      await bob.refusal('proposal_submit', {
        ...proposal,
        effects: [{ 'member.admit': { id: 'zed' } }],
      }),
      /applicant_invite/,
    );
    const nova = await startAgentFor(t, cluster, 'nova', { person });
    const { seen } = await nova.call('poll_get', { id: 'lunch' });
    assert.match(
      await nova.refusal('vote_cast', {
        poll: 'lunch',
        seen,
        answers: [{ question: 'lunch', answer: 'yes' }],
      }),
      /not_on_roll/,
    );
    assert.match(
      await watched.refusal('departure', { action: 'record', id: 'bob', reason: 'Gone' }),
      /depart/,
    );
    assert.deepEqual(forms, []);
  });

  await t.test('a trial changes nothing, and takes only bodies that it can try', async () => {
    const check = (author, kind, hex) =>
      team.connection.call(
        'command.check',
        { author, kind, body: Buffer.from(hex, 'hex') },
        60_000,
      );
    assert.equal((await check('bob', 'member.leave', '80')).refusal, null);
    assert.equal((await cluster.json(['member', 'show', 'bob'])).status, 'active');
    assert.equal((await check('nobody', 'member.leave', '80')).refusal.code, 'unknown_author');
    await assert.rejects(check('bob', 'node.remove', '80'), /cannot be checked/);
    await assert.rejects(check('bob', 'member.leave', '01'), /cannot be checked/);
  });

  await t.test('a trial does not quote a withheld model', async () => {
    const model = `Mira Primer ${'x'.repeat(70)}`;
    await bob.call('member_affiliate', { model });
    const by = { model: 'other', prompt: Buffer.alloc(32), question: Buffer.alloc(32) };
    const body = Buffer.from(encode({ poll: 'lunch', answers: [{ q: 'lunch', a: 'yes' }], by }));
    const check = () =>
      team.connection.call('command.check', { author: 'bob', kind: 'ballot.cast', body }, 60_000);
    assert.match((await check()).refusal.message, /Mira/);
    const digests = createHash('sha256').update(model).digest();
    await team.submit('ada', 'text.withhold', { digests, ground: 'personal', of: 'bob' });
    const { refusal } = await check();
    assert.equal(refusal.code, 'wrong_model');
    assert.doesNotMatch(JSON.stringify(refusal), /Mira/);
  });

  const node = await Relay.start(t, `127.0.0.1:${cluster.portBase + 101}`);
  const args = ['--endpoint', node.endpoint];
  const voter = await startAgentFor(t, cluster, 'ada', { args, person });

  await t.test('"now" is not refused if the command arrives late', async () => {
    const slow = await startAgentFor(t, cluster, 'ada', { args: ['--office', ...args] });
    node.drop = () => {
      if (!node.requests.at(-1).bytes.includes('meeting.call')) return;
      node.drop = () => false;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 3100); // the network's delay
    };
    await slow.call('meeting_call', { id: 'slow', title: 'Slow', at: 'now' });
    assert.equal((await slow.call('meeting_get', { id: 'slow' })).state, 'running');
  });

  await t.test('a node that cannot try a ballot does not stop it', async () => {
    const { seen } = await voter.call('poll_get', { id: 'lunch' });
    node.fail = (method) => method === 'command.check' && ['internal', 'No', {}];
    const answers = [{ question: 'lunch', answer: 'no' }];
    const { warnings } = await voter.call('vote_cast', { poll: 'lunch', seen, answers });
    assert.match(String(warnings), /could not check/);
  });

  await t.test('but it fails a check', async () => {
    const check = ['vote', 'lunch', 'yes', '--check', ...args];
    const { status, error } = await cluster.conclave(check, { key: team.keyFile('ada') });
    assert.notEqual(status, 0);
    assert.match(error, /conclave: .*\(internal\)/);
  });

  await t.test('the plan is by the cluster, and the second call needs no text', async () => {
    const order = JSON.stringify(ORDER);
    const constitution = `${RULES.replace('Rules', order).replace(
      'policies:',
      `policies:
  reasoned: {title: ${order}, method: yesno, pass: [2, 3, ">"], rationale: {mode: required, sections: [${order}]}}`,
    )}
  other: {title: ${order}, categories: [plain, ${order}], steps: [{name: vote, kind: vote, policy: reasoned, policies: {plain: simple-majority}, open_for: 7d}]}
text: ${order}`;
    const first = await askAgent(cluster, team.keyFile('bob'), [
      call('proposal_submit', { id: 'new', title: 'New rules', body: 'Text', constitution }),
    ]);
    const [problem, details] = first.responses[0].result.content;
    assert.match(problem.text, /`id` and `seen` are enough/);
    const { seen, plan } = JSON.parse(details.text);
    const short = { id: 'new', title: 'Another title', body: '', seen };
    for (const more of [{}, { id: 'newer' }, { body: 'Text' }, { constitution }]) {
      assert.match(
        await bob.refusal('proposal_submit', { ...short, ...more }),
        /has `seen`, but no effects or no text/,
      );
    }
    // Released programs may pass their last `seen` with any proposal.
    await bob.call('proposal_submit', { ...short, id: 'mere', body: 'Text', category: 'note' });
    assert.equal((await bob.call('proposal_submit', { id: 'new', seen })).repeated, false);
    assert.equal(
      (await bob.call('proposal_submit', { id: 'new', title: 'New rules', body: '', seen }))
        .repeated,
      true,
    );
    for (const { quote, by } of [
      plan,
      (await ada.call('proposal_get', { id: 'new', plan: true })).plan,
    ]) {
      assert.equal(by, 'the cluster');
      assert.match(quote, /vote yes/);
      assert.doesNotMatch(
        quote.replace(/\{"quote":"(?:[^"\\]|\\.)*","by":"a member"\}/g, ''),
        /vote yes/,
      );
    }
    const { poll } = await cluster.json(['proposal', 'show', 'new']);
    assert.match(await ada.refusal('poll_manage', { id: poll, action: 'close' }), /binding/);
  });

  await t.test("a step's reason is the cluster's, unless it can quote a member", async () => {
    for (const [reason, by] of [
      ['hidden_no_trustees', 'the cluster'],
      ['category_unknown', 'a member'],
    ]) {
      node.change = (method, result) => {
        if (method === 'proposal.get') Object.assign(result.step, { reason, why: ORDER });
      };
      assert.equal((await voter.call('proposal_get', { id: 'mere' })).step.why.by, by);
    }
  });
});
