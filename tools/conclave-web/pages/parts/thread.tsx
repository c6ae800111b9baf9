// The discussion of a subject.
import type * as Api from 'conclave-client/answers.ts';
import { useEffect, useRef, useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import { keep, readKept } from '../lib/kept.ts';
import { t, tx } from '../lib/language.tsx';
import { useReader } from '../lib/reader.ts';
import { groupsOf, useThread } from '../lib/thread.ts';
import { CommentItem, Excerpt } from './comment.tsx';
import { Compose } from './compose.tsx';
import { Failure, Section } from './parts.tsx';
import { Name } from './person.tsx';

/** In a thread of up to this many comments, readers find the open ones without a list. */
const SHORT = 4;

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
        <b>{answer.value.more ? t('Still open, among others:') : t('Still open:')}</b>
      </p>
      <ul class="bullets">
        {answer.value.items.map((each) => {
          const values = { name: <Name id={each.author} /> };
          return (
            <li>
              <a href={`#comment-${each.comment}`}>
                {each.kind === 'concern'
                  ? tx('Concern of {name}', values)
                  : tx('Question of {name}', values)}
              </a>{' '}
              <Excerpt comment={each} />
            </li>
          );
        })}
      </ul>
    </div>
  );
}

/**
 * Shows the thread `on`: proposal/H-001, poll/lunch, decision/POLL/QUESTION or meeting/weekly.
 * `manages` is true if the reader is a manager of its proposal, and `owner` is its author.
 */
export function Thread({
  on,
  title = t('Discussion'),
  manages = false,
  owner,
}: {
  on: string;
  title?: string;
  manages?: boolean;
  owner?: string;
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
      isOwner={comment.author === owner}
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
    <Section
      title={title}
      id="discussion"
      aside={
        thread.total > 0 && (
          <span class="small">
            {t({ one: '{count} comment', other: '{count} comments' }, { count: thread.total })}
          </span>
        )
      }
    >
      {thread.total > SHORT && <Open on={on} />}
      {thread.problem && <Failure problem={thread.problem} retry={() => thread.reload()} />}
      {!thread.loaded && !thread.problem && (
        <p class="quiet loading" role="status">
          {t('Loading …')}
        </p>
      )}

      {thread.before > 0 && (
        <div>
          <button type="button" onClick={() => thread.showEarlier()}>
            {t('Show earlier comments ({count})', { count: thread.before })}
          </button>
        </div>
      )}
      <ol class="thread" hidden={comments.length === 0}>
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
            {t('Show later comments ({count})', { count: thread.after })}
          </button>
        </div>
      )}
      <p class="small" role="status">
        {thread.late.size > 0 && (
          <a href={`#comment-${[...thread.late].at(-1)}`}>
            {t(
              {
                one: '{count} new comment since you opened this page',
                other: '{count} new comments since you opened this page',
              },
              { count: thread.late.size },
            )}
          </a>
        )}
      </p>
      <Compose on={on} done={(number) => thread.showOwn(number)} />
    </Section>
  );
}
