// Moves a proposal to a step of its track.
import { useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.js';
import { pathOf } from '../lib/api.js';
import { html } from '../lib/html.js';
import { stepText } from '../lib/policy_text.js';
import { Act } from '../parts/act.js';
import { ChairsOnly } from '../parts/chairs_only.js';
import { Input } from '../parts/input.js';
import { Loaded, Section } from '../parts/parts.js';

/** Texts for the reasons why a proposal waits for a chair. docs/guides/TRACKS.md lists them. @type {Record<string, string>} */
const STUCK = { no_reviewers: 'Fewer members may review it than must approve.', objections: 'There are too many objections, and it can no longer be revised.',
  no_poll: 'Its vote could not be opened.', no_quorum: 'Too few have voted.', cancelled: 'Its poll was cancelled.', late: 'The step takes too long.' };

/** @param {{proposal: any, track: any}} props */
function Move({ proposal, track }) {
  const { step } = proposal;
  const [to, setTo] = useState('');
  const [why, setWhy] = useState('');
  const named = track.track.steps.map((/** @type {any} */ each) => [each.name, stepText(each)]);
  const steps = [...named, ['done', 'Ends the track. Nothing more happens by itself.']];
  const target = track.track.steps.find((/** @type {any} */ each) => each.name === to);
  const command = () => {
    if (!to) throw new Error('Choose a step first.');
    if (!why.trim()) throw new Error('Enter the reason first.');
    return { kind: 'proposal.move', body: { id: proposal.id, to, why: why.trim() } };
  };
  return html`<div class="narrow"><${Section} title="Where to?">${step.stuck && html`<p class="note warn">It cannot go on by itself. ${STUCK[step.stuck] ?? step.stuck}</p>`}
    <fieldset><legend>Step</legend>${steps.map(([name, text]) => html`<label class="choice described"><input type="radio" name="to" value=${name} checked=${to === name} onChange=${() => setTo(name)} />
      <span><strong>${name}</strong>${name === step.name && ' (it is here now)'}<br /><span class="help">${text}</span></span></label>`)}</fieldset>
    <${Input} as="textarea" label="Reason" help="It stands in the history of the proposal." value=${why} change=${setWhy} />
    <${Act} key=${`${to} ${why}`} label="Move the proposal" main command=${command}><p><strong>${to === 'done' ? 'The track ends here.' : `The step ${to} begins anew.`}</strong>
      ${target?.kind === 'vote' && ' A new poll opens at once, for everybody who is a member now.'}
      ${target?.kind === 'review' && ' Reviews that were given in this step before do not count any more.'}</p></${Act}></${Section}></div>`;
}

/** @param {{id: string}} props */
export function MoveProposal({ id }) {
  const answer = useAnswer(pathOf('proposals', id), {}, (event) => event.proposal === id);
  const { track, step } = answer.value ?? {};
  const tracks = useAnswer(step ? pathOf('tracks', track) : null, { version: step?.version });
  return html`<h1 tabindex="-1">${answer.value ? `Move: ${answer.value.title}` : 'Move a proposal'}</h1>
    <p><a href=${`/${pathOf('proposals', id)}`}>Read the proposal</a></p>
    <${ChairsOnly}><${Loaded} from=${answer}>${(/** @type {any} */ proposal) => (proposal.step === null
      ? html`<p class="note">This proposal has no steps. <a href="/chair/open-poll">Open a poll</a> about it.</p>`
      : proposal.stage === 'voting' ? html`<p class="note">It is being voted on. <a href=${`/chair/${pathOf('polls', proposal.poll)}`}>Close or cancel the poll</a> first.</p>`
        : html`<p role="status">Now in the step <strong>${proposal.step.name}</strong>, ${proposal.step.number} of ${proposal.step.of}.</p>
          <${Loaded} from=${tracks}>${(/** @type {any} */ found) => html`<${Move} key=${proposal.step.name} proposal=${proposal} track=${found} />`}</${Loaded}>`)}</${Loaded}></${ChairsOnly}>`;
}
