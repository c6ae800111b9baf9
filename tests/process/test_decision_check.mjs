// Tests `conclave decision check` on real clusters: each state of a decision, and endpoints that lie.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { keyOf, makeCommand } from '../chaos/lib/rpc.mjs';
import { Cluster, until } from './support/cluster.mjs';
import { ask } from './support/node.mjs';
import { Relay } from './support/relay.mjs';

const STATUS = { in_force: 0, failed: 10, superseded: 11, open: 12, different: 13 };
const PATIENT = ['--timeout', '60s'];
const sha256 = (text) => createHash('sha256').update(text).digest('hex');

// Returns functions that act on a cluster as its chair.
function helpers(cluster) {
  const check = (words, options) => cluster.conclave(['decision', 'check', ...words, '--json', ...(words.includes('--timeout') ? [] : PATIENT)], options);
  return {
    check,
    async is(state, words, options) {
      const { status, out, error } = await check(words, options);
      assert.equal(status, STATUS[state], `${words.join(' ')}: ${out}${error}`);
      const verdict = JSON.parse(out);
      assert.deepEqual([verdict.state, verdict.in_force], [state, state === 'in_force']);
      return verdict;
    },
    async fails(status, code, words, options) {
      const result = await check(words, options);
      assert.deepEqual([result.status, result.out, JSON.parse(result.error).code], [status, '', code], result.error);
      return result.error;
    },
    open: (id, ...words) => cluster.json(['poll', 'open', id, '--title', 'A poll', '--for', '1h', ...words]),
    async decide(id, answer) {
      await cluster.json(['vote', id, answer, '--yes']);
      if ((await cluster.json(['poll', 'show', id])).state === 'open') await cluster.json(['poll', 'close', id, '--yes']);
    },
    propose: (id, body, ...words) => cluster.json(['proposal', 'submit', id, '--title', 'A proposal', '--body', body, ...words]),
  };
}

