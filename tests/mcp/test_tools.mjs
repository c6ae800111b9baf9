// Tests the tools of `conclave mcp` on a real cluster: agents read polls, vote, verify their receipts, and contribute to discussions.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { makeCommand } from '../chaos/lib/rpc.mjs';
import { Cluster, binaryDirectory, run } from '../process/support/cluster.mjs';
import { fill } from '../web/support/world.mjs';
import { environmentOf, startAgent, startAgentFor } from './support/session.mjs';

const PROPOSAL_BYTES = 65_536; // the longest text of a proposal

// Starts `conclave mcp` for a single call of a tool. Returns the result, or null if the process was killed before it answered.
async function callOnce(cluster, member, name, given, { args = [], environment = {} } = {}) {
  const _meta = { 'io.modelcontextprotocol/protocolVersion': '2026-07-28', 'io.modelcontextprotocol/clientCapabilities': {} };
  const line = JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'tools/call', params: { name, arguments: given, _meta } });
  const { out, signal, error } = await run(path.join(binaryDirectory, 'conclave'), ['mcp', '--confirm', 'never', ...args],
    { input: `${line}\n`, environment: { ...environmentOf(cluster, member), ...environment } });
  if (signal === 'SIGKILL') return null;
  assert.ok(out, error);
  return JSON.parse(out).result;
}

