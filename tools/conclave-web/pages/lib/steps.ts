// Describes in sentences what proposals wait for. docs/guides/TRACKS.md defines their steps.
import type { Answer as Proposal } from './api.ts';

/** The phases of all tracks, in their order. */
export const PHASES: [string, string][] = [
  ['review', 'In review'],
  ['revision', 'Returned to their authors'],
  ['discussion', 'In discussion'],
  ['poll', 'Waiting for a poll'],
  ['vote', 'Under vote'],
  ['work', 'Being carried out'],
  ['ended', 'Ended'],
];

/** The reasons why a proposal waits for a chair. */
const STUCK: Record<string, string> = {
  no_reviewers: 'there are fewer reviewers than must approve',
  objections: 'there are too many objections, and it cannot be revised now',
  no_poll: 'its vote could not be opened',
  no_quorum: 'too few members voted',
  cancelled: 'its vote was cancelled',
  late: 'this step is late',
};

export const STAGES: Record<
  string,
  { tone: '' | 'good' | 'bad' | 'warn' | 'accent'; name: string }
> = {
  submitted: { tone: 'accent', name: 'proposed' },
  revision: { tone: 'warn', name: 'being revised' },
  voting: { tone: 'accent', name: 'under vote' },
  accepted: { tone: 'good', name: 'accepted' },
  rejected: { tone: 'bad', name: 'rejected' },
  withdrawn: { tone: '', name: 'withdrawn' },
};

/** Returns a number with its noun: "1 task", "2 tasks". */
export const counted = (count: number | string, name: string) =>
  `${Number(count).toLocaleString('en')} ${name}${Number(count) === 1 ? '' : 's'}`;

/** Returns the name of a step, a rule or a track in words: "Technical review" for "technical-review". */
export const nameWords = (name: string) =>
  name.slice(0, 1).toUpperCase() + name.slice(1).replaceAll(/[-_]+/g, ' ');

/** Returns the reviewers in words: "a chair", "technical experts".
 * @param by a class or role */
export const reviewersOf = (by: string) =>
  by === 'chair'
    ? 'a chair'
    : by.startsWith('expert:')
      ? `${by.slice(7)} experts`
      : `members with the role ${by}`;

/** @returns one of PHASES */
export function phaseOf({ stage, step }: Proposal): string {
  if (stage === 'revision' || step?.state === 'returned') return 'revision';
  if (stage === 'rejected' || stage === 'withdrawn') return 'ended';
  if (step?.state === 'active') return step.kind;
  if (stage === 'voting') return 'vote';
  return stage === 'submitted' ? 'poll' : 'ended';
}

/** a review */
function reviewText({ by, approvals, needed, objections, allowed }: any) {
  const missing = Number(needed) - Number(approvals);
  const against =
    Number(objections) > 0 ? ` ${counted(objections, 'objection')}, ${allowed} allowed.` : '';
  return `${counted(missing, approvals === '0' ? 'approval' : 'more approval')} by ${reviewersOf(by)}.${against}`;
}

/** Returns what a proposal waits for, or '' if it waits for nothing. */
export function waitsFor(proposal: Proposal) {
  const { author, step } = proposal;
  const phase = phaseOf(proposal);
  if (phase === 'revision') return `A revision by ${author}.`;
  if (phase === 'ended') return '';
  if (step?.stuck) return `A chair, because ${STUCK[step.stuck] ?? step.stuck}.`;
  if (phase === 'poll') return 'A chair, who opens its poll.';
  if (phase === 'review') return reviewText(step);
  if (phase === 'discussion')
    return Number(step.concerns) > 0
      ? `Answers to ${counted(step.concerns, 'open concern')}.`
      : 'The end of the discussion.';
  if (phase === 'vote') return 'The votes of the members.';
  return Number(step.tasks) > 0
    ? `${counted(step.tasks, 'unfinished task')}.`
    : `A plan: ${author} adds the tasks.`;
}
