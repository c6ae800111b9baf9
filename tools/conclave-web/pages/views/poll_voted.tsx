// The page after a vote: it is counted, what happens next, and the receipt.
import type * as Api from 'conclave-client/answers.ts';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import { pathOf } from '../lib/api.ts';
import { dismiss } from '../lib/cast.ts';
import { saveDraft, type Pending } from '../lib/draft.ts';
import { answersOf, entriesOf, isFinal, mayReplace } from '../lib/entries.ts';
import { t, tx } from '../lib/language.tsx';
import { useOwnBallot } from '../lib/own_ballot.ts';
import { isSecondRound, isVoting } from '../lib/phase.ts';
import { deadlineOf } from '../lib/time.tsx';
import { useWayBackDue } from '../lib/way_back.ts';
import { Answers } from '../parts/answer.tsx';
import { Counted, OwnAnswers, Terms } from '../parts/ballot.tsx';
import { Icon } from '../parts/icon.tsx';
import { NextVoter } from '../parts/next_voter.tsx';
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

function endWords(poll: Api.Poll, mayChange: boolean) {
  const time = deadlineOf(Number(poll.closes_at));
  if (!isVoting(poll)) return t('The vote has closed.');
  if (!mayChange) return t('The vote closes on {time} at the latest. Yours is final.', { time });
  if (poll.room_closes_from)
    return t('The vote ends once all who are present have voted. Until then you can change yours.');
  return t('The vote closes on {time}. Until then you can change yours.', { time });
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
  const isWayBackDue = useWayBackDue(member);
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
  const ballot = isCurrent && own.value?.ballot;
  const mayChange = isVoting(poll) && (ballot ? mayReplace(poll, ballot) : !isFinal(poll, answers));
  const hasSecond = Boolean(poll.hidden?.second_for_ms) && !isSecondRound(poll);
  const leave = () => dismiss(member, poll.id);
  const change = () => {
    saveDraft(member, poll, entries);
    leave();
  };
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
        {sent.entries && (!ballot || poll.hidden) ? (
          <Answers poll={poll} answers={answers} />
        ) : (
          ballot && <OwnAnswers poll={poll} ballot={ballot} />
        )}
        {own.value?.voter && <Terms poll={poll} voter={own.value.voter} isCast />}
        <SpareOffer />
        <p class="lead">
          {endWords(poll, mayChange)}{' '}
          {hasSecond && t('A second round follows, in which you can change your answer.')}
        </p>
        {!isWayBackDue && <NextVote member={member} poll={poll.id} />}
        {!isWayBackDue && (
          <div class="row">
            <button onClick={leave}>
              {poll.state !== 'open'
                ? t('See the result')
                : poll.hidden
                  ? t('See the vote')
                  : t('See the votes so far')}
            </button>
            {mayChange && <button onClick={change}>{t('Change my vote')}</button>}
            <NextVoter member={member} />
          </div>
        )}
        {ballot && <Counted poll={poll} ballot={ballot} />}
      </div>
    </div>
  );
}
