// Shows how the votes of a poll came about, and the expected turnout. It is loaded only when the reader unfolds it, because it can influence voters.
import { useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.js';
import { html } from '../lib/html.js';
import { plural } from '../lib/rule.js';
import { dayAndTime } from '../lib/time.js';
import { Empty, Loaded, Section } from './parts.js';

/** Explains each `reason` for a missing forecast (docs/guides/INSIGHT.md). @type {Record<string, string>} */
const REASONS = {
  too_few_polls: 'too few comparable polls have ended',
  no_better_than_guess: 'in earlier polls, it was not clearly better than the usual turnout',
};

/** Describes when the quorum will be reached. A time is null if the quorum is missed. @param {{from: number?, likely: number?, to: number?}} expected */
export function quorumWords({ from, likely, to }) {
  if (from === null) return 'will probably be missed';
  if (likely === null) return `will probably be missed, or reached after ${dayAndTime(from)}`;
  if (to === null) return `will probably be reached by ${dayAndTime(likely)}, but it may be missed`;
  const [first, last] = [dayAndTime(from), dayAndTime(to)];
  return first === last ? `will probably be reached by ${last}` : `will probably be reached between ${first} and ${last}`;
}

/** @param {{part: any}} props the turnout or the quorum of a forecast */
const Check = ({ part }) => html`<span class="quiet small">Such a forecast was right in ${part.right} of ${plural(part.checked, 'earlier poll')}.</span>`;

/** @param {{forecast: any}} props */
function Forecast({ forecast: { turnout, quorum, of } }) {
  const { from, to } = turnout.expected ?? {};
  return html`<div class="stack tight"><h3>Forecast</h3>
    ${turnout.expected ? html`<p>${from === to ? from : `${from} to ${to}`} of ${plural(of, 'member')} will probably vote. <${Check} part=${turnout} /></p>`
      : html`<p class="quiet">There is no forecast of the turnout, because ${REASONS[turnout.reason] ?? turnout.reason}.</p>`}
    ${quorum?.expected && html`<p>The quorum needs ${plural(quorum.missing, 'more vote')}, and ${quorumWords(quorum.expected)}. <${Check} part=${quorum} /></p>`}</div>`;
}

/** @param {{insight: any}} props */
function Findings({ insight: { poll, state, ballots, findings, more, independence } }) {
  if (ballots === 0) return html`<${Empty}>Nobody ${state === 'open' ? 'has voted yet' : 'voted'}, so there is nothing to compare.</${Empty}>`;
  return html`<div class="stack tight"><h3>What stands out</h3>
    ${findings.length === 0 ? html`<p>Nothing stands out.</p>`
      : html`<p class="quiet small">These are counts, and say nothing about intentions. You can ask the voters in the discussion below.
        The commands show the data.</p>
        <ul class="list">${findings.map((/** @type {any} */ { text, show }) => html`<li><p>${text}</p>
          ${show.map((/** @type {string} */ command) => html`<p class="small"><code>${command}</code></p>`)}</li>`)}</ul>`}
    ${more > 0 && html`<p>There ${more === 1 ? 'is' : 'are'} ${more} more: <code>conclave insight ${poll} --json</code></p>`}</div>
    ${independence.text && html`<div class="stack tight"><h3>All voters together</h3><p>${independence.text}</p></div>`}`;
}

/** @param {{poll: any}} props */
export function Insight({ poll }) {
  const [open, setOpen] = useState(false);
  const isOpen = poll.state === 'open';
  const answer = useAnswer(open ? 'insights' : null, { poll: poll.id }, (event) => event.poll === poll.id && event.type === 'poll.closed');
  return html`<${Section} title="How the votes came about">
    ${isOpen && html`<p class="quiet">This can influence you. You may want to vote first.</p>`}
    <details onToggle=${(/** @type {Event} */ event) => setOpen(/** @type {HTMLDetailsElement} */ (event.target).open)}>
      <summary>${isOpen ? 'Show the expected turnout, and what stands out' : 'Show what stands out'}</summary>
      ${open && html`<${Loaded} from=${answer}>${(/** @type {any} */ insight) => html`<div class="stack">
        ${insight.forecast && html`<${Forecast} forecast=${insight.forecast} />`}<${Findings} insight=${insight} /></div>`}</${Loaded}>`}
    </details></${Section}>`;
}
