// The figures of a question with several options: bars for approval and score, a table of pairs for ranked, and a table of stages for stv.
import { html } from '../lib/html.js';
import { titleOf, NONE, openTieOf } from '../lib/options.js';
import { own } from '../lib/own.js';
import { beats, moveOf, preferring, reasonsOf, stageWords, votesOf } from '../lib/result_reasons.js';
import { neededWords } from '../lib/rule.js';
import { Badge } from './parts.js';
import { Bar } from './tally_bar.js';

/** A question with several options and its result, as the API answers it. @typedef {any} Tally */

/** Returns the options that an stv count excluded, in the order of the stages. @param {any[]} stages @returns {string[]} */
const outOf = (stages) => stages.map(moveOf).filter(({ kind }) => kind === 'exclusion').map(({ id }) => id);

/** Returns the ids of all options, the best first. @param {Tally} tally @returns {string[]} */
function byResult({ options, result }) {
  const { leading, order = [], stages = [], approvals, sums, first } = result;
  const figures = approvals ?? sums ?? first ?? {};
  const out = outOf(stages); // the first one is the worst
  const listed = options.map((/** @type {{id: string}} */ { id }) => id)
    .sort((/** @type {string} */ a, /** @type {string} */ b) => out.indexOf(a) - out.indexOf(b) || Number(figures[b] ?? 0) - Number(figures[a] ?? 0));
  return [...new Set([...leading, ...order.flat(), ...listed.filter((/** @type {string} */ id) => !out.includes(id)), ...out.toReversed()])];
}

/** The marks of the leading options in a closed poll, by outcome. @type {Record<string, [string, '' | 'good' | 'warn' | 'bad']>} */
const MARKS = { passed: ['won', 'good'], tied: ['has a seat', 'good'], no_quorum: ['first', ''], rejected_by_veto: ['vetoed', 'bad'],
  to_revision: ['vetoed', 'bad'], experts_missing: ['lacks experts', 'warn'] };

/** Shows what an option has achieved: "won", "leads", "tied". @param {{tally: Tally, id: string, open: boolean}} props */
function Mark({ tally, id, open }) {
  if (openTieOf(tally)?.options.includes(id)) return html` <${Badge} tone="warn">tied</${Badge}>`;
  const [word, tone] = !tally.result.leading.includes(id) ? [] : open ? ['leads', 'accent'] : MARKS[tally.verdict.outcome] ?? [];
  return word && html` <${Badge} tone=${tone}>${word}</${Badge}>`;
}

/** Shows a bar for each option. @param {{tally: Tally, open: boolean}} props */
function Bars({ tally, open }) {
  const { method, rule, carried, result: { approvals, sums, first, of, valid } } = tally;
  const total = open && first ? Object.values(first).reduce((sum, votes) => sum + Number(votes), 0) : Number(of ?? valid);
  const share = rule.pass ? Number(rule.pass[0]) / Number(rule.pass[1]) : 0;
  const textOf = (/** @type {string} */ id) => {
    if (method !== 'score') return `${(approvals ?? first)[id]} of ${total}`;
    return total === 0 ? 'no score yet' : `average ${Math.round((100 * Number(rule.max) * Number(sums[id])) / total) / 100} of ${rule.max}`;
  };
  const carriedOf = (/** @type {string} */ id) => Number(own(carried?.votes, id) ?? 0);
  return html`${rule.pass && html`<p class="quiet small needed">${neededWords(rule)}</p>`}<ul class="option-bars">${byResult(tally).map((id) => {
    const all = Number((approvals ?? sums ?? first)[id]);
    return html`<li key=${id}><p class="tally-line"><span>${titleOf(tally, id)}<${Mark} tally=${tally} id=${id} open=${open} /></span>
        <span>${textOf(id)}${method !== 'score' && carriedOf(id) > 0 && html`<span class="quiet">, ${carriedOf(id)} by delegates</span>`}</span></p>
      <${Bar} pieces=${[{ size: all, tone: 'yes' }]} total=${total} mark=${share > 0 ? share * total : undefined} /></li>`;
  })}</ul>`;
}

