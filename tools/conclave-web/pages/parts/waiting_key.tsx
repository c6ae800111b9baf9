// Shown while the key of this browser cannot sign yet: what it waits for, and what to do. Asks the
// cluster about the key, which also works if only members may read, and signs in when it is valid.
import type { Whose } from 'conclave-client/enrol.ts';
import { isTemporary } from 'conclave-client/problem.ts';
import type { ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import { PAUSE_FOR_DEVICE_MS, PAUSE_FOR_OFFICERS_MS, useWhose } from '../lib/asking.ts';
import { checkCode, recoveryLink, requestLink } from '../lib/device.ts';
import { signWithNew } from '../lib/enrol.ts';
import { forgetWaiting, useWaiting, type Waiting } from '../lib/keys.ts';
import { t, tx } from '../lib/language.tsx';
import { shellWord } from '../lib/people.ts';
import { dateTime } from '../lib/time.tsx';
import { CheckLetters } from './check_letters.tsx';
import { Loaded } from './parts.tsx';
import { PassLink } from './pass_link.tsx';
import { Code } from './qr_code.tsx';
import { OrByVote, WhoConfirms } from './way_back.tsx';

const ComeBack = () => (
  <p class="small">
    {t('You can close this page, and come back in this same browser.')}{' '}
    {t('Do so every few days: some browsers forget a site after a week.')}
  </p>
);

/** Shows a link for a device that is signed in, and the letters that this device must show. */
export const ForOtherDevice = ({ link, publicKey }: { link: string; publicKey: Uint8Array }) => (
  <>
    <p class="lead">{t('Scan this with the device that is signed in, or open the link there.')}</p>
    <Code text={link} label={t('QR code of the link below')} />
    <p>{t('The other device shows the same letters:')}</p>
    <p class="letters" dir="ltr">
      {checkCode(publicKey)}
    </p>
    <PassLink label={t('Link for the other device')} link={link} message="" />
  </>
);

const ForDevice = ({ waiting }: { waiting: Waiting }) => (
  <>
    <ForOtherDevice link={requestLink(waiting.request)} publicKey={waiting.publicKey} />
    <details>
      <summary>{t('The other device uses the command line')}</summary>
      <p class="id" dir="ltr" translate={false}>
        <code>conclave key add {shellWord(waiting.request)}</code>
      </p>
    </details>
  </>
);

const ToOfficer = ({ waiting }: { waiting: Waiting }) => (
  <PassLink
    label={t('Link for the officers')}
    link={waiting.way === 'recovery' ? recoveryLink(waiting.request) : waiting.request}
    message={t('Please open this link, to let me in.')}
  />
);

function ForRecovery({ waiting, found }: { waiting: Waiting; found: Whose | null }) {
  if (found?.until)
    return (
      <>
        <p class="lead" role="status">
          {tx('The officers have confirmed. You’re back in on {date}.', {
            date: dateTime(Number(found.until)),
          })}
        </p>
        <p>
          {t(
            'Until then all members can see this, so that nobody takes over an account unnoticed.',
          )}
        </p>
        <ComeBack />
      </>
    );
  return (
    <>
      <p class="lead" role="status">
        {found
          ? t('An officer has confirmed. Call another one, and read these letters aloud:')
          : t('Meet or call an officer, and read these letters aloud:')}
      </p>
      <CheckLetters of={waiting.publicKey} />
      <p>
        <WhoConfirms />
      </p>
      <p>
        {waiting.isMailed
          ? t('We have emailed the officers this link. It has no secret.')
          : t('Send the officers this link first. It has no secret.')}
      </p>
      <ToOfficer waiting={waiting} />
      <OrByVote />
      <ComeBack />
    </>
  );
}

function Progress({ waiting, found }: { waiting: Waiting; found: Whose | null }) {
  if (found && found.state !== 'waiting' && found.state !== 'valid')
    return (
      <p class="note warn" role="status">
        {found.state === 'expired'
          ? t('Nobody answered your request in time. Talk to an officer, and start again.')
          : t('Your request was turned down or stopped. Talk to an officer.')}
      </p>
    );
  switch (waiting.way) {
    case 'device':
      return <ForDevice waiting={waiting} />;
    case 'recovery':
      return <ForRecovery waiting={waiting} found={found} />;
    case 'join':
      return (
        <>
          <p class="lead">{t('Nobody has been told yet. Send this link to an officer.')}</p>
          <ToOfficer waiting={waiting} />
        </>
      );
    case 'ask':
      return (
        <>
          <p class="lead" role="status">
            {t('Your request is with the officers. This page lets you in when they say yes.')}
          </p>
          <ComeBack />
        </>
      );
    case 'enrol':
      return (
        <>
          <p class="lead" role="status">
            {t('An officer must confirm that it’s you. Call one, and read these letters:')}
          </p>
          <CheckLetters of={waiting.publicKey} />
          <p>
            {tx('It must be somebody other than {inviter}, who invited you.', {
              inviter: found?.inviter?.name,
            })}
          </p>
          <ComeBack />
        </>
      );
  }
}

/** Shows what the stored key waits for, if `concerns` accepts it, and otherwise `children`. */
export function UnlessWaiting({
  concerns = () => true,
  children,
}: {
  concerns?: (waiting: Waiting) => boolean;
  children: ComponentChildren;
}) {
  const stored = useWaiting();
  const waiting = stored?.find(concerns) ?? null;
  const from = useWhose(
    waiting,
    waiting?.way === 'device' ? PAUSE_FOR_DEVICE_MS : PAUSE_FOR_OFFICERS_MS,
  );
  useEffect(() => {
    if (waiting && from.value?.state === 'valid') signWithNew(waiting);
  }, [from.value?.state]);
  if (stored === undefined) return null;
  // With these ways, the key is stored before a command that may never reach the cluster.
  const isUnsent =
    (waiting?.way === 'ask' && !from.value) ||
    (waiting?.way === 'enrol' && from.value?.state !== 'waiting');
  if (!waiting || isUnsent) return children;
  return (
    <>
      <h1 tabindex={-1}>{t('Almost there')}</h1>
      {from.value === undefined && isTemporary(from.problem) ? (
        <>
          <p class="note" role="status">
            {t('We cannot see how far your request is. This page keeps trying.')}
          </p>
          <Progress waiting={waiting} found={null} />
        </>
      ) : (
        <Loaded from={from}>{(found) => <Progress waiting={waiting} found={found} />}</Loaded>
      )}
      <a class="link" href="/sign-in?another">
        {t('Sign in another way')}
      </a>
      <details>
        <summary>{t('Start again')}</summary>
        <div class="stack">
          <p>{t('This browser then forgets the request, and it can never let you in.')}</p>
          <div>
            <button class="danger" onClick={() => forgetWaiting(waiting.member)}>
              {t('Forget this request')}
            </button>
          </div>
        </div>
      </details>
    </>
  );
}
