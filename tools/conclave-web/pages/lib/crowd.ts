// Keeps a page from loading megabytes while thousands vote, or arrive at a meeting.
//
// Each ballot is an event. If these come too fast, the tab asks for a stream without them. At each
// heartbeat it then makes up one event for each poll that has new ballots, and for each busy
// meeting. When the log grows slowly again, the tab returns to the whole stream.
import { get } from './api.ts';
import type { ClusterEvent } from './live.ts';

/** A poll or a meeting with more members than this has a crowd. */
const CROWD = 200;
/** The stream is too busy with more of their events in a minute. */
const EVENTS_MOST = 300;
const MINUTE_MS = 60_000;
/** It is quiet again with fewer log entries between two heartbeats, which are 15 s apart. */
const QUIET_ENTRIES = 15;

export const isOfCrowd = (event: ClusterEvent) =>
  (event.type === 'ballot.in' && Number(event.ballots) > CROWD) ||
  (event.type === 'meeting.attendance' && Number(event.present) > CROWD);

let counted = { since: 0, events: 0 };
/** Null while the stream is whole. `beat` is the log index of the last heartbeat. */
let thinned: { beat: number | null; ballots: Map<string, string> } | null = null;
/** The latest arrival at each meeting that has a crowd. */
const arrivals = new Map<string, ClusterEvent>();

/** Returns whether reloading is slowed down for a crowd. */
export const isCrowded = () => thinned !== null || Date.now() - counted.since < MINUTE_MS;

export const streamPath = () => (thinned ? 'events?except=ballot.in,meeting.attendance' : 'events');

/** Counts events. Returns true if `streamPath` has changed. */
export function noteEvents(events: ClusterEvent[]) {
  const many = events.filter(isOfCrowd);
  if (thinned || many.length === 0) return false;
  if (!isCrowded()) counted = { since: Date.now(), events: 0 };
  counted.events += many.length;
  for (const event of many) if (event.meeting) arrivals.set(event.meeting, event);
  if (counted.events > EVENTS_MOST) thinned = { beat: null, ballots: new Map() };
  return thinned !== null;
}

/** Notes the log index of a heartbeat. Returns true if `streamPath` has changed. */
export function noteHeartbeat(index: number) {
  if (!thinned) return false;
  if (thinned.beat === null || index - thinned.beat >= QUIET_ENTRIES) {
    thinned.beat = index;
    return false;
  }
  thinned = null;
  counted = { since: 0, events: 0 };
  arrivals.clear();
  return true;
}

/** Returns events that stand for those that the stream has left out since the last call. */
export async function standIns(): Promise<ClusterEvent[]> {
  if (!thinned) return [];
  const known = thinned.ballots;
  const { index, items } = await get('polls', { state: 'open', words: undefined });
  const changed = items.filter(({ id, ballots }) => known.get(id) !== ballots);
  for (const { id, ballots } of changed) known.set(id, ballots);
  const common = { index, time: String(Date.now()), position: '0', member: '', ballot: '1' };
  return [
    ...changed.map(({ id: poll, ballots }) => ({
      ...common,
      type: 'ballot.in' as const,
      poll,
      ballots,
    })),
    ...arrivals.values(),
  ];
}
