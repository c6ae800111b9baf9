// A member: their votes with reasons, proposals, tasks and keys.
import { useEffect, useState } from 'preact/hooks';
import { useAnswer, useLoaded } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { get, isNotFound, orNull, pathOf } from '../lib/api.ts';
import { answerWords, type Given } from '../lib/entries.ts';
import { keyText } from '../lib/keys.ts';
import { membersSpelled } from '../lib/member_id.ts';
import { readList, readPages } from '../lib/pages.ts';
import { aboutMember, labelWords, STATUSES } from '../lib/people.ts';
import { useReader } from '../lib/reader.ts';
import { navigate } from '../lib/router.ts';
import { fromHex } from '../lib/sign.ts';
import { stageOf } from '../lib/steps.ts';
import { Time, TimeIn } from '../lib/time.tsx';
import { answerTone } from '../lib/tone.ts';
import { Delegations } from '../parts/delegations.tsx';
import { keysInForce } from '../parts/new_keys.tsx';
import { Badge, Empty, Loaded, Section } from '../parts/parts.tsx';
import { TaskBadge } from '../parts/tasks.tsx';
import { Since } from './keys_own.tsx';
import { ManageMember } from './member_manage.tsx';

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

/** Shows an answer. `question` is not given if the poll has only one question, without options. */
const Answer = ({
  answer: { a, review, veto, why },
  question,
}: {
  answer: Given;
  question?: Api.Tally;
}) => (
  <div class="vote">
    <p>
      {question && (
        <>
          <span class="small">{question.title}</span>{' '}
        </>
      )}
      {question?.options ? (
        <strong>{answerWords(question, { a, review, veto })}</strong>
      ) : (
        <>
          {a !== null && a !== undefined && (
            <>
              <Badge tone={answerTone(a)}>{a}</Badge>{' '}
            </>
          )}
          {veto && (
            <>
              <Badge tone="bad">veto</Badge>{' '}
            </>
          )}
          {review && (
            <Badge tone="accent">
              {review === 'object' ? 'objects as an expert' : 'approves as an expert'}
            </Badge>
          )}
        </>
      )}
    </p>
    {why && <blockquote>{why}</blockquote>}
  </div>
);

const Vote = ({
  item: { poll, ballot, questions },
}: {
  item: Awaited<ReturnType<typeof withBallot>>;
}) => (
  <li class="stack tight">
    <div class="row spread">
      <a href={`/${pathOf('polls', poll.id)}`}>{poll.title}</a>
      <span class="quiet small">
        <Time at={ballot ? ballot.time : poll.opened_at} />
      </span>
    </div>
    {ballot ? (
      ballot.answers.map((answer) => (
        <Answer answer={answer} question={questions.find((each) => each.question === answer.q)} />
      ))
    ) : (
      <p class="quiet small">{poll.state === 'open' ? 'has not voted yet' : 'did not vote'}</p>
    )}
  </li>
);

function Votes({ member }: { member: string }) {
  const [pages, setPages] = useState(1);
  const record = useLoaded(
    `votes ${pages} ${member}`,
    () => recordOf(member, pages),
    (event) =>
      (event.type === 'ballot.in' && event.member === member) || event.type.startsWith('poll.'),
  );
  return (
    <Section title="Votes">
      <Loaded from={record}>
        {({ items, more }) => (
          <>
            {items.length === 0 ? (
              <Empty>
                {more
                  ? 'This member was on the roll of none of the latest polls.'
                  : 'There was no vote since this member was admitted.'}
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
                <button onClick={() => setPages(pages + 1)}>Look for earlier votes</button>
              </div>
            )}
          </>
        )}
      </Loaded>
    </Section>
  );
}

function Proposals({ member }: { member: string }) {
  const [pages, setPages] = useState(1);
  const found = useLoaded(
    `proposals ${pages} ${member}`,
    () => proposalsOf(member, pages),
    (event) => event.type.startsWith('proposal.'),
  );
  return (
    <Section title="Proposals">
      <Loaded from={found}>
        {({ items, more }) => (
          <>
            {items.length === 0 ? (
              <Empty>{more ? 'None of the latest proposals.' : 'None yet.'}</Empty>
            ) : (
              <ul class="list">
                {items.map((proposal) => (
                  <li class="row spread">
                    <a href={`/${pathOf('proposals', proposal.id)}`}>{proposal.title}</a>
                    <Badge tone={stageOf(proposal).tone}>{stageOf(proposal).name}</Badge>
                  </li>
                ))}
              </ul>
            )}
            {more && (
              <div>
                <button onClick={() => setPages(pages + 1)}>Look for earlier proposals</button>
              </div>
            )}
          </>
        )}
      </Loaded>
    </Section>
  );
}

