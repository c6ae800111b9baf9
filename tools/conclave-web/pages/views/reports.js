// The report of a period: decisions, participation, and a comparison with the previous period.
import { useState } from 'preact/hooks';
import { useLoaded } from '../lib/answer.js';
import { get, pathOf, Problem } from '../lib/api.js';
import { html } from '../lib/html.js';
import { kindOf, periodAt, periodBeside, titleOf } from '../lib/period.js';
import { navigate } from '../lib/router.js';
import { saveAnswer, saveTable } from '../lib/save.js';
import { dateOf, dateTime, lengthOf, Time, timeZone, zoneOffset } from '../lib/time.js';
import { Action, Empty, Field, Figures, Heading, Loaded, Section, Table } from '../parts/parts.js';
import { ActivityChart, AgreementChart, DurationChart, TurnoutChart } from './report_charts.js';
import { Decided } from './report_decided.js';

const SHOWN_MOST = 20;
/** @type {Record<string, string>} */
const MEASURES = { decisions: 'Decisions', passed: 'Passed', turnout: 'Turnout', time_to_decision: 'Median time to decide', proposals: 'New proposals',
  comments: 'Comments', participants: 'People who took part', reasons: 'Ballots with a reason' };
const SPANS = /** @type {const} */ ([['week', 'Week'], ['month', 'Month'], ['quarter', 'Quarter']]);

/** @param {number | null} value @param {string} unit */
function measured(value, unit) {
  if (value === null) return '–';
  return unit === 'ms' ? lengthOf(value) : unit === 'percent' ? `${value} %` : value.toLocaleString('en');
}

/** @param {string} period */
const addressOf = (period) => `/reports?period=${encodeURIComponent(period)}`;

/** Shows the form that selects a calendar period, or any range of days. @param {{period: string, now: number}} props */
function Periods({ period, now }) {
  const [wrong, setWrong] = useState('');
  const kind = kindOf(period);
  const [before, after] = [periodBeside(period, -1), periodBeside(period, 1)];
  const choose = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const { from, to } = Object.fromEntries(new FormData(/** @type {HTMLFormElement} */ (event.target)));
    const problem = !from || !to ? 'Choose both days.' : from > to ? 'The first day is after the last one.' : '';
    setWrong(problem);
    if (!problem) navigate(addressOf(from === to ? String(from) : `${from}..${to}`));
  };
  return html`<nav class="periods" aria-label="Period">
    <div class="row">${SPANS.map(([each, name]) => html`<a class="button" href=${addressOf(periodAt(each, now))} aria-current=${each === kind ? 'true' : undefined}>${name}</a>`)}</div>
    ${before && after && html`<div class="row"><a href=${addressOf(before)}>← ${titleOf(before)}</a>${after <= periodAt(/** @type {any} */ (kind), now) && html`<a href=${addressOf(after)}>${titleOf(after)} →</a>`}</div>`}
    <details><summary>Other days</summary><form class="row days" onSubmit=${choose} noValidate>
      <${Field} label="First day">${(/** @type {any} */ attributes) => html`<input type="date" name="from" ...${attributes} />`}</${Field}>
      <${Field} label="Last day" wrong=${wrong}>${(/** @type {any} */ attributes) => html`<input type="date" name="to" ...${attributes} />`}</${Field}>
      <button>Show</button></form></details></nav>`;
}

const iso = (/** @type {number} */ ms) => new Date(ms).toISOString();

/** @param {{report: any, period: string}} props */
function Downloads({ report, period }) {
  const name = `report-${period}`;
  const file = (/** @type {string} */ format, /** @type {string} */ end) => () => saveAnswer(`reports?period=${encodeURIComponent(period)}&format=${format}&zone=${encodeURIComponent(report.period.zone)}`, `${name}.${end}`);
  const decisions = () => saveTable(`${name}-decisions.csv`, ['decision', 'title', 'proposal', 'outcome', 'opened', 'closed', 'voted', 'of', 'arithmetic'],
    report.decided.map((/** @type {any} */ d) => [d.id, d.title, d.proposal, d.outcome, iso(d.opened), iso(d.closed), d.voted, d.of, d.arithmetic.join('; ')]));
  const people = () => saveTable(`${name}-people.csv`, ['member', 'name', 'ballots', 'of', 'reasons', 'comments', 'reviews', 'proposals', 'tasks'],
    report.people.map((/** @type {any} */ p) => [p.id, p.name, p.ballots, p.of, p.reasons, p.comments, p.reviews, p.proposals, p.tasks]));
  return html`<div class="screen-only"><${Section} title="Take it with you"><div class="row">
    <${Action} run=${file('html', 'html')}>HTML page</${Action}><${Action} run=${file('markdown', 'md')}>Markdown</${Action}>
    <${Action} run=${decisions}>Decisions as CSV</${Action}><${Action} run=${people}>People as CSV</${Action}>
    <button type="button" onClick=${() => print()}>Print</button></div></${Section}></div>`;
}

/** Returns how many members will probably vote, or '' if there is no forecast. @param {any} poll */
function expectedWords({ expected }) {
  if (!expected) return '';
  return `, ${expected.from === expected.to ? expected.to : `${expected.from} to ${expected.to}`} expected`;
}

