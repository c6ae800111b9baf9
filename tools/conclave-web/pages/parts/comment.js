// A comment, with buttons for everything that its reader may do. docs/guides/DISCUSSION.md has the rules.
import { useState } from 'preact/hooks';
import { useLoaded } from '../lib/answer.js';
import { get, pathOf } from '../lib/api.js';
import { html } from '../lib/html.js';
import { submitOnce } from '../lib/submit_once.js';
import { Time } from '../lib/time.js';
import { Compose } from './compose.js';
import { Markdown } from './markdown.js';
import { Action, Badge, Failure } from './parts.js';
import { Writing } from './writing.js';

/** @typedef {import('../lib/thread.js').Comment} Comment */
/** The reader of the page. `id` is '' if the browser has no key. @typedef {{id: string, chair: boolean}} Reader */

const WARNS_FOR_MS = 86_400_000; // each warning is a request, so old comments have none
const COMMENT_MOST = 16_384;
const REASON_MOST = 4096;

/** @param {{id: string}} props */
export const Member = ({ id }) => html`<a class="member" href=${`/${pathOf('members', id)}`}>${id}</a>`;

/** @param {{comment: Comment}} props */
function State({ comment: { kind, open, resolved } }) {
  const isIssue = kind === 'question' || kind === 'concern';
  return html`${kind !== 'comment' && html`<${Badge} tone=${open ? 'warn' : isIssue ? 'good' : 'accent'}>${open ? `open ${kind}` : kind}</${Badge}>`}
    ${resolved && html`<span class="quiet small">resolved by ${resolved.by}</span>`}`;
}

/** Shows a form with one text field.
 * @param {{label: string, button: string, text?: string, most: number, send: (text: string) => Promise<any>, close: () => void}} props */
function Ask({ label, button, text: begun = '', most, send, close }) {
  const [text, setText] = useState(begun);
  const [problem, setProblem] = useState(/** @type {Error | null} */ (null));
  const [sending, setSending] = useState(false);
  const submit = async () => {
    if (sending || text.trim() === '' || text === begun) return;
    setSending(true);
    await send(text).then(close, (error) => { setProblem(error); setSending(false); });
  };
  return html`<form class="stack" onSubmit=${(/** @type {Event} */ event) => { event.preventDefault(); submit(); }}>
    <${Writing} label=${label} value=${text} change=${setText} most=${most} submit=${submit} focus />
    ${problem && html`<${Failure} problem=${problem} />`}
    <div class="row"><button class="main" aria-busy=${sending} disabled=${text.trim() === '' || text === begun}>${button}</button><button type="button" onClick=${close}>Cancel</button></div></form>`;
}

/** Shows the earlier versions of a comment. @param {{comment: Comment}} props */
function Earlier({ comment }) {
  const [versions, setVersions] = useState(/** @type {any[] | null} */ (null));
  const [problem, setProblem] = useState(/** @type {Error | null} */ (null));
  const load = () => get(pathOf('comments', comment.comment)).then((answer) => setVersions(answer.versions.slice(0, -1).reverse()), setProblem);
  return html`<details onToggle=${(/** @type {any} */ event) => event.target.open && load()}><summary class="small">Changed <${Time} at=${comment.edited} /></summary>
    ${problem && html`<${Failure} problem=${problem} />`}
    ${versions?.map((version) => html`<div class="earlier"><p class="quiet small">Text from <${Time} at=${version.time} /></p><${Markdown} text=${version.body} level=${5} /></div>`)}</details>`;
}

/** Shows who has hidden a comment, and why. @param {{comment: Comment}} props */
function Hidden({ comment: { comment, hidden } }) {
  const [text, setText] = useState('');
  const show = async () => setText((await get(pathOf('comments', comment), { hidden: true })).body);
  return html`<p class="quiet">Hidden by ${hidden.by} <${Time} at=${hidden.time} />: ${hidden.reason}</p>
    ${text ? html`<${Markdown} text=${text} level=${5} />` : html`<${Action} run=${show}>Show the text</${Action}>`}`;
}

