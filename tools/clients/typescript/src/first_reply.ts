// Finds out whether a refused command has taken effect after all. A client may send the same signed
// bytes several times, and an earlier copy may have been accepted although a later one was refused.
import { decode } from '@msgpack/msgpack';
import type * as Api from './answers.ts';
import { toHex, type Bytes } from './bytes.ts';
import type { Gateway } from './gateway.ts';
import { isTemporary, Problem } from './problem.ts';
import { post } from './send.ts';
import { signEnvelope, type Envelope } from './sign.ts';
import type { Signer } from './signer.ts';
import { t } from './words.ts';

/** Decodes a signed command. Throws a Problem for other bytes. */
export function envelopeOf(command: Uint8Array) {
  try {
    const [envelope] = decode(command) as [Uint8Array];
    const fields = decode(envelope);
    if (Array.isArray(fields) && fields.length === 7) return fields as Envelope;
  } catch {
    /* fails below, as for any other value */
  }
  throw new Problem({ code: 'bad_request', status: 400, detail: 'these bytes are not a command' });
}

/** Returns the first reply to the command. Throws `absent` if the log does not have it. */
export async function firstReply(
  gateway: Gateway,
  command: Uint8Array,
  absent: Problem,
): Promise<Api.Reply> {
  const [, , author, nonce] = envelopeOf(command);
  const found = await gateway
    .get('commands/{author}/{nonce}', { author, nonce: toHex(nonce) })
    .catch((problem: unknown) => {
      if (isTemporary(problem)) throw problem;
      return null; // for example, a suspended member may not read
    });
  if (found?.state === 'absent') throw absent;
  const reply = found?.state === 'committed' && found.reply;
  if (!reply) {
    throw new Problem({
      code: 'unknown_outcome',
      status: 422,
      detail: t(
        'This was sent so long ago that the cluster no longer knows its outcome. Look whether it had an effect.',
      ),
    });
  }
  if (reply.code !== 'ok')
    throw new Problem({ code: reply.code, status: 422, detail: reply.message, reply });
  return reply;
}

/**
 * Uses up the nonce of a command, by sending another one that the cluster refuses permanently. When
 * this returns, the command has already been decided, or can never take effect.
 */
export async function useUpNonce(gateway: Gateway, command: Bytes, { key }: Signer) {
  const [version, cluster, author, nonce, notAfter] = envelopeOf(command);
  const empty: Envelope = [version, cluster, author, nonce, notAfter, 'comment.add', {}];
  await post(gateway, await signEnvelope(key, empty)).catch((problem: unknown) => {
    if (!(problem instanceof Problem) || !problem.reply || problem.isProvisional) throw problem;
  });
}

/**
 * Makes sure that no copy of a command takes effect after a refusal that the cluster did not store,
 * and then throws `refusal`. If another copy was decided first, returns or throws that copy's
 * reply.
 */
export async function withdraw(
  gateway: Gateway,
  command: Bytes,
  refusal: Problem,
  signer?: Signer | null,
): Promise<Api.Reply> {
  const [, , author] = envelopeOf(command);
  if (signer?.member === author) {
    await useUpNonce(gateway, command, signer).catch((problem: unknown) => {
      // Ignore permanent refusals: resending the command shows whether the nonce is used up.
      if (isTemporary(problem)) throw problem;
    });
  }
  return post(gateway, command).catch((problem: unknown) => {
    if (!(problem instanceof Problem)) throw problem;
    if (problem.code === 'nonce_reused') throw refusal;
    if (problem.code === 'expired') return firstReply(gateway, command, refusal);
    if (problem.isTemporary || (problem.reply && !problem.isProvisional)) throw problem;
    throw new Problem({
      code: 'unknown_outcome',
      status: 422,
      detail: t(
        'This was refused, but an earlier attempt may still have an effect. The reason: {reason}',
        { reason: refusal.message },
      ),
    });
  });
}
