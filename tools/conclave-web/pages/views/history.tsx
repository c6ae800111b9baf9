// The events of the cluster's log by day, the latest first.
import type * as Api from 'conclave-client/answers.ts';
import { useRef, useState } from 'preact/hooks';
import { useLoaded } from '../lib/answer.ts';
import { get } from '../lib/api.ts';
import { ballotsWords, wordsOf } from '../lib/event_words.tsx';
import { t } from '../lib/language.tsx';
import { clockTime, dayOf, fullTime } from '../lib/time.tsx';
import { Empty, Heading, Loaded, Section, Shortened } from '../parts/parts.tsx';

/** The number of log entries, and of events, after which the reader must ask for more. */
const PART = 200;
/** The most events of several entries in one request, and of a single entry. */
const PAGE = 250;
const ENTRY_PAGE = 1000;
/** One entry can have hundreds of events, and each row loads a name or a title. */
const ROWS_STEP = 100;

/** The events from the log entry `first` on, the latest first. */
type Latest = { first: number; events: Api.Event[] };

/**
 * Combines consecutive ballots of the same poll into one item. Leaves out `member.changed` and
 * `notice.added` if another event of their entry says what has happened.
 * @param events the latest first
 */
function joined(events: Api.Event[]) {
  const rows: { event: Api.Event; count: number }[] = [];
  const told = new Set(
    events.flatMap((event) =>
      event.type !== 'member.changed' && 'member' in event ? `${event.index} ${event.member}` : [],
    ),
  );
  const described = new Set(
    events
      .filter((event) => event.type !== 'notice.added' && wordsOf(event))
      .map(({ index }) => index),
  );
  for (const event of events) {
    if (event.type === 'notice.added' && described.has(event.index)) continue;
    if (
      event.type === 'member.changed' &&
      event.status === 'active' &&
      told.has(`${event.index} ${event.member}`)
    )
      continue;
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

/** Returns the events of these entries, or null if they are too many for several entries. */
async function loadEntries(from: number, to: number) {
  const events: Api.Event[] = [];
  for (let position = 0; ;) {
    const limit = from === to ? ENTRY_PAGE : PAGE;
    const page = await get('log/events', { from, to, position, limit });
    events.push(...page.items);
    if (!page.more || Number(page.next[0]) > to) return events.reverse();
    if (from < to) return null;
    position = Number(page.next[1]);
  }
}

/** Adds the previous part. The cluster reads only forwards, so this tries out how far to go. */
async function withEarlier({ first, events }: Latest): Promise<Latest> {
  const end = Math.max(1, first - PART);
  const added: Api.Event[] = [];
  for (let entries = PART; first > end && added.length < PART;) {
    const from = Math.max(end, first - entries);
    const found = await loadEntries(from, first - 1);
    entries = found ? 2 * entries : 1;
    if (!found) continue;
    added.push(...found);
    first = from;
  }
  return { first, events: [...events, ...added] };
}

async function loadLatest(parts: number) {
  let latest: Latest = { first: Number((await get('cluster', {})).index) + 1, events: [] };
  for (let done = 0; done < parts; done++) latest = await withEarlier(latest);
  return latest;
}

function Days({ all }: { all: ReturnType<typeof joined> }) {
  const days = Map.groupBy(all, ({ event }) => dayOf(Number(event.time)));
  if (days.size === 0) return <Empty>{t('Nothing has happened yet.')}</Empty>;
  return [...days].map(([day, rows]) => (
    <Section key={day} title={day}>
      <ul class="list agenda">
        {rows.map(({ event, count }) => (
          <li key={`${event.index} ${event.position}`}>
            <time
              dateTime={new Date(Number(event.time)).toISOString()}
              title={fullTime(Number(event.time))}
            >
              {clockTime(Number(event.time))}
            </time>
            <p>
              {count > 1 && event.type === 'ballot.in'
                ? ballotsWords(event.poll, count)
                : wordsOf(event)}
            </p>
            <span class="small wide-only">{t('Entry {index}', { index: event.index })}</span>
          </li>
        ))}
      </ul>
    </Section>
  ));
}

export function History() {
  const [parts, setParts] = useState(1);
  // This stays on the page while more entries are loading.
  const before = useRef<Latest | undefined>(undefined);
  const latest = useLoaded<Latest>(
    `history ${parts}`,
    (shown) => (!shown && before.current ? withEarlier(before.current) : loadLatest(parts)),
    () => true,
  );
  if (latest.value || latest.problem) before.current = latest.value;
  return (
    <>
      <Heading
        title={t('History')}
        actions={
          <a class="button" href="/notices">
            {t('Notices')}
          </a>
        }
      >
        {t('Everything that we have done here, the latest first. Nobody can change it later.')}
      </Heading>
      <Loaded from={{ ...latest, value: before.current }}>
        {({ first, events }) => (
          <>
            <Shortened items={joined(events)} step={ROWS_STEP} more={t('Show more')}>
              {(rows) => <Days all={rows} />}
            </Shortened>
            {first > 1 && (
              <div>
                <button
                  type="button"
                  aria-busy={!latest.value}
                  onClick={() => latest.value && setParts(parts + 1)}
                >
                  {t('Show earlier entries')}
                </button>
              </div>
            )}
          </>
        )}
      </Loaded>
    </>
  );
}
