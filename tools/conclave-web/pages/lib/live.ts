// The cluster's events, from one stream for the whole tab.
//
// If the connection is lost, the next one continues after the last event, so no event is missed or
// repeated. After the message `reset`, events may be missing, so all answers are reloaded.
//
// Browsers allow only six connections to a server. So hidden tabs close their stream, and a tab
// reloads its answers periodically while other tabs have STREAMS_MAX streams.
import type * as Api from 'conclave-client/answers.ts';
import { readMessages, type Message } from 'conclave-client/event_stream.ts';
import { pause, Problem, problemOf } from 'conclave-client/problem.ts';
import { request, watchCommands, watchIndexes, watchLosses } from './api.ts';
import { isCrowded, noteEvents, noteHeartbeat, standIns, streamPath } from './crowd.ts';
import { errorOf } from './problem.ts';

/** The fields by which pages recognize the events that concern them. Each event has only some. */
type Subjects = 'poll' | 'proposal' | 'member' | 'meeting' | 'task' | 'comment' | 'on';
export type ClusterEvent = Api.Event & Partial<Record<Subjects, string>>;
export type State = 'connecting' | 'live' | 'waiting';

const RETRY_MS = 500;
const RETRY_MAX_MS = 15_000;
const CHECK_MS = 5000;
// Reconnect if nothing arrives for this long. The server sends something every 15 s.
const SILENT_MS = 40_000;
const HIDDEN_MS = 10_000;
// After this long without a connection, reloading all answers is cheaper than reading the missed
// events.
const AWAY_MS = 10 * 60_000;
const PACE_MS = 1000;
const STREAMS_MAX = 5;

/** Each listener gets new events, or null if events may be missing. */
const listeners = new Set<(events: ClusterEvent[] | null) => void>();
const watchers = new Set<(state: State) => void>();
let state: State = 'connecting';
let last = '';
let heardAt = Date.now();

function become(next: State) {
  if (next === state) return;
  state = next;
  for (const watcher of watchers) watcher(state);
}

/**
 * Calls `listener` with new events, at most once a second, or with null if events may be missing.
 * Returns a function that removes it.
 */
export function listen(listener: (events: ClusterEvent[] | null) => void) {
  listeners.add(listener);
  return () => {
    listeners.delete(listener);
  };
}

/** Calls `watcher` when the connection is lost or found again. */
export function watchState(watcher: (state: State) => void) {
  watchers.add(watcher);
  watcher(state);
  return () => {
    watchers.delete(watcher);
  };
}

function publish(events: ClusterEvent[] | null) {
  for (const listener of [...listeners]) listener(events);
}

/** The lowest log index that an answer has shown, and the index after which the stream began. */
const start = { answers: Infinity, stream: 0 };

/**
 * Reloads all answers if one is older than the stream. A page asks for both at once, so the events
 * between the two would otherwise be missed.
 */
function closeGap(seen: Partial<typeof start>) {
  start.answers = Math.min(start.answers, seen.answers ?? Infinity);
  start.stream = seen.stream ?? start.stream;
  if (start.answers >= start.stream) return;
  Object.assign(start, { answers: Infinity, stream: 0 });
  publish(null);
}

watchIndexes((answers) => closeGap({ answers }));
// In a crowd, the event of the reader's own ballot would be late or missing.
watchCommands(() => isCrowded() && publish(null));

/** Events that arrived since the last call of the listeners. */
let collected: ClusterEvent[] = [];
let isPaced = false;

function publishCollected() {
  const events = collected;
  collected = [];
  isPaced = events.length > 0;
  if (!isPaced) return;
  setTimeout(publishCollected, PACE_MS);
  publish(events);
  // A withheld text can be in any answer.
  if (events.some(({ type }) => type.startsWith('text.'))) publish(null);
}

function collect(events: ClusterEvent[]) {
  collected.push(...events);
  if (!isPaced) publishCollected();
}

