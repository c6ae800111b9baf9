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
import { useProblem } from '../lib/problem.ts';
import { useReader } from '../lib/reader.ts';
import { navigate } from '../lib/router.ts';
import { nameWords } from '../lib/steps.ts';
import { submitOnce } from '../lib/submit_once.ts';
import { Diff } from '../parts/diff.tsx';
import { Failure, Field, Heading, Loaded, Section } from '../parts/parts.tsx';
import { bytesOf, Writing } from '../parts/writing.tsx';

const BODY_MOST = 65_536;
const TITLE_MOST = 256;

type Draft = {
  id: string;
  title: string;
  category: string;
  track: string;
  replaces: string;
  body: string;
};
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
  const wanted = category.trim().toLowerCase();
  const lists = (each: Api.Track) =>
    each.track.categories.some((name) => name.toLowerCase() === wanted);
  return (
    tracks.find(({ id }) => id === track) ??
    tracks.find(lists) ??
    tracks.find(({ id }) => id === 'direct')
  );
}

const TrackSteps = ({ track: { id, track, words } }: { track: Api.Track }) => (
  <div class="note">
    <p>
      <b>What happens then</b> (track “{track.title || nameWords(id)}”)
    </p>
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
 */
const Fields = ({
  draft,
  set,
  faults,
  categories,
  children,
}: {
  draft: Draft;
  set: (change: Partial<Draft>) => void;
  faults: Faults;
  categories: string[];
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

/** Returns the submit handler of a form, and the error messages by field. */
function useForm(check: () => Faults, send: () => Promise<void>) {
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
  return { faults, problem, sending, submit };
}

function SubmitForm({ tracks, suggested }: { tracks: Api.Track[]; suggested: string }) {
  const empty = { id: '', title: '', category: '', track: '', replaces: '', body: '' };
  const [draft, setDraft] = useKept('proposal', empty);
  const reader = useReader();
  const filled = { ...draft, id: draft.id || suggested };
  const set = (change: Partial<Draft>) => setDraft({ ...draft, ...change });
  const possible = tracks.filter(({ track }) => track.admits === reader.applicant);
  const { faults, problem, sending, submit } = useForm(
    () => faultsOf(filled),
    async () => {
      const { id, title, category, track, replaces, body } = filled;
      await submitOnce('proposal.submit', {
        id,
        title: title.trim(),
        body,
        category: category.trim() || undefined,
        track: track || undefined,
        replaces: replaces.trim() ? labelsOf(replaces) : undefined,
      });
      setDraft(null);
      navigate(`/${pathOf('proposals', id)}`);
    },
  );
  const track = trackOf(possible, filled);
  return (
    <form class="stack wide" onSubmit={submit} novalidate>
      <Fields draft={filled} set={set} faults={faults} categories={categoriesOf(possible)}>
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
      {problem && <Failure problem={problem} />}
      <div class="row">
        <button class="main" aria-busy={sending}>
          {sending ? 'Sending …' : 'Submit the proposal'}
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
  const tracks = useAnswer('tracks', { limit: 1000 }, (event) => event.type === 'track.changed');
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
  const now = {
    id,
    title,
    category,
    track: '',
    replaces: replaces.join(', '),
    body: proposal.body ?? '',
  };
  const [draft, setDraft] = useKept(`revision ${proposal.id} ${proposal.revision}`, now);
  const [showChanges, setShowChanges] = useState(false);
  const changed = (name: keyof Draft) => draft[name].trim() !== now[name].trim();
  const hasChanges =
    changed('title') || changed('category') || changed('replaces') || changed('body');
  const { faults, problem, sending, submit } = useForm(
    () => faultsOf(draft),
    async () => {
      await submitOnce('proposal.revise', {
        id,
        title: changed('title') ? draft.title.trim() : undefined,
        body: changed('body') ? draft.body : undefined,
        category: changed('category') ? draft.category.trim() : undefined,
        replaces: changed('replaces') ? labelsOf(draft.replaces) : undefined,
      });
      setDraft(null);
      navigate(`/${pathOf('proposals', proposal.id)}`);
    },
  );
  return (
    <form class="stack wide" onSubmit={submit} novalidate>
      <Fields
        draft={draft}
        set={(change) => setDraft({ ...draft, ...change })}
        faults={faults}
        categories={categoriesOf(tracks)}
      />
      {problem && <Failure problem={problem} />}
      <div class="row">
        <button class="main" aria-busy={sending} disabled={!hasChanges}>
          {sending ? 'Sending …' : 'Save the revision'}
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
        Earlier texts stay readable. In a review, the reviewers are asked again.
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
