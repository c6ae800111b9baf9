// The transport of programs: one or several gateways of one cluster.
//
// Requests go to one host until it fails, and then to another address of the same name or to the
// next gateway. Each gateway must first name the expected cluster. Every request carries the
// highest log index seen, so that no answer shows an older state than an earlier one did.
import type * as Api from './answers.ts';
import { answerOf, type Transport } from './gateway.ts';
import { Hosts, optionsFor, supervise, type Host } from './hosts.ts';
import { Overtaken, Problem, refusal, type Restored } from './problem.ts';
import { type Send, withSecondCopy } from './second_copy.ts';

/** Longer than a gateway waits for the cluster. */
const TIMEOUT_MS = 20_000;
const LOOPBACK = /^(localhost|127(\.\d+){3}|\[::1\])$/;
const UNTRUSTED = /CERT|UNABLE_TO_VERIFY/; // the codes of Node.js for certificates

export type EndpointOptions = {
  /** The cluster's id in hexadecimal. Without it, the first gateway that answers is believed. */
  cluster?: string;
  /** Further headers, such as `Authorization` for a proxy that asks for a password. */
  headers?: Record<string, string>;
  /** Replaces the global `fetch`, for example to use a proxy. */
  fetch?: (url: string, options: RequestInit) => Promise<Response>;
};

/** Returns the URL of the API of the gateway with this address. */
function apiOf(address: string) {
  const url = URL.canParse(address) ? new URL(address) : null;
  if (url?.protocol !== 'https:' && !(url?.protocol === 'http:' && LOOPBACK.test(url.hostname))) {
    throw refusal(
      'bad_request',
      'the address of a gateway must begin with https://, or on this machine with http://',
    );
  }
  if (url.username || url.password)
    throw refusal('bad_request', 'put the password for a proxy in the option `headers`');
  return `${url.origin}${url.pathname.replace(/\/+$/, '')}/api/v1/`;
}

/** Returns the first cause of an error. The message of `fetch` itself is only "fetch failed". */
function reasonOf(error: unknown): { code: string; message: string; syscall?: unknown } {
  if (!(error instanceof Error)) return { code: '', message: String(error) };
  if (error.cause) return reasonOf(error.cause);
  const code = 'code' in error ? String(error.code) : '';
  return { code, message: error.message || code, syscall: Reflect.get(error, 'syscall') };
}

/** Returns the body of a response, and counts its bytes as they arrive. */
const counted = ({ body }: Response, progress: { bytes: number }) =>
  body?.pipeThrough(
    new TransformStream<Uint8Array, Uint8Array>({
      transform(part, output) {
        progress.bytes += part.length;
        output.enqueue(part);
      },
    }),
  );

function restoreProblem(api: string, restored: Restored, status: number) {
  const [from, until] = [restored.lost_from, restored.lost_until].map((ms) =>
    ms ? new Date(Number(ms)).toJSON() : 'the restore',
  );
  const detail =
    `${api} says that the cluster was restored from a backup, and has lost everything from ` +
    `${from} to ${until}. If the officers confirm the new id ${restored.cluster}, give it as the ` +
    'option `cluster`, read the state again, and check your receipts';
  return new Problem({ code: 'wrong_cluster', status, detail, restored });
}

export class Endpoints {
  cluster: string | undefined;
  readonly #options: EndpointOptions;
  readonly #apis: string[];
  readonly #hosts = new Hosts();
  #current = 0;
  #index = 0;
  /** The races that were lost since the last answer to a query or a command. */
  #losses = 0;
  /** The gateways that have named the cluster since their last failure. */
  readonly #checked = new Set<string>();
  /** The gateways that have failed in a way that waiting does not cure. */
  readonly #unfit = new Set<string>();
  /** The gateways that have failed in any way since one last named the cluster. */
  readonly #failed = new Set<string>();
  /** One for each gateway, because a browser's requests to it share a few connections. */
  readonly #browserSenders = new Map<string, Send>();

