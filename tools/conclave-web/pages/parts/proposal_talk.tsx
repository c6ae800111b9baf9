// The discussion of a proposal, beside its ballot or its decision.
import type * as Api from 'conclave-client/answers.ts';
import { useAnswer } from '../lib/answer.ts';
import { pathOf } from '../lib/api.ts';
import { t, tx } from '../lib/language.tsx';
import type { ClusterEvent } from '../lib/live.ts';
import { Quoted } from './comment.tsx';
import { Status } from './parts.tsx';

const OPEN_MAX = 5;
const LATEST = 2;

type Subject = { id: string; title: string };

/** Returns the proposals of these questions and of their options. */
export const proposalsOf = (questions: Api.Tally[]): Subject[] =>
  questions
    .flatMap((question) => [question, ...(question.options ?? [])])
    .flatMap(({ proposal, title }) => (proposal ? [{ id: proposal, title }] : []));

const about = (on: string) => (event: ClusterEvent) =>
  event.type.startsWith('comment.') && event.on === on;

const useCount = (on: string) => useAnswer('comments/count', { on }, about(on)).value;

/** Tells voters that a proposal has open concerns. `isNamed` adds its title. */
export function OpenConcerns({ id, title, isNamed }: Subject & { isNamed: boolean }) {
  const count = Number(useCount(`proposal/${id}`)?.concerns ?? 0);
  return (
    count > 0 && (
      <Status tone="warn" icon="flag" action={<a href={`#talk-${id}`}>{t('Read more')}</a>}>
        {isNamed
          ? tx(
              {
                one: '{count} concern about “{title}” is open.',
                other: '{count} concerns about “{title}” are open.',
              },
              { count, title },
            )
          : t({ one: '{count} concern is open.', other: '{count} concerns are open.' }, { count })}
      </Status>
    )
  );
}

/** Shows the open questions and concerns of a proposal, and its latest comments. */
export function ProposalTalk({ id, title, isNamed }: Subject & { isNamed: boolean }) {
  const on = `proposal/${id}`;
  const count = Number(useCount(on)?.comments ?? 0);
  const route = count > 0 ? 'comments' : null;
  const open = useAnswer(route, { on, open: true, limit: OPEN_MAX }, about(on)).value?.items ?? [];
  const last = useAnswer(route, { on, last: LATEST }, about(on)).value?.items ?? [];
  const others = last.filter((comment) => !comment.open && !comment.hidden);
  return (
    count > 0 && (
      <section class="stack" id={`talk-${id}`}>
        <div class="title">
          <h2>
            {isNamed ? tx('From the discussion of “{title}”', { title }) : t('From the discussion')}
          </h2>
          <a href={`/${pathOf('proposals', id)}#discussion`}>
            {t({ one: 'Read {count} comment', other: 'Read all {count} comments' }, { count })}
          </a>
        </div>
        <ol class="thread">
          {[...open, ...others].map((comment) => (
            <li key={comment.comment}>
              <Quoted comment={comment} />
            </li>
          ))}
        </ol>
      </section>
    )
  );
}
