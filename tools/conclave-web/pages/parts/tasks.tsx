// A list of tasks, and the forms to finish and to add a task. docs/guides/TASKS.md has the rules.
import type { ComponentChildren, TargetedEvent } from 'preact';
import { useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import type * as Api from '../lib/answers.d.ts';
import { needMember } from '../lib/member_id.ts';
import { useProblem } from '../lib/problem.ts';
import { may, type Reader } from '../lib/reader.ts';
import { submitOnce } from '../lib/submit_once.ts';
import { dateTime, Time, TimeIn } from '../lib/time.tsx';
import { pageOf } from '../lib/todo.ts';
import type { Tone } from '../lib/tone.ts';
import { Member } from './comment.tsx';
import { Badge, Empty, Failure, Field, Loaded } from './parts.tsx';

export const TASK_STATES: Record<string, { tone: Tone; name: string }> = {
  open: { tone: '', name: 'open' },
  doing: { tone: 'accent', name: 'in progress' },
  done: { tone: 'good', name: 'done' },
  dropped: { tone: '', name: 'dropped' },
};

const STATUS_ORDER = ['open', 'doing', 'done', 'dropped'] as const;

export const isUnfinished = ({ status }: Api.Task) => status === 'open' || status === 'doing';
export const isOverdue = (task: Api.Task) =>
  isUnfinished(task) && task.due !== '0' && Number(task.due) < Date.now();

/** Shows a form that submits a command. */
function Form({
  button,
  close,
  send,
  ready = true,
  children,
}: {
  button: string;
  close?: () => void;
  send: () => Promise<unknown>;
  ready?: boolean;
  children?: ComponentChildren;
}) {
  const [problem, setProblem] = useProblem();
  const [sending, setSending] = useState(false);
  const submit = async (event: Event) => {
    event.preventDefault();
    if (sending || !ready) return;
    setSending(true);
    setProblem(null);
    await send().then(() => close?.(), setProblem);
    setSending(false);
  };
  return (
    <form class="stack" onSubmit={submit}>
      {children}
      {problem && <Failure problem={problem} />}
      <div class="row">
        <button class="main" aria-busy={sending} disabled={!ready}>
          {button}
        </button>
        {close && (
          <button type="button" onClick={close}>
            Cancel
          </button>
        )}
      </div>
    </form>
  );
}

function Change({ task, close }: { task: Api.Task; close: () => void }) {
  const [status, setStatus] = useState<Api.Task['status']>(isUnfinished(task) ? 'done' : 'open');
  const [note, setNote] = useState('');
  const send = () =>
    submitOnce('task.update', {
      task: Number(task.task),
      status: status === task.status ? undefined : status,
      note: note.trim() || undefined,
    });
  return (
    <Form
      button="Save"
      close={close}
      send={send}
      ready={status !== task.status || note.trim() !== ''}
    >
      <fieldset>
        <legend>{task.title} is</legend>
        <div class="row">
          {STATUS_ORDER.map((value) => (
            <label class="choice">
              <input
                type="radio"
                name={`task ${task.task}`}
                checked={status === value}
                onChange={() => setStatus(value)}
              />
              {TASK_STATES[value].name}
            </label>
          ))}
        </div>
      </fieldset>
      <Field label="Note" help="Optional: what came out of it, or why it waits">
        {(attributes) => (
          <input
            {...attributes}
            value={note}
            onInput={(event) => setNote(event.currentTarget.value)}
          />
        )}
      </Field>
    </Form>
  );
}

/** Shows the notes of a task. */
function History({ task }: { task: Api.Task }) {
  const answer = useAnswer(
    'tasks/{task}/history',
    { task: task.task, limit: 1000 },
    (event) => event.type === 'task.changed' && event.task === task.task,
  );
  return (
    <Loaded from={answer}>
      {({ items }) => (
        <ul class="notes small">
          {items.map((change) => (
            <li>
              <span class="quiet">
                {change.author}, <Time at={change.time} />:
              </span>{' '}
              {TASK_STATES[change.status].name}
              {change.note && <> – {change.note}</>}
            </li>
          ))}
        </ul>
      )}
    </Loaded>
  );
}

function Item({
  task,
  mayChange,
  showSubject,
}: {
  task: Api.Task;
  mayChange: boolean;
  showSubject: boolean;
}) {
  const [open, setOpen] = useState('');
  const state = TASK_STATES[task.status];
  return (
    <li class="stack tight">
      <div class="row spread">
        <span class={isUnfinished(task) ? '' : 'quiet'}>{task.title}</span>
        <span>
          {isOverdue(task) ? (
            <Badge tone="bad">overdue</Badge>
          ) : (
            <Badge tone={state.tone}>{state.name}</Badge>
          )}
        </span>
      </div>
      <p class="quiet small">
        <Member id={task.owner} />
        {isUnfinished(task) && task.due !== '0' && (
          <>
            , <TimeIn id={isOverdue(task) ? 'time.was_due' : 'time.due'} at={task.due} />
          </>
        )}
        {showSubject && (
          <>
            , for <a href={pageOf(task.on)}>{task.on.replace(/^\w+\//, '')}</a>
          </>
        )}
      </p>
      {open === 'history' && <History task={task} />}
      {open === 'change' ? (
        <Change task={task} close={() => setOpen('')} />
      ) : (
        <div class="row actions">
          {mayChange && (
            <button type="button" onClick={() => setOpen('change')}>
              {isUnfinished(task) ? 'Finish or change' : 'Open again'}
              <span class="hidden">: {task.title}</span>
            </button>
          )}
          <button
            type="button"
            aria-expanded={open === 'history'}
            onClick={() => setOpen(open ? '' : 'history')}
          >
            Notes<span class="hidden"> on {task.title}</span>
          </button>
        </div>
      )}
    </li>
  );
}

/** Lists tasks. `manages` is true if the reader may change all of them. */
export const TaskList = ({
  tasks,
  reader,
  manages = false,
  showSubject = false,
}: {
  tasks: Api.Task[];
  reader: Reader;
  manages?: boolean;
  showSubject?: boolean;
}) => (
  <ul class="list">
    {tasks.map((task) => (
      <Item
        key={task.task}
        task={task}
        mayChange={manages || may(reader, 'moderate') || task.owner === reader.id}
        showSubject={showSubject}
      />
    ))}
  </ul>
);

function Add({
  on,
  reader,
  manages,
  close,
}: {
  on: string;
  reader: Reader;
  manages: boolean;
  close: () => void;
}) {
  const [task, setTask] = useState({ title: '', owner: reader.id, due: '' });
  const set = (name: string) => (event: TargetedEvent<HTMLInputElement>) =>
    setTask({ ...task, [name]: event.currentTarget.value });
  const past = task.due !== '' && new Date(task.due).getTime() <= Date.now();
  const ownerId = async () =>
    task.owner.trim() === reader.id ? reader.id : (await needMember(task.owner.trim())).id;
  const send = async () =>
    submitOnce('task.add', {
      on,
      title: task.title.trim(),
      owner: await ownerId(),
      due: task.due ? new Date(task.due).getTime() : undefined,
    });
  return (
    <Form
      button="Add the task"
      close={close}
      send={send}
      ready={task.title.trim() !== '' && task.owner.trim() !== '' && !past}
    >
      <Field label="What is to be done?">
        {(attributes) => (
          <input {...attributes} value={task.title} onInput={set('title')} maxlength={250} />
        )}
      </Field>
      {manages && (
        <Field label="Who does it?" help="The id of a member">
          {(attributes) => <input {...attributes} value={task.owner} onInput={set('owner')} />}
        </Field>
      )}
      <Field
        label="Until when?"
        help="Optional"
        wrong={past && `${dateTime(new Date(task.due).getTime())} is over.`}
      >
        {(attributes) => (
          <input {...attributes} type="datetime-local" value={task.due} onInput={set('due')} />
        )}
      </Field>
    </Form>
  );
}

/** Shows the tasks about a subject. */
export function Tasks({ on, reader, manages }: { on: string; reader: Reader; manages: boolean }) {
  const [adding, setAdding] = useState(false);
  const answer = useAnswer(
    'tasks',
    { on, limit: 1000 },
    (event) => event.type.startsWith('task.') && event.on === on,
  );
  return (
    <Loaded from={answer}>
      {({ items }) => (
        <>
          {items.length === 0 && !adding && <Empty>There are no tasks yet.</Empty>}
          <TaskList tasks={items} reader={reader} manages={manages} />
          {adding ? (
            <Add
              on={on}
              reader={reader}
              manages={manages || may(reader, 'moderate')}
              close={() => setAdding(false)}
            />
          ) : (
            reader.id !== '' && (
              <div>
                <button type="button" onClick={() => setAdding(true)}>
                  Add a task
                </button>
              </div>
            )
          )}
        </>
      )}
    </Loaded>
  );
}
