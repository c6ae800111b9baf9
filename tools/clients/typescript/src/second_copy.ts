// Gets a browser's request past connections that have died without notice.
//
// A browser chooses addresses itself, and keeps up to six connections to a server. If that host
// loses its power, a request on one of them waits for many minutes. So while a request is silent,
// small probes use up the idle connections. As soon as a probe is answered, a second copy of the
// request is sent, and the first answer counts.
import { pause } from './problem.ts';

const SILENCE_MS = 1000;
const CONNECTIONS = 5; // of the browser's six, because the event stream uses one
const PROBES = CONNECTIONS - 1;
const IDLE_PROBE_MS = 600;
/** Firefox tries the next address after 5 s, and begins that wait anew if the probe is aborted. */
const NEW_PROBE_MS = 7000;
/** These take long to make, so a copy would be costly. */
const DOCUMENTS = /^(reports|minutes|insights|calendar|plan|dangers)\b/;

export type Send = (path: string, options: RequestInit) => Promise<Response>;

/** The commands that were sent twice. */
export const copied = new WeakSet<object>();

/** Returns true if a probe is answered in time. Closes the connections of the others. */
async function probe(send: Send, limitMs: number) {
  const round = new AbortController();
  const ask = () => send('', { cache: 'no-store', signal: round.signal });
  const over = pause(limitMs, round.signal).then(() => false);
  const answered = Promise.any(Array.from({ length: PROBES }, ask)).catch(() => over);
  const isAnswered = Boolean(await Promise.race([answered, over]));
  round.abort();
  return isAnswered;
}

/** Returns true if an idle connection works, or else a new one. */
async function findConnection(send: Send, freeConnection: () => void) {
  if (await probe(send, IDLE_PROBE_MS)) return true;
  freeConnection();
  return probe(send, NEW_PROBE_MS);
}

function start(send: Send, path: string, options: RequestInit) {
  const stop = new AbortController();
  if (options.signal?.aborted) stop.abort();
  options.signal?.addEventListener('abort', () => stop.abort());
  return { stop, response: send(path, { ...options, signal: stop.signal }) };
}

/** Wraps `send`. Calls `onLost` if a copy was answered first, so other connections may be dead. */
export function withSecondCopy(send: Send, onLost = () => {}): Send {
  let finding: Promise<boolean> | null = null; // all silent requests share the probes
  let unanswered = 0;
  return async (path, options) => {
    const mayRepeat = options.method ? path === 'commands' : !DOCUMENTS.test(path);
    unanswered++;
    if (!mayRepeat) return send(path, options).finally(() => unanswered--);
    const first = start(send, path, options);
    const ended = first.response.finally(() => unanswered--).then(() => null);
    if ((await Promise.race([ended, pause(SILENCE_MS)])) === null) return first.response;
    // If silent requests hold all connections, the one that began the search gives up its own.
    const evicted = new Promise<false>((evict) => {
      const freeConnection = () => unanswered >= CONNECTIONS && evict(false);
      finding ??= findConnection(send, freeConnection).finally(() => (finding = null));
    });
    const isFound = await Promise.race([ended, finding, evicted]);
    if (isFound === null) return first.response;
    if (!isFound) first.stop.abort();
    if (options.body instanceof Uint8Array) copied.add(options.body);
    // With the cache, the browser would make the copy wait for the first request.
    const second = start(send, path, { ...options, cache: 'no-store' });
    const answered = [first, second].map((each) => each.response.then(() => each));
    const winner = await Promise.any(answered).catch(() => second);
    (winner === first ? second : first).stop.abort();
    if (winner === second && !path.startsWith('events')) onLost();
    return winner.response;
  };
}
