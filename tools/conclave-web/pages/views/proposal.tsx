// A proposal: its text, its steps, reviews, tasks and discussion.
import { useRef, useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { pathOf } from '../lib/api.ts';
import type { ClusterEvent } from '../lib/live.ts';
import { isManager, useReader, type Reader } from '../lib/reader.ts';
import { phaseOf, stageOf } from '../lib/steps.ts';
import { submitOnce } from '../lib/submit_once.ts';
import { Time } from '../lib/time.tsx';
import { capital } from '../lib/words.ts';
import { Member } from '../parts/comment.tsx';
import { Diff } from '../parts/diff.tsx';
import { EffectsOf } from '../parts/effects.tsx';
import { Managing } from '../parts/managing.tsx';
import { Markdown } from '../parts/markdown.tsx';
import { News } from '../parts/news.tsx';
import { NextAction } from '../parts/next_action.tsx';
import { Action, Badge, Empty, Heading, Loaded, Section } from '../parts/parts.tsx';
import { ReviewForm, Reviews } from '../parts/reviews.tsx';
import { Tasks } from '../parts/tasks.tsx';
import { Thread } from '../parts/thread.tsx';
import { Way } from '../parts/way.tsx';

function Standing({
  proposal: { standing, replaces, poll, stage, step, constitution },
}: {
  proposal: Api.ProposalGetAnswer;
}) {
  const link = (id: string) => <a href={`/${pathOf('proposals', id)}`}>{id}</a>;
  const lines = [
    standing?.superseded_by && (
      <p class="note warn">
        It is no longer in force: {link(standing.superseded_by)} has replaced it.
      </p>
    ),
    standing?.state === 'in_force' && (
      <p>
        It is in force since{' '}
        <a href={`/decisions/${standing.decision.split('/').map(encodeURIComponent).join('/')}`}>
          this decision
        </a>
        {Number(standing.upheld) > 0 &&
          `, and was upheld ${standing.upheld === '1' ? 'once' : `${standing.upheld} times`}`}
        .
      </p>
    ),
    replaces.length > 0 && (
      <p>
        {stage === 'accepted' ? 'It has replaced' : 'If it is accepted, it replaces'}{' '}
        {replaces.map((id, i) => (
          <>
            {i > 0 && ', '}
            {link(id)}
          </>
        ))}
        .
      </p>
    ),
    poll && (
      <p>
        <a href={`/${pathOf('polls', poll)}`}>
          {stage === 'voting' && (!constitution || step?.poll)
            ? 'The open poll about it'
            : 'The latest poll about it'}
        </a>
      </p>
    ),
  ].filter(Boolean);
  return lines.length > 0 && <div class="stack tight">{lines}</div>;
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
              Title: <del>{title}</del> <ins>{proposal.title}</ins>
            </p>
          )}
          <Diff before={body ?? ''} after={proposal.body ?? ''} />
        </>
      )}
    </Loaded>
  );
}

/** Shows the text, or its changes since the revision `from` unless that is ''. */
const Text = ({
  proposal,
  from,
  compare,
}: {
  proposal: Api.ProposalGetAnswer;
  from: string;
  compare: (revision: string) => void;
}) => (
  <Section title={from ? `Changes since revision ${from}` : 'Text'} id="text">
    {proposal.history.length > 1 && (
      <div class="row small">
        <label for="compare">Show</label>
        <select id="compare" class="short" onChange={(event) => compare(event.currentTarget.value)}>
          <option value="" selected={from === ''}>
            the present text
          </option>
          {proposal.history
            .slice(0, -1)
            .reverse()
            .map((each) => (
              <option value={each.revision} selected={each.revision === from}>
                what changed since revision {each.revision}
              </option>
            ))}
        </select>
      </div>
    )}
    {from ? (
      <Changes proposal={proposal} from={from} />
    ) : proposal.body ? (
      <Markdown text={proposal.body} />
    ) : (
      <Empty>It has no text.</Empty>
    )}
  </Section>
);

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
  return (
    <Section title="Reviews" id="reviews">
      <Reviews reviews={reviews} compare={compare} />
      {mayChange &&
        (changing ? (
          <ReviewForm proposal={proposal} former={mine} close={() => setChanging(false)} />
        ) : (
          <div>
            <button type="button" onClick={() => setChanging(true)}>
              Change your review
            </button>
          </div>
        ))}
    </Section>
  );
}

