// The transport of programs: one or several gateways of one cluster.
//
// Requests go to one gateway until it fails, and then to the next. Each gateway must first name the
// expected cluster. Every request carries the highest log index seen, so that no answer shows an
// older state than an earlier one did.
import type * as Api from './answers.ts';
import { answerOf, type Transport } from './gateway.ts';
import { Problem, refusal } from './problem.ts';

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
function reasonOf(error: unknown): { code: string; message: string } {
  if (!(error instanceof Error)) return { code: '', message: String(error) };
  if (error.cause) return reasonOf(error.cause);
  const code = 'code' in error ? String(error.code) : '';
  return { code, message: error.message || code };
}

export class Endpoints {
  cluster: string | undefined;
  readonly #options: EndpointOptions;
  readonly #apis: string[];
  #current = 0;
  #index = 0;
  /** The gateways that have named the cluster since their last failure. */
  readonly #checked = new Set<string>();
  /** The gateways that have failed in a way that waiting does not cure. */
  readonly #unfit = new Set<string>();

  constructor(addresses: string[], options: EndpointOptions) {
    if (addresses.length === 0) throw refusal('bad_request', 'no address of a gateway is given');
    this.#apis = [...new Set(addresses.map(apiOf))];
    this.#options = options;
    this.cluster = options.cluster?.toLowerCase();
  }

  readonly transport: Transport = async (path, options) => {
    const api = this.#apis[this.#current];
    const isHello = path.split('?')[0] === '';
    try {
      if (!isHello && !this.#checked.has(api))
        await this.#check(api, await this.#fetch(api, '', { signal: options.signal }));
      const response = await this.#fetch(api, path, options);
      if (isHello) await this.#check(api, response.clone());
      if (response.status >= 500 || response.status === 429) this.#leave(api);
      this.#index = Math.max(this.#index, Number(response.headers.get('Conclave-Index')) || 0);
      return response;
    } catch (error) {
      if (!options.signal?.aborted) this.#leave(api);
      throw error;
    }
  };

  /** Turns to the next gateway, unless a parallel request has already done so. */
  #leave(api: string) {
    this.#checked.delete(api);
    if (this.#apis[this.#current] === api) this.#current = (this.#current + 1) % this.#apis.length;
  }

  async #check(api: string, hello: Response) {
    if (hello.ok && !hello.headers.get('Content-Type')?.includes('json'))
      throw this.#reject(api, 'unreachable', 'answers without JSON, unlike a gateway');
    const { cluster } = await answerOf<Api.HelloAnswer>(hello);
    this.cluster ??= cluster;
    if (!cluster || cluster !== this.cluster)
      throw this.#reject(
        api,
        'wrong_cluster',
        `serves the cluster ${cluster}, not ${this.cluster}`,
      );
    this.#checked.add(api);
    this.#unfit.delete(api);
  }

  /** Sends one request. The time limit covers the whole answer, but of a stream only its head. */
  async #fetch(api: string, path: string, options: RequestInit) {
    const headers = new Headers(options.headers);
    for (const [name, value] of Object.entries(this.#options.headers ?? {}))
      headers.set(name, value);
    if (this.#index > 0) headers.set('Conclave-Index', String(this.#index));
    const limit = new AbortController();
    const timer = setTimeout(() => limit.abort(new Error('no answer in time')), TIMEOUT_MS);
    const signal = options.signal ? AbortSignal.any([options.signal, limit.signal]) : limit.signal;
    try {
      // A redirect could take the token to another host.
      const request: RequestInit = { ...options, headers, signal, redirect: 'manual' };
      const response = await (this.#options.fetch ?? fetch)(api + path, request);
      const { status } = response;
      const type = response.headers.get('Content-Type') ?? '';
      if (type.startsWith('text/event-stream')) return response;
      const body = response.body && (await response.arrayBuffer());
      // Such an answer comes from a proxy or another server.
      if (!type.includes('json') && status >= 300 && status < 500 && ![408, 429].includes(status))
        throw this.#reject(
          api,
          'unreachable',
          `answers with the status ${status}, unlike a gateway`,
        );
      return new Response(body, response);
    } catch (cause) {
      throw options.signal?.aborted || cause instanceof Problem
        ? cause
        : this.#unreachable(api, cause);
    } finally {
      clearTimeout(timer);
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