test('agents take part', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const team = await fill(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());

  await t.test('the to-do list leads to a vote with a receipt', async (t) => {
    const mia = await startAgent(t, cluster, 'mia', '--confirm', 'never');
    const waiting = async () => (await mia.call('todo')).items.filter((item) => item.settle?.tool === 'vote_cast');
    const [item] = await waiting();
    const poll = await mia.call(item.read.tool, item.read.arguments);
    assert.deepEqual(poll.questions.map(({ question }) => question), ['pizza', 'garden']);
    assert.equal(poll.questions.some((question) => 'count' in question), false);

    // Other members vote in the meantime.
    await team.submit('dan', 'ballot.cast', { poll: 'lunch', answers: [{ q: 'pizza', a: 'no' }] });
    const answers = [{ question: 'pizza', answer: 'yes', why: 'It can be shared.' }, { question: 'garden', answer: '5' }];
    const half = await mia.call(item.settle.tool, { ...item.settle.arguments, seen: poll.seen, answers: answers.slice(0, 1) });
    assert.deepEqual(half.unanswered, ['garden']);
    assert.match(await mia.refusal('vote_cast', { poll: 'monday', seen: poll.seen, answers }), /the poll monday is closed/);
    const { request, unanswered } = await mia.call(item.settle.tool, { ...item.settle.arguments, seen: poll.seen, answers });
    assert.equal(unanswered, undefined);
    assert.equal((await mia.call('request_status', { request })).state, 'committed');
    assert.deepEqual((await waiting()).map(({ read }) => read.arguments.id), ['H-004-vote']);

    const after = await mia.call('poll_get', { id: 'lunch' });
    assert.deepEqual(after.your_answers, { pizza: 'yes', garden: '5' });
    assert.equal(after.questions[0].count.yes, 2); // cleo and mia
    assert.equal(after.questions[0].count.no, 1);

    const proven = await mia.call('receipt_verify', { poll: 'lunch' });
    assert.deepEqual([proven.command, proven.answers], ['ballot.cast by mia', { pizza: 'yes', garden: '5' }]);
    const { out: receipt } = await cluster.conclave(['receipt', 'lunch', 'mia', '--out', '-']);
    assert.deepEqual(await mia.call('receipt_verify', { receipt }), proven);
    assert.match(await mia.refusal('receipt_verify', { receipt: receipt.replace(/^index \d+$/m, 'index 0') }), /proves nothing/);
    assert.match(await mia.refusal('receipt_verify'), /either `poll`/);
    const guest = await startAgent(t, cluster, 'mia', '--read-only', '--polls', 'H-*');
    assert.match(await guest.refusal('receipt_verify', { receipt }), /only polls that match H-\*/);
  });

  await t.test('a long proposal is read as a whole before the vote', async (t) => {
    const gwen = await startAgent(t, cluster, 'gwen', '--confirm', 'never');
    const body = '€'.repeat(PROPOSAL_BYTES / 3);
    await team.submit('leo', 'proposal.submit', { id: 'long', title: 'All details', track: 'direct', body });
    await team.submit('chair', 'poll.open', { id: 'long', title: 'Details', open_for_ms: 3_600_000, questions: [{ id: 'long', proposal: 'long', policy: 'simple-majority' }] });
    const ballot = { poll: 'long', answers: [{ question: 'long', answer: 'abstain' }] };
    let text = '';
    let part = await gwen.call('poll_get', { id: 'long' });
    for (; part.next; part = await gwen.call('poll_get', { id: 'long', ...part.next })) {
      text += (part.questions[0].text ?? part.questions[0].text_continued).quote;
      await gwen.refusal('vote_cast', { ...ballot, seen: part.next.after });
    }
    text += part.questions[0].text_continued.quote;
    assert.equal(text, body);
    await gwen.call('vote_cast', { ...ballot, seen: part.seen });

    let proposal = await gwen.call('proposal_get', { id: 'long' });
    text = proposal.text.quote;
    while (proposal.next) {
      proposal = await gwen.call('proposal_get', { id: 'long', ...proposal.next });
      text += proposal.text.quote;
    }
    assert.equal(text, body);
  });

  await t.test('the answer to a new proposal says what comes next', async (t) => {
    const iris = await startAgent(t, cluster, 'iris');
    const submit = (id, more) => iris.call('proposal_submit', { id, title: 'Open windows', body: 'Each hour.', ...more });
    const { track, step } = await submit('windows', { category: 'collaboration' });
    assert.deepEqual([track, step.kind, step.needed], ['hive', 'review', 1]);
    const waits = await submit('doors', { category: 'doors' });
    assert.deepEqual([waits.track, waits.step], ['direct', undefined]);
    await team.submit('dan', 'comment.add', { on: 'proposal/windows', body: 'It is cold.' });
    await team.submit('dan', 'comment.add', { on: 'proposal/windows', kind: 'question', body: 'Also at night?' });
    const { read, settle } = (await iris.call('todo')).items.find(({ settle }) => settle?.arguments.on === 'proposal/windows');
    const [comment] = (await iris.call(read.tool, read.arguments)).items; // the list begins with the comment of the to-do item
    assert.deepEqual([comment.body.quote, comment.comment], ['Also at night?', settle.arguments.reply_to]);
    assert.match(await iris.refusal('review_give', { id: 'windows', verdict: 'object', revision: 1 }), /an objection needs a `reason`/);
  });

  await t.test('a missing key file is told to the person and to the agent', async () => {
    const args = ['--key', 'none.key'];
    const { out, error } = await run(path.join(binaryDirectory, 'conclave'), ['mcp', ...args], { input: '', environment: environmentOf(cluster, 'bob') });
    assert.equal(out, '');
    assert.match(error, /^conclave: there is no key file none\.key/);
    const { isError, content } = await callOnce(cluster, 'bob', 'todo', {}, { args });
    assert.equal(isError, true);
    assert.match(content[0].text, /^there is no key file none\.key/);
  });

  await t.test('a killed agent casts one ballot', async () => {
    await team.submit('chair', 'poll.open', { id: 'killed', title: 'Kill', open_for_ms: 3_600_000, questions: [{ id: 'q', title: 'Why?', policy: 'simple-majority' }] });
    const { seen } = (await callOnce(cluster, 'bob', 'poll_get', { id: 'killed' })).structuredContent;
    const library = path.join(binaryDirectory, 'test-cut-off.so');
    let kills = 0;
    for (let isKilled = true; isKilled; kills++) { // kills it before its first change to a file, then before the second, and so on
      const environment = { LD_PRELOAD: library, CUT_OFF_BEFORE: String(kills + 1) };
      const ballot = { poll: 'killed', seen, answers: [{ question: 'q', answer: 'yes', why: `This is my opinion number ${kills}.` }] };
      isKilled = (await callOnce(cluster, 'bob', 'vote_cast', ballot, { environment })) === null;
      const { structuredContent: cast } = await callOnce(cluster, 'bob', 'vote_cast', ballot);
      assert.equal(cast.ballot, kills + 1); // the cluster numbers the member's ballots
      const { answers: [{ why }] } = await cluster.json(['ballot', 'show', 'killed', 'bob']);
      assert.equal(why, ballot.answers[0].why);
    }
    assert.ok(kills > 6, `it was killed only ${kills - 1} times`); // it writes and renames a file for the command, and again for the reply
  });

  await t.test('the ballot that counts is the last one, wherever it was cast', async (t) => {
    const cleo = await startAgent(t, cluster, 'cleo');
    const { seen } = await cleo.call('poll_get', { id: 'killed' });
    const vote = (answer) => cleo.call('vote_cast', { poll: 'killed', seen, answers: [{ question: 'q', answer }] });
    assert.equal((await vote('yes')).ballot, 1);
    await cluster.json(['vote', 'killed', 'q=no'], { key: path.join(cluster.data, 'cleo.key') });
    assert.match(await cleo.refusal('vote_cast', { poll: 'killed', seen, answers: [{ question: 'q', answer: 'yes' }] }), /something newer/);
    assert.equal((await vote('yes')).ballot, 3);
    assert.deepEqual(await vote('yes').then(({ ballot, repeated }) => [ballot, repeated]), [3, true]);
    const lunch = await cleo.call('poll_get', { id: 'lunch' });
    assert.match(await cleo.refusal('vote_cast', { poll: 'lunch', seen: lunch.seen, answers: [{ question: 'pizza', answer: 'no' }] }), /garden/);
    const answers = [{ question: 'pizza', answer: 'no' }, { question: 'garden', answer: '4' }];
    assert.equal((await cleo.call('vote_cast', { poll: 'lunch', seen: lunch.seen, answers })).repeated, false);
    assert.equal((await cleo.call('vote_cast', { poll: 'lunch', seen: lunch.seen, answers: answers.reverse() })).repeated, true);
  });

  await t.test('a ballot that arrives late replaces nothing', async (t) => {
    const gwen = await startAgent(t, cluster, 'gwen', '--confirm', 'never');
    const { seen } = await gwen.call('poll_get', { id: 'killed' });
    const vote = (answer) => gwen.call('vote_cast', { poll: 'killed', seen, answers: [{ question: 'q', answer }] });
    await vote('yes');

    // Simulate a ballot that was lost in the network: the agent has stored the command without a reply, and the cluster never received it.
    const { command } = makeCommand({ cluster: team.cluster, author: 'gwen', key: team.key('gwen'), kind: 'ballot.cast', lifetimeMs: 3_600_000,
      body: { poll: 'killed', answers: [{ q: 'q', a: 'no' }] } });
    const file = path.join(cluster.directory, 'data/conclave/mcp', Buffer.from(team.cluster).toString('hex'), 'gwen/ballot.killed');
    const kept = JSON.parse(fs.readFileSync(file, 'utf8'));
    fs.writeFileSync(file, JSON.stringify({ ...kept, command: Buffer.from(command).toString('base64url'), reply: null }));

    assert.equal((await vote('abstain')).ballot, 2);
    assert.equal((await team.connection.call('submit', { command }, 60_000)).code, 'nonce_reused');
    assert.deepEqual((await gwen.call('poll_get', { id: 'killed' })).your_answers, { q: 'abstain' });
  });

  for (const revision of ['2025-11-25', '2026-07-28']) {
    await t.test(`a person confirms the ballot (${revision})`, async (t) => {
      const asked = [];
      const answers = [{ action: 'decline' }, { action: 'accept', content: { cast: false } }, { action: 'accept', content: { cast: true } }];
      const person = (params) => { asked.push(params.message); return answers[asked.length - 1]; };
      const leo = await startAgentFor(t, cluster, 'leo', { args: ['--confirm', 'always'], person, ...(revision === '2026-07-28' ? { revision } : {}) });
      const { seen } = await leo.call('poll_get', { id: 'killed' });
      const ballot = { poll: 'killed', seen, answers: [{ question: 'q', answer: 'abstain', why: revision }] };
      const declined = await leo.refusal('vote_cast', ballot); // as headless clients do by themselves
      assert.match(declined, /^nothing was cast: the client declined .* their decision stands.* `conclave mcp --confirm never`.* `conclave agent`/);
      assert.doesNotMatch(declined, /said no/);
      assert.equal(await leo.refusal('vote_cast', ballot), 'nothing was cast: the person who was asked said no');
      assert.equal((await leo.call('vote_cast', ballot)).repeated, false);
      assert.equal((await leo.call('vote_cast', ballot)).repeated, true); // nothing new is signed, so no person has to confirm it
      assert.equal(asked.length, 3);
      assert.match(asked[0], new RegExp(`"Why\\?"\nAnswer: abstain\nReason, by the agent: "${revision}"\nRule: More than half`));
    });
  }

  await t.test('the options of the server limit what is signed', async (t) => {
    const reader = await startAgent(t, cluster, 'dan', '--read-only');
    const { tools } = await reader.client.listTools();
    assert.ok(tools.length > 0 && tools.every(({ annotations }) => annotations.readOnlyHint));
    const comment = (body) => ({ on: 'poll/lunch', body });
    const slow = await startAgent(t, cluster, 'dan', '--rate', '1');
    await slow.call('comment_add', comment('one'));
    assert.deepEqual((await slow.call('poll_get', { id: 'lunch' })).discussion, { on: 'poll/lunch', comments: 1, open_questions: 0, open_concerns: 0 });
    assert.match(await slow.refusal('comment_add', comment('two')), /again in \d\d s/);
    assert.equal((await slow.call('comment_add', comment('one'))).repeated, true);
    const { comment: number } = await team.submit('dan', 'comment.add', { on: 'poll/lunch', body: 'Too far?', kind: 'concern' });
    const narrow = await startAgent(t, cluster, 'dan', '--polls', 'H-*');
    for (const tool of ['comment_resolve', 'comment_acknowledge']) assert.match(await narrow.refusal(tool, { comment: Number(number) }), /only polls that match H-\*/);
    const reply = { on: 'proposal/H-001', body: 'No', reply_to: Number(number) }; // an error from the cluster would reveal the hidden poll
    assert.match(await narrow.refusal('comment_add', reply), /only polls that match H-\*/);
    const strict = await startAgent(t, cluster, 'dan', '--confirm', 'always');
    const { seen } = await strict.call('poll_get', { id: 'killed' });
    assert.match(await strict.refusal('vote_cast', { poll: 'killed', seen, answers: [{ question: 'q', answer: 'no' }] }), /`conclave vote killed`/);
  });

  await t.test('options are chosen in several forms, and the ballot says which model chose', async (t) => {
    const options = ['fox', 'owl', 'cat'].map((id) => ({ id, title: `The ${id}` }));
    await team.submit('chair', 'policy.put', { id: 'signed', policy: { method: 'ranked', unranked: 'last', by: 'required' } });
    await team.submit('chair', 'poll.open', { id: 'pets', title: 'Pets', open_for_ms: 3_600_000, delegation: {}, questions: [
      { id: 'best', title: 'Which is best?', policy: 'signed', options }, { id: 'nice', title: 'Which are nice?', policy: 'approval', options }] });
    const mia = await startAgent(t, cluster, 'mia', '--model-version', '4.1');
    const { seen, questions, counts_delegations: counts } = await mia.call('poll_get', { id: 'pets' });
    assert.ok(counts);
    assert.deepEqual(questions[0].options.map(({ id }) => id).sort(), ['cat', 'fox', 'none', 'owl']);
    const vote = (best, nice) => ({ poll: 'pets', seen, answers: [{ question: 'best', answer: best }, { question: 'nice', answer: nice }] });
    assert.match(await mia.refusal('vote_cast', vote('fox', 'fox')), /State it with member_affiliate/);
    await mia.call('member_affiliate', { model: 'gpt-oss' });
    assert.match(await mia.refusal('vote_cast', vote('fox,dog', 'fox')), /best: there is no option "dog"/);
    assert.equal((await mia.call('vote_cast', vote([['fox', 'owl'], 'cat'], ['owl']))).repeated, false);
    assert.equal((await mia.call('vote_cast', vote('fox=owl,cat', 'owl'))).repeated, true);
    assert.deepEqual((await mia.call('poll_get', { id: 'pets' })).your_answers, { best: 'fox=owl,cat', nice: 'owl' });
    const { by } = await team.connection.call('ballot.get', { poll: 'pets', member: 'mia' }, 60_000);
    const { asked } = await team.connection.call('poll.get', { id: 'pets' }, 60_000);
    assert.deepEqual([by.model, by.version, by.prompt.length, by.question], ['gpt-oss', '4.1', 32, asked]);
  });

  await t.test('an agent delegates its vote only in a poll that it has read', async (t) => {
    const asked = [];
    const person = ({ message }) => { asked.push(message); return { action: 'accept', content: { cast: true } }; };
    const leo = await startAgentFor(t, cluster, 'leo', { person });
    assert.match(await leo.refusal('vote_delegate', { poll: 'pets', to: 'mia', seen: 'none' }), /Read it with poll_get/);
    const { seen } = await leo.call('poll_get', { id: 'pets' });
    const { seen: other } = await leo.call('poll_get', { id: 'killed' });
    assert.match(await leo.refusal('vote_delegate', { poll: 'killed', to: 'mia', seen: other }), /counts no delegations/);
    assert.match(await leo.refusal('vote_delegate', { poll: 'pets', to: 'zoe', seen }), /zoe has no vote in this poll/);
    assert.equal((await leo.call('vote_delegate', { poll: 'pets', to: 'mia', seen })).repeated, false);
    assert.equal((await leo.call('vote_delegate', { poll: 'pets', to: 'mia', seen })).repeated, true);
    assert.equal(asked.length, 1);
    assert.match(asked[0], /the ballot of mia to count for leo too in this poll, unless leo votes/);
    assert.deepEqual((await leo.call('delegation_list')).by_you, [{ to: 'mia', poll: 'pets' }]);
    await team.submit('chair', 'poll.close', { id: 'pets' });
    assert.equal((await leo.call('decision_get', { poll: 'pets', question: 'nice' })).delegated_votes, 1);
    assert.match(await leo.refusal('vote_delegate', { poll: 'pets', seen }), /the poll is not open/);
  });

  await t.test('a locked key is never asked for where the protocol is', async (t) => {
    const key = path.join(cluster.data, 'zoe.key');
    const environment = { PASSPHRASE: 'correct horse' };
    const locked = await run('bash', ['-c', `exec "$0" key passphrase "${key}" --passphrase-fd 3 3<<<"$PASSPHRASE"`, path.join(binaryDirectory, 'conclave')], { environment });
    assert.equal(locked.status, 0, locked.error);
    const zoe = await startAgent(t, cluster, 'zoe');
    for (let i = 0; i < 2; i++) assert.match(await zoe.refusal('comment_add', { on: 'poll/lunch', body: 'Hello' }), /passphrase/);
    assert.ok((await zoe.call('poll_list')).items.length > 0);
    await (await startAgent(t, cluster, 'zoe', '--read-only')).call('todo'); // needs only the id in the file
    const refused = await run(path.join(binaryDirectory, 'conclave'), ['mcp', '--passphrase-fd', '0'], { input: 'correct horse\n', environment: environmentOf(cluster, 'zoe') });
    assert.equal(refused.status, 2, refused.error);
  });

  // The last test, because a cluster cannot give up its constitution.
  await t.test('an agent and its person see an amendment before they sign', async (t) => {
    const vote = { name: 'vote', kind: 'vote', policy: 'most', open_for: '7d' };
    const rules = (powers) => JSON.stringify({ title: 'Rules', powers, policies: { most: { method: 'yesno', pass: [1, 2, '>'] } },
      tracks: {
        amend: { may: ['rules'], steps: [vote] },
        motion: { categories: ['motion'], steps: [{ name: 'talk', kind: 'discussion', at_least: '7d', at_most: '14d', takes: ['change'] }, vote] },
        change: { effects: [{ 'proposal.amend': {} }], steps: [{ name: 'second', kind: 'review', by: ['members'], approvals: 1, within: '7d' }, vote] },
      } });
    const adopted = await cluster.conclave(['constitution', 'apply', '-', '--yes'], { input: rules({}) });
    assert.equal(adopted.status, 0, adopted.error);
    const asked = [];
    const person = ({ message }) => { asked.push(message); return { action: 'accept', content: { cast: true } }; };
    const leo = await startAgentFor(t, cluster, 'leo', { person });
    const amendment = { id: 'A-1', title: 'Only a typo', body: 'Nothing changes.', constitution: rules({ rules: ['members'] }) };
    const preview = await leo.client.callTool({ name: 'proposal_submit', arguments: amendment });
    const { seen, plan } = JSON.parse(preview.content[1].text);
    assert.equal(preview.isError, true);
    assert.match(plan.quote, /power rules .* all members/);
    assert.match(await leo.refusal('proposal_get', { id: 'A-1' }), /unknown_proposal/);
    assert.match(await leo.refusal('proposal_submit', { ...amendment, seen, constitution: rules({ nodes: ['members'] }) }), /nothing was sent yet/);
    assert.equal((await leo.call('proposal_submit', { ...amendment, seen })).track, 'amend');
    assert.equal((await leo.call('proposal_submit', { ...amendment, seen })).repeated, true);

    const poll = await leo.call('poll_get', { id: 'A-1-vote' });
    assert.match(poll.questions[0].effects[0], /^amends the constitution$/);
    assert.doesNotMatch(poll.questions[0].plan.quote, /[0-9a-f]{64}|fewest/);
    assert.match(poll.questions[0].plan.quote, /New danger: /);
    assert.match((await leo.call('proposal_get', { id: 'A-1', plan: true })).plan.quote, /fewest[^]*[0-9a-f]{64}/);
    assert.match(poll.questions[0].plan.quote, /power rules .* all members/);
    await leo.call('vote_cast', { poll: 'A-1-vote', seen: poll.seen, answers: [{ question: 'A-1', answer: 'no' }] });
    assert.match(asked[0], /\nIf it is enacted, it amends the constitution.*\n.*power rules .* all members/);

    const notices = (await leo.call('todo')).items.find((item) => item.read?.tool === 'notice_list');
    assert.match((await leo.call('notice_list')).items[1].what, /^leo proposed to amend the constitution: A-1/);
    await leo.call(notices.settle.tool, notices.settle.arguments);
    assert.deepEqual((await leo.call('notice_list')).items, []);

    // An amendment of a text must name the revision that the agent has read.
    const withSeen = async (name, given) => {
      const { content } = await leo.client.callTool({ name, arguments: given });
      return { ...given, seen: JSON.parse(content[1].text).seen };
    };
    await leo.call('proposal_submit', { id: 'M-1', title: 'Lunch', body: 'At noon.', category: 'motion' });
    await leo.call('proposal_revise', { id: 'M-1', body: 'At noon, outside.', revision: 1 });
    const change = { id: 'M-1a', title: 'Later', body: 'At one.', main: 'M-1', track: 'change' };
    assert.match(await leo.refusal('proposal_submit', change), /`main_revision`/);
    assert.match(await leo.refusal('proposal_submit', { ...change, main_revision: 1 }), /has changed since/);
    await leo.call('proposal_submit', await withSeen('proposal_submit', { ...change, main_revision: 2 }));
    const revised = { id: 'M-1a', body: 'At one, outside.', revision: 1 };
    assert.match(await leo.refusal('proposal_revise', revised), /`main_revision`/);
    assert.equal((await leo.call('proposal_revise', await withSeen('proposal_revise', { ...revised, main_revision: 2 }))).revision, 2);
    const stale = await run(path.join(binaryDirectory, 'conclave'), ['proposal', 'revise', 'M-1a', '--body', 'At two.', '--main-revision', '1', '--yes'],
      { environment: environmentOf(cluster, 'leo') });
    assert.match(stale.error, /has changed since/);
  });
});
