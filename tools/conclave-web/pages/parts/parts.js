// Small parts that pages share.
import { useId, useState } from 'preact/hooks';
import { Problem } from '../lib/api.js';
import { html } from '../lib/html.js';

/** Renders `children(value)` when the answer has arrived. Until then it shows that the page is loading, or the error.
 * @param {{from: import('../lib/answer.js').Loaded, children: (value: any) => any}} props */
export function Loaded({ from, children }) {
  if (from.value !== undefined) return children(from.value);
  if (from.problem) return html`<${Failure} problem=${from.problem} retry=${/** @type {any} */ (from.problem).status === 404 ? undefined : from.reload} />`;
  return html`<p class="quiet loading" role="status">Loading …</p>`;
}

/** Shows an error, with a button to try again if `retry` is given. @param {{problem: Error, retry?: () => void}} props */
export function Failure({ problem, retry }) {
  const code = problem instanceof Problem ? problem.code : '';
  if (code === 'proof_needed') return html`<div class="note"><p>Only members can read this. <a href="/keys">Sign in</a></p></div>`;
  if (code === 'not_active') return html`<div class="note warn" role="alert"><p>You are not an active member at the moment. Ask a chair.</p></div>`;
  return html`<div class="note bad" role="alert"><p>${problem.message.slice(0, 1).toUpperCase()}${problem.message.slice(1)}</p>${retry && html`<p><button type="button" onClick=${retry}>Try again</button></p>`}</div>`;
}

/** Shows the heading of a page: the title, a sentence below it, and buttons beside it.
 * @param {{title: any, children?: any, actions?: any}} props */
export const Heading = ({ title, children, actions }) => html`<header class="heading">
    <div><h1 tabindex="-1">${title}</h1>${children && html`<p class="lead">${children}</p>`}</div>
    ${actions && html`<div class="row">${actions}</div>`}</header>`;

/** @param {{tone?: '' | 'good' | 'bad' | 'warn' | 'accent', children?: any}} props */
export const Badge = ({ tone = '', children }) => html`<span class=${`badge ${tone}`}>${children}</span>`;

/** Shows a section of a page with a heading. @param {{title: any, children?: any, id?: string}} props */
export function Section({ title, children, id }) {
  const own = useId();
  return html`<section class="card" aria-labelledby=${id ?? own}><h2 id=${id ?? own}>${title}</h2>${children}</section>`;
}

/** Shows a message for an empty list, with a suggested action. @param {{children?: any, action?: any}} props */
export const Empty = ({ children, action }) => html`<div class="none"><p>${children}</p>${action && html`<p>${action}</p>`}</div>`;

/** Renders `children(shown)` for the first `step` items, and a button that shows `step` more.
 * @param {{items: any[], step: number, noun: string, children: (shown: any[]) => any}} props */
export function Shortened({ items, step, noun, children }) {
  const [most, setMost] = useState(step);
  return html`${children(items.slice(0, most))}
    ${items.length > most && html`<div><button type="button" onClick=${() => setMost(most + step)}>Show more ${noun}</button></div>`}`;
}

/** Shows a table, whose rows become blocks on phones. Columns are names, or {name, number: true}. Cells are text or elements. The first cell is
 * the heading of its row.
 * @param {{caption: string, columns: (string | {name: string, number?: boolean})[], rows: any[][], showCaption?: boolean}} props */
export function Table({ caption, columns, rows, showCaption = false }) {
  const heads = columns.map((column) => (typeof column === 'string' ? { name: column, number: false } : column));
  return html`<table class="blocks" role="table"><caption class=${showCaption ? '' : 'hidden'}>${caption}</caption>
    <thead role="rowgroup"><tr role="row">${heads.map(({ name, number }) => html`<th scope="col" role="columnheader" class=${number ? 'number' : ''}>${name}</th>`)}</tr></thead>
    <tbody role="rowgroup">${rows.map((cells) => html`<tr role="row">${cells.map((cell, i) => (i === 0
      ? html`<th scope="row" role="rowheader">${cell}</th>`
      : html`<td role="cell" class=${heads[i].number ? 'number' : ''} data-name=${heads[i].name}>${cell}</td>`))}</tr>`)}</tbody></table>`;
}

/** Shows the main figures at the top of a page: {name: 'Turnout', value: '78 %', note: '71 % the week before'}.
 * @param {{items: {name: string, value: any, note?: any}[]}} props */
export const Figures = ({ items }) => html`<dl class="figures">${items.map(({ name, value, note }) => html`
    <div><dt>${name}</dt><dd><b>${value}</b>${note && html`<span class="quiet small">${note}</span>`}</dd></div>`)}</dl>`;

/** Shows a form field with its label, a hint and an error message. `children` gets the attributes for the input:
 *     <Field label="Title" help="A short sentence" wrong=${problem}>${(attributes) => html`<input ...${attributes} />`}</Field>
 * @param {{label: any, help?: any, wrong?: any, children: (attributes: Record<string, any>) => any}} props */
export function Field({ label, help, wrong, children }) {
  const id = useId();
  const described = [help && `${id}-help`, wrong && `${id}-wrong`].filter(Boolean).join(' ');
  return html`<div class="field"><label for=${id}>${label}</label>${help && html`<p class="help" id=${`${id}-help`}>${help}</p>`}
    ${children({ id, 'aria-describedby': described || undefined, 'aria-invalid': wrong ? 'true' : undefined })}
    ${wrong && html`<p class="wrong" id=${`${id}-wrong`} role="alert">${wrong}</p>`}</div>`;
}

/** Shows a button that runs an asynchronous function. The button is disabled while this runs, and shows the error if it fails.
 * @param {{run: () => Promise<any>, kind?: '' | 'main' | 'danger', children?: any, disabled?: boolean}} props */
export function Action({ run, kind = '', children, disabled = false }) {
  const [running, setRunning] = useState(false);
  const [problem, setProblem] = useState(/** @type {Error | null} */ (null));
  const press = async () => {
    if (running) return;
    setRunning(true);
    setProblem(null);
    await run().catch(setProblem);
    setRunning(false);
  };
  return html`<div class="action"><button type="button" class=${kind} disabled=${disabled} aria-busy=${running} onClick=${press}>${children}</button>
    ${problem && html`<${Failure} problem=${problem} />`}</div>`;
}
