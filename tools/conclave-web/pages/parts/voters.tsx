// Lists of the ballots with their reasons, and of the members who have not voted.
import type * as Api from 'conclave-client/answers.ts';
import { useState } from 'preact/hooks';
import { t, tx } from '../lib/language.tsx';
import type { ClusterEvent } from '../lib/live.ts';
import { approvedIn } from '../lib/option_entries.ts';
import { hasOptions, NONE, titleOf, type OptionTally } from '../lib/options.ts';
import { usePages } from '../lib/pages.ts';
import { isSecondRound, isVoting } from '../lib/phase.ts';
import { AnswerOf, Answers } from './answer.tsx';
import { Revisions } from './hidden_lazy.tsx';
import { Listed } from './listed.tsx';
import { Loaded, More, Section } from './parts.tsx';
import { Face, Name } from './person.tsx';
import { Withhold } from './withhold.tsx';

const WHOLE_MAX = 200; // voters of a poll whose lists are loaded whole
const PAGE = 50; // of a larger poll
const SHOWN = 10;
const UNFOLDED_MAX = 6; // different answers

/** Shows the member who cast a ballot, and the AI model if the ballot names one. */
const Voter = ({ ballot: { member, by } }: { ballot: Api.Ballot }) => (
  <>
    <Name id={member} />
    {by && (
      <span class="small">
        {' '}
        {tx('(AI model {model})', { model: [by.model, by.version].filter(Boolean).join(' ') })}
      </span>
    )}
  </>
);

const stepOf = ({ roll }: Api.Poll) => (Number(roll.heads) <= WHOLE_MAX ? WHOLE_MAX : PAGE);
const about = (poll: Api.Poll) => (event: ClusterEvent) => event.poll === poll.id;

/** Returns the poll with only the questions that a ballot answers. */
const answeredBy = (poll: Api.Poll, { answers }: Api.Ballot) => ({
  ...poll,
  questions: poll.questions.filter(({ question }) => answers.some(({ q }) => q === question)),
});

/** Shows the ballots without reasons, grouped by answer to save space. */
function Silent({ poll, ballots }: { poll: Api.Poll; ballots: Api.Ballot[] }) {
  const groups = [...Map.groupBy(ballots, ({ answers }) => JSON.stringify(answers)).values()];
  const list = (
    <ul class="alike">
      {groups
        .sort((a, b) => b.length - a.length)
        .map((alike) => (
          <li key={alike[0].member}>
            {poll.questions.length === 1 ? (
              <AnswerOf question={poll.questions[0]} answer={alike[0].answers[0]} />
            ) : (
              <Answers poll={answeredBy(poll, alike[0])} answers={alike[0].answers} />
            )}
            <p class="soft">
              {tx('Cast by {names}', {
                names: (
                  <Listed
                    items={alike.map((ballot) => (
                      <Voter ballot={ballot} />
                    ))}
                  />
                ),
              })}
            </p>
          </li>
        ))}
    </ul>
  );
  if (groups.length <= UNFOLDED_MAX) return list;
  const count = ballots.length;
  return (
    <details class="printed">
      <summary>
        {t(
          { one: '{count} ballot without a reason', other: '{count} ballots without a reason' },
          { count },
        )}
      </summary>
      {list}
    </details>
  );
}

/** Lists the members under each option that they have chosen: who can come on which day. */
const ByOption = ({ question, ballots }: { question: OptionTally; ballots: Api.Ballot[] }) => (
  <ul class="alike">
    {[...question.options.map(({ id }) => id), NONE].map((id) => {
      const voters = ballots.filter(
        ({ answers: [{ a }] }) =>
          Array.isArray(a) && (id === NONE ? a.length === 0 : approvedIn(a).includes(id)),
      );
      if (id === NONE && voters.length === 0) return null;
      return (
        <li key={id}>
          <b>
            <bdi>{titleOf(question, id)}</bdi>
          </b>
          <p class="soft">
            {voters.length === 0 ? (
              t('Nobody has chosen this.')
            ) : (
              <Listed
                items={voters.map((ballot) => (
                  <Voter ballot={ballot} />
                ))}
              />
            )}
          </p>
        </li>
      );
    })}
  </ul>
);

/** A ballot that `isFolded` is only printed. */
function Reasons({
  poll,
  ballot,
  isFolded,
}: {
  poll: Api.Poll;
  ballot: Api.Ballot;
  isFolded: boolean;
}) {
  const { member, answers } = ballot;
  return (
    <li class={`card flat stack tight ${isFolded ? 'folded' : ''}`}>
      {poll.questions.length === 1 ? (
        <>
          <blockquote class="reason quote" dir="auto">
            {answers[0].why}
          </blockquote>
          <AnswerOf question={poll.questions[0]} answer={answers[0]} />
        </>
      ) : (
        <Answers poll={answeredBy(poll, ballot)} answers={answers} />
      )}
      <div class="row small">
        <Face id={member} size="s" />
        <span class="grow">
          <Voter ballot={ballot} />
        </span>
        <a class="screen-only" href={`/verify?${new URLSearchParams({ poll: poll.id, member })}`}>
          {t('Receipt')}
        </a>
      </div>
      <div class="screen-only">
        <Withhold texts={answers.map(({ why }) => why)} of={member} />
      </div>
    </li>
  );
}