/**
 * Shows the buttons with which the author and chairs revise or withdraw a proposal that is not
 * under vote.
 */
function Manage({
  proposal: { id, stage, author },
  reader,
}: {
  proposal: Api.ProposalGetAnswer;
  reader: Reader;
}) {
  const [sure, setSure] = useState(false);
  if ((author !== reader.id && !reader.chair) || (stage !== 'submitted' && stage !== 'revision'))
    return null;
  return (
    <>
      <a class="button" href={`/${pathOf('proposals', id, 'revise')}`}>
        Revise
      </a>
      {sure ? (
        <>
          <Action kind="danger" run={() => submitOnce('proposal.withdraw', { id })}>
            Withdraw it for good
          </Action>
          <button type="button" onClick={() => setSure(false)}>
            Keep it
          </button>
        </>
      ) : (
        <button type="button" onClick={() => setSure(true)}>
          Withdraw
        </button>
      )}
    </>
  );
}

function Page({ proposal, reviews }: { proposal: Api.ProposalGetAnswer; reviews: Api.Review[] }) {
  const reader = useReader();
  const [from, setFrom] = useState('');
  const top = useRef<HTMLDivElement>(null);
  const compare = (revision: string) => {
    setFrom(revision);
    top.current?.scrollIntoView();
  };
  const { id, author, category, time, revision, effects = [] } = proposal;
  const manages = isManager(reader, proposal);
  const badge = stageOf(proposal);
  return (
    <>
      <Heading title={proposal.title} actions={<Manage proposal={proposal} reader={reader} />}>
        <Badge tone={badge.tone}>{badge.name}</Badge> <span class="id">{id}</span> by{' '}
        <Member id={author} />, <Time at={time} />
        {category && `, about ${category}`}
        {revision !== '1' && `, revision ${revision}`}
      </Heading>
      <p class="row">
        {proposal.words?.waits_for && (
          <span>
            <b>Waits for:</b> {proposal.words?.waits_for}
          </span>
        )}
        <a href="#discussion">Go to the discussion</a>
      </p>
      {proposal.step?.why && <p class="note warn">{capital(proposal.step.why)}</p>}
      <News proposal={proposal} reviews={reviews} member={reader.id} compare={compare} />
      <NextAction proposal={proposal} reader={reader} />
      <div class="proposal">
        <div class="stack" ref={top}>
          {effects.length > 0 && (
            <Section title="Effects">
              <EffectsOf proposal={proposal} />
              {!category && <p class="quiet">Its text is only the reason, and decides nothing.</p>}
            </Section>
          )}
          <Text proposal={proposal} from={from} compare={setFrom} />
        </div>
        <div class="stack side">
          <Section title="Steps">
            <Way proposal={proposal} />
            <Standing proposal={proposal} />
          </Section>
          <Managing proposal={proposal} reader={reader} />
          <ReviewSection proposal={proposal} reviews={reviews} reader={reader} compare={compare} />
          <Section title="Tasks" id="tasks">
            <Tasks
              on={`proposal/${id}`}
              reader={reader}
              manages={manages || (author === reader.id && reader.active)}
            />
          </Section>
        </div>
        <Thread on={`proposal/${id}`} manages={manages} />
      </div>
    </>
  );
}

export function Proposal({ id }: { id: string }) {
  const mine = (event: ClusterEvent) => event.proposal === id || event.on === `proposal/${id}`;
  const proposal = useAnswer('proposals/{id}', { id }, mine);
  const reviews = useAnswer('proposals/{id}/reviews', { id, limit: 1000 }, mine);
  if (proposal.problem && !proposal.value)
    return (
      <>
        <Heading title="This proposal cannot be shown">{proposal.problem.message}</Heading>
        <p>
          <a href="/proposals">All proposals</a>
        </p>
      </>
    );
  return proposal.value && reviews.value ? (
    <Page proposal={proposal.value} reviews={reviews.value.items} />
  ) : (
    <>
      <Heading title={proposal.value?.title ?? id} />
      <p class="quiet loading" role="status">
        Loading …
      </p>
    </>
  );
}
