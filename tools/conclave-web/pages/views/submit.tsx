// The forms that submit and revise a proposal. Drafts are stored in this browser until they have
// been sent.
import type * as Api from 'conclave-client/answers.ts';
import { isTemporary, Problem } from 'conclave-client/problem.ts';
import type { ComponentChildren, TargetedSubmitEvent } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { useAnswer, useLoaded } from '../lib/answer.ts';
import { pathOf } from '../lib/api.ts';
import { useKept } from '../lib/kept.ts';
import { t } from '../lib/language.tsx';
import { nextId } from '../lib/next_id.ts';
import { readList, selecting, useFields } from '../lib/pages.ts';
import { labelsOf, wrongId } from '../lib/people.ts';
import { preview, type ProposalCommand } from '../lib/preview.ts';
import { useProblem } from '../lib/problem.ts';
import { isAmong, isOwner, useReader } from '../lib/reader.ts';
import { useReviewers } from '../lib/reviewers.ts';
import { navigate } from '../lib/router.ts';
import { listedCategory, nameWords, TITLE_MAX, titleWords } from '../lib/steps.ts';
import { submitOnce } from '../lib/submit_once.ts';
import { AmendedBy, MainTitle, newTitleOf } from '../parts/amended.tsx';
import { AttachedTo } from '../parts/attached.tsx';
import { Tick, toggled } from '../parts/choices.tsx';
import { Diff } from '../parts/diff.tsx';
import { EffectLines } from '../parts/effects.tsx';
import { Choice, Input } from '../parts/input.tsx';
import { ProposalLink } from '../parts/links.tsx';
import { Failure, Field, Heading, Loaded } from '../parts/parts.tsx';
import { WhatIsKept } from '../parts/what_is_kept.tsx';
import { bytesOf, Writing } from '../parts/writing.tsx';
import { chosenTrack, effectFields, firstRows, Placement, type Placed } from './submit_effects.tsx';

const ADOPTED_SHOWN = 200;
export const BODY_MAX = 65_536;
const NO_EFFECTS: string[] = [];

export type Draft = Placed & {
  id: string;
  title: string;
  replaces: string;
  body: string;
  /** In an amendment: the title of the amended proposal, once the author has edited it. */
  mainTitle?: string;
};
/** Error messages by field. */
type Faults = Partial<Record<keyof Draft, string>>;

/** Returns the title that an amendment is to give `main`, or '' if the title stays. */
export const newTitleIn = (typed: string | undefined, main: Api.Proposal) =>
  typed === undefined || typed.trim() === main.title.trim() ? '' : typed.trim();

export function faultsOf({ id, title, body, mainTitle = '' }: Draft): Faults {
  const faults: Faults = {};
  if (id && wrongId(id))
    faults.id = t('The short name may have only Latin letters, digits and hyphens.');
  if (title.trim() === '') faults.title = t('Give it a title.');
  else if (bytesOf(title) > TITLE_MAX)
    faults.title = t('The title is too long. Say it in one sentence.');
  if (bytesOf(mainTitle) > TITLE_MAX)
    faults.mainTitle = t('The title is too long. Say it in one sentence.');
  if (body.trim() === '') faults.body = t('Say what you propose, and why.');
  return faults;
}

/**
 * Returns the cluster's error message under the form field that it is about, or {} if there is no
 * such field.
 */
function faultsIn({ code, message }: Problem): Faults {
  const fields: Record<string, keyof Draft> = {
    duplicate_id: 'id',
    unknown_proposal: 'replaces',
    unknown_track: 'track',
  };
  return fields[code] ? { [fields[code]]: message } : {};
}

/** Returns the track of a new proposal: the chosen one, or that of its category. */
function trackOf(tracks: Api.Track[], { track, category }: Draft) {
  return (
    tracks.find(({ id }) => id === track) ??
    tracks.find((each) => listedCategory(each, category)) ??
    tracks.find(({ id }) => id === 'direct')
  );
}

