// The charts of a report. All scales begin at 0, and each chart states its sample size.
import type * as Api from 'conclave-client/answers.ts';
import { useState } from 'preact/hooks';
import { useLoaded } from '../lib/answer.ts';
import { get } from '../lib/api.ts';
import { useIdentity } from '../lib/keys.ts';
import { t, tx } from '../lib/language.tsx';
import { clockTime, dayAndMonth } from '../lib/time.tsx';
import { Chart, Columns, percentText, Rows } from '../parts/chart.tsx';
import { Field, Loaded } from '../parts/parts.tsx';
import { Name } from '../parts/person.tsx';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const lengths = (): [number, string][] => [
  [HOUR_MS, t('up to an hour')],
  [DAY_MS, t('up to a day')],
  [3 * DAY_MS, t('up to 3 days')],
  [7 * DAY_MS, t('up to a week')],
  [30 * DAY_MS, t('up to 30 days')],
  [Infinity, t('longer')],
];
const AGREEMENT_POLLS = 30;
const AGREEMENT_MEMBERS = 15;

/**
 * Returns the label of a column that begins at `ms`: its time if columns are about an hour wide, or
 * else its day.
 */
const nameOf = (ms: number, widthMs: number) =>
  widthMs < 2 * HOUR_MS ? clockTime(ms) : dayAndMonth(ms);
/**
 * Returns the mean width of the columns. Widths differ, because the first column may cover only
 * part of a day, and summer time makes a day shorter.
 */
const widthOf = (activity: Api.Report['activity']) =>
  activity.length > 1
    ? (activity[activity.length - 1].since - activity[0].since) / (activity.length - 1)
    : DAY_MS;

/**
 * Shows the turnout of votes over time. Each column has the votes that ended in its part of the
 * period.
 */
export function TurnoutChart({
  votes,
  activity,
  until,
}: {
  votes: Api.ReportDecision[];
  activity: Api.Report['activity'];
  until: number;
}) {
  const items = activity.map(({ since }, i) => {
    const ended = votes.filter(
      ({ closed }) => closed >= since && closed < (activity[i + 1]?.since ?? until),
    );
    const [voted, of] = [
      ended.reduce((sum, vote) => sum + vote.voted, 0),
      ended.reduce((sum, vote) => sum + vote.of, 0),
    ];
    const value = of === 0 ? null : Math.floor((100 * voted) / of);
    return {
      name: nameOf(since, widthOf(activity)),
      value,
      text: value === null ? '' : percentText(value),
      voted,
      of,
      count: ended.length,
    };
  });
  return (
    <Chart
      title={t('Turnout')}
      note={t(
        {
          one: 'Of all who could vote, in {count} vote, by the day of its end',
          other: 'Of all who could vote, in {count} votes, by the day of their end',
        },
        { count: votes.length },
      )}
      table={{
        columns: [t('From'), t('Votes that ended'), t('Ballots'), t('Turnout')],
        rows: items.map(({ name, count, voted, of, text }) => [
          name,
          count,
          t('{part} of {whole}', { part: voted, whole: of }),
          text || '–',
        ]),
      }}
    >
      <Columns label={t('Turnout')} items={items} most={100} />
    </Chart>
  );
}

/** Shows how long votes were open. */
export function DurationChart({ votes }: { votes: Api.ReportDecision[] }) {
  const counts = lengths().map(([most, name], i, all) => {
    const value = votes.filter(
      ({ opened, closed }) => closed - opened <= most && closed - opened > (all[i - 1]?.[0] ?? -1),
    ).length;
    return { name, value, text: String(value) };
  });
  return (
    <Chart
      title={t('How long votes took')}
      note={t(
        {
          one: 'From the opening to the result, in {count} vote',
          other: 'From the opening to the result, in {count} votes',
        },
        { count: votes.length },
      )}
      table={{
        columns: [t('Time'), t('Votes')],
        rows: counts.map(({ name, text }) => [name, text]),
      }}
    >
      <Rows label={t('Votes by their length')} items={counts} />
    </Chart>
  );
}

/**
 * Shows how many ballots, comments, proposals and decisions there were over time. Each kind has its
 * own scale.
 */
