// The count of a question with several options: a bar for each option, the winners first. The
// tables of pairs and of rounds, with which anybody can recount it, are folded below.
import type * as Api from 'conclave-client/answers.ts';
import { locale, t } from '../lib/language.tsx';
import {
  faceOf,
  isElection,
  isScheduling,
  NONE,
  noneVotesOf,
  seatedOf,
  titleOf,
  type OptionTally,
} from '../lib/options.ts';
import { own } from '../lib/own.ts';
import { passingShare } from '../lib/tally.ts';
import { outcomeTone } from '../lib/tone.ts';
import { Badge } from './parts.tsx';
import { Face } from './person.tsx';
import { Quoting } from './quoting.tsx';
import { Bar, type Piece } from './tally_bar.tsx';

type Props = { tally: OptionTally; open: boolean };
/** An option in the picture of the count. `figure` stands beside its bar. */
type Lane = { id: string; pieces: Piece[]; figure: string; note?: string };

/** An stv count gives votes in units of 1/UNITS vote. */
const UNITS = 100_000;

const figureOf = (number: number, maximumFractionDigits = 2) =>
  number.toLocaleString(locale, { maximumFractionDigits });

/** Formats a number of votes that is given in units of 1/UNITS vote: "5.33331". */
const votesOf = (units: string | number) => figureOf(Number(units) / UNITS, 5);

/** Returns how many voters prefer the first option to the second. */
const preferring = ({ result }: OptionTally, first: string, second: string) =>
  Number(result.pairs?.[first][second]);

const beats = (tally: OptionTally, first: string, second: string) =>
  preferring(tally, first, second) > preferring(tally, second, first);

/** Returns the option whose votes a stage transfers, and why. */
function moveOf({ what }: Api.Stage) {
  const [, kind = 'first', id = ''] = /^(surplus|exclusion) of (.*)$/.exec(what) ?? [];
  return { kind, id };
}

/** Returns the options that an stv count excluded, in the order of the stages. */
const outOf = (stages: Api.Stage[]): string[] =>
  stages
    .map(moveOf)
    .filter(({ kind }) => kind === 'exclusion')
    .map(({ id }) => id);

/** Returns the ids of all options, the best first. */
function byResult({ options, result }: OptionTally): string[] {
  const { leading, order = [], stages = [], approvals, sums, first } = result;
  const figures = approvals ?? sums ?? first ?? {};
  const out = outOf(stages); // the first one is the worst
  const listed = options
    .map(({ id }) => id)
    .sort(
      (a, b) =>
        out.indexOf(a) - out.indexOf(b) || Number(figures[b] ?? 0) - Number(figures[a] ?? 0),
    );
  return [
    ...new Set([
      ...leading,
      ...order.flat(),
      ...listed.filter((id) => !out.includes(id)),
      ...out.toReversed(),
    ]),
  ];
}

/** Shows the status of an option: "won", "leads", "tied". */
function Mark({ tally, id, open }: { tally: OptionTally; id: string; open: boolean }) {
  const word = tally.words?.marks[id];
  const isTied = tally.result.ties.some(
    ({ by, options }) => by === 'nobody' && options.includes(id),
  );
  const isSkipped = tally.election?.skipped.includes(id);
  const tone = isTied || isSkipped ? 'warn' : open ? 'accent' : outcomeTone(tally.verdict.outcome);
  return (
    word && (
      <>
        {' '}
        <Badge tone={tone}>{word}</Badge>
      </>
    )
  );
}

/** Shows a bar for each option, from 0 to `total`. */
const Race = ({
  tally,
  open,
  lanes,
  total,
  mark,
}: Props & { lanes: Lane[]; total: number; mark?: number }) => (
  <ol class="race" role="list">
    {lanes.map(({ id, pieces, figure, note }) => (
      <li key={id}>
        <div class="runner">
          {isElection(tally) && id !== NONE && (
            <Face id={faceOf(tally, id)} name={titleOf(tally, id)} />
          )}
          <div>
            <b>
              <bdi>{titleOf(tally, id)}</bdi>
            </b>
            <Mark tally={tally} id={id} open={open} />
            {note && <small>{note}</small>}
            {tally.options.some((each) => each.id === id && each.withdrawn) && (
              <small>{t('Has withdrawn, and cannot win.')}</small>
            )}
          </div>
        </div>
        <Bar pieces={pieces} total={total} mark={mark} />
        <span class="sum">{figure}</span>
      </li>
    ))}
  </ol>
);

