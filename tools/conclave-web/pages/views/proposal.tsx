// A proposal: its text, its steps, reviews, tasks and discussion.
import type * as Api from 'conclave-client/answers.ts';
import { useRef, useState } from 'preact/hooks';
import { useAnswer, type Loading } from '../lib/answer.ts';
import { get, pathOf } from '../lib/api.ts';
import { t, tx } from '../lib/language.tsx';
import type { ClusterEvent } from '../lib/live.ts';
import { changesMember } from '../lib/people.ts';
import { isManager, isOwner, useReader, type Reader, useReadsOnlyVotes } from '../lib/reader.ts';
import { nameWords, phaseOf } from '../lib/steps.ts';
import { longDate } from '../lib/time.tsx';
import { Act } from '../parts/act.tsx';
import { AmendedBy } from '../parts/amended.tsx';
import { AttachedTo, Debate, Second, takesSponsors } from '../parts/attached.tsx';
import { Diff } from '../parts/diff.tsx';
import { EffectsOf } from '../parts/effects.tsx';
import { Choice } from '../parts/input.tsx';
import { ProposalLink } from '../parts/links.tsx';
import { Listed } from '../parts/listed.tsx';
import { Managing } from '../parts/managing.tsx';
import { Markdown } from '../parts/markdown.tsx';
import { News } from '../parts/news.tsx';
import { NextAction } from '../parts/next_action.tsx';
import { Imported, Notes } from '../parts/notes.tsx';
import { Badge, Heading, Loaded, Section } from '../parts/parts.tsx';
import { Face, Name } from '../parts/person.tsx';
import { ProposalStatus } from '../parts/proposal_status.tsx';
import { ReviewForm, Reviews } from '../parts/reviews.tsx';
import { Share } from '../parts/share.tsx';
import { Sharing } from '../parts/sharing.tsx';
import { managersPlan, Tasks } from '../parts/tasks.tsx';
import { Thread } from '../parts/thread.tsx';
import { Steps, useTrack, Way } from '../parts/way.tsx';
import { Withhold } from '../parts/withhold.tsx';

const VERSIONS_MAX = 50; // that one click takes down: one command names 100 texts

type Props = { proposal: Api.ProposalGetAnswer };

function Replaces({ proposal: { replaces, stage } }: Props) {
  const proposals = (
    <Listed
      items={replaces.map((id) => (
        <ProposalLink id={id} />
      ))}
    />
  );
  return (
    replaces.length > 0 && (
      <p>
        {stage === 'accepted'
          ? tx('It has replaced {proposals}.', { proposals })
          : tx('If it passes, it replaces {proposals}.', { proposals })}
      </p>
    )
  );
}

/** Shows the changes from an earlier revision to the present one. */
function Changes({ proposal, from }: { proposal: Api.ProposalGetAnswer; from: string }) {
  const earlier = useAnswer('proposals/{id}', { id: proposal.id, revision: from });
  return (
    <Loaded from={earlier}>
      {({ title, body }) => (
        <>
          {title !== proposal.title && (
            <p>
              {tx('The title was {before}, and is now {after}.', {
                before: <del dir="auto">{title}</del>,
                after: <ins dir="auto">{proposal.title}</ins>,
              })}
            </p>
          )}
          <Diff before={body ?? ''} after={proposal.body ?? ''} />
        </>
      )}
    </Loaded>
  );
}

type Comparing = { from: string; compare: (revision: string) => void };

/** Shows the text, or its changes since the revision `from` unless that is ''. */
const Text = ({ proposal, from, compare }: Props & Comparing) =>
  from ? (
    <Section
      title={t('Changes since version {version}', { version: Number(from) })}
      aside={
        <button class="link" onClick={() => compare('')}>
          {t('Show the present text')}
        </button>
      }
    >
      <Changes proposal={proposal} from={from} />
    </Section>
  ) : proposal.body ? (
    <Markdown text={proposal.body} level={2} isProse />
  ) : (
    <p class="soft">{t('It has no text.')}</p>
  );

const Versions = ({ proposal: { history, revision }, from, compare }: Props & Comparing) =>
  history.length > 1 && (
    <Section title={t('Version {version}', { version: Number(revision) })}>
      <Choice
        label={t('Compare with')}
        value={from}
        change={compare}
        options={[
          ['', t('No other version')],
          ...history
            .slice(0, -1)
            .reverse()
            .map((each): [string, string] => [
              each.revision,
              t('Version {version}', { version: Number(each.revision) }),
            ]),
        ]}
      />
    </Section>
  );