/** Returns true if the stream must be replaced by one with other types of events. */
function handle(message: Message) {
  heardAt = Date.now();
  if (message.id) last = message.id;
  if (message.type === 'reset') {
    publish(null);
    return false;
  }
  if (message.data) {
    const { events } = JSON.parse(message.data) as Api.EventMessage;
    collect(events);
    return noteEvents(events);
  }
  if (noteHeartbeat(Number(last))) {
    publish(null);
    return true;
  }
  collect(standIns());
  return false;
}

/**
 * Closes the connection if it is silent, for example after the computer was suspended, if a request
 * has found its own connection dead, or if the page is hidden. Also closes it when the reader
 * leaves the page, because the browser may keep the page with its connection in memory. Returns a
 * function that stops this.
 */
function supervise(connection: AbortController) {
  let seenAt = Date.now();
  const timer = setInterval(() => {
    if (!document.hidden) seenAt = Date.now();
    if (Date.now() - heardAt > SILENT_MS || Date.now() - seenAt > HIDDEN_MS) connection.abort();
  }, CHECK_MS);
  const leave = () => connection.abort();
  addEventListener('pagehide', leave);
  watchLosses(leave);
  return () => {
    clearInterval(timer);
    removeEventListener('pagehide', leave);
  };
}

/**
 * Reads events until the connection ends. `isLate` is true if the page may have loaded its answers
 * long before this connection.
 */
async function readStream(isLate: boolean) {
  const connection = new AbortController();
  heardAt = Date.now();
  const stop = supervise(connection);
  try {
    const response = await request(streamPath(), {
      headers: last ? { 'Last-Event-ID': last } : {},
      signal: connection.signal,
    });
    if (!response.ok || !response.body) throw await problemOf(response);
    become('live');
    if (isLate && !last)
      publish(null); // reload, because events may have been missed
    else if (!last) closeGap({ stream: Number(response.headers.get('Conclave-Index')) });
    for await (const message of readMessages(response.body)) if (handle(message)) break;
  } finally {
    connection.abort();
    stop();
  }
}

/** Calls `read` once fewer than STREAMS_MAX other tabs have a stream. */
async function withFreeStream(read: (hasWaited: boolean) => Promise<void>) {
  const locks = globalThis.navigator?.locks; // browsers have them only on secure sites
  if (!locks) return read(false);
  for (let waitedMs = 0; ; waitedMs += CHECK_MS) {
    for (let number = 0; number < STREAMS_MAX; number++) {
      const name = `conclave-stream-${number}`;
      const hasRead = await locks.request(name, { ifAvailable: true }, async (lock) => {
        if (lock) await read(waitedMs > 0);
        return lock !== null;
      });
      if (hasRead) return undefined;
    }
    become('connecting');
    last = '';
    if (waitedMs % RETRY_MAX_MS === 0) publish(null);
    await pause(CHECK_MS);
    await becomeVisible();
  }
}

/** Waits until the page is visible. */
async function becomeVisible() {
  if (!document.hidden) return;
  await new Promise((resolve) => {
    document.addEventListener('visibilitychange', resolve, { once: true });
  });
  await becomeVisible();
}

/** Reloads all answers instead of reading missed events if the page had no connection for long. */
function forgetOld() {
  if (last && Date.now() - heardAt > AWAY_MS) {
    last = '';
    publish(null);
  }
}

/** Reads the event stream, and reconnects, as long as the page is open. */
export async function follow() {
  for (let waitMs = RETRY_MS, isLate = document.hidden; ; isLate = true) {
    await becomeVisible();
    forgetOld();
    const reading = withFreeStream((hasWaited) => readStream(isLate || hasWaited));
    const lost = await reading.then(() => null, errorOf);
    if (state === 'live') {
      // the connection worked, so retry soon
      become('connecting');
      waitMs = RETRY_MS;
    } else if (lost instanceof Problem && !lost.isTemporary) {
      // The event stream was refused permanently, so poll: reload all answers periodically.
      publish(null);
      waitMs = RETRY_MAX_MS;
    } else {
      become('waiting');
      waitMs = Math.min(2 * waitMs, RETRY_MAX_MS);
    }
    await pause(waitMs * (0.5 + Math.random()));
  }
}
