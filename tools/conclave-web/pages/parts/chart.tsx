// Charts. They can be read without colours, because each part also has its own pattern, and its
// name and value as text.
import type { ComponentChildren } from 'preact';
import { useId } from 'preact/hooks';
import { locale, t } from '../lib/language.tsx';
import { withoutMarks } from '../lib/numbers.ts';
import { Table, type Column } from './parts.tsx';

/**
 * The colour and pattern of a part. `good` means support, `bad` opposition, and `quiet` neither.
 * `accent` and `warn` have no fixed meaning.
 */
type Pattern = 'good' | 'bad' | 'quiet' | 'accent' | 'warn';
/** A part of a bar. `note` is shown after the value, such as "weight 3". */
export type Part = { name: string; value: number | string; tone?: Pattern; note?: string };
/** A line across the bar: {at: 5, name: 'quorum: 5 votes'}. */
type Mark = { at: number | string; name: string };

const TONES: Pattern[] = ['accent', 'warn', 'quiet', 'good', 'bad'];
const BAR_PX = 24;
const ROW_PX = 20;

/** Formats a share for readers: 78 is "78%". */
export const percentText = (value: number) =>
  withoutMarks((value / 100).toLocaleString(locale, { style: 'percent' }));

const percent = (value: number) => `${Math.round(value * 1e5) / 1e3}%`;

/**
 * Defines the patterns that distinguish the tones without colours. `y` is the vertical origin of
 * the patterns.
 */
export function Patterns({ id, y = 0 }: { id: string; y?: number }) {
  const pattern = (tone: Pattern, drawing: ComponentChildren) => (
    <pattern id={`${id}-${tone}`} y={y} width="8" height="8" patternUnits="userSpaceOnUse">
      <rect class={`fill ${tone}`} width="8" height="8" />
      {drawing}
    </pattern>
  );
  return (
    <defs>
      {pattern('good', null)}
      {pattern('bad', <path class="grain" d="M-2 6L6 -2M2 10L10 2" />)}
      {pattern('quiet', <circle class="grain dot" cx="4" cy="4" r="1.2" />)}
      {pattern('accent', <path class="grain" d="M0 4H8" />)}
      {pattern('warn', <path class="grain" d="M4 0V8" />)}
    </defs>
  );
}

/** Shows a small square with the pattern of a tone, for legends. */
export const Swatch = ({ fill }: { fill: string }) => (
  <svg class="swatch" width="16" height="16" aria-hidden="true">
    <rect width="16" height="16" rx="3" fill={fill} />
  </svg>
);

/**
 * Shows a horizontal bar of stacked parts, with marks such as the threshold and the quorum, and a
 * legend with all values.
 *
 * The bar begins at 0 and ends at `total`, or at the end of the last part or mark. The remaining
 * space stays empty. `rest` is its name in the legend, for example "not voted".
 *
 * Example: parts={[{ name: 'yes', value: 5, tone: 'good' }]} marks={[{ at: 5, name: 'quorum' }]}
 */
export function Bar({
  parts,
  marks = [],
  label,
  total = 0,
  rest,
}: {
  parts: Part[];
  marks?: Mark[];
  label: string;
  total?: number | string;
  rest?: string;
}) {
  const id = useId();
  const sum = parts.reduce((all, part) => all + Number(part.value), 0);
  const end = Math.max(Number(total), sum, ...marks.map(({ at }) => Number(at))) || 1;
  const above = Math.ceil(marks.length / 2) * ROW_PX;
  const height = above + BAR_PX + Math.floor(marks.length / 2) * ROW_PX;
  let from = 0;
  const drawn = parts.map((part, i) => {
    const x = from;
    from += Number(part.value);
    return {
      ...part,
      x,
      width: Number(part.value),
      fill: `url(#${id}-${part.tone ?? TONES[i % TONES.length]})`,
    };
  });
  return (
    <figure class="bar">
      <svg
        width="100%"
        height={height}
        role="img"
        aria-label={[label, ...marks.map(({ name }) => name)].join('; ')}
      >
        <Patterns id={id} y={above} />
        <rect class="empty" x="0" y={above} width="100%" height={BAR_PX} />
        {drawn.map(
          ({ x, width, fill }) =>
            width > 0 && (
              <rect
                class="part"
                x={percent(x / end)}
                y={above}
                width={percent(width / end)}
                height={BAR_PX}
                fill={fill}
              />
            ),
        )}
        {marks.map(({ at, name }, i) => {
          const x = Number(at) / end;
          // The names of marks have separate rows, alternately above and below the bar.
          const row = Math.floor(i / 2);
          const [top, bottom, text] =
            i % 2 === 0
              ? [above - (row + 1) * ROW_PX + 4, above + BAR_PX, above - (row + 1) * ROW_PX + 14]
              : [
                  above,
                  above + BAR_PX + (row + 1) * ROW_PX - 4,
                  above + BAR_PX + (row + 1) * ROW_PX - 5,
                ];
          return (
            <>
              <line class="halo" x1={percent(x)} x2={percent(x)} y1={above} y2={above + BAR_PX} />
              <line class="mark" x1={percent(x)} x2={percent(x)} y1={top} y2={bottom} />
              <text
                x={percent(x)}
                dx={x > 0.5 ? -6 : 6}
                y={text}
                text-anchor={x > 0.5 ? 'end' : 'start'}
              >
                {name}
              </text>
            </>
          );
        })}
      </svg>
      <ul class="legend">
        {drawn.map(({ name, value, note, fill }) => (
          <li>
            <Swatch fill={fill} />
            <span>
              {name} <b>{value}</b>
              {note && ` ${note}`}
            </span>
          </li>
        ))}
        {rest && end > sum && (
          <li>
            <svg class="swatch" width="16" height="16" aria-hidden="true">
              <rect class="empty" x="0.5" y="0.5" width="15" height="15" rx="3" />
            </svg>
            <span>
              {rest} <b>{Math.max(Number(total) - sum, 0)}</b>
            </span>
          </li>
        )}
      </ul>
    </figure>
  );
}

