// Asks the gateway for the effects that a proposal will have, before its author signs it.
import { encode } from '@msgpack/msgpack';
import type * as Api from './answers.d.ts';
import { problemOf, request } from './api.ts';
import { language } from './language.tsx';
import type { Command } from './sign.ts';

export type ProposalCommand = Command<'proposal.submit'> | Command<'proposal.revise'>;

/** Returns a line for each effect, including those that the track fixes. */
export async function preview(author: string, { kind, body }: ProposalCommand) {
  const response = await request(`preview?${new URLSearchParams({ author, kind, language })}`, {
    method: 'POST',
    body: new Uint8Array(encode(body, { ignoreUndefined: true })),
    headers: { 'Content-Type': 'application/octet-stream' },
  });
  if (!response.ok) throw await problemOf(response);
  const answer = (await response.json()) as Api.Preview;
  return answer.effects;
}
