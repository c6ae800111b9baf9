// The figures of a question with several options: bars for approval and score, a table of pairs for ranked, and a table of stages for stv.
import { titleOf, NONE, openTieOf } from '../lib/options.ts';
import { own } from '../lib/own.ts';
import {
  beats,
  moveOf,
  preferring,
  reasonsOf,
  stageWords,
  votesOf,
} from '../lib/result_reasons.ts';
import { neededWords } from '../lib/rule.ts';
import { Badge } from './parts.tsx';
import { Bar } from './tally_bar.tsx';

/** A question with several options and its result, as the API answers it. */
type Tally = any;

/** Returns the options that an stv count excluded, in the order of the stages. */
const outOf = (stages: any[]): string[] =>
  stages
    .map(moveOf)
    .filter(({ kind }) => kind === 'exclusion')
    .map(({ id }) => id);

/** Returns the ids of all options, the best first. */
function byResult({ options, result }: Tally): string[] {
  const { leading, order = [], stages = [], approvals, sums, first } = result;
  const figures = approvals ?? sums ?? first ?? {};
  const out = outOf(stages); // the first one is the worst
  const listed = options
    .map(({ id }: { id: string }) => id)
    .sort(
      (a: string, b: string) =>
        out.indexOf(a) - out.indexOf(b) || Number(figures[b] ?? 0) - Number(figures[a] ?? 0),
    );
  return [
    ...new Set([
      ...leading,
      ...order.flat(),
      ...listed.filter((id: string) => !out.includes(id)),
      ...out.toReversed(),
    ]),
  ];
}

/** The marks of the leading options in a closed poll, by outcome. */
const MARKS: Record<string, [string, '' | 'good' | 'warn' | 'bad']> = {
  passed: ['won', 'good'],
  tied: ['has a seat', 'good'],
  no_quorum: ['first', ''],
  rejected_by_veto: ['vetoed', 'bad'],
  to_revision: ['vetoed', 'bad'],
  experts_missing: ['lacks experts', 'warn'],
};

/** Shows what an option has achieved: "won", "leads", "tied". */
function Mark({ tally, id, open }: { tally: Tally; id: string; open: boolean }) {
  if (openTieOf(tally)?.options.includes(id))
    return (
      <>
        {' '}
        <Badge tone="warn">tied</Badge>
      </>
    );
  const [word, tone] = !tally.result.leading.includes(id)
    ? []
    : open
      ? ['leads', 'accent']
      : (MARKS[tally.verdict.outcome] ?? []);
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
function Bars({ tally, open }: { tally: Tally; open: boolean }) {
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
  const share = rule.pass ? Number(rule.pass[0]) / Number(rule.pass[1]) : 0;
  const textOf = (id: string) => {
    if (method !== 'score') return `${(approvals ?? first)[id]} of ${total}`;
    return total === 0
      ? 'no score yet'
      : `average ${Math.round((100 * Number(rule.max) * Number(sums[id])) / total) / 100} of ${rule.max}`;
  };
  const carriedOf = (id: string) => Number(own(carried?.votes, id) ?? 0);
  return (
    <>
      {rule.pass && <p class="quiet small needed">{neededWords(rule)}</p>}
      <ul class="option-bars">
        {byResult(tally).map((id) => {
          const all = Number((approvals ?? sums ?? first)[id]);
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
                    <span class="quiet">, {carriedOf(id)} by delegates</span>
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
function Pairs({ tally, open }: { tally: Tally; open: boolean }) {
  const ids = [...byResult(tally), ...(tally.none ? [NONE] : [])];
  const nameOf = (id: string) => (id === NONE ? '0' : String(ids.indexOf(id) + 1));
  return (
    <>
      <div class="scroll" tabindex="0" role="region" aria-label="Comparisons">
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
function Stages({ tally }: { tally: Tally }) {
  const { stages, quota, valid } = tally.result;
  const headOf = (stage: any) => {
    const { kind, id } = moveOf(stage);
    return {
      first: 'First choices',
      surplus: `${titleOf(tally, id)} passes on`,
      exclusion: `${titleOf(tally, id)} goes out`,
    }[kind];
  };
  const isOver = (id: string, i: number) => outOf(stages.slice(0, i)).includes(id);
  const [spent, lost] = ['spent', 'lost'].map((name) =>
    stages.map((stage: any) => Number(stage[name])),
  );
  const rest = [
    ['Nobody', spent],
    ['Rounded off', lost],
  ] as [string, number[]][];
  return (
    <>
      <p>
        The quota is {quota} of {valid} votes: an option that reaches it has a seat.
      </p>
      <div class="scroll" tabindex="0" role="region" aria-label="Stages of the count">
        <table class="matrix">
          <caption>Votes after each stage</caption>
          <thead>
            <tr>
              <td />
              {stages.map((stage: any, i: number) => (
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
                {stages.map(({ votes, elected }: any, i: number) => (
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
          {stages.map((_: any, i: number) => (
            <li>{stageWords(tally, i)}</li>
          ))}
        </ol>
      </details>
    </>
  );
}

/** Shows why a question with several options ended as it did, and the figures by which a reader can count again. */
export function OptionFigures({ tally, open }: { tally: Tally; open: boolean }) {
  const { method, result } = tally;
  const hasStages = method === 'stv' && !open && result.stages.length > 0;
  return (
    <>
      {reasonsOf(tally).map((text) => (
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