/** Warns an author whose proposal would lack reviewers, because authors cannot review. */
function Reviewers({ step }: { step: Api.ReviewStep }) {
  const reader = useReader();
  const reviewers = useReviewers(step);
  if (!reviewers) return null;
  const excluded = step.self_review ? undefined : reader.id;
  const count = Number(step.approvals) - reviewers.filter((id) => id !== excluded).length;
  return (
    <small class={count > 0 ? 'wrong' : ''}>
      {!step.self_review &&
        reviewers.includes(reader.id) &&
        t('You cannot review your own proposal.')}{' '}
      {count > 0 &&
        t(
          {
            one: 'It would be held up here until there is {count} more reviewer.',
            other: 'It would be held up here until there are {count} more reviewers.',
          },
          { count },
        )}
    </small>
  );
}

const TrackSteps = ({ track: { track, words } }: { track: Api.Track }) => (
  <section class="card flat">
    <h2>{t('What happens then')}</h2>
    {words && words.effects.length > 0 && <p>{words.effects.join(' ')}</p>}
    {track.steps.length === 0 ? (
      <p>{t('Members can discuss it, and a chair starts the vote.')}</p>
    ) : (
      <ol class="numbered">
        {track.steps.map((step, i) => (
          <li key={step.name}>
            <bdi>{nameWords(step.name)}</bdi>
            <small>{words?.steps[i]}</small>
            {step.kind === 'review' && <Reviewers step={step} />}
          </li>
        ))}
      </ol>
    )}
    {words && words.use.length > 0 && (
      <details class="small">
        <summary>{t('In full')}</summary>
        {words.use.join(' ')}
      </details>
    )}
  </section>
);

/** Shows the adopted proposals that a new one replaces. `value` has their ids. */
function Replaced({
  value,
  change,
  wrong,
}: {
  value: string;
  change: (value: string) => void;
  wrong?: string;
}) {
  const chosen = labelsOf(value);
  const [search, setSearch] = useState('');
  const params = { stage: 'accepted', recent: true } as const;
  const fields = ['id', 'title', 'standing'] as const;
  const latest = useFields('proposals', { ...params, limit: ADOPTED_SHOWN }, fields).value;
  const found = useLoaded(`adopted ${search}`, async () =>
    search
      ? readList('proposals', { ...params, search, ...selecting(fields) }, 'id', ADOPTED_SHOWN)
      : null,
  );
  const adopted = (search ? found.value : latest)?.items;
  const others = (adopted ?? []).filter(
    ({ id, standing }) => !chosen.includes(id) && !standing?.superseded_by,
  );
  const toggle = (id: string) => id && change(toggled(chosen, id).join(', '));
  return (
    (others.length > 0 || chosen.length > 0 || latest?.more) && (
      <div>
        {latest?.more && (
          <Input
            label={t('Find an older proposal to replace')}
            wrong={found.problem?.message}
            maxlength={64}
            value={search}
            change={setSearch}
            onKeyDown={(event) => event.key === 'Enter' && event.preventDefault()}
          />
        )}
        <Choice
          key={value}
          label={t('Replaces')}
          help={t('Adopted proposals that end if this one is adopted')}
          wrong={wrong}
          value=""
          change={toggle}
          options={[
            ['', t('Choose …')],
            ...others.map(({ id, title }): [string, string] => [id, title]),
          ]}
        />
        {chosen.map((id) => (
          <Tick key={id} isOn change={() => toggle(id)}>
            <ProposalLink id={id} />
          </Tick>
        ))}
      </div>
    )
  );
}

const ForApplicants = () => useReader().applicant && <WhatIsKept />;

/**
 * Shows the fields that both forms have. `children` are additional fields, which few people need.
 * Under a constitution, `placement` comes first, and replaces the category.
 */
