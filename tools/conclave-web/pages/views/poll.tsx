// A poll: its question, the member's ballot, the count, and all votes with their reasons.
import type * as Api from 'conclave-client/answers.ts';
import { isNotFound } from 'conclave-client/problem.ts';
import { useEffect, useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { useAnswer, type Loading } from '../lib/answer.ts';
import { dismissCounted, useCast } from '../lib/cast.ts';
import { useDraft, type Entries } from '../lib/draft.ts';
import { answersOf, entriesOf } from '../lib/entries.ts';
import { useIdentity } from '../lib/keys.ts';
import { loadAllSentences, t, tx } from '../lib/language.tsx';
import { useOwnBallot } from '../lib/own_ballot.ts';
import { isOpening, isSecondRound } from '../lib/phase.ts';
import { useReader, useReadsOnlyVotes } from '../lib/reader.ts';
import { nameWords } from '../lib/steps.ts';
import { deadlineOf } from '../lib/time.tsx';
import { Answers } from '../parts/answer.tsx';
import { Ballot, Counted, OwnAnswers } from '../parts/ballot.tsx';
import { NoBallot, Progress } from '../parts/hidden_lazy.tsx';
import { Icon } from '../parts/icon.tsx';
import { lazy } from '../parts/lazy.tsx';
import { Listed } from '../parts/listed.tsx';
import { Markdown } from '../parts/markdown.tsx';
import { Notes } from '../parts/notes.tsx';
import { Badge, Heading, Loaded, Section, Waiting } from '../parts/parts.tsx';
import { Name } from '../parts/person.tsx';
import { AboutQuestion } from '../parts/question.tsx';
import { PollRestored } from '../parts/restored.tsx';
import { Turnout } from '../parts/seats.tsx';
import { SpareReminder } from '../parts/spare_offer.tsx';
import { Voted } from './poll_voted.tsx';

type Props = { poll: Api.Poll };
type OwnProps = Props & { member: string };

// Many people arrive here by a link in an email, so all that the ballot does not need loads later.
const around = () => import('../parts/poll_around.tsx');
const Warnings = lazy(async () => (await around()).Warnings);
const Quorum = lazy(async () => (await around()).Quorum);
const Tools = lazy(async () => (await around()).Tools);
async function decided() {
  await loadAllSentences();
  return import('../parts/decided.tsx');
}
const Decided = lazy(async () => (await decided()).Decided);
const Ended = lazy(async () => (await decided()).Ended);
const Results = lazy(async () => (await around()).Results, <Waiting />);
const Rest = lazy(async () => (await around()).Rest, <Waiting />);
const PollRules = lazy(
  async () => (await import('../parts/poll_rules.tsx')).PollRules,
  <Waiting />,
);
const WithoutKey = lazy(async () => (await import('../parts/without_key.tsx')).WithoutKey);
const Substitute = lazy(async () => {
  await loadAllSentences();
  return (await import('../parts/delegations.tsx')).Substitute;
});

/** Explains why the reader is not on the roll. */
function NotOnRoll({ poll }: Props) {
  const { member } = useReader();
  if (!member) return null;
  const groups = <Listed items={poll.electorate.map(nameWords)} type="disjunction" />;
  return (
    <p class="note">
      {poll.recused === member.id
        ? t('You cannot vote here, because the proposal is about you.')
        : Number(member.time) > Number(poll.opened_at)
          ? t('You cannot vote here, because the vote opened before you became a member.')
          : member.status === 'applicant'
            ? t('You cannot vote here, because you are an applicant.')
            : poll.electorate.length > 0
              ? tx('You cannot vote here, because only the group {groups} can.', { groups })
              : t('You cannot vote here, because you were not an active member when it opened.')}
    </p>
  );
}

/** Shows the ballot of a member, or why they cannot vote. */
function OwnBallot({ poll, member }: OwnProps) {
  const own = useOwnBallot(poll, member);
  return (
    <Loaded from={own}>
      {({ voter, ballot, questions }) =>
        voter && !ballot && isSecondRound(poll) ? (
          <NoBallot voter={voter} />
        ) : voter ? (
          <>
            <Ballot key={member} poll={{ ...poll, questions }} voter={voter} ballot={ballot} />
            {poll.delegation && !ballot && <Substitute poll={poll} member={member} />}
          </>
        ) : (
          <NotOnRoll poll={poll} />
        )
      }
    </Loaded>
  );
}

function YourVote({ poll }: Props) {
  const who = useIdentity();
  if (poll.imported)
    return <p class="note">{t('This poll was imported, so nobody votes here.')}</p>;
  if (isOpening(poll))
    return (
      who && (
        <>
          <Unsent poll={poll} member={who.member} />
          <PastBallot poll={poll} member={who.member} />
        </>
      )
    );
  if (who) return <OwnBallot poll={poll} member={who.member} />;
  return (
    who === null && (
      <div class="stack">
        <p>
          <a class="button main big" href="/sign-in">
            {t('Sign in to vote')}
          </a>
        </p>
        <WithoutKey />
      </div>
    )
  );
}

/** Shows the draft that the member did not send before the poll ended, and scrolls to it. */
function Unsent({ poll, member }: OwnProps) {
  const [draft, setDraft] = useDraft(member, poll);
  const sent = useCast(member, poll.id);
  const own = useOwnBallot(poll, draft ? member : '').value;
  const notice = useRef<HTMLDivElement>(null);
  const isInDoubt = sent !== undefined && sent.state !== 'refused';
  useLayoutEffect(() => notice.current?.focus(), [isInDoubt, own === undefined]);
  if (!draft) return null;
  if (isInDoubt)
    return (
      <p class="note warn" role="status">
        {t('Your ballot is not confirmed yet, so we do not know whether it counts.')}
      </p>
    );
  const entries = { ...entriesOf(poll.questions), ...draft };
  const textOf = (each: Entries) => JSON.stringify(answersOf(poll.questions, each));
  const ballot = own?.ballot;
  if (!own || (ballot && textOf(entries) === textOf(entriesOf(poll.questions, ballot))))
    return null;
  const answers = poll.questions.map(({ question: q }) => ({
    q,
    why: entries[q].why.trim(),
    ...answersOf(poll.questions, entries).find((answer) => answer.q === q),
  }));
  return (
    <div class="note warn unsent" role="alert" tabindex={-1} ref={notice}>
      <p>
        <b>
          {ballot
            ? t('The vote ended before you cast this change, so your earlier ballot counts.')
            : t('The vote ended before you cast this ballot, so it does not count.')}
        </b>
      </p>
      <Answers poll={poll} answers={answers} />
      <p>
        <button onClick={() => setDraft(null)}>{t('Discard this draft')}</button>
      </p>
    </div>
  );
}

/** Shows the member's ballot in a poll that takes no more. */
function PastBallot({ poll, member }: OwnProps) {
  const own = useOwnBallot(poll, member);
  return (
    <Section title={t('Your vote')}>
      <Loaded from={own}>
        {({ voter, ballot }) =>
          ballot ? (
            <>
              <OwnAnswers poll={poll} ballot={ballot} />
              <Counted poll={poll} ballot={ballot} />
            </>
          ) : voter?.void ? (
            <NoBallot voter={voter} />
          ) : (
            <p class="soft">
              {voter?.carried_by
                ? tx('You did not vote. The vote of {name} counted for you too.', {
                    name: <Name id={voter.carried_by} />,
                  })
                : voter
                  ? t('You did not vote.')
                  : t('You could not vote here.')}
            </p>
          )
        }
      </Loaded>
    </Section>
  );
}

const Description = ({ poll }: Props) =>
  poll.description && <Markdown text={poll.description} level={2} isProse />;

const Kind = ({ poll }: Props) => poll.words?.kind && <p class="note warn">{poll.words.kind}</p>;

function State({ poll }: Props) {
  if (isOpening(poll)) return <Badge>{t('Being counted')}</Badge>;
  const hasDeadline = !isSecondRound(poll) || poll.hidden?.phase === 'open';
  return (
    <>
      <Badge tone="good">
        <Icon name="vote" />
        {isSecondRound(poll) ? t('Second round') : t('Vote open')}
      </Badge>
      <span class="small">
        {hasDeadline && t('Closes {time}', { time: deadlineOf(Number(poll.closes_at)) })}
      </span>
    </>
  );
}

function Open({ poll }: Props) {
  const readsLittle = useReadsOnlyVotes();
  const [first, second] = poll.questions;
  return (
    <div class="beside">
      <div class="stack">
        <p class="row">
          <State poll={poll} />
        </p>
        <h1 tabindex={-1} dir="auto">
          {poll.title}
        </h1>
        <Notes of={poll} />
        <Kind poll={poll} />
        <PollRestored poll={poll.id} words={poll.words} />
        {!second && first.title !== poll.title && (
          <p class="question" dir="auto">
            {first.title}
          </p>
        )}
        <Description poll={poll} />
        {!second && <AboutQuestion question={first} />}
        <Warnings poll={poll} />
        {poll.hidden && <Progress poll={poll} />}
        <YourVote poll={poll} />
        <SpareReminder />
      </div>
      <div class="stack wide aside">
        <div class="card flat turnout">
          <Turnout voted={Number(poll.voted)} of={Number(poll.roll.heads)} />
          <Quorum poll={poll} />
        </div>
        <PollRules poll={poll} />
        <Tools poll={poll} />
      </div>
      <div class="stack wide">{!readsLittle && <Rest poll={poll} />}</div>
    </div>
  );
}

function Closed({ poll, member }: OwnProps) {
  const [first, second] = poll.questions;
  return (
    <>
      {member && <Unsent poll={poll} member={member} />}
      {second ? (
        <h1 tabindex={-1} dir="auto">
          {poll.title}
        </h1>
      ) : (
        <Decided tally={first} time={poll.closed_at ?? ''} title={poll.title} />
      )}
      <Kind poll={poll} />
      <PollRestored poll={poll.id} words={poll.words} />
      <Description poll={poll} />
      <Warnings poll={poll} />
      <div class="beside">
        <Results poll={poll} />
        <div class="stack wide aside">
          <p class="small">
            <Ended poll={poll} />
          </p>
          {member && !poll.imported && <PastBallot poll={poll} member={member} />}
          <PollRules poll={poll} />
          <Tools poll={poll} />
        </div>
        <div class="stack wide">
          <Rest poll={poll} />
        </div>
      </div>
    </>
  );
}

export function Poll({ id }: { id: string }) {
  const answer: Loading<Api.Poll> = useAnswer(
    'polls/{id}',
    { id },
    (event) =>
      event.poll === id ||
      event.type === 'proposal.enacted' ||
      (event.type === 'meeting.attendance' && answer.value?.room_closes_from !== undefined),
  );
  const member = useIdentity()?.member ?? '';
  const sent = useCast(member, id);
  const isCounted = sent?.state === 'counted';
  // The page after a vote is about one round.
  const round = answer.value?.hidden?.round;
  useEffect(() => () => dismissCounted(member, id), [member, id, round]);
  // The button that leaves the page after a vote disappears with it.
  const wasCounted = useRef(false);
  useLayoutEffect(() => {
    if (wasCounted.current && !isCounted) document.querySelector('h1')?.focus();
    wasCounted.current = isCounted;
  }, [isCounted]);
  const poll = answer.value;
  // The same element is not rendered again, so a ballot on its way renders only its own card.
  const open = useMemo(() => poll && <Open poll={poll} />, [poll]);
  if (!poll)
    return (
      <>
        <Heading title={t('Vote##a poll')} />
        {(sent?.state === 'sending' || sent?.state === 'waiting') && (
          <p class="note warn" role="status">
            {t('Your ballot is not confirmed yet, so we do not know whether it counts.')}
          </p>
        )}
        {isNotFound(answer.problem) && <PollRestored poll={id} />}
        <Loaded from={answer}>{() => null}</Loaded>
        {answer.problem && (
          <p>
            <a href="/polls">{t('All votes')}</a>
          </p>
        )}
      </>
    );
  if (isCounted) return <Voted poll={poll} sent={sent.pending} reload={answer.reload} />;
  return poll.state === 'open' ? open : <Closed poll={poll} member={member} />;
}
