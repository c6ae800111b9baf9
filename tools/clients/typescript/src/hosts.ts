// The hosts behind the names of gateways, and how to tell a lost host from a slow answer.
//
// While a request gets no bytes, the client asks its host for `hello`. If that host names no leader
// in time, the client asks the other hosts too, and the first one that names a leader wins. So a
// host that is off, hangs or has no quorum costs about a second, and a slow answer is not cut off.
import { pause } from './problem.ts';

const SILENCE_MS = 400;
const SILENCE_MAX_MS = 1000;
const HEAD_START_MS = 300;
const DOUBLINGS_MAX = 5;
const PAUSE_MAX_MS = 5000;
const RESOLVE_MS = 10_000; // how long the addresses of a name are used

/** A gateway's API at one address of its name. Without `address`, `fetch` chooses. */
export type Host = { api: string; address?: string };

type Dispatcher = { dispatch(request: { headers: object }, handler: unknown): boolean };

/**
 * Returns what Node.js's `fetch` sends its requests with, unless that is a proxy or a mock. Its
 * library undici keeps that under a global symbol.
 */
function directDispatcher() {
  void new Headers(); // loads undici
  const symbol = Symbol.for('undici.globalDispatcher.2');
  const found = Reflect.get(globalThis, symbol) as Dispatcher | undefined;
  return found?.constructor.name === 'Agent' ? found : undefined;
}

/** Returns the options with which `fetch` connects to the host. TLS still checks the name. */
export function optionsFor({ api, address }: Host) {
  const direct = address && directDispatcher();
  if (!direct) return {};
  const url = new URL(api);
  const { host } = url;
  url.hostname = address.includes(':') ? `[${address}]` : address;
  const dispatcher: Dispatcher = {
    dispatch(request, handler) {
      const pinned = { ...request, origin: url.origin, headers: { ...request.headers, host } };
      return direct.dispatch(pinned, handler);
    },
  };
  return { dispatcher };
}

async function resolve(api: string) {
  const dns = globalThis.process?.getBuiltinModule?.('node:dns/promises');
  if (!dns || !directDispatcher()) return [];
  // If this fails, `fetch` reports the reason.
  const found = await dns.lookup(new URL(api).hostname, { all: true }).catch(() => []);
  return found.map(({ address }) => address);
}

export class Hosts {
  readonly #names = new Map<string, { addresses: Promise<string[]>; until: number }>();
  /** When each address has last failed. Those that have last won a race have negative times. */
  readonly #ranks = new Map<string | undefined, number>();

  /** Returns the hosts of a gateway's name, the most promising first. */
  async of(api: string): Promise<Host[]> {
    let name = this.#names.get(api);
    if (!name || name.until < Date.now())
      this.#names.set(api, (name = { addresses: resolve(api), until: Date.now() + RESOLVE_MS }));
    const addresses = [...(await name.addresses)];
    addresses.sort((a, b) => (this.#ranks.get(a) ?? 0) - (this.#ranks.get(b) ?? 0));
    return addresses.length > 1 ? addresses.map((address) => ({ api, address })) : [{ api }];
  }

  avoid({ address }: Host) {
    this.#ranks.set(address, Date.now());
  }

  prefer({ address }: Host) {
    this.#ranks.set(address, -Date.now());
  }
}

/** Returns true if the host names a leader. */
type Probe = (host: Host, signal: AbortSignal) => Promise<boolean>;

/** The head start of `own` doubles with each of `losses`, because under overload all are late. */
type Field = { own: Host; rivals: Host[]; probe: Probe; losses: number };

/** Returns the host that first names a leader, or `own` if `stop` is aborted before. */
async function race({ own, rivals, probe, losses }: Field, stop: AbortSignal) {
  const decided = new AbortController();
  const signal = AbortSignal.any([stop, decided.signal]);
  const ask = async (host: Host, pauseMs: number) => {
    for (; ; pauseMs = Math.min(2 * pauseMs + 100, PAUSE_MAX_MS)) {
      await pause(pauseMs, signal);
      if (signal.aborted) return own;
      if (await probe(host, signal).catch(() => false)) return host;
    }
  };
  const headStartMs = HEAD_START_MS * 2 ** Math.min(losses, DOUBLINGS_MAX);
  const asked = [ask(own, 0), ...rivals.map((rival) => ask(rival, headStartMs))];
  return Promise.race(asked).finally(() => decided.abort());
}

/**
 * Returns a rival that has won against the host of a request, or null when `stop` is aborted.
 * `progress.bytes` grows while the answer arrives.
 */
export async function supervise(field: Field, progress: { bytes: number }, stop: AbortSignal) {
  for (let pauseMs = SILENCE_MS; !stop.aborted; pauseMs = Math.min(2 * pauseMs, SILENCE_MAX_MS)) {
    const { bytes } = progress;
    await pause(pauseMs, stop);
    const winner = bytes === progress.bytes ? await race(field, stop) : field.own;
    if (winner !== field.own && bytes === progress.bytes && !stop.aborted) return winner;
  }
  return null;
}
