// Opens a poll. The form has the questions, the rules and the end, and a preview of the effects.
import { useState } from 'preact/hooks';
import { useAnswer, useLoaded } from '../lib/answer.js';
import { get, list, pathOf, Problem } from '../lib/api.js';
import { html } from '../lib/html.js';
import { useMembers } from '../lib/members.js';
import { idFrom, wrongId } from '../lib/people.js';
import { consequences, rollOf } from '../lib/poll_preview.js';
import { navigate } from '../lib/router.js';
import { policyText } from '../lib/policy_text.js';
import { dateTime, fromNow, timeZone, toLocalInput } from '../lib/time.js';
import { Act } from '../parts/act.js';
import { ChairsOnly } from '../parts/chairs_only.js';
import { Choice, IdInput, Input } from '../parts/input.js';
import { Loaded, Section } from '../parts/parts.js';
import { needsOptions, NO_OPTIONS, optionFields, OptionsForm, optionsOf } from './chair_options.js';

const WEEK_MS = 7 * 86_400_000;
const NAMES_MOST = 12;

/** @typedef {import('./chair_options.js').Options & {title: string, proposal: string, policy: string}} Question */

/** Returns ids for the questions: the proposal's id, or a word from the text. A number makes equal ids unique. @param {Question[]} questions */
function questionIds(questions) {
  /** @type {string[]} */
  const ids = [];
  for (const [i, question] of questions.entries()) {
    const id = question.proposal || idFrom(question.title).split('-').slice(0, 4).join('-') || `question-${i + 1}`;
    ids.push(ids.includes(id) ? `${id.slice(0, 60)}-${i + 1}` : id);
  }
  return ids;
}

/** @param {{number: number, question: Question, change: (more: Partial<Question>) => void, remove?: () => void, policies: any[], proposals: any[]}} props */
function Asked({ number, question, change, remove, policies, proposals }) {
  const policy = policies.find((each) => each.id === question.policy)?.policy;
  const choosePolicy = (/** @type {string} */ id) => { // if the new policy needs options, the proposal becomes the first option
    const isTurned = question.proposal && needsOptions(policies.find((each) => each.id === id)?.policy);
    change({ policy: id, ...(isTurned && { proposal: '', options: question.proposal }) });
  };
  const options = /** @type {[string, string][]} */ ([['', 'a question of its own'], ...proposals.map((each) => [each.id, `${each.id}: ${each.title}`])]);
  return html`<fieldset class="question"><legend>Question ${number}</legend>
    ${proposals.length > 0 && !needsOptions(policy) && html`<${Choice} label="About" value=${question.proposal} change=${(/** @type {string} */ proposal) => change({ proposal })} options=${options} />`}
    ${!question.proposal && html`<${Input} label="Text" help=${policy?.method === 'yesno' ? 'So that yes and no are clear answers.' : undefined} value=${question.title} change=${(/** @type {string} */ title) => change({ title })} maxlength="200" />`}
    <${Choice} label="Rule" value=${question.policy} change=${choosePolicy} options=${policies.map((each) => [each.id, each.policy.title || each.id])} />
    ${policy && html`<p class="help">${policyText(policy).join(' ')}</p>`}
    ${policy && policy.method !== 'yesno' && !question.proposal && html`<${OptionsForm} proposals=${proposals} entered=${question} change=${change} policy=${policy} />`}
    ${remove && html`<div><button type="button" onClick=${remove} aria-label=${`Remove question ${number}`}>Remove</button></div>`}</fieldset>`;
}

/** @param {{classes: string[], chosen: string[], change: (chosen: string[]) => void}} props */
const Classes = ({ classes, chosen, change }) => html`<fieldset><legend>Who may vote</legend>
  <label class="choice"><input type="checkbox" checked=${chosen.length === 0} disabled=${chosen.length === 0} onChange=${() => change([])} />All active members</label>
  ${classes.map((label) => html`<label class="choice"><input type="checkbox" checked=${chosen.includes(label)}
    onChange=${() => change(chosen.includes(label) ? chosen.filter((each) => each !== label) : [...chosen, label])} />Only the class ${label}</label>`)}</fieldset>`;

