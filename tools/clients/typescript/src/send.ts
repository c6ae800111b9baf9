// Sends a signed command until the cluster has decided it (docs/reference/HTTP.md, "Submitting
// commands").
import type * as Api from './answers.ts';
import type { Bytes } from './bytes.ts';
import { answerOf, type Gateway } from './gateway.ts';
import { patiently, Problem } from './problem.ts';
import { copied } from './second_copy.ts';
import type { Signer } from './signer.ts';
import { t } from './words.ts';

const PATIENCE_MS = 30_000;

export type Sending = {
  /** The key that withdraws the command if the cluster does not store its refusal. */
  signer?: Signer | null;
  /** Whether the same bytes may have been sent by another call. */
  hasCopies?: boolean;
  patienceMs?: number;
  /** Is called before the bytes are sent again. */
  onRetry?: (problem: Problem) => void;
};

/** Sends a command once. Returns the reply, or throws a Problem. */
export async function post(gateway: Gateway, command: Bytes) {
  const headers = { 'Content-Type': 'application/octet-stream' };
  const reply = await answerOf<Api.Reply | null>(
    await gateway.request('commands', { method: 'POST', body: command, headers }),
  );
  // A proxy may answer with the status 200 and JSON of its own.
  if (reply?.code === 'ok') return reply;
  throw new Problem({ code: 'unreachable', detail: t('The server cannot be reached.') });
}

/** Sends a command once. After a refusal, finds out whether an earlier copy has taken effect. */
async function attempt(gateway: Gateway, command: Bytes, { signer, hasCopies }: Sending) {
  try {
    return await post(gateway, command);
  } catch (problem) {
    if (!(problem instanceof Problem)) throw problem;
    if (problem.code === 'expired')
      return (await import('./first_reply.ts')).firstReply(gateway, command, problem);
    if ((hasCopies || copied.has(command)) && problem.isProvisional)
      return (await import('./first_reply.ts')).withdraw(gateway, command, problem, signer);
    throw problem;
  }
}

/**
 * Returns the reply to an accepted command. Throws a Problem if it was refused. If that Problem is
 * temporary, the outcome is unknown.
 */
export function send(gateway: Gateway, command: Bytes, sending: Sending = {}): Promise<Api.Reply> {
  return patiently(
    () => attempt(gateway, command, sending),
    sending.patienceMs ?? PATIENCE_MS,
    (problem) => {
      copied.add(command);
      sending.onRetry?.(problem);
    },
  );
}
