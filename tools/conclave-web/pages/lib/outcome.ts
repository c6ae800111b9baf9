// Finds the outcome of a command whose refusal says nothing about other copies of the same bytes.
import { decode } from '@msgpack/msgpack';
import { get, pathOf, Problem, type Answer } from './api.ts';
import { identity } from './keys.ts';
import { post, signEnvelope } from './sign.ts';
import { toHex } from './verify/bytes.ts';

function envelopeOf(command: Uint8Array) {
  const [envelope] = decode(command) as [Uint8Array];
  return decode(envelope) as [number, Uint8Array, string, Uint8Array, number, string, unknown];
}

/** Returns the first reply to the command. Throws `expired` if the command was never decided. */
export async function firstReply(command: Uint8Array, expired: Problem): Promise<Answer> {
  const [, , author, nonce] = envelopeOf(command);
  const { state, reply } = await get(pathOf('commands', author, toHex(nonce))).catch((problem) => {
    if (problem.isTemporary) throw problem;
    return { state: 'unknown' }; // for example, a suspended member may not read
  });
  if (state === 'absent') throw expired;
  if (state !== 'committed') {
    throw new Problem({
      code: 'unknown_outcome',
      status: 422,
      detail:
        'This was sent so long ago that the cluster no longer knows its outcome. Look whether it had an effect.',
    });
  }
  if (reply.code !== 'ok')
    throw new Problem({ code: reply.code, status: 422, detail: reply.message, reply });
  return reply;
}

/** Settles a command whose refusal was not stored. Uses up its nonce by a command with an empty body, which the cluster refuses and stores.
 * Then throws `refusal`, unless another copy was decided first: that reply counts. */
export async function withdraw(
  command: Uint8Array<ArrayBuffer>,
  refusal: Problem,
): Promise<Answer> {
  const envelope = envelopeOf(command);
  const signer = await identity();
  if (signer?.member === envelope[2]) {
    await post(await signEnvelope(signer.key, [...envelope.slice(0, -1), {}])).catch((problem) => {
      if (problem.isTemporary) throw problem; // after any other refusal, the next answer shows whether the nonce is used up
    });
  }
  return post(command).catch((problem) => {
    if (problem.code === 'nonce_reused') throw refusal;
    if (problem.code === 'expired') return firstReply(command, refusal);
    if (problem.isTemporary || (problem.reply && !problem.isProvisional)) throw problem;
    throw new Problem({
      code: 'unknown_outcome',
      status: 422,
      detail: `This was refused, but an earlier attempt may still have an effect. The reason: ${refusal.message}`,
    });
  });
}
