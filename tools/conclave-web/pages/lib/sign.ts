// Signs commands as docs/reference/PROTOCOL.md describes them, and submits them.
import { encode } from '@msgpack/msgpack';
import { get, problemOf, Problem, request, type Answer } from './api.ts';
import { identity } from './keys.ts';

const LIFETIME_MS = 3_600_000;
const PATIENCE_MS = 30_000;

export const fromHex = (text: string) =>
  Uint8Array.from(text.match(/../g) ?? [], (pair) => parseInt(pair, 16));

/** @param epoch hexadecimal; empty, or the last bytes of the nonce */
function newNonce(now: number, epoch: string) {
  const nonce = crypto.getRandomValues(new Uint8Array(16));
  new DataView(nonce.buffer).setBigUint64(0, BigInt(now));
  const end = fromHex(epoch);
  nonce.set(end, nonce.length - end.length);
  return nonce;
}

/** The cluster's last answer to `prepare`, and `at`, the time of its arrival. */
let known: { cluster: string; epoch: string; time: number; at: number } | undefined;

/** Loads the data that signatures need. Then `sign` also works after the connection is lost. */
export async function prepare() {
  const { cluster, epoch, time } = await get('');
  known = { cluster, epoch, time: Number(time), at: performance.now() };
  return known;
}

/** Signs a command with this browser's key. The same bytes may be sent again: they take effect once. */
export async function sign(
  kind: string,
  body: Record<string, any>,
): Promise<Uint8Array<ArrayBuffer>> {
  const signer = await identity();
  if (!signer) throw new Problem({ code: 'key_locked', detail: 'This browser has no key.' });
  const { cluster, epoch, time, at } = await prepare().catch((problem) => {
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

/** Returns the command with this envelope. */
export async function signEnvelope(
  key: CryptoKey,
  fields: unknown[],
): Promise<Uint8Array<ArrayBuffer>> {
  const envelope = encode(fields);
  const signature = new Uint8Array(
    await crypto.subtle.sign('Ed25519', key, new Uint8Array(envelope)),
  );
  return new Uint8Array(encode([envelope, signature]));
}

/** Sends a command once. Returns the reply, or throws a Problem. */
export async function post(command: Uint8Array<ArrayBuffer>): Promise<Answer> {
  const response = await request('commands', {
    method: 'POST',
    body: command,
    headers: { 'Content-Type': 'application/octet-stream' },
  });
  if (!response.ok) throw await problemOf(response);
  return response.json().catch(() => {
    throw new Problem({ code: 'unreachable', detail: 'The answer was cut off.' });
  });
}

/** Sends a command once, and follows up a refusal that does not settle other copies of it. */
async function attempt(command: Uint8Array<ArrayBuffer>, hasCopies: boolean) {
  try {
    return await post(command);
  } catch (problem) {
    if (!(problem instanceof Problem)) throw problem;
    if (problem.code === 'expired')
      return (await import('./outcome.ts')).firstReply(command, problem);
    if (hasCopies && problem.isProvisional)
      return (await import('./outcome.ts')).withdraw(command, problem);
    throw problem;
  }
}

/** Sends a signed command until the cluster has decided it. Returns the reply. Throws a Problem if a rule refused it.
 * `hasCopies`: the same bytes may have been sent by another call. Calls `onRetry` before it sends them again. */
export async function submitSigned(
  command: Uint8Array<ArrayBuffer>,
  {
    hasCopies = false,
    onRetry,
  }: { hasCopies?: boolean; onRetry?: (problem: Problem) => void } = {},
): Promise<Answer> {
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