export function ActivityChart({ activity }: { activity: Api.Report['activity'] }) {
  const kinds = [
    ['ballots', t('Ballots')],
    ['comments', t('Comments')],
    ['proposals', t('Proposals')],
    ['decisions', t('Decisions')],
  ] as const;
  const names = activity.map(({ since }) => nameOf(since, widthOf(activity)));
  return (
    <Chart
      title={t('What happened when')}
      note={t('Each row has its own scale, which begins at 0')}
      table={{
        columns: [t('From'), ...kinds.map(([, name]) => name)],
        rows: activity.map((part, i) => [
          names[i],
          ...kinds.map(([kind]) => part[kind] ?? t('not known')),
        ]),
      }}
    >
      {kinds
        .filter(([kind]) => activity.some((part) => part[kind]))
        .map(([kind, name]) => (
          <div>
            <p class="small">{name}</p>
            <Columns
              label={name}
              height={48}
              items={activity.map((part, i) => ({
                name: names[i],
                value: part[kind],
                text: part[kind] === null ? '?' : String(part[kind]),
              }))}
            />
          </div>
        ))}
    </Chart>
  );
}

/** Counts for each other member how often they gave the same answer to a question as `member`. */
export function agreementOf(ballots: Api.Ballot[], member: string) {
  const own = ballots.filter((ballot) => ballot.member === member);
  const answers = new Map(
    own.flatMap((ballot) => ballot.answers.map(({ q, a }) => [`${ballot.poll}/${q}`, a])),
  );
  const others = new Map<string, { same: number; of: number }>();
  for (const { member: other, poll, answers: theirs } of ballots) {
    if (other === member) continue;
    const count = others.get(other) ?? { same: 0, of: 0 };
    for (const { q, a } of theirs) {
      if (!answers.has(`${poll}/${q}`)) continue;
      count.of += 1;
      if (answers.get(`${poll}/${q}`) === a) count.same += 1;
    }
    others.set(other, count);
  }
  const compared = [...others]
    .filter(([, { of }]) => of > 0)
    .map(([id, count]) => ({ id, ...count }));
  return compared.sort(
    (a, b) => b.same / b.of - a.same / a.of || b.of - a.of || (a.id < b.id ? -1 : 1),
  );
}

/** Shows how often other members gave the same answers as a selected one. */
export function AgreementChart({
  votes,
  people,
}: {
  votes: Api.ReportDecision[];
  people: Api.ReportPerson[];
}) {
  const who = useIdentity();
  const voters = people.filter(({ ballots }) => ballots > 0);
  const [chosen, choose] = useState('');
  const member =
    chosen || (voters.some(({ id }) => id === who?.member) ? who?.member : voters[0]?.id) || '';
  const polls = [...new Set(votes.map(({ id }) => id.split('/')[0]))].slice(-AGREEMENT_POLLS);
  const ballots = useLoaded(
    member && polls.length > 0 ? `agreement ${polls.join(' ')}` : null,
    async () =>
      (
        await Promise.all(polls.map((poll) => get('polls/{poll}/ballots', { poll, brief: true })))
      ).flatMap(({ items }) => items),
  );
  if (!member || polls.length === 0) return null;
  const nameOfMember = (id: string) => people.find((person) => person.id === id)?.name || id;
  return (
    <Loaded from={ballots}>
      {(items) => {
        const others = agreementOf(items, member);
        const rows = others
          .slice(0, AGREEMENT_MEMBERS)
          .map(({ id, same, of }) => ({
            name: <Name id={id} />,
            value: same / of,
            text: t('{part} of {whole}', { part: same, whole: of }),
          }));
        return (
          <Chart
            title={t('Who answers alike')}
            note={tx(
              {
                one: 'How often others answered like {name}, in {count} vote',
                other: 'How often others answered like {name}, in {count} votes',
              },
              { name: nameOfMember(member), count: polls.length },
            )}
            table={{
              columns: [t('Member'), t('Same answer'), t('Questions of both')],
              rows: others.map(({ id, same, of }) => [<bdi>{nameOfMember(id)}</bdi>, same, of]),
            }}
          >
            <Field label={t('Compared with')}>
              {(attributes) => (
                <select
                  {...attributes}
                  value={member}
                  onChange={(event) => choose(event.currentTarget.value)}
                >
                  {voters.map(({ id, name }) => (
                    <option value={id}>{name || id}</option>
                  ))}
                </select>
              )}
            </Field>
            <Rows
              label={t('Same answers as {name}', { name: nameOfMember(member) })}
              items={rows}
              most={1}
            />
          </Chart>
        );
      }}
    </Loaded>
  );
}
