// What a member sees who borrows this device. lib/borrowing.ts keeps the keys of such guests.
import type { Whose } from 'conclave-client/enrol.ts';
import { keyOfSecret } from 'conclave-client/key_seed.ts';
import { codeOf, newSecret } from 'conclave-client/letters.ts';
import type { KeyPair } from 'conclave-client/signer.ts';
import { useState } from 'preact/hooks';
import { useLoaded } from '../lib/answer.ts';
import { borrowWith, leave } from '../lib/borrowing.ts';
import { unconfirmed } from '../lib/draft.ts';
import { enter, keyOfCode, submitBy } from '../lib/enrol.ts';
import type { Guest } from '../lib/guests.ts';
import { BORROWED, identityOf } from '../lib/keys.ts';
import { t, tx } from '../lib/language.tsx';
import { Door } from './door.tsx';
import { NextVoter } from './next_voter.tsx';
import { Status } from './parts.tsx';
import { NewCode } from './spare_keys.tsx';
import { Step } from './step.tsx';

export const Leaving = () => (
  <Door>
    <h1>{t('Signing you out …')}</h1>
    {unconfirmed.size > 0 && (
      <p>{t('Your ballot is not confirmed yet. Keep this page open, or it may be lost.')}</p>
    )}
  </Door>
);

/** Shows the code before the link is used, so that nobody joins without having it. */
export function JoinBorrowed({ link, found }: { link: KeyPair; found: Whose }) {
  const [secret] = useState(newSecret);
  const code = useLoaded(`code ${secret.join()}`, () => codeOf(secret)).value;
  const { member, name } = found;
  const join = async () => {
    await enter(identityOf(member, await keyOfSecret('first', secret)), (key) =>
      submitBy(link, member, 'member.join', { ...key, device: BORROWED }),
    );
    await borrowWith(await keyOfCode(secret));
  };
  return (
    <>
      <h1 tabindex={-1}>{t('First write down your code.')}</h1>
      <p class="lead">
        {t('With it you can vote on any device. Nothing of yours stays on this one.')}
      </p>
      {code && <NewCode code={code} name={name} />}
      <Step look="main big" label={t('I have written it down: join')} run={join} />
    </>
  );
}

export function GuestBar({ guest }: { guest: Guest }) {
  const [isWarned, setWarned] = useState(false);
  const done = () => (unconfirmed.size > 0 && !isWarned ? setWarned(true) : leave(guest));
  return (
    <Status
      tone="warn"
      icon="device"
      action={
        <div class="row top">
          <NextVoter member={guest.identity.member} />
          <button onClick={done}>{t('Done')}</button>
        </div>
      }
    >
      {isWarned && unconfirmed.size > 0
        ? t('Your ballot is not confirmed yet. Keep this page open, or it may be lost.')
        : tx('{name}, on a borrowed device', { name: <b dir="auto">{guest.name}</b> })}
    </Status>
  );
}
