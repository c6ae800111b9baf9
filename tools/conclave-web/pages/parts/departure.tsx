// Leaving the group, and the departures that officers record.
import type * as Api from 'conclave-client/answers.ts';
import { useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import { t, tx } from '../lib/language.tsx';
import type { ClusterEvent } from '../lib/live.ts';
import { useConstitution, useReader } from '../lib/reader.ts';
import { dateTime } from '../lib/time.tsx';
import { Act } from './act.tsx';
import { useHello } from './brand.tsx';
import { Input } from './input.tsx';
import { Loaded, Status } from './parts.tsx';
import { Name } from './person.tsx';

/** Says what an active member loses by leaving. Only the rules tell whether reading ends. */
function Losses() {
  const { bound } = useReader();
  const isPrivate = useHello()?.reads === 'members';
  const rules = useAnswer(bound && isPrivate ? 'constitution' : null, { words: undefined });
  const stays = t(
    'You lose your offices and all later votes, but can still read. Only the group can take you back.',
  );
  const ends = t(
    'You lose your offices and all later votes, and can no longer read what only members can. Only the group can take you back.',
  );
  if (!isPrivate) return <p>{stays}</p>;
  if (!bound) return <p>{ends}</p>;
  return <Loaded from={rules}>{({ file }) => <p>{file.leavers_read ? stays : ends}</p>}</Loaded>;
}

export const Leave = ({ isActive, onDone }: { isActive: boolean; onDone: () => void }) => (
  <Act
    label={t('End my membership')}
    danger
    command={() => ({ kind: 'member.leave', body: {} })}
    onDone={onDone}
  >
    {isActive ? (
      <Losses />
    ) : (
      <p>{t('Your account is closed for good. You can return only by a new invitation.')}</p>
    )}
    <p>{t('Votes that you have cast stay valid.')}</p>
  </Act>
);

function RecordDeparture({ id, open }: { id: string; open: boolean }) {
  const [reason, setReason] = useState('');
  const command = () => {
    if (!reason.trim()) throw new Error(t('Give a reason.'));
    return { kind: 'departure.record' as const, body: { id, reason } };
  };
  return (
    <details open={open}>
      <summary>{t('Has this member left?')}</summary>
      <div class="stack tight">
        <Input
          label={t('Reason')}
          help={t('Everybody can read it.')}
          value={reason}
          change={setReason}
          maxlength={120}
        />
        <Act key={reason} label={t('Record the departure')} danger command={command}>
          <p>
            {t(
              'It takes two officers. The membership ends 14 days later, unless a member objects.',
            )}
          </p>
        </Act>
      </div>
    </details>
  );
}

function stateWords({ id, state, officer, second, objector, until }: Api.Departure) {
  const [name, one, other] = [id, objector || officer, second].map((each) => <Name id={each} />);
  const values = { name, one, other, time: dateTime(Number(until)) };
  return {
    confirming: tx('{one} says that {name} has left. A second officer must confirm it.', values),
    waiting: tx(
      '{one} and {other} say that {name} has left. The membership ends on {time}, unless a member objects.',
      values,
    ),
    objected: tx('{one} objected to the departure, so only a vote can remove {name}.', values),
  }[state];
}

const concerns = ({ type }: ClusterEvent) => type === 'departure.changed';

/** Shows the departure of an active member, with what the reader can do about it. */
export function Departure({ id }: { id: string }) {
  const reader = useReader();
  const cluster = useConstitution().value;
  const path = cluster?.constitution ? 'departures' : null;
  const departure = useAnswer(path, { member: id }, concerns).value?.items.at(0);
  const isObjected = departure?.state === 'objected';
  const seconds = departure?.state === 'confirming' && departure.officer !== reader.id;
  return (
    <>
      {departure && (
        <Status tone="warn" icon="shield">
          {stateWords(departure)}{' '}
          {isObjected ? (
            <a href="/submit">{t('Make a proposal')}</a>
          ) : (
            <a href="/notices">{t('Reason')}</a>
          )}
        </Status>
      )}
      {departure && !isObjected && reader.active && (
        <Act
          label={t('Object to the departure')}
          command={() => ({ kind: 'departure.object', body: { id } })}
        >
          <p>{t('The membership goes on, unless a vote ends it.')}</p>
        </Act>
      )}
      {reader.powers.includes('depart') && id !== reader.id && (!departure || seconds) && (
        <RecordDeparture id={id} open={seconds} />
      )}
    </>
  );
}
