// A member: their votes with reasons, proposals, tasks and keys.
import { useEffect, useState } from 'preact/hooks';
import { useAnswer, useLoaded } from '../lib/answer.js';
import { get, pathOf, Problem } from '../lib/api.js';
import { answerWords } from '../lib/entries.js';
import { html } from '../lib/html.js';
import { keyText } from '../lib/keys.js';
import { membersSpelled } from '../lib/member_id.js';
import { readList, readPages } from '../lib/pages.js';
import { aboutMember, labelWords, STATUSES } from '../lib/people.js';
import { useReader } from '../lib/reader.js';
import { navigate } from '../lib/router.js';
import { fromHex } from '../lib/sign.js';
import { STAGES } from '../lib/steps.js';
import { Time } from '../lib/time.js';
import { Delegations } from '../parts/delegations.js';
import { keysInForce } from '../parts/new_keys.js';
import { Badge, Empty, Loaded, Section } from '../parts/parts.js';
import { TASK_STATES } from '../parts/tasks.js';
import { ManageMember } from './member_manage.js';
import { Since } from './keys_own.js';

const PAGE = 10;
const TONES = /** @type {Record<string, 'good' | 'bad' | ''>} */ ({ yes: 'good', no: 'bad' });

/** Adds the member's ballot to a poll, and the questions if it has several. @param {any} poll @param {string} member */
async function withBallot(poll, member) {
  const ballot = await get(pathOf('polls', poll.id, 'ballots', member)).catch((error) => {
    if (error instanceof Problem && error.status === 404) return null;
    throw error;
  });
  const needsQuestions = ballot?.answers.length > 1 || typeof ballot?.answers[0]?.a === 'object' || Array.isArray(ballot?.answers[0]?.veto);
  const questions = needsQuestions ? (await get(pathOf('polls', poll.id))).questions : [];
  return { poll, ballot, questions };
}

/** Returns the latest polls with the member on their roll. @param {string} member @param {number} pages */
async function recordOf(member, pages) {
  const { items, more } = await readPages('polls', { member, newest: true, limit: PAGE }, pages);
  return { items: await Promise.all(items.map((poll) => withBallot(poll, member))), more };
}

/** Returns the member's latest proposals, the undecided ones first. The cluster's search also finds other fields than the author.
 * @param {string} member @param {number} pages */
async function proposalsOf(member, pages) {
  const { items, more } = await readPages('proposals', { search: member, recent: true, limit: PAGE }, pages);
  return { items: items.filter(({ author }) => author === member), more };
}

/** Shows an answer. `question` is missing if it is the only one of its poll, and has no options. @param {{answer: any, question?: any}} props */
const Answer = ({ answer: { a, review, veto, why }, question }) => html`<div class="vote">
  <p>${question && html`<span class="small">${question.title}</span> `}${question?.options ? html`<strong>${answerWords(question, { a, review, veto })}</strong>` : html`${a !== null && a !== undefined && html`<${Badge} tone=${TONES[a] ?? ''}>${a}</${Badge}> `}
    ${veto && html`<${Badge} tone="bad">veto</${Badge}> `}${review && html`<${Badge} tone="accent">${review === 'object' ? 'objects as an expert' : 'approves as an expert'}</${Badge}>`}`}</p>
  ${why && html`<blockquote>${why}</blockquote>`}</div>`;

/** @param {{item: any}} props */
const Vote = ({ item: { poll, ballot, questions } }) => html`<li class="stack tight"><div class="row spread"><a href=${`/${pathOf('polls', poll.id)}`}>${poll.title}</a>
    <span class="quiet small"><${Time} at=${ballot ? ballot.time : poll.opened_at} /></span></div>
  ${ballot ? ballot.answers.map((/** @type {any} */ answer) => html`<${Answer} answer=${answer} question=${questions.find((/** @type {any} */ each) => each.question === answer.q)} />`)
    : html`<p class="quiet small">${poll.state === 'open' ? 'has not voted yet' : 'did not vote'}</p>`}</li>`;

/** @param {{member: string}} props */
function Votes({ member }) {
  const [pages, setPages] = useState(1);
  const record = useLoaded(`votes ${pages} ${member}`, () => recordOf(member, pages), (event) => (event.type === 'ballot.in' && event.member === member) || event.type.startsWith('poll.'));
  return html`<${Section} title="Votes"><${Loaded} from=${record}>${(/** @type {any} */ { items, more }) => html`
    ${items.length === 0 ? html`<${Empty}>${more ? 'This member was on the roll of none of the latest polls.' : 'There was no vote since this member was admitted.'}</${Empty}>`
      : html`<ul class="list">${items.map((/** @type {any} */ item) => html`<${Vote} key=${item.poll.id} item=${item} />`)}</ul>`}
    ${more && html`<div><button onClick=${() => setPages(pages + 1)}>Look for earlier votes</button></div>`}`}</${Loaded}></${Section}>`;
}

