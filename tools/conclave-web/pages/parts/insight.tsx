// Shows how the votes of a poll came about, and the expected turnout. It is loaded only when the
// reader unfolds it, because it can influence voters.
import type * as Api from 'conclave-client/answers.ts';
import { useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import { t } from '../lib/language.tsx';
import { dayAndTime } from '../lib/time.tsx';
import { Empty, Loaded, Section } from './parts.tsx';

/** Explains each `reason` for a missing forecast (docs/reference/IMPORTS.md). */
const whyNoForecast = (reason?: string | null) =>
  reason === 'too_few_polls'
    ? t('There is no forecast of the turnout, because too few comparable votes have ended.')
    : t('There is no forecast, because earlier ones were no better than the usual turnout.');

/**
 * Describes when the quorum will be reached. `from`, `likely` and `to` are the earliest, the likely
 * and the latest estimate. Each is null if the quorum is missed in that case.
 */
function quorumWords({
  from,
  likely,
  to,
}: {
  from: number | null;
  likely: number | null;
  to: number | null;
}) {
  if (from === null) return t('The quorum will probably be missed.');
  const first = dayAndTime(from);
  if (likely === null)
    return t('The quorum will probably be missed, or reached after {time}.', { time: first });
  if (to === null)
    return t('The quorum will probably be reached by {time}, but it may be missed.', {
      time: dayAndTime(likely),
    });
  const last = dayAndTime(to);
  return first === last
    ? t('The quorum will probably be reached by {time}.', { time: last })
    : t('The quorum will probably be reached between {first} and {last}.', { first, last });
}

/** Says how often the forecast of the turnout, or of the quorum, was right in the past. */
const Check = ({ part }: { part: Api.Estimate }) => (
  <span class="quiet small">
    {t(
      {
        one: 'Such a forecast was right in {right} of {count} earlier vote.',
        other: 'Such a forecast was right in {right} of {count} earlier votes.',
      },
      { right: part.right, count: part.checked },
    )}
  </span>
);

function Forecast({
  forecast: { turnout, quorum, of },
}: {
  forecast: NonNullable<Api.Insight['forecast']>;
}) {
  const [from, to] = [Number(turnout.expected?.from), Number(turnout.expected?.to)];
  return (
    <div class="stack tight">
      <h3>{t('Forecast')}</h3>
      {turnout.expected ? (
        <p>
          {from === to
            ? t('{from} of {of} members will probably vote.', { from, of })
            : t('{from} to {to} of {of} members will probably vote.', { from, to, of })}{' '}
          <Check part={turnout} />
        </p>
      ) : (
        <p class="quiet">{whyNoForecast(turnout.reason)}</p>
      )}
      {quorum?.expected && (
        <p>
          {quorumWords(quorum.expected)} <Check part={quorum} />
        </p>
      )}
    </div>
  );
}

function Findings({
  insight: { poll, ballots, findings, more, independence },
}: {
  insight: Api.Insight;
}) {
  if (ballots === 0) return <Empty>{t('Without votes there is nothing to compare.')}</Empty>;
  return (
    <>
      <div class="stack tight">
        <h3>{t('What stands out')}</h3>
        {findings.length === 0 ? (
          <p>{t('Nothing stands out.')}</p>
        ) : (
          <>
            <p class="quiet small">
              {t('These are counts, and say nothing about intentions. You can ask the voters.')}
            </p>
            <ul class="stack">
              {findings.map(({ text, show }) => (
                <li class="stack tight">
                  <p>{text}</p>
                  <details>
                    <summary>{t('Commands that show the data')}</summary>
                    {show.map((command) => (
                      <p class="small">
                        <code>{command}</code>
                      </p>
                    ))}
                  </details>
                </li>
              ))}
            </ul>
          </>
        )}
        {more > 0 && (
          <details>
            <summary>{t('{count} more', { count: more })}</summary>
            <p class="small">
              <code>conclave insight {poll} --json</code>
            </p>
          </details>
        )}
      </div>
      {independence.text && (
        <div class="stack tight">
          <h3>{t('All voters together')}</h3>
          <p>{independence.text}</p>
        </div>
      )}
    </>
  );
}

export function Insight({ poll }: { poll: Api.Poll }) {
  const [open, setOpen] = useState(false);
  const isOpen = poll.state === 'open';
  const answer = useAnswer(
    open ? 'insights' : null,
    { poll: poll.id },
    (event) => event.poll === poll.id && event.type === 'poll.closed',
  );
  return (
    <div class="screen-only">
      <Section title={t('How the votes came about')}>
        {isOpen && <p class="quiet">{t('This can influence you. You may want to vote first.')}</p>}
        <details onToggle={(event) => setOpen(event.currentTarget.open)}>
          <summary>
            {isOpen
              ? t('Show the expected turnout, and what stands out')
              : t('Show what stands out')}
          </summary>
          {open && (
            <Loaded from={answer}>
              {(insight) => (
                <div class="stack">
                  {insight.forecast && <Forecast forecast={insight.forecast} />}
                  <Findings insight={insight} />
                </div>
              )}
            </Loaded>
          )}
        </details>
      </Section>
    </div>
  );
}
