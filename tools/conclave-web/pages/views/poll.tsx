// A poll: the member's ballot, the tally, and all votes with their reasons.
import { useEffect } from 'preact/hooks';
import { useAnswer, useLoaded } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { get, isNotFound, pathOf, Problem } from '../lib/api.ts';
import { resume } from '../lib/cast.ts';
import { readDraft } from '../lib/draft.ts';
import { answersOf, entriesOf } from '../lib/entries.ts';
import { useIdentity } from '../lib/keys.ts';
import { shuffledFor } from '../lib/option_order.ts';
import { fromHex } from '../lib/sign.ts';
import { TimeIn } from '../lib/time.tsx';
import { useTitle } from '../lib/title.ts';
import { say, votedWords } from '../lib/words.ts';
import { Answers, Ballot } from '../parts/ballot.tsx';
import { Carried } from '../parts/carried.tsx';
import { Deadline } from '../parts/deadline.tsx';
import { Substitute } from '../parts/delegations.tsx';
import { Insight } from '../parts/insight.tsx';
import { Badge, Empty, Loaded, Section } from '../parts/parts.tsx';
import { AboutQuestion } from '../parts/question.tsx';
import { ReceiptOf } from '../parts/receipt.tsx';
import { TallyOf } from '../parts/tally.tsx';
import { Thread } from '../parts/thread.tsx';
import { Ballots, Missing } from '../parts/voters.tsx';

/** Shows the questions to readers who cannot vote. */
const Questions = ({ poll }: { poll: Api.Poll }) =>
  poll.questions.map((question) => (
    <div class="question" key={question.question}>
      <h3>{question.title}</h3>
      <AboutQuestion question={question} />
    </div>
  ));

/** Explains why a member is not on the roll. */
function NotOnRoll({ poll, member }: { poll: Api.Poll; member: Api.Member }) {
  const classes = poll.electorate.map((label) => `"${label}"`).join(' or ');
  const why =
    poll.recused === member.id
      ? 'the proposal is about you'
      : Number(member.time) > Number(poll.opened_at)
        ? 'the poll opened before you became a member'
        : member.status === 'applicant'
          ? 'you are an applicant'
          : classes
            ? `only members of the group ${classes} can`
            : 'you were not an active member when it opened';
  return <p class="note">You cannot vote here, because {why}.</p>;
}

/** Returns the questions with their options in the order of this voter. */
async function questionsFor({ id, questions }: Api.Poll, member: string): Promise<Api.Tally[]> {
  if (!questions.some(({ options, order }) => options && order === 'shuffled')) return questions;
  const cluster = fromHex((await get('', {})).cluster);
  return Promise.all(
    questions.map(async (question) =>
      question.options && question.order === 'shuffled'
        ? {
            ...question,
            options: await shuffledFor(
              { cluster, poll: id, question: question.question, member },
              question.options,
            ),
          }
        : question,
    ),
  );
}

/**
 * Loads the member's entry in the roll, their ballot or null, and the questions as they see them.
 * For members who are not on the roll, loads the member.
 */
async function loadOwn(poll: Api.Poll, member: string) {
  const [
    {
      items: [voter],
    },
    questions,
    ballot,
  ] = await Promise.all([
    get('polls/{id}/roll', { id: poll.id, member }),
    questionsFor(poll, member),
    get('polls/{poll}/ballots/{member}', { poll: poll.id, member }).catch((problem: unknown) => {
      if (problem instanceof Problem && problem.code === 'not_found') return null;
      throw problem;
    }),
  ]);
  return {
    voter,
    ballot,
    questions,
    member: voter ? null : await get('members/{id}', { id: member }),
  };
}

/** Shows the ballot of a member, or why they cannot vote. `reload` loads the poll again. */
function OwnBallot({
  poll,
  member,
  reload,
}: {
  poll: Api.Poll;
  member: string;
  reload: () => void;
}) {
  const own = useLoaded(
    `own ballot ${poll.id} ${member}`,
    () => loadOwn(poll, member),
    (event) => event.poll === poll.id && (event.member === member || event.type !== 'ballot.in'),
  );
  return (
    <Loaded from={own}>
      {({ voter, ballot, questions, member: record }) =>
        voter ? (
          <>
            {poll.delegation && !ballot && <Substitute poll={poll} member={member} />}
            <Ballot
              key={member}
              poll={{ ...poll, questions }}
              member={member}
              voter={voter}
              ballot={ballot}
              reload={() => {
                own.reload();
                reload();
              }}
            />
          </>
        ) : (
          <>
            {record && <NotOnRoll poll={poll} member={record} />}
            <Questions poll={poll} />
          </>
        )
      }
    </Loaded>
  );
}

