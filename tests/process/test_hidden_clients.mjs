// Tests sealed and secret polls as members use them, with real nodes and trustees: the command line, `conclave mcp` and libconclave. A relay plays a
// node that lies. The counts are made by hand.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Client } from '../../cluster/hive.d/client.mjs';
import { askAgent, call } from '../mcp/support/ask.mjs';
import { binaryDirectory, Cluster, run, until } from './support/cluster.mjs';
import { Node } from './support/node.mjs';
import { decode, encode, Relay } from './support/relay.mjs';

const MARK = 'pelican-7391'; // part of reasons that must stay hidden
const oneLine = (text) => text.replace(/\s+/g, ' ');
const submits = (requests) => requests.filter(({ method }) => method === 'submit');

// The programs forbid other processes to read their memory, unless these have root's rights.
function mayReadMemory(pid) {
  try {
    fs.closeSync(fs.openSync(`/proc/${pid}/mem`, 'r'));
    return true;
  } catch {
    return false;
  }
}

// Returns whether the writable memory of a process has the text. Leaves out the huge mappings of sanitizers.
function memoryHas(pid, text) {
  const memory = fs.openSync(`/proc/${pid}/mem`, 'r');
  const ranges = [...fs.readFileSync(`/proc/${pid}/maps`, 'utf8').matchAll(/^(\w+)-(\w+) rw/gm)].map(([, from, to]) => [parseInt(from, 16), parseInt(to, 16)]);
  const has = ranges.filter(([from, to]) => to - from < 2 ** 26).some(([from, to]) => {
    const bytes = Buffer.alloc(to - from);
    fs.readSync(memory, bytes, 0, bytes.length, from);
    return bytes.includes(text);
  });
  fs.closeSync(memory);
  return has;
}

