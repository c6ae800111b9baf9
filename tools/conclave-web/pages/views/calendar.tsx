// Meetings and deadlines by day, with the address for calendar programs.
import { sha256, toHex } from 'conclave-client/bytes.ts';
import type { TargetedEvent } from 'preact';
import { useState } from 'preact/hooks';
import { useAnswer, useLoaded } from '../lib/answer.ts';
import { get, pathOf } from '../lib/api.ts';
import { useIdentity } from '../lib/keys.ts';
import { t } from '../lib/language.tsx';
import { isInvitedTo, withNextTimes } from '../lib/meetings.ts';
import { list } from '../lib/pages.ts';
import { maySome, useReader } from '../lib/reader.ts';
import { urlOf } from '../lib/root.ts';
import { navigate } from '../lib/router.ts';
import { saveAnswer } from '../lib/save.ts';
import { titleWords } from '../lib/steps.ts';
import { isBorrowed } from '../lib/storage.ts';
import { submitOnce } from '../lib/submit_once.ts';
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
const SECRET_BYTES = 16;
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
  const [calendar, meetings, reader] = await Promise.all([
    get('calendar', { format: 'json', member }),
    list('meetings', { coming: true }, 'id').then(withNextTimes),
    member === undefined ? undefined : get('members/{id}', { id: member }),
  ]);
  const coming = meetings
    .filter(({ meeting }) => isInvitedTo(meeting, reader))
    .map(({ meeting: { id, title, repeat, place }, at }) => ({
      uid: `meeting-${id}@`,
      title: titleWords(id, title),
      at: String(at),
      place,
      repeat,
    }));
  const deadlines = calendar.items.filter(
    ({ uid, cancelled }) => !uid.startsWith('meeting-') && !cancelled,
  );
  return [...coming, ...deadlines].sort((a, b) => Number(a.at) - Number(b.at));
}

function Days({ items }: { items: Dated[] }) {
  const days = new Map<string, Dated[]>();
  const now = Date.now();
  for (const item of items) {
    const begun = item.uid.startsWith('meeting-') ? t('Taking place now') : t('Overdue');
    const day = Number(item.at) < now ? begun : dayOf(Number(item.at));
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

const calendarPath = (member?: string) =>
  `calendar${member ? `?member=${encodeURIComponent(member)}` : ''}`;

function Address({ path }: { path: string }) {
  const [copied, setCopied] = useState('');
  const address = urlOf(`/api/v1/${path}`);
  const copy = () => navigator.clipboard.writeText(address).then(() => setCopied(address));
  return (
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
      <Action run={copy}>{copied === address ? t('Copied') : t('Copy the address')}</Action>
    </>
  );
}

/** Makes an address with a secret. Only its hash is stored, so the address is shown only once. */
function SecretAddress({ id }: { id: string }) {
  const { value: member, reload } = useAnswer('members/{id}', { id });
  const [secret, setSecret] = useState('');
  const subscribe = async () => {
    const next = toHex(crypto.getRandomValues(new Uint8Array(SECRET_BYTES)));
    await submitOnce('member.subscribe', { hash: await sha256(next) });
    setSecret(next);
    await reload();
  };
  if (secret)
    return (
      <>
        <Address path={`${calendarPath(id)}&secret=${secret}`} />
        <p class="note warn" role="status">
          {t('Keep it secret: anybody who has it can read your calendar.')}{' '}
          {t('It is shown only now, and ends if this device is removed from your account.')}
        </p>
      </>
    );
  return (
    member && (
      <>
        <p>
          {member.subscription
            ? t('You have a personal address. If you replace it, the old one stops working.')
            : t(
                'With a personal address, your calendar program shows your meetings and deadlines.',
              )}
        </p>
        <Action run={subscribe}>
          {member.subscription ? t('Replace my address') : t('Get my address')}
        </Action>
      </>
    )
  );
}

function Subscribe({ id, member }: { id: string; member: string | undefined }) {
  const isPrivate = useAnswer('', {}).value?.reads === 'members';
  return (
    <Section title={t('In your own calendar')} card>
      {!isPrivate ? (
        <Address path={calendarPath(member)} />
      ) : id && !isBorrowed() ? (
        <SecretAddress key={id} id={id} />
      ) : (
        <p>{t('Save the file from time to time.')}</p>
      )}
      <Action run={() => saveAnswer(calendarPath(member), 'conclave.ics')}>
        {t('Save as a file')}
      </Action>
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
          <Subscribe id={id} member={member} />
        </div>
      </div>
    </>
  );
}
