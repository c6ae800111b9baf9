// The events of the cluster's log by day, the latest first.
import { useRef, useState } from 'preact/hooks';
import { useLoaded } from '../lib/answer.js';
import { get, pathOf } from '../lib/api.js';
import { wordsOf } from '../lib/event_words.js';
import { html } from '../lib/html.js';
import { clockTime, dayOf } from '../lib/time.js';
import { Empty, Heading, Loaded, Section } from '../parts/parts.js';

/** The number of log entries that are loaded at once. */
const PART = 200;
const PAGE = 1000;

/** Combines consecutive ballots of the same poll into one item. @param {any[]} events the latest first */
function joined(events) {
  /** @type {{event: any, count: number}[]} */
  const rows = [];
  for (const event of events) {
    const last = rows.at(-1);
    if (event.type === 'ballot.in' && last?.event.type === 'ballot.in' && last.event.poll === event.poll) last.count += 1;
    else if (wordsOf(event)) rows.push({ event, count: 1 });
  }
  return rows;
}

/** Loads the events of the latest `count` entries, the latest first. @param {number} count */
async function loadLatest(count) {
  const last = Number((await get('cluster')).index);
  const first = Math.max(1, last - count + 1);
  const events = [];
  for (let [from, position] = [first, 0]; ;) {
    const page = await get('log/events', { from, position, limit: PAGE });
    events.push(...page.items);
    if (!page.more) return { first, events: events.reverse() };
    [from, position] = page.next.map(Number);
  }
}

/** @param {{events: any[]}} props */
function Days({ events }) {
  const days = Map.groupBy(joined(events), ({ event }) => dayOf(Number(event.time)));
  if (days.size === 0) return html`<${Empty}>Nothing has happened yet.</${Empty}>`;
  return [...days].map(([day, rows]) => html`<${Section} key=${day} title=${day}><ul class="list agenda">${rows.map(({ event, count }) => html`
    <li key=${`${event.index} ${event.position}`}><time dateTime=${new Date(Number(event.time)).toISOString()}>${clockTime(Number(event.time))}</time>
      <span>${count > 1 ? html`${count} ballots in <a href=${`/${pathOf('polls', event.poll)}`}>${event.poll}</a>` : wordsOf(event)}</span>
      <span class="quiet small">entry ${event.index}</span></li>`)}</ul></${Section}>`);
}

export function History() {
  const [count, setCount] = useState(PART);
  const latest = useLoaded(`history ${count}`, () => loadLatest(count), () => true);
  const before = useRef(/** @type {any} */ (undefined)); // stays on the page while more entries are loading
  if (latest.value || latest.problem) before.current = latest.value;
  return html`<${Heading} title="History">What the cluster has decided and written down, the latest first. Nobody can change it later.</${Heading}>
    <${Loaded} from=${{ ...latest, value: before.current }}>${(/** @type {any} */ { first, events }) => html`<${Days} events=${events} />
      ${first > 1 && html`<div><button type="button" aria-busy=${!latest.value} onClick=${() => setCount(count + PART)}>Show earlier entries</button></div>`}`}</${Loaded}>`;
}
