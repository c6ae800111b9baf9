// What waits at the top of People: recoveries, joins to confirm, and requests to join.
import type * as Api from 'conclave-client/answers.ts';
import { useLoaded } from '../lib/answer.ts';
import { pathOf } from '../lib/api.ts';
import { t, tx } from '../lib/language.tsx';
import { membersCalled } from '../lib/members.ts';
import { usePages } from '../lib/pages.ts';
import { changesMember } from '../lib/people.ts';
import { may, type Reader } from '../lib/reader.ts';
import { submitOnce } from '../lib/submit_once.ts';
import { Time } from '../lib/time.tsx';
import { ExpiredLinks, mayInvite } from '../parts/expired_links.tsx';
import { Action, More, Section, Shortened, Status } from '../parts/parts.tsx';
import { Face, Name } from '../parts/person.tsx';
import { isUnderWay, RecoveryWords, useRecoveries } from '../parts/recoveries.tsx';

const STEP = 5;

const Review = ({ href }: { href: string }) => (
  <a class="button" href={href}>
    {t('Review')}
  </a>
);

function Ask({
  ask,
  reader,
  reload,
}: {
  ask: Api.Ask;
  reader: Reader;
  reload: () => Promise<void>;
}) {
  const { id, name, time } = ask;
  const namesakes = useLoaded(`members called ${name}`, () => membersCalled(name)).value;
  const answer = (status: Api.MemberAnswerBody['status']) => () =>
    submitOnce('member.answer', { id, status }).then(reload);
  return (
    <li class="with-actions">
      <Face id={id} name={name} away />
      <div class="grow">
        <b>
          <bdi>{name}</bdi>
        </b>
        <small>{tx('Asked {time}', { time: <Time at={time} /> })}</small>
        {Boolean(namesakes?.length) && (
          <p class="wrong">{t('We have a member of this name. Did they lose access?')}</p>
        )}
      </div>
      <div class="row tight">
        {may(reader, 'membership') && (
          <Action run={answer('active')}>{t('Admit as a member')}</Action>
        )}
        <Action run={answer('applicant')}>{t('Let them apply')}</Action>
        <Action kind="danger" run={answer('refused')}>
          {t('Decline')}
        </Action>
      </div>
    </li>
  );
}

function Asks({ reader }: { reader: Reader }) {
  const { loaded } = usePages('asks', {}, 'id', ({ type }) => /^(link|ask)\./.test(type));
  const asks = loaded.value?.items ?? [];
  return (
    asks.length > 0 && (
      <Section title={t('Asking to join')} aside={<a href="/people/links">{t('Open links')}</a>}>
        <p class="small">
          {t('Anybody can give any name. Make sure who it is before you say yes.')}
        </p>
        <Shortened items={asks} step={STEP} more={t('Show more')}>
          {(shown) => (
            <ul class="list">
              {shown.map((ask) => (
                <Ask key={ask.id} ask={ask} reader={reader} reload={loaded.reload} />
              ))}
            </ul>
          )}
        </Shortened>
      </Section>
    )
  );
}

export function Waiting({ reader }: { reader: Reader }) {
  const invites = mayInvite(reader, { status: 'applicant' });
  const recoveries = useRecoveries().value?.items.filter(isUnderWay) ?? [];
  const waiting =
    invites || may(reader, 'recover') ? { invited: true, invitation: 'waiting' } : null;
  const { loaded, showMore } = usePages('members', waiting, 'id', changesMember);
  const joins = loaded.value?.items.filter(({ invitation }) => invitation?.waiting) ?? [];
  const rows = [
    ...recoveries.map((recovery) => (
      <Status
        tone="warn"
        icon="shield"
        action={<Review href={`/people/recover?member=${encodeURIComponent(recovery.id)}`} />}
      >
        <RecoveryWords recovery={recovery} />
      </Status>
    )),
    ...joins.map(({ id }) => (
      <Status tone="warn" icon="shield" action={<Review href={`/${pathOf('members', id)}`} />}>
        {tx('{name} waits for an officer to confirm their device.', { name: <Name id={id} /> })}
      </Status>
    )),
  ];
  return (
    <>
      <Shortened items={rows} step={STEP} more={t('Show more')}>
        {(shown) =>
          shown.length > 0 && (
            <div class="stack tight">
              {shown}
              {shown.length === rows.length && loaded.value?.more && <More show={showMore} />}
            </div>
          )
        }
      </Shortened>
      <ExpiredLinks />
      {invites && <Asks reader={reader} />}
    </>
  );
}