function Tasks({ member }: { member: string }) {
  const [most, setMost] = useState(PAGE);
  const tasks = useLoaded(
    `tasks ${most} ${member}`,
    () => readList('tasks', { owner: member }, 'place', most),
    (event) => event.type.startsWith('task.'),
  );
  return (
    <Section title="Tasks">
      <Loaded from={tasks}>
        {({ items, more }) =>
          items.length === 0 ? (
            <Empty>None.</Empty>
          ) : (
            <>
              <ul class="list">
                {items.map((task) => (
                  <li class="row spread">
                    <span>{task.title}</span>
                    <span class="quiet small">
                      <TaskBadge task={task} />
                      {task.due !== '0' && (task.status === 'open' || task.status === 'doing') && (
                        <>
                          , <TimeIn id="time.due" at={task.due} />
                        </>
                      )}
                    </span>
                  </li>
                ))}
              </ul>
              {more && (
                <div>
                  <button onClick={() => setMost(most * 5)}>Show more tasks</button>
                </div>
              )}
            </>
          )
        }
      </Loaded>
    </Section>
  );
}

function Keys({ member }: { member: Api.MemberGetAnswer }) {
  const valid = keysInForce(member);
  const former = member.keys.length - valid.length;
  return (
    <Section title="Keys">
      <ul class="list">
        {valid.map((entry) => (
          <li>
            <p class="row spread">
              <span>{entry.name || 'Key'}</span>
              <span class="quiet small">
                <Since index={entry.from} />
              </span>
            </p>
            <p class="quiet small id">{keyText(fromHex(entry.key))}</p>
          </li>
        ))}
      </ul>
      {former > 0 && (
        <p class="quiet small">
          {former} former {former === 1 ? 'key is' : 'keys are'} no longer valid.
        </p>
      )}
    </Section>
  );
}

const Facts = ({ member }: { member: Api.MemberGetAnswer }) => (
  <>
    <p class="row tight">
      <Badge tone={STATUSES[member.status]?.tone}>{member.status}</Badge>
      {(member.groups ?? [...member.roles, ...member.classes]).map((label) => (
        <a class="badge" href={`/${pathOf('groups', label)}`}>
          {labelWords(label)}
        </a>
      ))}
    </p>
    <p class="quiet">
      {member.name && (
        <>
          <span class="id">{member.id}</span>,{' '}
        </>
      )}
      a {member.kind}, member since <Time at={member.time} />
      {member.weight !== '1' && `, with a vote of weight ${member.weight}`}.
      {member.status !== 'active' &&
        ` Somebody who is ${member.status} ${STATUSES[member.status]?.means}.`}
    </p>
  </>
);

export function Member({ id }: { id: string }) {
  const answer = useAnswer('members/{id}', { id }, aboutMember(id));
  const reader = useReader();
  const isUnknown = isNotFound(answer.problem);
  const others =
    useLoaded(isUnknown ? `spellings of ${id}` : null, async () => ({
      items: await membersSpelled(id),
    })).value?.items ?? [];
  const meant = others.length === 1 && others[0].id !== id ? others[0].id : null;
  useEffect(() => {
    if (meant) navigate(`/${pathOf('members', meant)}`, { replace: true });
  }, [meant]);
  return (
    <>
      <h1 tabindex={-1}>{answer.value?.name || id}</h1>
      <Loaded from={answer}>
        {(member) => (
          <>
            <Facts member={member} />
            <div class="columns">
              <Votes member={id} />
              <div class="stack wide">
                <Proposals member={id} />
                <Tasks member={id} />
                <Delegations member={member} />
                <Keys member={member} />
                <ManageMember member={member} reader={reader} />
              </div>
            </div>
          </>
        )}
      </Loaded>
    </>
  );
}
