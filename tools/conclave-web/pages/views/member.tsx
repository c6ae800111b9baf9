// A member: who they are, what they have done, their devices, and what officers can do.
import type * as Api from 'conclave-client/answers.ts';
import { fromHex } from 'conclave-client/bytes.ts';
import { isNotFound } from 'conclave-client/problem.ts';
import { keyText } from 'conclave-client/signer.ts';
import { useEffect } from 'preact/hooks';
import { useAnswer, useLoaded } from '../lib/answer.ts';
import { pathOf } from '../lib/api.ts';
import { useGroupTitles } from '../lib/groups.ts';
import { t, tx } from '../lib/language.tsx';
import { membersSpelled } from '../lib/member_id.ts';
import {
  aboutMember,
  canJoin,
  keysInForce,
  kindWords,
  sparesInForce,
  STATUS_TONES,
  standingWords,
} from '../lib/people.ts';
import { may, useConstitution, useReader, type Reader } from '../lib/reader.ts';
import { navigate } from '../lib/router.ts';
import { submitOnce } from '../lib/submit_once.ts';
import { longDate } from '../lib/time.tsx';
import { CompareLetters } from '../parts/check_letters.tsx';
import { Delegations } from '../parts/delegations.tsx';
import { hasExpired, joinsLate, mayInvite, renewLinks } from '../parts/expired_links.tsx';
import { Departure } from '../parts/departure.tsx';
import { keyName, KeyRow } from '../parts/key_list.tsx';
import { MemberAddress } from '../parts/member_address.tsx';
import { Action, Badge, Heading, Loaded, Status } from '../parts/parts.tsx';
import { Face, Name } from '../parts/person.tsx';
import { RecoveryWords, useRecoveries } from '../parts/recoveries.tsx';
import { Withhold } from '../parts/withhold.tsx';
import { ManageMember } from './member_manage.tsx';
import { Proposals, Tasks, Votes } from './member_record.tsx';

function Keys({ member }: { member: Api.MemberGetAnswer }) {
  const valid = [...keysInForce(member), ...sparesInForce(member)];
  const count = member.keys.length - keysInForce(member).length;
  return (
    <details>
      <summary>{t('Devices and keys')}</summary>
      <div class="stack tight">
        <ul class="list">
          {valid.map((entry) => (
            <KeyRow key={entry.key} entry={entry} />
          ))}
        </ul>
        {count > 0 && (
          <p class="small">
            {t(
              {
                one: '{count} earlier device no longer works.',
                other: '{count} earlier devices no longer work.',
              },
              { count },
            )}
          </p>
        )}
        <p class="small">{tx('Id: {id}', { id: <span class="id">{member.id}</span> })}</p>
        {valid.map((entry) => (
          <p class="small">
            <bdi>{keyName(entry)}</bdi> <span class="id">{keyText(fromHex(entry.key))}</span>
          </p>
        ))}
      </div>
    </details>
  );
}

function Head({ member }: { member: Api.MemberGetAnswer }) {
  const { id, status, kind, weight, joined } = member;
  const titleOf = useGroupTitles();
  return (
    <header class="row top member-head">
      <Face id={id} size="l" away={joined === false} />
      <div class="grow stack tight">
        <h1 tabindex={-1}>
          <bdi>{member.name || id}</bdi>
        </h1>
        <p class="row tight">
          <Badge tone={STATUS_TONES[status]}>{standingWords(member)}</Badge>
          {kind !== 'person' && <Badge>{kindWords(kind)}</Badge>}
          {weight !== '1' && <Badge>{t('Weight {weight}', { weight: Number(weight) })}</Badge>}
          {(member.groups ?? [...member.roles, ...member.classes]).map((label) => (
            <a class="tag" href={`/${pathOf('groups', label)}`}>
              {titleOf(label)}
            </a>
          ))}
          {member.inactive_in?.map((group) => (
            <a class="tag" href={`/${pathOf('groups', group)}`}>
              {t('{group} (inactive)', { group: titleOf(group) })}
            </a>
          ))}
          <span class="small">{t('Since {date}', { date: longDate(Number(member.time)) })}</span>
        </p>
        <p class="small">
          {[
            member.model,
            member.affiliation,
            member.specialization,
            member.hours && t('{hours} h a week', { hours: Number(member.hours) }),
          ]
            .filter(Boolean)
            .map((text, i) => (
              <>
                {i > 0 && ' · '}
                <bdi>{text}</bdi>
              </>
            ))}
        </p>
      </div>
    </header>
  );
}

