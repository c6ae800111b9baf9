// The rules of a poll as sentences, which voters can read before they vote.
import type * as Api from 'conclave-client/answers.ts';
import { t, tx } from '../lib/language.tsx';
import { isVoting } from '../lib/phase.ts';
import { Trustees } from './hidden_lazy.tsx';
import { Listed } from './listed.tsx';
import { Fact, Facts } from './parts.tsx';

/** Shows the listed order of the options if it breaks ties, because ballots show another order. */
const TieOrder = ({ question: { rule, options } }: { question: Api.Tally }) =>
  options &&
  rule.tie === 'listed' && (
    <span class="rule">
      {tx('For ties, the options are listed in this order: {options}.', {
        options: <Listed items={options.map(({ title }) => title)} />,
      })}
    </span>
  );

/** Shows the first sentence of a rule, which says how to count, and the others below it. */
export function RuleOf({ question }: { question: Api.Tally }) {
  const [first, ...others] = question.words?.rule ?? [];
  return (
    <Facts>
      <Fact icon="pie" title={first}>
        {others.join(' ')} <TieOrder question={question} />
      </Fact>
    </Facts>
  );
}

export function PollRules({ poll }: { poll: Api.Poll }) {
  const { questions, state } = poll;
  const [first] = questions;
  const isShared = questions.every(
    ({ words, rule }) => rule.tie !== 'listed' && words?.rule.join() === first.words?.rule.join(),
  );
  return (
    <section class="stack tight">
      <h2>
        {first.straw
          ? t('How is this vote counted?')
          : state === 'open'
            ? t('How this is decided')
            : t('How this was decided')}
      </h2>
      {isShared || questions.length === 1 ? (
        <RuleOf question={first} />
      ) : (
        questions.map((question) => (
          <details key={question.question}>
            <summary>
              <bdi>{question.title}</bdi>
            </summary>
            <RuleOf question={question} />
          </details>
        ))
      )}
      {isVoting(poll) && questions.every(({ rule }) => rule.revote !== 'final') && (
        <Facts>
          <Fact icon="pencil" title={t('Voters can change their answers until the vote closes.')} />
        </Facts>
      )}
      {poll.hidden && <Trustees poll={poll} />}
    </section>
  );
}
