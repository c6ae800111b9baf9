// Amendments, motions, rival texts and nominations: the buttons that attach them to a proposal,
// their list, and the link from an attached proposal to its main proposal.
import type * as Api from 'conclave-client/answers.ts';
import { useState } from 'preact/hooks';
import { pathOf } from '../lib/api.ts';
import { t, tx } from '../lib/language.tsx';
import type { ClusterEvent } from '../lib/live.ts';
import { useNames } from '../lib/names.ts';
import { newId } from '../lib/new_id.ts';
import { useFields, usePages } from '../lib/pages.ts';
import { isAmong, type Reader } from '../lib/reader.ts';
import { isCandidacy, nameWords, phaseOf, stageOf, titleWords } from '../lib/steps.ts';
import { Act } from './act.tsx';
import { Amended } from './amended.tsx';
import { amends, EffectsOf } from './effects.tsx';
import { ProposalLink } from './links.tsx';
import { MemberPicker } from './member_picker.tsx';
import { Badge, Empty, Loaded, More, Section } from './parts.tsx';
import { Name } from './person.tsx';
import { useTrack } from './way.tsx';

/** Returns the name of a kind of attached proposal. */
function kindWords({ kind, to }: Api.Attaches) {
  if (kind === 'amendment') return t('Amendment');
  if (kind === 'option') return t('Rival text');
  if (kind !== 'motion') return t('Nomination');
  if (to === 'postpone') return t('Motion to postpone');
  return to === 'reject'
    ? t('Motion to reject')
    : t('Motion to go to the step “{step}”', { step: nameWords(to ?? '') });
}

/** Says to which proposal this one is attached. */
export const AttachedTo = ({ proposal: { attachment } }: { proposal: Api.Proposal }) =>
  attachment && (
    <p>
      <Badge tone="accent">{kindWords(attachment)}</Badge>{' '}
      {tx('It belongs to {link}.', { link: <ProposalLink id={attachment.main} /> })}
    </p>
  );

// --- Attaching ---

type Offer = { main: Api.Proposal; taken: Api.TakenTrack; reader: Reader };

/** Returns the submission. Its id is random, because several members may submit at once. */
const attaching = ({ main, taken }: Offer, title: string, member?: string) =>
  ({
    kind: 'proposal.submit',
    body: { id: newId('a'), title, body: '', main: main.id, track: taken.track, member },
  }) as const;

function Motion(offer: Offer) {
  const { taken } = offer;
  const title = taken.title ? titleWords(taken.track, taken.title) : kindWords(taken);
  return (
    <Act label={title} confirm={t('Make this motion')} command={() => attaching(offer, title)}>
      <p>
        <b>{kindWords(taken)}</b>
      </p>
      <p>{t('A motion is decided before the proposal and its amendments.')}</p>
    </Act>
  );
}

function Nomination(offer: Offer) {
  const { taken, reader } = offer;
  const [chosen, setChosen] = useState('');
  const isOwn = taken.kind === 'candidacy';
  const member = isOwn ? reader.id : chosen;
  const name = useNames(member ? [member] : [])(member);
  const command = () => {
    if (!member) throw new Error(t('Choose the member whom you nominate.'));
    return attaching(offer, t('Nomination of {name}', { name }), isOwn ? undefined : member);
  };
  return (
    <div class="stack grow">
      {!isOwn && <MemberPicker label={t('Candidate')} value={chosen} change={setChosen} />}
      <Act
        label={isOwn ? t('Stand as a candidate') : t('Nominate')}
        main
        command={command}
        onDone={() => setChosen('')}
      >
        <p>{tx('You nominate {name} in this election.', { name: <Name id={member} /> })}</p>
      </Act>
    </div>
  );
}

function Offered(offer: Offer) {
  const { main, taken } = offer;
  if (taken.kind === 'motion') return <Motion {...offer} />;
  if (isCandidacy(taken)) return <Nomination {...offer} />;
  const page = `/${pathOf('proposals', main.id, 'attach')}`;
  const label = taken.kind === 'amendment' ? t('Propose an amendment') : t('Add a rival text');
  const isOnlyOne = main.debate?.takes.filter(({ kind }) => kind === taken.kind).length === 1;
  return (
    <a class="button" href={`${page}?${new URLSearchParams({ track: taken.track })}`}>
      {isOnlyOne ? label : `${label} (${titleWords(taken.track, taken.title)})`}
    </a>
  );
}

// --- Seconding ---

/** Returns whether the reader can still sponsor an option that has qualified. */
export const takesSponsors = ({ step, author }: Api.Proposal, reader: Reader) =>
  reader.active &&
  author !== reader.id &&
  (step?.option?.place === 'ready' || step?.option?.place === 'outside');

