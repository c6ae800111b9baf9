// The business of a meeting: the motions that are under way or waiting, and the results.
import type * as Api from 'conclave-client/answers.ts';
import type { ComponentChildren } from 'preact';
import { useAnswer } from '../lib/answer.ts';
import { pathOf } from '../lib/api.ts';
import { t, tx } from '../lib/language.tsx';
import { isOpening } from '../lib/phase.ts';
import { isOwner, useReader } from '../lib/reader.ts';
import { useBusiness, useRoomPoll, type Motion } from '../lib/sitting.ts';
import { nameWords, stageOf, stepWords } from '../lib/steps.ts';
import { deadlineOf, exactLength, Time } from '../lib/time.tsx';
import { Offers } from '../parts/attached.tsx';
import { Glyph, Icon } from '../parts/icon.tsx';
import { ProposalLink } from '../parts/links.tsx';
import { DecisionItem } from '../parts/outcome.tsx';
import { Badge, Empty, Failure, Item, Loaded, Section } from '../parts/parts.tsx';
import { Name } from '../parts/person.tsx';
import { Closes, RoomEnd } from '../parts/room_end.tsx';
import { Candidates, ElectionCount } from './meeting_election.tsx';
import { AddTime, CallItem, OpenVote } from './meeting_presiding.tsx';

type Props = { sitting: Api.Sitting };

const proposalPage = (id: string) => `/${pathOf('proposals', id)}`;

/** Shows the button for an open vote, and when it ends. */
function Voting({ id, presides }: { id: string; presides: boolean }) {
  const reader = useReader();
  const { value: poll, problem, reload } = useRoomPoll(id);
  const own = useAnswer(
    reader.active ? 'polls/{id}/roll' : null,
    { id, member: reader.id, words: undefined },
    (event) => event.poll === id && event.member === reader.id,
  ).value?.items[0];
  if (!poll) return problem && <Failure problem={problem} retry={reload} />;
  if (isOpening(poll))
    return <p role="status">{t('The vote has closed, and is being counted.')}</p>;
  const isAsked = own !== undefined && !own.voted;
  return (
    <>
      <div class="row">
        <a class={`button ${isAsked ? 'main' : ''}`} href={`/${pathOf('polls', id)}`}>
          {isAsked ? t('Vote now') : t('See the vote')}
        </a>
        {own?.voted && <Badge tone="good">{t('You voted')}</Badge>}
        <span>
          <Closes poll={poll} />
        </span>
      </div>
      <RoomEnd poll={poll} />
      {poll.hidden && (
        <p>
          {t('{count} of {of} voted', { count: Number(poll.voted), of: Number(poll.roll.heads) })}
          {' · '}
          {t('To keep the answers hidden, this vote runs its full time.')}
        </p>
      )}
      {presides && <AddTime poll={poll} />}
    </>
  );
}

/** Shows what a proposal waits for, or its open vote. */
function Standing({ proposal, presides }: { proposal: Api.Proposal; presides: boolean }) {
  const reader = useReader();
  const { id, step, words, debate, election } = proposal;
  if (step?.state === 'returned')
    return (
      isOwner(reader, proposal) && (
        <div>
          <a class="button main" href={`${proposalPage(id)}/revise`}>
            {t('Revise')}
          </a>
        </div>
      )
    );
  if (step?.kind === 'vote' && step.poll && !step.stuck)
    return <Voting id={step.poll} presides={presides} />;
  if (step?.floor && (election || step.kind === 'vote')) return null;
  const isAmendable = debate?.takes.some(({ kind }) => kind === 'amendment');
  const invitation =
    step?.kind === 'review'
      ? t('Read and second it')
      : step?.kind === 'discussion' &&
        (isAmendable ? t('Read, discuss or amend it') : t('Read and discuss it'));
  return (
    <p>
      {!step?.floor && words?.waits_for && t('Waits for: {what}', { what: words.waits_for })}{' '}
      {invitation && <a href={proposalPage(id)}>{invitation}</a>}
    </p>
  );
}

export function MotionTitle({
  proposal: { title, attachment, amended },
}: {
  proposal: Api.Proposal;
}) {
  if (attachment?.kind === 'amendment')
    return tx('Amendment: {title}', { title: <bdi>{title}</bdi> });
  return amended ? tx('{title} (as amended)', { title: <bdi>{title}</bdi> }) : <bdi>{title}</bdi>;
}

export const Mover = ({ proposal, proposal: { author, step } }: { proposal: Api.Proposal }) => (
  <p class="small">
    {author && <>{tx('Moved by {name}', { name: <Name id={author} /> })} · </>}
    {step?.state === 'returned' ? stageOf(proposal).name : step && stepWords(step)}
  </p>
);

function Card({ proposal, children }: { proposal: Api.Proposal; children: ComponentChildren }) {
  return (
    <li class="card stack motion">
      <div>
        <h3>
          <a href={proposalPage(proposal.id)}>
            <MotionTitle proposal={proposal} />
          </a>
        </h3>
        <Mover proposal={proposal} />
      </div>
      {children}
    </li>
  );
}

const Attached = ({ attached, presides }: { attached: Api.Proposal[]; presides: boolean }) => (
  <>
    {attached.map((each) => (
      <div key={each.id} class="stack tight attached">
        <a href={proposalPage(each.id)}>
          <b>
            <MotionTitle proposal={each} />
          </b>
        </a>
        <Mover proposal={each} />
        <Standing proposal={each} presides={presides} />
      </div>
    ))}
  </>
);

