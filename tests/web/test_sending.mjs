// Tests how pages send commands when answers are lost, with a storage in this process.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import test from 'node:test';
import { keyOf, readCommand } from '../chaos/lib/rpc.mjs';
import { Cluster, until } from '../process/support/cluster.mjs';
import { clientModule, pageModule } from './support/page_module.mjs';
import { Team } from './support/world.mjs';

const GIVE_UP_MS = 31_000; // pages send a command again for half a minute

// The part of IndexedDB that lib/keys.ts needs.
const stored = new Map();
const answerWith = (result) => {
  const request = { result };
  queueMicrotask(() => request.onsuccess?.());
  return request;
};
const store = { getAll: () => answerWith([...stored.values()]), get: (name) => answerWith(stored.get(name)), put: (value, name) => answerWith(stored.set(name, value)), delete: (name) => answerWith(stored.delete(name)) };
function transaction() {
  const made = { objectStore: () => store };
  queueMicrotask(() => made.oncomplete?.());
  return made;
}
const newStorage = (kept = new Map()) => ({ getItem: (name) => kept.get(name) ?? null, setItem: (name, value) => kept.set(name, value), removeItem: (name) => kept.delete(name) });
Object.assign(globalThis, {
  indexedDB: { open: () => answerWith({ transaction, close() {} }) },
  sessionStorage: newStorage(),
  localStorage: newStorage(),
  BroadcastChannel: class { postMessage() {} }, // the one of Node.js would keep this process alive
});
globalThis.navigator ??= {};

async function useSeed(member, seed) {
  const { keyOfSeed } = await clientModule('key_seed.ts');
  const { identityOf, signWith } = await pageModule('lib/keys.ts');
  await signWith(identityOf(member, await keyOfSeed(seed)));
}

test('pressing a button again sends the same command, unless somebody else signs in', async (t) => {
  const { newSeed } = await clientModule('key_seed.ts');
  const { submitOnce } = await pageModule('lib/submit_once.ts');
  const sent = [];
  let lost = true;
  let now = 1_800_000_000_000;
  t.mock.method(Date, 'now', () => now);
  t.mock.method(globalThis, 'fetch', async (address, { body } = {}) => {
    if (address === '/api/v1/') return Response.json({ cluster: '00'.repeat(16), epoch: '', time: String(now) });
    sent.push(readCommand(body));
    if (!lost) return Response.json({ code: 'ok' });
    now += GIVE_UP_MS;
    throw new TypeError('the connection is lost');
  });
  const press = () => submitOnce('comment.add', { on: 'poll/lunch', body: 'Why?' });

  await useSeed('ada', newSeed());
  await assert.rejects(press(), { code: 'unreachable' });
  await assert.rejects(press(), { code: 'unreachable' });
  await useSeed('ben', newSeed());
  lost = false;
  await press();
  await press();
  assert.deepEqual(sent.map(({ author }) => author), ['ada', 'ada', 'ben', 'ben']);
  assert.equal(sent[1].sha256, sent[0].sha256);
  assert.notEqual(sent[3].sha256, sent[2].sha256); // a new command, because the cluster has decided the first

  // Somebody else may have reactivated the member after an attempt whose outcome is unknown. So a repeated suspension is a new command.
  const suspend = () => submitOnce('member.update', { id: 'leo', status: 'suspended' });
  lost = true;
  await assert.rejects(suspend(), { code: 'unreachable' });
  lost = false;
  await suspend();
  assert.notEqual(sent.at(-1).sha256, sent.at(-2).sha256);
});

test('a refusal that is not stored does not leave an earlier copy to take effect', async (t) => {
  const { cast } = await pageModule('lib/cast.ts');
  const { readPending } = await pageModule('lib/draft.ts');
  const { submitOnce } = await pageModule('lib/submit_once.ts');
  const cluster = await Cluster.start(t, 3, { web: true });
  const team = new Team(cluster.data, cluster.portBase + 101);
  t.after(() => team.close());
  const seed = randomBytes(32);
  await team.submit('chair', 'member.admit', { id: 'dan', key: keyOf(seed).publicKey, status: 'suspended' });
  await useSeed('dan', new Uint8Array(seed));
  const become = (status) => team.submit('chair', 'member.update', { id: 'dan', status });
  const open = (id) => cluster.json(['poll', 'open', id, '--title', id, '--for', '1h', '--question', 'q,policy=simple-majority,title=Pizza?']);
  await open('lunch');

  const { fetch: request } = globalThis;
  const send = async (body) => (await request(`${cluster.webUrl()}/api/v1/commands`, { method: 'POST', body })).json();
  let sent = [];
  let before = () => {};
  t.mock.method(globalThis, 'fetch', async (address, options) => {
    if (options.body) await before(sent.push(options.body));
    return request(new URL(address, cluster.webUrl()), options);
  });
  // The first attempt stays on the way. `overtake` runs before the third, which is the withdrawal.
  const delayFirst = (overtake) => {
    sent = [];
    before = (count) => {
      if (count === 1) throw new TypeError('the connection is lost');
      return count === 3 && overtake?.();
    };
  };
  const comment = () => submitOnce('comment.add', { on: 'poll/lunch', body: 'Why?' });

  await t.test('a single attempt needs no withdrawal', async () => {
    await assert.rejects(comment(), { code: 'not_active' });
    assert.equal(sent.length, 1);
  });

  await t.test('a ballot is withdrawn before it is dropped', async () => {
    delayFirst();
    const questions = [{ question: 'q', rule: { rationale: { mode: 'none' } } }];
    await cast({ id: 'dinner', title: 'Dinner', questions }, 'dan', { q: { a: 'yes', why: '', veto: false, review: '' } });
    await until('the ballot is settled', () => readPending('dan', 'dinner') === null);
    await become('active');
    await open('dinner');
    assert.equal((await send(sent[0])).code, 'nonce_reused');
  });

  await t.test('the page reports the reason of the refusal', async () => {
    await become('suspended');
    delayFirst();
    await assert.rejects(comment(), { code: 'not_active' });
    await become('active');
    assert.equal((await send(sent[0])).code, 'nonce_reused');
  });

  await t.test('a copy that is faster than the withdrawal counts', async () => {
    await become('suspended');
    let first;
    delayFirst(async () => {
      await become('active');
      first = await send(sent[0]);
    });
    assert.deepEqual(await comment(), first);
    assert.equal(first.code, 'ok');
  });
});
