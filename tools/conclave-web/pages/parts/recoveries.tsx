// Recoveries as all members see them.
import type * as Api from 'conclave-client/answers.ts';
import { useAnswer } from '../lib/answer.ts';
import { t, tx } from '../lib/language.tsx';
import type { ClusterEvent } from '../lib/live.ts';
import { dateTime } from '../lib/time.tsx';
import { Name } from './person.tsx';

const concerns = ({ type }: ClusterEvent) => type === 'recovery.changed';

/** Returns the recoveries of one member, or of all. */
export const useRecoveries = (member?: string) =>
  useAnswer('recoveries', { member, limit: 1000 }, concerns);

export const isUnderWay = ({ state }: Api.Recovery) =>
  state === 'confirming' || state === 'waiting';

/** Says whose recovery this is, and what happens next. */
export function RecoveryWords({ recovery }: { recovery: Api.Recovery }) {
  const { id, state, needed, confirmed, since, until } = recovery;
  const name = <Name id={id} />;
  const count = Math.max(1, Number(needed) - Number(confirmed));
  if (state === 'stopped')
    return tx('{name} stopped a recovery on {time}.', { name, time: dateTime(Number(since)) });
  if (state === 'granted')
    return tx('{name} got back in on {time}.', { name, time: dateTime(Number(since)) });
  return (
    <>
      <b>{tx('{name} has lost access.', { name })}</b>{' '}
      {state === 'waiting'
        ? tx('A new device can vote from {time}, unless an older one stops it.', {
            time: dateTime(Number(until)),
          })
        : t(
            {
              one: '{count} more officer must confirm. Then the public wait begins.',
              other: '{count} more officers must confirm. Then the public wait begins.',
            },
            { count },
          )}
    </>
  );
}
