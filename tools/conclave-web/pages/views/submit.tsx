// The forms that submit and revise a proposal. Drafts are stored in this browser until they have
// been sent.
import type { ComponentChildren, TargetedSubmitEvent } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { useAnswer, useLoaded } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { pathOf, Problem } from '../lib/api.ts';
import { useKept } from '../lib/kept.ts';
import { nextId } from '../lib/next_id.ts';
import { labelsOf, wrongId } from '../lib/people.ts';
import { preview, type ProposalCommand } from '../lib/preview.ts';
import { useProblem } from '../lib/problem.ts';
import { isAmong, useReader } from '../lib/reader.ts';
import { navigate } from '../lib/router.ts';
import { listedCategory, nameWords } from '../lib/steps.ts';
import { submitOnce } from '../lib/submit_once.ts';
import { Diff } from '../parts/diff.tsx';
import { EffectLines } from '../parts/effects.tsx';
import { Failure, Field, Heading, Loaded, Section } from '../parts/parts.tsx';
import { bytesOf, Writing } from '../parts/writing.tsx';
import { chosenTrack, effectFields, Placement, type Placed } from './submit_effects.tsx';

const BODY_MOST = 65_536;
const TITLE_MOST = 256;
const NO_EFFECTS: string[] = [];

type Draft = Placed & { id: string; title: string; replaces: string; body: string };
/** Error messages by field. */
type Faults = Partial<Record<keyof Draft, string>>;

