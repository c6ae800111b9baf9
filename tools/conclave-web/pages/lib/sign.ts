// Signs commands with this browser's key, and submits them.
import type { Bytes } from 'conclave-client/bytes.ts';
import { Problem } from 'conclave-client/problem.ts';
import { send, type Sending } from 'conclave-client/send.ts';
import { sign as signAs } from 'conclave-client/sign.ts';
import { gateway } from './api.ts';
import { identity, type Identity } from './keys.ts';
import { t } from './language.tsx';

const notSignedIn = () => new Problem({ code: 'key_locked', detail: t('You’re not signed in.') });

/**
 * Signs a command with `other`, or else with this browser's key. The same bytes may be sent again:
 * they take effect once.
 */
export async function sign(kind: string, body: object, other?: Pick<Identity, 'member' | 'key'>) {
  const signer = other ?? (await identity());
  if (!signer) throw notSignedIn();
  return signAs(gateway, signer, kind, body);
}

/** Signs what this member has entered, unless somebody else has signed in meanwhile. */
export async function signFor(member: string, kind: string, body: object) {
  const signer = await identity();
  if (signer?.member !== member) throw notSignedIn();
  return sign(kind, body, signer);
}

/** Sends a signed command until the cluster has decided it. Returns the reply, or throws. */
export const submitSigned = async (command: Bytes, sending: Sending = {}) =>
  send(gateway, command, { signer: await identity(), ...sending });
