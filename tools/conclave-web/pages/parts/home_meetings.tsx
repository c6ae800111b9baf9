// The running meetings and the next one, on Home.
import type * as Api from 'conclave-client/answers.ts';
import { useLoaded, type Loading } from '../lib/answer.ts';
import { t } from '../lib/language.tsx';
import { isInvitedTo, loadComing } from '../lib/meetings.ts';
import { useReader } from '../lib/reader.ts';
import { useReloadAt } from '../lib/sitting.ts';
import { MeetingItem, RunningMeeting } from './meeting_item.tsx';
import { Section } from './parts.tsx';

/** Shows those of the `meetings` in the to-do list that run, and reloads it when one begins. */
export function RunningMeetings({
  todo,
  meetings,
  running,
}: { todo: Loading<unknown> } & Record<'meetings' | 'running', Api.TodoItem[]>) {
  useReloadAt(
    todo,
    meetings.map(({ due }) => Number(due)),
  );
  return (
    <>
      {running.map(({ id, title }) => (
        <RunningMeeting key={id} id={id} title={title} />
      ))}
    </>
  );
}

export function NextMeeting() {
  const coming = useLoaded('coming meetings', loadComing, ({ type }) =>
    type.startsWith('meeting.'),
  );
  const { id, member } = useReader();
  const next = coming.value?.find(({ meeting }) => isInvitedTo(meeting, member));
  if (!next || (id && !member)) return null;
  return (
    <Section
      title={t('Next meeting')}
      aside={
        <a class="link" href="/meetings">
          {t('All meetings')}
        </a>
      }
    >
      <ul class="list">
        <MeetingItem {...next} />
      </ul>
    </Section>
  );
}
