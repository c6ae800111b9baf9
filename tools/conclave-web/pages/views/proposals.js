// The list of proposals, grouped by the phase that they have reached.
import { useEffect, useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.js';
import { pathOf } from '../lib/api.js';
import { html } from '../lib/html.js';
import { useIdentity } from '../lib/keys.js';
import { readList, usePages } from '../lib/pages.js';
import { navigate } from '../lib/router.js';
import { saveTable } from '../lib/save.js';
import { nameWords, PHASES, phaseOf, STAGES, waitsFor } from '../lib/steps.js';
import { Time } from '../lib/time.js';
import { Action, Badge, Empty, Heading, Loaded, Section } from '../parts/parts.js';

/** The selections that the page offers, with the parameters of their queries. @type {[string, string, Record<string, any>][]} */
const SHOWN = [['', 'Underway', { underway: true }],
  ['accepted', 'Accepted', { stage: 'accepted', recent: true }], ['rejected', 'Rejected', { stage: 'rejected', recent: true }],
  ['withdrawn', 'Withdrawn', { stage: 'withdrawn', recent: true }], ['all', 'All', { recent: true }]];
const SEARCH_MS = 250;
const EXPORT_MOST = 100_000;

/** @param {string} show @param {string} search */
const addressOf = (show, search) => {
  const query = new URLSearchParams([['show', show], ['search', search]].filter(([, value]) => value !== '')).toString();
  return query ? `/proposals?${query}` : '/proposals';
};

/** Shows the search field. The list changes while the reader types. @param {{show: string, search: string}} props */
function Search({ show, search }) {
  const [text, setText] = useState(search);
  useEffect(() => {
    if (text.trim() === search) return undefined;
    const timer = setTimeout(() => navigate(addressOf(show, text.trim()), { replace: true }), SEARCH_MS);
    return () => clearTimeout(timer);
  }, [text]);
  return html`<div class="field search"><label for="search">Search</label>
    <input id="search" type="search" value=${text} onInput=${(/** @type {any} */ event) => setText(event.target.value)} placeholder="Title, id, author or category" maxlength="200" /></div>`;
}

/** @param {{proposal: any, mine: boolean}} props */
const Row = ({ proposal, mine }) => html`<li class="stack tight">
  <p class="row spread"><span><a href=${`/${pathOf('proposals', proposal.id)}`}>${proposal.title}</a> <span class="quiet small id">${proposal.id}</span></span>
    ${mine ? html`<${Badge} tone="warn">waits for you</${Badge}>` : phaseOf(proposal) === 'ended' && html`<${Badge} tone=${STAGES[proposal.stage].tone}>${STAGES[proposal.stage].name}</${Badge}>`}</p>
  <p class="quiet small">${waitsFor(proposal) && html`<b>${nameWords(proposal.step?.name ?? 'poll')}</b>: ${waitsFor(proposal)} `}
    ${proposal.step?.state === 'active' && proposal.step.due !== '0' && html`${proposal.step.late ? 'Was due' : 'Ends'} <${Time} at=${proposal.step.due} />. `}
    By ${proposal.author}, <${Time} at=${proposal.time} />.</p></li>`;

/** Returns the ids of the proposals and polls that wait for the member. @param {string | undefined} member */
function useMine(member) {
  const todo = useAnswer(member ? 'todo' : null, { member, limit: 1000 }, (event) => /^(proposal|poll|ballot|comment|task)\./.test(event.type));
  const items = todo.value?.items ?? [];
  return new Set(items.flatMap((/** @type {any} */ { id, on }) => [id, on.replace(/^proposal\//, '')]));
}

/** @param {{search: URLSearchParams}} props */
export function Proposals({ search }) {
  const who = useIdentity();
  const show = search.get('show') ?? '';
  const text = search.get('search') ?? '';
  const [, , params] = SHOWN.find(([name]) => name === show) ?? SHOWN[0];
  const query = { ...params, search: text || undefined };
  const mine = useMine(who?.member);
  const { loaded, showMore } = usePages('proposals', query, 'id', (event) => event.type.startsWith('proposal.'));
  const save = async () => {
    const { items } = await readList('proposals', query, 'id', EXPORT_MOST);
    await saveTable('proposals.csv', ['id', 'title', 'author', 'category', 'stage', 'track', 'step', 'waits for', 'submitted', 'revision'],
      items.map((each) => [each.id, each.title, each.author, each.category, each.stage, each.track, each.step?.name ?? '', waitsFor(each),
        new Date(Number(each.time)).toISOString(), Number(each.revision)]));
  };
  return html`<${Heading} title="Proposals" actions=${html`<a class="button main" href="/submit">Propose something</a>`}>Ideas on their way to a decision, and what each of them waits for.</${Heading}>
    <div class="row filters"><nav class="row" aria-label="Which proposals">${SHOWN.map(([name, title]) => html`
        <a href=${addressOf(name, text)} aria-current=${name === show ? 'page' : undefined}>${title}</a>`)}</nav><${Search} show=${show} search=${text} /></div>
    <${Loaded} from=${loaded}>${(/** @type {any} */ { items, more }) => html`
      ${items.length === 0 && html`<${Section} title="Nothing found"><${Empty}>${text ? `There is no such proposal with "${text}".` : 'There is no such proposal.'}</${Empty}></${Section}>`}
      ${PHASES.map(([phase, title]) => [title, items.filter((/** @type {any} */ each) => phaseOf(each) === phase)]).filter(([, found]) => found.length > 0).map(([title, found]) => html`
        <${Section} key=${title} title=${title}><ul class="list">${found.map((/** @type {any} */ each) => html`
          <${Row} key=${each.id} proposal=${each} mine=${phaseOf(each) !== 'ended' && (mine.has(each.id) || mine.has(each.poll))} />`)}</ul></${Section}>`)}
      <div class="row">${more && html`<button onClick=${showMore}>Show more</button>`}
        ${items.length > 0 && html`<${Action} run=${save}>Save as a table (CSV)</${Action}>`}</div>`}</${Loaded}>`;
}
