// The forms that submit and revise a proposal. Drafts are stored in this browser until they have been sent.
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { useAnswer, useLoaded } from '../lib/answer.js';
import { pathOf, Problem } from '../lib/api.js';
import { html } from '../lib/html.js';
import { useKept } from '../lib/kept.js';
import { nextId } from '../lib/next_id.js';
import { labelsOf, wrongId } from '../lib/people.js';
import { useReader } from '../lib/reader.js';
import { navigate } from '../lib/router.js';
import { stepText } from '../lib/policy_text.js';
import { nameWords } from '../lib/steps.js';
import { submitOnce } from '../lib/submit_once.js';
import { Diff } from '../parts/diff.js';
import { Failure, Field, Heading, Loaded, Section } from '../parts/parts.js';
import { bytesOf, Writing } from '../parts/writing.js';

const BODY_MOST = 65_536;
const TITLE_MOST = 256;

/** @typedef {{id: string, title: string, category: string, track: string, replaces: string, body: string}} Draft */
/** Error messages by field. @typedef {Partial<Record<keyof Draft, string>>} Faults */

/** @param {Draft} draft @returns {Faults} */
function faultsOf({ id, title, body, replaces }) {
  /** @type {Faults} */
  const faults = {};
  const wrong = wrongId(id) ?? labelsOf(replaces).map(wrongId).find(Boolean);
  if (wrongId(id)) faults.id = wrong ?? '';
  else if (wrong) faults.replaces = wrong;
  if (title.trim() === '') faults.title = 'Give it a title.';
  else if (bytesOf(title) > TITLE_MOST) faults.title = 'The title is too long. Say it in one sentence.';
  if (body.trim() === '') faults.body = 'Say what you propose, and why.';
  return faults;
}

/** Returns the field that a refusal of the cluster is about. @param {Problem} problem @returns {Faults} */
function faultsIn({ code, message }) {
  /** @type {Record<string, keyof Draft>} */
  const fields = { duplicate_id: 'id', unknown_proposal: 'replaces', unknown_track: 'track' };
  return fields[code] ? { [fields[code]]: message } : {};
}

/** Returns the track of a new proposal: the chosen one, or that of its category. @param {any[]} tracks @param {Draft} draft */
function trackOf(tracks, { track, category }) {
  const wanted = category.trim().toLowerCase();
  const lists = (/** @type {any} */ each) => each.track.categories.some((/** @type {string} */ name) => name.toLowerCase() === wanted);
  return tracks.find(({ id }) => id === track) ?? tracks.find(lists) ?? tracks.find(({ id }) => id === 'direct');
}

/** @param {{track: any}} props */
const TrackSteps = ({ track: { id, track } }) => html`<div class="note"><p><b>What happens then</b> (track “${track.title || nameWords(id)}”)</p>
  ${track.steps.length === 0 ? html`<p class="small">A chair opens a poll about it.</p>` : html`<ol class="small">${track.steps.map((/** @type {any} */ step) => html`
    <li><b>${nameWords(step.name)}</b>: ${stepText(step)}</li>`)}</ol>`}</div>`;

/** Shows the fields that both forms have. `children` are additional fields, which few people need.
 * @param {{draft: Draft, set: (change: Partial<Draft>) => void, faults: Faults, categories: string[], children?: any}} props */
