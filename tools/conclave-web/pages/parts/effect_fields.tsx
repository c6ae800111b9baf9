// The fields of one effect in the form of a proposal.
import type * as Api from 'conclave-client/answers.ts';
import { useAnswer } from '../lib/answer.ts';
import { MEETING_MINUTES, type Row } from '../lib/effect_rows.ts';
import { t } from '../lib/language.tsx';
import { useNames } from '../lib/names.ts';
import { keysInForce, NAME_MAX, sparesInForce } from '../lib/people.ts';
import { dateTime, deadlineOf, exactLength, timeZone } from '../lib/time.tsx';
import { Choice, Input } from './input.tsx';
import { keyName } from './key_list.tsx';
import { MemberPicker } from './member_picker.tsx';

type Props = { row: Row; change: (more: Partial<Row>) => void };

const valueField = ({ row, change }: Props) => ({
  value: row.value ?? '',
  change: (value: string) => change({ value }),
});

const choices = (options: [string, string][]): [string, string][] => [
  ['', t('Choose …')],
  ...options,
];

const Member = ({ row, change }: Props) => (
  <MemberPicker label={t('Member')} value={row.member} change={(member) => change({ member })} />
);

function Device(props: Props) {
  const { member: id } = props.row;
  const member = useAnswer(id ? 'members/{id}' : null, { id }).value;
  const keys = member ? [...keysInForce(member), ...sparesInForce(member)] : [];
  return (
    <>
      <Member row={props.row} change={(more) => props.change({ ...more, value: '' })} />
      <Choice
        label={t('Device')}
        options={choices(keys.map((entry) => [entry.key, keyName(entry)]))}
        {...valueField(props)}
      />
    </>
  );
}

/** Returns the longest notice that a step needs of a meeting of all members. */
function noticeOf({ tracks = {} }: Api.ConstitutionFile) {
  let longest = 0;
  for (const { steps } of Object.values(tracks))
    for (const [at, { meeting }] of steps.entries()) {
      const voters = [steps.slice(at).find(({ kind }) => kind === 'vote')?.by ?? []].flat();
      const body = meeting?.group ?? (voters.length === 1 ? voters[0] : 'members');
      if (body === 'members') longest = Math.max(longest, Number(meeting?.notice ?? 0));
    }
  return longest;
}

/** Says by when the proposal must pass, so that its meeting has enough notice. */
function deadlineWords(noticeMs: number, begins = '') {
  const length = exactLength(noticeMs);
  const lastMs = Date.parse(begins) - noticeMs;
  if (lastMs > Date.now())
    return t(
      'The meeting needs {length} of notice, so the last signature or vote is needed by {time}.',
      { length, time: deadlineOf(lastMs) },
    );
  return t(
    'The meeting needs {length} of notice after the last signature or vote. Choose a day that leaves time for both.',
    { length },
  );
}

function NewMeeting({ row, change }: Props) {
  const file = useAnswer('constitution', { words: undefined }).value?.file;
  const noticeMs = file ? noticeOf(file) : 0;
  const longestMs = Number(file?.room?.special_meeting ?? 0);
  const isTooEarly = Date.parse(row.begins ?? '') < Date.now() + noticeMs;
  return (
    <>
      <Input label={t('Title of the meeting')} maxlength={200} {...valueField({ row, change })} />
      <Input
        type="datetime-local"
        label={t('Begins')}
        help={t('In your time zone, {zone}', { zone: timeZone() })}
        value={row.begins ?? ''}
        change={(begins) => change({ begins })}
      />
      {noticeMs > 0 && (
        <p class={isTooEarly ? 'note warn' : 'note'} role="status">
          {deadlineWords(noticeMs, row.begins)}
        </p>
      )}
      <Input
        type="number"
        min={1}
        label={t('Length in minutes')}
        help={longestMs > 0 && t('It can last up to {length}.', { length: exactLength(longestMs) })}
        value={row.minutes ?? MEETING_MINUTES}
        change={(minutes) => change({ minutes })}
      />
      <Input label={t('Place')} value={row.place ?? ''} change={(place) => change({ place })} />
    </>
  );
}

function CalledMeeting(props: Props) {
  const meetings = useAnswer('meetings', { coming: true, limit: 1000 }).value?.items ?? [];
  const options = meetings
    .filter(({ status, next }) => status === 'called' && next)
    .map(({ id, title, next }): [string, string] => [id, `${title}, ${dateTime(Number(next))}`]);
  return <Choice label={t('Meeting')} options={choices(options)} {...valueField(props)} />;
}

function Withholding(props: Props) {
  const all = useAnswer('withholdings', { limit: 1000 }).value?.items ?? [];
  const inForce = all.filter(({ restored }) => restored === '0');
  const nameOf = useNames(inForce.map(({ by }) => by).filter(Boolean));
  const options = inForce.map(({ id, by, time, reason }): [string, string] => [
    id,
    [`#${id}`, by && nameOf(by), dateTime(Number(time)), reason].filter(Boolean).join(' · '),
  ]);
  return (
    <Choice
      label={t('Texts that were taken down')}
      options={choices(options)}
      {...valueField(props)}
    />
  );
}

export function EffectFields(props: Props) {
  const field = valueField(props);
  switch (props.row.what.split(' ')[0]) {
    case '':
    case 'elect':
    case 'empty':
      return null;
    case 'weight':
      return (
        <>
          <Member {...props} />
          <Input type="number" min={1} label={t('Weight of the vote')} {...field} />
        </>
      );
    case 'rename':
      return (
        <>
          <Member {...props} />
          <Input label={t('Name')} maxlength={NAME_MAX} {...field} />
        </>
      );
    case 'key':
      return <Device {...props} />;
    case 'recover':
      return (
        <Input
          label={t('The link from their new device')}
          help={t(
            'It replaces all their devices, and nobody can stop that. Make sure that the link is really theirs.',
          )}
          {...field}
        />
      );
    case 'call':
      return <NewMeeting {...props} />;
    case 'cancel':
      return <CalledMeeting {...props} />;
    case 'unhide':
      return (
        <Input
          type="number"
          min={1}
          label={t('Number of the comment')}
          help={t('It stands below the hidden comment.')}
          {...field}
        />
      );
    case 'restore':
      return <Withholding {...props} />;
    case 'json':
      return (
        <Input
          as="textarea"
          label={t('The change as JSON')}
          help={<code>{'{"node.remove": {"id": 4}}'}</code>}
          spellcheck={false}
          {...field}
        />
      );
    default:
      return <Member {...props} />;
  }
}
