// Delegations: who votes for a member who does not vote, and for whom a member votes. Members change their own here.
import { useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.js';
import { get, pathOf, Problem } from '../lib/api.js';
import { html } from '../lib/html.js';
import { needMember } from '../lib/member_id.js';
import { dateTime, timeZone, toLocalInput } from '../lib/time.js';
import { Act } from './act.js';
import { Choice, IdInput, Input } from './input.js';
import { Empty, Loaded, Section } from './parts.js';

/** A delegation, as the API answers it. @typedef {any} Delegation */

const MOST = 1000;

/** @param {Record<string, any>} params @param {string} member */
const useDelegations = (params, member) => useAnswer('delegations', { ...params, limit: MOST },
  (event) => event.type === 'delegation.changed' && (params.to ? true : event.member === member));

/** Returns the polls for which a delegation holds. @param {{poll: string | null, category: string | null}} scope */
const scopeWords = ({ poll, category }) => (poll ? html`in the poll <a href=${`/${pathOf('polls', poll)}`}>${poll}</a>` : category ? `in polls about ${category}` : 'in all polls');

/** @param {{id: string}} props */
const Member = ({ id }) => html`<a href=${`/${pathOf('members', id)}`}>${id}</a>`;

/** Shows the end of a delegation, if it has one. @param {{delegation: Delegation}} props */
const Until = ({ delegation: { until } }) => until !== '0' && `, until ${dateTime(Number(until))}`;

/** Shows to whom a member delegates, and who delegates to them. `isOwn` means that the reader is this member, and can end delegations.
 * @param {{member: string, name: string, isOwn?: boolean}} props */
function Lists({ member, name, isOwn = false }) {
  const given = useDelegations({ member }, member);
  const received = useDelegations({ to: member }, member);
  const [they, them] = isOwn ? ['you do', 'you'] : [`${name} does`, name];
  return html`<${Loaded} from=${given}>${(/** @type {any} */ { items }) => (items.length === 0 ? html`<${Empty}>Nobody votes for ${them} when ${they} not vote.</${Empty}>`
      : html`<ul class="list">${items.map((/** @type {Delegation} */ each) => html`<li class="stack tight" key=${`${each.poll} ${each.category}`}>
        <p>${each.to ? html`<${Member} id=${each.to} /> votes` : 'Nobody votes'} for ${them} ${scopeWords(each)}<${Until} delegation=${each} />.</p>
        ${isOwn && html`<${Act} label="End this" command=${() => ({ kind: 'delegation.end', body: { poll: each.poll ?? undefined, category: each.category ?? undefined } })}>
          <p>A delegation for more polls can then count again, if you have one.</p></${Act}>`}</li>`)}</ul>`)}</${Loaded}>
    <${Loaded} from=${received}>${(/** @type {any} */ { items, more }) => items.length > 0 && html`<h3>${isOwn ? 'You vote' : `${name} votes`} also for</h3>
      <ul class="list">${items.map((/** @type {Delegation} */ each) => html`<li key=${`${each.member} ${each.poll} ${each.category}`}>
        <${Member} id=${each.member} /> ${scopeWords(each)}<${Until} delegation=${each} /></li>`)}</ul>${more && html`<p class="quiet">and more</p>`}`}</${Loaded}>`;
}

/** @typedef {{to: string, scope: string, category: string, poll: string, until: string}} Draft */

/** Returns the command, or throws an Error that names the missing input. @param {Draft} draft */
function commandOf({ to, scope, category, poll, until }) {
  const end = until ? Date.parse(until) : undefined;
  if (scope === 'category' && !category.trim()) throw new Error('Enter the category first.');
  if (scope === 'poll' && !poll) throw new Error('Choose a poll first.');
  if (!to.trim() && scope === 'all') throw new Error('Enter the id of a member first.');
  if (end !== undefined && !(end > Date.now())) throw new Error('Choose an end that is not over.');
  const place = { all: {}, category: { category: category.trim() }, poll: { poll } }[scope];
  return { kind: 'delegation.set', body: { to: to.trim() || null, ...place, until: end } };
}

/**
 * Returns the id of the delegate as the cluster spells it, or throws an Error if the delegate cannot vote for the member.
 * @param {{to: string, poll?: string}} delegation
 * @param {string} member who delegates
 */
async function delegateOf({ to, poll }, member) {
  const { id, status } = await needMember(to);
  if (id === member) throw new Error('Enter somebody else: your own vote always counts.');
  if (status !== 'active') throw new Error(`“${id}” is not an active member, and cannot vote.`);
  const roll = poll && await get(`${pathOf('polls', poll)}/roll`, { member: id });
  if (roll && !roll.items[0]?.elector) throw new Error(`“${id}” has no vote in this poll.`);
  return id;
}

/** @type {Draft} */
const BLANK = { to: '', scope: 'all', category: '', poll: '', until: '' };

/** @param {{member: string}} props */
function NewDelegation({ member }) {
  const [draft, setDraft] = useState(BLANK);
  const [wrong, setWrong] = useState('');
  const polls = useAnswer(draft.scope === 'poll' ? 'polls' : null, { state: 'open', member, limit: MOST }, (event) => event.type.startsWith('poll.'));
  const open = (polls.value?.items ?? []).map((/** @type {any} */ { id, title }) => [id, title]);
  const put = (/** @type {keyof Draft} */ name) => (/** @type {string} */ value) => setDraft((old) => ({ ...old, [name]: value }));
  const who = draft.to.trim();
  const command = async () => {
    const made = commandOf(draft);
    if (made.body.to === null) return made;
    const to = await delegateOf({ ...made.body, to: made.body.to }, member).catch((error) => {
      if (error instanceof Problem) throw error;
      setWrong(error.message);
      throw new Error('Correct the id of the member first.');
    });
    return { ...made, body: { ...made.body, to } };
  };
  return html`<details><summary>Let somebody vote for you</summary><div class="stack">
    <${Choice} label="In which polls" value=${draft.scope} change=${put('scope')} options=${[['all', 'All polls'], ['category', 'Polls of a category'], ['poll', 'One poll']]} />
    ${draft.scope === 'category' && html`<${IdInput} label="Category" value=${draft.category} change=${put('category')} />`}
    ${draft.scope === 'poll' && html`<${Choice} label="Poll" value=${draft.poll} change=${put('poll')} options=${[['', 'Choose a poll'], ...open]} />`}
    <${IdInput} label="Who votes for you" help=${`The id of a member.${draft.scope === 'all' ? '' : ' Leave it empty if nobody shall vote for you here.'}`} value=${draft.to} wrong=${wrong}
      change=${(/** @type {string} */ value) => { setWrong(''); put('to')(value); }} />
    <${Input} type="datetime-local" label="Until (optional)" help=${`Your time: ${timeZone()}`} value=${draft.until} min=${toLocalInput(Date.now())} change=${put('until')} />
    <${Act} key=${JSON.stringify(draft)} label="Save the delegation" main command=${command} onDone=${() => setDraft(BLANK)}>
      <p><strong>${who ? `The vote of ${who} counts for you too, if you do not vote yourself.` : 'Nobody votes for you in these polls.'}</strong>
        Your own vote always counts instead. Everybody can read this. It has an effect only in polls that allow it.</p></${Act}></div></details>`;
}

/** Shows the delegations of a member. @param {{member: any}} props */
export const Delegations = ({ member }) => html`<${Section} title="Delegations"><${Lists} member=${member.id} name=${member.name || member.id} /></${Section}>`;

/** Shows the reader's own delegations, with a form for a new one. @param {{member: any}} props */
export const OwnDelegations = ({ member }) => html`<${Section} title="When you are away"><p>Another member can vote for you in polls in which you do not vote.</p>
  <${Lists} member=${member.id} name="" isOwn />${member.status === 'active' && html`<${NewDelegation} member=${member.id} />`}</${Section}>`;

/** Says whose vote counts for the reader in an open poll if they do not vote. Only the delegation with the narrowest scope counts.
 * @param {{poll: any, member: string}} props */
export function Substitute({ poll, member }) {
  const own = useDelegations({ member }, member);
  if (!own.value) return null;
  const { items } = own.value;
  const found = items.find((/** @type {Delegation} */ each) => each.poll === poll.id)
    ?? items.find((/** @type {Delegation} */ each) => each.category && each.category.toLowerCase() === poll.category?.toLowerCase())
    ?? items.find((/** @type {Delegation} */ each) => !each.poll && !each.category);
  return html`<p class="quiet small">${found?.to ? html`If you do not vote, the vote of <${Member} id=${found.to} /> counts for you too.` : 'Nobody votes for you here if you do not vote.'}
    ${' '}<a href="/keys">Change this</a></p>`;
}