const toneOf = (tally: OptionTally, id: string) =>
  (seatedOf(tally) ?? tally.result.leading).includes(id) &&
  !tally.options.some((each) => each.id === id && each.removed)
    ? 'yes'
    : 'out';

/** Shows the approvals, the average scores, or the first choices. */
function Sums({ tally, open }: Props) {
  const { method, rule, carried } = tally;
  const { approvals, sums, first, of } = tally.result;
  const total = Number(of ?? Object.values(first ?? {}).reduce((sum, n) => sum + Number(n), 0));
  const none = noneVotesOf(tally);
  const mark = Math.max(passingShare(rule) * total, Number(tally.result.none ?? 0));
  const ids = isScheduling(tally) ? tally.options.map(({ id }) => id) : byResult(tally);
  const lanes = (none > 0 ? [...ids, NONE] : ids).map((id): Lane => {
    const size = id === NONE ? none : Number(own(approvals ?? sums ?? first, id) ?? 0);
    const count = method === 'score' ? 0 : Number(own(carried?.votes, id) ?? 0);
    return {
      id,
      pieces: [{ size, tone: toneOf(tally, id) }],
      figure: figureOf(method === 'score' && total > 0 ? (Number(rule.max) * size) / total : size),
      note: count > 0 ? t('{count} by delegates', { count }) : undefined,
    };
  });
  return (
    <>
      <p class="tally-line soft">
        <span>
          {method === 'score'
            ? t('Average score, out of {max}', { max: Number(rule.max) })
            : first
              ? t('First choices')
              : t('Votes, out of {total}', { total })}
        </span>
        <span>{tally.words?.needed}</span>
      </p>
      <Race
        tally={tally}
        open={open}
        lanes={lanes}
        total={total}
        mark={mark > 0 ? mark : undefined}
      />
    </>
  );
}

/** Shows how many of the other options each option beats in a direct comparison. */
function Duels({ tally, open }: Props) {
  const ids = byResult(tally).filter((id) => id !== NONE);
  const rivals = tally.none ? [...ids, NONE] : ids;
  const lanes = rivals.map((id): Lane => {
    const size = rivals.filter((other) => other !== id && beats(tally, id, other)).length;
    return { id, pieces: [{ size, tone: toneOf(tally, id) }], figure: figureOf(size) };
  });
  const total = rivals.length - 1;
  return (
    <>
      <p class="tally-line soft">{t('Comparisons won, out of {total}', { total })}</p>
      <Race tally={tally} open={open} lanes={lanes} total={total} />
    </>
  );
}

/** Shows the most votes that each option had in an stv count, and where they came from. */
function Peaks({ tally }: { tally: OptionTally }) {
  const { stages = [] } = tally.result;
  const quota = Number(tally.result.quota);
  const votesAt = ({ votes }: Api.Stage, id: string) => Number(own(votes, id) ?? 0) / UNITS;
  const peakOf = (id: string) => Math.max(...stages.map((stage) => votesAt(stage, id)));
  const ids = byResult(tally);
  const lanes = ids.map((id): Lane => {
    const [first, peak] = [votesAt(stages[0], id), peakOf(id)];
    const won = stages.findIndex(({ elected }) => elected.includes(id)) + 1;
    const lost = stages.findIndex((stage) => outOf([stage]).includes(id));
    return {
      id,
      pieces: [
        { size: first, tone: toneOf(tally, id) },
        { size: peak - first, tone: 'moved' },
      ],
      figure: figureOf(peak),
      note:
        won > 0
          ? t('In round {round}', { round: won })
          : lost > 0
            ? t('Out after round {round}', { round: lost })
            : undefined,
    };
  });
  return (
    <>
      <p class="soft">
        {t(
          { one: 'A seat took {count} vote.', other: 'A seat took {count} votes.' },
          { count: quota },
        )}{' '}
        {stages.length > 1 &&
          t('Spare votes, and those for the last in a round, moved to the next choice.')}
      </p>
      <Race
        tally={tally}
        open={false}
        lanes={lanes}
        total={1.05 * Math.max(quota, ...ids.map(peakOf))}
        mark={quota}
      />
      <ul class="key">
        <li>
          <Bar pieces={[{ size: 1, tone: 'yes' }]} total={1} />
          {t('First choices')}
        </li>
        <li>
          <Bar pieces={[{ size: 1, tone: 'moved' }]} total={1} />
          {t('Moved from others')}
        </li>
        <li>
          <Bar pieces={[]} total={2} mark={1} />
          {t('Needed for a seat')}
        </li>
      </ul>
    </>
  );
}

