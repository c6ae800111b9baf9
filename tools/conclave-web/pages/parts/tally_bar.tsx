// A bar of votes. The text beside it has the numbers.

/** `moved` is for votes that came from other options, and `out` for an option that lost. */
export type Piece = { size: number; tone: 'yes' | 'no' | 'abstain' | 'moved' | 'out' };

/**
 * Shows a bar from 0 to `total` with its pieces in order, and a mark at `mark`. Pieces differ in
 * thickness, so they can be told apart without colours.
 */
export function Bar({ pieces, total, mark }: { pieces: Piece[]; total: number; mark?: number }) {
  let at = 0;
  const percent = (size: number) => `${total === 0 ? 0 : (100 * size) / total}%`;
  return (
    <svg class="tally-bar" aria-hidden="true">
      <rect class="rest" width="100%" height="100%" rx="4" />
      {pieces
        .filter(({ size }) => size > 0)
        .map(({ size, tone }) => {
          const x = percent(at);
          at += size;
          const inset = { no: 25, moved: 20, abstain: 42, yes: 0, out: 0 }[tone];
          return (
            <rect
              class={`piece-${tone}`}
              x={x}
              y={`${inset}%`}
              width={percent(size)}
              height={`${100 - 2 * inset}%`}
              rx="2"
            />
          );
        })}
      {mark !== undefined && total > 0 && (
        <line x1={percent(mark)} x2={percent(mark)} y1="-30%" y2="130%" />
      )}
    </svg>
  );
}
