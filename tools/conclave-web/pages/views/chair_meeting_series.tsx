// The forms with which a chair changes one occurrence, or the time zone, of a repeating meeting.
import type * as Api from 'conclave-client/answers.ts';
import type { Command } from 'conclave-client/sign.ts';
import { useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import { t } from '../lib/language.tsx';
import { useReader } from '../lib/reader.ts';
import { dateTime, lengthOf, timeZone } from '../lib/time.tsx';
import { dayIn, isKnownZone, repetitionOf, zoneOf } from '../lib/zone.ts';
import { Act } from '../parts/act.tsx';
import { Choice, Input } from '../parts/input.tsx';
import { Loaded, Section } from '../parts/parts.tsx';

const OFFERED = 60;
const DAY_MS = 86_400_000;
/** Members can arrive this long before a meeting. A fixed one cannot be moved from then on. */
const ARRIVAL_MS = 30 * 60_000;

/** Returns the longest notice of the steps that a meeting of this group takes. */
function useNotice(group?: string | null, withNamed = false) {
  const file = useAnswer(useReader().bound ? 'constitution' : null, { words: undefined }).value
    ?.file;
  const notices = Object.values(file?.tracks ?? {}).flatMap(({ steps }) =>
    steps.map(({ meeting }, at) => {
      const { by = [] } =
        [...steps.slice(at), ...steps.toReversed()].find(({ kind }) => kind === 'vote') ?? {};
      const meets = (by.length === 1 ? by[0] : 'members') === (group || 'members');
      return meets && (withNamed || !meeting?.name) ? Number(meeting?.notice ?? 0) : 0;
    }),
  );
  return Math.max(0, ...notices);
}

const tooSoon = (notice: number) =>
  t(
    'This is too soon for motions that need {length} of notice. To decide them, choose a time after {time}.',
    { length: lengthOf(notice), time: dateTime(Date.now() + notice) },
  );

export function ShortNotice({ at, group }: { at: string; group?: string | null }) {
  const notice = useNotice(group);
  return (
    notice > 0 &&
    Date.parse(at) < Date.now() + notice && (
      <p class="note warn" role="status">
        {tooSoon(notice)}
      </p>
    )
  );
}

const leewayOf = (movable: number) =>
  t('It can move by up to {length} from its regular day.', { length: lengthOf(movable) });

/** Throws if the occurrence of `day` cannot begin at `at`. A `movable` of 0 is no limit. */
function checkMove(move: {
  at: string;
  day: string;
  zone: Api.Meeting['zone'];
  movable: number;
  notice: number;
}) {
  const { at, day, zone, movable, notice } = move;
  if (!(Date.parse(at) > Date.now()))
    throw new Error(t('Choose a new beginning that is not over.'));
  const distance = Math.abs(Date.parse(dayIn(zone?.name ?? 'UTC', at)) - Date.parse(day));
  if (movable && distance > movable) throw new Error(leewayOf(movable));
  if (movable && Date.parse(at) < Date.now() + notice) throw new Error(tooSoon(notice));
}

function optionOf({ day, status, at, regular }: Api.Occurrence): [string, string] {
  const time = dateTime(Number(regular));
  const texts = {
    regular: time,
    moved: t('{time} (moved to {other})', { time, other: dateTime(Number(at)) }),
    cancelled: t('{time} (cancelled)', { time }),
  };
  return [day, texts[status]];
}

function OccurrenceForm({
  meeting: { id, group, skippable, movable, zone },
  occurrences,
  onDone,
}: {
  meeting: Api.Meeting;
  occurrences: Api.Occurrence[];
  onDone: () => void;
}) {
  const [chosen, choose] = useState(occurrences[0].day);
  const [at, setAt] = useState('');
  const [reason, setReason] = useState('');
  const {
    day,
    status,
    regular,
    at: begins,
  } = occurrences.find((each) => each.day === chosen) ?? occurrences[0];
  const notice = useNotice(group, true);
  const maySkip = skippable || !movable;
  const mayMove = movable ? Number(begins) > Date.now() + ARRIVAL_MS : !skippable;
  const mayRestore = maySkip || (mayMove && Number(regular) > Date.now() + notice);
  const commandOf = (
    fields: Omit<Api.MeetingSetOccurrenceBody, 'id' | 'day'>,
  ): Command<'meeting.set-occurrence'> => ({
    kind: 'meeting.set-occurrence',
    body: { id, day, ...fields },
  });
  const why = reason.trim() || undefined;
  const move = () => {
    checkMove({ at, day, zone, movable: Number(movable ?? 0), notice });
    return commandOf({ status: 'moved', at: Date.parse(at), reason: why });
  };
  const time = dateTime(Number(regular));
  return (
    <>
      {movable && <p>{leewayOf(Number(movable))}</p>}
      <Choice
        label={t('Occurrence')}
        options={occurrences.map(optionOf)}
        value={day}
        change={choose}
      />
      <Input
        label={t('Why')}
        help={t('Everybody can read it. Can stay empty.')}
        maxlength={200}
        value={reason}
        change={setReason}
      />
      {mayMove && (
        <Input
          type="datetime-local"
          label={t('New beginning')}
          help={t('Only to move it. Your time: {zone}', { zone: timeZone() })}
          value={at}
          change={setAt}
        />
      )}
      {!movable && <ShortNotice at={at} group={group} />}
      <div class="stack" key={JSON.stringify([day, at, reason])}>
        {mayMove && (
          <Act label={t('Move this occurrence')} command={move} onDone={onDone}>
            <p>
              <strong>{t('Only the meeting of {time} is moved.', { time })}</strong>{' '}
              {t('The others stay as they are.')}
            </p>
          </Act>
        )}
        {maySkip && status !== 'cancelled' && (
          <Act
            label={t('Cancel this occurrence')}
            danger
            command={() => commandOf({ status: 'cancelled', reason: why })}
            onDone={onDone}
          >
            <p>
              <strong>{t('Only the meeting of {time} is cancelled.', { time })}</strong>{' '}
              {t('You can restore it until then.')}
            </p>
          </Act>
        )}
        {mayRestore && status !== 'regular' && (
          <Act
            label={t('Restore this occurrence')}
            command={() => commandOf({ status: 'regular' })}
            onDone={onDone}
          >
            <p>
              <strong>{t('The meeting takes place on {time} again.', { time })}</strong>
            </p>
          </Act>
        )}
      </div>
    </>
  );
}

/** Offers a new time for a past occurrence that did no business, as after an outage. */
export function MakeUp({ meeting, onDone }: { meeting: Api.Meeting; onDone: () => void }) {
  const { id, group, zone, make_up: lost } = meeting;
  const [at, setAt] = useState('');
  const notice = useNotice(group, true);
  if (!lost || Date.parse(lost.day) + Number(lost.movable) + DAY_MS < Date.now() + notice)
    return null;
  const time = dateTime(Number(lost.at));
  const command = (): Command<'meeting.set-occurrence'> => {
    checkMove({ at, day: lost.day, zone, movable: Number(lost.movable), notice });
    const body = { id, day: lost.day, status: 'moved' as const, at: Date.parse(at) };
    return { kind: 'meeting.set-occurrence', body };
  };
  return (
    <Section title={t('Make up a meeting')}>
      <p>
        {t('The meeting of {time} did no business. You can hold it later.', { time })}{' '}
        {leewayOf(Number(lost.movable))}
      </p>
      <Input
        type="datetime-local"
        label={t('New time for that meeting')}
        value={at}
        change={setAt}
      />
      <Act key={at} label={t('Make it up')} command={command} onDone={onDone}>
        <p>
          <strong>{t('Only the meeting of {time} is moved.', { time })}</strong>{' '}
          {t('The others stay as they are.')}
        </p>
      </Act>
    </Section>
  );
}

export function ChangeOccurrence({
  meeting,
  onDone,
}: {
  meeting: Api.Meeting;
  onDone: () => void;
}) {
  const { id } = meeting;
  const answer = useAnswer(
    'meetings/{id}/occurrences',
    { id, limit: OFFERED },
    (event) => event.type.startsWith('meeting.') && event.meeting === id,
  );
  return (
    <Section title={t('Change a single date')}>
      <Loaded from={answer}>
        {({ items }) =>
          items.length > 0 && (
            <OccurrenceForm meeting={meeting} occurrences={items} onDone={onDone} />
          )
        }
      </Loaded>
    </Section>
  );
}

export function ChangeZone({ meeting, onDone }: { meeting: Api.Meeting; onDone: () => void }) {
  const present = meeting.zone?.name;
  const first = present && isKnownZone(present) ? present : timeZone();
  const [name, setName] = useState(first);
  const options = [...new Set([first, 'UTC', ...Intl.supportedValuesOf('timeZone')])]
    .sort()
    .map((each): [string, string] => [each, each]);
  const command = (): Command<'meeting.update'> => ({
    kind: 'meeting.update',
    body: { id: meeting.id, zone: zoneOf(name, Number(meeting.at)) },
  });
  return (
    <Section title={t('Its time zone')}>
      <p>{repetitionOf(meeting)}</p>
      <Choice
        label={t('Time zone')}
        help={t('Renew the rules if the law on summer time has changed.')}
        options={options}
        value={name}
        change={setName}
      />
      <Act
        key={name}
        label={name === present ? t('Renew the rules') : t('Change the time zone')}
        command={command}
        onDone={onDone}
      >
        {name === present ? (
          <p>
            <strong>{t('The meeting keeps its local time.')}</strong>{' '}
            {t('It takes the rules for {zone} from this browser.', { zone: name })}
          </p>
        ) : (
          <p>
            <strong>{t('The next occurrence keeps its time.')}</strong>{' '}
            {t('Later ones follow the clocks in {zone}.', { zone: name })}{' '}
            {t('Cancelled and moved occurrences stay so.')}
          </p>
        )}
      </Act>
    </Section>
  );
}
