// The form for a comment. The draft is stored in this browser until it has been sent.
import type * as Api from 'conclave-client/answers.ts';
import { useState } from 'preact/hooks';
import { useKept } from '../lib/kept.ts';
import { canSign, useIdentity } from '../lib/keys.ts';
import { t } from '../lib/language.tsx';
import { useProblem } from '../lib/problem.ts';
import { submitOnce } from '../lib/submit_once.ts';
import { Failure } from './parts.tsx';
import { bytesOf, Writing } from './writing.tsx';

const COMMENT_MAX = 16_384;

/** Returns the kinds of comments, each with its name and what it does. */
const kinds = (): [Api.Comment['kind'], string, string][] => [
  ['comment', t('Comment'), ''],
  ['question', t('Question'), t('It stays open until you have an answer and resolve it.')],
  ['suggestion', t('Suggestion'), t('Say what you would change, and how.')],
  ['concern', t('Concern'), t('It stays open until you resolve it, and voters see it.')],
];

/** Shows the form. `voter` is set if the comment replies to that member's reasons in a poll. */
export function Compose({
  on,
  label = t('Write a comment'),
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
        <a href="/sign-in">{t('Sign in to take part in the discussion')}</a>
      </p>
    );
  const ready = draft.text.trim() !== '' && bytesOf(draft.text) <= COMMENT_MAX && !sending;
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
  const kind = kinds().find(([id]) => id === draft.kind) ?? kinds()[0];
  return (
    <form
      class="stack compose"
      onSubmit={(event) => {
        event.preventDefault();
        send();
      }}
    >
      <Writing
        label={label}
        value={draft.text}
        change={(text) => setDraft({ ...draft, text })}
        most={COMMENT_MAX}
        focus={focus}
        rows={2}
        submit={send}
      />
      {!replyTo && !voter && (
        <fieldset class="kinds">
          <legend class="hidden">{t('Kind of comment')}</legend>
          {kinds().map(([id, name]) => (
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
          <p class="help" role="status">
            {kind[2]}
          </p>
        </fieldset>
      )}
      {problem && <Failure problem={problem} />}
      <div class="row">
        <button class="main" disabled={!ready} aria-busy={sending}>
          {sending ? t('Sending …') : t('Send')}
        </button>
        {cancel && (
          <button type="button" onClick={cancel}>
            {t('Cancel')}
          </button>
        )}
        <span class="quiet small">
          {t('Write @ and a name to mention somebody. Markdown works.')}
        </span>
      </div>
    </form>
  );
}
