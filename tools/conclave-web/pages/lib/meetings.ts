// Finds the meetings that are running or coming.
import type * as Api from 'conclave-client/answers.ts';
import { get } from './api.ts';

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

/** Returns up to `limit` meetings that are running or will begin, the soonest first. */
export async function loadComing(limit: number): Promise<Dated[]> {
  const { items } = await get('meetings', { coming: true, limit });
  const all = items.map(async (meeting) => ({ meeting, at: await nextTimeOf(meeting) }));
  return (await Promise.all(all)).filter(({ at }) => at > 0).sort((a, b) => a.at - b.at);
}
