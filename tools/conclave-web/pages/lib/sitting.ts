// Loads one occurrence of a meeting and its business, and keeps both up to date.
import type * as Api from 'conclave-client/answers.ts';
import { useEffect } from 'preact/hooks';
import { useAnswer, useLoaded, type Loading } from './answer.ts';
import { get } from './api.ts';
import type { ClusterEvent } from './live.ts';
import { readList } from './pages.ts';
import { useReader } from './reader.ts';

const DAY_MS = 86_400_000;
const CLOCK_MARGIN_MS = 1000;
const READ_MAX = 2000;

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
  const { arrival, at, until, floor } = loading.value ?? {};
  useReloadAt(loading, [arrival, at, until, floor?.vote_from, floor?.anybody_from].map(Number));
  return loading;
}

/** Returns whether members can already record their attendance. */
export const isOpen = ({ arrival }: Api.Sitting) =>
  arrival !== null && Number(arrival) <= Date.now();

export type Motion = { proposal: Api.Proposal; attached: Api.Proposal[] };

export type Business = {
  /** The motions that the meeting debates or votes on. */
  current: Motion[];
  /** The motions that need a second before the meeting can take them up. */
  unseconded: Api.Proposal[];
  /** The other open votes, such as an election or a quick question. */
  polls: Api.PollSummary[];
  /** The results since the meeting began, the latest first. */
  decisions: Api.Decision[];
  /** The track for a new motion. */
  track: string | undefined;
};

async function loadBusiness({ meeting: id, at }: Api.Sitting): Promise<Business> {
  const [business, underway, decided, open, { file }] = await Promise.all([
    readList('meetings/{id}/business', { id, at }, 'id', READ_MAX),
    readList('proposals', { underway: true }, 'id', READ_MAX),
    readList('decisions', { since: at }, 'id', READ_MAX),
    get('polls', { state: 'open', newest: true, limit: 20 }),
    get('constitution', { words: undefined }),
  ]);
  const tracks = Object.entries(file.tracks ?? {}).filter(([, { steps }]) =>
    steps.some((step) => step.meeting !== undefined),
  );
  const taken = new Set(business.items.map(({ proposal }) => proposal));
  const active = underway.items.filter(({ step }) => step?.state === 'active');
  const main = active.filter(({ attachment }) => !attachment);
  const isCurrent = ({ id: proposal, step }: Api.Proposal) =>
    step?.floor === id || (taken.has(proposal) && step?.kind !== 'review' && !step?.meeting);
  const rank = ({ step }: Api.Proposal) => ['discussion', 'vote'].indexOf(step?.kind ?? '');
  return {
    current: main
      .filter(isCurrent)
      .sort((a, b) => rank(b) - rank(a) || Number(a.number) - Number(b.number))
      .map((proposal) => ({
        proposal,
        attached: active.filter(({ attachment }) => attachment?.main === proposal.id),
      })),
    unseconded: main.filter(
      ({ step, track }) =>
        step?.kind === 'review' && step.number === '1' && tracks.some(([name]) => name === track),
    ),
    polls: open.items.filter((poll) => !business.items.some((item) => item.poll === poll.id)),
    decisions: decided.items.sort((a, b) => Number(b.index) - Number(a.index)),
    track: tracks.find(([, { categories, from }]) => categories && !from)?.[0],
  };
}

export const useBusiness = (sitting: Api.Sitting) =>
  useLoaded(
    `business ${sitting.meeting} ${sitting.at}`,
    () => loadBusiness(sitting),
    movesProposals,
  );
