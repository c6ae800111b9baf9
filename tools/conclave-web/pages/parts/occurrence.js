// One occurrence of a meeting that repeats.
import { html } from '../lib/html.js';
import { dateTime } from '../lib/time.js';
import { Badge } from './parts.js';

/** @typedef {{day: string, status: string, at: string, regular: string, reason: string | null}} Occurrence */

/** Shows its regular time, and whether it is cancelled or moved. @param {{occurrence: Occurrence}} props */
export const OccurrenceLine = ({ occurrence: { status, at, regular, reason } }) => html`${dateTime(Number(regular))}${' '}
  ${status === 'cancelled' && html`<${Badge} tone="bad">Cancelled</${Badge}>`}
  ${status === 'moved' && html`<${Badge} tone="accent">Moved</${Badge}> to ${dateTime(Number(at))}`}
  ${reason && html`<br /><span class="quiet small">${reason}</span>`}`;