/** Shows for each pair of options how many voters prefer which one. */
function Pairs({ tally }: { tally: OptionTally }) {
  const ids = [...new Set([...byResult(tally), ...(tally.none ? [NONE] : [])])];
  const nameOf = (id: string) => figureOf(id === NONE ? 0 : ids.indexOf(id) + 1);
  return (
    <>
      <div class="scroll" tabindex={0} role="group" aria-label={t('Comparisons')}>
        <table class="matrix">
          <caption>{t('How many prefer the option of the row to that of the column')}</caption>
          <thead>
            <tr>
              <td />
              {ids.map((id) => (
                <th scope="col" class="number">
                  <span aria-hidden="true">{nameOf(id)}</span>
                  <span class="hidden">{titleOf(tally, id)}</span>
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {ids.map((id) => (
              <tr>
                <th scope="row">
                  <span class="quiet" aria-hidden="true">
                    {nameOf(id)}{' '}
                  </span>
                  <bdi>{titleOf(tally, id)}</bdi>
                </th>
                {ids.map((other) =>
                  id === other ? (
                    <td class="number quiet">·</td>
                  ) : (
                    <td class={`number ${beats(tally, id, other) ? 'more' : ''}`}>
                      {figureOf(preferring(tally, id, other))}
                    </td>
                  ),
                )}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <p class="small">{t('A bold number wins its comparison.')}</p>
    </>
  );
}

/** Shows the votes of each option after each stage. */
function Stages({ tally }: { tally: OptionTally }) {
  const { stages = [] } = tally.result;
  const isOver = (id: string, i: number) => outOf(stages.slice(0, i)).includes(id);
  const rest: [string, number[]][] = [
    [t('No further choice'), stages.map(({ spent }) => Number(spent))],
    [t('Rounded off'), stages.map(({ lost }) => Number(lost))],
  ];
  return (
    <>
      <ol class="numbered small">
        {tally.words?.stages.map((sentence) => (
          <li>
            <Quoting text={sentence} />
          </li>
        ))}
      </ol>
      <div class="scroll" tabindex={0} role="group" aria-label={t('Rounds of the count')}>
        <table class="matrix">
          <caption>{t('Votes after each round')}</caption>
          <thead>
            <tr>
              <td />
              {stages.map((_, i) => (
                <th scope="col" class="number">
                  {' '}
                  {figureOf(i + 1)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {byResult(tally).map((id) => (
              <tr>
                <th scope="row">
                  <bdi>{titleOf(tally, id)}</bdi>
                </th>
                {stages.map(({ votes, elected }, i) => (
                  <td class={`number ${elected.includes(id) ? 'more' : ''}`}>
                    {isOver(id, i) || own(votes, id) === undefined ? (
                      ''
                    ) : (
                      <>
                        {votesOf(votes[id])}
                        {elected.includes(id) && !tally.election?.skipped.includes(id) && (
                          <span class="hidden"> {t('elected')}</span>
                        )}
                      </>
                    )}
                  </td>
                ))}
              </tr>
            ))}
            {rest.map(
              ([name, units]) =>
                units.some((each) => each > 0) && (
                  <tr class="quiet">
                    <th scope="row">{name}</th>
                    {units.map((each) => (
                      <td class="number">{votesOf(each)}</td>
                    ))}
                  </tr>
                ),
            )}
          </tbody>
        </table>
      </div>
    </>
  );
}

/** Shows the count of a question with several options, and the figures needed to recount it. */
export function OptionFigures({ tally, open }: Props) {
  const { method, result, words } = tally;
  const hasStages = method === 'stv' && !open && Boolean(result.stages?.length);
  const explanation = words?.explanation.map((text) => (
    <p key={text} class="small">
      <Quoting text={text} />
    </p>
  ));
  if (method !== 'ranked' && !hasStages)
    return (
      <>
        <Sums tally={tally} open={open} />
        {explanation}
      </>
    );
  return (
    <>
      {hasStages ? <Peaks tally={tally} /> : <Duels tally={tally} open={open} />}
      {explanation}
      <details class="printed">
        <summary>
          {hasStages ? t('The count, round by round') : t('The count, pair by pair')}
        </summary>
        <div class="stack tight">
          {hasStages ? <Stages tally={tally} /> : <Pairs tally={tally} />}
        </div>
      </details>
    </>
  );
}