const Fields = ({
  draft,
  set,
  faults,
  categories,
  placement,
  repeals,
  children,
}: {
  draft: Draft;
  set: (change: Partial<Draft>) => void;
  faults: Faults;
  categories: string[];
  placement?: ComponentChildren;
  repeals?: boolean;
  children?: ComponentChildren;
}) => (
  <>
    {placement}
    <Field label={t('Title')} wrong={faults.title}>
      {(attributes) => (
        <input
          {...attributes}
          name="title"
          dir="auto"
          value={draft.title}
          onInput={(event) => set({ title: event.currentTarget.value })}
        />
      )}
    </Field>
    <Writing
      label={t('What do you propose, and why?')}
      value={draft.body}
      change={(body) => set({ body })}
      most={BODY_MAX}
      rows={12}
      help={t('You can use Markdown: **bold**, and - for lists.')}
      wrong={faults.body}
    />
    <ForApplicants />
    {!placement && (
      <Field
        label={t('Category')}
        help={t('Optional. It can decide which steps the proposal takes.')}
        wrong={faults.category}
      >
        {(attributes) => (
          <>
            <input
              {...attributes}
              name="category"
              list="categories"
              value={draft.category}
              onInput={(event) => set({ category: event.currentTarget.value })}
            />
            <datalist id="categories">
              {categories.map((each) => (
                <option value={each} />
              ))}
            </datalist>
          </>
        )}
      </Field>
    )}
    <details open={Boolean(repeals || faults.replaces || faults.track || faults.id) || undefined}>
      <summary>{t('More choices')}</summary>
      <div class="stack">
        <Replaced
          value={draft.replaces}
          change={(replaces) => set({ replaces })}
          wrong={faults.replaces}
        />
        {children}
      </div>
    </details>
  </>
);

/** Returns the categories that tracks use. */
const categoriesOf = (tracks: Api.Track[]): string[] => [
  ...new Set(
    tracks.flatMap(({ track: { categories, steps } }) => [
      ...categories,
      ...steps.flatMap((step) => (step.kind === 'vote' ? Object.keys(step.policies) : [])),
    ]),
  ),
];

/**
 * Returns the submit handler of a form, and the error messages by field. A proposal with effects is
 * signed only after its author has seen them: the first submission of a draft sets `effects`, and
 * the second one sends the command.
 */
export function useForm(
  draft: Draft,
  check: () => Faults,
  commandOf: () => Promise<ProposalCommand>,
  done: () => void,
  keepId?: (id: string) => void,
) {
  const reader = useReader();
  const [seen, setSeen] = useState({ draft: '', effects: NO_EFFECTS });
  const effects = seen.draft === JSON.stringify(draft) ? seen.effects : NO_EFFECTS;
  const send = async () => {
    const command = await commandOf();
    // Until the member is loaded, it is unknown whether there is a constitution.
    const lines = reader.bound || !reader.member ? await preview(reader.id, command) : NO_EFFECTS;
    setSeen({ draft: JSON.stringify(draft), effects: lines });
    if (JSON.stringify(lines) !== JSON.stringify(effects)) return;
    await submitOnce(command.kind, command.body).catch((error: unknown) => {
      // The proposal may exist now. With the same id, another attempt cannot submit it twice.
      if (isTemporary(error)) keepId?.(command.body.id);
      throw error;
    });
    done();
    navigate(`/${pathOf('proposals', command.body.id)}`);
  };
  const [faults, setFaults] = useState<Faults>({});
  const [problem, setProblem] = useProblem();
  const [sending, setSending] = useState(false);
  const form = useRef<HTMLFormElement>(null);
  useLayoutEffect(
    () => form.current?.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus(),
    [faults],
  );
  const submit = async (event: TargetedSubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    form.current = event.currentTarget;
    const found = check();
    setFaults(found);
    setProblem(null);
    if (Object.keys(found).length > 0 || sending) return;
    setSending(true);
    try {
      await send();
    } catch (error) {
      const named = error instanceof Problem ? faultsIn(error) : {};
      setFaults(named);
      if (Object.keys(named).length === 0) setProblem(error);
    }
    setSending(false);
  };
  return { faults, problem, sending, effects, submit };
}

