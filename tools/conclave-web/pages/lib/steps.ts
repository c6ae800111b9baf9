// The stages and phases of proposals. docs/guides/TRACKS.md defines their steps.
import type * as Api from './answers.d.ts';
import type { Tone } from './tone.ts';

/** Returns a category as the track spells it, if the track lists it. The cluster ignores case. */
export const listedCategory = ({ track }: Api.Track, category: string) =>
  track.categories.find((name) => name.toLowerCase() === category.trim().toLowerCase());

/** The phases of all tracks, in their order. */
export const PHASES: [string, string][] = [
  ['review', 'In review'],
  ['revision', 'Returned to their authors'],
  ['discussion', 'In discussion'],
  ['poll', 'Waiting for a poll'],
  ['vote', 'Under vote'],
  ['enact', 'Waiting to be enacted'],
  ['work', 'Being carried out'],
  ['ended', 'Ended'],
];

const STAGES: Record<string, { tone: Tone; name: string }> = {
  submitted: { tone: 'accent', name: 'proposed' },
  revision: { tone: 'warn', name: 'being revised' },
  voting: { tone: 'accent', name: 'under vote' },
  accepted: { tone: 'good', name: 'accepted' },
  rejected: { tone: 'bad', name: 'rejected' },
  withdrawn: { tone: '', name: 'withdrawn' },
};

/** Returns the badge of a proposal. Its stage stays `voting` until it is enacted. */
export const stageOf = ({ stage, step }: Api.Proposal): { tone: Tone; name: string } =>
  stage === 'voting' && step?.kind === 'enact'
    ? { tone: 'accent', name: 'to be enacted' }
    : STAGES[stage];

/**
 * Returns the name of a step, a rule or a track in words: "Technical review" for
 * "technical-review".
 */
export const nameWords = (name: string) =>
  name.slice(0, 1).toUpperCase() + name.slice(1).replaceAll(/[-_]+/g, ' ');

/** Returns the phase of a proposal, which is one of PHASES. */
export function phaseOf({ stage, step }: Api.Proposal): string {
  if (stage === 'revision' || step?.state === 'returned') return 'revision';
  if (stage === 'rejected' || stage === 'withdrawn') return 'ended';
  if (step?.state === 'active') return step.kind;
  if (stage === 'voting') return 'vote';
  return stage === 'submitted' ? 'poll' : 'ended';
}
