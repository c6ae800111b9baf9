// The start page of chairs: their to-do items, and links to all functions that only chairs have.
import { useAnswer, useLoaded } from '../lib/answer.js';
import { list, pathOf } from '../lib/api.js';
import { html } from '../lib/html.js';
import { useIdentity } from '../lib/keys.js';
import { Time } from '../lib/time.js';
import { ChairsOnly } from '../parts/chairs_only.js';
import { Badge, Empty, Loaded, Section, Shortened } from '../parts/parts.js';

const APPLICANTS_STEP = 20;

/** The to-do items that only chairs have, and the page on which a chair settles each of them. docs/guides/MEMBERS.md lists the kinds.
 * @type {Record<string, [string, (item: any) => string]>} */
const KINDS = {
  quorum: ['too few have answered', (item) => `/chair/${pathOf('polls', item.id)}`],
  stuck: ['cannot go on', (item) => `/chair/${pathOf('proposals', item.id)}`],
  applicant: ['applicant', (item) => `/${pathOf('members', item.id)}`],
  reassign: ['needs an owner', (item) => `/${item.on.split('/').map(encodeURIComponent).join('/')}`],
};

function Waiting() {
  const who = useIdentity();
  const todo = useAnswer(who ? 'todo' : null, { member: who?.member, limit: 1000 }, () => true);
  return html`<${Section} title="Waits for a chair"><${Loaded} from=${todo}>${(/** @type {any} */ { items }) => {
    const own = items.filter((/** @type {any} */ item) => item.kind in KINDS);
    return own.length === 0 ? html`<${Empty}>Nothing waits for a chair.</${Empty}>` : html`<ul class="list">${own.map((/** @type {any} */ item) => {
      const [word, place] = KINDS[item.kind];
      return html`<li class="row spread"><a href=${place(item)}>${item.title || item.id}</a>
        <span class="row tight"><${Badge} tone="warn">${word}</${Badge}>${item.due !== '0' && html`<span class="quiet small"><${Time} at=${item.due} /></span>`}</span></li>`;
    })}</ul>`;
  }}</${Loaded}></${Section}>`;
}

function OpenPolls() {
  const polls = useAnswer('polls', { state: 'open', limit: 1000 }, (event) => event.type.startsWith('poll.') || event.type === 'ballot.in');
  return html`<${Section} title="Open polls"><${Loaded} from=${polls}>${(/** @type {any} */ { items }) => (items.length === 0 ? html`<${Empty}>No poll is open.</${Empty}>`
    : html`<ul class="list">${items.map((/** @type {any} */ poll) => html`<li class="row spread"><a href=${`/${pathOf('polls', poll.id)}`}>${poll.title}</a>
        <span class="row tight"><span class="quiet small">${poll.voted} of ${poll.roll.heads} voted, closes <${Time} at=${poll.closes_at} /></span>
        <a class="button" href=${`/chair/${pathOf('polls', poll.id)}`} aria-label=${`Close or cancel: ${poll.title}`}>Close or cancel</a></span></li>`)}</ul>`)}
  </${Loaded}></${Section}>`;
}

function Applicants() {
  const listed = useLoaded('applicants', () => list('members', { applicants: true, limit: 1000 }, 'id'), (event) => event.type.startsWith('member.'));
  /** @type {any[]} */
  const applicants = (listed.value ?? []).filter((/** @type {any} */ { status }) => status === 'applicant'); // earlier releases ignore the filter
  return html`<${Section} title="Members"><p>People who are new here send you a link. Open it to admit them.</p>
    ${applicants.length > 0 && html`<h3>Applicants</h3><${Shortened} items=${applicants} step=${APPLICANTS_STEP} noun="applicants">${(/** @type {any[]} */ shown) => html`
      <ul class="list">${shown.map((member) => html`<li><a href=${`/${pathOf('members', member.id)}`}>${member.name || member.id}</a></li>`)}</ul>`}</${Shortened}>`}
    <p>To suspend somebody, or to change roles and classes, open the person in the <a href="/members">list of members</a>.</p></${Section}>`;
}

export function Chair() {
  return html`<h1 tabindex="-1">For chairs</h1><${ChairsOnly}>
    <p class="row"><a class="button main" href="/chair/open-poll">Open a poll</a><a class="button" href="/chair/meeting">Call a meeting</a><a class="button" href="/policies">Rules and tracks</a></p>
    <${Waiting} /><${OpenPolls} /><${Applicants} /></${ChairsOnly}>`;
}
