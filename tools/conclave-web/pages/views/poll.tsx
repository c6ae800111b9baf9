// A poll: the member's ballot, the tally, and all votes with their reasons.
import { useEffect } from 'preact/hooks';
import { useAnswer, useLoaded } from '../lib/answer.ts';
import { get, pathOf, Problem } from '../lib/api.ts';
import { resume } from '../lib/cast.ts';
import { readDraft } from '../lib/draft.ts';
import { answersOf, entriesOf } from '../lib/entries.ts';
import { useIdentity } from '../lib/keys.ts';
import { shuffledFor } from '../lib/option_order.ts';
import { plural } from '../lib/rule.ts';
import { fromHex } from '../lib/sign.ts';
import { Time } from '../lib/time.tsx';
import { useTitle } from '../lib/title.ts';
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
const Questions = ({ poll }: { poll: any }) =>
  poll.questions.map((question: any) => (
    <div class="question" key={question.question}>
      <h3>{question.title}</h3>
      <AboutQuestion question={question} />
    </div>
  ));

/** Explains why a member is not on the roll. */
function NotOnRoll({ poll, member }: { poll: any; member: any }) {
  const classes = poll.electorate.map((label: string) => `"${label}"`).join(' or ');
  const why =
    Number(member.time) > Number(poll.opened_at)
      ? 'the poll opened before you became a member'
      : member.status === 'applicant'
        ? 'you are an applicant'
        : classes
          ? `only members of the class ${classes} can`
          : 'you were not an active member when it opened';
  return <p class="note">You cannot vote here, because {why}.</p>;
}

/** Returns the questions with their options in the order of this voter. */
async function questionsFor({ id, questions }: any, member: string): Promise<any[]> {
  if (!questions.some(({ options, order }: any) => options && order === 'shuffled'))
    return questions;
  const cluster = fromHex((await get('')).cluster);
  return Promise.all(
    questions.map(async (question: any) =>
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

/** Loads the member's entry in the roll, their ballot or null, and the questions as they see them. For members who are not on the roll, loads the member. */
async function loadOwn(poll: any, member: string) {
  const [
    {
      items: [voter],
    },
    questions,
    ballot,
  ] = await Promise.all([
    get(pathOf('polls', poll.id, 'roll'), { member }),
    questionsFor(poll, member),
    get(pathOf('polls', poll.id, 'ballots', member)).catch((problem) => {
      if (problem instanceof Problem && problem.code === 'not_found') return null;
      throw problem;
    }),
  ]);
  return { voter, ballot, questions, member: voter ? null : await get(pathOf('members', member)) };
}

/** Shows the ballot of a member, or why they cannot vote. `reload` loads the poll again. */
function OwnBallot({ poll, member, reload }: { poll: any; member: string; reload: () => void }) {
  const own = useLoaded(
    `own ballot ${poll.id} ${member}`,
    () => loadOwn(poll, member),
    (event) => event.poll === poll.id && (event.member === member || event.type !== 'ballot.in'),
  );
  return (
    <Loaded from={own}>
      {({ voter, ballot, questions, member: record }: any) =>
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
            <NotOnRoll poll={poll} member={record} />
            <Questions poll={poll} />
          </>
        )
      }
    </Loaded>
  );
}

function YourVote({ poll, reload }: { poll: any; reload: () => void }) {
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

function Results({ poll }: { poll: any }) {
  const isOpen = poll.state === 'open';
  return (
    <Section title={isOpen ? 'Result so far' : 'Result'}>
      {poll.questions.map((question: any) => (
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
      <Carried poll={poll} />
      <Missing poll={poll} />
    </Section>
  );
}

const CLOSED_BY = {
  deadline: 'at its deadline',
  settled: 'because no further vote could change the result',
  chair: 'by a chair',
  cancelled: 'without a decision',
} as Record<string, string>;

function About({ poll }: { poll: any }) {
  return (
    <p class="row quiet">
      {poll.state === 'open' ? (
        <>
          <Badge tone="accent">Open</Badge>
          <Deadline at={poll.closes_at} isExact />
        </>
      ) : (
        <span>
          Closed <Time at={poll.closed_at} /> {CLOSED_BY[poll.closed_by]}
        </span>
      )}
      <span>
        {poll.voted} of {plural(poll.roll.heads, 'member')} voted
      </span>
    </p>
  );
}

/** Shows the draft that the member did not send before the poll ended. */
function Unsent({ poll, member }: { poll: any; member: string }) {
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
function PastBallot({ poll, member }: { poll: any; member: string }) {
  const own = useLoaded(`own ballot ${poll.id} ${member}`, () => loadOwn(poll, member));
  useEffect(() => resume(member), [member]); // the outcome of a ballot may be unknown that was sent just before the end
  return (
    <Section title="Your vote">
      <Loaded from={own}>
        {({ voter, ballot }: any) =>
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

function Open({ poll, reload }: { poll: any; reload: () => void }) {
  return (
    <div class="columns poll">
      <YourVote poll={poll} reload={reload} />
      <Results poll={poll} />
      <Ballots poll={poll} />
    </div>
  );
}

function Closed({ poll }: { poll: any }) {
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
  const answer = useAnswer(pathOf('polls', id), {}, (event) => event.poll === id);
  const title = answer.value?.title ?? `Poll ${id}`;
  useTitle(title);
  return (
    <>
      <div class="stack">
        <h1 tabindex="-1">{title}</h1>
        {answer.value && <About poll={answer.value} />}
      </div>
      {answer.problem instanceof Problem && answer.problem.status === 404 && (
        <p>
          <a href="/polls">All polls</a>
        </p>
      )}
      <Loaded from={answer}>
        {(poll: any) => (
          <>
            {poll.state === 'open' ? (
              <Open poll={poll} reload={answer.reload} />
            ) : (
              <Closed poll={poll} reload={answer.reload} />
            )}
            <Insight key={id} poll={poll} />
            <Thread on={`poll/${id}`} />
          </>
        )}
      </Loaded>
    </>
  );
}
