// Plants marked answers and reasons in sealed and secret polls, and searches for them on every disk, in every log, and in the output of every
// door. The same search must find the marks of an ordinary poll, and those of a sealed poll once it is opened.
//
// A count has no mark. So two polls also get opposite answers, and everything that is said about them before the close must be equal.
import assert from 'node:assert/strict';
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { Client as Agent } from '../../cluster/hive.d/client.mjs';
import { Cluster, binaryDirectory, inParallel, until } from './support/cluster.mjs';
import { canReadMemory, filesIn, memoryOf, search } from './support/planted.mjs';

const OPTIONS = ['ant', 'bee', 'cat', 'dog', 'eel', 'fox'];
const VOTERS = ['chair', 'ada', 'bot']; // bot votes by MCP
const POLLS = { plain: [], sealed: ['--sealed', '--second', '1h'], secret: ['--secret'] };
const TWINS = { sealed: ['twin-1', 'twin-2'], secret: ['twin-3', 'twin-4'] };
const NOTES_SEED_OFFSET = 72; // in struct stored_notes of the trustee

let planted = 0;

// Returns a ballot whose scores no other ballot has, with its marks: as typed, in JSON, in MessagePack, and as the state stores it.
function plant(name, { reason }) {
  planted++;
  const scores = OPTIONS.map((_, index) => 256 + (planted * 89 + index * (planted + 40)) % 255);
  const packed = OPTIONS.map((id, index) => Buffer.from([0xa3, ...Buffer.from(id), 0xcd, scores[index] >> 8, scores[index] & 255]));
  const stored = Buffer.from(Uint16Array.from(scores).buffer);
  const pairs = (format, between) => OPTIONS.map((id, index) => format(id, scores[index])).join(between);
  const answer = pairs((id, score) => `${id}:${score}`, ',');
  const why = reason ? `Planted ${crypto.randomBytes(12).toString('hex')}` : undefined;
  const spellings = [answer, pairs((id, score) => `"${id}":"${score}"`, ','), pairs((id, score) => `"${id}":${score}`, ','),
    Buffer.concat(packed), stored, Buffer.from(stored).swap16()];
  return { answer, why, marks: { [`answer of ${name}`]: spellings, ...(why && { [`reason of ${name}`]: [why.slice('Planted '.length)] }) } };
}

async function start(t) {
  const cluster = await Cluster.start(t, 3, { trustees: true, web: true });
  const home = path.join(cluster.directory, 'home');
  const keys = { chair: path.join(cluster.data, 'chair.key'), ada: await cluster.admit('ada'), bot: await cluster.admit('bot') };
  await cluster.admit('idle');
  fs.mkdirSync(home);
  const environment = { HOME: home, TMPDIR: home, XDG_DATA_HOME: home, XDG_STATE_HOME: home, CONCLAVE_RECEIPTS: path.join(home, 'receipts') };
  const policy = path.join(cluster.directory, 'marks.json');
  fs.writeFileSync(policy, JSON.stringify({ method: 'score', min: 0, max: 511, pass: [1, 2, '>='] }));
  await cluster.json(['policy', 'put', 'marks', policy]);
  await cluster.json(['cluster', 'set', '--reads', 'public']);
  const agent = await Agent.start({ command: path.join(binaryDirectory, 'conclave'), args: ['mcp', '--confirm', 'never'],
    env: { ...environment, CONCLAVE_ENDPOINTS: cluster.endpoints(), CONCLAVE_KEY: keys.bot } });
  t.after(() => agent.close());
  return { cluster, keys, environment, agent };
}

async function cast({ cluster, keys, environment, agent }, poll, member, { answer, why }) {
  if (member === 'bot') {
    const { seen } = await agent.call('poll_get', { id: poll });
    await agent.call('vote_cast', { poll, seen, answers: [{ question: 'q', answer, why }] });
  } else {
    await cluster.json(['vote', poll, `q=${answer}`, ...(why ? ['--why', `q=${why}`] : [])], { key: keys[member], environment });
  }
}

// Casts a marked ballot for each voter, and returns all their marks.
async function castMarked(world, poll, name) {
  const marks = {};
  for (const member of VOTERS) {
    const ballot = plant(`${member} in ${name}`, { reason: poll !== 'secret' });
    await cast(world, poll, member, ballot);
    Object.assign(marks, ballot.marks);
  }
  return marks;
}

