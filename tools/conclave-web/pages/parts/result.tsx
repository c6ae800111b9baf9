// The figures of a question with several options: bars for approval and score, a table of pairs for
// ranked, and a table of stages for stv.
import type * as Api from '../lib/answers.d.ts';
import { NONE, titleOf, type OptionTally } from '../lib/options.ts';
import { own } from '../lib/own.ts';
import { passingShare } from '../lib/tally.ts';
import { outcomeTone } from '../lib/tone.ts';
import { say } from '../lib/words.ts';
import { Badge } from './parts.tsx';
import { Bar } from './tally_bar.tsx';

/** An stv count gives votes in units of 1/UNITS vote. */
const UNITS = 100_000;

/** Formats a number of votes that is given in units of 1/UNITS vote: "5.33331". */
const votesOf = (units: string | number) => String(Number(units) / UNITS);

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
  const tone = isTied ? 'warn' : open ? 'accent' : outcomeTone(tally.verdict.outcome);
  return (
    word && (
      <>
        {' '}
        <Badge tone={tone}>{word}</Badge>
      </>
    )
  );
}

/** Shows a bar for each option. */
function Bars({ tally, open }: { tally: OptionTally; open: boolean }) {
  const {
    method,
    rule,
    carried,
    result: { approvals, sums, first, of, valid },
  } = tally;
  const total =
    open && first
      ? Object.values(first).reduce((sum, votes) => sum + Number(votes), 0)
      : Number(of ?? valid);
  const share = passingShare(rule);
  const figures = approvals ?? sums ?? first ?? {};
  const textOf = (id: string) => {
    if (method !== 'score') return say('count.of', { have: figures[id], of: total });
    if (total === 0) return say('count.no_score');
    const average = Math.round((100 * Number(rule.max) * Number(figures[id])) / total) / 100;
    return say('count.average', { average, max: Number(rule.max) });
  };
  const carriedOf = (id: string) => Number(own(carried?.votes, id) ?? 0);
  return (
    <>
      {tally.words?.needed && <p class="quiet small needed">{tally.words?.needed}</p>}
      <ul class="option-bars">
        {byResult(tally).map((id) => {
          const all = Number(figures[id]);
          return (
            <li key={id}>
              <p class="tally-line">
                <span>
                  {titleOf(tally, id)}
                  <Mark tally={tally} id={id} open={open} />
                </span>
                <span>
                  {textOf(id)}
                  {method !== 'score' && carriedOf(id) > 0 && (
                    <span class="quiet">
                      , {say('count.by_delegates', { votes: carriedOf(id) })}
                    </span>
                  )}
                </span>
              </p>
              <Bar
                pieces={[{ size: all, tone: 'yes' }]}
                total={total}
                mark={share > 0 ? share * total : undefined}
              />
            </li>
          );
        })}
      </ul>
    </>
  );
}

/** Shows for each pair of options how many voters prefer which one. */
function Pairs({ tally, open }: { tally: OptionTally; open: boolean }) {
  const ids = [...byResult(tally), ...(tally.none ? [NONE] : [])];
  const nameOf = (id: string) => (id === NONE ? '0' : String(ids.indexOf(id) + 1));
  return (
    <>
      <div class="scroll" tabindex={0} role="region" aria-label="Comparisons">
        <table class="matrix">
          <caption>How many prefer the option on the left to the one above</caption>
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
                  {titleOf(tally, id)}
                  <Mark tally={tally} id={id} open={open} />
                </th>
                {ids.map((other) =>
                  id === other ? (
                    <td class="number quiet">·</td>
                  ) : (
                    <td class={`number ${beats(tally, id, other) ? 'more' : ''}`}>
                      {preferring(tally, id, other)}
                    </td>
                  ),
                )}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <p class="quiet small">Bold: more prefer the option on the left than the reverse.</p>
    </>
  );
}

/** Shows the votes of each option after each stage. */
function Stages({ tally }: { tally: OptionTally }) {
  const { stages = [], quota, valid } = tally.result;
  const headOf = (stage: Api.Stage) => {
    const { kind, id } = moveOf(stage);
    return {
      first: 'First choices',
      surplus: `${titleOf(tally, id)} passes on`,
      exclusion: `${titleOf(tally, id)} goes out`,
    }[kind];
  };
  const isOver = (id: string, i: number) => outOf(stages.slice(0, i)).includes(id);
  const rest: [string, number[]][] = [
    ['Nobody', stages.map(({ spent }) => Number(spent))],
    ['Rounded off', stages.map(({ lost }) => Number(lost))],
  ];
  return (
    <>
      <div class="scroll" tabindex={0} role="region" aria-label="Stages of the count">
        <table class="matrix">
          <caption>
            Votes after each stage (quota: {quota} of {valid})
          </caption>
          <thead>
            <tr>
              <td />
              {stages.map((stage, i) => (
                <th scope="col" class="number">
                  {i + 1}. {headOf(stage)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {byResult(tally).map((id) => (
              <tr>
                <th scope="row">
                  {titleOf(tally, id)}
                  <Mark tally={tally} id={id} open={false} />
                </th>
                {stages.map(({ votes, elected }, i) => (
                  <td class={`number ${elected.includes(id) ? 'more' : ''}`}>
                    {isOver(id, i) || own(votes, id) === undefined ? (
                      ''
                    ) : (
                      <>
                        {votesOf(votes[id])}
                        {elected.includes(id) && <span class="hidden"> elected</span>}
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
      <details>
        <summary>What happened at each stage</summary>
        <ol>
          {tally.words?.stages.map((sentence) => (
            <li>{sentence}</li>
          ))}
        </ol>
      </details>
    </>
  );
}

/**
 * Explains the outcome of a question with several options, and shows the figures needed to recount
 * it.
 */
export function OptionFigures({ tally, open }: { tally: OptionTally; open: boolean }) {
  const { method, result } = tally;
  const hasStages = method === 'stv' && !open && Boolean(result.stages?.length);
  return (
    <>
      {tally.words?.explanation.map((text) => (
        <p key={text}>{text}</p>
      ))}
      {method === 'ranked' ? (
        <Pairs tally={tally} open={open} />
      ) : hasStages ? (
        <Stages tally={tally} />
      ) : (
        <Bars tally={tally} open={open} />
      )}
    </>
  );
}
