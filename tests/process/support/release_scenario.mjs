// Tests the conclave command of any version with the flags and the JSON output of the release: the life of a proposal, from the members' keys
// to the decision, its receipts and the audit. test_release_client.mjs runs this scenario with the release's program and with the new one.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { runAssembly } from './release_assembly.mjs';
import { RELEASE_STOPS } from './versions.mjs';

const NOBODY = '127.0.0.1:1'; // no node listens here, so a command that succeeds needs no server
const HEX_32 = /^[0-9a-f]{32}$/;
const HEX_64 = /^[0-9a-f]{64}$/;

// Runs conclave, and keeps the output of each step. All ids end with `tag`, so that several scenarios can share a cluster. `canReplay` is false if
// the program does not know the cluster's state machine version: then it can verify receipts, but not a whole log.
export class Scenario {
  constructor({ cluster, programs, tag, name, canReplay = true }) {
    Object.assign(this, { cluster, programs, tag, name, canReplay });
    this.directory = path.join(cluster.directory, tag);
    this.receipts = path.join(this.directory, 'receipts');
    this.steps = new Map(); // name of the step -> its JSON output
    fs.mkdirSync(this.directory);
  }

  id(name) { return `${name}.${this.tag}`; }
  file(name) { return path.join(this.directory, name); }
  key(name) { return this.file(`${name}.key`); }

  write(name, text) {
    fs.writeFileSync(this.file(name), text);
    return this.file(name);
  }

  // Runs conclave with `words` and returns {status, out, error}. `by` is the member whose key it uses; without it, the chair's.
  run(words, { by, environment, ...options } = {}) {
    return this.cluster.conclave(words, {
      ...(by ? { key: this.key(by) } : {}), programs: this.programs, ...options,
      environment: { CONCLAVE_RECEIPTS: this.receipts, ...environment },
    });
  }

  keep(step, output) {
    assert.ok(!this.steps.has(step), `two steps are called "${step}"`);
    this.steps.set(step, output);
    return output;
  }

  // Runs a command that must succeed with --json. Keeps and returns its output.
  async print(step, words, options = {}) {
    const { status, out, error } = await this.run([...words, '--json', '--timeout', '60s'], options);
    assert.equal(status, 0, `${this.name}: conclave ${words.join(' ')}: exit status ${status}, expected 0\n${out}${error}`);
    return this.keep(step, JSON.parse(out));
  }

  // Like print. The output must have this schema.
  async ask(step, schema, words, options) {
    const output = await this.print(step, words, options);
    assert.equal(output.schema, `conclave.${schema}.v1`, `${this.name}: conclave ${words.join(' ')}: schema`);
    return output;
  }

  // Runs a command that changes the log. Returns its reply.
  async change(step, words, options) {
    const reply = await this.ask(step, 'reply', words, options);
    assert.equal(reply.code, 'ok', step);
    assert.match(reply.request, /^[^:]+:[0-9a-f]{32}$/, step);
    return reply;
  }

  // Runs a command that must fail, with --json and without. Returns the object on standard error.
  async fail(step, status, code, words, { timeout = '60s', ...options } = {}) {
    const where = `${this.name}: conclave ${words.join(' ')}`;
    const [json, plain] = await Promise.all([['--json'], []].map((more) => this.run([...words, ...more, '--timeout', timeout], options)));
    assert.equal(json.status, status, `${where}: exit status ${json.status}, expected ${status}\n${json.out}${json.error}`);
    assert.equal(json.out, '', `${where}: standard output of a failure`);
    const error = JSON.parse(json.error);
    assert.deepEqual([error.schema, error.code, error.exit_status], ['conclave.error.v1', code, String(status)], where);
    assert.ok(error.message, `${where}: the error has no "message"`);
    if (error.reply) {
      assert.equal(error.reply.code, code, `${where}: the code in "reply"`);
      assert.ok(error.reply.message, `${where}: the refusal has no "message" in "reply"`);
    }
    assert.equal(plain.status, status, `${where}: exit status without --json\n${plain.error}`);
    const [first] = plain.error.split('\n');
    assert.match(first, new RegExp(`^conclave: .{8,} \\(${code}\\)$`), `${where}: the line on standard error has no message`);
    return this.keep(step, error);
  }
}

