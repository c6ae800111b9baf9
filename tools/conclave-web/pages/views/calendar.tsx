// Meetings and deadlines by day, with the address for calendar programs.
import type { TargetedEvent } from 'preact';
import { useState } from 'preact/hooks';
import { useAnswer, useLoaded } from '../lib/answer.ts';
import { get, pathOf } from '../lib/api.ts';
import { useIdentity } from '../lib/keys.ts';
import { t } from '../lib/language.tsx';
import { list } from '../lib/pages.ts';
import { maySome, useReader } from '../lib/reader.ts';
import { urlOf } from '../lib/root.ts';
import { navigate } from '../lib/router.ts';
import { saveAnswer } from '../lib/save.ts';
import { titleWords } from '../lib/steps.ts';
import { clockTime, dayOf, Time, timeZone } from '../lib/time.tsx';
import {
  Action,
  Badge,
  Empty,
  Field,
  Heading,
  Loaded,
  Section,
  Shortened,
} from '../parts/parts.tsx';

const EVENTS_STEP = 50;
/** The page for an event, by the prefix of its id. */
const PLACES: Record<string, string> = {
  poll: 'polls',
  step: 'proposals',
  report: 'proposals',
  meeting: 'meetings',
};

/** Returns the page for an event: "step-H-001-1797916041007@..." is about the proposal H-001. */
export function pageOf(uid: string) {
  const [, kind, rest] = /^([a-z]+)-(.*)@/.exec(uid) ?? [];
  if (kind === 'task') return '/tasks';
  const id = kind === 'step' || kind === 'report' ? rest.replace(/-\d+$/, '') : rest;
  return kind in PLACES ? `/${pathOf(PLACES[kind], id)}` : undefined;
}

/** A meeting or a deadline. */
type Dated = {
  uid: string;
  title: string;
  at: string;
  place?: string | null;
  repeat?: string | null;
};

/**
 * Lists the next occurrences of meetings, and the deadlines of all members or of one member, the
 * earliest first.
 */
async function loadEvents(member: string | undefined): Promise<Dated[]> {
  const [calendar, meetings] = await Promise.all([
    get('calendar', { format: 'json', member }),
    list('meetings', { coming: true }, 'id'),
  ]);
  const coming = meetings.flatMap(({ id, title, next, repeat, place }) =>
    next ? { uid: `meeting-${id}@`, title: titleWords(id, title), at: next, place, repeat } : [],
  );
  const deadlines = calendar.items.filter(
    ({ uid, cancelled }) => !uid.startsWith('meeting-') && !cancelled,
  );
  return [...coming, ...deadlines].sort((a, b) => Number(a.at) - Number(b.at));
}

function Days({ items }: { items: Dated[] }) {
  const days = new Map<string, Dated[]>();
  const now = Date.now();
  for (const item of items) {
    const day = Number(item.at) < now && !item.repeat ? t('Overdue') : dayOf(Number(item.at));
    days.set(day, [...(days.get(day) ?? []), item]);
  }
  if (items.length === 0)
    return (
      <Section title={t('Nothing is planned')}>
        <Empty>{t('No meeting is called, and nothing has a deadline.')}</Empty>
      </Section>
    );
  return [...days].map(([day, events]) => (
    <Section key={day} title={day}>
      <ul class="list agenda">
        {events.map(({ uid, title, at, place, repeat }) => (
          <li>
            <time dateTime={new Date(Number(at)).toISOString()}>{clockTime(Number(at))}</time>
            <span>
              <a href={pageOf(uid)}>
                <bdi>{title}</bdi>
              </a>
              {place && (
                <small>
                  <bdi>{place}</bdi>
                </small>
              )}
            </span>
            {repeat ? (
              <Badge tone="accent">{t('Regular meeting')}</Badge>
            ) : uid.startsWith('meeting-') ? (
              <Badge tone="accent">{t('Meeting')}</Badge>
            ) : (
              <span class="small">
                <Time at={at} />
              </span>
            )}
          </li>
        ))}
      </ul>
    </Section>
  ));
}

function Subscribe({ member }: { member: string | undefined }) {
  const [copied, setCopied] = useState(false);
  const start = useAnswer('', {}).value;
  const address = urlOf(`/api/v1/calendar${member ? `?member=${encodeURIComponent(member)}` : ''}`);
  const copy = async () => {
    await navigator.clipboard.writeText(address);
    setCopied(true);
  };
  return (
    <Section title={t('In your own calendar')} card>
      {start?.reads === 'members' ? (
        <p>
          {t('Only members may read here, and calendar programs cannot sign in.')}{' '}
          {t('Save the file from time to time.')}
        </p>
      ) : (
        <>
          <p>
            {t('Add this address to your calendar program as a subscription.')}{' '}
            {t('It then stays up to date by itself.')}
          </p>
          <Field label={t('Address')}>
            {(attributes) => (
              <input
                {...attributes}
                readonly
                dir="ltr"
                value={address}
                onFocus={(event) => event.currentTarget.select()}
              />
            )}
          </Field>
        </>
      )}
      <div class="row">
        {start?.reads !== 'members' && (
          <Action run={copy}>{copied ? t('Copied') : t('Copy the address')}</Action>
        )}
        <Action
          run={() =>
            saveAnswer(
              `calendar${member ? `?member=${encodeURIComponent(member)}` : ''}`,
              'conclave.ics',
            )
          }
        >
          {t('Save as a file')}
        </Action>
      </div>
    </Section>
  );
}

export function Calendar({ search }: { search: URLSearchParams }) {
  const reader = useReader();
  const { id } = reader;
  const own = id !== '' && search.get('show') !== 'all';
  const member = own ? id : undefined;
  // Wait for the identity. Otherwise the page would first load the calendar of all members.
  const isKnown = useIdentity() !== undefined;
  const events = useLoaded(
    isKnown ? `calendar of ${member}` : null,
    () => loadEvents(member),
    (event) => !event.type.startsWith('ballot.') && !event.type.startsWith('comment.'),
  );
  const show = (event: TargetedEvent<HTMLInputElement>) =>
    navigate(event.currentTarget.checked ? '/calendar' : '/calendar?show=all', { replace: true });
  return (
    <>
      <Heading
        title={t('Calendar')}
        actions={
          maySome(reader, 'meetings') && (
            <a class="button" href="/chair/meeting">
              {t('Call a meeting')}
            </a>
          )
        }
      >
        {t('Meetings and deadlines, in the time of your device ({zone}).', { zone: timeZone() })}
      </Heading>
      {id && (
        <label class="choice">
          <input type="checkbox" checked={own} onChange={show} />
          {t('Only what concerns me')}
        </label>
      )}
      <div class="columns">
        <div class="stack wide">
          <Loaded from={events}>
            {(items) => (
              <Shortened items={items} step={EVENTS_STEP} more={t('Show more events')}>
                {(shown) => <Days items={shown} />}
              </Shortened>
            )}
          </Loaded>
        </div>
        <div class="stack">
          <Subscribe member={member} />
        </div>
      </div>
    </>
  );
}
