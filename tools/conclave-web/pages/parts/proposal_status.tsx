// The one sentence that says where a proposal stands, and the action that moves it on.
import type * as Api from 'conclave-client/answers.ts';
import type { ComponentChildren } from 'preact';
import { useAnswer } from '../lib/answer.ts';
import { pathOf } from '../lib/api.ts';
import { t, tx } from '../lib/language.tsx';
import type { ClusterEvent } from '../lib/live.ts';
import { isOpening } from '../lib/phase.ts';
import { isManager, isOwner, maySome, type Reader } from '../lib/reader.ts';
import { useReviewers } from '../lib/reviewers.ts';
import { routesOf } from '../lib/routes.ts';
import { awaitsPoll, phaseOf, titleWords } from '../lib/steps.ts';
import { deadlineOf } from '../lib/time.tsx';
import { capital } from '../lib/words.ts';
import { ProposalLink } from './links.tsx';
import { Listed } from './listed.tsx';
import { Status } from './parts.tsx';
import { Name } from './person.tsx';
import { LastRoute, useGivesNotice, useTrack } from './way.tsx';

const NAMED_MAX = 6;

type Props = { proposal: Api.ProposalGetAnswer; reviews: Api.Review[]; reader: Reader };

const Button = ({
  to,
  main,
  children,
}: {
  to: string;
  main?: boolean;
  children: ComponentChildren;
}) => (
  <a class={main ? 'button main' : 'button'} href={to}>
    {children}
  </a>
);

/** Leads a chair to the form for the poll of a proposal that has no track. */
export const StartVote = ({ id }: { id: string }) => (
  <Button to={`/chair/open-poll?${new URLSearchParams({ proposal: id })}`} main>
    {t('Start the vote')}
  </Button>
);

function Ended({ proposal }: Props) {
  const { stage, standing, poll, election } = proposal;
  const record = standing?.decision
    ? `/${pathOf('decisions', ...standing.decision.split('/'))}`
    : !standing && poll && `/${pathOf('polls', poll)}`;
  const action = record && <Button to={record}>{t('See the result')}</Button>;
  if (standing?.superseded_by)
    return (
      <Status tone="warn" icon="info" action={action}>
        {tx('This is no longer in force, because {link} replaced it.', {
          link: <ProposalLink id={standing.superseded_by} />,
        })}
      </Status>
    );
  const count = Number(standing?.upheld ?? 0);
  if (stage === 'accepted')
    return (
      <Status tone="good" icon="check" action={action}>
        <b>{election ? t('The election is over.') : t('We adopted this.')}</b>{' '}
        {standing?.enacted && t('Our rules needed no vote for it.')}{' '}
        {count > 0 &&
          t(
            {
              one: '{count} later vote failed to change it.',
              other: '{count} later votes failed to change it.',
            },
            { count },
          )}
      </Status>
    );
  return (
    <Status icon="cross" action={action}>
      <b>
        {stage === 'rejected'
          ? t('This was rejected.')
          : stage === 'withdrawn'
            ? t('This was withdrawn.')
            : t('This ended without a vote.')}
      </b>{' '}
      <LastRoute proposal={proposal} />
    </Status>
  );
}

/** Says which conditions of a review are met, or when it passes if nobody objects. */
function ByConditions({ proposal, step }: Props & { step: Api.Step }) {
  const time = deadlineOf(Number(step.earliest ?? 0));
  return (
    <Status tone={step.late ? 'warn' : ''} icon="clock">
      <b>
        {passesBySilence(step)
          ? t('This passes on {time}, unless somebody objects.', { time })
          : t('We are reviewing this.')}
      </b>{' '}
      {proposal.words?.conditions?.map((text) => `${capital(text)}. `)}
      {!passesBySilence(step) && <Earliest step={step} />} {step.late && t('The review is late.')}
    </Status>
  );
}

