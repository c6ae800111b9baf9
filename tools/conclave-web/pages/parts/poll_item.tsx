// A poll in a list.
import type * as Api from 'conclave-client/answers.ts';
import { pathOf } from '../lib/api.ts';
import { t, tx } from '../lib/language.tsx';
import { isOpening, isSecondRound } from '../lib/phase.ts';
import { longDate, Time } from '../lib/time.tsx';
import { tallyTone } from '../lib/tone.ts';
import { Glyph } from './icon.tsx';
import { NOTED, Notes, TallyNotes, WouldAmend } from './notes.tsx';
import { Badge, Item } from './parts.tsx';

/** The fields of a poll that a list shows. */
export const LISTED = [
  'id',
  'title',
  'state',
  'closes_at',
  'closed_at',
  'voted',
  'roll',
  'straw',
  'hidden',
  ...NOTED,
] as const;
export type ListedPoll = Pick<Api.PollSummary, (typeof LISTED)[number]>;

function Own({ state }: { state: string }) {
  if (state === 'missing') return <Badge tone="warn">{t('Needs your vote')}</Badge>;
  return state === 'voted' ? <Badge tone="good">{t('You voted')}</Badge> : null;
}

const kindOf = (poll: ListedPoll) =>
  poll.hidden?.mode === 'secret'
    ? t('Secret##a vote')
    : poll.state === 'open' && isSecondRound(poll)
      ? t('Second round')
      : t('Sealed##a vote');

function Outcomes({ decisions }: { decisions: Api.Decision[] }) {
  const count = decisions.filter(({ outcome }) => outcome === 'passed').length;
  if (decisions.length > 1)
    return (
      <Badge tone={count > 0 ? 'good' : ''}>
        {t('{count} of {of} passed', { count, of: decisions.length })}
      </Badge>
    );
  return decisions.map(({ tally, words }) => (
    <Badge tone={tallyTone(tally)}>{words?.outcome}</Badge>
  ));
}

/**
 * Shows a poll in a list. `own` is the member's state in an open poll: "missing", "voted" or
 * "none".
 */
export const PollItem = ({
  poll,
  own = 'none',
  decisions = [],
}: {
  poll: ListedPoll;
  own?: string;
  decisions?: Api.Decision[];
}) => (
  <Item
    lead={<Glyph name="vote" tone={poll.state === 'open' ? 'good' : ''} />}
    href={`/${pathOf('polls', poll.id)}`}
    title={poll.title}
    end={poll.state === 'open' ? <Own state={own} /> : <Outcomes decisions={decisions} />}
  >
    {poll.state === 'open' && <WouldAmend on={`poll/${poll.id}`} />}
    {decisions.length > 0 ? <TallyNotes tally={decisions[0].tally} /> : <Notes of={poll} />}
    {poll.straw && `${t('Straw poll')} · `}
    {poll.hidden && `${kindOf(poll)} · `}
    {isOpening(poll)
      ? t('Being counted')
      : poll.closed_at === null
        ? tx('Closes {time}', { time: <Time at={poll.closes_at} /> })
        : longDate(Number(poll.closed_at))}
    {' · '}
    {t('{count} of {of} voted', { count: Number(poll.voted), of: Number(poll.roll.heads) })}
  </Item>
);