async function members(scenario) {
  for (const name of ['ada', 'bob', 'eve']) {
    const made = await scenario.ask(`key new ${name}`, 'key', ['key', 'new', scenario.id(name), '--key', scenario.key(name)]);
    assert.match(made.key, HEX_64);
    assert.equal(made.locked, false);
  }
  const shown = await scenario.run(['key', 'show', scenario.key('ada'), '--public']);
  assert.match(shown.out, /^ed25519:[A-Za-z0-9_-]{43}\n$/);
  await scenario.ask('key list', 'keys', ['key', 'list', scenario.directory]);
  await scenario.change('member admit', ['member', 'admit', scenario.id('ada'), '--public-key', scenario.key('ada'), '--name', 'Ada', '--kind', 'person',
    '--weight', '2', '--class', scenario.id('cooks'), '--role', 'expert:technical']);
  await scenario.change('member admit, by the text of a key', ['member', 'admit', scenario.id('bob'), '--public-key',
    (await scenario.run(['key', 'show', scenario.key('bob'), '--public'])).out.trim(), '--class', scenario.id('cooks')]);
  await scenario.change('member admit, without options', ['member', 'admit', scenario.id('eve'), '--public-key', scenario.key('eve')]);
  await scenario.change('member update', ['member', 'update', scenario.id('eve'), '--name', 'Eve', '--class', 'guests,late',
    '--role', 'host', '--weight', '3']);
  await scenario.change('member update, to nothing', ['member', 'update', scenario.id('eve'), '--no-roles', '--status', 'suspended']);
  const ada = await scenario.ask('member show', 'member', ['member', 'show', scenario.id('ada')]);
  assert.deepEqual([ada.name, ada.kind, ada.weight, ada.classes, ada.roles, ada.status],
    ['Ada', 'person', '2', [scenario.id('cooks')], ['expert:technical'], 'active']);
  const eve = await scenario.ask('member show, suspended', 'member', ['member', 'show', scenario.id('eve')]);
  assert.deepEqual([eve.classes, eve.roles, eve.status], [['guests', 'late'], [], 'suspended']);
  const { items } = await scenario.ask('member list', 'members', ['member', 'list', '--limit', '1000']);
  assert.equal(items.filter(({ id }) => id.endsWith(scenario.tag)).length, 3);
}

async function policies(scenario) {
  const policy = { method: 'score', min: 0, max: 10, pass: [6, 10, '>='], quorum: [1, 2, 'heads'], rationale: { mode: 'optional', max: 100 } };
  await scenario.change('policy put', ['policy', 'put', scenario.id('taste'), scenario.write('policy.json', JSON.stringify(policy))]);
  const stored = await scenario.ask('policy show', 'policy', ['policy', 'show', scenario.id('taste'), '--version-number', '1']);
  assert.deepEqual([stored.version, stored.policy.pass, stored.policy.revote], ['1', ['6', '10', '>='], 'allowed']);
  await scenario.change('policy put, from policy show', ['policy', 'put', scenario.id('taste'), scenario.write('again.json', JSON.stringify(stored))]);
  const veto = { class: scenario.id('cooks'), trigger: 'explicit', justification: 5, share_of: 'answered', reject: [1, 1], revise: [1, 2] };
  await scenario.change('policy put, with a veto', ['policy', 'put', scenario.id('careful'), scenario.write('careful.json',
    JSON.stringify({ method: 'yesno', pass: [1, 2, '>'], veto, experts: { domain: 'technical', approvals: 1, objections: 0 } }))]);
  await scenario.ask('policy list', 'policies', ['policy', 'list']);
}

