// Lists of the ballots with their reasons, and of the members who have not voted.
import { useState } from 'preact/hooks';
import { useLoaded } from '../lib/answer.js';
import { list, pathOf } from '../lib/api.js';
import { answerWords } from '../lib/entries.js';
import { html } from '../lib/html.js';
import { plural } from '../lib/rule.js';
import { Time } from '../lib/time.js';
import { Badge, Empty, Loaded, Section } from './parts.js';

const PAGE = 200; // ballots that are loaded before the reader asks for more
const SHOWN = 10;

/** @param {{id: string}} props */
const Member = ({ id }) => html`<a href=${`/${pathOf('members', id)}`}>${id}</a>`;

/** Shows who cast a ballot, with the model that it names. @param {{ballot: any}} props */
const Voter = ({ ballot: { member, by } }) => html`<${Member} id=${member} />${by && html` <span class="quiet small">(model ${by.model}${by.version && ` ${by.version}`})</span>`}`;

/** Returns the beginning of a list, and `showMore`, which loads more of it.
 * @param {string} path @param {string} cursor @param {any} poll @param {boolean} [wanted] */
function useList(path, cursor, poll, wanted = true) {
  const [most, setMost] = useState(PAGE);
  const load = async () => {
    const items = await list(path, { limit: Math.min(most + 1, 1000) }, cursor, most + 1);
    return { items: items.slice(0, most), more: items.length > most };
  };
  const loaded = useLoaded(wanted ? `${path} ${most}` : null, load, (event) => event.poll === poll.id);
  return { loaded, showMore: () => setMost(most * 5) };
}

/** @param {any} poll @param {{q: string}} answer */
const questionOf = ({ questions }, { q }) => questions.find((/** @type {any} */ { question }) => question === q);

/** Shows the ballots without reasons, grouped by answer to save space. @param {{poll: any, ballots: any[]}} props */
function Silent({ poll, ballots }) {
  /** @type {Map<string, any[]>} */
  const groups = new Map();
  for (const ballot of ballots) {
    const answer = JSON.stringify(ballot.answers.map((/** @type {any} */ given) => {
      const question = questionOf(poll, given);
      return [question.title, answerWords(question, given)];
    }));
    groups.set(answer, [...(groups.get(answer) ?? []), ballot]);
  }
  return [...groups].map(([answers, members]) => html`<p>${JSON.parse(answers).map((/** @type {string[]} */ [title, words], /** @type {number} */ i) => html`
    ${i > 0 && '; '}${poll.questions.length > 1 && `${title}${title.endsWith('?') ? '' : ':'} `}<strong>${words}</strong>`)}, without a reason:
    ${members.map((ballot, i) => html`${i > 0 && ','} <${Voter} ballot=${ballot} />`)}</p>`);
}

/** @param {{question: any, answer: any}} props */
const Answer = ({ question, answer }) => html`<${Badge} tone=${{ yes: 'good', no: 'bad' }[/** @type {'yes'} */ (answer.a)] ?? ''}>${answerWords(question, answer)}</${Badge}>`;

/** @param {{poll: any, ballot: any}} props */
function Reasons({ poll, ballot }) {
  const isSingle = poll.questions.length === 1;
  return html`<li><p class="row spread"><span><${Voter} ballot=${ballot} />${isSingle && html` <${Answer} question=${poll.questions[0]} answer=${ballot.answers[0]} />`}</span>
    <span class="quiet small"><${Time} at=${ballot.time} /> ·${' '}
      <a href=${`/verify?poll=${encodeURIComponent(poll.id)}&member=${encodeURIComponent(ballot.member)}`}>Receipt<span class="hidden"> of ${ballot.member}</span></a></span></p>
    ${ballot.answers.map((/** @type {any} */ answer) => {
      const question = questionOf(poll, answer);
      return html`<div key=${answer.q}>${!isSingle && html`<p class="quiet clipped" title=${question.title}>${question.title}</p><${Answer} question=${question} answer=${answer} />`}
        ${answer.why && html`<div class="reason">${answer.why}</div>`}</div>`;
    })}</li>`;
}

/** Returns the ballots without their answers to questions that `poll` does not list. @param {any} poll @param {any[]} ballots */
function ballotsOn({ questions }, ballots) {
  const ids = new Set(questions.map((/** @type {any} */ { question }) => question));
  return ballots.map((ballot) => ({ ...ballot, answers: ballot.answers.filter((/** @type {any} */ { q }) => ids.has(q)) }))
    .filter(({ answers }) => answers.length > 0);
}

const hasReason = (/** @type {any} */ ballot) => ballot.answers.some((/** @type {any} */ { why }) => why);

/** @param {{poll: any, ballots: any[]}} props */
function WithReasons({ poll, ballots }) {
  const [most, setMost] = useState(SHOWN);
  return ballots.length > 0 && html`<ul class="list">${ballots.slice(0, most).map((ballot) => html`<${Reasons} key=${ballot.member} poll=${poll} ballot=${ballot} />`)}</ul>
    ${ballots.length > most && html`<p><button onClick=${() => setMost(most * 5)}>Show more of ${ballots.length} reasons</button></p>`}`;
}

/** Shows the ballots of a poll, or of some of its questions. Ballots with reasons come first. @param {{poll: any}} props */
export function Ballots({ poll }) {
  const { loaded, showMore } = useList(pathOf('polls', poll.id, 'ballots'), 'member', poll);
  return html`<${Section} title="Votes and reasons"><${Loaded} from=${loaded}>${(/** @type {any} */ { items, more }) => {
    const ballots = ballotsOn(poll, items);
    return html`${ballots.length === 0 && html`<${Empty}>${poll.state === 'open' ? 'Nobody has voted yet.' : 'Nobody voted.'}</${Empty}>`}
      <${WithReasons} poll=${poll} ballots=${ballots.filter(hasReason)} />
      <${Silent} poll=${poll} ballots=${ballots.filter((ballot) => !hasReason(ballot))} />
      ${more && html`<p><button onClick=${showMore}>Show more votes</button></p>`}`;
  }}</${Loaded}></${Section}>`;
}

/** Lists the members who have not voted. The roll is loaded when the reader unfolds the list. @param {{poll: any}} props */
export function Missing({ poll }) {
  const [open, setOpen] = useState(false);
  const { loaded, showMore } = useList(pathOf('polls', poll.id, 'roll'), 'member', poll, open);
  const count = Number(poll.roll.heads) - Number(poll.voted);
  const who = poll.state === 'open' ? 'not voted yet' : 'did not vote';
  if (count === 0) return html`<p>Everybody has voted.</p>`;
  return html`<details onToggle=${(/** @type {Event} */ event) => setOpen(/** @type {HTMLDetailsElement} */ (event.target).open)}>
    <summary>${poll.state === 'open' ? `${plural(count, 'member has', 'members have')}` : plural(count, 'member')} ${who}</summary>
    ${open && html`<${Loaded} from=${loaded}>${(/** @type {any} */ { items, more }) => html`
      <p>${items.filter((/** @type {any} */ { elector, voted }) => elector && !voted).map((/** @type {any} */ { member, carried_by: by }, /** @type {number} */ i) => html`
        ${i > 0 && ', '}<${Member} id=${member} />${by && html` (<${Member} id=${by} /> voted for them)`}`)}</p>
      ${more && html`<p><button onClick=${showMore}>Look further</button></p>`}`}</${Loaded}>`}
  </details>`;
}
