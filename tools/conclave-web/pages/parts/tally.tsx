// The tally of a question: bars with marks for threshold and quorum, and the same numbers as text.
import type * as Api from '../lib/answers.d.ts';
import { hasOptions } from '../lib/options.ts';
import { baseOf, passingShare, quorumOf, votesOn } from '../lib/tally.ts';
import { outcomeTone } from '../lib/tone.ts';
import { capital, counted, say } from '../lib/words.ts';
import { Badge } from './parts.tsx';
import { OptionFigures } from './result.tsx';
import { Bar } from './tally_bar.tsx';

const ANSWERS = ['yes', 'no', 'abstain', 'scored'] as const;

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

const votesWords = (votes: [answer: string, number: string | number][]) =>
  votes.map(([answer, number]) => say(`count.votes.${answer}`, { number })).join(say('text.comma'));

/** Returns "average 6.5 of 10, from 4 scores". */
function scoreWords(tally: Api.Tally) {
  const { scored, scoreSum } = votesOn(tally);
  if (scored.weight === 0) return say('count.no_score');
  const average = Math.round((scoreSum / scored.weight) * 100) / 100;
  const text = say('count.average', { average, max: Number(tally.rule.max) });
  return counted('count.from_scores', scored.heads, { text }) ?? '';
}

/** Returns the label of the bar: "4 yes, 2 no, 1 abstained (1 yes by delegates)". */
function counts(tally: Api.Tally) {
  const { yes, no, abstain } = votesOn(tally);
  const parts = [
    tally.rule.method === 'score'
      ? capital(scoreWords(tally))
      : votesWords([
          ['yes', yes.heads],
          ['no', no.heads],
        ]),
    ...(abstain.heads > 0 ? [votesWords([['abstain', abstain.heads]])] : []),
  ];
  const text = parts.join(say('text.comma'));
  const carried = ANSWERS.map((answer): [string, string] => [
    answer,
    tally.carried?.[answer][0] ?? '0',
  ]).filter(([, heads]) => heads !== '0');
  if (carried.length === 0) return text;
  return say('text.note', {
    text,
    note: say('count.by_delegates', { votes: votesWords(carried) }),
  });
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
  const reason = !open || tally.options ? words?.reason : '';
  return (
    <div class="tally">
      <p>
        <Badge tone={outcomeTone(verdict.outcome)}>{words?.outcome}</Badge>
        {reason && ` ${reason}`}
      </p>
      {hasOptions(tally) ? (
        <OptionFigures tally={tally} open={open} />
      ) : (
        <div>
          <p class="tally-line">
            <span>{counts(tally)}</span>
            <span class="quiet">{words?.needed}</span>
          </p>
          <Support tally={tally} />
        </div>
      )}
      <div>
        <p class="tally-line">
          <span>
            {say(byWeight ? 'count.answered_weight' : 'count.answered', { have: answered, of })}
          </span>
          {quorum > 0 && (
            <span class="quiet">
              {open && missing > 0
                ? say('count.more_needed', { needed: missing })
                : say('count.needed', { needed: quorum })}
            </span>
          )}
        </p>
        <Bar pieces={[{ size: answered, tone: 'turnout' }]} total={of} mark={quorum || undefined} />
      </div>
      {[words?.experts, words?.vetoes].map((text) => text && text !== reason && <p>{text}</p>)}
    </div>
  );
}

/** Shows the rule of a question. */
export const RuleOf = ({ tally }: { tally: Api.Tally }) => (
  <p class="quiet small">{tally.words?.rule.join(' ')}</p>
);
