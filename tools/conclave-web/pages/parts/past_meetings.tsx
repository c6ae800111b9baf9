// The meetings that have taken place, the latest first. Each leads to its minutes, if it has any.
import type * as Api from 'conclave-client/answers.ts';
import { useState } from 'preact/hooks';
import { useLoaded } from '../lib/answer.ts';
import { get, pathOf } from '../lib/api.ts';
import { t } from '../lib/language.tsx';
import { loadComing, type Dated } from '../lib/meetings.ts';
import { readList } from '../lib/pages.ts';
import { foldedName } from '../lib/people.ts';
import { titleWords } from '../lib/steps.ts';
import { DateTile, longDate } from '../lib/time.tsx';
import { Icon } from './icon.tsx';
import { Empty, Item, Loaded, More } from './parts.tsx';

const STEP = 20;

/** `attended` is missing if nothing of the occurrence was recorded, so that it has no minutes. */
type Held = Dated & { attended?: number };

/** Returns up to `limit` occurrences with a record, or else the last one that has ended. */
async function heldOf(meeting: Api.Meeting, isBound: boolean, limit: number): Promise<Held[]> {
  const { id, next, previous, status } = meeting;
  if (isBound && (previous || Number(next) <= Date.now())) {
    const { items } = await get('meetings/{id}/sittings', { id, limit });
    if (items.length > 0)
      return items.map(({ at, attended }) => ({
        meeting,
        at: Number(at),
        attended: Number(attended),
      }));
  }
  const last = !next && status === 'called' ? meeting.at : previous;
  return last ? [{ meeting, at: Number(last) }] : [];
}

/** Returns the latest `most` occurrences of the meetings that have all `words` in their title. */
async function loadHeld(most: number, words: string[]) {
  const [{ constitution }, coming] = await Promise.all([get('cluster', {}), loadComing()]);
  // The list begins with the coming meetings, and a series among them has past occurrences too.
  const { items, more } = await readList('meetings', { recent: true }, 'id', coming.length + most);
  const found = await Promise.all(
    items
      .filter(({ id, title }) =>
        words.every((word) => foldedName(titleWords(id, title)).includes(foldedName(word))),
      )
      .map((meeting) => heldOf(meeting, Boolean(constitution), most + 2)),
  );
  const isRunning = ({ meeting, at }: Held) =>
    coming.some((each) => each.meeting.id === meeting.id && each.at === at);
  const held = found
    .flat()
    .filter((each) => !isRunning(each))
    .sort((a, b) => b.at - a.at);
  return { held: held.slice(0, most), more: more || held.length > most };
}

function HeldItem({ meeting: { id, title }, at, attended }: Held) {
  const page = `/${pathOf('meetings', id)}`;
  const hasMinutes = attended !== undefined;
  return (
    <Item
      lead={<DateTile at={at} />}
      href={hasMinutes ? `${page}/minutes?at=${at}` : page}
      title={titleWords(id, title)}
      end={<Icon name="next" />}
    >
      {longDate(at)}
      {hasMinutes && ` · ${t('Minutes')}`}
      {Boolean(attended) && (
        <small>
          {t(
            { one: '{count} member took part.', other: '{count} members took part.' },
            { count: Number(attended) },
          )}
        </small>
      )}
    </Item>
  );
}

export function PastMeetings({ words = [] }: { words?: string[] }) {
  const [most, setMost] = useState(STEP);
  const loaded = useLoaded(
    `past meetings ${most} ${words.join(' ')}`,
    () => loadHeld(most, words),
    ({ type }) => type.startsWith('meeting.') && type !== 'meeting.attendance',
  );
  return (
    <Loaded from={loaded}>
      {({ held, more }) => (
        <>
          {held.length === 0 && !more && <Empty>{t('No past meeting was found.')}</Empty>}
          <ul class="list">
            {held.map((each) => (
              <HeldItem key={`${each.meeting.id} ${each.at}`} {...each} />
            ))}
          </ul>
          {more && <More show={() => setMost(most + STEP)} />}
        </>
      )}
    </Loaded>
  );
}
