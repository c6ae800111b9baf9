// Calling, changing and cancelling a meeting.
import { useRef, useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { get, orNull, pathOf } from '../lib/api.ts';
import { idFrom } from '../lib/people.ts';
import { groupsUnder, may, useReader } from '../lib/reader.ts';
import { navigate } from '../lib/router.ts';
import type { Command } from '../lib/sign.ts';
import { timeZone, toLocalInput } from '../lib/time.tsx';
import { zoneOf } from '../lib/zone.ts';
import { Act } from '../parts/act.tsx';
import { ChairsOnly } from '../parts/chairs_only.tsx';
import { Choice, Input } from '../parts/input.tsx';
import { Loaded, Section } from '../parts/parts.tsx';
import { ChangeOccurrence, ChangeZone } from './chair_meeting_series.tsx';

const MINUTE_MS = 60_000;
/**
 * The first state machine version in which meetings have time zones, and single occurrences can be
 * changed.
 */
const ZONES_FROM = 5;
type Repetition = NonNullable<Api.Meeting['repeat']> | 'never';
const REPETITIONS: [Repetition, string][] = [
  ['never', 'never'],
  ['weekly', 'every week'],
  ['monthly', 'every month'],
];
const LONG_REPETITIONS: [Repetition, string][] = [
  ['quarterly', 'every three months'],
  ['yearly', 'every year'],
];

const hasZones = (cluster?: Api.Paths['cluster']) => Number(cluster?.rules) >= ZONES_FROM;
const useCluster = () =>
  useAnswer('cluster', {}, (event) => event.type === 'cluster.upgraded').value;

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
  if (!title.trim()) throw new Error('Enter a title first.');
  if (sendsAt && !(begins > Date.now())) throw new Error('Choose a beginning that is not over.');
  if (!(Number(minutes) > 0)) throw new Error('Enter the length in minutes.');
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
async function zoneFields(at: string, present?: Api.Meeting['zone']) {
  const name = timeZone();
  if (name !== (present?.name ?? name) || name === 'UTC' || !hasZones(await get('cluster', {})))
    return {};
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

const AgendaInput = (field: { value: string; change: (value: string) => void }) => (
  <Input
    as="textarea"
    label="Agenda"
    help="One topic a line, such as “Holidays” or “proposal/H-003”"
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
  const cluster = useCluster();
  const repeats = hasZones(cluster)
    ? `It keeps its day and time in ${zone}.`
    : 'It keeps its day and time in UTC, until this cluster is upgraded ' +
      'and a chair gives it a time zone.';
  const field = (name: keyof Draft) => ({
    value: draft[name],
    change: (value: string) => change({ [name]: value }),
  });
  return (
    <>
      <Input label="Title" maxlength={200} {...field('title')} />
      <Input
        type="datetime-local"
        label="Begins"
        help={`Your time: ${timeZone()}`}
        {...field('at')}
      />
      <Input type="number" min="1" max="10080" label="Length in minutes" {...field('minutes')} />
      <Choice
        label="Repeat"
        help={cluster && draft.repeat !== 'never' && repeats}
        options={hasZones(cluster) ? [...REPETITIONS, ...LONG_REPETITIONS] : REPETITIONS}
        value={draft.repeat}
        change={(repeat) => change({ repeat })}
      />
      <Input
        label="Place"
        help="An address or a link. Can stay empty."
        maxlength={200}
        {...field('place')}
      />
      <AgendaInput {...field('agenda')} />
    </>
  );
}

function useEdits(): [Partial<Draft>, (more: Partial<Draft>) => void] {
  const [edits, setEdits] = useState<Partial<Draft>>({});
  return [edits, (more) => setEdits((old) => ({ ...old, ...more }))];
}

/** Returns the groups for which the reader may call a meeting. '' stands for all members. */
function useMeetingGroups() {
  const reader = useReader();
  const all = useAnswer(reader.bound ? 'groups' : null, { limit: 1000 }).value?.items ?? [];
  return may(reader, 'meetings')
    ? ['', ...all.map(({ id }) => id)]
    : groupsUnder(reader.powers, 'meetings');
}

function Call() {
  const groups = useMeetingGroups();
  const [group, setGroup] = useState(groups[0]);
  const [edits, change] = useEdits();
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
        ...(await zoneFields(draft.at)),
      },
    };
  };
  return (
    <div class="narrow">
      <Section title="The meeting">
        <Fields draft={draft} change={change} />
        {groups.some(Boolean) && (
          <Choice
            label="Who meets"
            value={group}
            change={setGroup}
            options={groups.map((each) => [each, each || 'all members'])}
          />
        )}
        <Act
          key={JSON.stringify([draft, group])}
          label="Call the meeting"
          main
          command={command}
          onDone={(body) => navigate(`/${pathOf('meetings', body.id)}`)}
        >
          <p>
            <strong>Everybody sees it in the calendar.</strong> You can change or cancel it later.
          </p>
        </Act>
      </Section>
    </div>
  );
}

