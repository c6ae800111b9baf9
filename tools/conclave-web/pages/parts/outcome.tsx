// A decision in one line, for Home and for the agenda of a meeting.
import type * as Api from 'conclave-client/answers.ts';
import { pathOf } from '../lib/api.ts';
import { locale, t, tx } from '../lib/language.tsx';
import { seatedOf } from '../lib/options.ts';
import { votesOn } from '../lib/tally.ts';
import { tallyTone } from '../lib/tone.ts';
import { capital } from '../lib/words.ts';
import { Amends } from './amends.tsx';
import { Glyph } from './icon.tsx';
import { Item } from './parts.tsx';

export const decisionPage = ({ poll, question }: Api.Decision) =>
  `/${pathOf('decisions', poll, question)}`;

/** Returns the titles of the winning options. */
const winnersOf = (tally: Api.Tally) =>
  (seatedOf(tally) ?? tally.result?.winners ?? []).map(
    (winner) => tally.options?.find(({ id }) => id === winner)?.title ?? winner,
  );

/** Returns the outcome and the count in a few words: "Adopted, 31 to 8". */
export function outcomeText({ outcome, tally, straw, words }: Api.Decision) {
  if (tally.unenacted) return words?.outcome ?? outcome;
  const winners = winnersOf(tally);
  if (winners.length > 0)
    return t('Chosen: {winners}', { winners: new Intl.ListFormat(locale).format(winners) });
  const { yes, no } = votesOn(tally);
  const count = { yes: yes.weight, no: no.weight };
  const isCounted = tally.method === 'yesno' && yes.weight + no.weight > 0;
  if (isCounted && straw) return t('Straw poll, {yes} to {no}', count);
  if (isCounted && outcome === 'passed') return t('Adopted, {yes} to {no}', count);
  const reason = tally.conditions && tally.words?.reason;
  if (outcome === 'failed' && reason && yes.weight > no.weight)
    return t('Not adopted. {reason}', { reason });
  if (isCounted && outcome === 'failed') return t('Not adopted, {yes} to {no}', count);
  return capital(words?.outcome ?? outcome);
}

/** Like `outcomeText`, but the title of each winner keeps its own direction. */
export function outcomeOf(decision: Api.Decision) {
  const winners = winnersOf(decision.tally);
  if (winners.length === 0 || decision.tally.unenacted) return outcomeText(decision);
  const parts = new Intl.ListFormat(locale).formatToParts(winners);
  return tx('Chosen: {winners}', {
    winners: parts.map(({ type, value }) => (type === 'element' ? <bdi>{value}</bdi> : value)),
  });
}

export const DecisionItem = ({ decision }: { decision: Api.Decision }) => (
  <Item
    lead={
      <Glyph
        name={
          decision.outcome === 'passed' && decision.tally.unenacted?.waits !== false
            ? 'check'
            : 'cross'
        }
        tone={tallyTone(decision.tally)}
      />
    }
    href={decisionPage(decision)}
    title={decision.tally.title}
  >
    <Amends tally={decision.tally} />
    {outcomeOf(decision)}
  </Item>
);