export const Preview = ({ effects }: { effects: string[] }) => (
  <div role="status">
    {effects.length > 0 && (
      <div class="note warn">
        <p>
          <b>
            {t('Nothing is sent yet.')} {t('If it is enacted, the proposal:')}
          </b>
        </p>
        <EffectLines lines={effects} />
      </div>
    )}
  </div>
);

/** Under a constitution, a proposal needs a category or a track. */
const unplaced = (bound: boolean, track?: Api.Track): Faults =>
  bound && !track ? { category: t('Choose the kind of proposal.') } : {};

/** Returns whether a track with this effect takes only attached proposals. */
const attaches = (effect?: Api.FixedEffect) =>
  Boolean(effect?.['option.add'] ?? effect?.['proposal.amend'] ?? effect?.['proposal.move']);

/** The address can choose a `track`, or the separate draft of a `recovery`. */
function SubmitForm({ tracks, search }: { tracks: Api.Track[]; search: URLSearchParams }) {
  const wanted = search.get('track');
  const draftName = search.has('recovery') ? 'recovery proposal' : 'proposal';
  const empty = { id: '', title: '', category: '', track: '', replaces: '', body: '' };
  const [draft, setDraft] = useKept<Draft>(draftName, empty);
  const reader = useReader();

  const set = (change: Partial<Draft>) => setDraft({ ...draft, ...change });
  const { bound } = reader;
  const possible = tracks.filter(({ track }) =>
    bound
      ? isAmong(reader, track.from) && !attaches(track.effects?.at(0))
      : track.admits === reader.applicant,
  );
  const track = bound ? chosenTrack(possible, draft) : trackOf(possible, draft);
  const usual = useAnswer(bound ? 'constitution' : null, { words: undefined }).value?.file
    .default_category;
  const given = possible.find(({ id }) => bound && (id === wanted || possible.length === 1));
  useLayoutEffect(() => {
    if (given && given !== track)
      set({
        track: given.id,
        category: given.track.categories.at(0) ?? '',
        rows: firstRows(given),
      });
    else if (!track && usual && possible.some((each) => listedCategory(each, usual)))
      set({ category: usual });
  }, [given?.id, usual]);
  const { faults, problem, sending, effects, submit } = useForm(
    draft,
    () => ({ ...faultsOf(draft), ...unplaced(bound, track) }),
    async () => {
      const { title, category, replaces, body } = draft;
      const id = draft.id || (await nextId());
      return {
        kind: 'proposal.submit',
        body: {
          id,
          title: title.trim(),
          body,
          category: category.trim() || undefined,
          track: bound ? track?.id : draft.track || undefined,
          replaces: replaces.trim() ? labelsOf(replaces) : undefined,
          ...effectFields(track, draft),
        },
      };
    },
    () => setDraft(null),
    (id) => set({ id }),
  );
  if (bound && possible.length === 0)
    return <p class="note">{t('Our rules do not let you propose anything at the moment.')}</p>;
  return (
    <form class="stack narrow" onSubmit={submit} novalidate>
      <Fields
        draft={draft}
        set={set}
        faults={faults}
        categories={categoriesOf(possible)}
        repeals={tracks.some(
          (each) => each !== track && each.track.repeal?.includes(track?.id ?? ''),
        )}
        placement={
          bound && <Placement tracks={possible} draft={draft} set={set} wrong={faults.category} />
        }
      >
        {!bound && (
          <Field
            label={t('Procedure')}
            help={t('The steps that the proposal takes')}
            wrong={faults.track}
          >
            {(attributes) => (
              <select
                {...attributes}
                name="track"
                onChange={(event) => set({ track: event.currentTarget.value })}
              >
                <option value="" selected={draft.track === ''}>
                  {t('That of the category')}
                </option>
                {possible.map(({ id, track: { title } }) => (
                  <option value={id} selected={draft.track === id}>
                    {titleWords(id, title)}
                  </option>
                ))}
              </select>
            )}
          </Field>
        )}
        <Field
          label={t('Short name in the address')}
          help={t('Leave it empty to get the next number.')}
          wrong={faults.id}
        >
          {(attributes) => (
            <input
              {...attributes}
              name="id"
              value={draft.id}
              onInput={(event) => set({ id: event.currentTarget.value.trim() })}
            />
          )}
        </Field>
      </Fields>
      {track && <TrackSteps track={track} />}
      <Preview effects={effects} />
      {problem && <Failure problem={problem} />}
      <div class="row">
        <button class="main" aria-busy={sending}>
          {sending
            ? t('Sending …')
            : effects.length > 0
              ? t('Yes, submit this')
              : t('Submit the proposal')}
        </button>
        <span class="quiet small">{t('Until then, your text is kept in this browser only.')}</span>
      </div>
    </form>
  );
}