/** Shows for each pair of options how many voters prefer which one. @param {{tally: Tally, open: boolean}} props */
function Pairs({ tally, open }) {
  const ids = [...byResult(tally), ...(tally.none ? [NONE] : [])];
  const nameOf = (/** @type {string} */ id) => (id === NONE ? '0' : String(ids.indexOf(id) + 1));
  return html`<div class="scroll" tabindex="0" role="region" aria-label="Comparisons"><table class="matrix">
    <caption>How many prefer the option on the left to the one above</caption>
    <thead><tr><td></td>${ids.map((id) => html`<th scope="col" class="number"><span aria-hidden="true">${nameOf(id)}</span><span class="hidden">${titleOf(tally, id)}</span></th>`)}</tr></thead>
    <tbody>${ids.map((id) => html`<tr><th scope="row"><span class="quiet" aria-hidden="true">${nameOf(id)} </span>${titleOf(tally, id)}<${Mark} tally=${tally} id=${id} open=${open} /></th>
      ${ids.map((other) => (id === other ? html`<td class="number quiet">·</td>`
        : html`<td class=${`number ${beats(tally, id, other) ? 'more' : ''}`}>${preferring(tally, id, other)}</td>`))}</tr>`)}</tbody></table></div>
    <p class="quiet small">Bold: more prefer the option on the left than the reverse.</p>`;
}

/** Shows the votes of each option after each stage. @param {{tally: Tally}} props */
function Stages({ tally }) {
  const { stages, quota, valid } = tally.result;
  const headOf = (/** @type {any} */ stage) => {
    const { kind, id } = moveOf(stage);
    return { first: 'First choices', surplus: `${titleOf(tally, id)} passes on`, exclusion: `${titleOf(tally, id)} goes out` }[kind];
  };
  const isOver = (/** @type {string} */ id, /** @type {number} */ i) => outOf(stages.slice(0, i)).includes(id);
  const [spent, lost] = ['spent', 'lost'].map((name) => stages.map((/** @type {any} */ stage) => Number(stage[name])));
  const rest = /** @type {[string, number[]][]} */ ([['Nobody', spent], ['Rounded off', lost]]);
  return html`<p>The quota is ${quota} of ${valid} votes: an option that reaches it has a seat.</p>
    <div class="scroll" tabindex="0" role="region" aria-label="Stages of the count"><table class="matrix"><caption>Votes after each stage</caption>
      <thead><tr><td></td>${stages.map((/** @type {any} */ stage, /** @type {number} */ i) => html`<th scope="col" class="number">${i + 1}. ${headOf(stage)}</th>`)}</tr></thead>
      <tbody>${byResult(tally).map((id) => html`<tr><th scope="row">${titleOf(tally, id)}<${Mark} tally=${tally} id=${id} open=${false} /></th>
        ${stages.map((/** @type {any} */ { votes, elected }, /** @type {number} */ i) => html`<td class=${`number ${elected.includes(id) ? 'more' : ''}`}>
          ${isOver(id, i) || own(votes, id) === undefined ? '' : html`${votesOf(votes[id])}${elected.includes(id) && html`<span class="hidden"> elected</span>`}`}</td>`)}</tr>`)}
        ${rest.map(([name, units]) => units.some((each) => each > 0) && html`<tr class="quiet"><th scope="row">${name}</th>${units.map((each) => html`<td class="number">${votesOf(each)}</td>`)}</tr>`)}
      </tbody></table></div>
    <details><summary>What happened at each stage</summary><ol>${stages.map((/** @type {any} */ _, /** @type {number} */ i) => html`<li>${stageWords(tally, i)}</li>`)}</ol></details>`;
}

/** Shows why a question with several options ended as it did, and the figures by which a reader can count again.
 * @param {{tally: Tally, open: boolean}} props */
export function OptionFigures({ tally, open }) {
  const { method, result } = tally;
  const hasStages = method === 'stv' && !open && result.stages.length > 0;
  return html`${reasonsOf(tally).map((text) => html`<p key=${text}>${text}</p>`)}
    ${method === 'ranked' ? html`<${Pairs} tally=${tally} open=${open} />` : hasStages ? html`<${Stages} tally=${tally} />` : html`<${Bars} tally=${tally} open=${open} />`}`;
}
