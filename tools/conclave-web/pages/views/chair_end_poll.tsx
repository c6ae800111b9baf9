// Closes or cancels a poll, and explains the effects of both.
import { useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { pathOf } from '../lib/api.ts';
import { Time } from '../lib/time.tsx';
import { outcomeTone } from '../lib/tone.ts';
import { votedWords } from '../lib/words.ts';
import { Act } from '../parts/act.tsx';
import { ChairsOnly } from '../parts/chairs_only.tsx';
import { Input } from '../parts/input.tsx';
import { Badge, Loaded, Section } from '../parts/parts.tsx';

function Ending({ poll }: { poll: Api.Poll }) {
  const [reason, setReason] = useState('');
  const missing = Number(poll.roll.heads) - Number(poll.voted);
  const absent = missing === 1 ? 'One member who has' : `${missing} members who have`;
  const isProposal = poll.questions.some((question) => question.proposal);
  return (
    <div class="narrow stack wide">
      <Section title="Close it now">
        <p>
          {votedWords(poll)}. The poll closes by itself <Time at={poll.closes_at} />.
        </p>
        <p>If it closed now:</p>
        <ul class="list">
          {poll.questions.map((question) => (
            <li>
              <p class="row spread">
                <span>{question.title}</span>
                <Badge tone={outcomeTone(question.verdict.outcome)}>
                  {question.words?.outcome}
                </Badge>
              </p>
              <p class="quiet small">{question.words?.reason}</p>
            </li>
          ))}
        </ul>
        <Act
          label="Close the poll now"
          danger
          command={() => ({ kind: 'poll.close', body: { id: poll.id } })}
        >
          <p>
            <strong>
              {missing > 0 ? `${absent} not voted can no longer do so.` : 'Everybody has voted.'}
            </strong>{' '}
            The result is final, and the record shows that you closed it early.
          </p>
        </Act>
      </Section>
      <Section title="Cancel it">
        <p>Then nothing is decided, and no vote counts.</p>
        <Input
          as="textarea"
          label="Reason"
          help="It stands in the log, which everybody can read."
          value={reason}
          change={setReason}
        />
        <Act
          key={reason}
          label="Cancel the poll"
          danger
          command={() => {
            if (!reason.trim()) throw new Error('Enter the reason first.');
            return { kind: 'poll.cancel', body: { id: poll.id, reason: reason.trim() } };
          }}
        >
          <p>
            <strong>The poll ends without a decision, and cannot be opened again.</strong>{' '}
            {isProposal
              ? 'Its proposal stays undecided until it is put to another vote.'
              : 'You can open a new one under another id.'}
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
      <h1 tabindex={-1}>
        {answer.value ? `Close or cancel: ${answer.value.title}` : 'Close or cancel a poll'}
      </h1>
      <p>
        <a href={`/${pathOf('polls', id)}`}>See the poll</a>
      </p>
      <ChairsOnly powers={['polls']}>
        <Loaded from={answer}>
          {(poll) =>
            poll.state === 'open' && poll.straw === false ? (
              <p class="note">Nobody can end the vote of a track by hand.</p>
            ) : poll.state === 'open' ? (
              <Ending poll={poll} />
            ) : (
              <p class="note good" role="status">
                This poll is {poll.state}.
              </p>
            )
          }
        </Loaded>
      </ChairsOnly>
    </>
  );
}
