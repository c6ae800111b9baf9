// The report of a period: decisions, participation, and a comparison with the previous period.
import type { TargetedSubmitEvent } from 'preact';
import { useState } from 'preact/hooks';
import { useLoaded } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { get, pathOf, Problem } from '../lib/api.ts';
import { kindOf, periodAt, periodBeside, titleOf } from '../lib/period.ts';
import { navigate } from '../lib/router.ts';
import { saveAnswer, saveTable } from '../lib/save.ts';
import { dateOf, dateTime, lengthOf, TimeIn, timeZone, zoneOffset } from '../lib/time.tsx';
import { Action, Empty, Field, Figures, Heading, Loaded, Section, Table } from '../parts/parts.tsx';
import { ActivityChart, AgreementChart, DurationChart, TurnoutChart } from './report_charts.tsx';
import { Decided } from './report_decided.tsx';
import { Process } from './report_process.tsx';

const SHOWN_MOST = 20;
const MEASURES: Record<string, string> = {
  decisions: 'Decisions',
  passed: 'Passed',
  turnout: 'Turnout',
  time_to_decision: 'Median time to decide',
  proposals: 'New proposals',
  comments: 'Comments',
  participants: 'People who took part',
  reasons: 'Ballots with a reason',
};
const SPANS = [
  ['week', 'Week'],
  ['month', 'Month'],
  ['quarter', 'Quarter'],
] as const;

function measured(value: number | null, unit: string) {
  if (value === null) return '–';
  return unit === 'ms'
    ? lengthOf(value)
    : unit === 'percent'
      ? `${value} %`
      : value.toLocaleString('en');
}

const addressOf = (period: string) => `/reports?period=${encodeURIComponent(period)}`;

/** Shows the form that selects a calendar period, or any range of days. */
function Periods({ period, now }: { period: string; now: number }) {
  const [wrong, setWrong] = useState('');
  const kind = kindOf(period);
  const [before, after] = [periodBeside(period, -1), periodBeside(period, 1)];
  const choose = (event: TargetedSubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    const { from, to } = Object.fromEntries(new FormData(event.currentTarget));
    const problem =
      !from || !to ? 'Choose both days.' : from > to ? 'The first day is after the last one.' : '';
    setWrong(problem);
    if (!problem) navigate(addressOf(from === to ? String(from) : `${from}..${to}`));
  };
  return (
    <nav class="periods" aria-label="Period">
      <div class="row">
        {SPANS.map(([each, name]) => (
          <a
            class="button"
            href={addressOf(periodAt(each, now))}
            aria-current={each === kind ? 'true' : undefined}
          >
            {name}
          </a>
        ))}
      </div>
      {kind && before && after && (
        <div class="row">
          <a href={addressOf(before)}>← {titleOf(before)}</a>
          {after <= periodAt(kind, now) && <a href={addressOf(after)}>{titleOf(after)} →</a>}
        </div>
      )}
      <details>
        <summary>Other days</summary>
        <form class="row days" onSubmit={choose} noValidate>
          <Field label="First day">
            {(attributes) => <input type="date" name="from" {...attributes} />}
          </Field>
          <Field label="Last day" wrong={wrong}>
            {(attributes) => <input type="date" name="to" {...attributes} />}
          </Field>
          <button>Show</button>
        </form>
      </details>
    </nav>
  );
}

const iso = (ms: number) => new Date(ms).toISOString();

function Downloads({ report, period }: { report: Api.Report; period: string }) {
  const { zone = 'UTC' } = report.period;
  const name = `report-${period}`;
  const file = (format: string, end: string) => () =>
    saveAnswer(`reports?${new URLSearchParams({ period, format, zone })}`, `${name}.${end}`);
  const decisions = () =>
    saveTable(
      `${name}-decisions.csv`,
      ['decision', 'title', 'proposal', 'outcome', 'opened', 'closed', 'voted', 'of', 'arithmetic'],
      report.decided.map((d) => [
        d.id,
        d.title,
        d.proposal,
        d.straw ? `${d.outcome} (straw poll)` : d.outcome,
        iso(d.opened),
        iso(d.closed),
        d.voted,
        d.of,
        d.arithmetic.join('; '),
      ]),
    );
  const acts = () =>
    saveTable(
      `${name}-acts.csv`,
      ['time', 'entry', 'topic', 'by', 'command', 'text'],
      report.process.acts.map((a) => [
        iso(a.time),
        a.index,
        a.topic,
        a.by ?? '',
        a.command ?? '',
        a.text,
      ]),
    );
  const people = () =>
    saveTable(
      `${name}-people.csv`,
      ['member', 'name', 'ballots', 'of', 'reasons', 'comments', 'reviews', 'proposals', 'tasks'],
      report.people.map((p) => [
        p.id,
        p.name,
        p.ballots,
        p.of,
        p.reasons,
        p.comments,
        p.reviews,
        p.proposals,
        p.tasks,
      ]),
    );
  return (
    <div class="screen-only">
      <Section title="Take it with you">
        <div class="row">
          <Action run={file('html', 'html')}>HTML page</Action>
          <Action run={file('markdown', 'md')}>Markdown</Action>
          <Action run={decisions}>Decisions as CSV</Action>
          <Action run={people}>People as CSV</Action>
          <Action run={acts}>Acts as CSV</Action>
          <button type="button" onClick={() => print()}>
            Print
          </button>
        </div>
      </Section>
    </div>
  );
}

/** Returns how many members will probably vote, or '' if there is no forecast. */
function expectedWords({ expected }: Api.ReportPoll) {
  if (!expected) return '';
  const { from, to } = expected;
  return `, ${from === to ? to : `${from} to ${to}`} expected`;
}

