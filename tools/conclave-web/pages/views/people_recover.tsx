// The page on which an officer confirms the new device of a member who has lost access. The address
// has the member's request, or only the member if another officer has confirmed a key.
import type * as Api from 'conclave-client/answers.ts';
import { fromHex, toHex } from 'conclave-client/bytes.ts';
import { useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import { readRequest, type DeviceRequest } from '../lib/device.ts';
import { keep } from '../lib/kept.ts';
import { t, tx } from '../lib/language.tsx';
import { useName } from '../lib/names.ts';
import { errorOf } from '../lib/problem.ts';
import { isAmong, useReader } from '../lib/reader.ts';
import { navigate } from '../lib/router.ts';
import { submitOnce } from '../lib/submit_once.ts';
import { dateTime } from '../lib/time.tsx';
import { Act } from '../parts/act.tsx';
import { ChairsOnly } from '../parts/chairs_only.tsx';
import { CompareLetters } from '../parts/check_letters.tsx';
import { Failure, Heading, Loaded, Status } from '../parts/parts.tsx';
import { Name } from '../parts/person.tsx';
import { isUnderWay, RecoveryWords, useRecoveries } from '../parts/recoveries.tsx';
import type { Draft } from './submit.tsx';

type Request = Pick<DeviceRequest, 'member' | 'key' | 'proof'>;

function Decide({
  request: { member: id, key, proof },
  recovery,
  reload,
}: {
  request: Request;
  recovery?: Api.Recovery;
  reload: () => Promise<void>;
}) {
  const reader = useReader();
  const name = useName(id);
  const given = recovery && isUnderWay(recovery) ? recovery.confirmations : [];
  const isThisKey = (each: { key: string }) => each.key === toHex(key);
  if (reader.id === id) return <p class="note">{t('Other officers must confirm this for you.')}</p>;
  if (given.some((each) => each.by === reader.id && isThisKey(each)))
    return (
      <Act
        label={t('Withdraw my confirmation')}
        danger
        command={() => ({ kind: 'recovery.withdraw', body: { id } })}
        onDone={reload}
      >
        <p>{t('If too few confirmations remain, the new device will not be added.')}</p>
      </Act>
    );
  if (recovery && recovery.state !== 'confirming' && isThisKey(recovery)) return null;
  return (
    <CompareLetters
      of={key}
      label={t('Confirm that this is {name}', { name })}
      confirm={() => submitOnce('member.recover', { id, key, proof }).then(reload)}
    >
      {!given.every(isThisKey) && (
        <p class="note warn">{t('An officer has confirmed another device. Talk to them first.')}</p>
      )}
      <p class="small">
        {tx('After a public wait, the new device can vote as {name}.', { name })}{' '}
        {t('All members will see that you confirmed it.')}
      </p>
    </CompareLetters>
  );
}

/** Drafts the proposal after the letters are compared. No link can fill in that form by itself. */
function ByVote({ request }: { request: Request }) {
  const reader = useReader();
  const name = useName(request.member);
  const [isChosen, setChosen] = useState(false);
  const tracks = useAnswer('tracks', { limit: 1000 }).value?.items ?? [];
  const chosen = ['member.replace-keys', 'recover', 'rules']
    .flatMap((power) => tracks.filter(({ track }) => track.may?.includes(power)))
    .find(({ track }) => isAmong(reader, track.from));
  if (!chosen) return null;
  const draft = async () => {
    keep('recovery proposal', {
      id: '',
      replaces: '',
      track: chosen.id,
      category: chosen.track.categories.at(0) ?? '',
      title: `${t('Let a member back in')}: ${name}`,
      body: t('I have heard the letters of the new device from this member, and they match.'),
      rows: [{ what: 'recover', member: '', value: location.href }],
    } satisfies Draft);
    navigate('/submit?recovery');
  };
  return (
    <>
      <p>{t('If officers cannot help, a vote can.')}</p>
      {isChosen ? (
        <CompareLetters of={request.key} label={t('Make a proposal')} confirm={draft} />
      ) : (
        <button onClick={() => setChosen(true)}>{t('Ask for a vote on this')}</button>
      )}
    </>
  );
}

function Review({ member, given }: { member: string; given?: Request }) {
  const answer = useRecoveries(member);
  const { bound } = useReader();
  return (
    <Loaded from={answer}>
      {({ items }) => {
        const recovery = items.at(0);
        const request =
          given ??
          (recovery && { member, key: fromHex(recovery.key), proof: fromHex(recovery.proof) });
        return (
          <>
            <Status icon="shield" tone="warn">
              {recovery ? (
                <RecoveryWords recovery={recovery} />
              ) : given ? (
                tx('Somebody says that they are {name}, and have lost access.', {
                  name: <Name id={member} />,
                })
              ) : (
                tx('Nobody has asked to get back in as {name}.', { name: <Name id={member} /> })
              )}
            </Status>
            {recovery?.confirmations.map(({ by, time }) => (
              <p class="small">
                {tx('{name} confirmed on {time}.', {
                  name: <Name id={by} link />,
                  time: dateTime(Number(time)),
                })}
              </p>
            ))}
            {request && (
              <ChairsOnly powers={['recover']}>
                <Decide request={request} recovery={recovery} reload={answer.reload} />
              </ChairsOnly>
            )}
            {bound && given && <ByVote request={given} />}
          </>
        );
      }}
    </Loaded>
  );
}

export function Recover({ search }: { search: URLSearchParams }) {
  const member = search.get('member');
  let content;
  try {
    const given = member ? undefined : readRequest(search.get('request') ?? '');
    content = <Review member={given?.member ?? member ?? ''} given={given} />;
  } catch (error) {
    content = <Failure problem={errorOf(error)} />;
  }
  return (
    <div class="stack entry">
      <Heading title={t('Let a member back in')} />
      {content}
    </div>
  );
}
