// Makes a ballot name the one that it replaces, so that it can never replace a newer one
// (docs/reference/SEMANTICS.md, "Revotes").
import type { Bytes } from './bytes.ts';
import type { Gateway } from './gateway.ts';
import { Problem } from './problem.ts';
import { copied } from './second_copy.ts';
import { prepareOrRecall } from './sign.ts';

const FIRST_VERSION = 8;
/** How often a door signs a ballot anew. */
export const RENEWALS_MAX = 3;

/** Returns true if ballots may have `replaces`. A cluster can reach that version at any time. */
export async function knowsReplaces(gateway: Gateway) {
  if (Number(gateway.known?.rules) >= FIRST_VERSION) return true;
  return (await prepareOrRecall(gateway)).rules >= FIRST_VERSION;
}

/** Returns true if a ballot was refused because another one of the member counts by now. */
export const isOutdated = (problem: unknown): problem is Problem =>
  problem instanceof Problem &&
  (problem.code === 'ballot_outdated' || problem.reply?.reason === 'ballot_number');

/**
 * Returns true if another ballot has just overtaken this one, so it may be signed anew. A ballot
 * that needed a second try may be older than the member's latest choice, so its refusal stands.
 */
export const isOvertaken = (problem: unknown, command: Bytes): problem is Problem =>
  isOutdated(problem) && !copied.has(command);
