// The form for a comment. The draft is stored in this browser until it has been sent.
import { useState } from 'preact/hooks';
import type * as Api from '../lib/answers.d.ts';
import { useKept } from '../lib/kept.ts';
import { canSign, useIdentity } from '../lib/keys.ts';
import { useProblem } from '../lib/problem.ts';
import { submitOnce } from '../lib/submit_once.ts';
import { Failure } from './parts.tsx';
import { bytesOf, Writing } from './writing.tsx';

const COMMENT_MOST = 16_384;

/** The kinds of comments. */
const KINDS: [Api.Comment['kind'], string, string][] = [
  ['comment', 'Comment', ''],
  ['question', 'Question', 'It stays open until you have an answer and resolve it.'],
  ['suggestion', 'Suggestion', 'Say what you would change, and how.'],
  [
    'concern',
    'Concern',
    'It stays open until you resolve it. A discussion on a track does not end before that.',
  ],
];

/** Shows the form. `voter` is set if the comment replies to that member's reasons in a poll. */
export function Compose({
  on,
  label = 'Write a comment',
  replyTo,
  voter,
  focus = false,
  cancel,
  done,
}: {
  on: string;
  label?: string;
  replyTo?: string;
  voter?: string;
  focus?: boolean;
  cancel?: () => void;
  done?: (comment: string) => void;
}) {
  const who = useIdentity();
  const [draft, setDraft] = useKept<{ text: string; kind: Api.Comment['kind'] }>(
    `comment ${on} ${replyTo ?? ''} ${voter ?? ''}`,
    { text: '', kind: 'comment' },
  );
  const [problem, setProblem] = useProblem();
  const [sending, setSending] = useState(false);
  if (who === undefined) return null;
  if (who === null || !canSign())
    return (
      <p>
        <a href="/keys">Sign in</a> to take part in the discussion.
      </p>
    );
  const ready = draft.text.trim() !== '' && bytesOf(draft.text) <= COMMENT_MOST && !sending;
  const send = async () => {
    if (!ready) return;
    setSending(true);
    setProblem(null);
    try {
      const { result } = await submitOnce('comment.add', {
        on,
        body: draft.text,
        kind: replyTo ? undefined : draft.kind,
        reply_to: replyTo ? Number(replyTo) : undefined,
        voter,
      });
      setDraft(null);
      done?.(result.comment);
    } catch (error) {
      setProblem(error);
    }
    setSending(false);
  };
  const kind = KINDS.find(([id]) => id === draft.kind) ?? KINDS[0];
  return (
    <form
      class="stack compose"
      onSubmit={(event) => {
        event.preventDefault();
        send();
      }}
    >
      {!replyTo && !voter && (
        <fieldset class="kinds">
          <legend class="hidden">Kind</legend>
          {KINDS.map(([id, name]) => (
            <label class="choice">
              <input
                type="radio"
                name={`kind ${on}`}
                checked={id === draft.kind}
                onChange={() => setDraft({ ...draft, kind: id })}
              />
              {name}
            </label>
          ))}
        </fieldset>
      )}
      <Writing
        label={label}
        value={draft.text}
        change={(text) => setDraft({ ...draft, text })}
        most={COMMENT_MOST}
        help={!replyTo && !voter && kind[2]}
        focus={focus}
        submit={send}
      />
      {problem && <Failure problem={problem} />}
      <div class="row">
        <button class="main" disabled={!ready} aria-busy={sending}>
          {sending ? 'Sending …' : 'Send'}
        </button>
        {cancel && (
          <button type="button" onClick={cancel}>
            Cancel
          </button>
        )}
        <span class="quiet small">Write @ to mention a member. Markdown works.</span>
      </div>
    </form>
  );
}
