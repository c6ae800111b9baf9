// One occurrence of a meeting under a constitution: its attendance, the motions that are under way
// or waiting, the results, and the links to the minutes.
import type * as Api from 'conclave-client/answers.ts';
import { useState } from 'preact/hooks';
import { useAnswer, useLoaded } from '../lib/answer.ts';
import { get, pathOf } from '../lib/api.ts';
import { t, tx } from '../lib/language.tsx';
import type { ClusterEvent } from '../lib/live.ts';
import { readList, usePages } from '../lib/pages.ts';
import { isAmong, useReader } from '../lib/reader.ts';
import { nameWords } from '../lib/steps.ts';
import { submitOnce } from '../lib/submit_once.ts';
import { exactLength, Time } from '../lib/time.tsx';
import { Glyph } from '../parts/icon.tsx';
import { DecisionItem } from '../parts/outcome.tsx';
import { Action, Badge, Empty, Item, Loaded, More, Section } from '../parts/parts.tsx';
import { Name, Person } from '../parts/person.tsx';

type Props = { sitting: Api.Sitting };

const READ_MAX = 2000;
const PEOPLE_STEP = 50;

const proposalPage = (id: string) => `/${pathOf('proposals', id)}`;
const movesProposals = ({ type }: ClusterEvent) => /^(proposal|poll)\./.test(type);

/** Returns the current occurrence of a meeting, or else the last one. */
export const useSitting = (id: string | null) =>
  useAnswer(
    id === null ? null : 'meetings/{id}/sitting',
    { id: id ?? '', words: true },
    (event) => event.meeting === id || movesProposals(event),
  );

/** Returns whether members can already record their attendance. */
export const isOpen = ({ arrival }: Api.Sitting) =>
  arrival !== null && Number(arrival) <= Date.now();

// --- Attendance ---

function OwnAttendance({ sitting: { meeting: id, at, group } }: Props) {
  const reader = useReader();
  const isInvited = isAmong(reader, [group ?? 'members']);
  const own = useAnswer(
    reader.active ? 'meetings/{id}/attendance' : null,
    { id, at, member: reader.id },
    (event) => event.type === 'meeting.attendance' && event.member === reader.id,
  );
  if (!own.value) return null;
  const isPresent = own.value.items.some(({ left }) => left === '0');
  const say = () => submitOnce('meeting.attend', { id, leave: isPresent }).then(own.reload);
  if (!isPresent && !isInvited) return null;
  return (
    <div class="row screen-only">
      {isPresent && <Badge tone="good">{t('You are present')}</Badge>}
      <Action kind={isPresent ? '' : 'main big'} run={say}>
        {isPresent ? t('I am leaving') : t('I am here')}
      </Action>
    </div>
  );
}

function Present({ sitting: { meeting: id, at } }: Props) {
  const [open, setOpen] = useState(false);
  const { loaded, showMore } = usePages(
    'meetings/{id}/attendance',
    open ? { id, at } : null,
    'id',
    (event) => event.type === 'meeting.attendance' && event.meeting === id,
    PEOPLE_STEP,
  );
  return (
    <details onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{t('Show who is present')}</summary>
      {open && (
        <Loaded from={loaded}>
          {({ items, more }) => (
            <>
              <ul class="row present">
                {items
                  .filter(({ left }) => left === '0')
                  .map((member) => (
                    <li key={member.id}>
                      <Person id={member.id} />
                    </li>
                  ))}
              </ul>
              {more && <More show={showMore} />}
            </>
          )}
        </Loaded>
      )}
    </details>
  );
}

export const Presence = ({ sitting }: Props) => (
  <Section title={t('Who is here')} card>
    <OwnAttendance sitting={sitting} />
    <div class="stack tight" role="status">
      <b>{sitting.words?.present}</b>
      {sitting.quorum.map(({ met }, i) => (
        <p class={`note ${met ? '' : 'warn'}`}>{sitting.words?.quorum[i]}</p>
      ))}
    </div>
    {sitting.present !== '0' && <Present sitting={sitting} />}
  </Section>
);

// --- Business ---

type Business = { now: Api.Proposal[]; attached: Api.Proposal[]; decisions: Api.Decision[] };

/** Returns whether the track of a proposal has a step that needs a meeting. */
const needsMeeting = (file: Api.Paths['constitution']['file'], { track }: Api.Proposal) =>
  file.tracks?.[track]?.steps.some((step) => step.meeting !== undefined) ?? false;