/** Shows the button that seconds a proposal, or sponsors an option. */
export function Second({ proposal }: { proposal: Api.Proposal }) {
  const { id, revision, step, effects } = proposal;
  const [isDone, setDone] = useState(false);
  const steps = useTrack(proposal)?.track.steps ?? [];
  const leadsToVote = step?.option ?? steps.some(({ kind }) => kind === 'vote');
  if (isDone) return <p role="status">{t('You support it.')}</p>;
  // Sponsors of a new constitution must first see its plan, which only the review form ensures.
  if (step?.kind === 'review' && amends(effects)) return null;
  return (
    <Act
      label={step?.option ? t('Support it') : t('Second it')}
      main={step?.kind === 'review'}
      command={() => ({
        kind: 'proposal.review',
        body: { id, verdict: 'approve', revision: Number(revision) },
      })}
      onDone={() => setDone(true)}
    >
      {leadsToVote && <p>{t('You ask for a vote on it. You can still vote against it.')}</p>}
      <Amended id={id} revision={revision} />
      <EffectsOf proposal={proposal} />
    </Act>
  );
}

// --- The list ---

function Item({ item, canSecond }: { item: Api.Proposal; canSecond: boolean }) {
  const { id, title, author, attachment, step, stage, words } = item;
  const { tone, name } = stageOf(item);
  const candidate = step?.option?.member;
  const isUnderVote = stage === 'voting' && step?.kind === 'vote' && step.poll;
  return (
    <li class="stack tight">
      <div class="row">
        <span class="grow">
          <a href={`/${pathOf('proposals', id)}`}>
            {candidate ? <Name id={candidate} /> : <bdi>{title}</bdi>}
          </a>
          <small>
            {attachment &&
              tx('{kind} by {name}', { kind: kindWords(attachment), name: <Name id={author} /> })}
          </small>
        </span>
        {isUnderVote ? (
          <a class="button main" href={`/${pathOf('polls', step.poll ?? '')}`}>
            {t('Go to the vote')}
          </a>
        ) : (
          <Badge tone={tone}>{name}</Badge>
        )}
      </div>
      {!isUnderVote && phaseOf(item) !== 'ended' && words?.waits_for && (
        <p class="small">
          {attachment?.qualified
            ? words.waits_for
            : t('Waits for: {what}', { what: words.waits_for })}
        </p>
      )}
      {canSecond && <Second key={item.revision} proposal={item} />}
    </li>
  );
}

const changesProposals = (event: ClusterEvent) => event.type.startsWith('proposal.');

function Items({ main, reader }: { main: Api.Proposal; reader: Reader }) {
  const { loaded, showMore } = usePages('proposals', { main: main.id }, 'id', changesProposals);
  const todo = useFields(
    reader.id ? 'todo' : null,
    { member: reader.id, limit: 1000 },
    ['kind', 'id'],
    changesProposals,
  );
  const isAsked = ({ id }: Api.Proposal) =>
    todo.value?.items.some((item) => item.kind === 'review' && item.id === id);
  // Sponsors of a qualified option matter only if the ballot has no room for all options.
  const isCrowded = loaded.value?.items.some(({ step }) => step?.option?.place === 'outside');
  const canSecond = (item: Api.Proposal) =>
    Boolean((isCrowded && takesSponsors(item, reader)) || (item.step?.sponsors && isAsked(item)));
  return (
    <Loaded from={loaded}>
      {({ items, more }) => (
        <>
          {items.length > 0 ? (
            <ul class="list bare">
              {items.map((item) => (
                <Item key={item.id} item={item} canSecond={canSecond(item)} />
              ))}
            </ul>
          ) : (
            main.election && <Empty>{t('Nobody has been nominated.')}</Empty>
          )}
          {more && <More show={showMore} />}
        </>
      )}
    </Loaded>
  );
}

/** Shows the proposals that are attached to this one, and the buttons that attach more. */
export function Debate({ proposal, reader }: { proposal: Api.Proposal; reader: Reader }) {
  const { debate, author, election } = proposal;
  const offered = (debate?.takes ?? []).filter(({ from }) => isAmong(reader, from));
  return (
    <Section
      title={election ? t('Candidates') : t('Amendments, motions and rival texts')}
      id="attached"
    >
      <Items main={proposal} reader={reader} />
      {debate?.text_locked && author === reader.id && (
        <p class="small">
          {debate.locked
            ? t('You cannot revise or withdraw your proposal now, because these have support.')
            : t('You cannot revise your proposal now, because these have support.')}
        </p>
      )}
      {offered.length > 0 && (
        <div class="row screen-only">
          {offered.map((taken) => (
            <Offered key={taken.track} main={proposal} taken={taken} reader={reader} />
          ))}
        </div>
      )}
    </Section>
  );
}
