// A list of tasks, and the forms to finish and to add a task. docs/guides/TRACKS.md has the rules.
import type * as Api from 'conclave-client/answers.ts';
import type { ComponentChildren, TargetedEvent } from 'preact';
import { useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import { get } from '../lib/api.ts';
import { t, tx } from '../lib/language.tsx';
import { useProblem } from '../lib/problem.ts';
import { isAmong, may, type Reader } from '../lib/reader.ts';
import { submitOnce } from '../lib/submit_once.ts';
import { dateTime, Time } from '../lib/time.tsx';
import type { Tone } from '../lib/tone.ts';
import { MemberPicker } from './member_picker.tsx';
import { Badge, Empty, Failure, Field, Loaded } from './parts.tsx';
import { Face, Name } from './person.tsx';
import { Subject } from './subject.tsx';
import { Withhold } from './withhold.tsx';

type Standing = Pick<Api.Task, 'status' | 'due'>;

const TONES: Record<string, Tone> = { doing: 'accent', done: 'good' };

const stateName = (status: Api.Task['status']) =>
  ({ open: t('Open##a task'), doing: t('In progress'), done: t('Done'), dropped: t('Dropped') })[
    status
  ];

const STATUS_ORDER = ['open', 'doing', 'done', 'dropped'] as const;

export const isUnfinished = ({ status }: Standing) => status === 'open' || status === 'doing';
export const isOverdue = (task: Standing) =>
  isUnfinished(task) && task.due !== '0' && Number(task.due) < Date.now();

export const TaskBadge = ({ task }: { task: Standing }) =>
  isOverdue(task) ? (
    <Badge tone="bad">{t('Overdue')}</Badge>
  ) : (
    <Badge tone={TONES[task.status]}>{stateName(task.status)}</Badge>
  );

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
            {t('Cancel')}
          </button>
        )}
      </div>
    </form>
  );
}

/** Returns whether this is a track for applications, whose tasks only its managers plan. */
export const managersPlan = (found?: Api.Track) =>
  found?.track.from?.join() === 'applicants' &&
  Boolean(found.track.managers?.length) &&
  !found.track.managers?.includes('author');

/** Returns whether the reader was given this task for an application, and so can only do it. */
function useIsImposed({ on, owner, author }: Api.Task, reader: Reader) {
  const [kind, id] = on.split('/');
  const isGiven = reader.bound && kind === 'proposal' && owner === reader.id && author !== owner;
  const proposal = useAnswer(isGiven ? 'proposals/{id}' : null, { id }).value;
  const track = useAnswer(proposal?.step ? 'tracks/{id}' : null, {
    id: proposal?.track ?? '',
    version: proposal?.step?.version,
  }).value;
  return managersPlan(track) && !isAmong(reader, track?.track.managers) && !may(reader, 'moderate');
}