const Fields = ({ draft, set, faults, categories, children }) => html`
  <${Field} label="Title" wrong=${faults.title}>${(/** @type {any} */ attributes) => html`
    <input ...${attributes} name="title" value=${draft.title} onInput=${(/** @type {any} */ event) => set({ title: event.target.value })} />`}</${Field}>
  <${Writing} label="What do you propose, and why?" value=${draft.body} change=${(/** @type {string} */ body) => set({ body })} most=${BODY_MOST} rows=${12}
    help="Markdown: # Heading, **bold**, - list" wrong=${faults.body} />
  <${Field} label="Category" help="Optional. It can decide which steps the proposal takes." wrong=${faults.category}>${(/** @type {any} */ attributes) => html`
    <input ...${attributes} name="category" list="categories" value=${draft.category} onInput=${(/** @type {any} */ event) => set({ category: event.target.value })} />
    <datalist id="categories">${categories.map((each) => html`<option value=${each} />`)}</datalist>`}</${Field}>
  <details open=${Boolean(faults.replaces || faults.track || faults.id)}><summary>More choices</summary><div class="stack">
  <${Field} label="Replaces" help="The ids of accepted proposals that end if this one is accepted" wrong=${faults.replaces}>${(/** @type {any} */ attributes) => html`
    <input ...${attributes} name="replaces" value=${draft.replaces} onInput=${(/** @type {any} */ event) => set({ replaces: event.target.value })} />`}</${Field}>${children}</div></details>`;

/** Returns the categories that tracks use. @param {any[]} tracks @returns {string[]} */
const categoriesOf = (tracks) => [...new Set(tracks.flatMap(({ track: { categories, steps } }) => [
  ...categories, ...steps.flatMap((/** @type {any} */ step) => Object.keys(step.policies ?? {}))]))];

/** Returns the submit handler of a form, and the error messages by field. @param {() => Faults} check @param {() => Promise<void>} send */
function useForm(check, send) {
  const [faults, setFaults] = useState(/** @type {Faults} */ ({}));
  const [problem, setProblem] = useState(/** @type {Error | null} */ (null));
  const [sending, setSending] = useState(false);
  const form = useRef(/** @type {any} */ (null));
  useLayoutEffect(() => form.current?.querySelector('[aria-invalid="true"]')?.focus(), [faults]);
  const submit = async (/** @type {any} */ event) => {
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
      if (Object.keys(named).length === 0) setProblem(/** @type {Error} */ (error));
    }
    setSending(false);
  };
  return { faults, problem, sending, submit };
}

/** @param {{tracks: any[], suggested: string}} props */
function SubmitForm({ tracks, suggested }) {
  const empty = { id: '', title: '', category: '', track: '', replaces: '', body: '' };
  const [draft, setDraft] = useKept('proposal', empty);
  const reader = useReader();
  const filled = { ...draft, id: draft.id || suggested };
  const set = (/** @type {Partial<Draft>} */ change) => setDraft({ ...draft, ...change });
  const possible = tracks.filter(({ track }) => track.admits === reader.applicant);
  const { faults, problem, sending, submit } = useForm(() => faultsOf(filled), async () => {
    const { id, title, category, track, replaces, body } = filled;
    await submitOnce('proposal.submit', { id, title: title.trim(), body, category: category.trim() || undefined, track: track || undefined,
      replaces: replaces.trim() ? labelsOf(replaces) : undefined });
    setDraft(null);
    navigate(`/${pathOf('proposals', id)}`);
  });
  const track = trackOf(possible, filled);
  return html`<form class="stack wide" onSubmit=${submit} novalidate>
    <${Fields} draft=${filled} set=${set} faults=${faults} categories=${categoriesOf(possible)}>
    <${Field} label="Track" help="The steps that the proposal takes" wrong=${faults.track}>${(/** @type {any} */ attributes) => html`
      <select ...${attributes} name="track" onChange=${(/** @type {any} */ event) => set({ track: event.target.value })}>
        <option value="" selected=${draft.track === ''}>That of the category</option>
        ${possible.map(({ id, track: { title } }) => html`<option value=${id} selected=${draft.track === id}>${title || id}</option>`)}</select>`}</${Field}>
    <${Field} label="Id" help="The short name of the proposal. It cannot be changed." wrong=${faults.id}>${(/** @type {any} */ attributes) => html`
      <input ...${attributes} name="id" class="short" value=${filled.id} onInput=${(/** @type {any} */ event) => set({ id: event.target.value.trim() })} />`}</${Field}></${Fields}>
    ${track && html`<${TrackSteps} track=${track} />`}
    ${problem && html`<${Failure} problem=${problem} />`}
    <div class="row"><button class="main" aria-busy=${sending}>${sending ? 'Sending …' : 'Submit the proposal'}</button>
      <span class="quiet small">Until then, your text is kept in this browser only.</span></div></form>`;
}