async function proposals(scenario) {
  await scenario.change('proposal submit', ['proposal', 'submit', scenario.id('soup'), '--title', 'Soup', '--body', 'Hot.',
    '--category', 'food'], { by: 'ada' });
  await scenario.change('proposal submit, from a file', ['proposal', 'submit', scenario.id('salad'), '--title', 'Salad',
    '--file', scenario.write('salad.md', 'Cold.\n')]);
  const revised = await scenario.change('proposal revise', ['proposal', 'revise', scenario.id('soup'), '--body', 'Hot, with bread.'], { by: 'ada' });
  assert.equal(revised.result.revision, '2');
  const soup = await scenario.ask('proposal show', 'proposal', ['proposal', 'show', scenario.id('soup')]);
  assert.deepEqual([soup.title, soup.body, soup.category, soup.stage, soup.revision], ['Soup', 'Hot, with bread.', 'food', 'submitted', '2']);
  assert.equal((await scenario.ask('proposal show, of a revision', 'proposal', ['proposal', 'show', scenario.id('soup'), '--revision', '1'])).body, 'Hot.');
  await scenario.change('proposal withdraw', ['proposal', 'withdraw', scenario.id('salad'), '--reason', 'Too cold.']);
  const { items } = await scenario.ask('proposal list', 'proposals', ['proposal', 'list', '--stage', 'withdrawn']);
  assert.deepEqual(items.filter(({ id }) => id.endsWith(scenario.tag)).map(({ title }) => title), ['Salad']);
}

async function votes(scenario) {
  const poll = scenario.id('lunch');
  await scenario.change('poll open', ['poll', 'open', poll, '--title', 'Lunch', '--for', '2h', '--class', scenario.id('cooks'), '--policy', 'simple-majority',
    '--question', `taste,policy=${scenario.id('taste')},proposal=${scenario.id('soup')}`, '--question', 'late,title=Shall it be late, or later?']);
  const open = await scenario.ask('poll show, open', 'poll', ['poll', 'show', poll]);
  assert.deepEqual([open.title, open.state, open.roll, open.questions.length], ['Lunch', 'open', { heads: '2', weight: '3' }, 2]);
  await scenario.ask('poll list', 'polls', ['poll', 'list', '--state', 'open']);
  await scenario.ask('poll roll', 'roll', ['poll', 'roll', poll]);

  await scenario.change('vote', ['vote', poll, 'taste=4', 'late=no', '--why', 'taste=It was cold.'], { by: 'ada' });
  const voted = await scenario.change('vote, again', ['vote', poll, 'taste=8', 'late=yes', '--yes'], { by: 'ada' });
  assert.deepEqual(voted.result, { ballot: '2', answered: '2' });
  const ballot = { answers: [{ q: 'taste', a: 5, why: 'Too hot.' }] };
  await scenario.change('vote, from a file', ['vote', poll, '--file', scenario.write('ballot.json', JSON.stringify(ballot)), '--no-receipt'], { by: 'bob' });

  const { questions: [taste, late] } = await scenario.ask('tally', 'tally', ['tally', poll]);
  assert.deepEqual([taste.scored, taste.score_sum, taste.verdict.outcome], [['2', '3'], '21', 'passed']); // 2 * 8 + 5 of 30: 7 of 10
  assert.deepEqual([late.yes, late.no, late.left_out], [['1', '2'], ['0', '0'], '1']);
  await scenario.ask('tally, of a question', 'tally', ['tally', poll, 'taste']);
  const stored = await scenario.ask('ballot show', 'ballot', ['ballot', 'show', poll, scenario.id('bob')]);
  assert.deepEqual([stored.answers.length, stored.answers[0].a, stored.answers[0].why], [1, '5', 'Too hot.']);
  await scenario.ask('ballot list', 'ballots', ['ballot', 'list', poll]);

  const request = await scenario.ask('request', 'request', ['request', voted.request]);
  assert.deepEqual([request.state, request.reply.code, request.reply.index], ['committed', 'ok', voted.index]);
  return voted;
}