/** Returns the ballots with only their answers to the given questions. */
function ballotsOn({ questions }: Api.Poll, ballots: Api.Ballot[]) {
  const ids = new Set(questions.map(({ question }) => question));
  return ballots
    .map((ballot) => ({ ...ballot, answers: ballot.answers.filter(({ q }) => ids.has(q)) }))
    .filter(({ answers }) => answers.length > 0);
}

const hasReason = (ballot: Api.Ballot) => ballot.answers.some(({ why }) => why);

function WithReasons({ poll, ballots }: { poll: Api.Poll; ballots: Api.Ballot[] }) {
  const [most, setMost] = useState(SHOWN);
  return (
    ballots.length > 0 && (
      <>
        <ul class="reasons">
          {ballots.map((ballot, at) => (
            <Reasons key={ballot.member} poll={poll} ballot={ballot} isFolded={at >= most} />
          ))}
        </ul>
        {ballots.length > most && (
          <p class="small screen-only">
            {t('{shown} of {count} reasons are shown.', { shown: most, count: ballots.length })}{' '}
            <button class="link" onClick={() => setMost(most * 5)}>
              {t('Show more reasons')}
            </button>
          </p>
        )}
      </>
    )
  );
}

/** Shows the ballots of a poll, or of some of its questions. Ballots with reasons come first. */
export function Ballots({ poll }: { poll: Api.Poll }) {
  const { loaded, showMore } = usePages(
    'polls/{poll}/ballots',
    { poll: poll.id },
    'member',
    about(poll),
    stepOf(poll),
  );
  const all = loaded.value?.items ?? [];
  const hidden = all.filter((ballot) => ballot.hidden);
  const hasAnswers = !poll.hidden || hidden.length < all.length;
  const [first, second] = poll.questions;
  const dates =
    !second && !poll.hidden && hasOptions(first) && first.policy === 'choose-several' && first;
  const isLeft = (ballot: Api.Ballot) =>
    !hasReason(ballot) && !(dates && Array.isArray(ballot.answers[0].a));
  return (
    <>
      {poll.hidden?.second_for_ms && <Revisions poll={poll} ballots={all} />}
      <Section title={hasAnswers ? t('Votes and reasons') : t('Who has voted')}>
        <Loaded from={loaded}>
          {({ items, more }) => {
            const ballots = ballotsOn(poll, items);
            return (
              <>
                {hidden.length > 0 && (
                  <p>
                    <Listed
                      items={hidden.map(({ member }) => (
                        <Name id={member} />
                      ))}
                    />
                  </p>
                )}
                {ballots.length + hidden.length === 0 && (
                  <p class="soft">
                    {isVoting(poll) ? t('Nobody has voted yet.') : t('Nobody voted.')}
                  </p>
                )}
                {dates && ballots.length > 0 && <ByOption question={dates} ballots={ballots} />}
                <WithReasons poll={poll} ballots={ballots.filter(hasReason)} />
                <Silent poll={poll} ballots={ballots.filter(isLeft)} />
                {more && (
                  <p class="small">
                    {t('{shown} of {count} ballots are shown.', {
                      shown: items.length,
                      count: Number(poll.ballots),
                    })}{' '}
                    <button class="link" onClick={showMore}>
                      {t('Show more votes')}
                    </button>
                  </p>
                )}
              </>
            );
          }}
        </Loaded>
        <Missing poll={poll} />
      </Section>
    </>
  );
}

/** Lists the members who have not voted. The roll is loaded when the reader unfolds the list. */
function Missing({ poll }: { poll: Api.Poll }) {
  const [open, setOpen] = useState(false);
  const { loaded, showMore } = usePages(
    'polls/{id}/roll',
    open ? { id: poll.id, missing: true } : null,
    'member',
    about(poll),
    stepOf(poll),
  );
  const represented = Number(poll.delegation?.carried[0] ?? 0);
  const count = Number(poll.roll.heads) - Number(poll.voted) - represented;
  if (count + represented === 0) return <p class="small">{t('Everybody has voted.')}</p>;
  return (
    <details onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>
        {isVoting(poll) && !isSecondRound(poll)
          ? t(
              {
                one: '{count} member has not voted yet',
                other: '{count} members have not voted yet',
              },
              { count },
            )
          : represented > 0
            ? t('{represented} voted by proxy, and {count} did not vote', { represented, count })
            : t(
                { one: '{count} member did not vote', other: '{count} members did not vote' },
                { count },
              )}
      </summary>
      {open && (
        <Loaded from={loaded}>
          {({ items, more }) => (
            <>
              <p>
                <Listed
                  items={items
                    .filter(({ elector, voted }) => elector && !voted)
                    .map(({ member, carried_by: by }) => {
                      const name = <Name id={member} />;
                      return by
                        ? tx('{name} (represented by {delegate})', {
                            name,
                            delegate: <Name id={by} />,
                          })
                        : name;
                    })}
                />
              </p>
              {more && <More show={showMore} />}
            </>
          )}
        </Loaded>
      )}
    </details>
  );
}