/** Shows the reviews. During the later steps they are folded, to make way for the discussion. */
function ReviewSection({
  proposal,
  reviews,
  reader,
  compare,
}: {
  proposal: Api.ProposalGetAnswer;
  reviews: Api.Review[];
  reader: Reader;
  compare: (revision: string) => void;
}) {
  const [changing, setChanging] = useState(false);
  const mine = reviews.findLast((review) => review.member === reader.id);
  const mayChange =
    mine && phaseOf(proposal) === 'review' && mine.step === proposal.step?.name && !mine.outdated;
  if (reviews.length === 0) return null;
  if (!['review', 'revision', 'ended'].includes(phaseOf(proposal))) {
    const count = reviews.length;
    // An objection may be the reason for the vote, so voters should see it.
    const hasObjection = reviews.some(({ verdict, outdated }) => verdict === 'object' && !outdated);
    return (
      <details id="reviews" open={hasObjection || undefined}>
        <summary>{t({ one: '{count} review', other: '{count} reviews' }, { count })}</summary>
        <Reviews reviews={reviews} compare={compare} />
      </details>
    );
  }
  return (
    <Section title={t('Reviews')} id="reviews">
      <Reviews reviews={reviews} compare={compare} />
      {mayChange &&
        (changing ? (
          <ReviewForm proposal={proposal} former={mine} close={() => setChanging(false)} />
        ) : (
          <div>
            <button type="button" onClick={() => setChanging(true)}>
              {t('Change your review')}
            </button>
          </div>
        ))}
    </Section>
  );
}

/**
 * Shows the buttons with which the author and chairs revise, move or withdraw a proposal that is
 * not under vote.
 */
function Actions({ proposal, reader }: Props & { reader: Reader }) {
  const { id, title, stage, step } = proposal;
  const isUndecided = stage === 'submitted' || stage === 'revision';
  const mayChange =
    isUndecided && !proposal.debate?.locked && (isOwner(reader, proposal) || reader.chair);
  const isCandidate = isUndecided && step?.option?.member === reader.id;
  const mayMove = reader.chair && step && stage !== 'voting' && phaseOf(proposal) !== 'ended';
  const vote = useTrack(proposal)?.track.steps.find(({ kind }) => kind === 'vote');
  const moving = `/chair/${pathOf('proposals', id)}`;
  const earlierTexts = async () => {
    const earlier = await Promise.all(
      proposal.history
        .slice(-VERSIONS_MAX, -1)
        .map(({ revision }) => get('proposals/{id}', { id, revision })),
    );
    return earlier.flatMap((each) => [each.title, each.body]);
  };
  return (
    <div class="row screen-only">
      {mayMove && isUndecided && vote && (
        <a class="button" href={`${moving}?${new URLSearchParams({ to: vote.name })}`}>
          {t('Start the vote')}
        </a>
      )}
      {mayMove && (
        <a class="button" href={moving}>
          {t('Move to another step')}
        </a>
      )}
      {mayChange && !proposal.debate?.text_locked && (
        <a class="button" href={`/${pathOf('proposals', id, 'revise')}`}>
          {t('Revise')}
        </a>
      )}
      <Share title={title} />
      {(mayChange || isCandidate) && (
        <Act
          label={isCandidate ? t('Withdraw as a candidate') : t('Withdraw the proposal')}
          danger
          command={() => ({ kind: 'proposal.withdraw', body: { id } })}
        >
          <p>{t('The proposal ends for good. Its text and discussion stay readable.')}</p>
        </Act>
      )}
      <Withhold
        texts={[proposal.body, title]}
        more={earlierTexts}
        isBarred={proposal.about === reader.id && reader.bound}
      />
    </div>
  );
}

