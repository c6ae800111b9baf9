// All meetings: those that are running, those to come, and the past ones with their minutes.
import { useLoaded } from '../lib/answer.ts';
import { t } from '../lib/language.tsx';
import { loadComing, type Dated } from '../lib/meetings.ts';
import { maySome, useReader } from '../lib/reader.ts';
import { useReloadAt } from '../lib/sitting.ts';
import { MeetingItem, RunningMeeting } from '../parts/meeting_item.tsx';
import { Empty, Heading, Loaded, Section } from '../parts/parts.tsx';
import { PastMeetings } from '../parts/past_meetings.tsx';

function Lists({ items }: { items: Dated[] }) {
  const running = items.filter(({ at }) => at <= Date.now());
  const later = items.filter((each) => !running.includes(each));
  const calendar = (
    <a class="link" href="/calendar">
      {t('Calendar')}
    </a>
  );
  return (
    <div class="stack wide narrow">
      {running.map(({ meeting: { id, title } }) => (
        <RunningMeeting key={id} id={id} title={title} />
      ))}
      <Section title={t('Coming meetings')} aside={calendar}>
        {later.length === 0 && <Empty>{t('No meeting is planned.')}</Empty>}
        <ul class="list">
          {later.map((each) => (
            <MeetingItem key={each.meeting.id} {...each} />
          ))}
        </ul>
      </Section>
      <Section title={t('Past meetings and their minutes')}>
        {/* No event announces that a meeting has reached its planned end. */}
        <PastMeetings key={running.length} />
      </Section>
    </div>
  );
}

export function Meetings() {
  const reader = useReader();
  const coming = useLoaded(
    'all coming meetings',
    loadComing,
    ({ type }) => type.startsWith('meeting.') && type !== 'meeting.attendance',
  );
  useReloadAt(
    coming,
    (coming.value ?? []).flatMap(({ meeting, at }) => [at, at + Number(meeting.for_ms)]),
  );
  const call = maySome(reader, 'meetings') && (
    <a class="button" href="/chair/meeting">
      {t('Call a meeting')}
    </a>
  );
  return (
    <>
      <Heading title={t('Meetings')} actions={call} />
      <Loaded from={coming}>{(items) => <Lists items={items} />}</Loaded>
    </>
  );
}
