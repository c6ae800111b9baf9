// The reader's next action for a proposal, from the cluster's to-do list.
import { useAnswer } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { pathOf } from '../lib/api.ts';
import { isManager, type Reader } from '../lib/reader.ts';
import { Time } from '../lib/time.tsx';
import { todoPage } from '../lib/todo.ts';
import { ReviewForm } from './reviews.tsx';

/**
 * Returns the reader's to-do items about the proposal, including those about its polls and
 * comments.
 */
function useTodo({ id, poll }: Api.Proposal, member: string) {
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
    (item) => item.on === `proposal/${id}` || (item.kind === 'vote' && item.id === poll),
  );
}

/**
 * Returns the address at which the reader settles an item, or null if this page does not show its
 * kind.
 */
function addressOf(item: Api.TodoItem, proposal: Api.Proposal, reader: Reader) {
  switch (item.kind) {
    case 'vote':
    case 'revise':
      return todoPage(item);
    case 'stuck':
      if (!reader.bound) return `/chair/${pathOf('proposals', item.id)}`;
      return isManager(reader, proposal) ? '#manage' : `/${pathOf('proposals', item.id, 'revise')}`;
    case 'repeat':
      return '#manage';
    case 'question':
    case 'answered':
    case 'mention':
    case 'concern':
      return `#comment-${item.id}`;
    case 'task':
    case 'plan':
    case 'reassign':
      return '#tasks';
    case 'report':
    case 'discuss':
      return '#discussion';
    default:
      return null;
  }
}

export function NextAction({ proposal, reader }: { proposal: Api.Proposal; reader: Reader }) {
  const items = useTodo(proposal, reader.id);
  const review = items.some(({ kind }) => kind === 'review');
  const others = items.filter((item) => addressOf(item, proposal, reader) !== null);
  if (!review && others.length === 0) return null;
  return (
    <section class="card next" aria-labelledby="next">
      <h2 id="next">Your turn</h2>
      {review && <ReviewForm proposal={proposal} />}
      {others.map((item) => {
        const href = addressOf(item, proposal, reader) ?? '';
        return (
          <p class="row spread" key={`${item.kind} ${item.id}`}>
            <span>
              {item.words?.what}
              {item.kind === 'task' && `: ${item.detail || item.title}`}
              {item.due !== '0' && (
                <span class="quiet">
                  {' '}
                  · {item.words?.due} <Time at={item.due} />
                </span>
              )}
            </span>
            <a class={href.startsWith('#') ? 'button' : 'button main'} href={href}>
              {item.words?.action}
            </a>
          </p>
        );
      })}
    </section>
  );
}
