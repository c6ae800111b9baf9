// The head of a decision: what we decided or whom we elected, the date, and a picture of the count.
import type * as Api from 'conclave-client/answers.ts';
import { useAnswer } from '../lib/answer.ts';
import { locale, t, tx } from '../lib/language.tsx';
import {
  faceOf,
  hasOptions,
  isElection,
  seatedOf,
  titleOf,
  type OptionTally,
} from '../lib/options.ts';
import { averageOf, isAdopted } from '../lib/tally.ts';
import { fullTime, longDate } from '../lib/time.tsx';
import { Icon } from './icon.tsx';
import { Imported, TallyNotes } from './notes.tsx';
import { Face, Name } from './person.tsx';
import { Quoting } from './quoting.tsx';
import { VoteKey, VoteSeats } from './seats.tsx';

function outcomeWords(tally: Api.Tally, date: string) {
  const { straw, verdict, options } = tally;
  if (verdict.outcome === 'cancelled') return t('Cancelled on {date}', { date });
  if (straw) return t('Straw poll of {date}', { date });
  if (tally.to_runoff && verdict.outcome === 'passed')
    return t('Elected before the runoff, on {date}', { date });
  if (tally.unenacted) return `${tally.words?.outcome ?? ''} · ${date}`;
  if (verdict.outcome === 'passed' || seatedOf(tally)) return t('We decided on {date}', { date });
  return options || ['no_quorum', 'tied', 'not_opened'].includes(verdict.outcome)
    ? t('Nothing was decided on {date}', { date })
    : t('Not adopted on {date}', { date });
}

const Winners = ({ tally }: { tally: OptionTally }) => (
  <ul class={isElection(tally) ? 'winners' : 'winners chosen'} aria-label={t('Winners')}>
    {(seatedOf(tally) ?? tally.result.winners).map((id) => (
      <li>
        {isElection(tally) && <Face id={faceOf(tally, id)} name={titleOf(tally, id)} size="l" />}
        <bdi>{titleOf(tally, id)}</bdi>
      </li>
    ))}
  </ul>
);

function Picture({ tally }: { tally: Api.Tally }) {
  if (hasOptions(tally))
    return (seatedOf(tally) ?? tally.result.winners).length > 0 && <Winners tally={tally} />;
  if (tally.method !== 'score')
    return (
      <>
        <VoteSeats tally={tally} />
        <VoteKey tally={tally} />
      </>
    );
  const average = averageOf(tally);
  const score = <b>{average?.toLocaleString(locale)}</b>;
  return (
    average !== null && (
      <p class="average">{tx('{score} of {max}', { score, max: Number(tally.rule.max) })}</p>
    )
  );
}

/** Returns the reason for the outcome, as far as the picture does not show it. */
function summaryOf(tally: Api.Tally) {
  if (tally.method === 'yesno' && isAdopted(tally)) return undefined;
  const isPlain =
    tally.method === 'stv' &&
    isAdopted(tally) &&
    tally.result?.winners.length === Number(tally.seats) &&
    !seatedOf(tally) &&
    !tally.tiebreaks?.length;
  return isPlain
    ? (tally.words?.electorate ??
        t('{count} of {of} answered.', {
          count: Number(tally.answers),
          of: Number(tally.roll.heads),
        }))
    : tally.words?.reason;
}

type Props = { tally: Api.Tally; time: string; title: string; decision?: Api.Decision };

/** `title` is the heading. The question stands below it if it differs. */
export function Decided({ tally, time, title, decision }: Props) {
  const { outcome } = tally.verdict;
  const summary = summaryOf(tally);
  const date = longDate(Number(time));
  return (
    <header class={isAdopted(tally) ? 'decided deep' : 'decided undecided'}>
      <p class="eyebrow">
        {isAdopted(tally) && <Icon name="check" />}
        {decision?.imported
          ? `${tally.words?.outcome ?? ''} · ${t('Imported on {date}', { date })}`
          : outcomeWords(tally, date)}
      </p>
      <h1 tabindex={-1} dir="auto">
        {title}
      </h1>
      <TallyNotes tally={tally} />
      {decision && <Imported of={decision} />}
      {tally.title !== title && (
        <p class="question" dir="auto">
          {tally.title}
        </p>
      )}
      {outcome !== 'cancelled' && !tally.uncounted && <Picture tally={tally} />}
      {summary && (
        <p class="soft">
          <Quoting text={summary} />
        </p>
      )}
    </header>
  );
}

function CancelReason({ poll: { id, questions } }: { poll: Api.Poll }) {
  const params = { poll: id, question: questions[0].question };
  const reason = useAnswer('decisions/{poll}/{question}', params).value?.reason;
  return reason && tx('The reason: {reason}', { reason: <bdi>{reason}</bdi> });
}

/** Says when and how a poll ended, with the full date and the time zone. */
export function Ended({ poll }: { poll: Api.Poll }) {
  const time = fullTime(Number(poll.hidden?.closed_at ?? poll.closed_at));
  const name = poll.closed_early && <Name id={poll.closed_early.by} />;
  if (poll.closed_by === 'cancelled')
    return (
      <>
        {name
          ? tx('{name} cancelled the vote on {time}.', { name, time })
          : tx('The vote was cancelled on {time}.', { time })}{' '}
        <CancelReason poll={poll} />
      </>
    );
  if (poll.closed_by === 'settled' && !poll.room_closes_from)
    return tx('The vote closed on {time}, when no further ballot could change it.', { time });
  return name
    ? tx('{name} closed the vote early, on {time}.', { name, time })
    : tx('The vote closed on {time}.', { time });
}