// Returns the address of every GET of the HTTP API that can be about one of these polls, but not the endless stream of events.
async function addresses(cluster, polls) {
  const { paths } = await (await fetch(`${cluster.webUrl()}/api/v1/openapi.json`)).json();
  const all = new Set(['reports?format=html']);
  for (const [route, { get }] of Object.entries(paths).filter(([name, { get: has }]) => has && name !== '/events')) {
    const needed = (get.parameters ?? []).filter((parameter) => parameter.required);
    for (const [poll, member] of polls.flatMap((id) => VOTERS.map((voter) => [id, voter]))) {
      const known = { poll, member, question: 'q', on: `poll/${poll}`, from: 1, q: 'Planted', trustee: 'trustee1',
        ...(route.startsWith('/polls/') && { id: poll }) };
      if (!needed.every(({ name }) => name in known)) continue;
      const query = new URLSearchParams(needed.filter((parameter) => parameter.in === 'query').map(({ name }) => [name, known[name]]));
      all.add(`${route.slice(1).replace(/\{(\w+)\}/g, (_, name) => known[name])}?${query}`);
    }
  }
  return [...all];
}

const get = (cluster, address) => until(`an answer to ${address}`, async () => {
  const answer = await fetch(`${cluster.webUrl()}/api/v1/${address}`);
  const text = await answer.text();
  assert.ok(answer.status < 500 || answer.status === 503, `${address}: ${text}`);
  return [429, 503].includes(answer.status) ? null : { text };
});

// Returns [name, text] for all that the doors say about these polls.
async function said({ cluster, keys, environment, agent }, polls, commands) {
  const typed = await inParallel(commands, 2, async ([member, ...args]) => {
    const { status, out, error } = await cluster.conclave([...args, '--timeout', '60s'], { key: keys[member], environment });
    assert.ok(status === 0 || (status === 3 && /are hidden/.test(error)), `conclave ${args.join(' ')}: ${error}`);
    return [`conclave ${args.join(' ')}`, out + error];
  });
  const fetched = await inParallel(await addresses(cluster, polls), 2, async (address) => [`GET ${address}`, (await get(cluster, address)).text]);
  const called = [];
  for (const poll of polls) {
    for (const [name, args] of [['poll_get', { id: poll }], ['ballot_list', { poll }], ['decision_get', { poll, question: 'q' }]]) {
      called.push([`MCP ${name} ${poll}`, JSON.stringify(await agent.request('tools/call', { name, arguments: args }))]);
    }
  }
  return [...typed, ...fetched, ...called];
}

const commandsAbout = (poll) => [['poll', 'show', poll], ['tally', poll], ['ballot', 'list', poll, '--json'], ['ballot', 'show', poll, 'ada'],
  ['insight', poll], ['insight', poll, '--answers', '--json']].map((args) => ['chair', ...args]);

// Searches everywhere. The files are those of all nodes, all trustees, the gateway and the voters, with all logs, and a fresh backup and export.
async function searchAll(world, marks) {
  const { cluster } = world;
  const polls = Object.keys(POLLS);
  const out = (name) => path.join(cluster.directory, name);
  const last = `Last write ${Date.now()}`;
  await cluster.json(['member', 'update', 'chair', '--name', last]);
  await until('the states on disk are current', () =>
    [1, 2, 3].every((node) => fs.readFileSync(path.join(cluster.data, `node${node}/state/data.mdb`)).includes(last)));
  const doors = await said(world, polls, [...polls.flatMap(commandsAbout), ['ada', 'todo'], ['ada', 'search', 'Planted', '--json'],
    ['ada', 'log', '--from', '1', '--json'], ['ada', 'report', '--format', 'json'], ['ada', 'report'],
    ['ada', 'notify', '--once', '--command', `cat >> ${out('notified')}`], ['chair', 'notify', '--once', '--command', `cat >> ${out('notified')}`,
      '--state', out('notify-chair')],
    ['ada', 'export', '--out', out('export.jsonl')], ['ada', 'export', '--format', 'msgpack', '--out', out('export.msgpack')],
    ['ada', 'decision', 'export', out('decisions')], ['chair', 'backup', 'save', out('backup'), '--force', '--fast']]);
  const metrics = await Promise.all([1, 2, 3].map(async (node) => [`metrics of node ${node}`, (await cluster.http(node, '/metrics')).text]));
  return search(marks, (function* places() {
    yield* [...doors, ...metrics].map(([place, text]) => [place, text.replace(/[\s\\]/g, '')]); // JSON may be indented, or quoted
    yield* filesIn(cluster.directory);
  })());
}

const assertNowhere = (found, marks) => assert.deepEqual([...found].filter(([name]) => name in marks), []);

function assertFound(found, marks, places) {
  for (const name of Object.keys(marks)) {
    for (const place of places) assert.ok(found.get(name)?.some((at) => place.test(at)), `${name} is not in ${place}, only in ${found.get(name)}`);
  }
}

const trusteePid = (cluster, id) => Number(fs.readFileSync(path.join(cluster.data, `${id}.pid`), 'utf8'));