/** @param {{member: string}} props */
function Proposals({ member }) {
  const [pages, setPages] = useState(1);
  const found = useLoaded(`proposals ${pages} ${member}`, () => proposalsOf(member, pages), (event) => event.type.startsWith('proposal.'));
  return html`<${Section} title="Proposals"><${Loaded} from=${found}>${(/** @type {any} */ { items, more }) => html`
    ${items.length === 0 ? html`<${Empty}>${more ? 'None of the latest proposals.' : 'None yet.'}</${Empty}>`
      : html`<ul class="list">${items.map((/** @type {any} */ proposal) => html`<li class="row spread"><a href=${`/${pathOf('proposals', proposal.id)}`}>${proposal.title}</a>
        <${Badge} tone=${STAGES[proposal.stage].tone}>${STAGES[proposal.stage].name}</${Badge}></li>`)}</ul>`}
    ${more && html`<div><button onClick=${() => setPages(pages + 1)}>Look for earlier proposals</button></div>`}`}</${Loaded}></${Section}>`;
}

/** @param {{member: string}} props */
function Tasks({ member }) {
  const [most, setMost] = useState(PAGE);
  const tasks = useLoaded(`tasks ${most} ${member}`, () => readList('tasks', { owner: member }, 'place', most), (event) => event.type.startsWith('task.'));
  return html`<${Section} title="Tasks"><${Loaded} from=${tasks}>${(/** @type {any} */ { items, more }) => (items.length === 0 ? html`<${Empty}>None.</${Empty}>`
    : html`<ul class="list">${items.map((/** @type {any} */ task) => html`<li class="row spread"><span>${task.title}</span>
        <span class="quiet small">${TASK_STATES[task.status].name}${task.due !== '0' && (task.status === 'open' || task.status === 'doing') && html`, due <${Time} at=${task.due} />`}</span></li>`)}</ul>
      ${more && html`<div><button onClick=${() => setMost(most * 5)}>Show more tasks</button></div>`}`)}
  </${Loaded}></${Section}>`;
}

/** @param {{member: any}} props */
function Keys({ member }) {
  const valid = keysInForce(member);
  const former = member.keys.length - valid.length;
  return html`<${Section} title="Keys"><ul class="list">${valid.map((/** @type {any} */ entry) => html`<li><p class="row spread"><span>${entry.name || 'Key'}</span><span class="quiet small"><${Since} index=${entry.from} /></span></p>
      <p class="quiet small id">${keyText(fromHex(entry.key))}</p></li>`)}</ul>
    ${former > 0 && html`<p class="quiet small">${former} former ${former === 1 ? 'key is' : 'keys are'} no longer valid.</p>`}</${Section}>`;
}

/** @param {{member: any}} props */
const Facts = ({ member }) => html`<p class="row tight"><${Badge} tone=${STATUSES[member.status]?.tone}>${member.status}</${Badge}>
    ${[...member.roles, ...member.classes].map((label) => html`<${Badge}>${labelWords(label)}</${Badge}>`)}</p>
  <p class="quiet">${member.name && html`<span class="id">${member.id}</span>, `}a ${member.kind}, member since <${Time} at=${member.time} />${member.weight !== '1' && `, with a vote of weight ${member.weight}`}.
    ${member.status !== 'active' && ` Somebody who is ${member.status} ${STATUSES[member.status]?.means}.`}</p>`;

/** @param {{id: string}} props */
export function Member({ id }) {
  const answer = useAnswer(pathOf('members', id), {}, aboutMember(id));
  const { chair } = useReader();
  const isUnknown = answer.problem instanceof Problem && answer.problem.status === 404;
  const others = useLoaded(isUnknown ? `spellings of ${id}` : null, async () => ({ items: await membersSpelled(id) })).value?.items ?? [];
  const meant = others.length === 1 && others[0].id !== id ? others[0].id : null;
  useEffect(() => { if (meant) navigate(`/${pathOf('members', meant)}`, { replace: true }); }, [meant]);
  return html`<h1 tabindex="-1">${answer.value?.name || id}</h1>
    <${Loaded} from=${answer}>${(/** @type {any} */ member) => html`<${Facts} member=${member} />
      <div class="columns"><${Votes} member=${id} /><div class="stack wide"><${Proposals} member=${id} /><${Tasks} member=${id} /><${Delegations} member=${member} /><${Keys} member=${member} />
        ${chair && html`<${ManageMember} member=${member} />`}</div></div>`}</${Loaded}>`;
}
