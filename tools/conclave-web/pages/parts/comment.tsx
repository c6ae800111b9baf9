// A comment, with buttons for everything that its reader may do. docs/guides/DISCUSSION.md has the
// rules.
import { useState } from 'preact/hooks';
import { useLoaded } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { get, pathOf } from '../lib/api.ts';
import { useProblem } from '../lib/problem.ts';
import { may, type Reader } from '../lib/reader.ts';
import { submitOnce } from '../lib/submit_once.ts';
import { Time } from '../lib/time.tsx';
import { Compose } from './compose.tsx';
import { Markdown } from './markdown.tsx';
import { Action, Badge, Failure } from './parts.tsx';
import { Writing } from './writing.tsx';

const WARNS_FOR_MS = 86_400_000; // only newer comments show warnings, which cost a request
const COMMENT_MOST = 16_384;
const REASON_MOST = 4096;

export const Member = ({ id }: { id: string }) => (
  <a class="member" href={`/${pathOf('members', id)}`}>
    {id}
  </a>
);

function State({ comment: { kind, open, resolved } }: { comment: Api.Comment }) {
  const isIssue = kind === 'question' || kind === 'concern';
  return (
    <>
      {kind !== 'comment' && (
        <Badge tone={open ? 'warn' : isIssue ? 'good' : 'accent'}>
          {open ? `open ${kind}` : kind}
        </Badge>
      )}
      {resolved && <span class="quiet small">resolved by {resolved.by}</span>}
    </>
  );
}

/** Shows a form with one text field. */
function Ask({
  label,
  button,
  text: begun = '',
  most,
  send,
  close,
}: {
  label: string;
  button: string;
  text?: string;
  most: number;
  send: (text: string) => Promise<unknown>;
  close: () => void;
}) {
  const [text, setText] = useState(begun);
  const [problem, setProblem] = useProblem();
  const [sending, setSending] = useState(false);
  const submit = async () => {
    if (sending || text.trim() === '' || text === begun) return;
    setSending(true);
    await send(text).then(close, (error: unknown) => {
      setProblem(error);
      setSending(false);
    });
  };
  return (
    <form
      class="stack"
      onSubmit={(event) => {
        event.preventDefault();
        submit();
      }}
    >
      <Writing label={label} value={text} change={setText} most={most} submit={submit} focus />
      {problem && <Failure problem={problem} />}
      <div class="row">
        <button class="main" aria-busy={sending} disabled={text.trim() === '' || text === begun}>
          {button}
        </button>
        <button type="button" onClick={close}>
          Cancel
        </button>
      </div>
    </form>
  );
}

/** Shows the earlier versions of a comment. */
function Earlier({ comment }: { comment: Api.Comment }) {
  const [versions, setVersions] = useState<Api.CommentGetAnswer['versions'] | null>(null);
  const [problem, setProblem] = useProblem();
  const load = () =>
    get('comments/{comment}', { comment: comment.comment }).then(
      (answer) => setVersions(answer.versions.slice(0, -1).reverse()),
      setProblem,
    );
  return (
    <details onToggle={(event) => event.currentTarget.open && load()}>
      <summary class="small">
        Changed <Time at={comment.edited} />
      </summary>
      {problem && <Failure problem={problem} />}
      {versions?.map((version) => (
        <div class="earlier">
          <p class="quiet small">
            Text from <Time at={version.time} />
          </p>
          <Markdown text={version.body ?? ''} level={5} />
        </div>
      ))}
    </details>
  );
}

/** Shows who has hidden a comment, and why. */
function Hidden({
  comment,
  hidden,
}: {
  comment: string;
  hidden: NonNullable<Api.Comment['hidden']>;
}) {
  const [text, setText] = useState('');
  const show = async () =>
    setText((await get('comments/{comment}', { comment, hidden: true })).body ?? '');
  return (
    <>
      <p class="quiet">
        Hidden by {hidden.by} <Time at={hidden.time} />: {hidden.reason}
      </p>
      {text ? <Markdown text={text} level={5} /> : <Action run={show}>Show the text</Action>}
    </>
  );
}

/** Warns the author of a new or edited comment about mentions that reach nobody. */
function Unreached({ comment }: { comment: Api.Comment }) {
  const { comment: number, body, time, edited } = comment;
  const isNew = Date.now() - Math.max(Number(time), Number(edited)) < WARNS_FOR_MS;
  const { value } = useLoaded(
    isNew && body?.includes('@') ? `warnings of ${number} ${edited}` : null,
    () => get('comments/{comment}', { comment: number, warnings: true }),
  );
  return (value?.warnings ?? []).map((warning) => (
    <p class="note warn" role="status">
      {warning}.
    </p>
  ));
}

