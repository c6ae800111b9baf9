// The home page: the member's to-do list, open polls, and recent decisions.
import { useEffect } from 'preact/hooks';
import { useAnswer, useLoaded, type Loading } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { get, pathOf } from '../lib/api.ts';
import { decisionsOf } from '../lib/decided.ts';
import { allPending } from '../lib/draft.ts';
import { useIdentity, useWaiting } from '../lib/keys.ts';
import { useReader } from '../lib/reader.ts';
import { Time, TimeIn } from '../lib/time.tsx';
import { todoPage } from '../lib/todo.ts';
import { outcomeTone } from '../lib/tone.ts';
import { Badge, Empty, Loaded, Section } from '../parts/parts.tsx';
import { PollItem } from '../parts/poll_item.tsx';

const SHOWN = 6;

function Waiting({ item }: { item: Api.TodoItem }) {
  const { what, action, due } = item.words ?? {};
  const isLate = item.due !== '0' && Number(item.due) < Date.now();
  return (
    <li class="row spread todo">
      <div>
        <p>
          <strong>{item.title}</strong>
        </p>
        <p class="quiet small">
          {what}
          {item.due !== '0' && (
            <>
              {' '}
              ·{' '}
              <span class={isLate ? 'wrong' : ''}>
                {isLate ? (
                  <TimeIn id="time.was_due" at={item.due} />
                ) : (
                  <>
                    {due} <Time at={item.due} />
                  </>
                )}
              </span>
            </>
          )}
        </p>
      </div>
      <a class={item.kind === 'vote' ? 'button main' : 'button'} href={todoPage(item)}>
        {action}
        <span class="hidden">: {item.title}</span>
      </a>
    </li>
  );
}

/** Suggests actions to a member whose to-do list is empty. */
function Idle({ member, status }: { member: string; status: string }) {
  if (status === 'applicant') {
    return (
      <>
        <p>Nothing waits for you. The members decide about your application now.</p>
        <p>
          <a class="button" href={`/${pathOf('members', member)}`}>
            See how far it is
          </a>
        </p>
      </>
    );
  }
  return (
    <>
      <p>
        Nothing waits for you. As soon as a vote opens, or somebody asks you something, it appears
        here.
      </p>
      {status === 'active' && (
        <p class="row">
          <a class="button" href="/submit">
            Propose something
          </a>
          <a href="/proposals">See what others propose</a>
        </p>
      )}
    </>
  );
}

function Todo({ member, todo }: { member: string; todo: Loading<Api.Paths['todo']> }) {
  const { member: me } = useReader();
  return (
    <Section title="Your to-do list">
      {me?.status === 'suspended' && (
        <p class="note warn">
          You are suspended: you can vote only in polls that were open before.
        </p>
      )}
      <Loaded from={todo}>
        {({ items, more }) =>
          items.length === 0 ? (
            me && <Idle member={member} status={me.status} />
          ) : (
            <>
              <ul class="list">
                {items.map((item) => (
                  <Waiting key={`${item.kind} ${item.id} ${item.on}`} item={item} />
                ))}
              </ul>
              {more && <p class="quiet">There is more: it appears as you go on.</p>}
            </>
          )
        }
      </Loaded>
    </Section>
  );
}

/**
 * Returns the open polls. For a member, returns only the polls in which the member has voted,
 * because the to-do list on the same page has the others.
 */
async function loadOpen(member: string | undefined) {
  if (!member) return (await get('polls', { state: 'open' })).items;
  const [own, waiting] = await Promise.all([
    get('polls', { state: 'open', member, limit: 1000 }),
    get('polls/waiting', { member, limit: 1000 }),
  ]);
  const waits = new Set(waiting.items.map(({ id }) => id));
  return own.items.filter(({ id }) => !waits.has(id));
}

/** Orders polls by deadline, but straw polls last, so that they cannot displace a binding vote. */
const byUrgency = (a: Api.PollSummary, b: Api.PollSummary) =>
  Number(a.straw ?? false) - Number(b.straw ?? false) || Number(a.closes_at) - Number(b.closes_at);

