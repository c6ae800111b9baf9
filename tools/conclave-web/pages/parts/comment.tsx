// A comment, with buttons for everything that its reader may do. docs/guides/TRACKS.md has the
// rules.
import type * as Api from 'conclave-client/answers.ts';
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { useAnswer, useLoaded } from '../lib/answer.ts';
import { get } from '../lib/api.ts';
import { t, tx } from '../lib/language.tsx';
import { splitMentions, withNames } from '../lib/mention.ts';
import { useName, useNames } from '../lib/names.ts';
import { aboutMember } from '../lib/people.ts';
import { useProblem } from '../lib/problem.ts';
import { may, useReader, type Reader } from '../lib/reader.ts';
import { submitOnce } from '../lib/submit_once.ts';
import { Time } from '../lib/time.tsx';
import { Compose } from './compose.tsx';
import { Markdown } from './markdown.tsx';
import { Action, Badge, Failure } from './parts.tsx';
import { Face, Name } from './person.tsx';
import { Withhold } from './withhold.tsx';
import { Writing } from './writing.tsx';

const WARNS_FOR_MS = 86_400_000; // only newer comments show warnings, which cost a request
const COMMENT_MAX = 16_384;
const REASON_MAX = 4096;

const EXCERPT_MAX = 100;

function State({ comment: { kind, open, resolved } }: { comment: Api.Comment }) {
  const name = {
    comment: '',
    suggestion: t('Suggestion'),
    question: open ? t('Open question') : t('Question'),
    concern: open ? t('Open concern') : t('Concern'),
  }[kind];
  return (
    <>
      {name && <Badge tone={open ? 'warn' : ''}>{name}</Badge>}
      {resolved && (
        <span class="small">{tx('Resolved by {name}', { name: <Name id={resolved.by} /> })}</span>
      )}
    </>
  );
}

/** Shows the beginning of a comment in one line. */
export function Excerpt({ comment: { body, hidden } }: { comment: Api.Comment }) {
  const line = (body ?? '').replaceAll(/\s+/g, ' ').slice(0, 4 * EXCERPT_MAX);
  const ids = splitMentions(line).filter((_, at) => at % 2 === 1);
  const nameOf = useNames(ids);
  const letters = [...withNames(line, new Map(ids.map((id) => [id, nameOf(id)])))];
  if (hidden) return <>{t('(a hidden comment)')}</>;
  return (
    <bdi>
      {letters.slice(0, EXCERPT_MAX).join('')}
      {letters.length > EXCERPT_MAX && ' …'}
    </bdi>
  );
}

/** Shows the author's face, and beside it the author's name, `marks` and `children`. */
const Said = ({
  comment,
  marks,
  children,
}: {
  comment: Api.Comment;
  marks: ComponentChildren;
  children: ComponentChildren;
}) => (
  <>
    <Face id={comment.author} />
    <div class="said">
      <div class="by">
        <Name id={comment.author} link />
        {marks}
        <State comment={comment} />
      </div>
      {children}
    </div>
  </>
);