/** Lists the open polls and proposals, and late items. @param {{open: any, late: any[]}} props */
function Open({ open, late }) {
  const items = [...open.polls.map((/** @type {any} */ poll) => ({ href: `/${pathOf('polls', poll.id)}`, title: poll.title, due: poll.closes, text: `${poll.voted} of ${poll.of} voted${expectedWords(poll)}` })),
    ...open.proposals.filter((/** @type {any} */ { stage }) => stage !== 'voting').map((/** @type {any} */ proposal) => ({ href: `/${pathOf('proposals', proposal.id)}`, title: proposal.title, due: proposal.due, text: proposal.state })),
    ...late.map((task) => ({ href: '/tasks', title: task.title, due: task.due, text: `task of ${task.owner}` }))];
  items.sort((a, b) => (a.due || Infinity) - (b.due || Infinity));
  return html`<${Section} title="On its way now">${items.length === 0 && html`<${Empty}>Nothing is open.</${Empty}>`}
    <ul class="list">${items.slice(0, SHOWN_MOST).map(({ href, title, due, text }) => html`<li class="row spread"><span><a href=${href}>${title}</a><br /><span class="quiet small">${text}</span></span>
      ${due > 0 && html`<span class="small">due <${Time} at=${due} /></span>`}</li>`)}</ul>
    ${items.length > SHOWN_MOST && html`<p class="quiet">and ${items.length - SHOWN_MOST} more</p>`}</${Section}>`;
}

/** @param {{people: any[]}} props */
function People({ people }) {
  const contributions = (/** @type {any} */ person) => person.ballots + person.open + person.comments + person.reviews + person.proposals + person.tasks;
  const sorted = [...people].sort((a, b) => contributions(b) - contributions(a) || (a.id < b.id ? -1 : 1));
  const number = (/** @type {string} */ name) => ({ name, number: true });
  return html`<${Section} title="Who took part">${people.length === 0 ? html`<${Empty}>Nobody did anything in this time.</${Empty}>` : html`
    <${Table} caption="Contributions of each member" columns=${['Member', number('Votes'), number('Reasons'), number('Comments'), number('Reviews'), number('Proposals'), number('Tasks')]}
      rows=${sorted.slice(0, SHOWN_MOST).map((person) => [html`<a href=${`/${pathOf('members', person.id)}`}>${person.name || person.id}</a>`,
        `${person.ballots} of ${person.of}`, person.reasons, person.comments, person.reviews, person.proposals, person.tasks])} />
    ${people.length > SHOWN_MOST && html`<p class="quiet">and ${people.length - SHOWN_MOST} more, in the CSV file</p>`}`}</${Section}>`;
}

/** @param {{report: any, period: string}} props */
function Report({ report, period }) {
  const { measures, alerts, summary, decided, activity, people, open, tasks } = report;
  const votes = decided.filter((/** @type {any} */ decision) => !decision.imported);
  return html`
    ${alerts.map((/** @type {any} */ alert) => html`<p class=${`note ${alert.level === 'critical' ? 'bad' : 'warn'}`}><span><b>${alert.level === 'critical' ? 'Urgent' : 'Look at this'}:</b> ${alert.text}</span></p>`)}
    <${Section} title="In short"><ul class="sentences">${summary.map((/** @type {string} */ sentence) => html`<li>${sentence}</li>`)}</ul></${Section}>
    <${Figures} items=${measures.map((/** @type {any} */ { name, unit, now, before }) => ({ name: MEASURES[name] ?? name, value: measured(now, unit),
      note: before === null ? undefined : `before: ${measured(before, unit)}` }))} />
    <${Decided} decided=${decided} />
    <${Section} title="In pictures"><div class="charts"><${TurnoutChart} votes=${votes} activity=${activity} until=${report.period.until} />
      <${DurationChart} votes=${votes} /><${ActivityChart} activity=${activity} /><${AgreementChart} votes=${votes} people=${people} /></div></${Section}>
    <div class="columns"><${People} people=${people} /><${Open} open=${open} late=${tasks.items} /></div>
    <${Downloads} report=${report} period=${period} />
    <p class="quiet small">Made from the cluster's log up to ${dateTime(report.log.time)}, entry ${report.log.index}. Days are those of the time zone ${report.period.zone}.</p>`;
}

/** Loads the report in the reader's time zone. If the gateway does not know the zone's name, uses its present offset. @param {string} period */
const load = (period) => get('reports', { period, zone: timeZone() }).catch((error) => {
  if (error instanceof Problem && error.code === 'bad_request') return get('reports', { period, zone: zoneOffset() });
  throw error;
});

/** @param {{search: URLSearchParams}} props */
export function Reports({ search }) {
  const period = search.get('period') || 'week';
  const report = useLoaded(`report ${period}`, () => load(period));
  const since = report.value && [...new Set([dateOf(report.value.period.since), dateOf(report.value.period.until - 1)])].join(' to ');
  const title = /^\d{4}-\d\d-\d\d/.test(period) && since ? since : titleOf(period);
  return html`<${Heading} title=${`Report: ${title}`}>${since && since !== title ? since : ''}</${Heading}>
    <${Periods} key=${period} period=${period} now=${Date.now()} />
    <${Loaded} from=${report}>${(/** @type {any} */ value) => html`<${Report} report=${value} period=${period} />`}</${Loaded}>`;
}
