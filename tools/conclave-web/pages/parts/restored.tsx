// Notices a restore from a backup. The notes on what it has lost are loaded only when needed.
import { toHex } from 'conclave-client/bytes.ts';
import { useEffect, useRef } from 'preact/hooks';
import { useAnswer, type Loading } from '../lib/answer.ts';
import { useIdentity } from '../lib/keys.ts';
import { watchState } from '../lib/live.ts';
import type { Loss } from '../lib/losses.ts';
import { useLosses } from '../lib/own_proofs.ts';
import { keysInForce } from '../lib/people.ts';
import { lazy } from './lazy.tsx';

const Losses = lazy(async () => (await import('./losses.tsx')).Losses);
const LostKey = lazy(async () => (await import('./losses.tsx')).LostKey);

export const IfLost = (props: { from: Loading<Loss[]>; isOnHome?: boolean }) =>
  Boolean(props.from.problem ?? props.from.value?.length) && <Losses {...props} />;

/** Says what a restore or an outage has done to a poll, and to the reader's part in it. */
export const PollRestored = ({
  poll,
  words,
}: {
  poll: string;
  words?: { restored?: string[]; outages?: string };
}) => (
  <>
    <IfLost from={useLosses(useIdentity()?.member ?? '', poll)} />
    {words?.restored && <p class="note warn">{words.restored.join(' ')}</p>}
    {words?.outages && <p class="note">{words.outages}</p>}
  </>
);

/**
 * Reloads an open tab after a restore, because all that it remembers is of the former log. A new
 * event stream does not reveal that if the new log has already grown beyond the last event.
 */
export function IfRestored() {
  const who = useIdentity();
  const hello = useAnswer('', {});
  const { cluster, restored } = hello.value ?? {};
  const first = useRef(cluster);
  useEffect(() => watchState((state) => state === 'live' && first.current && hello.reload()), []);
  useEffect(() => {
    first.current ??= cluster;
    if (restored && cluster !== first.current) location.reload();
  }, [cluster, Boolean(restored)]);
  const { value, problem } = useAnswer(who && restored ? 'members/{id}' : null, {
    id: who?.member,
  });
  if (!who || !restored) return null;
  const lacksKey = value && keysInForce(value).every(({ key }) => key !== toHex(who.publicKey));
  return (problem ?? lacksKey) && <LostKey who={who} restored={restored} />;
}
