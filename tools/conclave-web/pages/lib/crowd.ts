// Keeps a page from loading megabytes while thousands vote, or arrive at a meeting.
//
// Each ballot is an event. If these come too fast, the tab asks for a stream without them. At each
// heartbeat it then makes up one event for each poll and meeting that it has loaded. When the log
// grows slowly again, the tab returns to the whole stream.
import type { ClusterEvent } from './live.ts';

/** A poll or a meeting with more members than this has a crowd. */
const CROWD = 200;
/** The stream is too busy with more of their events in a minute. */
const EVENTS_MAX = 300;
const MINUTE_MS = 60_000;
/** It is quiet again with fewer log entries between two heartbeats, which are 15 s apart. */
const QUIET_ENTRIES = 15;

export const isOfCrowd = (event: ClusterEvent) =>
  (event.type === 'ballot.in' && Number(event.ballots) > CROWD) ||
  (event.type === 'meeting.attendance' && Number(event.present) > CROWD);

let counted = { since: 0, events: 0 };
/** Null while the stream is whole. `beat` is the log index of the last heartbeat. */
let thinned: { beat: number | null } | null = null;
/** The ids that the tab has asked about. The empty one reloads the lists of polls. */
const asked = { polls: new Set(['']), meetings: new Set<string>() };

/** Notes the poll or the meeting that a request asks about. */
export function noteRequest(path: string) {
  const [, list, id] = /^(\w+)\/([^/?]+)/.exec(path) ?? [];
  if (list === 'polls' || list === 'meetings') asked[list].add(decodeURIComponent(id));
}

/** Returns whether reloading is slowed down for a crowd. */
export const isCrowded = () => thinned !== null || Date.now() - counted.since < MINUTE_MS;

export const streamPath = () => (thinned ? 'events?except=ballot.in,meeting.attendance' : 'events');

/** Counts events. Returns true if `streamPath` has changed. */
export function noteEvents(events: ClusterEvent[]) {
  const many = events.filter(isOfCrowd);
  if (thinned || many.length === 0) return false;
  if (!isCrowded()) counted = { since: Date.now(), events: 0 };
  counted.events += many.length;
  if (counted.events > EVENTS_MAX) thinned = { beat: null };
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
  return true;
}

/**
 * Returns events that stand for those that the stream may have left out. The number of a poll's
 * ballots would not tell whether there were any, because members can change their ballots.
 */
export function standIns(): ClusterEvent[] {
  if (!thinned) return [];
  const many = String(CROWD + 1);
  const common = { index: '0', time: String(Date.now()), position: '0', member: '' };
  const ballot = { ...common, type: 'ballot.in', ballot: '1', ballots: many } as const;
  const arrival = { ...common, type: 'meeting.attendance', at: '0', left: false } as const;
  return [
    ...[...asked.polls].map((poll) => ({ ...ballot, poll })),
    ...[...asked.meetings].map((meeting) => ({ ...arrival, meeting, present: many })),
  ];
}
