// Shows how the votes of a poll came about, and the expected turnout. It is loaded only when the
// reader unfolds it, because it can influence voters.
import { useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { plural } from '../lib/numbers.ts';
import { dayAndTime } from '../lib/time.tsx';
import { Empty, Loaded, Section } from './parts.tsx';

/** Explains each `reason` for a missing forecast (docs/guides/INSIGHT.md). */
const REASONS: Record<string, string> = {
  too_few_polls: 'too few comparable polls have ended',
  no_better_than_guess: 'in earlier polls, it was not clearly better than the usual turnout',
};

/**
 * Describes when the quorum will be reached. `from`, `likely` and `to` are the earliest, the likely
 * and the latest estimate. Each is null if the quorum is missed in that case.
 */
export function quorumWords({
  from,
  likely,
  to,
}: {
  from: number | null;
  likely: number | null;
  to: number | null;
}) {
  if (from === null) return 'will probably be missed';
  if (likely === null) return `will probably be missed, or reached after ${dayAndTime(from)}`;
  if (to === null) return `will probably be reached by ${dayAndTime(likely)}, but it may be missed`;
  const [first, last] = [dayAndTime(from), dayAndTime(to)];
  return first === last
    ? `will probably be reached by ${last}`
    : `will probably be reached between ${first} and ${last}`;
}

/** Says how often the forecast of the turnout, or of the quorum, was right in the past. */
const Check = ({ part }: { part: Api.Estimate }) => (
  <span class="quiet small">
    Such a forecast was right in {part.right} of {plural(part.checked, 'earlier poll')}.
  </span>
);

function Forecast({
  forecast: { turnout, quorum, of },
}: {
  forecast: NonNullable<Api.Insight['forecast']>;
}) {
  const { from, to } = turnout.expected ?? {};
  const range = from === to ? from : `${from} to ${to}`;
  return (
    <div class="stack tight">
      <h3>Forecast</h3>
      {turnout.expected ? (
        <p>
          {range} of {plural(of, 'member')} will probably vote. <Check part={turnout} />
        </p>
      ) : (
        <p class="quiet">
          There is no forecast of the turnout, because{' '}
          {REASONS[turnout.reason ?? ''] ?? turnout.reason}.
        </p>
      )}
      {quorum?.expected && (
        <p>
          The quorum needs {plural(quorum.missing, 'more vote')}, and {quorumWords(quorum.expected)}
          . <Check part={quorum} />
        </p>
      )}
    </div>
  );
}

function Findings({
  insight: { poll, state, ballots, findings, more, independence },
}: {
  insight: Api.Insight;
}) {
  if (ballots === 0)
    return (
      <Empty>
        Nobody {state === 'open' ? 'has voted yet' : 'voted'}, so there is nothing to compare.
      </Empty>
    );
  return (
    <>
      <div class="stack tight">
        <h3>What stands out</h3>
        {findings.length === 0 ? (
          <p>Nothing stands out.</p>
        ) : (
          <>
            <p class="quiet small">
              These are counts, and say nothing about intentions. You can ask the voters in the
              discussion below. The commands show the data.
            </p>
            <ul class="list">
              {findings.map(({ text, show }) => (
                <li>
                  <p>{text}</p>
                  {show.map((command) => (
                    <p class="small">
                      <code>{command}</code>
                    </p>
                  ))}
                </li>
              ))}
            </ul>
          </>
        )}
        {more > 0 && (
          <p>
            There {more === 1 ? 'is' : 'are'} {more} more:{' '}
            <code>conclave insight {poll} --json</code>
          </p>
        )}
      </div>
      {independence.text && (
        <div class="stack tight">
          <h3>All voters together</h3>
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
    <Section title="How the votes came about">
      {isOpen && <p class="quiet">This can influence you. You may want to vote first.</p>}
      <details onToggle={(event) => setOpen(event.currentTarget.open)}>
        <summary>
          {isOpen ? 'Show the expected turnout, and what stands out' : 'Show what stands out'}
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
  );
}