test('decisions without a constitution', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true, trustees: true });
  const { check, is, fails, open, decide, propose } = helpers(cluster);
  const id = (await ask(cluster.portBase + 101, 'hello', {})).result.cluster;
  const shown = async (decision) => (await cluster.json(['decision', 'show', decision])).in_force;

  await t.test('a question is open, in force, and then superseded', async () => {
    await open('a', '--question', 'q,title=Pizza?');
    await is('open', ['a/q', '--wait', '100ms']);
    await decide('a', 'yes');
    const verdict = await is('in_force', ['a/q', '--sha256', sha256('Pizza?').toUpperCase(), '--cluster', Buffer.from(id).toString('hex')]);
    assert.deepEqual([verdict.pinned, verdict.fresh, verdict.outcome, await shown('a/q')], [true, false, 'passed', true]);
    await is('different', ['a/q', '--sha256', sha256('Pasta?')]);
    await is('different', ['a/q', '--track', 'release']);
    await is('different', ['a/q', '--category', 'release']);
    await open('b', '--question', 'q,supersedes=a/q,title=Pasta?');
    await decide('b', 'no');
    assert.equal((await is('in_force', ['a/q'])).pinned, false);
    await is('failed', ['b/q']);
    await open('c', '--question', 'q,supersedes=a/q,title=Pasta?');
    await decide('c', 'yes');
    await is('superseded', ['a/q']);
    assert.deepEqual([await shown('a/q'), await shown('b/q'), await shown('c/q')], [false, false, true]);
  });

  await t.test('a cancelled poll has failed, and its proposal stays open', async () => {
    await propose('P-1', 'One');
    await open('d', '--proposal', 'P-1');
    await cluster.json(['poll', 'cancel', 'd', '--reason', 'By mistake']);
    assert.equal((await is('failed', ['d/P-1'])).outcome, 'cancelled');
    await is('open', ['P-1']);
  });

  await t.test('the text is the revision that was voted on, and of options the one that won', async () => {
    await cluster.json(['proposal', 'revise', 'P-1', '--body', 'Two']);
    await propose('P-2', 'Three');
    await open('e', '--question', 'q,title=Which?', '--option', 'P-1', '--option', 'P-2', '--option', 'later=Later');
    await decide('e', 'P-1');
    for (const name of ['P-1', 'e/q']) await is('in_force', [name, '--sha256', sha256('Two')]);
    for (const text of ['One', 'Three', 'Which?', 'Later']) await is('different', ['e/q', '--sha256', sha256(text)]);
    await is('different', ['P-1', '--sha256', sha256('One')]);
    const unnamed = await is('different', ['e/q']);
    assert.deepEqual([unnamed.winners, /--winner/.test(unnamed.message)], [['P-1'], true]);
    await is('in_force', ['e/q', '--winner', 'P-1']);
    for (const name of ['e/q', 'c/q']) await is('different', [name, '--winner', 'later']);
  });

  await t.test('one of several winners can be repealed alone', async () => {
    for (const name of ['W-1', 'W-2']) await propose(name, `Text of ${name}`);
    await open('two', '--question', 'q,policy=approval,title=Which?', '--winners', '2', '--option', 'W-1', '--option', 'W-2');
    await decide('two', 'W-1,W-2');
    assert.deepEqual((await is('in_force', ['two/q', '--winner', 'W-2'])).winners, ['W-1', 'W-2']);
    await propose('W-3', 'Repeal', '--replaces', 'W-2');
    await open('less', '--proposal', 'W-3');
    await decide('less', 'yes');
    await is('superseded', ['two/q', '--winner', 'W-2']);
    await is('in_force', ['two/q', '--winner', 'W-1']);
    await is('superseded', ['two/q', '--sha256', sha256('Text of W-2')]);
    await is('in_force', ['two/q', '--sha256', sha256('Text of W-1')]);
  });

  await t.test('wrong names and options are errors', async () => {
    await fails(3, 'unknown_proposal', ['a', '--wait', '1h']);
    await fails(3, 'unknown_poll', ['none/q']);
    await fails(3, 'not_found', ['a/none']);
    for (const words of [['a/'], ['a/q/r'], ['a/q', '--sha256', ''], ['a/q', '--sha256', 'abc'], ['a/q', '--wait', 'soon'], ['a/q', '--stale']]) await fails(2, 'usage', words);
    await fails(4, 'wrong_cluster', ['c/q', '--cluster', '00'.repeat(16)]);
  });

  await t.test('a sealed poll is open while it is counted, and a wait through a gateway outlasts its restart', async () => {
    await open('sealed', '--question', 'q,title=Sealed?', '--sealed');
    await cluster.json(['vote', 'sealed', 'yes', '--yes']);
    for (const n of [1, 2]) await cluster.local('kill', `trustee${n}`);
    await cluster.conclave(['poll', 'close', 'sealed', '--yes', '--timeout', '1s']);
    await until('the poll is being opened', async () => (await cluster.json(['poll', 'show', 'sealed'])).hidden.phase === 'opening');
    assert.match((await is('open', ['sealed/q'])).message, /counting/);
    const waiting = is('in_force', ['sealed/q', '--wait', '5m', '--fresh'], { endpoints: cluster.webUrl() });
    await cluster.local('kill', 'gateway1');
    await cluster.local('up');
    assert.equal((await waiting).fresh, true);
  });

  await t.test('a wait ends by an event, and asks nothing meanwhile', async () => {
    const relay = await Relay.start(t, cluster.endpoint(1));
    await open('f', '--question', 'q,title=Soon?');
    const waiting = is('failed', ['f/q', '--wait', '5m'], { endpoints: relay.endpoint });
    await until('the first replay', () => relay.requests.some(({ method, params }) => method === 'log.read' && params.limit === 1000));
    relay.take();
    await decide('f', 'no');
    await waiting;
    assert.ok(relay.requests.filter(({ method }) => method === 'cluster.get').length <= 2);
  });

  await t.test('a node that lies gains nothing', async () => {
    const relay = await Relay.start(t, cluster.endpoint(1));
    const lied = { endpoints: relay.endpoint, environment: { CONCLAVE_CACHE: 'off' } };
    const remembering = { environment: { CONCLAVE_RECEIPTS: path.join(cluster.directory, 'receipts') } };
    const before = {};
    relay.change = (method, result) => { before[method] = result; };
    await is('in_force', ['P-1'], lied);
    await propose('P-3', 'Repeal', '--replaces', 'P-1');
    await open('g', '--proposal', 'P-3');
    await decide('g', 'yes');
    for (const name of ['P-1', 'e/q']) await is('superseded', [name], remembering);

    const isOfRepeal = ({ command }) => Buffer.from(command).includes('P-3');
    const lies = {
      'drops the repeal': (items) => { for (const item of items) item.commands = item.commands?.filter((each) => !isOfRepeal(each)); },
      'ends the log early': (items) => { items.splice(0, Infinity, ...items.filter(({ index }) => index <= before['cluster.get'].index)); },
      'changes a text': (items) => {
        for (const each of items.flatMap((item) => item.commands ?? [])) each.command = Buffer.from(Buffer.from(each.command).toString('latin1').replace('Three', 'Other'), 'latin1');
      },
      'changes the time': (items) => { items.findLast((item) => item.commands?.length > 0).time += 1; },
    };
    for (const [name, lie] of Object.entries(lies)) {
      relay.change = (method, result) => { if (method === 'log.read') lie(result.items); };
      await fails(1, 'not_proven', ['P-1'], lied).catch((error) => assert.fail(`${name}: ${error.message}`));
    }
    relay.change = (method, result) => { if (method === 'log.read') lies['changes a text'](result.items); };
    assert.match(await fails(1, 'not_proven', ['P-1'], lied), /the signature of this proposal.submit is not by the key of its author/);
    relay.change = (method, result) => (method === 'record.checkpoint' ? { ...result, note: `${result.note.split('\n').slice(0, 5).join('\n')}\n` } : result);
    await fails(1, 'not_proven', ['P-1'], lied);

    // The guide admits that an old checkpoint passes, unless there is a newer one to compare it with.
    relay.change = (method, result) => (['record.checkpoint', 'cluster.get'].includes(method) ? before[method] : result);
    await is('in_force', ['P-1'], lied);
    assert.match(await fails(1, 'not_proven', ['P-1', '--fresh'], lied), /may be outdated/);
    await fails(5, 'not_final', ['P-1', '--timeout', '2s'], { ...lied, ...remembering });
  });

  await t.test('the first endpoint cannot choose the cluster, unless the user has pinned it', async (t) => {
    const other = await Cluster.start(t, 3);
    await other.json(['receipt', '--index', '2', '--out', path.join(other.directory, 'signed')]);
    const both = { endpoints: `${cluster.endpoint(await cluster.leader())},${other.endpoints()}` };
    assert.match(await fails(1, 'fork', ['c/q'], both), /the endpoints disagree/);
    await is('in_force', ['c/q', '--cluster', Buffer.from(id).toString('hex')], both);
  });

  await t.test('a withheld text is replayed with a member\'s key', async () => {
    await propose('P-4', 'About Mira Primer');
    await cluster.json(['text', 'withhold', 'Mira Primer', '--ground', 'personal', '--reason', 'At her request', '--yes']);
    assert.match(await fails(4, 'proof_needed', ['c/q'], { key: path.join(cluster.directory, 'none.key') }), /withheld/);
    await is('in_force', ['c/q']);
  });

  await t.test('of applicants, only a service replays a withheld text, and none can make itself one', async () => {
    const job = await cluster.admit('job', '--kind', 'service', '--status', 'applicant');
    const key = await cluster.admit('stranger', '--kind', 'person', '--status', 'applicant');
    assert.equal((await cluster.conclave(['member', 'update', 'stranger', '--kind', 'service'], { key })).status, 4);
    for (const endpoints of [cluster.endpoint(1), cluster.webUrl()]) {
      await is('in_force', ['c/q'], { key: job, endpoints, environment: { CONCLAVE_CACHE: 'off' } });
      assert.equal((await check(['c/q'], { key, endpoints, environment: { CONCLAVE_CACHE: 'off' } })).status, 4);
    }
  });

  await t.test('an applicant is told that only active members can export or search the log', async () => {
    const key = await cluster.admit('newcomer', '--kind', 'person', '--status', 'applicant');
    for (const endpoints of [cluster.endpoint(1), cluster.webUrl()]) {
      for (const words of [['export'], ['text', 'find', 'Mira']]) {
        const { status, error } = await cluster.conclave(words, { key, endpoints });
        assert.equal(status, 4, error);
        assert.match(error, /^conclave: .*only an active member can .*\nhint: use an active member's key/);
      }
    }
  });

  await t.test('signers whom the first chair has appointed need that chair\'s key', async () => {
    const relay = await Relay.start(t, cluster.endpoint(1));
    const { result: { nodes } } = await ask(cluster.portBase + 101, 'cluster.get', {});
    const { command: link } = makeCommand({ cluster: id, author: 'chair', kind: 'cluster.signers', lifetimeMs: 60_000,
      key: keyOf(Buffer.from(fs.readFileSync(path.join(cluster.data, 'chair.key'), 'utf8').trim().split('\n')[1], 'base64url')),
      body: { number: 1, nodes: nodes.map(([node, , , key]) => [node, key]) } });
    relay.change = (method, result) => (method === 'record.checkpoint' ? { ...result, links: [link] } : result);
    assert.match(await fails(1, 'not_proven', ['c/q'], { endpoints: relay.endpoint }), /CONCLAVE_CHAIR_KEY/);
    const { public_key: key } = await cluster.json(['key', 'show']);
    await is('in_force', ['c/q'], { endpoints: relay.endpoint, environment: { CONCLAVE_CHAIR_KEY: key } });
  });
});

