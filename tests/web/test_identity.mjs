// Tests, without a browser, how the pages read the member's key and make a token with it. The test decides when each read of the browser's storage
// ends, so the races happen in every run.
import assert from 'node:assert/strict';
import test from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { pageModule } from './support/page_module.mjs';

const reads = []; // for each unfinished read of the storage, the function that ends it
const tabs = [];
const stored = new Map();
let tokensMade = 0;

// A read sees the value at its start, and returns a new copy of it, as in IndexedDB.
function getAll() {
  const request = { result: structuredClone([...stored.values()]) };
  reads.push(() => request.onsuccess());
  return request;
}

globalThis.indexedDB = {
  open() {
    const request = { result: { transaction: () => ({ objectStore: () => ({ getAll }) }), close() {} } };
    queueMicrotask(() => request.onsuccess());
    return request;
  },
};

globalThis.BroadcastChannel = class {
  constructor() {
    tabs.push(this);
  }

  postMessage() {}
};

// A gateway whose reads are for members. It answers with the token that it got. Its clock differs for each token.
globalThis.fetch = async (path, options) => {
  if (path === '/api/v1/') return Response.json({ cluster: '00'.repeat(16), clock: String(Date.now() + 1000 * tokensMade++) });
  const token = options.headers.get('Conclave-Authorization');
  return token.startsWith('Bearer ') ? Response.json(token) : Response.json({ code: 'proof_needed' }, { status: 403 });
};

const api = await pageModule('lib/api.ts');
const { identity } = await pageModule('lib/keys.ts');
api.gateway.reader = identity;

async function store(member) {
  const { privateKey, publicKey } = await crypto.subtle.generateKey('Ed25519', false, ['sign', 'verify']);
  stored.set('current', { member, key: privateKey, publicKey: new Uint8Array(await crypto.subtle.exportKey('raw', publicKey)), made: 1 });
}

// Ends all reads, the newest first. After each one, the pages do all that they can.
async function endReads() {
  for (await setImmediate(); reads.length > 0; await setImmediate()) reads.pop()();
}

const hearOtherTab = () => tabs.forEach((tab) => tab.onmessage());

test('requests at the start of a page share one token', async () => {
  await store('ada');
  const answers = Promise.all(['polls', 'members', 'tasks'].map((path) => api.get(path, {})));
  await endReads();
  assert.equal(new Set(await answers).size, 1);
  assert.equal(tokensMade, 1);
});

test('the token stays if another tab changes something else than the key', async () => {
  const before = await api.get('polls', {});
  hearOtherTab();
  await endReads();
  assert.equal(await api.get('polls', {}), before);
});

test('another key of the same member gets another token', async () => {
  const before = await api.get('polls', {});
  await store('ada');
  hearOtherTab();
  await endReads();
  assert.notEqual(await api.get('polls', {}), before);
});

test('a slow read does not bring back a key that was removed', async () => {
  hearOtherTab();
  await setImmediate();
  stored.delete('current');
  hearOtherTab();
  await endReads();
  assert.equal(await identity(), null);
});