/** Lists the open polls and proposals, and late items. */
function Open({ open, late }: { open: Api.Report['open']; late: Api.Report['tasks']['items'] }) {
  const items = [
    ...open.polls.map((poll) => ({
      href: `/${pathOf('polls', poll.id)}`,
      title: poll.title,
      due: poll.closes,
      text:
        `${poll.voted} of ${poll.of} voted${expectedWords(poll)}` +
        (poll.straw ? ', straw poll' : ''),
    })),
    ...open.proposals
      .filter(({ stage, passed, stuck }) => stage !== 'voting' || passed || stuck)
      .map((proposal) => ({
        href: `/${pathOf('proposals', proposal.id)}`,
        title: proposal.title,
        due: proposal.due,
        text: proposal.state,
      })),
    ...late.map((task) => ({
      href: '/tasks',
      title: task.title,
      due: task.due,
      text: `task of ${task.owner}`,
    })),
  ];
  items.sort((a, b) => (a.due || Infinity) - (b.due || Infinity));
  return (
    <Section title="On its way now">
      {items.length === 0 && <Empty>Nothing is open.</Empty>}
      <ul class="list">
        {items.slice(0, SHOWN_MOST).map(({ href, title, due, text }) => (
          <li class="row spread">
            <span>
              <a href={href}>{title}</a>
              <br />
              <span class="quiet small">{text}</span>
            </span>
            {due > 0 && (
              <span class="small">
                <TimeIn id="time.due" at={due} />
              </span>
            )}
          </li>
        ))}
      </ul>
      {items.length > SHOWN_MOST && <p class="quiet">and {items.length - SHOWN_MOST} more</p>}
    </Section>
  );
}

function People({ people }: { people: Api.ReportPerson[] }) {
  const contributions = (person: Api.ReportPerson) =>
    person.ballots +
    person.open +
    person.comments +
    person.reviews +
    person.proposals +
    person.tasks;
  const sorted = [...people].sort(
    (a, b) => contributions(b) - contributions(a) || (a.id < b.id ? -1 : 1),
  );
  const number = (name: string) => ({ name, number: true });
  return (
    <Section title="Who took part">
      {people.length === 0 ? (
        <Empty>Nobody did anything in this time.</Empty>
      ) : (
        <>
          <Table
            caption="Contributions of each member"
            columns={[
              'Member',
              number('Votes'),
              number('Reasons'),
              number('Comments'),
              number('Reviews'),
              number('Proposals'),
              number('Tasks'),
            ]}
            rows={sorted
              .slice(0, SHOWN_MOST)
              .map((person) => [
                <a href={`/${pathOf('members', person.id)}`}>{person.name || person.id}</a>,
                `${person.ballots} of ${person.of}`,
                person.reasons,
                person.comments,
                person.reviews,
                person.proposals,
                person.tasks,
              ])}
          />
          {people.length > SHOWN_MOST && (
            <p class="quiet">and {people.length - SHOWN_MOST} more, in the CSV file</p>
          )}
        </>
      )}
    </Section>
  );
}

function Report({ report, period }: { report: Api.Report; period: string }) {
  const { measures, alerts, summary, decided, activity, people, open, tasks } = report;
  const votes = decided.filter((decision) => !decision.imported && !decision.straw);
  return (
    <>
      {alerts.map((alert) => (
        <p class={`note ${alert.level === 'critical' ? 'bad' : 'warn'}`}>
          <span>
            <b>{alert.level === 'critical' ? 'Urgent' : 'Look at this'}:</b> {alert.text}
          </span>
        </p>
      ))}
      <Section title="In short">
        <ul class="sentences">
          {summary.map((sentence) => (
            <li>{sentence}</li>
          ))}
        </ul>
      </Section>
      <Figures
        items={measures.map(({ name, unit, now, before }) => ({
          name: MEASURES[name] ?? name,
          value: measured(now, unit),
          note: before === null ? undefined : `before: ${measured(before, unit)}`,
        }))}
      />
      <Decided decided={decided} />
      <Process process={report.process} />
      <Section title="In pictures">
        <div class="charts">
          <TurnoutChart votes={votes} activity={activity} until={report.period.until} />
          <DurationChart votes={votes} />
          <ActivityChart activity={activity} />
          <AgreementChart votes={votes} people={people} />
        </div>
      </Section>
      <div class="columns">
        <People people={people} />
        <Open open={open} late={tasks.items} />
      </div>
      <Downloads report={report} period={period} />
      <p class="quiet small">
        Made from the cluster's log up to {dateTime(report.log.time)}, entry {report.log.index}.
        Days are those of the time zone {report.period.zone}.
      </p>
    </>
  );
}

/**
 * Loads the report in the reader's time zone. If the gateway does not know the zone's name, uses
 * its present offset.
 */
const load = (period: string) =>
  get('reports', { period, zone: timeZone() }).catch((error: unknown) => {
    if (error instanceof Problem && error.code === 'bad_request')
      return get('reports', { period, zone: zoneOffset() });
    throw error;
  });

export function Reports({ search }: { search: URLSearchParams }) {
  const period = search.get('period') || 'week';
  const report = useLoaded(`report ${period}`, () => load(period));
  const since =
    report.value &&
    [...new Set([dateOf(report.value.period.since), dateOf(report.value.period.until - 1)])].join(
      ' to ',
    );
  const title = /^\d{4}-\d\d-\d\d/.test(period) && since ? since : titleOf(period);
  return (
    <>
      <Heading title={`Report: ${title}`}>{since && since !== title ? since : ''}</Heading>
      <Periods key={period} period={period} now={Date.now()} />
      <Loaded from={report}>{(value) => <Report report={value} period={period} />}</Loaded>
    </>
  );
}