async function refusals(scenario) {
  const poll = scenario.id('lunch');
  const vote = (...words) => ['vote', poll, ...words, '--yes'];
  await scenario.fail('without an argument', 2, 'usage', ['tally']);
  await scenario.fail('an unknown option', 2, 'usage', ['tally', poll, '--colour']);
  await scenario.fail('no such poll', 3, 'unknown_poll', ['tally', scenario.id('breakfast')]);
  await scenario.fail('no such decision', 3, 'not_found', ['decision', 'show', `${poll}/taste`]);
  await scenario.fail('no such member', 3, 'unknown_member', ['member', 'update', scenario.id('nobody'), '--name', 'Nobody']);
  await scenario.fail('not the chair', 4, 'not_chair', ['member', 'update', scenario.id('bob'), '--name', 'Bob'], { by: 'ada' });
  await scenario.fail('not the author', 4, 'not_author', ['proposal', 'revise', scenario.id('soup'), '--title', 'Stew'], { by: 'bob' });
  await scenario.fail('not on the roll', 4, 'not_on_roll', vote('late=yes'), { by: 'eve' });
  await scenario.fail('nobody there', 5, 'unreachable', ['tally', poll], { endpoints: NOBODY, timeout: '300ms' });
  await scenario.fail('a member twice', 6, 'duplicate_id', ['member', 'admit', scenario.id('ada'), '--public-key', scenario.key('ada')]);
  await scenario.fail('a score too high', 6, 'score_out_of_range', vote('taste=11'), { by: 'ada' });
  await scenario.fail('a long rationale', 6, 'rationale_length', vote('taste=1', '--why', `taste=${'long '.repeat(30)}`), { by: 'ada' });
  await scenario.fail('a proposal in a poll', 6, 'wrong_stage', ['proposal', 'withdraw', scenario.id('soup')], { by: 'ada' });
  const refused = await scenario.fail('no such question', 6, 'unknown_question', vote('early=yes'), { by: 'ada' });

  // The stored reply of a refusal is found by its request, and the receipt of the refused command proves it.
  const { state, reply } = await scenario.ask('request, refused', 'request', ['request', refused.request]);
  assert.deepEqual([state, reply.code, reply.index], ['committed', 'unknown_question', refused.reply.index]);
  assert.equal(reply.message, refused.message, 'the message of a refusal when it is asked for again');
  await scenario.ask('receipt, of a refusal', 'receipt', ['receipt', '--request', refused.request, '--out', scenario.file('refused.tlog-proof')]);
}

async function decisions(scenario) {
  const poll = scenario.id('lunch');
  const closed = await scenario.change('poll close', ['poll', 'close', poll, '--yes']);
  assert.deepEqual(closed.result.decisions, [['taste', 'passed'], ['late', 'passed']]);
  const decision = await scenario.ask('decision show', 'decision', ['decision', 'show', `${poll}/taste`]);
  assert.deepEqual([decision.outcome, decision.tally.score_sum, decision.superseded_by], ['passed', '21', null]);
  await scenario.ask('decision list', 'decisions', ['decision', 'list', '--poll', poll]);
  await scenario.ask('poll show, closed', 'poll', ['poll', 'show', poll]);
  assert.equal((await scenario.ask('proposal show, decided', 'proposal', ['proposal', 'show', scenario.id('soup')])).stage, 'accepted');
  await scenario.fail('a closed poll', 6, 'poll_closed', ['vote', poll, 'late=no', '--yes'], { by: 'ada' });

  const until = new Date(Date.now() + 3_600_000).toISOString().replace(/\.\d+/, '');
  await scenario.change('poll open, until a time', ['poll', 'open', scenario.id('dinner'), '--title', 'Dinner', '--until', until,
    '--question', `q,supersedes=${poll}/taste,proposal=${scenario.id('soup')}`, '--question', `safe,policy=${scenario.id('careful')},title=Is it safe?`]);
  await watch(scenario, scenario.id('dinner'));
  await scenario.change('vote, with a veto and a review', ['vote', scenario.id('dinner'), 'q=yes', 'safe=no', '--veto', 'safe', '--why', 'safe=It is boiling.',
    '--review', 'safe=object', '--yes', '--no-receipt'], { by: 'ada' });
  const { answers: [, safe] } = await scenario.ask('ballot show, with a veto', 'ballot', ['ballot', 'show', scenario.id('dinner'), scenario.id('ada')]);
  assert.deepEqual([safe.a, safe.veto, safe.review, safe.why], ['no', true, 'object', 'It is boiling.']);
  await scenario.change('poll cancel', ['poll', 'cancel', scenario.id('dinner'), '--reason', 'No bread.']);
  assert.equal((await scenario.ask('decision show, cancelled', 'decision', ['decision', 'show', `${scenario.id('dinner')}/q`])).reason, 'No bread.');
}

