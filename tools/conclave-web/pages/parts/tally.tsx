// The tally of a question: bars with marks for threshold and quorum, and the same numbers as text.
import {
  averageOf,
  conditionsOf,
  neededWords,
  outcomeOf,
  plural,
  quorumOf,
  reasonWords,
  ruleWords,
  withCarried,
} from '../lib/rule.ts';
import { Badge } from './parts.tsx';
import { OptionFigures } from './result.tsx';
import { Bar, type Piece } from './tally_bar.tsx';

function supportBar({ rule, roll, yes, no, abstain, verdict }: any): {
  pieces: Piece[];
  total: number;
  mark: number;
} {
  const share = Number(rule.pass[0]) / Number(rule.pass[1]);
  if (rule.method === 'score') {
    const [sum, most] = verdict.support.map(Number);
    return { pieces: [{ size: sum, tone: 'yes' }], total: most, mark: share * most };
  }
  const [for_, against, abstained] = [yes, no, abstain].map(([, weight]) => Number(weight));
  const total = {
    decisive: for_ + against,
    cast: for_ + against + abstained,
    eligible: Number(roll.weight),
  }[rule.base as 'cast'];
  const pieces = [
    { size: for_, tone: 'yes' },
    ...(rule.base === 'decisive' ? [] : [{ size: abstained, tone: 'abstain' }]),
    { size: against, tone: 'no' },
  ];
  return { pieces, total, mark: share * total };
}

function counts({ rule, yes, no, abstain, scored, ...tally }: any) {
  const abstained = abstain[0] === '0' ? '' : `, ${abstain[0]} abstained`;
  if (rule.method === 'score') {
    const average = averageOf({ scored, ...tally });
    return average === null
      ? `No score yet${abstained}`
      : `Average ${average} of ${rule.max}, from ${plural(scored[0], 'score')}${abstained}`;
  }
  return `${yes[0]} yes, ${no[0]} no${abstained}`;
}

/** Returns which part of the votes delegates carried: " (1 yes, 2 no by delegates)". */
function carriedWords({ carried }: any) {
  const parts = Object.entries({
    yes: 'yes',
    no: 'no',
    abstain: 'abstained',
    scored: 'scored',
  }).filter(([name]) => carried && carried[name][0] !== '0');
  return parts.length > 0
    ? ` (${parts.map(([name, word]) => `${carried[name][0]} ${word}`).join(', ')} by delegates)`
    : '';
}

/** Shows the outcome of a question so far, with its votes, threshold and quorum. */
export function TallyOf({ tally: given, open }: { tally: any; open: boolean }) {
  const tally = given.options ? given : withCarried(given);
  const { rule, verdict, roll } = tally;
  const quorum = quorumOf(tally);
  const byWeight = rule.quorum?.[2] === 'weight';
  const [answered, of] = rule.quorum
    ? verdict.quorum.map(Number)
    : [Number(tally.answers), Number(roll.heads)];
  const outcome = outcomeOf(verdict.outcome);
  const missing = quorum - answered;
  return (
    <div class="tally">
      <p>
        <Badge tone={outcome.tone}>{open ? outcome.soFar : outcome.word}</Badge>
        {(!open || tally.options) && ` ${reasonWords(tally, open)}`}
      </p>
      {tally.options ? (
        <OptionFigures tally={tally} open={open} />
      ) : (
        <div>
          <p class="tally-line">
            <span>
              {counts(tally)}
              {carriedWords(given)}
            </span>
            <span class="quiet">{neededWords(rule)}</span>
          </p>
          <Bar {...supportBar(tally)} />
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
      {rule.experts && (
        <p>
          {verdict.approvals} of {plural(rule.experts.approvals, 'approval')} by experts,{' '}
          {plural(verdict.objections, 'objection')}
        </p>
      )}
      {rule.veto && (
        <p>
          {verdict.veto[0]} of {plural(verdict.veto[1], 'member')} with a veto used it
          {tally.options && ' against the leading option'}
        </p>
      )}
    </div>
  );
}

/** Shows the rule of a question. */
export function RuleOf({ tally }: { tally: any }) {
  const { mode, sections } = tally.rule.rationale;
  const sentences = [
    ruleWords(tally),
    ...conditionsOf(tally.rule),
    tally.none && `Voters who want no option choose “${tally.none}”.`,
    mode !== 'none' &&
      sections.length > 0 &&
      `A reason has the headings “${sections.join('”, “')}”.`,
  ];
  return <p class="quiet small">{sentences.filter(Boolean).join(' ')}</p>;
}
