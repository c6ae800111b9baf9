// The ways back in for a member, after which the reader returns to the page that they came from.
import type { KeyPair } from 'conclave-client/signer.ts';
import type { ComponentChildren } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { signInWith } from '../lib/enrol.ts';
import { useIdentity } from '../lib/keys.ts';
import { t, tx } from '../lib/language.tsx';
import { rememberOrigin, returnToOrigin } from '../lib/return_to.ts';
import { useFragment } from '../lib/router.ts';
import { former, movedTo } from '../lib/site.ts';
import { isBorrowed } from '../lib/storage.ts';
import { Capable } from '../parts/capable.tsx';
import { Glyph, type IconName } from '../parts/icon.tsx';
import { lazy } from '../parts/lazy.tsx';
import { Heading } from '../parts/parts.tsx';
import { Switches } from '../parts/shared_browser.tsx';
import { WithCode, WithPasskey } from '../parts/spare_keys.tsx';
import { UnlessWaiting } from '../parts/waiting_key.tsx';
import { SearchYourMail } from '../parts/way_back.tsx';

// These load after the page has appeared, because it is a first page for many.
const OtherDevice = lazy(async () => (await import('./sign_in_device.tsx')).OtherDevice);
const ImportKey = lazy(async () => (await import('./sign_in_file.tsx')).ImportKey);
const MailedCode = lazy(async () => (await import('./sign_in_mailed.tsx')).MailedCode);
const borrowWith = async (code: KeyPair) => (await import('../lib/borrowing.ts')).borrowWith(code);

/** Shows one way to sign in. Its form appears when the reader chooses it. */
const Way = ({
  icon,
  title,
  children,
}: {
  icon: IconName;
  title: string;
  children: ComponentChildren;
}) => (
  <details class="way" name="way">
    <summary>
      <Glyph name={icon} />
      {title}
    </summary>
    <div class="stack">{children}</div>
  </details>
);

/** Leads members to the site at which their key or passkey was made. */
const FormerSites = () =>
  !movedTo() &&
  former().map((site) => (
    <p class="small">
      {tx('Did you use {address} before? Open it once, to bring your account along.', {
        address: (
          <a href={`${site}/account`} target="_self" dir="ltr">
            {site.replace('https://', '')}
          </a>
        ),
      })}
    </p>
  ));

/** Shows all ways to sign in, or how far a request is that was made after the time `since`. */
export const Ways = ({ since = 0 }: { since?: number }) => (
  <div class="stack entry">
    <Capable title={t('Sign in')}>
      <UnlessWaiting concerns={({ made }) => made > since}>
        <Heading title={t('Sign in')}>{t('Welcome back. There is no password.')}</Heading>
        <FormerSites />
        <Switches look="big" />
        <WithPasskey
          look="main big"
          label={t('Sign in with a passkey')}
          use={(key) => signInWith('passkey', key)}
        />
        <p>
          {t('Did you mail your code to yourself?')} <SearchYourMail />
        </p>
        <p>
          {t('Did you join in another browser?')} {t('Then try that one first.')}
        </p>
        <div>
          <Way icon="people" title={t('I’m borrowing this device')}>
            <p>
              {t(
                'Nothing of yours stays here, and your code stays valid. Tap “Done” afterwards. After 10 idle minutes you are signed out.',
              )}
            </p>
            <WithCode label={t('Sign in for now')} use={borrowWith} />
          </Way>
          <Way icon="key" title={t('I have a recovery code')}>
            <p>{t('You stay signed in here, so use this only on a device of your own.')}</p>
            <WithCode label={t('Sign in with the code')} use={(key) => signInWith('code', key)} />
          </Way>
          <Way icon="device" title={t('I’m signed in on another device')}>
            <OtherDevice />
          </Way>
          <Way icon="download" title={t('I have a key file')}>
            <ImportKey />
          </Way>
        </div>
        <p>
          <a href="/lost">{t('I lost access')}</a>
        </p>
        <p class="small">
          {t('New here? Open the link in your invitation, or ask an officer for one.')}
        </p>
      </UnlessWaiting>
    </Capable>
  </div>
);

/** With `another` or `waiting` in the address, it is also for others than this tab's member. */
function Chosen({ search }: { search: URLSearchParams }) {
  const who = useIdentity();
  const [first] = useState(who);
  const isAnother = search.has('another');
  const since = useMemo(() => (isAnother ? Date.now() : 0), [isAnother]);
  const staysOpen = (isAnother || search.has('waiting')) && !isBorrowed();
  const isIn = Boolean(who) && (who !== first || !staysOpen);
  useEffect(rememberOrigin, []);
  useEffect(() => {
    if (isIn) returnToOrigin();
  }, [isIn]);
  return !isIn && <Ways since={since} />;
}

/** Takes the code of a mailed link out of the address, where others could see or copy it. */
function useMailedCode() {
  const [, given] = /^#code=(.*)/.exec(useFragment()) ?? [];
  const [code, setCode] = useState<string | undefined>(given);
  useEffect(() => {
    if (given === undefined) return;
    setCode(given);
    history.replaceState(history.state, '', location.pathname + location.search);
  }, [given]);
  return { code, dismiss: () => setCode(undefined) };
}

export function SignIn({ search }: { search: URLSearchParams }) {
  const { code, dismiss } = useMailedCode();
  return code === undefined ? (
    <Chosen search={search} />
  ) : (
    <MailedCode code={code} dismiss={dismiss} />
  );
}
