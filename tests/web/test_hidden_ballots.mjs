// Tests the cryptography of the client package (src/hidden) without a browser: against the vectors that the C code passes too, and against a real
// cluster with trustees.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { sign } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { decode, encode, makeCommand } from '../chaos/lib/rpc.mjs';
import { callPatiently } from '../process/support/chair.mjs';
import { Cluster, sourceDirectory } from '../process/support/cluster.mjs';
import { HiddenPolls } from './support/hidden.mjs';
import { clientModule } from './support/page_module.mjs';
import { Team } from './support/world.mjs';

const { refusalOf } = await clientModule('hidden/check.ts');
const { cellsOf, isRanking, ranksOf } = await clientModule('hidden/choices.ts');
const { electionOf, embed } = await clientModule('hidden/secret.ts');
const { FalseTerms, readTerms, signedTerms } = await clientModule('hidden/terms.ts');
const { verifyReceipt } = await clientModule('verify/receipt.ts');

const HOUR_MS = 3_600_000;
const OPTIONS = ['a', 'b', 'c'].map((id) => ({ id, title: id.toUpperCase() }));

test('elections, cells and embedded rankings are those of the vectors', async () => {
  const vectors = JSON.parse(fs.readFileSync(path.join(sourceDirectory, 'tests/unit/common/hidden/noble.json'), 'utf8'));
  const terms = readTerms(Uint8Array.from(Buffer.from(vectors.terms, 'hex')));
  assert.equal(electionOf(terms), vectors.election);
  for (const { answers, values } of vectors.choices) {
    assert.deepEqual(terms.questions.map((question, at) => (isRanking(question) ? ranksOf : cellsOf)(question, answers[at].a)), values);
  }
  for (const { ranks, point } of vectors.embeddings) assert.equal(Buffer.from((await embed(ranks)).toBytes()).toString('hex'), point);
});

test('the time that embedding takes does not show how soon a ranking has found its point', async () => {
  const counterOf = async (ranks) => (await embed(ranks)).toBytes()[0];
  const timeOf = async (ranks) => {
    const times = [];
    while (times.length < 5) {
      const before = process.cpuUsage();
      await embed(ranks);
      const { user, system } = process.cpuUsage(before);
      times.push(user + system);
    }
    return Math.min(...times);
  };
  const [early, late] = [[1, 0, 0], [1, 1, 3]];
  assert.deepEqual(await Promise.all([early, late].map(counterOf)), [0, 98]);
  assert.ok(await timeOf(late) < 3 * await timeOf(early));
});

const PASS = { pass: [1, 2, '>'] };
const VETO = { class: 'core', trigger: 'explicit', justification: 10, share_of: 'roll', reject: [1, 2], revise: [1, 4] };
const GATES = { veto: VETO, experts: { domain: 'law', approvals: 1, objections: 1 } };
const SCORE = { method: 'score', min: 1, max: 5, ...PASS };
const POLICIES = {
  plain: { method: 'yesno', ...PASS },
  gated: { method: 'yesno', ...PASS, ...GATES, rationale: { mode: 'none' } },
  reasoned: { method: 'yesno', ...PASS, rationale: { mode: 'required', min: 6, max: 20, sections: ['Why:'] } },
  named: { method: 'yesno', ...PASS, by: 'required' },
  low: { ...SCORE, veto: { ...VETO, trigger: ['score', 1] }, rationale: { mode: 'none' } },
  scores: SCORE,
  approving: { method: 'approval', most: 2, ...PASS, ...GATES },
  ranking: { method: 'ranked', unranked: 'last', none: true, ...GATES },
  skipping: { method: 'ranked', unranked: 'skip', none: false },
  seating: { method: 'stv', tie: 'listed' },
};
const WITH_OPTIONS = ['scores', 'approving', 'ranking', 'skipping', 'seating'];
const CHOICES = [undefined, 'yes', 'no', 'abstain', 'perhaps', null, true, {}, [{}], { a: true, b: 1, c: 1 }, -1, 0, 1, 2, 2.5, 5, 6, [], ['a'], ['none'], ['b', 'none'], ['a', 'b'], ['a', 'b', 'c'], ['a', 'a'], ['x'],
  [1], [[]], [['a']], [['a', 'b']], [['a', 'b'], 'c'], [['a'], ['a']], [[['a']]], { a: 1, b: 5, c: 3 }, { a: 1, b: 5 }, { a: 0, b: 5, c: 3 }, { a: 1, b: 2, x: 3 }];
const REASONS = [undefined, null, 5, 'Why: \0\x1b', '', 'Why:', 'Why: äö', 'It is against the law', 'Nine byte', 'Why: ääääääää', 'x'.repeat(8192), 'x'.repeat(8193)];
const VETOES = [true, false, 1, Array(200).fill('c'), [], ['a'], ['c', 'c'], ['none'], ['x']];
const REVIEWS = ['approve', 'perhaps', {}, { a: 'object' }, { a: 'perhaps' }, { none: 'approve' }, { x: 'approve' }];