/** Shows a chart with a heading, a note such as the sample size, and a table of all values. */
export function Chart({
  title,
  note,
  table,
  children,
}: {
  title: string;
  note?: ComponentChildren;
  table?: { columns: Column[]; rows: ComponentChildren[][] };
  children?: ComponentChildren;
}) {
  return (
    <section class="chart">
      <h3>{title}</h3>
      {note && <p class="small">{note}</p>}
      {children}
      {table && (
        <details>
          <summary>{t('As a table')}</summary>
          <Table caption={title} {...table} />
        </details>
      )}
    </section>
  );
}

/**
 * Shows horizontal bars below each other. Their scale is from 0 to `most` (by default the largest
 * value).
 */
export function Rows({
  label,
  items,
  most = 0,
}: {
  label: string;
  items: { name: ComponentChildren; value: number; text: ComponentChildren }[];
  most?: number;
}) {
  const end = Math.max(most, ...items.map(({ value }) => value)) || 1;
  return (
    <ul class="rows" aria-label={label}>
      {items.map(({ name, value, text }) => (
        <li>
          <span>{name}</span>
          <svg width="100%" height="16" aria-hidden="true">
            <rect class="empty" width="100%" height="16" />
            <rect width={percent(value / end)} height="16" class="fill accent" />
          </svg>
          <b>{text}</b>
        </li>
      ))}
    </ul>
  );
}

/**
 * Shows columns from left to right. Their scale is from 0 to `most` (by default the largest value).
 * The value null means unknown. Names are shown below the columns if there is space.
 */
export function Columns({
  label,
  items,
  most = 0,
  height: full = 96,
}: {
  label: string;
  items: { name: string; value: number | null; text: string }[];
  most?: number;
  height?: number;
}) {
  const end = Math.max(most, ...items.map(({ value }) => value ?? 0)) || 1;
  const each = 1 / Math.max(items.length, 1);
  const step = Math.ceil(items.length / 4);
  return (
    <svg
      class="columns-chart"
      width="100%"
      height={full + 40}
      role="img"
      aria-label={`${label}: ${items.map(({ name, text }) => `${name} ${text}`).join(', ')}`}
    >
      {items.map(({ name, value, text }, i) => {
        const height = ((value ?? 0) / end) * full;
        const middle = percent((i + 0.5) * each);
        return (
          <>
            {value !== null && height > 0 && (
              <rect
                class="fill accent"
                x={percent((i + 0.12) * each)}
                width={percent(0.76 * each)}
                y={full + 18 - height}
                height={height}
              />
            )}
            {(value !== 0 || items.length <= 8) && (
              <text x={middle} y={full + 14 - height} text-anchor="middle">
                {text}
              </text>
            )}
            {i % step === 0 && (
              <text class="name" x={percent(i * each)} y={full + 34}>
                {name}
              </text>
            )}
          </>
        );
      })}
      <line class="axis" x1="0" x2="100%" y1={full + 18.5} y2={full + 18.5} />
    </svg>
  );
}

/**
 * Shows the latest values as a line, in a chart with space for `length` values. The scale begins at
 * 0. The value null leaves a gap.
 */
export function Trail({
  label,
  values,
  length,
}: {
  label: string;
  values: (number | null)[];
  length: number;
}) {
  const HEIGHT = 80;
  const most = Math.max(1, ...values.map((value) => value ?? 0));
  const first = length - values.length;
  let path = '';
  values.forEach((value, i) => {
    if (value === null) return;
    const isGap = i === 0 || values[i - 1] === null;
    const x = (((first + i) / (length - 1)) * 1000).toFixed(1);
    const y = (HEIGHT * (1 - value / most)).toFixed(1);
    path += isGap ? `M${x} ${y}h0.1` : `L${x} ${y}`;
  });
  const rounded = (value: number) => Math.round(value * 10) / 10;
  const latest = values.at(-1) ?? null;
  const now = latest === null ? t('not known') : rounded(latest);
  return (
    <div class="trail">
      <span class="small">{rounded(most)}</span>
      <svg
        viewBox={`0 -2 1000 ${HEIGHT + 4}`}
        preserveAspectRatio="none"
        height={HEIGHT + 4}
        width="100%"
        role="img"
        aria-label={t('{label}: now {now}, at most {most}', { label, now, most: rounded(most) })}
      >
        <line
          class="axis"
          x1="0"
          x2="1000"
          y1={HEIGHT}
          y2={HEIGHT}
          vector-effect="non-scaling-stroke"
        />
        <path d={path} vector-effect="non-scaling-stroke" />
      </svg>
      <span class="small">0</span>
    </div>
  );
}