const Earliest = ({ step }: { step: Api.Step }) => (
  <>
    {Number(step.earliest ?? 0) > Date.now() &&
      t('It ends on {time} at the earliest.', { time: deadlineOf(Number(step.earliest)) })}
  </>
);

/** Returns whether a review has all that it needs, and only waits for objections. */
const passesBySilence = (step: Api.Step) =>
  step.earliest !== undefined &&
  !step.sponsors &&
  Number(step.approvals) >= Number(step.needed) &&
  (step.conditions ?? []).every(({ met }) => met);

/** Says how many approvals are missing, and names those who can give them. */
function InReview({ proposal, reviews, reader, step }: Props & { step: Api.Step }) {
  const authors = step.self_review
    ? []
    : [proposal.author, proposal.co_owner, ...proposal.history.map(({ author }) => author)];
  const hasReviewed = (id: string) =>
    reviews.some(
      (each) =>
        each.member === id && each.step === step.name && !each.outdated && each.time >= step.since,
    );
  const awaited = useReviewers(step)?.filter((id) => !authors.includes(id) && !hasReviewed(id));
  const count = Math.max(1, Number(step.needed) - Number(step.approvals));
  if (step.stuck === 'no_reviewers') {
    const lacking = Math.max(1, count - (awaited?.length ?? 0));
    const group = step.groups?.[0] ?? step.by ?? '';
    const action = maySome(reader, 'group') && (
      <Button to={`/${pathOf('groups', group)}`}>{t('Add a reviewer')}</Button>
    );
    return (
      <Status tone="warn" icon="warning" action={action}>
        <b>
          {t(
            {
              one: 'This needs {count} more reviewer.',
              other: 'This needs {count} more reviewers.',
            },
            { count: lacking },
          )}
        </b>{' '}
        {!step.self_review && t('Authors cannot review their own proposals.')}
      </Status>
    );
  }
  const names = awaited && awaited.length > 0 && awaited.length <= NAMED_MAX && (
    <Listed
      items={awaited.map((id) => (
        <Name id={id} />
      ))}
      type={awaited.length > count ? 'disjunction' : 'conjunction'}
    />
  );
  return (
    <Status tone={step.late ? 'warn' : ''} icon="clock">
      <b>
        {step.sponsors && step.needed === '1'
          ? t('Somebody must second this.')
          : t(
              {
                one: 'This needs {count} more approval.',
                other: 'This needs {count} more approvals.',
              },
              { count },
            )}
      </b>{' '}
      {names && tx('We are waiting for {names}.', { names })} <Earliest step={step} />{' '}
      {step.late && t('The review is late.')}
    </Status>
  );
}

const hasManagers = (step?: Api.Step | null) => step?.managers?.some((group) => group !== 'author');

function Stuck({ proposal, reader, step }: Props & { step: Api.Step }) {
  const reasons = {
    objections: t('This is held up by objections that came after its vote began.'),
    no_poll: t('This is held up, because its vote could not be opened.'),
    no_quorum: t('This is held up, because too few members voted.'),
    tied: t('This is held up, because its vote ended in a tie.'),
    cancelled: t('This is held up, because its vote was cancelled.'),
    absent:
      step.reason === 'vote_blocked'
        ? t('One group alone has blocked this, so it can have another call.')
        : t('This failed only because members did not vote, so it can have another call.'),
    late: t('This is held up, because its present step is late.'),
    no_reviewers: t('This is held up, because too few members may review it.'),
  };
  const to = reader.chair
    ? `/chair/${pathOf('proposals', proposal.id)}`
    : isManager(reader, proposal) && '#manage';
  return (
    <Status
      tone="warn"
      icon="warning"
      action={
        to && (
          <Button to={to} main>
            {t('Choose what happens')}
          </Button>
        )
      }
    >
      <b>{step.stuck && reasons[step.stuck]}</b>{' '}
      {!to &&
        (!step.managers
          ? t('A chair decides what happens.')
          : hasManagers(step)
            ? t('A manager decides what happens.')
            : !proposal.election && t('Its author decides what happens.'))}
    </Status>
  );
}