// Returns pairs of a member and a ballot: every choice, and for some of them every reason, veto and review.
function casesOf(q) {
  const usual = WITH_OPTIONS.includes(q) ? [undefined, 'abstain', q === 'scores' ? { a: 1, b: 1, c: 1 } : ['a', 'b']] : [undefined, ...(q === 'low' ? [1, 2] : ['yes', 'no'])];
  const rest = [...REASONS.map((why) => ({ why })), ...REVIEWS.map((review) => ({ review })),
    ...VETOES.flatMap((veto) => ['Nine byte', 'It is against the law'].map((why) => ({ veto, why })))];
  const answers = [...CHOICES.map((a) => ({ a })), ...usual.flatMap((a) => rest.map((more) => ({ a, ...more })))].map((answer) => JSON.parse(JSON.stringify({ q, ...answer })));
  const members = POLICIES[q].veto || POLICIES[q].by ? ['ada', 'bob', 'eve'] : ['ada'];
  return members.flatMap((member) => answers.map((answer) => [member, [answer]]));
}

// Returns ballots that say which model has cast them.
function casesOfModels(poll) {
  const by = { model: 'm1', prompt: Buffer.alloc(32), question: Buffer.from(poll.asked, 'hex') };
  const versions = ['2', '', 2, 'a\n', '\x7f', '\x85', 'ä'.repeat(64), 'ä'.repeat(65)].map((version) => ({ version }));
  const changes = [{}, { model: 'm2' }, { prompt: Buffer.alloc(31) }, { prompt: 'x'.repeat(32) }, { colour: 1 }, ...versions];
  return ['ada', 'bob'].flatMap((member) => changes.map((change) => [member, [{ q: 'named', a: 'yes' }], { ...by, ...change }]));
}

const refusalsOfPython = (...input) => JSON.parse(execFileSync('/usr/bin/python3', ['-B', path.join(sourceDirectory, 'tests/clients/python/refusals.py')],
  { input: encode(input), env: { PYTHONPATH: path.join(sourceDirectory, 'tools/clients/python/src') } }));

// A sealed poll and an open one have the same questions. The packages must refuse for the first exactly what the cluster refuses in the second.
async function compareChecks(t, team, polls) {
  for (const [id, policy] of Object.entries(POLICIES)) await team.submit('chair', 'policy.put', { id, policy: { title: id, ...policy } });
  const questions = Object.keys(POLICIES).map((id) => ({ id, title: id, policy: id, ...(WITH_OPTIONS.includes(id) && { options: OPTIONS }) }));
  await polls.open('twin', 'Open', { questions, classes: ['voters'] });
  await polls.open('checked', 'Sealed', { questions, classes: ['voters'], hidden: 'sealed' });
  const poll = { ...await polls.get('polls/checked'), asked: (await polls.get('polls/twin')).asked };
  const authors = Object.fromEntries(await Promise.all(['ada', 'bob', 'eve'].map(async (id) => [id, await polls.authorOf('checked', id)])));
  const yes = { q: 'plain', a: 'yes' };
  const cases = [...Object.keys(POLICIES).flatMap(casesOf), ...[[], [yes, yes], [{ q: 'x', a: 'yes' }], [{ ...yes, colour: 1 }], [yes, { q: 'low', a: 9 }]].map((answers) => ['ada', answers])];
  cases.push(...casesOfModels(poll));
  const inPython = refusalsOfPython(poll, authors, cases);
  const differences = [];
  let accepted = 0;
  const left = [...cases];
  await Promise.all(Array.from({ length: 16 }, async () => {
    while (left.length > 0) {
      const [author, answers, by] = left.pop();
      const refusals = { TypeScript: refusalOf(poll, { ...authors[author], by }, answers), Python: inPython.pop() };
      const { command } = makeCommand({ cluster: team.cluster, author, key: team.key(author), kind: 'ballot.cast', body: { poll: 'twin', answers, ...(by && { by }) }, lifetimeMs: HOUR_MS });
      const { code, message } = await callPatiently(team.connection, 'submit', { command });
      for (const [client, refusal] of Object.entries(refusals)) {
        if ((code === 'ok') !== (refusal === '')) differences.push(`${client}: ${author} ${JSON.stringify(by ?? answers).slice(0, 120)}: "${refusal}", but ${code} ${message}`);
      }
      accepted += code === 'ok';
    }
  }));
  assert.deepEqual(differences, []);
  assert.ok(accepted > 100 && cases.length - accepted > 100);
  const amending = { ...poll, questions: poll.questions.map((question) => ({ ...question, effects: [{ 'constitution.apply': {} }] })) };
  for (const [shown, model, isValid] of [[amending, null, true], [amending, 'm1', false], [poll, null, false]]) { // src/governance/poll/ballot_by.c
    const [bob, answers] = [{ ...authors.bob, member: { kind: 'model', model } }, [{ q: 'named', a: 'yes' }]];
    assert.deepEqual([!refusalOf(shown, bob, answers), !refusalsOfPython(shown, { bob }, [['bob', answers]])[0]], [isValid, isValid]);
  }
  t.diagnostic(`${cases.length} ballots, of which ${accepted} are valid`);
}