/** @param {{draft: Draft, members: any[], policies: any[], proposals: any[]}} props */
function Preview({ draft, members, policies, proposals }) {
  const roll = rollOf(members, draft.classes);
  const weight = roll.reduce((sum, member) => sum + Number(member.weight), 0);
  const names = roll.slice(0, NAMES_MOST).map((member) => member.name || member.id).join(', ');
  const closes = Date.parse(draft.closes);
  return html`<${Section} title="Preview">
    ${roll.length === 0 ? html`<p class="note bad">Nobody could vote. Choose other classes.</p>`
      : html`<p><strong>${roll.length} ${roll.length === 1 ? 'member' : 'members'} can vote</strong>${weight !== roll.length && `, with a weight of ${weight} together`}: ${names}${roll.length > NAMES_MOST && ` and ${roll.length - NAMES_MOST} more`}.</p>`}
    ${closes > 0 && html`<p>It closes <strong>${fromNow(closes)}</strong>, on ${dateTime(closes)}.</p>`}
    <ul class="list">${draft.questions.map((question, i) => {
      const policy = policies.find((each) => each.id === question.policy)?.policy;
      return html`<li class="stack tight"><p><strong>${question.proposal || question.title || `Question ${i + 1}`}</strong></p>
        ${policy && policy.method !== 'yesno' && !question.proposal && html`<ul>${optionsOf(question.options, proposals).map(({ id, title }) => html`<li>${title ?? `Proposal ${id}`}</li>`)}</ul>`}
        ${policy && consequences(policy, roll, members).map(({ text, never }) => html`<p class=${never ? 'note bad' : 'small'}>${text}</p>`)}</li>`;
    })}</ul></${Section}>`;
}

/** @typedef {{title: string, id: string | null, closes: string, classes: string[], questions: Question[], category: string, hasDelegates: boolean}} Draft */

/** Returns the command, or throws an Error that names the missing input. @param {Draft} draft @param {any[]} policies @param {any[]} proposals */
async function commandOf(draft, policies, proposals) {
  const id = draft.id ?? idFrom(draft.title);
  const closes = Date.parse(draft.closes);
  if (!draft.title.trim()) throw new Error('Enter a title first.');
  if (wrongId(id)) throw new Error(`The id of the poll: ${wrongId(id)}`);
  if (draft.questions.some((question) => !question.proposal && !question.title.trim())) throw new Error('Enter the text of each question first.');
  if (!(closes > Date.now())) throw new Error('Choose a closing time that is not over.');
  const ids = questionIds(draft.questions);
  const questions = draft.questions.map((question, i) => {
    const { policy, proposal, title } = question;
    if (proposal) return { id: ids[i], policy, proposal };
    return { id: ids[i], policy, title: title.trim(), ...optionFields(question, policies.find((each) => each.id === policy)?.policy, proposals) };
  });
  const taken = await get(pathOf('polls', id)).catch((error) => {
    if (error instanceof Problem && error.status === 404) return null;
    throw error;
  });
  if (taken) throw new Error(`There is already a poll ${id}. Choose another id.`);
  const classes = draft.classes.length > 0 ? draft.classes : undefined;
  const delegates = draft.hasDelegates ? { delegation: { steps: 1 }, category: draft.category.trim() || undefined } : {};
  return { kind: 'poll.open', body: { id, title: draft.title.trim(), questions, closes_at: closes, classes, ...delegates } };
}

