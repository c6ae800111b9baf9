// The colours of badges and notes.
import type * as Api from 'conclave-client/answers.ts';

/** The name of a class in style.css. '' is neutral. */
export type Tone = '' | 'good' | 'bad' | 'warn' | 'accent';

const OUTCOME_TONES: Record<string, Tone> = {
  passed: 'good',
  failed: 'bad',
  no_quorum: 'warn',
  rejected_by_veto: 'bad',
  to_revision: 'warn',
  experts_missing: 'warn',
  tied: 'warn',
  not_opened: 'warn',
};

export const outcomeTone = (outcome: string): Tone => OUTCOME_TONES[outcome] ?? '';

export const tallyTone = (tally: Api.Tally): Tone =>
  tally.unenacted ? 'warn' : outcomeTone(tally.verdict.outcome);

/** Returns the tone for the answer `a` of a ballot. Only yes and no have a colour. */
export const answerTone = (a: unknown): Tone => (a === 'yes' ? 'good' : a === 'no' ? 'bad' : '');
