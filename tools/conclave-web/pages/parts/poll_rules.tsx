// The rules of a poll as sentences, which voters can read before they vote.
import type * as Api from '../lib/answers.d.ts';
import { t, tx } from '../lib/language.tsx';
import { Listed } from './listed.tsx';

/** Shows the listed order of the options if it breaks ties, because ballots show another order. */
const TieOrder = ({ question: { rule, options } }: { question: Api.Tally }) =>
  options &&
  rule.tie === 'listed' && (
    <li>
      {tx('For ties, the options are listed in this order: {options}.', {
        options: <Listed items={options.map(({ title }) => title)} />,
      })}
    </li>
  );

export const RuleOf = ({ question }: { question: Api.Tally }) => (
  <ul class="rule">
    {question.words?.rule.map((sentence) => (
      <li>{sentence}</li>
    ))}
    <TieOrder question={question} />
  </ul>
);

export function PollRules({ poll: { questions, state } }: { poll: Api.Poll }) {
  const [first] = questions;
  const isShared = questions.every(
    ({ words, rule }) => rule.tie !== 'listed' && words?.rule.join() === first.words?.rule.join(),
  );
  return (
    <section class="stack tight">
      <h2>{state === 'open' ? t('How this is decided') : t('How this was decided')}</h2>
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
      {state === 'open' && questions.every(({ rule }) => rule.revote !== 'final') && (
        <ul class="rule">
          <li>{t('Voters can change their answers until the vote closes.')}</li>
        </ul>
      )}
    </section>
  );
}