function OpenPolls({ member }: { member?: string }) {
  const polls = useLoaded(
    `open polls on the first page ${member}`,
    () => loadOpen(member),
    (event) => event.type.startsWith('poll.') || event.type === 'ballot.in',
  );
  if (member && (!polls.value || polls.value.length === 0)) return null;
  return (
    <Section title={member ? 'You have voted' : 'Open votes'}>
      <Loaded from={polls}>
        {(items) => {
          const soonest = [...items].sort(byUrgency);
          return (
            <>
              {items.length === 0 && <Empty>No vote is open.</Empty>}
              <ul class="list">
                {soonest.slice(0, SHOWN).map((poll) => (
                  <PollItem key={poll.id} poll={poll} />
                ))}
              </ul>
              <p>
                <a href="/polls">All polls</a>
              </p>
            </>
          );
        }}
      </Loaded>
    </Section>
  );
}

/** Returns the latest decisions. Straw polls are left out, or any member could bury these. */
async function loadDecisions() {
  const params = { newest: true, binding: true, state: 'closed', limit: 4 * SHOWN };
  let page = await get('polls', params);
  const { items } = page;
  while (page.next && items.length < SHOWN) {
    page = await get('polls', { ...params, after: page.next });
    items.push(...page.items);
  }
  const latest = items.sort((a, b) => Number(b.closed_at) - Number(a.closed_at)).slice(0, SHOWN);
  return { items: (await decisionsOf(latest)).flat().slice(0, SHOWN) };
}

function Decided() {
  const decisions = useLoaded(
    'decided lately',
    loadDecisions,
    (event) => event.type === 'poll.closed',
  );
  return (
    <Section title="Decided lately">
      <Loaded from={decisions}>
        {({ items }) => (
          <>
            {items.length === 0 && <Empty>Nothing was decided yet.</Empty>}
            <ul class="list">
              {items.map(({ poll, question, outcome, time, tally, words }) => (
                <li key={`${poll}/${question}`}>
                  <p>
                    <a href={`/${pathOf('decisions', poll, question)}`}>{tally.title}</a>
                  </p>
                  <p class="small">{words?.reason}</p>
                  <p class="row small">
                    <Badge tone={outcomeTone(outcome)}>{words?.outcome}</Badge>
                    <span class="quiet">
                      <Time at={time} />
                    </span>
                  </p>
                </li>
              ))}
            </ul>
            <p>
              <a href="/decisions">All decisions</a>
            </p>
          </>
        )}
      </Loaded>
    </Section>
  );
}

/** Welcomes readers who have no key, or whose key the cluster does not know yet. */
function Welcome() {
  const waiting = useWaiting();
  if (waiting) {
    return (
      <Section title={`Almost there, ${waiting.name || waiting.member}`}>
        <p>
          {waiting.way === 'join'
            ? 'You can vote only after you are admitted.'
            : 'Confirm this browser on your other device.'}
        </p>
        <p>
          <a class="button main" href="/keys">
            See what to do
          </a>
        </p>
      </Section>
    );
  }
  return (
    <Section title="Take part">
      <p>
        Here a team decides together. Everybody sees who voted how, and why. Nobody can change a
        vote of somebody else.
      </p>
      <ol>
        <li>Make a key in your browser. There is no password.</li>
        <li>Send a link to whoever admits members.</li>
        <li>Vote, ask, and propose something yourself.</li>
      </ol>
      <p>
        <a class="button main" href="/keys">
          Join, or sign in
        </a>
      </p>
    </Section>
  );
}

function Start({ member }: { member?: string }) {
  const todo = useAnswer(member ? 'todo' : null, { member }, () => true);
  useEffect(() => {
    if (member && allPending(member).length > 0)
      import('../lib/cast.ts').then(({ resume }) => resume(member));
  }, [member]);
  const open = <OpenPolls member={member} />;
  return (
    <div class="columns">
      <div class="stack">
        {member ? (
          <Todo member={member} todo={todo} />
        ) : (
          <>
            <Welcome />
            {open}
          </>
        )}
      </div>
      <div class="stack">
        <Decided />
        {member && open}
      </div>
    </div>
  );
}

export function Home() {
  const who = useIdentity();
  return (
    <>
      <h1 tabindex={-1}>{who === null ? 'Decide together' : 'Home'}</h1>
      {who !== undefined && <Start key={who?.member} member={who?.member} />}
    </>
  );
}
