// Requests to the gateway's HTTP API.
import type * as Api from './answers.d.ts';
import { language, t } from './language.tsx';
import { ROOT, urlOf } from './root.ts';

/** The route of a query, such as "polls/{id}". answers.d.ts has the type of each answer. */
export type Route = keyof Api.Paths;
/** The routes whose answer is a page of a list. */
export type ListRoute = {
  [R in Route]: Api.Paths[R] extends { items: unknown[]; more: boolean } ? R : never;
}[Route];
export type Item<R extends ListRoute> = Api.Paths[R]['items'][number];

/** The parameters of a query. Those that are undefined or null are left out. */
export type Params = Record<string, string | string[] | number | boolean | undefined | null>;
/** The names in braces in a route. */
type Placeholder<R> = R extends `${string}{${infer Name}}${infer Rest}`
  ? Name | Placeholder<Rest>
  : never;
/** Parameters that include a value for each placeholder of the route. */
export type ParamsOf<R> = Params & Record<Placeholder<R>, string | undefined>;

type Details = Partial<Api.Problem>;

/** An error that the API reported (RFC 9457), or a lost connection (`unreachable`). */
export class Problem extends Error {
  readonly code: string;
  readonly status: number;
  readonly reply?: Api.Reply;

  constructor({ code = 'internal', status = 0, detail, title, reply }: Details) {
    super(detail || title || code);
    this.code = code;
    this.status = status;
    this.reply = reply;
  }

  /** Whether the same request may succeed later. */
  get isTemporary() {
    return this.status === 0 || this.status === 429 || this.status >= 500;
  }

  /**
   * Whether the cluster refused a command without storing the refusal. Its nonce is then unused, so
   * another copy of the command can still take effect.
   */
  get isProvisional() {
    return this.reply?.index === '0' && this.code !== 'expired' && this.code !== 'nonce_reused';
  }
}

/** Returns true if the error says that the requested object does not exist. */
export const isNotFound = (error: unknown) => error instanceof Problem && error.status === 404;

/** Returns true if the same request may succeed later. */
export const isTemporary = (error: unknown) => error instanceof Problem && error.isTemporary;

/** Returns the answer, or null if the requested object does not exist. */
export const orNull = <T>(answer: Promise<T>) =>
  answer.catch((error: unknown) => {
    if (isNotFound(error)) return null;
    throw error;
  });

/**
 * Returns the bearer token for a cluster that only members may read (token.ts). `refused` is the
 * token that the gateway has just refused, '' if the gateway asked for a first token, or null
 * before a request is sent.
 */
let authorise: (refused: string | null) => Promise<string | null> = async () => null;

export function authoriseWith(source: (refused: string | null) => Promise<string | null>) {
  authorise = source;
}

/** Gets the log index of the state that an answer shows (live.ts). */
let noteIndex: (index: number) => void = () => {};

export function watchIndexes(watcher: (index: number) => void) {
  noteIndex = watcher;
}

/** Whether the page's URL contains a password for a proxy. If so, fetch refuses relative URLs. */
const hasPassword = /^\w+:\/\/[^/]*@/.test(globalThis.document?.baseURI ?? '');

/** Returns true if the gateway asks for a token, or for another one. */
const needsToken = async (response: Response) =>
  response.status === 403 && (await problemOf(response.clone())).code === 'proof_needed';

export async function request(path: string, options: RequestInit = {}) {
  const send = async (bearer: string | null) => {
    const headers = new Headers(options.headers);
    // Use a separate header, because a proxy may need Authorization for its password.
    headers.set('Conclave-Authorization', bearer ? `Bearer ${bearer}` : 'none');
    const response = await fetch(
      hasPassword ? urlOf(`/api/v1/${path}`) : `${ROOT}/api/v1/${path}`,
      { ...options, headers },
    );
    const index = response.headers.get('Conclave-Index');
    if (index && path !== 'events' && !options.method) noteIndex(Number(index));
    return response;
  };
  try {
    // These routes need no token, so suspended members and removed keys can read them too.
    if (path.split('?')[0] === '' || path.startsWith('keys/')) return await send(null);
    const bearer = await authorise(null);
    const response = await send(bearer);
    const renewed = (await needsToken(response)) ? await authorise(bearer ?? '') : null;
    return renewed ? await send(renewed) : response;
  } catch (error) {
    if (options.signal?.aborted) throw error;
    throw new Problem({ code: 'unreachable', detail: t('The server cannot be reached.') });
  }
}

export async function problemOf(response: Response) {
  const body = (await response.json().catch(() => ({}))) as Details;
  return new Problem({ status: response.status, title: response.statusText, ...body });
}

/** The routes that begin with these names have answers with the field `words`. */
const WORDED = [
  'constitution',
  'decisions',
  'groups',
  'notices',
  'policies',
  'polls',
  'proposals',
  'todo',
  'tracks',
];

/** These documents always have sentences. */
const WORDED_DOCUMENTS = ['calendar', 'insights', 'minutes', 'plan', 'reports'];

/** Fills in the placeholders of a route, and appends the other parameters as a query string. */
function addressOf(route: string, params: Params) {
  const query = new URLSearchParams();
  for (const [name, value] of Object.entries(params)) {
    if (value === undefined || value === null) continue;
    if (Array.isArray(value)) for (const each of value) query.append(name, each);
    else if (route.includes(`{${name}}`))
      route = route.replace(`{${name}}`, encodeURIComponent(value));
    else query.set(name, String(value));
  }
  const text = query.toString();
  return text ? `${route}?${text}` : route;
}

/**
 * Sends a query: get('polls/{id}', { id: 'lunch' }), get('comments', { on: 'poll/lunch' }). It asks
 * for the field `words`, in which the gateway describes rules, results and to-do items in
 * sentences.
 */
export async function get<R extends Route>(route: R, params: ParamsOf<R>): Promise<Api.Paths[R]> {
  const words = WORDED.includes(route.split('/')[0]) || undefined;
  const isWorded = words ?? ('words' in params || WORDED_DOCUMENTS.includes(route));
  const response = await request(
    addressOf(route, { words, language: isWorded ? language : undefined, ...params }),
  );
  if (!response.ok) throw await problemOf(response);
  return (await response.json()) as Api.Paths[R];
}

/** Encodes and joins the parts of a page's path: pathOf('polls', id). */
export const pathOf = (...parts: string[]) => parts.map(encodeURIComponent).join('/');
