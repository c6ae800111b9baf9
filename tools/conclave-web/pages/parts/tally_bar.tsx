// A bar of votes. The text beside it has the numbers.
import { useId } from 'preact/hooks';
import { Patterns } from './chart.tsx';

export type Piece = { size: number; tone: string };

/** The patterns of pieces, which distinguish them without colours. */
const PATTERNS: Record<string, string> = { no: 'bad', abstain: 'quiet' };

/**
 * Shows a bar from 0 to `total` with its pieces from left to right, and a mark at `mark`. The text
 * beside the bar has the numbers.
 */
export function Bar({ pieces, total, mark }: { pieces: Piece[]; total: number; mark?: number }) {
  const id = useId();
  let at = 0;
  const percent = (size: number) => `${total === 0 ? 0 : (100 * size) / total}%`;
  return (
    <svg class="tally-bar" aria-hidden="true">
      <Patterns id={id} />
      <rect class="rest" width="100%" height="100%" />
      {pieces
        .filter(({ size }) => size > 0)
        .map(({ size, tone }) => {
          const x = percent(at);
          at += size;
          const fill = tone in PATTERNS ? `url(#${id}-${PATTERNS[tone]})` : undefined;
          return (
            <rect class={fill ? '' : tone} fill={fill} x={x} width={percent(size)} height="100%" />
          );
        })}
      {mark !== undefined && <line x1={percent(mark)} x2={percent(mark)} y1="0" y2="100%" />}
    </svg>
  );
}
