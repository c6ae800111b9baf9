// The decisions of a report, each with a bar of its votes, and marks for threshold and quorum.
import { useLoaded } from '../lib/answer.ts';
import { get, pathOf } from '../lib/api.ts';
import { withCarried } from '../lib/rule.ts';
import { dateOf } from '../lib/time.tsx';
import { Bar } from '../parts/chart.tsx';
import { Badge, Empty, Section } from '../parts/parts.tsx';

const SHOWN_MOST = 10;
const OUTCOMES: Record<string, [string, '' | 'good' | 'bad' | 'warn']> = {
  passed: ['Passed', 'good'],
  failed: ['Failed', 'bad'],
  no_quorum: ['No quorum', 'warn'],
  rejected_by_veto: ['Vetoed', 'bad'],
  to_revision: ['Returned', 'warn'],
  experts_missing: ['Experts missing', 'warn'],
  tied: ['Tied', 'warn'],
  cancelled: ['Cancelled', ''],
};

/** Returns the smallest support with which a question passes, if the rule's fraction is taken of `base`. */
function neededOf({ rule }: any, base: number) {
  const [over, under, relation] = rule.pass;
  const exact = (base * Number(over)) / Number(under);
  return relation === '>' ? Math.floor(exact + 1e-9) + 1 : Math.ceil(exact - 1e-9);
}

/** Shows the votes of a yes/no question in a bar, whose length is the whole roll. The threshold is marked, and also the quorum if all votes have equal weight. */
function Votes({ tally: given }: { tally: any }) {
  const tally = withCarried(given);
  const { rule, roll } = tally;
  const [yes, no, abstain] = [tally.yes, tally.no, tally.abstain].map(([, weight]) =>
    Number(weight),
  );
  const total = Number(roll.weight);
  const base = { decisive: yes + no, cast: yes + no + abstain, eligible: total }[
    rule.base as 'cast'
  ];
  const equal = roll.heads === roll.weight;
  const marks = [{ at: neededOf(tally, base), name: `${neededOf(tally, base)} yes needed` }];
  if (rule.quorum && equal) {
    const quorum = Math.ceil((Number(rule.quorum[0]) / Number(rule.quorum[1])) * total - 1e-9);
    marks.push({ at: quorum, name: `quorum: ${quorum}` });
  }
  return (
    <Bar
      label="Votes"
      total={total}
      rest={equal ? 'not voted' : 'weight that did not vote'}
      marks={marks}
      parts={[
        { name: 'yes', value: yes, tone: 'good' },
        { name: 'no', value: no, tone: 'bad' },
        ...(abstain > 0 ? [{ name: 'abstained', value: abstain, tone: 'quiet' }] : []),
      ]}
    />
  );
}

export function Decided({ decided }: { decided: any[] }) {
  const shown = decided.slice(-SHOWN_MOST).reverse();
  const ids = shown.map(({ id }) => id);
  const tallies = useLoaded(ids.length === 0 ? null : `tallies ${ids.join(' ')}`, async () =>
    Object.fromEntries(
      await Promise.all(
        ids.map(async (id) => {
          const [poll, question] = id.split('/');
          return [id, (await get(pathOf('decisions', poll, question))).tally];
        }),
      ),
    ),
  );
  return (
    <Section title="Decided">
      {decided.length === 0 && <Empty>No vote ended in this time.</Empty>}
      <ul class="list">
        {shown.map(({ id, title, outcome, arithmetic, closed, imported }) => {
          const [word, tone] = OUTCOMES[outcome] ?? [outcome, ''];
          const tally = tallies.value?.[id];
          return (
            <li class="stack">
              <div class="row spread">
                <a href={`/${pathOf('decisions', ...id.split('/'))}`}>{title}</a>
                <span class="row">
                  <Badge tone={tone}>{word}</Badge>
                  <span class="quiet small">{dateOf(closed)}</span>
                </span>
              </div>
              {tally?.method === 'yesno' && !imported && outcome !== 'cancelled' && (
                <Votes tally={tally} />
              )}
              <p class="quiet small">
                {imported ? 'From minutes of an earlier time' : arithmetic.join('; ')}
              </p>
            </li>
          );
        })}
      </ul>
      {decided.length > SHOWN_MOST && (
        <p class="quiet">and {decided.length - SHOWN_MOST} more, in the CSV file below</p>
      )}
    </Section>
  );
}
