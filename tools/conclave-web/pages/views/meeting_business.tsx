// The business of a meeting: the motions that are under way or waiting, and the results.
import type * as Api from 'conclave-client/answers.ts';
import type { ComponentChildren } from 'preact';
import { useAnswer } from '../lib/answer.ts';
import { pathOf } from '../lib/api.ts';
import { t, tx } from '../lib/language.tsx';
import { useReader } from '../lib/reader.ts';
import { useBusiness, type Motion } from '../lib/sitting.ts';
import { nameWords } from '../lib/steps.ts';
import { exactLength, Time } from '../lib/time.tsx';
import { Glyph, Icon } from '../parts/icon.tsx';
import { DecisionItem } from '../parts/outcome.tsx';
import { Badge, Empty, Item, Loaded, Section } from '../parts/parts.tsx';
import { Name } from '../parts/person.tsx';
import { CallItem, OpenVote } from './meeting_presiding.tsx';

type Props = { sitting: Api.Sitting };

const proposalPage = (id: string) => `/${pathOf('proposals', id)}`;

/** Shows what a proposal waits for, or the button for its open vote. */
function Standing({ proposal: { id, step, words, debate } }: { proposal: Api.Proposal }) {
  const reader = useReader();
  const poll = step?.kind === 'vote' && !step.stuck ? step.poll : null;
  const own = useAnswer(
    poll && reader.active ? 'polls/{id}/roll' : null,
    { id: poll ?? '', member: reader.id, words: undefined },
    (event) => event.poll === poll && event.member === reader.id,
  ).value?.items[0];
  const isAmendable = debate?.takes.some(({ kind }) => kind === 'amendment');
  const invitation =
    step?.kind === 'review'
      ? t('Read and second it')
      : step?.kind === 'discussion' &&
        (isAmendable ? t('Read, discuss or amend it') : t('Read and discuss it'));
  if (!step || !poll)
    return (
      <p>
        {!step?.floor && words?.waits_for && t('Waits for: {what}', { what: words.waits_for })}{' '}
        {invitation && <a href={proposalPage(id)}>{invitation}</a>}
      </p>
    );
  const isAsked = own !== undefined && !own.voted;
  return (
    <div class="row">
      <a class={`button ${isAsked ? 'main' : ''}`} href={`/${pathOf('polls', poll)}`}>
        {isAsked ? t('Vote now') : t('See the vote')}
      </a>
      {own?.voted && <Badge tone="good">{t('You voted')}</Badge>}
      <span>{tx('Closes {time}', { time: <Time at={step.due} /> })}</span>
    </div>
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

export const Mover = ({ proposal: { author, step } }: { proposal: Api.Proposal }) => (
  <p class="small">
    {author && <>{tx('Moved by {name}', { name: <Name id={author} /> })} · </>}
    {nameWords(step?.name ?? '')}
  </p>
);

function MotionCard({ proposal, attached, children }: Motion & { children?: ComponentChildren }) {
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
      <Standing proposal={proposal} />
      {attached.map((each) => (
        <div key={each.id} class="stack tight attached">
          <a href={proposalPage(each.id)}>
            <b>
              <MotionTitle proposal={each} />
            </b>
          </a>
          <Mover proposal={each} />
          <Standing proposal={each} />
        </div>
      ))}
      {children}
    </li>
  );
}

const Listed = ({ title, children }: { title: string; children: ComponentChildren[] }) =>
  children.length > 0 && (
    <Section title={title}>
      <ul class="list">{children}</ul>
    </Section>
  );

export function Business({ sitting }: Props) {
  const reader = useReader();
  return (
    <Loaded from={useBusiness(sitting)}>
      {({ current, unseconded, polls, decisions, track }) => (
        <>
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
                  <MotionCard key={motion.proposal.id} {...motion}>
                    {sitting.floor?.proposal === motion.proposal.id && (
                      <OpenVote meeting={sitting.meeting} floor={sitting.floor} />
                    )}
                  </MotionCard>
                ))}
              </ul>
            )}
            <CallItem sitting={sitting} />
          </Section>
          <Awaiting sitting={sitting} />
          <Listed title={t('Motions that need a second')}>
            {unseconded.map(({ id, title }) => (
              <Item key={id} lead={<Glyph name="pencil" />} href={proposalPage(id)} title={title}>
                {t('Read and second it')}
              </Item>
            ))}
          </Listed>
          {reader.active && track && !sitting.closed && (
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
          <Listed title={t('Results')}>
            {decisions.map((decision) => (
              <DecisionItem key={decision.id} decision={decision} />
            ))}
          </Listed>
        </>
      )}
    </Loaded>
  );
}

function prospectOf(item: Api.Sitting['waiting'][number], isPresided: boolean) {
  if (!item.has_notice)
    return t('Not at this meeting, which was not called {length} ahead.', {
      length: exactLength(Number(item.notice_ms)),
    });
  if (item.carried) return t('Left from an earlier meeting, so it comes first.');
  return isPresided
    ? t('Waits to be called.')
    : t('The step “{step}” begins at this meeting.', { step: nameWords(item.step) });
}

export const Awaiting = ({ sitting: { waiting, presiding, more_waiting: more } }: Props) =>
  waiting.length > 0 && (
    <Section title={t('Motions to come')} aside={more && <a href="/proposals">{t('Show more')}</a>}>
      <ul class="list">
        {waiting.map((item) => (
          <Item
            key={item.proposal}
            lead={<Glyph name="clock" tone={item.has_notice ? '' : 'warn'} />}
            href={proposalPage(item.proposal)}
            title={item.title}
          >
            {prospectOf(item, presiding !== undefined)}
          </Item>
        ))}
      </ul>
    </Section>
  );
