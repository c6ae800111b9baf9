// Loads one occurrence of a meeting and its business, and keeps both up to date.
import type * as Api from 'conclave-client/answers.ts';
import { useEffect } from 'preact/hooks';
import { useAnswer, useLoaded, type Loading } from './answer.ts';
import { get } from './api.ts';
import type { ClusterEvent } from './live.ts';
import { own } from './own.ts';
import { readList } from './pages.ts';
import { useReader } from './reader.ts';

const DAY_MS = 86_400_000;
const CLOCK_MARGIN_MS = 1000;
const READ_MAX = 2000;

/** How long a meeting's page shows the results after its end. */
export const RESULTS_STAY_MS = 6 * 3_600_000;

const movesProposals = ({ type }: ClusterEvent) =>
  /^(proposal\.|poll\.|decision\.|meeting\.floor)/.test(type);

/** Reloads an answer at the next of these times, because no event announces them. */
export function useReloadAt(loading: Loading<unknown>, times: number[]) {
  useEffect(() => {
    const waits = times.map((time) => time - Date.now() + CLOCK_MARGIN_MS).filter((ms) => ms > 0);
    if (waits.length === 0) return undefined;
    const timer = setTimeout(loading.reload, Math.min(...waits, DAY_MS));
    return () => clearTimeout(timer);
  }, [loading.value]);
}

/** Returns the current occurrence of a meeting, or else the last one. */
export function useSitting(id: string | null) {
  const reader = useReader();
  const loading = useAnswer(
    id === null ? null : 'meetings/{id}/sitting',
    { id: id ?? '', member: reader.id, words: true },
    (event) => event.meeting === id || movesProposals(event),
  );
  const { arrival, at, until, overtime_until: overtime, floor } = loading.value ?? {};
  const times = [arrival, at, until, overtime, floor?.vote_from, floor?.anybody_from];
  useReloadAt(loading, times.map(Number));
  return loading;
}

/** Returns whether members can already record their attendance. */
export const isOpen = ({ arrival }: Api.Sitting) =>
  arrival !== null && Number(arrival) <= Date.now();

/** Returns whether the meeting runs, or is still finishing its last item. */
export const isInSession = ({ state, floor, overtime_until: overtime }: Api.Sitting) =>
  state === 'running' || floor !== undefined || overtime !== undefined;

/** Returns a vote of a meeting. Arrivals change how many of its ballots are missing. */
export function useRoomPoll(id: string) {
  return useAnswer(
    'polls/{id}',
    { id, words: undefined },
    (event) => event.poll === id || event.type === 'meeting.attendance',
  );
}

export type Motion = { proposal: Api.Proposal; attached: Api.Proposal[] };

export type Business = {
  /** The motions that the meeting debates or votes on. */
  current: Motion[];
  /** The motions that need a second before the meeting can take them up. */
  unseconded: Api.Proposal[];
  /** The seconded motions whose notice is still running. */
  unnoticed: Motion[];
  /** The other open votes, such as a postal election or a quick question. */
  polls: Api.PollSummary[];
  /** The results since the meeting began, the latest first. */
  decisions: Api.Decision[];
  /** The track for a new motion. */
  track: string | undefined;
};

/**
 * Returns the results of an occurrence's business, and of the straw polls that opened in it, the
 * latest first. Other votes only happened to end meanwhile.
 */
async function loadDecisions(since: string, business: Api.Business[]) {
  const [decisions, ended] = await Promise.all([
    readList('decisions', { since }, 'id', READ_MAX),
    readList('polls', { since, recent: true }, 'id', READ_MAX),
  ]);
  const asked = ended.items.filter(
    ({ straw, opened_at: at }) => straw && Number(at) >= Number(since),
  );
  const polls = new Set([...business.map(({ poll }) => poll), ...asked.map(({ id }) => id)]);
  return decisions.items
    .filter(({ poll }) => polls.has(poll))
    .sort((a, b) => Number(b.index) - Number(a.index));
}

const readBusiness = (id: string, at: string) =>
  readList('meetings/{id}/business', { id, at }, 'id', READ_MAX);

async function loadBusiness({ meeting: id, at }: Api.Sitting): Promise<Business> {
  const reading = readBusiness(id, at);
  const [business, underway, decisions, open, { file }] = await Promise.all([
    reading,
    readList('proposals', { underway: true }, 'id', READ_MAX),
    reading.then(({ items }) => loadDecisions(at, items)),
    get('polls', { state: 'open', newest: true, limit: 20 }),
    get('constitution', { words: undefined }),
  ]);
  const tracks = Object.entries(file.tracks ?? {}).filter(([, { steps }]) =>
    steps.some((step) => step.meeting !== undefined),
  );
  const taken = new Set(business.items.map(({ proposal }) => proposal));
  const active = underway.items.filter(({ step }) => step?.state === 'active');
  const main = active.filter(({ attachment }) => !attachment);
  const ruleOf = ({ track, step }: Api.Proposal) =>
    own(file.tracks, track)?.steps.find(({ name }) => name === step?.name);
  const isCurrent = (proposal: Api.Proposal) => {
    const { step } = proposal;
    if (step?.floor === id) return true;
    // An item may have left the room for another step, such as a postal vote.
    const rule = ruleOf(proposal);
    if (rule && !rule.meeting) return false;
    return taken.has(proposal.id) && step?.kind !== 'review' && !step?.meeting;
  };
  const current = active.filter(isCurrent);
  const withAttached = (proposal: Api.Proposal) => ({
    proposal,
    attached: underway.items
      .filter(({ step }) => step?.state === 'active' || step?.state === 'returned')
      .filter(({ attachment }) => attachment?.main === proposal.id)
      .sort((a, b) => Number(a.number) - Number(b.number)),
  });
  const rank = ({ step }: Api.Proposal) => ['discussion', 'vote'].indexOf(step?.kind ?? '');
  return {
    // A motion of urgency is an item of its own, because its main proposal is not in the room yet.
    current: current
      .filter(({ attachment }) => !current.some((each) => each.id === attachment?.main))
      .sort((a, b) => rank(b) - rank(a) || Number(a.number) - Number(b.number))
      .map(withAttached),
    unnoticed: main
      .filter(({ track }) => tracks.some(([name]) => name === track))
      .filter((proposal) => ruleOf(proposal)?.notice)
      .map(withAttached),
    unseconded: main.filter(
      ({ step, track }) =>
        step?.kind === 'review' && step.number === '1' && tracks.some(([name]) => name === track),
    ),
    polls: open.items.filter((poll) => !business.items.some((item) => item.poll === poll.id)),
    decisions,
    track: tracks.find(([, { categories, from }]) => categories && !from)?.[0],
  };
}

export const useBusiness = (sitting: Api.Sitting) =>
  useLoaded(
    `business ${sitting.meeting} ${sitting.at}`,
    () => loadBusiness(sitting),
    movesProposals,
  );

/**
 * Returns the results of a meeting that has just ended, the latest first. By then its sitting is
 * the next one, but the room still wants to read the result of the last item.
 */
export function useLastResults(meeting?: Api.Meeting) {
  const began = Number(meeting?.previous ?? (meeting?.next ? 0 : meeting?.at));
  const ended = began + Number(meeting?.for_ms);
  const isRecent = ended <= Date.now() && Date.now() < ended + RESULTS_STAY_MS;
  const [id, at] = [meeting?.id ?? '', String(began)];
  const load = async () => loadDecisions(at, (await readBusiness(id, at)).items);
  return useLoaded(isRecent ? `results ${id} ${at}` : null, load, movesProposals).value ?? [];
}