function YourVote({ poll, reload }: { poll: Api.Poll; reload: () => void }) {
  const who = useIdentity();
  if (poll.imported)
    return (
      <Section title="Questions">
        <p class="note">These are imported minutes, in which nobody votes here.</p>
        <Questions poll={poll} />
      </Section>
    );
  return (
    <Section title="Your vote">
      {who ? (
        <OwnBallot poll={poll} member={who.member} reload={reload} />
      ) : (
        who === null && (
          <>
            <p>
              <a class="button main" href="/keys">
                Sign in to vote
              </a>
            </p>
            <Questions poll={poll} />
          </>
        )
      )}
    </Section>
  );
}

function Results({ poll }: { poll: Api.Poll }) {
  const isOpen = poll.state === 'open';
  return (
    <Section title={isOpen ? 'Result so far' : 'Result'}>
      {poll.questions.map((question) => (
        <div class="question" key={question.question}>
          {(poll.questions.length > 1 || question.title !== poll.title) && (
            <h3>{question.title}</h3>
          )}
          <TallyOf tally={question} open={isOpen} />
          {!isOpen && (
            <>
              <AboutQuestion question={question} />
              <p>
                <a href={`/${pathOf('decisions', poll.id, question.question)}`}>
                  What became of this decision<span class="hidden">: {question.title}</span>
                </a>
              </p>
            </>
          )}
        </div>
      ))}
      <Carried from={poll} />
      <Missing poll={poll} />
    </Section>
  );
}

function About({ poll }: { poll: Api.Poll }) {
  return (
    <p class="row quiet">
      {poll.closed_at === null ? (
        <>
          <Badge tone="accent">Open</Badge>
          <Deadline at={poll.closes_at} isExact />
        </>
      ) : (
        <span>
          <TimeIn id="time.closed" at={poll.closed_at} isFirst />{' '}
          {say(`outcome.closed_by.${poll.closed_by}`)}
        </span>
      )}
      <span>{votedWords(poll)}</span>
    </p>
  );
}

/** Shows the draft that the member did not send before the poll ended. */
function Unsent({ poll, member }: { poll: Api.Poll; member: string }) {
  const draft = readDraft(member, poll.id);
  return (
    draft && (
      <>
        <p>The poll ended before you sent this ballot, so it does not count:</p>
        <Answers
          poll={poll}
          answers={answersOf(poll.questions, { ...entriesOf(poll.questions), ...draft })}
        />
      </>
    )
  );
}

/** Shows the member's ballot in a poll that has ended. */
function PastBallot({ poll, member }: { poll: Api.Poll; member: string }) {
  const own = useLoaded(`own ballot ${poll.id} ${member}`, () => loadOwn(poll, member));
  // A ballot that was sent just before the end may still lack its reply.
  useEffect(() => resume(member), [member]);
  return (
    <Section title="Your vote">
      <Loaded from={own}>
        {({ voter, ballot }) =>
          ballot ? (
            <>
              <Answers poll={poll} answers={ballot.answers} />
              <ReceiptOf poll={poll} ballot={ballot} />
            </>
          ) : (
            <>
              <Empty>
                {voter?.carried_by
                  ? `You did not vote. The vote of ${voter.carried_by} counted for you too.`
                  : voter
                    ? 'You did not vote.'
                    : 'You could not vote in this poll.'}
              </Empty>
              <Unsent poll={poll} member={member} />
            </>
          )
        }
      </Loaded>
    </Section>
  );
}

function Open({ poll, reload }: { poll: Api.Poll; reload: () => void }) {
  return (
    <div class="columns poll">
      <YourVote poll={poll} reload={reload} />
      <Results poll={poll} />
      <Ballots poll={poll} />
    </div>
  );
}

function Closed({ poll }: { poll: Api.Poll }) {
  const who = useIdentity();
  return (
    <div class="columns">
      <div class="stack">
        <Results poll={poll} />
        <Ballots poll={poll} />
      </div>
      {who && !poll.imported && <PastBallot poll={poll} member={who.member} />}
    </div>
  );
}

export function Poll({ id }: { id: string }) {
  const answer = useAnswer('polls/{id}', { id }, (event) => event.poll === id);
  const title = answer.value?.title ?? `Poll ${id}`;
  useTitle(title);
  return (
    <>
      <div class="stack">
        <h1 tabindex={-1}>{title}</h1>
        {answer.value && <About poll={answer.value} />}
        {answer.value?.words?.kind && <p class="note warn">{answer.value.words.kind}</p>}
      </div>
      {isNotFound(answer.problem) && (
        <p>
          <a href="/polls">All polls</a>
        </p>
      )}
      <Loaded from={answer}>
        {(poll) => (
          <>
            {poll.state === 'open' ? (
              <Open poll={poll} reload={answer.reload} />
            ) : (
              <Closed poll={poll} />
            )}
            <Insight key={id} poll={poll} />
            <Thread on={`poll/${id}`} />
          </>
        )}
      </Loaded>
    </>
  );
}
