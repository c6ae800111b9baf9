// The stages and phases of proposals. docs/guides/TRACKS.md defines their steps.
import type * as Api from 'conclave-client/answers.ts';
import { language, t } from './language.tsx';
import type { Tone } from './tone.ts';
import { capital, message } from './words.ts';

/** The most bytes of a proposal's title (LIMIT_TITLE_BYTES). */
export const TITLE_MAX = 256;

/** Returns a category as the track spells it, if the track lists it. The cluster ignores case. */
export const listedCategory = ({ track }: Api.Track, category: string) =>
  track.categories.find((name) => name.toLowerCase() === category.trim().toLowerCase());

/** Returns the phases of all tracks with their titles, the most urgent first. */
export const phases = (): [string, string][] => [
  ['vote', t('Under vote')],
  ['poll', t('Waiting for a vote')],
  ['discussion', t('In discussion')],
  ['review', t('In review')],
  ['revision', t('Returned to their authors')],
  ['enact', t('Waiting to be enacted')],
  ['work', t('Being carried out')],
  ['postponed', t('Postponed')],
  ['ended', t('Ended')],
];

/** Returns whether attached proposals of this kind put a member on the ballot of an election. */
export const isCandidacy = ({ kind }: Api.Attaches) =>
  kind === 'nomination' || kind === 'candidacy';

/** Returns the badge of a proposal. Its stage stays `voting` until it is enacted. */
export function stageOf({ stage, step, attachment }: Api.Proposal): { tone: Tone; name: string } {
  const isCandidate = attachment && isCandidacy(attachment);
  if (isCandidate && stage === 'submitted') return { tone: 'accent', name: t('Nominated') };
  if (isCandidate && stage === 'accepted') return { tone: 'good', name: t('Elected') };
  if (isCandidate && stage === 'rejected') return { tone: '', name: t('Not elected') };
  if (step?.state === 'postponed') return { tone: '', name: t('Postponed') };
  if (step?.state === 'active' && step.kind === 'enact' && !step.option)
    return { tone: 'accent', name: t('To be enacted') };
  const stages: Record<typeof stage, { tone: Tone; name: string }> = {
    submitted: { tone: 'accent', name: t('Proposed') },
    revision: { tone: 'warn', name: t('Being revised') },
    voting: { tone: 'accent', name: t('Under vote') },
    accepted: { tone: 'good', name: t('Adopted') },
    rejected: { tone: 'bad', name: t('Rejected') },
    withdrawn: { tone: '', name: t('Withdrawn') },
  };
  return stages[stage];
}

/** Returns true if a chair opens the poll of a proposal. On a track, the cluster opens it. */
export const awaitsPoll = ({ stage, track }: Pick<Api.Proposal, 'stage' | 'track'>) =>
  track === 'direct' && (stage === 'submitted' || stage === 'revision');

const plainWords = (name: string) => capital(name.replaceAll(/[-_]+/g, ' '));

/**
 * Returns the name of a step, a rule or a track in words: "Technical review" for
 * "technical-review". The names of Conclave's own rules and templates are translated.
 */
export const nameWords = (name: string): string =>
  name.startsWith('expert:')
    ? t('Experts: {field}', { field: message(`builtin.name.${name.slice(7)}`) ?? name.slice(7) })
    : capital(message(`builtin.name.${name}`) ?? plainWords(name));

/** Returns the name of the step that a proposal is in. A runoff repeats the step of its vote. */
export const stepWords = ({ name, runoff }: Api.Step) => (runoff ? t('Runoff') : nameWords(name));

/** Returns the title of a part of the rules, or else its name. Translates the templates' titles. */
export function titleWords(name: string, title = '') {
  const isBuiltIn = title === plainWords(name);
  if (language === 'en' || title === '') return title || nameWords(name);
  const key = title.toLowerCase().replaceAll(/[ :]+/g, '-');
  return message(`builtin.title.${key}`) ?? (isBuiltIn ? nameWords(name) : title);
}

/** Says how many proxies one member can carry. */
export const capWords = (count: number) =>
  t(
    {
      one: 'One member can carry at most {count} proxy.',
      other: 'One member can carry at most {count} proxies.',
    },
    { count },
  );

/** Returns the phase of a proposal, which is one of `phases`. */
export function phaseOf({ stage, step }: Api.Proposal): string {
  if (stage === 'revision' || step?.state === 'returned') return 'revision';
  if (stage === 'rejected' || stage === 'withdrawn') return 'ended';
  if (step?.state === 'postponed') return 'postponed';
  // An option waits in the step `enact` for the vote on its main proposal.
  if (step?.state === 'active') return step.kind === 'enact' && step.option ? 'poll' : step.kind;
  if (stage === 'voting') return 'vote';
  return stage === 'submitted' ? 'poll' : 'ended';
}
