// The meetings that a constitution fixes, as sentences, and the fields that edit them.
import { useState } from 'preact/hooks';
import { t, tx } from '../../lib/language.tsx';
import { freeName, withValue, type Meeting } from '../../lib/rules.ts';
import { fullTime, timeZone, toLocalInput } from '../../lib/time.tsx';
import { repetitionOf, repetitionsOn, zoneOf } from '../../lib/zone.ts';
import { Choice, Input } from '../input.tsx';
import { ChoiceValue, DurationValue } from './editors.tsx';
import { Rule, RuleSection } from './row.tsx';
import { EditButton, useEditing, Value } from './value.tsx';
import { allOf, groupWords, titleOf } from './words.ts';

export function MeetingFields({
  meeting,
  set,
  keepsRepeat,
}: {
  meeting: Meeting;
  set: (next: Meeting) => void;
  keepsRepeat?: boolean;
}) {
  const [first] = useState(meeting.at ? toLocalInput(meeting.at) : '');
  const [typed, setTyped] = useState(first);
  const move = (text: string) => {
    const at = Date.parse(text) > 0 ? Date.parse(text) : undefined;
    const zone = at && timeZone() !== 'UTC' ? zoneOf(timeZone(), at) : undefined;
    const isSkipped = at && toLocalInput(at) !== text; // by daylight saving time
    // Not every day has each kind of monthly repetition.
    const monthly = repetitionsOn(text).flatMap(([it]) => (it.startsWith('monthly') ? [it] : []));
    const isLost = at && meeting.repeat?.startsWith('monthly') && !monthly.includes(meeting.repeat);
    const repeat = isLost ? monthly[0] : meeting.repeat;
    setTyped(text);
    set({ ...meeting, at, repeat, zone, local: isSkipped ? Date.parse(`${text}Z`) : undefined });
  };
  return (
    <>
      <Input
        type="datetime-local"
        required
        label={t('Date and time')}
        help={t('Your time: {zone}', { zone: timeZone() })}
        min={typed === first ? undefined : toLocalInput(Date.now())}
        max="2999-12-31T23:59"
        value={typed}
        change={move}
      />
      {!keepsRepeat && (
        <Choice
          label={t('Repeat')}
          options={repetitionsOn(typed)}
          value={meeting.repeat ?? 'never'}
          change={(repeat) => set({ ...meeting, repeat })}
        />
      )}
      <Input
        label={t('Place (optional)')}
        value={meeting.place ?? ''}
        change={(place) => set({ ...meeting, place: place || undefined })}
      />
    </>
  );
}

export function whenWords({ at = 0, repeat = 'never', zone, local }: Meeting) {
  if (repeat === 'never') return fullTime(at);
  const offset = zone?.changes.findLast(([from]) => from <= at)?.[1] ?? zone?.offset ?? 0;
  return repetitionOf({ repeat, zone, at: String(local ?? at + offset * 1000) });
}

function MeetingRule({ name, meeting }: { name: string; meeting: Meeting }) {
  const { rules } = useEditing();
  const path = ['meetings', name];
  const { at = 0, place, group, agenda = [] } = meeting;
  const length = (
    <DurationValue
      path={[...path, 'for_ms']}
      question={t('How long does it last?')}
      value={meeting.for_ms}
    />
  );
  return (
    <Rule title={titleOf(name, meeting)} path={path}>
      <div class="rule-text">
        <Value
          path={path}
          question={t('When and where do we meet?')}
          words={[whenWords(meeting), place].filter(Boolean).join(' · ')}
          start={meeting}
          editor={(edited, set) => <MeetingFields meeting={edited} set={set} />}
        />
      </div>
      <div class="rule-text">
        {at > Date.now() && t('The first is on {date}.', { date: fullTime(at) })}{' '}
        {tx('It lasts {length}.', { length })}{' '}
        {group && tx('It is a meeting of {group}.', { group: groupWords(rules, group) })}{' '}
        {agenda.length > 0 && tx('Its agenda: {topics}.', { topics: allOf(agenda) })}{' '}
        <DurationValue
          path={[...path, 'movable']}
          question={t('How far can officers move a date?')}
          value={meeting.movable}
          none={t('No officer can move it.')}
          wording={(most) => t('Officers can move a date by up to {most}.', { most })}
        />{' '}
        <ChoiceValue
          path={[...path, 'skippable']}
          question={t('Can officers cancel a date?')}
          value={meeting.skippable === true || undefined}
          options={[
            [true, t('Officers can cancel a date.')],
            [undefined, t('No officer can cancel it.')],
          ]}
        />
      </div>
    </Rule>
  );
}

function RoomRules() {
  const { rules, isRestructuring } = useEditing();
  const { room } = rules;
  if (!room && !isRestructuring) return null;
  return (
    <Rule title={t('In the room')}>
      <div class="rule-text">
        <DurationValue
          path={['room', 'early_close']}
          question={t('How soon can a vote end if all who are present have voted?')}
          value={room?.early_close}
          none={t('Each vote runs its full time.')}
          wording={(length) =>
            t('After {length}, an open vote ends once all who are present have voted.', { length })
          }
        />{' '}
        <DurationValue
          path={['room', 'extend']}
          question={t('How much time can the presiding member add to a vote?')}
          value={room?.extend}
          none={t('The presiding member cannot extend a vote.')}
          wording={(length) =>
            t('The presiding member can add {length} to a vote, once.', { length })
          }
        />{' '}
        <DurationValue
          path={['room', 'overtime']}
          question={t('How long can the last item go on after the end?')}
          value={room?.overtime}
          none={t('A meeting ends on time.')}
          wording={(length) => t('The last item can go on for {length} after the end.', { length })}
        />{' '}
        <DurationValue
          path={['room', 'special_meeting']}
          question={t('How long can a meeting last that a proposal calls?')}
          value={room?.special_meeting}
          none={t('A proposal can call meetings that repeat, of any length.')}
          wording={(length) => t('A proposal can call one meeting, of up to {length}.', { length })}
        />
      </div>
    </Rule>
  );
}

export function Meetings() {
  const { rules, isRestructuring } = useEditing();
  const meetings = Object.entries(rules.meetings ?? {});
  const add = isRestructuring && (
    <div>
      <EditButton<Meeting>
        look="button"
        question={t('Add a meeting')}
        start={{ title: '', for_ms: 2 * 3_600_000, repeat: 'yearly' }}
        apply={(added) =>
          withValue(rules, ['meetings', freeName(added.title, rules.meetings)], added)
        }
        editor={(added, set) => (
          <>
            <Input
              label={t('Name')}
              required
              value={added.title}
              change={(title) => set({ ...added, title })}
            />
            <MeetingFields meeting={added} set={set} />
          </>
        )}
      >
        {t('Add a meeting')}
      </EditButton>
    </div>
  );
  return (
    <RuleSection title={t('When we meet')} add={add}>
      {meetings.length === 0 && <li>{t('These rules fix no meeting.')}</li>}
      {meetings.map(([name, meeting]) => (
        <MeetingRule key={name} name={name} meeting={meeting} />
      ))}
      <RoomRules />
    </RuleSection>
  );
}
