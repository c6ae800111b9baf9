// The steps of a proposal on its track: past, present and future ones.
import { useAnswer } from '../lib/answer.js';
import { pathOf } from '../lib/api.js';
import { html } from '../lib/html.js';
import { stepText } from '../lib/policy_text.js';
import { nameWords, phaseOf, waitsFor } from '../lib/steps.js';
import { Time } from '../lib/time.js';
import { Loaded } from './parts.js';

/** Texts for the ways in which a step can end. The names are those of src/common/schema/track.h. @type {Record<string, string>} */
const ENDS = { done: 'done', late: 'its time was over', returned: 'returned to the author', revised: 'begun anew after a revision', rejected: 'rejected',
  decided: 'decided by another poll', moved: 'moved on by', withdrawn: 'withdrawn' };

/** @param {{step: any}} props the present step */
const Deadline = ({ step }) => step.due !== '0' && html`<p class="small">${step.late ? html`<b class="late">Late: it was due <${Time} at=${step.due} /></b>` : html`Ends <${Time} at=${step.due} />`}</p>`;

/** @param {{proposal: any, number: number, step: any, ended: boolean}} props `step` is one of the track's */
function Step({ proposal, number, step, ended }) {
  const at = Number(proposal.step.number);
  const present = !ended && number === at;
  const past = number < at || (ended && number === at && proposal.step.state === 'done');
  return html`<li class=${present ? 'present' : past ? 'past' : ''} aria-current=${present ? 'step' : undefined}>
    <p><b>${nameWords(step.name)}</b><span class="hidden">${past ? ', done' : present ? ', now' : ', later'}</span></p>
    ${present ? html`<p class="small">${waitsFor(proposal)}</p><${Deadline} step=${proposal.step} />` : !past && !ended && html`<p class="quiet small">${stepText(step)}</p>`}</li>`;
}

/** Lists the past steps in order, with the reasons that chairs gave. @param {{id: string}} props */
function History({ id }) {
  const answer = useAnswer(pathOf('proposals', id, 'steps'), { limit: 1000 }, (event) => event.type === 'proposal.step' && event.proposal === id);
  return html`<${Loaded} from=${answer}>${(/** @type {any} */ { items }) => html`<ol class="notes small">${items.map((/** @type {any} */ step) => html`
    <li><b>${nameWords(step.step)}</b>, <${Time} at=${step.since} />${step.end && html`: ${ENDS[step.end] ?? step.end} ${step.by}`}${step.why && html` – ${step.why}`}</li>`)}</ol>`}</${Loaded}>`;
}

/** @param {{proposal: any}} props */
export function Way({ proposal }) {
  const { id, track, step } = proposal;
  const definition = useAnswer(step ? pathOf('tracks', track) : null, { version: step?.version });
  const ended = phaseOf(proposal) === 'ended';
  if (!step) return html`<p>${ended ? 'It waits for nothing any more.' : 'A chair opens a poll about it.'}</p>`;
  return html`<${Loaded} from=${definition}>${(/** @type {any} */ { track: { steps } }) => html`<ol class="way">${steps.map((/** @type {any} */ each, /** @type {number} */ i) => html`
      <${Step} key=${each.name} proposal=${proposal} number=${i + 1} step=${each} ended=${ended} />`)}</ol>`}</${Loaded}>
    <p class="small"><a href="/policies">What the rules mean</a></p>
    <details><summary class="small">What happened so far</summary><${History} id=${id} /></details>`;
}
