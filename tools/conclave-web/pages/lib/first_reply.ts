// Finds out whether a refused command has taken effect after all. A page may send the same signed
// bytes several times, and an earlier copy may have been accepted although a later one was refused.
import { decode } from '@msgpack/msgpack';
import type * as Api from './answers.d.ts';
import { get, isTemporary, Problem } from './api.ts';
import { identity } from './keys.ts';
import { t } from './language.tsx';
import { post, signEnvelope } from './sign.ts';
import { toHex } from './verify/bytes.ts';

function envelopeOf(command: Uint8Array) {
  const [envelope] = decode(command) as [Uint8Array];
  return decode(envelope) as [number, Uint8Array, string, Uint8Array, number, string, unknown];
}

/** Returns the first reply to the command. Throws `expired` if the command was never decided. */
export async function firstReply(command: Uint8Array, expired: Problem): Promise<Api.Reply> {
  const [, , author, nonce] = envelopeOf(command);
  const found = await get('commands/{author}/{nonce}', { author, nonce: toHex(nonce) }).catch(
    (problem: unknown) => {
      if (isTemporary(problem)) throw problem;
      return null; // for example, a suspended member may not read
    },
  );
  if (found?.state === 'absent') throw expired;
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
 * Makes sure that no copy of a command takes effect after a refusal that the cluster did not store.
 * Uses up the nonce by sending a command with an empty body, which the cluster refuses permanently,
 * and then throws `refusal`. If another copy was decided first, returns or throws that copy's
 * reply.
 */
export async function withdraw(
  command: Uint8Array<ArrayBuffer>,
  refusal: Problem,
): Promise<Api.Reply> {
  const envelope = envelopeOf(command);
  const signer = await identity();
  if (signer?.member === envelope[2]) {
    await post(await signEnvelope(signer.key, [...envelope.slice(0, -1), {}])).catch(
      (problem: unknown) => {
        // Ignore permanent refusals: resending the command shows whether the nonce is used up.
        if (isTemporary(problem)) throw problem;
      },
    );
  }
  return post(command).catch((problem: unknown) => {
    if (!(problem instanceof Problem)) throw problem;
    if (problem.code === 'nonce_reused') throw refusal;
    if (problem.code === 'expired') return firstReply(command, refusal);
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
