// Finds the ballots and closes of which this browser has a receipt, but which the log has lost.
import type * as Api from 'conclave-client/answers.ts';
import { belongsTo, claimedCluster, isInLog } from 'conclave-client/present_log.ts';
import { orNull } from 'conclave-client/problem.ts';
import { anchorOf } from './anchor.ts';
import { gateway, get } from './api.ts';
import { isVoting } from './phase.ts';
import type { Receipt } from './receipts.ts';

/**
 * `fate` is that of a lost ballot's poll. `reverted`: it is open, and an earlier ballot counts.
 * `gone`: the log lacks the poll too.
 */
export type Loss = { receipt: Receipt; fate?: 'open' | 'reverted' | 'over' | 'gone' };

/** Returns nothing if the member has voted again, on any device. */
async function lostBallot(receipt: Receipt): Promise<Loss[]> {
  const { poll: id, member, title, time } = receipt;
  const poll = await orNull(get('polls/{id}', { id }));
  const isOther = poll && Number(poll.opened_at) > Number(time) && poll.title !== title;
  if (!poll || isOther) return [{ receipt, fate: 'gone' }];
  const ballot = await orNull(get('polls/{poll}/ballots/{member}', { poll: id, member }));
  if (ballot && Number((ballot.revision ?? ballot).time) > Number(time)) return [];
  return [{ receipt, fate: !isVoting(poll) ? 'over' : ballot ? 'reverted' : 'open' }];
}

/** If one backup is restored twice, the second cluster does not know the id of the first. */
const isOfGroup = ({ text, time }: Receipt, hello: Api.HelloAnswer) =>
  belongsTo(text, hello) || Number(time) > Number(hello.restored?.lost_from ?? Infinity);

/**
 * `receipts` are those of one member, the newest first. A restore cuts off the end of a log, so a
 * quick search skips a cluster's receipts before a surviving one.
 */
export async function findLosses(receipts: Receipt[], isQuick: boolean) {
  const hello = await get('', {});
  const anchor = anchorOf(hello.cluster);
  const losses: Loss[] = [];
  const polls = new Set<string>();
  const intact = new Set<string>();
  for (const receipt of receipts.filter((each) => isOfGroup(each, hello))) {
    const { poll, title, outcomes, text } = receipt;
    const isReplaced = !outcomes && polls.has(`${poll} ${title}`);
    if (!outcomes) polls.add(`${poll} ${title}`);
    if (isReplaced || (isQuick && intact.has(claimedCluster(text)))) continue;
    if (await isInLog(gateway, hello.cluster, text, { anchor })) intact.add(claimedCluster(text));
    else losses.push(...(outcomes ? [{ receipt }] : await lostBallot(receipt)));
  }
  return losses;
}
