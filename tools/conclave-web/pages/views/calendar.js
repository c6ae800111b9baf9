// Meetings and deadlines by day, with the address for calendar programs.
import { useState } from 'preact/hooks';
import { useLoaded, useAnswer } from '../lib/answer.js';
import { get, list, pathOf } from '../lib/api.js';
import { html } from '../lib/html.js';
import { useIdentity } from '../lib/keys.js';
import { useReader } from '../lib/reader.js';
import { urlOf } from '../lib/root.js';
import { navigate } from '../lib/router.js';
import { saveAnswer } from '../lib/save.js';
import { clockTime, dayOf, Time, timeZone } from '../lib/time.js';
import { Action, Badge, Empty, Field, Heading, Loaded, Section, Shortened } from '../parts/parts.js';

const EVENTS_STEP = 50;
/** The page for an event, by the prefix of its id. @type {Record<string, string>} */
const PLACES = { poll: 'polls', step: 'proposals', report: 'proposals', meeting: 'meetings' };

/** Returns the page for an event: "step-H-001-1797916041007@..." is about the proposal H-001. @param {string} uid */
export function pageOf(uid) {
  const [, kind, rest] = /^([a-z]+)-(.*)@/.exec(uid) ?? [];
  if (kind === 'task') return '/tasks';
  const id = kind === 'step' || kind === 'report' ? rest.replace(/-\d+$/, '') : rest;
  return kind in PLACES ? `/${pathOf(PLACES[kind], id)}` : null;
}

/** Lists the next occurrences of meetings, and the deadlines of all members or of one member, the earliest first. @param {string | undefined} member */
async function loadEvents(member) {
  const [calendar, meetings] = await Promise.all([get('calendar', { format: 'json', member }), list('meetings', { coming: true }, 'id')]);
  const coming = meetings.filter(({ next }) => next).map(({ id, title, next, repeat, place }) => ({ uid: `meeting-${id}@`, title, at: next, place, repeat }));
  const deadlines = calendar.items.filter((/** @type {any} */ { uid, cancelled }) => !uid.startsWith('meeting-') && !cancelled);
  return [...coming, ...deadlines].sort((a, b) => Number(a.at) - Number(b.at));
}

/** @param {{items: any[]}} props */
function Days({ items }) {
  /** @type {Map<string, any[]>} */
  const days = new Map();
  const now = Date.now();
  for (const item of items) {
    const day = Number(item.at) < now && !item.repeat ? 'Overdue' : dayOf(Number(item.at));
    days.set(day, [...(days.get(day) ?? []), item]);
  }
  if (items.length === 0) return html`<${Section} title="Nothing is planned"><${Empty}>No meeting is called, and nothing has a deadline.</${Empty}></${Section}>`;
  return [...days].map(([day, events]) => html`<${Section} key=${day} title=${day}><ul class="list agenda">${events.map(({ uid, title, at, place, repeat }) => html`
    <li><time dateTime=${new Date(Number(at)).toISOString()}>${clockTime(Number(at))}</time>
      <span><a href=${pageOf(uid)}>${title}</a>${place && html`<br /><span class="quiet small">${place}</span>`}</span>
      ${repeat ? html`<${Badge} tone="accent">meeting, ${repeat}</${Badge}>` : uid.startsWith('meeting-') ? html`<${Badge} tone="accent">meeting</${Badge}>` : html`<span class="quiet small"><${Time} at=${at} /></span>`}</li>`)}</ul></${Section}>`);
}

/** @param {{member: string | undefined}} props */
function Subscribe({ member }) {
  const [copied, setCopied] = useState(false);
  const start = useAnswer('').value;
  const address = urlOf(`/api/v1/calendar${member ? `?member=${encodeURIComponent(member)}` : ''}`);
  const copy = async () => {
    await navigator.clipboard.writeText(address);
    setCopied(true);
  };
  return html`<${Section} title="In your own calendar">
    ${start?.reads === 'members' ? html`<p>Only members may read this cluster, and calendar programs cannot sign. Save the file from time to time, or let <code>conclave calendar</code> write it.</p>` : html`
      <p>Add this address to your calendar program as a subscription (“from URL”). It then stays up to date by itself.</p>
      <${Field} label="Address">${(/** @type {any} */ attributes) => html`<input ...${attributes} readonly value=${address} onFocus=${(/** @type {any} */ event) => event.target.select()} />`}</${Field}>`}
    <div class="row">${start?.reads !== 'members' && html`<${Action} run=${copy}>${copied ? 'Copied' : 'Copy the address'}</${Action}>`}
      <${Action} run=${() => saveAnswer(`calendar${member ? `?member=${encodeURIComponent(member)}` : ''}`, 'conclave.ics')}>Save as a file</${Action}></div></${Section}>`;
}

/** @param {{search: URLSearchParams}} props */
export function Calendar({ search }) {
  const { id, chair } = useReader();
  const own = id !== '' && search.get('show') !== 'all';
  const member = own ? id : undefined;
  const isKnown = useIdentity() !== undefined; // until then, the page would load the calendar of all members
  const events = useLoaded(isKnown ? `calendar of ${member}` : null, () => loadEvents(member), (event) => !event.type.startsWith('ballot.') && !event.type.startsWith('comment.'));
  const show = (/** @type {any} */ event) => navigate(event.target.checked ? '/calendar' : '/calendar?show=all', { replace: true });
  return html`<${Heading} title="Calendar" actions=${chair && html`<a class="button" href="/chair/meeting">Call a meeting</a>`}>Meetings and deadlines, in the time of your device (${timeZone()}).</${Heading}>
    ${id && html`<label class="choice"><input type="checkbox" checked=${own} onChange=${show} />Only what concerns me</label>`}
    <div class="columns"><div class="stack"><${Loaded} from=${events}>${(/** @type {any[]} */ items) => html`
      <${Shortened} items=${items} step=${EVENTS_STEP} noun="events">${(/** @type {any[]} */ shown) => html`<${Days} items=${shown} />`}</${Shortened}>`}</${Loaded}></div>
      <div class="stack"><${Subscribe} member=${member} /></div></div>`;
}