// Follows a poll's events while a member votes until the first one is seen.
async function watch(scenario, poll) {
  await scenario.cluster.digests(); // each node has opened the poll: no event of that comes any more
  let watching = true;
  const watched = scenario.run(['watch', '--poll', poll, '--count', '1', '--for', '60s', '--json']).finally(() => { watching = false; });
  while (watching) await scenario.run(['vote', poll, 'q=yes', '--yes', '--no-receipt'], { by: 'ada' });
  const { status, out, error } = await watched;
  assert.equal(status, 0, `${scenario.name}: conclave watch\n${error}`);
  const event = scenario.keep('watch', JSON.parse(out));
  assert.deepEqual([event.schema, event.type, event.poll, event.member], ['conclave.event.v1', 'ballot.in', poll, scenario.id('ada')]);
}

async function proofs(scenario, voted) {
  const poll = scenario.id('lunch');
  const { cluster: id } = await scenario.ask('cluster show', 'cluster', ['cluster', 'show']);
  assert.match(id, HEX_32);
  const receipt = scenario.file('ada.tlog-proof');
  await scenario.ask('receipt', 'receipt', ['receipt', poll, scenario.id('ada'), '--out', receipt]);
  await scenario.ask('receipt, by its place', 'receipt', ['receipt', '--index', voted.index, '--position', voted.position,
    '--out', scenario.file('place.tlog-proof')]);
  assert.equal(fs.readFileSync(scenario.file('place.tlog-proof'), 'utf8').split('\n')[2], fs.readFileSync(receipt, 'utf8').split('\n')[2]);
  await scenario.ask('receipt, pending', 'pending', ['receipt', '--pending']);
  const proven = await scenario.ask('verify', 'receipt', ['verify', receipt, '--cluster', id, '--public-key', scenario.key('ada')], { endpoints: NOBODY });
  assert.deepEqual([proven.author, proven.code, proven.index, proven.command.answers.map(({ a }) => a)],
    [scenario.id('ada'), 'ok', voted.index, ['8', 'yes']]);
  const refusal = await scenario.ask('verify, of a refusal', 'receipt', ['verify', scenario.file('refused.tlog-proof'), '--cluster', id],
    { endpoints: NOBODY });
  assert.equal(refusal.code, 'unknown_question');
  await scenario.ask('audit', 'audit', ['audit', '--cluster', id]);
  await scenario.ask('witness', 'witnessed', ['witness', scenario.file('witness'), '--once', '--cluster', id]);
}

// Returns the output of `verify --export --json`. Everything must be proven, except that the nodes may not have signed the last entries yet
// when the file was made (exit status 8).
export function verified({ status, out, error }, where) {
  assert.ok(status === 0 || status === 8, `${where}: exit status ${status}\n${out}${error}`);
  const output = JSON.parse(out);
  assert.equal(output.schema, 'conclave.verified.v1', where);
  if (status === 8) assert.deepEqual(output.not_proven, [], where);
  return output;
}

async function records(scenario, voted) {
  const { items: [entry] } = await scenario.ask('log', 'log', ['log', '--from', voted.index, '--limit', '1']);
  assert.equal(entry.commands[Number(voted.position)].request, voted.request);
  const { status, out, error } = await scenario.run(['export', '--from', voted.index, '--to', voted.index, '--timeout', '60s']);
  assert.equal(status, 0, error);
  const lines = out.trim().split('\n').map((line) => JSON.parse(line));
  assert.deepEqual(lines.map(({ schema }) => schema), ['conclave.export.v1', 'conclave.entry.v1', 'conclave.end.v1']);
  scenario.keep('export', lines);
  await scenario.ask('export, to a file', 'exported', ['export', '--out', scenario.file('export.jsonl')]);
  await scenario.run(['export', '--format', 'msgpack', '--out', scenario.file('export.msgpack')]);
  assert.ok(fs.statSync(scenario.file('export.msgpack')).size > 1000);
  await scenario.ask('backup save', 'saved', ['backup', 'save', scenario.file('backup')]);
  await scenario.ask('backup inspect', 'inspected', ['backup', 'inspect', scenario.file('backup')]);
  for (const words of [['verify', '--export', scenario.file('export.jsonl')], ['backup', 'verify', scenario.file('backup')]]) {
    if (scenario.canReplay) {
      const result = await scenario.run([...words, '--json'], { endpoints: NOBODY });
      scenario.keep(words.slice(0, 2).join(' '), verified(result, `${scenario.name}: conclave ${words.join(' ')}`));
    } else {
      const { status, error: refusal } = await scenario.run(words, { endpoints: NOBODY });
      assert.equal(status, 1, `${scenario.name}: conclave ${words.join(' ')}\n${refusal}`);
      assert.match(refusal, RELEASE_STOPS);
    }
  }
}

