// Tests how pages follow the events (pages/lib/live.ts), with streams and a clock that the test controls.
import assert from 'node:assert/strict';
import test from 'node:test';
import FakeTimers from '@sinonjs/fake-timers';
import { clientModule, pageModule } from './support/page_module.mjs';

const { readMessages } = await clientModule('event_stream.ts');

const bytes = new TextEncoder();

async function messagesOf(pieces) {
  const messages = [];
  const stream = new ReadableStream({
    start(controller) {
      for (const piece of pieces) controller.enqueue(piece);
      controller.close();
    },
  });
  for await (const message of readMessages(stream)) messages.push(message);
  return messages;
}

test('a stream means the same, however it is cut and however its lines end', async () => {
  const text = ':\nid: 7\ndata: {"title":"Grüße 🎈"}\n\nid: 8\nevent: reset\ndata: a\ndata:  b\n\nid: 9\n\nid: 10\ndata: cut off\n';
  const expected = [{ id: '7', type: 'message', data: '{"title":"Grüße 🎈"}' }, { id: '8', type: 'reset', data: 'a\n b' }, { id: '9', type: 'message', data: '' }];
  for (const end of ['\n', '\r\n', '\r']) {
    const all = bytes.encode(text.replaceAll('\n', end));
    assert.deepEqual(await messagesOf([all]), expected);
    for (let cut = 1; cut < all.length; cut++) assert.deepEqual(await messagesOf([all.slice(0, cut), all.slice(cut)]), expected);
    assert.deepEqual(await messagesOf([...all].map((byte) => Uint8Array.of(byte))), expected);
  }
});

const entry = (index, ...types) => `id: ${index}\ndata: ${JSON.stringify({ index: String(index), events: types.map((type) => ({ type, index: String(index) })) })}\n\n`;
const settle = () => new Promise((resolve) => { setImmediate(() => setImmediate(resolve)); });

// A server in this process. `requests` lists the requests that it got. The answer to each is a stream, to which the test writes.
class Server {
  requests = [];

  answers = []; // statuses other than 200, for the next requests

  index = '4'; // the header Conclave-Index of the next answers

  install() {
    globalThis.fetch = async (url, { headers, signal }) => {
      const request = { url, after: headers.get('Last-Event-ID'), ended: false };
      this.requests.push(request);
      const status = this.answers.shift() ?? 200;
      if (status === 0) throw new TypeError('fetch failed');
      if (status !== 200) return Response.json({ status, code: 'x' }, { status });
      const body = new ReadableStream({ start: (controller) => { request.stream = controller; } });
      signal?.addEventListener('abort', () => {
        request.ended = true;
        request.stream.error(signal.reason);
      });
      return new Response(body, { headers: { 'Conclave-Index': this.index } });
    };
  }

  get latest() {
    return this.requests.at(-1);
  }

  async send(text) {
    this.latest.stream.enqueue(bytes.encode(text));
    await settle();
  }
}

test('a page gets each event once, whatever happens to its connections', async (t) => {
  const clock = FakeTimers.install({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'Date'] });
  t.after(() => clock.uninstall());
  t.mock.method(Math, 'random', () => 0.5); // the page waits for a random time before it connects again
  const pass = async (ms) => {
    for (let passed = 0; passed < ms; passed += 250) {
      clock.tick(250);
      await settle();
    }
  };
  const server = new Server();
  server.install();
  globalThis.document = Object.assign(new EventTarget(), { hidden: false });
  const page = new EventTarget();
  for (const name of ['addEventListener', 'removeEventListener']) globalThis[name] = page[name].bind(page);
  const { follow, listen, watchState } = await pageModule('lib/live.ts');
  const heard = [];
  const states = [];
  listen((events) => heard.push(events === null ? null : events.map((event) => `${event.index} ${event.type}`)));
  watchState((state) => states.push(state));
  follow();
  await settle();
  assert.equal(server.latest.after, null);
  assert.deepEqual(heard, []);

  // An answer that was made before the stream began arrives after it. Only if it is older than the stream, events are missing.
  const { request } = await pageModule('lib/api.ts');
  for (const [index, expected] of [['4', []], ['3', [null]], ['3', []]]) {
    server.index = index;
    await request('cluster');
    server.requests.pop();
    assert.deepEqual(heard.splice(0), expected);
  }

  // The connection is lost before its first event, so the next one cannot continue it.
  server.latest.stream.close();
  await pass(1000);
  assert.deepEqual(heard.splice(0), [null]);
  assert.deepEqual(states.splice(0), ['connecting', 'live', 'connecting', 'live']);

  // After an event, the page collects further ones for a second.
  await server.send(entry(5, 'poll.opened'));
  await server.send(entry(6, 'ballot.in', 'ballot.in') + entry(7, 'ballot.in'));
  assert.deepEqual(heard.splice(0), [['5 poll.opened']]);
  await pass(1000);
  assert.deepEqual(heard.splice(0), [['6 ballot.in', '6 ballot.in', '7 ballot.in']]);

  // The gateway is killed in the middle of a message, and starts again.
  await server.send(entry(8, 'poll.closed').slice(0, 20));
  server.latest.stream.error(new TypeError('network error'));
  server.answers = [0, 503];
  await pass(5000);
  assert.equal(server.requests.length, 5);
  assert.equal(server.latest.after, '7');
  assert.deepEqual(states.splice(0), ['connecting', 'waiting', 'live']);
  await server.send(entry(8, 'poll.closed'));
  assert.deepEqual(heard.splice(0), [['8 poll.closed']]);

  // The computer sleeps. Afterwards the connection is dead, but the page gets no error.
  await server.send('id: 9\n\n');
  clock.setSystemTime(Date.now() + 60_000);
  await pass(6000);
  assert.equal(server.requests.length, 6);
  assert.equal(server.latest.after, '9');

  // The tab is hidden, first for a short time and then for an hour.
  const count = server.requests.length;
  document.hidden = true;
  await pass(20_000);
  assert.equal(server.latest.ended, true);
  assert.equal(server.requests.length, count);
  document.hidden = false;
  document.dispatchEvent(new Event('visibilitychange'));
  await settle();
  assert.equal(server.latest.after, '9');
  assert.equal(server.requests.length, count + 1);
  document.hidden = true;
  await pass(20_000);
  clock.setSystemTime(Date.now() + 3_600_000);
  document.hidden = false;
  document.dispatchEvent(new Event('visibilitychange'));
  await settle();
  assert.equal(server.latest.after, null);
  assert.deepEqual(heard.splice(0), [null, null]); // at once, and again when the stream has begun

  // First, the gateway reports that events may be missing. Then, that the cluster stores no events.
  await server.send('id: 3\nevent: reset\ndata: {"index":"3","reason":"after_end"}\n\n');
  assert.deepEqual(heard.splice(0), [null]);
  server.answers = [404];
  server.latest.stream.close();
  await pass(1000);
  assert.equal(server.latest.after, '3');
  assert.deepEqual(heard.splice(0), [null]);
  assert.equal(states.includes('waiting'), false);
});
