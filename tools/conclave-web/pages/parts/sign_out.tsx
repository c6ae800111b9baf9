// Signs a browser out, at its member's wish or after its key has ended.
import type * as Api from 'conclave-client/answers.ts';
import { toHex } from 'conclave-client/bytes.ts';
import { useState } from 'preact/hooks';
import { deviceName } from '../lib/device.ts';
import { forgetRound } from '../lib/inviting.ts';
import { forget, type Identity } from '../lib/keys.ts';
import { t } from '../lib/language.tsx';
import { keysInForce, sparesInForce } from '../lib/people.ts';
import { navigate } from '../lib/router.ts';
import { removeKey } from '../lib/spare.ts';
import { isBorrowed } from '../lib/storage.ts';
import { Action, Heading } from './parts.tsx';

/** `member` is missing if the account could not be loaded. */
type Own = { who: Identity; member?: Api.MemberGetAnswer };

/** Deletes the member's key and other secrets from this browser. */
export async function signOut({ member }: Identity) {
  forgetRound(member);
  await forget(member);
}

/**
 * Returns whether signing out also removes the key from the account. An account must keep one
 * device key, and the key of a key file stays in use elsewhere. Keys that release 1.1.0 has stored
 * lack `isMadeHere`, so their name decides.
 */
function endsKey(who: Identity, member: Api.MemberGetAnswer) {
  const keys = keysInForce(member);
  const name = keys.find(({ key }) => key === toHex(who.publicKey))?.name;
  return keys.length > 1 && (who.isMadeHere ?? name === deviceName());
}

/** A listed device is no certain way back, because its browser may have deleted the key. */
export function wayBackWords(member?: Api.MemberGetAnswer) {
  if (member && sparesInForce(member).length > 0)
    return t('Your membership and your votes stay. To return, sign in again.');
  return member && keysInForce(member).length === 1
    ? t('You have no passkey, code or other device. Only the officers could let you back in.')
    : t(
        'To return, you need a passkey, a recovery code, or another device that is still signed in. Without one, only the officers could let you back in.',
      );
}

export function SignOut({ who, member }: Own) {
  const [isAsked, setAsked] = useState(false);
  const [hasFailed, setFailed] = useState(false);
  const key = toHex(who.publicKey);
  const removes = member !== undefined && endsKey(who, member);
  const leave = async () => {
    if (removes)
      await removeKey(member, key).catch((problem: unknown) => {
        setFailed(true);
        throw problem;
      });
    await signOut(who);
  };
  if (!isAsked)
    return (
      <div>
        <button class="danger" onClick={() => setAsked(true)}>
          {t('Sign out')}
        </button>
      </div>
    );
  return (
    <div class="ask bad stack" role="alert">
      <p>{wayBackWords(member)}</p>
      {removes && member.subscription?.key === key && (
        <p>{t('The address of your calendar ends too, because this device has made it.')}</p>
      )}
      <div class="row wrap">
        <Action kind="danger" run={leave}>
          {t('Sign out of this browser')}
        </Action>
        {hasFailed && (
          <button class="danger" onClick={() => signOut(who)}>
            {t('Sign out, and leave this device in my list')}
          </button>
        )}
        <button onClick={() => setAsked(false)}>{t('Not now')}</button>
      </div>
    </div>
  );
}

/** Says why the key of this browser no longer works, and what to do. `status` is the member's. */
export const LockedOut = ({ who, status }: { who: Identity; status?: string }) => (
  <div class="stack entry">
    <Heading title={t('This browser is no longer signed in')}>
      {status === 'revoked'
        ? t('Your membership was ended. To return, ask an officer for a new invitation.')
        : t('This device was removed from your account, or the group doesn’t know it.')}
    </Heading>
    {!isBorrowed() && (
      <button class="main big" onClick={() => signOut(who).then(() => navigate('/sign-in'))}>
        {t('Sign out, and sign in another way')}
      </button>
    )}
    <p>
      <a href="/lost/stop">{t('Somebody else is trying to get my account')}</a>
    </p>
  </div>
);