function Actions({
  comment,
  reader,
  manages,
  open,
}: {
  comment: Api.Comment;
  reader: Reader;
  manages: boolean;
  open: (form: string) => void;
}) {
  const { comment: number, author, kind, hidden } = comment;
  const change = (what: 'resolve' | 'reopen' | 'unhide') => () =>
    submitOnce(`comment.${what}`, { comment: Number(number) });
  const isIssue = kind === 'question' || kind === 'concern';
  const isMine = author === reader.id;
  // Under a constitution, hiding a concern does not resolve it.
  const isBoundConcern = reader.bound && kind === 'concern' && comment.open;
  const resolves =
    (isIssue && !hidden && (isMine || reader.chair)) || (isBoundConcern && (isMine || manages));
  if (reader.id === '') return null;
  return (
    <div class="row actions">
      {!hidden && (
        <button type="button" onClick={() => open('reply')}>
          Reply<span class="hidden"> to {author}</span>
        </button>
      )}
      {resolves && (
        <Action run={change(comment.open ? 'resolve' : 'reopen')}>
          {comment.open ? 'Resolve' : 'Reopen'}
        </Action>
      )}
      {isMine && !hidden && (
        <button type="button" onClick={() => open('edit')}>
          Edit
        </button>
      )}
      {may(reader, 'moderate') &&
        (hidden ? (
          <Action run={change('unhide')}>Show again</Action>
        ) : (
          <button type="button" onClick={() => open('hide')}>
            Hide
          </button>
        ))}
    </div>
  );
}

/**
 * Shows a comment. `to` is the comment to which it replies, or just that comment's number. It is
 * null if that comment is directly above.
 */
export function CommentItem({
  comment,
  reader,
  manages = false,
  fresh = false,
  to,
  sent,
}: {
  comment: Api.Comment;
  reader: Reader;
  manages?: boolean;
  fresh?: boolean;
  to?: Api.Comment | string | null;
  sent: (comment: string) => void;
}) {
  const [form, setForm] = useState('');
  const { comment: number, author, body, hidden, voter } = comment;
  const close = () => setForm('');
  const name = `comment-${number}`;
  const edit = (text: string) =>
    submitOnce('comment.edit', { comment: Number(number), body: text });
  const hide = (reason: string) => submitOnce('comment.hide', { comment: Number(number), reason });
  const answered = typeof to === 'string' ? to : to?.comment;
  return (
    <article class="comment" id={name} tabindex={-1} aria-label={`${comment.kind} by ${author}`}>
      <p class="row about">
        <Member id={author} />
        <State comment={comment} />
        {fresh && <Badge tone="accent">new</Badge>}
        <a class="quiet small" href={`#${name}`}>
          <Time at={comment.time} />
        </a>
      </p>
      {answered && (
        <p class="quiet small">
          Answers{' '}
          <a href={`#comment-${answered}`}>
            {typeof to === 'object' && to ? `${to.author}: ${excerpt(to)}` : `comment ${answered}`}
          </a>
        </p>
      )}
      {voter && (
        <p class="quiet small">
          On the reasons of <Member id={voter} />
        </p>
      )}
      {form === 'edit' ? (
        <Ask
          label="Your text"
          button="Save"
          text={body ?? ''}
          most={COMMENT_MOST}
          send={edit}
          close={close}
        />
      ) : hidden ? (
        <Hidden comment={number} hidden={hidden} />
      ) : (
        <Markdown text={body ?? ''} level={5} />
      )}
      {author === reader.id && !hidden && <Unreached comment={comment} />}
      {comment.edited !== '0' && !hidden && <Earlier comment={comment} />}
      {form === '' && (
        <Actions comment={comment} reader={reader} manages={manages} open={setForm} />
      )}
      {form === 'hide' && (
        <Ask
          label="Why do you hide it? Everybody can read this."
          button="Hide"
          most={REASON_MOST}
          send={hide}
          close={close}
        />
      )}
      {form === 'reply' && (
        <Compose
          on={comment.on}
          replyTo={number}
          label={`Your reply to ${author}`}
          focus
          cancel={close}
          done={(reply) => {
            close();
            sent(reply);
          }}
        />
      )}
    </article>
  );
}

/** Returns the beginning of a comment. */
function excerpt({ body, hidden }: Api.Comment) {
  const line = hidden ? 'a hidden comment' : (body ?? '').replaceAll(/\s+/g, ' ');
  return line.length > 60 ? `${line.slice(0, 57)} …` : line;
}
