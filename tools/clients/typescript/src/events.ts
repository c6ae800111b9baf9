// Follows the events of the log over any number of connections (docs/reference/HTTP.md, "Events").
// Each connection continues after the last message, so no event is missed or repeated.
import type * as Api from './answers.ts';
import { readMessages } from './event_stream.ts';
import { addressOf, type Gateway } from './gateway.ts';
import { pause, Problem, problemOf, refusal, retryMsOf } from './problem.ts';

/** The gateway sends something every 15 s. */
const SILENT_MS = 40_000;
const DOUBLINGS_MAX = 3;

export type EventType = Api.Event['type'];
export type Following<T extends EventType = EventType> = {
  /**
   * The log index after which to begin, such as the `index` of an answer, or 0 for all events.
   * Without it, the events begin when the loop has connected.
   */
  after?: string | number;
  /** Only events of these types. */
  types?: T[];
  /** Ends the loop. */
  signal?: AbortSignal;
  /** Is called when a connection has failed, before the next one. */
  onRetry?: (problem: Problem) => void;
};

/** Yields the messages of one connection. The first one has only the index at which it begins. */
async function* readConnection(gateway: Gateway, { after, types, signal: stop }: Following) {
  const connection = new AbortController();
  const signal = stop ? AbortSignal.any([stop, connection.signal]) : connection.signal;
  const address = addressOf('events', { after, types: types?.join() });
  const response = await gateway.request(address, { signal }).catch((problem: unknown) => {
    connection.abort(); // the transport may have refused an open stream
    throw problem;
  });
  if (!response.ok || !response.body) throw await problemOf(response);
  const watch = () => setTimeout(() => connection.abort(), SILENT_MS);
  let timer;
  try {
    yield { id: String(after ?? response.headers.get('Conclave-Index')), type: '', data: '' };
    timer = watch();
    for await (const message of readMessages(response.body)) {
      clearTimeout(timer); // the caller may take any time for a message
      yield message;
      timer = watch();
    }
  } catch (cause) {
    throw new Problem({ code: 'unreachable', detail: 'the stream of events broke off', cause });
  } finally {
    clearTimeout(timer);
    connection.abort();
  }
}

/** Yields each log entry that has events. Reconnects for as long as failures are temporary. */
export async function* followEntries(
  gateway: Gateway,
  following: Following,
): AsyncGenerator<Api.EventMessage, void> {
  const { signal, onRetry } = following;
  let { after } = following;
  for (let failures = 0; !signal?.aborted; failures++) {
    let lost: Problem | undefined;
    try {
      for await (const { id, type, data } of readConnection(gateway, { ...following, after })) {
        if (signal?.aborted) return;
        failures = 0;
        if (type === 'reset') {
          await gateway.get('', {}).catch((problem: unknown) => {
            if (problem instanceof Problem && problem.restored) throw problem;
          });
          const { reason } = JSON.parse(data) as Api.ResetMessage;
          const detail = `events after ${after} are missing (${reason}): read the state again`;
          throw refusal('events_missed', detail);
        }
        if (id) after = id;
        if (data) {
          const entry = JSON.parse(data) as Api.EventMessage;
          yield entry;
        }
      }
    } catch (problem) {
      if (signal?.aborted) return;
      if (!(problem instanceof Problem) || !problem.isTemporary) throw problem;
      onRetry?.((lost = problem));
    }
    const backoffMs = retryMsOf() * 2 ** Math.min(failures, DOUBLINGS_MAX);
    await pause(Math.max(backoffMs, retryMsOf(lost)), signal);
  }
}
