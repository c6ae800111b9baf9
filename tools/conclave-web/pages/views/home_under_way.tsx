// The open votes and the proposals on Home, as far as the to-do list does not have them.
import type * as Api from 'conclave-client/answers.ts';
import { pathOf } from '../lib/api.ts';
import { t, tx } from '../lib/language.tsx';
import { useFields } from '../lib/pages.ts';
import { isOpening } from '../lib/phase.ts';
import type { Reader } from '../lib/reader.ts';
import { awaitsPoll } from '../lib/steps.ts';
import { dayAndMonth, Time } from '../lib/time.tsx';
import { Glyph, type IconName } from '../parts/icon.tsx';
import { NOTED, Notes, WouldAmend } from '../parts/notes.tsx';
import { Badge, Empty, Item, Loaded, Section } from '../parts/parts.tsx';
import { Faces } from '../parts/person.tsx';

const POLLS_SHOWN = 6;
const PROPOSALS_SHOWN = 6;

const POLL_FIELDS = [
  'id',
  'title',
  'closes_at',
  'voted',
  'roll',
  'straw',
  'hidden',
  ...NOTED,
] as const;
const PROPOSAL_FIELDS = ['id', 'title', 'author', 'stage', 'track', 'step', ...NOTED] as const;
type OpenPoll = Pick<Api.PollSummary, (typeof POLL_FIELDS)[number]>;
type OpenProposal = Pick<Api.Proposal, (typeof PROPOSAL_FIELDS)[number]>;

/** Orders polls by deadline, but straw polls last, so that they cannot displace a binding vote. */
const byUrgency = (a: OpenPoll, b: OpenPoll) =>
  Number(a.straw ?? false) - Number(b.straw ?? false) || Number(a.closes_at) - Number(b.closes_at);

const OpenVote = ({ poll }: { poll: OpenPoll }) => (
  <Item
    lead={<Glyph name="vote" />}
    href={`/${pathOf('polls', poll.id)}`}
    title={poll.title}
    end={poll.straw && <Badge>{t('Straw poll')}</Badge>}
  >
    <WouldAmend on={`poll/${poll.id}`} />
    <Notes of={poll} />
    {isOpening(poll)
      ? t('Being counted')
      : tx('{count} of {roll} voted. Closes {time}', {
          count: Number(poll.voted),
          roll: Number(poll.roll.heads),
          time: <Time at={poll.closes_at} />,
        })}
  </Item>
);

function stateOf(proposal: OpenProposal): [IconName, string] {
  const { step, stage } = proposal;
  if (stage === 'revision' || step?.state === 'returned')
    return ['pencil', t('With its author for revision')];
  if (step?.state === 'postponed') return ['clock', t('Postponed')];
  const date = dayAndMonth(Number(step?.due ?? 0));
  switch (step?.kind) {
    case 'review':
      return ['eye', t('In review')];
    case 'discussion':
      return [
        'comment',
        step.due === '0' ? t('In discussion') : t('Discussion until {date}', { date }),
      ];
    case 'enact':
      return ['decided', t('Adopted, and not in force yet')];
    case 'work':
      return ['decided', t('Adopted, and being carried out')];
    default:
      return ['vote', t('Waiting for its vote')];
  }
}

function Proposal({ proposal, mayStart }: { proposal: OpenProposal; mayStart: boolean }) {
  const { id, title, author, step } = proposal;
  const [icon, state] = stateOf(proposal);
  const count = Number(step?.concerns ?? 0);
  const end =
    mayStart && awaitsPoll(proposal) ? (
      <a class="button" href={`/chair/open-poll?${new URLSearchParams({ proposal: id })}`}>
        {t('Start the vote')}
      </a>
    ) : count > 0 ? (
      <Badge tone="warn">
        {t({ one: '{count} concern', other: '{count} concerns' }, { count })}
      </Badge>
    ) : (
      author && <Faces ids={[author]} />
    );
  return (
    <Item lead={<Glyph name={icon} />} href={`/${pathOf('proposals', id)}`} title={title} end={end}>
      <WouldAmend on={`proposal/${id}`} />
      <Notes of={proposal} />
      {state}
    </Item>
  );
}

export function UnderWay({ reader, todo }: { reader: Reader; todo: Api.TodoItem[] }) {
  const polls = useFields(
    'polls',
    { state: 'open', limit: 1000 },
    POLL_FIELDS,
    ({ type }) => type.startsWith('poll.') || type === 'ballot.in',
  );
  const proposals = useFields(
    'proposals',
    { underway: true, recent: true, limit: 100 },
    PROPOSAL_FIELDS,
    ({ type }) => type.startsWith('proposal.') || type.startsWith('comment.'),
  );
  const listed = (...kinds: string[]) =>
    new Set(todo.filter(({ kind }) => kinds.includes(kind)).map(({ id }) => id));
  const [pollsListed, proposalsListed] = [
    listed('vote', 'reconsider'),
    listed('discuss', 'ready', 'review', 'revise', 'stuck', 'nominated', 'postponed'),
  ];
  const mayStart = reader.chair === true;
  const open = (polls.value?.items ?? [])
    .filter(({ id }) => !pollsListed.has(id))
    .sort(byUrgency)
    .slice(0, POLLS_SHOWN);
  // The poll stands for a proposal that is being voted on, and a main proposal for its options.
  const going = (proposals.value?.items ?? [])
    .filter(
      ({ id, stage, step }) =>
        !proposalsListed.has(id) &&
        !(step?.kind === 'enact' && step.option) &&
        (stage !== 'voting' || step?.kind === 'enact'),
    )
    .sort((a, b) => (mayStart ? Number(awaitsPoll(b)) - Number(awaitsPoll(a)) : 0))
    .slice(0, PROPOSALS_SHOWN);
  return (
    <Section
      title={t('Under way')}
      aside={
        <a class="link" href="/proposals">
          {t('All proposals')}
        </a>
      }
    >
      <Loaded from={polls.value ? proposals : { ...polls, value: undefined }}>
        {() =>
          open.length + going.length === 0 ? (
            <Empty>
              {todo.length > 0 ? t('Nothing else is under way.') : t('Nothing is under way.')}
            </Empty>
          ) : (
            <ul class="list">
              {open.map((poll) => (
                <OpenVote key={`poll ${poll.id}`} poll={poll} />
              ))}
              {going.map((proposal) => (
                <Proposal key={proposal.id} proposal={proposal} mayStart={mayStart} />
              ))}
            </ul>
          )
        }
      </Loaded>
    </Section>
  );
}