const CONSTITUTION = `
title: Releases
groups:
  board: {initial: [chair]}
  delegates: {seats: 1}
powers:
  polls: [members]
policies:
  majority: {method: yesno, base: eligible, pass: [1, 2, ">"], revote: final, early_close: {min_open: 1s}}
  choice: {method: approval, pass: [1, 2, ">"], revote: final, early_close: {min_open: 1s}}
tracks:
  slow:
    categories: [slow]
    steps:
      - {name: vote, kind: vote, by: [members], policy: majority, open_for: 1h}
      - {name: enact, kind: enact, after: 1h}
  consent:
    categories: [consent]
    steps:
      - {name: consent, kind: review, by: [board], approvals: 1, within: 1h}
      - {name: enact, kind: enact, after: 1s}
  contested:
    categories: [contested]
    steps:
      - {name: review, kind: review, by: [board], approvals: 1, within: 1h}
      - {name: discussion, kind: discussion, at_least: 1s, at_most: 1h, takes: [rival]}
      - {name: vote, kind: vote, by: [members], policy: choice, open_for: 1h}
  rival:
    effects: [{option.add: {}}]
    steps: []
  election:
    elects: {group: delegates, before: 14d}
    steps:
      - {name: review, kind: review, by: [board], approvals: 1, within: 1h, late: next}
      - {name: discussion, kind: discussion, at_least: 1s, at_most: 1h, late: next, takes: [nomination]}
      - {name: vote, kind: vote, by: [members], policy: choice, open_for: 1h}
  nomination:
    effects: [{option.add: {member: $member}}]
    steps: []
  twice:
    categories: [twice]
    steps:
      - {name: first, kind: vote, by: [members], policy: majority, open_for: 1h}
      - {name: second, kind: vote, by: [members], policy: majority, open_for: 1h}
  amendment:
    may: [rules]
    steps: [{name: vote, kind: vote, by: [members], policy: majority, open_for: 1h}]
`;