async function loadBusiness({ meeting: id, at }: Api.Sitting): Promise<Business> {
  const [business, underway, decided, { file }] = await Promise.all([
    readList('meetings/{id}/business', { id, at }, 'id', READ_MAX),
    readList('proposals', { underway: true }, 'id', READ_MAX),
    readList('decisions', { since: at }, 'id', READ_MAX),
    get('constitution', { words: undefined }),
  ]);
  const taken = new Set(business.items.map(({ proposal }) => proposal));
  const polls = business.items.map(({ poll }) => poll);
  const active = underway.items.filter(({ step }) => step?.state === 'active');
  // A motion is current while it waits for a second, or once this meeting has taken it up.
  const isCurrent = (proposal: Api.Proposal) =>
    proposal.step?.kind === 'review'
      ? proposal.step.number === '1' && needsMeeting(file, proposal)
      : taken.has(proposal.id) && !proposal.step?.meeting;
  const rank = ({ step }: Api.Proposal) => ['discussion', 'vote'].indexOf(step?.kind ?? '');
  return {
    now: active
      .filter((proposal) => !proposal.attachment && isCurrent(proposal))
      .sort((a, b) => rank(b) - rank(a) || Number(a.number) - Number(b.number)),
    attached: active.filter(({ attachment }) => attachment),
    decisions: decided.items
      .filter(({ poll }) => polls.includes(poll))
      .sort((a, b) => polls.indexOf(b.poll) - polls.indexOf(a.poll)),
  };
}

/** Shows what a proposal waits for, or the button for its open vote. */
function Standing({ proposal: { id, step, words } }: { proposal: Api.Proposal }) {
  const reader = useReader();
  const poll = step?.kind === 'vote' && !step.stuck ? step.poll : null;
  const own = useAnswer(
    poll && reader.active ? 'polls/{id}/roll' : null,
    { id: poll ?? '', member: reader.id, words: undefined },
    (event) => event.poll === poll && event.member === reader.id,
  ).value?.items[0];
  const invitation =
    step?.kind === 'review'
      ? t('Read and second it')
      : step?.kind === 'discussion' && t('Read, discuss or amend it');
  if (!step || !poll)
    return (
      <p>
        {words?.waits_for && t('Waits for: {what}', { what: words.waits_for })}{' '}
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

const Mover = ({ proposal: { author, step } }: { proposal: Api.Proposal }) => (
  <p class="small">
    {author && <>{tx('Moved by {name}', { name: <Name id={author} /> })} · </>}
    {nameWords(step?.name ?? '')}
  </p>
);

function Motion({ proposal, attached }: { proposal: Api.Proposal; attached: Api.Proposal[] }) {
  return (
    <li class="card stack motion">
      <div>
        <h3>
          <a href={proposalPage(proposal.id)}>
            <bdi>{proposal.title}</bdi>
          </a>
        </h3>
        <Mover proposal={proposal} />
      </div>
      <Standing proposal={proposal} />
      {attached.map((each) => (
        <div key={each.id} class="stack tight attached">
          <a href={proposalPage(each.id)}>
            <b>
              {each.attachment?.kind === 'amendment' ? (
                tx('Amendment: {title}', { title: <bdi>{each.title}</bdi> })
              ) : (
                <bdi>{each.title}</bdi>
              )}
            </b>
          </a>
          <Mover proposal={each} />
          <Standing proposal={each} />
        </div>
      ))}
    </li>
  );
}

export function Business({ sitting }: Props) {
  const reader = useReader();
  const business = useLoaded(
    `business ${sitting.meeting} ${sitting.at}`,
    () => loadBusiness(sitting),
    movesProposals,
  );
  const move = reader.active && (
    <div>
      <a class="button" href="/submit">
        {t('Make a motion')}
      </a>
    </div>
  );
  return (
    <Loaded from={business}>
      {({ now, attached, decisions }) => (
        <>
          <Section title={t('Current motions')}>
            {now.length === 0 && <Empty>{t('No motion is under way.')}</Empty>}
            {now.length > 0 && (
              <ul class="stack motions">
                {now.map((proposal) => (
                  <Motion
                    key={proposal.id}
                    proposal={proposal}
                    attached={attached.filter(({ attachment }) => attachment?.main === proposal.id)}
                  />
                ))}
              </ul>
            )}
            {move}
          </Section>
          {decisions.length > 0 && (
            <Section title={t('Results')}>
              <ul class="list">
                {decisions.map((decision) => (
                  <DecisionItem key={decision.id} decision={decision} />
                ))}
              </ul>
            </Section>
          )}
        </>
      )}
    </Loaded>
  );
}

export const Awaiting = ({ sitting: { waiting, more_waiting: more } }: Props) =>
  waiting.length === 0 ? null : (
    <Section
      title={t('Motions that wait for a meeting')}
      aside={more && <a href="/proposals">{t('Show more')}</a>}
    >
      <ul class="list">
        {waiting.map(({ proposal, title, step, has_notice: hasNotice, notice_ms: notice }) => (
          <Item
            key={proposal}
            lead={<Glyph name="clock" tone={hasNotice ? '' : 'warn'} />}
            href={proposalPage(proposal)}
            title={title}
          >
            {hasNotice
              ? t('The step “{step}” begins at this meeting.', { step: nameWords(step) })
              : t('Not at this meeting, which was not called {length} ahead.', {
                  length: exactLength(Number(notice)),
                })}
          </Item>
        ))}
      </ul>
    </Section>
  );

// --- Minutes ---