const SignIn = () => html`<p class="note">To do this, <a href="/keys">sign in</a>.</p>`;

export function Submit() {
  const reader = useReader();
  const tracks = useAnswer('tracks', { limit: 1000 }, (event) => event.type === 'track.changed');
  const suggested = useLoaded('next proposal id', () => nextId());
  return html`<${Heading} title="Propose something">Everybody can read it as soon as you submit it, and you can revise it until the vote.</${Heading}>
    ${reader.id === '' ? html`<${SignIn} />` : html`<${Section} title="Your proposal"><${Loaded} from=${tracks}>${(/** @type {any} */ { items }) => html`
      <${Loaded} from=${suggested}>${(/** @type {string} */ id) => html`<${SubmitForm} tracks=${items} suggested=${id} />`}</${Loaded}>`}</${Loaded}></${Section}>`}`;
}

/** @param {{proposal: any, tracks: any[]}} props */
function ReviseForm({ proposal, tracks }) {
  const { id, title, category, replaces } = proposal;
  const now = { id, title, category, track: '', replaces: replaces.join(', '), body: proposal.body ?? '' };
  const [draft, setDraft] = useKept(`revision ${proposal.id} ${proposal.revision}`, now);
  const [showChanges, setShowChanges] = useState(false);
  const changed = (/** @type {keyof Draft} */ name) => draft[name].trim() !== now[name].trim();
  const any = ['title', 'category', 'replaces', 'body'].some((name) => changed(/** @type {keyof Draft} */ (name)));
  const { faults, problem, sending, submit } = useForm(() => faultsOf(draft), async () => {
    await submitOnce('proposal.revise', { id,
      title: changed('title') ? draft.title.trim() : undefined,
      body: changed('body') ? draft.body : undefined,
      category: changed('category') ? draft.category.trim() : undefined,
      replaces: changed('replaces') ? labelsOf(draft.replaces) : undefined });
    setDraft(null);
    navigate(`/${pathOf('proposals', proposal.id)}`);
  });
  return html`<form class="stack wide" onSubmit=${submit} novalidate>
    <${Fields} draft=${draft} set=${(/** @type {Partial<Draft>} */ change) => setDraft({ ...draft, ...change })} faults=${faults} categories=${categoriesOf(tracks)} />
    ${problem && html`<${Failure} problem=${problem} />`}
    <div class="row"><button class="main" aria-busy=${sending} disabled=${!any}>${sending ? 'Sending …' : 'Save the revision'}</button>
      ${changed('body') && html`<button type="button" aria-pressed=${showChanges} onClick=${() => setShowChanges(!showChanges)}>Show my changes</button>`}
      ${any && html`<button type="button" onClick=${() => setDraft(null)}>Discard them</button>`}<a href=${`/${pathOf('proposals', proposal.id)}`}>Back to the proposal</a></div>
    ${showChanges && changed('body') && html`<${Diff} before=${now.body} after=${draft.body} />`}</form>`;
}

/** @param {{id: string}} props */
export function Revise({ id }) {
  const reader = useReader();
  const proposal = useAnswer(pathOf('proposals', id), {}, (event) => event.proposal === id);
  const tracks = useAnswer('tracks', { limit: 1000 });
  return html`<${Heading} title=${`Revise ${id}`}>Earlier texts stay readable. In a review, the reviewers are asked again.</${Heading}>
    ${reader.id === '' ? html`<${SignIn} />` : html`<${Section} title="The new text"><${Loaded} from=${proposal}>${(/** @type {any} */ found) => html`<${Loaded} from=${tracks}>${(/** @type {any} */ { items }) => html`
      <${ReviseForm} key=${found.revision} proposal=${found} tracks=${items} />`}</${Loaded}>`}</${Loaded}></${Section}>`}`;
}
