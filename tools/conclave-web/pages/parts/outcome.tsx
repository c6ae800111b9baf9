// A decision in one line, for Home and for the agenda of a meeting.
import type * as Api from 'conclave-client/answers.ts';
import type { ComponentChildren } from 'preact';
import { pathOf } from '../lib/api.ts';
import { locale, t, tx } from '../lib/language.tsx';
import { tallyTone } from '../lib/tone.ts';
import { Glyph } from './icon.tsx';
import { TallyNotes } from './notes.tsx';
import { Item } from './parts.tsx';
import { Quoting } from './quoting.tsx';

export const decisionPage = ({ poll, question }: Api.Decision) =>
  `/${pathOf('decisions', poll, question)}`;

/** Returns the result in a few words. The name of each winner keeps its own direction. */
export function outcomeOf({ tally }: Api.Decision) {
  const { words, unenacted, election } = tally;
  const endsRunoff =
    !tally.to_runoff && Number(election?.seated.length) > Number(words?.chosen?.length);
  if (!words?.chosen || unenacted || endsRunoff) return <Quoting text={words?.summary} />;
  const parts = new Intl.ListFormat(locale).formatToParts(words.chosen);
  return tx('Chosen: {winners}', {
    winners: parts.map(({ type, value }) => (type === 'element' ? <bdi>{value}</bdi> : value)),
  });
}

type ItemProps = { decision: Api.Decision; children?: ComponentChildren };

export const DecisionItem = ({ decision, children }: ItemProps) => (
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
    <TallyNotes tally={decision.tally} />
    {decision.straw && decision.tally.method !== 'yesno' && `${t('Straw poll')} · `}
    {outcomeOf(decision)}
    {children}
  </Item>
);
