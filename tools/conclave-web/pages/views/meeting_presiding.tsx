// The buttons of the member who presides over a meeting. The answer says who may press which.
import type * as Api from 'conclave-client/answers.ts';
import { useState } from 'preact/hooks';
import { pathOf } from '../lib/api.ts';
import { t, tx } from '../lib/language.tsx';
import { useReader } from '../lib/reader.ts';
import { submitOnce } from '../lib/submit_once.ts';
import { clockTime, exactLength, fullTime, Time, toLocalInput } from '../lib/time.tsx';
import { Act } from '../parts/act.tsx';
import { Input } from '../parts/input.tsx';
import { Action, Section, Status } from '../parts/parts.tsx';

type Props = { sitting: Api.Sitting };

export function CallItem({ sitting: { meeting: id, waiting, presiding = [] } }: Props) {
  const reader = useReader();
  const standsBy = presiding.length > 0 && !presiding.includes(reader.id);
  const [next, ...others] = waiting
    .filter((item) => item.may_take_up)
    .map(({ proposal, title }, place) => (
      <Action
        key={proposal}
        kind={place === 0 && !standsBy ? 'main' : ''}
        run={() => submitOnce('meeting.take-up', { id, proposal })}
      >
        <span>{tx('Call “{title}”', { title: <bdi>{title}</bdi> })}</span>
      </Action>
    ));
  return (
    <>
      {next && standsBy && (
        <p>
          {t(
            'Wait for the member who presides. So that nobody can hold it back, you could also call this item yourself.',
          )}
        </p>
      )}
      {next}
      {others.length > 0 && (
        <details>
          <summary>{t('Call another item')}</summary>
          <div class="stack tight">{others}</div>
        </details>
      )}
    </>
  );
}

type OpenVoteProps = { meeting: string; floor: Api.Floor; item: Api.Proposal };

const isEarly = ({ state, vote_from: from }: Api.Floor) =>
  state === 'debate' && Number(from) > Date.now();

/** Tells everybody in the room why the vote on the item has not opened. */
export function Delay({ floor, item }: Omit<OpenVoteProps, 'meeting'>) {
  const { state, rewriting } = floor;
  const time = <Time at={floor.vote_from} />;
  const what = item.words?.waits_for;
  if (state === 'voting')
    return floor.poll || !what ? null : <p>{t('Waits for: {what}', { what })}</p>;
  if (state === 'motion') return <p>{t('The motion about it is decided first.')}</p>;
  if (isEarly(floor) && rewriting)
    return (
      <p>
        {tx(
          'The amendment “{title}” can still be revised and seconded. Without it, the vote can open {time}.',
          { title: <bdi>{rewriting.title}</bdi>, time },
        )}
      </p>
    );
  if (isEarly(floor))
    return <p>{tx('The rules leave time to speak, so the vote can open {time}.', { time })}</p>;
  return <p>{t('The member who presides will open the vote.')}</p>;
}

export function OpenVote({ meeting: id, floor, item }: OpenVoteProps) {
  const { election, step } = item;
  if (!floor.may_open_vote || floor.state === 'motion' || isEarly(floor))
    return <Delay floor={floor} item={item} />;
  const body = { id, proposal: floor.proposal };
  const label = step?.runoff ? t('Open the runoff') : t('Open the vote');
  // Only the end of a debate or of the nominations needs a second thought.
  if (floor.state === 'ready')
    return (
      <Action kind="main" run={() => submitOnce('meeting.open-vote', body)}>
        {label}
      </Action>
    );
  return (
    <Act main label={label} command={() => ({ kind: 'meeting.open-vote', body })}>
      {election
        ? t('This ends the nominations.')
        : t('This ends the debate, and the text can no longer be amended.')}
    </Act>
  );
}

/** Gives a vote all the further time that the rules allow. That works only once. */
export function AddTime({ poll }: { poll: Api.Poll }) {
  if (!poll.presider_extends || !poll.extend_until) return null;
  const latest = Number(poll.extend_until);
  return (
    <Action run={() => submitOnce('poll.extend', { id: poll.id, closes_at: latest })}>
      {t('Add {length}', { length: exactLength(latest - Number(poll.closes_at)) })}
    </Action>
  );
}

/** Says that only the item on the floor can still be finished. */
export const Overtime = ({ sitting: { overtime_until: until, closed } }: Props) =>
  until &&
  !closed && (
    <Status tone="warn" icon="clock">
      {t(
        'The meeting’s time is over. We can finish the present item until {time}, but call no other.',
        { time: clockTime(Number(until)) },
      )}
    </Status>
  );

export function EndMeeting({ sitting }: Props) {
  const { meeting: id, floor, waiting } = sitting;
  const [time, setTime] = useState('');
  const resumeMs = new Date(time).getTime();
  const earliestMs = Date.now() + Number(sitting.resume_notice_ms ?? 0);
  const advice = t('Choose a time after {time}.', { time: fullTime(earliestMs) });
  const consequences = (
    <>
      <p>{t('Nothing more can begin in this meeting. An open vote goes on.')}</p>
      {(waiting.length > 0 || (floor && floor.state !== 'voting')) && (
        <p>{t('What is unfinished comes first at the next meeting.')}</p>
      )}
    </>
  );
  return (
    <Section title={t('End the meeting')} card>
      <Act label={t('Close the meeting')} command={() => ({ kind: 'meeting.close', body: { id } })}>
        {consequences}
      </Act>
      <details>
        <summary>{t('Go on another day')}</summary>
        <div class="stack">
          <Input
            label={t('When we go on')}
            help={advice}
            type="datetime-local"
            min={toLocalInput(earliestMs)}
            value={time}
            change={setTime}
          />
          <Act
            label={t('Adjourn the meeting')}
            command={() => {
              if (!(resumeMs > earliestMs)) throw new Error(advice);
              return { kind: 'meeting.close', body: { id, resume_at: resumeMs } };
            }}
          >
            {consequences}
          </Act>
        </div>
      </details>
    </Section>
  );
}

/** Says that the meeting was closed, or when it goes on. */
export const Closed = ({ sitting: { resumes, carried_over: left = [] } }: Props) => (
  <Status
    icon="info"
    action={
      resumes && (
        <a class="button" href={`/${pathOf('meetings', resumes.id)}`}>
          {t('Go to the meeting')}
        </a>
      )
    }
  >
    {resumes
      ? t('The meeting is adjourned until {time}.', { time: fullTime(Number(resumes.at)) })
      : t('The meeting is closed.')}{' '}
    {left.length > 0 && t('What is unfinished comes first at the next meeting.')}
  </Status>
);
