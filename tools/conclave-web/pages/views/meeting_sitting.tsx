// The attendance at one occurrence of a meeting under a constitution.
import type * as Api from 'conclave-client/answers.ts';
import { useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import { t } from '../lib/language.tsx';
import { usePages } from '../lib/pages.ts';
import { isAmong, useReader } from '../lib/reader.ts';
import { isInSession } from '../lib/sitting.ts';
import { submitOnce } from '../lib/submit_once.ts';
import { Action, Badge, Loaded, More, Section } from '../parts/parts.tsx';
import { Person } from '../parts/person.tsx';

type Props = { sitting: Api.Sitting };

const PEOPLE_STEP = 50;

export function OwnAttendance({ sitting: { meeting: id, at, group } }: Props) {
  const reader = useReader();
  const isInvited = isAmong(reader, [group ?? 'members']);
  const own = useAnswer(
    reader.active ? 'meetings/{id}/attendance' : null,
    { id, at, member: reader.id },
    (event) => event.type === 'meeting.attendance' && event.member === reader.id,
  );
  if (!own.value) return null;
  const isPresent = own.value.items.some(({ left }) => left === '0');
  const say = () => submitOnce('meeting.attend', { id, leave: isPresent }).then(own.reload);
  if (!isPresent && !isInvited) return null;
  return (
    <div class="row screen-only">
      {isPresent && <Badge tone="good">{t('You are present')}</Badge>}
      <Action kind={isPresent ? '' : 'main big'} run={say}>
        {isPresent ? t('I am leaving') : t('I am here')}
      </Action>
    </div>
  );
}

function Present({ sitting: { meeting: id, at } }: Props) {
  const [open, setOpen] = useState(false);
  const { loaded, showMore } = usePages(
    'meetings/{id}/attendance',
    open ? { id, at } : null,
    'id',
    (event) => event.type === 'meeting.attendance' && event.meeting === id,
    PEOPLE_STEP,
  );
  return (
    <details onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{t('Show who is present')}</summary>
      {open && (
        <Loaded from={loaded}>
          {({ items, more }) => (
            <>
              <ul class="row present">
                {items
                  .filter(({ left }) => left === '0')
                  .map((member) => (
                    <li key={member.id}>
                      <Person id={member.id} />
                    </li>
                  ))}
              </ul>
              {more && <More show={showMore} />}
            </>
          )}
        </Loaded>
      )}
    </details>
  );
}

export const Quorum = ({ sitting }: Props) => (
  <div class="stack tight" role="status">
    <b>{sitting.words?.present}</b>
    {sitting.quorum.map(({ met }, i) => (
      <p class={`note ${met ? '' : 'warn'}`}>{sitting.words?.quorum[i]}</p>
    ))}
  </div>
);

export function Presence({ sitting }: Props) {
  const presiding = sitting.floor?.presiding ?? sitting.presiding;
  return (
    <Section title={t('Who is here')} card>
      <Quorum sitting={sitting} />
      {presiding && isInSession(sitting) && (
        <p class="row">
          {presiding.length > 0
            ? t('Presiding:')
            : t('No officer who may preside is here, so anybody present can stand in.')}
          {presiding.map((id) => (
            <Person key={id} id={id} />
          ))}
        </p>
      )}
      {sitting.present !== '0' && <Present sitting={sitting} />}
    </Section>
  );
}
