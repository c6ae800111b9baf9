// A list that a voter puts in order: by buttons, by the arrow keys, or by dragging. Screen readers
// hear the new place of a moved option.
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { ordinal } from '../lib/numbers.ts';
import { choicesOf, rankingWords } from '../lib/option_entries.ts';
import type { OptionTally } from '../lib/options.ts';
import {
  joinAbove,
  moveDown,
  moveUp,
  placeAt,
  placeOf,
  putBeside,
  without,
  type Ranking as Ranks,
} from '../lib/ranking.ts';

type Option = { id: string; title: string };
/** The option that is dragged, and the one beside which it would be dropped. */
type Drag = { id: string; other?: string; after?: boolean };

function Moves({
  option: { id, title },
  ranking,
  hasEqual,
  move,
}: {
  option: Option;
  ranking: Ranks;
  hasEqual: boolean;
  move: (next: Ranks, button: string) => void;
}) {
  const place = placeOf(ranking, id);
  const isShared = ranking[place].length > 1;
  const [isFirst, isLast] = [place === 0, place === ranking.length - 1];
  const button = (
    name: string,
    sign: string,
    label: string,
    disabled: boolean,
    next: () => Ranks,
  ) => (
    <button
      type="button"
      data-move={name}
      disabled={disabled}
      title={label}
      aria-label={`${label}: ${title}`}
      onClick={() => move(next(), name)}
    >
      {sign}
    </button>
  );
  return (
    <span class="moves">
      {button('first', '1st', 'Put 1st', isFirst && !isShared, () => placeAt(ranking, id, 0))}
      {button('up', '↑', 'Up', isFirst && !isShared, () => moveUp(ranking, id))}
      {button('down', '↓', 'Down', isLast && !isShared, () => moveDown(ranking, id))}
      {hasEqual &&
        button('equal', '=', 'Equal to the one above', isFirst, () => joinAbove(ranking, id))}
      {button('out', '×', 'Do not rank', false, () => without(ranking, id))}
    </span>
  );
}

/**
 * Tracks dragging. Returns the current drag, and the event handlers for an option's drag handle.
 */
function useDrag(drop: (id: string, other: string, after: boolean) => void): {
  drag: Drag | null;
  handle: (id: string) => ComponentChildren;
} {
  const [drag, setDrag] = useState<Drag | null>(null);
  const handle = (id: string) => (
    <span
      class="handle"
      aria-hidden="true"
      title="Drag it"
      onPointerDown={(event) => {
        if (event.button !== 0) return;
        event.preventDefault(); // otherwise the browser selects text
        event.currentTarget.setPointerCapture(event.pointerId);
        setDrag({ id });
      }}
      onPointerMove={(event) => {
        if (!drag) return;
        const list = event.currentTarget.closest('.ranking');
        const over = document
          .elementFromPoint(event.clientX, event.clientY)
          ?.closest<HTMLElement>('[data-option]');
        if (!over || !list?.contains(over) || over.dataset.option === id) return;
        const { top, height } = over.getBoundingClientRect();
        setDrag({ id, other: over.dataset.option, after: event.clientY > top + height / 2 });
      }}
      onPointerUp={() => {
        setDrag(null);
        if (drag?.other !== undefined) drop(id, drag.other, drag.after === true);
      }}
      onPointerCancel={() => setDrag(null)}
    >
      ⠿
    </span>
  );
  return { drag, handle };
}

