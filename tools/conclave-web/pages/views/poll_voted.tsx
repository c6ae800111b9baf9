// The page after a vote: it is counted, what happens next, and the receipt.
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { pathOf } from '../lib/api.ts';
import { dismiss } from '../lib/cast.ts';
import { saveDraft, type Pending } from '../lib/draft.ts';
import { answersOf, entriesOf, isFinal } from '../lib/entries.ts';
import { t, tx } from '../lib/language.tsx';
import { useOwnBallot } from '../lib/own_ballot.ts';
import { deadlineOf } from '../lib/time.tsx';
import { Answers } from '../parts/answer.tsx';
import { Counted } from '../parts/ballot.tsx';
import { Icon } from '../parts/icon.tsx';
import { Turnout } from '../parts/seats.tsx';
import { SpareOffer } from '../parts/spare_offer.tsx';

/** Links to another poll that waits for the member. */
function NextVote({ member, poll }: { member: string; poll: string }) {
  const waiting = useAnswer('polls/waiting', { member, limit: 2 }).value?.items ?? [];
  const next = waiting.find(({ id }) => id !== poll);
  const link = next && (
    <a href={`/${pathOf('polls', next.id)}`}>
      <bdi>{next.title}</bdi>
    </a>
  );
  return link && <p>{tx('Another vote needs you: {link}', { link })}</p>;
}

/** `sent` is the ballot that was just counted. `reload` loads the poll again. */
export function Voted({
  poll,
  sent,
  reload,
}: {
  poll: Api.Poll;
  sent: Pending;
  reload: () => void;
}) {
  const { member } = sent;
  const own = useOwnBallot(poll, member);
  // Until it is loaded again, `own` may have the ballot that this one replaced.
  const [isCurrent, setIsCurrent] = useState(false);
  const heading = useRef<HTMLHeadingElement>(null);
  useLayoutEffect(() => {
    heading.current?.focus({ preventScroll: true });
    scrollTo(0, 0);
  }, []);
  useEffect(() => {
    own.reload().then(() => setIsCurrent(true));
    reload();
  }, []);
  const entries = { ...entriesOf(poll.questions), ...sent.entries };
  const answers = answersOf(poll.questions, entries);
  const mayChange = poll.state === 'open' && !isFinal(poll.questions, answers);
  const ballot = isCurrent && own.value?.ballot;
  const leave = () => dismiss(member, poll.id);
  const change = () => {
    saveDraft(member, poll.id, entries);
    leave();
  };
  const time = deadlineOf(Number(poll.closes_at));
  return (
    <div class="voted">
      <figure class="deep">
        <Turnout
          voted={Number(poll.voted)}
          of={Number(poll.roll.heads)}
          mine={poll.voted !== '0' && own.value?.voter?.elector}
        />
      </figure>
      <div class="stack">
        <p class="eyebrow">
          <Icon name="check" />
          <bdi>{poll.title}</bdi>
        </p>
        <h1 tabindex={-1} ref={heading}>
          {t('Your vote is in.')}
        </h1>
        <Answers poll={poll} answers={answers} />
        <p class="lead">
          {poll.state !== 'open'
            ? t('The vote has closed.')
            : mayChange
              ? t('The vote closes on {time}. Until then you can change yours.', { time })
              : t('The vote closes on {time} at the latest. Yours is final.', { time })}
        </p>
        <NextVote member={member} poll={poll.id} />
        <SpareOffer />
        <div class="row">
          <button onClick={leave}>
            {poll.state === 'open' ? t('See the votes so far') : t('See the result')}
          </button>
          {mayChange && <button onClick={change}>{t('Change my vote')}</button>}
        </div>
        {ballot && <Counted poll={poll} ballot={ballot} />}
      </div>
    </div>
  );
}
