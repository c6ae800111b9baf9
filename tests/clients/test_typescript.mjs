// Installs the TypeScript package outside the checkout, and uses it as a program would: with a real cluster, over HTTPS, through two gateways.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import dns from 'node:dns/promises';
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import { createRequire } from 'node:module';
import net from 'node:net';
import path from 'node:path';
import test from 'node:test';
import { Agent, setGlobalDispatcher } from 'undici';
import { Cluster, run, until } from '../process/support/cluster.mjs';
import { assertShown } from '../process/support/manual.mjs';
import { byTier } from '../process/support/tier.mjs';
import { Assembly, yesNo } from '../process/support/trustees.mjs';
import { examplesIn, FOLDER, inCheckout, succeed, Workspace } from './support/typescript_package.mjs';

const [FIVE_LINES, STORING] = examplesIn('docs/guides/PROGRAMS.md');
const comment = (body) => ({ on: 'poll/lunch', body });
const failure = (promise) => promise.then(() => assert.fail('it has succeeded'), (error) => error);

// What the parts of the test share.
class World {
  static async start(t) {
    const world = new World();
    const workspace = new Workspace(t);
    world.workspace = workspace;
    world.project = await workspace.fromTarball();
    world.client = await import(createRequire(`${world.project}/`).resolve('conclave-client'));
    const cluster = await Cluster.start(t, 3, { trustees: true });
    cluster.web = true;
    await cluster.local('up', '--https', '--gateways', '2');
    world.cluster = cluster;
    world.urls = [250, 252].map((port) => `https://127.0.0.1:${cluster.portBase + port}`);
    world.ca = path.join(cluster.data, 'gateway.pem');
    setGlobalDispatcher(new Agent({ connect: { ca: fs.readFileSync(world.ca) } }));
    world.assembly = await Assembly.of(cluster, []);
    await cluster.admit('bob', '--kind', 'model', '--model', 'm1');
    return world;
  }

  keyFile(member) { return path.join(member === 'chair' ? this.cluster.data : this.cluster.directory, `${member}.key`); }

  async connect(member, options) { return this.client.Conclave.connect(this.urls, await this.client.Key.read(this.keyFile(member)), options); }

  // Connects through `onCommand`, which gets a function that really sends the command, and the number of the attempt.
  connectThrough(member, onCommand, options) {
    let attempts = 0;
    const through = (url, request) => (request.body ? onCommand(() => fetch(url, request), ++attempts, url) : fetch(url, request));
    return this.connect(member, { fetch: through, ...options });
  }

  // Runs a program of the manual as ada. Only the address of the gateway is changed.
  script(project, code, environment = { NODE_EXTRA_CA_CERTS: this.ca }) {
    fs.copyFileSync(this.keyFile('ada'), path.join(project, 'ada.key'));
    fs.writeFileSync(path.join(project, 'script.js'), code.replace('https://vote.example.org', this.urls[0]));
    return run('node', ['script.js'], { directory: project, environment });
  }

  // Returns how many comments have this text, as a node says.
  async count(text) {
    const { items } = await this.cluster.json(['comment', 'list', 'poll/lunch']);
    return items.filter(({ body }) => body === text).length;
  }
}

async function checkTypes({ project }) {
  fs.copyFileSync(new URL('support/consumer.ts', import.meta.url), path.join(project, 'consumer.ts'));
  const tsc = [inCheckout(`${FOLDER}/node_modules/.bin/tsc`), '--strict', '--noEmit', '--skipDefaultLibCheck', '--module', 'nodenext',
    '--target', 'es2022', 'consumer.ts'];
  const node = ['--lib', 'es2022', '--types', 'node', '--typeRoots', inCheckout(`${FOLDER}/node_modules/@types`)];
  for (const types of byTier([node], [node, ['--lib', 'es2022,dom']])) await succeed(project, [...tsc, ...types]);
}

