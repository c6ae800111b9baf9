// Warns members, on every page, of keys that were added to their account elsewhere, and of a
// recovery of their account.
import type * as Api from 'conclave-client/answers.ts';
import { fromHex } from 'conclave-client/bytes.ts';
import { useEffect, useState } from 'preact/hooks';
import { useAnswer } from '../lib/answer.ts';
import { seenKeys, setSeenKeys, useIdentity, type Identity } from '../lib/keys.ts';
import { locale, t, tx } from '../lib/language.tsx';
import { aboutMember, keysInForce, sparesInForce } from '../lib/people.ts';
import { useStoppableRecovery } from '../lib/reader.ts';
import { isBorrowed } from '../lib/storage.ts';
import { keyName, type AnyKey } from './key_list.tsx';
import { Status } from './parts.tsx';

const isSame = (hex: string, key: Uint8Array) => fromHex(hex).join() === key.join();

type Props = { member: Api.MemberGetAnswer; who: Identity };

function Added({ member, who }: Props) {
  const [news, setNews] = useState<AnyKey[]>([]);
  const keys = [...keysInForce(member), ...sparesInForce(member)];
  const names = keys.map((key) => key.key);
  useEffect(() => {
    seenKeys(member.id).then(async (seen) => {
      if (seen === null) await setSeenKeys(member.id, names);
      else setNews(keys.filter(({ key }) => !seen.includes(key) && !isSame(key, who.publicKey)));
    });
  }, [names.join()]);
  const accept = async () => {
    await setSeenKeys(member.id, names);
    setNews([]);
  };
  const list = new Intl.ListFormat(locale).format(news.map(keyName));
  return (
    news.length > 0 && (
      <Status tone="warn" icon="shield" action={<button onClick={accept}>{t('It was me')}</button>}>
        <b>{tx('New in your account: {list}.', { list })}</b>{' '}
        <a href="/account">{t('If that wasn’t you, remove it now.')}</a>
      </Status>
    )
  );
}

function Recovering() {
  const recovery = useStoppableRecovery();
  if (!recovery) return null;
  return (
    <Status
      tone="bad"
      icon="warning"
      action={
        <a class="button" href="/lost/stop">
          {t('It wasn’t me')}
        </a>
      }
    >
      <b>{t('Somebody has told the officers that you lost access.')}</b>{' '}
      {recovery.state === 'granted'
        ? t('Their device can now vote as you.')
        : t('Unless you stop it, their device will be able to vote as you.')}
    </Status>
  );
}

export function NewKeys() {
  const who = useIdentity();
  const id = who?.member;
  const { value } = useAnswer(who ? 'members/{id}' : null, { id }, aboutMember(id ?? ''));
  return (
    who &&
    value && (
      <>
        <Recovering />
        {!isBorrowed() && <Added key={id} member={value} who={who} />}
      </>
    )
  );
}
