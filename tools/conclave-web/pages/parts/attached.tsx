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
import { isAmong, useReader, type Reader } from '../lib/reader.ts';
import { nameWords, phaseOf, stageOf, TITLE_MAX, titleWords } from '../lib/steps.ts';
import { Act } from './act.tsx';
import { Amended } from './amended.tsx';
import { amends, EffectsOf } from './effects.tsx';
import { ProposalLink } from './links.tsx';
import { MemberPicker } from './member_picker.tsx';
import { Badge, Empty, Loaded, More, Section } from './parts.tsx';
import { Name } from './person.tsx';
import { useGivesNotice, useTrack } from './way.tsx';
import { bytesOf } from './writing.tsx';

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

type Offer = { main: Api.Proposal; taken: Api.TakenTrack; attached: Api.Proposal[] };

/** Returns the submission. Its id is random, because several members may submit at once. */
const attaching = ({ main, taken }: Offer, title: string, member?: string) =>
  ({
    kind: 'proposal.submit',
    body: { id: newId('a'), title, body: '', main: main.id, track: taken.track, member },
  }) as const;

function Motion(offer: Offer) {
  const { main, taken } = offer;
  const label = taken.title ? titleWords(taken.track, taken.title) : kindWords(taken);
  const givesNotice = useGivesNotice(main);
  // During the notice, the motion stands alone on an agenda, so its title names the proposal.
  const named = `${label}: ${main.title}`;
  const title = givesNotice && bytesOf(named) <= TITLE_MAX ? named : label;
  return (
    <Act label={label} confirm={t('Make this motion')} command={() => attaching(offer, title)}>
      <p>
        <b>{givesNotice ? label : kindWords(taken)}</b>
      </p>
      <p>
        {givesNotice
          ? t('Once it is seconded, a meeting votes on whether to skip the rest of the notice.')
          : t('A motion is decided before the proposal and its amendments.')}
      </p>
    </Act>
  );
}

function Candidacy(offer: Offer) {
  const { id } = useReader();
  const name = useNames([id])(id);
  const isStanding = offer.attached.some(
    (each) => each.step?.option?.member === id && phaseOf(each) !== 'ended',
  );
  if (isStanding) return null;
  const member = offer.taken.kind === 'candidacy' ? undefined : id;
  return (
    <Act
      label={t('I stand')}
      command={() => attaching(offer, t('Nomination of {name}', { name }), member)}
    >
      <p>{t('You become a candidate in this election.')}</p>
    </Act>
  );
}

function Nomination(offer: Offer) {
  const [member, setMember] = useState('');
  const name = useNames(member ? [member] : [])(member);
  const command = () => {
    if (!member) throw new Error(t('Choose the member whom you nominate.'));
    return attaching(offer, t('Nomination of {name}', { name }), member);
  };
  return (
    <div class="stack grow">
      <Candidacy {...offer} />
      <MemberPicker label={t('Candidate')} value={member} change={setMember} />
      <Act label={t('Nominate')} command={command} onDone={() => setMember('')}>
        <p>{tx('You nominate {name} in this election.', { name: <Name id={member} /> })}</p>
      </Act>
    </div>
  );
}

function Offered(offer: Offer) {
  const { main, taken } = offer;
  if (taken.kind === 'motion') return <Motion {...offer} />;
  if (taken.kind === 'candidacy') return <Candidacy {...offer} />;
  if (taken.kind === 'nomination') return <Nomination {...offer} />;
  const page = `/${pathOf('proposals', main.id, 'attach')}`;
  const label = taken.kind === 'amendment' ? t('Propose an amendment') : t('Add a rival text');
  const isOnlyOne = main.debate?.takes.filter(({ kind }) => kind === taken.kind).length === 1;
  return (
    <a class="button" href={`${page}?${new URLSearchParams({ track: taken.track })}`}>
      {isOnlyOne ? label : `${label} (${titleWords(taken.track, taken.title)})`}
    </a>
  );
}

/** Shows the buttons with which the reader can attach proposals to `main`. */
export function Offers({ main, attached }: Omit<Offer, 'taken'>) {
  const reader = useReader();
  const offered = (main.debate?.takes ?? []).filter(({ from }) => isAmong(reader, from));
  if (offered.length === 0) return null;
  return (
    <div class="row screen-only">
      {offered.map((taken) => (
        <Offered key={taken.track} main={main} taken={taken} attached={attached} />
      ))}
    </div>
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

/** Shows the proposals that are attached to this one, and the buttons that attach more. */
export function Debate({ proposal: main, reader }: { proposal: Api.Proposal; reader: Reader }) {
  const { debate, author, election } = main;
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
    <Section
      title={election ? t('Candidates') : t('Amendments, motions and rival texts')}
      id="attached"
    >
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
              election && <Empty>{t('Nobody has been nominated.')}</Empty>
            )}
            {more && <More show={showMore} />}
          </>
        )}
      </Loaded>
      {debate?.text_locked && author === reader.id && (
        <p class="small">
          {debate.locked
            ? t('You cannot revise or withdraw your proposal now, because these have support.')
            : t('You cannot revise your proposal now, because these have support.')}
        </p>
      )}
      <Offers main={main} attached={loaded.value?.items ?? []} />
    </Section>
  );
}