function Change({ task, mayDrop, close }: { task: Api.Task; mayDrop: boolean; close: () => void }) {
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
      button={t('Save')}
      close={close}
      send={send}
      ready={status !== task.status || note.trim() !== ''}
    >
      <fieldset>
        <legend>{t('How far is it?')}</legend>
        <div class="row">
          {STATUS_ORDER.filter((value) => mayDrop || value !== 'dropped').map((value) => (
            <label class="choice">
              <input
                type="radio"
                name={`task ${task.task}`}
                checked={status === value}
                onChange={() => setStatus(value)}
              />
              {stateName(value)}
            </label>
          ))}
        </div>
      </fieldset>
      <Field label={t('Note')} help={t('Optional: what came out of it, or why it waits')}>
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

/** The cluster allows so many changes of one task. */
const CHANGES_MAX = 1000;

/** Shows the notes of a task. */
function History({ task }: { task: Api.Task }) {
  const answer = useAnswer(
    'tasks/{task}/history',
    { task: task.task, limit: CHANGES_MAX },
    (event) => event.type === 'task.changed' && event.task === task.task,
  );
  return (
    <Loaded from={answer}>
      {({ items }) => (
        <ul class="notes small">
          {items.map((change) => (
            <li>
              <span class="soft">
                <Name id={change.author} />, <Time at={change.time} />:
              </span>{' '}
              {stateName(change.status)}
              {change.note && (
                <>
                  {' '}
                  – <bdi>{change.note}</bdi>
                </>
              )}
            </li>
          ))}
        </ul>
      )}
    </Loaded>
  );
}

function Item({
  task,
  reader,
  mayChange,
  showSubject,
}: {
  task: Api.Task;
  reader: Reader;
  mayChange: boolean;
  showSubject: boolean;
}) {
  const [open, setOpen] = useState('');
  const isImposed = useIsImposed(task, reader);
  const notes = async () => {
    const history = await get('tasks/{task}/history', { task: task.task, limit: CHANGES_MAX });
    return history.items.map(({ note }) => note);
  };
  const time = <Time at={task.due} />;
  return (
    <li class="task">
      <Face id={task.owner} />
      <div class="grow stack">
        <div class="row spread">
          <b class={isUnfinished(task) ? '' : 'soft'}>
            <bdi>{task.title}</bdi>
          </b>
          <TaskBadge task={task} />
        </div>
        <p class="row small">
          <Name id={task.owner} link />
          {isUnfinished(task) && task.due !== '0' && (
            <span>
              {isOverdue(task) ? tx('Was due {time}', { time }) : tx('Due {time}', { time })}
            </span>
          )}
          {showSubject && <Subject on={task.on} />}
        </p>
        {open === 'history' && <History task={task} />}
        {open === 'history' && <Withhold texts={[task.title]} more={notes} />}
        {open === 'change' ? (
          <Change task={task} mayDrop={!isImposed} close={() => setOpen('')} />
        ) : (
          <div class="row">
            {mayChange && (isUnfinished(task) || !isImposed) && (
              <button type="button" class="link small" onClick={() => setOpen('change')}>
                {isUnfinished(task) ? t('Finish or change') : t('Open again')}
                <span class="unseen">: {task.title}</span>
              </button>
            )}
            <button
              type="button"
              class="link small"
              aria-expanded={open === 'history'}
              onClick={() => setOpen(open ? '' : 'history')}
            >
              {t('Notes')}
              <span class="unseen">: {task.title}</span>
            </button>
          </div>
        )}
      </div>{' '}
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
        reader={reader}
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
  const send = async () =>
    submitOnce('task.add', {
      on,
      title: task.title.trim(),
      owner: task.owner,
      due: task.due ? new Date(task.due).getTime() : undefined,
    });
  return (
    <Form
      button={t('Add the task')}
      close={close}
      send={send}
      ready={task.title.trim() !== '' && task.owner !== '' && !past}
    >
      <Field label={t('What is to be done?')}>
        {(attributes) => (
          <input {...attributes} value={task.title} onInput={set('title')} maxlength={250} />
        )}
      </Field>
      {manages && (
        <MemberPicker
          label={t('Who does it?')}
          value={task.owner}
          change={(owner) => setTask({ ...task, owner })}
        />
      )}
      <Field
        label={t('Until when?')}
        help={t('Optional')}
        wrong={
          past &&
          t('{time} is over. Choose a later time.', {
            time: dateTime(new Date(task.due).getTime()),
          })
        }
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
          {items.length === 0 && reader.id === '' && <Empty>{t('There are no tasks yet.')}</Empty>}
          <TaskList tasks={items} reader={reader} manages={manages} />
          {adding ? (
            <Add
              on={on}
              reader={reader}
              manages={manages || may(reader, 'moderate')}
              close={() => setAdding(false)}
            />
          ) : (
            (reader.active || reader.applicant) && (
              <div>
                <button type="button" onClick={() => setAdding(true)}>
                  {t('Add a task')}
                </button>
              </div>
            )
          )}
        </>
      )}
    </Loaded>
  );
}