export const SignIn = () => (
  <p class="note">
    <a href="/sign-in">{t('Sign in to write a proposal')}</a>
  </p>
);

export function Submit({ search }: { search: URLSearchParams }) {
  const reader = useReader();
  const tracks = useAnswer(
    'tracks',
    { limit: 1000 },
    (event) => event.type === 'track.changed' || event.type === 'constitution.adopted',
  );

  return (
    <>
      <Heading title={reader.applicant ? t('Apply for membership') : t('Make a proposal')}>
        {t('Others can read it as soon as you submit it. You can revise it until the vote.')}
      </Heading>
      {reader.id === '' ? (
        <SignIn />
      ) : (
        <Loaded from={tracks}>
          {({ items }) => <SubmitForm tracks={items} search={search} />}
        </Loaded>
      )}
    </>
  );
}

type ReviseProps = {
  proposal: Api.ProposalGetAnswer;
  tracks: Api.Track[];
  /** For an amendment: its main proposal as it is now. */
  main?: Api.ProposalGetAnswer;
};

const Overtaken = ({ proposal }: { proposal: Api.ProposalGetAnswer }) => (
  <div class="note stack tight">
    <p>
      {t(
        'The proposal has changed since you wrote your amendment. The form has its present text, so make your change again. This was your amendment:',
      )}
    </p>
    <AmendedBy proposal={proposal} />
  </div>
);