function Page({ proposal, reviews }: Props & { reviews: Api.Review[] }) {
  const reader = useReader();
  const [from, setFrom] = useState('');
  const top = useRef<HTMLDivElement>(null);
  const compare = (revision: string) => {
    setFrom(revision);
    top.current?.scrollIntoView({ block: 'nearest' });
  };
  const { id, author, category, time, effects = [] } = proposal;
  const manages = isManager(reader, proposal);
  const track = useTrack(proposal);
  const readsAll = !useReadsOnlyVotes();
  const candidate = proposal.step?.option?.member;
  return (
    <>
      <header class="stack proposed">
        <h1 tabindex={-1} dir="auto">
          {proposal.title}
        </h1>
        {!proposal.attachment && <Notes of={proposal} />}
        <Imported of={proposal} />
        {proposal.election ? (
          <p>{proposal.words?.election}</p>
        ) : (
          <div class="row">
            <Face id={author} size="s" />
            <p class="small">
              {tx('{name} proposed this on {date}', {
                name: <Name id={author} link />,
                date: longDate(Number(time)),
              })}{' '}
              {proposal.co_owner &&
                tx('(jointly with {name})', { name: <Name id={proposal.co_owner} link /> })}{' '}
              {category && category !== 'proposal' && (
                <Badge>
                  <bdi>{nameWords(category)}</bdi>
                </Badge>
              )}
            </p>
          </div>
        )}
        <AttachedTo proposal={proposal} />
      </header>
      <div class="stack">
        <Steps proposal={proposal} />
        <ProposalStatus proposal={proposal} reviews={reviews} reader={reader} />
        {proposal.words?.why && (
          <p class="note warn" dir="auto">
            {proposal.words.why}
          </p>
        )}
        <News proposal={proposal} reviews={reviews} member={reader.id} compare={compare} />
      </div>
      <div class="beside">
        <div class="stack wide" ref={top}>
          {!from && <AmendedBy proposal={proposal} />}
          {!proposal.election && (proposal.body || !candidate) && (
            <Text proposal={proposal} from={from} compare={compare} />
          )}
          <Replaces proposal={proposal} />
          {candidate && (
            <p>
              {t('Candidate')}: <Name id={candidate} link />
            </p>
          )}
          {effects.length > 0 && !candidate && (
            <Section title={t('What it does')}>
              <EffectsOf proposal={proposal} />
              {!category && !proposal.attachment && (
                <p class="small">{t('Its text is only the reason, and decides nothing.')}</p>
              )}
            </Section>
          )}
          <Sharing proposal={proposal} reader={reader} />
          <NextAction proposal={proposal} reader={reader} />
          {takesSponsors(proposal, reader) && <Second proposal={proposal} />}
          {proposal.debate && <Debate proposal={proposal} reader={reader} />}
          <Actions proposal={proposal} reader={reader} />
          <ReviewSection proposal={proposal} reviews={reviews} reader={reader} compare={compare} />
        </div>
        {readsAll && <Thread on={`proposal/${id}`} manages={manages} owner={author} />}
        <div class="stack wide aside">
          <Way proposal={proposal} />
          {!proposal.election && <Versions proposal={proposal} from={from} compare={compare} />}
          <Managing proposal={proposal} reader={reader} />
          {readsAll && (
            <Section title={t('Tasks')} id="tasks">
              <Tasks
                on={`proposal/${id}`}
                reader={reader}
                manages={
                  manages || (isOwner(reader, proposal) && reader.active && !managersPlan(track))
                }
              />
            </Section>
          )}
        </div>
      </div>
    </>
  );
}

export function Proposal({ id }: { id: string }) {
  const mine = (event: ClusterEvent) => event.proposal === id || event.on === `proposal/${id}`;
  // No event of the proposal says that its review has enough reviewers again.
  const proposal: Loading<Api.ProposalGetAnswer> = useAnswer(
    'proposals/{id}',
    { id },
    (event) =>
      mine(event) ||
      (Boolean(proposal.value?.debate ?? proposal.value?.attachment) &&
        /^(proposal\.(step|stuck)|poll\.opened)$/.test(event.type)) ||
      (proposal.value?.step?.stuck === 'no_reviewers' && changesMember(event)),
  );
  const reviews = useAnswer('proposals/{id}/reviews', { id, limit: 1000 }, mine);
  const readsLittle = useReadsOnlyVotes(); // such a member may read the proposal, but no reviews
  if (proposal.value && (reviews.value || readsLittle))
    return <Page proposal={proposal.value} reviews={reviews.value?.items ?? []} />;
  return (
    <>
      <Heading title={t('Proposal')} />
      <Loaded from={proposal}>{() => <Loaded from={reviews}>{() => null}</Loaded>}</Loaded>
      {proposal.problem && (
        <p>
          <a href="/proposals">{t('All proposals')}</a>
        </p>
      )}
    </>
  );
}