/** @param {{policies: any[], proposals: any[], proposal: string}} props */
function Form({ policies, proposals, proposal }) {
  const { members: byId } = useMembers();
  const members = [...byId.values()];
  const about = proposals.find((each) => each.id === proposal);
  const fresh = { ...NO_OPTIONS, title: '', proposal: '', policy: policies.find((each) => each.id === 'simple-majority')?.id ?? policies[0]?.id ?? '' };
  const [draft, setDraft] = useState(/** @type {() => Draft} */ (() => ({
    title: about?.title ?? '', id: null, closes: toLocalInput(Date.now() + WEEK_MS), classes: [], questions: [{ ...fresh, proposal: about?.id ?? '' }],
    category: '', hasDelegates: false,
  })));
  const change = (/** @type {Partial<Draft>} */ more) => setDraft((old) => ({ ...old, ...more }));
  const classes = [...new Set(members.flatMap((member) => member.classes))].sort();
  const id = draft.id ?? idFrom(draft.title);
  return html`<div class="columns"><${Section} title="The poll">
      <${Input} label="Title" value=${draft.title} change=${(/** @type {string} */ title) => change({ title })} maxlength="200" />
      <${IdInput} label="Id" help="It stands in the address of the poll." value=${id} change=${(/** @type {string} */ next) => change({ id: next })} />
      ${draft.questions.map((question, i) => html`<${Asked} key=${i} number=${i + 1} question=${question} policies=${policies} proposals=${proposals}
        change=${(/** @type {Partial<Question>} */ more) => setDraft((old) => ({ ...old, questions: old.questions.map((each, j) => (i === j ? { ...each, ...more } : each)) }))}
        remove=${draft.questions.length > 1 ? () => change({ questions: draft.questions.filter((_, j) => i !== j) }) : undefined} />`)}
      <div><button onClick=${() => change({ questions: [...draft.questions, fresh] })}>Add a question</button></div>
      <${Input} type="datetime-local" label="Closes" help=${`Your time: ${timeZone()}`} value=${draft.closes} min=${toLocalInput(Date.now())} change=${(/** @type {string} */ closes) => change({ closes })} />
      ${classes.length > 0 && html`<${Classes} classes=${classes} chosen=${draft.classes} change=${(/** @type {string[]} */ chosen) => change({ classes: chosen })} />`}
      <label class="choice"><input type="checkbox" checked=${draft.hasDelegates} onChange=${() => change({ hasDelegates: !draft.hasDelegates })} />Members who are away can let others vote for them</label>
      ${draft.hasDelegates && html`<${IdInput} label="Category (optional)" help="Members can choose another delegate for each category, such as technical." value=${draft.category} change=${(/** @type {string} */ category) => change({ category })} />`}</${Section}>
    <div class="stack wide sticky"><${Preview} draft=${draft} members=${members} policies=${policies} proposals=${proposals} />
      <${Act} key=${JSON.stringify(draft)} label="Open the poll" main command=${() => commandOf(draft, policies, proposals)} onDone=${(/** @type {any} */ _, /** @type {any} */ body) => navigate(`/${pathOf('polls', body.id)}`)}>
        <p><strong>The poll opens at once, and everybody on the roll is told.</strong> Its questions, its roll and its rules cannot be changed afterwards. You can still close or cancel it.</p></${Act}></div></div>`;
}

/** @param {{search: URLSearchParams}} props */
export function OpenPoll({ search }) {
  const policies = useAnswer('policies', { limit: 1000 }, (event) => event.type === 'policy.changed');
  // The cluster opens the votes of proposals on other tracks itself.
  const proposals = useLoaded('proposals for polls', async () => (await list('proposals', { underway: true, limit: 1000 }, 'id'))
    .filter(({ stage, step }) => step === null && (stage === 'submitted' || stage === 'revision')), (event) => event.type.startsWith('proposal.'));
  return html`<h1 tabindex="-1">Open a poll</h1><${ChairsOnly}><${Loaded} from=${policies}>${(/** @type {any} */ known) => html`<${Loaded} from=${proposals}>${(/** @type {any[]} */ open) => html`
    <${Form} policies=${known.items} proposals=${open} proposal=${search.get('proposal') ?? ''} />`}</${Loaded}>`}</${Loaded}></${ChairsOnly}>`;
}