export function Ranking({
  question,
  value: ranking,
  change,
  describedBy,
}: {
  question: OptionTally;
  value: Ranks;
  change: (ranking: Ranks) => void;
  describedBy?: string;
}) {
  const root = useRef<HTMLDivElement>(null);
  const moved = useRef<{ id: string; button: string } | null>(null);
  const [said, setSaid] = useState('');
  const options = choicesOf(question);
  const optionOf = (id: string) => options.find((each) => each.id === id);
  const left = options.filter(({ id }) => placeOf(ranking, id) < 0);
  const hasEqual = question.method === 'ranked';
  const put = ({ id, title }: Option, next: Ranks, button: string) => {
    const place = placeOf(next, id);
    moved.current = { id, button };
    const shared = next[place]?.length > 1 ? ', with equal ones' : '';
    setSaid(
      place < 0
        ? `${title} is not ranked.`
        : `${title} is ${ordinal(place + 1)} of ${next.length}${shared}.`,
    );
    change(next);
  };
  const { drag, handle } = useDrag((id, other, after) => {
    const option = optionOf(id);
    // An option that is dropped on an unranked option becomes unranked.
    if (option) put(option, putBeside(ranking, id, other, after), '');
  });
  useLayoutEffect(() => {
    // restores the focus, which a moved element loses
    const { id, button } = moved.current ?? {};
    moved.current = null;
    if (!button) return;
    const buttons = [
      ...(root.current?.querySelectorAll<HTMLElement>('[data-option] button:enabled') ?? []),
    ];
    const own = buttons.filter(
      (each) => each.closest<HTMLElement>('[data-option]')?.dataset.option === id,
    );
    // After "rank", the same button of the next unranked option gets the focus.
    const next = (button === 'rank' ? buttons : own).find((each) => each.dataset.move === button);
    (next ?? own[0])?.focus();
  });
  const pressed = (event: KeyboardEvent, option: Option) => {
    const next = { ArrowUp: moveUp, ArrowDown: moveDown }[event.key];
    if (!next) return;
    event.preventDefault(); // otherwise the page scrolls
    const button = event.target instanceof HTMLElement ? event.target.dataset.move : undefined;
    put(option, next(ranking, option.id), button ?? '');
  };
  const look = (id: string) => {
    if (drag?.id === id) return 'dragged';
    if (drag?.other !== id) return '';
    return drag.after ? 'drop-after' : 'drop-before';
  };

  return (
    <div
      class="ranking"
      ref={root}
      role="group"
      aria-label="Your ranking"
      aria-describedby={describedBy}
    >
      <p class="help">
        Rank the options, the best first.{' '}
        {question.none && `Put “${question.none}” above the options that you reject.`}
      </p>
      {ranking.length > 0 && (
        <ol>
          {ranking.flatMap((place, i) =>
            place
              .map(optionOf)
              .filter((option) => option !== undefined)
              .map((option) => (
                <li
                  key={option.id}
                  data-option={option.id}
                  class={look(option.id)}
                  onKeyDown={(event) => pressed(event, option)}
                >
                  <span class="what">
                    {handle(option.id)}
                    <span class="rank">
                      {i + 1}
                      {place.length > 1 && <span aria-hidden="true"> =</span>}
                    </span>
                    <span>{option.title}</span>
                  </span>
                  <Moves
                    option={option}
                    ranking={ranking}
                    hasEqual={hasEqual}
                    move={(next, button) => put(option, next, button)}
                  />
                </li>
              )),
          )}
        </ol>
      )}
      {left.length > 0 && (
        <>
          <p class="small quiet">{ranking.length > 0 ? 'Not ranked' : 'Nothing is ranked yet'}</p>
          <ul>
            {left.map((option) => (
              <li key={option.id} data-option={option.id} class={look(option.id)}>
                <span class="what">
                  {ranking.length > 0 && handle(option.id)}
                  <span>{option.title}</span>
                </span>
                <span class="moves">
                  <button
                    type="button"
                    data-move="rank"
                    aria-label={`Rank ${ordinal(ranking.length + 1)}: ${option.title}`}
                    onClick={() => put(option, [...ranking, [option.id]], 'rank')}
                  >
                    Rank {ordinal(ranking.length + 1)}
                  </button>
                </span>
              </li>
            ))}
          </ul>
        </>
      )}
      <p role="status" class="hidden">
        {said}
      </p>
      {ranking.length > 0 && (
        <p class="small">
          You send: <strong>{rankingWords(question, ranking)}</strong>
        </p>
      )}
    </div>
  );
}