async function join(world) {
  const { cluster, urls: [site], client: { Conclave } } = world;
  const linkOf = async (...words) => /https:[^"]+/.exec(JSON.stringify(await cluster.json(words)))[0];
  const chair = await world.connect('chair');
  const link = await linkOf('invite', '--name', 'Ada', '--id', 'ada', '--site', site);
  await assert.rejects(Conclave.join(link.slice(0, -1), world.keyFile('ada')), /and complete/);
  await assert.rejects(Conclave.join(link, world.keyFile('bob')), /the link is for ada, but the file for bob/);

  const cutOff = (url, request) => (request.body ? Promise.reject(new TypeError('lost')) : fetch(url, request));
  await assert.rejects(Conclave.join(link, world.keyFile('ada'), { fetch: cutOff, patienceMs: 0 }), { code: 'unknown_outcome' });
  const text = fs.readFileSync(world.keyFile('ada'), 'utf8');
  assert.equal(fs.statSync(world.keyFile('ada')).mode & 0o777, 0o600);
  for (const attempt of ['goes on', 'finds it done']) {
    const ada = await Conclave.join(link, world.keyFile('ada'), { device: 'robot' });
    assert.deepEqual([ada.member, (await ada.whose()).state], ['ada', 'valid'], attempt);
  }
  assert.equal(fs.readFileSync(world.keyFile('ada'), 'utf8'), text);
  await assert.rejects(Conclave.join(link, world.keyFile('thief')), /the link is used/);
  assert.equal(fs.existsSync(world.keyFile('thief')), false);

  const open = await linkOf('link', 'open', '--name', 'poster', '--site', site);
  let stored;
  await assert.rejects(Conclave.join(open, () => {}), /needs the option `name`/);
  await assert.rejects(Conclave.join(open, (key) => { stored = key; }, { name: 'Zoe' }), { code: 'not_confirmed', message: /key \w{4}-\w{4}-/ });
  assert.equal((await (await Conclave.connect(site, stored)).whose()).state, 'waiting');
  await assert.rejects(stored.save(world.keyFile('ada')), { code: 'EEXIST' });
  await stored.save(world.keyFile('zoe'));
  await assert.rejects(Conclave.join(open, world.keyFile('zoe'), { name: 'Zoe' }), { code: 'not_confirmed' });
  fs.chmodSync(world.keyFile('zoe'), 0o640);
  await assert.rejects(world.connect('zoe'), { code: 'unauthorised', message: /chmod 600/ });
  assert.deepEqual((await chair.get('asks')).items.map(({ id, name }) => [id, name]), [[stored.member, 'Zoe']]);
}

// Runs a program that votes and prints the name of its receipt. The command line must accept that receipt.
async function voteBy(world, project, code, environment) {
  const { status, out, error } = await world.script(project, code, environment);
  assert.equal(status, 0, error);
  const ballot = await world.cluster.json(['ballot', 'show', 'lunch', 'ada']);
  assert.equal(out, `receipts/lunch.ada.${ballot.index}-${ballot.position}.tlog-proof\n`);
  assertShown('docs/guides/PROGRAMS.md', 'receipt', out);
  assert.equal(ballot.answers[0].a, 'yes');
  await world.cluster.json(['verify', path.join(project, out.trim()), '--public-key', world.keyFile('ada')]);
}

async function useProxy(t, world) {
  const tunnels = [];
  const gateway = new URL(world.urls[0]);
  const proxy = http.createServer().on('connect', (request, socket) => {
    tunnels.push(request.url);
    const onward = net.connect(gateway.port, gateway.hostname, () => socket.write('HTTP/1.1 200 OK\r\n\r\n'));
    for (const [from, to] of [[socket, onward], [onward, socket]]) from.on('error', () => to.destroy()).pipe(to);
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  t.after(() => proxy.close());
  const environment = { NODE_EXTRA_CA_CERTS: world.ca, https_proxy: `http://127.0.0.1:${proxy.address().port}`, no_proxy: '', NO_PROXY: '' };
  await voteBy(world, world.project, FIVE_LINES, { ...environment, NODE_USE_ENV_PROXY: '1' });
  assert.deepEqual([...new Set(tunnels)], [gateway.host]);
}

async function refuseGateways(world) {
  const { Conclave } = world.client;
  assert.match((await world.script(world.project, FIVE_LINES, { NODE_EXTRA_CA_CERTS: '' })).error, /is not trusted: .*NODE_EXTRA_CA_CERTS/);
  await assert.rejects(world.connect('ada', { cluster: '07'.repeat(16) }), { code: 'wrong_cluster' });
  await assert.rejects(Conclave.connect(`${world.urls[0]}/polls`), /without JSON, unlike a gateway/);
  const moved = { fetch: async () => new Response('', { status: 301, headers: { Location: '/elsewhere' } }) };
  await assert.rejects(Conclave.connect(world.urls[0], undefined, moved), /status 301, unlike a gateway/);
  const unused = { fetch: () => assert.fail('a request was sent') };
  for (const url of ['http://vote.example.org', 'vote.example.org']) await assert.rejects(Conclave.connect(url, undefined, unused), /https:/);
  await assert.rejects(Conclave.connect(world.urls, 'ada.key', unused), /Key\.read/);
  await assert.rejects(world.client.Key.parse(undefined), /is empty/);
  const ada = await world.connect('ada');
  for (const id of [undefined, '', '..']) await assert.rejects(ada.vote(id, 'yes'), /needs a valid parameter `id`/);
  await assert.rejects((await Conclave.connect(world.urls)).vote('lunch', 'yes'), { code: 'key_locked' });
}

async function sendAgain(t, world) {
  const ada = await world.connect('ada');
  const loseAnswer = async (send) => {
    await send();
    throw new TypeError('lost');
  };

  await t.test('a lost answer is asked for at the other gateway', async () => {
    const origins = [];
    const client = await world.connectThrough('ada', (send, attempt, url) => origins.push(new URL(url).origin) && (attempt === 1 ? loseAnswer(send) : send()));
    await client.receipt(await client.submit('comment.add', comment('Lost')));
    assert.deepEqual(origins, world.urls);
    assert.equal(await world.count('Lost'), 1);
  });

  await t.test('Retry-After is obeyed', async () => {
    const times = [];
    const busy = () => Response.json({ code: 'rate_limited' }, { status: 429, headers: { 'Retry-After': '2' } });
    const client = await world.connectThrough('ada', (send, attempt) => times.push(performance.now()) && (attempt === 1 ? busy() : send()));
    await client.submit('comment.add', comment('Patient'));
    assert.ok(times[1] - times[0] >= 1990, String(times));
  });

  await t.test('an unknown outcome is looked up after the command has expired', async () => {
    const client = await world.connectThrough('ada', loseAnswer, { patienceMs: 0 });
    const unknown = await failure(client.submit('comment.add', comment('Unknown')));
    assert.equal(unknown.code, 'unknown_outcome');
    await ada.send(unknown.command);
    assert.equal(await world.count('Unknown'), 1);

    const [sent, first] = await until('a short-lived command arrives in time', async () => {
      const signed = await ada.sign('comment.add', comment('Brief'), { lifetimeMs: 2000 });
      return ada.send(signed).then((reply) => [signed, reply], (problem) => assert.equal(problem.code, 'expired'));
    });
    const code = async () => (await (await fetch(`${world.urls[0]}/api/v1/commands`, { method: 'POST', body: sent })).json()).code;
    await until('it has expired', async () => await code() === 'expired', undefined, 200);
    assert.deepEqual(await ada.send(sent), first);
    await assert.rejects(ada.send(await ada.sign('comment.add', comment('Late'), { lifetimeMs: -60_000 })), { code: 'expired' });
  });

  await t.test('a refusal before the log does not speak for an earlier copy', async () => {
    const revoked = () => Response.json({ code: 'key_revoked' }, { status: 403 });
    await assert.rejects((await world.connectThrough('ada', revoked)).submit('comment.add', comment('Never')), { code: 'key_revoked' });
    const client = await world.connectThrough('ada', (send, attempt) => (attempt === 1 ? loseAnswer(send) : revoked()));
    await assert.rejects(client.submit('comment.add', comment('Perhaps')), { code: 'unknown_outcome' });
  });

  await t.test('nor does the refusal of the next address, if the network failed after the command was sent', async (own) => {
    const realFetch = fetch;
    let attempts = 0;
    own.mock.method(dns, 'lookup', async () => [{ address: '127.0.0.1' }, { address: '127.0.0.2' }]);
    own.mock.method(globalThis, 'fetch', async (url, request) => {
      if (request.body && ++attempts > 1) return Response.json({ code: 'key_revoked' }, { status: 403 });
      const response = await realFetch(url, { ...request, dispatcher: undefined });
      if (!request.body) return response;
      throw new TypeError('fetch failed', { cause: Object.assign(new Error('read EHOSTUNREACH'), { code: 'EHOSTUNREACH', syscall: 'read' }) });
    });
    await assert.rejects((await world.connect('ada')).submit('comment.add', comment('Cut off')), { code: 'unknown_outcome' });
    assert.equal(await world.count('Cut off'), 1);
  });

  await t.test('only a reply counts as a success, and only a command is sent', async () => {
    const client = await world.connectThrough('ada', () => Response.json({ status: 'fine' }), { patienceMs: 0 });
    await assert.rejects(client.submit('comment.add', comment('Never')), { code: 'unknown_outcome' });
    await assert.rejects(ada.send(new Uint8Array()), { code: 'bad_request' });
  });

  await t.test('a late copy does not replace a later ballot', async () => {
    const client = await world.connectThrough('ada', (send, attempt) => (attempt <= 2 ? Promise.reject(new TypeError('lost')) : send()), { patienceMs: 0 });
    const late = await failure(client.vote('lunch', 'yes'));
    await assert.rejects(client.vote('lunch', 'no'), { code: 'earlier_ballot' });
    await client.vote('lunch', 'no');
    await assert.rejects(ada.send(late.command), { code: 'nonce_reused' });
  });

  await t.test('a withdrawal is no valid command, even if an empty body is', async () => {
    const become = (status) => world.cluster.json(['member', 'update', 'bob', '--status', status]);
    await (await world.connect('bob')).submit('delegation.set', { to: 'ada' });
    const bob = await world.connectThrough('bob', async (send, attempt) => (attempt === 2 ? become('active').then(send) : send()));
    const signed = await bob.sign('delegation.end', { category: 'food' });
    await become('suspended');
    // A node that has not applied the suspension would store the refusal. A query waits until it has.
    for (const node of [1, 2, 3]) await world.cluster.json(['member', 'show', 'bob'], { endpoints: world.cluster.endpoint(node) });
    await assert.rejects(bob.send(signed), { code: 'not_active' });
    await assert.rejects(bob.send(signed), { code: 'nonce_reused' });
    assert.equal((await ada.get('delegations', { member: 'bob' })).items.length, 1);
    await bob.submit('delegation.end', {});
  });

  await t.test('the stored command of the manual takes effect once in two runs', async () => {
    const code = `import fs from 'node:fs';\n${FIVE_LINES.split('\n').slice(0, 3).join('\n')}\n${STORING}console.log(reply.index);`;
    const runs = [await world.script(world.project, code), await world.script(world.project, code)];
    assert.match(runs[0].out, /^\d+\n$/, runs[0].error);
    assert.equal(runs[1].out, runs[0].out);
    assert.equal(await world.count('Which size?'), 1);
  });
}

async function keepReceipts(world) {
  const { NotProven, verifyReceipt } = world.client;
  const ada = await world.connect('ada');
  const other = await (await world.connect('bob')).vote('lunch', 'no');
  const lied = await world.connectThrough('ada', () => Response.json(other));
  await assert.rejects(lied.receipt(JSON.parse(JSON.stringify(await lied.vote('lunch', 'yes')))), /not the one in the log/);

  const directory = path.join(world.cluster.directory, 'kept');
  const large = await ada.submit('comment.add', comment('Large. '.repeat(1500)));
  const file = await ada.saveReceipt(large, directory);
  await world.cluster.json(['verify', file, '--cluster', ada.cluster, '--public-key', world.keyFile('ada')]);
  const text = fs.readFileSync(file, 'utf8');
  assert.equal((await verifyReceipt(text, ada.cluster)).command.body.body.length, 10_500);
  await assert.rejects(verifyReceipt(text, '07'.repeat(16)), NotProven);
  await ada.receipt(await ada.vote('lunch', 'yes')); // a newer checkpoint changes the text of the receipt
  assert.equal(await ada.saveReceipt(large, directory), file);
  fs.writeFileSync(file, 'another receipt');
  assert.notEqual(await ada.saveReceipt(large, directory), file);
  assert.equal(fs.readFileSync(file, 'utf8'), 'another receipt');
}

async function followEvents(world) {
  const { cluster } = world;
  const ada = await world.connect('ada');
  const { index: after } = await ada.get('cluster');
  const [heard, written] = [[], []];
  const stop = new AbortController();
  const loop = (async () => {
    for await (const event of ada.events({ after, types: ['comment.added'], signal: stop.signal })) heard.push(event.index);
  })();
  const write = async () => written.push((await cluster.json(['comment', 'add', 'poll/lunch', 'Event'])).index);
  const hearAll = () => Promise.race([loop, until('all events have arrived', () => heard.includes(written.at(-1)))]);
  await write();
  await hearAll();
  await cluster.local('kill', 'gateway1');
  await write();
  await hearAll();
  await cluster.local('kill', 'gateway2');
  await write();
  await write();
  await cluster.local('restart', 'gateway1');
  await write();
  await hearAll();
  stop.abort();
  await loop;
  assert.deepEqual(heard, written);
  await cluster.local('restart', 'gateway2');
  await assert.rejects(ada.entries({ after: 1e9 }).next(), { code: 'events_missed' });
}

async function voteHidden(world) {
  const { assembly, cluster } = world;
  const [ada, bob, chair] = await Promise.all(['ada', 'bob', 'chair'].map((member) => world.connect(member)));
  const by = { model: 'm1', prompt: createHash('sha256').update('Vote.').digest() };
  await assert.rejects(ada.vote('lunch', 'yes', { hidden: 'sealed' }), { code: 'not_proven' });
  for (const mode of ['sealed', 'secret']) {
    await assembly.open(mode, ...yesNo, `--${mode}`);
    await ada.vote(mode, 'yes'); // waits for the key, and is replaced below
    const trustees = (await cluster.json(['poll', 'key', mode])).fingerprint;
    await assert.rejects(ada.vote(mode, 'yes', { trustees: '0'.repeat(32) }), { code: 'trustees_changed', message: new RegExp(trustees) });
    await assert.rejects(ada.sign('ballot.cast', { poll: mode, answers: [{ q: 'q', a: 'yes' }] }), { code: 'hidden_poll' });
    await assert.rejects(ada.vote(mode, 3), { code: 'bad_answer' });
    await assert.rejects(bob.vote(mode, 'yes', { by: { ...by, model: 'm2' } }), { code: 'bad_answer' });
    await assert.rejects(ada.vote(mode, 'yes', { by: { ...by, model: undefined, version: '1' } }), { code: 'bad_answer' });
    await assert.rejects(ada.vote(mode, 'yes', { why: 7 }), { code: 'bad_answer' });
    await ada.receipt(await ada.vote(mode, 'no', { hidden: mode, trustees }));
    await bob.vote(mode, 'yes', mode === 'sealed' ? { by, why: 'It is time.' } : {});
    await chair.vote(mode, [{ q: 'q', a: 'yes' }]);
    await assembly.close(mode);
    await assembly.passes(mode);
    await assert.rejects(ada.vote(mode, 'yes'), { code: 'poll_closed' });
  }
  const opened = await cluster.json(['ballot', 'show', 'sealed', 'bob']);
  assert.deepEqual([opened.by.model, opened.answers[0].why], ['m1', 'It is time.']);
}

async function readAsMember(world) {
  await world.cluster.json(['cluster', 'set', '--reads', 'members']);
  const visitor = await world.client.Conclave.connect(world.urls);
  await until('the gateway asks for a token', () => visitor.get('members').then(() => false, ({ code }) => code === 'proof_needed'));
  const ada = await world.connect('ada');
  const ids = [];
  for await (const { id } of ada.list('members', { limit: 1 })) ids.push(id);
  assert.deepEqual(ids, ['ada', 'bob', 'chair']);
  const { index } = await ada.vote('lunch', 'no');
  for await (const event of ada.events({ after: index - 1, types: ['ballot.in'] })) {
    assert.deepEqual([event.index, event.member], [index, 'ada']);
    break;
  }
}

test('the TypeScript package', { timeout: 1_200_000 }, async (t) => {
  const world = await World.start(t);
  await t.test('tsc checks a program, with the types of browsers or of Node.js', () => checkTypes(world));
  await t.test('a program joins by a link, also after a failure', () => join(world));
  await world.assembly.open('lunch', ...yesNo);
  await t.test('the five lines vote', () => {
    assert.equal(FIVE_LINES.match(/\n/g).length, 5);
    assert.deepEqual(examplesIn(`${FOLDER}/README.md`), [FIVE_LINES]);
    return voteBy(world, world.project, FIVE_LINES);
  });
  await t.test('they vote with the package from a git URL', async () => {
    for (const project of await world.workspace.fromGit()) await voteBy(world, project, FIVE_LINES);
  });
  await t.test('they vote through a proxy', (own) => useProxy(own, world));
  await t.test('wrong gateways are refused', () => refuseGateways(world));
  await t.test('commands are sent again safely', (own) => sendAgain(own, world));
  await t.test('receipts prove the command that was signed', () => keepReceipts(world));
  await t.test('events arrive once while gateways are killed', () => followEvents(world));
  await t.test('sealed and secret ballots are counted', () => voteHidden(world));
  await t.test('a member reads pages and events with a token', () => readAsMember(world));
});