const isNominated = (step: Api.Step | null) => step?.kind === 'enact' && step.option?.member;

function CurrentItem({ sitting, proposal, attached }: Props & Motion) {
  const floor = sitting.floor?.proposal === proposal.id ? sitting.floor : undefined;
  const presides = floor?.presides ?? false;
  const main = proposal.attachment?.main;
  return (
    <Card proposal={proposal}>
      {main && <p>{tx('It belongs to {link}.', { link: <ProposalLink id={main} /> })}</p>}
      {proposal.election && <Candidates proposal={proposal} attached={attached} />}
      {proposal.election && <Offers main={proposal} attached={attached} />}
      <Standing proposal={proposal} presides={presides} />
      <Attached attached={attached.filter(({ step }) => !isNominated(step))} presides={presides} />
      {floor && <OpenVote meeting={sitting.meeting} floor={floor} item={proposal} />}
    </Card>
  );
}

/** Lists the motions that no meeting can take yet, each with its motion of urgency. */
const Unnoticed = ({ motions }: { motions: Motion[] }) =>
  motions.length > 0 && (
    <Section title={t('Motions that still lack their notice')}>
      <ul class="stack motions">
        {motions.map(({ proposal, attached }) => (
          <Card key={proposal.id} proposal={proposal}>
            <p>
              {t('A meeting can take it from {time}.', {
                time: deadlineOf(Number(proposal.step?.due)),
              })}
            </p>
            <Attached attached={attached.filter(({ step }) => step?.sponsors)} presides={false} />
            {attached.length === 0 && <Offers main={proposal} attached={attached} />}
          </Card>
        ))}
      </ul>
    </Section>
  );

const Listed = ({ title, children }: { title: string; children: ComponentChildren[] }) =>
  children.length > 0 && (
    <Section title={title}>
      <ul class="list">{children}</ul>
    </Section>
  );

export const Results = ({ decisions }: { decisions: Api.Decision[] }) => (
  <Listed title={t('Results')}>
    {decisions.map((decision) => (
      <DecisionItem key={decision.id} decision={decision}>
        <ElectionCount tally={decision.tally} />
      </DecisionItem>
    ))}
  </Listed>
);

export function Business({ sitting }: Props) {
  const reader = useReader();
  const takesItems = !sitting.closed && !sitting.overtime_until;
  return (
    <Loaded from={useBusiness(sitting)}>
      {({ current, unseconded, unnoticed, polls, decisions, track }) => (
        <>
          {(!sitting.closed || current.length > 0) && (
            <Section title={t('Current motions')}>
              {sitting.quorum.map(
                ({ met }, i) =>
                  !met && !sitting.closed && <p class="note warn">{sitting.words?.quorum[i]}</p>,
              )}
              {current.length === 0 ? (
                <Empty>{t('No motion is under way.')}</Empty>
              ) : (
                <ul class="stack motions">
                  {current.map((motion) => (
                    <CurrentItem key={motion.proposal.id} sitting={sitting} {...motion} />
                  ))}
                </ul>
              )}
              <CallItem sitting={sitting} />
            </Section>
          )}
          <Awaiting sitting={sitting} />
          <Listed title={t('Motions that need a second')}>
            {unseconded.map(({ id, title }) => (
              <Item key={id} lead={<Glyph name="pencil" />} href={proposalPage(id)} title={title}>
                {t('Read and second it')}
              </Item>
            ))}
          </Listed>
          {takesItems && <Unnoticed motions={unnoticed} />}
          {reader.active && track && takesItems && (
            <div>
              <a class="button" href={`/submit?track=${encodeURIComponent(track)}`}>
                {t('Make a motion')}
              </a>
            </div>
          )}
          <Listed title={t('Other open votes')}>
            {polls.map(({ id, title, straw, closes_at: closes }) => (
              <Item
                key={id}
                lead={<Glyph name="vote" tone="good" />}
                end={<Icon name="next" />}
                href={`/${pathOf('polls', id)}`}
                title={title}
              >
                {straw && `${t('Straw poll')} · `}
                {tx('Closes {time}', { time: <Time at={closes} /> })}
              </Item>
            ))}
          </Listed>
          <Results decisions={decisions} />
        </>
      )}
    </Loaded>
  );
}

function prospectOf(item: Api.Awaiting, { presiding, overtime_until: overtime }: Api.Sitting) {
  if (overtime) return t('Not at this meeting, whose time is over.');
  if (!item.has_notice)
    return t('Not at this meeting, which was not called {length} ahead.', {
      length: exactLength(Number(item.notice_ms)),
    });
  if (item.carried) return t('Left from an earlier meeting, so it comes first.');
  return presiding
    ? t('Waits to be called.')
    : t('The step “{step}” begins at this meeting.', { step: nameWords(item.step) });
}

export const Awaiting = ({ sitting }: Props) =>
  sitting.waiting.length > 0 && (
    <Section
      title={t('Motions to come')}
      aside={sitting.more_waiting && <a href="/proposals">{t('Show more')}</a>}
    >
      <ul class="list">
        {sitting.waiting.map((item) => (
          <Item
            key={item.proposal}
            lead={<Glyph name="clock" tone={item.has_notice ? '' : 'warn'} />}
            href={proposalPage(item.proposal)}
            title={item.title}
          >
            {prospectOf(item, sitting)}
          </Item>
        ))}
      </ul>
    </Section>
  );
