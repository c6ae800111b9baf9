// The earlier deadlines of a poll, and the form that gives it a later one.
import type * as Api from 'conclave-client/answers.ts';
import { useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import { t, tx } from '../lib/language.tsx';
import { useMayEnd } from '../lib/own_ballot.ts';
import { isSecondRound, isVoting } from '../lib/phase.ts';
import { isManager, useReader } from '../lib/reader.ts';
import { dateTime, deadlineOf, toLocalInput } from '../lib/time.tsx';
import { Act } from './act.tsx';
import { Input } from './input.tsx';
import { Name } from './person.tsx';

const EXTENSIONS_MAX = 3;
const DAY_MS = 86_400_000;

function Form({ poll }: { poll: Api.Poll }) {
  const closes = Number(poll.closes_at);
  const latest = Number(poll.extend_until ?? Infinity);
  const [until, setUntil] = useState(toLocalInput(Math.min(closes + DAY_MS, latest)));
  const [reason, setReason] = useState('');
  const time = new Date(until).getTime();
  const command = () => {
    if (!(time > closes))
      throw new Error(t('Please choose a time after {time}.', { time: dateTime(closes) }));
    if (time > latest)
      throw new Error(t('The rules allow {time} at the latest.', { time: dateTime(latest) }));
    const body = { id: poll.id, closes_at: time, reason: reason.trim() || undefined };
    return { kind: 'poll.extend' as const, body };
  };
  return (
    <details>
      <summary>{t('Give more time')}</summary>
      <div class="stack">
        <Input type="datetime-local" label={t('New deadline')} value={until} change={setUntil} />
        <Input label={t('Why (optional)')} maxlength={256} value={reason} change={setReason} />
        <Act key={`${until} ${reason}`} label={t('Extend the vote')} command={command}>
          <p>
            {time > closes && t('The vote then closes {time}.', { time: deadlineOf(time) })}{' '}
            {poll.extend_until
              ? t('It can be extended only once. All members are told that you did.')
              : t('Everybody sees that you extended it.')}
          </p>
        </Act>
      </div>
    </details>
  );
}

function Offer({ poll }: { poll: Api.Poll }) {
  const reader = useReader();
  const mayEnd = useMayEnd(reader, poll);
  const id = poll.questions[0].proposal ?? '';
  const proposal = useAnswer(poll.extend_until && reader.id ? 'proposals/{id}' : null, {
    id,
  }).value;
  const may = poll.extend_until
    ? proposal && isManager(reader, proposal)
    : mayEnd && (poll.extensions?.length ?? 0) < EXTENSIONS_MAX;
  return may ? <Form key={poll.closes_at} poll={poll} /> : null;
}

export const Extend = ({ poll }: { poll: Api.Poll }) => (
  <>
    {poll.extensions?.map(({ by, from, to, reason }) => (
      <p class="small" key={to}>
        {tx('{name} moved the deadline from {from} to {to}.', {
          name: <Name id={by} />,
          from: dateTime(Number(from)),
          to: dateTime(Number(to)),
        })}{' '}
        {reason && tx('The reason: {reason}', { reason })}
      </p>
    ))}
    {isVoting(poll) &&
      !poll.presider_extends &&
      !(isSecondRound(poll) && poll.hidden?.phase === 'preparing') && <Offer poll={poll} />}
  </>
);