function InDiscussion({ step }: { step: Api.Step }) {
  const count = Number(step.concerns);
  const action = <a href="#discussion">{t('Go to the discussion')}</a>;
  return count > 0 ? (
    <Status tone="warn" icon="flag" action={action}>
      <b>
        {t({ one: '{count} concern is open.', other: '{count} concerns are open.' }, { count })}
      </b>{' '}
      {t('Voters will see what is not resolved beside the ballot.')}
    </Status>
  ) : (
    <Status icon="comment" action={action}>
      <b>{t('We are discussing this.')}</b> <Earliest step={step} />
      {step.ready &&
        t('Ready to vote: {said} of {all}.', {
          said: Number(step.ready.said),
          all: Number(step.ready.of),
        })}
    </Status>
  );
}

function InVote({ id, children }: { id: string; children: ComponentChildren }) {
  const concerns = (event: ClusterEvent) => event.poll === id && event.type.startsWith('poll.');
  const poll = useAnswer('polls/{id}', { id, words: undefined }, concerns).value;
  return (
    <Status
      tone="good"
      icon="vote"
      action={
        <Button to={`/${pathOf('polls', id)}`} main>
          {t('Go to the vote')}
        </Button>
      }
    >
      <b>{poll && isOpening(poll) ? t('The vote has closed, and is being counted.') : children}</b>
    </Status>
  );
}

/** Says that the proposal waits for the vote on another proposal of the same debate. */
const InDebate = ({ proposal: { debate } }: Props) => (
  <Status icon="clock">
    <b>
      {debate?.waits_for
        ? tx('First we decide on {link}.', { link: <ProposalLink id={debate.waits_for} /> })
        : t('Its vote opens when its turn comes in the debate.')}
    </b>
  </Status>
);

/** Says how long an election at a meeting takes nominations, and what happens without one. */
function ElectionInRoom({ proposal }: { proposal: Api.Proposal }) {
  const { step, debate } = proposal;
  const rule = useTrack(proposal)?.track.steps[Number(step?.number) - 1];
  const hasOtherWay = rule && routesOf(rule)?.no_meeting && !step?.floor;
  return (
    <>
      {Boolean(debate?.takes.length) &&
        t('You can nominate candidates until its vote opens, also at the meeting.')}{' '}
      {hasOtherWay && t('If the meeting does not hold it, we vote between meetings.')}
    </>
  );
}

function AwaitsMeeting({ proposal }: Props) {
  const { step, words, election } = proposal;
  const more = election && <ElectionInRoom proposal={proposal} />;
  const next = step?.meeting?.next;
  const id = step?.floor ?? next?.id;
  const action = id && <Button to={`/${pathOf('meetings', id)}`}>{t('Go to the meeting')}</Button>;
  if (step?.floor || step?.meeting?.call)
    return (
      <Status icon="people" action={action}>
        <b>
          {step.floor
            ? t('The meeting is dealing with this now.')
            : t('This waits for its turn at the meeting.')}
        </b>{' '}
        {more}
      </Status>
    );
  if (election && next)
    return (
      <Status icon="calendar" action={action}>
        <b>
          {tx('This election takes place at “{meeting}” on {time}.', {
            meeting: <bdi>{titleWords(next.id, next.title)}</bdi>,
            time: deadlineOf(Number(next.at)),
          })}
        </b>{' '}
        {more}
      </Status>
    );
  return (
    <Status icon="calendar" action={action}>
      <b>
        {next
          ? t('This waits for the meeting on {time}.', { time: deadlineOf(Number(next.at)) })
          : t('Waits for: {what}', { what: words?.waits_for ?? '' })}
      </b>{' '}
      {step?.meeting?.carried && t('The last meeting did not finish it, so it comes first.')}
    </Status>
  );
}

