// The decisions of a report, each with a bar of its votes, and marks for threshold and quorum.
import type * as Api from 'conclave-client/answers.ts';
import { useLoaded } from '../lib/answer.ts';
import { get, pathOf } from '../lib/api.ts';
import { t } from '../lib/language.tsx';
import { baseOf, passingShare, quorumOf, votesOn } from '../lib/tally.ts';
import { dateOf } from '../lib/time.tsx';
import { outcomeTone } from '../lib/tone.ts';
import { Bar, type Part } from '../parts/chart.tsx';
import { Badge, Empty, Section } from '../parts/parts.tsx';

const SHOWN_MAX = 10;

/**
 * Returns the least support that passes a question: the rule's share of `base`, as a whole number.
 */
function neededOf({ rule }: Api.Tally, base: number) {
  const exact = base * passingShare(rule);
  return rule.pass?.[2] === '>' ? Math.floor(exact + 1e-9) + 1 : Math.ceil(exact - 1e-9);
}

/**
 * Shows the votes of a yes/no question in a bar, whose length is the whole roll. The threshold is
 * marked, and also the quorum if all votes have equal weight.
 */
function Votes({ tally }: { tally: Api.Tally }) {
  const { rule, roll } = tally;
  const { yes, no, abstain } = votesOn(tally);
  const total = Number(roll.weight);
  const needed = neededOf(tally, baseOf(tally));
  const equal = roll.heads === roll.weight;
  const marks = rule.pass ? [{ at: needed, name: t('{count} yes needed', { count: needed }) }] : [];
  if (rule.quorum && equal) {
    const quorum = quorumOf(tally);
    marks.push({ at: quorum, name: t('quorum: {count}', { count: quorum }) });
  }
  const parts: Part[] = [
    { name: t('yes'), value: yes.weight, tone: 'good' },
    { name: t('no'), value: no.weight, tone: 'bad' },
  ];
  if (abstain.weight > 0)
    parts.push({ name: t('abstained'), value: abstain.weight, tone: 'quiet' });
  return (
    <Bar
      label={t('Votes##that members cast')}
      total={total}
      rest={equal ? t('not voted') : t('weight that did not vote')}
      marks={marks}
      parts={parts}
    />
  );
}

/** Says who could vote, under which constitution, and what the decision does. */
function Binding({ decision }: { decision: Api.ReportDecision }) {
  const { voters = [], effects = [], constitution, straw, force } = decision;
  const sentences = [
    straw && t('A straw poll, which binds nobody.'),
    voters.length > 1 && t('Could vote: {voters}.', { voters: voters.join('; ') }),
    constitution && t('Under version {number} of the constitution.', { number: constitution }),
    force && t('In force: {state}.', { state: force }),
    effects.length > 0 && t('What it does: {effects}.', { effects: effects.join('; ') }),
  ].filter(Boolean);
  return sentences.length > 0 ? <p class="small">{sentences.join(' ')}</p> : null;
}

function Decisions({ title: heading, decided }: { title: string; decided: Api.ReportDecision[] }) {
  const shown = decided.slice(-SHOWN_MAX).reverse();
  const ids = shown.map(({ id }) => id);
  const decisions = useLoaded(
    ids.length === 0 ? null : `decisions of report ${ids.join(' ')}`,
    () =>
      Promise.all(
        ids
          .map((id) => id.split('/'))
          .map(([poll, question]) => get('decisions/{poll}/{question}', { poll, question })),
      ),
  );
  return (
    <Section title={heading}>
      {decided.length === 0 && <Empty>{t('No vote ended in this time.')}</Empty>}
      <ul class="list">
        {shown.map((decision, i) => {
          const { id, title, outcome, arithmetic, closed, imported } = decision;
          const { tally, words } = decisions.value?.[i] ?? {};
          return (
            <li class="stack tight">
              <div class="row spread">
                <a href={`/${pathOf('decisions', ...id.split('/'))}`}>
                  <bdi>{title}</bdi>
                </a>
                <span class="row">
                  {words && <Badge tone={outcomeTone(outcome)}>{words.outcome}</Badge>}
                  <span class="small">{dateOf(closed)}</span>
                </span>
              </div>
              {tally?.method === 'yesno' &&
                !imported &&
                outcome !== 'cancelled' &&
                !tally.uncounted && <Votes tally={tally} />}
              <p class="small">
                {imported ? t('Decided elsewhere, and imported') : arithmetic.join('; ')}
              </p>
              <Binding decision={decision} />
            </li>
          );
        })}
      </ul>
      {decided.length > SHOWN_MAX && (
        <p class="soft">
          {t('and {count} more, in the CSV file', { count: decided.length - SHOWN_MAX })}
        </p>
      )}
    </Section>
  );
}

export function Decided({ decided }: { decided: Api.ReportDecision[] }) {
  const main = decided.filter(({ procedure }) => !procedure);
  const motions = decided.filter(({ procedure }) => procedure);
  return (
    <>
      {(main.length > 0 || motions.length === 0) && (
        <Decisions title={t('Decided')} decided={main} />
      )}
      {motions.length > 0 && (
        <Decisions title={t('Amendments and motions on procedure')} decided={motions} />
      )}
    </>
  );
}
