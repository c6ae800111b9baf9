// Lets a member act on a borrowed device. A recovery code signs no ballots, so it adds a key that
// is only in this page's memory. The key removes itself from the account at the end of the visit.
import type { Whose } from 'conclave-client/enrol.ts';
import { keyOfSecret, newDeviceKey } from 'conclave-client/key_seed.ts';
import { codeOf, newSecret } from 'conclave-client/letters.ts';
import { pause } from 'conclave-client/problem.ts';
import type { KeyPair } from 'conclave-client/signer.ts';
import { render } from 'preact';
import { useState } from 'preact/hooks';
import { useLoaded } from '../lib/answer.ts';
import { unconfirmed } from '../lib/draft.ts';
import { enter, keyOfCode, ownerOf, removeBorrowed, submitBy } from '../lib/enrol.ts';
import { BORROWED, identityOf, signAsGuest, type Identity } from '../lib/keys.ts';
import { t, tx } from '../lib/language.tsx';
import { urlOf } from '../lib/root.ts';
import { sign, submitSigned } from '../lib/sign.ts';
import { Door } from './door.tsx';
import { Status } from './parts.tsx';
import { Name } from './person.tsx';
import { NewCode } from './spare_keys.tsx';
import { Step } from './step.tsx';

const IDLE_MS = 10 * 60_000;
const LOOK_MS = 1000;
/** If the key is not removed in this time, the member's next sign-in removes it. */
const REMOVAL_MS = 5000;

/** Locks the page at once, and leaves it when no ballot is on its way. */
async function finish(guest: Identity) {
  render(
    <Door>
      <h1>{t('Signing you out …')}</h1>
      {unconfirmed.size > 0 && (
        <p>{t('Your ballot is not confirmed yet. Keep this page open, or it may be lost.')}</p>
      )}
    </Door>,
    document.getElementById('app') ?? document.body,
  );
  while (unconfirmed.size > 0) await pause(LOOK_MS);
  const removal = sign('member.remove-key', { key: guest.publicKey }, guest).then(submitSigned);
  await Promise.race([removal.catch(console.warn), pause(REMOVAL_MS)]);
  location.replace(urlOf('/'));
}

/** Compares times of day, because timers stand still while a device sleeps. */
function finishWhenIdle(guest: Identity) {
  let usedAt = Date.now();
  const isIdle = () => Date.now() - usedAt > IDLE_MS;
  for (const input of ['pointerdown', 'keydown', 'wheel'])
    addEventListener(input, () => {
      if (!isIdle()) usedAt = Date.now();
    });
  const timer = setInterval(() => {
    if (!isIdle()) return;
    clearInterval(timer);
    finish(guest);
  }, LOOK_MS);
}

/** Begins a visit with the key of a recovery code. */
export async function borrowWith(code: KeyPair) {
  const { member, displaces } = await ownerOf('code', code);
  if (displaces)
    throw new Error(
      t(
        'Your account has no room for another device. Remove one, or choose “I have a recovery code”, which signs your oldest device out.',
      ),
    );
  const guest = identityOf(member, await newDeviceKey());
  await enter(guest, (key) =>
    submitBy(code, member, 'member.sign-in', { ...key, device: BORROWED }),
  );
  await signAsGuest(guest);
  finishWhenIdle(guest);
  // "Back" can bring a page back with all its memory.
  addEventListener('pagehide', () => signAsGuest(null));
  addEventListener('pageshow', ({ persisted }) => persisted && location.reload());
  await removeBorrowed(guest).catch(console.warn);
}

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

export function GuestBar({ guest }: { guest: Identity }) {
  const [isWarned, setWarned] = useState(false);
  const done = () => (unconfirmed.size > 0 && !isWarned ? setWarned(true) : finish(guest));
  return (
    <Status
      tone="warn"
      icon="device"
      action={
        <button class="main" onClick={done}>
          {t('Done')}
        </button>
      }
    >
      {isWarned && unconfirmed.size > 0
        ? t('Your ballot is not confirmed yet. Keep this page open, or it may be lost.')
        : tx('{name}, on a borrowed device', {
            name: (
              <b>
                <Name id={guest.member} />
              </b>
            ),
          })}
    </Status>
  );
}
