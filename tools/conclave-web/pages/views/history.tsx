// The events of the cluster's log by day, the latest first.
import { useRef, useState } from 'preact/hooks';
import { useLoaded } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { get, pathOf } from '../lib/api.ts';
import { wordsOf } from '../lib/event_words.tsx';
import { clockTime, dayOf } from '../lib/time.tsx';
import { Empty, Heading, Loaded, Section } from '../parts/parts.tsx';

/** The number of log entries that are loaded at once. */
const PART = 200;
const PAGE = 1000;

/**
 * Combines consecutive ballots of the same poll into one item.
 * @param events the latest first
 */
function joined(events: Api.Event[]) {
  const rows: { event: Api.Event; count: number }[] = [];
  for (const event of events) {
    const last = rows.at(-1);
    if (
      event.type === 'ballot.in' &&
      last?.event.type === 'ballot.in' &&
      last.event.poll === event.poll
    )
      last.count += 1;
    else if (wordsOf(event)) rows.push({ event, count: 1 });
  }
  return rows;
}

/** Loads the events of the latest `count` entries, the latest first. */
async function loadLatest(count: number) {
  const last = Number((await get('cluster', {})).index);
  const first = Math.max(1, last - count + 1);
  const events: Api.Event[] = [];
  for (let [from, position] = [first, 0]; ;) {
    const page = await get('log/events', { from, position, limit: PAGE });
    events.push(...page.items);
    if (!page.more) return { first, events: events.reverse() };
    [from, position] = page.next.map(Number);
  }
}

function Days({ events }: { events: Api.Event[] }) {
  const days = Map.groupBy(joined(events), ({ event }) => dayOf(Number(event.time)));
  if (days.size === 0) return <Empty>Nothing has happened yet.</Empty>;
  return [...days].map(([day, rows]) => (
    <Section key={day} title={day}>
      <ul class="list agenda">
        {rows.map(({ event, count }) => (
          <li key={`${event.index} ${event.position}`}>
            <time dateTime={new Date(Number(event.time)).toISOString()}>
              {clockTime(Number(event.time))}
            </time>
            <span>
              {count > 1 && event.type === 'ballot.in' ? (
                <>
                  {count} ballots in <a href={`/${pathOf('polls', event.poll)}`}>{event.poll}</a>
                </>
              ) : (
                wordsOf(event)
              )}
            </span>
            <span class="quiet small">entry {event.index}</span>
          </li>
        ))}
      </ul>
    </Section>
  ));
}

export function History() {
  const [count, setCount] = useState(PART);
  const latest = useLoaded(
    `history ${count}`,
    () => loadLatest(count),
    () => true,
  );
  const before = useRef(latest.value); // stays on the page while more entries are loading
  if (latest.value || latest.problem) before.current = latest.value;
  return (
    <>
      <Heading title="History">
        What the cluster has decided and written down, the latest first. Nobody can change it later.
      </Heading>
      <Loaded from={{ ...latest, value: before.current }}>
        {({ first, events }) => (
          <>
            <Days events={events} />
            {first > 1 && (
              <div>
                <button
                  type="button"
                  aria-busy={!latest.value}
                  onClick={() => setCount(count + PART)}
                >
                  Show earlier entries
                </button>
              </div>
            )}
          </>
        )}
      </Loaded>
    </>
  );
}