/** Shows the author of a new or edited comment which of its mentions reach nobody. @param {{comment: Comment}} props */
function Unreached({ comment }) {
  const { comment: number, body, time, edited } = comment;
  const isNew = Date.now() - Math.max(Number(time), Number(edited)) < WARNS_FOR_MS;
  const { value } = useLoaded(isNew && body?.includes('@') ? `warnings of ${number} ${edited}` : null, () => get(pathOf('comments', number), { warnings: true }));
  return (value?.warnings ?? []).map((/** @type {string} */ warning) => html`<p class="note warn" role="status">${warning}.</p>`);
}

/** @param {{comment: Comment, reader: Reader, open: (form: string) => void}} props */
function Actions({ comment, reader, open }) {
  const { comment: number, author, kind, hidden } = comment;
  const change = (/** @type {string} */ what) => () => submitOnce(`comment.${what}`, { comment: Number(number) });
  const isIssue = kind === 'question' || kind === 'concern';
  const isMine = author === reader.id;
  if (reader.id === '') return null;
  return html`<div class="row actions">
    ${!hidden && html`<button type="button" onClick=${() => open('reply')}>Reply<span class="hidden"> to ${author}</span></button>`}
    ${isIssue && !hidden && (isMine || reader.chair) && html`<${Action} run=${change(comment.open ? 'resolve' : 'reopen')}>${comment.open ? 'Resolve' : 'Reopen'}</${Action}>`}
    ${isMine && !hidden && html`<button type="button" onClick=${() => open('edit')}>Edit</button>`}
    ${reader.chair && (hidden ? html`<${Action} run=${change('unhide')}>Show again</${Action}>` : html`<button type="button" onClick=${() => open('hide')}>Hide</button>`)}</div>`;
}

/** @param {{comment: Comment, reader: Reader, fresh?: boolean, to?: Comment | string | null, sent: (comment: string) => void}} props
 * `to` is the comment to which this one replies, unless that is directly above */
export function CommentItem({ comment, reader, fresh = false, to, sent }) {
  const [form, setForm] = useState('');
  const { comment: number, author, body, hidden, voter } = comment;
  const close = () => setForm('');
  const name = `comment-${number}`;
  const edit = (/** @type {string} */ text) => submitOnce('comment.edit', { comment: Number(number), body: text });
  const hide = (/** @type {string} */ reason) => submitOnce('comment.hide', { comment: Number(number), reason });
  const answered = typeof to === 'string' ? to : to?.comment;
  return html`<article class="comment" id=${name} tabindex="-1" aria-label=${`${comment.kind} by ${author}`}>
    <p class="row about"><${Member} id=${author} /><${State} comment=${comment} />${fresh && html`<${Badge} tone="accent">new</${Badge}>`}
      <a class="quiet small" href=${`#${name}`}><${Time} at=${comment.time} /></a></p>
    ${answered && html`<p class="quiet small">Answers <a href=${`#comment-${answered}`}>${typeof to === 'object' && to ? `${to.author}: ${excerpt(to)}` : `comment ${answered}`}</a></p>`}
    ${voter && html`<p class="quiet small">On the reasons of <${Member} id=${voter} /></p>`}
    ${form === 'edit' ? html`<${Ask} label="Your text" button="Save" text=${body} most=${COMMENT_MOST} send=${edit} close=${close} />`
      : hidden ? html`<${Hidden} comment=${comment} />` : html`<${Markdown} text=${body ?? ''} level=${5} />`}
    ${author === reader.id && !hidden && html`<${Unreached} comment=${comment} />`}
    ${comment.edited !== '0' && !hidden && html`<${Earlier} comment=${comment} />`}
    ${form === '' && html`<${Actions} comment=${comment} reader=${reader} open=${setForm} />`}
    ${form === 'hide' && html`<${Ask} label="Why do you hide it? Everybody can read this." button="Hide" most=${REASON_MOST} send=${hide} close=${close} />`}
    ${form === 'reply' && html`<${Compose} on=${comment.on} replyTo=${number} label=${`Your reply to ${author}`} focus cancel=${close}
      done=${(/** @type {string} */ reply) => { close(); sent(reply); }} />`}</article>`;
}

/** Returns the beginning of a comment. @param {Comment} comment */
function excerpt({ body, hidden }) {
  const line = hidden ? 'a hidden comment' : (body ?? '').replaceAll(/\s+/g, ' ');
  return line.length > 60 ? `${line.slice(0, 57)} …` : line;
}
