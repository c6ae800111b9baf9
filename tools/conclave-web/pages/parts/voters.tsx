// Lists of the ballots with their reasons, and of the members who have not voted.
import { useState } from 'preact/hooks';
import { useLoaded } from '../lib/answer.ts';
import { list, pathOf } from '../lib/api.ts';
import { answerWords } from '../lib/entries.ts';
import { plural } from '../lib/rule.ts';
import { Time } from '../lib/time.tsx';
import { Badge, Empty, Loaded, Section } from './parts.tsx';

const PAGE = 200; // ballots that are loaded before the reader asks for more
const SHOWN = 10;

const Member = ({ id }: { id: string }) => <a href={`/${pathOf('members', id)}`}>{id}</a>;

/** Shows who cast a ballot, with the model that it names. */
const Voter = ({ ballot: { member, by } }: { ballot: any }) => (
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

/** Returns the beginning of a list, and `showMore`, which loads more of it. */
function useList(path: string, cursor: string, poll: any, wanted: boolean = true) {
  const [most, setMost] = useState(PAGE);
  const load = async () => {
    const items = await list(path, { limit: Math.min(most + 1, 1000) }, cursor, most + 1);
    return { items: items.slice(0, most), more: items.length > most };
  };
  const loaded = useLoaded(
    wanted ? `${path} ${most}` : null,
    load,
    (event) => event.poll === poll.id,
  );
  return { loaded, showMore: () => setMost(most * 5) };
}

const questionOf = ({ questions }: any, { q }: { q: string }) =>
  questions.find(({ question }: any) => question === q);

/** Shows the ballots without reasons, grouped by answer to save space. */
function Silent({ poll, ballots }: { poll: any; ballots: any[] }) {
  const groups: Map<string, any[]> = new Map();
  for (const ballot of ballots) {
    const answer = JSON.stringify(
      ballot.answers.map((given: any) => {
        const question = questionOf(poll, given);
        return [question.title, answerWords(question, given)];
      }),
    );
    groups.set(answer, [...(groups.get(answer) ?? []), ballot]);
  }
  return [...groups].map(([answers, members]) => (
    <p>
      {JSON.parse(answers).map(([title, words]: string[], i: number) => (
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

const Answer = ({ question, answer }: { question: any; answer: any }) => (
  <Badge tone={{ yes: 'good', no: 'bad' }[answer.a as 'yes'] ?? ''}>
    {answerWords(question, answer)}
  </Badge>
);

function Reasons({ poll, ballot }: { poll: any; ballot: any }) {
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
          <a
            href={`/verify?poll=${encodeURIComponent(poll.id)}&member=${encodeURIComponent(ballot.member)}`}
          >
            Receipt<span class="hidden"> of {ballot.member}</span>
          </a>
        </span>
      </p>
      {ballot.answers.map((answer: any) => {
        const question = questionOf(poll, answer);
        return (
          <div key={answer.q}>
            {!isSingle && (
              <>
                <p class="quiet clipped" title={question.title}>
                  {question.title}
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

/** Returns the ballots without their answers to questions that `poll` does not list. */
function ballotsOn({ questions }: any, ballots: any[]) {
  const ids = new Set(questions.map(({ question }: any) => question));
  return ballots
    .map((ballot) => ({ ...ballot, answers: ballot.answers.filter(({ q }: any) => ids.has(q)) }))
    .filter(({ answers }) => answers.length > 0);
}

const hasReason = (ballot: any) => ballot.answers.some(({ why }: any) => why);

function WithReasons({ poll, ballots }: { poll: any; ballots: any[] }) {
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
export function Ballots({ poll }: { poll: any }) {
  const { loaded, showMore } = useList(pathOf('polls', poll.id, 'ballots'), 'member', poll);
  return (
    <Section title="Votes and reasons">
      <Loaded from={loaded}>
        {({ items, more }: any) => {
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
export function Missing({ poll }: { poll: any }) {
  const [open, setOpen] = useState(false);
  const { loaded, showMore } = useList(pathOf('polls', poll.id, 'roll'), 'member', poll, open);
  const count = Number(poll.roll.heads) - Number(poll.voted);
  const who = poll.state === 'open' ? 'not voted yet' : 'did not vote';
  if (count === 0) return <p>Everybody has voted.</p>;
  return (
    <details onToggle={(event: Event) => setOpen((event.target as HTMLDetailsElement).open)}>
      <summary>
        {poll.state === 'open'
          ? `${plural(count, 'member has', 'members have')}`
          : plural(count, 'member')}{' '}
        {who}
      </summary>
      {open && (
        <Loaded from={loaded}>
          {({ items, more }: any) => (
            <>
              <p>
                {items
                  .filter(({ elector, voted }: any) => elector && !voted)
                  .map(({ member, carried_by: by }: any, i: number) => (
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
