// The tally of a question: bars with marks for threshold and quorum, and the same numbers as text.
import type * as Api from 'conclave-client/answers.ts';
import { locale, t } from '../lib/language.tsx';
import { hasOptions } from '../lib/options.ts';
import { averageOf, baseOf, passingShare, quorumOf, votesOn } from '../lib/tally.ts';
import { tallyTone } from '../lib/tone.ts';
import { Badge } from './parts.tsx';
import { Quoting } from './quoting.tsx';
import { OptionFigures } from './result.tsx';
import { Bar, type Piece } from './tally_bar.tsx';

/** Shows the support for a question without options, with a mark at the threshold. */
function Support({ tally }: { tally: Api.Tally }) {
  const { rule, verdict } = tally;
  const markAt = (total: number) => (rule.pass ? passingShare(rule) * total : undefined);
  if (rule.method === 'score') {
    const [sum, most] = verdict.support.map(Number);
    return <Bar pieces={[{ size: sum, tone: 'yes' }]} total={most} mark={markAt(most)} />;
  }
  const { yes, no, abstain } = votesOn(tally);
  const pieces: Piece[] = [
    { size: yes.weight, tone: 'yes' },
    { size: rule.base === 'decisive' ? 0 : abstain.weight, tone: 'abstain' },
    { size: no.weight, tone: 'no' },
  ];
  const total = baseOf(tally);
  return <Bar pieces={pieces} total={total} mark={markAt(total)} />;
}

/** Returns the label of the bar: "4 yes, 2 no, 1 abstained". */
function counts(tally: Api.Tally) {
  const { yes, no, abstain, scored } = votesOn(tally);
  const average = averageOf(tally);
  const parts =
    tally.rule.method !== 'score'
      ? [t('{count} yes', { count: yes.weight }), t('{count} no', { count: no.weight })]
      : average === null
        ? [t('No score')]
        : [
            t(
              {
                one: 'Average {average} of {max}, from {count} score',
                other: 'Average {average} of {max}, from {count} scores',
              },
              { average, max: Number(tally.rule.max), count: scored.heads },
            ),
          ];
  if (abstain.heads > 0) parts.push(t('{count} abstained', { count: abstain.weight }));
  const votes = new Intl.ListFormat(locale, { type: 'unit', style: 'short' }).format(parts);
  return tally.roll.heads === tally.roll.weight ? votes : t('By weight: {votes}', { votes });
}

/** Says how each condition of the question stands. */
function Conditions({ tally: { conditions, words } }: { tally: Api.Tally }) {
  return conditions?.map(({ met }, index) => (
    <p class="small">
      {met !== undefined && (
        <Badge tone={met ? 'good' : 'warn'}>{met ? t('Met') : t('Not met')}</Badge>
      )}{' '}
      {words?.conditions?.[index]}
    </p>
  ));
}

/** Says how many answered a question, and how many must. */
function Answered({ tally }: { tally: Api.Tally }) {
  const { rule, verdict, roll, words } = tally;
  const needed = quorumOf(tally);
  const [count, of] = rule.quorum
    ? verdict.quorum.map(Number)
    : [Number(tally.answers), Number(roll.heads)];
  return (
    <p class="small">
      {words?.electorate}{' '}
      {rule.quorum?.[2] === 'weight'
        ? t('A weight of {count} out of {of} answered.', { count, of })
        : !words?.electorate && t('{count} of {of} answered.', { count, of })}{' '}
      {needed > 0 && t('The quorum is {needed}.', { needed })}
    </p>
  );
}

/**
 * Shows the count of a question. `hasOutcome` is false if the page states the outcome elsewhere.
 */
export function TallyOf({
  tally,
  open,
  hasOutcome = true,
}: {
  tally: Api.Tally;
  open: boolean;
  hasOutcome?: boolean;
}) {
  const { verdict, words } = tally;
  // The votes of an stv count are transferred only when the poll closes.
  const isUncounted = open && tally.method === 'stv' && verdict.outcome === 'passed';
  const reason = !open || tally.options ? words?.reason : '';
  return (
    <div class="stack tight">
      {hasOutcome && !(open && tally.answers === '0') && (
        <p>
          {!isUncounted && <Badge tone={tallyTone(tally)}>{words?.outcome}</Badge>}{' '}
          <Quoting text={reason} />
        </p>
      )}
      {tally.uncounted ? (
        <p class="soft">{t('No answers were counted.')}</p>
      ) : hasOptions(tally) ? (
        <OptionFigures tally={tally} open={open} />
      ) : (
        <div>
          <p class="tally-line">
            <span>{counts(tally)}</span>
            <span class="soft">{words?.needed}</span>
          </p>
          <Support tally={tally} />
        </div>
      )}
      <Conditions tally={tally} />
      {!tally.uncounted && <Answered tally={tally} />}
      {[words?.experts, words?.vetoes].map(
        (text) =>
          text &&
          text !== reason && (
            <p>
              <Quoting text={text} />
            </p>
          ),
      )}
    </div>
  );
}
