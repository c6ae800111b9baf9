// The discussion of a subject.
import { useEffect, useRef, useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { keep, readKept } from '../lib/kept.ts';
import { useReader } from '../lib/reader.ts';
import { groupsOf, PAGE, useThread } from '../lib/thread.ts';
import { CommentItem } from './comment.tsx';
import { Compose } from './compose.tsx';
import { Empty, Failure, Section } from './parts.tsx';

const commentInAddress = () => /^#comment-(\d+)$/.exec(location.hash)?.[1] ?? null;

/** Returns the number of the comment that the address names (#comment-3), or null. */
function useCommentInAddress() {
  const [number, setNumber] = useState(commentInAddress);
  useEffect(() => {
    const follow = () => setNumber(commentInAddress());
    addEventListener('hashchange', follow);
    return () => removeEventListener('hashchange', follow);
  }, []);
  return number;
}

/**
 * Returns the number of the latest comment at the reader's last visit, and stores `latest` for the
 * next one.
 */
function useSeen(on: string, latest: string | undefined) {
  const seen = useRef<{ on: string; number: string | null }>({ on: '', number: null });
  if (seen.current.on !== on) seen.current = { on, number: readKept<string>(`seen-comment ${on}`) };
  useEffect(() => {
    if (latest && Number(latest) > Number(readKept<string>(`seen-comment ${on}`) ?? 0))
      keep(`seen-comment ${on}`, latest);
  }, [on, latest]);
  return seen.current.number;
}

/** Lists the open questions and concerns of the whole thread. */
function Open({ on }: { on: string }) {
  const answer = useAnswer(
    'comments',
    { on, open: true, limit: 20 },
    (event) => event.type.startsWith('comment.') && event.on === on,
  );
  if (!answer.value || answer.value.items.length === 0) return null;
  return (
    <div class="note warn">
      <p>
        <b>Still open{answer.value.more ? ', among others' : ''}:</b>
      </p>
      <ul>
        {answer.value.items.map(({ comment, author, kind, body }) => (
          <li>
            <a href={`#comment-${comment}`}>
              {kind} by {author}
            </a>
            : {(body ?? '').slice(0, 120)}
            {(body ?? '').length > 120 && ' …'}
          </li>
        ))}
      </ul>
    </div>
  );
}

/**
 * Shows the thread `on`: proposal/H-001, poll/lunch, decision/POLL/QUESTION or meeting/weekly.
 * `manages` is true if the reader is a manager of its proposal.
 */
export function Thread({
  on,
  title = 'Discussion',
  manages = false,
}: {
  on: string;
  title?: string;
  manages?: boolean;
}) {
  const reader = useReader();
  const wanted = useCommentInAddress();
  const thread = useThread(on, wanted, reader.id);
  const comments = thread.shown;
  const seen = useSeen(on, comments.at(-1)?.comment);
  useEffect(() => {
    if (!thread.loaded || !wanted) return;
    const target = document.getElementById(`comment-${wanted}`);
    target?.scrollIntoView({ block: 'start' });
    target?.focus({ preventScroll: true });
  }, [wanted, thread.loaded]);
  const known = new Map(comments.map((comment) => [comment.comment, comment]));
  const isFresh = ({ comment, author }: Api.Comment) =>
    author !== reader.id &&
    (thread.late.has(comment) || (seen !== null && Number(comment) > Number(seen)));
  const show = (comment: Api.Comment, above: string | null) => (
    <CommentItem
      key={comment.comment}
      comment={comment}
      reader={reader}
      manages={manages}
      fresh={isFresh(comment)}
      to={
        comment.reply_to && comment.reply_to !== above
          ? (known.get(comment.reply_to) ?? comment.reply_to)
          : null
      }
      sent={(number) => thread.showOwn(number)}
    />
  );
  return (
    <Section title={title} id="discussion">
      {thread.total > 0 && (
        <p class="quiet small">
          {thread.total === 1 ? '1 comment' : `${thread.total.toLocaleString('en')} comments`}
        </p>
      )}
      <Open on={on} />
      {thread.problem && <Failure problem={thread.problem} retry={() => thread.reload()} />}
      {!thread.loaded && !thread.problem && (
        <p class="quiet loading" role="status">
          Loading …
        </p>
      )}
      {thread.loaded && thread.total === 0 && <Empty>Nobody has commented yet.</Empty>}
      {thread.before > 0 && (
        <div>
          <button type="button" onClick={() => thread.showEarlier()}>
            Show {Math.min(PAGE, thread.before)} earlier comments
            {thread.before > PAGE && ` of ${thread.before.toLocaleString('en')}`}
          </button>
        </div>
      )}
      <ol class="thread">
        {groupsOf(comments).map(({ first, replies }) => (
          <li key={first.comment}>
            {show(first, null)}
            {replies.length > 0 && (
              <ol>
                {replies.map((reply) => (
                  <li key={reply.comment}>{show(reply, first.comment)}</li>
                ))}
              </ol>
            )}
          </li>
        ))}
      </ol>
      {thread.after > 0 && (
        <div>
          <button type="button" onClick={() => thread.showLater()}>
            Show {Math.min(PAGE, thread.after)} later comments
            {thread.after > PAGE && ` of ${thread.after.toLocaleString('en')}`}
          </button>
        </div>
      )}
      <p class="small" role="status">
        {thread.late.size > 0 && (
          <>
            <a href={`#comment-${[...thread.late].at(-1)}`}>
              {thread.late.size === 1 ? 'A new comment' : `${thread.late.size} new comments`}
            </a>{' '}
            since you opened this page
          </>
        )}
      </p>
      <Compose on={on} done={(number) => thread.showOwn(number)} />
    </Section>
  );
}