test('sealed and secret polls on the command line, in MCP and in the library', async (t) => {
  const cluster = await Cluster.start(t, 3, { trustees: true });
  const relay = await Relay.start(t, cluster.endpoint(1));
  const keys = { chair: path.join(cluster.data, 'chair.key') };
  for (const id of ['ada', 'ben']) keys[id] = await cluster.admit(id, '--kind', 'person');
  keys.max = await cluster.admit('max', '--kind', 'model', '--model', 'm1');

  const homeOf = (id) => path.join(cluster.directory, 'homes', id);
  const environmentOf = (id) => ({ XDG_DATA_HOME: homeOf(id), CONCLAVE_RECEIPTS: path.join(homeOf(id), 'receipts') });
  // Runs a command as a member. `home` names another machine, which remembers nothing yet.
  const as = (id, args, { home = id, ...options } = {}) => cluster.conclave([...args, '--timeout', '60s'], { key: keys[id], environment: environmentOf(home), ...options });
  async function ok(id, args, options) {
    const { status, out, error } = await as(id, args, options);
    assert.equal(status, 0, `${args.join(' ')}\n${out}${error}`);
    return oneLine(out);
  }
  async function refused(id, args, status, pattern, options) {
    const result = await as(id, args, options);
    assert.match(oneLine(result.error), pattern);
    assert.equal(result.status, status, result.error);
  }
  const phaseOf = async (id) => (await cluster.json(['poll', 'show', id])).hidden;
  const isReady = (id, round = '1') => until(`${id} takes ballots`, async () => (({ phase, round: now }) => phase === 'open' && now === round)(await phaseOf(id)));
  const open = (id, ...more) => ok('chair', ['poll', 'open', id, '--title', id, '--for', '1h', ...(more.includes('--option') ? [] : ['--question', 'q,title=Q']), ...more]);
  const OPTIONS = ['--option', 'fox', '--option', 'owl', '--option', 'cat'];
  const filesWith = (text, directory = path.join(cluster.directory, 'homes')) => fs.readdirSync(directory, { recursive: true })
    .filter((name) => fs.statSync(path.join(directory, name)).isFile() && fs.readFileSync(path.join(directory, name)).includes(text));

  // Runs `conclave` on a terminal. `dialogue` has pairs of a question and its answer.
  async function typing(id, words, dialogue, environment = {}) {
    const command = `'${path.join(binaryDirectory, 'conclave')}' ${words} --timeout 60s`;
    let shown = '';
    const result = await run('script', ['-qec', command, '/dev/null'], {
      input: null,
      environment: { CONCLAVE_ENDPOINTS: cluster.endpoints(), CONCLAVE_KEY: keys[id], ...environmentOf(id), ...environment },
      started: (child) => child.stdout.on('data', (data) => {
        shown += data;
        if (dialogue.length > 0 && dialogue[0][0].test(shown)) {
          shown = '';
          child.stdin.write(`${dialogue.shift()[1]}\n`);
        }
      }),
    });
    assert.deepEqual(dialogue, [], result.out);
    return { ...result, out: oneLine(result.out) };
  }

  async function library(id, lines, endpoints = cluster.endpoints().split(',')) {
    const { status, out, error } = await run(path.join(binaryDirectory, 'library-voter'), [keys[id], ...endpoints], { input: `${lines.join('\n')}\n` });
    assert.equal(status, 0, error);
    return out.trim().split('\n');
  }

  async function startAgent(context, endpoints = cluster.endpoints()) {
    const agent = await Client.start({ command: path.join(binaryDirectory, 'conclave'), args: ['mcp', '--confirm', 'never', '--key', keys.max, '--timeout', '60s'],
      env: { CONCLAVE_ENDPOINTS: endpoints, ...environmentOf('max') } });
    context.after(() => agent.close());
    return agent;
  }

  await t.test('a sealed poll shows only its turnout, and after the close everything', async (context) => {
    assert.match(await open('lunch', '--sealed'), /ballots sealed .*only 2 of the 3 trustees together could read it\. .*runs enough trustees to do that alone\./i);
    const cast = await ok('ada', ['vote', 'lunch', 'no', '--why', `It is cold, ${MARK}.`], { endpoints: relay.endpoint });
    assert.match(cast, /^Your answer becomes public with your name when the poll closes; .* sealed ballot in: 1 question answered .*receipt /);
    assert.match(await ok('ada', ['vote', 'lunch', 'yes', '--why', `It is warm, ${MARK}.`]), /replaces your earlier ballot/);
    assert.deepEqual(await library('ben', [`vote lunch q no ${MARK}`, 'tally lunch q'], [relay.endpoint]), ['ok', 'open, hidden: 2 ballots, 0 yes, 0 no']);

    const agent = await startAgent(context, relay.endpoint);
    assert.match((await agent.call('todo')).items[0].secrecy, /2 of the 3 trustees/);
    assert.match((await agent.call('poll_list')).items[0].secrecy, /2 of the 3 trustees/);
    const { seen, secrecy, questions } = await agent.call('poll_get', { id: 'lunch', count: true });
    assert.match(secrecy, /2 of the 3 trustees/);
    assert.deepEqual(questions[0].count, { outcome: 'hidden', why: 'the answers are not opened yet' });
    const ballot = { poll: 'lunch', seen, answers: [{ question: 'q', answer: 'yes', why: `A model says ${MARK}.` }] };
    const first = await agent.call('vote_cast', ballot);
    const again = await agent.call('vote_cast', ballot);
    assert.deepEqual([first.encrypted, first.repeated, again.repeated, again.request], [true, false, true, first.request]);
    assert.equal((await agent.call('poll_get', { id: 'lunch' })).your_ballot, 'cast, and hidden');

    await context.test('the MCP server has wiped the reason', { skip: !mayReadMemory(agent.server.pid) }, () => {
      assert.ok(memoryHas(agent.server.pid, keys.max), 'the search finds what is there');
      assert.ok(!memoryHas(agent.server.pid, MARK));
    });

    const sent = relay.take();
    assert.equal(submits(sent).length, 3);
    assert.deepEqual(sent.filter(({ bytes }) => bytes.includes(MARK) || bytes.includes('answers')), []);
    assert.deepEqual(filesWith(MARK), []);
    assert.deepEqual(filesWith('answers'), []);

    const receipt = cast.match(/receipt (\S+)/)[1];
    assert.match(await ok('ada', ['verify', receipt]), /encrypted: the receipt does not show them/);
    assert.match(await ok('ada', ['poll', 'list']), /lunch lunch open \(sealed\) 3 4 /);
    assert.match(await ok('ada', ['poll', 'show', 'lunch']), /kind sealed state open .* trustees trustee1 \(run by \w+\), .* 1 may be lost secrecy Your answer/);
    const tally = await ok('ada', ['tally', 'lunch']);
    assert.match(tally, /poll lunch, open \(sealed\) .* turnout 3 of 4 voted $/);
    assert.doesNotMatch(tally, /abstain|support/);
    assert.match(await ok('ada', ['ballot', 'list', 'lunch']), /ada 2 1 \d+ \(hidden\) ben 1 1 \d+ \(hidden\)/);
    assert.match(await ok('ada', ['ballot', 'show', 'lunch', 'ada']), /answers hidden/);

    assert.match(await ok('chair', ['poll', 'close', 'lunch', '--yes']), /^ q passed closed lunch /);
    assert.match(await ok('ada', ['ballot', 'show', 'lunch', 'max']), new RegExp(`model m1 .* q yes A model says ${MARK}`));
    assert.match(await ok('ada', ['decision', 'show', 'lunch/q']), /outcome passed kind sealed /);
    assert.match(await ok('ada', ['decision', 'show', 'lunch/q', '--format', 'madr']), /- the vote was sealed /);
    assert.deepEqual(await library('ben', ['tally lunch q']), ['closed, passed: 3 ballots, 2 yes, 1 no']);
    await refused('chair', ['vote', 'lunch', 'yes'], 6, /poll "lunch" is closed/, { endpoints: relay.endpoint });
    assert.deepEqual(submits(relay.take()), []);
  });

  await t.test('a ballot that would be void is refused before it is sent, as in an ordinary poll', async () => {
    await open('strict', '--sealed');
    await open('plain');
    for (const wrong of [['q=7'], ['other=yes'], ['q=no', '--veto', 'q'], ['q=yes', '--review', 'q=approve']]) {
      const expected = await as('ada', ['vote', 'plain', ...wrong, '--quiet']);
      const got = await as('ada', ['vote', 'strict', ...wrong, '--quiet'], { endpoints: relay.endpoint });
      assert.notEqual(got.status, 0);
      assert.deepEqual([got.status, got.error.split('\n')[0]], [expected.status, expected.error.split('\n')[0].replace('plain', 'strict')]);
    }
    assert.match((await library('ada', ['vote strict q maybe'], [relay.endpoint]))[0], /^bad_answer: .*"maybe"/);
    assert.deepEqual(submits(relay.take()), []);
  });

  await t.test('the answers for a mistyped poll reach no node', async () => {
    await refused('ada', ['vote', 'strcit', 'q=yes', '--why', `q=${MARK}`], 3, /strcit/, { endpoints: relay.endpoint });
    assert.match((await library('ada', [`vote strcit q yes ${MARK}`], [relay.endpoint]))[0], /^unknown_poll/);
    assert.deepEqual(relay.take().filter(({ bytes }) => bytes.includes(MARK) || bytes.includes('yes')), []);
  });

  await t.test('wrong options and files open nothing', async () => {
    const opening = (...more) => ['poll', 'open', 'wrong', '--title', 'W', '--question', 'q,title=Q', '--for', '1h', ...more];
    await refused('chair', opening('--sealed', '--secret'), 2, /either sealed or secret/);
    await refused('chair', opening('--second', 'soon'), 2, /--second soon: not a duration/);
    await refused('chair', opening('--sealed', '--open-within', '0s'), 2, /--open-within 0s: not a duration/);
    await refused('chair', opening('--secret', '--least', '2'), 2, /--least 2: not a whole number from 3 to/);
    await refused('chair', opening('--secret', '--second', '1h'), 6, /second is only for a poll that is sealed/);
    await refused('chair', opening('--sealed', '--least', '3'), 6, /least is only for a poll that is secret/);
    await refused('chair', opening('--secret', '--least', '5'), 6, /the roll has 4 members/);
    const file = path.join(cluster.directory, 'poll.yaml');
    const write = (lines) => fs.writeFileSync(file, `title: F\nfor: 1h\nquestions: [{id: q, title: Q, policy: simple-majority}]\n${lines}\n`);
    write('sealed: true\nsecond: soon');
    await refused('chair', ['poll', 'open', 'wrong', '--file', file], 2, /poll\.yaml:5.* second soon: not a duration/);
    write('sealed: true\nsecond: 2h\nopen_within: 1d');
    await ok('chair', ['poll', 'open', 'filed', '--file', file]);
    const { mode, second_for_ms: second, open_within_ms: within } = await phaseOf('filed');
    assert.deepEqual([mode, second, within], ['sealed', '7200000', '86400000']);
    await refused('chair', ['poll', 'show', 'wrong'], 3, /wrong/);
    await refused('ada', ['poll', 'key', 'plain'], 3, /"plain" is neither sealed nor secret/);
  });

  await t.test('on a terminal, no file keeps a reason', async () => {
    const runtime = path.join(homeOf('ada'), 'runtime');
    const editor = path.join(cluster.directory, 'editor');
    fs.mkdirSync(runtime);
    fs.writeFileSync(editor, `#!/bin/sh\ncase $1 in ${runtime}/*) ;; *) exit 1 ;; esac\necho 'Typed: ${MARK}' >"$1"\ncp "$1" "$1~"\n`, { mode: 0o700 });
    const dialogue = (last) => [[/leave it out\]: $/, 'y'], [/why\?.*: $/, 'e'], [/Send this ballot.*: $/, last]];
    const environment = { VISUAL: editor, XDG_RUNTIME_DIR: runtime };
    const stopped = await typing('ada', 'vote strict', dialogue('n'), environment);
    assert.match(stopped.out, /Your answer becomes public .* 1 of 1 .*Nothing was sent\. conclave: your ballot was not saved to a file/);
    assert.equal((await typing('ada', 'vote strict', dialogue('y'), environment)).status, 0);
    assert.deepEqual(fs.readdirSync(runtime), []);
    assert.deepEqual(filesWith(MARK), []);
  });

  await t.test('after a blind round, voters can revise once, and the decision says who did', async (context) => {
    await open('blind', '--second', '1h');
    for (const [id, answer] of [['ada', 'no'], ['ben', 'no'], ['max', 'yes']]) assert.match(await ok(id, ['vote', 'blind', answer]), /you can then change it once/);
    const agent = await startAgent(context);
    const { seen } = await agent.call('poll_get', { id: 'blind' });
    const replies = {};
    relay.change = (method, result) => { replies[method] = result; };
    await ok('ada', ['poll', 'key', 'blind'], { endpoints: relay.endpoint });
    assert.match(await ok('chair', ['poll', 'close', 'blind', '--yes']), /first round failed .*The first answers are public.* closed blind for its first round: it is open for revisions until 2/);
    await isReady('blind', '2');
    assert.match(await ok('ada', ['todo']), /second round blind conclave vote blind/);
    const item = (await agent.call('todo')).items.find(({ read }) => read.tool === 'ballot_list');
    assert.match(item.do, /you can change yours once/);
    await assert.rejects(agent.call('vote_cast', { poll: 'blind', seen, answers: [{ question: 'q', answer: 'no' }] }), /`seen` does not belong/);
    const ballot = { poll: 'blind', seen: (await agent.call('poll_get', { id: 'blind' })).seen, answers: [{ question: 'q', answer: 'yes' }] };
    assert.deepEqual([(await agent.call('vote_cast', ballot)).repeated, (await agent.call('vote_cast', ballot)).repeated], [false, true]);
    assert.match(await ok('ada', ['vote', 'blind', 'yes']), /replaces your earlier ballot/);
    const { revision } = await cluster.json(['ballot', 'show', 'blind', 'ada']);
    assert.match(await ok('ada', ['receipt', 'blind']), new RegExp(`blind\\.ada\\.${revision.index}-`));
    await refused('chair', ['vote', 'blind', 'yes'], 4, /no valid first ballot/);
    assert.match(await ok('ben', ['ballot', 'list', 'blind']), /ada .* q=no \(revised, still sealed\) ben /);

    // The key of the first round is signed, and its secret is public.
    relay.change = (method) => (['poll.get', 'poll.key'].includes(method) ? replies[method] : undefined);
    relay.take();
    await refused('ada', ['vote', 'blind', 'no'], 1, /has reached its second round/, { endpoints: relay.endpoint });
    await refused('ben', ['vote', 'blind', 'no'], 1, /disagree/, { endpoints: `${relay.endpoint},${cluster.endpoint(2)}` });
    assert.deepEqual(submits(relay.take()), []);
    relay.change = () => {};

    assert.match(await ok('chair', ['poll', 'close', 'blind', '--yes']), /^ q passed closed blind /);
    assert.match(await ok('ben', ['decision', 'show', 'blind/q']),
      /kind sealed, with one revision .* first round failed \(1 of 3 in favour, 2 needed\) changed ada: from no to yes /);
    assert.match(await ok('ben', ['ballot', 'list', 'blind']), /ada .* q=yes \(changed from q=no\)/);
    assert.deepEqual((await agent.call('ballot_get', { poll: 'blind', member: 'ada' })).changed_from, { q: 'no' });
    assert.match((await agent.call('decision_get', { poll: 'blind', question: 'q' })).ballots, /first round: failed/);
  });

  await t.test('a secret poll publishes only its count', async (context) => {
    await open('pet', '--secret', ...OPTIONS);
    await refused('ada', ['vote', 'pet', 'fox', '--why', MARK], 6, /takes no rationale .* a secret ballot has no reasons/);
    assert.match(await ok('ada', ['vote', 'pet', 'fox,owl'], { endpoints: relay.endpoint }), /^Only the count is ever published.* secret ballot in/);
    const { question } = (await cluster.json(['poll', 'show', 'pet'])).questions[0];
    assert.deepEqual(await library('ben', [`vote pet ${question} fox`], [relay.endpoint]), ['ok']);
    const agent = await startAgent(context, relay.endpoint);
    const { seen, ballot } = await agent.call('poll_get', { id: 'pet' });
    assert.match(ballot, /no `why`/);
    await agent.call('vote_cast', { poll: 'pet', seen, answers: [{ question, answer: 'fox,cat' }] });
    assert.deepEqual(relay.take().filter(({ bytes }) => bytes.includes('answers')), []);
    // The requests up to the ballot are the same for all answers.
    const traces = [];
    for (const answer of ['abstain', 'fox,owl']) {
      await ok('ada', ['vote', 'pet', answer], { endpoints: relay.endpoint });
      const requests = relay.take().filter(({ method }) => !method.startsWith('record.'));
      traces.push(requests.map(({ method, params }) => [method, { ...params, timeout_ms: 0, command: params.command?.length }]));
    }
    assert.deepEqual(traces[0], traces[1]);
    await refused('chair', ['poll', 'close', 'pet', '--yes'], 6, /only when all have voted.* hint: wait for its deadline/);
    const typed = await typing('chair', 'vote pet', [[/\]: $/, ''], [/answers every question[^]*\]: $/, 'abstain'], [/Send this ballot.*: $/, 'y']]);
    assert.doesNotMatch(typed.out, /why\?/);
    assert.match(await ok('chair', ['poll', 'close', 'pet', '--yes']), /passed: fox closed pet/);
    assert.deepEqual((await cluster.json(['tally', 'pet'])).questions[0].result.approvals, { fox: '3', owl: '1', cat: '1' });
    assert.match(await ok('ada', ['ballot', 'show', 'pet', 'ada']), /answers hidden/);
  });

  await t.test('a secret ranking is published without names', async () => {
    await open('mascot', '--secret', '--policy', 'ranked', ...OPTIONS);
    const rankings = { ada: 'owl,fox', ben: 'owl,cat=fox', max: 'cat', chair: 'abstain' };
    for (const [id, ranking] of Object.entries(rankings)) assert.match(await ok(id, ['vote', 'mascot', ranking]), /^Your ranking is published without your name/);
    assert.match(await ok('chair', ['poll', 'close', 'mascot', '--yes']), /passed: owl closed mascot/);
    const listed = (await as('ada', ['ballot', 'rankings', 'mascot'])).out.trim().split('\n').slice(1).map((line) => line.trim().split(/\s+/)[2]);
    assert.deepEqual(listed.sort(), ['abstain', 'cat', 'owl,fox', 'owl,fox=cat']);
  });

  await t.test('a void ballot is named, and a delegate votes instead', async () => {
    await open('spoilt', '--sealed', '--delegation');
    await ok('ben', ['delegate', 'ada', '--poll', 'spoilt']);
    await ok('ada', ['vote', 'spoilt', 'yes']);
    await ok('chair', ['vote', 'spoilt', 'yes']);
    // Only a false rule lets a client seal an invalid answer.
    relay.change = (method, result) => { if (method === 'poll.get') Object.assign(result.questions[0].rule, { method: 'score', min: 0, max: 9 }); };
    for (const id of ['ben', 'max']) await ok(id, ['vote', 'spoilt', 'q=7'], { endpoints: relay.endpoint });
    relay.change = () => {};
    assert.match(await ok('chair', ['poll', 'close', 'spoilt', '--yes']), /q passed Void ballots, which do not count: 2\./);
    assert.match(await ok('ada', ['decision', 'show', 'spoilt/q']), /ballots void ballots, which do not count: 2 .*delegates voted for 1 absent member/);
    assert.match(await ok('ada', ['poll', 'roll', 'spoilt']), /ben 1 yes void \(answer_not_yes_no\), by ada max 1 yes void \(answer_not_yes_no\) /);
    await refused('ada', ['ballot', 'show', 'spoilt', 'max'], 3, /void/);
    const { responses } = await askAgent(cluster, keys.max, [call('poll_get', { id: 'spoilt' })]);
    assert.equal(responses[0].result.structuredContent.your_ballot, 'void: answer_not_yes_no');
  });

  await t.test('a poll that ends unopened shows no zeros as its count', async () => {
    await open('dropped', '--sealed');
    await ok('ada', ['vote', 'dropped', 'yes']);
    await ok('chair', ['poll', 'cancel', 'dropped', '--reason', 'A mistake.']);
    assert.match(await ok('ada', ['tally', 'dropped']), /heads turnout 1 of 4 voted outcome cancelled/);
    await ok('chair', ['poll', 'open', 'thin', '--title', 'T', '--question', 'q,title=Q', '--secret', '--for', '4s']);
    await until('thin has ended', async () => (await phaseOf('thin')).phase === 'ended');
    assert.match(await ok('ada', ['tally', 'thin']), /heads turnout 0 of 4 voted outcome no quorum why too few valid ballots were cast, so none was opened/);
  });

  await t.test('a node that lies gets no ballot', async (context) => {
    await open('vault', '--secret', ...OPTIONS);
    await open('other', '--secret', ...OPTIONS);
    await Promise.all([isReady('vault'), isReady('other')]);
    const other = {};
    relay.change = (method, result) => { other[method] = result; };
    await ok('ada', ['poll', 'key', 'other'], { endpoints: relay.endpoint });
    const changeTerms = (key, change) => {
      const terms = decode(key.terms);
      change(terms);
      key.terms = encode(terms);
    };
    const lies = [
      [/a trustee has not signed/, { 'poll.key': (key) => changeTerms(key, (terms) => { terms[8] = other['poll.get'].hidden.key; }) }],
      [/a trustee has not signed/, { 'poll.key': (key) => changeTerms(key, (terms) => terms[11][0][2].reverse()) }],
      [/a trustee has not signed/, { 'poll.key': (key) => { key.confirms.pop(); } }],
      [/a trustee has not signed/, { 'poll.key': (key) => { key.confirms[2] = key.confirms[0]; } }],
      [/a trustee has not signed/, { 'poll.key': ({ confirms: [{ command }] }) => { command[command.length - 1] ^= 1; } }],
      [/not well formed/, { 'poll.key': (key) => { key.terms = key.terms.subarray(1); } }],
      [/for another poll/, { 'poll.key': (key) => { Object.assign(key, other['poll.key']); } }],
      [/other terms of secrecy/, { 'poll.get': (poll) => { poll.hidden.mode = 'sealed'; } }],
      [/other trustees than the node shows/, { 'poll.get': (poll) => { poll.hidden.one_operator = null; } }],
      [/other trustees than the node shows/, { 'poll.get': (poll) => { poll.hidden.need = 3; } }],
      [/other questions/, { 'poll.get': (poll) => { poll.asked = other['poll.get'].asked; } }],
      [/other questions/, { 'poll.get': (poll) => { poll.questions[0].options.reverse(); } }],
    ];
    const lie = (changes) => { relay.change = (method, result) => { changes[method]?.(result); }; };
    const { question } = other['poll.get'].questions[0];
    relay.take();
    for (const [problem, changes] of lies) {
      lie(changes);
      await refused('ada', ['vote', 'vault', 'fox'], 1, problem, { endpoints: relay.endpoint });
      assert.match((await library('ada', [`vote vault ${question} fox`], [relay.endpoint]))[0], problem);
    }

    // A new machine wants a receipt that proves the trustees.
    lie({ 'poll.key': (key) => { Object.assign(key.confirms[0], other['poll.key'].confirms[0], { command: key.confirms[0].command }); } });
    await refused('ada', ['vote', 'vault', 'fox'], 1, /has not proven that these are the trustees/, { endpoints: relay.endpoint, home: 'new' });

    // The node calls the poll ordinary. Another node, an option or the machine's memory knows better.
    lie({ 'poll.get': (poll) => { delete poll.hidden; } });
    const both = [relay.endpoint, cluster.endpoint(2)];
    await refused('ada', ['vote', 'vault', 'fox'], 1, /disagree on whether the poll vault is hidden/, { endpoints: both.join(), home: 'new' });
    await refused('ada', ['vote', 'vault', 'fox', '--sealed'], 1, /must be sealed, but the node says that it is ordinary/, { endpoints: relay.endpoint, home: 'new' });
    await ok('ada', ['vote', 'vault', 'owl']);
    await refused('ada', ['vote', 'vault', 'fox'], 1, /must be secret, but the node says that it is ordinary/, { endpoints: relay.endpoint });
    const agent = await startAgent(context, both.join());
    const { seen } = await agent.call('poll_get', { id: 'vault' });
    await assert.rejects(agent.call('vote_cast', { poll: 'vault', seen, answers: [{ question: 'vault', answer: 'fox' }] }), /nothing was cast: .*disagree/);
    const [first, second] = await library('ben', ['vote vault vault fox', 'vote vault vault fox'], both);
    assert.match(first, /^not_proven: .*disagree/);
    assert.equal(second, 'ok', 'the client has moved to the other node');
    assert.deepEqual(submits(relay.take()), []);

    // One liar cannot stop an ordinary vote by calling it secret.
    lie({ 'poll.get': (poll) => { poll.hidden = other['poll.get'].hidden; } });
    await ok('ada', ['vote', 'plain', 'yes'], { endpoints: [cluster.endpoint(2), relay.endpoint, cluster.endpoint(3)].join() });
    relay.change = () => {};
  });

  await t.test('each client asks before it trusts other trustees', async (context) => {
    await cluster.json(['trustee', 'new', 'trustee4', path.join(cluster.directory, 'trustee4')]);
    await cluster.json(['trustee', 'name', 'trustee1', 'trustee2', 'trustee3', 'trustee4']);
    cluster.conclave(['trustee', 'run', path.join(cluster.directory, 'trustee4')], { started: (child) => context.after(() => child.kill()) });
    await open('later', '--sealed');
    const { fingerprint, known } = JSON.parse((await as('ada', ['poll', 'key', 'later', '--json'])).out);
    assert.equal(known, 'others');
    await refused('ada', ['vote', 'later', 'yes', '--yes'], 4, new RegExp(`trustees have changed .* trustee4 \\(run by chair\\).* --trustees ${fingerprint}`));
    await refused('ada', ['vote', 'later', 'yes', '--trustees', '0'.repeat(32)], 4, /not the given one/);
    await ok('ada', ['vote', 'later', 'yes', '--trustees', fingerprint]);
    await ok('ada', ['vote', 'later', 'no']);
    await ok('ada', ['vote', 'strict', 'no']); // the earlier trustees stay trusted
    assert.equal((await typing('ben', 'vote later yes', [[/trust them\?.*: $/, 'n']])).status, 1);
    assert.equal((await typing('ben', 'vote later yes', [[/trust them\?.*: $/, 'y']])).status, 0);

    const agent = await startAgent(context);
    const ballot = { poll: 'later', seen: (await agent.call('poll_get', { id: 'later' })).seen, answers: [{ question: 'q', answer: 'no' }] };
    await assert.rejects(agent.call('vote_cast', ballot), new RegExp(`${fingerprint}\\. Ask the person`));
    const { out } = await askAgent(cluster, keys.max, [call('vote_cast', { ...ballot, trustees: fingerprint })], { capabilities: { elicitation: { form: {} } }, environment: environmentOf('max') });
    assert.match(out, new RegExp(`3 of the 4 trustees.*It trusts the trustees with the fingerprint ${fingerprint}`));
    await assert.rejects(agent.call('vote_cast', ballot), /Ask the person/); // a form that nobody has accepted trusts nobody
    assert.equal((await agent.call('vote_cast', { ...ballot, trustees: fingerprint })).encrypted, true);

    const lines = await library('chair', ['vote strict q yes', 'vote later q yes', `accept ${fingerprint}`, 'vote later q yes']);
    assert.deepEqual(lines.map((line) => line.split(':')[0]), ['ok', 'trustees_changed', 'ok', 'ok']);
    assert.ok(lines[1].endsWith(fingerprint));
    await cluster.json(['trustee', 'name', 'trustee1', 'trustee2', 'trustee3']);
  });

  await t.test('the library needs no identity of its own where only members read', async () => {
    await cluster.json(['cluster', 'set', '--reads', 'members']);
    const lines = await library('ben', ['vote strict q yes', 'vote plain q yes', 'tally plain q']);
    assert.deepEqual(lines.map((line) => line.split(':')[0]), ['ok', 'ok', 'proof_needed']);
  });

  await t.test('a suspended voter still hides the answers', async () => {
    await cluster.json(['member', 'update', 'ben', '--status', 'suspended']);
    await cluster.digests(); // each node knows it
    relay.take();
    await ok('ben', ['vote', 'strict', 'q=no', '--why', `q=${MARK}`], { endpoints: relay.endpoint });
    assert.deepEqual(await library('ben', [`vote strict q no ${MARK}`], [relay.endpoint]), ['ok']);
    assert.deepEqual(relay.take().filter(({ bytes }) => bytes.includes(MARK)), []);
    await ok('ben', ['vote', 'plain', 'q=no', '--no-receipt']);
    assert.deepEqual(await library('ben', ['vote plain q no']), ['ok']);
    await cluster.json(['member', 'update', 'ben', '--status', 'active']);
  });

  await t.test('without enough trustees, the commands say who is awaited', async () => {
    await open('lost', '--sealed', '--open-within', '1s');
    await ok('ada', ['vote', 'lost', 'yes']);
    for (const trustee of ['trustee2', 'trustee3']) await cluster.local('kill', trustee);
    const quick = (args) => cluster.conclave([...args, '--timeout', '3s']);
    await open('waiting', '--sealed');
    const early = await quick(['vote', 'waiting', 'yes']);
    assert.match(early.error, /still making its key[^]*conclave poll show waiting/);
    assert.match(await ok('ada', ['poll', 'show', 'waiting']), /state preparing .*no answer yet from trustee2 and trustee3; 2 trustees are needed/);
    const closed = await quick(['poll', 'close', 'strict', '--yes']);
    assert.match(oneLine(closed.out), /No answer yet from trustee2 and trustee3; .* closed strict, but it is not decided yet/);
    await refused('ada', ['vote', 'strict', 'yes'], 6, /has closed, and its trustees are opening it/);
    assert.match(await ok('chair', ['poll', 'close', 'lost', '--yes']), /q not opened closed lost/);
    assert.match(await ok('ada', ['decision', 'show', 'lost/q']), /outcome not opened .* turnout 1 of 4 voted .* the vote must be repeated/);

    const waiting = ok('ada', ['vote', 'waiting', 'yes']);
    await cluster.local('restart', 'trustee2');
    assert.match(await waiting, /sealed ballot in/);
    await until('strict is decided', async () => (await phaseOf('strict')).phase === 'ended');
    assert.equal((await phaseOf('strict')).void, '0');
  });
});

test('a sealed poll takes ballots after a restore', async (t) => {
  const cluster = await Cluster.start(t, 3, { trustees: true });
  const file = (name) => path.join(cluster.directory, name);
  await cluster.json(['poll', 'open', 'kept', '--title', 'Kept', '--question', 'q,title=Q', '--for', '1h', '--sealed']);
  await cluster.json(['vote', 'kept', 'no']);
  await cluster.json(['backup', 'save', file('backup')]);
  await cluster.local('down');
  const endpoints = cluster.endpoint(1);
  await cluster.json(['restore', file('backup'), '--out', file('new'), '--node', `1=127.0.0.1:${cluster.portBase + 1},${endpoints}`]);
  new Node(t, file('new.log'), '--config', file('new/node1.ini'), '--bootstrap', file('new/genesis'), '--restore', file('backup')).start();
  assert.equal((await cluster.json(['vote', 'kept', 'yes'], { endpoints })).result.ballot, '2');
  const relay = await Relay.start(t, endpoints);
  relay.change = (method, result) => { if (method === 'cluster.get') result.restored = null; };
  assert.match((await cluster.conclave(['vote', 'kept', 'no'], { endpoints: relay.endpoint })).error, /the trustees made it for another cluster/);
});
