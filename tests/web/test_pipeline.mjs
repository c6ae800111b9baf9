// Tests the gateway's fast path for ballots (server/pipeline.h). The expected replies are those of a node to the same bytes.
import assert from 'node:assert/strict';
import test from 'node:test';
import { decode, encode, makeCommand, readCommand } from '../chaos/lib/rpc.mjs';
import { Cluster, until } from '../process/support/cluster.mjs';
import { Relay } from '../process/support/relay.mjs';
import { spawnGateway } from './support/gateway.mjs';
import { Team } from './support/world.mjs';

const HOUR_MS = 3_600_000;
const UNCHECKED_MAX = 128; // docs/reference/QUOTAS.md
const PAUSE_MS = 5000; // likewise

const sum = (text, pattern) => [...text.matchAll(new RegExp(`^${pattern} (\\d+)$`, 'gm'))].reduce((all, [, count]) => all + Number(count), 0);

test('ballots in the gateway\'s pipeline', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  for (const id of ['ada', 'bob', 'sam']) await team.admit(id, { kind: 'person' });
  await team.submit('chair', 'member.update', { id: 'sam', status: 'suspended' });
  await cluster.json(['poll', 'open', 'lunch', '--title', 'Lunch', '--for', '1h', '--question', 'q,policy=simple-majority,title=Pizza?']);

  const ballot = (author, { signer = author, poll = 'lunch', a = 'yes' } = {}) => makeCommand({ cluster: team.cluster, author, key: team.key(signer),
    kind: 'ballot.cast', body: { poll, answers: [{ q: 'q', a }] }, lifetimeMs: HOUR_MS }).command;
  const fromNode = (command) => team.connection.call('submit', { command }, HOUR_MS);
  const refusedByNodes = async (code) => sum((await Promise.all([1, 2, 3].map((node) => cluster.http(node, '/metrics')))).map(({ text }) => text).join(''),
    `conclave_refusals_total\\{code="${code}"\\}`);

  // Starts a gateway, and returns when its pipeline is connected.
  let port = cluster.portBase + 251;
  async function start(t, endpoints = cluster.endpoints()) {
    const metrics = `127.0.0.1:${port++}`;
    const { site, child } = await spawnGateway(t, { endpoints: () => endpoints }, port++, '--metrics-address', metrics,
      '--address-requests', '0', '--address-connections', '0', '--key', team.keyFile('chair'));
    const post = async (body) => {
      const answer = await fetch(`${site}/api/v1/commands`, { method: 'POST', body });
      return { status: answer.status, index: answer.headers.get('Conclave-Index'), body: await answer.json() };
    };
    const pipelined = async () => sum(await (await fetch(`http://${metrics}/metrics`)).text(), 'conclave_web_pipelined_ballots_total');
    const connect = async () => {
      const before = await pipelined();
      await until('a ballot takes the pipeline', async () => (await post(ballot('chair'))).status === 200 && await pipelined() > before, undefined, 100);
    };
    await connect();
    return { site, child, post, pipelined, connect };
  }

  await t.test('each voter gets their own reply, by both routes, and reads their own ballot', async (t) => {
    const { site, post, pipelined } = await start(t);
    const ballots = Array.from({ length: 2 * UNCHECKED_MAX }, (_, i) => ballot(i % 2 ? 'ada' : 'bob'));
    const byRpc = async (command) => {
      const answer = await fetch(`${site}/api/v1/rpc`, { method: 'POST', body: encode([0, 7, 'submit', [{ command }]]) });
      return decode(Buffer.from(await answer.arrayBuffer()))[3];
    };
    const before = await pipelined();
    const answers = await Promise.all(ballots.map((command, i) => (i % 2 ? post(command) : byRpc(command))));
    assert.ok(await pipelined() > before);
    const expected = await Promise.all(ballots.map(fromNode));
    for (const [i, answer] of answers.entries()) {
      const reply = expected[i];
      assert.equal(reply.code, 'ok');
      if (i % 2) assert.deepEqual([answer.status, answer.index, answer.body.index, answer.body.position], [200, `${reply.index}`, `${reply.index}`, `${reply.position}`]);
      else assert.equal(JSON.stringify(answer), JSON.stringify(reply));
    }
    for (const a of ['no', 'yes']) {
      await post(ballot('ada', { a }));
      assert.equal((await (await fetch(`${site}/api/v1/polls/lunch/ballots/ada`)).json()).answers[0].a, a);
    }
    for (const [command, status] of [[ballot('ada', { poll: 'dinner' }), 404], [ballot('sam'), 403]]) {
      const [answer, reply] = [await post(command), await fromNode(command)];
      assert.deepEqual([answer.status, answer.body.code, answer.body.detail], [status, reply.code, reply.message]);
    }
  });

  // Starts a gateway whose only path to the leader is a relay. With `others`, it also knows a follower.
  async function startWithRelay(t, others) {
    const leader = await cluster.leader();
    const relay = await Relay.start(t, cluster.endpoint(leader));
    const gateway = await start(t, [relay.endpoint, ...others ? [cluster.endpoint((leader % 3) + 1)] : []].join(' '));
    return { ...gateway, relay };
  }
  const isBallotOf = (author, { method, params }) => method === 'submit' && readCommand(Buffer.from(params.command)).author === author;

  await t.test('ballots that a hanging node holds go to another node', async (t) => {
    const { post, relay } = await startWithRelay(t, true);
    relay.take();
    relay.drop = ({ method }) => method === 'submit';
    const ballots = Array.from({ length: 8 }, () => ballot('ada')); // several, because half of the threads begin at the other node anyway
    for (const [i, answer] of (await Promise.all(ballots.map(post))).entries()) {
      assert.deepEqual([answer.status, answer.body.index], [200, `${(await fromNode(ballots[i])).index}`]);
    }
    assert.equal(relay.take().filter((request) => isBallotOf('ada', request)).length, ballots.length);
  });

  await t.test('a refusal that is not stored does not hide a copy that is on its way', async (t) => {
    const { post, relay } = await startWithRelay(t, false);
    let copies = 0;
    relay.drop = (request) => isBallotOf('sam', request) && ++copies === 1;
    const answer = post(ballot('sam'));
    await until('the relay has the ballot', () => copies === 1);
    assert.equal((await post(ballot('ada', { signer: 'bob' }))).body.code, 'bad_signature'); // ends the pipeline
    assert.deepEqual([(await answer).status, (await answer).body.code, copies], [504, 'unknown_outcome', 2]);
    assert.equal((await post(ballot('sam'))).body.code, 'not_on_roll');
  });

  await t.test('a gateway that is stopped at once says that the outcome is unknown, or nothing', async (t) => {
    const { post, relay, child } = await startWithRelay(t, false);
    const ended = new Promise((resolve) => { child.on('exit', (status, signal) => resolve(signal ?? status)); });
    relay.drop = ({ method }) => method === 'submit';
    const status = post(ballot('ada')).then((answer) => answer.status, () => 504);
    await until('the relay has the ballot', () => relay.requests.some((request) => isBallotOf('ada', request)));
    child.kill('SIGTERM');
    child.kill('SIGINT');
    assert.deepEqual([await ended, await status], [0, 504]);
  });

  await t.test('a forger reaches the nodes with one burst at most, and learns nothing about members', async (t) => {
    await team.submit('chair', 'cluster.set', { reads: 'members' });
    const { post, connect, relay } = await startWithRelay(t, false);
    const passedOn = () => relay.take().filter((request) => isBallotOf('nobody', request) || isBallotOf('ada', request));
    const authors = Array.from({ length: UNCHECKED_MAX + 48 }, (_, i) => (i % 8 === 7 ? 'bob' : ['nobody', 'ada'][i % 2])); // only bob's are valid
    const settle = (command) => until('an answer', () => post(command).then((answer) => !answer.body.retryable && answer));
    // If the machine is so slow that a pause ends, the forger gets another burst, on a new connection.
    const pausesSince = (startMs) => Math.floor((performance.now() - startMs) / PAUSE_MS);
    const burstMs = performance.now();
    const answers = await Promise.all(authors.map((author) => settle(ballot(author, { signer: 'bob' }))));
    for (const [i, { status, body }] of answers.entries()) {
      const refusal = `"${authors[i]}" is not a member of this cluster, or has another key`;
      assert.deepEqual([status, body.detail], authors[i] === 'bob' ? [200, undefined] : [403, refusal]);
    }
    const burst = passedOn();
    const connections = new Set(burst.map(({ client }) => client));
    assert.ok(connections.size <= 1 + pausesSince(burstMs), `${connections.size} bursts`);
    for (const one of connections) assert.ok(burst.filter(({ client }) => client === one).length <= UNCHECKED_MAX);
    const forge = async () => assert.equal((await post(ballot('ada', { signer: 'bob' }))).status, 403);
    const pauseMs = performance.now();
    await forge(); // extends the pause, or begins another
    passedOn();
    for (let i = 0; i < 10; i++) await forge();
    assert.ok(passedOn().length <= pausesSince(pauseMs));
    assert.equal(await refusedByNodes('unknown_author'), 0); // the node has treated the pipeline as a stranger
    await connect(); // the pause ends
  });
});
