// Small parts that pages share.
import type { ComponentChildren } from 'preact';
import { useId, useState } from 'preact/hooks';
import type { Loading } from '../lib/answer.ts';
import { isNotFound, Problem } from '../lib/api.ts';
import { useProblem } from '../lib/problem.ts';
import type { Tone } from '../lib/tone.ts';

/**
 * Renders `children(value)` when the answer has arrived. Until then it shows that the page is
 * loading, or the error.
 */
export function Loaded<T>({
  from,
  children,
}: {
  from: Loading<T>;
  children: (value: T) => ComponentChildren;
}) {
  if (from.value !== undefined) return children(from.value);
  if (from.problem)
    return (
      <Failure problem={from.problem} retry={isNotFound(from.problem) ? undefined : from.reload} />
    );
  return (
    <p class="quiet loading" role="status">
      Loading …
    </p>
  );
}

/** Shows an error, with a button to try again if `retry` is given. */
export function Failure({ problem, retry }: { problem: Error; retry?: () => void }) {
  const code = problem instanceof Problem ? problem.code : '';
  if (code === 'proof_needed')
    return (
      <div class="note">
        <p>
          Only members can read this. <a href="/keys">Sign in</a>
        </p>
      </div>
    );
  if (code === 'not_active')
    return (
      <div class="note warn" role="alert">
        <p>You are not an active member at the moment.</p>
      </div>
    );
  return (
    <div class="note bad" role="alert">
      <p>
        {problem.message.slice(0, 1).toUpperCase()}
        {problem.message.slice(1)}
      </p>
      {retry && (
        <p>
          <button type="button" onClick={retry}>
            Try again
          </button>
        </p>
      )}
    </div>
  );
}

/** Shows the heading of a page: the title, a sentence below it, and buttons beside it. */
export const Heading = ({
  title,
  children,
  actions,
}: {
  title: ComponentChildren;
  children?: ComponentChildren;
  actions?: ComponentChildren;
}) => (
  <header class="heading">
    <div>
      <h1 tabindex={-1}>{title}</h1>
      {children && <p class="lead">{children}</p>}
    </div>
    {actions && <div class="row">{actions}</div>}
  </header>
);

export const Badge = ({ tone = '', children }: { tone?: Tone; children?: ComponentChildren }) => (
  <span class={`badge ${tone}`}>{children}</span>
);

/** Shows a section of a page with a heading. */
export function Section({
  title,
  children,
  id,
}: {
  title: ComponentChildren;
  children?: ComponentChildren;
  id?: string;
}) {
  const own = useId();
  return (
    <section class="card" aria-labelledby={id ?? own}>
      <h2 id={id ?? own}>{title}</h2>
      {children}
    </section>
  );
}

/** Shows a message for an empty list, with a suggested action. */
export const Empty = ({
  children,
  action,
}: {
  children?: ComponentChildren;
  action?: ComponentChildren;
}) => (
  <div class="none">
    <p>{children}</p>
    {action && <p>{action}</p>}
  </div>
);

/** Renders `children(shown)` for the first `step` items, and a button that shows `step` more. */
export function Shortened<T>({
  items,
  step,
  noun,
  children,
}: {
  items: T[];
  step: number;
  noun: string;
  children: (shown: T[]) => ComponentChildren;
}) {
  const [most, setMost] = useState(step);
  return (
    <>
      {children(items.slice(0, most))}
      {items.length > most && (
        <div>
          <button type="button" onClick={() => setMost(most + step)}>
            Show more {noun}
          </button>
        </div>
      )}
    </>
  );
}

/** The name of a table's column. Numbers are aligned to the right. */
export type Column = string | { name: string; number?: boolean };

/** Shows a table, whose rows become blocks on phones. The first cell is the heading of its row. */
export function Table({
  caption,
  columns,
  rows,
  showCaption = false,
}: {
  caption: string;
  columns: Column[];
  rows: ComponentChildren[][];
  showCaption?: boolean;
}) {
  const heads = columns.map((column) =>
    typeof column === 'string' ? { name: column, number: false } : column,
  );
  return (
    <table class="blocks" role="table">
      <caption class={showCaption ? '' : 'hidden'}>{caption}</caption>
      <thead role="rowgroup">
        <tr role="row">
          {heads.map(({ name, number }) => (
            <th scope="col" role="columnheader" class={number ? 'number' : ''}>
              {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody role="rowgroup">
        {rows.map((cells) => (
          <tr role="row">
            {cells.map((cell, i) =>
              i === 0 ? (
                <th scope="row" role="rowheader">
                  {cell}
                </th>
              ) : (
                <td role="cell" class={heads[i].number ? 'number' : ''} data-name={heads[i].name}>
                  {cell}
                </td>
              ),
            )}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/**
 * Shows the main figures at the top of a page: {name: 'Turnout', value: '78 %', note: '71 % the
 * week before'}.
 */
export const Figures = ({
  items,
}: {
  items: { name: string; value: ComponentChildren; note?: ComponentChildren }[];
}) => (
  <dl class="figures">
    {items.map(({ name, value, note }) => (
      <div>
        <dt>{name}</dt>
        <dd>
          <b>{value}</b>
          {note && <span class="quiet small">{note}</span>}
        </dd>
      </div>
    ))}
  </dl>
);

/** The attributes that connect an input with its label, its hint and its error message. */
type FieldAttributes = { id: string; 'aria-describedby'?: string; 'aria-invalid'?: 'true' };

/** Shows a form field with its label, a hint and an error message. `children` renders the input. */
export function Field({
  label,
  help,
  wrong,
  children,
}: {
  label: ComponentChildren;
  help?: ComponentChildren;
  wrong?: ComponentChildren;
  children: (attributes: FieldAttributes) => ComponentChildren;
}) {
  const id = useId();
  const described = [help && `${id}-help`, wrong && `${id}-wrong`].filter(Boolean).join(' ');
  return (
    <div class="field">
      <label for={id}>{label}</label>
      {help && (
        <p class="help" id={`${id}-help`}>
          {help}
        </p>
      )}
      {children({
        id,
        'aria-describedby': described || undefined,
        'aria-invalid': wrong ? 'true' : undefined,
      })}
      {wrong && (
        <p class="wrong" id={`${id}-wrong`} role="alert">
          {wrong}
        </p>
      )}
    </div>
  );
}

/**
 * Shows a button that runs an asynchronous function. The button is disabled while this runs, and
 * shows the error if it fails.
 */
export function Action({
  run,
  kind = '',
  children,
  disabled = false,
}: {
  run: () => Promise<unknown>;
  kind?: '' | 'main' | 'danger';
  children?: ComponentChildren;
  disabled?: boolean;
}) {
  const [running, setRunning] = useState(false);
  const [problem, setProblem] = useProblem();
  const press = async () => {
    if (running) return;
    setRunning(true);
    setProblem(null);
    await run().catch(setProblem);
    setRunning(false);
  };
  return (
    <div class="action">
      <button type="button" class={kind} disabled={disabled} aria-busy={running} onClick={press}>
        {children}
      </button>
      {problem && <Failure problem={problem} />}
    </div>
  );
}
