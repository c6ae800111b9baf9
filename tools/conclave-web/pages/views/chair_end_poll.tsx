// Closes or cancels a poll, and explains the effects of both.
import type * as Api from 'conclave-client/answers.ts';
import { useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import { pathOf } from '../lib/api.ts';
import { t, tx } from '../lib/language.tsx';
import { isOpening, isSecondRound } from '../lib/phase.ts';
import { Time } from '../lib/time.tsx';
import { outcomeTone } from '../lib/tone.ts';
import { Act } from '../parts/act.tsx';
import { ChairsOnly } from '../parts/chairs_only.tsx';
import { Ended } from '../parts/decided.tsx';
import { Input } from '../parts/input.tsx';
import { Badge, Heading, Loaded, Section } from '../parts/parts.tsx';
import { Quoting } from '../parts/quoting.tsx';

type Props = { poll: Api.Poll };

const Forecast = ({ poll }: Props) => (
  <>
    <p>{t('If it closed now:')}</p>
    <ul class="list">
      {poll.questions.map((question) => (
        <li>
          <p class="row spread">
            <bdi>{question.title}</bdi>
            <Badge tone={outcomeTone(question.verdict.outcome)}>{question.words?.outcome}</Badge>
          </p>
          <p class="quiet small">
            <Quoting text={question.words?.reason} />
          </p>
        </li>
      ))}
    </ul>
  </>
);

/** Returns why a hidden poll should not be closed now, or ''. */
function obstacleOf(poll: Api.Poll) {
  if (poll.hidden?.mode === 'secret' && poll.voted !== poll.roll.heads)
    return t('A secret vote can close early only when everybody has voted.');
  return poll.hidden?.phase === 'preparing'
    ? t('Nobody can vote until the trustees are ready, so there is nothing to count.')
    : '';
}

function Closing({ poll }: Props) {
  const missing = Number(poll.roll.heads) - Number(poll.voted);
  const obstacle = obstacleOf(poll);
  const hasSecond = Boolean(poll.hidden?.second_for_ms) && !isSecondRound(poll);
  return (
    <Section title={t('Close it now')}>
      <p>
        {t('{count} of {of} voted', { count: Number(poll.voted), of: Number(poll.roll.heads) })}
        {' · '}
        {tx('Closes {time}', { time: <Time at={poll.closes_at} /> })}
      </p>
      {poll.hidden ? (
        <p>{obstacle || t('Nobody knows the result before the close.')}</p>
      ) : (
        <Forecast poll={poll} />
      )}
      {!obstacle && (
        <Act
          label={t('Close the vote now')}
          danger
          command={() => ({ kind: 'poll.close', body: { id: poll.id } })}
        >
          <p>
            <strong>
              {isSecondRound(poll)
                ? t('Voters can then no longer change their first answer.')
                : missing > 0
                  ? t(
                      {
                        one: '{count} member who has not voted can no longer do so.',
                        other: '{count} members who have not voted can no longer do so.',
                      },
                      { count: missing },
                    )
                  : t('Everybody has voted.')}
            </strong>{' '}
            {hasSecond
              ? t('The answers become public, and the second round begins.')
              : t('The result is final, and the record shows that you closed it early.')}
          </p>
        </Act>
      )}
    </Section>
  );
}

function Cancelling({ poll }: Props) {
  const [reason, setReason] = useState('');
  const isProposal = poll.questions.some((question) => question.proposal);
  return (
    <Section title={t('Cancel it')}>
      <p>{t('Then nothing is decided, and no vote counts.')}</p>
      <Input
        as="textarea"
        label={t('Reason')}
        help={t('It stands on the record, with your name.')}
        value={reason}
        change={setReason}
      />
      <Act
        key={reason}
        label={t('Cancel the vote')}
        danger
        command={() => {
          if (!reason.trim()) throw new Error(t('Enter the reason first.'));
          return { kind: 'poll.cancel', body: { id: poll.id, reason: reason.trim() } };
        }}
      >
        <p>
          <strong>{t('The vote ends without a decision, and cannot be opened again.')}</strong>{' '}
          {isProposal
            ? t('Its proposal stays undecided until it is put to another vote.')
            : t('You can open a new one.')}
        </p>
      </Act>
    </Section>
  );
}

export function EndPoll({ id }: { id: string }) {
  const answer = useAnswer('polls/{id}', { id }, (event) => event.poll === id);
  return (
    <>
      <Heading title={t('Close or cancel')}>
        {answer.value && <bdi>{answer.value.title}</bdi>}
      </Heading>
      <p>
        <a href={`/${pathOf('polls', id)}`}>{t('See the vote')}</a>
      </p>
      <ChairsOnly powers={['polls']}>
        <Loaded from={answer}>
          {(poll) =>
            poll.state === 'open' && poll.straw === false ? (
              <p class="note">{t('Nobody can end the vote on a proposal by hand.')}</p>
            ) : isOpening(poll) ? (
              <p class="note good" role="status">
                {t('The vote has closed, and is being counted.')}
              </p>
            ) : poll.state === 'open' ? (
              <div class="narrow stack wide" key={poll.hidden?.round}>
                <Closing poll={poll} />
                {!isSecondRound(poll) && <Cancelling poll={poll} />}
              </div>
            ) : (
              <p class="note good" role="status">
                <Ended poll={poll} />
              </p>
            )
          }
        </Loaded>
      </ChairsOnly>
    </>
  );
}