/** Says how far an invitee has got, and lets officers renew the link or confirm the device. */
function Invited({ member, reader }: { member: Api.MemberGetAnswer; reader: Reader }) {
  const { id, name, invitation } = member;
  const cluster = useConstitution().value;
  if (member.joined !== false || !invitation || !canJoin(member.status)) return null;
  const { by, until, waiting } = invitation;
  const invites = mayInvite(reader, member);
  const isLate = joinsLate(cluster, member);
  const confirms = isLate ? may(reader, 'recover') : invites;
  const values = { name: <Name id={by} />, date: longDate(Number(until)) };
  return (
    <>
      <Status
        tone={waiting || hasExpired(member) ? 'warn' : ''}
        icon="mail"
        action={
          invites && (
            <Action run={() => renewLinks(reader, [member])}>{t('Send a new link')}</Action>
          )
        }
      >
        <b>
          {waiting
            ? t('Waits for a second officer to confirm their device.')
            : t('Has not joined yet.')}
        </b>{' '}
        {hasExpired(member)
          ? tx('The link from {name} expired on {date}.', values)
          : !waiting && tx('The link from {name} works until {date}.', values)}{' '}
        {isLate &&
          hasExpired(member) &&
          t('They can still open it, and an officer then confirms that it’s them.')}{' '}
        {!invites &&
          !waiting &&
          may(reader, 'recover') &&
          t('If they need another way in, see “Has lost access”.')}
      </Status>
      {waiting && confirms && reader.id !== by && (
        <div class="entry">
          <CompareLetters
            of={fromHex(waiting)}
            label={t('Confirm that this is {name}', { name })}
            confirm={() => submitOnce('member.confirm', { id, key: fromHex(waiting) })}
          />
        </div>
      )}
    </>
  );
}

function Recovery({ id }: { id: string }) {
  const recovery = useRecoveries(id).value?.items.at(0);
  return (
    recovery && (
      <Status tone="warn" icon="shield">
        <RecoveryWords recovery={recovery} />{' '}
        <a href={`/people/recover?member=${encodeURIComponent(id)}`}>{t('Review')}</a>
      </Status>
    )
  );
}

/** Leads from an id in other capitals to the member. */
function useSpelling(id: string, isUnknown: boolean) {
  const others = useLoaded(isUnknown ? `spellings of ${id}` : null, () => membersSpelled(id)).value;
  const meant = others?.length === 1 && others[0].id !== id ? others[0].id : null;
  useEffect(() => {
    if (meant) navigate(`/${pathOf('members', meant)}`, { replace: true });
  }, [meant]);
}

export function Member({ id }: { id: string }) {
  const answer = useAnswer('members/{id}', { id }, aboutMember(id));
  const reader = useReader();
  useSpelling(id, isNotFound(answer.problem));
  return (
    <>
      {!answer.value && answer.problem && <Heading title={t('Member')} />}
      <Loaded from={answer}>
        {(member) => (
          <>
            <Head member={member} />
            <Invited member={member} reader={reader} />
            <MemberAddress member={member} />
            <Recovery id={id} />
            {member.status === 'active' && <Departure id={id} />}
            <div class="columns">
              <div class="stack wide">
                <Votes member={id} />
                <Proposals member={id} />
                <Tasks member={id} />
                <Delegations member={member} />
              </div>
              <div class="stack">
                <ManageMember member={member} reader={reader} />
                <Keys member={member} />
                <div class="stack tight">
                  <Withhold texts={[member.name]} of={id} label={t('Take down the name')} />
                </div>
              </div>
            </div>
          </>
        )}
      </Loaded>
    </>
  );
}
