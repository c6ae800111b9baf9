// Loads answers of the API for a page, and reloads them after relevant events.
//
// Parts of a page that show the same answer share one request. Events can arrive many times a second, and in thousands of browsers at once.
// So a page pauses between two requests. The pause grows with the server's response time. A hidden page reloads when it becomes visible.
import { useEffect, useRef, useState } from 'preact/hooks';
import { get, Problem, type Answer } from './api.ts';
import { listen, watchState, type Event } from './live.ts';

export type Loaded = { value: Answer; problem: Error | null; reload: () => Promise<void> };
/** A part of the page that shows an answer. */
type User = {
  load: () => Promise<Answer>;
  concerns: (event: Event) => boolean;
  render: () => void;
};

const KNOWN_MOST = 200;
const PAUSE_MS = 400;
const PAUSE_FACTOR = 8;

class Source {
  value: Answer = undefined;
  problem: Error | null = null;
  users: Set<User> = new Set();
  running: Promise<void> | null = null;
  again = false;
  readyAt = 0;
  timer = 0;

  /** Loads the answer now. If this is called during a request, the answer is loaded once more. */
  reload() {
    this.again = true;
    this.running ??= this.#run().finally(() => {
      this.running = null;
    });
    return this.running;
  }

  async #run() {
    while (this.again && this.users.size > 0) {
      this.again = false;
      clearTimeout(this.timer);
      this.timer = 0;
      const begun = performance.now();
      try {
        const [user] = this.users;
        this.value = await user.load();
        this.problem = null;
      } catch (error) {
        this.problem = error as Error;
        if (error instanceof Problem && error.code === 'not_active') this.value = undefined; // otherwise it would look current
      }
      const now = performance.now();
      this.readyAt = now + Math.max(PAUSE_MS, PAUSE_FACTOR * (now - begun));
      for (const { render } of this.users) render();
    }
  }

  /** Loads the answer after a pause. Its length is partly random, so that not all browsers send requests at once. */
  reloadSoon() {
    if (this.timer !== 0 || this.users.size === 0) return;
    const waitMs = Math.max(0, this.readyAt - performance.now()) + Math.random() * PAUSE_MS;
    this.timer = setTimeout(() => {
      this.timer = 0;
      if (document.hidden)
        document.addEventListener('visibilitychange', () => this.reloadSoon(), { once: true });
      else this.reload();
    }, waitMs);
  }
}

/** The sources in use, and recently used ones, so that a page appears at once when its reader returns. */
const sources: Map<string, Source> = new Map();

function sourceOf(key: string) {
  const source = sources.get(key) ?? new Source();
  sources.delete(key);
  sources.set(key, source);
  for (const [old, { users }] of sources) {
    if (sources.size <= KNOWN_MOST) break;
    if (users.size === 0) sources.delete(old);
  }
  return source;
}

listen((events) => {
  for (const source of sources.values()) {
    if (events === null || [...source.users].some(({ concerns }) => events.some(concerns)))
      source.reloadSoon();
  }
});
watchState((state) => {
  for (const source of sources.values())
    if (state === 'live' && source.problem) source.reloadSoon();
});

/** Forgets all answers, and reloads the displayed ones. Needed after another member has signed in, who may see other answers. */
export function reloadAll() {
  for (const [key, source] of [...sources]) {
    if (source.users.size === 0) sources.delete(key);
    else source.reload();
  }
}

/** Loads an answer with `load`, and reloads it after events for which `concerns` returns true. `key` identifies the answer. If `key` is null,
 * nothing is loaded. `value` is undefined until the first answer. */
export function useLoaded(
  key: string | null,
  load: () => Promise<Answer>,
  concerns: (event: Event) => boolean = () => false,
): Loaded {
  const [, render] = useState(0);
  const user = useRef<User>({ load, concerns, render: () => render((count) => count + 1) }).current;
  Object.assign(user, { load, concerns });
  useEffect(() => {
    if (key === null) return undefined;
    const source = sourceOf(key);
    source.users.add(user);
    if (source.running) user.render();
    else source.reload();
    return () => {
      source.users.delete(user);
    };
  }, [key]);
  const source = key === null ? undefined : sources.get(key);
  return {
    value: source?.value,
    problem: source?.problem ?? null,
    reload: async () => (key === null ? undefined : sources.get(key)?.reload()),
  };
}

/** Loads the answer to a query: useAnswer('polls/lunch', {}, (event) => event.poll === 'lunch'). */
export function useAnswer(
  path: string | null,
  params: Record<string, any> = {},
  concerns?: (event: Event) => boolean,
): Loaded {
  return useLoaded(
    path === null ? null : `${path}?${JSON.stringify(params)}`,
    () => get(path as string, params),
    concerns,
  );
}
