// Requests to the gateway's HTTP API.
import { ROOT, urlOf } from './root.ts';

/** An answer of the API, as JSON: integers are strings of decimal digits. */
export type Answer = any;

/** An error that the API reported (RFC 9457), or a lost connection (`unreachable`). */
export class Problem extends Error {
  constructor({
    code = 'internal',
    status = 0,
    detail,
    title,
    reply,
  }: {
    code?: string;
    status?: number;
    detail?: string;
    title?: string;
    reply?: Answer;
  }) {
    super(detail || title || code);
    this.code = code;
    this.status = status;
    this.reply = reply;
  }

  /** Whether the same request may succeed later. */
  get isTemporary() {
    return this.status === 0 || this.status === 429 || this.status >= 500;
  }

  /** Whether a command was refused for the present only. Its nonce is not used up, so another copy of it can still take effect. */
  get isProvisional() {
    return this.reply?.index === '0' && this.code !== 'expired' && this.code !== 'nonce_reused';
  }
}

/** Returns the bearer token, if reads are for members (token.ts). `refused` is the one that the gateway has refused, '' if it asks for one. */
let authorise: (refused: string | null) => Promise<string | null> = async () => null;

export function authoriseWith(source: (refused: string | null) => Promise<string | null>) {
  authorise = source;
}

/** Whether the address of the page has a proxy's password. fetch refuses addresses that are relative to such a one. */
const hasPassword = /^\w+:\/\/[^/]*@/.test(globalThis.document?.baseURI ?? '');

/** Returns true if the gateway asks for a token, or for another one. */
const needsToken = async (response: Response) =>
  response.status === 403 && (await problemOf(response.clone())).code === 'proof_needed';

export async function request(path: string, options: RequestInit = {}) {
  const send = (bearer: string | null) => {
    const headers = new Headers(options.headers);
    headers.set('Conclave-Authorization', bearer ? `Bearer ${bearer}` : 'none'); // a proxy may need Authorization for its password
    return fetch(hasPassword ? urlOf(`/api/v1/${path}`) : `${ROOT}/api/v1/${path}`, {
      ...options,
      headers,
    });
  };
  try {
    if (path === '') return await send(null); // everybody may read the start, also who is suspended
    const bearer = await authorise(null);
    const response = await send(bearer);
    const renewed = (await needsToken(response)) ? await authorise(bearer ?? '') : null;
    return renewed ? await send(renewed) : response;
  } catch (error) {
    if (options.signal?.aborted) throw error;
    throw new Problem({ code: 'unreachable', detail: 'The server cannot be reached.' });
  }
}

export async function problemOf(response: Response) {
  const body = await response.json().catch(() => ({}));
  return new Problem({ status: response.status, title: response.statusText, ...body });
}

/** Asks a query: get('polls/lunch'), get('comments', {on: 'poll/lunch'}). */
export async function get(
  path: string,
  params: Record<string, string | number | boolean | undefined | null> = {},
  options: RequestInit = {},
): Promise<Answer> {
  const given = Object.entries(params).filter(([, value]) => value !== undefined && value !== null);
  const query = new URLSearchParams(given.map(([name, value]) => [name, String(value)])).toString();
  const response = await request(query ? `${path}?${query}` : path, options);
  if (!response.ok) throw await problemOf(response);
  return response.json();
}

/** Reads all pages of a list. `cursor` is the field of the last item at which the next page begins. */
export async function list(
  path: string,
  params: Record<string, any>,
  cursor: string,
  most: number = 10_000,
): Promise<Answer[]> {
  const items = [];
  for (let after = params.after; ;) {
    const page = await get(path, { ...params, after });
    items.push(...page.items);
    after = page.next ?? page.items.at(-1)?.[cursor];
    if (!page.more || items.length >= most || after === undefined) return items;
  }
}

/** Joins the parts of a path: pathOf('polls', id, 'tally'). */
export const pathOf = (...parts: string[]) => parts.map(encodeURIComponent).join('/');
