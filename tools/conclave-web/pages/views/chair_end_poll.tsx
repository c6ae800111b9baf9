// Closes or cancels a poll, and explains the effects of both.
import { useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { pathOf } from '../lib/api.ts';
import { t, tx } from '../lib/language.tsx';
import { Time } from '../lib/time.tsx';
import { outcomeTone } from '../lib/tone.ts';
import { Act } from '../parts/act.tsx';
import { ChairsOnly } from '../parts/chairs_only.tsx';
import { Ended } from '../parts/decided.tsx';
import { Input } from '../parts/input.tsx';
import { Badge, Heading, Loaded, Section } from '../parts/parts.tsx';
import { Quoting } from '../parts/quoting.tsx';

function Ending({ poll }: { poll: Api.Poll }) {
  const [reason, setReason] = useState('');
  const missing = Number(poll.roll.heads) - Number(poll.voted);
  const isProposal = poll.questions.some((question) => question.proposal);
  return (
    <div class="narrow stack wide">
      <Section title={t('Close it now')}>
        <p>
          {t('{count} of {of} voted', { count: Number(poll.voted), of: Number(poll.roll.heads) })}
          {' · '}
          {tx('Closes {time}', { time: <Time at={poll.closes_at} /> })}
        </p>
        <p>{t('If it closed now:')}</p>
        <ul class="list">
          {poll.questions.map((question) => (
            <li>
              <p class="row spread">
                <bdi>{question.title}</bdi>
                <Badge tone={outcomeTone(question.verdict.outcome)}>
                  {question.words?.outcome}
                </Badge>
              </p>
              <p class="quiet small">
                <Quoting text={question.words?.reason} />
              </p>
            </li>
          ))}
        </ul>
        <Act
          label={t('Close the vote now')}
          danger
          command={() => ({ kind: 'poll.close', body: { id: poll.id } })}
        >
          <p>
            <strong>
              {missing > 0
                ? t(
                    {
                      one: '{count} member who has not voted can no longer do so.',
                      other: '{count} members who have not voted can no longer do so.',
                    },
                    { count: missing },
                  )
                : t('Everybody has voted.')}
            </strong>{' '}
            {t('The result is final, and the record shows that you closed it early.')}
          </p>
        </Act>
      </Section>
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
    </div>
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
              <p class="note">{t('Nobody can end the vote of a track by hand.')}</p>
            ) : poll.state === 'open' ? (
              <Ending poll={poll} />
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
