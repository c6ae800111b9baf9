// A list of tasks, and the forms to finish and to add a task. docs/guides/TASKS.md has the rules.
import { useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.js';
import { pathOf } from '../lib/api.js';
import { html } from '../lib/html.js';
import { needMember } from '../lib/member_id.js';
import { submitOnce } from '../lib/submit_once.js';
import { dateTime, Time } from '../lib/time.js';
import { Member } from './comment.js';
import { Badge, Empty, Failure, Field, Loaded } from './parts.js';

/** @typedef {import('../lib/api.js').Answer} Task */
/** @typedef {import('./comment.js').Reader} Reader */

/** @type {Record<string, {tone: '' | 'good' | 'bad' | 'warn' | 'accent', name: string}>} */
export const TASK_STATES = {
  open: { tone: '', name: 'open' },
  doing: { tone: 'accent', name: 'in progress' },
  done: { tone: 'good', name: 'done' },
  dropped: { tone: '', name: 'dropped' },
};

/** @param {Task} task */
export const isUnfinished = ({ status }) => status === 'open' || status === 'doing';
/** @param {Task} task */
export const isOverdue = (task) => isUnfinished(task) && task.due !== '0' && Number(task.due) < Date.now();

/** Returns the page of a task's subject. @param {string} on */
export const pageOf = (on) => `/${on.replace(/^(proposal|decision|meeting|poll)\//, '$1s/').split('/').map(encodeURIComponent).join('/')}`;

/** Shows a form that submits a command. @param {{button: string, close?: () => void, send: () => Promise<any>, ready?: boolean, children?: any}} props */
function Form({ button, close, send, ready = true, children }) {
  const [problem, setProblem] = useState(/** @type {Error | null} */ (null));
  const [sending, setSending] = useState(false);
  const submit = async (/** @type {Event} */ event) => {
    event.preventDefault();
    if (sending || !ready) return;
    setSending(true);
    setProblem(null);
    await send().then(() => close?.(), setProblem);
    setSending(false);
  };
  return html`<form class="stack" onSubmit=${submit}>${children}${problem && html`<${Failure} problem=${problem} />`}
    <div class="row"><button class="main" aria-busy=${sending} disabled=${!ready}>${button}</button>${close && html`<button type="button" onClick=${close}>Cancel</button>`}</div></form>`;
}

/** @param {{task: Task, close: () => void}} props */
function Change({ task, close }) {
  const [status, setStatus] = useState(isUnfinished(task) ? 'done' : 'open');
  const [note, setNote] = useState('');
  const send = () => submitOnce('task.update', {
    task: Number(task.task), status: status === task.status ? undefined : status, note: note.trim() || undefined,
  });
  return html`<${Form} button="Save" close=${close} send=${send} ready=${status !== task.status || note.trim() !== ''}>
    <fieldset><legend>${task.title} is</legend><div class="row">${Object.entries(TASK_STATES).map(([value, { name }]) => html`
      <label class="choice"><input type="radio" name=${`task ${task.task}`} checked=${status === value} onChange=${() => setStatus(value)} />${name}</label>`)}</div></fieldset>
    <${Field} label="Note" help="Optional: what came out of it, or why it waits">${(/** @type {any} */ attributes) => html`
      <input ...${attributes} value=${note} onInput=${(/** @type {any} */ event) => setNote(event.target.value)} />`}</${Field}></${Form}>`;
}

/** Shows the notes of a task. @param {{task: Task}} props */
function History({ task }) {
  const answer = useAnswer(pathOf('tasks', task.task, 'history'), { limit: 1000 }, (event) => event.type === 'task.changed' && event.task === task.task);
  return html`<${Loaded} from=${answer}>${(/** @type {any} */ { items }) => html`<ul class="notes small">${items.map((/** @type {any} */ change) => html`
    <li><span class="quiet">${change.author}, <${Time} at=${change.time} />:</span> ${TASK_STATES[change.status].name}${change.note && html` – ${change.note}`}</li>`)}</ul>`}</${Loaded}>`;
}

/** @param {{task: Task, mayChange: boolean, showSubject: boolean}} props */
function Item({ task, mayChange, showSubject }) {
  const [open, setOpen] = useState('');
  const state = TASK_STATES[task.status];
  return html`<li class="stack tight"><div class="row spread"><span class=${isUnfinished(task) ? '' : 'quiet'}>${task.title}</span>
      <span>${isOverdue(task) ? html`<${Badge} tone="bad">overdue</${Badge}>` : html`<${Badge} tone=${state.tone}>${state.name}</${Badge}>`}</span></div>
    <p class="quiet small"><${Member} id=${task.owner} />${isUnfinished(task) && task.due !== '0' && html`, ${isOverdue(task) ? 'was due' : 'due'} <${Time} at=${task.due} />`}
      ${showSubject && html`, for <a href=${pageOf(task.on)}>${task.on.replace(/^\w+\//, '')}</a>`}</p>
    ${open === 'history' && html`<${History} task=${task} />`}
    ${open === 'change' ? html`<${Change} task=${task} close=${() => setOpen('')} />` : html`<div class="row actions">
      ${mayChange && html`<button type="button" onClick=${() => setOpen('change')}>${isUnfinished(task) ? 'Finish or change' : 'Open again'}<span class="hidden">: ${task.title}</span></button>`}
      <button type="button" aria-expanded=${open === 'history'} onClick=${() => setOpen(open ? '' : 'history')}>Notes<span class="hidden"> on ${task.title}</span></button></div>`}</li>`;
}

/** @param {{tasks: Task[], reader: Reader, manages?: boolean, showSubject?: boolean}} props `manages` is true if the reader may change all of them */
export const TaskList = ({ tasks, reader, manages = false, showSubject = false }) => html`<ul class="list">${tasks.map((task) => html`
  <${Item} key=${task.task} task=${task} mayChange=${manages || reader.chair || task.owner === reader.id} showSubject=${showSubject} />`)}</ul>`;

/** @param {{on: string, reader: Reader, manages: boolean, close: () => void}} props */
function Add({ on, reader, manages, close }) {
  const [task, setTask] = useState({ title: '', owner: reader.id, due: '' });
  const set = (/** @type {string} */ name) => (/** @type {any} */ event) => setTask({ ...task, [name]: event.target.value });
  const past = task.due !== '' && new Date(task.due).getTime() <= Date.now();
  const ownerId = async () => (task.owner.trim() === reader.id ? reader.id : (await needMember(task.owner.trim())).id);
  const send = async () => submitOnce('task.add', {
    on, title: task.title.trim(), owner: await ownerId(), due: task.due ? new Date(task.due).getTime() : undefined,
  });
  return html`<${Form} button="Add the task" close=${close} send=${send} ready=${task.title.trim() !== '' && task.owner.trim() !== '' && !past}>
    <${Field} label="What is to be done?">${(/** @type {any} */ attributes) => html`<input ...${attributes} value=${task.title} onInput=${set('title')} maxlength="250" />`}</${Field}>
    ${manages && html`<${Field} label="Who does it?" help="The id of a member">${(/** @type {any} */ attributes) => html`<input ...${attributes} value=${task.owner} onInput=${set('owner')} />`}</${Field}>`}
    <${Field} label="Until when?" help="Optional" wrong=${past && `${dateTime(new Date(task.due).getTime())} is over.`}>${(/** @type {any} */ attributes) => html`
      <input ...${attributes} type="datetime-local" value=${task.due} onInput=${set('due')} />`}</${Field}></${Form}>`;
}

/** Shows the tasks about a subject. @param {{on: string, reader: Reader, manages: boolean}} props */
export function Tasks({ on, reader, manages }) {
  const [adding, setAdding] = useState(false);
  const answer = useAnswer('tasks', { on, limit: 1000 }, (event) => event.type.startsWith('task.') && event.on === on);
  return html`<${Loaded} from=${answer}>${(/** @type {any} */ { items }) => html`
    ${items.length === 0 && !adding && html`<${Empty}>There are no tasks yet.</${Empty}>`}
    <${TaskList} tasks=${items} reader=${reader} manages=${manages} />
    ${adding ? html`<${Add} on=${on} reader=${reader} manages=${manages || reader.chair} close=${() => setAdding(false)} />`
      : reader.id !== '' && html`<div><button type="button" onClick=${() => setAdding(true)}>Add a task</button></div>`}`}</${Loaded}>`;
}
