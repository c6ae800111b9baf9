// The list of tasks: the reader's own, overdue ones, or all.
import type * as Api from 'conclave-client/answers.ts';
import type { Params } from 'conclave-client/gateway.ts';
import { t } from '../lib/language.tsx';
import { readList, usePages } from '../lib/pages.ts';
import { useReader } from '../lib/reader.ts';
import { saveTable } from '../lib/save.ts';
import { Action, Empty, Heading, Loaded, Section, Tabs } from '../parts/parts.tsx';
import { isOverdue, isUnfinished, TaskList } from '../parts/tasks.tsx';

const EXPORT_MAX = 100_000;

export function AllTasks({ search }: { search: URLSearchParams }) {
  const reader = useReader();
  const show = search.get('show') ?? (reader.id ? 'mine' : 'open');
  const shown: [string, string, Params][] = [
    ['mine', t('Mine'), { owner: reader.id || undefined }],
    ['open', t('Unfinished'), { unfinished: true }],
    ['all', t('All'), {}],
  ];
  const [, , params] = shown.find(([name]) => name === show) ?? shown[1];
  const { loaded, showMore } = usePages('tasks', params, 'place', (event) =>
    event.type.startsWith('task.'),
  );
  const save = async () => {
    const { items } = await readList('tasks', params, 'place', EXPORT_MAX);
    const time = (ms: string) => (ms === '0' ? '' : new Date(Number(ms)).toISOString());
    await saveTable(
      'tasks.csv',
      ['task', 'title', 'status', 'owner', 'due', 'for', 'added by', 'added'],
      items.map((each) => [
        Number(each.task),
        each.title,
        each.status,
        each.owner,
        time(each.due),
        each.on,
        each.author,
        time(each.time),
      ]),
    );
  };
  const groups = (items: Api.Task[]) =>
    [
      { title: t('Overdue'), found: items.filter(isOverdue) },
      { title: t('To do'), found: items.filter((each) => isUnfinished(each) && !isOverdue(each)) },
      { title: t('Finished'), found: items.filter((each) => !isUnfinished(each)) },
    ].filter(({ found }) => found.length > 0);
  return (
    <>
      <Heading title={t('Tasks')}>
        {t('Who does what until when, to carry out what we decided.')}
      </Heading>
      <Tabs
        label={t('Which tasks')}
        items={shown
          .filter(([name]) => name !== 'mine' || reader.id)
          .map(([name, text]) => ({ href: `/tasks?show=${name}`, text, current: name === show }))}
      />
      <Loaded from={loaded}>
        {({ items, more }) => (
          <>
            {items.length === 0 && (
              <Section title={t('Nothing to do')}>
                <Empty>{t('Tasks are added on the page of a proposal or a decision.')}</Empty>
              </Section>
            )}
            {groups(items).map(({ title, found }) => (
              <Section key={title} title={title}>
                <TaskList tasks={found} reader={reader} showSubject />
              </Section>
            ))}
            <div class="row">
              {more && <button onClick={showMore}>{t('Show more')}</button>}
              {items.length > 0 && <Action run={save}>{t('Save as a table (CSV)')}</Action>}
            </div>
          </>
        )}
      </Loaded>
    </>
  );
}
