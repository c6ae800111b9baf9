// Says when an open vote at a meeting ends before its deadline.
import type * as Api from 'conclave-client/answers.ts';
import { t, tx } from '../lib/language.tsx';
import { Time } from '../lib/time.tsx';

const isPresence = (terms: Api.Term[] = []) =>
  terms.length === 1 && terms[0].measure === 'present' && !terms[0].group;

/** Returns how many voters are present, if a condition of the poll counts them by heads. */
function presentIn({ conditions = [] }: Api.Tally) {
  for (const { left, right, by, have, of } of conditions) {
    if (by === 'heads' && isPresence(left)) return Number(have);
    if (by === 'heads' && isPresence(right)) return Number(of);
  }
  return undefined;
}

function sentenceOf({ questions: [tally], voted }: Api.Poll, from: string) {
  const rule = t('The vote ends once all who are present have voted.');
  const present = presentIn(tally);
  if (present === undefined || present === 0) return rule;
  const count = present - Number(voted);
  if (count > 0) {
    const missing = t(
      { one: '{count} vote is still missing.', other: '{count} votes are still missing.' },
      { count },
    );
    return `${rule} ${missing}`;
  }
  if (tally.verdict.outcome === 'no_quorum')
    return t('All who are present have voted, but the quorum is missing, so the vote stays open.');
  return tx('All who are present have voted. The vote ends {time}.', {
    time: <Time at={Math.max(Number(from), Date.now())} />,
  });
}

export function Closes({ poll }: { poll: Api.Poll }) {
  const time = <Time at={poll.closes_at} />;
  return poll.room_closes_from
    ? tx('Closes {time} at the latest', { time })
    : tx('Closes {time}', { time });
}

export function RoomEnd({ poll }: { poll: Api.Poll }) {
  if (poll.state !== 'open' || !poll.room_closes_from) return null;
  return <p role="status">{sentenceOf(poll, poll.room_closes_from)}</p>;
}