function ReviseForm({ proposal, tracks, main }: ReviseProps) {
  // The old text of an amendment would undo what has changed in its main proposal since.
  const isOvertaken = main !== undefined && main.revision !== proposal.attachment?.revision;
  const { id, title, category, replaces } = proposal;
  const reader = useReader();
  const { bound } = reader;
  const now = {
    id,
    title,
    category,
    track: proposal.track,
    member: proposal.member ?? '',
    replaces: replaces.join(', '),
    body: (isOvertaken ? main.body : proposal.body) ?? '',
    mainTitle: main ? newTitleOf(proposal) || main.title : '',
  };
  const kept = `revision ${id} ${proposal.revision}${main ? ` of ${main.revision}` : ''}`;
  const [draft, setDraft] = useKept<Draft>(kept, now);
  const [showChanges, setShowChanges] = useState(false);
  const set = (change: Partial<Draft>) => setDraft({ ...draft, ...change });
  const changed = (name: keyof typeof now) => (draft[name] ?? '').trim() !== now[name].trim();
  const possible = bound ? tracks.filter(({ track }) => isAmong(reader, track.from)) : [];
  const track = chosenTrack(possible, draft);
  const hasChanges =
    changed('title') ||
    changed('category') ||
    changed('replaces') ||
    changed('body') ||
    changed('member') ||
    changed('mainTitle') ||
    (isOvertaken && newTitleOf(proposal) !== '') ||
    Boolean(draft.rows?.length);
  const { faults, problem, sending, effects, submit } = useForm(
    draft,
    () => ({ ...faultsOf(draft), ...unplaced(bound, track) }),
    async () => ({
      kind: 'proposal.revise',
      body: {
        id,
        title: changed('title') ? draft.title.trim() : undefined,
        body: changed('body') || isOvertaken ? draft.body : undefined,
        main_revision: main && Number(main.revision),
        main_title: main && changed('mainTitle') ? newTitleIn(draft.mainTitle, main) : undefined,
        category: changed('category') ? draft.category.trim() : undefined,
        replaces: changed('replaces') ? labelsOf(draft.replaces) : undefined,
        ...effectFields(track, draft),
      },
    }),
    () => setDraft(null),
  );
  return (
    <form class="stack narrow" onSubmit={submit} novalidate>
      {isOvertaken && <Overtaken proposal={proposal} />}
      <Fields
        draft={draft}
        set={set}
        faults={faults}
        categories={categoriesOf(tracks)}
        placement={
          proposal.attachment ? (
            <AttachedTo proposal={proposal} />
          ) : (
            bound && (
              <Placement
                tracks={possible}
                draft={draft}
                set={set}
                wrong={faults.category}
                isRevision
              />
            )
          )
        }
      />
      {main && (
        <MainTitle
          value={draft.mainTitle ?? ''}
          change={(mainTitle) => set({ mainTitle })}
          wrong={faults.mainTitle}
        />
      )}
      <Preview effects={effects} />
      {problem && <Failure problem={problem} />}
      <div class="row">
        <button class="main" aria-busy={sending} disabled={!hasChanges}>
          {sending
            ? t('Sending …')
            : effects.length > 0
              ? t('Yes, save this')
              : t('Save the revision')}
        </button>
        {changed('body') && (
          <button
            type="button"
            aria-pressed={showChanges}
            onClick={() => setShowChanges(!showChanges)}
          >
            {t('Show my changes')}
          </button>
        )}
        {hasChanges && (
          <button type="button" onClick={() => setDraft(null)}>
            {t('Discard them')}
          </button>
        )}
        <a href={`/${pathOf('proposals', proposal.id)}`}>{t('Back to the proposal')}</a>
      </div>
      {showChanges && changed('body') && <Diff before={now.body} after={draft.body} />}
    </form>
  );
}

function Revision({ proposal, tracks }: ReviseProps) {
  const id = proposal.attachment?.kind === 'amendment' ? proposal.attachment.main : '';
  const main = useAnswer(id ? 'proposals/{id}' : null, { id }, (event) => event.proposal === id);
  if (!id) return <ReviseForm proposal={proposal} tracks={tracks} />;
  return (
    <Loaded from={main}>
      {(found) => <ReviseForm proposal={proposal} tracks={tracks} main={found} />}
    </Loaded>
  );
}

export function Revise({ id }: { id: string }) {
  const reader = useReader();
  const proposal = useAnswer('proposals/{id}', { id }, (event) => event.proposal === id);
  const tracks = useAnswer('tracks', { limit: 1000 });
  return (
    <>
      <Heading title={t('Revise the proposal')}>
        {t('Earlier texts stay readable. Reviews and the discussion start again.')}
      </Heading>
      {reader.id === '' ? (
        <SignIn />
      ) : (
        <Loaded from={proposal}>
          {(found) =>
            reader.chair === false && !isOwner(reader, found) ? (
              <p class="note">{t('Only its author can revise it.')}</p>
            ) : (
              <Loaded from={tracks}>
                {({ items }) => <Revision key={found.revision} proposal={found} tracks={items} />}
              </Loaded>
            )
          }
        </Loaded>
      )}
    </>
  );
}
