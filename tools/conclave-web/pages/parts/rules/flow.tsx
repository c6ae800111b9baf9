// Draws the steps of a track from top to bottom, with an arrow for each route that jumps.
import type * as Api from 'conclave-client/answers.ts';
import { t } from '../../lib/language.tsx';
import { nameWords } from '../../lib/steps.ts';

type Flow = Api.FlowStep[];

/** An arrow from the row of a route to the row of its target. Rows and lanes count from 1. */
type Jump = { from: number; to: number; lane: number };

/** Returns the row of a step. Each step is followed by one row for each of its routes. */
const rowOf = (flow: Flow, at: number) =>
  flow.slice(0, at).reduce((row, { exits }) => row + 1 + exits.length, 1);

/** Returns the arrows of a track. Arrows to the same step share a lane, which is a grid column. */
function jumpsOf(flow: Flow): Jump[] {
  const targets: number[] = [];
  return flow.flatMap(({ exits, goes_on }, at) =>
    exits.flatMap(({ to }, i) => {
      const target = flow.findIndex(({ name }) => name === to);
      if (target < 0 || (goes_on && target === at + 1)) return [];
      if (!targets.includes(target)) targets.push(target);
      const lane = targets.indexOf(target) + 1;
      return [{ from: rowOf(flow, at) + 1 + i, to: rowOf(flow, target), lane }];
    }),
  );
}

/** Returns whether a route of the track leaves the order of its steps. */
export const hasJumps = (flow: Flow) => jumpsOf(flow).length > 0;

/** Shows the diagram. Screen readers skip the arrows, because the text says the same. */
export function TrackFlow({ flow }: { flow: Flow }) {
  const jumps = jumpsOf(flow);
  const lanes = Math.max(1, ...jumps.map(({ lane }) => lane));
  return (
    <div
      class="flow"
      role="group"
      aria-label={t('Steps')}
      style={{ gridTemplateColumns: `repeat(${lanes}, 0.875rem) minmax(0, 1fr)` }}
    >
      {flow.map(({ name, exits, goes_on }, at) => {
        const row = rowOf(flow, at);
        const stem = goes_on ? 'flow-goes-on' : '';
        return (
          <>
            <div class={`flow-step ${stem}`} style={{ gridRow: row }}>
              <bdi>{nameWords(name)}</bdi>
            </div>
            {exits.map(({ text }, i) => (
              <div class={`flow-exit ${stem}`} style={{ gridRow: row + 1 + i }}>
                {text}
              </div>
            ))}
          </>
        );
      })}
      {jumps.map(({ from, to, lane }) => (
        <div
          class={`flow-jump ${to < from ? 'flow-back' : ''}`}
          aria-hidden="true"
          style={{
            gridRow: `${Math.min(from, to)} / ${Math.max(from, to)}`,
            gridColumn: `${lane} / ${lanes + 1}`,
          }}
        />
      ))}
    </div>
  );
}
