// What only sealed and secret polls show: their progress, ballots without answers, and what their
// opening has brought to light. Other polls do not load it.
import type * as Api from 'conclave-client/answers.ts';
import { useState } from 'preact/hooks';
import { useAnswer, useLoaded } from '../lib/answer.ts';
import { t, tx } from '../lib/language.tsx';
import { list } from '../lib/pages.ts';
import { isSecondRound } from '../lib/phase.ts';
import { AnswerOf, Answers } from './answer.tsx';
import { Icon } from './icon.tsx';
import { Fact, Facts, Loaded, Section, Status } from './parts.tsx';
import { Face, Name } from './person.tsx';
import { Quoting } from './quoting.tsx';
import { TallyOf } from './tally.tsx';
import { Withhold } from './withhold.tsx';

type Props = { poll: Api.Poll };

/** Says what an open poll is doing, and which trustees it waits for. */
export function Progress({ poll }: Props) {
  const [first, ...others] = poll.words?.hidden ?? [];
  const isUsual = poll.hidden?.phase === 'open' && !isSecondRound(poll);
  return (
    <div role="status">
      {!isUsual && (
        <Status icon={poll.hidden?.phase === 'open' ? 'eye' : 'clock'}>
          <b>{first}</b> {others.join(' ')}
        </Status>
      )}
    </div>
  );
}

/** Explains how the answers are hidden, and names the trustees. */
export function Trustees({ poll: { hidden, state, words } }: Props) {
  if (!hidden) return null;
  const title =
    hidden.mode === 'secret'
      ? t('Secret: only the count is published.')
      : hidden.second_for_ms
        ? t('Sealed, with one revision: voters see the first answers, and can then change theirs.')
        : t('Sealed: the answers are published at the close.');
  const isUsual = state === 'open' && hidden.phase === 'open' && hidden.round === '1';
  return (
    <>
      <Facts>
        <Fact icon="lock" title={title}>
          {isUsual && words?.hidden?.join(' ')}
        </Fact>
      </Facts>
      <details>
        <summary>{t('Who are the trustees?')}</summary>
        <div class="stack tight small">
          <p>
            {t(
              'Trustees are programs that each hold a part of the key. It takes {need} of them to open the ballots.',
              { need: Number(hidden.need) },
            )}
          </p>
          <ul class="bullets">
            {hidden.trustees.map(({ id, operator }) => (
              <li>
                {tx('{trustee}, run by {name}', { trustee: id, name: <Name id={operator} /> })}
              </li>
            ))}
          </ul>
          <p>
            {t('Everybody sees who has voted. If all vote alike, the result shows every answer.')}
          </p>
        </div>
      </details>
    </>
  );
}

const Locked = ({ children }: { children: string }) => (
  <p class="audience">
    <Icon name="lock" />
    <span>{children}</span>
  </p>
);

/** Shows what is known of the member's own ballot. */
export function HiddenAnswers({ poll, ballot }: Props & { ballot: Api.Ballot }) {
  const isOpen = poll.state === 'open';
  if (poll.hidden?.mode === 'secret')
    return <Locked>{t('Your answer is secret. Not even this browser has kept it.')}</Locked>;
  if (isOpen && (ballot.hidden || ballot.revision))
    return <Locked>{t('Your answer is sealed. You see it again when all are opened.')}</Locked>;
  if (ballot.hidden) return <Locked>{t('Your ballot was never opened.')}</Locked>;
  return (
    <>
      <Answers poll={poll} answers={ballot.answers} />
      {(ballot.void_revision || ballot.revision) && (
        <p class="note warn">
          {t('Your second ballot could not be counted, so your first one counts.')}
        </p>
      )}
      {ballot.changed && <p class="small">{t('You changed your answer in the second round.')}</p>}
    </>
  );
}

/** Tells a member on the roll, who has no ballot, why not. */
export const NoBallot = ({ voter }: { voter: Api.Voter }) =>
  voter.void ? (
    <p class="note warn">
      <b>{t('Your ballot was void, so it does not count.')}</b>{' '}
      {t('The program that made it broke a rule of this vote ({code}).', { code: voter.void })}
    </p>
  ) : (
    <p class="note">{t('Only those who voted in the first round can vote in the second.')}</p>
  );

/** Lists the rankings of a secret poll, each with the number of ballots that had it. */
function Rankings({ poll, tally }: Props & { tally: Api.Tally }) {
  const [open, setOpen] = useState(false);
  const loaded = useLoaded(open ? `rankings ${poll.id}` : null, () =>
    list('polls/{id}/rankings', { id: poll.id }, 'id'),
  );
  const groupsOf = (items: Api.SecretRanking[]) =>
    [...Map.groupBy(items, ({ a }) => JSON.stringify(a)).values()].sort(
      (one, other) => other.length - one.length,
    );
  return (
    <details onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{t('All rankings, without names')}</summary>
      {open && (
        <Loaded from={loaded}>
          {(items) => (
            <ul class="alike">
              {groupsOf(items).map(([{ a }, ...alike]) => (
                <li>
                  <AnswerOf question={tally} answer={{ a }} />
                  <p class="soft">
                    {t(
                      { one: '{count} ballot', other: '{count} ballots' },
                      { count: alike.length + 1 },
                    )}
                  </p>
                </li>
              ))}
            </ul>
          )}
        </Loaded>
      )}
    </details>
  );
}

/** Shows what a decision has besides its count: void ballots, the first count, or the rankings. */
export function Opened({ poll, question }: Props & { question: string }) {
  const answer = useAnswer('decisions/{poll}/{question}', { poll: poll.id, question });
  return (
    <Loaded from={answer}>
      {({ hidden, tally, words }) => (
        <>
          {words?.hidden?.map((line) => (
            <p class="small">
              <Quoting text={line} />
            </p>
          ))}
          {hidden?.first && (
            <div class="card flat stack tight">
              <p class="eyebrow">{t('The first round')}</p>
              <TallyOf tally={hidden.first} open={false} hasOutcome={false} />
            </div>
          )}
          {hidden?.mode === 'secret' &&
            ['ranked', 'stv'].includes(tally.method) &&
            tally.answers !== '0' && <Rankings poll={poll} tally={tally} />}
        </>
      )}
    </Loaded>
  );
}

/** Shows the first and the second answers of the voters who changed them, or their reasons. */
export function Revisions({ poll, ballots }: Props & { ballots: Api.Ballot[] }) {
  const shown = (answers: Api.CastAnswer[]) =>
    answers.filter(({ q }) => poll.questions.some(({ question }) => question === q));
  const revised = ballots.filter(
    ({ first, answers }) =>
      first && JSON.stringify(shown(first)) !== JSON.stringify(shown(answers)),
  );
  return (
    revised.length > 0 && (
      <Section title={t('What changed in the second round')}>
        <ul class="reasons">
          {revised.map(({ member, first = [], answers }) => (
            <li class="card flat stack tight" key={member}>
              <p class="row">
                <Face id={member} size="s" />
                <Name id={member} />
              </p>
              <p class="small">{t('At first')}</p>
              <Answers poll={poll} answers={first} />
              <p class="small">{t('In the end')}</p>
              <Answers poll={poll} answers={answers} />
              <div class="screen-only">
                <Withhold texts={first.map(({ why }) => why)} of={member} />
              </div>
            </li>
          ))}
        </ul>
      </Section>
    )
  );
}