function Phase(props: Props) {
  const { proposal, reader } = props;
  const { id, step, poll, author } = proposal;
  const phase = phaseOf(proposal);
  const time = deadlineOf(Number(step?.due ?? 0));
  const givesNotice = useGivesNotice(proposal);
  if (phase === 'ended') return <Ended {...props} />;
  if (phase === 'postponed')
    return (
      <Status
        icon="clock"
        action={
          (isOwner(reader, proposal) || isManager(reader, proposal)) && (
            <Button to="#manage">{t('Choose what happens')}</Button>
          )
        }
      >
        <b>{t('This was postponed.')}</b> <LastRoute proposal={proposal} />{' '}
        {hasManagers(step)
          ? t('Its author or a manager can start it again.')
          : t('Its author can start it again.')}
      </Status>
    );
  if (phase === 'revision')
    return (
      <Status
        tone="warn"
        icon="pencil"
        action={reader.chair && awaitsPoll(proposal) && <StartVote id={id} />}
      >
        <b>{tx('This went back to {name} for a revision.', { name: <Name id={author} /> })}</b>
      </Status>
    );
  const hasOwnRule = step?.kind === 'review' && (step.conditions || passesBySilence(step));
  if (hasOwnRule && !step.stuck) return <ByConditions {...props} step={step} />;
  if (step?.kind === 'review' && !hasOwnRule && (!step.stuck || step.stuck === 'no_reviewers'))
    return <InReview {...props} step={step} />;
  if (givesNotice)
    return (
      <Status icon="calendar">
        <b>{t('A meeting can take it from {time}.', { time })}</b>{' '}
        {t('Until then, all members have notice of it, and can decide whether to come.')}
      </Status>
    );
  if (proposal.debate?.waits_for || proposal.attachment?.queued) return <InDebate {...props} />;
  if (proposal.attachment?.qualified)
    return (
      <Status tone="good" icon="vote">
        <b>{proposal.words?.waits_for}</b>
      </Status>
    );
  if (step?.waits_for)
    return (
      <Status icon="clock">
        <b>
          {tx('This waits until another change of the rules is decided: {proposal}', {
            proposal: <ProposalLink id={step.waits_for} />,
          })}
        </b>
      </Status>
    );
  if (step?.meeting || (step?.floor && step.kind === 'discussion'))
    return <AwaitsMeeting {...props} />;
  if (step?.stuck) return <Stuck {...props} step={step} />;
  if (proposal.election && proposal.debate?.takes.length)
    return (
      <Status icon="people" action={<a href="#attached">{t('Candidates')}</a>}>
        <b>{t('Nominations are open until {time}.', { time })}</b>
      </Status>
    );
  if (step?.kind === 'discussion') return <InDiscussion step={step} />;
  if (phase === 'vote' && poll && !step?.waits)
    return (
      <InVote id={poll}>
        {(step?.casting ?? step?.runoff) && `${proposal.words?.waits_for ?? ''} `}
        {step ? t('The vote is open until {time}.', { time }) : t('The vote is open.')}
      </InVote>
    );
  if (phase === 'work')
    return (
      <Status
        tone={step?.late ? 'warn' : 'good'}
        icon="task"
        action={<a href="#tasks">{t('See the tasks')}</a>}
      >
        <b>{step?.ready ? t('Its tasks are being planned.') : t('This is being carried out.')}</b>{' '}
        {step?.late && t('The work is late.')}
      </Status>
    );
  return (
    <Status icon="clock" action={reader.chair && awaitsPoll(proposal) && <StartVote id={id} />}>
      <b>
        {phase === 'enact'
          ? t('This has passed, and comes into force on {time}.', { time })
          : phase === 'vote'
            ? t('Its vote opens as soon as it can.')
            : t('This waits for a chair to start the vote.')}
      </b>
    </Status>
  );
}

export const ProposalStatus = (props: Props) => (
  <>
    <Phase {...props} />
    {props.proposal.step?.open_ballots && (
      <Status tone="warn" icon="eye">
        {t('The next vote will be open, although the rules ask for hidden answers.')}
      </Status>
    )}
  </>
);
