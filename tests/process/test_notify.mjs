// Tests `conclave notify` with a webhook. No message may be lost or change its id, even if the
// leader is killed, or if `conclave notify` is killed during a delivery or before any change of a file.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import crypto from 'node:crypto';
import fs from 'node:fs';
import http from 'node:http';
import path from 'node:path';
import test from 'node:test';
import { binaryDirectory, Cluster, until } from './support/cluster.mjs';

const key = crypto.randomBytes(32);
const CHANGES_MAX = 100;

// Verifies the signature of a request by Standard Webhooks, and its CloudEvent. Returns the event.
function verify(headers, body) {
  const { 'webhook-id': id, 'webhook-timestamp': time, 'webhook-signature': signature } = headers;
  const expected = crypto.createHmac('sha256', key).update(`${id}.${time}.${body}`).digest('base64');
  assert.equal(signature, `v1,${expected}`);
  assert.match(headers['content-type'], /^application\/cloudevents\+json/);
  const event = JSON.parse(body);
  assert.equal(event.id, id);
  assert.equal(event.specversion, '1.0');
  return event;
}

// An HTTP server that records all messages. `answer(event)` returns the HTTP status. A test can use it to do something before the response.
// Each response asks for no further attempt within an hour, which only matters if the delivery failed.
class Receiver {
  events = [];
  answer = () => 204;

  static async start(t) {
    const receiver = new Receiver();
    const server = http.createServer(async (request, response) => {
      const chunks = await request.toArray();
      try {
        const event = verify(request.headers, Buffer.concat(chunks).toString());
        const status = await receiver.answer(event);
        receiver.events.push({ ...event, status });
        response.writeHead(status, { 'retry-after': '3600' }).end();
      } catch (error) {
        receiver.error = error;
        response.writeHead(400).end();
      }
    });
    await new Promise((done) => server.listen(0, '127.0.0.1', done));
    t.after(() => server.close());
    receiver.url = `http://127.0.0.1:${server.address().port}/hook`;
    return receiver;
  }

  // Returns the ids of the messages that notified this member of this poll.
  idsOf(member, poll) {
    assert.ifError(this.error);
    return this.events.filter((event) => event.data.member === member && event.data.items.some((item) => item.id === poll))
      .map((event) => event.id);
  }
}

