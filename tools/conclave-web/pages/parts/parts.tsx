// Small parts that pages share.
import { isNotFound, Problem } from 'conclave-client/problem.ts';
import type { ComponentChildren } from 'preact';
import { useId, useState } from 'preact/hooks';
import { useLoaded, type Loading } from '../lib/answer.ts';
import { useIdentity } from '../lib/keys.ts';
import { t } from '../lib/language.tsx';
import { useProblem } from '../lib/problem.ts';
import { adviceFor } from '../lib/refusals.ts';
import type { Tone } from '../lib/tone.ts';
import { capital } from '../lib/words.ts';
import { Icon, type IconName } from './icon.tsx';

export const Waiting = () => (
  <p class="soft loading" role="status">
    {t('Loading …')}
  </p>
);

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
  return <Waiting />;
}

/** The refusals that the page of the account explains. */
const ABOUT_ACCOUNT = ['key_revoked', 'bad_signature', 'not_active', 'unknown_author'];

/** Shows an error, with a button to try again if `retry` is given. */
export function Failure({ problem, retry }: { problem: Error; retry?: () => void }) {
  const code = problem instanceof Problem ? problem.code : '';
  const reason = problem instanceof Problem ? problem.reply?.reason : undefined;
  const reasons = useLoaded(reason ? 'reasons' : null, () => import('../lib/reasons.ts')).value;
  const isSignedIn = Boolean(useIdentity());
  const wayIn = isSignedIn ? (
    <a href="/account">{t('See your account')}</a>
  ) : (
    <a href="/sign-in">{t('Sign in')}</a>
  );
  if (code === 'proof_needed')
    return (
      <p class="note">
        {t('Only members can read this.')} {wayIn}
      </p>
    );
  const advice = reasons?.byReason()[reason ?? ''] ?? adviceFor(code, reason, problem.message);
  const sentence = <p dir="auto">{capital(problem.message)}</p>;
  return (
    <div class={code === 'not_active' ? 'note warn' : 'note bad'} role="alert">
      {advice ? <p>{advice}</p> : sentence}
      {ABOUT_ACCOUNT.includes(code) && <p>{wayIn}</p>}
      {advice && code !== 'unreachable' && (
        <details>
          <summary>{t('What the server said')}</summary>
          <div lang="en">{sentence}</div>
        </details>
      )}
      {retry && (
        <p>
          <button type="button" onClick={retry}>
            {t('Try again')}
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
  <header class="head">
    <div class="stack tight">
      <h1 tabindex={-1}>{title}</h1>
      {children && <p class="lead">{children}</p>}
    </div>
    {actions && <div class="row">{actions}</div>}
  </header>
);

/** Shows the button that loads the next part of a list. */
export const More = ({ show }: { show: () => void }) => (
  <div>
    <button type="button" onClick={show}>
      {t('Show more')}
    </button>
  </div>
);

export const Badge = ({ tone = '', children }: { tone?: Tone; children?: ComponentChildren }) => (
  <span class={`tag ${tone}`}>{children}</span>
);

/** Shows a section of a page with a heading. `aside` stands at the end of the heading's line. */
export function Section({
  title,
  aside,
  card = false,
  children,
  id,
}: {
  title: ComponentChildren;
  aside?: ComponentChildren;
  card?: boolean;
  children?: ComponentChildren;
  id?: string;
}) {
  const own = useId();
  return (
    <section class={card ? 'card' : 'stack tight'} aria-labelledby={id ?? own}>
      <div class="title">
        <h2 id={id ?? own}>{title}</h2>
        {aside}
      </div>
      {children}
    </section>
  );
}

/** Shows one sentence about the state of something, and perhaps what to do about it. */
export const Status = ({
  tone = '',
  icon,
  action,
  children,
}: {
  tone?: Tone;
  icon: IconName;
  action?: ComponentChildren;
  children?: ComponentChildren;
}) => (
  <div class={`status ${tone}`}>
    <Icon name={icon} />
    <p class="grow">{children}</p>
    {action}
  </div>
);

/** Shows a list of `Fact`. */
export const Facts = ({ children }: { children?: ComponentChildren }) => (
  <ul class="facts">{children}</ul>
);

export const Fact = ({
  icon,
  title,
  children,
}: {
  icon: IconName;
  title: ComponentChildren;
  children?: ComponentChildren;
}) => (
  <li>
    <Icon name={icon} />
    <div class="grow">
      <b>{title}</b>
      {children && <small>{children}</small>}
    </div>
  </li>
);

/**
 * Shows a row of a `ul.list` that leads to a page. `lead` is a face or a glyph, `children` are a
 * line below the title, and `end` stands at the end.
 */
export const Item = ({
  lead,
  href,
  title,
  end,
  children,
}: {
  lead?: ComponentChildren;
  href: string;
  title: ComponentChildren;
  end?: ComponentChildren;
  children?: ComponentChildren;
}) => (
  <li>
    {lead}
    <a class="grow" href={href}>
      <b>{typeof title === 'string' ? <bdi>{title}</bdi> : title}</b>
      {children && <small>{children}</small>}
    </a>
    {end}
  </li>
);

/** Shows links that choose what a list has. */
export const Tabs = ({
  label,
  items,
}: {
  label: string;
  items: { href: string; text: ComponentChildren; current: boolean }[];
}) => (
  <nav class="tabs" aria-label={label}>
    {items.map(({ href, text, current }) => (
      <a href={href} aria-current={current ? 'true' : undefined}>
        {text}
      </a>
    ))}
  </nav>
);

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

/** Renders `children(shown)` for the first `step` items, and the button `more` for the next. */
export function Shortened<T>({
  items,
  step,
  more,
  children,
}: {
  items: T[];
  step: number;
  more: string;
  children: (shown: T[]) => ComponentChildren;
}) {
  const [most, setMost] = useState(step);
  return (
    <>
      {children(items.slice(0, most))}
      {items.length > most && (
        <div>
          <button type="button" onClick={() => setMost(most + step)}>
            {more}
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
      <caption class={showCaption ? '' : 'unseen'}>{caption}</caption>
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
          {note && <span class="small">{note}</span>}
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
  kind?: '' | 'main' | 'main big' | 'danger' | 'link' | 'link quiet';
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
