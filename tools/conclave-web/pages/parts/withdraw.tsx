// The candidates and descriptions of a poll's options, who withdrew, and the form to withdraw.
import type * as Api from 'conclave-client/answers.ts';
import { useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import { t, tx } from '../lib/language.tsx';
import { IDS_MAX } from '../lib/names.ts';
import { useMayEnd } from '../lib/own_ballot.ts';
import { useReader } from '../lib/reader.ts';
import { dateTime } from '../lib/time.tsx';
import { Act } from './act.tsx';
import { Choice, Input } from './input.tsx';
import { Markdown } from './markdown.tsx';
import { Name } from './person.tsx';

type Placed = Api.Option & { question: string; key: string; label: string };

const optionsOf = ({ questions }: Api.Poll): Placed[] =>
  questions.flatMap(({ question, title, options = [] }) =>
    options.map((option) => ({
      ...option,
      question,
      key: `${question}/${option.id}`,
      label: questions.length > 1 ? `${title}: ${option.title}` : option.title,
    })),
  );

/** Names the candidates who have left. They stay on the ballot once the vote has opened. */
function Departed({ poll }: { poll: Api.Poll }) {
  const ids = optionsOf(poll).flatMap(({ member, withdrawn }) =>
    member && !withdrawn ? [member] : [],
  );
  const members =
    useAnswer(
      ids.length > 0 && (poll.author || poll.state === 'open') ? 'members' : null,
      { ids: [...new Set(ids)].slice(0, IDS_MAX) },
      ({ type }) => type.startsWith('member.'),
    ).value?.items ?? [];
  return members
    .filter(({ status }) => status === 'retired' || status === 'revoked')
    .map(({ id }) => (
      <p class="note warn" key={id}>
        {tx('The candidate {name} is no longer a member.', { name: <Name id={id} /> })}
      </p>
    ));
}

/** Says which options were withdrawn, by whom and why. */
export const Withdrawn = ({ poll }: { poll: Api.Poll }) => (
  <>
    <Departed poll={poll} />
    {optionsOf(poll).map(
      ({ key, label, withdrawn }) =>
        withdrawn && (
          <p class="note warn" key={key}>
            {tx('“{option}” cannot win. {name} withdrew it on {time}.', {
              option: label,
              name: <Name id={withdrawn.by} />,
              time: dateTime(Number(withdrawn.time)),
            })}{' '}
            {withdrawn.reason && tx('The reason: {reason}', { reason: withdrawn.reason })}
          </p>
        ),
    )}
  </>
);

export function AboutOptions({ poll }: { poll: Api.Poll }) {
  const described = optionsOf(poll).filter(({ member, description }) => member ?? description);
  return described.length === 0 ? null : (
    <details class="printed">
      <summary>{t('About the options')}</summary>
      <div class="stack">
        {described.map(({ key, label, member, description }) => (
          <div key={key}>
            <p>
              <b dir="auto">{label}</b>
            </p>
            {member && (
              <p class="small">
                {tx('The candidate is {name}.', { name: <Name id={member} link /> })}
              </p>
            )}
            {description && <Markdown text={description} />}
          </div>
        ))}
      </div>
    </details>
  );
}

/** Offers candidates their own option, and officers all options until the first ballot. */
export function Withdraw({ poll }: { poll: Api.Poll }) {
  const reader = useReader();
  const mayAll = useMayEnd(reader, poll) && poll.ballots === '0';
  const [chosen, setChosen] = useState('');
  const [reason, setReason] = useState('');
  const offered = optionsOf(poll).filter(
    ({ member, proposal, withdrawn }) =>
      !withdrawn && !proposal && (mayAll || member === reader.id),
  );
  const option = offered.find(({ key }) => key === chosen) ?? offered.at(0);
  if (!option) return null;
  const body = {
    id: poll.id,
    question: option.question,
    option: option.id,
    reason: reason.trim() || undefined,
  };
  return (
    <details>
      <summary>{mayAll ? t('Withdraw an option') : t('Withdraw as a candidate')}</summary>
      <div class="stack">
        {offered.length > 1 && (
          <Choice
            label={t('Option')}
            value={option.key}
            change={setChosen}
            options={offered.map(({ key, label }) => [key, label])}
          />
        )}
        <Input
          label={t('Why it is withdrawn (optional)')}
          maxlength={256}
          value={reason}
          change={setReason}
        />
        <Act
          key={`${option.key} ${reason}`}
          label={t('Withdraw for good')}
          danger
          command={() => ({ kind: 'poll.withdraw', body })}
        >
          <p>
            {tx('“{option}” can then no longer win. All ballots stay valid.', {
              option: option.label,
            })}
          </p>
        </Act>
      </div>
    </details>
  );
}
