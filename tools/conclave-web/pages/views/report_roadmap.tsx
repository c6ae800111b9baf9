// The roadmap in a report: goals with their progress and milestones.
import type * as Api from 'conclave-client/answers.ts';
import { t } from '../lib/language.tsx';
import { longDate } from '../lib/time.tsx';
import { Section } from '../parts/parts.tsx';
import { Name } from '../parts/person.tsx';
import { Subject } from '../parts/subject.tsx';
import { Bar } from '../parts/tally_bar.tsx';
import { TaskBadge } from '../parts/tasks.tsx';

const Goal = ({ goal: { on, title, done, of, milestones } }: { goal: Api.ReportGoal }) => (
  <>
    <h3>
      <Subject on={on} title={title} />
    </h3>
    <p class="soft">{t('{part} of {whole} done', { part: done, whole: of })}</p>
    <Bar pieces={[{ size: done, tone: 'yes' }]} total={of} />
    <ul class="list">
      {milestones.map(({ title, owner, due, status, note }) => (
        <li>
          <div class="grow">
            <bdi>{title}</bdi>
            <small>
              {longDate(due)} · <Name id={owner} /> {note && '·'} <bdi>{note}</bdi>
            </small>
          </div>
          <TaskBadge task={{ status, due: `${due}` }} />
        </li>
      ))}
    </ul>
  </>
);

export const Roadmap = ({ report: { roadmap, more_goals } }: { report: Api.Report }) => (
  <Section title={t('Roadmap')}>
    {roadmap.map((goal) => (
      <Goal key={goal.on} goal={goal} />
    ))}
    {(more_goals || roadmap.some((goal) => goal.of > goal.milestones.length)) && (
      <a href="/tasks">{t('More tasks')}</a>
    )}
  </Section>
);
