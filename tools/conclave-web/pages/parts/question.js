// A question of a poll: its proposal and rule, and the fields in which a voter answers it.
import { useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.js';
import { pathOf } from '../lib/api.js';
import { hasVeto, leastBytes, mayReview, mayVeto, mostBytes, takesReason } from '../lib/entries.js';
import { html } from '../lib/html.js';
import { Choices } from './choices.js';
import { Markdown } from './markdown.js';
import { OptionFields, OptionReviews, OptionVetoes } from './option_fields.js';
import { Loaded } from './parts.js';
import { RuleOf } from './tally.js';

/** @typedef {import('../lib/draft.js').Entry} Entry */

/** Shows the proposal of a question or an option, in the revision under vote. The text is loaded when the reader unfolds it.
 * @param {{id: string, revision: string, title?: string}} props `title` is that of the option */
function ProposalOf({ id, revision, title }) {
  const [open, setOpen] = useState(false);
  const proposal = useAnswer(open ? pathOf('proposals', id) : null, { revision });
  const follow = (/** @type {Event} */ event) => setOpen(/** @type {HTMLDetailsElement} */ (event.target).open);
  return html`<details onToggle=${follow}><summary>Read the proposal${title && ` “${title}”`}</summary>
    ${open && html`<${Loaded} from=${proposal}>${(/** @type {any} */ { body }) => html`<${Markdown} text=${body || 'It has no text.'} level=${4} />`}</${Loaded}>`}
    <p><a href=${`/${pathOf('proposals', id)}`}>Proposal ${id} with its history and discussion</a></p>
  </details>`;
}

/** Shows the proposal and the rule of a question. @param {{question: any}} props */
export function AboutQuestion({ question }) {
  const { proposal, options = [], supersedes, replaces } = question;
  return html`${proposal && html`<${ProposalOf} id=${proposal} revision=${question.proposal_revision} />`}
    ${options.map((/** @type {any} */ option) => option.proposal && html`<${ProposalOf} key=${option.id} id=${option.proposal} revision=${option.proposal_revision} title=${option.title} />`)}
    ${supersedes && html`<p>If it passes, it supersedes <a href=${`/${pathOf('decisions', ...supersedes.split('/'))}`}>an earlier decision</a>.</p>`}
    ${replaces.length > 0 && html`<p>If it passes, it replaces ${replaces.map((/** @type {string} */ id, /** @type {number} */ i) => html`
      ${i > 0 && ', '}<a href=${`/${pathOf('proposals', id)}`}>${id}</a>`)}.</p>`}
    <${RuleOf} tally=${question} />`;
}

const MOST_BUTTONS = 11;

/** Shows the input for a score: radio buttons, or a number field for long scales.
 * @param {{name: string, rule: any, value: string, choose: (value: string) => void, wrong?: string}} props */
function Score({ name, rule, value, choose, wrong }) {
  const [min, max] = [Number(rule.min), Number(rule.max)];
  if (max - min < MOST_BUTTONS) {
    const scores = Array.from({ length: max - min + 1 }, (_, i) => /** @type {[string, string]} */ ([String(min + i), String(min + i)]));
    return html`<p class="help">${min} is the lowest score, ${max} the highest.</p>
      <${Choices} name=${name} label="Score" choices=${[...scores, ['abstain', 'Abstain']]} value=${value} choose=${choose} wrong=${wrong} />`;
  }
  const change = (/** @type {Event} */ event) => choose(/** @type {HTMLInputElement} */ (event.target).value.trim());
  return html`<div class="field score"><label for=${`${name}-score`}>Score from ${min} to ${max}</label>
      <input id=${`${name}-score`} inputmode="numeric" autocomplete="off" value=${value === 'abstain' ? '' : value} onInput=${change}
        aria-describedby=${wrong ? `${name}-wrong` : undefined} aria-invalid=${Boolean(wrong)} /></div>
    <label class="choice"><input type="checkbox" checked=${value === 'abstain'} onChange=${() => choose(value === 'abstain' ? '' : 'abstain')} />Abstain</label>`;
}

/** @param {any} question @param {Entry} entry */
function reasonHelp(question, entry) {
  const [least, most] = [leastBytes(question, entry), mostBytes(question)];
  const { mode, sections } = question.rule.rationale;
  const length = least > 0 ? `At least ${least} characters${most < 8192 ? `, at most ${most}` : ''}.` : most < 8192 ? `At most ${most} characters.` : '';
  const headings = mode !== 'none' && sections.length > 0 ? 'Write below each heading, and keep the headings.' : '';
  return [length, headings].filter(Boolean).join(' ');
}

/** Shows the veto and the review of a question without options, to members who have them.
 * @param {{question: any, voter: import('../lib/entries.js').Voter, entry: Entry, change: (values: Partial<Entry>) => void}} props */
const Gates = ({ question, voter, entry, change }) => html`
  ${mayVeto(question, voter) && html`<label class="choice"><input type="checkbox" checked=${hasVeto(question, entry)} disabled=${entry.a === '' || entry.a === 'yes'}
    onChange=${() => change({ veto: !entry.veto })} />Veto it, which needs a reason and cannot go with a yes</label>`}
  ${mayReview(question, voter) && html`<fieldset><legend>Your review as an expert for "${question.rule.experts.domain}"</legend>
    <${Choices} name=${`review-${question.question}`} label="Your review" choices=${[['approve', 'Approve'], ['object', 'Object'], ['', 'No review']]} value=${entry.review}
      choose=${(/** @type {string} */ review) => change({ review })} /></fieldset>`}`;

/** Shows the fields for one question. If `isOnly` is true, the heading of the page already has the question. `change` gets the changed values.
 * @param {{question: any, isOnly: boolean, voter: import('../lib/entries.js').Voter, entry: Entry,
 * change: (values: Partial<Entry>) => void, problem?: {a?: string, why?: string}}} props */
export function QuestionFields({ question, isOnly, voter, entry, change, problem = {} }) {
  const { rule } = question;
  // Ids have no slash, so the help for question "a" cannot get the name of the field for question "a-help".
  const name = `answer-${question.question}/`;
  const reason = `reason-${question.question}/`;
  const required = rule.rationale.mode === 'required' || hasVeto(question, entry);
  const help = reasonHelp(question, entry);
  const choose = (/** @type {Entry['a']} */ a) => change({ a });
  return html`<div class="question"><fieldset><legend class=${isOnly ? 'hidden' : ''}>${question.title}</legend>
    <${AboutQuestion} question=${question} />
    ${voter.elector && (question.options ? html`<${OptionFields} question=${question} name=${name} value=${entry.a} choose=${choose} wrong=${problem.a} />`
      : rule.method === 'score' ? html`<${Score} name=${name} rule=${rule} value=${entry.a} choose=${choose} wrong=${problem.a} />`
        : html`<${Choices} name=${name} label="Your answer" choices=${[['yes', 'Yes'], ['no', 'No'], ['abstain', 'Abstain']]} value=${entry.a} choose=${choose} wrong=${problem.a} />`)}
    ${question.options ? html`${mayVeto(question, voter) && html`<${OptionVetoes} question=${question} entry=${entry} change=${change} />`}
        ${mayReview(question, voter) && html`<${OptionReviews} question=${question} entry=${entry} change=${change} />`}`
      : html`<${Gates} question=${question} voter=${voter} entry=${entry} change=${change} />`}
    ${problem.a && html`<p class="wrong" id=${`${name}-wrong`}>${problem.a}</p>`}
    ${takesReason(question, entry) && html`<div class="field"><label for=${reason}>Your reason${required ? '' : ' (optional)'}</label>
      ${help && html`<p class="help" id=${`${reason}-help`}>${help}</p>`}
      <textarea id=${reason} value=${entry.why} onInput=${(/** @type {Event} */ event) => change({ why: /** @type {HTMLTextAreaElement} */ (event.target).value })}
        aria-describedby=${[help && `${reason}-help`, problem.why && `${reason}-wrong`].filter(Boolean).join(' ') || undefined} aria-invalid=${Boolean(problem.why)} />
      ${problem.why && html`<p class="wrong" id=${`${reason}-wrong`}>${problem.why}</p>`}</div>`}
  </fieldset></div>`;
}