async function nodes(scenario) {
  await scenario.cluster.is('healthy');
  const status = await scenario.ask('status', 'status', ['status']);
  assert.deepEqual([status.health, status.up, status.of], ['healthy', '3', '3']);
  await scenario.ask('cluster status', 'cluster_status', ['cluster', 'status']);
  await scenario.ask('top', 'top', ['top', '--once', '--interval', '200ms']);
  await scenario.change('cluster set', ['cluster', 'set', '--reads', 'public', '--auto-replace', 'off']);
  await scenario.run(['key', 'new', scenario.id('bob'), '--key', scenario.key('new')]);
  await scenario.change('member rotate-key', ['member', 'rotate-key', '--new-key', scenario.key('new')], { by: 'bob' });
  await scenario.change('member revoke', ['member', 'revoke', scenario.id('bob'), '--reason', 'He left.']);
  const { keys } = await scenario.ask('member show, revoked', 'member', ['member', 'show', scenario.id('bob')]);
  assert.deepEqual(keys.map(({ ended }) => ended), ['replaced', 'revoked']);
}

// Runs the commands that need no cluster.
async function files(scenario) {
  const nobody = { endpoints: NOBODY, key: scenario.key('founder') };
  const addresses = ['--node', '1=127.0.0.1:1,127.0.0.1:2', '--node', '2=127.0.0.1:3,127.0.0.1:4'];
  await scenario.ask('init', 'init', ['init', '--name', 'hive', '--chair', 'founder', '--chair-name', 'Founder', ...addresses, '--reads', 'members', '--tls',
    '--out', scenario.file('hive')], nobody);
  const certificates = scenario.file('hive/certs');
  await scenario.ask('certs client', 'certs', ['certs', 'client', 'laptop', '--dir', certificates, '--days', '90'], nobody);
  await scenario.ask('certs list', 'certs', ['certs', 'list', certificates], nobody);
  if (scenario.canReplay) {
    const restored = await scenario.ask('restore', 'restored', ['restore', scenario.file('backup'), ...addresses,
      '--out', scenario.file('restored')], { endpoints: NOBODY });
    assert.equal(restored.chair, 'chair');
  }
  await scenario.ask('version', 'version', ['version']);

  // The help may be reworded. An option keeps its name, still takes a value or none, and can still be repeated.
  const { commands, options } = JSON.parse((await scenario.run(['help', '--json'])).out);
  const allOptions = [{ command: 'conclave', options }, ...commands].flatMap(({ command, verb, options: own }) => [
    { command, verb: verb ?? '' },
    ...own.map(({ name, argument, repeatable }) =>
      ({ command, verb: verb ?? '', option: name, takesValue: argument !== null, ...(repeatable && { repeatable }) })),
  ]);
  assert.ok(allOptions.length > 100);
  scenario.keep('options', allOptions);
}

// Adds a node that is never started, and removes it. Meanwhile the cluster is degraded, so no other scenario may run there.
export async function changeNodes(scenario, node) {
  const { cluster } = scenario;
  await scenario.change('cluster add', ['cluster', 'add', node, '--peer', `127.0.0.1:${cluster.portBase + 7}`, '--client', cluster.endpoint(7),
    '--standby', '--out', scenario.file('ticket')]);
  await scenario.change('cluster remove', ['cluster', 'remove', node]);
}

// Runs the whole scenario of the release. Returns it with the output of each step.
export async function runScenario(options) {
  const scenario = new Scenario(options);
  await members(scenario);
  await policies(scenario);
  await proposals(scenario);
  const voted = await votes(scenario);
  await refusals(scenario);
  await decisions(scenario);
  await proofs(scenario, voted);
  await runAssembly(scenario);
  await records(scenario, voted);
  await nodes(scenario);
  await files(scenario);
  return scenario;
}
