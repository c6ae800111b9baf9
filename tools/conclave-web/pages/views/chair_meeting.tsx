// Calling, changing and cancelling a meeting.
import type * as Api from 'conclave-client/answers.ts';
import { orNull } from 'conclave-client/problem.ts';
import type { Command } from 'conclave-client/sign.ts';
import { useRef, useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import { get, pathOf } from '../lib/api.ts';
import { readKept, useKept } from '../lib/kept.ts';
import { t, tx } from '../lib/language.tsx';
import { idFrom } from '../lib/people.ts';
import { groupsUnder, may, useReader } from '../lib/reader.ts';
import { navigate } from '../lib/router.ts';
import { titleWords } from '../lib/steps.ts';
import { timeZone, toLocalInput } from '../lib/time.tsx';
import { dayIn, repetitionsOn, zoneOf, type Repetition } from '../lib/zone.ts';
import { Act } from '../parts/act.tsx';
import { ChairsOnly } from '../parts/chairs_only.tsx';
import { Choice, Input } from '../parts/input.tsx';
import { Heading, Loaded, Section } from '../parts/parts.tsx';
import { AgendaInput } from './chair_meeting_agenda.tsx';
import { ChangeOccurrence, ChangeZone, MakeUp, ShortNotice } from './chair_meeting_series.tsx';

const MINUTE_MS = 60_000;

/** The values of the form, as they are typed. */
type Draft = {
  title: string;
  at: string;
  minutes: string;
  repeat: Repetition;
  place: string;
  agenda: string;
};

const DRAFT_FIELDS = ['title', 'at', 'minutes', 'repeat', 'place', 'agenda'] as const;

/**
 * Returns the form's values for a meeting. The form changes all occurrences, so it shows the
 * regular time even if the next occurrence is moved.
 */
const draftOf = ({
  title,
  at,
  next,
  for_ms: length,
  repeat,
  place,
  agenda,
  exceptions = [],
}: Api.Meeting): Draft => ({
  title,
  at: toLocalInput(
    Number(
      exceptions.find((each) => each.status === 'moved' && each.at === next)?.regular ?? next ?? at,
    ),
  ),
  minutes: String(Number(length) / MINUTE_MS),
  repeat: repeat ?? 'never',
  place: place ?? '',
  agenda: agenda.join('\n'),
});

const topicsOf = (agenda: string) =>
  agenda
    .split('\n')
    .map((topic) => topic.trim())
    .filter(Boolean);

/** Returns the fields of the command, or throws an Error that says what is missing. */
function fieldsOf({ title, at, minutes, repeat, place, agenda }: Draft, sendsAt = true) {
  const begins = Date.parse(at);
  if (!title.trim()) throw new Error(t('Enter a title first.'));
  if (sendsAt && !(begins > Date.now())) throw new Error(t('Choose a beginning that is not over.'));
  if (!(Number(minutes) > 0)) throw new Error(t('Enter the length in minutes.'));
  return {
    title: title.trim(),
    at: begins,
    for_ms: Math.round(Number(minutes) * MINUTE_MS),
    repeat,
    place: place.trim(),
    agenda: topicsOf(agenda),
  };
}

/**
 * Returns the fields that set a meeting's time zone to the browser's, or renew its offsets. A
 * meeting in another zone keeps its zone.
 * @param at the meeting's start, as typed
 * @param present the meeting's current zone
 */
function zoneFields(at: string, present?: Api.Meeting['zone']) {
  const name = timeZone();
  if (name !== (present?.name ?? name) || name === 'UTC') return {};
  const isSkipped = toLocalInput(Date.parse(at)) !== at; // daylight saving time skips this time
  return {
    zone: zoneOf(name, Date.parse(at)),
    local: isSkipped ? Date.parse(`${at}Z`) : undefined,
  };
}

/**
 * Returns an id made of the title and the day. A number is appended if a meeting, perhaps a
 * cancelled one, has that id already.
 */
async function freeId(title: string, at: number) {
  const day = new Date(at).toISOString().slice(0, 10);
  const id = `${idFrom(title).slice(0, 40) || 'meeting'}-${day}`;
  for (let number = 1; ; number++) {
    const name = number === 1 ? id : `${id}-${number}`;
    if (!(await orNull(get('meetings/{id}', { id: name })))) return name;
  }
}

const PlaceInput = (field: { value: string; change: (place: string) => void }) => (
  <Input
    label={t('Place')}
    help={t('An address or a link. Can stay empty.')}
    maxlength={200}
    {...field}
  />
);

/** Shows the fields of a meeting. `zone` is the time zone in which it will repeat. */
function Fields({
  draft,
  change,
  zone = timeZone(),
}: {
  draft: Draft;
  change: (more: Partial<Draft>) => void;
  zone?: string;
}) {
  const options = repetitionsOn(dayIn(zone, draft.at));
  if (!options.some(([repeat]) => repeat === draft.repeat))
    options.push([draft.repeat, t('Choose again for this day')]);
  const field = (name: keyof Draft) => ({
    value: draft[name],
    change: (value: string) => change({ [name]: value }),
  });
  return (
    <>
      <Input label={t('Title')} maxlength={200} {...field('title')} />
      <Input
        type="datetime-local"
        label={t('Begins')}
        help={t('Your time: {zone}', { zone: timeZone() })}
        {...field('at')}
      />
      <Input
        type="number"
        min="1"
        max="10080"
        label={t('Length in minutes')}
        {...field('minutes')}
      />
      <Choice
        label={t('Repeat')}
        help={draft.repeat !== 'never' && t('It keeps its day and time in {zone}.', { zone })}
        options={options}
        value={draft.repeat}
        change={(repeat) => change({ repeat })}
      />
      <PlaceInput {...field('place')} />
      <AgendaInput {...field('agenda')} />
    </>
  );
}

/** Returns what was typed into a form, which survives a reload, and functions to change it. */
function useEdits<Values>(name: string) {
  const [edits, setEdits] = useKept<Partial<Values>>(name, {});
  return {
    edits,
    change: (more: Partial<Values>) => setEdits({ ...edits, ...more }),
    discard: () => setEdits(null),
  };
}

const Discard = ({ edits, discard }: { edits: object; discard: () => void }) =>
  Object.keys(edits).length > 0 && (
    <p class="row small">
      {t('This browser keeps your draft.')}
      <button type="button" class="link" onClick={discard}>
        {t('Discard the draft')}
      </button>
    </p>
  );

/** Returns the groups for which the reader may call a meeting. '' stands for all members. */
function useMeetingGroups(): [id: string, title: string][] {
  const reader = useReader();
  const all = useAnswer(reader.bound ? 'groups' : null, { limit: 1000 }).value?.items ?? [];
  const titleOf = (id: string) =>
    id ? all.find((group) => group.id === id)?.title || id : t('All members');
  const ids = may(reader, 'meetings')
    ? ['', ...all.map(({ id }) => id)]
    : groupsUnder(reader.powers, 'meetings');
  return ids.map((id) => [id, titleOf(id)]);
}

function Call() {
  const groups = useMeetingGroups();
  const { edits, change, discard } = useEdits<Draft & { group: string }>(
    `meeting ${useReader().id}`,
  );
  const [group] = groups.find(([id]) => id === edits.group) ?? groups[0];
  const draft: Draft = {
    title: '',
    at: '',
    minutes: '60',
    repeat: 'never',
    place: '',
    agenda: '',
    ...edits,
  };
  const command = async (): Promise<Command<'meeting.call'>> => {
    const fields = fieldsOf(draft);
    const id = await freeId(fields.title, fields.at);
    return {
      kind: 'meeting.call',
      body: {
        id,
        ...fields,
        place: fields.place || undefined,
        group: group || undefined,
        ...zoneFields(draft.at),
      },
    };
  };
  return (
    <div class="narrow">
      <div class="stack">
        <Fields draft={draft} change={change} />
        {groups.some(([id]) => id) && (
          <Choice
            label={t('Who meets')}
            value={group}
            change={(chosen) => change({ group: chosen })}
            options={groups}
          />
        )}
        <ShortNotice at={draft.at} group={group} />
        <Act
          key={JSON.stringify([draft, group])}
          label={t('Call the meeting')}
          main
          command={command}
          onDone={(body) => {
            discard();
            navigate(`/${pathOf('meetings', body.id)}`);
          }}
        >
          <p>
            <strong>{t('Everybody sees it in the calendar.')}</strong>{' '}
            {t('You can change or cancel it later.')}
          </p>
        </Act>
        <Discard edits={edits} discard={discard} />
      </div>
    </div>
  );
}

function Change({ meeting }: { meeting: Api.Meeting }) {
  const member = useReader().id;
  // A draft belongs to one version of the meeting, so it cannot undo another member's change.
  const nameFor = ({ id, sequence }: Api.Meeting) => `meeting ${member} ${id} ${sequence}`;
  const atFirstEdit = useRef(meeting);
  if (!readKept(nameFor(atFirstEdit.current))) atFirstEdit.current = meeting;
  const before = atFirstEdit.current;
  const { edits, change, discard } = useEdits<Draft>(nameFor(before));
  const draft = { ...draftOf(before), ...edits };
  const [reason, setReason] = useState('');
  const { id, repeat, sequence } = meeting;
  const toMeeting = () => navigate(`/${pathOf('meetings', id)}`);
  const was = draftOf(before);
  const restartsNotice =
    draft.at !== was.at ||
    draft.repeat !== was.repeat ||
    Number(draft.minutes) > Number(was.minutes);
  const command = async (): Promise<Command<'meeting.update'>> => {
    if (sequence !== before.sequence)
      throw new Error(t('Another member has changed this meeting meanwhile. Load the page again.'));
    const names = DRAFT_FIELDS.filter((name) => draft[name] !== was[name]);
    if (names.length === 0) throw new Error(t('You have not changed anything yet.'));
    const fields = fieldsOf(draft, names.includes('at'));
    const changed = names
      .map((name) => (name === 'minutes' ? 'for_ms' : name))
      .map((name): [string, unknown] => [name, fields[name]]);
    return {
      kind: 'meeting.update',
      body: {
        id,
        ...Object.fromEntries(changed),
        ...(names.includes('at') && zoneFields(draft.at, meeting.zone)),
      },
    };
  };
  return (
    <div class="narrow stack wide">
      <Section title={t('Change it')}>
        <Fields
          draft={draft}
          change={change}
          zone={meeting.zone?.name ?? (draft.at === was.at ? 'UTC' : timeZone())}
        />
        {restartsNotice && <ShortNotice at={draft.at} group={meeting.group} />}
        <Act
          key={JSON.stringify(draft)}
          label={t('Change the meeting')}
          main
          command={command}
          onDone={() => {
            discard();
            toMeeting();
          }}
        >
          <p>
            <strong>{t('Calendars that subscribe to this one change too.')}</strong>{' '}
            {repeat && t('All later repetitions follow.')}
          </p>
          {Boolean(meeting.exceptions?.length) && (
            <p>
              {t('Occurrences stay cancelled or moved only if the meeting is still on their days.')}{' '}
              {t('Otherwise, first cancel those that are moved.')}
            </p>
          )}
        </Act>
        <Discard edits={edits} discard={discard} />
      </Section>
      {repeat && (
        <>
          <MakeUp meeting={meeting} onDone={toMeeting} />
          <ChangeOccurrence meeting={meeting} onDone={toMeeting} />
          <ChangeZone meeting={meeting} onDone={toMeeting} />
        </>
      )}
      <Section title={t('Cancel it')}>
        <Input
          label={t('Reason')}
          help={t('Everybody can read it. Can stay empty.')}
          maxlength={200}
          value={reason}
          change={setReason}
        />
        <Act
          key={reason}
          label={t('Cancel the meeting')}
          danger
          command={() => ({
            kind: 'meeting.cancel',
            body: { id, reason: reason.trim() || undefined },
          })}
          onDone={toMeeting}
        >
          <p>
            <strong>
              {repeat
                ? t('The meeting and all its repetitions are cancelled.')
                : t('The meeting is cancelled.')}
            </strong>{' '}
            {t('This cannot be undone, but you can call a new one.')}
          </p>
        </Act>
      </Section>
    </div>
  );
}

/** Offers the changes that officers can make if the rules or a vote have fixed a meeting. */
function ChangeFixed({ meeting }: { meeting: Api.Meeting }) {
  const { id, agenda, repeat, origin, skippable, movable } = meeting;
  const hasPlace = origin === 'constitution';
  const [place, setPlace] = useState<string>(); // undefined: it stays
  const toMeeting = () => navigate(`/${pathOf('meetings', id)}`);
  const [typed, setTyped] = useState(agenda.join('\n'));
  return (
    <div class="narrow stack wide">
      <Section title={hasPlace ? t('Place and agenda') : t('Set the agenda')}>
        {!skippable && !movable && (
          <p>{t('Only an enacted proposal can move or cancel this meeting.')}</p>
        )}
        {hasPlace && <PlaceInput value={place ?? meeting.place ?? ''} change={setPlace} />}
        <AgendaInput value={typed} change={setTyped} />
        <Act
          key={JSON.stringify([typed, place])}
          label={hasPlace ? t('Save place and agenda') : t('Save the agenda')}
          atOnce
          main
          command={() => ({
            kind: 'meeting.update',
            body: { id, agenda: topicsOf(typed), place: place?.trim() },
          })}
          onDone={toMeeting}
        />
      </Section>
      <MakeUp meeting={meeting} onDone={toMeeting} />
      {(skippable || movable) && repeat && (
        <ChangeOccurrence meeting={meeting} onDone={toMeeting} />
      )}
    </div>
  );
}

export const NewMeeting = () => (
  <>
    <h1 tabindex={-1}>{t('Call a meeting')}</h1>
    <ChairsOnly powers={['meetings']}>
      <Call />
    </ChairsOnly>
  </>
);

export function ChangeMeeting({ id }: { id: string }) {
  const answer = useAnswer(
    'meetings/{id}',
    { id },
    (event) => event.type.startsWith('meeting.') && event.meeting === id,
  );
  return (
    <>
      <Heading
        title={
          answer.value
            ? tx('Change: {title}', { title: titleWords(id, answer.value.title) })
            : t('Change or cancel a meeting')
        }
        actions={
          <a class="button" href={`/${pathOf('meetings', id)}`}>
            {t('See the meeting')}
          </a>
        }
      />
      <ChairsOnly powers={['meetings']}>
        <Loaded from={answer}>
          {(meeting) =>
            meeting.next ? (
              (meeting.origin ?? 'hand') === 'hand' ? (
                <Change meeting={meeting} />
              ) : (
                <ChangeFixed meeting={meeting} />
              )
            ) : (
              <p class="note" role="status">
                {meeting.status === 'cancelled'
                  ? t('This meeting is cancelled, and cannot be changed.')
                  : t('This meeting is over, and cannot be changed.')}{' '}
                <a href="/chair/meeting">{t('Call a new one')}</a>
              </p>
            )
          }
        </Loaded>
      </ChairsOnly>
    </>
  );
}
