// Finds the meetings that are running or coming.
import type * as Api from 'conclave-client/answers.ts';
import { get } from './api.ts';

const COMING_MAX = 100;

/** How many occurrences are searched for one that is not cancelled. */
const OCCURRENCES_MAX = 5;

/** A meeting, and when one of its occurrences begins. */
export type Dated = { meeting: Api.Meeting; at: number };

/** Returns when a meeting is next, or 0. Its `next` stays until the planned end, even if closed. */
async function nextTimeOf({ id, next }: Api.Meeting) {
  const at = Number(next);
  if (at > Date.now()) return at;
  const sitting = await get('meetings/{id}/sitting', { id, at }).catch(() => null);
  if (!sitting?.closed) return at;
  const { items } = await get('meetings/{id}/occurrences', { id, limit: OCCURRENCES_MAX });
  return Number(items.find((each) => each.status !== 'cancelled' && Number(each.at) > at)?.at ?? 0);
}

/** Returns whether a meeting is one of all members, or of a group that this member is in. */
export const isInvitedTo = ({ group }: Api.Meeting, member?: Api.MemberGetAnswer) =>
  !group ||
  group === 'members' ||
  !member ||
  (member.groups ?? [...member.roles, ...member.classes]).includes(group);

/** Returns those of the meetings that are running or will begin, the soonest first. */
export async function withNextTimes(meetings: Api.Meeting[]): Promise<Dated[]> {
  const all = meetings.map(async (meeting) => ({ meeting, at: await nextTimeOf(meeting) }));
  return (await Promise.all(all)).filter(({ at }) => at > 0).sort((a, b) => a.at - b.at);
}

export const loadComing = async () =>
  withNextTimes((await get('meetings', { coming: true, limit: COMING_MAX })).items);
