// Lists the changes of a proposal since the reader's last visit.
import type * as Api from 'conclave-client/answers.ts';
import { useEffect, useRef } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import { keep, readKept } from '../lib/kept.ts';
import { t } from '../lib/language.tsx';

const COUNTED_MAX = 100;

export function News({
  proposal,
  reviews,
  member,
  compare,
}: {
  proposal: Api.Proposal;
  reviews: Api.Review[];
  member: string;
  compare: (revision: string) => void;
}) {
  const { id, revision, revised } = proposal;
  const seen = useRef(readKept<{ revision: string; time: number }>(`seen-proposal ${id}`)).current;
  const on = `proposal/${id}`;
  const comments = useAnswer(seen ? 'comments' : null, {
    on,
    since: seen && seen.time + 1,
    limit: COUNTED_MAX,
  });
  const last = useAnswer(
    'comments',
    { on, last: 1 },
    (event) => event.type === 'comment.added' && event.on === on,
  );
  const time = Math.max(
    ...[revised, ...reviews.map((review) => review.time), last.value?.items[0]?.time ?? 0].map(
      Number,
    ),
  );
  useEffect(() => {
    // changes that arrive while the page is hidden stay new for the next visit
    if (last.value && document.visibilityState === 'visible')
      keep(`seen-proposal ${id}`, { revision, time });
  }, [id, revision, time, last.value]);
  if (!seen) return null;
  const newReviews = reviews.filter(
    (review) => Number(review.time) > seen.time && review.member !== member,
  );
  const newComments = (comments.value?.items ?? []).filter(({ author }) => author !== member);
  const count = newComments.length;
  const newText = Number(revision) > Number(seen.revision);
  if (!newText && newReviews.length === 0 && count === 0) return null;
  return (
    <p class="row small ">
      <b>{t('New since your last visit:')}</b>
      {newText && (
        <button type="button" class="link" onClick={() => compare(seen.revision)}>
          {t('See what changed')}
        </button>
      )}
      {newReviews.length > 0 && (
        <a href="#reviews">
          {t({ one: '{count} review', other: '{count} reviews' }, { count: newReviews.length })}
        </a>
      )}
      {count > 0 && (
        <a href={`#comment-${newComments[0].comment}`}>
          {comments.value?.more
            ? t('Many comments')
            : t({ one: '{count} comment', other: '{count} comments' }, { count })}
        </a>
      )}
    </p>
  );
}