function faultsOf({ id, title, body, replaces }: Draft): Faults {
  const faults: Faults = {};
  const wrong = wrongId(id) ?? labelsOf(replaces).map(wrongId).find(Boolean);
  if (wrongId(id)) faults.id = wrong ?? '';
  else if (wrong) faults.replaces = wrong;
  if (title.trim() === '') faults.title = 'Give it a title.';
  else if (bytesOf(title) > TITLE_MOST)
    faults.title = 'The title is too long. Say it in one sentence.';
  if (body.trim() === '') faults.body = 'Say what you propose, and why.';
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

const TrackSteps = ({ track: { id, track, words } }: { track: Api.Track }) => (
  <div class="note">
    <p>
      <b>What happens then</b> (track “{track.title || nameWords(id)}”)
    </p>
    {words && words.use.length > 0 && <p class="small">{words.use.join(' ')}</p>}
    {track.steps.length === 0 ? (
      <p class="small">A chair opens a poll about it.</p>
    ) : (
      <ol class="small">
        {track.steps.map((step, i) => (
          <li>
            <b>{nameWords(step.name)}</b>: {words?.steps[i]}
          </li>
        ))}
      </ol>
    )}
  </div>
);

/**
 * Shows the fields that both forms have. `children` are additional fields, which few people need.
 * Under a constitution, `placement` stands in place of the category.
 */
const Fields = ({
  draft,
  set,
  faults,
  categories,
  placement,
  children,
}: {
  draft: Draft;
  set: (change: Partial<Draft>) => void;
  faults: Faults;
  categories: string[];
  placement?: ComponentChildren;
  children?: ComponentChildren;
}) => (
  <>
    <Field label="Title" wrong={faults.title}>
      {(attributes) => (
        <input
          {...attributes}
          name="title"
          value={draft.title}
          onInput={(event) => set({ title: event.currentTarget.value })}
        />
      )}
    </Field>
    <Writing
      label="What do you propose, and why?"
      value={draft.body}
      change={(body) => set({ body })}
      most={BODY_MOST}
      rows={12}
      help="Markdown: # Heading, **bold**, - list"
      wrong={faults.body}
    />
    {placement || (
      <Field
        label="Category"
        help="Optional. It can decide which steps the proposal takes."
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
    <details open={Boolean(faults.replaces || faults.track || faults.id)}>
      <summary>More choices</summary>
      <div class="stack">
        <Field
          label="Replaces"
          help="The ids of accepted proposals that end if this one is accepted"
          wrong={faults.replaces}
        >
          {(attributes) => (
            <input
              {...attributes}
              name="replaces"
              value={draft.replaces}
              onInput={(event) => set({ replaces: event.currentTarget.value })}
            />
          )}
        </Field>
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
function useForm(
  draft: Draft,
  check: () => Faults,
  commandOf: () => Promise<ProposalCommand>,
  done: () => void,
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
    await submitOnce(command.kind, command.body);
    done();
    navigate(`/${pathOf('proposals', draft.id)}`);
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

const Preview = ({ effects }: { effects: string[] }) => (
  <div role="status">
    {effects.length > 0 && (
      <div class="note warn">
        <p>
          <b>Nothing is sent yet. If it is enacted, the proposal:</b>
        </p>
        <EffectLines lines={effects} />
      </div>
    )}
  </div>
);

/** Under a constitution, a proposal needs a category or a track. */
const unplaced = (bound: boolean, track?: Api.Track): Faults =>
  bound && !track ? { category: 'Choose the kind of proposal.' } : {};

function SubmitForm({ tracks, suggested }: { tracks: Api.Track[]; suggested: string }) {
  const empty = { id: '', title: '', category: '', track: '', replaces: '', body: '' };
  const [draft, setDraft] = useKept<Draft>('proposal', empty);
  const reader = useReader();
  const filled = { ...draft, id: draft.id || suggested };
  const set = (change: Partial<Draft>) => setDraft({ ...draft, ...change });
  const { bound } = reader;
  const possible = tracks.filter(({ track }) =>
    bound ? isAmong(reader, track.from) : track.admits === reader.applicant,
  );
  const track = bound ? chosenTrack(possible, filled) : trackOf(possible, filled);
  const { faults, problem, sending, effects, submit } = useForm(
    filled,
    () => ({ ...faultsOf(filled), ...unplaced(bound, track) }),
    async () => {
      const { id, title, category, replaces, body } = filled;
      return {
        kind: 'proposal.submit',
        body: {
          id,
          title: title.trim(),
          body,
          category: category.trim() || undefined,
          track: bound ? track?.id : filled.track || undefined,
          replaces: replaces.trim() ? labelsOf(replaces) : undefined,
          ...(await effectFields(track, filled)),
        },
      };
    },
    () => setDraft(null),
  );
  return (
    <form class="stack wide" onSubmit={submit} novalidate>
      <Fields
        draft={filled}
        set={set}
        faults={faults}
        categories={categoriesOf(possible)}
        placement={
          bound && <Placement tracks={possible} draft={filled} set={set} wrong={faults.category} />
        }
      >
        {!bound && (
          <Field label="Track" help="The steps that the proposal takes" wrong={faults.track}>
            {(attributes) => (
              <select
                {...attributes}
                name="track"
                onChange={(event) => set({ track: event.currentTarget.value })}
              >
                <option value="" selected={draft.track === ''}>
                  That of the category
                </option>
                {possible.map(({ id, track: { title } }) => (
                  <option value={id} selected={draft.track === id}>
                    {title || id}
                  </option>
                ))}
              </select>
            )}
          </Field>
        )}
        <Field
          label="Id"
          help="The short name of the proposal. It cannot be changed."
          wrong={faults.id}
        >
          {(attributes) => (
            <input
              {...attributes}
              name="id"
              class="short"
              value={filled.id}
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
            ? 'Sending …'
            : effects.length > 0
              ? 'Submit it with these effects'
              : 'Submit the proposal'}
        </button>
        <span class="quiet small">Until then, your text is kept in this browser only.</span>
      </div>
    </form>
  );
}

const SignIn = () => (
  <p class="note">
    To do this, <a href="/keys">sign in</a>.
  </p>
);

export function Submit() {
  const reader = useReader();
  const tracks = useAnswer(
    'tracks',
    { limit: 1000 },
    (event) => event.type === 'track.changed' || event.type === 'constitution.adopted',
  );
  const suggested = useLoaded('next proposal id', () => nextId());
  return (
    <>
      <Heading title="Propose something">
        Everybody can read it as soon as you submit it, and you can revise it until the vote.
      </Heading>
      {reader.id === '' ? (
        <SignIn />
      ) : (
        <Section title="Your proposal">
          <Loaded from={tracks}>
            {({ items }) => (
              <Loaded from={suggested}>
                {(id) => <SubmitForm tracks={items} suggested={id} />}
              </Loaded>
            )}
          </Loaded>
        </Section>
      )}
    </>
  );
}

function ReviseForm({
  proposal,
  tracks,
}: {
  proposal: Api.ProposalGetAnswer;
  tracks: Api.Track[];
}) {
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
    body: proposal.body ?? '',
  };
  const [draft, setDraft] = useKept<Draft>(`revision ${proposal.id} ${proposal.revision}`, now);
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
    Boolean(draft.rows?.length);
  const { faults, problem, sending, effects, submit } = useForm(
    draft,
    () => ({ ...faultsOf(draft), ...unplaced(bound, track) }),
    async () => ({
      kind: 'proposal.revise',
      body: {
        id,
        title: changed('title') ? draft.title.trim() : undefined,
        body: changed('body') ? draft.body : undefined,
        category: changed('category') ? draft.category.trim() : undefined,
        replaces: changed('replaces') ? labelsOf(draft.replaces) : undefined,
        ...(await effectFields(track, draft)),
      },
    }),
    () => setDraft(null),
  );
  return (
    <form class="stack wide" onSubmit={submit} novalidate>
      <Fields
        draft={draft}
        set={set}
        faults={faults}
        categories={categoriesOf(tracks)}
        placement={
          bound && (
            <Placement
              tracks={possible}
              draft={draft}
              set={set}
              wrong={faults.category}
              isRevision
            />
          )
        }
      />
      <Preview effects={effects} />
      {problem && <Failure problem={problem} />}
      <div class="row">
        <button class="main" aria-busy={sending} disabled={!hasChanges}>
          {sending
            ? 'Sending …'
            : effects.length > 0
              ? 'Save it with these effects'
              : 'Save the revision'}
        </button>
        {changed('body') && (
          <button
            type="button"
            aria-pressed={showChanges}
            onClick={() => setShowChanges(!showChanges)}
          >
            Show my changes
          </button>
        )}
        {hasChanges && (
          <button type="button" onClick={() => setDraft(null)}>
            Discard them
          </button>
        )}
        <a href={`/${pathOf('proposals', proposal.id)}`}>Back to the proposal</a>
      </div>
      {showChanges && changed('body') && <Diff before={now.body} after={draft.body} />}
    </form>
  );
}

export function Revise({ id }: { id: string }) {
  const reader = useReader();
  const proposal = useAnswer('proposals/{id}', { id }, (event) => event.proposal === id);
  const tracks = useAnswer('tracks', { limit: 1000 });
  return (
    <>
      <Heading title={`Revise ${id}`}>
        Earlier texts stay readable. Reviews and the discussion start again.
      </Heading>
      {reader.id === '' ? (
        <SignIn />
      ) : (
        <Section title="The new text">
          <Loaded from={proposal}>
            {(found) => (
              <Loaded from={tracks}>
                {({ items }) => <ReviseForm key={found.revision} proposal={found} tracks={items} />}
              </Loaded>
            )}
          </Loaded>
        </Section>
      )}
    </>
  );
}
