// Asks the gateway for the effects that a proposal will have, before its author signs it.
import type * as Api from 'conclave-client/answers.ts';
import { encode } from 'conclave-client/msgpack.ts';
import { problemOf } from 'conclave-client/problem.ts';
import type { Command } from 'conclave-client/sign.ts';
import { request } from './api.ts';
import { language } from './language.tsx';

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
