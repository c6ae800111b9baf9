// Tries every method and every path as a suspended voter, as a retired one, and as an expelled one.
import assert from 'node:assert/strict';
import { sign } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import test from 'node:test';
import { decode, encode } from '../chaos/lib/rpc.mjs';
import { Cluster, sourceDirectory, until } from '../process/support/cluster.mjs';
import { bearer } from './support/token.mjs';
import { Team } from './support/world.mjs';

const TIMEOUT_MS = 30_000;
const DENIED = ['not_active', 'proof_needed', 'not_supported'];
const FOR_STRANGERS = ['hello', 'prove', 'submit', 'status', 'key.whose'];
const protocol = fs.readFileSync(path.join(sourceDirectory, 'docs/reference/PROTOCOL.md'), 'utf8');
const METHODS = [...protocol.split(/^## (?:Methods|Shapes)$/m)[1].matchAll(/^#### `(.+)`$/gm)]
  .map(([, method]) => method)
  .filter((method) => !FOR_STRANGERS.includes(method));

async function prove(team, member) {
  const hello = await team.connection.call('hello', {}, TIMEOUT_MS);
  const statement = Buffer.concat([
    Buffer.from('conclave session v1\n'),
    hello.cluster,
    Buffer.from([0, 0, 0, 0, 0, 0, 0, 1]),
    hello.challenge,
    Buffer.from(`\0${member}`),
  ]);
  const signature = sign(null, statement, team.key(member).privateKey);
  await team.connection.call('prove', { member, signature }, TIMEOUT_MS);
}

async function allowed(names, ask) {
  const found = [];
  for (const name of names) if (!DENIED.includes(await ask(name))) found.push(name);
  return found.sort();
}

test('the reads of a suspended, a retired and an expelled member', async (t) => {
  const cluster = await Cluster.start(t, 3, { web: true });
  const [team, session] = [1, 2].map(() => new Team(cluster.data, cluster.portBase + 101));
  t.after(() => [team, session].forEach((each) => each.close()));
  const open = (id) =>
    cluster.json(['poll', 'open', id, '--title', id, '--question', 'q,title=Q', '--for', '1h']);
  await team.admit('sam');
  await open('own');
  await team.submit('chair', 'member.update', { id: 'sam', status: 'suspended' });
  await open('other');
  const places = {};
  for (const id of ['sam', 'chair']) {
    await team.submit(id, 'ballot.cast', { poll: 'own', answers: [{ q: 'q', a: 'no' }] });
    const ballot = { poll: 'own', member: id };
    const { index, position } = await team.connection.call('ballot.get', ballot, TIMEOUT_MS);
    places[id] = { index, position };
  }
  await team.submit('chair', 'cluster.set', { reads: 'members' });
  await prove(session, 'sam');

  const api = `${cluster.webUrl()}/api/v1`;
  const headers = bearer({ cluster: team.cluster, member: 'sam', key: team.key('sam') });
  const atNode = (method, params) =>
    session.connection.call(method, params, TIMEOUT_MS).then(
      () => 'ok',
      ({ code }) => code,
    );
  const atGateway = async (method, params) => {
    const answer = await fetch(`${api}/rpc`, {
      method: 'POST',
      body: encode([0, 1, method, [{ ...params, timeout_ms: TIMEOUT_MS }]]),
      headers: { ...headers, 'Content-Type': 'application/vnd.msgpack' },
    });
    if (!answer.ok) return (await answer.json()).code;
    return decode(Buffer.from(await answer.arrayBuffer()))[2]?.[0] ?? 'ok';
  };
  const get = async (target) => {
    const answer = await fetch(api + target, { headers });
    return answer.ok ? 'ok' : (await answer.json()).code;
  };
  const described = (await (await fetch(`${api}/openapi.json`)).json()).paths;
  const paths = Object.keys(described).filter(
    (each) => described[each].get && !/^\/(openapi|keys|mail|status|$)/.test(each),
  );
  const pathsAbout = (id) => allowed(paths, (each) => get(each.replace(/{\w+}/g, id)));

  for (const ask of [atNode, atGateway]) {
    const about = (id, member) =>
      allowed(METHODS, (method) => ask(method, { id, poll: id, member, author: member }));
    assert.deepEqual(await about('other', 'chair'), ['cluster.get']);
    assert.deepEqual(await about('own', 'chair'), ['cluster.get', 'poll.get', 'poll.key']);
    assert.equal(await ask('record.receipt', places.sam), 'ok');
    assert.equal(await ask('record.receipt', places.chair), 'not_active');
    assert.equal(await ask('record.receipt', { ...places.chair, author: 'sam' }), 'bad_request');
    // Without a position, the receipt is that of any closing in the same entry.
    assert.equal(await ask('record.receipt', { index: places.sam.index }), 'not_active');
  }
  assert.deepEqual(await pathsAbout('other'), ['/cluster']);
  assert.notEqual(await get('/polls/own?id=other'), 'ok');

  await team.submit('chair', 'member.update', { id: 'sam', status: 'active' });
  await until('the gateway knows it', async () => (await get('/polls/other')) === 'ok');
  const stream = await fetch(`${api}/events`, { headers });
  assert.equal(stream.status, 200);
  await team.submit('chair', 'member.update', { id: 'sam', status: 'retired' });
  await open('later');
  assert.doesNotMatch(await stream.text(), /later/);
  for (const ask of [atNode, atGateway]) {
    assert.equal(await ask('poll.get', { id: 'own' }), 'ok');
    assert.equal(await ask('poll.get', { id: 'later' }), 'not_active');
  }
  await team.submit('chair', 'poll.cancel', { id: 'own', reason: 'Done' });
  await until('the gateway knows it', async () => (await get('/cluster')) === 'not_active');
  for (const ask of [atNode, atGateway]) {
    const others = { id: 'own', poll: 'own', member: 'chair', author: 'chair' };
    assert.deepEqual(await allowed(METHODS, (method) => ask(method, others)), []);
    assert.equal(await ask('record.receipt', places.sam), 'ok');
    assert.equal(await ask('record.receipt', places.chair), 'not_active');
  }
  assert.deepEqual(await pathsAbout('own'), []);

  await team.submit('chair', 'member.revoke', { id: 'sam' });
  await until('the gateway knows it', async () => (await get('/polls/own')) === 'proof_needed');
  const own = { id: 'own', poll: 'own', member: 'sam', author: 'sam' };
  for (const ask of [atNode, atGateway])
    assert.deepEqual(await allowed(METHODS, (method) => ask(method, own)), []);
  assert.deepEqual(await pathsAbout('own'), []);
  await assert.rejects(prove(session, 'sam'), { code: 'key_revoked' });
});
