// A meeting: its time and place, its agenda with the results, who took part, and its notes.
import type * as Api from 'conclave-client/answers.ts';
import { useEffect } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import { pathOf } from '../lib/api.ts';
import { t, tx } from '../lib/language.tsx';
import { may, useConstitution, useReader } from '../lib/reader.ts';
import {
  isInSession,
  isOpen,
  RESULTS_STAY_MS,
  useLastResults,
  useReloadAt,
  useSitting,
} from '../lib/sitting.ts';
import { titleWords } from '../lib/steps.ts';
import { fullTime, lengthOf, Time } from '../lib/time.tsx';
import { repetitionOf } from '../lib/zone.ts';
import { rememberMeeting } from '../parts/back_to_meeting.tsx';
import { Icon } from '../parts/icon.tsx';
import { OccurrenceLine } from '../parts/occurrence.tsx';
import { Badge, Fact, Facts, Heading, Loaded, Section } from '../parts/parts.tsx';
import { Name } from '../parts/person.tsx';
import { Subject } from '../parts/subject.tsx';
import { Thread } from '../parts/thread.tsx';
import { Withhold } from '../parts/withhold.tsx';
import { Awaiting, Business, Results } from './meeting_business.tsx';
import { Closed, EndMeeting, Overtime } from './meeting_presiding.tsx';
import { Agenda, Attendance, heldSpan } from './meeting_record.tsx';
import { OwnAttendance, Presence } from './meeting_sitting.tsx';
import { PastMinutes } from './meeting_written.tsx';

function Place({ place }: { place: string }) {
  const isLink = /^https?:\/\//.test(place) && URL.canParse(place);
  return isLink ? (
    <a href={place} target="_blank" rel="noreferrer">
      {place}
    </a>
  ) : (
    <bdi>{place}</bdi>
  );
}

function State({ meeting: { status, reason, next } }: { meeting: Api.Meeting }) {
  if (status === 'cancelled')
    return (
      <>
        <Badge tone="bad">{t('Cancelled')}</Badge> <bdi>{reason}</bdi>
      </>
    );
  if (!next) return t('This meeting is over.');
  return Number(next) > Date.now()
    ? tx('Begins {time}', { time: <Time at={next} /> })
    : t('This meeting is taking place now.');
}

function callerOf({ origin, author }: Api.Meeting) {
  const name = <Name id={author} link />;
  if (origin === 'constitution') return <a href="/rules">{t('Called by our rules')}</a>;
  return origin === 'effect'
    ? tx('Called by a proposal of {name}', { name })
    : tx('Called by {name}', { name });
}

function Circumstances({ meeting }: { meeting: Api.Meeting }) {
  const { at, next, previous, for_ms: length, repeat, place, group, exceptions = [] } = meeting;
  const coming = next
    ? exceptions.filter((each) => Number(each.at) + Number(length) > Date.now())
    : [];
  return (
    <div class="stack wide">
      <Section title={t('When and where')}>
        <Facts>
          <Fact icon="clock" title={fullTime(Number(next ?? previous ?? at))}>
            {t('Lasts {duration}', { duration: lengthOf(Number(length)) })}
          </Fact>
          {repeat && <Fact icon="calendar" title={repetitionOf(meeting)} />}
          {place && <Fact icon="place" title={<Place place={place} />} />}
          <Fact icon="people" title={group ? <Subject on={`group/${group}`} /> : t('All members')}>
            {callerOf(meeting)}
          </Fact>
        </Facts>
      </Section>
      {coming.length > 0 && (
        <Section title={t('Exceptions')}>
          <ul class="list">
            {coming.map((each) => (
              <li key={each.day}>
                <OccurrenceLine occurrence={each} />
              </li>
            ))}
          </ul>
        </Section>
      )}
    </div>
  );
}

function About({ meeting }: { meeting: Api.Meeting }) {
  const reader = useReader();
  const { id, title, next, group, origin = 'hand' } = meeting;
  const cluster = useConstitution().value;
  const sitting = useSitting(cluster?.constitution ? id : null).value;
  const page = `/${pathOf('meetings', id)}`;
  const isJustClosed = Date.now() < Number(sitting?.closed ?? 0) + RESULTS_STAY_MS;
  const isAtWork = sitting && (isInSession(sitting) || isJustClosed);
  const untilMs = Number(sitting?.overtime_until ?? sitting?.until);
  useEffect(() => rememberMeeting(isAtWork ? { page, untilMs } : null), [sitting]);
  const lastResults = useLastResults(sitting ? meeting : undefined);
  const hasMotions = isAtWork || Boolean(sitting?.waiting.length);
  const elections = sitting?.elections ?? [];
  const span = cluster && !cluster.constitution && heldSpan(meeting);
  const actions = (
    <>
      {may(reader, 'meetings', group) && next && (
        <a class="button" href={`/chair/${pathOf('meetings', id)}`}>
          {origin === 'hand' || meeting.skippable ? t('Change or cancel') : t('Change the meeting')}
        </a>
      )}
      {sitting && isOpen(sitting) && (
        <a class="button" href={`${page}/screen`}>
          {t('Show on a big screen')}
        </a>
      )}
      <button type="button" onClick={() => print()}>
        <Icon name="print" />
        {t('Print')}
      </button>
    </>
  );
  return (
    <>
      <Heading title={<bdi>{titleWords(id, title)}</bdi>} actions={actions}>
        {!sitting?.closed && !sitting?.overtime_until && <State meeting={meeting} />}
      </Heading>
      {sitting?.closed && <Closed sitting={sitting} />}
      {sitting && <Overtime sitting={sitting} />}
      {sitting && isOpen(sitting) && <OwnAttendance sitting={sitting} />}
      {isAtWork ? <Business sitting={sitting} /> : <Results decisions={lastResults} />}
      {sitting && isOpen(sitting) && <Presence sitting={sitting} />}
      {sitting?.may_close && <EndMeeting sitting={sitting} />}
      <div class="columns facts-first">
        <Circumstances meeting={meeting} />
        <div class="stack wide">
          {(meeting.agenda.length + elections.length > 0 || !hasMotions) && (
            <Agenda meeting={meeting} elections={elections} />
          )}
          {sitting && !isAtWork && <Awaiting sitting={sitting} />}
          <Withhold texts={[title, meeting.place, ...meeting.agenda, meeting.reason]} />
          {span && <Attendance meeting={meeting} span={span} />}
          {sitting && <PastMinutes sitting={sitting} />}
          <Thread on={`meeting/${id}`} title={t('Notes and discussion')} />
        </div>
      </div>
    </>
  );
}

export function Meeting({ id }: { id: string }) {
  const meeting = useAnswer(
    'meetings/{id}',
    { id },
    (event) => event.meeting === id && event.type !== 'meeting.attendance',
  );
  const { value } = meeting;
  const next = Number(value?.next ?? 0);
  useReloadAt(meeting, [next, next + Number(value?.for_ms ?? 0)]);
  return (
    <>
      {!value && meeting.problem && <Heading title={t('Meeting')} />}
      <Loaded from={meeting}>{(loaded) => <About meeting={loaded} />}</Loaded>
    </>
  );
}
