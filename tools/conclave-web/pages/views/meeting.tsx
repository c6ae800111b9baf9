// A meeting: its time, place and agenda.
import { useAnswer, useLoaded } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { get, pathOf } from '../lib/api.ts';
import { may, useReader } from '../lib/reader.ts';
import { dateTime, lengthOf, Time } from '../lib/time.tsx';
import { repetitionOf } from '../lib/zone.ts';
import { OccurrenceLine } from '../parts/occurrence.tsx';
import { Badge, Empty, Heading, Loaded, Section } from '../parts/parts.tsx';
import { Thread } from '../parts/thread.tsx';

const PLACES: Record<string, string> = {
  proposal: 'proposals',
  poll: 'polls',
  decision: 'decisions',
  meeting: 'meetings',
};

/** Loads the title of a subject whose kind is in PLACES. */
async function titleOf(kind: string, [id, question]: string[]) {
  if (kind === 'decision')
    return (await get('decisions/{poll}/{question}', { poll: id, question })).tally.title;
  const route =
    kind === 'proposal' ? 'proposals/{id}' : kind === 'poll' ? 'polls/{id}' : 'meetings/{id}';
  return (await get(route, { id })).title;
}

/**
 * Shows a topic of the agenda: a text, or for a subject such as "proposal/H-003" a link with its
 * title.
 */
function Topic({ topic }: { topic: string }) {
  const [kind, ...ids] = topic.split('/');
  const place = ids.length === 0 ? undefined : PLACES[kind];
  const { value: title } = useLoaded(place ? `title of ${topic}` : null, () => titleOf(kind, ids));
  if (!place) return topic;
  return (
    <>
      <a href={`/${pathOf(place, ...ids)}`}>{title ?? topic}</a>{' '}
      <span class="quiet small">{kind}</span>
    </>
  );
}

function Place({ place }: { place: string }) {
  const isLink = /^https?:\/\//.test(place) && URL.canParse(place);
  return isLink ? (
    <a href={place} target="_blank" rel="noreferrer">
      {place}
    </a>
  ) : (
    place
  );
}

function About({ meeting }: { meeting: Api.Meeting }) {
  const reader = useReader();
  const {
    id,
    title,
    at,
    next,
    for_ms: length,
    repeat,
    place,
    agenda,
    author,
    status,
    reason,
    group,
    origin = 'hand',
    exceptions = [],
  } = meeting;
  const coming = next
    ? exceptions.filter((each) => Number(each.at) + Number(length) > Date.now())
    : [];
  const shown = next ?? at;
  return (
    <>
      <Heading
        title={title}
        actions={
          may(reader, 'meetings', group) &&
          next && (
            <a class="button" href={`/chair/${pathOf('meetings', id)}`}>
              {origin === 'hand' ? 'Change or cancel' : 'Set the agenda'}
            </a>
          )
        }
      >
        {status === 'cancelled' ? (
          <>
            <Badge tone="bad">Cancelled</Badge> {reason}
          </>
        ) : next ? (
          <>
            Begins <Time at={next} />
          </>
        ) : (
          'This meeting is over.'
        )}
      </Heading>
      <Section title="When and where">
        <dl class="facts">
          <dt>Begins</dt>
          <dd>{dateTime(Number(shown))}</dd>
          <dt>Lasts</dt>
          <dd>{lengthOf(Number(length))}</dd>
          {repeat && (
            <>
              <dt>Repeats</dt>
              <dd>{repetitionOf(meeting)}</dd>
            </>
          )}
          {place && (
            <>
              <dt>Place</dt>
              <dd>
                <Place place={place} />
              </dd>
            </>
          )}
          {group && (
            <>
              <dt>Group</dt>
              <dd>
                <a href={`/${pathOf('groups', group)}`}>{group}</a>
              </dd>
            </>
          )}
          <dt>Called by</dt>
          <dd>
            {origin === 'constitution' ? (
              <a href="/constitution">the constitution</a>
            ) : (
              <>
                {origin === 'effect' && 'an enacted proposal of '}
                <a href={`/${pathOf('members', author)}`}>{author}</a>
              </>
            )}
          </dd>
        </dl>
      </Section>
      {coming.length > 0 && (
        <Section title="Exceptions">
          <ul class="list">
            {coming.map((each) => (
              <li key={each.day}>
                <OccurrenceLine occurrence={each} />
              </li>
            ))}
          </ul>
        </Section>
      )}
      <Section title="Agenda">
        {agenda.length === 0 ? (
          <Empty>There is no agenda yet.</Empty>
        ) : (
          <ol class="topics">
            {agenda.map((topic) => (
              <li>
                <Topic topic={topic} />
              </li>
            ))}
          </ol>
        )}
      </Section>
      <Thread on={`meeting/${id}`} title="Notes and discussion" />
    </>
  );
}

export function Meeting({ id }: { id: string }) {
  const meeting = useAnswer(
    'meetings/{id}',
    { id },
    (event) => event.type.startsWith('meeting.') && event.meeting === id,
  );
  return <Loaded from={meeting}>{(value) => <About meeting={value} />}</Loaded>;
}
