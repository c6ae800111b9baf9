// A meeting in a list, and the card of one that is running.
import type * as Api from 'conclave-client/answers.ts';
import { pathOf } from '../lib/api.ts';
import { t } from '../lib/language.tsx';
import type { Dated } from '../lib/meetings.ts';
import { titleWords } from '../lib/steps.ts';
import { DateTile, dayAndTime } from '../lib/time.tsx';
import { Icon } from './icon.tsx';
import { Item } from './parts.tsx';

export const MeetingItem = ({ meeting, at }: Dated) => (
  <Item
    lead={<DateTile at={at} />}
    href={`/${pathOf('meetings', meeting.id)}`}
    title={titleWords(meeting.id, meeting.title)}
  >
    {dayAndTime(at)}
    {meeting.place && (
      <small>
        <bdi>{meeting.place}</bdi>
      </small>
    )}
  </Item>
);

export const RunningMeeting = ({ id, title }: Pick<Api.Meeting, 'id' | 'title'>) => (
  <div class="card up stack tight">
    <span class="eyebrow">
      <Icon name="calendar" />
      {t('Taking place now')}
    </span>
    <h2 class="question">
      <bdi>{titleWords(id, title)}</bdi>
    </h2>
    <div>
      <a class="button main" href={`/${pathOf('meetings', id)}`}>
        {t('Go to the meeting')}
      </a>
    </div>
  </div>
);