/** Shows a comment away from its thread, without actions. */
export const Quoted = ({ comment }: { comment: Api.Comment }) => (
  <Said
    comment={comment}
    marks={
      <span class="small">
        <Time at={comment.time} />
      </span>
    }
  >
    {comment.hidden ? (
      <Excerpt comment={comment} />
    ) : (
      <Markdown text={comment.body ?? ''} level={3} />
    )}
  </Said>
);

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
          {t('Cancel')}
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
        <span>{tx('Changed {time}', { time: <Time at={comment.edited} /> })}</span>
      </summary>
      {problem && <Failure problem={problem} />}
      {versions?.map((version) => (
        <div class="earlier">
          <p class="quiet small">{tx('Written {time}', { time: <Time at={version.time} /> })}</p>
          <Markdown text={version.body ?? ''} level={3} />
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
  const { bound } = useReader();
  const [text, setText] = useState('');
  const show = async () =>
    setText((await get('comments/{comment}', { comment, hidden: true })).body ?? '');
  return (
    <>
      <p class="quiet">
        {tx('{name} hid this {time}: {reason}', {
          name: <Name id={hidden.by} />,
          time: <Time at={hidden.time} />,
          reason: hidden.reason,
        })}
      </p>
      {bound && (
        <p class="small">{t('To appeal, propose to show comment {comment} again.', { comment })}</p>
      )}
      {text ? <Markdown text={text} level={3} /> : <Action run={show}>{t('Show the text')}</Action>}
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
  const mayBeOrphaned = isBoundConcern && reader.active && comment.on.startsWith('proposal/');
  const critic = useAnswer(
    mayBeOrphaned ? 'members/{id}' : null,
    { id: author },
    aboutMember(author),
  ).value;
  const resolves =
    (isIssue && !hidden && (isMine || reader.chair)) ||
    (isBoundConcern && (isMine || manages || critic?.out));
  const allVersions = async () =>
    (await get('comments/{comment}', { comment: number, hidden: true })).versions.map(
      ({ body }) => body,
    );
  const withhold = (
    <Withhold texts={[comment.body]} of={author} more={allVersions} hasMore={hidden !== null} />
  );
  if (reader.id === '') return withhold;
  return (
    <div class="row actions">
      {!hidden && (
        <button type="button" onClick={() => open('reply')}>
          <span aria-hidden="true">{t('Reply')}</span>
          <span class="hidden">{tx('Reply to {name}', { name: <Name id={author} /> })}</span>
        </button>
      )}
      {resolves && (
        <Action run={change(comment.open ? 'resolve' : 'reopen')}>
          {comment.open ? t('Resolve') : t('Reopen')}
        </Action>
      )}
      {isMine && !hidden && (
        <button type="button" onClick={() => open('edit')}>
          {t('Edit')}
        </button>
      )}
      {may(reader, 'moderate') &&
        (hidden ? (
          <Action run={change('unhide')}>{t('Show again')}</Action>
        ) : (
          <button type="button" onClick={() => open('hide')}>
            {t('Hide')}
          </button>
        ))}
      {withhold}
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
  isOwner,
  fresh = false,
  to,
  sent,
}: {
  comment: Api.Comment;
  reader: Reader;
  manages?: boolean;
  isOwner: boolean;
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
  const authorName = useName(author);
  const marks = (
    <>
      <a class="small" href={`#${name}`}>
        <Time at={comment.time} />
      </a>
      {isOwner && <Badge>{t('Author')}</Badge>}
      {fresh && <Badge tone="accent">{t('New##a comment')}</Badge>}
    </>
  );
  return (
    <article
      class="comment"
      id={name}
      tabindex={-1}
      aria-label={t('Comment by {name}', { name: authorName })}
    >
      <Said comment={comment} marks={marks}>
        {answered && (
          <p class="small">
            <a href={`#comment-${answered}`}>
              {typeof to === 'object' && to
                ? tx('Answers {name}: {text}', {
                    name: <Name id={to.author} />,
                    text: <Excerpt comment={to} />,
                  })
                : t('Answers an earlier comment')}
            </a>
          </p>
        )}
        {voter && (
          <p class="small">{tx('On the reasons of {name}', { name: <Name id={voter} link /> })}</p>
        )}
        {form === 'edit' ? (
          <Ask
            label={t('Your text')}
            button={t('Save')}
            text={body ?? ''}
            most={COMMENT_MAX}
            send={edit}
            close={close}
          />
        ) : hidden ? (
          <Hidden comment={number} hidden={hidden} />
        ) : (
          <Markdown text={body ?? ''} level={3} />
        )}
        {author === reader.id && !hidden && <Unreached comment={comment} />}
        {comment.edited !== '0' && !hidden && <Earlier comment={comment} />}
        {form === '' && (
          <Actions comment={comment} reader={reader} manages={manages} open={setForm} />
        )}
        {form === 'hide' && (
          <Ask
            label={t('Why do you hide it? Everybody can read this.')}
            button={t('Hide')}
            most={REASON_MAX}
            send={hide}
            close={close}
          />
        )}
        {form === 'reply' && (
          <Compose
            on={comment.on}
            replyTo={number}
            label={t('Your reply to {name}', { name: authorName })}
            focus
            cancel={close}
            done={(reply) => {
              close();
              sent(reply);
            }}
          />
        )}
      </Said>
    </article>
  );
}