async function refuseFalseTerms(team, polls) {
  const questions = [{ id: 'q', title: 'Which?', policy: 'scores', options: OPTIONS }];
  for (const id of ['real', 'other']) await polls.open(id, 'Secret', { hidden: 'secret', questions });
  const [{ poll, terms }] = [await polls.ready('real'), await polls.ready('other')];
  const [real, other] = [await polls.get('polls/real/key'), await polls.get('polls/other/key')];
  const changed = (change) => {
    const fields = decode(Buffer.from(real.terms, 'hex'));
    change(fields);
    return { ...real, terms: Buffer.from(encode(fields)).toString('hex') };
  };
  const [envelope] = decode(Buffer.from(real.confirms[0].command, 'base64url'));
  const forged = { command: Buffer.from(encode([envelope, sign(null, envelope, team.key('ada').privateKey)])).toString('base64url') };
  const [first, ...rest] = real.confirms;
  const answers = {
    'another poll': other,
    'another key': changed((fields) => { fields[8] = decode(Buffer.from(other.terms, 'hex'))[8]; }),
    'reordered options': changed((fields) => fields[11][0][2].reverse()),
    'one seat': { ...changed((fields) => { fields[10] = [0]; }), confirms: [first] },
    'a missing confirm': { ...real, confirms: rest },
    'a confirm twice': { ...real, confirms: [rest[0], ...rest] },
    'a confirm of other terms': { ...real, confirms: [other.confirms[0], ...rest] },
    'a forged confirm': { ...real, confirms: [forged, ...rest] },
    'another command first, whose receipt the pages would check': { ...real, confirms: [other.confirms[0], ...real.confirms] },
    'cut terms': { ...real, terms: real.terms.slice(0, -2) },
  };
  for (const [what, answer] of Object.entries(answers)) assert.throws(() => signedTerms(answer, terms.cluster, poll), FalseTerms, what);
  assert.throws(() => signedTerms(real, '00'.repeat(16), poll), FalseTerms);
  for (const told of [{ mode: 'sealed' }, { round: '2' }, { least: '5' }, { need: '3' }, { one_operator: null }, { secret_keys: [poll.hidden.key] }]) {
    assert.throws(() => signedTerms(real, terms.cluster, { ...poll, hidden: { ...poll.hidden, ...told } }), FalseTerms, JSON.stringify(told));
  }
  assert.equal(Buffer.from(signedTerms(real, terms.cluster, poll).key).toString('hex'), poll.hidden.key);
}

async function proveLargeTerms(polls) {
  const options = Array.from({ length: 31 }, (_, i) => ({ id: `o${i}`.padEnd(64, '-'), title: `Option ${i}` }));
  await polls.open('large', 'Large', { hidden: 'secret', questions: ['a', 'b', 'c', 'd'].map((id) => ({ id, title: id, policy: 'approval', options })) });
  await polls.ready('large');
  const [first, second] = (await polls.get('polls/large/key')).confirms;
  const { receipt } = await polls.get(`record/receipt?index=${first.index}&position=${first.position}`);
  assert.equal((await verifyReceipt(receipt, null)).command, null);
  assert.equal((await verifyReceipt(receipt, null, { command: Buffer.from(first.command, 'base64url') })).command.kind, 'trustee.confirm');
  await assert.rejects(verifyReceipt(receipt, null, { command: Buffer.from(second.command, 'base64url') }), /not the one in the log/);
}

test('hidden ballots and a real cluster', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true, trustees: true });
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  await team.admit('ada', { kind: 'person', classes: ['voters', 'core'], roles: ['expert:law'] });
  await team.admit('bob', { kind: 'model', model: 'm1', classes: ['voters'] });
  await team.admit('cleo', { kind: 'person', classes: ['voters'] });
  await team.admit('eve', { kind: 'person', roles: ['expert:law'] }); // on the rolls only as an expert
  const polls = new HiddenPolls(cluster, team);
  await t.test('the pages and Python refuse the ballots that the cluster refuses', (own) => compareChecks(own, team, polls));
  await t.test('false terms are refused', () => refuseFalseTerms(team, polls));
  await t.test('a receipt proves terms that are too large to be in it', () => proveLargeTerms(polls));
});