  constructor(addresses: string[], options: EndpointOptions) {
    if (addresses.length === 0) throw refusal('bad_request', 'no address of a gateway is given');
    this.#apis = [...new Set(addresses.map(apiOf))];
    this.#options = options;
    this.cluster = options.cluster?.toLowerCase();
  }

  readonly transport: Transport = async (path, options) => {
    const api = this.#apis[this.#current];
    const isHello = path.split('?')[0] === '';
    const greet = async () =>
      this.#check(api, await this.#fetch(api, '', { signal: options.signal }));
    try {
      if (!isHello && !this.#checked.has(api)) await greet();
      const response = await this.#fetch(api, path, options);
      // The cluster may have been restored since the last request.
      const named = response.headers.get('Conclave-Cluster');
      if (named && named !== this.cluster) await greet();
      if (isHello) await this.#check(api, response.clone());
      else this.#losses = 0;
      if (response.status >= 500 || response.status === 429) this.#leave(api);
      this.#index = Math.max(this.#index, Number(response.headers.get('Conclave-Index')) || 0);
      return response;
    } catch (error) {
      if (!options.signal?.aborted && !(error instanceof Overtaken)) this.#leave(api);
      throw error;
    }
  };

  /** Turns to the next gateway, unless a parallel request has already done so. */
  #leave(api: string) {
    this.#checked.delete(api);
    this.#failed.add(api);
    if (this.#apis[this.#current] === api) this.#current = (this.#current + 1) % this.#apis.length;
  }

  async #check(api: string, hello: Response) {
    if (hello.ok && !hello.headers.get('Content-Type')?.includes('json'))
      throw this.#reject(api, 'unreachable', 'answers without JSON, unlike a gateway');
    const { cluster, restored, replaying } = await answerOf<Api.HelloAnswer>(hello);
    this.cluster ??= cluster;
    if (replaying && cluster !== this.cluster)
      throw new Problem({ code: 'unreachable', detail: `${api} is starting another cluster` });
    if (restored?.clusters.includes(this.cluster)) {
      // One lying gateway must not stop the client, but lost hosts must not keep it waiting.
      const isFinal = this.#failed.add(api).size === this.#apis.length;
      throw restoreProblem(api, { ...restored, cluster }, isFinal ? 422 : 0);
    }
    if (!cluster || cluster !== this.cluster)
      throw this.#reject(
        api,
        'wrong_cluster',
        `serves the cluster ${cluster}, not ${this.cluster}`,
      );
    this.#checked.add(api);
    this.#unfit.delete(api);
    this.#failed.clear();
  }

  /** Sends a request to the first host of the gateway that connects. */
  async #fetch(api: string, path: string, options: RequestInit) {
    const headers = new Headers(options.headers);
    if (this.#index > 0) headers.set('Conclave-Index', String(this.#index));
    let failure: unknown;
    for (const host of await this.#hostsOf(api)) {
      try {
        const response = await this.#fetchFrom(host, path, { ...options, headers });
        if (response.status >= 500) this.#hosts.avoid(host);
        return response;
      } catch (cause) {
        if (options.signal?.aborted) throw cause;
        this.#hosts.avoid(host);
        if (cause instanceof Problem) throw cause;
        // After any other failure the request may have arrived, and the caller must know that.
        const { code, syscall } = reasonOf(cause);
        if (!UNTRUSTED.test(code) && syscall !== 'connect') throw this.#unreachable(api, cause);
        if (!failure || UNTRUSTED.test(code)) failure = cause;
      }
    }
    throw this.#unreachable(api, failure);
  }

  async #hostsOf(api: string): Promise<Host[]> {
    return this.#options.fetch ? [{ api }] : this.#hosts.of(api);
  }

  #send(host: Host, path: string, options: RequestInit) {
    const headers = new Headers(options.headers);
    for (const [name, value] of Object.entries(this.#options.headers ?? {}))
      headers.set(name, value);
    // A redirect could take the token to another host.
    const request: RequestInit = { ...options, ...optionsFor(host), headers, redirect: 'manual' };
    return (this.#options.fetch ?? fetch)(host.api + path, request);
  }

  #senderTo(host: Host): Send {
    const send: Send = (path, options) => this.#send(host, path, options);
    if (globalThis.process) return send;
    const sender = this.#browserSenders.get(host.api) ?? withSecondCopy(send);
    this.#browserSenders.set(host.api, sender);
    return sender;
  }

  /** Aborts `request` if another host wins against its host, before `stop` is aborted. */
  async #supervise(
    own: Host,
    progress: { bytes: number },
    request: AbortController,
    stop: AbortSignal,
  ) {
    const all = (await Promise.all(this.#apis.map((api) => this.#hostsOf(api)))).flat();
    const rivals = all.filter(({ api, address }) => api !== own.api || address !== own.address);
    const probe = async (host: Host, signal: AbortSignal) => {
      const hello = await answerOf<Api.HelloAnswer>(await this.#send(host, '', { signal }));
      return Number(hello.leader) > 0;
    };
    const field = { own, rivals, probe, losses: this.#losses };
    const winner = rivals.length > 0 && (await supervise(field, progress, stop));
    if (!winner) return;
    this.#losses = field.losses + 1;
    this.#hosts.avoid(own);
    this.#hosts.prefer(winner);
    this.#current = this.#apis.indexOf(winner.api);
    request.abort(new Overtaken({ code: 'unreachable', detail: `${own.api} does not answer` }));
  }

  /** Sends one request. The time limit covers the whole answer, but of a stream only its head. */
  async #fetchFrom(host: Host, path: string, options: RequestInit) {
    const [limit, answered] = [new AbortController(), new AbortController()];
    const timer = setTimeout(() => limit.abort(new Error('no answer in time')), TIMEOUT_MS);
    const signal = options.signal ? AbortSignal.any([options.signal, limit.signal]) : limit.signal;
    const progress = { bytes: 0 };
    let isStream = false;
    void this.#supervise(host, progress, limit, AbortSignal.any([signal, answered.signal]));
    try {
      const response = await this.#senderTo(host)(path, { ...options, signal });
      const { status } = response;
      const type = response.headers.get('Content-Type') ?? '';
      isStream = type.startsWith('text/event-stream');
      if (isStream) return response;
      const body = response.body && (await new Response(counted(response, progress)).arrayBuffer());
      // Such an answer comes from a proxy or another server.
      if (!type.includes('json') && status >= 300 && status < 500 && ![408, 429].includes(status))
        throw this.#reject(
          host.api,
          'unreachable',
          `answers with the status ${status}, unlike a gateway`,
        );
      return new Response(body, response);
    } catch (cause) {
      throw limit.signal.aborted ? limit.signal.reason : cause;
    } finally {
      clearTimeout(timer);
      if (!isStream || !options.signal) answered.abort(); // a stream ends by its signal
    }
  }

  #unreachable(api: string, cause: unknown) {
    const { code, message } = reasonOf(cause);
    if (!UNTRUSTED.test(code))
      return new Problem({
        code: 'unreachable',
        detail: `${api} cannot be reached: ${message}`,
        cause,
      });
    const advice = 'For a private CA, name its file in NODE_EXTRA_CA_CERTS';
    return this.#reject(api, 'unreachable', `is not trusted: ${message}. ${advice}`);
  }

  /** Returns the error for an unfit gateway. It is temporary as long as another one may serve. */
  #reject(api: string, code: string, reason: string) {
    this.#unfit.add(api);
    const status = this.#unfit.size === this.#apis.length ? 422 : 0;
    return new Problem({ code, status, detail: `${api} ${reason}` });
  }
}
