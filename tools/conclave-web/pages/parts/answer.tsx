// The answers of a ballot, as voters read them before signing and everybody reads them afterwards.
import type * as Api from 'conclave-client/answers.ts';
import type { ComponentChildren } from 'preact';
import { plainWords, type Given, type GivenValue } from '../lib/entries.ts';
import { locale, t, tx } from '../lib/language.tsx';
import { approvedIn, rankingIn, reviewsIn, scoresIn, vetoedIn } from '../lib/option_entries.ts';
import { hasOptions, titleOf, type OptionTally } from '../lib/options.ts';
import { answerTone } from '../lib/tone.ts';
import { noneWords } from '../lib/words.ts';
import { Listed } from './listed.tsx';
import { Badge } from './parts.tsx';

export const Titles = ({ question, ids }: { question: OptionTally; ids: string[] }) => (
  <Listed items={ids.map((id) => titleOf(question, id))} />
);

function Options({ question, a }: { question: OptionTally; a: GivenValue }) {
  if (question.method === 'score')
    return (
      <ul class="ranked">
        {question.options.map(({ id }) => (
          <li>
            {tx('{option}: {score}', {
              option: titleOf(question, id),
              score: Number(scoresIn(a)[id]),
            })}
          </li>
        ))}
      </ul>
    );
  if (question.method === 'approval') {
    const ids = approvedIn(a);
    return (
      <b>
        {ids.length > 0 ? (
          <Titles question={question} ids={ids} />
        ) : (
          <bdi>{noneWords(question.none)}</bdi>
        )}
      </b>
    );
  }
  return (
    <ol class="ranked" role="list">
      {rankingIn(a).map((ids, i) => {
        const options = <Titles question={question} ids={ids} />;
        return (
          <li>
            <span class="place">{(i + 1).toLocaleString(locale)}</span>{' '}
            <span>{ids.length > 1 ? tx('{options}, equally', { options }) : options}</span>
          </li>
        );
      })}
    </ol>
  );
}

/** Returns the vetoes and the reviews of an answer. */
function gatesOf(question: Api.Tally | undefined, { veto, review }: Omit<Given, 'q'>) {
  if (!question || !hasOptions(question))
    return [
      veto && t('With a veto'),
      review === 'approve' && t('Approves as an expert'),
      review === 'object' && t('Objects as an expert'),
    ];
  const reviews = reviewsIn(review);
  const reviewed = (verdict: string) =>
    Object.keys(reviews).filter((id) => reviews[id] === verdict);
  const [vetoed, approved, objected] = [
    vetoedIn(veto),
    reviewed('approve'),
    reviewed('object'),
  ].map((ids) => ids.length > 0 && { options: <Titles question={question} ids={ids} /> });
  return [
    vetoed && tx('With a veto against {options}', vetoed),
    approved && tx('Approves {options} as an expert', approved),
    objected && tx('Objects to {options} as an expert', objected),
  ];
}

/** Shows an answer without its reason. */
export function AnswerOf({ question, answer }: { question?: Api.Tally; answer: Omit<Given, 'q'> }) {
  const { a } = answer;
  return (
    <div class="answer">
      {a !== undefined &&
        a !== null &&
        (question && hasOptions(question) && a !== 'abstain' ? (
          <Options question={question} a={a} />
        ) : (
          <Badge tone={answerTone(a)}>{plainWords(question, a)}</Badge>
        ))}
      {gatesOf(question, answer).map((gate) => gate && <span class="small">{gate}</span>)}
    </div>
  );
}

export const Reason = ({ text }: { text?: string | null }) =>
  text && (
    <div class="reason" dir="auto">
      {text}
    </div>
  );

/** Lists the answers of a ballot. `below` returns what stands below the answer to a question. */
export const Answers = ({
  poll,
  answers,
  below,
}: {
  poll: Api.Poll;
  answers: Given[];
  below?: (question: Api.Tally) => ComponentChildren;
}) => (
  <ul class="answers">
    {poll.questions.map((question) => {
      const answer = answers.find(({ q }) => q === question.question);
      return (
        <li>
          {(poll.questions.length > 1 || question.title !== poll.title) && (
            <p>
              <bdi>{question.title}</bdi>
            </p>
          )}
          {answer ? (
            <AnswerOf question={question} answer={answer} />
          ) : (
            <p class="soft">{t('Not answered')}</p>
          )}
          <Reason text={answer?.why} />
          {below?.(question)}
        </li>
      );
    })}
  </ul>
);
