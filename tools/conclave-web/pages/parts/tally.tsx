// The tally of a question: bars with marks for threshold and quorum, and the same numbers as text.
import type * as Api from '../lib/answers.d.ts';
import { plural } from '../lib/numbers.ts';
import { hasOptions } from '../lib/options.ts';
import { baseOf, passingShare, quorumOf, votesOn } from '../lib/tally.ts';
import { outcomeTone } from '../lib/tone.ts';
import { Badge } from './parts.tsx';
import { OptionFigures } from './result.tsx';
import { Bar } from './tally_bar.tsx';

/** Shows the support for a question without options, with a mark at the threshold. */
function Support({ tally }: { tally: Api.Tally }) {
  const { rule, verdict } = tally;
  const share = passingShare(rule);
  if (rule.method === 'score') {
    const [sum, most] = verdict.support.map(Number);
    return <Bar pieces={[{ size: sum, tone: 'yes' }]} total={most} mark={share * most} />;
  }
  const { yes, no, abstain } = votesOn(tally);
  const pieces = [
    { size: yes.weight, tone: 'yes' },
    ...(rule.base === 'decisive' ? [] : [{ size: abstain.weight, tone: 'abstain' }]),
    { size: no.weight, tone: 'no' },
  ];
  const total = baseOf(tally);
  return <Bar pieces={pieces} total={total} mark={share * total} />;
}

/** Returns the label of the bar: "4 yes, 2 no, 1 abstained". */
function counts(tally: Api.Tally) {
  const { yes, no, abstain, scored, scoreSum } = votesOn(tally);
  const abstained = abstain.heads === 0 ? '' : `, ${abstain.heads} abstained`;
  if (tally.rule.method !== 'score') return `${yes.heads} yes, ${no.heads} no${abstained}`;
  if (scored.weight === 0) return `No score yet${abstained}`;
  const average = Math.round((scoreSum / scored.weight) * 100) / 100;
  const scores = plural(scored.heads, 'score');
  return `Average ${average} of ${tally.rule.max}, from ${scores}${abstained}`;
}

/** Returns which part of the votes delegates carried: " (1 yes, 2 no by delegates)". */
function carriedCounts({ carried }: Api.Tally) {
  if (!carried) return '';
  const { yes, no, abstain: abstained, scored } = carried;
  const parts = Object.entries({ yes, no, abstained, scored })
    .filter(([, [heads]]) => heads !== '0')
    .map(([word, [heads]]) => `${heads} ${word}`);
  return parts.length > 0 ? ` (${parts.join(', ')} by delegates)` : '';
}

/** Shows the outcome of a question so far, with its votes, threshold and quorum. */
export function TallyOf({ tally, open }: { tally: Api.Tally; open: boolean }) {
  const { rule, verdict, roll, words } = tally;
  const quorum = quorumOf(tally);
  const byWeight = rule.quorum?.[2] === 'weight';
  const [answered, of] = rule.quorum
    ? verdict.quorum.map(Number)
    : [Number(tally.answers), Number(roll.heads)];

  const missing = quorum - answered;
  return (
    <div class="tally">
      <p>
        <Badge tone={outcomeTone(verdict.outcome)}>{words?.outcome}</Badge>
        {(!open || tally.options) && ` ${words?.reason}`}
      </p>
      {hasOptions(tally) ? (
        <OptionFigures tally={tally} open={open} />
      ) : (
        <div>
          <p class="tally-line">
            <span>
              {counts(tally)}
              {carriedCounts(tally)}
            </span>
            <span class="quiet">{words?.needed}</span>
          </p>
          <Support tally={tally} />
        </div>
      )}
      <div>
        <p class="tally-line">
          <span>
            {answered} of {of} answered{byWeight ? ' by weight' : ''}
          </span>
          {quorum > 0 && (
            <span class="quiet">
              {open && missing > 0 ? `${missing} more needed` : `${quorum} needed`}
            </span>
          )}
        </p>
        <Bar pieces={[{ size: answered, tone: 'turnout' }]} total={of} mark={quorum || undefined} />
      </div>
      {words?.experts && <p>{words?.experts}</p>}
      {words?.vetoes && <p>{words?.vetoes}</p>}
    </div>
  );
}

/** Shows the rule of a question. */
export const RuleOf = ({ tally }: { tally: Api.Tally }) => (
  <p class="quiet small">{tally.words?.rule.join(' ')}</p>
);
