// Signs commands as docs/reference/PROTOCOL.md describes them, and submits them.
import { encode } from '@msgpack/msgpack';
import type * as Api from './answers.d.ts';
import { get, Problem, problemOf, request } from './api.ts';
import { identity, type Identity } from './keys.ts';
import { t } from './language.tsx';

/** The kind of a command, such as "ballot.cast". */
export type Kind = keyof Api.Bodies;
/** A command of one of these kinds, before it is signed. */
export type Command<K extends Kind = Kind> = { kind: K; body: Api.Bodies[K] };

const LIFETIME_MS = 3_600_000;
const PATIENCE_MS = 30_000;

export const fromHex = (text: string) =>
  Uint8Array.from(text.match(/../g) ?? [], (pair) => parseInt(pair, 16));

/**
 * Returns a random nonce that begins with the time and ends with `epoch` (hexadecimal, may be
 * empty).
 */
function newNonce(now: number, epoch: string) {
  const nonce = crypto.getRandomValues(new Uint8Array(16));
  new DataView(nonce.buffer).setBigUint64(0, BigInt(now));
  const end = fromHex(epoch);
  nonce.set(end, nonce.length - end.length);
  return nonce;
}

/** The values that `prepare` last loaded. `at` is when they arrived, by performance.now(). */
let known: { cluster: string; epoch: string; time: number; at: number } | undefined;

/**
 * Loads the cluster's id, epoch and time, so that `sign` also works after the connection is lost.
 */
export async function prepare() {
  const { cluster, epoch, time } = await get('', {});
  known = { cluster, epoch, time: Number(time), at: performance.now() };
  return known;
}

/**
 * Signs a command with `other`, or else with this browser's key. The same bytes may be sent again:
 * they take effect once.
 */
export async function sign(
  kind: string,
  body: object,
  other?: Pick<Identity, 'member' | 'key'>,
): Promise<Uint8Array<ArrayBuffer>> {
  const signer = other ?? (await identity());
  if (!signer) throw new Problem({ code: 'key_locked', detail: t('You’re not signed in.') });
  const { cluster, epoch, time, at } = await prepare().catch((problem: unknown) => {
    if (known) return known;
    throw problem;
  });
  const now = Math.round(time + performance.now() - at);
  return signEnvelope(signer.key, [
    1,
    fromHex(cluster),
    signer.member,
    newNonce(now, epoch),
    now + LIFETIME_MS,
    kind,
    body,
  ]);
}

/** Signs an envelope, and returns the encoded command. */
export async function signEnvelope(
  key: CryptoKey,
  fields: unknown[],
): Promise<Uint8Array<ArrayBuffer>> {
  const envelope = encode(fields, { ignoreUndefined: true });
  const signature = new Uint8Array(
    await crypto.subtle.sign('Ed25519', key, new Uint8Array(envelope)),
  );
  return new Uint8Array(encode([envelope, signature]));
}

/** Sends a command once. Returns the reply, or throws a Problem. */
export async function post(command: Uint8Array<ArrayBuffer>): Promise<Api.Reply> {
  const response = await request('commands', {
    method: 'POST',
    body: command,
    headers: { 'Content-Type': 'application/octet-stream' },
  });
  if (!response.ok) throw await problemOf(response);
  return (await response.json().catch(() => {
    throw new Problem({ code: 'unreachable', detail: t('The answer was cut off.') });
  })) as Api.Reply;
}

/** Sends a command once. After a refusal, finds out whether an earlier copy has taken effect. */
async function attempt(command: Uint8Array<ArrayBuffer>, hasCopies: boolean) {
  try {
    return await post(command);
  } catch (problem) {
    if (!(problem instanceof Problem)) throw problem;
    if (problem.code === 'expired')
      return (await import('./first_reply.ts')).firstReply(command, problem);
    if (hasCopies && problem.isProvisional)
      return (await import('./first_reply.ts')).withdraw(command, problem);
    throw problem;
  }
}

/**
 * Sends a signed command until the cluster has decided it. Returns the reply. Throws a Problem if a
 * rule refused it. `hasCopies`: the same bytes may have been sent by another call. Calls `onRetry`
 * before it sends them again.
 */
export async function submitSigned(
  command: Uint8Array<ArrayBuffer>,
  {
    hasCopies = false,
    onRetry,
  }: { hasCopies?: boolean; onRetry?: (problem: Problem) => void } = {},
): Promise<Api.Reply> {
  for (const until = Date.now() + PATIENCE_MS; ; hasCopies = true) {
    try {
      return await attempt(command, hasCopies);
    } catch (problem) {
      if (!(problem instanceof Problem) || !problem.isTemporary || Date.now() > until)
        throw problem;
      onRetry?.(problem);
    }
    await new Promise((resolve) => {
      setTimeout(resolve, 500 + Math.random() * 500);
    });
  }
}
