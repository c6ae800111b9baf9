// The reader's next action for a proposal, from the cluster's to-do list.
import { useAnswer } from '../lib/answer.ts';
import { pathOf } from '../lib/api.ts';
import { waitsFor } from '../lib/steps.ts';
import { Time } from '../lib/time.tsx';
import { ReviewForm } from './reviews.tsx';

/** Returns the reader's to-do items about the proposal, including those about its polls and comments. */
export function useTodo(proposal: any, member: string): any[] {
  const { id, poll } = proposal;
  const todo = useAnswer(
    member ? 'todo' : null,
    { member, limit: 1000 },
    (event) =>
      event.proposal === id ||
      event.poll === poll ||
      event.on === `proposal/${id}` ||
      event.type.startsWith('poll.'),
  );
  return (todo.value?.items ?? []).filter(
    (item: any) => item.on === `proposal/${id}` || (item.kind === 'vote' && item.id === poll),
  );
}

const button = (href: string, text: string) => (
  <p>
    <a class="button main" href={href}>
      {text}
    </a>
  </p>
);

const ACTIONS: Record<string, (item: any, proposal: any) => any> = {
  vote: (item) => (
    <>
      <p>
        The vote is open until <Time at={item.due} />, and you have not voted yet.
      </p>
      {button(`/${pathOf('polls', item.id)}`, 'Vote')}
    </>
  ),
  revise: (item, { id }) => (
    <>
      <p>Reviewers object. Read their reasons below, and revise the text.</p>
      {button(`/${pathOf('proposals', id, 'revise')}`, 'Revise it')}
    </>
  ),
  question: (item) => (
    <p>
      <a href={`#comment-${item.id}`}>A question {item.detail}</a> waits for your answer.
    </p>
  ),
  answered: (item) => (
    <p>
      There is an answer to <a href={`#comment-${item.id}`}>your comment</a>. Resolve it if it is
      settled.
    </p>
  ),
  mention: (item) => (
    <p>
      <a href={`#comment-${item.id}`}>A comment {item.detail}</a> mentions you.
    </p>
  ),
  concern: (item) => (
    <p>
      <a href={`#comment-${item.id}`}>A concern {item.detail}</a> is open.
    </p>
  ),
  task: (item) => (
    <p>
      Your task: <a href="#tasks">{item.detail || item.title}</a>
      {item.due !== '0' && (
        <>
          , due <Time at={item.due} />
        </>
      )}
      .
    </p>
  ),
  plan: () => (
    <p>
      It is accepted. Say who does what: <a href="#tasks">add its tasks</a>.
    </p>
  ),
  report: () => (
    <p>
      The others want to know how far the work is. <a href="#discussion">Write a comment</a>.
    </p>
  ),
  reassign: () => (
    <p>
      A <a href="#tasks">task</a> needs another owner.
    </p>
  ),
  stuck: (item, proposal) => (
    <>
      <p>It cannot go on without a chair. It waits for: {waitsFor(proposal)}</p>
      {button(`/chair/${pathOf('proposals', proposal.id)}`, 'Move it on')}
    </>
  ),
};

export function NextAction({ proposal, member }: { proposal: any; member: string }) {
  const items = useTodo(proposal, member);
  const review = items.some(({ kind }) => kind === 'review');
  const others = items.filter(({ kind }) => kind in ACTIONS);
  if (!review && others.length === 0) return null;
  return (
    <section class="card next" aria-labelledby="next">
      <h2 id="next">Your turn</h2>
      {review && <ReviewForm proposal={proposal} />}
      {others.map((item) => (
        <div class="stack tight" key={`${item.kind} ${item.id}`}>
          {ACTIONS[item.kind](item, proposal)}
        </div>
      ))}
    </section>
  );
}
