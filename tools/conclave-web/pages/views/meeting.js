// A meeting: its time, place and agenda.
import { useAnswer } from '../lib/answer.js';
import { pathOf } from '../lib/api.js';
import { html } from '../lib/html.js';
import { useReader } from '../lib/reader.js';
import { dateTime, lengthOf, Time } from '../lib/time.js';
import { repetitionOf } from '../lib/zone.js';
import { OccurrenceLine } from '../parts/occurrence.js';
import { Badge, Empty, Heading, Loaded, Section } from '../parts/parts.js';
import { Thread } from '../parts/thread.js';

/** @type {Record<string, string>} */
const PLACES = { proposal: 'proposals', poll: 'polls', decision: 'decisions', meeting: 'meetings' };

/** Shows a topic of the agenda: a text, or for a subject such as "proposal/H-003" a link with its title. @param {{topic: string}} props */
function Topic({ topic }) {
  const [kind, ...ids] = topic.split('/');
  const place = ids.length === 0 ? undefined : PLACES[kind];
  const about = useAnswer(place ? pathOf(place, ...ids) : null).value;
  if (!place) return topic;
  return html`<a href=${`/${pathOf(place, ...ids)}`}>${about?.title ?? about?.tally?.title ?? topic}</a> <span class="quiet small">${kind}</span>`;
}

/** @param {{place: string}} props */
function Place({ place }) {
  const isLink = /^https?:\/\//.test(place) && URL.canParse(place);
  return isLink ? html`<a href=${place} target="_blank" rel="noreferrer">${place}</a>` : place;
}

/** @param {{meeting: any}} props */
function About({ meeting }) {
  const { chair } = useReader();
  const { id, title, at, next, for_ms: length, repeat, place, agenda, author, status, reason, exceptions = [] } = meeting;
  const coming = next ? exceptions.filter((/** @type {any} */ each) => Number(each.at) + Number(length) > Date.now()) : [];
  const shown = next ?? at;
  return html`<${Heading} title=${title} actions=${chair && next && html`<a class="button" href=${`/chair/${pathOf('meetings', id)}`}>Change or cancel</a>`}>
      ${status === 'cancelled' ? html`<${Badge} tone="bad">Cancelled</${Badge}> ${reason}` : next ? html`Begins <${Time} at=${next} />` : 'This meeting is over.'}</${Heading}>
    <${Section} title="When and where"><dl class="facts"><dt>Begins</dt><dd>${dateTime(Number(shown))}</dd><dt>Lasts</dt><dd>${lengthOf(Number(length))}</dd>
      ${repeat && html`<dt>Repeats</dt><dd>${repetitionOf(meeting)}</dd>`}${place && html`<dt>Place</dt><dd><${Place} place=${place} /></dd>`}
      <dt>Called by</dt><dd><a href=${`/${pathOf('members', author)}`}>${author}</a></dd></dl></${Section}>
    ${coming.length > 0 && html`<${Section} title="Exceptions"><ul class="list">${coming.map((/** @type {any} */ each) => html`
      <li key=${each.day}><${OccurrenceLine} occurrence=${each} /></li>`)}</ul></${Section}>`}
    <${Section} title="Agenda">${agenda.length === 0 ? html`<${Empty}>There is no agenda yet.</${Empty}>` : html`<ol class="topics">${agenda.map((/** @type {string} */ topic) => html`<li><${Topic} topic=${topic} /></li>`)}</ol>`}</${Section}>
    <${Thread} on=${`meeting/${id}`} title="Notes and discussion" />`;
}

/** @param {{id: string}} props */
export function Meeting({ id }) {
  const meeting = useAnswer(pathOf('meetings', id), {}, (event) => event.type.startsWith('meeting.') && event.meeting === id);
  return html`<${Loaded} from=${meeting}>${(/** @type {any} */ value) => html`<${About} meeting=${value} />`}</${Loaded}>`;
}
