// What a member has done: votes with reasons, proposals and tasks.
import type * as Api from 'conclave-client/answers.ts';
import { orNull } from 'conclave-client/problem.ts';
import { useState } from 'preact/hooks';
import { useLoaded } from '../lib/answer.ts';
import { get, pathOf } from '../lib/api.ts';
import type { Given } from '../lib/entries.ts';
import { t, tx } from '../lib/language.tsx';
import { readList, readPages } from '../lib/pages.ts';
import { isSecondRound, isVoting } from '../lib/phase.ts';
import { stageOf } from '../lib/steps.ts';
import { Time } from '../lib/time.tsx';
import { AnswerOf, Reason } from '../parts/answer.tsx';
import { Badge, Empty, Loaded, Section } from '../parts/parts.tsx';
import { TaskBadge } from '../parts/tasks.tsx';

const PAGE = 10;

/**
 * Returns a poll with the member's ballot. Also loads the questions if the ballot has several
 * answers or names options.
 */
async function withBallot(poll: Api.PollSummary, member: string) {
  const ballot = await orNull(get('polls/{poll}/ballots/{member}', { poll: poll.id, member }));
  const answers = ballot?.answers ?? [];
  const needsQuestions =
    answers.length > 1 || typeof answers[0]?.a === 'object' || Array.isArray(answers[0]?.veto);
  const questions = needsQuestions ? (await get('polls/{id}', { id: poll.id })).questions : [];
  return { poll, ballot, questions };
}

/** Returns the latest polls in which the member was on the roll. */
async function recordOf(member: string, pages: number) {
  const { items, more } = await readPages(
    'polls',
    { member, newest: true, limit: PAGE },
    'id',
    pages,
  );
  return { items: await Promise.all(items.map((poll) => withBallot(poll, member))), more };
}

/**
 * Returns the member's latest proposals, the undecided ones first. Filters the results by author,
 * because the cluster's search also matches other fields.
 */
async function proposalsOf(member: string, pages: number) {
  const { items, more } = await readPages(
    'proposals',
    { search: member, recent: true, limit: PAGE },
    'id',
    pages,
  );
  return { items: items.filter(({ author }) => author === member), more };
}

/**
 * Shows an answer in the poll with this `title`. `question` is not given if the poll has only one
 * question, without options.
 */
const Answer = ({
  answer,
  question,
  title,
}: {
  answer: Given;
  question?: Api.Tally;
  title: string;
}) => (
  <div class="stack tight">
    {question && question.title !== title && <bdi class="small">{question.title}</bdi>}
    <div>
      <AnswerOf question={question} answer={answer} />
    </div>
    <Reason text={answer.why} />
  </div>
);

const Vote = ({
  item: { poll, ballot, questions },
}: {
  item: Awaited<ReturnType<typeof withBallot>>;
}) => (
  <li class="stack tight">
    <div class="row spread">
      <a href={`/${pathOf('polls', poll.id)}`}>
        <bdi>{poll.title}</bdi>
      </a>
      <span class="small">
        <Time at={ballot ? ballot.time : poll.opened_at} />
      </span>
    </div>
    {ballot?.hidden ? (
      <p class="small">{t('voted, but the answer is hidden')}</p>
    ) : ballot ? (
      ballot.answers.map((answer) => (
        <Answer
          title={poll.title}
          answer={answer}
          question={questions.find((each) => each.question === answer.q)}
        />
      ))
    ) : (
      <p class="small">
        {isVoting(poll) && !isSecondRound(poll) ? t('has not voted yet') : t('did not vote')}
      </p>
    )}
  </li>
);

export function Votes({ member }: { member: string }) {
  const [pages, setPages] = useState(1);
  const record = useLoaded(
    `votes ${pages} ${member}`,
    () => recordOf(member, pages),
    (event) =>
      (event.type === 'ballot.in' && event.member === member) || event.type.startsWith('poll.'),
  );
  return (
    <Section title={t('Votes')}>
      <Loaded from={record}>
        {({ items, more }) => (
          <>
            {items.length === 0 ? (
              <Empty>
                {more
                  ? t('This member could take part in none of the latest votes.')
                  : t('There has been no vote for this member yet.')}
              </Empty>
            ) : (
              <ul class="list">
                {items.map((item) => (
                  <Vote key={item.poll.id} item={item} />
                ))}
              </ul>
            )}
            {more && (
              <div>
                <button onClick={() => setPages(pages + 1)}>{t('Look for earlier votes')}</button>
              </div>
            )}
          </>
        )}
      </Loaded>
    </Section>
  );
}

export function Proposals({ member }: { member: string }) {
  const [pages, setPages] = useState(1);
  const found = useLoaded(
    `proposals ${pages} ${member}`,
    () => proposalsOf(member, pages),
    (event) => event.type.startsWith('proposal.'),
  );
  return (
    <Section title={t('Proposals')}>
      <Loaded from={found}>
        {({ items, more }) => (
          <>
            {items.length === 0 ? (
              <Empty>{more ? t('None of the latest proposals.') : t('None yet.')}</Empty>
            ) : (
              <ul class="list">
                {items.map((proposal) => (
                  <li class="row spread">
                    <a href={`/${pathOf('proposals', proposal.id)}`}>
                      <bdi>{proposal.title}</bdi>
                    </a>
                    <Badge tone={stageOf(proposal).tone}>{stageOf(proposal).name}</Badge>
                  </li>
                ))}
              </ul>
            )}
            {more && (
              <div>
                <button onClick={() => setPages(pages + 1)}>
                  {t('Look for earlier proposals')}
                </button>
              </div>
            )}
          </>
        )}
      </Loaded>
    </Section>
  );
}

export function Tasks({ member }: { member: string }) {
  const [most, setMost] = useState(PAGE);
  const tasks = useLoaded(
    `tasks ${most} ${member}`,
    () => readList('tasks', { owner: member }, 'place', most),
    (event) => event.type.startsWith('task.'),
  );
  return (
    <Section title={t('Tasks')}>
      <Loaded from={tasks}>
        {({ items, more }) =>
          items.length === 0 ? (
            <Empty>{t('None yet.')}</Empty>
          ) : (
            <>
              <ul class="list">
                {items.map((task) => (
                  <li class="row spread">
                    <bdi>{task.title}</bdi>
                    <span class="small">
                      <TaskBadge task={task} />
                      {task.due !== '0' && (task.status === 'open' || task.status === 'doing') && (
                        <small>{tx('Due {time}', { time: <Time at={task.due} /> })}</small>
                      )}
                    </span>
                  </li>
                ))}
              </ul>
              {more && (
                <div>
                  <button onClick={() => setMost(most * 5)}>{t('Show more tasks')}</button>
                </div>
              )}
            </>
          )
        }
      </Loaded>
    </Section>
  );
}
