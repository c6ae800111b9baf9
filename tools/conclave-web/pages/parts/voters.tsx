// Lists of the ballots with their reasons, and of the members who have not voted.
import { useState } from 'preact/hooks';
import { useAnswer, useLoaded } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { pathOf } from '../lib/api.ts';
import { answerWords, type Given } from '../lib/entries.ts';
import { plural } from '../lib/numbers.ts';
import { readList } from '../lib/pages.ts';
import { Time } from '../lib/time.tsx';
import { answerTone } from '../lib/tone.ts';
import { Badge, Empty, Loaded, Section } from './parts.tsx';

const PAGE = 200; // ballots that are loaded before the reader asks for more
const SHOWN = 10;

/**
 * Links to a member by name. Shows the id if the name could mean another member, and in a team of
 * more than PAGE members.
 */
function Member({ id }: { id: string }) {
  const team = useAnswer('members', { limit: PAGE }, ({ type }) => type === 'member.changed').value;
  const members = team && !team.more ? team.items : [];
  const name = members.find((member) => member.id === id)?.name;
  const isClear =
    name &&
    !members.some(
      (other) =>
        other.id !== id &&
        [other.id, other.name].some((text) => text.toLowerCase() === name.toLowerCase()),
    );
  return (
    <a href={`/${pathOf('members', id)}`} title={id}>
      {isClear ? name : id}
    </a>
  );
}

/** Shows the member who cast a ballot, and the AI model if the ballot names one. */
const Voter = ({ ballot: { member, by } }: { ballot: Api.Ballot }) => (
  <>
    <Member id={member} />
    {by && (
      <>
        {' '}
        <span class="quiet small">
          (model {by.model}
          {by.version && ` ${by.version}`})
        </span>
      </>
    )}
  </>
);

/**
 * Returns the beginning of a poll's list, and `showMore`, which loads more of it. Loads nothing if
 * `name` is null.
 */
function useList<T>(name: string | null, poll: Api.Poll, load: (most: number) => Promise<T>) {
  const [most, setMost] = useState(PAGE);
  const loaded = useLoaded(
    name && `${name} ${poll.id} ${most}`,
    () => load(most),
    (event) => event.poll === poll.id,
  );
  return { loaded, showMore: () => setMost(most * 5) };
}

const questionOf = ({ questions }: Api.Poll, { q }: { q: string }) =>
  questions.find(({ question }) => question === q);

/** Returns the title of each question that a ballot answers, with the answer in words. */
const wordsOf = (poll: Api.Poll, { answers }: Api.Ballot) =>
  answers.map((given) => {
    const question = questionOf(poll, given);
    return [question?.title ?? given.q, answerWords(question, given)];
  });

/** Shows the ballots without reasons, grouped by answer to save space. */
function Silent({ poll, ballots }: { poll: Api.Poll; ballots: Api.Ballot[] }) {
  const groups = Map.groupBy(ballots, (ballot) => JSON.stringify(wordsOf(poll, ballot)));
  return [...groups.values()].map((members) => (
    <p>
      {wordsOf(poll, members[0]).map(([title, words], i) => (
        <>
          {i > 0 && '; '}
          {poll.questions.length > 1 && `${title}${title.endsWith('?') ? '' : ':'} `}
          <strong>{words}</strong>
        </>
      ))}
      , without a reason:
      {members.map((ballot, i) => (
        <>
          {i > 0 && ','} <Voter ballot={ballot} />
        </>
      ))}
    </p>
  ));
}

const Answer = ({ question, answer }: { question?: Api.Tally; answer: Given }) => (
  <Badge tone={answerTone(answer.a)}>{answerWords(question, answer)}</Badge>
);

function Reasons({ poll, ballot }: { poll: Api.Poll; ballot: Api.Ballot }) {
  const isSingle = poll.questions.length === 1;
  return (
    <li>
      <p class="row spread">
        <span>
          <Voter ballot={ballot} />
          {isSingle && (
            <>
              {' '}
              <Answer question={poll.questions[0]} answer={ballot.answers[0]} />
            </>
          )}
        </span>
        <span class="quiet small">
          <Time at={ballot.time} /> ·{' '}
          <a href={`/verify?${new URLSearchParams({ poll: poll.id, member: ballot.member })}`}>
            Receipt<span class="hidden"> of {ballot.member}</span>
          </a>
        </span>
      </p>
      {ballot.answers.map((answer) => {
        const question = questionOf(poll, answer);
        return (
          <div key={answer.q}>
            {!isSingle && (
              <>
                <p class="quiet clipped" title={question?.title}>
                  {question?.title}
                </p>
                <Answer question={question} answer={answer} />
              </>
            )}
            {answer.why && <div class="reason">{answer.why}</div>}
          </div>
        );
      })}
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
        <ul class="list">
          {ballots.slice(0, most).map((ballot) => (
            <Reasons key={ballot.member} poll={poll} ballot={ballot} />
          ))}
        </ul>
        {ballots.length > most && (
          <p>
            <button onClick={() => setMost(most * 5)}>Show more of {ballots.length} reasons</button>
          </p>
        )}
      </>
    )
  );
}

/** Shows the ballots of a poll, or of some of its questions. Ballots with reasons come first. */
export function Ballots({ poll }: { poll: Api.Poll }) {
  const { loaded, showMore } = useList('ballots', poll, (most) =>
    readList('polls/{poll}/ballots', { poll: poll.id }, 'member', most),
  );
  return (
    <Section title="Votes and reasons">
      <Loaded from={loaded}>
        {({ items, more }) => {
          const ballots = ballotsOn(poll, items);
          return (
            <>
              {ballots.length === 0 && (
                <Empty>{poll.state === 'open' ? 'Nobody has voted yet.' : 'Nobody voted.'}</Empty>
              )}
              <WithReasons poll={poll} ballots={ballots.filter(hasReason)} />
              <Silent poll={poll} ballots={ballots.filter((ballot) => !hasReason(ballot))} />
              {more && (
                <p>
                  <button onClick={showMore}>Show more votes</button>
                </p>
              )}
            </>
          );
        }}
      </Loaded>
    </Section>
  );
}

/** Lists the members who have not voted. The roll is loaded when the reader unfolds the list. */
export function Missing({ poll }: { poll: Api.Poll }) {
  const [open, setOpen] = useState(false);
  const { loaded, showMore } = useList(open ? 'roll' : null, poll, (most) =>
    readList('polls/{id}/roll', { id: poll.id }, 'member', most),
  );
  const count = Number(poll.roll.heads) - Number(poll.voted);
  const who = poll.state === 'open' ? 'not voted yet' : 'did not vote';
  if (count === 0) return <p>Everybody has voted.</p>;
  return (
    <details onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>
        {poll.state === 'open'
          ? `${plural(count, 'member has', 'members have')}`
          : plural(count, 'member')}{' '}
        {who}
      </summary>
      {open && (
        <Loaded from={loaded}>
          {({ items, more }) => (
            <>
              <p>
                {items
                  .filter(({ elector, voted }) => elector && !voted)
                  .map(({ member, carried_by: by }, i) => (
                    <>
                      {i > 0 && ', '}
                      <Member id={member} />
                      {by && (
                        <>
                          {' '}
                          (<Member id={by} /> voted for them)
                        </>
                      )}
                    </>
                  ))}
              </p>
              {more && (
                <p>
                  <button onClick={showMore}>Look further</button>
                </p>
              )}
            </>
          )}
        </Loaded>
      )}
    </details>
  );
}
