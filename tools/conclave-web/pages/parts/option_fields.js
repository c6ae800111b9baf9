// The fields in which a voter answers a question with several options: boxes, scores, or a ranking; vetoes and reviews of single options.
import { choicesOf, vetoesOf } from '../lib/option_entries.js';
import { NONE } from '../lib/options.js';
import { html } from '../lib/html.js';
import { own } from '../lib/own.js';
import { Checkboxes, Choices } from './choices.js';
import { Ranking } from './ranking.js';

/** @typedef {import('../lib/draft.js').Entry} Entry */
/** `choose` gets the new answer. @typedef {{question: any, name: string, value: Entry['a'], choose: (a: Entry['a']) => void, wrong?: string}} FieldProps */

/** @param {{id: string, title: string}[]} options */
const pairsOf = (options) => options.map(({ id, title }) => /** @type {[string, string]} */ ([id, title]));

/** @param {FieldProps} props */
function Approval({ question, name, value, choose, wrong }) {
  const { most } = question.rule;
  const choices = [...pairsOf(choicesOf(question)), /** @type {[string, string]} */ (['abstain', 'Abstain'])];
  const chosen = value === '' ? [] : value === 'abstain' ? ['abstain'] : value.length === 0 ? [NONE] : value;
  const answerWith = (/** @type {string} */ id) => (id === 'abstain' ? id : id === NONE ? [] : [id]);
  if (most === '1') {
    return html`<p class="help">Choose one.</p>
      <${Choices} name=${name} label="Your answer" isList choices=${choices} value=${chosen[0] ?? ''} choose=${(/** @type {string} */ id) => choose(answerWith(id))} wrong=${wrong} />`;
  }
  const toggle = (/** @type {string} */ id) => {
    const options = Array.isArray(value) ? value : [];
    if (chosen.includes(id)) choose(options.length > 1 ? options.filter((each) => each !== id) : '');
    else choose(id === 'abstain' || id === NONE ? answerWith(id) : [...options, id]);
  };
  return html`<p class="help">Choose ${most ? `up to ${most} options that you agree with` : 'every option that you agree with'}. All your choices count the same.</p>
    <${Checkboxes} name=${name} label="Your answer" choices=${choices} chosen=${chosen} toggle=${toggle} wrong=${wrong} />`;
}

/** @param {{isOn: boolean, change: (isOn: boolean) => void}} props */
const Abstain = ({ isOn, change }) => html`<label class="choice"><input type="checkbox" checked=${isOn} onChange=${() => change(!isOn)} />Abstain</label>`;

/** @param {FieldProps} props */
function Scores({ question, name, value, choose, wrong }) {
  const { min, max } = question.rule;
  const scores = typeof value === 'object' ? value : {};
  const put = (/** @type {string} */ id, /** @type {string} */ score) => {
    const next = { ...scores, [id]: score.trim() };
    choose(Object.values(next).every((each) => each === '') ? '' : next);
  };
  const isWrong = (/** @type {string | undefined} */ score) => !/^\d+$/.test(score ?? '') || Number(score) < Number(min) || Number(score) > Number(max);
  return html`<p class="help">Give each option a score from ${min} (worst) to ${max} (best).</p>
    <div class="scores">${question.options.map((/** @type {{id: string, title: string}} */ { id, title }) => html`<div class="row spread" key=${id}>
      <label for=${`${name}${id}`}>${title}</label>
      <input id=${`${name}${id}`} type="number" inputmode="numeric" autocomplete="off" min=${min} max=${max} step="1" value=${own(scores, id) ?? ''}
        onInput=${(/** @type {any} */ event) => put(id, event.target.value)} aria-invalid=${Boolean(wrong) && isWrong(own(scores, id))}
        aria-describedby=${wrong ? `${name}-wrong` : undefined} /></div>`)}</div>
    <${Abstain} isOn=${value === 'abstain'} change=${(/** @type {boolean} */ isOn) => choose(isOn ? 'abstain' : '')} />`;
}

/** @param {FieldProps} props */
const Ranked = ({ question, name, value, choose, wrong }) => html`
  <${Ranking} question=${question} value=${Array.isArray(value) ? value : []} change=${(/** @type {string[][]} */ ranking) => choose(ranking.length > 0 ? ranking : '')}
    describedBy=${wrong ? `${name}-wrong` : undefined} />
  <${Abstain} isOn=${value === 'abstain'} change=${(/** @type {boolean} */ isOn) => choose(isOn ? 'abstain' : '')} />`;

/** Shows the fields for the answer to a question with several options. @param {FieldProps} props */
export function OptionFields(props) {
  const fields = /** @type {Record<string, (props: FieldProps) => any>} */ ({ approval: Approval, score: Scores });
  return html`<${fields[props.question.method] ?? Ranked} ...${props} />`;
}

/** Shows a box for each option that the voter can veto. @param {{question: any, entry: Entry, change: (values: Partial<Entry>) => void}} props */
export function OptionVetoes({ question, entry, change }) {
  const vetoes = vetoesOf(question, entry);
  const approved = question.method === 'approval' && Array.isArray(entry.a) ? entry.a : [];
  const ids = question.options.map((/** @type {{id: string}} */ { id }) => id);
  const toggle = (/** @type {string} */ id) => change({ vetoes: vetoes.includes(id) ? vetoes.filter((each) => each !== id) : [...vetoes, id] });
  return html`<fieldset><legend>Options that you veto</legend>
    <p class="help">A veto needs a reason.${question.method === 'approval' ? ' You cannot veto what you have chosen above.' : ''} It never makes another option win.</p>
    <${Checkboxes} name=${`veto-${question.question}`} label="Options that you veto" choices=${pairsOf(question.options)} chosen=${vetoes} toggle=${toggle}
      disabled=${entry.a === '' ? ids : approved} /></fieldset>`;
}

/** Shows a review of each option, for experts. @param {{question: any, entry: Entry, change: (values: Partial<Entry>) => void}} props */
export function OptionReviews({ question, entry, change }) {
  const reviews = entry.reviews ?? {};
  const put = (/** @type {string} */ id, /** @type {string} */ review) => {
    const others = Object.entries(reviews).filter(([each]) => each !== id);
    change({ reviews: Object.fromEntries(review ? [...others, [id, review]] : others) });
  };
  return html`<fieldset><legend>Your reviews as an expert for "${question.rule.experts.domain}"</legend>
    ${question.options.map((/** @type {{id: string, title: string}} */ { id, title }) => html`<div key=${id}><p>${title}</p>
      <${Choices} name=${`review-${question.question}/${id}`} label=${`Your review of ${title}`} choices=${[['approve', 'Approve'], ['object', 'Object'], ['', 'No review']]}
        value=${own(reviews, id) ?? ''} choose=${(/** @type {string} */ review) => put(id, review)} /></div>`)}</fieldset>`;
}