function Change({ meeting }: { meeting: Api.Meeting }) {
  const [edits, change] = useEdits();
  const atFirstEdit = useRef(meeting);
  if (Object.keys(edits).length === 0) atFirstEdit.current = meeting;
  const before = atFirstEdit.current;
  const draft = { ...draftOf(before), ...edits };
  const [reason, setReason] = useState('');
  const { id, repeat, sequence } = meeting;
  const toMeeting = () => navigate(`/${pathOf('meetings', id)}`);
  const isSeries = hasZones(useCluster()) && repeat;
  const command = async (): Promise<Command<'meeting.update'>> => {
    if (sequence !== before.sequence)
      throw new Error(
        'Another member has changed this meeting in the meantime. ' +
          'Load the page again to see how it is now.',
      );
    const names = DRAFT_FIELDS.filter((name) => draft[name] !== draftOf(before)[name]);
    if (names.length === 0) throw new Error('You have not changed anything yet.');
    const fields = fieldsOf(draft, names.includes('at'));
    const changed = names
      .map((name) => (name === 'minutes' ? 'for_ms' : name))
      .map((name): [string, unknown] => [name, fields[name]]);
    return {
      kind: 'meeting.update',
      body: {
        id,
        ...Object.fromEntries(changed),
        ...(names.includes('at') && (await zoneFields(draft.at, meeting.zone))),
      },
    };
  };
  return (
    <div class="narrow stack wide">
      <Section title="Change it">
        <Fields
          draft={draft}
          change={change}
          zone={meeting.zone?.name ?? (draft.at === draftOf(before).at ? 'UTC' : timeZone())}
        />
        <Act
          key={JSON.stringify(draft)}
          label="Change the meeting"
          main
          command={command}
          onDone={toMeeting}
        >
          <p>
            <strong>Calendars that subscribe to this one change too.</strong>
            {repeat && ' All later repetitions follow.'}
            {Boolean(meeting.exceptions?.length) &&
              ' Occurrences stay cancelled or moved only if the meeting is still on their days. ' +
                'Otherwise, first cancel those that are moved.'}
          </p>
        </Act>
      </Section>
      {isSeries && (
        <>
          <ChangeOccurrence meeting={meeting} onDone={toMeeting} />
          <ChangeZone meeting={meeting} onDone={toMeeting} />
        </>
      )}
      <Section title="Cancel it">
        <Input
          label="Reason"
          help="Everybody can read it. Can stay empty."
          maxlength={200}
          value={reason}
          change={setReason}
        />
        <Act
          key={reason}
          label="Cancel the meeting"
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
                ? 'The meeting and all its repetitions are cancelled.'
                : 'The meeting is cancelled.'}
            </strong>{' '}
            This cannot be undone, but you can call a new one.
          </p>
        </Act>
      </Section>
    </div>
  );
}

/** Sets the agenda of a meeting whose time and place cannot be changed by hand. */
function SetAgenda({ meeting: { id, agenda } }: { meeting: Api.Meeting }) {
  const [typed, setTyped] = useState(agenda.join('\n'));
  return (
    <div class="narrow">
      <Section title="Set the agenda">
        <p>Only an enacted proposal can move or cancel this meeting.</p>
        <AgendaInput value={typed} change={setTyped} />
        <Act
          key={typed}
          label="Save the agenda"
          main
          command={() => ({ kind: 'meeting.update', body: { id, agenda: topicsOf(typed) } })}
          onDone={() => navigate(`/${pathOf('meetings', id)}`)}
        />
      </Section>
    </div>
  );
}

export const NewMeeting = () => (
  <>
    <h1 tabindex={-1}>Call a meeting</h1>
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
      <h1 tabindex={-1}>
        {answer.value ? `Change or cancel: ${answer.value.title}` : 'Change or cancel a meeting'}
      </h1>
      <p>
        <a href={`/${pathOf('meetings', id)}`}>See the meeting</a>
      </p>
      <ChairsOnly powers={['meetings']}>
        <Loaded from={answer}>
          {(meeting) =>
            meeting.next ? (
              (meeting.origin ?? 'hand') === 'hand' ? (
                <Change meeting={meeting} />
              ) : (
                <SetAgenda meeting={meeting} />
              )
            ) : (
              <p class="note" role="status">
                This meeting is {meeting.status === 'cancelled' ? 'cancelled' : 'over'}, and cannot
                be changed. <a href="/chair/meeting">Call a new one</a>
              </p>
            )
          }
        </Loaded>
      </ChairsOnly>
    </>
  );
}
