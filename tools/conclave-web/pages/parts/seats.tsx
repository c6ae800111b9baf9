// Pictures of turnout and of votes, with a seat for each member. Seats differ in shape as well as
// in colour.
import type * as Api from 'conclave-client/answers.ts';
import { apportion, hemicycle, SEATS_MAX } from '../lib/hemicycle.ts';
import { locale, t } from '../lib/language.tsx';
import { votesOn } from '../lib/tally.ts';

/** `taken` stands for a vote whose answer is not shown, and `mine` for the reader's. */
type Kind = 'taken' | 'mine' | 'yes' | 'no' | 'abstain' | 'absent';

function Seat({ kind, x, y, radius }: { kind: Kind; x: number; y: number; radius: number }) {
  const half = 0.88 * radius;
  if (kind === 'no')
    return <rect class="no" x={x - half} y={y - half} width={2 * half} height={2 * half} rx="2" />;
  const stroke = { abstain: 0.45, absent: 0.15, mine: 1.3, taken: 0, yes: 0 }[kind] * radius;
  const inner = kind === 'mine' ? radius : radius - stroke / 2;
  return <circle class={kind} cx={x} cy={y} r={inner} stroke-width={stroke} />;
}

/** Shows groups of seats in reading order. `label` says the same to those who cannot see it. */
export function Seats({
  groups,
  figure,
  caption,
  label,
}: {
  groups: [Kind, number][];
  figure: string;
  caption: string;
  label: string;
}) {
  const sizes = groups.map(([, size]) => Math.max(0, size));
  const members = sizes.reduce((sum, size) => sum + size, 0);
  const kinds = apportion(sizes, Math.min(members, SEATS_MAX)).flatMap((count, i) =>
    Array.from({ length: count }, () => groups[i][0]),
  );
  const { seats, radius } = hemicycle(kinds.length);
  return (
    <svg class="seats" viewBox="0 0 220 118" role="img" aria-label={label}>
      {seats.map(({ x, y }, i) => (
        <Seat kind={kinds[i]} x={document.dir === 'rtl' ? 220 - x : x} y={y} radius={radius} />
      ))}
      <text
        class={`number ${figure.length > 5 ? 'long' : figure.length > 4 ? 'medium' : ''}`}
        x="110"
        y="96"
      >
        {figure}
      </text>
      <text class={caption.length > 16 ? 'long' : ''} x="110" y="113">
        {caption}
      </text>
    </svg>
  );
}

/** Shows how many members have voted. If `mine` is true, one of the seats is the reader's. */
export const Turnout = ({ voted, of, mine }: { voted: number; of: number; mine?: boolean }) => (
  <Seats
    groups={[
      ['taken', voted - Number(mine === true)],
      ['mine', Number(mine === true)],
      ['absent', of - voted],
    ]}
    figure={voted.toLocaleString(locale)}
    caption={t('of {count} voted', { count: of })}
    label={t(
      { one: '{voted} of {count} member voted.', other: '{voted} of {count} members voted.' },
      { voted, count: of },
    )}
  />
);

/** Returns the answers to a yes/no question, each with its number of members and its words. */
function answersTo(tally: Api.Tally): [Kind, number, string][] {
  const { yes, no, abstain } = votesOn(tally);
  const absent = Number(tally.roll.heads) - yes.heads - no.heads - abstain.heads;
  const weighed = (votes: string, { heads, weight }: typeof yes) =>
    heads === weight ? votes : t('{votes} (weight {weight})', { votes, weight });
  return [
    ['yes', yes.heads, weighed(t('{count} yes', { count: yes.heads }), yes)],
    ['abstain', abstain.heads, t('{count} abstained', { count: abstain.heads })],
    ['absent', absent, t('{count} did not vote', { count: absent })],
    ['no', no.heads, weighed(t('{count} no', { count: no.heads }), no)],
  ];
}

/** Shows the votes on a yes/no question. The seats are members, and the figure is their weight. */
export function VoteSeats({ tally }: { tally: Api.Tally }) {
  const { yes, no } = votesOn(tally);
  const answers = answersTo(tally);
  const isAdopted = tally.verdict.outcome === 'passed' && !tally.straw && !tally.unenacted;
  const isWeighted = tally.roll.weight !== tally.roll.heads;
  return (
    <Seats
      groups={answers.map(([kind, count]) => [kind, count])}
      figure={t('{yes}–{no}##votes for and against', { yes: yes.weight, no: no.weight })}
      caption={
        isWeighted
          ? t('by weight')
          : isAdopted
            ? t('Adopted')
            : t('yes to no##under the numbers of votes')
      }
      label={new Intl.ListFormat(locale).format(answers.map(([, , words]) => words))}
    />
  );
}

/** Explains the seats of `VoteSeats`. */
export function VoteKey({ tally }: { tally: Api.Tally }) {
  const [yes, abstain, absent, no] = answersTo(tally);
  const shown = [yes, no, ...[abstain, absent].filter(([, count]) => count > 0)];
  return (
    <ul class="key">
      {shown.map(([kind, , words]) => (
        <li>
          <svg viewBox="0 0 14 14" aria-hidden="true">
            <Seat kind={kind} x={7} y={7} radius={6.6} />
          </svg>
          {words}
        </li>
      ))}
    </ul>
  );
}