test('decisions under a constitution', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const { is, open, propose } = helpers(cluster);
  const ada = await cluster.admit('ada', '--kind', 'person');
  fs.writeFileSync(path.join(cluster.directory, 'rules.yaml'), CONSTITUTION);
  await cluster.json(['constitution', 'apply', path.join(cluster.directory, 'rules.yaml'), '--yes']);
  const vote = async (proposal, answer, poll = `${proposal}-vote`) => {
    for (const key of [undefined, ada]) await cluster.conclave(['vote', poll, answer, '--yes', ...PATIENT], { key });
    await until('the poll has closed', async () => (await cluster.json(['poll', 'show', poll])).state === 'closed');
  };

  // Runs `conclave proposal WORDS` during the proposal's discussion, which a concern with the given number keeps open meanwhile.
  const addOption = async (proposal, concern, words) => {
    await cluster.json(['comment', 'add', proposal, '--kind', 'concern', 'Please wait.']);
    await cluster.json(['proposal', 'review', proposal, '--approve']);
    await cluster.json(['proposal', ...words, '--yes']);
    await cluster.json(['comment', 'resolve', concern]);
    await until('the vote opens', async () => (await cluster.json(['proposal', 'show', proposal])).stage === 'voting');
  };

  await t.test('a straw poll is never in force', async () => {
    await open('straw', '--question', 'q,title=Deploy?', '--policy', 'majority');
    await is('failed', ['straw/q', '--wait', '1h']);
  });

  await t.test('a decision that has passed is open until it is enacted', async () => {
    await propose('S-1', 'Slowly', '--category', 'slow');
    await vote('S-1', 'yes');
    assert.match((await is('open', ['S-1-vote/S-1'])).message, /not enacted yet/);
    await is('open', ['S-1']);
  });

  await t.test('the first of two votes puts nothing in force', async () => {
    await propose('T-1', 'Twice', '--category', 'twice');
    await vote('T-1', 'yes');
    for (const name of ['T-1', 'T-1-vote/T-1']) await is('open', [name]);
    await vote('T-1', 'yes', 'T-1-vote-2');
    for (const name of ['T-1', 'T-1-vote-2/T-1']) await is('in_force', [name, '--sha256', sha256('Twice')]);
    await is('failed', ['T-1-vote/T-1']);
    const { category, policy } = await is('in_force', ['T-1', '--category', 'twice']);
    assert.deepEqual([category, policy], ['twice', 'majority']);
    for (const name of ['T-1', 'T-1-vote-2/T-1']) await is('different', [name, '--category', 'release']);
  });

  await t.test('the question of a proposal that has lost to a rival text does not pass', async () => {
    await cluster.json(['proposal', 'submit', 'M-1', '--title', 'Main', '--body', 'Main', '--category', 'contested'], { key: ada });
    await addOption('M-1', '1', ['rival', 'M-1', '--title', 'Rival', '--body', 'Rival']);
    await vote('M-1', 'chair-M-1');
    await is('failed', ['M-1']);
    assert.match((await is('different', ['M-1-vote/M-1'])).message, /lost to a rival/);
    await is('different', ['M-1-vote/M-1', '--sha256', sha256('Main')]);
    await is('in_force', ['M-1-vote/M-1', '--sha256', (await cluster.json(['proposal', 'show', 'chair-M-1'])).sha256]);
  });

  await t.test('an election is in force, with its winners', async () => {
    const id = 'election.delegates.1';
    await addOption(id, '2', ['nominate', id, 'ada']);
    await vote(id, 'ada');
    assert.deepEqual((await is('in_force', [`${id}-vote/${id}`, '--track', 'election', '--winner', 'ada'])).winners, ['ada']);
    await is('different', [`${id}-vote/${id}`]);
  });

  await t.test('a timer enacts a proposal without a vote', async () => {
    await cluster.json(['proposal', 'submit', 'C-1', '--title', 'By consent', '--body', 'Agreed', '--category', 'consent'], { key: ada });
    const waiting = is('in_force', ['C-1', '--wait', '5m', '--sha256', sha256('Agreed'), '--track', 'consent'], { endpoints: cluster.webUrl() });
    await cluster.json(['proposal', 'review', 'C-1', '--approve']);
    assert.equal((await waiting).decision, null);
  });

  await t.test('a context pins the cluster', async () => {
    const own = { endpoints: '', environment: { HOME: cluster.directory, XDG_CONFIG_HOME: path.join(cluster.directory, 'config') } };
    await cluster.json(['login', cluster.webUrl(), '--key', ada], own);
    assert.equal((await is('in_force', ['C-1'], own)).pinned, true);
  });
});