test('hidden answers are nowhere', { timeout: 900_000 }, async (t) => {
  const world = await start(t);
  const { cluster, agent } = world;
  for (const [id, flags] of Object.entries(POLLS)) {
    await cluster.json(['poll', 'open', id, '--title', 'Marks', '--for', '1h', ...flags, '--question', 'q,policy=marks,title=Which?',
      ...OPTIONS.flatMap((option) => ['--option', option])]);
  }
  const plain = await castMarked(world, 'plain', 'the ordinary poll');
  const first = await castMarked(world, 'sealed', 'the first round');
  const secret = { ...await castMarked(world, 'secret', 'a replaced secret ballot'), ...await castMarked(world, 'secret', 'the secret poll') };
  const seed = fs.readFileSync(path.join(cluster.data, 'trustee1/polls/secret.poll')).subarray(NOTES_SEED_OFFSET, NOTES_SEED_OFFSET + 32);
  assert.ok(new Set(seed).size > 16, 'the seed is random');
  const seedMark = { 'seed of trustee1': [seed] };
  const opened = [/^GET polls\/sealed\/ballots\?/, /^conclave ballot list sealed/];

  await t.test('before the close', async () => {
    const found = await searchAll(world, { ...plain, ...first, ...secret, ...seedMark });
    assertNowhere(found, { ...first, ...secret });
    assertFound(found, plain, [/node1\/log/, /node3\/log/, /^export\.jsonl/, /^export\.msgpack/, /^backup/, /^home\/receipts/, /^conclave log/,
      /^GET log\/entries/, /^GET polls\/plain\/ballots\?/]);
    assert.match(found.get('answer of ada in the ordinary poll').join(), /node2\/state/);
    assert.deepEqual(found.get('seed of trustee1'), ['cluster/trustee1/polls/secret.poll']);
  });

  await t.test('in no memory, once they are sent', { skip: !canReadMemory(trusteePid(cluster, 'trustee1')) && 'needs CAP_SYS_PTRACE' }, () => {
    const memory = (function* all() {
      yield* memoryOf('the MCP server', agent.server.pid);
      yield* memoryOf('node 1', cluster.pid(1));
      yield* memoryOf('trustee1', trusteePid(cluster, 'trustee1'));
    })();
    const found = search({ ...plain, ...first, ...secret, ...seedMark }, memory);
    assertNowhere(found, { ...first, ...secret, ...seedMark });
    assert.match(found.get('reason of ada in the ordinary poll').join(), /node 1/);
  });

  let second;
  await t.test('while the first round is public, and the second is not', async () => {
    await cluster.json(['poll', 'close', 'sealed', '--yes']);
    second = await castMarked(world, 'sealed', 'the second round');
    const found = await searchAll(world, { ...first, ...second, ...secret });
    assertNowhere(found, { ...second, ...secret });
    assertFound(found, first, opened);
  });

  await t.test('after the close, if they are secret', async () => {
    await cast({ ...world, keys: { idle: path.join(cluster.directory, 'idle.key') } }, 'secret', 'idle', { answer: 'abstain' });
    for (const poll of ['sealed', 'secret']) await cluster.json(['poll', 'close', poll, '--yes']);
    assert.equal((await cluster.json(['poll', 'show', 'secret'])).state, 'closed');
    await until('trustee1 has erased its seed', () => !fs.existsSync(path.join(cluster.data, 'trustee1/polls/secret.poll')));
    const found = await searchAll(world, { ...second, ...secret, ...seedMark });
    assertNowhere(found, { ...secret, ...seedMark });
    assertFound(found, second, opened);
    const pid = trusteePid(cluster, 'trustee1');
    if (canReadMemory(pid)) assertNowhere(search(seedMark, memoryOf('trustee1', pid)), seedMark);
    t.diagnostic(`${Object.keys({ ...first, ...second, ...secret }).length} marks were searched for`);
  });

  await t.test('opposite answers look alike', async () => {
    for (const [mode, twins] of Object.entries(TWINS)) {
      for (const [index, poll] of twins.entries()) {
        await cluster.json(['poll', 'open', poll, '--title', 'Twin', '--for', '1h', `--${mode}`, '--question', 'q,title=Yes?']);
        for (const member of VOTERS) await cast(world, poll, member, { answer: ['yes', 'no'][index] });
      }
      const [yes, no] = await Promise.all(twins.map(async (poll) => (await said(world, [poll], commandsAbout(poll)))
        .filter(([place]) => place.includes(poll) && !/\/(key|ceremony|receipt)\?/.test(place))
        .map(([place, text]) => `${place}: ${text}`.replaceAll(poll, 'POLL')
          .replace(/[\w+/=-]{40,}|\b[0-9a-f]{8,}\b/g, 'BYTES')
          .replace(/\d{4}-\d\d-\d\d.\d\d:\d\d[\d:.]*|\w+day, \d+ \w+ \d+, \d\d:\d\d|\(in [^)]*\)/g, 'TIME')
          .replace(/("(index|applied|number|position|next|seen)\\?": ?\\?"?|log +)[\w.:-]+/g, '$1N'))));
      assert.ok(yes.length >= 15);
      assert.deepEqual(yes, no);
    }
  });
});
