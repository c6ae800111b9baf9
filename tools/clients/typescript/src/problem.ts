// The errors of requests, and how to retry those that are temporary.
import type * as Api from './answers.ts';
import type { Bytes } from './bytes.ts';

const RETRY_MS = 500;

/** A cluster that was restored from a backup: its new id, its former ones, and the lost period. */
export type Restored = NonNullable<Api.HelloAnswer['restored']> & { cluster: string };
type Details = Partial<Api.Problem> & { command?: Bytes; restored?: Restored; cause?: unknown };

/** An error that the API reported (RFC 9457), or a lost connection (`unreachable`). */
export class Problem extends Error {
  /** A stable name, such as `poll_closed`. */
  readonly code: string;
  /** The HTTP status, or 0 if there was no answer. */
  readonly status: number;
  /** The cluster's reply, if it has refused a command. */
  readonly reply?: Api.Reply;
  /** With the code `unknown_outcome`: the signed command. Send these bytes again. */
  readonly command?: Bytes;
  /** With the code `wrong_cluster`: the restore that the gateway reports. Nothing proves it. */
  readonly restored?: Restored;
  /** How long the gateway asks the client to wait. */
  readonly retryAfterMs: number;

  constructor(details: Details) {
    const { code = 'internal', cause } = details;
    super(details.detail || details.title || code, cause ? { cause } : {});
    this.name = 'Problem';
    this.code = code;
    this.status = details.status ?? 0;
    this.reply = details.reply;
    this.command = details.command;
    this.restored = details.restored;
    this.retryAfterMs = details.retry_after_ms ?? 0;
  }

  /** Whether the same request may succeed later. */
  get isTemporary() {
    return [0, 408, 429].includes(this.status) || this.status >= 500;
  }

  /**
   * Whether the cluster refused a command without storing the refusal. Its nonce is then unused, so
   * another copy of the command can still take effect.
   */
  get isProvisional() {
    return this.reply?.index === '0' && this.code !== 'expired' && this.code !== 'nonce_reused';
  }
}

/** The request was given up, because another host answers. It can be sent there at once. */
export class Overtaken extends Problem {}

/** Returns an error that no retry cures, for something that the client itself refuses. */
export const refusal = (code: string, detail: string) => new Problem({ code, status: 422, detail });

/** Returns the error in an answer. That of a proxy is not JSON, and has only a status. */
export async function problemOf(response: Response) {
  const { status, statusText, headers } = response;
  const body = (await response.json().catch(() => ({}))) as Partial<Api.Problem>;
  const retry_after_ms = 1000 * Number(headers.get('Retry-After')) || 0;
  return new Problem({ title: statusText || `status ${status}`, retry_after_ms, ...body, status });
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

/** Waits, and returns early if `signal` is aborted. */
export const pause = (ms: number, signal?: AbortSignal) =>
  new Promise<void>((resolve) => {
    const end = () => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', end);
      resolve();
    };
    const timer = setTimeout(end, signal?.aborted ? 0 : ms);
    signal?.addEventListener('abort', end);
  });

/** Returns the pause before a retry. It is random, so that clients do not return all at once. */
export const retryMsOf = (problem?: Problem) =>
  Math.max(problem?.retryAfterMs ?? 0, RETRY_MS) + Math.random() * RETRY_MS;

/**
 * Repeats `attempt` after temporary problems, and throws the last one after `patienceMs`. Calls
 * `onRetry` before each pause.
 */
export async function patiently<T>(
  attempt: () => Promise<T>,
  patienceMs: number,
  onRetry?: (problem: Problem) => void,
): Promise<T> {
  for (const until = Date.now() + patienceMs; ;) {
    try {
      return await attempt();
    } catch (problem) {
      const leftMs = until - Date.now();
      if (!(problem instanceof Problem) || !problem.isTemporary || leftMs <= 0) throw problem;
      onRetry?.(problem);
      if (!(problem instanceof Overtaken)) await pause(Math.min(retryMsOf(problem), leftMs));
      if (problem.retryAfterMs > leftMs) throw problem; // the gateway wants no request that soon
    }
  }
}