test('members are told of everything, and no id changes', { timeout: 600_000 }, async (t) => {
  const cluster = await Cluster.start(t, 3);
  const receiver = await Receiver.start(t);
  const members = ['ada', 'bob', 'cleo'];
  for (const id of members) await cluster.admit(id);
  const file = (name, text) => {
    fs.writeFileSync(path.join(cluster.directory, name), text, { mode: 0o600 });
    return path.join(cluster.directory, name);
  };
  const secret = file('secret', `whsec_${key.toString('base64')}\n`);
  const configFor = (name, ids) => file(name, `[*]\nwebhook = ${receiver.url}\nsecret = ${secret}\n${ids.map((id) => `[${id}]\n`).join('')}`);
  const config = configFor('notify.ini', members);
  const open = (id) => cluster.json(['poll', 'open', id, '--title', id, '--for', '3d', '--question', 'q,title=Yes?']);
  const notify = (state, ...args) => ['notify', ...(args.includes('--config') ? [] : ['--config', config]), '--state', path.join(cluster.directory, state), ...args];
  const environment = { CONCLAVE_ENDPOINTS: cluster.endpoints(), CONCLAVE_KEY: path.join(cluster.data, 'chair.key') };
  const start = () => {
    const program = spawn(path.join(binaryDirectory, 'conclave'), notify('state'),
      { env: { ...process.env, ...environment }, stdio: ['ignore', 'ignore', 'inherit'] });
    program.ended = new Promise((done) => program.once('exit', (status, signal) => done({ status, signal })));
    return program;
  };
  const told = (poll) => until(`everybody is told of ${poll}`, () => members.every((id) => receiver.idsOf(id, poll).length > 0));

  await t.test('after kill -9 in the middle of a delivery, and without the leader', async () => {
    let program = start();
    t.after(() => program.kill('SIGKILL'));
    await cluster.local('kill', String(await cluster.leader()));
    for (const poll of ['p1', 'p2', 'p3']) {
      let killed = false;
      receiver.answer = async () => {
        if (!killed) {
          killed = true;
          program.kill('SIGKILL'); // before it gets the response
          await program.ended;
          program = start();
        }
        return 204;
      };
      await open(poll);
      await told(poll);
      assert.ok(killed);
    }
    const second = await cluster.conclave(notify('state'));
    assert.equal(second.status, 2, second.error);
    assert.match(second.error, /another `conclave notify` is using/);
    program.kill('SIGTERM');
    assert.deepEqual(await program.ended, { status: 0, signal: null });
    const repeated = members.flatMap((id) => ['p1', 'p2', 'p3'].map((poll) => receiver.idsOf(id, poll)));
    for (const ids of repeated) assert.equal(new Set(ids).size, 1);
    assert.equal(repeated.flat().length - repeated.length, 3); // each kill repeated one message
  });

  await t.test('after a kill before each change of a file', async () => {
    receiver.answer = () => 204;
    const once = notify('each', '--once', '--config', configFor('bob.ini', ['bob']));
    for (let n = 1; ; n++) {
      assert.ok(n < CHANGES_MAX);
      fs.rmSync(path.join(cluster.directory, 'each'), { recursive: true, force: true });
      receiver.events = [];
      const cut = await cluster.conclave(once,
        { environment: { LD_PRELOAD: path.join(binaryDirectory, 'test-cut-off.so'), CUT_OFF_BEFORE: String(n) } });
      const again = await cluster.conclave(once);
      assert.equal(again.status, 0, again.error);
      const ids = receiver.idsOf('bob', 'p1');
      assert.ok(ids.length >= 1 && ids.length <= 2 && new Set(ids).size === 1, `bob got ${ids} after a kill before change ${n}`);
      if (cut.signal !== 'SIGKILL') break;
    }
  });

  await t.test('a slow command delays no other member', async () => {
    // The command of ada ends only after those of the others have run.
    const mark = path.join(cluster.directory, 'told-');
    const command = file('command.sh', `[ $CONCLAVE_MEMBER != ada ] || until [ -e ${mark}bob ] && [ -e ${mark}cleo ]; do sleep 0.05; done
      echo "$CONCLAVE_MESSAGE" >>${mark}$CONCLAVE_MEMBER`);
    const slow = file('slow.ini', `[*]\ncommand = sh ${command}\n[ada]\n[bob]\n[cleo]\n`);
    const once = await cluster.conclave(notify('slow', '--once', '--config', slow));
    assert.equal(once.status, 0, once.error);
    for (const id of members) fs.rmSync(mark + id);

    let service;
    const ended = cluster.conclave(notify('slow-service', '--config', slow), { started: (child) => (service = child) });
    t.after(() => service.kill('SIGKILL'));
    await until('the command of ada ends', () => fs.existsSync(`${mark}ada`));
    service.kill('SIGTERM');
    const { status, error } = await ended;
    assert.deepEqual([status, error], [0, '']);
    for (const id of members) assert.match(fs.readFileSync(mark + id, 'utf8'), /^msg_\w+\n$/);
  });

  await t.test('a member who does not exist stops nobody else', async () => {
    receiver.events = [];
    receiver.answer = () => 204;
    const both = await cluster.conclave(notify('typo', '--once', '--config', configFor('typo.ini', ['Bob', 'bob'])));
    assert.equal(both.status, 5, both.error);
    assert.match(both.error, /there is no member Bob/);
    assert.equal(receiver.idsOf('bob', 'p1').length, 1);
  });

  await t.test('new items join a failed message, and another receiver gets it at once', async () => {
    const failing = ['--once', '--config', configFor('join.ini', ['bob'])];
    receiver.events = [];
    receiver.answer = () => 500;
    assert.equal((await cluster.conclave(notify('join', ...failing))).status, 5);
    await open('joined');
    assert.equal((await cluster.conclave(notify('join', ...failing))).status, 0); // the next attempt is not due yet
    assert.equal(receiver.events.length, 1);
    const { items, waiting } = await cluster.json(notify('join', '--undelivered'));
    assert.deepEqual(items, []);
    assert.deepEqual(waiting.map(({ message }) => message.data.items.map((item) => item.id).sort()), [['joined', 'p1', 'p2', 'p3']]);
    receiver.answer = () => 204;
    receiver.url += '/moved';
    const moved = await cluster.conclave(notify('join', '--once', '--config', configFor('moved.ini', ['bob'])));
    assert.equal(moved.status, 0, moved.error);
    assert.deepEqual(receiver.events.slice(1).map((event) => event.id), [waiting[0].message.id]);
  });

  await t.test('a refused message is kept and can be sent again', async () => {
    receiver.events = [];
    receiver.answer = (event) => (event.data.member === 'bob' ? 404 : 204);
    await open('p4');
    const refused = await cluster.conclave(notify('each', '--once'));
    assert.equal(receiver.idsOf('ada', 'p4').length, 1);
    assert.equal(refused.status, 5, refused.error);
    const { items } = await cluster.json(notify('each', '--undelivered'));
    assert.deepEqual(items.map((item) => [item.message.id, item.problem]), [[receiver.idsOf('bob', 'p4')[0], 'the answer was HTTP status 404']]);
    receiver.answer = () => 204;
    const sent = await cluster.conclave(notify('each', '--resend'));
    assert.equal(sent.status, 0, sent.error);
    const [first, second, ...others] = receiver.idsOf('bob', 'p4');
    assert.deepEqual([second, others], [first, []]);
    assert.deepEqual((await cluster.json(notify('each', '--undelivered'))).items, []);
  });

  await t.test('a message that waits, or is sent again, has no text that was withheld since', async () => {
    const run = (state, ...args) => cluster.conclave(notify(state, ...args, '--config', configFor('leak.ini', ['bob'])));
    const titles = () => Object.fromEntries(receiver.events.at(-1).data.items.filter(({ id }) => id.startsWith('leak')).map(({ id, title }) => [id, title]));
    for (const id of ['leak1', 'leak2']) await cluster.json(['poll', 'open', id, '--title', `${id} has hunter2`, '--for', '3d', '--question', 'q,title=Yes?']);
    receiver.events = [];
    for (const [state, status] of [['waits', 500], ['refused', 404]]) {
      receiver.answer = () => status;
      assert.equal((await run(state, '--once')).status, 5);
      assert.deepEqual(titles(), { leak1: 'leak1 has hunter2', leak2: 'leak2 has hunter2' });
    }
    const ids = receiver.events.map(({ id }) => id);
    await cluster.json(['poll', 'cancel', 'leak2', '--reason', 'A leak.']);
    await cluster.json(['text', 'withhold', 'hunter2', '--ground', 'secret', '--yes']);
    receiver.answer = () => 204;
    receiver.url += '/again'; // makes the next attempt due
    assert.equal((await run('waits', '--once')).status, 0);
    assert.deepEqual(titles(), { leak1: '[withheld #1]' });
    assert.equal((await run('refused', '--resend')).status, 0);
    assert.deepEqual(titles(), { leak1: '[withheld #1]', leak2: '' });
    assert.deepEqual(receiver.events.slice(2).map(({ id }) => id), ids);
  });

  // Notifies ada, and returns the items of the message.
  const tellAda = async () => {
    receiver.events = [];
    const told = await cluster.conclave(notify('news', '--once', '--config', configFor('ada.ini', ['ada'])));
    assert.equal(told.status, 0, told.error);
    return receiver.events.flatMap((event) => event.data.items);
  };
  const ada = path.join(cluster.directory, 'ada.key');

  await t.test('a delegate who cannot vote is no promise', async () => {
    const detailOf = async (id) => {
      await cluster.json(['poll', 'open', id, '--title', id, '--for', '3d', '--question', 'q,title=Yes?', '--delegation']);
      return (await tellAda()).find((item) => item.id === id).detail;
    };
    await cluster.json(['delegate', 'cleo'], { key: ada });
    assert.match(await detailOf('before'), /the ballot of cleo counts for you/);
    await cluster.json(['member', 'update', 'cleo', '--status', 'retired']);
    assert.match(await detailOf('after'), /your delegate cleo cannot vote/);
  });

  await t.test('a meeting that does not take place, and each notice once, also in watch --mine', async (inner) => {
    await cluster.json(['meeting', 'call', 'roof', 'Roof', '--at', 'in 3 hours']);
    await tellAda();
    const watch = spawn(path.join(binaryDirectory, 'conclave'), ['watch', '--mine', '--json'],
      { env: { ...process.env, ...environment, CONCLAVE_KEY: ada }, stdio: ['ignore', 'pipe', 'inherit'] });
    inner.after(() => watch.kill('SIGKILL'));
    let out = '';
    watch.stdout.on('data', (data) => { out += data; });
    const lines = () => out.split('\n').slice(0, -1).map((line) => JSON.parse(line));
    const changes = () => lines().filter(({ change }) => change !== 'waits');
    // Waits for the next line of the watch, and expects the same item in a notification.
    const next = async (count) => {
      await until(`change ${count}`, () => changes().length >= count);
      const { change, kind, notices } = changes()[count - 1];
      assert.deepEqual((await tellAda()).map((item) => [item.change, item.kind, item.notices]), [[change, kind, notices]]);
      return { kind, notices };
    };
    await until('the list', () => lines().some(({ id }) => id === 'roof'));
    await cluster.json(['meeting', 'update', 'roof', '--at', 'in 5 hours']);
    assert.equal((await next(1)).kind, 'meeting');
    await cluster.json(['meeting', 'cancel', 'roof']);
    assert.equal((await next(2)).kind, 'cancelled');
    const vote = { name: 'vote', kind: 'vote', policy: 'majority', open_for: '1d' };
    await cluster.json(['constitution', 'apply', '--yes', file('rules.json', JSON.stringify({
      title: 'Rules',
      groups: { board: { initial: ['chair'] }, helpers: {} },
      powers: { 'group:helpers': ['board'], moderate: ['board'] },
      policies: { majority: { method: 'yesno', pass: [1, 2, '>'] } },
      tracks: { amend: { may: ['rules'], steps: [vote] } },
    }))]);
    assert.match((await next(3)).notices.join('\n'), /^chair .*constitution[^\n]*$/);
    await cluster.json(['member', 'update', 'bob', '--add-class', 'helpers']);
    assert.match((await next(4)).notices.join('\n'), /^chair, by hand .*bob[^\n]*$/);
  });

  await t.test('a notice that waits has no text that was withheld since', async () => {
    const run = () => cluster.conclave(notify('notice', '--once', '--config', configFor('notice.ini', ['bob'])));
    const firstNotices = () => receiver.events[0].data.items.find(({ kind }) => kind === 'notices').notices;
    await cluster.json(['group', 'remove', 'helpers', 'bob', '--reason', 'He knows swordfish']);
    receiver.events = [];
    receiver.answer = () => 500;
    assert.equal((await run()).status, 5);
    const before = firstNotices();
    assert.match(before[0], /swordfish/);
    await cluster.json(['text', 'withhold', 'swordfish', '--ground', 'secret', '--yes']);
    receiver.events = [];
    receiver.answer = () => 204;
    receiver.url += '/again';
    assert.equal((await run()).status, 0);
    assert.deepEqual(firstNotices(), before.map((line) => line.replace('He knows swordfish', '[withheld #2]')));
    assert.doesNotMatch(JSON.stringify(receiver.events), /swordfish/);
  });
});
