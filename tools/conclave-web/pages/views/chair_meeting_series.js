// What a chair can change about a meeting that repeats: one occurrence, and the time zone.
import { useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.js';
import { pathOf } from '../lib/api.js';
import { html } from '../lib/html.js';
import { dateTime, timeZone } from '../lib/time.js';
import { isKnownZone, repetitionOf, zoneOf } from '../lib/zone.js';
import { Act } from '../parts/act.js';
import { Choice, Input } from '../parts/input.js';
import { Loaded, Section } from '../parts/parts.js';

/** @typedef {import('../parts/occurrence.js').Occurrence} Occurrence */

const OFFERED = 60;

/** @param {Occurrence} occurrence @returns {[string, string]} */
const optionOf = ({ day, status, at, regular }) => [day,
  `${dateTime(Number(regular))}${status === 'moved' ? ` (moved to ${dateTime(Number(at))})` : status === 'cancelled' ? ' (cancelled)' : ''}`];

/** @param {{id: string, occurrences: Occurrence[], onDone: () => void}} props */
function OccurrenceForm({ id, occurrences, onDone }) {
  const [chosen, choose] = useState(occurrences[0].day);
  const [at, setAt] = useState('');
  const [reason, setReason] = useState('');
  const { day, status, regular } = occurrences.find((each) => each.day === chosen) ?? occurrences[0];
  const commandOf = (/** @type {Record<string, any>} */ fields) => ({ kind: 'meeting.set-occurrence', body: { id, day, ...fields } });
  const why = reason.trim() || undefined;
  const move = () => {
    if (!(Date.parse(at) > Date.now())) throw new Error('Choose a new beginning that is not over.');
    return commandOf({ status: 'moved', at: Date.parse(at), reason: why });
  };
  const when = dateTime(Number(regular));
  return html`<${Choice} label="Occurrence" options=${occurrences.map(optionOf)} value=${day} change=${choose} />
    <${Input} label="Why" help="Everybody can read it. Can stay empty." maxlength="200" value=${reason} change=${setReason} />
    <${Input} type="datetime-local" label="New beginning" help=${`Only to move it. Your time: ${timeZone()}`} value=${at} change=${setAt} />
    <div class="stack" key=${JSON.stringify([day, at, reason])}>
      <${Act} label="Move this occurrence" command=${move} onDone=${onDone}>
        <p><strong>Only the meeting of ${when} is moved.</strong> The others stay as they are.</p></${Act}>
      ${status !== 'cancelled' && html`<${Act} label="Cancel this occurrence" danger command=${() => commandOf({ status: 'cancelled', reason: why })} onDone=${onDone}>
        <p><strong>Only the meeting of ${when} is cancelled.</strong> You can restore it until then.</p></${Act}>`}
      ${status !== 'regular' && html`<${Act} label="Restore this occurrence" command=${() => commandOf({ status: 'regular' })} onDone=${onDone}>
        <p><strong>The meeting takes place on ${when} again.</strong></p></${Act}>`}</div>`;
}

/** @param {{meeting: any, onDone: () => void}} props */
export function ChangeOccurrence({ meeting: { id }, onDone }) {
  const answer = useAnswer(pathOf('meetings', id, 'occurrences'), { limit: OFFERED }, (event) => event.type.startsWith('meeting.') && event.meeting === id);
  return html`<${Section} title="Cancel or move one occurrence"><${Loaded} from=${answer}>${(/** @type {any} */ { items }) => items.length > 0
    && html`<${OccurrenceForm} id=${id} occurrences=${items} onDone=${onDone} />`}</${Loaded}></${Section}>`;
}

/** @param {{meeting: any, onDone: () => void}} props */
export function ChangeZone({ meeting, onDone }) {
  const present = meeting.zone?.name;
  const first = present && isKnownZone(present) ? present : timeZone();
  const [name, setName] = useState(first);
  const options = [...new Set([first, 'UTC', ...Intl.supportedValuesOf('timeZone')])].sort().map((each) => [each, each]);
  const command = () => ({ kind: 'meeting.update', body: { id: meeting.id, zone: zoneOf(name, Number(meeting.at)) } });
  return html`<${Section} title="Its time zone"><p>It repeats ${repetitionOf(meeting)}.</p>
    <${Choice} label="Time zone" help="Renew the rules if the law on summer time has changed." options=${options} value=${name} change=${setName} />
    <${Act} key=${name} label=${name === present ? 'Renew the rules' : 'Change the time zone'} command=${command} onDone=${onDone}>
      ${name === present ? html`<p><strong>The meeting keeps its local time.</strong> It takes the rules for ${name} from this browser.</p>`
    : html`<p><strong>The next occurrence keeps its time.</strong> Later ones follow the clocks in ${name}. Cancelled and moved occurrences stay so.</p>`}</${Act}></${Section}>`;
}
